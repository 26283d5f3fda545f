// A refinement mapping written in TLA+: what an event of another vocabulary is in the spec's own words.
//
//   auto mapping = Mapping::Make(spec, module, header, options, diagnostics);
//   eval::Result<SaidEvent> said = mapping->Translate(event);
//
// The module extends the spec and declares `VARIABLE event`; docs/mappings.md is for those who write one,
// mapping_rules.h says how its formula `Mapping` is read. `Hidden == [Renew |-> 3]` names actions that may happen
// unreported, and how often between two events. Invariants: an event is taken by one rule at most; what comes out is an
// event as Observer reads it by name, and beside it what can only be said of a state. Cost: the conditions of all
// rules.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/event_value.h"
#include "checker/observe/mapping_rules.h"
#include "checker/observe/state_terms.h"

namespace kelpie::observe {

struct SaidEvent {
  trace::Event event;
  EventTerms terms;
};

class Mapping {
 public:
  // Nothing exactly when it added an error.
  [[nodiscard]] static std::unique_ptr<Mapping> Make(std::shared_ptr<const Program> spec,
                                                     std::shared_ptr<const Program> module, const trace::Header& header,
                                                     const eval::EvalOptions& options, tla::Diagnostics& diagnostics);

  // The event with one claim, by the names of the spec; where no rule takes it, with the claims that name the spec.
  // A call and its return stay as they are: what is translated is the operation, a step with what both say.
  // An error of evaluation, or of an event that two rules take, has its place in the mapping module.
  [[nodiscard]] eval::Result<SaidEvent> Translate(const trace::Event& event);

  // Actions that may happen unreported, and how often between two events.
  [[nodiscard]] const std::vector<std::pair<std::string, std::uint32_t>>& hidden() const { return hidden_; }
  // Places of rules that took no event so far.
  [[nodiscard]] std::vector<tla::Span> UnusedRules() const;
  // How many events each rule took, and that it did in a part of the trace that was checked before.
  [[nodiscard]] const std::vector<std::uint64_t>& taken() const { return taken_; }
  void GoOnFrom(std::vector<std::uint64_t> taken) { (taken_ = std::move(taken)).resize(rules_->size()); }
  [[nodiscard]] std::size_t rule_count() const { return rules_->size(); }
  [[nodiscard]] const std::shared_ptr<const Program>& module() const { return module_; }
  [[nodiscard]] tla::Span span() const { return span_; }  // of the name `Mapping`

 private:
  Mapping(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module, const trace::Header& header,
          eval::ConstantValues constants, const eval::EvalOptions& options);
  bool CheckModule(tla::Diagnostics& diagnostics);
  void ReadHidden(tla::Diagnostics& diagnostics);
  void FindUsedFields();
  // The rule that takes the event in state_; nullptr: none does.
  eval::Result<const Rule*> FindRule();
  eval::Status Say(const RuleStep& rule, trace::Claim& claim);
  eval::Result<trace::Value> Evaluate(ExprId expr);

  std::shared_ptr<const Program> spec_;
  std::string claimed_spec_;  // what claims for it name
  std::shared_ptr<const Program> module_;
  std::shared_ptr<MappedStates> states_;
  eval::Evaluator& evaluator_;  // of states_
  ValueReader names_;
  std::shared_ptr<const std::vector<Rule>> rules_;  // what they say of states outlives this object
  std::vector<std::uint64_t> taken_;                // by rule
  tla::Span span_;
  std::uint32_t event_slot_ = 0;
  std::optional<EventValues> events_;
  eval::State state_;  // of the module: the event at hand, and nothing of the spec
  std::vector<std::pair<std::string, std::uint32_t>> hidden_;
};

}  // namespace kelpie::observe
