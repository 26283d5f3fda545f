#include "checker/report/value_phrases.h"

#include <algorithm>

#include "checker/refine/explain/abridged_text.h"
#include "checker/report/phrases.h"
#include "checker/value/value_order.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

std::string ShownText(const eval::Value& value, std::size_t length) {
  return trace::PrintableLine(refine::AbridgedText(value, length));
}

std::string ShownBindings(const std::vector<std::pair<std::string, eval::Value>>& bindings) {
  return trace::Joined(bindings, ", ", [](const auto& one) { return one.first + " = " + ShownText(one.second, 40); });
}

std::string RelevantText(const eval::Value& value, const std::string& location,
                         const refine::Explanation& explanation) {
  constexpr std::size_t kWholeBytesMax = 120;
  constexpr std::size_t kSampleBytesMax = 24;
  const bool is_collection = value.is_set() || value.is_function();
  if (!is_collection || value.size() == 1 || refine::FitsIn(value, kWholeBytesMax))
    return ShownText(value, kWholeBytesMax);
  std::string listed;
  std::size_t count = 0;
  bool has_element = false;
  for (const refine::BlamedElement& element : explanation.elements) {
    has_element = has_element || (!location.empty() && element.location.starts_with(location));
    if (element.location != location || !value.is_set() || !value.Contains(element.value)) continue;
    if (refine::FitsIn(element.value, kSampleBytesMax)) listed += (count++ > 0 ? ", " : "") + ShownText(element.value);
  }
  if (count > 0) return "{" + listed + ", and " + std::to_string(value.size() - count) + " more}";
  const bool is_record = value.is_function() && value.is_record() && value.size() <= refine::kRecordFieldsMax;
  // The first elements of a large collection mostly have nothing to do with the fault.
  if (!has_element && (is_record || refine::FitsIn(value, 2 * kWholeBytesMax)))
    return ShownText(value, is_record ? kWholeBytesMax : 2 * kWholeBytesMax);
  if (!has_element && refine::FitsIn(value.item(0), kSampleBytesMax)) return ShownText(value, 2 * kSampleBytesMax);
  if (value.is_set()) return "a set of " + Counted(value.size(), "element");
  return value.is_sequence() ? "a sequence of " + Counted(value.size(), "item")
                             : "a function with " + Counted(value.size(), "key");
}

std::string NearestElementText(const eval::Value& set, const eval::Value& absent) {
  constexpr std::size_t kPlainBytesMax = 120;
  if (!set.is_set() || !absent.is_function() || refine::FitsIn(set, kPlainBytesMax)) return "";
  std::vector<const eval::Value*> nearest;
  std::size_t fewest = absent.size() / 2;
  for (const eval::Value& element : set.items()) {
    if (!element.is_function() || !eval::Same(element.Domain(), absent.Domain())) continue;
    std::size_t count = 0;
    for (std::size_t i = 0; i < absent.size(); ++i) count += eval::Same(element.item(i), absent.item(i)) ? 0 : 1;
    if (count < fewest) nearest.clear();
    if (count <= fewest) nearest.push_back(&element);
    fewest = std::min(fewest, count);
  }
  // Many elements are equally near if they differ only in their id.
  const auto first_difference = [&](const eval::Value* one) {
    return std::ranges::mismatch(absent.items(), one->items(), eval::ValueSame()).in1 - absent.items().begin();
  };
  for (std::ptrdiff_t field = 0; field < std::ssize(absent.items()); ++field) {
    if (std::ranges::count(nearest, field, first_difference) == 1)
      return trace::PrintableLine(refine::ContrastText(**std::ranges::find(nearest, field, first_difference), absent));
  }
  return "";
}

