#include "checker/observe/audit/line_alterer.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/observe/audit/other_value.h"
#include "checker/observe/pattern.h"
#include "checker/observe/types/value_text.h"
#include "trace/value/audit_cap.h"

namespace kelpie::observe {

namespace {

bool IsNameValue(const trace::Value& value) {
  return value.kind() == trace::ValueKind::kString || value.kind() == trace::ValueKind::kModelValue;
}

// An operation has a field in its call and its return, too. An empty `part` means both.
void ReplaceInParts(trace::Event& event, std::string_view part, const trace::Value::Field& old_field,
                    const trace::Value& value) {
  if (!event.log || event.log->parts.empty()) return;
  trace::LogLine log = *event.log;
  for (auto& [name, record] : log.parts) {
    if (!part.empty() && name != part) continue;
    for (trace::Value::Field& field : record.AssignFields()) {
      if (field == old_field) field.second = value;
    }
  }
  event.log = std::make_shared<const trace::LogLine>(std::move(log));
}

}  // namespace

// Every field of a record, and one item of any other function.
void LineAlterer::AlterParts(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use) {
  for (std::size_t i = 0; i < value.fields().size(); ++i) {
    const auto& [key, part] = value.fields()[i];
    Alter(part, std::string(name).append(".").append(key), depth + 1,
          [&](const std::string& field, trace::Value other) {
            trace::Value whole = value;
            whole.AssignFields()[i].second = std::move(other);
            use(field, std::move(whole));
          });
  }
  const bool is_map = !value.entries().empty();
  if (!is_map && value.elements().empty()) return;
  const std::size_t i = fields_[name].sights++ % (is_map ? value.entries().size() : value.elements().size());
  const trace::Value& item = is_map ? value.entries()[i].second : value.elements()[i];
  Alter(item, name + "[_]", depth + 1, [&](const std::string& field, trace::Value other) {
    trace::Value whole = value;
    (is_map ? whole.AssignEntries()[i].second : whole.AssignElements(value.kind())[i]) = std::move(other);
    use(field, std::move(whole));
  });
}

// The altered value is text again, because a rule may compare it as a string.
void LineAlterer::AlterText(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use) {
  Alter(value, name, depth + 1, [&](const std::string& field, const trace::Value& other) {
    const eval::Value read = ValueReader({}).TryExact(other);
    if (!read.is_unset()) use(field, trace::Value::String(eval::ToString(read)));
  });
}

void LineAlterer::Alter(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use) {
  static constexpr trace::AuditCap kDepthCap{7, "levels in a field", "--sensitivity did not alter deeper values",
                                             trace::DoubtKind::kAdviceCap};
  static constexpr trace::AuditCap kFieldsCap{kFieldsMax, "altered fields", "--sensitivity did not alter further ones",
                                              trace::DoubtKind::kAdviceCap};
  constexpr std::size_t kNamesMax = 16;
  constexpr std::uint64_t kSpread = 16;
  if (skipped_.contains(name)) return;
  if (kDepthCap.IsReached(depth) || (kFieldsCap.IsReached(fields_.size()) && !fields_.contains(name))) {
    reached_cap_ = kDepthCap.IsReached(depth) ? &kDepthCap : &kFieldsCap;
    return;
  }
  if (value.is_whole_float()) return Alter(trace::WholeNumber(value.text()), name, depth + 1, use);
  if (const auto parsed = IsNameValue(value) ? ParseValueText(value.text()) : std::nullopt)
    return AlterText(*parsed, name, depth, use);
  if (value.kind() >= trace::ValueKind::kSequence && value.kind() != trace::ValueKind::kSet)
    return AlterParts(value, name, depth, use);
  Field& field = fields_[name];
  if (IsNameValue(value) && field.names.size() < kNamesMax && std::ranges::count(field.names, value) == 0)
    field.names.push_back(value);
  if (++field.sights < field.next) return;
  field.next = field.sights + 1 + field.sights / kSpread;
  if (auto other = OtherValue(value, field.names, field.sights)) use(name, std::move(*other));
}

void LineAlterer::ForEachAltered(const trace::Event& event, std::size_t claim_index, const Visitor& visit) {
  const trace::Claim& claim = event.claims[claim_index];
  const auto alter = [&](const trace::Value& value, const std::string& name, const auto& replace) {
    Alter(value, name, 0, [&](const std::string& field, const trace::Value& other) {
      trace::Event altered = event;
      replace(altered, altered.claims[claim_index], other);
      visit(field, altered);
    });
  };
  for (std::size_t i = 0; i < claim.args.named.size(); ++i) {
    alter(claim.args.named[i].second, claim.args.named[i].first, [&](auto& altered, auto& own, const auto& other) {
      own.args.named[i].second = other;
      ReplaceInParts(altered, "", claim.args.named[i], other);
    });
  }
  for (std::size_t i = 0; i < claim.args.positional.size(); ++i) {
    alter(claim.args.positional[i], "args[" + std::to_string(i + 1) + "]",
          [&](auto&, auto& own, const auto& other) { own.args.positional[i] = other; });
  }
  for (std::size_t i = 0; i < claim.reads.size(); ++i) {
    alter(claim.reads[i].value, "reads." + claim.reads[i].location.variable,
          [&](auto&, auto& own, const auto& other) { own.reads[i].value = other; });
  }
  for (std::size_t i = 0; i < claim.updates.size(); ++i) {
    alter(claim.updates[i].value, "updates." + claim.updates[i].location.variable,
          [&](auto&, auto& own, const auto& other) { own.updates[i].value = other; });
  }
  for (std::size_t i = 0; event.log && i < event.log->parts.size(); ++i) {
    const trace::Value::Field& part = event.log->parts[i];
    for (const trace::Value::Field& field : part.second.fields()) {
      if (std::ranges::count(event.log->differing, field.first) == 0 || skipped_.contains(field.first)) continue;
      alter(field.second, part.first + "." + field.first,
            [&](auto& altered, auto&, const auto& other) { ReplaceInParts(altered, part.first, field, other); });
    }
  }
}

}  // namespace kelpie::observe
