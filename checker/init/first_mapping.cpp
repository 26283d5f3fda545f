#include "checker/init/first_mapping.h"

#include <algorithm>

#include "checker/init/constants.h"
#include "checker/init/module_text.h"
#include "checker/init/names.h"
#include "checker/init/replay.h"
#include "checker/load/spec_loading.h"

namespace kelpie::init {

namespace {

// Loads the specification whether or not its constants have values.
tl::expected<load::LoadedSpec, std::string> LoadWithOpenConstants(const InitOptions& options) {
  const std::lock_guard loading(load::LoadingMutex());
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const auto spec = resolve::LoadSpec(options.spec, {.library_paths = options.library}, sources, diagnostics);
  if (!spec) return tl::unexpected(tla::Render(sources, diagnostics.list()));
  std::set<std::string> constants;
  for (const resolve::Constant& constant : spec->constants) constants.insert(constant.name);
  load::LoadedSpec loaded =
      load::LoadProgram(options.spec, options.config, true, constants, sources, diagnostics, options.library);
  if (!loaded.program) return tl::unexpected(tla::Render(sources, diagnostics.list()));
  for (const std::string name : {"event", "Mapping", "LogFields"}) {
    if (spec->FindDefinition(name) || spec->FindVariable(name) || spec->FindConstant(name)) {
      return tl::unexpected(options.spec + ": the specification declares `" + name +
                            "`, which a mapping needs for itself\n  hint: rename it, or give --spec a module that "
                            "instances this one under other names");
    }
  }
  if (options.module == spec->name || spec->imports.contains(options.module))
    return tl::unexpected("the specification has a module named " + options.module + "\n  hint: choose another --out");
  return loaded;
}

FirstMapping::Kind SummaryOf(const Rule& rule, const resolve::ResolvedSpec& spec) {
  FirstMapping::Kind kind{rule.kind->label, rule.kind->lines.size(), "", rule.evidence == Rule::Evidence::kReplay, {}};
  if (rule.is_active()) {
    kind.action = ActionText(rule, spec);
    kind.unread_fields = UnreadFields(rule);
  }
  return kind;
}

}  // namespace

bool FirstMapping::CanRun() const {
  return std::ranges::any_of(kinds, [](const Kind& kind) { return !kind.action.empty(); }) &&
         std::ranges::none_of(constants, [](const Constant& constant) { return constant.value.empty(); });
}

tl::expected<FirstMapping, std::string> ProposeMapping(const InitOptions& options) {
  const std::string& name = options.module;
  if (!std::ranges::all_of(name, IsWordCharacter) || name.find_first_not_of("0123456789_") == std::string::npos) {
    return tl::unexpected("`" + name + "` cannot be the name of a module\n  hint: use letters, digits and _ in the " +
                          "name of the file, as in --out Map.tla");
  }
  const auto loaded = LoadWithOpenConstants(options);
  if (!loaded) return tl::unexpected(loaded.error());
  const program::Program& program = *loaded->program;
  trace::Result<LogSample> sample = ReadSample(options.log, options.lines_max);
  if (!sample.ok()) return tl::unexpected(sample.error().Render());
  if (sample->lines.empty())
    return tl::unexpected(options.log + ": the log has no lines\n  hint: give a log of a run that did some work");

  FirstMapping mapping;
  mapping.lines_read = sample->lines.size();
  mapping.is_log_read_whole = sample->is_whole;
  mapping.warnings = trace::file::RenderWarnings(sample->warnings);
  const EnvelopeProposal envelope = ProposeEnvelope(*sample);
  const std::vector<Line>& lines = sample->lines;
  const std::vector<Action> actions = ActionsOf(program);
  const Kinds kinds =
      FindKinds(lines, actions, envelope.consumed, {program.model->words.begin(), program.model->words.end()});
  std::vector<Rule> rules = PairByName(kinds.all, actions);
  if (envelope.is_file_order) PairByReplay(loaded->program, actions, lines, rules);
  const std::vector<ConstantProposal> constants = ProposeConstants(program, lines, rules);

  mapping.module_text = ModuleText({name, *program.spec, lines, envelope, rules, actions, kinds.uses_patterns});
  if (!constants.empty() || !options.config.empty())
    mapping.model_text = ModelFileText(program, loaded->config_file, constants);
  mapping.kind_field = kinds.field;
  mapping.order = envelope.reason;
  for (const Rule& rule : rules) mapping.kinds.push_back(SummaryOf(rule, *program.spec));
  for (const ConstantProposal& one : constants)
    mapping.constants.push_back({one.name, ModelTextOf(one.value), one.reason});
  mapping.unpaired_actions = UnpairedActions(actions, rules);
  return mapping;
}

}  // namespace kelpie::init
