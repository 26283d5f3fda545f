// The furthest event that any search of one trace has come to, with the reason why it was rejected there.
//
//   furthest.Reach(where.index);                                    // before an event is tried
//   if (furthest.WantsRejection(where.index)) furthest.OfferRejection(stepper, state, observation, where);
//   furthest.Offer(result_of_a_pass);
//   furthest.MoveResult(inconclusive);
//
// The record outlives passes and retries. It also counts the work (eval/work_meter.h) since a search last got further,
// and tells its listener when that is about two seconds. It changes no verdict. Threads: one at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class Stepper;

// The first event that the order of a result does not get past; 0: it names none.
[[nodiscard]] std::uint64_t FirstUnexplained(const CheckResult& result);
// Whether a search has stopped because it met too many states.
[[nodiscard]] bool HasTooManyStates(const CheckResult& result);

class FurthestLine {
 public:
  // `furthest` has the event, and the explanations if there are any. It is null when a search has got past that event.
  // `is_due`: the searches have been stuck there for so long that the user should be told.
  using Listener = std::function<void(const CheckResult* furthest, bool is_due)>;

  // Null: nobody is told anything.
  void Listen(Listener listener);

  // A search has explained all events before this one. The work since the last Tick is not counted, because the thread
  // may have changed; so Reach(0) only restarts the count.
  void Reach(std::uint64_t index) {
    counted_ns_ = eval::WorkMeter::ns();
    if (index <= reached_) return;
    reached_ = index;
    stall_ns_ = 0;
    is_told_ = false;
    if (is_current_) [[unlikely]]
      Outdate();
  }
  // Called between the steps of a search. `where`: the event that it is trying, or null.
  void Tick(const EventReference* where = nullptr) {
    const std::uint64_t now_ns = eval::WorkMeter::ns();
    stall_ns_ += now_ns - std::exchange(counted_ns_, now_ns);
    if (stall_ns_ >= kNoticeAfterNs && !is_told_) [[unlikely]]
      Notify(where);
  }

  // Whether a search that is stuck at this event should call OfferRejection, because the notice is nearly due.
  [[nodiscard]] bool WantsRejection(std::uint64_t index) const {
    return stall_ns_ >= kOfferAfterNs && Position(index, true) > position_ && index != explained_index_;
  }
  // Explains why the state rejects the event, with an evaluator of its own, and offers that.
  void OfferRejection(Stepper& stepper, const eval::State& state, const observe::Observation& event,
                      const EventReference& where);
  // Keeps the end of a search if it is further than the record. Requires: the search explained all earlier events.
  void Offer(const CheckResult& result);
  // Gives an inconclusive result the place and the explanations of the record, if that is further. Returns whether it
  // did.
  bool MoveResult(CheckResult& result) const;

 private:
  static constexpr std::uint64_t kOfferAfterNs = 1'200 * eval::WorkMeter::kMillisecondNs;
  static constexpr std::uint64_t kNoticeAfterNs = 1'600 * eval::WorkMeter::kMillisecondNs;

  using Position = std::pair<std::uint64_t, bool>;  // the event, and whether it is explained

  [[nodiscard]] static Position PositionOf(const CheckResult& result);
  [[gnu::cold]] void Outdate();
  [[gnu::cold]] void Notify(const EventReference* where);

  Listener listener_;
  CheckResult furthest_;  // only the fields about the rejected event
  Position position_;     // of `furthest_`
  std::uint64_t reached_ = 0;
  std::uint64_t explained_index_ = 0;  // of the last OfferRejection
  std::uint64_t counted_ns_ = 0;       // the reading of the meter up to which `stall_ns_` counts
  std::uint64_t stall_ns_ = 0;
  bool is_current_ = false;  // no search has got further since the last offer
  bool is_told_ = false;     // the listener has had the notice about the present record
};

}  // namespace kelpie::refine
