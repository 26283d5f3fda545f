// Sets in one block: what is in them, and with an element more or less. Large ones: value_large_set.cpp.
#include "checker/value/name_index.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

// Most records differ from others in their first field, so that in a short set a look at each of them costs less than a
// search by order. Requires: a record that is too small for a tree, whose first field is a scalar.
std::size_t Value::SearchRecord(const Value& record) const {
  const std::span<const Value> elements(rep().items(), rep().count);
  const std::uint64_t first = record.rep().items()->Identity();
  for (const Value& element : elements) {
    if (element.kind() != ValueKind::kFunction || element.rep().items()->Identity() != first) [[likely]]
      continue;
    if (Same(element, record)) return static_cast<std::size_t>(&element - elements.data());
  }
  return kNowhere;
}

std::size_t Value::Search(const Value& element) const {
  constexpr std::size_t kScannedMax = 32;  // so many are gone through as fast as they are searched
  const std::span<const Value> elements(rep().items(), rep().count);
  const bool is_short = elements.size() <= kScannedMax;
  std::size_t place = 0;
  if (is_short && element.is_scalar()) {
    while (place < elements.size() && !elements[place].is_same_object(element)) ++place;
    if (place == elements.size()) return kNowhere;
  } else if (is_short && element.kind() == ValueKind::kFunction && element.size() <= Rep::kBranches &&
             element.item(0).is_scalar()) {
    return SearchRecord(element);
  } else if (element.is_scalar() && !element.is_int() && NameIndex::IsWorthAsking(*this)) {
    place = NameIndex::Find(*this, element);
  } else {
    bool is_found = false;
    place = PlaceOf(element, &is_found);
    if (!is_found) return kNowhere;
  }
  LastPlaceOf(element) = static_cast<std::uint32_t>(place);
  return place;
}

Value Value::Spliced(std::size_t out, const Value* in, std::size_t at) const {
  const Rep& self = rep();
  const std::span<const Value> old(self.items(), self.count);
  ValueBuilder builder(old.size() + (in != nullptr ? 1 : 0) - (out != kNowhere ? 1 : 0));
  Rep& made = *builder.rep_;
  const auto copy = [&](std::size_t begin, std::size_t end) {
    if (begin <= out && out < end) {
      made.PushAll(old.subspan(begin, out - begin));
      begin = out + 1;
    }
    made.PushAll(old.subspan(begin, end - begin));
  };
  copy(0, at);
  if (in != nullptr) made.Push(*in);
  copy(at, old.size());
  made.is_hashed = self.is_hashed;
  if (self.is_hashed)
    made.sum = self.sum + (in != nullptr ? TermOf(*in) : 0) - (out != kNowhere ? TermOf(old[out]) : 0);
  return builder.TakeSet();
}

Value Value::WithElement(const Value& element) const {
  if (size() >= Rep::kTreeMin || rep().is_changed_set()) return ChangedSet(element, true);
  bool is_found = false;
  const std::size_t at = PlaceOf(element, &is_found);
  return is_found ? *this : Spliced(kNowhere, &element, at);
}

Value Value::WithoutElement(const Value& element) const {
  if (size() >= Rep::kTreeMin || rep().is_changed_set()) return ChangedSet(element, false);
  const std::size_t at = Find(element);
  return at == kNowhere ? *this : Spliced(at, nullptr, 0);
}

Value Value::Exchanged(const Value& out, const Value& in) const {
  const bool is_block = size() < Rep::kTreeMin && !rep().is_changed_set();
  const std::size_t at_out = is_block ? Find(out) : kNowhere;
  if (at_out == kNowhere) return WithoutElement(out).WithElement(in);
  bool is_found = false;
  const std::size_t at_in = PlaceOf(in, &is_found);
  return is_found && at_in == at_out ? *this : Spliced(at_out, is_found ? nullptr : &in, at_in);
}

}  // namespace kelpie::eval
