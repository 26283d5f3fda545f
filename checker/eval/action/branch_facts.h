// What each formula of a compiled action reads and writes, as far as the ranking of its branches needs it.
//
//   const BranchFacts facts(program, code, cursor);
//   if (facts.Of(node).is_selector()) ...
//
// A bound variable reads what its set reads. Cost: one visit of each node.
#pragma once

#include <cstdint>
#include <unordered_map>
#include <vector>

#include "checker/program/code.h"
#include "checker/program/program.h"

namespace kelpie::eval {

// What a trace specification computes its position in the log from.
struct CursorVariables {
  std::vector<std::uint32_t> slots;  // none: TLCGet("level")
};

class BranchFacts {
 public:
  // A variable of an \E around the formula.
  struct Choice {
    program::SlotId slot = 0;
    program::ExprId state_set;  // invalid unless its set depends on the state
    friend bool operator==(const Choice&, const Choice&) = default;
  };

  struct Facts {
    bool reads_state = false;  // apart from the cursor
    bool reads_cursor = false;
    bool reads_line = false;  // it applies a function to the cursor
    bool moves_cursor = false;
    bool writes_state = false;
    bool assigns = false;  // it gives the state a next value outside of any operator that it applies
    bool is_application = false;
    bool is_line_reader = false;   // an application such as IsEvent("vote"), or one inside it
    bool has_application = false;  // of an operator that writes the state
    bool is_dispatcher = false;    // it chooses among such applications, and does little else
    std::uint32_t weight = 1;      // the conjuncts on its longest branch
    std::vector<Choice> choices = {};

    // It tells by the line alone whether a branch is meant.
    [[nodiscard]] bool is_selector() const { return !reads_state; }
  };

  // `cursor` is null if the specification follows no log. All arguments outlive the object.
  BranchFacts(const program::Program& program, const program::Code& code, const CursorVariables* cursor);

  // A node that the action does not reach counts as one that reads the state.
  [[nodiscard]] const Facts& Of(program::NodeId id) const;
  [[nodiscard]] const program::Code& code() const { return code_; }

 private:
  using Locals = std::unordered_map<program::SlotId, Facts>;

  const Facts& Visit(program::NodeId id, Locals& locals);
  void Bind(const program::Node& binding, Locals& locals);
  [[nodiscard]] Facts OfCall(const program::Node& call, Locals& locals);
  void AddOwn(const program::Node& node, Facts& facts) const;
  void AddShape(const program::Node& node, Facts& facts) const;
  [[nodiscard]] bool ChoosesAmongActions(const program::Node& disjunction) const;
  void MarkLineReader(const program::Node& node);
  [[nodiscard]] bool IsCursor(std::uint32_t slot) const;

  const program::Program& program_;
  const program::Code& code_;
  const CursorVariables* cursor_;
  std::unordered_map<program::NodeId, Facts> facts_;
  Facts unknown_{.reads_state = true};
};

}  // namespace kelpie::eval
