#include "checker/refine/footprint/relaxed_step.h"

#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/footprint/access_collector.h"

namespace kelpie::refine {

using eval::Value;
using program::ExpandedAction;

template <typename Use>
void RelaxedStep::WithValues(const Conjunct& conjunct, const Use& use) const {
  const std::vector<program::NameId>& names = conjunct.node->term->free;
  for (std::size_t i = 0; i < names.size(); ++i) terms_.value_of(names[i]) = conjunct.values[i];
  use();
  for (const program::NameId name : names) terms_.value_of(name) = Value::Unset();
}

std::unique_ptr<RelaxedStep> RelaxedStep::Of(TermEvaluator& terms, const observe::Observation& event) {
  const observe::ObservedStep& step = event.steps.front();
  if (event.steps.size() > 1 || event.kind == trace::EventKind::kObserve || !step.action || step.may_stutter ||
      !step.is_disjunct || !step.action->paths->is_direct || observe::BranchesOf(step) != nullptr)
    return nullptr;
  auto relaxed = std::make_unique<RelaxedStep>(terms);
  const ExpandedAction& action = terms.Begin(&*step.action);
  if (action.assigns_twice || !relaxed->Extend(action, relaxed->branches_) || !relaxed->AddAssignments())
    return nullptr;
  relaxed->KeepCoveredGuards(step);
  return relaxed;
}

bool RelaxedStep::Extend(const ExpandedAction& action, std::vector<Branch>& branches) {
  constexpr std::size_t kBranchesMax = 16;
  switch (action.kind) {
    case ExpandedAction::Kind::kOther: return false;
    case ExpandedAction::Kind::kAny: {
      const std::vector<Branch> before = std::exchange(branches, {});
      return std::ranges::all_of(action.children, [&](const ExpandedAction& child) {
        std::vector<Branch> own = before;
        const bool is_relaxed = Extend(child, own);
        branches.insert(branches.end(), own.begin(), own.end());
        return is_relaxed && branches.size() <= kBranchesMax;
      });
    }
    case ExpandedAction::Kind::kAll:
    case ExpandedAction::Kind::kExists:
    case ExpandedAction::Kind::kClaimed: {
      terms_.Bind(action);
      const bool is_relaxed = std::ranges::all_of(
          action.children, [&](const ExpandedAction& child) { return branches.empty() || Extend(child, branches); });
      terms_.Unbind(action);
      return is_relaxed;
    }
    case ExpandedAction::Kind::kGuard:
      if (terms_.IsFalse(action)) branches.clear();
      if (!action.term->reads_state || !terms_.IsBound(*action.term)) return true;
      break;
    case ExpandedAction::Kind::kAssignment:
      if (!terms_.IsBound(action.value()) || action.value().level > resolve::Level::kState) return false;
      break;
    case ExpandedAction::Kind::kUnchanged: break;
  }
  Conjunct conjunct{&action, {}};
  for (const program::NameId name : action.term->free) conjunct.values.push_back(terms_.value_of(name));
  for (Branch& branch : branches) branch.push_back(conjunct);
  return true;
}

bool RelaxedStep::AddAssignments() {
  AccessCollector collector(terms_, footprint_);
  for (Branch& branch : branches_) {
    std::size_t slot_count = 0;
    for (const Conjunct& conjunct : branch) {
      const ExpandedAction& node = *conjunct.node;
      slot_count += node.slots.size();
      if (node.kind == ExpandedAction::Kind::kAssignment)
        WithValues(conjunct, [&] { collector.AddAssignment(node.slots[0], node.value()); });
    }
    if (slot_count != terms_.expander().program().spec->variables.size()) return false;
    std::erase_if(branch, [](const Conjunct& one) { return one.node->kind == ExpandedAction::Kind::kUnchanged; });
  }
  if (branches_.size() > 1) collector.MarkUncertain(0);
  return true;
}

bool RelaxedStep::Commutes(const Access& access) const {
  return access.use == Access::Use::kAdds && access.is_certain &&
         std::ranges::count_if(footprint_.accesses, [&](const Access& other) { return other.Overlaps(access); }) == 1;
}

void RelaxedStep::KeepCoveredGuards(const observe::ObservedStep& step) {
  Footprint reads;
  AccessCollector collector(terms_, reads);
  const auto is_covered = [&](const Access& read) {
    return std::ranges::any_of(footprint_.accesses,
                               [&](const Access& own) { return own.Covers(read) && !Commutes(own); });
  };
  const auto keeps_reads = [&] {
    const bool is_kept = !reads.is_all && std::ranges::all_of(reads.accesses, is_covered);
    if (is_kept) footprint_.Join(reads);
    reads = {};
    return is_kept;
  };
  for (Branch& branch : branches_) {
    std::erase_if(branch, [&](const Conjunct& conjunct) {
      if (conjunct.node->kind != ExpandedAction::Kind::kGuard) return false;
      WithValues(conjunct, [&] { collector.AddReads(*conjunct.node->term); });
      return !keeps_reads();
    });
  }
  for (const bool is_after : {false, true}) {
    for (const observe::Fact& fact : is_after ? step.updates : step.reads) {
      collector.AddFact(fact, is_after);
      if (keeps_reads()) (is_after ? facts_.updates : facts_.reads).push_back(fact);
    }
  }
}

bool RelaxedStep::AddSuccessors(const eval::State& state, Frontier& next) const {
  if (bool is_impossible = false; !observe::ReadsAgree(facts_.reads, state, is_impossible)) return true;
  for (const Branch& branch : branches_) {
    eval::State after = state;
    bool is_enabled = true;
    for (std::size_t i = 0; is_enabled && i < branch.size(); ++i) {
      const ExpandedAction& node = *branch[i].node;
      const bool is_guard = node.kind == ExpandedAction::Kind::kGuard;
      Value value;
      WithValues(branch[i], [&] { value = terms_.In(is_guard ? *node.term : node.value(), state); });
      if (is_guard ? !value.is_bool() : value.is_unset()) return false;
      if (is_guard) {
        is_enabled = value.as_bool() != node.is_negated;
      } else {
        after[node.slots[0]] = std::move(value);
      }
    }
    if (is_enabled && !observe::FirstUpdateMismatch(facts_, state, after)) next.emplace_back().state = std::move(after);
  }
  return true;
}

}  // namespace kelpie::refine
