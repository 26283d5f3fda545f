// Which names and rows a cluster may have.
//
//   if (const std::string problem = CheckRow(write.key, write.value); !problem.empty()) Reject(problem);
//
// The state machines treat a row that does not parse as a bug and end the process, so whatever comes from another
// process is checked here first. Each function returns what is wrong, or an empty string.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "impl/store/transaction.h"
#include "impl/wire/envelope.h"

namespace kelpie::wire {

inline constexpr std::size_t kNameBytesMax = 32;
inline constexpr std::size_t kMembersMax = 64;  // one read names all members, and a read has at most 100 keys
inline constexpr std::size_t kActorsMax = 1024;
inline constexpr std::int64_t kTtlMsMax = 3'600'000;

// Of a node or an actor.
[[nodiscard]] std::string CheckName(std::string_view name);
[[nodiscard]] std::string CheckCluster(const Cluster& cluster);
// The key is one of those in membership_rows.h and migration_rows.h, and the value, if there is one, has its fields.
[[nodiscard]] std::string CheckRow(const store::Key& key, const std::optional<std::string>& value);
[[nodiscard]] std::string CheckTransaction(const store::Transaction& transaction);
// The reply is a store's answer to this request, and has the rows or versions that it asked for.
[[nodiscard]] std::string CheckReply(const Body& request, const Body& reply);

}  // namespace kelpie::wire
