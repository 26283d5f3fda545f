#include "impl/server/log_service.h"

#include <cstdint>
#include <optional>
#include <variant>

namespace kelpie::server {
namespace {

constexpr std::int64_t kLogIdleMs = 100;

}  // namespace

LogService::LogService(std::unique_ptr<env::Folder> folder, const machines::NodeOptions& options, Handlers handlers,
                       EventLog& log)
    : folder_(std::move(folder)),
      worker_(options, *folder_, options.cluster),
      handlers_(std::move(handlers)),
      log_(log) {
  thread_ = std::thread([this] {
    while (!is_stopping_) {
      const std::optional<machines::DiskCommand> command = commands_.TakeOne(kLogIdleMs);
      if (!command) continue;
      machines::WalInput result = worker_.Execute(*command);
      if (!worker_.failure().empty()) return handlers_.on_failure(worker_.failure());
      LogAvailability(*command, result);
      handlers_.on_result(std::move(result));
    }
  });
}

LogService::~LogService() {
  is_stopping_ = true;
  thread_.join();
}

void LogService::LogAvailability(const machines::DiskCommand& command, const machines::WalInput& result) {
  bool is_available = is_available_;
  if (const auto* scanned = std::get_if<machines::ScannedInput>(&result)) is_available = is_available && scanned->ok;
  if (const auto* begun = std::get_if<machines::BegunInput>(&result)) is_available = begun->ok;
  if (const auto* synced = std::get_if<machines::SyncedInput>(&result)) is_available = is_available && synced->ok;
  if (const auto* appended = std::get_if<machines::AppendedInput>(&result)) {
    is_available = appended->entries.size() == command.operations.size();
  }
  if (std::exchange(is_available_, is_available) != is_available) {
    log_.Write(is_available ? "wal_available" : "wal_unavailable");
  }
}

}  // namespace kelpie::server
