#include "impl/machines/node/node_rows.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cstring>
#include <limits>
#include <utility>

#include "impl/env/check.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::machines {
namespace {

constexpr std::string_view kFieldsVersion = "1 ";
constexpr std::string_view kStreamVersion = "2 ";
constexpr std::string_view kHexDigits = "0123456789abcdef";

using Digits = std::array<char, std::numeric_limits<std::uint64_t>::digits10 + 1>;

std::string_view DecimalOf(std::uint64_t number, Digits& digits) {
  return {digits.data(), std::to_chars(digits.begin(), digits.end(), number).ptr};
}

void PutField(std::string& value, std::string_view field) {
  Digits digits;
  value.append(DecimalOf(field.size(), digits)).append(1, ':').append(field);
}
void PutField(std::string& value, std::uint64_t number) {
  Digits digits;
  PutField(value, DecimalOf(number, digits));
}

// After the first malformed field all fields are empty, and is_valid() is false.
class FieldReader {
 public:
  explicit FieldReader(std::string_view value, std::string_view version = kFieldsVersion)
      : is_valid_(value.starts_with(version)) {
    if (is_valid_) rest_ = value.substr(version.size());
  }

  std::string Bytes() { return std::string(Next()); }
  std::uint64_t Number() { return Parse(Next()); }
  [[nodiscard]] bool has_more() const { return is_valid_ && !rest_.empty(); }
  [[nodiscard]] bool is_valid() const { return is_valid_; }

 private:
  std::string_view Next() {
    const auto colon = static_cast<std::size_t>(std::find(rest_.begin(), rest_.end(), ':') - rest_.begin());
    const std::uint64_t size = Parse(rest_.substr(0, colon));
    is_valid_ = is_valid_ && size < rest_.size() - colon;
    if (!is_valid_) return "";
    const std::string_view field = rest_.substr(colon + 1, size);
    rest_.remove_prefix(colon + 1 + size);
    return field;
  }
  std::uint64_t Parse(std::string_view digits) {
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    is_valid_ = is_valid_ && error == std::errc() && end == digits.data() + digits.size();
    return number;
  }

  bool is_valid_;
  std::string_view rest_;
};

void PutResult(std::string& value, std::uint64_t sequence, const StoredResult& result) {
  PutField(value, sequence);
  PutField(value, result.digest);
  PutField(value, result.reply);
}

std::pair<std::uint64_t, StoredResult> ReadResult(FieldReader& fields) {
  const std::uint64_t sequence = fields.Number();
  return {sequence, StoredResult{fields.Bytes(), fields.Bytes()}};
}

std::uint64_t HashOf(std::string_view bytes) {
  std::uint64_t hash = 0xcbf29ce484222325U;
  for (const char byte : bytes) hash = (hash ^ static_cast<unsigned char>(byte)) * 0x100000001b3U;
  return hash;
}

constexpr unsigned kTraceDigestShift = 12;

std::uint64_t MixWord(std::uint64_t hash, std::uint64_t word) {
  hash = (hash ^ word) * 0x9e3779b97f4a7c15U;
  return hash ^ (hash >> 32U);
}

// Eight bytes at a time, because a state can have 256 KiB.
std::uint64_t MixBytes(std::uint64_t hash, std::string_view bytes) {
  static_assert(std::endian::native == std::endian::little, "all machines of a run must compute the same digests");
  hash = MixWord(hash, bytes.size() + 1);
  std::uint64_t word = 0;
  for (; bytes.size() >= sizeof word; bytes.remove_prefix(sizeof word)) {
    std::memcpy(&word, bytes.data(), sizeof word);
    hash = MixWord(hash, word);
  }
  for (const char byte : bytes) word = (word << 8U) | static_cast<unsigned char>(byte);
  return MixWord(MixWord(hash, word), 0);
}

template <typename Row>
Row Required(std::optional<Row> row) {
  IMPL_CHECK(row.has_value(), "a row of the node is malformed");
  return std::move(*row);
}

}  // namespace

