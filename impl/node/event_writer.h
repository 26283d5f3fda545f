// Events of a simulated run, in the one order that its world gives them.
//
//   EventWriter writer("KelpieWAL", time, sink);
//   Claim claim = writer.MakeClaim("SyncLog", {});
//   AddUpdate(claim, Place("synced"), Value::Int(3));
//   writer.Step({"n1", 1}, std::move(claim));
//
// docs/instrumenting.md, R7: a simulated run is ordered by the object `world`; every event carries its next version.
// What takes effect at one place and is told by another that hears of it later, or never, has a place kept in the
// order; events behind it wait until it is told or given up. Memory: O(processes that ever wrote, events that wait).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "impl/node/event_sink.h"

namespace kelpie::node {

// What the world shows its witness.
class TrueTime {
 public:
  virtual ~TrueTime() = default;
  [[nodiscard]] virtual std::int64_t TrueMs() const = 0;
};

using Tag = std::pair<std::string, std::uint64_t>;  // who writes: node and incarnation
inline const Tag kStoreTag = {"store", 1};
inline const Tag kWorldTag = {"world", 1};

[[nodiscard]] inline trace::Value Count(std::uint64_t count) {
  return trace::Value::Int(static_cast<std::int64_t>(count));
}
[[nodiscard]] trace::Location Place(std::string variable, std::vector<trace::Value> path = {});
void AddUpdate(trace::Claim& claim, trace::Location location, trace::Value value,
               trace::UpdateOp op = trace::UpdateOp::kSet);

class EventWriter {
 public:
  // Requires: time and sink outlive the writer.
  EventWriter(std::string spec, const TrueTime& time, EventSink& sink)
      : spec_(std::move(spec)), time_(time), sink_(sink) {}

  [[nodiscard]] trace::Claim MakeClaim(const char* action,
                                       std::vector<std::pair<std::string, trace::Value>> args) const;
  void Step(const Tag& tag, trace::Claim claim);
  // One event that is a step of several specifications.
  void Step(const Tag& tag, std::vector<trace::Claim> claims);
  // No step: what is shown is how it is.
  void Observe(const Tag& tag, trace::Claim claim);
  // An event of any kind. It gets its id, its place in the order and its time here.
  void Write(const Tag& tag, trace::Event event);
  // A later process of the node has written an event. A trace orders the processes of a node one after the other, and
  // the specifications have one process per node, so this one can write no more events.
  [[nodiscard]] bool IsReplaced(const Tag& tag) const;
  [[nodiscard]] std::uint64_t events() const { return world_version_; }

  using PlaceId = std::uint64_t;
  [[nodiscard]] PlaceId KeepPlace();
  // False: the place was given up.
  bool StepAt(PlaceId place, const Tag& tag, trace::Claim claim);
  void GiveUp(PlaceId place);
  // The end of a run: what was not told by now never is.
  void GiveUpAll();

 private:
  struct Waiting {
    Tag tag;
    std::int64_t true_ns = 0;
    std::optional<trace::Event> event;  // none: nothing was told, or not yet
    bool is_kept = false;
  };
  void WriteNow(const Tag& tag, trace::Event event);
  void WriteWaiting();
  [[nodiscard]] Waiting* KeptAt(PlaceId place);

  std::string spec_;
  const TrueTime& time_;
  EventSink& sink_;
  std::uint64_t world_version_ = 0;
  std::map<Tag, std::uint64_t> sequence_;
  std::deque<Waiting> waiting_;  // the first is a place that is kept
  PlaceId first_waiting_ = 0;
};

}  // namespace kelpie::node
