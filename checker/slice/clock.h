// A shared variable that the lines of single ids set to a value that they show. The other ids take a tick then.
//
//   SpecProof proof = Prove(*WithClockKept(spec, slot_of_now));       // Issue(i, t) == now' = t /\ ...
//   spec = WithAddedTick(spec, slot_of_now);
//   module.spec = WithTickOfRules(module, spec, proof, rules);
//
// If the rules compose an action of all ids with a step of one, as in Tick(event.t) \cdot Issue(event.id), that action
// is the tick. If the actions set the clock themselves, the proof takes each such conjunct for one that keeps the
// clock, and the tick is an added action. MappedEntities asserts for each line that it gives the clock one known value.
#pragma once

#include <cstdint>
#include <memory>

#include "checker/slice/proof.h"

namespace kelpie::slice {

// The variables v of the specification's formulas v' = t, where t is a name.
[[nodiscard]] Slots FindClockCandidates(const program::Program& spec);

// For the proof: `program`, which is `spec` or a mapping of it, with a formula that keeps the clock in place of each of
// those. `clock`: a slot of `spec`. Every ExprId keeps its place.
[[nodiscard]] std::shared_ptr<const program::Program> WithClockKept(const program::Program& program,
                                                                    const program::Program& spec, std::uint32_t clock);
// Completes the proof of such a specification: steps change the clock, and those that may cannot be hidden.
void NoteClock(const program::Program& spec, std::uint32_t clock, SpecProof& proof);

[[nodiscard]] std::shared_ptr<const program::Program> WithAddedTick(const program::Program& spec, std::uint32_t clock);
// The module with the definition observe::kTickOfRules, if the proofs have found a clock.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> WithTickOfRules(const program::Program& module,
                                                                           const program::Program& spec,
                                                                           const SpecProof& proof,
                                                                           const MappingProof& rules);

}  // namespace kelpie::slice
