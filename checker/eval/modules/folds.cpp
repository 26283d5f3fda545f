#include "checker/eval/modules/folds.h"

#include <algorithm>

#include "checker/eval/analysis/code_places.h"

namespace kelpie::eval {

namespace {

// Whether the lambda is accumulator + term or term + accumulator.
bool AddsTerm(Interpreter& in, NodeId id, std::size_t accumulator) {
  const Node& lambda = in.node(id);
  const SlotId slot = in.code().list(lambda)[accumulator];
  const auto is_sum = [&](NodeId left, NodeId right) {
    const Node& name = in.node(BehindNames(in.code(), left));
    return name.op == Opcode::kLocal && name.a == slot && !std::ranges::binary_search(in.CapturedSlots(right), slot);
  };
  const Node& sum = in.node(BehindNames(in.code(), lambda.a));
  return sum.op == Opcode::kPlus && (is_sum(sum.a, sum.b) || is_sum(sum.b, sum.a));
}

}  // namespace

FoldedItems FoldedItems::OfSet(Operands& o, std::size_t set, Value function) {
  LoopElements keys(o.interpreter(), o.node(set), o.frame());
  o.NoteSize(keys.is_listed() ? keys.size() : CostScope::kUnlisted);
  return {o, std::move(keys), std::move(function), false};
}

FoldedItems FoldedItems::OfFunction(Operands& o, Value function) {
  LoopElements keys = LoopElements::KeysOf(function);
  return {o, std::move(keys), std::move(function), true};
}

bool FoldedItems::IsFollowed() const {
  return LoopRun::IsFollowed(o_.interpreter(), keys_.size()) && !function_.is_lazy();
}

Loop FoldedItems::LoopWith(std::uint32_t parameter) const {
  return {o_.at(), Loop::kOperator, function_.is_unset() ? parameter : Loop::kNoParameter};
}

void FoldedItems::ForEach(FunctionRef<void(const Value&)> visit) const {
  if (is_whole_) {
    for (const Value& item : function_.items()) visit(item);
    return;
  }
  (void)keys_.ForEach(o_.interpreter(), o_.frame(), [&](const Value& key) {
    visit(ItemAt(key));
    return true;
  });
}

Value FoldedItems::Fold(std::size_t op, Value base, bool is_accumulator_first) const {
  const auto step = [&](const Value& accumulator, const Value& item) {
    return is_accumulator_first ? o_.Call(op, {&accumulator, &item}) : o_.Call(op, {&item, &accumulator});
  };
  if (!IsFollowed()) {
    ForEach([&](const Value& item) { base = step(base, item); });
    return base;
  }
  const Loop loop = LoopWith(is_accumulator_first ? 1 : 0);
  if (base.is_int() && AddsTerm(o_.interpreter(), o_.node(op), is_accumulator_first ? 0 : 1)) {
    const auto term_of = [&](const Value& key) { return step(Value::Int(0), ItemAt(key)); };
    if (const auto sum = FollowSum(o_.interpreter(), loop, keys_, o_.frame(), operands(), term_of))
      return o_.Plus(base, *sum);
  }
  return ContinueFold(loop, base, step);
}

// A run keeps its base, its last key and its result.
Value FoldedItems::ContinueFold(const Loop& loop, const Value& base,
                                FunctionRef<Value(const Value&, const Value&)> step) const {
  LoopRun run(o_.interpreter(), loop, keys_, o_.frame(), operands());
  const bool has_grown =
      run.goes_on() && run.removed().size() == 0 && AreOneValue(run.earlier_result().item(0), base) &&
      (run.pending().size() == 0 || Compare(run.earlier_result().item(1), run.pending().value().Least()) < 0);
  Value last = has_grown ? run.earlier_result().item(1) : Value();
  Value accumulator = has_grown ? run.earlier_result().item(2) : base;
  (void)(has_grown ? run.pending() : keys_).ForEach(o_.interpreter(), o_.frame(), [&](const Value& key) {
    accumulator = step(accumulator, ItemAt(last = key));
    return true;
  });
  run.Keep(Value::Sequence({base, last, accumulator}));
  return accumulator;
}

Value FoldedItems::Sum(ElementFunction term_of) const {
  const auto integer_at = [&](const Value& key) { return o_.IntegerOf(term_of(ItemAt(key))); };
  if (IsFollowed()) {
    if (auto sum = FollowSum(o_.interpreter(), LoopWith(0), keys_, o_.frame(), operands(), integer_at)) return *sum;
  }
  Value sum = Value::Int(0);
  ForEach([&](const Value& item) { sum = o_.Plus(o_.IntegerOf(term_of(item)), sum); });
  return sum;
}

std::optional<Value> FoldedItems::FollowedRange() const {
  if (!IsFollowed()) return std::nullopt;
  Loop loop = LoopWith(Loop::kNoParameter);
  loop.at = o_.node(0);
  return FollowImage(o_.interpreter(), loop, keys_, o_.frame(), operands(),
                     [this](const Value& key) { return ItemAt(key); });
}

}  // namespace kelpie::eval
