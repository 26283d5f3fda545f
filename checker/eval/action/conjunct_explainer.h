// Finds the values in a conjunct, and follows a false one inwards to the variables that decide it.
//
//   ConjunctExplainer explainer(in, conjunct);
//   explainer.Describe(node, frame);
//   explainer.AddConditions(enclosing_if, frame);
//
// It follows operators, LET, negations, junctions, quantifiers, IF and CASE. What cannot be evaluated is left out.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class ConjunctExplainer {
 public:
  // Both outlive the object. Requires: the conjunct has its truth.
  ConjunctExplainer(Interpreter& in, ConjunctValue& conjunct) : in_(in), conjunct_(conjunct) {}

  void Describe(NodeId id, Value* f);
  // Adds why this IF, CASE or implication takes its branch.
  void AddConditions(NodeId choice, Value* f);
  // Adds each \E of the action that takes a name of the conjunct `id` from a collection of the state. Returns whether
  // the action contains that conjunct. Requires: both have the frame `f`.
  bool AddEnclosing(NodeId action, NodeId id, Value* f);

 private:
  using Cause = ConjunctValue::Cause;

  [[nodiscard]] std::vector<ConjunctValue::Part> Explain(NodeId id, Value* f, bool truth);
  void AddNearestBinding(NodeId id, Value* f);
  // Adds the paths of the state that the sets of a quantifier are made of.
  void AddPathsOfSets(NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts);
  // These return whether they have added a cause. Requires: the node has that truth.
  bool AddCause(NodeId id, Value* f, bool truth, Cause::Role role = Cause::Role::kReason);
  bool AddFalseGuards(NodeId action, Value* f);
  bool Follow(NodeId id, Value* f, bool truth);
  bool FollowJunction(const Node& node, Value* f, bool truth);
  bool FollowImplication(NodeId id, Value* f, bool truth);
  bool FollowCall(const Node& call, Value* f, bool truth);
  bool FollowBody(const Node& name, NodeId body, Value* f, bool truth);
  // Whether its values alone may not show why it has its truth.
  [[nodiscard]] bool HasInnerFormula(NodeId id) const;
  [[nodiscard]] bool is_full() const { return conjunct_.causes.size() >= ConjunctValue::kCausesMax; }

  Interpreter& in_;
  ConjunctValue& conjunct_;
  std::uint8_t depth_ = 0;  // as in Cause
  bool is_in_enabled_ = false;
};

// The first argument if the node is an Assert, and otherwise kNoNode.
[[nodiscard]] NodeId AssertedCondition(const Interpreter& in, NodeId id);

}  // namespace kelpie::eval
