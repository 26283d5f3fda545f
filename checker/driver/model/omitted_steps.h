// The doubts about steps that the text of a model keeps from an exploration, or from a property.
#pragma once

#include "checker/program/expr_facts.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

// x' = x changes nothing, and a primed parameter may stand for any variable.
[[nodiscard]] bool MayChangeSlot(const program::Program& program, program::ExprFacts& facts, resolve::ExprId action,
                                 std::uint32_t slot);

// Steps that an exploration lacks. They cannot hide a violation from `check`, which rejects such a step.
void AddDoubtsOfNext(const program::Program& program, bool has_log, const tla::SourceMap& sources,
                     trace::Doubts& doubts);

// Branches that a second assignment disables. Other untaken branches often handle errors.
void AddSecondAssignments(const program::Program& program, const tla::SourceMap& sources, trace::Doubts& doubts);

// Actions that neither Next nor another next-state relation of the modules uses.
void AddUnusedActions(program::Program program, const tla::SourceMap& sources, trace::Doubts& doubts);

// Each [][A]_v whose v lacks a variable that A primes, unless A consists of the actions of a specification, or that
// conjunct has a premise about a change of v.
void AddNarrowSubscripts(const program::Program& program, const tla::SourceMap& sources, trace::Doubts& doubts);

}  // namespace kelpie::driver
