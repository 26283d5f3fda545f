// The rows that places of actors are made of, and their keys.
//
//   seat/<node>       is the node a member, and which process has it   written when a process enters, and by eviction
//   beat/<node>       the TTL of the node's process                    written by each renewal of the session
//   load/<node>       how many actors it has                           written by claims and releases
//   placement/<actor> node, process, token                             written by claims and releases
//   handled/<actor>   handled_row.h                                   written by each commit
//   crashes/<actor>   failures since the last commit                   written by failures, commits and pardons
//
// The GENERATION of a placement is the version of its row: every change makes it larger, and it survives release. The
// token counts grants. Every transaction of a process compares its seat, so that what a dead or evicted process sent
// lands no more. A row that was never written has the initial value of the specifications.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "impl/store/transaction.h"

namespace kelpie::machines {

[[nodiscard]] store::Key SeatKey(const std::string& node);
[[nodiscard]] store::Key BeatKey(const std::string& node);
[[nodiscard]] store::Key LoadKey(const std::string& node);
[[nodiscard]] store::Key PlacementKey(const std::string& actor);
[[nodiscard]] store::Key CrashesKey(const std::string& actor);

struct SeatRow {
  bool is_evicted = false;
  std::uint64_t incarnation = 1;
  std::string address;  // endpoint of the process; empty: none has entered yet
};

struct PlacementRow {
  std::string node;  // empty: nobody
  std::uint64_t incarnation = 0;
  std::uint64_t seat = 0;  // version of the seat that it was claimed from
  std::int64_t token = 0;  // survives its holders
};

[[nodiscard]] std::string Encode(const SeatRow& row);
[[nodiscard]] std::string Encode(const PlacementRow& row);
[[nodiscard]] std::string EncodeBeat(std::int64_t ttl_ms);
[[nodiscard]] std::string EncodeCount(std::uint64_t count);
// A count, and the transaction that counted the last failure. A pardon keeps that: who sent it may not have been
// answered, and would count the failure again.
[[nodiscard]] std::string EncodeCrashes(std::uint64_t count, const store::OperationId& failure);

[[nodiscard]] SeatRow DecodeSeat(const store::Row& row);
[[nodiscard]] PlacementRow DecodePlacement(const store::Row& row);
// The TTL; none: the row was never written.
[[nodiscard]] std::optional<std::int64_t> DecodeBeat(const store::Row& row);
[[nodiscard]] std::uint64_t DecodeCount(const store::Row& row);
[[nodiscard]] store::OperationId DecodeFailure(const store::Row& crashes);

}  // namespace kelpie::machines
