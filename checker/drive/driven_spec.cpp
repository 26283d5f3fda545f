#include "checker/drive/driven_spec.h"

#include <algorithm>
#include <utility>

#include "checker/driver/at_event.h"
#include "checker/report/merged_coverage.h"
#include "trace/value/reserved_names.h"

namespace kelpie::drive {

namespace {

void AddGaps(const driver::SpecSide& side, const report::OtherCoverage& other, WantedGoals& wanted) {
  const program::Program& program = *side.loaded.program;
  report::CheckCase none = side.c;
  none.result.spec = program.spec->name;
  const report::MergedCoverage covered = report::MergeCoverage({none}, other).front();
  const auto add = [&](resolve::ExprId gap) {
    if (program.expr(gap).level >= resolve::Level::kAction && std::ranges::count(wanted.gaps, gap) == 0)
      wanted.gaps.push_back(gap);
  };
  std::vector<tla::Span> untaken;
  for (const auto& [name, count] : covered.actions) {
    const program::ActionOperator* const action = program.FindAction(name);
    if (count > 0 || action == nullptr) continue;
    add(program.Body(action->definition));
    untaken.push_back(program.spec->definition(action->definition).span);
  }
  // A formula inside an action that was never taken is no gap of its own.
  for (const eval::TruthCount& truth : covered.truths) {
    const resolve::Expr& e = program.expr(truth.expr);
    const auto contains = [&](const tla::Span& outer) {
      return outer.file == e.span.file && outer.line <= e.span.line && e.span.end_line <= outer.end_line;
    };
    if (truth.held_count > 0 || e.kind == resolve::ExprKind::kApply || std::ranges::any_of(untaken, contains)) continue;
    add(truth.expr);
  }
  for (const refine::GuardCount& guard : covered.guards) {
    if (guard.false_count == 0) wanted.guards.push_back(guard.expr);
  }
}

}  // namespace

DrivenSpec::DrivenSpec(const DriveOptions& options) : options_(options) {}

std::optional<report::CheckCase> DrivenSpec::Open() {
  CheckOptions options = options_.check;
  options.is_frontier_only = true;
  options.is_depth_first = false;
  options.page = {};
  options.budget.repairs_max = 0;
  options.budget.is_witness_wanted = options.budget.is_sensitivity_wanted = false;
  // A saved run names its specification.
  const bool is_named_by_replay = options.specs.empty() && options.maps.empty() && !options_.replays.empty();
  const std::string path = is_named_by_replay ? options_.replays.front() : scratch_.Save(kAllRunsName, {}, {});
  input_.emplace(path, std::move(options));
  const auto reject = [this](std::string message, std::string found, std::string hint) {
    return input_->BadCase({"bad-drive", std::move(message), std::move(found), "", std::move(hint)});
  };
  if (!scratch_.error().empty()) return reject("no temporary file can be made", scratch_.error(), "see TMPDIR");
  if (!is_named_by_replay && options_.check.specs.empty() && options_.check.maps.empty())
    return reject("no specification is named", "", "name it with --spec");
  if (driver::TraceInput::Opened events = input_->Open(); !events) return std::move(events.error());
  if (input_->spec_files().size() != 1) {
    return reject("drive takes one specification", std::to_string(input_->spec_files().size()) + " specifications",
                  "name its file with --spec");
  }
  if (input_->has_log_fields())
    return reject("the mapping defines LogFields, but answers have no nodes and one order", "", "remove LogFields");
  return std::nullopt;
}

tl::expected<driver::SpecSide, report::CheckCase> DrivenSpec::Load() {
  const auto fail = [this](report::CheckCase c) {
    scratch_.Rename(c);
    return tl::make_unexpected(std::move(c));
  };
  if (!input_) {
    if (std::optional<report::CheckCase> bad = Open()) return fail(std::move(*bad));
  }
  driver::SpecSide side = input_->LoadSide(input_->spec_files().front());
  if (!side.checker) return fail(std::move(side.c));
  const program::Program& program = *side.loaded.program;
  spec_name_ = program.spec->name;
  for (const refine::HiddenAction& hidden : options_.check.budget.hidden.actions) {
    if (program.FindClaimable(hidden.name) != nullptr) continue;
    side.Fail({"unknown-hidden-action", "an action that may be hidden is no disjunct of Next", hidden.name,
               "the name of an action of " + spec_name_, "see --hidden"});
    return fail(std::move(side.c));
  }
  if (program.log) {
    side.Fail({"bad-drive", "the mapping reads LogLines, but a run has no later lines yet", "", "", "read `event`"});
    return fail(std::move(side.c));
  }
  return side;
}

tl::expected<WantedGoals, std::string> DrivenSpec::ReadGoals(const driver::SpecSide& side) const {
  WantedGoals wanted;
  if (options_.other_coverage != nullptr) AddGaps(side, *options_.other_coverage, wanted);
  if (options_.goal.empty()) return wanted;
  const auto compiled = driver::CompileExpression(side.c, options_.goal, "--goal", options_.check);
  if (!compiled) return tl::make_unexpected(compiled.error());
  // The predicate is tried in an initial state. Where it has no value later, it does not hold.
  std::string error;
  eval::Evaluator evaluator(side.loaded.program, side.constants, side.search.eval);
  (void)evaluator.InitialStates([&](const eval::State& state) {
    const auto value = (*compiled)(state);
    if (value && !value->is_bool()) error = "--goal: " + eval::ShortText(*value) + " is neither TRUE nor FALSE";
    return false;
  });
  if (!error.empty()) return tl::make_unexpected(error);
  wanted.predicate_text = options_.goal;
  wanted.predicate = [expression = *compiled](const eval::State& state) {
    const auto value = expression(state);
    return value && value->is_bool() && value->as_bool();
  };
  return wanted;
}

trace::Header DrivenSpec::HeaderOf(const std::string& name) const {
  return {.run = std::string(trace::kDrivenRunPrefix) + "1 " + name,
          .specs = {{spec_name_}},
          .constants = input_->header().constants};
}

CheckOptions DrivenSpec::check_options() const {
  CheckOptions options = options_.check;
  options.specs = input_->spec_files();
  options.evaluation.print = nullptr;
  return options;
}

}  // namespace kelpie::drive
