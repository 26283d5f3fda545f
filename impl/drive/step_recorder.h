// Collects the steps of one specification that the system takes during one input.
//
//   StepRecorder steps("KelpieWAL");
//   node::LogEmitter emitter(view, steps);
//   std::vector<trace::Claim> taken = steps.TakeSteps();
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "impl/node/event_sink.h"

namespace kelpie::drive {

class StepRecorder final : public node::EventSink {
 public:
  explicit StepRecorder(std::string spec) : spec_(std::move(spec)) {}

  void Write(const trace::Event& event) override {
    for (const trace::Claim& claim : event.claims) {
      if (claim.spec == spec_) steps_.emplace_back(claim).spec.clear();
    }
  }

  [[nodiscard]] bool Has(const std::string& action) const {
    return std::ranges::any_of(steps_, [&](const trace::Claim& step) { return step.action == action; });
  }
  [[nodiscard]] std::vector<trace::Claim> TakeSteps() { return std::exchange(steps_, {}); }

 private:
  std::string spec_;
  std::vector<trace::Claim> steps_;
};

}  // namespace kelpie::drive
