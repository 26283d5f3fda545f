#include "checker/explore/store/value_table.h"

#include <utility>

namespace kelpie::explore {

using eval::FrozenValues;
using eval::Value;

std::size_t ValueTable::Collect(const std::vector<bool>& is_needed, const Executor& execute) {
  const std::size_t count = size();
  // Places that threads have taken and not used are as free as others.
  std::size_t bytes = 0;
  for (OfThread& own : of_threads_) {
    for (std::uint32_t id = own.values.next; id < own.values.end; ++id) values_[id] = Value::Unset();
    for (std::uint32_t id = own.parts.next; id < own.parts.end; ++id) parts_[id] = Value::Unset();
    own.values = own.freed = own.parts = {};
    bytes += std::exchange(own.block_bytes, 0);
  }
  for (std::size_t id = 0; is_shared() && id < values_.size(); ++id) {
    if (is_needed[id]) FrozenValues::Mark(values_[id]);
  }
  bytes -= DropValues(is_needed);
  bytes -= DropParts();
  of_threads_[0].block_bytes = bytes;
  if (is_shared()) {
    const auto keep = [&](std::size_t thread) { of_threads_[thread].frozen.KeepMarked(name_, is_needed); };
    if (execute) execute(of_threads_.size(), keep);
    for (std::size_t thread = 0; !execute && thread < of_threads_.size(); ++thread) keep(thread);
  }
  return count - size();
}

std::size_t ValueTable::DropValues(const std::vector<bool>& is_needed) {
  std::size_t bytes = 0;
  std::vector<std::uint32_t> freed;
  for (std::uint32_t id = 0; id < values_.size(); ++id) {
    Value& value = values_[id];
    if (!value.is_unset() && !is_needed[id]) {
      bytes += value.BlockBytes();
      if (PlaceOf(value) < scalars_.size()) scalars_[PlaceOf(value)] = kNone;
      // It may live on with others.
      if (!is_shared() && name_ != 0 && value.NumberIn(name_) == id) value.SetNumber(0, 0);
      value = Value::Unset();
    }
    if (value.is_unset()) freed.push_back(id);
  }
  numbers_.Renumber([&](std::uint32_t id) { return is_needed[id] ? id : kNone; });
  freed_.Assign(std::move(freed));
  return bytes;
}

// A part stands behind those that it is made of, so that going backwards nobody is looked at too early.
std::size_t ValueTable::DropParts() {
  std::size_t bytes = 0;
  for (std::size_t id = parts_.size(); id-- > 0;) {
    Value& part = parts_[id];
    if (part.is_unset() || (is_shared() ? FrozenValues::IsMarked(part) : !part.is_sole_owner())) continue;
    bytes += part.BlockBytes();
    part = Value::Unset();
  }
  // Nobody knows their numbers: those that are left close up.
  std::vector<std::uint32_t> new_ids(parts_.size(), kNone);
  std::uint32_t count = 0;
  for (std::size_t id = 0; id < parts_.size(); ++id) {
    if (parts_[id].is_unset()) continue;
    if (count != id) std::swap(parts_[count], parts_[id]);
    new_ids[id] = count++;
  }
  parts_.Shrink(count);
  part_numbers_.Renumber([&](std::uint32_t id) { return new_ids[id]; });
  return bytes;
}

}  // namespace kelpie::explore
