// The inputs of one action in a state: those that it enables, and those that one guard alone forbids.
//
//   ActionInputs commit(stepper, drawer, paths, action, marks);
//   eval::Status error = commit.List(state, offers);
//
// One search of a rewritten Next (action_rewriter.h) lists them all. If that fails, as it does when no equation gives
// an output from an infinite set, each tuple of arguments is decided by itself: with drawn outputs, or by the solver.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/drive/inputs/action_rewriter.h"
#include "checker/drive/inputs/input.h"
#include "checker/drive/run/protocol.h"
#include "checker/eval/constraints.h"
#include "checker/refine/stepper.h"
#include "checker/value/value_order.h"

namespace kelpie::drive {

struct Offer {
  eval::Value arguments;  // a tuple
  InputKind kind = InputKind::kOutOfBounds;
  resolve::ExprId guard = {};                // of a probe; invalid: unknown
  std::uint64_t marks = 0;                   // a bit for each mark that one of its steps passes
  std::vector<eval::State> successors = {};  // within the constraints; only some if there are many
  std::uint64_t outputs = 0;                 // from Decide: a hash of the outputs of those steps
};

class ActionInputs {
 public:
  static constexpr std::size_t kMarksMax = 64;
  static constexpr std::size_t kSuccessorsMax = 16;   // that an offer keeps
  static constexpr std::size_t kInputsMax = 100'000;  // of one action in one state; reached: an error

  // The stepper and the drawer outlive the object. Requires: FindArgument knows each argument of `action`.
  ActionInputs(refine::Stepper& stepper, ValueDrawer& drawer, program::ClaimPaths paths, InputAction action,
               const std::vector<resolve::ExprId>& marks);

  // Replaces `offers`, in the order of Next. Each input that one guard forbids has the kind kProbe.
  [[nodiscard]] eval::Status List(const eval::State& state, std::vector<Offer>& offers);
  // The same for one tuple of arguments, which need not have been drawn.
  [[nodiscard]] std::optional<Offer> Decide(const eval::State& state, const eval::Value& arguments);
  // Whether the arguments are in their sets, and the input is forbidden by any number of guards.
  [[nodiscard]] bool IsForbiddenByGuards(const eval::State& state, const eval::Value& arguments);

  [[nodiscard]] const ActionForm& form() const { return form_; }
  // Whether the last List drew arguments, so that another would give other offers.
  [[nodiscard]] bool has_drawn() const { return has_drawn_; }
  // Whether the successors of an offer are only examples.
  [[nodiscard]] bool has_drawn_outputs() const { return steps_ == Lists::kDrawnSteps; }
  [[nodiscard]] bool has_undecided() const { return has_undecided_; }

 private:
  using Lists = Rewrite::Lists;
  // Gets the arguments and the state of a successor. False stops the search.
  using Visit = eval::FunctionRef<bool(const eval::Value&, const eval::State&, const RewrittenAction&)>;

  struct Search {
    Search(const ActionForm& form, Rewrite rewrite, refine::Stepper& stepper);
    RewrittenAction action;
    eval::Evaluator evaluator;
    eval::State state;  // with the added slots
  };

  [[nodiscard]] eval::ClaimedAction ClaimOf(const program::ClaimPaths& paths, const eval::Value* arguments) const;
  void FillPools(Search& search, const eval::State& state);
  // `arguments` null: all.
  eval::Status Run(Lists lists, const eval::State& state, const eval::Value* arguments, Visit visit);
  Offer& OfferFor(const eval::Value& arguments);
  // `is_cut_off`: the action has too many steps to look at all.
  eval::Status ListSteps(const eval::State& state, const eval::Value* arguments, bool& is_cut_off);
  eval::Status ListProbes(Lists lists, const eval::State& state, const eval::Value* arguments);
  void ProbeOne(const eval::State& state, const eval::Value& arguments);
  eval::Status ListArguments(const eval::State& state, std::vector<eval::Value>& tuples);
  // After an error, which may mean that no equation gives an output. False: none was looked for.
  bool StopSolving();
  bool IsForbiddenForAllOutputs(const eval::State& state, const eval::Value& arguments);
  eval::Status DecideOne(const eval::State& state, const eval::Value& arguments);
  eval::Status ListOnce(const eval::State& state);

  refine::Stepper& stepper_;
  ValueDrawer& drawer_;
  eval::Constraints constraints_;
  InputAction action_;
  ActionForm form_;
  Lists steps_;
  std::map<std::pair<Lists, bool>, Search> searches_;  // each is made when it is first needed
  // A branch that does not bind a variable of the input leaves this in its slot, and cannot be requested.
  eval::Value unbound_ = eval::Value::ModelValue("(unbound)");
  bool lists_one_by_one_ = false;
  bool has_undecided_ = false;

  // Of the present listing.
  std::map<program::NameId, eval::Value> pools_;
  bool has_drawn_ = false;
  bool draws_many_ = false;
  std::vector<Offer> offers_;
  std::unordered_map<eval::Value, std::size_t, eval::ValueHash, eval::ValueSame> index_;  // in the offers
};

}  // namespace kelpie::drive
