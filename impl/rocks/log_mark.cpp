#include "impl/rocks/log_mark.h"

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/transaction_log.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string_view>
#include <vector>

#include "impl/rocks/log_check.h"
#include "impl/rocks/row_bytes.h"

namespace kelpie::store {
namespace {

constexpr std::string_view kLog = ".log";  // RocksDB's
constexpr std::string_view kMark = ".newest";

// "000009.log"; 0: the name is another one.
std::uint64_t NumberOf(std::string_view name, std::string_view ending) {
  std::uint64_t number = 0;
  const char* end = name.data() + name.size() - std::min(name.size(), ending.size());
  const bool is_one = name.ends_with(ending) && std::from_chars(name.data(), end, number).ptr == end;
  return is_one ? number : 0;
}

std::string NameOf(std::uint64_t number, std::string_view ending) {
  std::string digits = std::to_string(number);
  digits.insert(0, 6 - std::min<std::size_t>(digits.size(), 6), '0');
  return digits.append(ending);
}

// The complement exposes a mark that is torn or damaged.
std::string MarkBytes(std::uint64_t size_bytes) { return EncodeNumber(size_bytes) + EncodeNumber(~size_bytes); }

std::uint64_t AcknowledgedBytes(rocksdb::Env& env, const std::string& mark_path) {
  std::string bytes;
  if (!rocksdb::ReadFileToString(&env, mark_path, &bytes).ok()) return 0;
  const std::uint64_t size_bytes = DecodeNumber(bytes.substr(0, bytes.size() / 2)).value_or(0);
  return bytes == MarkBytes(size_bytes) ? size_bytes : 0;
}

LogState InspectLog(rocksdb::Env& env, const std::string& folder, std::uint64_t log) {
  // The mark is read first, because another process may have the store open and append to the log.
  const std::uint64_t acknowledged_bytes = AcknowledgedBytes(env, folder + "/" + NameOf(log, kMark));
  const std::string path = folder + "/" + NameOf(log, kLog);
  std::string bytes;
  if (const rocksdb::Status read = rocksdb::ReadFileToString(&env, path, &bytes); !read.ok()) return {read.ToString()};
  const LogEnd end = FindLogEnd(bytes);
  if (!end.has_later_batch && end.whole_bytes >= acknowledged_bytes) {
    return {"", path, end.whole_bytes, bytes.size() - end.whole_bytes};
  }
  const std::string offset = std::to_string(end.whole_bytes);
  return {"Corruption: " + NameOf(log, kLog) + " has lost an acknowledged commit at byte " + offset +
          "; bring the file back. To go on without the commits from there on, truncate it to " + offset +
          " bytes and remove " + NameOf(log, kMark)};
}

}  // namespace

LogState LogMark::Inspect(rocksdb::Env& env, const std::string& folder) {
  std::vector<std::string> names;
  const rocksdb::Status listed = env.GetChildren(folder, &names);
  if (!listed.ok()) return {listed.IsNotFound() ? "" : listed.ToString()};
  std::uint64_t log = 0;
  std::uint64_t mark = 0;
  for (const std::string& name : names) {
    log = std::max(log, NumberOf(name, kLog));
    mark = std::max(mark, NumberOf(name, kMark));
  }
  if (log < mark) {
    return {NameOf(mark, kLog) + " is not there, and was its newest log; bring it back, or restore a backup. To go on " +
            "without what was committed in it, remove " + NameOf(mark, kMark) + " and name a new epoch"};
  }
  if (mark < log && std::count(names.begin(), names.end(), NameOf(mark, kLog)) != 0) {
    if (LogState marked = InspectLog(env, folder, mark); !marked.error.empty()) return marked;
  }
  return log == 0 ? LogState() : InspectLog(env, folder, log);
}

std::string LogMark::Put(rocksdb::DB& db, bool is_synced) {
  std::unique_ptr<rocksdb::LogFile> log;
  rocksdb::Status status = db.GetCurrentWalFile(&log);
  if (!status.ok()) return status.ToString();
  if (log->LogNumber() != log_) {
    if (std::string error = Create(*db.GetEnv(), db.GetName(), log->LogNumber()); !error.empty()) return error;
  }
  if (is_synced) status = file_->Write(0, MarkBytes(log->SizeFileBytes()));
  return status.ok() ? "" : status.ToString();
}

std::string LogMark::Create(rocksdb::Env& env, const std::string& folder, std::uint64_t log) {
  const std::string name = NameOf(log, kMark);
  std::unique_ptr<rocksdb::WritableFile> created;
  std::unique_ptr<rocksdb::Directory> synced;
  std::unique_ptr<rocksdb::RandomRWFile> file;
  rocksdb::Status status = env.NewWritableFile(folder + "/" + name, &created, {});
  if (status.ok()) status = created->Close();
  if (status.ok()) status = env.NewDirectory(folder, &synced);
  if (status.ok()) status = synced->Fsync();  // the log has its name, too, from now on
  if (status.ok()) status = env.NewRandomRWFile(folder + "/" + name, &file, {});
  if (!status.ok()) return name + ": " + status.ToString();
  log_ = log;
  file_ = std::move(file);
  std::vector<std::string> names;
  if (!env.GetChildren(folder, &names).ok()) return "";
  for (const std::string& old : names) {  // the greatest counts; a crash may bring others back
    const std::uint64_t number = NumberOf(old, kMark);
    if (number != 0 && number < log) (void)env.DeleteFile(folder + "/" + old);
  }
  return "";
}

}  // namespace kelpie::store
