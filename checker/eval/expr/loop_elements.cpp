#include "checker/eval/expr/loop_elements.h"

#include <vector>

#include "checker/eval/expr/sets.h"

namespace kelpie::eval {

void LoopElements::LoadRange(Interpreter& in, NodeId set, Value* f) {
  const Node& node = in.node(set);
  if (node.op == Opcode::kInterval) {
    const Value low = in.Integer(node.a, f);
    const Value high = in.Integer(node.b, f);
    const bool are_small = low.is_int() && high.is_int();
    if (are_small && low.as_int() > high.as_int()) return;
    const std::uint64_t distance = high.Identity() - low.Identity();
    if (are_small && distance < in.options().limits.set_size_max) {
      first_ = low.as_int();
      size_ = distance + 1;
    } else {
      unlisted_ = set;
    }
  } else if (node.op == Opcode::kDomain) {
    Value scratch;
    const Value& function = in.Ref(node.a, f, scratch);
    if (!function.is_sequence()) return LoadValue(set, DomainOfValue(in, function, set));
    first_ = 1;
    size_ = function.size();
  } else if (const Opcode body = in.node(node.a).op; body == Opcode::kInterval || body == Opcode::kDomain) {
    in.InCall(node, f, [&](NodeId range) { LoadRange(in, range, f); });
  } else {
    LoadValue(set, in.Eval(set, f));
  }
}

std::optional<LoopElements::Change> LoopElements::ChangeSince(const LoopElements& earlier) const {
  if (value_.kind() != earlier.value_.kind()) return std::nullopt;
  if (value_.is_set()) {
    std::vector<Value> added;
    std::vector<Value> removed;
    value_.ForEachDifference(earlier.value_, [&](const Value& element, bool is_added) {
      (is_added ? added : removed).push_back(element);
      return true;
    });
    return Change{LoopElements(Value::SetFromSorted(std::move(added))), Value::SetFromSorted(std::move(removed))};
  }
  if (first_ != earlier.first_) return std::nullopt;
  if (size_ < earlier.size_) {
    if (value_.is_sequence() && !earlier.value_.StartsWith(value_)) return std::nullopt;
    return Change{};
  }
  if (value_.is_sequence() && !value_.StartsWith(earlier.value_)) return std::nullopt;
  Change change{.removed = Value::SetFromSorted({})};
  if (size_ > earlier.size_)
    change.added = {value_, first_ + static_cast<std::int64_t>(earlier.size_), size_ - earlier.size_};
  return change;
}

}  // namespace kelpie::eval
