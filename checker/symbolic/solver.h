// The door to the solver: questions about terms, answers with reasons.
//
//   SolverStart start = StartSolver(pool, {});
//   start.solver->Assert(guard);
//   Answer answer = start.solver->Check("event 41, guard", {});
//   if (answer == Answer::kSat) ... start.solver->Model() ...
//
// Z3 is loaded with the first solver that is started, from a module that stands beside the program
// (the files z3_* are all of it), so that what never asks pays nothing. Its headers, its types and
// its exceptions stay in that module.
// Answers are deterministic: a fixed seed, and a budget in Z3's own resource units. The units do not
// bound the time of nonlinear arithmetic, so such a query has a limit on processor time as well. A
// limit on time can only turn an answer into unknown. Z3 handles no signal.
// Threads: one solver, one thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/symbolic/solver_types.h"
#include "checker/symbolic/term.h"

namespace kelpie::symbolic {

enum class Answer : std::uint8_t { kSat, kUnsat, kUnknown };

[[nodiscard]] const char* NameOf(Answer answer);

// Why an answer is unknown.
enum class StopCause : std::uint8_t { kResources, kTime, kInterrupted, kUndecided };

class Solver {
 public:
  virtual ~Solver() = default;
  // As a new one for another pool, which outlives its use. Making one costs milliseconds, this microseconds. What it
  // answers may depend on what it was asked before, so that each check has its own.
  virtual void Restart(const TermPool& pool) = 0;
  virtual void Push() = 0;
  virtual void Pop() = 0;
  // Requires: Boolean terms of the pool that the solver was started with.
  virtual void Assert(Term term) = 0;
  // Are the asserted terms and the assumptions together satisfiable?
  virtual Answer Check(std::string_view name, std::span<const Term> assumptions) = 0;
  // After kSat: values of the pool's unknowns; nothing where one has more digits than an integer may.
  [[nodiscard]] virtual std::optional<Assignment> Model() = 0;
  // After kUnsat: which assumptions it takes, by position. Not yet shrunk.
  [[nodiscard]] virtual std::vector<std::size_t> Core() = 0;
  // After kUnknown: why, in Z3's words.
  [[nodiscard]] virtual const std::string& reason() const = 0;
  [[nodiscard]] virtual StopCause cause() const = 0;
};

struct SolverStart {
  std::unique_ptr<Solver> solver;  // null: the module cannot be loaded
  std::string error;               // why
};

// The pool and the counts outlive the solver. Lifted unknowns are held to their values.
[[nodiscard]] SolverStart StartSolver(const TermPool& pool, const SolverLimits& limits, SolverCounts& counts);

// A subset of the assumptions, none of which can be left out: still unsatisfiable with what is
// asserted. Requires: they are unsatisfiable. Cost: a query for each assumption of the first core.
// A query that is answered unknown keeps its assumption.
[[nodiscard]] std::vector<std::size_t> ShrinkCore(Solver& solver, std::string_view name,
                                                  std::span<const Term> assumptions);

// While one lives, StartSolver throws on this thread. It protects work that moves between threads.
class SolverBan {
 public:
  struct Breach {};

  SolverBan();
  ~SolverBan();
  SolverBan(const SolverBan&) = delete;
  SolverBan& operator=(const SolverBan&) = delete;
};

// The calls of StartSolver on this thread so far.
[[nodiscard]] std::uint64_t StartedSolverCount();

}  // namespace kelpie::symbolic
