// What the readers of one finished log or folder share, so that it is listed once and each line is parsed once.
//
//   options.cache = std::make_shared<LogCache>(memory_bytes);
//   TraceReader::Open(path, options);   // replays the lines if an earlier reader has recorded all of them
//
// A reader records a log if its options say that it is read again, or if it was read to its end before. So a log that
// gets one pass costs no spool. A recording has the lines before an envelope or a stamp order is applied.
// Requires: the users of a cache agree on the options that its keys lack. Threads: any.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/log/log_folder.h"
#include "trace/file/spool.h"

namespace kelpie::trace::file {

struct ParsedLog {
  Tape lines;                                                        // LineSource knows the entries
  std::vector<std::pair<std::uint64_t, ReadWarning>> warnings = {};  // each after so many lines
  std::optional<Place> cut = {};
  std::optional<bool> is_causal = {};  // of the envelope, if the log has batches, whose notes depend on that
};

class LogCache {
 public:
  explicit LogCache(std::size_t memory_bytes) : spool_(std::make_shared<Spool>(memory_bytes)) {}

  // Frees all, and keeps nothing from now on. Options that outlive the readers then hold no temporary file.
  void Close() {
    const std::scoped_lock lock(mutex_);
    spool_.reset();
    logs_.clear();
    listings_.clear();
  }

  // Null: no reader has recorded the log.
  [[nodiscard]] std::shared_ptr<const ParsedLog> FindLog(const std::string& key) { return Find(logs_, key); }
  // Null: a recording would not pay.
  [[nodiscard]] std::shared_ptr<ParsedLog> BeginLog(const std::string& key, bool is_read_again) {
    const std::scoped_lock lock(mutex_);
    if (!spool_ || !(is_read_again || logs_.contains(key))) return nullptr;
    return std::make_shared<ParsedLog>(ParsedLog{Tape(spool_)});
  }
  // The log was read to its end. `log` may be null.
  void EndLog(const std::string& key, std::shared_ptr<const ParsedLog> log) { Keep(logs_, key, std::move(log)); }

  // Of the options in a listing, only `log` counts.
  [[nodiscard]] std::shared_ptr<const Logs> FindListing(const std::string& key) { return Find(listings_, key); }
  void KeepListing(const std::string& key, std::shared_ptr<const Logs> logs) { Keep(listings_, key, std::move(logs)); }

 private:
  template <typename T>
  using Table = std::map<std::string, std::shared_ptr<const T>>;

  template <typename T>
  std::shared_ptr<const T> Find(const Table<T>& table, const std::string& key) {
    const std::scoped_lock lock(mutex_);
    const auto found = table.find(key);
    return found == table.end() ? nullptr : found->second;
  }
  template <typename T>
  void Keep(Table<T>& table, const std::string& key, std::shared_ptr<const T> entry) {
    const std::scoped_lock lock(mutex_);
    if (spool_ && !table[key]) table[key] = std::move(entry);
  }

  std::mutex mutex_;
  std::shared_ptr<Spool> spool_;  // null: closed
  Table<ParsedLog> logs_;
  Table<Logs> listings_;
};

}  // namespace kelpie::trace::file
