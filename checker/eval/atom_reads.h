// The paths of the state on which the truth of a temporal atom depends.
//
//   evaluator.HoldsAtom(atom, state, &next, &reads);
//   if (const auto paths = PathsOfAtom(reads, program.slot_count())) ...
//
// The atom keeps its truth as long as no step changes one of the paths. Two sources are combined, variable by
// variable. The evaluation shows what short circuits and computed keys really read, but only one key deep. The text
// shows deeper paths such as db.state[s], and `s \in DOMAIN f`. HoldsAtom appends those to the Reads, in slots behind
// the variables of both states.
// The subscript of [A]_v and <<A>>_v is left out where it consists of variables and A alone decides. A caller must
// therefore evaluate again after a step that gives a variable a value which cannot be compared with its last one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/eval/action/reads.h"
#include "checker/program/code.h"

namespace kelpie::eval {

class Interpreter;

struct StatePath {
  std::uint32_t variable = 0;  // primed or not
  std::vector<Value> keys = {};
  bool is_membership = false;  // only whether the last key is in the set, or in the DOMAIN
};

// Nothing: the truth may change without the state, or the evaluation has effects.
[[nodiscard]] std::optional<std::vector<StatePath>> PathsOfAtom(const Reads& reads, std::size_t variable_count);
// The paths that the text of an atom about a state shows, which hold in every state. Nothing: as above.
[[nodiscard]] std::optional<std::vector<StatePath>> PathsInTextOfAtom(const Reads& reads, std::size_t variable_count);

// --- for HoldsAtom

// All that a node may read, by its text. `f` has the values of the slots that are `captured`.
[[nodiscard]] std::vector<StatePath> FindPathsInText(Interpreter& in, program::NodeId id,
                                                     const std::vector<program::SlotId>& captured, const Value* f);
void BeginAtomReads(Reads& reads, std::size_t variable_count, bool is_pure);
void AddPathsInText(Reads& reads, std::size_t variable_count, const std::vector<StatePath>& paths);

}  // namespace kelpie::eval
