// True time and what happens next: a queue of things to do, in one thread.
//
//   World world;
//   world.Schedule(world.now_ms() + 5, [&] { Deliver(); });
//   while (world.RunNext()) {}
//
// Two things due at the same millisecond happen in the order in which they were scheduled.
// Also counts what happened, for the run's limit and its summary, and says which faults happen. The name of a fault
// is what is hit, and for which time ("crash:n1:2"), so that it stays the same fault in a run that went another way.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <queue>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace kelpie::sim {

// What the world did, over a whole run.
struct FaultCounts {
  std::uint64_t requests_lost = 0;
  std::uint64_t replies_lost = 0;
  std::uint64_t late = 0;       // requests that were sent on a very slow way
  std::uint64_t overtaken = 0;  // requests that waited until something they compare had changed
  std::uint64_t reordered = 0;  // messages that overtook an earlier one of their direction
  std::uint64_t pauses = 0;
  std::uint64_t held = 0;  // inputs that waited for the end of a pause
  std::uint64_t crashes = 0;
  std::uint64_t restarts = 0;
  std::uint64_t successors = 0;    // processes that were started beside a paused one
  std::uint64_t store_errors = 0;  // requests that the store answered with an error
  std::uint64_t to_the_dead = 0;  // messages that found no process, or a newer one
  std::uint64_t copied = 0;      // messages that came twice
  std::uint64_t cuts = 0;         // of the network (Partitions)
  std::uint64_t cut_off = 0;      // messages that a cut took
  std::uint64_t waited_for_healing = 0;
  friend bool operator==(const FaultCounts&, const FaultCounts&) = default;
};

class World {
 public:
  using Task = std::function<void()>;

  [[nodiscard]] std::int64_t now_ms() const { return now_ms_; }
  // Requires: at_ms >= now_ms().
  void Schedule(std::int64_t at_ms, Task task);
  // Moves time to the next task and does it. False: nothing is left. O(log tasks).
  bool RunNext();
  // Until so many steps were counted, or nothing is left.
  void RunSteps(std::uint64_t steps);
  // Until so much time is over, or nothing is left.
  void RunFor(std::int64_t ms);

  // A fault was drawn. True: it happens, which is a step; false: it was left out.
  [[nodiscard]] bool Strikes(const std::string& fault);
  // Of the faults that are drawn only these happen. Requires: nothing has run yet.
  void KeepFaults(std::set<std::string> names) { kept_ = std::move(names); }
  // Those that happened, in their order; empty unless it was asked for before the run.
  void ListFaults() { is_listing_ = true; }
  [[nodiscard]] const std::vector<std::string>& fault_list() const { return fault_list_; }

  // A step is one input to one machine, or one fault.
  void CountStep() { ++steps_; }
  [[nodiscard]] std::uint64_t steps() const { return steps_; }
  FaultCounts& faults() { return faults_; }
  [[nodiscard]] const FaultCounts& faults() const { return faults_; }

 private:
  struct Entry {
    std::int64_t at_ms;
    std::uint64_t order;
    Task task;
    // std::priority_queue gives the largest first.
    friend bool operator<(const Entry& a, const Entry& b) {
      return a.at_ms != b.at_ms ? a.at_ms > b.at_ms : a.order > b.order;
    }
  };

  std::int64_t now_ms_ = 0;
  std::uint64_t scheduled_ = 0;
  std::uint64_t steps_ = 0;
  FaultCounts faults_;
  std::optional<std::set<std::string>> kept_;  // none: all happen
  bool is_listing_ = false;
  std::vector<std::string> fault_list_;
  std::priority_queue<Entry> queue_;
};

}  // namespace kelpie::sim
