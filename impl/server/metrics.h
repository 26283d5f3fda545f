// What a node shows over HTTP: its health, and its metrics in the text format of Prometheus.
//
//   ++metrics.calls_committed;                       // from any thread
//   const HttpPage page = PageOf(metrics, conditions, "/metrics", ttl_ms);
#pragma once

#include <atomic>
#include <cstdint>
#include <string_view>

#include "impl/server/conditions.h"
#include "impl/server/http_server.h"

namespace kelpie::server {

// The table in metrics.cpp describes each field.
struct Metrics {
  using Value = std::atomic<std::uint64_t>;

  Value serving = 0;
  Value primary = 0;
  Value view_number = 0;
  Value view_members = 0;
  Value calls = 0;
  Value calls_committed = 0;
  Value calls_accepted = 0;
  Value calls_unknown = 0;
  Value calls_dropped = 0;
  Value calls_open = 0;
  Value calls_forwarded = 0;
  Value wal_undecided = 0;
  Value tool_requests = 0;
  Value store_reads = 0;
  Value store_commits = 0;
  Value store_refusals = 0;
  Value store_unknown = 0;
  Value messages_rejected = 0;
  Value messages_dropped = 0;
  std::atomic<std::int64_t> stepped_ms = 0;  // when the node's thread last updated the gauges; 0: never
};

// A node is healthy if it is serving, its thread has run within `stall_ms`, and no condition says otherwise.
[[nodiscard]] HttpPage PageOf(const Metrics& metrics, const Conditions& conditions, std::string_view path,
                              std::int64_t stall_ms);

}  // namespace kelpie::server
