// Long sequences that are a part of another one, as Tail and SubSeq give them: that sequence, and where the part
// begins. A queue is a slice that moves along a tree which grows at its end, so two of its states share all but a few
// blocks.
#include <utility>

#include "checker/value/value.h"

namespace kelpie::eval {

Value::Rep::Window Value::Rep::WindowOf(const Value& function) {
  const Rep& self = function.rep();
  if (!self.is_slice()) return {function, 0};
  return {self.items()[1], static_cast<std::size_t>(self.items()[2].as_int())};
}

// `sum` is that of the result, if it is known.
Value Value::Rep::MakeSlice(Value base, std::size_t offset, std::size_t count, std::optional<std::uint64_t> sum) {
  if (count == base.size()) return base;
  Rep* made = Make(kIndirectBlockCount);
  made->Push(Unset());
  made->Push(std::move(base));
  made->Push(Int(static_cast<std::int64_t>(offset)));
  made->tree_shift = kSlice;
  made->count = static_cast<std::uint32_t>(count);
  made->sum = sum.value_or(0);
  made->is_hashed = sum.has_value();
  return {ValueKind::kSequence, made};
}

std::size_t Value::slice_offset() const { return Rep::WindowOf(*this).offset; }

Value Value::Slice(std::size_t begin, std::size_t count) const {
  if (count == size()) return *this;
  const Rep::Window window = Rep::WindowOf(*this);
  // A queue that has lost more items than it holds is copied, so that it does not keep all of them alive.
  if (count >= Rep::kTreeMin && !is_grown() && window.offset + begin <= 2 * count)
    return Rep::MakeSlice(window.base, window.offset + begin, count, std::nullopt);
  ValueBuilder part(count);
  for (std::size_t i = begin; i < begin + count; ++i) part.Add(item(i));
  return part.TakeSequence();
}

// Requires: `index` is at most size().
Value Value::SliceWithItem(std::size_t index, Value value) const {
  const auto [base, offset] = Rep::WindowOf(*this);
  const bool is_appended = index == size();
  std::optional<std::uint64_t> sum;
  if (rep().is_hashed)
    sum = rep().sum + TermOf(Key(index), value) - (is_appended ? 0 : TermOf(Key(index), item(index)));
  Value changed =
      offset + index == base.size() ? base.Appended(value) : base.WithItem(offset + index, std::move(value));
  return Rep::MakeSlice(std::move(changed), offset, size() + (is_appended ? 1 : 0), sum);
}

}  // namespace kelpie::eval
