#include "checker/observe/types/claim_conversion.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "checker/program/claim_arguments.h"

namespace kelpie::observe {

using eval::Value;

void ClaimConversion::Apply(ObservedStep& step, bool reads_words) {
  std::optional<BadInput> ambiguous = Convert(step, false, reads_words);
  if (!ambiguous) return;
  ObservedStep other = step;
  (void)Convert(other, true, reads_words);
  step.guess = std::make_shared<const Guess>(Guess{std::move(*ambiguous), std::move(other)});
}

bool ClaimConversion::HasTextBelow(const ValueType* type) {
  const auto [known, is_new] = has_text_below_.try_emplace(type);
  const auto has_text = [](const ValueType* one) { return one->Has(ValueType::kAnyText); };
  if (is_new) known->second = std::ranges::any_of(TypesBelow(type), has_text);
  return known->second;
}

bool ClaimConversion::MayHaveWordAsText(const ObservedStep& step) {
  const auto may_have_word = [](const Value& value) {
    return !value.is_scalar() || value.kind() == eval::ValueKind::kModelValue;
  };
  const auto fact_may = [&](const Fact& fact) {
    return ((fact.pattern.is_exact() && may_have_word(fact.pattern.value())) ||
            std::ranges::any_of(fact.path.steps, may_have_word)) &&
           HasTextBelow(TypeOfVariable(fact.path.slot));
  };
  if (std::ranges::any_of(step.reads, fact_may) || std::ranges::any_of(step.updates, fact_may)) return true;
  if (!step.action) return false;
  const program::ClaimPaths& paths = *step.action->paths;
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    const std::optional<Value>& value = step.action->parameters[i];
    if (value && may_have_word(*value) && HasTextBelow(TypeOfArgument(paths, i, {}))) return true;
  }
  return std::ranges::any_of(step.action->bound, [&](const auto& bound) {
    return may_have_word(bound.second) && HasTextBelow(TypeOfArgument(paths, program::kBoundArgument, bound.first));
  });
}

std::optional<BadInput> ClaimConversion::Convert(ObservedStep& step, bool takes_other, bool reads_words) {
  Conversion conversion({.reader = &reader_, .takes_other = takes_other, .reads_words = reads_words});
  std::optional<BadInput> ambiguous;
  const auto note = [&](const char* what, const std::string& name) {
    if (ambiguous || !conversion.ambiguity()) return;
    const Ambiguity& found = *conversion.ambiguity();
    ambiguous =
        AmbiguousValue(what + PathText(name, found.path), found.Readings(),
                       found.written.is_scalar() && !found.other.is_integer()
                           ? R"(write a model value as {"#model":".."}, or rename it)"
                           : R"(write a set as {"#set":[..]}, and an integer key as a number or in {"#map":[..]})");
  };
  if (step.action) {
    const program::ClaimPaths& paths = *step.action->paths;
    for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
      std::optional<Value>& value = step.action->parameters[i];
      if (!value || (value->is_scalar() && !conversion.converts_scalars())) continue;
      value = conversion.Apply(*value, TypeOfArgument(paths, i, {}));
      note("the argument ", program_.spec->definition(paths.definition).parameters[i].name);
    }
    for (auto& [name, value] : step.action->bound) {
      if (value.is_scalar() && !conversion.converts_scalars()) continue;
      value = conversion.Apply(value, TypeOfArgument(paths, program::kBoundArgument, std::string(name)));
      note("the argument ", std::string(name));
    }
  }
  for (std::vector<Fact>* const facts : {&step.reads, &step.updates}) {
    for (Fact& fact : *facts) {
      ConvertFact(fact, conversion, reads_words);
      note("a key or element of ", program_.spec->variables[fact.path.slot].name);
    }
  }
  return ambiguous;
}

void ClaimConversion::ConvertFact(Fact& fact, Conversion& conversion, bool reads_words) {
  const ValueType* type = TypeOfVariable(fact.path.slot);
  for (Value& key : fact.path.steps) {
    if (type == nullptr) return;
    key = conversion.ApplyToKey(key, type);
    type = type->At(key);
  }
  if (type == nullptr || !fact.pattern.is_exact()) return;
  if (fact.pattern.value().is_scalar() && !conversion.converts_scalars()) return;
  const Value written = fact.pattern.value();
  if (fact.op == trace::UpdateOp::kAdd || fact.op == trace::UpdateOp::kRemove)
    return fact.pattern.AssignExact(conversion.Apply(written, type->element));
  Conversion of_value({.reader = &reader_, .reads_words = reads_words});
  fact.pattern.AssignExact(of_value.Apply(written, fact.op == trace::UpdateOp::kAppend ? type->item : type));
  if (of_value.ambiguity()) fact.pattern = Pattern::AnyReading(written);
}

const ValueType* ClaimConversion::TypeOfVariable(std::uint32_t slot) {
  const auto [known, is_new] = variables_.try_emplace(slot);
  if (is_new) known->second = types_.OfVariable(slot);
  return known->second;
}

const ValueType* ClaimConversion::TypeOfArgument(const program::ClaimPaths& paths, std::size_t position,
                                                 const std::string& bound) {
  const auto [known, is_new] = arguments_.try_emplace({paths.definition.index, position, bound});
  if (!is_new) return known->second;
  std::vector<std::uint32_t> locals;
  if (position != program::kBoundArgument)
    locals.push_back(program_.spec->definition(paths.definition).parameters[position].local.index);
  for (const auto& [local, name] : paths.bound_names) {
    if (name == bound) locals.push_back(local);
  }
  return known->second = types_.OfLocals(locals);
}

}  // namespace kelpie::observe
