#include "checker/observe/types/event_conversion.h"

#include <algorithm>
#include <utility>

#include "checker/observe/types/signatures.h"
#include "checker/observe/types/value_text.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::Value;

namespace {

// Saves the inference of types for most mappings, whose lines all have integers.
bool MayHaveScalarText(const Program& module, const eval::ConstantValues& constants) {
  const auto spells_scalar = [](const std::string& text) {
    return KindsOfValueText(text) == ValueType::kInteger || SpellingOfBoolean(text) != 0;
  };
  const auto is_string = [&](ExprId id) {
    const resolve::Expr& e = module.expr(id);
    return e.kind == resolve::ExprKind::kString || IsBuiltin(e, resolve::Builtin::kLogText);
  };
  const auto may_give = [&](const resolve::Expr& e) {
    if (e.kind != resolve::ExprKind::kBuiltin) return e.kind == resolve::ExprKind::kString && spells_scalar(e.text);
    if (e.builtin == resolve::Builtin::kConcat) return std::ranges::any_of(e.operands, is_string);
    return e.level == resolve::Level::kConstant && SignatureOf(e.builtin).empty();
  };
  return !constants.empty() || std::ranges::any_of(module.model->words, spells_scalar) ||
         std::ranges::any_of(module.spec->exprs, may_give) || HasAnyText(*module.spec);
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

EventConversion::EventConversion(MappedStates& states, eval::ConstantValues constants)
    : states_(states),
      constants_(std::move(constants)),
      may_have_text_(MayHaveScalarText(states.module(), constants_)) {}

void EventConversion::SetLine(const Value& event, const EventValues& values) {
  ambiguity_.reset();
  constexpr unsigned kScalarText = ValueType::kNumberText | ValueType::kBooleanText | ValueType::kAnyText;
  other_kinds_ = values.other_kinds() & (may_have_text_ ? ~0U : ~kScalarText);
  if (other_kinds_ != 0 && !whole_) {
    std::vector<ExprId> all;
    for (const auto& [expr, formula] : formulas_) all.push_back(expr);
    whole_ = ReadingOf(all);
  }
  if (whole_) other_kinds_ &= whole_->kinds;
  has_collections_ = values.may_need_conversion();
  is_needed_ = has_collections_ || other_kinds_ != 0 || !values.whole_floats().empty();
  if (!is_needed_) return;
  event_ = event;
  reader_ = &values.reader();
  whole_floats_ = values.whole_floats();
}

TypeInference& EventConversion::Types() {
  if (types_) return *types_;
  types_ = std::make_unique<TypeInference>(states_.module(), &states_.evaluator(),
                                           TypeInference::Context{*states_.module().log_words, constants_, true});
  const std::uint32_t slot = states_.uses().SlotsOf(UseFinder::Slot::kEvent).front();
  for (auto& [expr, formula] : formulas_) formula.variable = types_->AddFormula(expr, slot);
  return *types_;
}

EventConversion::Reading EventConversion::ReadingOf(std::span<const ExprId> formulas) {
  TypeInference& types = Types();
  std::vector<TypeInference::Id> variables;
  variables.reserve(formulas.size());
  for (const ExprId formula : formulas) variables.push_back(formulas_.at(formula).variable);
  Reading reading{types.Of(std::move(variables))};
  for (const ValueType* const type : TypesBelow(reading.type)) {
    const bool has_keys = type->key != nullptr && type->key->Has(~(ValueType::kString | ValueType::kModelValue));
    reading.has_collections = reading.has_collections || type->Has(ValueType::kSet) || has_keys;
    if (type != reading.type) reading.kinds |= type->kinds;
  }
  return reading;
}

// Whether the conditions compare one of its fields with integers and with strings of digits, as in event.k = 1 and
// event.k = "1". They then mean the field as it is written.
bool EventConversion::AreKindsToldApart(ExprId condition) {
  std::vector<ExprId> conditions;
  for (const auto& [expr, formula] : formulas_) {
    if (formula.is_condition) conditions.push_back(expr);
  }
  const ValueType* const line = ReadingOf(conditions).type;
  return std::ranges::any_of(states_.uses().Of(condition).fields, [&](const FieldPath& field) {
    const ValueType* type = line;
    for (std::size_t i = 0; i < field.names.size() && type != nullptr; ++i) type = type->At(field.names[i]);
    return type != nullptr && type->Has(ValueType::kInteger) && type->Has(ValueType::kNumberText);
  });
}

std::vector<ExprId> EventConversion::MisplacedLiterals() {
  std::vector<ExprId> literals;
  if (!states_.module().log_words->has_shared()) return literals;
  for (const auto& [literal, variable] : Types().shared_literals()) {
    const ValueType* const type = types_->Of({variable});
    if (type->Has(ValueType::kSharedModelValue) && !type->Has(ValueType::kSharedString | ValueType::kOpen) &&
        states_.uses().IsOwnText(states_.module().expr(literal).span))
      literals.push_back(literal);
  }
  return literals;
}

Value EventConversion::Convert(const Reading& reading, std::optional<Ambiguity>& ambiguity) const {
  const bool has_text = (reading.kinds & other_kinds_) != 0;
  if (!(reading.has_collections && has_collections_) && !has_text && whole_floats_.empty()) return event_;
  const bool is_compared = has_text && !reading.is_of_condition;
  Conversion conversion({.whole_floats = whole_floats_,
                         .reader = reader_,
                         .reads_text = has_text && reading.reads_text,
                         .reads_booleans = is_compared,
                         .reads_words = is_compared});
  Value converted = conversion.Apply(event_, reading.type);
  if (!ambiguity) ambiguity = conversion.ambiguity();
  return converted;
}

const eval::State& EventConversion::ConvertedFrame(ExprId condition, const eval::State& frame) {
  std::optional<Reading>& reading = formulas_.at(condition).reading;
  if (!reading) {
    reading = ReadingOf({&condition, 1});
    reading->is_of_condition = true;
    const bool has_numbers = (reading->kinds & (ValueType::kInteger | ValueType::kNumberText)) != 0;
    reading->reads_text = !has_numbers || !AreKindsToldApart(condition);
  }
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
