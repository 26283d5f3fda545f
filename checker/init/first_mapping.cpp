#include "checker/init/first_mapping.h"

#include <algorithm>
#include <filesystem>

#include "checker/init/proposal/names.h"
#include "checker/init/result/ignored_lines.h"
#include "checker/init/result/mixed_constants.h"
#include "checker/init/result/outline.h"
#include "checker/init/result/seeded_edits.h"
#include "checker/init/search/drafting.h"
#include "checker/init/trial/module_text.h"
#include "trace/io/temporary_path.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

// Empty if a mapping with that name can extend the specification.
std::string NameClash(const InitOptions& options, const resolve::ResolvedSpec& spec) {
  for (const std::string name : {"event", "Mapping", "LogFields", "OtherLines", "IgnoredLines"}) {
    if (spec.FindDefinition(name) || spec.FindVariable(name) || spec.FindConstant(name)) {
      return options.spec + ": the specification declares `" + name +
             "`, which a mapping needs for itself\n  hint: rename it, or give --spec a module that "
             "instances this one under other names";
    }
  }
  if (options.module == spec.name || spec.imports.contains(options.module))
    return "the specification has a module named " + options.module + "\n  hint: choose another --out";
  return "";
}

tl::expected<Inputs, std::string> ReadInputs(const InitOptions& options, const std::string& folder) {
  tl::expected<LoadedModel, std::string> model = LoadAndRepairModel(options, folder);
  if (!model) return tl::unexpected(model.error());
  if (std::string clash = NameClash(options, *model->program->spec); !clash.empty()) return tl::unexpected(clash);
  trace::Result<LogSample> sample = ReadSample(options.log, options.lines_max);
  if (!sample.ok()) return tl::unexpected(sample.error().Render());
  if (sample->lines.empty())
    return tl::unexpected(options.log + ": the log has no lines\n  hint: give a log of a run that did some work");
  Inputs inputs{options, std::move(*model), std::move(*sample)};
  observe::TypeInference types(inputs.program(), nullptr, {.is_of_mapping = true});
  inputs.actions = ActionsOf(inputs.program(), types);
  inputs.variables = VariablesOf(inputs.program(), types);
  inputs.envelope = ProposeEnvelope(inputs.sample, inputs.spec());
  inputs.change_lists = FindChangeLists(inputs.envelope, inputs.spec());
  inputs.divisions = FindKinds(inputs.envelope, inputs.change_lists, inputs.actions, inputs.program(), options.kind);
  if (!options.kind.empty() && inputs.divisions.front().field.empty()) {
    std::set<std::string> names;
    for (const Column& column : inputs.envelope.columns) names.insert(column.name);
    return tl::unexpected(options.log + ": no line has a word or a number in the field `" + options.kind +
                          "` of --kind\n  hint: the lines have " +
                          trace::PrintableLine(Shortened(trace::Joined(names), 200)) + "; `kelpie lines` shows them");
  }
  return inputs;
}

FirstMapping::Kind SummaryOf(const Rule& rule, const program::Program& program) {
  FirstMapping::Kind kind{rule.kind->label, rule.kind->lines.size(), "", rule.evidence == Rule::Evidence::kReplay, {}};
  if (!rule.is_active()) return kind;
  kind.action = ActionText(rule, program);
  kind.unread_fields = UnreadFields(rule);
  for (const Binding& binding : rule.bindings) kind.bindings.push_back(binding.comparison);
  return kind;
}

FirstMapping::Replay SummaryOf(const Outcome& outcome, const LogSample& sample) {
  return {outcome.verdict, outcome.progress, outcome.ignored_count,
          outcome.failed ? sample.lines[*outcome.failed].place : "", outcome.reason};
}

// The trials ignore the kinds that may be steps, but the check stops at the first line of one.
void StopAtPossibleStep(const Inputs& inputs, const Draft& written, const Outcome& outcome,
                        FirstMapping::Replay& replay) {
  const auto rule = std::ranges::find(written.rules, true, &Rule::may_be_step);
  if (rule == written.rules.end() || !written.ignored || !outcome.was_run()) return;
  const std::size_t line = FirstLineOf(inputs, *rule->kind);
  if (outcome.is_error() && outcome.progress <= line) return;
  replay = {FirstMapping::Verdict::kError, std::min(line, outcome.progress), 0, inputs.sample.lines[line].place,
            "this line may be a step, and has no rule yet"};
  if (outcome.verdict == FirstMapping::Verdict::kViolates && outcome.failed && *outcome.failed < line)
    replay.reason += "; the check may first report a violation at " + inputs.sample.lines[*outcome.failed].place;
}

