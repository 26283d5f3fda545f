// Real nodes under calls from ever new temporary clients: the store, the write-ahead log and the memory level off.
// KELPIE_SOAK_CALLS sets the number of calls. n1 has the store, and n2 has the actors and the log.
#include <gtest/gtest.h>
#include <rocksdb/db.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "impl/rocks/open_database.h"
#include "impl/server/client_names.h"
#include "impl/server/cluster_client.h"
#include "impl/torture/local_cluster.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::soak_test {
namespace {

using machines::CallOutcome;
using server::NowMs;

constexpr std::int64_t kHangMs = 300'000;
constexpr std::uint64_t kActors = 2;
constexpr std::uint64_t kInFlight = 64;
constexpr std::uint64_t kParts = 10;
constexpr std::uint64_t kMiB = std::uint64_t{1} << 20U;

std::string ActorName(std::uint64_t call) { return "a" + std::to_string(call % kActors); }

// Every fifth call waits only for the log.
void CallByNewClients(const std::string& address, const std::string& cluster, std::uint64_t count) {
  server::WorkQueue<std::string> replies;
  rpc::Transport transport(
      {[&](rpc::Connection, std::string reply) { replies.PushAlways(std::move(reply)); }, [](rpc::Connection) {}});
  const rpc::Connection connection = transport.Connect(address).value();
  std::map<std::uint64_t, std::string> open;
  for (std::uint64_t sent = 0; sent < count || !open.empty();) {
    for (; sent < count && open.size() < kInFlight; ++sent) {
      const machines::ClientCall call{ActorName(sent), server::NewClientName(true), 1, "add", sent % 5 == 0};
      transport.Send(connection, open[sent] = wire::Encode({cluster, sent, call}));
    }
    const wire::Envelope reply = wire::Decode(replies.TakeOne(kHangMs).value()).value();
    const CallOutcome outcome = std::get<machines::CallResult>(reply.body).outcome;
    if (outcome == CallOutcome::kUnknown) {
      transport.Send(connection, open.at(reply.request));
    } else {
      ASSERT_TRUE(outcome == CallOutcome::kCommitted || outcome == CallOutcome::kAccepted) << ToString(outcome);
      open.erase(reply.request);
    }
  }
}

std::uint64_t FolderBytes(const std::string& folder) {
  std::uint64_t size_bytes = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    std::error_code is_gone;
    const std::uint64_t size = entry.file_size(is_gone);
    size_bytes += is_gone ? 0 : size;
  }
  return size_bytes;
}

std::uint64_t ResidentBytes(int pid) {
  std::uint64_t pages = 0;
  std::ifstream("/proc/" + std::to_string(pid) + "/statm") >> pages >> pages;
  return pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

// Requires: no process has the store open.
void ExpectFewRows(const std::string& folder) {
  std::unique_ptr<rocksdb::DB> db;
  ASSERT_TRUE(store::OpenDatabase({}, folder, db, store::DatabaseAccess::kReadOnly).ok());
  const std::unique_ptr<rocksdb::Iterator> row(db->NewIterator({}));
  std::uint64_t rows = 0;
  std::uint64_t size_bytes = 0;
  for (row->SeekToFirst(); row->Valid(); row->Next(), ++rows) size_bytes += row->key().size() + row->value().size();
  std::cout << "at the end: " << rows << " rows of " << size_bytes << " bytes\n";
  EXPECT_LE(rows, 30 + kActors * (machines::kSharedRows + 10));
  EXPECT_LE(size_bytes, kActors * kMiB / 4);
}

TEST(SoakTest, TheStoreTheLogAndTheMemoryLevelOff) {
  const char* wanted = std::getenv("KELPIE_SOAK_CALLS");
  const std::uint64_t part_calls = (wanted == nullptr ? 10'000 : std::stoull(wanted)) / kParts;
  const test::TempDir folder;
  torture::LocalCluster cluster({.program = std::string(kBinaryDir) + "/bin/kelpie-node",
                                 .folder = folder.File("run"),
                                 .members = {"n1", "n2"},
                                 .actors = {},
                                 .ttl_ms = 4000,
                                 .wait_ms_max = kHangMs,
                                 .is_bare = true});
  cluster.Start("n1");
  cluster.Start("n2");
  cluster.Await("n2 to serve", [&] { return cluster.CountLogged("n2", "serving") > 0; });
  server::ClusterClient client(cluster.ClientAddress("n2"));
  const std::string id = client.Open(NowMs() + kHangMs).value().id;

  // The slack is what RocksDB's memtables and the decided calls in the log make the sizes swing by. The first half of
  // a long run has filled the memtables many times, so the memory must not grow after it.
  const bool is_long = kParts * part_calls >= 500'000;
  struct Size {
    const char* name;
    std::uint64_t slack_bytes;
    std::vector<std::uint64_t> bytes = {};
  };
  Size store{"store", 72 * kMiB};
  Size log{"log", kMiB / 2};
  Size store_memory{"memory of n1", (is_long ? 5 : 72) * kMiB};
  Size host_memory{"memory of n2", 4 * kMiB};
  for (std::uint64_t part = 0; part < kParts; ++part) {
    ASSERT_NO_FATAL_FAILURE(CallByNewClients(cluster.ClientAddress("n2"), id, part_calls));
    store.bytes.push_back(FolderBytes(folder.File("run/data/n1/store")));
    log.bytes.push_back(FolderBytes(folder.File("run/data/n2/wal")));
    store_memory.bytes.push_back(ResidentBytes(cluster.ProcessOf("n1").pid()));
    host_memory.bytes.push_back(ResidentBytes(cluster.ProcessOf("n2").pid()));
  }
  for (const Size& size : {store, log, store_memory, host_memory}) {
    std::cout << size.name << " in KiB, after each " << part_calls << " calls:";
    for (const std::uint64_t bytes : size.bytes) std::cout << " " << bytes / 1024;
    std::cout << "\n";
    const auto half = size.bytes.begin() + kParts / 2;
#ifndef __SANITIZE_ADDRESS__  // which holds freed memory back
    EXPECT_LE(*std::max_element(half, size.bytes.end()), *std::max_element(size.bytes.begin(), half) + size.slack_bytes)
        << size.name;
#endif
  }

  std::uint64_t executed = 0;
  cluster.Await("the accepted calls to be executed", [&] {
    executed = 0;
    for (std::uint64_t actor = 0; actor < kActors; ++actor) {
      executed += std::stoull(client.StatusOf(ActorName(actor), NowMs() + kHangMs).value().state);
    }
    return executed + cluster.CountLogged("n2", "call_dropped") >= kParts * part_calls;
  });
  EXPECT_EQ(executed, kParts * part_calls);
  cluster.Shutdown();
  ExpectFewRows(folder.File("run/data/n1/store"));
}

}  // namespace
}  // namespace kelpie::soak_test
