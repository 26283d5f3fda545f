// The branches of a mapping's formula that take one line.
//
//   BranchSelector selector(formula, states);
//   if (Status error = selector.Select(frame)) ...
//   for (const Branch& branch : selector.branches()) ...        // none: the line is ignored
//
// Conditions are decided in Kleene's three-valued logic: one that reads an absent field is unknown. A branch takes the
// line if all its conditions are true. If none does, a branch that has no false condition and reads a field of the line
// is an error. Cost: each condition once at most, and the size of the branches.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/observe/mapped_states.h"
#include "checker/observe/mapping_formula.h"

namespace kelpie::observe {

// The leaves of one branch in text order, as indices of nodes and the marks below. Conditions are left out.
using Branch = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kBeginFactors = UINT32_MAX;  // A \cdot B is: begin, A, next, B, end
inline constexpr std::uint32_t kNextFactor = UINT32_MAX - 1;
inline constexpr std::uint32_t kEndFactors = UINT32_MAX - 2;

class BranchSelector {
 public:
  static constexpr std::size_t kBranchesMax = 10'000;  // of one line

  // Both outlive the object.
  BranchSelector(const MappingFormula& formula, MappedStates& states);

  // `frame`: a state of the module with the event.
  [[nodiscard]] eval::Status Select(const eval::State& frame);

  // Of the last line.
  [[nodiscard]] const std::vector<Branch>& branches() const { return branches_; }
  [[nodiscard]] bool Takes(const MappingFormula::Rule& rule) const {
    return outcomes_[rule.node].truth == Truth::kTrue;
  }
  // What set an ignored line apart: `op = "tick"`, `no op`.
  [[nodiscard]] std::string KindOfLine() const;

 private:
  using Index = MappingFormula::Index;
  enum class Truth : std::uint8_t { kFalse, kUnknown, kTrue };
  struct Outcome {
    Truth truth = Truth::kFalse;
    bool is_empty = false;   // it is true, and says nothing about states
    bool has_error = false;  // in a branch without a false condition
  };

  Outcome Decide(Index index);
  Outcome DecideAll(const MappingFormula::Node& node);
  Outcome DecideAny(const MappingFormula::Node& node);
  Outcome DecideCondition(Index index);
  bool Emit(Index index, std::vector<Branch>& branches);
  [[nodiscard]] bool ReadsLine(Index index) const;
  [[nodiscard]] const FieldPath* MissedField(Index index) const;
  [[nodiscard]] eval::Status ErrorOf(Index index);

  const MappingFormula& formula_;
  MappedStates& states_;
  const eval::State* frame_ = nullptr;
  std::vector<Outcome> outcomes_;  // by node; valid for those that Decide reached
  std::vector<Index> untrue_;      // conditions that were false or unknown
  std::vector<Branch> branches_;
};

}  // namespace kelpie::observe
