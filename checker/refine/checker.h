// Which spec behaviors explain the trace? A frontier of states walks the events.
//
//   Checker checker(program, header, constants, {});
//   while (event = trace.Next()) if (!checker.Feed(event)) break;
//   CheckResult result = checker.Finish();
//
// Definition: docs/semantics.md. This form takes the events in canonical order; what is not observed is
// searched for among the successors, and between two events among the steps of actions that are declared hidden.
// Invariants: every state of the frontier explains all events fed so far; a candidate dies
// with the number of a check; the frontier's death is a violation only while no candidate was
// dropped for a limit or an error. Equal candidates are merged by comparing states.
// Cost: O(frontier x ways through Next) an event; memory O(frontier + one state), and its first hidden steps.
// Source: Abadi & Lamport, The Existence of Refinement Mappings (1991).
#pragma once

#include <array>
#include <memory>
#include <set>
#include <string>

#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/evaluator.h"
#include "checker/observe/observer.h"
#include "checker/refine/checkpoint.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/coverage/sensitivity.h"
#include "checker/refine/explain/repairs.h"
#include "checker/refine/explain/writers.h"
#include "checker/refine/frontier.h"
#include "checker/refine/hidden.h"
#include "checker/refine/inversion.h"
#include "checker/refine/solver/guards.h"
#include "checker/refine/verdict.h"
#include "checker/symbolic/unknown_states.h"

namespace kelpie::refine {

class Antecedents;

// Of the search over orders (order_check.h); reaching a limit is inconclusive.
struct OrderBudget {
  std::uint64_t cuts_max = 1'000'000;  // --max-cuts: cuts with a state
  std::uint64_t events_max = 200'000;  // --max-open: events, which are all held in memory
  std::uint64_t lost_max = 4;          // --max-lost: steps in the place of one lost event
  bool is_order_assumed = false;       // --assume-order: events follow each other as the trace has them
  bool is_still_written = false;       // --follow
  bool is_one_way = false;             // --depth-first: what was found is walked by the states that were found
};

struct Budget {
  std::uint64_t frontier_max = 10'000;  // --max-frontier: candidates; reached: inconclusive
  HiddenOptions hidden;                 // --hidden, --max-hidden
  std::uint64_t repairs_max = 10'000;   // --repairs: states looked at for them; 0: none is tried
  // --max-explain: work (eval/work_limit.h) for an explanation, and again for the repairs; reached: a warning
  std::uint64_t explain_work_max = 20'000'000;
  bool is_sensitivity_wanted = false;   // --sensitivity
  bool is_witness_wanted = false;       // --witness: memory grows with the trace then
  bool is_vacuity_wanted = true;        // false: nobody asks which invariants say something of the trace
  bool holds_unknown = true;            // states that cannot be listed are held by the solver
  // --start: the trace begins in any state that satisfies this predicate; empty: all invariants of the model.
  std::optional<std::string> start;
  OrderBudget orders;
};

class Checker {
 public:
  Checker(std::shared_ptr<const program::Program> program, const trace::Header& header, eval::ConstantValues constants,
          Budget budget, eval::EvalOptions options, GuardOptions guards = {});

  // Events in canonical order; `terms`: what a mapping says beside the event. False when the verdict is final and no
  // event can say more about it: behind a refused one a few are looked at, to know what explains them, too.
  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms = {});
  // The verdict. `bad_input` of the trace itself, if it could not be read to its end.
  [[nodiscard]] CheckResult Finish();
  [[nodiscard]] bool is_final() const { return is_final_; }
  [[nodiscard]] bool wants_more() const;
  // The states that explain the events so far; after a violation those in front of the refused one.
  [[nodiscard]] std::vector<eval::State> States() const;
  // Between two events, of a checker that has come to no verdict; checkpoint.h says what is in it. Cost: O(places of
  // the state that were ever written).
  [[nodiscard]] Checkpoint Remember() const;
  // Before the first event.
  void GoOnFrom(Checkpoint known);
  [[nodiscard]] std::uint64_t event_count() const { return result_.event_count; }  // that the spec saw
  // As the evaluator has it.
  [[nodiscard]] std::uint64_t asked_count() const { return evaluator_->asked_count(); }
  // There are operations that take time, or losses: what one order cannot say (order_check.h).
  [[nodiscard]] bool needs_orders() const { return needs_orders_; }
  // Into `where`: the action and the arguments that the event claims for this specification.
  void DescribeClaim(const trace::Event& event, EventReference& where) const;

