// The rows that the node adds to those of membership_rows.h and migration_rows.h.
//
//   cluster/nodes            the names of all nodes that ever started
//   data/<actor>             the actor's state and its open tool call    written only together with state/<actor>
//   window/<actor>/<client>  the client's newest results                 written only together with state/<actor>
//   window/<actor>/@<number> those of some temporary clients             written only together with state/<actor>
//   grant/<node>/<number>    the actor of a grant                        written only together with load/<node>
//
// A value is the format's version, a blank, and then fields. A field is its length in decimal, a colon and any bytes.
// The version is 1, but 2 for a client's results. Results of version 1 have no gaps, so their floor is their mark.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "impl/machines/node/call_results.h"
#include "impl/machines/node/node_types.h"
#include "impl/store/transaction.h"

namespace kelpie::machines {

inline constexpr const char* kRosterKey = "cluster/nodes";
[[nodiscard]] store::Key DataKey(const std::string& actor);
// Sequences count for each actor and client. This is the name of such a pair: "<actor>/<client>".
[[nodiscard]] std::string StreamOf(const ClientCall& call);
inline constexpr std::string_view kResultsPrefix = "window/";
// Of the row that has the results of the call's client.
[[nodiscard]] store::Key ResultsKey(const ClientCall& call);
[[nodiscard]] store::Key GrantKey(const std::string& node, std::uint64_t number);

struct OpenIntent {
  actors::ToolIntent intent;
  std::uint64_t token = 0;        // of the activation that may call the tool
  std::uint64_t first_token = 0;  // of the first one that could
};

struct DataRow {
  std::string state;
  std::uint64_t tool_calls = 0;  // how many were intended; the number of the open one
  std::optional<OpenIntent> open;
};

[[nodiscard]] std::string Encode(const DataRow& row);
[[nodiscard]] std::string Encode(const StreamRow& row);
// Requires: the row has a client.
[[nodiscard]] std::string Encode(const ResultsRow& row);
[[nodiscard]] std::string EncodeNames(const std::set<std::string>& names);

// Each returns nothing for a malformed value.
[[nodiscard]] std::optional<DataRow> ParseData(std::string_view value);
[[nodiscard]] std::optional<StreamRow> ParseStream(std::string_view value);
[[nodiscard]] std::optional<ResultsRow> ParseSharedResults(std::string_view value);
[[nodiscard]] std::optional<std::set<std::string>> ParseNames(std::string_view value);

// A malformed row ends the process. Requires: `rows` has data/<actor> and state/<actor>. An actor that has commits but
// no data is a counter from before actors had types; its count is the version of its state.
[[nodiscard]] DataRow DataOf(const store::Rows& rows, const std::string& actor);
// Requires: the row is the one with the results of this client.
[[nodiscard]] ResultsRow DecodeResults(const store::Row& row, const std::string& client);
// Also decodes a grant, which has one name.
[[nodiscard]] std::set<std::string> DecodeRoster(const store::Row& row);

// 64 bits of FNV-1a. It detects a client's mistake, not a forgery.
[[nodiscard]] std::string DigestOf(std::string_view message);
// For records and traces: 52 bits, which a JSON number holds exactly. That of a state covers the open tool call but not
// its tokens, and is 0 for a new actor.
[[nodiscard]] std::uint64_t TraceDigestOf(std::string_view bytes);
[[nodiscard]] std::uint64_t TraceDigestOf(const DataRow& data);
[[nodiscard]] inline std::string IntentDigestOf(const std::string& tool, const std::string& argument) {
  return DigestOf(tool + "=" + argument);
}
// A call as the write-ahead log keeps it, and back.
[[nodiscard]] Operation LogOperationOf(const ClientCall& call);
[[nodiscard]] ClientCall LoggedCallOf(const Operation& operation);

// If the transaction gives a node an actor that it did not have, this adds the row that records the grant.
void IndexGrant(store::Transaction& transaction);

}  // namespace kelpie::machines
