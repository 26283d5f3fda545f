// Detects that the store has lost commits that it acknowledged to this node, as after a restore from a copy.
//
//   auto guard = RollbackGuard::Open("data/store-seen", "n2");
//   guard->NoteRequest(request);
//   if (!guard->Accepts(reply)) Halt(guard->rollback());
//
// A reply must not be older than what the store had acknowledged when its request was sent. The guard compares the
// commit version, and the version of the node's own session row. Only this node writes that row, so a restored store
// cannot catch up on it, however much else it commits.
//
// The file keeps both versions, and the verdict, for the next process. Versions are written once for each renewal and
// without a sync: a lower one only detects less. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "impl/server/posix.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

class RollbackGuard {
 public:
  // Creates the file if it is absent.
  [[nodiscard]] static tl::expected<RollbackGuard, std::string> Open(const std::string& path, const std::string& node);

  // Both ignore messages that are not the store's.
  void NoteRequest(const wire::Body& request);
  [[nodiscard]] bool Accepts(const wire::Body& reply);
  // Records a rollback, such as one that another node has detected. The first one counts.
  void NoteRollback(const std::string& evidence);

  // The evidence of a rollback; empty: there is none.
  [[nodiscard]] const std::string& rollback() const { return rollback_; }

 private:
  struct Versions {
    std::uint64_t commit = 0;
    std::uint64_t session = 0;
  };

  RollbackGuard(Descriptor file, std::string node);
  // What was acknowledged when the request was sent.
  [[nodiscard]] Versions TakeFloor(const store::OperationId& operation);
  void Save();

  Descriptor file_;
  std::string node_;
  store::Key session_key_;
  Versions acknowledged_;
  std::map<store::OperationId, Versions> floors_;  // of unanswered requests
  std::string rollback_;
};

}  // namespace kelpie::server
