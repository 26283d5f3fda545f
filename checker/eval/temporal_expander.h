// Expands temporal formulas down to atoms (temporal.h), and evaluates those atoms.
//
//   Result<TemporalFormula> formula = expander.ExpandTemporal(property);
//   Result<bool> holds = expander.HoldsAtom(formula.value().nodes[i].atom, state, &next);
#pragma once

#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/eval/atom_reads.h"
#include "checker/eval/captured_frame.h"
#include "checker/eval/context.h"
#include "checker/eval/temporal.h"

namespace kelpie::eval {

class TemporalExpander {
 public:
  explicit TemporalExpander(Interpreter& in) : in_(in) {}

  Result<TemporalFormula> ExpandTemporal(ExprId expr);
  // `reads`: is begun anew, and filled as atom_reads.h describes.
  Result<bool> HoldsAtom(AtomId id, const State& state, const State* next, Reads* reads = nullptr);
  // The atom for a node of the current code with these bound values. Equal atoms have one id.
  AtomId AddAtom(NodeId id, const Value* f, std::size_t frame_size);

 private:
  // A formula about a state or step, and what is bound around it.
  struct StepAtom {
    Compiled* compiled = nullptr;
    NodeId node = kNoNode;
    CapturedFrame frame;
    // Both are found when reads are first recorded.
    std::optional<bool> is_pure = std::nullopt;
    std::optional<std::vector<StatePath>> paths = std::nullopt;
  };

  bool Test(const StepAtom& atom, Value* f);
  bool TestRecording(StepAtom& atom, Value* f, std::size_t variable_count, Reads& reads);

  Interpreter& in_;
  std::vector<StepAtom> atoms_;  // by AtomId
  std::unordered_multimap<std::uint64_t, AtomId> by_hash_;
};

}  // namespace kelpie::eval
