#include "checker/drive/export.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/drive/driven_spec.h"
#include "checker/drive/strategy/chooser.h"
#include "checker/refine/verdict_builder.h"
#include "trace/file/json_builder.h"

namespace kelpie::drive {

namespace {

using trace::file::JsonBuilder;

constexpr std::size_t kInitialStatesMax = 10'000;  // among which a run chooses

// A function over strings is a record only if the specification uses each of them as one of its `fields`.
void WriteItfValue(const std::set<std::string>& fields, const eval::Value& value, JsonBuilder& json) {
  const auto is_field = [&](const eval::Value& key) { return fields.contains(key.symbol().text()); };
  if (value.is_bool()) {
    json.Boolean(value.as_bool());
  } else if (value.is_integer()) {
    json.Object().Key("#bigint").Text(eval::ToString(value)).End();
  } else if (value.is_scalar()) {
    json.Text(value.symbol().text());
  } else if (value.is_record() && std::ranges::all_of(value.domain_ref().items(), is_field)) {
    json.Object();
    for (std::size_t i = 0; i < value.size(); ++i)
      WriteItfValue(fields, value.item(i), json.Key(value.Key(i).symbol().text()));
    json.End();
  } else {
    const bool is_map = !value.is_set() && !value.is_sequence();
    if (!value.is_sequence()) json.Object().Key(is_map ? "#map" : "#set");
    json.Array();
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (is_map) WriteItfValue(fields, value.Key(i), json.Array());
      WriteItfValue(fields, value.item(i), json);
      if (is_map) json.End();
    }
    json.End();
    if (!value.is_sequence()) json.End();
  }
}

Hello AllActionsOf(const program::Program& program) {
  Hello hello;
  for (const program::ActionOperator& action : program.actions) {
    if (!action.is_leaf || std::ranges::count(hello, action.name, &InputAction::name) > 0) continue;
    InputAction& input = hello.emplace_back(InputAction{action.name});
    for (const resolve::Parameter& parameter :
         program.spec->definition(program.Effective(action.definition)).parameters) {
      if (parameter.arity == 0 && std::ranges::count(input.arguments, parameter.name) == 0)
        input.arguments.push_back(parameter.name);
    }
  }
  return hello;
}

// One run as the text of an ITF file.
class ItfRun {
 public:
  explicit ItfRun(const program::Program& program) : spec_(*program.spec) {
    for (const resolve::Expr& e : spec_.exprs) {
      fields_.insert(e.fields.begin(), e.fields.end());
      if (e.kind == resolve::ExprKind::kField) fields_.insert(e.text);
    }
    json_.Object().Key("#meta").Object().Key("format").Text("ITF").Key("source").Text(spec_.name).End();
    json_.Key("vars").Array();
    for (const resolve::Variable& variable : spec_.variables) json_.Text(variable.name);
    for (const char* const note : {"action_taken", "nondet_picks", "mbt::actionTaken", "mbt::nondetPicks"}) {
      if (!spec_.FindVariable(note)) json_.Text(note);
    }
    json_.End().Key("states").Array();
  }

  void Add(const eval::State& state, const InputAction& action, const eval::Value& arguments) {
    json_.Object().Key("#meta").Object().Key("index").Number(state_count_++).End();
    for (std::size_t slot = 0; slot < state.size(); ++slot)
      WriteItfValue(fields_, state[slot], json_.Key(spec_.variables[slot].name));
    if (!spec_.FindVariable("action_taken")) json_.Key("action_taken").Text(action.name);
    if (!spec_.FindVariable("nondet_picks")) AddPicks("nondet_picks", action, arguments, false);
    json_.Key("mbt::actionTaken").Text(action.name);
    AddPicks("mbt::nondetPicks", action, arguments, true);
    json_.End();
  }

  [[nodiscard]] std::string Finish() { return json_.End().End().text() + "\n"; }

 private:
  // Quint writes each pick as a value of its type Option.
  void AddPicks(const char* key, const InputAction& action, const eval::Value& arguments, bool as_options) {
    json_.Key(key).Object();
    for (std::size_t i = 0; i < action.arguments.size(); ++i) {
      json_.Key(action.arguments[i]);
      if (as_options) json_.Object().Key("tag").Text("Some").Key("value");
      WriteItfValue(fields_, arguments.item(i), json_);
      if (as_options) json_.End();
    }
    json_.End();
  }