 private:
  friend class OrderCheck;

  // The step of which a property's action was last found true: of the next one only what differs is looked at.
  struct KnownStep {
    program::PredicatePart part;
    // It holds of a step that changes none of these variables, as ChangedBits has them; 0: its subscript is more than
    // variables.
    std::uint64_t watched_bits = 0;
    eval::State before;  // what the action reads, the rest is unset; empty: nothing is known
    eval::State after;
  };
  // Parts of invariants that read some of the variables that changed, and the invariants they are of.
  struct PartsToJudge {
    std::uint64_t changed = 0;
    std::vector<resolve::ExprId> exprs;
    std::vector<std::size_t> sources;
  };

  void FeedEvent(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms);
  // Fields that tell nothing here: clocks and operations do where an order is looked for.
  void NoteUnread(const trace::Event& event, bool is_clock_read, bool is_operation_read);
  [[nodiscard]] std::shared_ptr<const Writing> WritingOf(const observe::ObservedStep& step,
                                                         const EventReference& where);
  [[gnu::cold]] void Start(const observe::ObservedStep* initial);
  // The same from any state that satisfies a predicate, where the first event allows it.
  [[gnu::cold]] void StartAnywhere(const observe::Observation& first, const EventReference& where);
  void FailAtInfinite(const std::vector<resolve::ExprId>& conjuncts, const eval::EvalError& error,
                      const EventReference& where);
  void PrepareHidden();
  void TakeHidden(const EventReference& where);
  [[nodiscard]] bool CanFollow(const eval::State& state, const observe::Observation& awaited);
  [[nodiscard]] std::vector<symbolic::Behavior> HiddenWays(const eval::State& from, const eval::ClaimedAction& hidden,
                                                           const observe::Observation& awaited);
  static void NoteHiddenWriting(const Candidate& candidate, const EventReference& where, Writers& writers);
  void SettleHidden(const Candidate& first, const EventReference& where);
  // The candidate whose behavior is reported: the first with the fewest hidden steps. Null: there is none.
  [[nodiscard]] const Candidate* BestCandidate() const;
  void ReportHidden();
  // The candidate `to` was reached from another one: it has that one's hidden steps, and its way with one step more.
  void GoOn(const Candidate& from, WitnessKind kind, const std::optional<eval::ClaimedAction>& claim,
            const EventReference& where, Candidate& to) const;
  void TellWitness(const Candidate& end);
  void NoteCut(const trace::EventId& id);
  void MoveOn(Frontier& next);
  void NotePlace(const EventReference& where);
  // Leaves an earlier step in the place of the one that it keeps.
  void Advance(observe::Observation& observation, const EventReference& where);
  bool Step(const observe::ObservedStep& step, const EventReference& where);
  void Stutter(const observe::ObservedStep& step, const EventReference& where);
  void ExpandCandidate(const eval::State& state, const observe::ObservedStep& step,
                       const std::vector<std::optional<eval::Value>>& pinned, Frontier& next);
  // The same by the solver; with kBoth after the concrete search, whose states are compared.
  void SolveCandidate(const eval::State& state, const observe::ObservedStep& step,
                      const std::vector<std::optional<eval::Value>>& pinned, Frontier& next);
  // unsettled.cpp. The same by an engine made when it is first needed.
  [[nodiscard]] Guards& Solving();
  struct Unsettled;
  [[nodiscard]] bool MayHold() const;
  void BeginUnsettled();
  bool HoldStart(const std::vector<resolve::ExprId>& conjuncts, const std::vector<observe::Fact>& known,
                 const EventReference& where);
  void HoldSteps(Frontier from, const observe::ObservedStep& step, const EventReference& where);
  bool GoOnHeld(const observe::ObservedStep& step, const EventReference& where, bool is_observation);
  [[nodiscard]] bool Follow();
  [[nodiscard]] Frontier FollowAll(const observe::ObservedStep& step, const EventReference& where, bool is_observation);
  [[nodiscard]] std::optional<observe::ObservedStep> Choose(const observe::ObservedStep& step);
  symbolic::FoundBehaviors FindAny(std::size_t place, bool is_one);
  [[nodiscard]] bool Reconsider();
  symbolic::FoundBehaviors FindFrom(std::size_t place, symbolic::UnknownStates& states, bool is_one);
  [[nodiscard]] bool Explains(const symbolic::Behavior& behavior, std::size_t event);
  void Settle(const symbolic::FoundBehaviors& found, std::size_t place);
  void ForgetEarly();
  [[nodiscard]] symbolic::Incomplete Gap();
  void CompareEngines(const eval::State& state, const observe::ObservedStep& step,
                      const std::vector<std::optional<eval::Value>>& pinned);
  [[nodiscard]] std::string EventName(const observe::ObservedStep& step) const;
  void NoteGap(const symbolic::Incomplete& incomplete);
  // The search is incomplete once the evaluator has sampled a random draw.
  void NoteSampledDraw();
  // said.cpp. The step as it is said of one that begins in this state, in `memory` if it was computed; null: none can,
  // or what is said has no value (step_error_).
  const observe::ObservedStep* SaidIn(const eval::State& before, const observe::ObservedStep& step,
                                      std::optional<observe::ObservedStep>& memory);
  bool FormulasHold(const observe::ObservedStep& step, const eval::State& before, const eval::State& after);
  // Of an observation, which is no step.
  bool IsObservedIn(const eval::State& state, const observe::ObservedStep& step);
  // The check that a successor fails, if it fails one.
  std::optional<Check> JudgeSuccessor(const eval::State& state, const observe::ObservedStep& step,
                                      const eval::State& next);
  // Looks only at what reads a variable that differs from `known`, which satisfies all; null: at all.
  std::optional<std::string> BrokenInvariant(const eval::State& state, const eval::State* known);
  // `changed`: eval::ChangedBits of the two.
  std::optional<std::string> BrokenInvariant(const eval::State& state, const eval::State* known, std::uint64_t changed);
  std::optional<std::string> BrokenProperty(const eval::State& state, const eval::State& next, std::uint64_t changed);
  const PartsToJudge& PartsReading(std::uint64_t changed);
  [[nodiscard]] static bool IsKnown(const KnownStep& known, const eval::State& state, const eval::State& next);
  void WarnOfError(const EventReference* where);
  [[gnu::cold]] void WarnOfBreak(const EventReference& where);
  [[gnu::cold]] void WarnOfWorkLimit(const std::string& consequence);
  bool FailWithEarlierError(const EventReference& where);  // false: there was none
  void Violate(const observe::ObservedStep& step, const EventReference& where, bool is_stutter);
  // Adds to the explanation of a start that failed where the nearest initial state differs from the init event.
  void ExplainStart(const observe::ObservedStep& initial, const EventReference& where);
  class Explainer;
  class Repairs;
  class TrialSteps;
  // A loss or an operation that takes time: this walk ends.
  bool IsLeftToOrders(const trace::Event& event, const EventReference& where);
  // The candidates that an event leads to, from one state; counts nothing.
  Frontier After(const eval::State& from, const observe::Observation& observation, const EventReference& where);
  // The states that a step leads to from these, no more than a few; an error is left in step_error_. Counts nothing.
  Frontier Behind(const Frontier& from, const observe::ObservedStep& step, bool is_stutter);
  void Probe(const observe::ObservedStep& step, bool is_stutter);
  void Refuse(const observe::ObservedStep& step, const EventReference& where, bool is_observation);
  void Foresee(observe::Observation observation, const EventReference& where);
  bool LookAhead(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms);
  void TryRepairs();
  [[gnu::cold]] void Fail(observe::BadInput error, const EventReference& where);
  [[gnu::cold]] void FailAtLimit(std::string name, std::uint64_t value, std::string option,
                                 const EventReference& where);
  [[gnu::cold]] void FailWithError(const EventReference& where);
  void Count(const observe::Observation& observation);
  [[nodiscard]] bool SaysAnything(const observe::ObservedStep& step) const;
  void NoteTriviality(const eval::State& state);
  void AddVacuity();
  // owed.cpp. Nothing without liveness properties.
  void BeginOwing();
  void NoteClosing(const trace::Event& event, const EventReference& where);
  void TellOwed();

