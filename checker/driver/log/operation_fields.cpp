#include "checker/driver/log/operation_fields.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace kelpie::driver {

namespace {

using LineFields = std::vector<trace::Value::Field>;

// Whether `whole` is `part` with none or some of its nulls filled in, as [:r :x 3] is of [:r :x nil].
bool IsFilledIn(const trace::Value& part, const trace::Value& whole) {
  if (part.is_unknown() || part == whole) return true;
  if (part.is_whole_float()) return IsFilledIn(trace::WholeNumber(part.text()), whole);
  if (whole.is_whole_float()) return IsFilledIn(part, trace::WholeNumber(whole.text()));
  if (part.kind() != whole.kind()) return false;
  if (part.kind() == trace::ValueKind::kSequence)
    return std::ranges::equal(part.elements(), whole.elements(), IsFilledIn);
  const auto is_filled_in = [](const auto& a, const auto& b) {
    return a.first == b.first && IsFilledIn(a.second, b.second);
  };
  return part.kind() == trace::ValueKind::kRecord && std::ranges::equal(part.fields(), whole.fields(), is_filled_in);
}

bool IsAmbiguous(const std::string& key, const LineFields& line) {
  return std::ranges::count(line, key, &trace::Value::Field::first) == 0 &&
         std::ranges::count(line, key + "#1", &trace::Value::Field::first) > 0;
}

// The arguments of an event that is written for a mapping and not for a specification.
LineFields* LineFieldsOf(trace::Event& event) {
  const bool is_plain = event.claims.size() == 1 && event.claims[0].spec.empty() && event.claims[0].steps.empty();
  return is_plain ? &event.claims[0].args.named : nullptr;
}

}  // namespace

void OperationFields::Note(trace::Event& event, const std::string& file, std::uint64_t line) {
  if (returned_) open_.erase(*std::exchange(returned_, std::nullopt));
  LineFields* const fields = LineFieldsOf(event);
  if (event.kind == trace::EventKind::kCall) {
    trace::LogLine log = event.log ? *event.log : trace::LogLine();
    log.call_file = file;
    log.call_line = line;
    open_[event.operation] = {std::move(log), fields != nullptr ? *fields : LineFields(), {}};
    return;
  }
  const auto open = event.kind == trace::EventKind::kReturn ? open_.find(event.operation) : open_.end();
  if (open == open_.end()) return;
  returned_ = event.operation;
  Operation& operation = open->second;
  if (event.outcome == trace::Outcome::kUnknown) return;
  operation.result = fields != nullptr ? *fields : LineFields();
  operation.result_log = event.log;
  if (fields == nullptr) return;
  std::erase_if(*fields, [&](const trace::Value::Field& field) {
    return std::ranges::find(operation.call, field.first, &trace::Value::Field::first) != operation.call.end();
  });
}

trace::Value OperationFields::RecordOf(LineFields fields, const trace::LogLine* log) const {
  for (std::size_t i = 0; log != nullptr && i < log->parts.size(); ++i) {
    if (use_.MayRead(log->parts[i].first)) fields.push_back(log->parts[i]);
  }
  return trace::Value::Record(std::move(fields));
}

trace::Event OperationFields::Complete(trace::Event effect) const {
  const auto open = open_.find(effect.operation);
  LineFields* const fields = LineFieldsOf(effect);
  if (open == open_.end() || fields == nullptr) return effect;
  const Operation& operation = open->second;
  trace::LogLine log = operation.log;
  log.parts.emplace_back("call", RecordOf(operation.call, &operation.log));
  log.is_result_unknown = !operation.result;
  if (operation.result) {
    log.parts.emplace_back("return", RecordOf(*operation.result, operation.result_log.get()));
    if (operation.result_log) {
      const std::vector<std::string>& repeated = operation.result_log->differing;
      log.differing.insert(log.differing.end(), repeated.begin(), repeated.end());
    }
    // A key that one line repeats has no single value, whatever the other line says.
    std::erase_if(*fields, [&](const trace::Value::Field& field) {
      return !log.differing.empty() &&
             (IsAmbiguous(field.first, operation.call) || IsAmbiguous(field.first, *operation.result));
    });
    // Two lines always differ in their text, and that of an operation is its call's.
    const bool has_line_text = operation.log.is_text || (operation.result_log && operation.result_log->is_text);
    for (const auto& [name, value] : *operation.result) {
      if (has_line_text && name == "text") continue;
      const auto joined = std::ranges::find(*fields, name, &trace::Value::Field::first);
      if (joined == fields->end() || IsFilledIn(value, joined->second)) continue;
      if (IsFilledIn(joined->second, value)) {
        joined->second = value;
      } else {
        log.differing.push_back(name);
        fields->erase(joined);
      }
    }
  }
  effect.log = std::make_shared<const trace::LogLine>(std::move(log));
  return effect;
}

}  // namespace kelpie::driver
