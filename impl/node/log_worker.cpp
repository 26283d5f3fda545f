#include "impl/node/log_worker.h"

#include <utility>

#include "impl/machines/wal/wal_machine.h"

namespace kelpie::node {
namespace {

wal::LogOptions WithPolicy(wal::LogOptions options, const machines::WalPolicy& policy) {
  options.policy = {policy.verifies_checksums ? wal::Checksums::kVerified : wal::Checksums::kIgnored, policy.poisons,
                    policy.rewrites_tail};
  return options;
}

}  // namespace

LogWorker::LogWorker(const machines::NodeOptions& options, env::Folder& folder, wal::LogOptions log_options)
    : LogWorker(folder, std::move(log_options), machines::WalMachine(WalOptionsOf(options)).Policy(), "") {}

LogWorker::LogWorker(env::Folder& folder, wal::LogOptions options, const machines::WalPolicy& policy,
                     std::string padding)
    : log_(folder, WithPolicy(std::move(options), policy)), padding_(std::move(padding)) {}

machines::WalInput LogWorker::Execute(const machines::DiskCommand& command) {
  switch (command.kind) {
    case machines::DiskCommandKind::kScan: return Scan();
    case machines::DiskCommandKind::kBegin: return machines::BegunInput{Opens(log_.Begin())};
    case machines::DiskCommandKind::kAppend: return Append(command);
    case machines::DiskCommandKind::kSync: break;
  }
  return Sync(command);
}

// A full disk and an error of the system may pass, and the machine tries again.
bool LogWorker::Opens(const wal::Status& status) {
  opening_ = status;
  if (!status.ok() && status.trouble != wal::Trouble::kNoSpace && status.trouble != wal::Trouble::kFile) {
    failure_ = status.text;
  }
  return status.ok();
}

machines::ScannedInput LogWorker::Scan() {
  machines::ScannedInput scanned;
  scanned.ok = Opens(log_.Scan([&scanned](const wal::Entry& entry) {
    scanned.entries.push_back({entry.number, machines::OperationOf(entry.payload)});
  }));
  scanned.is_damaged = opening_.trouble == wal::Trouble::kDamaged || opening_.trouble == wal::Trouble::kMissing;
  std::erase_if(scanned.entries, [this](const machines::LogEntry& entry) { return entry.number <= log_.checkpoint(); });
  return scanned;
}

machines::AppendedInput LogWorker::Append(const machines::DiskCommand& command) {
  machines::AppendedInput appended;
  for (const machines::Operation& operation : command.operations) {
    const wal::Appended one = log_.Append(ToText(operation) + padding_);
    if (!one.status.ok()) break;
    appended.entries.push_back({one.number, operation});
  }
  (void)log_.Write();  // a failure poisons the log, and the sync reports that
  appended.checkpoint = log_.checkpoint();
  return appended;
}

machines::SyncedInput LogWorker::Sync(const machines::DiskCommand& command) {
  log_.Checkpoint(command.settled);
  const bool ok = log_.Sync().ok();
  if (ok && command.cleans_up && log_.checkpoint() < command.settled) (void)log_.StartSegment();
  return {ok, log_.checkpoint()};
}

}  // namespace kelpie::node
