// Decides the liveness properties at the end of a trace, from the obligations that the candidates carry.
//
//   monitor.NoteEvent(event, where);                      // for each event
//   monitor.Finish(frontier, take_hidden, verdict);       // if all events were explained
//
// A trace is closed when every node's last event is `end`, or when its end is assumed. Its behaviors then stay in their
// last state for ever.
#pragma once

#include <functional>

#include "checker/liveness/owed.h"
#include "checker/refine/frontier.h"
#include "checker/refine/run_end.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::refine {

class LivenessMonitor {
 public:
  // `progress` outlives the object. Null: the model has no liveness property, and the monitor does nothing.
  explicit LivenessMonitor(liveness::Progress* progress, bool assumes_end = false)
      : progress_(progress), assumes_end_(assumes_end) {}

  void ExpectNodes(const trace::Header& header) { end_.Expect(header); }
  void NoteEvent(const trace::Event& event, const EventReference& where) {
    if (progress_ != nullptr) NoteLast(event, where);
  }
  // One candidate that meets all its obligations is enough. `take_hidden` adds to the frontier the states that hidden
  // steps lead to; empty: there are no hidden actions. Returns that candidate if the trace is closed, or null.
  const Candidate* Finish(const Frontier& frontier, const std::function<void(const EventReference&)>& take_hidden,
                          VerdictBuilder& verdict);

 private:
  void NoteLast(const trace::Event& event, const EventReference& where);

  liveness::Progress* progress_;
  bool assumes_end_;
  RunEnd end_;
  EventReference last_;
};

}  // namespace kelpie::refine
