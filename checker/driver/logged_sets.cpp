#include "checker/driver/logged_sets.h"

#include <algorithm>
#include <set>

#include "checker/driver/settings.h"
#include "checker/load/spec_loading.h"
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

}  // namespace

std::vector<LoggedSet> FindLoggedSets(const report::CheckCase& c, const CheckOptions& options) {
  std::vector<LoggedSet> sets;
  if (!c.program->log) return sets;
  eval::EvalOptions evaluation = EvalOptionsOf(options.evaluation);
  evaluation.print = nullptr;
  eval::Evaluator evaluator(c.program, {}, evaluation);
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const load::LoadedSpec own = load::LoadProgram(c.spec_file, "", true, {}, sources, ignored, options.library);
  for (const auto& [id, replacement] : c.program->model->constants) {
    const resolve::Constant& constant = c.program->spec->constants[id.index];
    if (!replacement.definition || constant.arity > 0) continue;
    // A definition that has a value without the log is the user's statement.
    auto without_log = std::make_shared<program::Program>(*c.program);
    without_log->log = nullptr;
    const eval::Result<eval::Value> value = evaluator.ConstantValue(id);
    if (!value.ok() || value.value().kind() != eval::ValueKind::kSet ||
        eval::Evaluator(without_log, {}, evaluation).ConstantValue(id).ok())
      continue;
    LoggedSet& set = sets.emplace_back(LoggedSet{constant.name, value.value().items().size()});
    const auto own_id = own.program ? own.program->spec->FindConstant(constant.name) : std::nullopt;
    if (!own_id) continue;
    const auto listed = own.program->model->constants.find(*own_id);
    if (listed == own.program->model->constants.end()) continue;
    const std::optional<resolve::ModelTerm>& term = listed->second.term;
    if (!term || term->elements.size() <= set.size) continue;
    set.model_file = own.config_file;
    PadToModel(value.value(), *term, set);
  }
  return sets;
}

}  // namespace kelpie::driver
