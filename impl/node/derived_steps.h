// Marks the steps of a projected trace that no record reports (docs/reference-system/traces.md lists them).
//
//   DerivedStepMarker marker(sink);                  // for actions that are always derived
//   MarkDerived(steps.Add("WAL!Cleanup"));           // for an action that is recorded elsewhere
//
// The mark is an update of an undeclared variable, which the trace format treats as an annotation.
#pragma once

#include "impl/node/event_sink.h"

namespace kelpie::node {

inline constexpr const char* kDerivedMark = "__derived";

void MarkDerived(trace::Claim& step);

class DerivedStepMarker final : public EventSink {
 public:
  // Requires: the sink outlives the marker.
  explicit DerivedStepMarker(EventSink& sink) : sink_(sink) {}

  void Write(const trace::Event& event) override { Take(trace::Event(event)); }
  void Take(trace::Event&& event) override;

 private:
  EventSink& sink_;
};

}  // namespace kelpie::node
