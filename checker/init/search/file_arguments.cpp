#include "checker/init/search/file_arguments.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "checker/init/proposal/names.h"
#include "checker/init/trial/module_text.h"

namespace kelpie::init {

namespace {

const Column* FileColumnFor(const Kind& kind, const Domain& domain) {
  if (!kind.file) return nullptr;
  return domain.type == Type::kInteger ? kind.file->as_integer.get() : &*kind.file;
}

// Whether its name, or that of its set, is one for processes, or the model lists the names of the files.
bool NamesProcesses(const Parameter& parameter, const Column& file) {
  const auto is_of_process = [](const std::string& name) {
    return std::ranges::any_of(WordsOf(name), [](const std::string& word) {
      return IsNodeName({word}) || std::ranges::any_of(std::array{"node", "process", "worker", "peer"},
                                                       [&](const char* one) { return Similarity(word, one) >= 70; });
    });
  };
  return is_of_process(parameter.name) || std::ranges::any_of(parameter.aliases, is_of_process) ||
         (file.HasOnly(trace::ValueKind::kString) &&
          std::ranges::includes(parameter.domain.listed, file.DistinctScalars()));
}

bool IndexesVariable(const Inputs& inputs, const Parameter& parameter) {
  return parameter.domain.constant && std::ranges::none_of(parameter.aliases, IsNameOfKeys) &&
         std::ranges::any_of(inputs.variables, [&](const Variable& variable) {
           return std::ranges::count(variable.keys, parameter.domain.constant, &Domain::constant) > 0;
         });
}

// The parameters that range over one set.
struct SetUses {
  std::map<std::size_t, std::size_t> free;  // by rule: the first one that no field gives
  std::set<std::string> logged;             // the values that the others have
  std::set<std::string> files;
  bool has_process_name = false;
  bool is_key = false;
};

std::map<std::string, SetUses> UsesOfSets(const Inputs& inputs, const Draft& draft) {
  std::map<std::string, SetUses> sets;
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    const Rule& rule = draft.rules[r];
    for (std::size_t p = 0; rule.is_active() && rule.others.empty() && p < rule.arguments.size(); ++p) {
      const Parameter& parameter = rule.action->parameters[p];
      const Column* const file = FileColumnFor(*rule.kind, parameter.domain);
      if (file == nullptr || !parameter.domain.set.is_valid() || !parameter.fields.empty()) continue;
      SetUses& uses = sets[SourceText(inputs, parameter.domain.set)];
      const bool is_process = NamesProcesses(parameter, *file);
      uses.has_process_name |= is_process;
      uses.is_key |= IndexesVariable(inputs, parameter);
      uses.files.insert(file->DistinctScalars().begin(), file->DistinctScalars().end());
      const Column* const field = rule.arguments[p].whole;
      const bool is_whole_line = field != nullptr && field->expression == "event.text";
      if (field != nullptr && !is_whole_line)
        uses.logged.insert(field->DistinctScalars().begin(), field->DistinctScalars().end());
      if (rule.arguments[p].is_open() ||
          (is_process && field != nullptr && (is_whole_line || field->DistinctScalars().size() == 1)))
        uses.free.emplace(r, p);
    }
  }
  return sets;
}

// Fields that tell the elements apart stay, and the files must then have names that they have.
bool IsFreeForFiles(const Draft& draft, SetUses& uses) {
  if (uses.logged.size() > 1) {
    std::erase_if(uses.free, [&](const auto& one) { return !draft.rules[one.first].arguments[one.second].is_open(); });
    if (std::ranges::none_of(uses.files, [&](const std::string& file) { return uses.logged.contains(file); }))
      return false;
  }
  return !uses.free.empty() && uses.files.size() > 1 && (uses.has_process_name || uses.is_key);
}

}  // namespace

void TakeArgumentsFromFiles(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft) {
  for (auto& [set, uses] : UsesOfSets(inputs, draft)) {
    if (!IsFreeForFiles(draft, uses)) continue;
    Draft with_files = draft;
    for (const auto& [r, p] : uses.free) {
      Rule& rule = with_files.rules[r];
      rule.arguments[p] = {FileColumnFor(*rule.kind, rule.action->parameters[p].domain)};
      rule = choices.WithLikelyBindings(rule);
    }
    const Outcome before = trials.Run(draft);
    const Outcome after = trials.Run(with_files);
    if (!after.conforms() && !(uses.has_process_name && after.is_violation() && after.IsAsGoodAs(before))) continue;
    draft = std::move(with_files);
  }
}

}  // namespace kelpie::init
