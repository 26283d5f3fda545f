#include "checker/refine/explain/impossible_path.h"

#include <algorithm>
#include <vector>

#include "checker/eval/work_limit.h"
#include "checker/observe/state_terms.h"
#include "checker/observe/types/misfit.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

namespace {
constexpr const char* kImpossiblePathCode = "impossible-path";

// Whether nothing but its impossible paths refutes the step.
bool MayRestHold(const observe::ObservedStep& step, const eval::State& before, const eval::State& after) {
  for (const observe::Fact& fact : step.updates) {
    const auto mismatch = observe::FirstUpdateMismatch({.updates = {fact}}, before, after);
    if (mismatch && !mismatch->is_impossible) return false;
  }
  const eval::Result<bool> holds = step.formulas ? step.formulas->Hold(before, after) : true;
  return !holds.ok() || holds.value();
}
}  // namespace

bool NeedsSearchForGuards(const observe::ObservedStep& step) {
  const auto binds = [](const observe::Goal& goal) { return goal.kind != observe::Goal::Kind::kTest || goal.from > 0; };
  if (step.terms && std::ranges::any_of(step.terms->plan().goals, binds)) return true;
  const auto& terms = step.terms ? step.terms : step.formulas;
  return terms && !terms->plan().late_goals.empty();
}

observe::ObservedStep WithoutAbsentReads(observe::ObservedStep step, const eval::State& state) {
  std::erase_if(step.reads, [&](const observe::Fact& one) { return observe::ValueAt(state, one.path) == nullptr; });
  return step;
}

bool IsPathPossible(const observe::StatePath& path, const Frontier& frontier, const observe::ObservedStep& step,
                    eval::Evaluator& evaluator) {
  const std::vector<observe::Fact> any_value{{path, trace::UpdateOp::kSet, observe::Pattern::Unknown()}};
  const auto is_possible_in = [&](const eval::State& state) {
    bool is_impossible = false;
    return observe::ReadsAgree(any_value, state, is_impossible) || !is_impossible;
  };
  if (std::ranges::any_of(frontier, is_possible_in, &Candidate::state)) return true;
  constexpr std::uint64_t kWorkMax = 1'000'000;
  const eval::WorkLimit limit(kWorkMax);
  bool is_possible = false;
  bool is_only_fault = !step.rule.is_known();
  for (const Candidate& candidate : frontier) {
    const eval::State& before = candidate.state;
    std::optional<observe::ObservedStep> memory;
    StepResult result;
    const observe::ObservedStep rest = WithoutAbsentReads(step, before);
    const observe::ObservedStep* const bound =
        step.rule.is_known() ? Stepper::Bind(before, rest, memory, result) : &step;
    is_only_fault = is_only_fault || result.error;
    if (bound == nullptr) continue;
    const eval::Status error =
        evaluator.Successors(before, {.claim = bound->action ? &*bound->action : nullptr}, [&](const auto& successor) {
          is_only_fault = is_only_fault || MayRestHold(*bound, before, successor.state);
          is_possible = is_possible_in(successor.state);
          return !is_possible;
        });
    if (is_possible) return true;
    is_only_fault = is_only_fault || error || (step.may_stutter && MayRestHold(*bound, before, before));
  }
  return !is_only_fault;
}

observe::BadInput ImpossiblePathError(const program::Program& program, const observe::StatePath& path) {
  return {kImpossiblePathCode, "a path leads into a value that has no parts", observe::PathText(program, path),
          "a path through functions, records and sequences", ""};
}

bool DependsOnOrder(const CheckResult& result) {
  if (result.verdict == Verdict::kBadInput) {
    return result.bad_input &&
           (result.bad_input->code == kImpossiblePathCode || result.bad_input->code == observe::kAmbiguousValueCode ||
            result.bad_input->code == observe::kMisfitCode);
  }
  return result.verdict == Verdict::kViolates || result.verdict == Verdict::kEvaluation;
}

}  // namespace kelpie::refine
