#include "checker/eval/expr/large_functions.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/eval/cache/element_index.h"
#include "checker/eval/expr/large_collections.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/expr/sets.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kEntriesPerEdit = 16;  // one edit costs about as much as building so many entries

// `function` without the keys `removed`, and with the constructor's values at the keys `changed`. Nothing: to build all
// entries is as fast.
std::optional<Value> EditFunction(Interpreter& in, const Node& constructor, Value function, const Value& removed,
                                  const Value& changed, Value* f) {
  const bool can_remove = !function.is_sequence() || function.is_grown();
  if ((removed.size() + changed.size()) * kEntriesPerEdit > function.size() ||
      (removed.size() > 0 && (!can_remove || function.size() - removed.size() < Value::kBlockMax)))
    return std::nullopt;
  for (const Value& key : removed.items()) function = function.WithoutEntry(key);
  for (const Value& key : changed.items()) {
    in.Bind(in.code().bound(constructor)[0], 0, key, f);
    Value value = in.Finite(constructor.a, f);
    const std::size_t index = function.IndexOf(key);
    function = index == Value::kNowhere ? function.WithEntry(key, std::move(value))
                                        : function.WithItem(index, std::move(value), in.options().function_block_max);
  }
  return function;
}

// Finds a function g such that the body of a constructor is g[k] for all keys k but some exceptions.
class DefaultFinder {
 public:
  DefaultFinder(Interpreter& in, NodeId id, const Value& domain, Value* f)
      : in_(in), id_(id), key_(in.code().bound(in.node(id))[0].slots[0]), domain_(domain), f_(f) {}

  std::optional<Value> Build() {
    const NodeId base = BaseOf(in_.node(id_).a);
    const Value* const found = base != kNoNode ? in_.Place(base, f_) : nullptr;
    if (found == nullptr || !found->is_function()) return std::nullopt;
    Value function = *found;
    try {
      if (!AddExceptionsOfBody(in_.node(id_).a)) return std::nullopt;
    } catch (const EvalFailure&) {
      return std::nullopt;  // not every key need reach that condition
    }
    const Value keys = DomainOfValue(in_, function, id_);
    const std::optional<Value> removed = Difference(keys, domain_);
    if (!removed || !AddExceptions(Difference(domain_, keys))) return std::nullopt;
    return EditFunction(in_, in_.node(id_), std::move(function), *removed, exceptions_, f_);
  }

 private:
  [[nodiscard]] bool IsKey(NodeId id) const { return in_.node(id).op == Opcode::kLocal && in_.node(id).a == key_; }
  [[nodiscard]] bool IsFreeOfKey(NodeId id) const { return !std::ranges::binary_search(in_.CapturedSlots(id), key_); }

  // The place g, or kNoNode. Only a function that exists already counts, since g[k] need not evaluate all of g.
  [[nodiscard]] NodeId BaseOf(NodeId body) const {
    const Node& node = in_.node(body);
    if (node.op == Opcode::kApply)
      return in_.node(node.a).is_place() && IsKey(node.b) && IsFreeOfKey(node.a) ? node.a : kNoNode;
    if (node.op == Opcode::kCase) return node.a != kNoNode ? BaseOf(node.a) : kNoNode;
    if (node.op != Opcode::kIf) return kNoNode;
    const NodeId otherwise = BaseOf(node.c);
    return otherwise != kNoNode ? otherwise : BaseOf(node.b);
  }

  // These return false if the exceptions cannot be told. Requires: the body has a base.
  bool AddExceptionsOfBody(NodeId body) {
    const Node& node = in_.node(body);
    if (node.op == Opcode::kApply) return true;
    if (node.op == Opcode::kIf) {
      const bool truth = BaseOf(node.c) == kNoNode;
      return (AddExceptionsTo(node.a, truth) || (!truth && AddSelected(node.a))) &&
             AddExceptionsOfBody(truth ? node.b : node.c);
    }
    for (std::uint32_t i = 0; i < node.list_size; i += 2) {
      if (!AddExceptionsTo(in_.code().lists[node.list + i], false)) return false;
    }
    return AddExceptionsOfBody(node.a);
  }

