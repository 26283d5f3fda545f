#include "impl/wire/schema.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

#include "impl/actors/execute.h"
#include "impl/machines/node/node_rows.h"

namespace kelpie::wire {
namespace {

constexpr std::size_t kValueBytesMax = 4096;
constexpr std::size_t kOperationBytesMax = 64;  // of the client in an operation id, and of a label

// A layout lists the fields in their order. A field is `name=#` for a number, `name=%` for a TTL, `name=@` for a name
// or nothing, `name=*` for any text, or it lists its values between bars.
struct RowLayout {
  std::string_view key;  // a prefix, if it ends with a slash
  std::string_view fields;
};

constexpr auto kLayouts = std::to_array<RowLayout>({
    {"cluster/primary", "holder=@ incarnation=# term=#"},
    {"cluster/view", "number=# term=# members=*"},
    {"member/", "state=Left|Joining|Admitted|Active|Leaving|Failed actors=0|1"},
    {"session/", "incarnation=# ttl_ms=%"},
    {"process/", "incarnation=# address=*"},
    {"load/", "count=#"},
    {"lease/", "holder=@ incarnation=# token=#"},
    {"state/", "version=# token=#"},
    {"activation/", "node=@ process=# token=# version=#"},
    {"journal/",
     "id=# phase=Idle|Preparing|Transferring|Completing|Completed|Failed source=@ target=@ incarnation=# token=# "
     "version=# term=#"},
});

// Removes the text up to the separator, and the separator.
std::string_view TakeUntil(std::string_view& text, char separator) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return part;
}

bool IsNumberUpTo(std::string_view text, std::uint64_t max) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() && number <= max;
}

bool FieldFits(std::string_view value, std::string_view type) {
  if (type == "#") return IsNumberUpTo(value, std::uint64_t{1} << 62U);  // counting on from there cannot overflow
  if (type == "%") return IsNumberUpTo(value, kTtlMsMax);
  if (type == "@") return value.empty() || CheckName(value).empty();
  if (type == "*") return true;
  while (!type.empty()) {
    if (TakeUntil(type, '|') == value) return true;
  }
  return false;
}

bool ValueFits(std::string_view value, std::string_view fields) {
  if (value.size() > kValueBytesMax || TakeUntil(value, ' ') != "1") return false;
  while (!fields.empty()) {
    std::string_view type = TakeUntil(fields, ' ');
    std::string_view field = TakeUntil(value, ' ');
    if (field.find('=') == std::string_view::npos || TakeUntil(field, '=') != TakeUntil(type, '=')) return false;
    if (!FieldFits(field, type)) return false;
  }
  return value.empty();
}

// For a message: short, and without control characters.
std::string Quoted(std::string_view text) {
  std::string quoted(text.substr(0, 2 * kNameBytesMax));
  std::replace_if(
      quoted.begin(), quoted.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return "'" + quoted + "'";
}

bool IsId(std::string_view id) {
  constexpr std::string_view kIdBytes = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
  return !id.empty() && id.size() <= kIdBytesMax && id.find_first_not_of(kIdBytes) == std::string_view::npos;
}

std::string NotAnId(std::string_view id) {
  return Quoted(id) + " is not an id; an id has 1 to " + std::to_string(kIdBytesMax) +
         " letters, digits, underscores, hyphens and dots";
}

bool NamesFit(std::string_view value, std::size_t count_max, std::string (*check)(std::string_view)) {
  const auto names = machines::ParseNames(value);
  return names && names->size() <= count_max &&
         std::all_of(names->begin(), names->end(), [check](const std::string& name) { return check(name).empty(); });
}

// Returns nothing if the key is not one of node_rows.h.
std::optional<bool> NodeRowFits(std::string_view key, const std::optional<std::string>& value) {
  if (key == machines::kRosterKey) return !value || NamesFit(*value, kMembersMax, CheckName);
  const std::string_view kind = TakeUntil(key, '/');
  if (kind == "data" && CheckActorName(key).empty()) return !value || machines::ParseData(*value);
  const std::string_view name = TakeUntil(key, '/');
  if (kind == "window" && CheckActorName(name).empty() && IsId(key)) return !value || machines::ParseStream(*value);
  if (kind == "window" && CheckActorName(name).empty() && key.starts_with(machines::kClientTimeSeparator) &&
      IsNumberUpTo(key.substr(1), machines::kSharedRows - 1)) {
    return !value || machines::ParseSharedResults(*value);
  }
  if (kind == "grant" && CheckName(name).empty() && FieldFits(key, "#")) {
    return !value || NamesFit(*value, 1, CheckActorName);
  }
  return std::nullopt;
}

std::string CheckRows(const store::ReadRequest& request, const store::ReadReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return "";
  for (const store::Key& key : request.keys) {
    if (!reply.rows.contains(key)) return "the reply lacks the row " + key;
  }
  for (const auto& [key, row] : reply.rows) {
    if (std::string problem = CheckRow(key, row.value); !problem.empty()) return problem;
  }
  return "";
}

std::string CheckVersions(const store::Transaction& request, const store::TransactionReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return "";
  for (const store::Write& write : request.writes) {
    if (!reply.versions.contains(write.key)) return "the reply lacks the version of " + write.key;
  }
  return "";
}

}  // namespace

