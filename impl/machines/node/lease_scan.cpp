#include "impl/machines/node/lease_scan.h"

#include <algorithm>
#include <utility>

#include "impl/machines/node/node_rows.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::machines {

void LeaseScan::Pursue(std::int64_t reading_ms, bool is_leaving) {
  if (!is_leaving) {
    due_ms_ = kNeverMs;
    next_ = 0;
    return;
  }
  if (due_ms_ != kNeverMs && reading_ms < due_ms_) return;
  due_ms_ = reading_ms + timing_.reply_timeout_ms;
  store::ReadRequest read{{options_.node + ".scan", options_.process, ++reads_}, {LoadKey(options_.node)}};
  for (std::uint64_t i = 0; i < std::min(next_, kGrantsPerRead); ++i) {
    read.keys.push_back(GrantKey(options_.node, next_ - i));
  }
  out_.reads.push_back(std::move(read));
}

void LeaseScan::Take(std::int64_t reading_ms, const store::ReadReply& reply) {
  if (reply.operation.number != reads_ || reply.outcome != store::Outcome::kOk || due_ms_ == kNeverMs) return;
  const store::Row& load = reply.rows.at(LoadKey(options_.node));
  due_ms_ = reading_ms + timing_.poll_ms;
  if (DecodeCount(load) == 0) return;
  if (next_ == 0) {
    next_ = store::CounterOf(load.version);
    out_.inspections.insert(out_.inspections.end(), options_.founding_actors.begin(), options_.founding_actors.end());
  } else {
    next_ -= std::min(next_, kGrantsPerRead);
  }
  if (next_ != 0) due_ms_ = reading_ms + timing_.retry_ms;
  std::set<std::string> granted;
  for (const auto& [key, row] : reply.rows) {
    if (key != LoadKey(options_.node)) granted.merge(DecodeRoster(row));
  }
  out_.inspections.insert(out_.inspections.end(), granted.begin(), granted.end());
}

}  // namespace kelpie::machines
