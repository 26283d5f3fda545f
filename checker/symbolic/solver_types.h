// The limits of the solver, and the parts of its answers that the results of a check or an induction contain.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/eval/eval_error.h"
#include "checker/eval/eval_types.h"

namespace kelpie::symbolic {

struct SolverLimits {
  std::uint64_t resource_max = 20'000'000;  // --solver-resources: Z3's units for one query; 0: none
  std::uint64_t timeout_ms = 0;             // --solver-timeout: for one query; 0: none
  std::uint64_t nonlinear_ms = 5'000;       // without timeout_ms: processor time for one nonlinear query
  std::uint32_t seed = 1;
  bool (*is_interrupted)() = nullptr;  // asked from another thread while a long query runs; true stops it
};

struct GuardLimits {
  SolverLimits solver;
  std::size_t witnesses_max = 1'000;    // --max-witnesses: successors of one state in one step
  std::size_t paths_max = 4'096;        // --max-forks: ways to go in one expression
  std::size_t sequence_length_max = 4;  // --max-unknown-sequence
  std::size_t terms_max = 2'000'000;    // --max-terms: of one step
  bool is_lifting = true;               // leaves of the state are solver constants
};

// What all solvers of a run did.
struct SolverCounts {
  std::uint64_t queries = 0;
  std::uint64_t unknown = 0;
  double ms = 0;
  std::string unknown_reason;  // of the first unknown answer: the query's name and why
  // Of a search that is optional: a step is given up when `queries` reaches this, or when the solver cannot decide a
  // path.
  std::optional<std::uint64_t> queries_max;
  bool is_interrupted = false;  // a query was interrupted; all later ones are unknown at once
};

// Why the steps may not be all.
struct Incomplete {
  std::string name;  // of the limit, or "unsupported", "solver"
  std::uint64_t value = 0;
  std::string option;  // that raises it; else empty
  std::string reason;
};

struct InductionResult {
  enum class Kind : std::uint8_t {
    kInductive,
    kInitial,       // an initial state does not satisfy it
    kStep,          // a step leads out of it
    kInconclusive,  // `incomplete` says why
    kError,
  };
  Kind kind = Kind::kInductive;
  std::vector<eval::State> states;     // one, or two with a step between them
  eval::ActionInstance action;         // of that step
  std::optional<eval::ExprId> broken;  // the first conjunct that is false in the last state
  std::optional<Incomplete> incomplete;
  std::optional<eval::EvalError> error;
};

}  // namespace kelpie::symbolic