std::string ElementPredicate(const refine::BlamedElement& element,
                             const std::optional<refine::EventReference>& rejected) {
  using Kind = refine::BlamedElement::Kind;
  using Origin = refine::BlamedElement::Origin;
  std::string text = element.is_present ? " is " : " is not ";
  text += element.kind == Kind::kItem  ? "item " + std::to_string(element.position) + " of "
          : element.kind == Kind::kKey ? "a key of "
                                       : "in ";
  text += trace::PrintableLine(element.location) + (element.entry ? ", with " + ShownText(*element.entry, 120) : "");
  if (element.origin == Origin::kUnknown) return text;
  if (element.origin == Origin::kInitial)
    return text + (element.is_present ? " since the start" : ": no earlier step added it");
  const char* verb = element.kind == Kind::kItem ? "written"
                     : element.is_changed        ? "changed"
                     : element.is_present        ? "added"
                                                 : "removed";
  return text + ": " + verb + " by " +
         WriterText(WithoutRepeated(element.event, element.entry.value_or(element.value)), rejected);
}

std::string SetByText(const refine::Writer& writer, const CheckCase& c) {
  return (writer.container.empty() ? "set by " : trace::PrintableLine(writer.container) + " was last changed by ") +
         WriterText(writer.event, c.result.failed_at) +
         (writer.former_location.empty() ? "" : ", as " + trace::PrintableLine(writer.former_location));
}

std::vector<std::string> LastHeldLines(const refine::Explanation& explanation, const CheckCase& c) {
  using Kind = refine::LastHeld::Kind;
  if (!explanation.last_held) return {};
  const refine::LastHeld& held = *explanation.last_held;
  const std::string was = held.needed_truth ? "this was TRUE " : "this was FALSE ";
  const bool names_absent_element = !std::ranges::all_of(explanation.elements, &refine::BlamedElement::is_present);
  if (held.kind != Kind::kUntilEvent && names_absent_element) return {};
  if (held.kind != Kind::kUntilEvent)
    return {was + (held.kind == Kind::kNever
                       ? "in no earlier state"
                       : "in none of the earlier states that were tried; a higher --max-explain tries more")};
  std::vector<std::string> lines = {was + "until " + WriterText(held.event, c.result.failed_at)};
  for (const refine::ForbiddenChange& change : held.changes) {
    const auto lists_it = [&](const refine::BlamedElement& element) {
      return change.is_element && element.location == change.location && element.event.index == held.event.index;
    };
    const auto sets_it = [&](const refine::Writer& writer) {
      return writer.location == change.location && !change.before && !change.is_element && writer.container.empty() &&
             writer.event.index == held.event.index;
    };
    if (std::ranges::none_of(explanation.elements, lists_it) && std::ranges::none_of(explanation.written_by, sets_it))
      lines.push_back("  where " + ChangeText(change));
  }
  // The line of the element or the value names the action.
  const bool is_earlier = !c.result.failed_at || c.result.failed_at->index != held.event.index;
  if (lines.size() == 1 && is_earlier) lines[0] = was + "until " + EventText(held.event);
  return lines;
}

const refine::EventReference* OldestObligation(const CheckCase& c) {
  std::uint64_t oldest = UINT64_MAX;
  for (const liveness::PropertyProgress& property : c.result.liveness) {
    if (property.status != liveness::LivenessStatus::kViolated) continue;
    if (property.at > 0) return nullptr;
    for (const liveness::Obligation& open : property.owed)
      oldest = open.since > 0 ? std::min(oldest, open.since) : oldest;
  }
  const auto event = std::ranges::find(c.owed_since, oldest, &refine::EventReference::index);
  return c.result.explanations.empty() && event != c.owed_since.end() ? &*event : nullptr;
}

refine::EventReference WithoutRepeated(refine::EventReference event, const eval::Value& value) {
  constexpr std::size_t kRepeatedBytesMax = 40;
  // Only a whole text identifies a value.
  const std::string text = refine::FitsIn(value, refine::kRecordBytesMax) ? eval::ToString(value) : "";
  for (auto& argument : event.arguments) {
    if (text.size() > kRepeatedBytesMax && argument.second == text) argument.second = "that value";
  }
  return event;
}

}  // namespace kelpie::report
