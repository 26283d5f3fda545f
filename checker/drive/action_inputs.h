// The inputs of one action in a state: those that it enables, and those that one guard alone forbids.
//
//   ActionInputs commit(stepper, paths, action, marks);
//   eval::Status error = commit.List(state, offers);
//
// One search of a rewritten Next (action_rewriter.h) lists them all. If that fails, as it does when an output ranges
// over an infinite set, each tuple of arguments is decided by itself, with the solver if necessary.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/drive/action_rewriter.h"
#include "checker/drive/protocol.h"
#include "checker/eval/constraints.h"
#include "checker/refine/stepper.h"
#include "checker/value/value_order.h"

namespace kelpie::drive {

enum class InputKind : std::uint8_t {
  kEnabled,
  kOutOfBounds,  // enabled, but each of its steps breaks a constraint of the model
  kProbe,
};

struct Offer {
  eval::Value arguments;  // a tuple
  InputKind kind = InputKind::kOutOfBounds;
  resolve::ExprId guard = {};                // of a probe; invalid: unknown
  std::uint64_t marks = 0;                   // a bit for each mark that one of its steps passes
  std::vector<eval::State> successors = {};  // within the constraints; only some if there are many
};

class ActionInputs {
 public:
  static constexpr std::size_t kMarksMax = 64;
  static constexpr std::size_t kSuccessorsMax = 16;   // that an offer keeps
  static constexpr std::size_t kInputsMax = 100'000;  // of one action in one state; reached: an error

  // The stepper outlives the object. Requires: FindArgument knows each argument of `action`.
  ActionInputs(refine::Stepper& stepper, program::ClaimPaths paths, InputAction action,
               const std::vector<resolve::ExprId>& marks);

  // Replaces `offers`, in the order of Next.
  [[nodiscard]] eval::Status List(const eval::State& state, std::vector<Offer>& offers);

 private:
  struct Search {
    Search(RewrittenAction rewritten, refine::Stepper& stepper);
    RewrittenAction action;
    eval::Evaluator evaluator;
    eval::State state;  // with the added slots
  };

  [[nodiscard]] eval::ClaimedAction ClaimOf(const program::ClaimPaths& paths, const eval::Value* arguments) const;
  // Visits the successors with their arguments; `arguments` null: all.
  template <typename Visit>
  eval::Status Run(Search& search, const eval::State& state, const eval::Value* arguments, const Visit& visit);
  Offer& OfferFor(const eval::Value& arguments, std::vector<Offer>& offers);
  // `is_cut_off`: the action has too many steps to look at all.
  eval::Status ListSteps(const eval::State& state, const eval::Value* arguments, std::vector<Offer>& offers,
                         bool& is_cut_off);
  eval::Status ListProbes(const eval::State& state, const eval::Value* arguments, std::vector<Offer>& offers);
  eval::Status ListArguments(const eval::State& state, std::vector<eval::Value>& tuples);
  eval::Status DecideOne(const eval::State& state, const eval::Value& arguments, std::vector<Offer>& offers);

  refine::Stepper& stepper_;
  eval::Constraints constraints_;
  program::ClaimPaths paths_;
  InputAction action_;
  std::size_t mark_count_;
  std::vector<std::size_t> parameters_;  // by argument, as FindArgument answers
  Search steps_;
  std::optional<Search> probes_;
  std::optional<Search> arguments_;  // made when it is first needed
  bool lists_one_by_one_ = false;
  std::unordered_map<eval::Value, std::size_t, eval::ValueHash, eval::ValueSame> index_;  // in the offers
};

}  // namespace kelpie::drive
