#include "checker/refine/way.h"

#include <algorithm>

#include "checker/base/chain.h"
#include "checker/refine/replay.h"
#include "checker/refine/verdict.h"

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

WayStep::~WayStep() { base::ReleaseChain(earlier); }

Way StartWay(const eval::State& state, std::uint64_t event_count) {
  auto start = std::make_shared<WayStep>();
  start->index = event_count;
  start->edits = WholeStateEdits(state);
  start->state = state;
  start->snapshot = start.get();
  return start;
}

Way ExtendWay(const Way& way, const eval::State& before, const eval::State& after, WitnessKind kind,
              const std::optional<eval::ClaimedAction>& claim, const EventReference& where,
              resolve::DefinitionId action, std::uint64_t kept_min) {
  auto step = std::make_shared<WayStep>();
  step->kind = kind;
  step->index = where.index;
  step->event = where.id;
  step->file = eval::Intern(where.file);
  step->offset = where.offset;
  step->line = where.line;
  if (claim) step->claim = std::make_shared<const eval::ClaimedAction>(*claim);
  step->edits = DiffStates(before, after);
  step->earlier = way;
  if (!step->earlier) {
    auto initial = std::make_shared<WayStep>();
    initial->edits = WholeStateEdits(before);
    step->earlier = std::move(initial);
  } else if (way->snapshot != nullptr) {
    constexpr std::size_t kEditsPerStep = 16;
    step->action = action;
    step->snapshot = way->snapshot;
    step->distance = way->distance + 1 + step->edits.size() / kEditsPerStep;
    if (kind == WitnessKind::kPlace) step->open_slots = way->open_slots;
    if (kept_min > 0 && step->distance >= kept_min) {
      std::exchange(step->snapshot, step.get())->earlier = nullptr;
      step->state = after;
      step->distance = 0;
    }
  }
  return step;
}

std::vector<WitnessStep> WitnessOf(const Way& end, const eval::State& last, eval::Evaluator& evaluator,
                                   Inversion& inversion) {
  std::vector<WitnessStep> steps;
  if (!end) steps.push_back({.edits = WholeStateEdits(last)});
  std::vector<const WayStep*> way;
  for (const WayStep* step = end.get(); step != nullptr; step = step->earlier.get()) way.push_back(step);
  std::reverse(way.begin(), way.end());
  eval::State state(last.size());
  for (const WayStep* step : way) {
    WitnessStep told{.kind = step->kind, .index = step->index, .event = step->event, .edits = step->edits};
    const eval::State before = state;
    for (const StateEdit& edit : step->edits) ApplyEdit(edit, state);
    const bool is_still =
        step->kind == WitnessKind::kInitial || step->kind == WitnessKind::kObserve || step->kind == WitnessKind::kPlace;
    if (!is_still) {
      ReplayStep(evaluator, inversion, step->claim.get(), before, state, [&](const eval::Successor& successor) {
        eval::ActionInstance action = successor.action();
        if (action.definition.is_valid()) told.action = evaluator.program().spec->definition(action.definition).name;
        told.arguments = std::move(action.arguments);
        return false;
      });
    }
    steps.push_back(std::move(told));
  }
  return steps;
}

}  // namespace kelpie::refine
