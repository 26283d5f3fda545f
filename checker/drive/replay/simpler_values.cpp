#include "checker/drive/replay/simpler_values.h"

#include <cstdint>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "checker/base/delta_debugging.h"
#include "trace/value/text.h"

namespace kelpie::drive {

namespace {

using Accepts = eval::FunctionRef<bool(const trace::Value&)>;

trace::Value SimplifyInteger(std::int64_t failing, Accepts accepts) {
  const std::int64_t sign = failing < 0 ? -1 : 1;
  for (const std::int64_t small : {std::int64_t{0}, sign, 2 * sign}) {
    if (small == failing || accepts(trace::Value::Int(small))) return trace::Value::Int(small);
  }
  for (std::int64_t passing = 2 * sign; passing + sign != failing;) {
    const std::int64_t middle = std::midpoint(passing, failing);
    (accepts(trace::Value::Int(middle)) ? failing : passing) = middle;
  }
  return trace::Value::Int(failing);
}

void RemoveItems(std::vector<trace::Value>& items, eval::FunctionRef<bool(const std::vector<trace::Value>&)> accepts) {
  const auto try_without = [&](std::span<const std::size_t> range) {
    std::vector<trace::Value> fewer = items;
    fewer.erase(fewer.begin() + range.front(), fewer.begin() + range.back() + 1);
    if (!accepts(fewer)) return false;
    items = std::move(fewer);
    return true;
  };
  (void)base::DeltaDebugging{[&] { return base::FirstUnits(items.size()); }, try_without}.RemoveRanges(items.size(), 1);
}

trace::Value SimplifyString(const std::string& text, Accepts accepts) {
  std::vector<trace::Value> characters;
  for (std::size_t begin = 0, end = 1; begin < text.size(); begin = end++) {
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) ++end;
    characters.push_back(trace::Value::String(text.substr(begin, end - begin)));
  }
  const auto join = [](const std::vector<trace::Value>& parts) {
    return trace::Value::String(trace::Joined(parts, "", &trace::Value::text));
  };
  RemoveItems(characters, [&](const std::vector<trace::Value>& fewer) { return accepts(join(fewer)); });
  const trace::Value plain = trace::Value::String(std::string(characters.size(), 'a'));
  return plain != join(characters) && accepts(plain) ? plain : join(characters);
}

// `part_of` gives the value of an item, and `make` the collection of all items.
template <typename Item, typename PartOf, typename Make>
trace::Value SimplifyParts(std::vector<Item> items, PartOf part_of, Make make, Accepts accepts) {
  for (Item& item : items) {
    trace::Value& part = std::invoke(part_of, item);
    part = Simplify(trace::Value(part), [&](const trace::Value& simpler) {
      part = simpler;
      return accepts(make(items));
    });
  }
  return make(std::move(items));
}

}  // namespace

trace::Value Simplify(const trace::Value& value, Accepts accepts) {
  using Kind = trace::ValueKind;
  switch (value.kind()) {
    case Kind::kInt: return SimplifyInteger(value.as_int(), accepts);
    case Kind::kBigInt: {
      const std::int64_t largest = value.text().starts_with('-') ? INT64_MIN : INT64_MAX;
      return accepts(trace::Value::Int(largest)) ? SimplifyInteger(largest, accepts) : value;
    }
    case Kind::kString: return SimplifyString(value.text(), accepts);
    case Kind::kRecord:
      return SimplifyParts(value.fields(), &trace::Value::Field::second, &trace::Value::Record, accepts);
    case Kind::kMap: return SimplifyParts(value.entries(), &trace::Value::Entry::second, &trace::Value::Map, accepts);
    case Kind::kSet:
    case Kind::kSequence: {
      const auto make = value.kind() == Kind::kSet ? &trace::Value::Set : &trace::Value::Sequence;
      std::vector<trace::Value> items = value.elements();
      RemoveItems(items, [&](const std::vector<trace::Value>& fewer) { return accepts(make(fewer)); });
      return SimplifyParts(std::move(items), std::identity(), make, accepts);
    }
    default: return value;
  }
}

}  // namespace kelpie::drive
