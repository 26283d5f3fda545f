// What a step may read and write of the state, whatever the state is: the ground for saying that two events commute.
//
//   FootprintFinder finder(program, evaluator);
//   Footprint footprint = finder.Of(observed_step);
//   for (const Access& access : footprint.accesses) ... access.slot, access.key, access.is_write ...
//
// Found in the text of the action, with the arguments that the event claims: x' = [x EXCEPT ![k] = e] writes x at k
// alone, s' = s \cup {m} writes m's membership in s alone. What is observed is read. Whatever is not understood is
// taken for all of a variable, or for everything: a footprint may be too large and is never too small. Definition of
// independence: docs/semantics.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/program/expr_facts.h"
#include "checker/program/program.h"
#include "checker/refine/hidden.h"

namespace kelpie::refine {

// A variable, or its value at one argument of the function, or whether one element is in the set.
struct Access {
  std::uint32_t slot = 0;
  std::optional<eval::Value> key;  // absent: all of it
  bool is_write = false;
  // Of an invariant \A k : P(k), which holds or fails for each k by itself: the place at k.
  bool is_each = false;
};

struct Footprint {
  bool is_all = false;  // may read and write everything
  std::vector<Access> accesses;
};

class FootprintFinder {
 public:
  // The evaluator gives constants their values; it outlives the object.
  FootprintFinder(const program::Program& program, eval::Evaluator& evaluator);

  [[nodiscard]] Footprint Of(const observe::ObservedStep& step);
  // Of an observation, which is no step.
  [[nodiscard]] Footprint OfFacts(const observe::ObservedStep& step);
  // Of all steps of an event. With hidden steps, which may come before every event, that is everything.
  [[nodiscard]] Footprint OfEvent(const observe::Observation& event, const HiddenOptions& hidden);
  // What each conjunct of the invariants, and each action property, looks at. Two steps that write into one of them do
  // not commute.
  [[nodiscard]] std::vector<Footprint> Judged();

 private:
  using ExprId = resolve::ExprId;
  using Expr = resolve::Expr;

  void Visit(ExprId id);
  void VisitValue(ExprId id);
  void VisitWithArguments(ExprId id);
  void VisitParts(const Expr& e);
  void VisitBuiltin(const Expr& e);
  void VisitBounds(const Expr& e);
  void VisitOr(const Expr& e);
  // Of `x' = right`.
  void VisitAssigned(std::uint32_t slot, ExprId right);
  bool VisitChangedSet(std::uint32_t slot, const Expr& right);
  // The operator's body with its parameters bound, shown to `visit`.
  template <typename VisitBody>
  void Apply(const Expr& e, VisitBody visit_body);
  // An invariant that holds for each argument by itself.
  void VisitEach(ExprId id);

  void AddPlace(std::uint32_t slot, std::optional<eval::Value> key, bool is_write);
  Footprint OfBranches(const std::vector<std::vector<observe::ObservedStep>>& branches);
  void AddFacts(const std::vector<observe::Fact>& facts);
  void AddReadsOfMapping(const std::shared_ptr<const observe::StateTerms>& terms);
  // For a finder whose program is the mapping module; the slots are those of the module.
  [[nodiscard]] Footprint OfFormula(ExprId formula, std::shared_ptr<const observe::StateTerms> terms);
  [[nodiscard]] const Expr* VariableAt(ExprId id) const;
  [[nodiscard]] std::optional<eval::Value> Resolve(ExprId id);
  [[nodiscard]] std::optional<eval::Value> ClaimedValue(resolve::LocalId local) const;
  [[nodiscard]] bool IsFarFetched() const;

  const program::Program& program_;
  eval::Evaluator& evaluator_;
  program::ExprFacts facts_;
  bool is_opaque_;  // the spec does something that this does not follow: all steps may do everything
  const eval::ClaimedAction* claim_ = nullptr;  // of the present step
  bool is_above_claim_ = false;                 // the claimed operator was not entered yet
  bool is_primed_ = false;
  std::size_t depth_ = 0;
  std::size_t visited_ = 0;
  std::unordered_map<std::uint32_t, std::optional<eval::Value>> locals_;  // by LocalId; absent: unknown
  std::unordered_map<std::uint32_t, ExprId> arguments_;                   // of parameters, by LocalId; invalid: unknown
  std::unordered_map<std::uint32_t, std::optional<eval::Value>> fixed_values_;  // by ExprId
  eval::Value each_;                                                            // stands for the k of an invariant
  Footprint found_;
  std::unique_ptr<FootprintFinder> mapping_finder_;  // null until a step has formulas of a mapping
  // Only in that finder: the line whose formula was visited last. It keeps the module and its evaluator alive.
  std::shared_ptr<const observe::StateTerms> terms_;
};

}  // namespace kelpie::refine
