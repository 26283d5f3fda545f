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
inline constexpr std::size_t kIdBytesMax = 64;  // of a client, and of an actor after the colon
inline constexpr std::size_t kMembersMax = machines::kNodeNamesMax;
inline constexpr std::size_t kActorsMax = 1024;
inline constexpr std::int64_t kTtlMsMax = 3'600'000;

// Of a node, a cluster or an actor type.
[[nodiscard]] std::string CheckName(std::string_view name);
// A name, or a type's name, a colon and an id.
[[nodiscard]] std::string CheckActorName(std::string_view name);
// An id, or for a temporary client an id, an at sign and a time.
[[nodiscard]] std::string CheckClient(std::string_view client);
[[nodiscard]] std::string CheckCall(const machines::ClientCall& call);
// The body is one of the messages that nodes send each other without a reply, and has valid fields.
[[nodiscard]] std::string CheckPeerMessage(const Body& body);
[[nodiscard]] std::string CheckCluster(const Cluster& cluster);
// The key is one of those in membership_rows.h, migration_rows.h and node_rows.h, and its value, if any, has its
// fields.
[[nodiscard]] std::string CheckRow(const store::Key& key, const std::optional<std::string>& value);
[[nodiscard]] std::string CheckTransaction(const store::Transaction& transaction);
// The reply is a store's answer to this request, and has the rows or versions that it asked for.
[[nodiscard]] std::string CheckReply(const Body& request, const Body& reply);

}  // namespace kelpie::wire
