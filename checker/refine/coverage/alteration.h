// One wrong value that --sensitivity has tried, with all that is needed to try it again in other orders of the events.
//
//   budget.alterations->applied = &one;        // the search over orders now reads the trace with that value
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct Alteration {
  enum class Answer : std::uint8_t {
    kAccepted,
    kRejected,
    kUndecided,
    kUnfollowed,  // its own event is accepted, and too many hidden steps follow; it counts as undecided
  };

  std::string place;
  std::uint64_t event = 0;              // EventReference::index
  std::optional<std::size_t> position;  // of the step in its event; absent: a mapping has read the altered line
  // Absent: no rule takes the altered line. Of a step with a position, only the values outlive the check.
  std::optional<observe::ObservedStep> step;
  Answer answer = Answer::kAccepted;
  bool is_late = false;  // only a later event is rejected

  // Whether only a check of the whole altered trace gives the answer for all orders and hidden steps.
  [[nodiscard]] bool needs_check() const { return answer == Answer::kRejected || answer == Answer::kUnfollowed; }
  // `observation`: of the event.
  void ApplyTo(observe::Observation& observation) const;
};

// What the searches of one trace share.
struct Alterations {
  std::vector<Alteration> tried;        // by the search that has finished last
  const Alteration* applied = nullptr;  // null: the trace is read as it is
};

// By place.
[[nodiscard]] std::vector<SensitivityCount> CountAlterations(std::span<const Alteration> alterations);

}  // namespace kelpie::refine
