// Repairs: what would have to be otherwise for a refused event to be accepted. Each one is tried, none is guessed.
//
//   Budget budget{.repairs_max = 10'000};
//   for (const Repair& repair : result.repairs) if (repair.helps) Print(repair.text);
//
// docs/violations.md. One thing is changed at the refused event, or at one of the few before it, whose frontiers
// are kept for that: a value that it shows, an argument, two events in turn, an event left out, one step of Next that
// nobody reported, another action. Then the events are walked again, and on over a few behind the refused one: what
// explains those, too, comes first, since most mistakes can be mended in many ways and one of them is what happened.
// `repairs_max` bounds the states that are looked at for all of them, and `explain_work_max` the evaluation.
// A kind of repair is said not to help only where its search was complete.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"
#include "trace/value/event.h"

namespace kelpie::refine {

// As JSON has it: value, argument, swap, without, hidden, other_action.
[[nodiscard]] const char* NameOf(RepairKind kind);

// An event that is one step or an observation, as it was met.
struct MetEvent {
  std::uint64_t index = 0;
  bool is_observation = false;
  observe::ObservedStep step;
  Frontier frontier;  // in front of it, hidden steps taken; empty for those behind the refused one
  trace::EventId id = {};
  std::shared_ptr<const observe::ObservedStep> hidden = {};  // the mapping's HiddenStep before it
  std::string file = {};
  std::uint64_t offset = 0;
  std::uint64_t line = 0;

  [[nodiscard]] EventReference where() const { return {id, index, file, offset, line, "", {}}; }
};

// The last events that were explained. Memory: kCount frontiers.
class RecentEvents {
 public:
  static constexpr std::size_t kCount = 8;

  // Before the first event: keeps the steps of more events than kCount, for blame_window.h. Requires: a power of two.
  void Lengthen(std::size_t count) { mask_ = count - 1; }
  // The one that is being met; a frontier that it needs may be moved there.
  MetEvent& present() { return at(end_); }
  void Keep() {
    ++end_, ++known_;
    if (events_.size() == end_ && end_ <= mask_) events_.emplace_back();
    if (end_ >= kCount) present().frontier.swap(at(end_ - kCount).frontier);
  }
  // An event that is neither one step nor an observation: nothing before it is looked at again.
  void Forget() { known_ = 0; }
  // Those with a frontier, first the oldest.
  [[nodiscard]] std::vector<const MetEvent*> all() const {
    std::vector<const MetEvent*> events;
    for (std::size_t i = end_ - std::min(known_, kCount - 1); i < end_; ++i) events.push_back(&at(i));
    return events;
  }

  // Positions count the kept events. Those from begin() on follow each other, but only the last ones are still there.
  [[nodiscard]] std::size_t begin() const { return end_ - known_; }
  [[nodiscard]] std::size_t end() const { return end_; }
  [[nodiscard]] MetEvent& at(std::size_t position) { return events_[position & mask_]; }
  [[nodiscard]] const MetEvent& at(std::size_t position) const { return events_[position & mask_]; }

 private:
  std::vector<MetEvent> events_ = std::vector<MetEvent>(kCount);
  std::size_t mask_ = kCount - 1;
  std::size_t end_ = 0;
  std::size_t known_ = 0;
};

// The event that nothing explains, and some of those behind it.
struct RefusedEvent {
  static constexpr std::size_t kAheadMax = 8;

  MetEvent event;  // its frontier is the checker's
  std::vector<MetEvent> ahead;
  bool is_alone = false;   // false: it is several steps, and nothing can come in between
  bool is_closed = false;  // nothing behind it is looked at any more
};

}  // namespace kelpie::refine