std::string CheckName(std::string_view name) {
  const bool is_word = !name.empty() && name.size() <= kNameBytesMax && name.front() >= 'a' && name.front() <= 'z' &&
                       name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string_view::npos;
  if (!is_word) {
    return Quoted(name) + " is not a name; a name has up to " + std::to_string(kNameBytesMax) +
           " lower-case letters, digits and underscores, and starts with a letter";
  }
  if (name == "store" || name == "world" || name == "commits") return Quoted(name) + " is reserved for a trace file";
  return "";
}

std::string CheckActorName(std::string_view name) {
  const std::size_t colon = name.find(actors::kTypeSeparator);
  if (std::string problem = CheckName(name.substr(0, colon)); !problem.empty()) return problem;
  return colon == std::string_view::npos || IsId(name.substr(colon + 1)) ? "" : NotAnId(name.substr(colon + 1));
}

std::string CheckClient(std::string_view client) {
  const std::string_view id = client.substr(0, client.find(machines::kClientTimeSeparator));
  if (!IsId(id)) return NotAnId(id);
  if (id == client || (client.size() <= kIdBytesMax && machines::TimeOfClient(client) != 0)) return "";
  return Quoted(client) + " is not a temporary client; write NAME@TIME in up to " + std::to_string(kIdBytesMax) +
         " bytes, with the milliseconds since 1970 as TIME";
}

std::string CheckCall(const machines::ClientCall& call) {
  if (std::string problem = CheckActorName(call.actor); !problem.empty()) return problem;
  if (std::string problem = call.client.empty() ? "" : CheckClient(call.client); !problem.empty()) return problem;
  if (call.sequence > std::uint64_t{1} << 62U) return "a call's sequence is at most 2^62";
  if (call.message.size() <= actors::kMessageBytesMax) return "";
  return "a message has at most " + std::to_string(actors::kMessageBytesMax) + " bytes";
}

std::string CheckPeerMessage(const Body& body) {
  constexpr std::size_t kAddressBytesMax = 128;
  const auto check_address = [](const std::string& address) -> std::string {
    return address.size() <= kAddressBytesMax && address != env::kStoreEndpoint ? "" : "an address is malformed";
  };
  if (const auto* order = std::get_if<machines::MigrationOrder>(&body)) return CheckActorName(order->actor);
  if (const auto* answer = std::get_if<machines::PeerAnswer>(&body)) return check_address(answer->owner);
  if (const auto* call = std::get_if<machines::PeerCall>(&body)) {
    const std::string problem = CheckCall(call->call);
    return problem.empty() ? check_address(call->reply_to) : problem;
  }
  const auto* move = std::get_if<machines::MoveInput>(&body);
  if (move == nullptr) return "the message is not one that nodes send each other";
  const std::string problem = CheckActorName(move->actor);
  return !problem.empty() || move->target.empty() ? problem : CheckName(move->target);
}

std::string CheckCluster(const Cluster& cluster) {
  if (!CheckName(cluster.id).empty()) return Quoted(cluster.id) + " is not a cluster id";
  if (cluster.members.size() > kMembersMax) {
    return "a cluster has up to " + std::to_string(kMembersMax) + " members";
  }
  if (cluster.actors.size() > kActorsMax) {
    return "a cluster is founded with up to " + std::to_string(kActorsMax) + " actors";
  }
  std::set<std::string_view> seen;
  for (const auto* names : {&cluster.members, &cluster.actors}) {
    for (const std::string& name : *names) {
      if (std::string problem = CheckName(name); !problem.empty()) return problem;
      if (!seen.insert(name).second) return Quoted(name) + " occurs twice among the members and actors";
    }
  }
  return "";
}

std::string CheckRow(const store::Key& key, const std::optional<std::string>& value) {
  if (key == "cluster/id") return !value || CheckName(*value).empty() ? "" : "the row cluster/id is malformed";
  if (const std::optional<bool> fits = NodeRowFits(key, value)) return *fits ? "" : "the row " + key + " is malformed";
  for (const RowLayout& layout : kLayouts) {
    const bool is_match = layout.key.ends_with('/')
                              ? key.starts_with(layout.key) && CheckActorName(key.substr(layout.key.size())).empty()
                              : key == layout.key;
    if (is_match) return !value || ValueFits(*value, layout.fields) ? "" : "the row " + key + " is malformed";
  }
  return Quoted(key) + " is not the key of a row";
}

std::string CheckTransaction(const store::Transaction& transaction) {
  if (std::max(transaction.operation.client.size(), transaction.label.size()) > kOperationBytesMax) {
    return "the transaction's client or label has more than " + std::to_string(kOperationBytesMax) + " bytes";
  }
  for (const store::Compare& compare : transaction.compares) {
    if (std::string problem = CheckRow(compare.key, std::nullopt); !problem.empty()) return problem;
  }
  for (const store::Write& write : transaction.writes) {
    if (std::string problem = CheckRow(write.key, write.value); !problem.empty()) return problem;
  }
  return "";
}

std::string CheckReply(const Body& request, const Body& reply) {
  const auto* read = std::get_if<store::ReadRequest>(&request);
  const auto* rows = std::get_if<store::ReadReply>(&reply);
  if (read != nullptr && rows != nullptr && read->operation == rows->operation) return CheckRows(*read, *rows);
  const auto* transaction = std::get_if<store::Transaction>(&request);
  const auto* decision = std::get_if<store::TransactionReply>(&reply);
  if (transaction != nullptr && decision != nullptr && transaction->operation == decision->operation) {
    return CheckVersions(*transaction, *decision);
  }
  return "the reply does not answer its request";
}

}  // namespace kelpie::wire
