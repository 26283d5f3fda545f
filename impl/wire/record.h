// Raw records: what one process, or the store, knows about its own steps. impl/node/projector.h turns the records of
// a run into a trace.
//
//   AppendRecord({time_ns, fact}, bytes);
//   RecordReader reader(bytes);
//   const auto record = reader.Next();   // an error, a record, or none at the end
//
// A file is a sequence of frames: the size of a Record of wire.proto, the complement of that size and the record's
// CRC32C, each in four bytes, little-endian, and then the record. Its first record is a RecordStart, or in the file of
// a test's clients a ClientStart.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <variant>
#include <vector>

#include "impl/machines/membership/membership_types.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/store/commit_record.h"
#include "impl/wire/client_fact.h"
#include "impl/wire/envelope.h"

namespace kelpie::wire {

// A file without digests has the format 1.
inline constexpr std::uint32_t kRecordFormat = 2;

struct RecordStart {
  std::string clock;  // names the clock of all times in the file; only times of one clock can be compared
  Cluster cluster;
  std::string node;            // empty: the file is the store's or the simulator's
  std::uint64_t capacity = 0;  // actors that a node may have
  std::int64_t ttl_ms = 0;
  std::int64_t rho_per_thousand = 0;
  std::uint64_t window = 0;   // machines::NodeOptions::window; 0: the process is an OwnershipNode
  std::uint64_t process = 0;  // its number among those of its node; 0: unknown, and the file may lack Seen records
  bool has_digests = false;   // its facts have the digests of states and replies, and show reads and replies
};

// Of a node: the transactions that the following facts are about.
struct Requests {
  std::vector<store::Transaction> transactions;
};

// Of the store: a transaction that it is about to decide.
struct Received {
  store::Transaction transaction;
};

// Of a node: this commit has happened, and no reply or message that the node has had so far rests on a later one.
struct Seen {
  std::uint64_t commit_version = 0;
};

// Of the simulator: the clock of each member at this time. Without such records every node reads the true time.
struct Clocks {
  std::vector<std::int64_t> readings_us;
};

using RecordBody = std::variant<RecordStart, Requests, store::TransactionReply, machines::MembershipFact,
                                machines::MigrationFact, Received, store::CommitRecord, Clocks, Seen,
                                machines::CallFact, machines::WalFact, ClientStart, ClientFact>;

struct Record {
  std::int64_t time_ns = 0;
  RecordBody body;
};

void AppendRecord(const Record& record, std::string& bytes);

class RecordReader {
 public:
  // Requires: the bytes outlive the reader.
  explicit RecordReader(std::string_view bytes) : bytes_(bytes) {}

  // A frame that the bytes end in is the end: its writer died before it acted on the record. Other damage is an error.
  [[nodiscard]] tl::expected<std::optional<Record>, std::string> Next();

 private:
  std::string_view bytes_;
  std::size_t offset_ = 0;
};

}  // namespace kelpie::wire
