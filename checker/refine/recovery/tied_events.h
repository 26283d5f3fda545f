// Neighboring events whose time stamps leave their order open, and the search for that order.
//
//   if (ties.EndsBefore(event)) ... for (auto& move : ties.Order(steps, frontier, 0).moves) ...
//   ties.Add(event, observation, where);
//
// The search is breadth first over cuts, and each cut has the states of all its orders.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/event_stepper.h"
#include "trace/order/precedence.h"

namespace kelpie::refine {

class TiedEvents {
 public:
  static constexpr std::size_t kEventsMax = 256;
  static constexpr std::size_t kCutsMax = 256;  // of one size
  using Set = std::bitset<kEventsMax>;
  struct Event {
    observe::Observation observation;
    EventReference where;
    Set earlier;
  };
  struct Move {
    Frontier before;  // empty: the states that the last move has led to
    Event* event = nullptr;
  };
  struct Plan {
    std::vector<Move> moves;
    Frontier after = {};      // as Move::before
    bool is_complete = true;  // no order was left out
  };

  explicit TiedEvents(std::int64_t clock_error_ns) : clock_error_ns_(clock_error_ns), precedence_(clock_error_ns) {}

  // Whether the events so far have to be taken before this one is added.
  [[nodiscard]] bool EndsBefore(const trace::Event& event);
  // All events in canonical order, also those that the specification does not see.
  void Add(const trace::Event& event, observe::Observation observation, const EventReference& where);
  [[nodiscard]] bool empty() const { return taken_.count() == events_.size(); }
  // Takes all events, or as many as some order explains and then a rejected one; if possible that with the index
  // `suspect`. The plan is valid until the next Add. Requires: !empty().
  [[nodiscard]] Plan Order(EventStepper& steps, const Frontier& frontier, std::uint64_t suspect);

 private:
  [[nodiscard]] bool IsNext(std::size_t event, const Set& cut) const {
    return !cut[event] && (events_[event].earlier & ~cut).none();
  }
  [[nodiscard]] bool IsLater(const trace::Event& event) const;

  std::int64_t clock_error_ns_;
  trace::order::Precedence precedence_;
  std::vector<Set> pasts_;  // by the numbers of `precedence_`
  std::vector<Event> events_;
  Set taken_;
  std::optional<std::int64_t> end_ns_;
  bool is_split_ = false;  // the events may be concurrent with others
};

}  // namespace kelpie::refine