store::Key DataKey(const std::string& actor) { return "data/" + actor; }
std::string StreamOf(const ClientCall& call) { return call.actor + "/" + call.client; }
store::Key ResultsKey(const ClientCall& call) {
  store::Key key = store::Key(kResultsPrefix).append(call.actor).append(1, '/');
  if (TimeOfClient(call.client) == 0) return key.append(call.client);
  // The low bits of the hash depend only on the low bits of the name's bytes.
  constexpr std::uint64_t kPrime = 1'000'003;
  return key.append(1, kClientTimeSeparator).append(std::to_string(HashOf(call.client) % kPrime % kSharedRows));
}
store::Key GrantKey(const std::string& node, std::uint64_t number) {
  return "grant/" + node + "/" + std::to_string(number);
}

std::string Encode(const DataRow& row) {
  std::string value(kFieldsVersion);
  PutField(value, row.state);
  PutField(value, row.tool_calls);
  if (!row.open) return value;
  PutField(value, row.open->intent.tool);
  PutField(value, row.open->intent.argument);
  PutField(value, row.open->token);
  PutField(value, row.open->first_token);
  return value;
}

std::string Encode(const StreamRow& row) {
  std::string value(kStreamVersion);
  PutField(value, row.window.low_water);
  PutField(value, row.floor);
  PutField(value, row.gaps.size());
  for (const auto& [last, first] : row.gaps) {
    PutField(value, first);
    PutField(value, last);
  }
  PutField(value, row.late.size());
  for (const auto& [sequence, result] : row.late) PutResult(value, sequence, result);
  for (const auto& [sequence, result] : row.window.results) PutResult(value, sequence, result);
  return value;
}

std::string Encode(const ResultsRow& row) {
  if (TimeOfClient(row.clients.begin()->first) == 0) return Encode(row.clients.begin()->second);
  std::string value(kFieldsVersion);
  PutField(value, row.horizon);
  for (const auto& [client, stream] : row.clients) {
    PutField(value, client);
    PutField(value, Encode(stream));
  }
  return value;
}

std::string EncodeNames(const std::set<std::string>& names) {
  std::string value(kFieldsVersion);
  for (const std::string& name : names) PutField(value, name);
  return value;
}

std::optional<DataRow> ParseData(std::string_view value) {
  FieldReader fields(value);
  DataRow row{fields.Bytes(), fields.Number(), std::nullopt};
  if (fields.has_more()) row.open = OpenIntent{{fields.Bytes(), fields.Bytes()}, fields.Number(), fields.Number()};
  if (!fields.is_valid() || fields.has_more()) return std::nullopt;
  return row;
}

std::optional<StreamRow> ParseStream(std::string_view value) {
  const bool has_gaps = value.starts_with(kStreamVersion);
  FieldReader fields(value, has_gaps ? kStreamVersion : kFieldsVersion);
  StreamRow row;
  row.floor = row.window.low_water = fields.Number();
  if (has_gaps) {
    row.floor = fields.Number();
    for (std::uint64_t count = fields.Number(); count > 0 && fields.is_valid(); --count) {
      const std::uint64_t first = fields.Number();
      row.gaps[fields.Number()] = first;
    }
    for (std::uint64_t count = fields.Number(); count > 0 && fields.is_valid(); --count) {
      row.late.push_back(ReadResult(fields));
    }
  }
  while (fields.has_more()) row.window.results.insert(row.window.results.end(), ReadResult(fields));
  if (!fields.is_valid()) return std::nullopt;
  return row;
}

std::optional<ResultsRow> ParseSharedResults(std::string_view value) {
  FieldReader fields(value);
  ResultsRow row{fields.Number(), {}};
  while (fields.has_more()) {
    std::string client = fields.Bytes();
    std::optional<StreamRow> stream = ParseStream(fields.Bytes());
    if (!stream || TimeOfClient(client) == 0) return std::nullopt;
    row.clients.emplace_hint(row.clients.end(), std::move(client), std::move(*stream));
  }
  if (!fields.is_valid()) return std::nullopt;
  return row;
}

