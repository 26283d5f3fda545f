#include "checker/observe/event_conversion.h"

#include <algorithm>
#include <set>
#include <utility>

namespace kelpie::observe {

using eval::Value;

namespace {

bool ExpectsCollections(const ValueType* root) {
  std::set<const ValueType*> seen = {nullptr};
  std::vector<const ValueType*> open = {root};
  while (!open.empty()) {
    const ValueType* const type = open.back();
    open.pop_back();
    if (!seen.insert(type).second) continue;
    if (type->Has(ValueType::kSet) || type->key != nullptr) return true;
    open.push_back(type->item);
    for (const auto& [name, field] : type->fields) open.push_back(field);
  }
  return false;
}

void ReplaceWholeFloatsIn(trace::Value& value) {
  if (value.is_whole_float()) {
    value = trace::WholeNumber(value.text());
  } else if (value.kind() == trace::ValueKind::kRecord) {
    for (auto& [name, field] : value.AssignFields()) ReplaceWholeFloatsIn(field);
  } else if (value.kind() == trace::ValueKind::kMap) {
    for (auto& [key, item] : value.AssignEntries()) {
      ReplaceWholeFloatsIn(key);
      ReplaceWholeFloatsIn(item);
    }
  } else if (!value.elements().empty()) {
    std::ranges::for_each(value.AssignElements(value.kind()), ReplaceWholeFloatsIn);
  }
}

}  // namespace

void EventConversion::SetLine(const Value& event, const EventValues& values) {
  ambiguity_.reset();
  is_needed_ = values.may_need_conversion() || !values.whole_floats().empty();
  if (!is_needed_) return;
  event_ = event;
  whole_floats_ = values.whole_floats();
}

EventConversion::Reading EventConversion::ReadingOf(std::span<const ExprId> formulas) {
  if (!types_) {
    types_ = std::make_unique<TypeInference>(states_.module(), &states_.evaluator());
    const std::uint32_t slot = states_.uses().SlotsOf(UseFinder::Slot::kEvent).front();
    for (auto& [expr, formula] : formulas_) formula.variable = types_->AddFormula(expr, slot);
  }
  std::vector<TypeInference::Id> variables;
  variables.reserve(formulas.size());
  for (const ExprId formula : formulas) variables.push_back(formulas_.at(formula).variable);
  const ValueType* const type = types_->Of(std::move(variables));
  return {type, ExpectsCollections(type)};
}

Value EventConversion::Convert(const Reading& reading, std::optional<Ambiguity>& ambiguity) const {
  if (!reading.has_collections && whole_floats_.empty()) return event_;
  Conversion conversion(whole_floats_);
  Value converted = conversion.Apply(event_, reading.type);
  if (!ambiguity) ambiguity = conversion.ambiguity();
  return converted;
}

const eval::State& EventConversion::ConvertedFrame(ExprId condition, const eval::State& frame) {
  std::optional<Reading>& reading = formulas_.at(condition).reading;
  if (!reading) reading = ReadingOf({&condition, 1});
  std::optional<Ambiguity> left_as_written;
  Value event = Convert(*reading, left_as_written);
  if (event.is_same_object(states_.EventOf(frame))) return frame;
  frame_ = frame;
  states_.ReplaceEvent(frame_, std::move(event));
  return frame_;
}

void EventConversion::SetEventFor(const std::vector<ExprId>& formulas, eval::State& frame) {
  constexpr std::size_t kReadingsMax = 20'000;  // memory stays flat whatever branches come
  if (!is_needed_) return;
  auto known = readings_.find(formulas);
  if (known == readings_.end()) {
    if (readings_.size() > kReadingsMax) readings_.clear();
    known = readings_.emplace(formulas, ReadingOf(formulas)).first;
  }
  states_.ReplaceEvent(frame, Convert(known->second, ambiguity_));
}

void ReplaceWholeFloats(trace::Claim& claim) {
  std::ranges::for_each(claim.args.positional, ReplaceWholeFloatsIn);
  for (auto& [name, value] : claim.args.named) ReplaceWholeFloatsIn(value);
}

}  // namespace kelpie::observe
