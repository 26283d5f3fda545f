// Which of RocksDB's logs is the newest one, and how much of it is acknowledged. RocksDB opens a store whose newest log
// is gone or cut short as if those commits had never happened. A file beside the log therefore has its number as the
// name, and its acknowledged size as the content.
//
//   const LogState state = LogMark::Inspect(env, folder);   // before RocksDB opens it, and makes another log
//   std::string error = mark.Put(db, true);                 // after each sync, before the answer
//
// The name is durable. The size is written without a sync, so after a power failure it may be too small, but never too
// large. An empty or unreadable mark counts as the size 0.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

namespace rocksdb {
class DB;
class Env;
class RandomRWFile;
}  // namespace rocksdb

namespace kelpie::store {

struct LogState {
  std::string error;  // what is missing or damaged, and what to do; empty: nothing, or there is no store yet
  std::string path;   // of the newest log
  std::uint64_t whole_bytes = 0;
  std::uint64_t torn_bytes = 0;  // after those; they belong to a write that was never acknowledged
};

class LogMark {
 public:
  // Changes no file. O(files + bytes of the newest log).
  [[nodiscard]] static LogState Inspect(rocksdb::Env& env, const std::string& folder);

  // `is_synced`: all of the log is durable. Returns what went wrong, or an empty string. Costs a sync of the folder for
  // each new log, and otherwise one small write. Requires: no other thread writes to the database meanwhile.
  [[nodiscard]] std::string Put(rocksdb::DB& db, bool is_synced);

 private:
  [[nodiscard]] std::string Create(rocksdb::Env& env, const std::string& folder, std::uint64_t log);

  std::uint64_t log_ = 0;
  std::shared_ptr<rocksdb::RandomRWFile> file_;
};

}  // namespace kelpie::store
