// What a search keeps of the trace for explanations and repairs: the last writer of each path, the last few events with
// their frontiers, the rejected event, and a few events after it.
//
//   history.BeginEvent(true);
//   history.NoteStep(before, after, step, where);
//   history.EndEvent(observation, where);
//
// Memory: RecentEvents::kCount frontiers, and what Writers and the BlameWindow hold.
#pragma once

#include <optional>
#include <utility>

#include "checker/observe/observation.h"
#include "checker/refine/explain/blame_window.h"
#include "checker/refine/explain/repairs.h"
#include "checker/refine/explain/writers.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

class History {
 public:
  // The program outlives the object.
  explicit History(const program::Program& program) : program_(program), writers_(program.spec->variables.size()) {}

  // Before the first event.
  void KeepBlameWindow() {
    recent_.Lengthen(BlameWindow::kLength);
    window_.emplace();
  }
  // `is_alone`: the event is one step, taken from a complete frontier. Repairs look no further back than to one that
  // is not.
  void BeginEvent(bool is_alone) {
    refused_.is_alone = is_alone;
    if (!is_alone) recent_.Forget();
  }
  // After BeginEvent, and before the hidden steps. `frontier` has all states.
  void NoteFrontier(const Frontier& frontier) {
    if (window_ && refused_.is_alone) window_->NoteFrontier(frontier, recent_, !has_ended_event_);
  }
  // Keeps the frontier before the present event, and leaves in its place the oldest one, for its memory.
  void KeepFrontier(Frontier& frontier) { frontier.swap(recent_.present().frontier); }
  // Returns what KeepFrontier got last. Requires: the event is not alone, so no repair needs it.
  [[nodiscard]] Frontier TakeKeptFrontier() { return std::exchange(recent_.present().frontier, {}); }
  // Keeps the event's step, and leaves an earlier one in its place.
  void EndEvent(observe::Observation& observation, const EventReference& where);
  void NoteHiddenRule(const observe::Observation& observation) { recent_.present().hidden = observation.hidden; }
  // The present event without its steps, for HiddenSteps::Closure.
  [[nodiscard]] observe::Observation HiddenRule() { return {.hidden = recent_.present().hidden}; }
  void ForgetEvents() { recent_.Forget(); }

  void NoteStep(const eval::State& before, const eval::State& after, const observe::ObservedStep& step,
                const EventReference& where);
  // Notes the hidden steps that led to `first`, and releases the states that all hidden steps of the frontier hold.
  void NoteHiddenSteps(const Candidate& first, const Frontier& frontier, const EventReference& where);

  // Keeps the event for repairs.
  void Reject(const observe::ObservedStep& step, const EventReference& where, bool is_observation);
  // Repairs are ranked by the events after the rejected one.
  [[nodiscard]] bool wants_look_ahead() const;
  void LookAhead(observe::Observation observation, const EventReference& where);
  void StopLookAhead() { refused_.is_closed = true; }

  [[nodiscard]] const RecentEvents& recent() const { return recent_; }
  [[nodiscard]] const std::optional<BlameWindow>& blame_window() const { return window_; }
  [[nodiscard]] const RefusedEvent& refused() const { return refused_; }
  [[nodiscard]] const Writers& writers() const { return writers_; }
  void RestoreWriter(const WrittenPlace& place) { writers_.Put(place); }

 private:
  const program::Program& program_;
  Writers writers_;
  RecentEvents recent_;
  RefusedEvent refused_;
  std::optional<BlameWindow> window_;
  bool has_ended_event_ = false;
};

[[nodiscard]] std::shared_ptr<const Writing> WritingOf(const program::Program& program,
                                                       const observe::ObservedStep& step, const EventReference& where,
                                                       Writers& writers);
// Who wrote what a hidden step changed: the event that it came before, by the hidden action's name.
void NoteHiddenWriting(const Candidate& candidate, const EventReference& where, Writers& writers);

}  // namespace kelpie::refine
