#include "checker/driver/stuck/found_path.h"

#include <algorithm>

#include "checker/driver/stuck/value_changes.h"
#include "checker/eval/running.h"
#include "checker/explore/action_of_step.h"
#include "checker/explore/store/state_store.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/blame.h"
#include "checker/value/value_order.h"

namespace kelpie::driver {

FoundPath::FoundPath(const explore::StateStore& store, std::uint32_t last) : store_(&store) {
  for (std::uint32_t i = last; i != explore::kNoParent; i = store.parent(i)) indices_.push_back(i);
  std::ranges::reverse(indices_);
  count_ = indices_.size();
}

eval::State FoundPath::Borrowed(std::size_t index) const {
  return store_ != nullptr ? store_->state(indices_[index]) : (*trace_)[index].state;
}

eval::State FoundPath::StateAt(std::size_t index) const {
  eval::State state = Borrowed(index);
  if (store_ == nullptr || !store_->is_shared()) return state;
  for (eval::Value& value : state) value = value.Copied();
  return state;
}

namespace {

refine::EventReference EventAt(std::optional<std::int64_t> position) {
  refine::EventReference event;
  event.index = event.line = event.id.seq = static_cast<std::uint64_t>(std::max<std::int64_t>(position.value_or(1), 1));
  return event;
}

}  // namespace

refine::EventReference StepNamer::Name(const FoundPath& path, std::size_t index) {
  const eval::State before = path.StateAt(index - 1);
  const eval::State after = path.StateAt(index);
  const std::optional<std::int64_t> position = log_.Of(before, index);
  refine::EventReference event = EventAt(position);
  event.is_hidden_step = log_.Of(after, index + 1) == position;
  evaluator_.options().running->LookAt(index);
  // An error leaves the step without a name.
  (void)evaluator_.Successors(before, ranking_.Request(), [&](const eval::Successor& successor) {
    if (!eval::SameState(successor.state, after)) return true;
    const eval::ActionInstance action = successor.action();
    if (action.definition.is_valid()) event.action = evaluator_.program().spec->definition(action.definition).name;
    for (const auto& [name, value] : action.arguments) event.arguments.emplace_back(name, refine::AbridgedText(value));
    return false;
  });
  if (event.is_hidden_step && !event.action.empty()) event.action.insert(0, "hidden ");
  return event;
}

std::vector<report::Stuck::Step> StepNamer::LastSteps(const FoundPath& path) {
  constexpr std::size_t kStepsMax = 3;
  constexpr std::size_t kChangesMax = 6;
  std::vector<report::Stuck::Step> steps;
  for (std::size_t i = path.size() - std::min(path.size() - 1, kStepsMax); i < path.size(); ++i) {
    report::Stuck::Step& step = steps.emplace_back();
    step.event = Name(path, i);
    const eval::State before = path.StateAt(i - 1);
    const eval::State after = path.StateAt(i);
    for (std::uint32_t slot = 0; slot < before.size(); ++slot) {
      if (before[slot].is_int() && std::ranges::count(log_.access().slots, slot) > 0) continue;
      for (const ValueChange& change : ChangesBetween(before[slot], after[slot])) {
        if (step.changes.size() == kChangesMax) {
          ++step.unlisted_count;
          continue;
        }
        step.changes.push_back({observe::PathText(evaluator_.program(), {slot, change.path}), change.before,
                                change.after, change.is_element});
      }
    }
  }
  return steps;
}

void StepNamer::AddWriters(const FoundPath& path, refine::Explanation& explanation) {
  // The second action of a composition sees one more state.
  const bool is_between =
      explanation.name.empty() && !eval::SameState(explanation.before, path.Borrowed(path.size() - 1));
  const auto state = [&](std::size_t index) { return index < path.size() ? path.Borrowed(index) : explanation.before; };
  const auto step = [&](std::size_t index) {
    if (index < path.size()) {
      refine::EventReference event = Name(path, index);
      evaluator_.options().running->LookAt(path.size());  // the formulas stay those of the rejected line
      return event;
    }
    refine::EventReference event = EventAt(log_.Of(path.Last(), path.size()));
    event.part = 1;
    event.part_count = 2;
    return event;
  };
  refine::GivenPath given{path.size() + (is_between ? 1 : 0), state, step};
  given.own_state = [&](std::size_t index) { return index < path.size() ? path.StateAt(index) : explanation.before; };
  given.rejected = EventAt(log_.Of(path.Last(), path.size()));
  given.cursor_slots.assign(log_.access().slots.begin(), log_.access().slots.end());
  evaluator_.options().running->LookAt(path.size());
  refine::AddWritersAlong(evaluator_.program(), given, explanation);
  // Each line sets the cursor.
  const std::string cursor = log_.variable_name();
  std::erase_if(explanation.written_by, [&](const refine::Writer& writer) { return writer.location == cursor; });
}

std::vector<explore::TraceState> StepNamer::WholeBehavior(const FoundPath& path) {
  std::vector<explore::TraceState> trace(path.size());
  for (std::size_t i = 0; i < path.size(); ++i) {
    trace[i].state = path.StateAt(i);
    evaluator_.options().running->LookAt(i);
    if (i > 0) trace[i].action = explore::ActionOfStep(evaluator_, trace[i - 1].state, trace[i].state);
  }
  return trace;
}

}  // namespace kelpie::driver
