// The nearest miss of each action, for a state that has no step, or none that takes the next line of a log.
//
//   BranchRanking ranking(cursor);
//   (void)evaluator.Successors(state, ranking.Request(), visit);
//   for (const BranchRanking::Miss& miss : ranking.TakeMisses()) ...
//
// A branch is nearer the more conjuncts stand before its false one, then the fewer of its later guards are false, and
// then the closer the values that it compares. Of a given step, the branch with the fewest false conjuncts is nearest.
// Before all these comes a branch that would give the logged values if its guards held.
// With a cursor there are four more rules:
//   - If the line gives the next state its values, the branch that makes the same changes comes first.
//   - A branch that cannot move the cursor is never blamed.
//   - A selector is a conjunct that reads only the log, the cursor and constants. A branch with a false one, also after
//     the miss, is not meant by the line.
//   - A false guard that reads the line is searched like an action, so that these rules apply inside it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/eval/action/branch_facts.h"
#include "checker/eval/evaluator.h"

namespace kelpie::eval {

class Interpreter;

class BranchRanking {
 public:
  struct Miss {
    NearestMiss nearest;
    std::uint64_t progress = 0;     // conjuncts before the false one
    std::uint64_t line_weight = 0;  // of those that held, the ones that read the line
    std::uint64_t false_count = 0;  // of the guards from the false one on
    ExprId state_set;  // the false conjunct compares the line with an element of this set; invalid: it does not
    State between;     // the miss is in B of A \cdot B, and this is the state after A; else empty
    ExprId branch;     // tells apart the disjuncts that no operator names

    std::uint64_t distance = 0;        // between the two sides of the false conjunct, if it is a comparison
    std::uint64_t agreement = 0;       // of its assignments with the values that the line has given to the next state
    Value given;                       // the false conjunct is x' = e or UNCHANGED x, and x' has this value already
    bool is_of_element = false;        // the false conjunct reads an element that an \E has taken from the state
    bool is_step_given = false;        // the request has pinned the next state, so `false_count` includes the effects
    Value process;                     // the argument `self` of an action that has passed its first conjunct
    bool gives_logged_values = false;  // it would, if its guards held
    bool is_in_disjunct = false;       // of the claimed action

    [[nodiscard]] bool IsNearerThan(const Miss& other) const {
      if (gives_logged_values != other.gives_logged_values) return gives_logged_values;
      if (is_step_given && false_count != other.false_count) return false_count < other.false_count;
      if (agreement != other.agreement) return agreement > other.agreement;
      return std::tie(other.progress, false_count, distance) < std::tie(progress, other.false_count, other.distance);
    }
  };

  using Metric = std::uint64_t (*)(const Value&, const Value&);

  // `distance` may be null.
  BranchRanking(std::optional<CursorVariables> cursor, Metric distance)
      : cursor_(std::move(cursor)), distance_(distance) {}

  // For a claimed action. It keeps only a binding or a disjunct whose next state would pass this test.
  explicit BranchRanking(std::function<bool(const State&)> is_logged) : is_logged_(std::move(is_logged)) {}
  // For a search that pins `taken` with a wrong value. It keeps only the first branch that leads to `taken` itself.
  explicit BranchRanking(const State* taken) : taken_(taken) {}
  // The applications that this branch has entered before its miss, in that order.
  [[nodiscard]] const std::vector<ExprId>& taken_calls() const { return taken_calls_; }

  // Begins a search. Its successors are named as its misses are. One ranking serves one evaluator.
  [[nodiscard]] SuccessorRequest Request();
  // Of the branches that the line may mean, the nearest first.
  [[nodiscard]] std::vector<Miss> TakeMisses();
  // Of the other branches, the one that agrees with the line further than all others, if there is one.
  [[nodiscard]] std::optional<Miss> TakeUnselected();
  // Each branch has ended at a conjunct about the cursor alone, such as l < Len(Log).
  [[nodiscard]] bool is_past_bound() const { return is_past_bound_; }

  // --- for the search

  struct Application {
    program::NodeId node = program::kNoNode;
    Value* frame = nullptr;
  };

  // While it lives, the application is on the present branch.
  class Entered {
   public:
    Entered(BranchRanking& ranking, Interpreter& in, program::NodeId node, Value* frame);
    ~Entered() { ranking_.applications_.resize(outer_count_); }
    Entered(const Entered&) = delete;
    Entered& operator=(const Entered&) = delete;

   private:
    BranchRanking& ranking_;
    std::size_t outer_count_;
  };

  // What lies around the part of A \cdot B that is being searched, which its own conjunctions do not show.
  struct Surroundings {
    std::uint64_t progress = 0;
    std::uint64_t line_weight = 0;
    bool moves_cursor = false;
    bool is_unselected = false;
    bool is_between = false;  // the present state is one after A
  };
  [[nodiscard]] Surroundings& surroundings() { return surroundings_; }
  [[nodiscard]] std::vector<Application>& applications() { return applications_; }
  // Those of the composition, which the present branch has reached.
  [[nodiscard]] Surroundings AroundComposition(Interpreter& in, program::NodeId id, Value* f,
                                               std::span<const program::NodeId> passed);
  // From those: the ones of A, and the ones of B in the state after A. `before` is the state before A.
  [[nodiscard]] Surroundings AroundFirst(Interpreter& in, const program::Node& composition, Surroundings around);
  [[nodiscard]] Surroundings AroundSecond(Interpreter& in, const program::Node& composition, const Value* before,
                                          Surroundings around);

  // The first operator on the present branch that writes the state and is more than a choice among other operators.
  [[nodiscard]] Application Named(Interpreter& in);
  // Whether the search goes into this false guard.
  [[nodiscard]] bool IsSplit(Interpreter& in, program::NodeId guard);
  // Where a miss at this conjunct is to be described. Null: it is not kept.
  [[nodiscard]] NearestMiss* Offer(Interpreter& in, program::NodeId id, Value* f,
                                   std::span<const program::NodeId> passed);

 private:
  // Null inside a function of another compiled expression.
  [[nodiscard]] const BranchFacts* FactsOf(Interpreter& in);
  // `is_moved_here`: by the present conjunct.
  [[nodiscard]] bool MayMoveCursor(Interpreter& in, bool is_moved_here) const;
  [[nodiscard]] bool IsUnselected(Interpreter& in, program::NodeId id, Value* f, const BranchFacts& facts) const;
  [[nodiscard]] bool GivesLoggedValues(Interpreter& in, program::NodeId id, Value* f, const BranchFacts& facts) const;
  [[nodiscard]] NearestMiss* OfferUnselected(program::NodeId id, Miss miss);
  [[nodiscard]] NearestMiss* OfferTaken(Interpreter& in, program::NodeId id, Value* f, const BranchFacts& facts);

  std::optional<CursorVariables> cursor_;
  Metric distance_ = nullptr;
  std::optional<BranchFacts> facts_;
  std::vector<Application> applications_;
  Surroundings surroundings_;
  NearestMiss error_;
  std::vector<Miss> misses_;  // one for each action
  std::optional<Miss> unselected_;
  program::NodeId unselected_node_ = program::kNoNode;
  bool is_past_bound_ = true;
  bool is_unselected_tied_ = false;
  std::function<bool(const State&)> is_logged_;
  const State* taken_ = nullptr;
  std::vector<ExprId> taken_calls_;
};

}  // namespace kelpie::eval
