// Some events of a refused trace, told with the values that they have when the others never happened.
//
//   Retelling retelling(judge, refused_case, check, header, events);
//   if (retelling.Begin(why)) ...                              // the events can be told again
//   if (retelling.Tell(is_kept, told)) ...                     // refused for the same reason
//
// An event names what others made: the eleventh version of a session, a request with its time. Without those others it
// could not go, as it is told. So the kept events happen once more, one after the other, each with its own arguments
// where they will do, and else with what stands now where those stood (counterparts.h). An event that cannot happen any
// more goes, too, so that whoever takes out a request takes out all that came of it.
// All this proposes: what comes out is judged by a check of its own.
// Cost of Tell: a step for each event that is kept, a few for those that are told otherwise, and a check of what is
// left. Memory: a state for each event of the whole trace, which share what did not change.
#pragma once

#include <optional>
#include <vector>

#include "checker/minimize/counterparts.h"
#include "checker/driver/refusal.h"
#include "checker/observe/observer.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::minimize {

class Retelling {
 public:
  // All outlive the object. The last event is the refused one.
  Retelling(const driver::EventJudge& judge, const report::CheckCase& refused, const driver::SearchSettings& check,
            const trace::Header& header, const std::vector<trace::Event>& events);

  // False: an init event, a step without an action, several initial states, or a refused event of several steps.
  [[nodiscard]] bool Begin(const driver::Refusal& why);
  // All that the event says to the spec in the whole trace, with the arguments that it was told with.
  [[nodiscard]] trace::Claim WholeClaim(std::size_t i, const trace::Event& told) const;
  // Takes out of `is_kept` what cannot happen, and writes the others into `told`, by their places there. False: what is
  // left is not refused for the same reason; then nothing is changed.
  [[nodiscard]] bool Tell(std::vector<bool>& is_kept, std::vector<trace::Event>& told);

 private:
  struct Said {  // of a step
    observe::ObservedStep step;
    const trace::Claim* claim = nullptr;
    std::vector<eval::Value> names;  // that it is about
  };
  struct Taken {
    eval::State state;
    eval::ClaimedAction action;
    bool is_pinned = false;  // by values that the event shows of whole variables
  };

  // All steps of an event. Nothing: it cannot happen.
  [[nodiscard]] std::optional<eval::State> TakeEvent(std::size_t i, const eval::State& now,
                                                     const Counterparts& counterparts);
  [[nodiscard]] std::optional<Taken> Take(const Said& said, const eval::State& now, const Counterparts& counterparts);
  [[nodiscard]] std::optional<eval::State> Follow(const Said& said, const eval::ClaimedAction& action,
                                                  const eval::State& now, bool is_pinned);
  // First the best guess; the arguments as they were told are not among them.
  [[nodiscard]] std::vector<eval::ClaimedAction> OtherArguments(const Said& said,
                                                                const Counterparts& counterparts) const;
  [[nodiscard]] trace::Arguments Written(const Said& said, const eval::ClaimedAction& action) const;
  // The refused event, in the ways that it may be told.
  struct Ending {
    eval::ClaimedAction action;
    trace::Claim claim;
  };
  [[nodiscard]] std::vector<Ending> Endings(const Counterparts& counterparts) const;
  // Asked before a check of its own is, which takes longer to begin than to walk few events.
  [[nodiscard]] bool MayBeRefused(const eval::ClaimedAction& action, const eval::State& now);
  // What it shows at the places of the reason.
  [[nodiscard]] std::vector<trace::Update> ShownAtReason(const Counterparts& counterparts, bool is_as_told) const;

  const driver::EventJudge& judge_;
  const report::CheckCase& case_;
  const std::vector<trace::Event>& events_;
  refine::Stepper stepper_;
  refine::EventStepper steps_{stepper_};
  observe::Observer observer_;
  driver::Refusal why_;
  std::vector<std::vector<Said>> said_;  // by event; empty: the spec sees no step
  eval::State initial_;
  std::vector<eval::State> states_;  // behind each event of the whole trace
  std::vector<trace::Event> told_;
  std::size_t ending_ = 0;  // that did the last time
};

}  // namespace kelpie::minimize
