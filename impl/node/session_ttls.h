// The TTL of each version of each node's session: that of the process that wrote the version.
//
//   SessionTtls ttls;
//   ttls.Add(start, record.body);  // for every record of every file
//   ttls.Finish();
//   ttls.SetConstants(nodes, header);
//
// A TTL comes from the first record of a file, and never from a session's row, so a node that stores or uses another
// one violates the specifications. Memory: O(renewals) until Finish, and then O(processes).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "impl/wire/record.h"
#include "trace/value/event.h"

namespace kelpie::node {

class SessionTtls {
 public:
  // `start`: the first record of the record's file. The order of files makes no difference.
  void Add(const wire::RecordStart& start, const wire::RecordBody& record);
  void Finish();

  // Requires, as the next: Finish was called.
  [[nodiscard]] std::int64_t At(const std::string& node, std::uint64_t version) const;
  // Replaces the header's TtlMs. If the sessions have different TTLs, it also sets the switch MixedTtls.
  void SetConstants(const std::vector<std::string>& nodes, trace::Header& header) const;

 private:
  // By the first version with that TTL. The first key is 0.
  using Changes = std::map<std::uint64_t, std::int64_t>;

  [[nodiscard]] Changes ChangesOf(const std::string& node) const;

  std::map<store::OperationId, std::int64_t> requested_ttls_ms_;
  std::map<store::OperationId, std::uint64_t> written_versions_;  // of the writer's own session
  std::map<std::string, Changes> changes_;                        // by node
  std::set<std::int64_t> ttls_ms_;                                // of all sessions
  std::int64_t default_ttl_ms_ = 0;                               // of a node that never had a session
};

}  // namespace kelpie::node
