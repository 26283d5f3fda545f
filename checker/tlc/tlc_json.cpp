#include "checker/tlc/tlc_json.h"

#include <algorithm>
#include <vector>

namespace kelpie::tlc {

namespace {

std::string KeyText(const eval::Value& key) { return key.is_name() ? key.symbol().text() : eval::ToString(key); }

// Is there a pairing of 0..count-1 with itself in which all pairs match?
template <typename Matches>
bool MatchInAnyOrder(std::size_t count, const Matches& matches) {
  std::vector<bool> is_taken(count);
  for (std::size_t i = 0; i < count; ++i) {
    std::size_t step = 0;
    while (step < count && (is_taken[(i + step) % count] || !matches(i, (i + step) % count))) ++step;
    if (step == count) return false;
    is_taken[(i + step) % count] = true;
  }
  return true;
}

}  // namespace

bool IsJsonOf(const trace::Value& written, const eval::Value& value) {
  using Kind = trace::ValueKind;
  switch (written.kind()) {
    case Kind::kBool: return value.is_bool() && value.as_bool() == written.as_bool();
    case Kind::kInt: return value.is_int() && value.as_int() == written.as_int();
    case Kind::kBigInt: return value.is_integer() && eval::ToString(value) == written.text();
    case Kind::kString:
    case Kind::kModelValue: return value.is_name() && value.symbol().text() == written.text();
    case Kind::kSet:
    case Kind::kSequence: {
      const std::vector<trace::Value>& elements = written.elements();
      if ((!value.is_set() && !value.is_sequence()) || value.size() != elements.size()) return false;
      if (value.is_sequence()) return std::equal(elements.begin(), elements.end(), value.items().begin(), IsJsonOf);
      return MatchInAnyOrder(elements.size(),
                             [&](std::size_t i, std::size_t j) { return IsJsonOf(elements[i], value.items()[j]); });
    }
    case Kind::kRecord:
      return value.is_function() && value.size() == written.fields().size() &&
             MatchInAnyOrder(value.size(), [&](std::size_t i, std::size_t j) {
               const auto& [key, item] = written.fields()[i];
               return key == KeyText(value.Key(j)) && IsJsonOf(item, value.item(j));
             });
    case Kind::kMap:
      return value.is_function() && value.size() == written.entries().size() &&
             MatchInAnyOrder(value.size(), [&](std::size_t i, std::size_t j) {
               const auto& [key, item] = written.entries()[i];
               return IsJsonOf(key, value.Key(j)) && IsJsonOf(item, value.item(j));
             });
    case Kind::kUnknown: break;
  }
  return false;
}

}  // namespace kelpie::tlc