// Whether a rule took one of the first `explained_count` lines that the check explained.
bool HasStep(const Inputs& inputs, const Draft& draft, const Outcome& outcome, std::uint64_t explained_count) {
  const auto is_explained = [&](std::size_t event) {
    const std::size_t line = inputs.envelope.events[event].first;
    return line < outcome.is_explained.size() && outcome.is_explained[line] &&
           (explained_count == outcome.progress || line < explained_count);
  };
  return std::ranges::any_of(draft.rules, [&](const Rule& rule) {
    return rule.is_active() && std::ranges::any_of(rule.kind->lines, is_explained);
  });
}

}  // namespace

bool FirstMapping::CanRun() const {
  return std::ranges::any_of(kinds, [](const Kind& kind) { return !kind.action.empty(); }) &&
         std::ranges::none_of(constants, [](const Constant& constant) { return constant.value.empty(); }) &&
         replay.verdict != Verdict::kError;
}

tl::expected<FirstMapping, std::string> ProposeMapping(const InitOptions& options) {
  const std::string& name = options.module;
  if (!std::ranges::all_of(name, IsWordCharacter) || name.find_first_not_of("0123456789_") == std::string::npos) {
    return tl::unexpected("`" + name + "` cannot be the name of a module\n  hint: use letters, digits and _ in the " +
                          "name of the file, as in --out Map.tla");
  }
  const auto folder = trace::io::TemporaryPath::CreateScratchFolder();
  if (!folder.ok()) return tl::unexpected(folder.error().Render());
  const tl::expected<Inputs, std::string> read = ReadInputs(options, folder->path());
  if (!read) return tl::unexpected(read.error());
  const Inputs& inputs = *read;
  Trials trials(inputs, folder->path());
  const auto [draft, refuted] = MakeDraft(inputs, trials).value_or(FinishedDraft{OutlineDraft(inputs), {}});
  const Outcome outcome = std::ranges::any_of(draft.rules, &Rule::is_active) ? trials.RunFinal(draft) : Outcome();
  const std::vector<ConstantProposal> constants = ConstantsOf(inputs, draft);
  const Draft written = draft.is_outline ? draft : WithIgnoredLines(inputs, draft, trials);

  FirstMapping mapping;
  mapping.unpaired_actions = UnpairedActions(inputs, draft, outcome.taken);
  mapping.module_text =
      draft.is_outline ? OutlineText(inputs, draft) : ModuleText(inputs, written, mapping.unpaired_actions);
  if (!options.config.empty() || !inputs.model.repairs.empty()) {
    mapping.model_text = WithConstants(inputs.model.text, constants);
  } else if (!constants.empty()) {
    mapping.model_text = WithConstants(WithoutInherited(inputs.model), constants);
  }
  mapping.lines_read = inputs.sample.lines.size() + inputs.sample.continued_count;
  mapping.is_log_read_whole = inputs.sample.is_whole;
  mapping.warnings = trace::file::RenderWarnings(inputs.sample.warnings);
  mapping.kind_field = draft.kinds->field;
  for (const std::string& second : draft.kinds->second_fields)
    mapping.kind_field = trace::Joined({mapping.kind_field, second}, " with ");
  mapping.order = OrderOf(inputs, draft).reason;
  for (const Rule& rule : draft.rules) mapping.kinds.push_back(SummaryOf(rule, inputs.program()));
  for (const ConstantProposal& one : constants)
    mapping.constants.push_back({one.name, ModelTextOf(one.value),
                                 one.reason + (one.definition.empty() ? "" : ", read from each log that is checked")});
  mapping.notes = inputs.model.repairs;
  mapping.notes.insert(mapping.notes.end(), written.notes.begin(), written.notes.end());
  if (trials.points_left() == 0 && !draft.is_outline)
    mapping.notes.emplace_back("init used up its trials, so some bindings were not tried");
  mapping.refuted = refuted;
  mapping.replay = SummaryOf(outcome, inputs.sample);
  if (outcome.is_error())
    std::ranges::move(DescribeMixedConstant(draft.rules, constants), std::back_inserter(mapping.notes));
  StopAtPossibleStep(inputs, written, outcome, mapping.replay);
  if (FirstMapping::Replay& replay = mapping.replay; replay.verdict != FirstMapping::Verdict::kConforms) {
    // The check may have read ahead, and only the explained lines count.
    const bool has_step = HasStep(inputs, draft, outcome, replay.explained_count);
    replay.ignored_count =
        has_step ? std::min(replay.ignored_count, replay.explained_count - 1) : replay.explained_count;
  }
  mapping.edits = TrySeededEdits(inputs, draft, outcome, trials);
  return mapping;
}

}  // namespace kelpie::init
