#include "impl/server/log_service.h"

#include <cstdint>
#include <optional>
#include <variant>

#include "impl/server/small_limits.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kLogIdleMs = 100;

wal::LogOptions LogOptionsOf(const std::string& cluster, std::uint64_t limits_seed) {
  wal::LogOptions options{.cluster = cluster, .segment_bytes = node::LogWorker::kSegmentBytes};
  LowerLimits(limits_seed, options);
  return options;
}

}  // namespace

LogService::LogService(std::unique_ptr<env::Folder> folder, const machines::NodeOptions& options, Handlers handlers,
                       Conditions& conditions, EventLog& log, std::uint64_t limits_seed)
    : folder_(std::move(folder)),
      worker_(options, *folder_, LogOptionsOf(options.cluster, limits_seed)),
      handlers_(std::move(handlers)),
      conditions_(conditions),
      log_(log) {
  thread_ = std::thread([this] {
    while (!is_stopping_) {
      const std::optional<machines::DiskCommand> command = commands_.TakeOne(kLogIdleMs);
      if (!command) continue;
      machines::WalInput result = worker_.Execute(*command);
      if (worker_.failure().empty()) LogAvailability(*command, result);
      handlers_.on_result(std::move(result));  // the node records a failed scan before it ends
      if (!worker_.failure().empty()) return handlers_.on_failure(worker_.failure());
    }
  });
}

LogService::~LogService() {
  is_stopping_ = true;
  thread_.join();
  const wal::Status closed = worker_.Close();
  if (!closed.ok() && closed.trouble != wal::Trouble::kNotBegun)
    log_.Write("wal_not_closed", {{"reason", closed.text}});
}

void LogService::LogAvailability(const machines::DiskCommand& command, const machines::WalInput& result) {
  bool is_available = !conditions_.Has(Condition::kWalUnavailable);
  if (const auto* scanned = std::get_if<machines::ScannedInput>(&result)) is_available = is_available && scanned->ok;
  if (const auto* begun = std::get_if<machines::BegunInput>(&result)) is_available = begun->ok;
  if (const auto* synced = std::get_if<machines::SyncedInput>(&result)) is_available = is_available && synced->ok;
  if (const auto* appended = std::get_if<machines::AppendedInput>(&result)) {
    is_available = appended->entries.size() == command.operations.size();
  }
  conditions_.Set(Condition::kWalUnavailable, is_available ? "" : "the write-ahead log is full or cannot be written");
}

}  // namespace kelpie::server
