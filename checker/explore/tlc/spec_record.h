// What TLCGet("config"), TLCGet("spec") and TLCGet("action") say.
//
//   running.config = ConfigRecord(true, 1);   // [mode |-> "bfs", deadlock |-> TRUE, worker |-> 1, seed |-> "0"]
//
// Fields have TLC's names. Of an action there is one record, with the place of its definition, where TLC has one for
// each value of its parameters.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/explore/simulator.h"
#include "checker/program/program.h"

namespace kelpie::explore {

[[nodiscard]] eval::Value ConfigRecord(bool is_deadlock_checked, std::size_t worker_count);
// The same of a simulation.
[[nodiscard]] eval::Value ConfigRecord(bool is_deadlock_checked, const SimulateOptions& options);
[[nodiscard]] eval::Value SpecRecord(const program::Program& program);
// With -coverage, its records have the counts so far. `store` is null in a simulation.
[[nodiscard]] eval::Value SpecRecord(const program::Program& program, const eval::RunningExploration& running,
                                     const ActionCounter& counter, const StateStore* store);
// One action that was taken: name, location, and where it has parameters their names and values.
[[nodiscard]] eval::Value ActionRecord(const program::Program& program, const eval::ActionInstance& action);
// The initial predicate as an action.
[[nodiscard]] eval::Value InitRecord(const program::Program& program);

}  // namespace kelpie::explore
