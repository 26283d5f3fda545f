// The search for repairs: a few events as a line, walked again with one thing changed.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/refine/checker.h"
#include "checker/refine/explain/trial_steps.h"

namespace kelpie::refine {

// Looks at states by the checker's judgement, and touches none of its counts.
class Checker::Repairs {
 public:
  // The checker has refused its event, and its frontier is in front of that.
  explicit Repairs(Checker& checker);

  // First those that help, the best first.
  std::vector<Repair> Find();
  [[nodiscard]] bool is_cut_off() const { return is_cut_off_; }
  [[nodiscard]] bool is_out_of_queries() const { return steps_.is_out_of_queries(); }

 private:
  struct Unreported {
    std::string name;
    program::ClaimPaths paths;
  };
  struct WalkEnd {
    std::size_t at = 0;      // the first event that is not explained; the end of the line: all are
    bool is_certain = true;  // false: the search was incomplete, and may have missed a step for that event
  };
  // An argument of a claim.
  struct Argument {
    std::string name;
    eval::Value claimed;
    bool is_parameter = false;  // else it is a bound variable
    // The step with another value for it, or with none.
    std::function<observe::ObservedStep(const std::optional<eval::Value>&)> step_with;
  };

  // repair_walk.cpp
  [[nodiscard]] Frontier Behind(const Frontier& from, const MetEvent& event);
  // How far the events from `at` on are explained. `from` is behind an event: hidden steps may come first.
  [[nodiscard]] WalkEnd Walk(Frontier from, std::size_t at);
  // The same where `from` has the hidden steps before that event already.
  [[nodiscard]] WalkEnd WalkAfterHidden(Frontier from, std::size_t at);
  void Note(Repair repair, WalkEnd end);
  // Only if every search since steps_.gap_count() was `gaps_before` has been complete.
  void NoteInVain(RepairKind kind, std::string text, std::uint64_t gaps_before);
  [[nodiscard]] std::vector<Repair> InOrder();

  void TryEvent(std::size_t at);
  void TryValues(std::size_t at);
  void TryArguments(std::size_t at);
  // With one argument left open: what would do in its place?
  void TryArgument(std::size_t at, const Argument& argument);
  void TrySwap(std::size_t at);  // with the one before it
  void TryWithout(std::size_t at);
  void TryHidden(std::size_t at);
  void TryHiddenBounds();
  void NoteBounds(const std::vector<std::uint64_t>& taken, WalkEnd end);
  void TryOtherAction(std::size_t at);
  void TryThen(std::size_t at);

  [[nodiscard]] std::string NameOfEvent(std::size_t at) const;
  [[nodiscard]] bool Helped(RepairKind kind) const;

  Checker& checker_;
  TrialSteps steps_;
  Frontier frontier_;                  // in front of the refused event
  std::vector<const MetEvent*> line_;  // explained ones, the refused one, those behind it
  std::size_t refused_ = 0;            // in the line
  std::vector<Unreported> unreported_;
  std::map<std::string, Repair> found_;  // by what is changed
  std::vector<Repair> in_vain_;
  bool is_cut_off_ = false;  // the refused event itself was not looked at in all ways
};

}  // namespace kelpie::refine
