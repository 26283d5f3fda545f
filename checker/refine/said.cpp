// What an event says of a certain state: a mapping may compute it from that state (checker/observe/state_terms.h).
#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/checker.h"
#include "trace/value/printable.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;

std::string ScalarText(const trace::Value& value) {
  using Kind = trace::ValueKind;
  switch (value.kind()) {
    case Kind::kBool: return value.as_bool() ? "TRUE" : "FALSE";
    case Kind::kInt: return std::to_string(value.as_int());
    case Kind::kString: return trace::QuotedString(value.text());
    case Kind::kBigInt:
    case Kind::kModelValue: return value.text();
    default: return "";
  }
}

namespace {

std::string ArgumentText(const trace::Value& value) {
  if (value.kind() == trace::ValueKind::kUnknown) return "?";
  const std::string text = ScalarText(value);
  return text.empty() ? "..." : text;
}

std::string ParameterName(const program::Program& program, const std::string& name, std::size_t index) {
  const program::ActionOperator* const action = program.FindClaimable(name);
  const auto definition = action != nullptr ? std::optional(action->definition) : program.spec->FindDefinition(name);
  if (definition && index < program.spec->definition(*definition).parameters.size())
    return program.spec->definition(*definition).parameters[index].name;
  return "argument " + std::to_string(index + 1);
}

}  // namespace

// What the event claims, as its reference shows it.
void Checker::DescribeClaim(const trace::Event& event, EventReference& where) const {
  where.kind = event.kind;
  for (const trace::Claim& claim : event.claims) {
    if (!claim.spec.empty() && claim.spec != observer_.claimed_spec()) continue;
    where.action = claim.action;
    where.arguments.clear();
    for (const auto& [name, value] : claim.args.named) where.arguments.emplace_back(name, ArgumentText(value));
    for (std::size_t i = 0; i < claim.args.positional.size(); ++i) {
      where.arguments.emplace_back(ParameterName(*program_, claim.action, i), ArgumentText(claim.args.positional[i]));
    }
  }
}

void Checker::NoteUnread(const trace::Event& event, bool is_clock_read, bool is_operation_read) {
  is_unread_present_[kGroup] |= !event.group.empty();
  is_unread_present_[kHybridNs] |= event.hybrid_ns.has_value() && !is_clock_read;
  is_unread_present_[kOperation] |= !event.operation.empty() && !is_operation_read;
  is_unread_present_[kOutcome] |= event.outcome.has_value() && !is_operation_read;
  is_unread_present_[kTrueNs] |= event.true_ns.has_value();
  is_unread_present_[kWallNs] |= event.wall_ns.has_value();
}

const ObservedStep* Checker::SaidIn(const State& before, const ObservedStep& step,
                                    std::optional<ObservedStep>& memory) {
  if (bool is_impossible = false; !observe::ReadsAgree(step.reads, before, is_impossible)) {
    if (is_impossible) impossible_ = observe::FirstReadMismatch(step.reads, before);
    return nullptr;
  }
  if (!step.terms) return &step;
  auto said = step.terms->In(before, step);
  if (!said.ok()) step_error_ = said.error();
  if (!said.ok() || !said.value()) return nullptr;
  memory = std::move(said.value());
  return &*memory;
}

// More than that there was a step: who claims Next itself claims no action.
bool Checker::SaysAnything(const ObservedStep& step) const {
  if (!step.reads.empty() || !step.updates.empty() || !step.closed_slots.empty() || step.terms) return true;
  if (!step.action) return false;
  const auto& parameters = step.action->parameters;
  const bool has_arguments =
      !step.action->bound.empty() ||
      std::any_of(parameters.begin(), parameters.end(), [](const auto& one) { return one.has_value(); });
  if (has_arguments || !step.is_disjunct) return true;
  // The name of all steps together is the model's NEXT, or what stands in [][Next]_v.
  const resolve::DefinitionId claimed = step.action->paths->definition;
  if (program_->model->next) return program_->Effective(*program_->model->next) != claimed;
  const resolve::Expr& next = program_->expr(program_->next);
  return next.kind != resolve::ExprKind::kApply || program_->Effective(next.definition) != claimed;
}

bool Checker::FormulasHold(const ObservedStep& step, const State& before, const State& after) {
  if (!step.formulas) return true;
  const eval::Result<bool> hold = step.formulas->Hold(before, after);
  if (!hold.ok()) step_error_ = hold.error();
  return hold.ok() && hold.value();
}

bool Checker::IsObservedIn(const State& state, const ObservedStep& step) {
  std::optional<ObservedStep> computed;
  const ObservedStep* const said = SaidIn(state, step, computed);
  return said != nullptr && !observe::FirstUpdateMismatch(*said, state, state) && FormulasHold(*said, state, state);
}

}  // namespace kelpie::refine
