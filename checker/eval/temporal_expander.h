// Expands temporal formulas down to atoms (temporal.h), and evaluates those atoms.
//
//   Result<TemporalFormula> formula = expander.ExpandTemporal(property);
//   Result<bool> holds = expander.HoldsAtom(formula.value().nodes[i].atom, state, &next);
#pragma once

#include <vector>

#include "checker/eval/captured_frame.h"
#include "checker/eval/context.h"
#include "checker/eval/temporal.h"

namespace kelpie::eval {

class TemporalExpander {
 public:
  explicit TemporalExpander(Interpreter& in) : in_(in) {}

  Result<TemporalFormula> ExpandTemporal(ExprId expr);
  Result<bool> HoldsAtom(AtomId id, const State& state, const State* next, Reads* reads = nullptr);
  // The atom for a node of the current code with these bound values. Equal atoms have one id.
  AtomId AddAtom(NodeId id, const Value* f, std::size_t frame_size);

 private:
  // A formula about a state or step, and what is bound around it.
  struct StepAtom {
    Compiled* compiled = nullptr;
    NodeId node = kNoNode;
    CapturedFrame frame;
  };

  Interpreter& in_;
  std::vector<StepAtom> atoms_;  // by AtomId
};

}  // namespace kelpie::eval
