// Decides which formulas of an explanation are searched for offending elements, and for the step after which they
// stopped holding.
//
//   CollectionBlame blame(program, mapping, fixed_slots, work_max, explanation);
//   blame.AddOffenders(rejected, questions);
//   if (blame.needs_history()) blame.AddLastHeld(path);
//
// Each of the two searches may use a tenth of `work_max`.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/explain/blame.h"
#include "checker/refine/explain/formula_probe.h"
#include "checker/refine/explain/questions.h"
#include "checker/refine/explain/shown_formulas.h"

namespace kelpie::refine {

class CollectionBlame {
 public:
  // All references outlive the object. It takes the instances out of the explanation, which outlives their evaluators.
  CollectionBlame(const program::Program& program, const resolve::ResolvedSpec* mapping,
                  std::vector<std::uint32_t> fixed_slots, std::uint64_t work_max, Explanation& explanation);

  // Adds a question for each offender. One that the rejected step itself brings in goes into the explanation.
  void AddOffenders(const EventReference& rejected, std::vector<Question>& questions);
  // Whether a deciding formula reads a collection of which no element is in question. Requires: AddOffenders has run.
  [[nodiscard]] bool needs_history() const { return unexplained_ != nullptr; }
  // Whether no element explains the innermost false formula, and it reads a parameter of this name.
  [[nodiscard]] bool IsSought(const std::string& name) const;
  void AddLastHeld(const GivenPath& path);

 private:
  // Makes a cause of the \E around the false conjunct, if none of its bindings passes the guards.
  void AddEnclosingCause(eval::ConjunctValue& conjunct);
  [[nodiscard]] std::optional<FormulaProbe> ProbeOf(const ShownFormula& formula) const;
  // Whether a formula reads this path or one below it.
  [[nodiscard]] bool IsRead(const observe::StatePath& path, std::size_t length_min = 0) const;
  void SearchFormula(const ShownFormula& formula, const EventReference& rejected, std::vector<Question>& questions);
  [[nodiscard]] bool ReadsUnexplained(const ShownFormula& formula, const std::vector<Question>& questions) const;
  [[nodiscard]] const ShownFormula* FindUnexplained(const std::vector<Question>& questions) const;

  const program::Program& program_;
  Explanation& explanation_;
  const eval::State& state_;  // that the formulas are about
  std::vector<std::uint32_t> fixed_slots_;
  std::uint64_t work_max_;
  std::vector<ShownFormula> formulas_;
  bool has_enclosing_cause_ = false;
  bool is_scan_skipped_ = false;
  std::vector<observe::StatePath> explained_;  // the collections that have an offender
  const ShownFormula* unexplained_ = nullptr;
};

// The state in which the formulas of the explanation are false.
[[nodiscard]] const eval::State& StateOf(const Explanation& explanation);

}  // namespace kelpie::refine
