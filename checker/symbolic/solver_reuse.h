// Lets many small checks on one thread share solvers, because making one costs as much as a hundred easy queries.
//
//   { const SolverReuse reuse; ... StartSolver(pool, limits, counts) ... }
//
// A solver that is started while the object lives is kept when it is released, and restarted for a later use. Whether a
// formula is satisfiable does not depend on that, but the model that is found may. The thread keeps at most 8 solvers.
#pragma once

namespace kelpie::symbolic {

class SolverReuse {
 public:
  SolverReuse();
  ~SolverReuse();
  SolverReuse(const SolverReuse&) = delete;
  SolverReuse& operator=(const SolverReuse&) = delete;

 private:
  bool was_reusing_;
};

}  // namespace kelpie::symbolic
