// What a check through a mapping rests on, and where the mapping probably misses something that the log says.
//
//   audit.NoteTaken(event, claim, place, audit.ReadsData(plan));
//   audit.AddBasis(basis);
//   for (const trace::Doubt& warning : audit.Warnings(sources)) ...
//
// The audit changes no verdict. docs/coverage.md describes its warnings, and how a mapping declares them as meant.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/observe/audit/comparison_counter.h"
#include "checker/observe/audit/declared_lines.h"
#include "checker/observe/audit/similar_lines.h"
#include "checker/observe/audit/unread_fields.h"
#include "checker/observe/mapping/branch_plan.h"
#include "checker/observe/mapping/line_choices.h"
#include "tla/source/source.h"
#include "trace/value/doubt.h"

namespace kelpie::observe {

class MappingAudit {
 public:
  using Rows = std::vector<std::vector<std::string>>;  // the state of an audit, for a checkpoint

  struct Declarations {
    FieldNames rule_reads;            // of Mapping, HiddenStep and LogInit
    FieldNames order_reads;           // of LogFields
    FieldNames unread;                // UnreadFields
    ExprId ignored;                   // IgnoredLines; invalid if it is not defined
    std::vector<std::string> hidden;  // actions
    tla::Span other_lines = {};       // of OtherLines, if it is "error"
  };

  // `formula`, `states` and `conversion` outlive the object.
  MappingAudit(const Program& spec, const MappingFormula& formula, MappedStates& states, EventConversion& conversion,
               Declarations declarations);

  // Whether a branch reads a field that neither selects nor orders lines.
  [[nodiscard]] bool ReadsData(const BranchPlan& plan);
  [[nodiscard]] const std::shared_ptr<ComparisonCounter>& counter() const { return counter_; }
  void NoteTaken(const trace::Event& event, const trace::Claim& claim, LinePlace place, bool is_data_read);
  // Of a line that a rule takes. `frame`: with the line.
  void NoteTemplate(const eval::State& frame, LinePlace place) { similar_.NoteTemplate(states_.EventOf(frame), place); }
  // Other rules take the line too, so this one is used only when its branch holds. `comparisons`: of that branch.
  void NoteSharedLine(std::size_t rule, const std::shared_ptr<const BranchPlan>& plan,
                      std::shared_ptr<BranchComparisons>& comparisons);
  // `frame`: with the line. Requires: IgnoredLines does not describe it.
  void NoteIgnored(const eval::State& frame, const trace::Claim& claim, const std::string& kind, LinePlace place);
  // The fields that the mapping may read, and whose values have a plainer spelling.
  void NoteSpellings(const trace::Event& event, LinePlace place);
  // As BranchSelector::rivals has them.
  void NoteRivals(const std::vector<std::uint32_t>& nodes);
  [[nodiscard]] OpenChoices& open_choices() { return open_choices_; }
  // Takes the comparisons that the conditions have made for a line.
  void NoteComparisons();
  // Whether IgnoredLines holds for the line.
  [[nodiscard]] bool IsDeclaredIgnored(const eval::State& frame);

  void AddBasis(Basis& basis);
  // Comparisons that were never true, and only because the kinds of two values differ.
  [[nodiscard]] trace::Doubts ComparisonWarnings(const tla::SourceMap& sources);
  // Ignored lines that resemble checked ones.
  [[nodiscard]] trace::Doubts SimilarLineWarnings();
  // Unread fields, and those lines.
  [[nodiscard]] trace::Doubts InputWarnings();

  // Rules that took lines only together with others, and held for none.
  [[nodiscard]] trace::Doubts RuleWarnings(const tla::SourceMap& sources) const;

  [[nodiscard]] Rows Save();
  void Restore(const Rows& rows);  // adds them to what the audit knows

 private:
  [[nodiscard]] bool MayBeCaptured(const std::string& name, const UnreadFields::Field& field) const;

  const MappingFormula& formula_;
  MappedStates& states_;
  EventConversion& conversion_;
  Declarations declarations_;
  std::optional<DeclaredLines> declared_;  // made for the first line that no rule takes
  FieldNames condition_reads_;
  bool has_captures_ = false;  // they may read the pairs at the end of a line of text
  std::shared_ptr<ComparisonCounter> counter_ = std::make_shared<ComparisonCounter>(states_, formula_.rules.size());
  UnreadFields unread_;
  SimilarLines similar_;
  std::optional<FieldReads> module_reads_;  // made for the first value that has a plain spelling
  OpenChoices open_choices_;
  std::map<std::uint32_t, std::string> comparisons_;  // by ExprId: why it was false; empty: it was true at times
};

}  // namespace kelpie::observe
