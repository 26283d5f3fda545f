// The branches of a mapping's formula that take one line.
//
//   BranchSelector selector(formula, states);
//   if (Status error = selector.Select(frame)) ...
//   for (const Selected& one : selector.branches()) ...         // none: the line is ignored
//
// Conditions are decided in Kleene's three-valued logic: one that reads an absent field is unknown. A branch takes the
// line if all its conditions are true. If none does, a branch that has no false condition and reads a field of the line
// is an error. For an operation with an unknown result, a condition that reads the result is true, and so is its
// negation. Cost: each condition once at most, and the size of the branches.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/mapping/mapping_formula.h"
#include "checker/observe/types/event_conversion.h"

namespace kelpie::observe {

// The leaves of one branch in text order, as indices of nodes and the marks below. Conditions are left out.
using Branch = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kEndFactors = 1U << 31U;  // the least mark
inline constexpr std::uint32_t kNextFactor = kEndFactors + 1;
inline constexpr std::uint32_t kBeginFactors = kEndFactors + 2;  // A \cdot B is: begin, A, next, B, end
// With the index of a node added, in place of kBeginFactors: the factors are rounds of a Repeat (branch_plan.h).
inline constexpr std::uint32_t kBeginRounds = kEndFactors + 3;

class BranchSelector {
 public:
  static constexpr std::size_t kBranchesMax = 10'000;  // of one line

  struct Selected {
    Branch branch;
    std::size_t rule = 0;  // in MappingFormula::rules
    tla::Span span;        // the innermost disjunct that selected the line
  };

  // All outlive the object.
  BranchSelector(const MappingFormula& formula, MappedStates& states, EventConversion& conversion);

  // `frame`: a state of the module with the event. `log`: of the event; may be null.
  [[nodiscard]] eval::Status Select(const eval::State& frame, const trace::LogLine* log);

  // Of the last line.
  [[nodiscard]] const std::vector<Selected>& branches() const { return branches_; }  // in the order of the rules
  // Of all lines so far: the disjuncts that have taken one line by different conditions, as indices of nodes.
  [[nodiscard]] const std::set<std::vector<std::uint32_t>>& rivals() const { return rivals_; }
  // From now on only the rival with that position takes such a line, or the last one if there are fewer.
  void PreferRival(std::size_t position) { preferred_rival_ = position; }
  // What set an ignored line apart: `op = "tick"`, `no op`.
  [[nodiscard]] std::string KindOfLine() const;
  // Of an ignored line for which the outer conditions of a rule hold: the inner condition that is false.
  [[nodiscard]] tla::Span ExcludingCondition();

 private:
  using Index = MappingFormula::Index;
  enum class Truth : std::uint8_t { kFalse, kUnknown, kTrue };
  struct Outcome {
    Truth truth = Truth::kFalse;
    bool is_empty = false;   // it is true, and says nothing about states
    bool has_error = false;  // in a branch without a false condition
    bool is_open = false;    // a condition that is true because it reads an absent result
    bool has_empty = false;  // one of its branches is true, and says nothing about states
  };
  struct FalseCondition {
    bool reads_event = false;
    std::size_t true_count = 0;  // of the conditions before it in its branch
    tla::Span span = {};
  };

  Outcome Decide(Index index);
  Outcome DecideAll(const MappingFormula::Node& node);
  Outcome DecideAny(const MappingFormula::Node& node);
  Outcome DecideCondition(Index index);
  [[nodiscard]] bool NeedsAbsentField(Index index) const;
  [[nodiscard]] bool IsExpanded(const MappingFormula::Node& node) const;
  // These three require a true node.
  bool SettleRivals(Index index);
  void ListDisjuncts(Index index, std::vector<Index>& disjuncts) const;
  void AddConditions(Index index, std::set<std::string>& conditions) const;
  eval::Status EmitRules();
  bool Emit(Index index, std::vector<Branch>& branches);
  bool EmitRounds(Index index, std::vector<Branch>& branches);
  [[nodiscard]] tla::Span InnermostDisjunct(const MappingFormula::Rule& rule) const;
  void KeepBranchesOfOperation();
  [[nodiscard]] bool BindsToAbsentResult(const MappingFormula::Node& leaf) const;
  [[nodiscard]] const FieldPath* FieldOfOtherLines() const;
  [[nodiscard]] FalseCondition FindFalseCondition(Index index) const;
  [[nodiscard]] bool HasField(const Uses& uses, bool is_true_condition) const;
  [[nodiscard]] bool ReadsLine(Index index) const;
  [[nodiscard]] const FieldPath* MissedField(Index index) const;
  [[nodiscard]] eval::Status ErrorOf(Index index);

  const MappingFormula& formula_;
  MappedStates& states_;
  EventConversion& conversion_;
  const eval::State* frame_ = nullptr;
  const trace::LogLine* log_ = nullptr;
  bool is_result_open_ = false;  // conditions that read an absent result are true
  std::optional<std::size_t> preferred_rival_;
  std::set<std::vector<std::uint32_t>> rivals_;
  bool is_in_round_ = false;          // of Emit
  bool is_whole_event_read_ = false;  // by a true condition
  std::vector<Outcome> outcomes_;     // by node; valid for those that Decide reached
  std::vector<Index> untrue_;         // conditions that were false or unknown
  std::vector<Selected> branches_;
  const FieldPath* lacked_ = nullptr;  // FieldOfOtherLines
  std::vector<Branch> emitted_;        // of one rule
};

}  // namespace kelpie::observe
