#include "impl/server/small_limits.h"

#include <algorithm>

#include "impl/sim/random.h"

namespace kelpie::server {
namespace {

// Chances per thousand. A limit that slows the node down is lowered seldom.
constexpr std::int64_t kLoweredAlways = 1000;
constexpr std::int64_t kLoweredOften = 500;
constexpr std::int64_t kLoweredSeldom = 150;

auto LimitLowerer(std::uint64_t seed, const char* part) {
  return [seed, random = sim::Random(seed).Split(part)]<typename Limit>(Limit& limit, std::int64_t per_thousand,
                                                                        std::int64_t low, std::int64_t high) mutable {
    const auto small = static_cast<Limit>(random.Between(low, high));
    if (seed != 0 && random.Chance(per_thousand)) limit = std::min(limit, small);
  };
}

}  // namespace

void LowerLimits(std::uint64_t seed, machines::NodeOptions& options) {
  auto lower = LimitLowerer(seed, "machines");
  lower(options.call_timeout_ms, kLoweredAlways, options.ttl_ms, 2 * options.ttl_ms);
  lower(options.tools_max, kLoweredOften, 1, 2);
  lower(options.tool_attempts_max, kLoweredSeldom, 2, 3);
  lower(options.mailbox_max, kLoweredOften, 4, 8);
  lower(options.calls_max, kLoweredOften, 24, 48);
  lower(options.appends_per_sync_max, kLoweredSeldom, 2, 8);
  lower(options.submissions_max, kLoweredSeldom, 8, 16);
  lower(options.decided_max, kLoweredOften, 16, 128);
  lower(options.result_rows_max, kLoweredOften, 4, 6);
}

void LowerLimits(std::uint64_t seed, wal::LogOptions& options) {
  LimitLowerer(seed, "log")(options.segment_bytes, kLoweredOften, 512, 4096);
}

void LowerLimits(std::uint64_t seed, store::RocksOptions& options, std::uint64_t& commits_kept_max) {
  auto lower = LimitLowerer(seed, "store");
  lower(options.known_rows_max, kLoweredAlways, 1, 2);
  lower(options.batch_transactions_max, kLoweredSeldom, 2, 4);
  lower(options.memtable_bytes, kLoweredOften, 128'000, 512'000);
  lower(commits_kept_max, kLoweredOften, 50, 400);
}

}  // namespace kelpie::server
