// Operators of the module TLC.
#include <algorithm>

#include "checker/eval/expr/set_operations.h"
#include "checker/eval/scopes.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

Value Machine::MergeFunctions(const Value& left, const Value& right, NodeId at) {
  if (!left.is_function() || !right.is_function()) Fail(ErrorKind::kType, "@@ expects two functions", at);
  // A few entries of a large function that are put right, or added: what a map is changed by.
  constexpr std::size_t kFew = 8;
  if (left.size() <= kFew && left.size() < right.size()) {
    Value changed = right;
    for (std::size_t i = 0; i < left.size(); ++i) {
      const std::size_t place = right.IndexOf(left.Key(i));
      if (place == Value::kNowhere) break;
      changed = changed.WithItem(place, left.item(i));
      if (i + 1 == left.size()) return changed;
    }
  }
  const Value left_domain = left.Domain();
  const Value right_domain = right.Domain();
  std::optional<Value> domain = Combine(Opcode::kUnion, right_domain, left_domain);
  if (!domain) {
    std::vector<Value> keys(left_domain.items().begin(), left_domain.items().end());
    keys.insert(keys.end(), right_domain.items().begin(), right_domain.items().end());
    domain = SetOf(std::move(keys), at);  // tells why not
  }
  CheckSize(domain->size(), at);
  ValueBuilder values(domain->size());
  const std::span<const Value> left_keys = left_domain.items();
  const std::span<const Value> right_keys = right_domain.items();
  std::size_t next_left = 0;
  std::size_t next = 0;  // of the right one
  for (const Value& key : domain->items()) {
    const bool is_left = next_left < left_keys.size() && Same(left_keys[next_left], key);
    const bool is_right = next < right_keys.size() && Same(right_keys[next], key);
    values.Add(is_left ? left.item(next_left) : right.item(next));
    next_left += is_left ? 1 : 0;
    next += is_right ? 1 : 0;
  }
  return values.TakeFunction(*domain);
}

Value Machine::Permutations(const Value& set, NodeId at) {
  constexpr std::size_t kBaseMax = 9;  // 10! is beyond the limit of a set
  if (set.size() > kBaseMax) CheckSize(SIZE_MAX, at);
  std::vector<Value> image(set.items().begin(), set.items().end());
  std::vector<Value> all;
  do {
    all.push_back(Value::Function(set, image));
  } while (std::next_permutation(image.begin(), image.end(),
                                 [](const Value& a, const Value& b) { return Compare(a, b) < 0; }));
  return SetOf(std::move(all), at);
}

Value Machine::SortSequence(NodeId id, const Node& node, Value* f) {
  const auto args = code_->list(node);
  const Value value = SequenceArgument(args[0], f, "SortSeq");
  std::vector<Value> items;
  // Insertion keeps equal items in order and needs no strict weak ordering from the user.
  for (const Value& item : value.items()) {
    auto at = items.end();
    while (at != items.begin()) {
      const Value before = CallLambda(args[1], f, {&item, &*(at - 1)});
      if (!before.is_bool()) Fail(ErrorKind::kType, "the order of SortSeq gave " + ToString(before), id);
      if (!before.as_bool()) break;
      --at;
    }
    items.insert(at, item);
  }
  return Value::Sequence(std::move(items));
}

Value Machine::EvalModuleOperator(NodeId id, const Node& node, Value* f) {
  const auto print = [this](const std::string& text) {
    if (options_.print) options_.print(text);
  };
  const auto args = code_->list(node);
  // An interval that is written down is told as it is written, as by TLC.
  const auto text_of = [&](NodeId told) {
    NodeId at = told;
    for (;;) {
      const Node& one = nodes_[at];
      const bool is_kept = one.op == Opcode::kOnce || one.op == Opcode::kMemo;
      if (!is_kept && (one.op != Opcode::kInline || !code_->calls[one.b].memo_slots.empty())) break;
      at = is_kept ? one.b : one.a;
    }
    if (nodes_[at].op != Opcode::kInterval) return ToString(Finite(told, f));
    const std::int64_t low = Int(nodes_[at].a, f);
    const std::int64_t high = Int(nodes_[at].b, f);
    return low > high ? "{}" : std::to_string(low) + ".." + std::to_string(high);
  };
  switch (code_->builtins[node.a]) {
    case Builtin::kMakeFunction: {
      const Value key = Finite(args[0], f);
      return Value::Function(Value::SetFromSorted({key}), {Finite(args[1], f)});
    }
    case Builtin::kMergeFunctions: {
      const Value left = Finite(args[0], f);
      return MergeFunctions(left, Finite(args[1], f), id);
    }
    case Builtin::kPermutations: {
      const Value set = Finite(args[0], f);
      if (!set.is_set()) Fail(ErrorKind::kType, "expected a set, found " + ToString(set), args[0]);
      return Permutations(set, id);
    }
    case Builtin::kSortSeq: return SortSequence(id, node, f);
    case Builtin::kPrint: {
      const Value text = Finite(args[0], f);
      Value value = Finite(args[1], f);
      print(ToString(text) + "  " + ToString(value));
      return value;
    }
    case Builtin::kPrintT: print(text_of(args[0])); return Value::Bool(true);
    case Builtin::kAssert:
      if (!Test(args[0], f)) Fail(ErrorKind::kAssert, "the assertion is false: " + ToString(Finite(args[1], f)), id);
      return Value::Bool(true);
    case Builtin::kToString: return Value::String(text_of(args[0]));
    case Builtin::kTlcEval: return Finite(args[0], f);
    case Builtin::kRandomElement: return EvalRandom(id, node, f);
    default: break;
  }
  if (!resolve::IsLibrary(code_->builtins[node.a])) return EvalExtension(id, node, f);
  return node.is_described() && !IsFinite(id, f) ? MakeLazy(id, f) : EvalLibrary(id, node, f);
}

}  // namespace kelpie::eval
