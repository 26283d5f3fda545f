// What all clients of a run send and see, kept twice: as records for KelpieClients, and as the history of history.h.
//
//   const CallBook::Request request = book.Send(call);
//   book.Return(request, reply);
//   book.Save("run/records");
//
// Any thread may call it.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <tuple>
#include <vector>

#include "impl/service/client_recorder.h"
#include "impl/torture/history.h"
#include "impl/torture/tool_ledger.h"

namespace kelpie::torture {

inline constexpr const char* kClientsFile = "clients.1.rec";

// Of requests, including reads.
struct CallCounts {
  std::uint64_t committed = 0;
  std::uint64_t accepted = 0;
  std::uint64_t unknown = 0;
  std::uint64_t not_executed = 0;
  std::uint64_t rejected = 0;
  std::uint64_t expired = 0;
  std::uint64_t other_message = 0;  // the actor or the log had another message under the id
};

class CallBook {
 public:
  struct Request {
    machines::ClientCall call;
    std::uint64_t number = 0;
    std::int64_t begin_ns = 0;
    bool is_regular = true;  // its client gives no cause for an expiry, a mismatch or a conflict
  };

  // Throws std::system_error if the machine's clock cannot order records.
  CallBook();

  [[nodiscard]] Request Send(const machines::ClientCall& call, bool is_regular = true);
  void Return(const Request& request, const service::Reply& reply);
  // Keeps a call that was sent out of Unanswered.
  void NeverRepeat(const machines::ClientCall& call);
  // The logs have replayed all that they accepted, so each accepted call must have taken effect by now.
  void NoteReplayed();
  // Requires: a read of the actor has been committed since.
  void Settle(const std::string& actor, service::ClientRecorder::OpenWork work);
  void CountToolRuns(const std::vector<ToolEffect>& effects);

  // Each returns when the latest such request began, or 0.
  [[nodiscard]] std::int64_t CommittedNs(const std::string& actor) const;
  [[nodiscard]] std::int64_t AcceptedNs() const;
  [[nodiscard]] std::vector<std::string> Actors() const;
  // The calls without a reply, except accepted ones whose results have expired.
  [[nodiscard]] std::vector<machines::ClientCall> Unanswered() const;
  [[nodiscard]] CallCounts Counts() const;
  [[nodiscard]] std::vector<ClientCall> History() const;
  // Writes kClientsFile. Throws std::system_error.
  void Save(const std::string& folder) const;

 private:
  using CallId = std::tuple<std::string, std::string, std::uint64_t>;  // actor, client, sequence
  struct Known {
    std::string message;  // the first one
    bool is_accepted = false;
    bool needs_repeat = true;
  };

  mutable std::mutex mutex_;
  std::string records_;
  service::ClientRecorder recorder_;
  std::vector<ClientCall> history_;
  std::vector<std::size_t> accepted_;  // indices into the history
  std::map<CallId, Known> calls_;
  std::map<std::string, std::int64_t> committed_ns_;  // has every actor that was called
  std::int64_t accepted_ns_ = 0;
  CallCounts counts_;
};

}  // namespace kelpie::torture