std::optional<std::set<std::string>> ParseNames(std::string_view value) {
  FieldReader fields(value);
  std::set<std::string> names;
  while (fields.has_more()) names.insert(fields.Bytes());
  if (!fields.is_valid()) return std::nullopt;
  return names;
}

DataRow DataOf(const store::Rows& rows, const std::string& actor) {
  if (const auto& value = rows.at(DataKey(actor)).value) return Required(ParseData(*value));
  const std::uint64_t count = DecodeActorState(rows.at(StateKey(actor))).version;
  return {.state = count == 0 ? "" : std::to_string(count)};
}

ResultsRow DecodeResults(const store::Row& row, const std::string& client) {
  if (!row.value) return {};
  if (TimeOfClient(client) != 0) return Required(ParseSharedResults(*row.value));
  ResultsRow results;
  results.clients.emplace(client, Required(ParseStream(*row.value)));
  return results;
}

std::set<std::string> DecodeRoster(const store::Row& row) {
  return row.value ? Required(ParseNames(*row.value)) : std::set<std::string>{};
}

std::string DigestOf(std::string_view message) { return std::to_string(HashOf(message)); }

std::uint64_t TraceDigestOf(std::string_view bytes) { return MixBytes(0, bytes) >> kTraceDigestShift; }

std::uint64_t TraceDigestOf(const DataRow& data) {
  if (data.state.empty() && data.tool_calls == 0 && !data.open) return 0;
  std::uint64_t hash = MixBytes(MixWord(0, data.tool_calls), data.state);
  if (data.open) hash = MixBytes(MixBytes(hash, data.open->intent.tool), data.open->intent.argument);
  return hash >> kTraceDigestShift;
}

// The log's text has no room for blanks and zero bytes, so these, and all that is not printable, become %xx.
Operation LogOperationOf(const ClientCall& call) {
  std::string data;
  for (const char byte : call.message) {
    const auto code = static_cast<unsigned char>(byte);
    if (code > ' ' && code <= '~' && byte != '%') {
      data += byte;
    } else {
      data += {'%', kHexDigits[code / 16], kHexDigits[code % 16]};
    }
  }
  return {StreamOf(call), call.sequence, std::move(data)};
}

ClientCall LoggedCallOf(const Operation& operation) {
  const std::size_t slash = operation.client.find('/');
  ClientCall call{operation.client.substr(0, slash), operation.client.substr(slash + 1), operation.key, ""};
  const std::string& data = operation.data;
  for (std::size_t at = 0; at < data.size(); ++at) {
    if (data[at] == '%' && at + 2 < data.size()) {
      call.message += static_cast<char>(16 * kHexDigits.find(data[at + 1]) + kHexDigits.find(data[at + 2]));
      at += 2;
    } else {
      call.message += data[at];
    }
  }
  return call;
}

// The grant's number is the version that the transaction gives to load/<node>, so no two grants share one.
void IndexGrant(store::Transaction& transaction) {
  const store::Key prefix = LeaseKey("");
  const auto write = std::find_if(transaction.writes.begin(), transaction.writes.end(),
                                  [&](const store::Write& one) { return one.key.starts_with(prefix); });
  if (write == transaction.writes.end()) return;
  const std::string actor = write->key.substr(prefix.size());
  const std::string holder = DecodeLease({.value = write->value}).value_or(LeaseRow{}).holder;
  for (const store::Compare& compare : transaction.compares) {
    if (compare.key != LoadKey(holder)) continue;
    transaction.writes.push_back({GrantKey(holder, store::CounterOf(compare.version) + 1), EncodeNames({actor})});
  }
}

}  // namespace kelpie::machines
