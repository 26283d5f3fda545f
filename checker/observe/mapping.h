// A refinement mapping written in TLA+: what an event of another vocabulary is in the spec's own words.
//
//   auto mapping = Mapping::Make(spec, module, header, options, diagnostics);
//   eval::Result<SaidEvent> said = mapping->Translate(event);
//
// The module extends the spec and declares `VARIABLE event`; docs/mappings.md is for those who write one. Its action
// `Mapping` is expanded once (mapping_formula.h). For each line the conditions select branches (branch_selector.h),
// and each distinct branch is planned once (branch_plan.h). What comes out is an event as Observer reads it by name,
// and beside it what can only be said of a state (state_terms.h).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/audit/line_alterer.h"
#include "checker/observe/audit/mapping_audit.h"
#include "checker/observe/audit/other_line.h"
#include "checker/observe/event_value.h"
#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/observer.h"
#include "checker/observe/state_terms.h"

namespace kelpie::observe {

class LineKeys;          // mapping/line_keys.h
class MappedEntities;    // mapping/mapped_entities.h
class UnknownLineAudit;  // audit/unknown_line_audit.h
struct UnknownKinds;     // audit/unknown_kinds.h

struct SaidEvent {
  trace::Event event;
  EventTerms terms;
  std::string ignored_kind = {};  // of a line that the mapping ignores: what set it apart
  tla::Span excluded_by = {};     // as IgnoredLines::condition
  bool is_declared = false;       // IgnoredLines describes it
  bool is_unknown = false;        // it would need that, and Mapping::UseUnknownLines lets the check go on
};

class Mapping {
 public:
  // What becomes of a line that no rule takes and IgnoredLines does not describe, unless OtherLines is "ignored".
  enum class UnknownLineUse : std::uint8_t {
    kRefuse,    // it is an error of Translate
    kCount,     // it is ignored, and NoteIgnored adds it to unknown_kinds()
    kDescribe,  // the same with its kind, and those of some lines of each rule
    kDescribeAll,
  };

  // Nothing exactly when it added an error. Requires: `spec` carries the mapping's own variables.
  [[nodiscard]] static std::unique_ptr<Mapping> Make(std::shared_ptr<const Program> spec,
                                                     std::shared_ptr<const Program> module, const trace::Header& header,
                                                     const eval::EvalOptions& options, tla::Diagnostics& diagnostics);
  ~Mapping();

  // The event with one claim, by the names of the spec; where no rule takes it, with the claims that name the spec.
  // A call and its return stay as they are: what is translated is the operation, a step with what both say.
  // An error has its place in the mapping module. An unknown line is an error too, unless UseUnknownLines was called.
  [[nodiscard]] eval::Result<SaidEvent> Translate(const trace::Event& event, LinePlace place = {});
  // The same for a line that continues a record, which no rule gets. OtherLines does not apply to it.
  [[nodiscard]] eval::Result<SaidEvent> TranslateContinuation(const trace::Event& event, LinePlace place);
  // Takes back a result of Translate, so that the next one overwrites its claim and allocates nothing.
  void Recycle(SaidEvent&& mapped);
  // The line, if the last error of Translate is of that kind. Otherwise null.
  [[nodiscard]] const OtherLine* OtherLineOf(const eval::EvalError& error) const {
    return error.cause == eval::ErrorCause::kOtherLine ? &other_line_ : nullptr;
  }
  [[nodiscard]] bool refuses_other_lines() const { return other_lines_.is_known(); }
  void UseUnknownLines(UnknownLineUse use) { unknown_use_ = use; }
  // Lists the last unknown line among the probable steps, for this reason.
  void SuspectUnknownLine(std::string reason);
  [[nodiscard]] UnknownKinds& unknown_kinds();

  // Null: the module does not declare entities.
  [[nodiscard]] MappedEntities* entities() const { return entities_.get(); }
  // Evaluates Entities for the line. Requires: entities().
  [[nodiscard]] eval::Status ReadKeys(const trace::Event& event, LinePlace place, LineKeys& keys);
  // The argument of the entities' tick for the line. Nothing: it has none. Requires: entities()->tick().
  [[nodiscard]] std::optional<std::int64_t> ReadTime(const trace::Event& event, LinePlace place);
  [[nodiscard]] bool does_start_read_line() const {
    return log_init_.is_valid() && states_->uses().Of(log_init_).reads_event;
  }

