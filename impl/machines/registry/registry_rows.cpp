#include "impl/machines/registry/registry_rows.h"

#include "impl/machines/row_text.h"

namespace kelpie::machines {

store::Key SeatKey(const std::string& node) { return "seat/" + node; }
store::Key BeatKey(const std::string& node) { return "beat/" + node; }
store::Key LoadKey(const std::string& node) { return "load/" + node; }
store::Key PlacementKey(const std::string& actor) { return "placement/" + actor; }
store::Key CrashesKey(const std::string& actor) { return "crashes/" + actor; }

std::string Encode(const SeatRow& row) {
  return "1 evicted=" + std::to_string(row.is_evicted ? 1 : 0) + " incarnation=" + std::to_string(row.incarnation) +
         " address=" + row.address;
}

std::string Encode(const PlacementRow& row) {
  return "1 node=" + row.node + " incarnation=" + std::to_string(row.incarnation) +
         " seat=" + std::to_string(row.seat) + " token=" + std::to_string(row.token);
}

std::string EncodeBeat(std::int64_t ttl_ms) { return "1 ttl=" + std::to_string(ttl_ms); }

std::string EncodeCount(std::uint64_t count) { return "1 count=" + std::to_string(count); }

std::string EncodeCrashes(std::uint64_t count, const store::OperationId& failure) {
  return EncodeCount(count) + " client=" + failure.client + " incarnation=" + std::to_string(failure.incarnation) +
         " number=" + std::to_string(failure.number);
}

SeatRow DecodeSeat(const store::Row& row) {
  if (!row.value) return {};
  return {NumberIn<int>(*row.value, "evicted") != 0, NumberIn<std::uint64_t>(*row.value, "incarnation"),
          std::string(FieldIn(*row.value, "address"))};
}

PlacementRow DecodePlacement(const store::Row& row) {
  if (!row.value) return {};
  return {std::string(FieldIn(*row.value, "node")), NumberIn<std::uint64_t>(*row.value, "incarnation"),
          NumberIn<std::uint64_t>(*row.value, "seat"), NumberIn<std::int64_t>(*row.value, "token")};
}

std::optional<std::int64_t> DecodeBeat(const store::Row& row) {
  if (!row.value) return std::nullopt;
  return NumberIn<std::int64_t>(*row.value, "ttl");
}

std::uint64_t DecodeCount(const store::Row& row) {
  return row.value ? NumberIn<std::uint64_t>(*row.value, "count") : 0;
}

store::OperationId DecodeFailure(const store::Row& crashes) {
  if (!crashes.value) return {};
  return {std::string(FieldIn(*crashes.value, "client")), NumberIn<std::uint64_t>(*crashes.value, "incarnation"),
          NumberIn<std::uint64_t>(*crashes.value, "number")};
}

}  // namespace kelpie::machines
