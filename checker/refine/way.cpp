#include "checker/refine/way.h"

#include <algorithm>

#include "checker/refine/checker.h"
#include "checker/refine/replay.h"

namespace kelpie::refine {

const char* NameOf(WitnessKind kind) {
  switch (kind) {
    case WitnessKind::kInitial: return "initial";
    case WitnessKind::kStep: return "step";
    case WitnessKind::kHidden: return "hidden";
    case WitnessKind::kObserve: return "observe";
    case WitnessKind::kLost: return "lost";
    case WitnessKind::kEffect: return "effect";
    case WitnessKind::kPlace: return "place";
  }
  return "?";
}

namespace {

std::vector<StateEdit> WholeStateEdits(const eval::State& state) {
  std::vector<StateEdit> edits;
  for (std::uint32_t slot = 0; slot < state.size(); ++slot) edits.push_back({EditKind::kSet, slot, {}, state[slot]});
  return edits;
}

}  // namespace

WayStep::~WayStep() {
  Way next = std::move(earlier);
  while (next && next.use_count() == 1) next = std::exchange(next->earlier, nullptr);
}

void Checker::GoOn(const Candidate& from, WitnessKind kind, const std::optional<eval::ClaimedAction>& claim,
                   const EventReference& where, Candidate& to) const {
  if (kind != WitnessKind::kHidden) to.hidden = from.hidden;
  to.pending = from.pending;
  if (from.owed && kind != WitnessKind::kObserve && kind != WitnessKind::kPlace)
    to.owed = progress_->After(from.owed, from.state, to.state, where.index);
  if (!budget_.is_witness_wanted) return;
  auto step = std::make_shared<WayStep>();
  step->kind = kind;
  step->index = where.index;
  step->event = where.id;
  if (claim) step->claim = std::make_shared<const eval::ClaimedAction>(*claim);
  step->edits = DiffStates(from.state, to.state);
  step->earlier = from.way;
  if (!step->earlier) {
    auto initial = std::make_shared<WayStep>();
    initial->edits = WholeStateEdits(from.state);
    step->earlier = std::move(initial);
  }
  to.way = std::move(step);
}

void Checker::NotePlace(const EventReference& where) {
  if (!budget_.is_witness_wanted) return;
  for (Candidate& candidate : frontier_) {
    const Candidate from = candidate;
    GoOn(from, WitnessKind::kPlace, std::nullopt, where, candidate);
  }
}

std::vector<eval::State> Checker::States() const {
  std::vector<eval::State> states;
  for (const Candidate& candidate : frontier_) states.push_back(candidate.state);
  return states;
}

// The actions and their arguments are asked for now, once for each step of the one behavior that is told.
void Checker::TellWitness(const Candidate& end) {
  if (!budget_.is_witness_wanted) return;
  std::vector<WitnessStep>& steps = result_.witness;
  if (!end.way) steps.push_back({.edits = WholeStateEdits(end.state)});
  std::vector<const WayStep*> way;
  for (const WayStep* step = end.way.get(); step != nullptr; step = step->earlier.get()) way.push_back(step);
  std::reverse(way.begin(), way.end());
  eval::State state(end.state.size());
  for (const WayStep* step : way) {
    WitnessStep told{.kind = step->kind, .index = step->index, .event = step->event, .edits = step->edits};
    const eval::State before = state;
    for (const StateEdit& edit : step->edits) ApplyEdit(edit, state);
    const bool is_still =
        step->kind == WitnessKind::kInitial || step->kind == WitnessKind::kObserve || step->kind == WitnessKind::kPlace;
    if (!is_still) {
      ReplayStep(*evaluator_, inversion_, step->claim.get(), before, state, [&](const eval::Successor& successor) {
        eval::ActionInstance action = successor.action();
        if (action.definition.is_valid()) told.action = program_->spec->definition(action.definition).name;
        told.arguments = std::move(action.arguments);
        return false;
      });
    }
    steps.push_back(std::move(told));
  }
}

}  // namespace kelpie::refine
