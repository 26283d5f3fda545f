// Records what the clients of a test do and see. README.md has the rules that a workload must keep.
//
//   ClientRecorder recorder({clock, window}, [&](wire::RecordBody body) { wire::AppendRecord({NowNs(), body}, bytes);
//   }); const std::uint64_t request = recorder.Send(call); recorder.Return(request, client.Call(call, deadline_ms));
//
// Threads: one at a time, so clients on several threads share a lock.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "impl/actors/samples.h"
#include "impl/service/reply.h"
#include "impl/wire/record.h"

namespace kelpie::service {

// Returns the read-only call of a sample actor.
[[nodiscard]] inline machines::ClientCall ReadOf(const std::string& actor, const std::string& client = "") {
  return {actor, client, 0, actors::ReadMessageOf(actors::TypeNameOf(actor))};
}

class ClientRecorder {
 public:
  using Sink = std::function<void(wire::RecordBody body)>;

  // What an actor's rows show.
  struct OpenWork {
    bool is_moving = false;
    bool awaits_tool = false;
  };

  ClientRecorder(wire::ClientStart start, Sink sink) : sink_(std::move(sink)) { sink_(std::move(start)); }

  // Returns the number of the request. One that never gets an outcome counts as unknown.
  [[nodiscard]] std::uint64_t Send(const machines::ClientCall& call) {
    sink_(Fact{.kind = Kind::kSend, .number = ++request_count_, .call = call});
    return request_count_;
  }
  void Return(std::uint64_t request, const Reply& reply) {
    sink_(Fact{.kind = Kind::kReturn, .number = request, .outcome = reply.outcome, .text = reply.text});
  }
  // A node has reported the accepted call as dropped, which ends its promise.
  void Drop(const machines::ClientCall& call) { sink_(Fact{.kind = Kind::kDrop, .call = call}); }
  // `read` is the outcome of a recorded read that was sent after the logs were drained.
  void Settle(const std::string& actor, OpenWork work, Outcome read) {
    sink_(Fact{.kind = Kind::kSettle,
               .call = {.actor = actor},
               .outcome = read,
               .is_moving = work.is_moving,
               .awaits_tool = work.awaits_tool});
  }
  // `step` is TOOL=ARGUMENT, as the tool got them. Requires: the tool calls of an actor come in the order of their
  // numbers.
  void CountToolRuns(const std::string& actor, std::uint64_t tool_call, const std::string& step,
                     std::uint64_t run_count, std::uint64_t absence_count) {
    sink_(Fact{.kind = Kind::kToolRuns,
               .number = tool_call,
               .call = {.actor = actor},
               .text = step,
               .run_count = run_count,
               .absence_count = absence_count});
  }

 private:
  using Fact = wire::ClientFact;
  using Kind = wire::ClientFactKind;

  Sink sink_;
  std::uint64_t request_count_ = 0;
};

}  // namespace kelpie::service
