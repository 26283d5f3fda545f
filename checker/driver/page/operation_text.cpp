#include "checker/driver/page/operation_text.h"

#include <array>

#include "checker/report/phrases.h"
#include "trace/file/json_write.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

std::string LabelValueText(const trace::Value& value) {
  constexpr std::size_t kBytesMax = 100;
  std::string text = value.is_unknown() ? "null" : refine::ScalarText(value);
  if (text.empty()) trace::file::AppendJson(value, text);
  return report::Shorten(text, kBytesMax);
}

std::string LabelPlaceText(const trace::Location& location) {
  std::string text = location.variable;
  for (const trace::Value& key : location.path) text.append("[").append(LabelValueText(key)).append("]");
  return text;
}

}  // namespace

std::string WholeEventName(const refine::EventReference& event) {
  constexpr std::size_t kBytesMax = 200;
  refine::EventReference whole = event;
  if (!event.action.empty()) whole.part_count = 0;
  for (auto& [name, value] : whole.arguments) value = report::Shorten(value, kBytesMax);
  return report::EventName(whole);
}

OperationText::OperationText(const report::CheckCase& c, const observe::Mapping* mapping)
    : spec_(c.result.claimed_spec) {
  if (mapping == nullptr) return;
  const program::Program& module = *mapping->module();
  const auto rules = module.spec->FindDefinition("Mapping");
  rule_reads_ = rules ? observe::FieldReads(module, std::array{module.Body(*rules)}) : observe::FieldReads();
}

std::vector<std::string> OperationText::FieldsOf(const trace::Event& event) const {
  constexpr std::size_t kFieldsMax = 6;
  std::vector<std::string> fields;
  const auto add = [&](const std::string& name, const trace::Value& value) {
    // Only a log's return can have null as its result. Elsewhere it stands for a value that is not known.
    if (value.is_unknown() && (!rule_reads_ || event.kind != trace::EventKind::kReturn)) return;
    if (fields.size() < kFieldsMax) fields.push_back(trace::PrintableLine(name + " = " + LabelValueText(value)));
  };
  if (event.kind != trace::EventKind::kReturn && (event.kind != trace::EventKind::kCall || !rule_reads_)) return fields;
  for (const trace::Claim& claim : event.claims) {
    if (!claim.spec.empty() && claim.spec != spec_) continue;
    for (const auto& [name, value] : claim.args.named) {
      if (!rule_reads_ || (name != "text" && rule_reads_->Selects(name))) add(name, value);
    }
    for (const trace::Read& read : claim.reads) add(LabelPlaceText(read.location), read.value);
    for (const trace::Update& update : claim.updates) {
      if (update.op == trace::UpdateOp::kSet) add(LabelPlaceText(update.location) + "'", update.value);
    }
  }
  return fields;
}

}  // namespace kelpie::driver
