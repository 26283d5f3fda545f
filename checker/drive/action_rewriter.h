// Rewrites Next so that its steps by one action carry the input, and what the strategies want to know about it.
//
//   RewrittenAction probes = RewriteAction(program, paths, {"t"}, Rewrite::kProbes, {});
//   ... successor.state[probes.first_slot] is the argument t, and state[probes.guard_slot] the false guard ...
//
// The rewritten program has further variables, which a step leaves unchanged unless it has something to record. So the
// ordinary evaluator enumerates inputs, whatever form Next has.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::drive {

enum class Rewrite : std::uint8_t {
  kSteps,      // the steps of the action
  kProbes,     // its branches with at most one false guard, without their effects
  kArguments,  // its branches without guards and effects, for one value of each argument that is no input
};

struct RewrittenAction {
  std::shared_ptr<const program::Program> program;
  program::ClaimPaths paths;
  std::uint32_t first_slot = 0;  // of the arguments, in their order
  std::uint32_t guard_slot = 0;  // gets the index of the false guard's expression
  std::uint32_t mark_slot = 0;   // the first of one slot for each mark, which becomes TRUE
};

// `marks`: formulas of actions whose use a step records. Requires: FindArgument knows each of `arguments`.
[[nodiscard]] RewrittenAction RewriteAction(const program::Program& program, const program::ClaimPaths& paths,
                                            const std::vector<std::string>& arguments, Rewrite rewrite,
                                            const std::vector<resolve::ExprId>& marks);

}  // namespace kelpie::drive
