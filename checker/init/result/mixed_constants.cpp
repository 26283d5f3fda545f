#include "checker/init/result/mixed_constants.h"

#include <algorithm>
#include <set>

#include "trace/value/text.h"

namespace kelpie::init {

namespace {

std::string ListedSet(const std::set<std::string>& texts) { return trace::Joined(texts, " and "); }

std::set<std::string> SourcesOfKind(const ConstantProposal& constant, trace::ValueKind kind) {
  std::set<std::string> fields;
  for (const FieldValues& field : constant.origin.fields) {
    if (field.column->HasOnly(kind)) fields.insert(field.column->expression);
  }
  return fields;
}

// The comparisons that index a variable by a field of the constant, although the field is no argument of the rule.
std::set<std::string> GuessedComparisons(const std::vector<Rule>& rules, const ConstantProposal& constant,
                                         std::set<std::string>& keys) {
  std::set<std::string> comparisons;
  for (const Rule& rule : rules) {
    for (const Binding& binding : rule.bindings) {
      if (!rule.is_active() || binding.key == nullptr || rule.IsArgument(*binding.key) ||
          std::ranges::count(constant.origin.fields, binding.key, &FieldValues::column) == 0)
        continue;
      comparisons.insert(binding.comparison);
      keys.insert(binding.key->expression);
    }
  }
  return comparisons;
}

}  // namespace

std::vector<std::string> DescribeMixedConstant(const std::vector<Rule>& rules,
                                               const std::vector<ConstantProposal>& constants) {
  for (const ConstantProposal& constant : constants) {
    const std::set<std::string> numbers = SourcesOfKind(constant, trace::ValueKind::kInt);
    const std::set<std::string> strings = SourcesOfKind(constant, trace::ValueKind::kString);
    if (numbers.empty() || strings.empty()) continue;
    const std::string text = "the error below comes from " + constant.name + ", which has strings of " +
                             ListedSet(strings) + " and numbers of " + ListedSet(numbers);
    const std::string place = constant.definition.empty() ? "the model file" : constant.definition;
    std::set<std::string> keys;
    const std::set<std::string> comparisons = GuessedComparisons(rules, constant, keys);
    if (comparisons.empty())
      return {text, "one of these fields is a wrong guess: correct it in the rules and in " + place};
    return {text, "the key in " + ListedSet(comparisons) + " is a guess: correct or remove " + ListedSet(keys) +
                      " there and in " + place};
  }
  return {};
}

}  // namespace kelpie::init
