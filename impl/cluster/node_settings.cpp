#include "impl/cluster/node_settings.h"

namespace kelpie::cluster {
namespace {

constexpr std::int64_t kSmallLimitPerThousand = 150;

void MaybeLower(sim::Random& random, std::size_t& limit, std::int64_t low, std::int64_t high) {
  const std::int64_t small = random.Between(low, high);
  if (random.Chance(kSmallLimitPerThousand)) limit = static_cast<std::size_t>(small);
}

}  // namespace

// The window is always small, so that short runs have expired calls.
RunSettings DrawRunSettings(sim::Random random) {
  return {.window = static_cast<std::size_t>(random.Between(2, 4)),
          .has_mixed_ttls = random.Chance(500),
          .has_many_founders = random.Chance(300)};
}

std::int64_t DrawTtlMs(sim::Random random, std::int64_t ttl_ms_max) {
  return random.Chance(500) ? random.Between(ttl_ms_max / 2, ttl_ms_max) : ttl_ms_max;
}

void DrawLimits(sim::Random random, machines::NodeOptions& options) {
  options.call_timeout_ms = random.Between(options.ttl_ms / 3, options.ttl_ms * 2 / 3);
  options.tool_timeout_ms = random.Between(options.ttl_ms / 8, options.ttl_ms / 4);
  options.tool_grace_ms = random.Chance(300) ? random.Between(1, options.ttl_ms / 10) : 0;
  options.tool_attempts_max = static_cast<std::uint64_t>(random.Between(2, 5));
  MaybeLower(random, options.tools_max, 1, 2);
  MaybeLower(random, options.mailbox_max, 2, 6);
  MaybeLower(random, options.calls_max, 4, 12);
  MaybeLower(random, options.backlog_max, 3, 12);
  MaybeLower(random, options.appends_per_sync_max, 1, 3);
  MaybeLower(random, options.submissions_max, 1, 4);
  MaybeLower(random, options.decided_max, 1, 8);
  MaybeLower(random, options.result_rows_max, 1, 3);
}

wal::LogOptions DrawLogOptions(sim::Random random, const std::string& cluster) {
  // Segments are always small, so that short runs have checkpoints.
  wal::LogOptions options{.cluster = cluster, .segment_bytes = std::uint64_t{256} << random.Below(3)};
  if (random.Chance(kSmallLimitPerThousand)) options.log_bytes_max = options.segment_bytes * (2 + random.Below(6));
  return options;
}

}  // namespace kelpie::cluster