  // Adds the keys for which the condition may not be `truth`.
  bool AddExceptionsTo(NodeId condition, bool truth) {
    const Node& node = in_.node(condition);
    const auto of_part = [&](NodeId part) { return AddExceptionsTo(part, truth); };
    if (IsFreeOfKey(condition)) return in_.Test(condition, f_) == truth;
    if (node.op == Opcode::kNot) return AddExceptionsTo(node.a, !truth);
    if (node.op == (truth ? Opcode::kAnd : Opcode::kOr)) return std::ranges::all_of(in_.code().list(node), of_part);
    if (node.op == (truth ? Opcode::kOr : Opcode::kAnd)) return of_part(in_.code().lists[node.list]);
    if (node.op == (truth ? Opcode::kNotEqual : Opcode::kEqual)) {
      const NodeId other = IsKey(node.a) ? node.b : node.a;
      return (IsKey(node.a) || IsKey(node.b)) && IsFreeOfKey(other) &&
             AddExceptions(Combine(Opcode::kIntersect, Value::SetFromSorted({in_.Finite(other, f_)}), domain_));
    }
    if ((node.op != Opcode::kIn && node.op != Opcode::kNotIn) || !IsKey(node.a) || !IsFreeOfKey(node.b)) return false;
    const Node& asked = in_.node(node.b);
    const bool is_listed = asked.is_place() || asked.op == Opcode::kDomain || asked.op == Opcode::kSetEnumeration;
    const Value set = is_listed && !asked.is_described() ? in_.Eval(node.b, f_) : Value();
    if (!set.is_set()) return false;
    const bool are_most_in = truth == (node.op == Opcode::kIn);
    return AddExceptions(are_most_in ? Difference(domain_, set) : Combine(Opcode::kIntersect, set, domain_));
  }

  // Adds the keys for which the condition may be true, by an index.
  bool AddSelected(NodeId condition) {
    LoopElements keys(domain_);
    SelectElements(in_, {id_}, keys, f_, condition);
    return keys.size() < domain_.size() && AddExceptions(keys.value());
  }

  bool AddExceptions(const std::optional<Value>& keys) {
    if (keys) exceptions_ = CombineComparable(Opcode::kUnion, exceptions_, *keys);
    return keys.has_value();
  }

  std::optional<Value> Difference(const Value& a, const Value& b) {
    if (a.is_same_object(b)) return Value::SetFromSorted({});
    if (!LoopRun::IsFollowed(in_)) return Combine(Opcode::kSetMinus, a, b);
    return FollowSetOperation(in_, {id_, Loop::kOperator, difference_count_++}, Opcode::kSetMinus, a, b, f_);
  }

  Interpreter& in_;
  NodeId id_;
  SlotId key_;
  const Value& domain_;
  Value* f_;
  Value exceptions_ = Value::SetFromSorted({});
  std::uint32_t difference_count_ = 0;
};

Value FollowFunction(Interpreter& in, NodeId id, const Value& domain, Value* f) {
  const Node& node = in.node(id);
  const LoopElements keys(domain);
  LoopRun run(in, {id}, keys, f);
  std::optional<Value> function;
  if (run.goes_on()) {
    const Value& pending = run.pending().value();
    function = EditFunction(in, node, run.earlier_result(),
                            CombineComparable(Opcode::kSetMinus, run.removed(), pending), pending, f);
  }
  if (!function) {
    ValueBuilder values(domain.size());
    for (const Value& key : domain.items()) {
      in.Bind(in.code().bound(node)[0], 0, key, f);
      values.Add(in.Finite(node.a, f));
    }
    function = values.TakeFunction(domain);
  }
  run.Keep(*function);
  return std::move(*function);
}

}  // namespace

std::optional<Value> BuildFromSimilar(Interpreter& in, NodeId id, const Value& domain, Value* f) {
  const Node& node = in.node(id);
  if (in.code().bound(node)[0].is_tuple || node.has_effects()) return std::nullopt;
  // The record of reads must not depend on the size of a function.
  const bool may_copy = in.now().reads == nullptr || in.node(node.a).op == Opcode::kApply;
  std::optional<Value> edited = may_copy ? DefaultFinder(in, id, domain, f).Build() : std::nullopt;
  if (edited || !LoopRun::IsFollowed(in, domain.size())) return edited;
  return FollowFunction(in, id, domain, f);
}

}  // namespace kelpie::eval
