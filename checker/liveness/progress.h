// What a behavior that is not over yet still owes of a temporal property.
//
//   Progress progress(evaluator);                             // of the program's liveness properties
//   Owed owed = progress.Begin();
//   owed = progress.After(owed, before, after, 41);           // for each step; 41: the event that it is
//   for (const PropertyProgress& p : progress.Tell(owed, last, is_closed)) ...
//
// A formula is taken forward over each position, a state and the step that leaves it: p U q is q now, or p now and p U
// q from the next position on. What is left is kept as sets of formulas that are owed together, one of which will do;
// none contains another, so that equal obligations are equal objects whatever way led to them. A behavior that is
// closed stays in its last state for ever. Invariants: `violated` is said only where no continuation helps. Cost of a
// step: the atoms of the conjuncts that it can affect (agenda.h), or of all if they are few or the evaluator uses no
// caches. Source: Bacchus and Kabanza, Planning for temporally extended goals (1998), for progression; Bauer, Leucker
// and Schallhart (2011) for the three answers.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/liveness/agenda.h"
#include "checker/liveness/bound_names.h"
#include "checker/liveness/formula.h"
#include "checker/liveness/liveness_types.h"
#include "checker/liveness/owed.h"

namespace kelpie::liveness {

// All of one set have to come true; any of the sets will do. None: nothing will. One that is empty: nothing is owed.
using Obligations = std::vector<std::vector<FormulaId>>;

// Of each conjunct of a property. They are kept apart, because their alternatives would multiply.
using Conjuncts = std::vector<Obligations>;

// What is left of one property.
struct PropertyState {
  struct Since {
    std::uint64_t event = 0;
    std::uint32_t count = 0;  // of the sets that have the formula
  };
  PersistentMap<Obligations> conjuncts;  // the open ones, by their number
  PersistentMap<Since> since;            // by FormulaId, of each `U` in them
  std::uint64_t hash = 0;                // of the conjuncts, without their numbers
  std::optional<std::uint64_t> violated_at;
};

struct OwedState {
  std::vector<PropertyState> of_property;
  std::shared_ptr<const Agenda> agenda;  // null: each step advances all conjuncts
  std::uint64_t event = 0;               // that led to the present state; 0: none did
  std::optional<eval::EvalError> error;  // an atom has no value: nothing is decided any more
};

// Obligations as plain data. They mean the same to each Progress of one program.
struct SavedObligations {
  struct Property {
    std::vector<std::pair<std::uint32_t, Obligations>> conjuncts;
    std::vector<std::pair<FormulaId, std::uint64_t>> since;
    std::optional<std::uint64_t> violated_at;
  };
  std::vector<Property> properties;
  std::uint64_t event = 0;
  std::optional<std::string> error;
};

class Progress {
 public:
  using NumberedConjuncts = std::vector<std::pair<std::uint32_t, Obligations>>;

  // The evaluator outlives the object.
  explicit Progress(eval::Evaluator& evaluator);

  [[nodiscard]] bool is_needed() const { return !properties_.empty(); }
  [[nodiscard]] Owed Begin() const;
  [[nodiscard]] Owed After(const Owed& owed, const eval::State& before, const eval::State& after, std::uint64_t event);
  [[nodiscard]] std::vector<PropertyProgress> Tell(const Owed& owed, const eval::State& last, bool is_closed);

  [[nodiscard]] static SavedObligations Save(const Owed& owed);
  [[nodiscard]] Owed Restore(const SavedObligations& saved) const;

  // Obligations in which all other conjuncts are fulfilled. Requires: the numbers ascend.
  [[nodiscard]] Owed Only(const NumberedConjuncts& conjuncts) const;
  // Whether it combines only formulas `<>[]F` and `[]<>F`, such as fairness. No finite prefix changes their truth.
  [[nodiscard]] bool DependsOnlyOnEnd(const Obligations& conjunct) const;
  // All that the conjunct may read in any state. `sample`: one state.
  [[nodiscard]] std::vector<eval::StatePath> PathsOf(const Obligations& conjunct, const eval::State& sample);

 private:
  struct Property {
    std::string name;
    std::uint32_t end = 0;  // of the numbers of its conjuncts, which follow those of the property before
    std::map<FormulaId, Obligation> obligations;  // what may be owed, without `since`
    std::optional<eval::EvalError> error;
  };

  using PathIds = std::optional<std::vector<PathId>>;  // nothing: unknown
  struct Truth {
    bool holds = false;
    PathIds reads = std::nullopt;
  };
  // One position. `after` absent: the last state, whose step is not known yet.
  struct Position {
    const eval::State& state;
    const eval::State* after = nullptr;
    std::map<FormulaId, Truth> truths;  // of literals
    PathIds reads = std::nullopt;       // of the conjunct that is being advanced
  };
  using Changes = NumberedConjuncts;  // conjuncts, and what they become

  [[nodiscard]] std::vector<FormulaId> ConjunctsOf(FormulaId id);
  // Returns whether the conjunct stays as it is. Otherwise it is added to the changes.
  bool Advance(std::uint32_t number, const Obligations& conjunct, Position& position, Changes& changes);
  void AdvanceDue(const PropertyState& left, const Agenda& agenda, Agenda::Entry& entry, Position& position,
                  Changes& changes);
  // `event`: new obligations are open since that one.
  void Apply(Changes changes, std::uint64_t event, PropertyState& left) const;
  void AddObligations(resolve::ExprId expr, const eval::TemporalFormula& formula, Property& property);
  [[nodiscard]] Obligations Forward(FormulaId id, Position& position);
  [[nodiscard]] Obligations Forward(const Obligations& conjunct, Position& position);
  [[nodiscard]] Conjuncts Forward(const Conjuncts& owed, Position& position);
  [[nodiscard]] bool HoldsForEver(FormulaId id, Position& position);
  [[nodiscard]] bool Holds(FormulaId literal, Position& position);

  eval::Evaluator& evaluator_;
  FormulaTable table_;
  std::vector<Property> properties_;
  Owed begun_;
  std::optional<PathTable> paths_;  // with an agenda
  eval::Reads reads_;               // kept for its memory
};

}  // namespace kelpie::liveness
