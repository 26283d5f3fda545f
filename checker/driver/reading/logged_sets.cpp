#include "checker/driver/reading/logged_sets.h"

#include <map>
#include <optional>
#include <set>

#include "checker/driver/settings.h"
#include "checker/load/shared_specs.h"
#include "checker/load/spec_loading.h"
#include "checker/report/basis.h"
#include "tla/resolve/dump.h"

namespace kelpie::driver {

namespace {

// A word of the log may be a string or a model value, so the quotes do not count.
std::string WordOfElement(std::string text) {
  std::erase(text, '"');
  return text;
}

void PadToModel(const eval::Value& logged, const resolve::ModelTerm& listed, LoggedSet& set) {
  std::set<std::string> words;
  const auto add = [&](const std::string& text) {
    if (words.insert(WordOfElement(text)).second) set.padded += (set.padded.empty() ? "{" : ", ") + text;
  };
  for (const eval::Value& element : logged.items()) add(eval::ToString(element));
  set.model_size = listed.elements.size();
  for (const resolve::ModelTerm& element : listed.elements) {
    if (words.size() < set.model_size) add(resolve::DumpModelTerm(element));
  }
  set.padded += "}";
}

// By the name of a constant: the value that the specification's own model file writes for it.
using ListedValues = std::map<std::string, resolve::ModelTerm>;

ListedValues ReadListedValues(const std::string& spec_file, const std::string& config, const CheckOptions& options) {
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const auto spec =
      config.empty() ? nullptr : load::LoadSharedSpec(spec_file, {.library_paths = options.library}, sources, ignored);
  const auto model = spec ? resolve::LoadModel(config, *spec, {}, sources, ignored) : nullptr;
  ListedValues values;
  if (!model) return values;
  for (const auto& [id, replacement] : model->constants) {
    if (replacement.term) values.emplace(spec->constants[id.index].name, *replacement.term);
  }
  return values;
}

}  // namespace

std::vector<LoggedSet> FindLoggedSets(const report::CheckCase& c, const CheckOptions& options) {
  std::vector<LoggedSet> sets;
  if (!c.program->log) return sets;
  eval::EvalOptions evaluation = EvalOptionsOf(options.evaluation);
  evaluation.print = nullptr;
  eval::Evaluator evaluator(c.program, {}, evaluation);
  auto without_log = std::make_shared<program::Program>(*c.program);
  without_log->log = nullptr;
  const std::string config = load::DefaultConfig(c.spec_file, true);
  std::optional<ListedValues> listed;
  for (const auto& [id, replacement] : c.program->model->constants) {
    const resolve::Constant& constant = c.program->spec->constants[id.index];
    if (!replacement.definition || constant.arity > 0) continue;
    // A definition that has a value without the log is the user's statement.
    const eval::Result<eval::Value> value = evaluator.ConstantValue(id);
    if (!value.ok() || eval::Evaluator(without_log, {}, evaluation).ConstantValue(id).ok()) continue;
    if (value.value().kind() != eval::ValueKind::kSet) {
      if (!value.value().is_function()) sets.push_back({.name = constant.name, .value = eval::ToString(value.value())});
      continue;
    }
    LoggedSet& set = sets.emplace_back(LoggedSet{constant.name, value.value().items().size()});
    if (!listed) listed = ReadListedValues(c.spec_file, config, options);
    const auto term = listed->find(constant.name);
    if (term == listed->end() || term->second.elements.size() <= set.size) continue;
    set.model_file = config;
    PadToModel(value.value(), term->second, set);
  }
  return sets;
}

void AddToBasis(const std::vector<LoggedSet>& sets, report::CheckCase& c) {
  if (sets.empty() || !c.basis) return;
  auto basis = std::make_shared<report::Basis>(*c.basis);
  for (const LoggedSet& set : sets) {
    if (set.value.empty()) {
      basis->logged_sets.emplace(set.name, set.size);
    } else {
      basis->logged_values.emplace(set.name, set.value);
    }
  }
  c.basis = std::move(basis);
}

}  // namespace kelpie::driver
