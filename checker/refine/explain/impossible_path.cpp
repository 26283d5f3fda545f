#include "checker/refine/explain/impossible_path.h"

#include <algorithm>
#include <vector>

#include "checker/eval/work_limit.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

namespace {
constexpr const char* kImpossiblePathCode = "impossible-path";
}  // namespace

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
  eval::SuccessorRequest request;
  request.claim = step.action ? &*step.action : nullptr;
  bool is_possible = false;
  for (const Candidate& candidate : frontier) {
    (void)evaluator.Successors(candidate.state, request, [&](const eval::Successor& successor) {
      is_possible = is_possible_in(successor.state);
      return !is_possible;
    });
    if (is_possible) break;
  }
  return is_possible;
}

observe::BadInput ImpossiblePathError(const program::Program& program, const observe::StatePath& path) {
  return {kImpossiblePathCode, "a path leads into a value that has no parts", observe::PathText(program, path),
          "a path through functions, records and sequences", ""};
}

bool DependsOnOrder(const CheckResult& result) {
  if (result.verdict == Verdict::kBadInput) {
    return result.bad_input &&
           (result.bad_input->code == kImpossiblePathCode || result.bad_input->code == observe::kAmbiguousValueCode);
  }
  return result.verdict == Verdict::kViolates || result.verdict == Verdict::kEvaluation;
}

}  // namespace kelpie::refine
