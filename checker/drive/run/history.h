// The calls of a run's rounds: their requests, and the events for what the adapter reports about them.
//
//   adapter.Send(history.Request(calls, wait_ms));
//   for (const HistoryEntry& entry : answer.history) history.Add(entry, events, returned);
//
// The `input` of a call event is its request, with the numbers of its round and its client. Operations have distinct
// names in all runs, so that a late return of an earlier run is recognized.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/drive/run/input_source.h"

namespace kelpie::drive {

class History {
 public:
  struct Operation {
    Call call;
    std::uint64_t round = 0;
    bool is_called = false;
  };
  // A call with its answer, as an ordinary request would have it.
  using Returned = std::vector<std::pair<Call, trace::Event>>;

  // `operation_count` belongs to the adapter, and outlives the object.
  History(std::size_t client_count, std::uint64_t& operation_count, bool has_mapping)
      : client_count_(client_count), operation_count_(operation_count), answers_(has_mapping) {}

  void BeginRun();
  // The line of a round. Without calls it asks for the open ones.
  [[nodiscard]] std::string Request(const std::vector<Call>& calls, std::uint64_t wait_ms);
  // A return that reports a refusal, or other steps than its request, also changes the event of its call.
  [[nodiscard]] std::optional<observe::BadInput> Add(const HistoryEntry& entry, std::vector<trace::Event>& events,
                                                     Returned& returned);
  // Without an answer, each call that was requested may have been made.
  void AddUnreportedCalls(std::vector<trace::Event>& events);

  // The operations that have not returned, by their numbers.
  [[nodiscard]] const std::map<std::uint64_t, Operation>& open() const { return open_; }

 private:
  std::size_t client_count_;
  std::uint64_t& operation_count_;
  std::uint64_t earlier_count_ = 0;  // operations of earlier runs
  std::uint64_t round_count_ = 0;
  std::map<std::uint64_t, Operation> open_;
  AnswerReader answers_;
};

}  // namespace kelpie::drive
