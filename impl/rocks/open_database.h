// Opens a RocksDB with any version of the library. Old ones return a raw pointer, and RocksDB 11 only a unique one.
//
//   std::unique_ptr<rocksdb::DB> db;
//   const rocksdb::Status status = OpenDatabase(options, "data/store", db);
#pragma once

#include <rocksdb/db.h>

#include <memory>
#include <string>

namespace kelpie::store {

enum class DatabaseAccess : bool { kReadWrite, kReadOnly };

// `Db` is rocksdb::DB. As a parameter, it keeps the call that this version lacks from being compiled.
template <typename Db>
[[nodiscard]] rocksdb::Status OpenDatabase(const rocksdb::Options& options, const std::string& path,
                                           std::unique_ptr<Db>& db,
                                           DatabaseAccess access = DatabaseAccess::kReadWrite) {
  const auto open = [&](auto* result) {
    return access == DatabaseAccess::kReadOnly ? Db::OpenForReadOnly(options, path, result)
                                               : Db::Open(options, path, result);
  };
  if constexpr (requires { Db::Open(options, path, &db); }) {
    return open(&db);
  } else {
    Db* opened = nullptr;
    rocksdb::Status status = open(&opened);
    db.reset(opened);
    return status;
  }
}

}  // namespace kelpie::store
