#include "checker/entities/entity_starts.h"

#include <algorithm>
#include <utility>

#include "checker/entities/regions/region_search.h"
#include "checker/liveness/progress.h"
#include "checker/program/expr_editor.h"
#include "checker/refine/checker.h"

namespace kelpie::entities {

namespace {

// The specification with only those steps that change its state, or only those that do not.
std::shared_ptr<program::Program> WithStepsThat(bool change_state, const program::Program& spec) {
  program::ExprEditor editor(spec);
  std::vector<resolve::ExprId> conjuncts(2, editor.Add({.kind = resolve::ExprKind::kBool, .integer = 1}));
  for (std::uint32_t slot = 0; !spec.IsCarried(slot); ++slot) {
    const resolve::ExprId variable = editor.Variable(slot, {});
    const resolve::ExprId primed = editor.Add(resolve::ExprKind::kPrime, {variable}, {});
    conjuncts.push_back(editor.Add(resolve::Builtin::kEqual, {primed, variable}, {}));
  }
  resolve::ExprId condition = editor.Add(resolve::ExprKind::kAnd, std::move(conjuncts), {});
  if (change_state) condition = editor.Add(resolve::Builtin::kNot, {condition}, {});
  editor.program()->named_conjuncts.insert(spec.next);
  editor.program()->next = editor.Add(resolve::ExprKind::kAnd, {spec.next, condition}, {});
  return editor.program();
}

}  // namespace

const EntityLine* FindFirstRead(const std::vector<EntityLine>& lines) {
  const auto first = std::ranges::min_element(lines, {}, [](const EntityLine& one) {
    return std::pair(observe::TimeOfTick(one.event).has_value(), one.position.index);  // a late line follows its ticks
  });
  return first != lines.end() ? &*first : nullptr;
}

const EntityLine* FindLateStart(const LineOrder& order, const std::vector<EntityLine>& lines) {
  const EntityLine* const first = FindFirstRead(lines);
  const EntityLine* earliest = first;
  for (const EntityLine& line : lines) {
    const bool may_be_earlier =
        line.time_ns < first->time_ns || (line.time_ns == first->time_ns && line.run > first->run);
    if (observe::TimeOfTick(line.event) || !may_be_earlier || !order.AreConcurrent(*first, line)) continue;
    if (earliest == first ||
        std::pair(line.time_ns, line.position.index) < std::pair(earliest->time_ns, earliest->position.index))
      earliest = &line;
  }
  return earliest != first ? earliest : nullptr;
}

bool AllowsStartAt(EntitySide& side, const EntityLine& line) {
  side.ReadAsStart(line);
  return side.declarations().AllowsStartAtLine().value_or(true);
}

std::optional<refine::Frontier> EntityStarts::ToFrontier(std::vector<eval::State> states) const {
  refine::Stepper& stepper = *side_.stepper();
  if (states.size() > stepper.budget().frontier_max) return std::nullopt;
  refine::Frontier frontier;
  for (eval::State& state : states) {
    eval::Status error;
    if (stepper.properties().BrokenInvariant(state, error) && !error) continue;
    if (error) return std::nullopt;
    frontier.push_back({.state = std::move(state)});
    if (const liveness::Progress* const progress = stepper.progress()) frontier.back().owed = progress->Begin();
  }
  refine::MergeEqual(frontier);
  return frontier;
}

const refine::Frontier* EntityStarts::ListInit() {
  if (std::exchange(has_listed_init_, true)) return init_ ? &*init_ : nullptr;
  refine::Stepper& stepper = *side_.stepper();
  observe::Mapping& mapping = side_.mapping();
  std::vector<eval::State> states;
  if (const std::shared_ptr<const observe::LogStart> given = mapping.start()) {
    if (mapping.does_start_read_line() || mapping.ReadFirstLine({}, {})) return nullptr;
    states = given->states;
  } else {
    const auto keep = [&](const eval::State& state) {
      states.push_back(state);
      return states.size() <= stepper.budget().frontier_max;
    };
    if (stepper.evaluator().InitialStates(keep) || stepper.evaluator().sampled_draw()) return nullptr;
  }
  for (const eval::State& state : states) {
    const auto broken = stepper.evaluator().FirstFalse(stepper.program().initial_property_exprs, state);
    if (!broken.ok() || broken.value()) return nullptr;
  }
  init_ = ToFrontier(std::move(states));
  if (init_ && init_->empty()) init_.reset();
  return init_ ? &*init_ : nullptr;
}

const EntityStarts::Assumed& EntityStarts::FindAssumed() {
  observe::MappedEntities& declarations = side_.declarations();
  if (assumed_ && !declarations.do_starts_vary()) return *assumed_;
  Assumed& assumed = assumed_.emplace();
  eval::Result<std::vector<eval::State>> states = declarations.ListStarts();
  if (states.ok()) assumed.listed = ToFrontier(std::move(states.value()));
  if (assumed.listed) return assumed;
  if (!states.ok() && states.error().kind == eval::ErrorKind::kAssert) {
    assumed.error = states.error();  // WithStart would lose its message
  } else if (std::shared_ptr<program::Program> program = declarations.WithStart(side_.stepper()->program())) {
    assumed.stepper = side_.MakeStepper(std::move(program));
  } else {
    assumed.error = observe::UnsupportedForm(
        "the states of EntityStart cannot be listed" + (states.ok() ? "" : ": " + states.error().message),
        states.ok() ? side_.mapping().span() : states.error().span,
        "give each variable a finite set; the solver cannot read variables of the mapping or local operators");
  }
  return assumed;
}

eval::Result<std::size_t> EntityStarts::CountStates(std::size_t count_max) const {
  refine::Stepper& stepper = *side_.stepper();
  eval::Evaluator evaluator(described_->program, stepper.constants(), stepper.evaluator().options());
  std::size_t count = 0;
  if (eval::Status error = evaluator.InitialStates([&](const eval::State&) { return ++count <= count_max; }))
    return std::move(*error);
  return count;
}

void EntityStarts::Describe() {
  const bool varies = side_.declarations().do_starts_vary();
  if (described_ && !varies) return;
  Described& described = described_.emplace(Described());
  refine::Stepper& stepper = *side_.stepper();
  if (stepper.may_solve()) described.program = side_.declarations().WithStart(stepper.program());
  if (!described.program) return;
  const eval::Result<std::size_t> count = CountStates(RegionGraph::kRegionsMax);
  described.is_few = count.ok() && count.value() <= RegionGraph::kRegionsMax;
  described.has_too_large_set = !count.ok() && count.error().kind == eval::ErrorKind::kSize;
  if (!described.is_few || !varies) described.regions = FindInitialRegions(described.program, stepper);
}

const Regions* EntityStarts::FindRegions() {
  Describe();
  return described_->regions && !described_->is_few ? &*described_->regions : nullptr;
}

bool EntityStarts::HasMoreStatesThan(std::size_t count) {
  const eval::Result<std::size_t> found = CountStates(count);
  return found.ok() && found.value() > count;
}

bool EntityStarts::MayFollowAStep(const std::string& action) {
  // Otherwise the answer would depend on which line asks first.
  if (side_.declarations().do_starts_vary()) return true;
  SharedAnswers& answers = *side_.setup().answers;
  const std::lock_guard lock(answers.mutex);
  const auto known = answers.may_follow_a_step.find(action);
  if (known != answers.may_follow_a_step.end()) return known->second;
  // EntityStart may lack the state from which a step leads to the action, so Init is asked too.
  const auto init_allows = [&](const std::vector<std::string>& actions) {
    return AllowsStepsFrom(nullptr, WithStepsThat(true, side_.stepper()->program()), actions);
  };
  const auto begins_a_life = [&] { return init_allows({action}) && !init_allows({"", action}); };
  const bool follows_in_start = AllowsSteps({"", action}, true) || AllowsSteps({action}, false);
  return answers.may_follow_a_step[action] = follows_in_start || (AllowsSteps({action}, true) && !begins_a_life());
}

bool EntityStarts::AllowsSteps(const std::vector<std::string>& actions, bool change_state) {
  Describe();
  if (described_->regions) {
    const std::optional<bool> allows = AllowsActions(WithStepsThat(change_state, side_.stepper()->program()),
                                                     *side_.stepper(), *described_->regions, actions);
    if (allows) return *allows;
  }
  const Assumed& assumed = FindAssumed();
  if (assumed.error) return true;
  const program::Program& spec = (assumed.stepper ? assumed.stepper : side_.stepper())->program();
  return AllowsStepsFrom(assumed.listed ? &*assumed.listed : nullptr, WithStepsThat(change_state, spec), actions);
}

bool EntityStarts::AllowsStepsFrom(const refine::Frontier* states, std::shared_ptr<program::Program> program,
                                   const std::vector<std::string>& actions) {
  program->liveness.clear();
  const trace::Header& header = side_.setup().header;
  const std::string spec = observe::ClaimedSpec(*program, header);
  refine::Checker checker(side_.MakeStepper(std::move(program), false), header);
  checker.DeferRepairs();
  if (states != nullptr) {
    if (states->empty()) return false;
    refine::Checkpoint start{.is_started = true};
    for (const refine::Candidate& candidate : *states) start.frontier.push_back({.state = candidate.state});
    checker.GoOnFrom(std::move(start));
  }
  refine::EventReference where;
  for (const std::string& action : actions) {
    ++where.index;
    (void)checker.Feed({.claims = {{.spec = spec, .action = action}}}, where);
  }
  return !checker.is_final() || checker.Finish().verdict != refine::Verdict::kViolates;
}

}  // namespace kelpie::entities
