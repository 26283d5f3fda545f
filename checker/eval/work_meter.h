// The work that this thread has done, from counts that are weighted so that their sum is close to its CPU time.
//
//   const std::uint64_t begin_ns = WorkMeter::ns();
//   WorkMeter::Count(Work::kState);
//   if (WorkMeter::ns() - begin_ns > 100 * WorkMeter::kMillisecondNs) ...
//
// The meter only counts: it never stops an evaluation, as a WorkLimit does. Its readings do not depend on the machine.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace kelpie::eval {

enum class Work : std::uint8_t {
  kEvaluation,   // a unit of Interpreter::work_count
  kBinding,      // a value of a variable of Next that is tried for a claimed action
  kCall,         // of the evaluator
  kPattern,      // a search with a regular expression
  kPatternByte,  // of the text that it reads
  kEvent,        // read and mapped
  kState,        // a successor, with its copy, hash and comparison
  kHiddenStep,   // a candidate of a closure, with its chain of steps
  kObligations,  // one step of the liveness properties
  kBranch,       // a step of a mapping's rule, with values for its bound variables
  kRenamed,      // a value that the search for interchangeable names visits
  kFeature,      // a feature, or a pair of them, that the directed search looks up
  kTerm,         // that the abstract interpreter visits
  kCut,          // a move of the search over orders
  kFootprint,    // a comparison of two footprints
  kSolverTerm,   // an operation on a term for the solver
  kQuery,        // to the solver
};

class WorkMeter {
 public:
  static constexpr std::uint64_t kMillisecondNs = 1'000'000;
  static constexpr std::size_t kKindCount = static_cast<std::size_t>(Work::kQuery) + 1;

  static void Count(Work kind, std::uint64_t count = 1) { counts[static_cast<std::size_t>(kind)] += count; }
  [[nodiscard]] static std::uint64_t ns();
  [[nodiscard]] static std::uint64_t WeightNs(Work kind);

 private:
  static inline thread_local std::array<std::uint64_t, kKindCount> counts = {};
};

}  // namespace kelpie::eval