  std::shared_ptr<const program::Program> program_;
  eval::ConstantValues constants_;
  std::unique_ptr<eval::Evaluator> evaluator_;
  Inversion inversion_;
  CoverageTracker coverage_;
  GuardOptions guard_options_;
  std::unique_ptr<Guards> guards_;                   // null: the concrete search alone, so far
  std::shared_ptr<Unsettled> unsettled_;             // null: frontier_ has all states that explain the events
  WitnessKind step_kind_ = WitnessKind::kStep;       // of the present step
  const observe::ObservedStep* reported_ = nullptr;  // .. when it has the state that a search found beside it
  std::vector<eval::Value> likely_;                  // to try for what nothing settles; empty: any
  const observe::Observation* awaited_ = nullptr;  // the event that the next hidden steps are taken for, if it is known
  bool may_hold_ = false;                          // .. and may have to give way, in the present step
  bool is_endless_ = false;                        // not all states behind the present step can be listed
  std::unique_ptr<liveness::Progress> progress_;   // null: the model has no liveness property
  std::map<std::string, bool> is_node_open_;       // with progress_: by node, did it say `end`?
  EventReference last_;                            // with progress_
  observe::Observer observer_;
  std::vector<program::PredicatePart> invariant_parts_;
  std::vector<std::uint64_t> invariant_reads_;  // by part, as ChangedBits has variables
  std::vector<PartsToJudge> parts_to_judge_;    // by what changed
  bool is_any_judged_ = false;                  // of the state judged last
  std::vector<KnownStep> known_steps_;          // by action property
  Budget budget_;
  std::vector<std::unique_ptr<program::ClaimPaths>> hidden_paths_;  // by hidden action
  std::vector<eval::ClaimedAction> hidden_claims_;
  Frontier frontier_;
  // For their memory: an event that says all allocates nothing but values.
  observe::Observation observation_;
  Frontier spare_frontier_;
  eval::State spare_state_;
  RecentEvents recent_;
  RefusedEvent refused_;
  std::optional<SensitivityProbe> probe_;
  std::vector<std::optional<eval::Value>> pinned_;  // by slot, of the present step
  Writers writers_;
  CheckResult result_;
  bool is_started_ = false;
  bool is_final_ = false;
  bool needs_orders_ = false;
  bool has_observed_ = false;
  std::optional<eval::EvalError> step_error_;    // an error on some way of the present step
  std::set<std::string> warned_errors_;          // each is told once
  std::optional<eval::EvalError> met_error_;     // the first one of After, or of an earlier event
  std::optional<LimitReached> lost_;             // completeness was lost: death proves nothing
  EventReference present_;                       // the event being looked at
  std::optional<observe::Mismatch> impossible_;  // a path into a value without parts
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> cut_;
  observe::NameTable<std::pair<std::uint64_t, std::uint64_t>*> cut_of_node_;  // in cut_
  // Fields that no check reads, in the order of their names, and whether an event had them.
  enum UnreadField : std::uint8_t { kGroup, kHybridNs, kOperation, kOutcome, kTrueNs, kWallNs, kUnreadCount };
  std::array<bool, kUnreadCount> is_unread_present_ = {};
  std::vector<bool> antecedent_met_;          // by invariant
  std::shared_ptr<Antecedents> antecedents_;  // null: all are met
  resolve::DefinitionId taken_;               // the action of the first candidate of the present step
  std::optional<Check> furthest_failed_;      // the highest check that a successor of the present step failed
  // Of several candidates the one that was judged last, which satisfies all invariants; empty: there is but one.
  eval::State judged_;
};

}  // namespace kelpie::refine
