// Takes the safety parts out of properties that stand below \A or behind a constant condition.
//
//   // PROPERTY Refines == \A n \in Nodes : Abstract(n)!Spec
//   ExtractSafetyParts(program);   // one initial condition, one action property, and what remains of liveness
//
// TLC treats such a property as liveness, and so does an exploration. A trace is checked state by state, so there the
// parts are decided at the event that breaks them. The temporal conjuncts of the specification, other than fairness,
// become properties under its name, because a trace that breaks one is no behavior of it.
#pragma once

#include "checker/program/program.h"

namespace kelpie::program {

// Ensures: Program::fairness has only WF and SF; ids of the specification stay valid.
// Cost: nothing without such properties and conjuncts, else a copy of the specification.
void ExtractSafetyParts(Program& program);

}  // namespace kelpie::program
