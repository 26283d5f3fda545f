#include "checker/eval/expr/decided_loop.h"

#include <optional>
#include <vector>

#include "checker/eval/expr/quantifiers.h"
#include "checker/eval/expr/set_operations.h"

namespace kelpie::eval {

namespace {

// The elements that may decide a quantifier.
struct OpenElements {
  Value affected = Value::SetFromSorted({});
  Value first_unreached = Value::Unset();  // it is greater than all of them; unset: every element was reached

  [[nodiscard]] Value AsResult() const {
    if (first_unreached.is_unset()) return affected.size() == 0 ? Value::Bool(true) : Value::Sequence({affected});
    return Value::Sequence({affected, first_unreached});
  }
};

// Nothing: the loop has to start over.
std::optional<OpenElements> OpenElementsOf(const LoopRun& run) {
  if (!run.goes_on()) return std::nullopt;
  const Value& earlier = run.earlier_result();
  if (earlier.is_bool()) return OpenElements{run.pending().value()};
  OpenElements open{earlier.item(0), earlier.size() > 1 ? earlier.item(1) : Value::Unset()};
  if (run.shift() != 0) {
    if (open.affected.size() > Value::kBlockMax) return std::nullopt;
    ValueBuilder moved(open.affected.size());
    for (const Value& position : open.affected.items()) moved.Add(Value::Int(position.as_int() - run.shift()));
    open.affected = moved.TakeSet();
    if (open.first_unreached.is_int()) open.first_unreached = Value::Int(open.first_unreached.as_int() - run.shift());
  }
  open.affected = CombineComparable(Opcode::kSetMinus, open.affected, run.removed());
  for (const Value& element : run.pending().value().items()) {
    if (open.first_unreached.is_unset() || Compare(element, open.first_unreached) < 0)
      open.affected = open.affected.WithElement(element);
  }
  return open;
}

}  // namespace

void FollowQuantifier(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f, ElementVisitor visit,
                      FunctionRef<bool()> is_useless, const bool& is_decided) {
  LoopRun run(in, loop, elements, f);
  Value last;
  const auto visit_and_note = [&](const Value& element) { return visit(last = element); };
  std::optional<OpenElements> open = OpenElementsOf(run);
  if (!open) {
    (void)ForEachInLoop(in, elements, f, visit_and_note, is_useless);
    open.emplace().first_unreached = last;
  } else if (!LoopElements(open->affected).ForEach(in, f, visit_and_note)) {
    while (is_decided && Compare(open->affected.Least(), last) < 0)
      open->affected = open->affected.WithoutElement(Value(open->affected.Least()));
  } else if (!open->first_unreached.is_unset()) {
    elements.ForEachFrom(open->first_unreached, visit_and_note);
    open.emplace().first_unreached = last;
  }
  // An exploration rarely meets a similar state next, and a run that stays complete serves it better.
  if (!is_decided) {
    run.Keep(Value::Bool(true));
  } else if (LoopRun::IsFollowed(in)) {
    run.Keep(open->AsResult());
  }
}

}  // namespace kelpie::eval
