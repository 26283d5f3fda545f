// What is known of expressions before they are compiled, overrides of the model included.
//
//   ExprFacts facts(program);
//   if (facts.IsFixed(e)) ...        // one value for the whole run
//
// This is the one analysis of whether an expression is pure and which variables it reads. The compiler copies its
// results into the code (kFlagEffects, Code::variables, Call::reads), and every cache and skip relies on them.
//
// Invariants: facts are upper bounds (a formula that may read a variable is said to). They are the least fixed point
// over recursive definitions, so they do not depend on the order of the questions; only `size` does. Cost: one visit of
// each expression, and one more for each round in which a fact of a recursive definition grows.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::program {

struct Facts {
  bool reads_state = false;                // an unprimed variable, also through ENABLED
  bool reads_next = false;                 // a primed variable, UNCHANGED
  bool has_enabled = false;                // where a name may mean its value in another state
  bool has_effects = false;                // Print, TLCSet, RandomElement...: evaluated each time
  bool only_draws = true;                  // has_effects is for RandomElement, JavaTime and their like alone
  std::uint32_t size = 0;                  // nodes when all operators are put in place; saturates
  std::vector<std::uint32_t> free_locals;  // sorted LocalIds bound outside
  std::vector<std::uint32_t> variables;    // sorted slots, primed or not; ENABLED reads all

  friend bool operator==(const Facts&, const Facts&) = default;
};

class ExprFacts {
 public:
  explicit ExprFacts(const Program& program);

  const Facts& Of(ExprId id);
  const Facts& OfDefinition(DefinitionId id);
  // Whether an expression that was asked about may apply this definition.
  [[nodiscard]] bool WasReached(DefinitionId id) const { return definitions_[id.index].round != 0; }
  // No variable, no local bound outside, no effect: it has one value in a run.
  bool IsFixed(ExprId id);
  // The same, but for what it draws: in a definition of the constants it has one value, too, the one drawn first.
  bool IsDrawn(ExprId id);
  // Occurrences of a parameter in the body of its definition; those that may be evaluated more
  // than once (below a binder, in a LET definition, in a path that is repeated) count double.
  std::uint32_t Uses(DefinitionId definition, std::size_t parameter);

 private:
  struct Entry {
    Facts facts;
    std::uint32_t round = 0;  // of its last visit; 0: none
    bool is_open = false;     // its visit has not ended
  };

  template <typename Id>
  const Facts& Solve(Entry& entry, Id id);
  template <typename Id>
  const Facts& Visit(Entry& entry, Id id);
  void Add(Facts& facts, ExprId id);
  void AddBuiltin(Facts& facts, const resolve::Expr& e);
  void AddDefinition(Facts& facts, DefinitionId id);
  void AddReplacement(Facts& facts, const resolve::Replacement& replacement);
  Facts Compute(ExprId id);
  Facts Compute(DefinitionId id);
  std::uint32_t CountUses(ExprId id, LocalId local, bool is_repeated, std::size_t depth);

  const Program& program_;
  std::vector<Entry> exprs_;
  std::vector<Entry> definitions_;
  std::uint32_t round_ = 0;
  std::uint32_t final_round_ = 0;  // entries that were last visited in it, or before, have their final facts
  bool is_cyclic_ = false;         // this round has used the facts of an open entry
  bool has_grown_ = false;         // this round has changed a fact
};

}  // namespace kelpie::program
