#include "checker/eval/expr/loop_elements.h"

#include <vector>

#include "checker/eval/expr/sets.h"
#include "checker/value/function_changes.h"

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
    if (!function.is_sequence() || function.is_grown()) return LoadValue(set, DomainOfValue(in, function, set));
    first_ = 1;
    size_ = function.size();
  } else if (const Opcode body = in.node(node.a).op; body == Opcode::kInterval || body == Opcode::kDomain) {
    in.InCall(node, f, [&](NodeId range) { LoadRange(in, range, f); });
  } else {
    LoadValue(set, in.Eval(set, f));
  }
}

LoopElements LoopElements::RangeFrom(std::int64_t least, const LoopElements& part) const {
  if (least <= first_) return *this;
  const std::uint64_t skipped = static_cast<std::uint64_t>(least) - static_cast<std::uint64_t>(first_);
  return skipped < size_ - part.size_ ? LoopElements(Value::Unset(), least, size_ - skipped) : part;
}

std::optional<LoopElements::Change> LoopElements::ChangeSince(const LoopElements& earlier) const {
  if (value_.is_function() && earlier.value_.is_function()) {
    std::vector<Value> added;
    const auto add = [&](const Value&, const Value*, const Value* is) {
      if (is != nullptr) added.push_back(*is);
      return true;
    };
    if (HaveOneDomain(earlier.value_, value_)) {
      value_.ForEachChange(earlier.value_, [&](std::size_t i) { return add({}, nullptr, &value_.item(i)); });
    } else {
      ForEachEntryChange(earlier.value_, value_, add);
    }
    return Change{LoopElements(Value::Sequence(std::move(added)))};
  }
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
  if (size_ < earlier.size_) return Change{};
  Change change{.removed = Value::SetFromSorted({})};
  if (size_ > earlier.size_)
    change.added = {value_, first_ + static_cast<std::int64_t>(earlier.size_), size_ - earlier.size_};
  return change;
}

}  // namespace kelpie::eval
