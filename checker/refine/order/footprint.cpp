#include "checker/refine/order/footprint.h"

#include <set>
#include <utility>

#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/footprint/access_collector.h"

namespace kelpie::refine {

using program::ExpandedAction;

namespace {

// Adds the accesses of the branches that the claimed arguments leave possible. Returns false if there is none.
bool AddBranches(const ExpandedAction& action, bool has_alternative, TermEvaluator& terms, Footprint& found) {
  AccessCollector collector(terms, found);
  switch (action.kind) {
    case ExpandedAction::Kind::kGuard: collector.AddGuard(action); return !has_alternative || !terms.IsFalse(action);
    case ExpandedAction::Kind::kAssignment: collector.AddAssignment(action.slots[0], action.value()); return true;
    case ExpandedAction::Kind::kOther: collector.AddReads(*action.term); return true;
    case ExpandedAction::Kind::kUnchanged: return true;
    case ExpandedAction::Kind::kAny: {
      if (action.children.size() == 1) return AddBranches(action.children.front(), has_alternative, terms, found);
      const std::size_t first = found.accesses.size();
      std::size_t possible_count = 0;
      for (const ExpandedAction& child : action.children) {
        const std::size_t own = found.accesses.size();
        if (AddBranches(child, has_alternative || action.children.size() > 1, terms, found)) {
          ++possible_count;
        } else {
          found.accesses.resize(own);
        }
      }
      if (possible_count > 1) collector.MarkUncertain(first);
      return possible_count > 0;
    }
    default: break;
  }
  terms.Bind(action);
  collector.AddArguments(action);
  const bool is_possible = std::ranges::all_of(action.children, [&](const ExpandedAction& child) { return AddBranches(child, has_alternative, terms, found); });
  terms.Unbind(action);
  return is_possible;
}

}  // namespace

FootprintFinder::FootprintFinder(const program::Program& program, eval::Evaluator& evaluator, bool starts_in_init)
    : program_(program), is_opaque_(program::HasEffects(program)), terms_(std::make_unique<TermEvaluator>(program, evaluator)) {
  if (starts_in_init) terms_->AssumeReachable();
}

FootprintFinder::~FootprintFinder() = default;

Footprint FootprintFinder::OfStep(const observe::ObservedStep& step, bool has_action) {
  if (const auto* const branches = observe::BranchesOf(step)) return OfBranches(*branches);
  Footprint found{.is_all = is_opaque_};
  AccessCollector collector(*terms_, found);
  if (has_action && !is_opaque_) {
    const ExpandedAction& action = terms_->Begin(step.action ? &*step.action : nullptr);
    AddBranches(action, false, *terms_, found);
    if (step.may_stutter) collector.MarkUncertain(0);
    // A second assignment of a variable is a guard.
    if (action.assigns_twice) found.Join(std::exchange(found, {}));
  }
  for (const observe::Fact& fact : step.reads) collector.AddFact(fact, false);
  for (const observe::Fact& fact : step.updates) collector.AddFact(fact, true);
  for (const std::uint32_t slot : step.closed_slots) found.accesses.push_back({slot});
  if (step.terms) AddReadsOfMapping(step.terms, found);
  return found;
}

Footprint FootprintFinder::OfEvent(const observe::Observation& event) {
  const bool has_action = event.kind != trace::EventKind::kObserve;
  if (event.steps.size() == 1) return OfStep(event.steps.front(), has_action);
  Footprint all;
  for (const observe::ObservedStep& step : event.steps) all.Join(OfStep(step, has_action));
  return all;
}

Footprint FootprintFinder::OfBranches(const std::vector<std::vector<observe::ObservedStep>>& branches) {
  Footprint all;
  all.is_all = program_.carried_count > 0;  // the text of Next does not show who writes a variable of the mapping
  for (const std::vector<observe::ObservedStep>& branch : branches) {
    for (const observe::ObservedStep& step : branch) {
      const Footprint own = OfStep(step, !step.terms->plan().is_observation);
      if (branch.size() == 1) {
        all.Append(own);
      } else {
        all.Join(own);
      }
    }
  }
  AccessCollector(*terms_, all).MarkUncertain(0);
  return all;
}

// A formula about the state after the step depends on the paths that it names, and on what the step itself writes.
void FootprintFinder::AddReadsOfMapping(const std::shared_ptr<const observe::StateTerms>& line, Footprint& found) {
  observe::MappedStates& states = line->states();
  for (const resolve::ExprId formula : line->plan().state_reads) {
    const observe::Uses& uses = states.uses().Of(formula);
    if (!uses.reads_state()) continue;
    if (!mapping_finder_ || &mapping_finder_->program_ != &states.module()) {
      mapping_finder_ = std::make_unique<FootprintFinder>(states.module(), states.evaluator());
      mapping_finder_->terms().set_event_reader([this, &states](resolve::ExprId id) {
        if (!states.uses().Of(id).is_of_event()) return eval::Value::Unset();
        const eval::Result<eval::Value> value = states.evaluator().Evaluate(id, &line_->frame(), &line_->frame());
        return value.ok() && !value.value().is_lazy() ? value.value() : eval::Value::Unset();
      });
    }
    line_ = line;
    Footprint read{.is_all = mapping_finder_->is_opaque_};
    TermEvaluator& terms = mapping_finder_->terms();
    if (!read.is_all) AccessCollector(terms, read, true).AddReads(terms.Expand(formula));
    for (const std::set<std::uint32_t>* slots : {&uses.state, &uses.own, &uses.own_primed}) {
      for (const std::uint32_t slot : *slots) {
        const std::size_t count = found.accesses.size();
        for (const Access& access : read.accesses) {
          if (access.slot == slot) found.accesses.push_back({states.uses().SpecSlot(slot), access.key});
        }
        if (read.is_all || found.accesses.size() == count) found.accesses.push_back({states.uses().SpecSlot(slot)});
      }
    }
  }
}

std::vector<Footprint> FootprintFinder::Judged() {
  std::vector<Footprint> properties;
  for (const program::PredicatePart& part : program::SplitInvariants(program_)) {
    Footprint& found = properties.emplace_back(Footprint{.is_all = is_opaque_});
    if (!is_opaque_) AccessCollector(*terms_, found).AddInvariant(terms_->Expand(part.expr));
  }
  // A property of steps is asked of every step, also of one that leaves alone what another one wrote.
  const std::vector<program::PredicatePart> actions = program::PropertyActions(program_);
  for (std::size_t i = 0; i < actions.size(); ++i) {
    Footprint& found = properties.emplace_back(Footprint{.is_all = is_opaque_});
    if (!is_opaque_) AccessCollector(*terms_, found).AddReads(terms_->Expand(program_.action_properties[i].subscript));
    for (Access& access : found.accesses) access.key.reset();
    for (const std::uint32_t slot : actions[i].slots) found.accesses.push_back({slot});
  }
  return properties;
}

}  // namespace kelpie::refine
