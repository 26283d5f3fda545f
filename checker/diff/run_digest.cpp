#include "checker/diff/run_digest.h"

#include <string_view>

namespace kelpie::diff {

namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;
// The year 2001, even if seconds since 1970 are read as milliseconds.
constexpr std::int64_t kCalendarNsMin = 1'000'000 * kSecondNs;

// FNV-1a, over bytes and whole numbers.
struct EventHash {
  std::uint64_t bits = 0xcbf29ce484222325;

  void AddNumber(std::int64_t number) { bits = (bits ^ static_cast<std::uint64_t>(number)) * 0x100000001b3; }
  void AddText(std::string_view text) {
    for (const char c : text) AddNumber(static_cast<unsigned char>(c));
  }
  void AddValue(const trace::Value& value) {
    if (value.kind() <= trace::ValueKind::kInt) return AddNumber(value.as_int());
    AddText(value.text());
    for (const trace::Value& element : value.elements()) AddValue(element);
    for (const auto& [name, field] : value.fields()) AddValue(field);
  }
};

}  // namespace

void RunDigest::Add(const trace::file::LocatedEvent& located) {
  const trace::Event& event = located.event;
  if (event.true_ns) return;
  const std::int64_t declared_ns = event.wall_ns.value_or(event.hybrid_ns.value_or(located.time.value_or(0)));
  if (declared_ns >= kCalendarNsMin || located.stamp_ns) {
    const std::int64_t ns = located.stamp_ns.value_or(declared_ns);
    first_ns_ = first_ns_.value_or(ns);
    has_telling_time_ = has_telling_time_ || ns != *first_ns_ || ns % kSecondNs != 0;
  }
  EventHash hash;
  hash.AddNumber(declared_ns);
  if (event.log) hash.AddText(event.log->prefix);
  for (const trace::Claim& claim : event.claims) {
    hash.AddText(claim.action);
    for (const auto& [name, value] : claim.args.named) hash.AddValue(value);
    for (const trace::Value& value : claim.args.positional) hash.AddValue(value);
    for (const trace::Update& update : claim.updates) hash.AddValue(update.value);
  }
  // Without this, a difference in one event could cancel one in another.
  hash.AddNumber(static_cast<std::int64_t>(hash.bits >> 29U));
  sum_ += hash.bits ^ (hash.bits >> 32U);
}

}  // namespace kelpie::diff
