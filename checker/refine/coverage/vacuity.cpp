#include "checker/refine/coverage/vacuity.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/refine/coverage/formula_conditions.h"
#include "trace/value/audit_cap.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

observe::BadInput NothingObservedError(const std::string& spec) {
  return {"nothing-observed", "no variable, action or argument of " + spec + " is ever observed", "",
          "at least one action name or update", ""};
}

void DoubtUnexaminedInvariants(const InvariantPremises& premises, CheckResult& result) {
  constexpr trace::AuditCap kCap{InvariantSet().size(), "invariants", "further ones were not tested for vacuity",
                                 trace::DoubtKind::kAdviceCap};
  const auto raise = [&](const trace::AuditCap& cap) {
    result.AddDoubt(cap.DoubtAt({}).WithCure("divide the invariants among several model files"));
  };
  if (!premises.is_complete) raise(ConditionFinder::kPartsCap);
  const std::vector<resolve::ExprId>& unmet = premises.unmet;
  if (unmet.size() > kCap.max &&
      std::any_of(unmet.begin() + kCap.max, unmet.end(), std::mem_fn(&resolve::ExprId::is_valid)))
    raise(kCap);
}

VacuityTracker::VacuityTracker(Stepper& stepper) : stepper_(stepper), program_(stepper.program()) {
  if (stepper.budget().is_vacuity_wanted) stepper.WatchPremises(~InvariantSet());
  untested_ = stepper.watched_premises();
}

void VacuityTracker::NoteFields(const trace::Event& event, bool is_operation_read) {
  has_observed_ |= event.has_input();  // even without a step, the system has answered
  is_unread_present_[kGroup] |= !event.group.empty();
  // The claims of a call or return say what it means, to this specification or to another one.
  const bool is_call_or_return = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  is_operation_read |= is_call_or_return && !event.claims.empty();
  is_unread_present_[kOperation] |= !event.operation.empty() && !is_operation_read;
  is_unread_present_[kOutcome] |= event.outcome.has_value() && !is_operation_read;
}

// More than that there was a step: who claims Next itself claims no action.
bool VacuityTracker::SaysAnything(const observe::ObservedStep& step) const {
  if (!step.reads.empty() || !step.updates.empty() || !step.closed_slots.empty() || step.terms) return true;
  if (!step.action) return false;
  const auto& parameters = step.action->parameters;
  const bool has_arguments =
      !step.action->bound.empty() ||
      std::any_of(parameters.begin(), parameters.end(), [](const auto& one) { return one.has_value(); });
  if (has_arguments || !step.is_disjunct) return true;
  // The name of all steps together is the model's NEXT, or what stands in [][Next]_v.
  const resolve::DefinitionId claimed = step.action->paths->definition;
  if (program_.model->next) return program_.Effective(*program_.model->next) != claimed;
  const resolve::Expr& next = program_.expr(program_.next);
  return next.kind != resolve::ExprKind::kApply || program_.Effective(next.definition) != claimed;
}

void VacuityTracker::NoteCompared(const observe::ObservedStep& step) {
  const auto note_slot = [&](std::uint32_t slot) {
    if (std::exchange(is_slot_noted_[slot], 1) == 0) basis_.variables.insert(program_.spec->variables[slot].name);
  };
  for (const std::vector<observe::Fact>* const facts : {&step.reads, &step.updates}) {
    for (const observe::Fact& fact : *facts) {
      if (!fact.pattern.is_unknown() || fact.op != trace::UpdateOp::kSet) note_slot(fact.path.slot);
    }
  }
  std::ranges::for_each(step.closed_slots, note_slot);
  if (!step.action) return;
  const resolve::DefinitionId action = step.action->paths->definition;
  NotedArguments& noted = noted_arguments_[action.index];
  noted.parameters.resize(step.action->parameters.size());
  for (std::size_t i = 0; i < noted.parameters.size(); ++i) {
    if (step.action->parameters[i] && std::exchange(noted.parameters[i], 1) == 0)
      basis_.arguments[step.action_name].insert(program_.spec->definition(action).parameters[i].name);
  }
  for (const auto& [name, value] : step.action->bound) {
    if (std::ranges::find(noted.bound, name) == noted.bound.end())
      basis_.arguments[step.action_name].insert(noted.bound.emplace_back(name));
  }
}

void VacuityTracker::NoteEnd(const Candidate* end) {
  if (end == nullptr) return;
  has_seen_state_ = true;
  NoteTested(stepper_.TestedBy(*end));
}

void VacuityTracker::NoteBroken(const std::string& name) {
  for (const std::size_t i : PositionsOf(untested_)) untested_[i] = invariants_[i].listed_name != name;
}

void VacuityTracker::Report(CheckResult& report) const {
  // A timestamp claims nothing, so it is never unread. The timestamps keep their positions for older checkpoints.
  static constexpr const char* kNames[kUnreadCount] = {"group", nullptr, "operation", "outcome", nullptr, nullptr};
  report.basis = basis_;
  for (std::size_t field = 0; field < kUnreadCount; ++field) {
    if (!is_unread_present_[field] || kNames[field] == nullptr) continue;
    const std::string name = kNames[field];
    report.AddDoubt(
        {trace::DoubtKind::kUnreadEventField, {}, "the field `" + name + "` of an event was not read", name});
  }
  for (const auto& [action, count] : report.coverage) {
    if (count == 0) report.vacuity.never_taken.push_back(action);
  }
  if (report.event_count == 0 || !has_seen_state_) return;
  for (const std::size_t i : PositionsOf(untested_)) report.vacuity.trivial_invariants.push_back(invariants_[i].name);
  if (stepper_.budget().is_vacuity_wanted && stepper_.antecedents() != nullptr)
    DoubtUnexaminedInvariants(stepper_.antecedents()->premises(), report);
}

void VacuityTracker::Save(Checkpoint& checkpoint) const {
  checkpoint.has_observed = has_observed_;
  checkpoint.basis = basis_;
  checkpoint.are_unread_present.assign(is_unread_present_.begin(), is_unread_present_.end());
  checkpoint.are_antecedents_met.assign(invariants_.size(), true);
  for (const std::size_t i : PositionsOf(untested_)) checkpoint.are_antecedents_met[i] = false;
}

void VacuityTracker::Restore(const Checkpoint& checkpoint) {
  has_observed_ = checkpoint.has_observed;
  basis_ = checkpoint.basis;
  const std::vector<bool>& are_present = checkpoint.are_unread_present;
  std::copy_n(are_present.begin(), std::min(are_present.size(), is_unread_present_.size()), is_unread_present_.begin());
  const std::vector<bool>& are_met = checkpoint.are_antecedents_met;
  // The start of a replay has no entries. An older checkpoint has none for conjuncts, which its events may have tested.
  if (are_met.empty()) return;
  for (const std::size_t i : PositionsOf(untested_)) untested_[i] = i < are_met.size() && !are_met[i];
}

}  // namespace kelpie::refine
