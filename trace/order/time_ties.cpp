#include "trace/order/time_ties.h"

#include "trace/order/lanes.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::order {

void TimeTies::Note(const file::LocatedEvent& located) {
  const Event& event = located.event;
  has_other_order_ = has_other_order_ || !event.causes.empty() || !event.vclock.empty() || !event.versions.empty();
  has_late_step_ = has_late_step_ || located.is_late;
  const bool is_operation = located.is_sorted_by_time && event.kind == EventKind::kCall;
  // The return of a line with a start repeats its call.
  if (!event.hybrid_ns || (located.is_sorted_by_time && event.kind == EventKind::kReturn)) return;
  if (event.hybrid_ns != time_) {
    if (has_tie_ && instant_count_ > 1) tied_count_ += instant_count_;
    time_ = event.hybrid_ns;
    if (node_ != event.id.node) node_ = event.id.node;
    instant_count_ = 0;
    has_tie_ = false;
    ++time_count_;
  } else if (event.id.node != node_ || (is_operation && node_.empty())) {
    has_tie_ = true;
    if (!first_tie_) first_tie_ = PlaceOf(located);
  }
  if (!is_operation) return;
  ++operation_count_;
  if (located.end_time == time_) ++instant_count_;
}

std::optional<Doubt> TimeTies::Finish() const {
  if (!first_tie_ || has_other_order_) return std::nullopt;
  if (time_count_ == 1 && !has_late_step_ && instant_count_ == operation_count_)
    return Doubt(DoubtKind::kEqualTimes, *first_tie_,
                 "all times are equal, so they order nothing; they were rounded, or the run is shorter than a tick")
        .WithKey("tie");
  const std::uint64_t tied_count = tied_count_ + (has_tie_ && instant_count_ > 1 ? instant_count_ : 0);
  if (2 * tied_count <= operation_count_) return std::nullopt;
  return Doubt(DoubtKind::kEqualTimes, *first_tie_,
               std::to_string(tied_count) + " of " + std::to_string(operation_count_) +
                   " operations start and end at the same time as another one, so the times do not order them")
      .WithKey("tie");
}

}  // namespace kelpie::trace::order
