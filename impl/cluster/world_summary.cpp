#include "impl/cluster/world_summary.h"

namespace kelpie::cluster {

WorldSummary SummaryOf(const sim::World& world, std::uint64_t events) {
  return {world.steps(), events, static_cast<std::uint64_t>(world.now_ms()), world.faults()};
}

NamedCounts Named(const WorldSummary& s) {
  return WithExtraFaults(s.faults, {{"steps", s.steps},
                                    {"events", s.events},
                                    {"true_ms", s.true_ms},
                                    {"crashes", s.faults.crashes},
                                    {"pauses", s.faults.pauses},
                                    {"requests_lost", s.faults.requests_lost},
                                    {"replies_lost", s.faults.replies_lost},
                                    {"late", s.faults.late},
                                    {"overtaken", s.faults.overtaken},
                                    {"partitions", s.faults.cuts},
                                    {"cut_off", s.faults.cut_off}});
}

NamedCounts WithExtraFaults(const sim::FaultCounts& faults, NamedCounts named) {
  if (faults.successors > 0) named.emplace_back("successors", faults.successors);
  if (faults.store_errors > 0) named.emplace_back("store_errors", faults.store_errors);
  return named;
}

}  // namespace kelpie::cluster
