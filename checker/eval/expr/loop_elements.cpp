#include "checker/eval/expr/loop_elements.h"

#include <algorithm>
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
    if (!function.is_sequence() || function.is_grown()) return LoadValue(set, DomainOfValue(in, function, set));
    first_ = 1;
    size_ = function.size();
  } else if (const Opcode body = in.node(node.a).op; body == Opcode::kInterval || body == Opcode::kDomain) {
    in.InCall(node, f, [&](NodeId range) { LoadRange(in, range, f); });
  } else {
    LoadValue(set, in.Eval(set, f));
  }
}

// The first element often ends a loop, and to list a set that has changed costs its size.
bool LoopElements::ForEachOfLargeSet(ElementVisitor visit) const {
  return visit(value_.Least()) && std::ranges::all_of(value_.items().subspan(1), visit);
}

void LoopElements::ForEachFrom(const Value& least, ElementVisitor visit) const {
  if (is_range()) {
    const std::int64_t end = first_ + static_cast<std::int64_t>(size_);
    for (std::int64_t i = std::max(first_, least.as_int()); i < end && visit(Value::Int(i));) ++i;
  } else if (!value_.Contains(least) || visit(least)) {
    bool is_found = false;
    const std::size_t place = value_.PlaceOf(least, &is_found);
    (void)std::ranges::all_of(value_.items().subspan(is_found ? place + 1 : place), visit);
  }
}

LoopElements LoopElements::KeysOf(const Value& function) {
  if (!function.is_sequence() || function.is_grown()) return LoopElements(function.Domain());
  LoopElements positions;
  positions.first_ = 1;
  positions.size_ = function.size();
  return positions;
}

bool LoopElements::Contains(const Value& element) const {
  if (!is_range()) return value_.Contains(element);
  return element.is_int() && element.Identity() - static_cast<std::uint64_t>(first_) < size_;
}

std::optional<LoopElements::Change> LoopElements::ChangeSince(const LoopElements& earlier, std::int64_t shift) const {
  constexpr std::int64_t kFirstMax = std::int64_t{1} << 62;  // so that no sum below overflows
  if (is_range() != earlier.is_range()) return std::nullopt;
  std::vector<Value> added;
  std::vector<Value> removed;
  if (is_range()) {
    if (std::max(first_, earlier.first_) > kFirstMax || std::min(first_, earlier.first_) < -kFirstMax)
      return std::nullopt;
    const std::int64_t old_first = earlier.size_ == 0 ? first_ : earlier.first_ - shift;
    const std::int64_t old_end = old_first + static_cast<std::int64_t>(earlier.size_);
    const std::int64_t end = first_ + static_cast<std::int64_t>(size_);
    if (std::max(first_, old_first) > std::min(end, old_end)) return std::nullopt;
    const auto add = [](std::int64_t from, std::int64_t to, std::vector<Value>& out) {
      for (; from < to; ++from) out.push_back(Value::Int(from));
    };
    add(first_, old_first, added);
    add(old_end, end, added);
    add(old_first, first_, removed);
    add(end, old_end, removed);
  } else {
    value_.ForEachDifference(earlier.value_, [&](const Value& element, bool is_added) {
      (is_added ? added : removed).push_back(element);
      return true;
    });
  }
  return Change{Value::SetFromSorted(std::move(added)), Value::SetFromSorted(std::move(removed))};
}

}  // namespace kelpie::eval
