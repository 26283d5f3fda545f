#include "checker/diff/clock_names.h"

#include <vector>

namespace kelpie::diff {

void ClockNames::Learn(const trace::Event& event) {
  for (const trace::Claim& claim : event.claims) {
    for (const trace::Update& update : claim.updates) {
      if (update.location.variable != "__clocks") continue;
      for (const trace::Value& name : update.value.elements()) {
        if (name.kind() == trace::ValueKind::kString) names_.insert(name.text());
      }
    }
  }
}

trace::Event ClockNames::WithoutReadings(trace::Event event) const {
  for (trace::Claim& claim : event.claims) RemoveFrom(claim);
  return event;
}

void ClockNames::RemoveFrom(trace::Claim& claim) const {
  for (trace::Claim& step : claim.steps) RemoveFrom(step);
  std::erase_if(claim.args.named, [this](const auto& argument) { return names_.contains(argument.first); });
  std::erase_if(claim.reads, [this](const trace::Read& read) { return IsReading(read.location); });
  std::erase_if(claim.updates, [this](const trace::Update& update) { return IsReading(update.location); });
  for (auto& [name, value] : claim.args.named) RemoveFrom(value);
  for (trace::Value& value : claim.args.positional) RemoveFrom(value);
  for (trace::Read& read : claim.reads) RemoveFrom(read.value);
  for (trace::Update& update : claim.updates) RemoveFrom(update.value);
}

void ClockNames::RemoveFrom(trace::Value& value) const {
  if (!value.elements().empty()) {
    for (trace::Value& element : value.AssignElements(value.kind())) RemoveFrom(element);
  } else if (!value.fields().empty()) {
    std::erase_if(value.AssignFields(), [this](const auto& field) { return names_.contains(field.first); });
    for (auto& [name, field] : value.AssignFields()) RemoveFrom(field);
  } else if (!value.entries().empty()) {
    for (auto& [key, entry] : value.AssignEntries()) RemoveFrom(entry);
  }
}

// Only the last key counts, because an earlier one may be data, such as a client that is called like a clock.
bool ClockNames::IsReading(const trace::Location& location) const {
  if (names_.contains(location.variable)) return true;
  return !location.path.empty() && location.path.back().kind() == trace::ValueKind::kString &&
         names_.contains(location.path.back().text());
}

}  // namespace kelpie::diff
