// The steps of Next that agree with an observation, by solving instead of enumerating.
//
//   GuardSolver solver(program, constants, evaluator, {}, counts);
//   GuardAnswer answer = solver.Solve({.state = &state, .claim = &claim, .pinned = &pinned, .name = "event 41"});
//   for (const FoundStep& step : answer.steps) ...
//
// Every way through Next that the claim leaves is walked once, with arguments, bound variables and
// unobserved next values as unknowns of the solver; its conjuncts become a query. Each witness is
// evaluated again by the concrete evaluator before it is believed; then the state that it leads to
// is excluded and the query asked again until it has no answer, so that the steps are complete.
// A state that the concrete evaluator does not reach with the witness's values is a disagreement
// between the two domains: an error of ours.
// Cost: a query for each successor and one more for each way; terms live for one call.
// Threads: one solver, one thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/symbolic/solver.h"

namespace kelpie::symbolic {

enum class PlaceChange : std::uint8_t {
  kIs,        // the place has the value in the next state
  kGets,      // the value joins the set there
  kLoses,     // the value leaves the set there
  kAppended,  // the sequence there gets the value behind its last one
  kGone,      // the last step of the path leaves the DOMAIN that it was in
};

// What is known of a place of the next state.
struct PlaceFact {
  std::uint32_t slot = 0;
  std::vector<eval::Value> path;
  eval::Value value;
  PlaceChange change = PlaceChange::kIs;
};

struct GuardRequest {
  const eval::State* state = nullptr;
  const eval::ClaimedAction* claim = nullptr;                       // null: any step
  const std::vector<std::optional<eval::Value>>* pinned = nullptr;  // by slot
  std::vector<PlaceFact> facts = {};
  std::string name = {};                                    // of the queries
  std::optional<std::size_t> witnesses_max = std::nullopt;  // fewer than the limit's
  // Not empty: unknown numbers and strings that are bound are tried with these alone; that there are others is a gap.
  std::vector<eval::Value> likely = {};
};

struct FoundStep {
  eval::State next;
  eval::DefinitionId action;  // of the disjunct; invalid: unnamed
  eval::ActionInstance instance = {};  // with the arguments that the solver chose
};

// The limit that kept the solver from giving a model after `answer`, which is not kUnsat. `what` begins the reason.
[[nodiscard]] Incomplete WhyUnanswered(const Solver& solver, Answer answer, const SolverLimits& limits,
                                       const std::string& what);

// The two domains see different steps.
struct Disagreement {
  std::string conjunct;  // text of the place that decides, as far as it is known
  tla::Span span;
  std::string values;  // what each side says
};

struct GuardAnswer {
  std::vector<FoundStep> steps;  // distinct states
  std::optional<Incomplete> incomplete;
  std::optional<eval::EvalError> error;  // some way ends in one
  std::optional<Disagreement> disagreement;
};

// Conjuncts that cannot all hold, none of which can be left out, of one way.
struct GuardCore {
  std::vector<eval::ExprId> conjuncts;
  bool has_observation = false;  // what was observed is one of them
};

class GuardSolver {
 public:
  // The evaluator outlives the solver, and so do the counts.
  GuardSolver(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
              eval::Evaluator& evaluator, eval::EvalLimits eval_limits, GuardLimits limits, SolverCounts& counts);
  ~GuardSolver();
  GuardSolver(const GuardSolver&) = delete;
  GuardSolver& operator=(const GuardSolver&) = delete;

  [[nodiscard]] GuardAnswer Solve(const GuardRequest& request);
  // Requires: Solve found no step. One core for each way, those of unknown answers left out.
  [[nodiscard]] std::vector<GuardCore> Explain(const GuardRequest& request);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kelpie::symbolic
