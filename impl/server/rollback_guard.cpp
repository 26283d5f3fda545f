#include "impl/server/rollback_guard.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <iomanip>
#include <sstream>

#include "impl/machines/lease/lease_rows.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {
namespace {

constexpr const char* kSeenFormat = "kelpie.seen/1";
constexpr int kVersionDigits = 20;  // the line has a fixed size, so that it can be overwritten in place

}  // namespace

RollbackGuard::RollbackGuard(Descriptor file, std::string node)
    : file_(std::move(file)), node_(std::move(node)), session_key_(machines::SessionKey(node_)) {}

tl::expected<RollbackGuard, std::string> RollbackGuard::Open(const std::string& path, const std::string& node) {
  Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644));
  if (file.get() < 0) return tl::make_unexpected(SystemError("cannot write " + path));
  const auto bytes = ReadWholeFile(path);
  if (!bytes) return tl::make_unexpected(bytes.error());
  RollbackGuard guard(std::move(file), node);
  std::istringstream text(*bytes);
  std::string format;
  Versions versions;
  // A power failure may leave the file empty or zeroed.
  if (text >> format >> versions.commit >> versions.session && format == kSeenFormat) {
    guard.acknowledged_ = versions;
    std::getline(text >> std::ws, guard.rollback_);
  }
  return guard;
}

void RollbackGuard::NoteRequest(const wire::Body& request) {
  if (floors_.size() >= kQueueItemsMax) floors_.clear();  // their replies were lost
  if (const auto* transaction = std::get_if<store::Transaction>(&request)) {
    floors_.emplace(transaction->operation, acknowledged_);
  } else if (const auto* read = std::get_if<store::ReadRequest>(&request)) {
    const bool reads_session = std::find(read->keys.begin(), read->keys.end(), session_key_) != read->keys.end();
    if (reads_session) floors_.emplace(read->operation, acknowledged_);
  }
}

RollbackGuard::Versions RollbackGuard::TakeFloor(const store::OperationId& operation) {
  const auto floor = floors_.extract(operation);
  return floor.empty() ? Versions() : floor.mapped();
}

bool RollbackGuard::Accepts(const wire::Body& reply) {
  if (const auto* read = std::get_if<store::ReadReply>(&reply)) {
    const Versions floor = TakeFloor(read->operation);
    const auto row = read->rows.find(session_key_);
    if (read->outcome == store::Outcome::kOk && row != read->rows.end() && row->second.version < floor.session) {
      NoteRollback("the store acknowledged version " + std::to_string(floor.session) + " of the session of " + node_ +
                   ", and later had version " + std::to_string(row->second.version));
    }
  } else if (const auto* decision = std::get_if<store::TransactionReply>(&reply)) {
    const Versions floor = TakeFloor(decision->operation);
    if (decision->outcome != store::Outcome::kOk) return rollback_.empty();
    if (decision->commit_version <= floor.commit) {
      NoteRollback("the store acknowledged commit " + std::to_string(floor.commit) + " to " + node_ +
                   ", and later commit " + std::to_string(decision->commit_version));
    }
    acknowledged_.commit = std::max(acknowledged_.commit, decision->commit_version);
    if (const auto session = decision->versions.find(session_key_); session != decision->versions.end()) {
      acknowledged_.session = std::max(acknowledged_.session, session->second);
      Save();
    }
  }
  return rollback_.empty();
}

void RollbackGuard::NoteRollback(const std::string& evidence) {
  if (!rollback_.empty()) return;
  rollback_ = evidence;
  Save();
  (void)fsync(file_.get());
}

// A node on a full disk goes on without the file's help.
void RollbackGuard::Save() {
  std::ostringstream text;
  text << kSeenFormat << ' ' << std::setw(kVersionDigits) << acknowledged_.commit << ' ' << std::setw(kVersionDigits)
       << acknowledged_.session << '\n'
       << rollback_;
  const std::string bytes = text.str();
  [[maybe_unused]] const ssize_t written = pwrite(file_.get(), bytes.data(), bytes.size(), 0);
}

}  // namespace kelpie::server
