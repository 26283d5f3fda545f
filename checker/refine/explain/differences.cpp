#include "checker/refine/explain/differences.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "checker/refine/explain/abridged_text.h"
#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"
#include "trace/value/text.h"

namespace kelpie::refine {

using eval::Value;
using observe::Mismatch;

namespace {

constexpr std::uint64_t kOtherKind = 1'000'000;  // farther than values of one kind mostly are

std::uint64_t NumberDistance(std::int64_t a, std::int64_t b) {
  const auto [low, high] = std::minmax(a, b);
  const std::uint64_t gap = static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low);
  return std::min(gap, kOtherKind);
}

// Elements of `a` that `b` does not have.
std::vector<Value> Without(const Value& a, const Value& b) {
  std::vector<Value> alone;
  std::ranges::copy_if(a.items(), std::back_inserter(alone), [&](const Value& one) { return !b.Contains(one); });
  return alone;
}

std::string ListText(const std::vector<Value>& elements) {
  constexpr std::size_t kShownMax = 5;
  return trace::JoinedAtMost(elements, kShownMax, [](const Value& element) { return AbridgedText(element); });
}

// Of two sets, or the DOMAINs of two functions.
std::string AloneText(const Value& shown, const Value& real) {
  const std::vector<Value> more = Without(shown, real);
  const std::vector<Value> less = Without(real, shown);
  std::string text;
  if (!more.empty()) text = "only the event has " + ListText(more);
  if (!less.empty()) text += (text.empty() ? "" : "; ") + std::string("only the spec has ") + ListText(less);
  return text;
}

// What two values that are told whole differ in, when that is not plain to see.
std::string RemarkOn(const Value& shown, const Value& real) {
  constexpr std::size_t kPlain = 4;  // elements that people compare at a glance
  if (std::max(shown.size(), real.size()) <= kPlain) return "";
  if (shown.is_set() && real.is_set()) return "differs: " + AloneText(shown, real);
  if (shown.is_sequence() && real.is_sequence()) {
    std::size_t same = 0;
    while (same < std::min(shown.size(), real.size()) && eval::Same(shown.item(same), real.item(same))) ++same;
    return "differs from element " + std::to_string(same + 1) + " on: " + std::to_string(shown.size()) +
           " elements in the event, " + std::to_string(real.size()) + " in the spec";
  }
  return "has another DOMAIN: " + AloneText(shown.Domain(), real.Domain());
}

void AddPlaces(const Mismatch& mismatch, std::size_t places_max, std::vector<Mismatch>& places) {
  const Value& shown = *mismatch.found_value;
  const Value& real = *mismatch.expected;
  const bool are_functions = shown.is_function() && real.is_function();
  if (!are_functions || !HaveOneDomain(shown, real)) {
    places.push_back(mismatch);
    const bool are_alike = are_functions || (shown.is_set() && real.is_set());
    if (are_alike && mismatch.remark.empty()) places.back().remark = RemarkOn(shown, real);
    return;
  }
  for (std::size_t i = 0; i < shown.size() && places.size() < places_max; ++i) {
    const Value key = shown.Key(i);
    const Value& item = *real.Apply(key);
    if (eval::Same(shown.item(i), item)) continue;
    Mismatch below = mismatch;
    below.path.steps.push_back(key);
    below.found_value = shown.item(i);
    below.found = eval::ToString(shown.item(i));
    below.expected = item;
    AddPlaces(below, places_max, places);
  }
}

}  // namespace

std::uint64_t Distance(const Value& a, const Value& b) {
  if (eval::Same(a, b)) return 0;
  if (a.is_int() && b.is_int()) return NumberDistance(a.as_int(), b.as_int());
  if (a.is_set() && b.is_set()) return Without(a, b).size() + Without(b, a).size();
  if (a.is_function() && b.is_function()) {
    if (!HaveOneDomain(a, b))
      return kOtherKind / 2 + NumberDistance(static_cast<std::int64_t>(a.size()), static_cast<std::int64_t>(b.size()));
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < a.size(); ++i) sum += Distance(a.item(i), *b.Apply(a.Key(i)));
    return sum;
  }
  return a.kind() == b.kind() ? 1 : kOtherKind;
}

std::vector<Mismatch> PlacesOf(const Mismatch& mismatch, std::size_t places_max) {
  std::vector<Mismatch> places;
  // An update that adds or removes is about the whole place.
  if (mismatch.found_value && mismatch.expected && mismatch.remark.empty()) AddPlaces(mismatch, places_max, places);
  if (places.empty()) places.push_back(mismatch);
  return places;
}

Value PutAt(const Value& value, std::span<const Value> steps, const Value& item) {
  if (steps.empty()) return item;
  const Value* inner = value.is_function() ? value.Apply(steps.front()) : nullptr;
  return inner != nullptr ? value.With(steps.front(), PutAt(*inner, steps.subspan(1), item)) : value;
}

void GoToDifference(observe::StatePath& path, eval::Value& shown, eval::Value& real) {
  while (shown.is_function() && real.is_function() && eval::Same(shown.Domain(), real.Domain())) {
    std::optional<eval::Value> key;
    for (std::size_t i = 0; i < shown.size(); ++i) {
      if (eval::Same(shown.item(i), *real.Apply(shown.Key(i)))) continue;
      if (key) return;
      key = shown.Key(i);
    }
    if (!key) return;
    path.steps.push_back(*key);
    shown = eval::Value(*shown.Apply(*key));
    real = eval::Value(*real.Apply(*key));
  }
}

}  // namespace kelpie::refine
