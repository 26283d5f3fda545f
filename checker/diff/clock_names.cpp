#include "checker/diff/clock_names.h"

#include <utility>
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
  for (auto& [name, value] : claim.args.named) value = Without(value);
  for (trace::Value& value : claim.args.positional) value = Without(value);
  for (trace::Read& read : claim.reads) read.value = Without(read.value);
  for (trace::Update& update : claim.updates) update.value = Without(update.value);
}

trace::Value ClockNames::Without(const trace::Value& value) const {
  using trace::Value;
  std::vector<Value> elements;
  for (const Value& element : value.elements()) elements.push_back(Without(element));
  std::vector<Value::Field> fields;
  for (const auto& [name, field] : value.fields()) {
    if (!names_.contains(name)) fields.emplace_back(name, Without(field));
  }
  std::vector<Value::Entry> entries;
  for (const auto& [key, entry] : value.entries()) entries.emplace_back(key, Without(entry));
  switch (value.kind()) {
    case trace::ValueKind::kSequence: return Value::Sequence(std::move(elements));
    case trace::ValueKind::kSet: return Value::Set(std::move(elements));
    case trace::ValueKind::kRecord: return Value::Record(std::move(fields));
    case trace::ValueKind::kMap: return Value::Map(std::move(entries));
    default: return value;
  }
}

// Only the last key counts, because an earlier one may be data, such as a client that is called like a clock.
bool ClockNames::IsReading(const trace::Location& location) const {
  if (names_.contains(location.variable)) return true;
  return !location.path.empty() && location.path.back().kind() == trace::ValueKind::kString &&
         names_.contains(location.path.back().text());
}

}  // namespace kelpie::diff
