// The folder that holds what a node keeps between its processes.
//
//   auto directory = DataDirectory::Open("data");
//   Identity identity = directory->identity().value_or(NewIdentity());
//   ++identity.process;
//   const std::string problem = directory->Save(identity);
//
//   identity   text: the format, and then the fields of Identity, one on each line
//   join       one line: the address of the store's node, if this node has joined one
//   wal/       the write-ahead log of accepted calls
//   store/     the RocksDB store, if this node has it
//   store-seen the newest versions that the cluster's store acknowledged to this node (rollback_guard.h)
//
// An open directory is locked until its process ends. A new process of a node does not wait for its predecessor's
// session to expire, so the lock is what keeps two of them from running at once.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <utility>
#include <vector>

#include "impl/server/posix.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

enum class StoreKind : std::uint8_t {
  kEmbedded,  // this node has it
  kRemote,    // another node has it
  kEtcd,
};

struct Identity {
  std::string node;
  wire::Cluster cluster;
  StoreKind store = StoreKind::kEmbedded;
  // The processes of this directory have had the numbers first_process to process. A number is part of every operation
  // id, so it must never be used twice.
  std::uint64_t first_process = 1;
  std::uint64_t process = 0;
};

[[nodiscard]] std::string JoinNames(const std::vector<std::string>& names);
[[nodiscard]] std::vector<std::string> SplitNames(const std::string& list);

class DataDirectory {
 public:
  // Creates the folder if it is absent, and changes nothing in it. Errors: it is locked, holds something else, or has a
  // damaged identity or another format.
  [[nodiscard]] static tl::expected<DataDirectory, std::string> Open(const std::string& path);

  // None: the directory is new.
  [[nodiscard]] const std::optional<Identity>& identity() const { return identity_; }
  [[nodiscard]] std::string store_path() const { return path_ + "/store"; }
  [[nodiscard]] std::string wal_path() const { return path_ + "/wal"; }
  [[nodiscard]] std::string seen_path() const { return path_ + "/store-seen"; }
  // A process has run here with a write-ahead log.
  [[nodiscard]] bool has_had_wal() const { return has_had_wal_; }
  // Replaces the identity atomically and durably, in the newest format. Returns what went wrong, or an empty string.
  [[nodiscard]] std::string Save(const Identity& identity);
  // Empty: the node has joined none, or did so under a release that kept no address.
  [[nodiscard]] tl::expected<std::string, std::string> ReadJoin() const;
  // Like Save. Requires: the directory has an identity.
  [[nodiscard]] std::string SaveJoin(const std::string& address);

 private:
  DataDirectory(std::string path, Descriptor folder) : path_(std::move(path)), folder_(std::move(folder)) {}
  [[nodiscard]] std::string ReplaceFile(const std::string& name, const std::string& text);

  std::string path_;
  Descriptor folder_;  // holds the lock
  std::optional<Identity> identity_;
  bool has_had_wal_ = false;
};

}  // namespace kelpie::server
