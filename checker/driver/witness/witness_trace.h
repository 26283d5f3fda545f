// The events that a witness has to explain, each of them once and in an order that their causes allow.
//
//   auto trace = WitnessTrace::Read(events);                       // null: `events` has an error
//   if (auto unknown = trace->Use(program)) ...                    // it cannot be judged
//   if (auto refusal = trace->Take(id, Role::kStep, before, after, claim)) ...
//   if (auto refusal = trace->Finish()) ...
//
// What an event shows is compared with the states here; whether the states are a step is recheck's to say.
// Memory: O(trace).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/witness/witness_mapping.h"
#include "checker/observe/observer.h"
#include "checker/recheck/recheck.h"
#include "trace/file/read_warning.h"
#include "trace/value/event.h"

namespace kelpie::driver {

class WitnessTrace {
 public:
  enum class Role : std::uint8_t { kStep, kObserve, kPlace, kEffect, kLost };  // what a line says an event is
  [[nodiscard]] static std::optional<Role> RoleOf(const std::string& kind);
  // Null if `events` has an error.
  [[nodiscard]] static std::unique_ptr<WitnessTrace> Read(EventStream& events);
  [[nodiscard]] const trace::Header& header() const { return header_; }
  [[nodiscard]] const trace::file::ReadWarnings& warnings() const { return warnings_; }
  void ShiftLineTimes(std::int64_t ns) {
    for (auto& [id, entry] : events_) {
      if (entry.event.wall_ns) *entry.event.wall_ns += ns;
    }
  }
  // Requires, before what follows: a program loaded with the header's constants.
  void Use(std::shared_ptr<const program::Program> program);
  // After Use. Translates all events, and returns an error or nothing. `mapping` outlives the object.
  [[nodiscard]] std::optional<std::string> UseMapping(WitnessMapping& mapping);

  // Events of kind init agree with the first state.
  [[nodiscard]] std::optional<std::string> Begin(const eval::State& state);
  // The event agrees with the states around its step; of one with several steps, the next. `claim`: what it says it
  // was.
  [[nodiscard]] std::optional<std::string> Take(const trace::EventId& id, Role role, const eval::State& before,
                                                const eval::State& after, recheck::ClaimedStep& claim);
  [[nodiscard]] std::optional<std::string> TakeHidden(const eval::State& before, const eval::State& after);
  // Nothing was left out.
  [[nodiscard]] std::optional<std::string> Finish();

 private:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq
  // Another event of the same step.
  struct Joined {
    const trace::Event* event = nullptr;
    bool could_be_last = false;  // none of them comes behind it
  };
  struct Entry {
    trace::Event event;
    refine::EventReference where = {};
    std::size_t taken = 0;  // steps of it
    std::vector<Joined> joined = {};
    std::shared_ptr<WitnessMapping::Line> mapped = {};  // a call and its return share that of their operation

    [[nodiscard]] bool is_mapped() const { return mapped && mapped->branches; }
  };
  // Between call and return; once.
  struct Operation {
    const trace::Event* call = nullptr;
    const trace::Event* result = nullptr;  // null: nobody knows what came of it
    bool is_effective = false;
    bool is_over = false;
  };
  void AddUnrecorded();
  std::optional<std::string> KeepOrder(const trace::Event& event);
  // What the event knows of cannot come any more.
  void Hear(const trace::Event& event);
  // witness_groups.cpp. The members of each group, by their numbers in `order_`.
  void LinkGroups(const std::map<std::string, std::vector<std::uint32_t>>& groups);
  std::optional<std::string> KeepOrderOfGroup(const Entry& step);
  std::optional<std::string> TakePlace(const Entry& entry);
  std::optional<std::string> TranslateOperation(Entry& call, Entry* result);
  // What the mapping needs of each line of the witness; `entry` is the event that the line names.
  std::optional<std::string> FollowMapping(Entry& entry, Role role, const eval::State& before, const eval::State& after);
  std::optional<std::string> JudgeEffect(const trace::Event& event, const eval::State& before, const eval::State& after,
                                         recheck::ClaimedStep& claim);
  std::optional<std::string> TakeLost(const trace::Event& event);
  std::optional<std::string> Agree(const trace::Event& event, const observe::ObservedStep& step,
                                   const eval::State& before, const eval::State& after, recheck::ClaimedStep& claim);
  // What it says as the step that a call and its return stand for; nothing: this spec does not see it.
  std::optional<observe::ObservedStep> SaidBy(const trace::Event& event);

  std::shared_ptr<const program::Program> program_;
  trace::Header header_;
  trace::file::ReadWarnings warnings_;
  std::map<trace::EventId, Entry> events_;
  std::vector<trace::EventId> order_;  // canonical
  bool is_total_ = false;              // the trace allows no other order
  std::optional<std::int64_t> clock_error_ns_;  // set if hybrid times order the events
  std::int64_t latest_ns_ = INT64_MIN;          // of the events that were taken
  std::uint64_t last_index_ = 0;       // of the last event that was taken
  WitnessMapping* mapping_ = nullptr;
  std::optional<observe::Observer> observer_;
  std::multimap<std::string, const Entry*> returns_;  // by operation, in the order of the events
  std::map<std::string, Operation> operations_;
  std::map<std::string, std::uint64_t> lost_;      // by node: steps that may still be in the place of its last event
  std::map<std::string, Position> last_;           // by node: taken
  std::map<std::string, Position> heard_;          // by node: what somebody knew of already
  std::map<std::string, std::uint64_t> versions_;  // by object
};

}  // namespace kelpie::driver
