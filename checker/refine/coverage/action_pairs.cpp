#include "checker/refine/coverage/action_pairs.h"

#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;

ActionPairs::ActionPairs(const program::Program& program, eval::Evaluator& evaluator)
    : program_(program), footprints_(program, evaluator) {}

void ActionPairs::NoteChange(const Value& before, const Value& after, const Written& by, Place& place) {
  place.whole = by;
  if (before.is_set() && after.is_set()) {
    after.ForEachDifference(before, [&](const Value& element, bool) {
      place.parts[element] = by;
      return true;
    });
  } else if (before.is_function() && after.is_function()) {
    eval::ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
      if (was == nullptr || is == nullptr || !eval::Same(*was, *is)) place.parts[key] = by;
      return true;
    });
  }
}

observe::ObservedStep ActionPairs::AnyStepOf(resolve::DefinitionId action) {
  auto paths = paths_.find(action.index);
  if (paths == paths_.end()) paths = paths_.emplace(action.index, program::FindClaimPaths(program_, action)).first;
  observe::ObservedStep step{.action = eval::ClaimedAction{&paths->second}};
  step.action->parameters.resize(program_.spec->definition(action).parameters.size());
  return step;
}

void ActionPairs::Note(resolve::DefinitionId taken, const observe::ObservedStep& step, const eval::State& before,
                       const eval::State& after, History& history) {
  std::vector<Place>& places = history.places;
  places.resize(before.size());
  const std::string& action = program_.spec->definition(taken).name;
  std::set<std::string> first;
  const auto read = [&](const Written& written) {
    if (written.at > 0) first.insert(written.action);
  };
  const Footprint footprint = footprints_.Of(step.action ? step : AnyStepOf(taken));
  for (std::size_t slot = 0; footprint.is_all && slot < places.size(); ++slot) read(places[slot].whole);
  for (const Access& access : footprint.accesses) {
    if (access.is_write && !access.reads_old) continue;
    const Place& place = places[access.slot];
    const auto part = access.key ? place.parts.find(*access.key) : place.parts.end();
    if (part != place.parts.end()) read(part->second);
    if (!access.key) read(place.whole);
  }
  for (const std::string& earlier : first) ++history.seen[{earlier, action}];
  ++history.steps;
  for (std::size_t slot = 0; slot < places.size(); ++slot) {
    if (eval::Same(before[slot], after[slot])) continue;
    NoteChange(before[slot], after[slot], {history.steps, action}, places[slot]);
  }
}

std::set<ActionPairs::Pair> ActionPairs::possible() {
  struct Slots {
    std::set<std::uint32_t> read;
    std::set<std::uint32_t> written;
  };
  std::map<std::string, Slots> by_action;
  for (const auto& action : program_.actions) {
    if (!action.is_leaf) continue;
    const Footprint footprint = footprints_.Of(AnyStepOf(action.definition));
    Slots& slots = by_action[action.name];
    for (std::uint32_t slot = 0; footprint.is_all && slot < program_.spec->variables.size(); ++slot) {
      slots.read.insert(slot);
      slots.written.insert(slot);
    }
    for (const Access& access : footprint.accesses) {
      if (access.is_write) slots.written.insert(access.slot);
      if (!access.is_write || access.reads_old) slots.read.insert(access.slot);
    }
  }
  std::set<Pair> pairs;
  for (const auto& [first, one] : by_action) {
    for (const auto& [second, other] : by_action) {
      for (const std::uint32_t slot : one.written) {
        if (other.read.contains(slot)) pairs.emplace(first, second);
      }
    }
  }
  return pairs;
}

}  // namespace kelpie::refine
