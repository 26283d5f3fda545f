// Rewrites a mapping module for ThisEntity. Every ExprId keeps its meaning.
//
//   module = BuildProgram(WithThisEntity(resolved), ...);
//   module.spec = WithLineIds(module, ProveMapping(module, spec, proof));
#pragma once

#include <memory>

#include "checker/slice/proof.h"

namespace kelpie::slice {

// `module` with a variable, behind its own, wherever its text has ThisEntity. MappedEntities sets it for each line.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithThisEntity(
    std::shared_ptr<const resolve::ResolvedSpec> module);

// The specification of a model in which each step of two ids can be taken with one of them outside the set of ids.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithProjection(const program::Program& spec,
                                                                          const Projection& projection);

// The module with the one element of the set of ids in place of each id from the line. It is an error at run time if
// that id is no key of the line that may stand there, or if a line with a key meets a formula about all ids.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithLineIds(const program::Program& module,
                                                                       const MappingProof& proof);

}  // namespace kelpie::slice
