#include "checker/refine/explain/history.h"

#include <utility>
#include <vector>

#include "checker/observe/state_terms.h"
#include "trace/value/refill.h"

namespace kelpie::refine {

std::shared_ptr<const Writing> WritingOf(const program::Program& program, const observe::ObservedStep& step,
                                         const EventReference& where, Writers& writers) {
  std::shared_ptr<Writing> writing = writers.Write(where, step.action_name);
  if (!step.action) return writing;
  const auto& parameters = program.spec->definition(step.action->paths->definition).parameters;
  writing->arguments.reserve(parameters.size() + step.action->bound.size());
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    const std::optional<eval::Value>& value = step.action->parameters[i];
    if (value) writing->arguments.emplace_back(writers.SymbolOf(parameters[i].name), *value);
  }
  for (const auto& [name, value] : step.action->bound) writing->arguments.emplace_back(writers.SymbolOf(name), value);
  return writing;
}

void NoteHiddenWriting(const Candidate& candidate, const EventReference& where, Writers& writers) {
  std::vector<const HiddenStep*> steps;  // the last one first
  for (const HiddenStep* step = candidate.hidden.get(); step != nullptr && !step->from.empty();
       step = step->earlier.get())
    steps.push_back(step);
  for (std::size_t i = steps.size(); i-- > 0;) {
    std::shared_ptr<Writing> writing = writers.Write(where, "hidden " + steps[i]->action);
    writing->is_hidden_step = true;
    for (const auto& [name, value] : steps[i]->arguments)
      writing->arguments.emplace_back(writers.SymbolOf(name), value);
    writers.Note(steps[i]->from, i > 0 ? steps[i - 1]->from : candidate.state, writing);
  }
}

namespace {

void NotePlace(const EventReference& where, MetEvent& met) {
  trace::RefillText(met.file, where.file);
  met.offset = where.offset;
  met.line = where.line;
}

}  // namespace

void History::EndEvent(observe::Observation& observation, const EventReference& where) {
  has_ended_event_ = true;
  if (!refused_.is_alone) return;
  if (window_) window_->NoteEvent(where, recent_);
  MetEvent& met = recent_.present();
  met.index = where.index;
  trace::RefillText(met.id.node, where.id.node);
  met.id.incarnation = where.id.incarnation;
  met.id.seq = where.id.seq;
  NotePlace(where, met);
  met.is_observation = observation.kind == trace::EventKind::kObserve;
  swap(met.step, observation.steps.front());
  recent_.Keep();
}

void History::NoteStep(const eval::State& before, const eval::State& after, const observe::ObservedStep& step,
                       const EventReference& where) {
  writers_.Note(before, after, WritingOf(program_, step, where, writers_));
}

void History::NoteHiddenSteps(const Candidate& first, const Frontier& frontier, const EventReference& where) {
  NoteHiddenWriting(first, where, writers_);
  for (const Candidate& candidate : frontier) {
    for (const HiddenStep* step = candidate.hidden.get(); step != nullptr && !step->from.empty();
         step = step->earlier.get())
      step->from = eval::State();
  }
}

void History::Reject(const observe::ObservedStep& step, const EventReference& where, bool is_observation) {
  refused_.event = MetEvent{where.index, is_observation, step, {}, where.id, recent_.present().hidden};
  NotePlace(where, refused_.event);
}

bool History::wants_look_ahead() const {
  const bool is_any_refused = refused_.event.index != 0 && refused_.is_alone;
  return is_any_refused && !refused_.is_closed && refused_.ahead.size() < RefusedEvent::kAheadMax;
}

// What is more than one step, or none, ends the view.
void History::LookAhead(observe::Observation observation, const EventReference& where) {
  if (!wants_look_ahead() || !observation.is_seen) return;
  const bool is_observation = observation.kind == trace::EventKind::kObserve;
  const bool is_step = observation.kind == trace::EventKind::kStep && observation.steps.front().is_disjunct;
  refused_.is_closed = observation.steps.size() != 1 || (!is_step && !is_observation) ||
                       observe::BranchesOf(observation.steps.front()) != nullptr;
  if (refused_.is_closed) return;
  refused_.ahead.push_back({where.index, is_observation, std::move(observation.steps.front()), {}, where.id, observation.hidden});
  NotePlace(where, refused_.ahead.back());
}

}  // namespace kelpie::refine