  const resolve::ResolvedSpec& spec_;
  std::set<std::string> fields_;
  JsonBuilder json_;
  std::uint64_t state_count_ = 0;
};

eval::Result<std::string> MakeRun(const std::vector<eval::State>& initial, InputLister& lister, Strategies& strategies,
                                  DriveResult& result) {
  ItfRun run(lister.evaluator().program());
  eval::State state = initial[strategies.random.Below(initial.size())];
  run.Add(state, {"init"}, {});
  Chooser chooser(strategies);
  chooser.BeginRun(++result.run_count, strategies.depth_max);
  while (true) {
    const eval::Result<PositionRef> position = strategies.graph.Locate({state});
    if (!position.ok()) return position.error();
    const Choice* const choice = chooser.Next({}, position.value());
    if (choice == nullptr || choice->input == lister.observe()) return run.Finish();
    const InputAction& action = lister.hello()[choice->input->action];
    const std::optional<Offer> same = lister.Decide(state, *choice->input);
    if (!same || same->successors.empty()) {
      return eval::EvalError{eval::ErrorKind::kNotEnumerable,
                             "the steps of " + action.name + " cannot be listed",
                             {},
                             "--export needs finite sets for all choices",
                             {}};
    }
    state = same->successors[strategies.random.Below(same->successors.size())];
    run.Add(state, action, choice->input->arguments);
    ++result.inputs[choice->input->action].sent;
    ++result.inputs[choice->input->action].taken;
    ++result.steps[action.name];
  }
}

eval::Status WriteRuns(const DriveOptions& options, InputLister& lister, RunFiles& files, DriveResult& result) {
  const auto begin = std::chrono::steady_clock::now();
  Fingerprints fingerprints;
  if (eval::Status error = fingerprints.UseSymmetry(lister.evaluator())) return error;
  std::vector<eval::State> initial;
  const auto add_initial = [&](const eval::State& state) {
    initial.push_back(state);
    return initial.size() < kInitialStatesMax;
  };
  if (eval::Status error = lister.evaluator().InitialStates(add_initial)) return error;
  if (initial.empty()) return eval::EvalError{eval::ErrorKind::kIncompleteState, "no state satisfies Init", {}, "", {}};
  const std::uint64_t states_max = options.strategy == Strategy::kRandom ? 0 : options.states_max;
  InputGraph graph(lister, std::move(fingerprints), states_max, options.depth_max);
  Strategies strategies(graph, options, lister.hello().size());
  for (const InputAction& action : lister.hello()) result.inputs.push_back({action.name});
  do {
    const eval::Result<std::string> text = MakeRun(initial, lister, strategies, result);
    if (!text.ok()) return text.error();
    files.Write("run-" + std::to_string(result.run_count) + ".itf.json", text.value());
    result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
  } while (result.run_count < options.runs_max && files.error().empty() &&
           (options.seconds_max <= 0 || result.seconds < options.seconds_max));
  result.pairs = strategies.FinishCoverage(true);
  for (const InputLister::Goal& goal : lister.goals()) result.goals.push_back(goal.count);
  return std::nullopt;
}

}  // namespace

tl::expected<DriveResult, std::string> ExportRuns(const DriveOptions& options) {
  KELPIE_ASSERT(!options.export_folder.empty(), "the runs need a folder");
  RunFiles files(options.export_folder);
  if (!files.error().empty()) return tl::make_unexpected(files.error());
  DrivenSpec spec(options);
  auto side = spec.Load();
  if (!side) return DriveResult{.cases = {std::move(side.error())}};
  auto wanted = spec.ReadGoals(*side);
  if (!wanted) return tl::make_unexpected(wanted.error());
  const Hello hello = AllActionsOf(*side->loaded.program);
  if (hello.empty()) return tl::make_unexpected("--export: Next names no action; define its disjuncts as operators");
  const auto lister = InputLister::Make(*side, {hello}, std::move(*wanted), options.seed);
  if (!lister) return tl::make_unexpected("--export: " + lister.error().message + ": " + lister.error().found);
  DriveResult result{.seed = options.seed};
  if (eval::Status error = WriteRuns(options, **lister, files, result)) {
    side->c.trace = kAllRunsName;
    side->c.result.spec = side->loaded.program->spec->name;
    refine::VerdictBuilder::Fail(side->c.result, std::move(*error), std::nullopt);
    return DriveResult{.cases = {std::move(side->c)}};
  }
  result.files = files.Commit();
  if (!files.error().empty()) return tl::make_unexpected(files.error());
  return result;
}

}  // namespace kelpie::drive