  // Actions that may happen unreported, and how often between two events.
  [[nodiscard]] const std::vector<std::pair<std::string, std::uint32_t>>& hidden() const { return hidden_; }
  // Actions that the mapping declares to be absent from the log.
  [[nodiscard]] const std::vector<std::string>& unlogged() const { return unlogged_; }
  // The actions that some rule has in each of its branches, if that rule has taken a line.
  [[nodiscard]] std::vector<std::string> LoggedActions() const;
  // HiddenStep after the last line. Null: the module does not define it.
  [[nodiscard]] const std::shared_ptr<const ObservedStep>& last_hidden_step() const { return last_hidden_step_; }
  // The states of LogInit, which the first call of Translate fills in. Null: the module does not define it.
  [[nodiscard]] std::shared_ptr<const LogStart> start() const { return start_; }
  // Evaluates LogInit for a first line that is not translated, because a checkpoint covers it.
  [[nodiscard]] eval::Status ReadFirstLine(const trace::Event& event, LinePlace place) {
    return ReadLine(event, place);
  }
  // The next line is the first of another run, and LogInit is evaluated for it.
  void BeginRun() {
    if (start_) start_->states.clear();
  }
  // For translations of single lines, of which none is the first of the log.
  void SkipLogInit() { start_.reset(); }
  // Before the first line, for another reading of the log.
  void ReadAs(const LineChoices& choices);
  // From now on each line that is taken gets branches (state_terms.h), even if it is one claim.
  void KeepBranches() { keeps_branches_ = true; }
  // From now on each line that is taken gets EventTerms::variants.
  void AlterLines() { alterer_.emplace(order_fields_); }
  void StopAlteringLines() { alterer_.reset(); }
  [[nodiscard]] const trace::AuditCap* altering_cap() const { return alterer_ ? alterer_->reached_cap() : nullptr; }
  // Of the lines so far.
  [[nodiscard]] MappingAudit& audit() { return *audit_; }
  // Places of rules that took no event so far.
  [[nodiscard]] std::vector<tla::Span> UnusedRules() const;
  // How many events each rule took, and that it did in a part of the trace that was checked before.
  [[nodiscard]] const std::vector<std::uint64_t>& taken() const { return taken_; }
  void GoOnFrom(std::vector<std::uint64_t> taken) {
    taken.resize(taken_.size());
    taken_ = std::move(taken);
  }
  // Counts the line of the last Translate if the mapping ignores it. `index`: among all events; 0 if it is not known.
  void NoteIgnored(const SaidEvent& said, const std::string& file, std::uint64_t line, bool is_operation = false,
                   std::uint64_t index = 0);
  // Before the first line. From now on ignored() tells kinds apart by their text, which may hold secrets.
  void KeepIgnoredText() { keeps_ignored_text_ = true; }
  // In the order of their first lines. Kinds beyond the first 500 are counted together.
  [[nodiscard]] std::vector<IgnoredLines>& ignored();
  [[nodiscard]] std::size_t rule_count() const { return taken_.size(); }
  [[nodiscard]] tla::Span span() const { return span_; }  // of the name `Mapping`
  [[nodiscard]] const std::shared_ptr<const Program>& module() const { return module_; }

 private:
  struct Action;
  using Plans = std::vector<std::shared_ptr<const BranchPlan>>;

  Mapping(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module, const trace::Header& header);
  void Compile(eval::ConstantValues constants, const eval::EvalOptions& options, tla::Diagnostics& diagnostics);
  void FindUsedFields();
  eval::Status ReadLine(const trace::Event& event, LinePlace place);
  // Into plans_: the branches that take the line in frame_.
  eval::Status Select(Action& action, const trace::LogLine* log);
  std::optional<StateTerms::Failure> Claim(const PlannedStep& step, trace::Claim& claim);
  eval::Status SayClaim(const std::shared_ptr<const BranchPlan>& plan, bool may_stutter, SaidEvent& said);
  eval::Result<std::shared_ptr<const StateTerms>> SayBranches(const Action& action, bool may_stutter,
                                                              bool is_counted = false);
  eval::Result<std::shared_ptr<const ObservedStep>> SayHiddenStep(const trace::LogLine* log);
  void NoteGuess(SaidEvent& said) const;
  eval::Result<SaidEvent> SayRequest(const trace::Event& event, LinePlace place);
  [[nodiscard]] SaidEvent SayTick(const trace::Event& event, std::int64_t time) const;
  eval::Status SayIgnored(const trace::Event& event, LinePlace place, SaidEvent& said);
  eval::Status CheckWithheld(const trace::Event& event, LinePlace place, SaidEvent& said);
  eval::Status SayUnknown(const trace::Event& event, LinePlace place, std::string suspicion, SaidEvent& said);
  eval::Status SayTaken(const trace::Event& event, SaidEvent& said);
  void NoteTaken(const trace::Event& event, LinePlace place);
  std::shared_ptr<const std::vector<LineVariant>> SayVariants(const trace::Event& event, LinePlace place);

  std::shared_ptr<const Program> spec_;
  std::shared_ptr<const Program> module_;
  Observer observer_;  // for the steps of branches, which point into it
  ValueReader names_;
  LineVariables line_variables_{*module_->spec};
  tla::Span span_;
  std::shared_ptr<MappedStates> states_;
  std::optional<EventConversion> conversion_;
  std::unique_ptr<Action> rules_;
  std::unique_ptr<Action> hidden_step_;  // null: not defined
  std::unique_ptr<MappedEntities> entities_;
  std::optional<MappingAudit> audit_;
  std::optional<LineAlterer> alterer_;
  FieldNames order_fields_;  // that only LogFields reads
  std::shared_ptr<const ObservedStep> last_hidden_step_;
  std::vector<std::pair<std::string, std::uint32_t>> hidden_;
  std::vector<std::string> unlogged_;
  ExprId log_init_;
  eval::ConstantValues constants_;
  std::shared_ptr<LogStart> start_;
  std::vector<std::uint64_t> taken_;  // by rule
  std::vector<IgnoredLines> ignored_;
  bool keeps_ignored_text_ = false;
  tla::Span other_lines_;  // of OtherLines == "error"; unknown: other lines are ignored
  OtherLine other_line_;   // the last one
  UnknownLineUse unknown_use_ = UnknownLineUse::kRefuse;
  std::unique_ptr<UnknownLineAudit> unknown_;
  std::optional<EventValues> events_;
  eval::State frame_;  // with the line at hand
  Plans plans_;
  std::vector<trace::Claim> spare_claims_;  // none, or one of a single step
  std::set<Spelling> respelled_;
  bool keeps_branches_ = false;
  LineStamp line_stamp_{*module_->spec};
};

}  // namespace kelpie::observe
