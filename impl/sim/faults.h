// What may go wrong in a simulated world, and how often. One options struct for all of it.
//
//   FaultOptions faults = Swarm(Random(seed).Split("swarm"), ttl_ms, rho);
//   faults.pause_gap_ms = 0;   // no pauses in this run
//
// THE ENVELOPE. A correct cluster stays correct under any mix of these, and the judge says
// *conforms*:
//   clocks      every node's clock runs at a whole rate per thousand within 1000 +- rho, at
//               every millisecond; it never jumps and goes on through pauses and crashes;
//   messages    are delayed, reordered, lost, or delivered very late; a request to the store may wait
//               for the very moment at which somebody has changed what it compares;
//   copies      of what nodes tell each other (orders, calls, submissions, their answers) arrive,
//               too, soon or late;
//   partitions  some places do not reach the others, or the store, or in one direction only, for a
//               while; what was on its way is lost, or arrives when the cut is healed;
//   processes   pause for any time with inputs held, crash with all memory lost, and restart
//               as a new incarnation; one that is paused for longer than its session lasts may get
//               a successor, and run again when that has opened the node's session;
//   the store   is one linearizable service that loses nothing; it may answer a request with an error;
//   disks       keep what was synced; of the rest, bytes and names, a loss of power takes any
//               part; syncs fail and lose what they covered;
//               they are full for a while.
// OUTSIDE: a rate beyond rho, a jump of a monotonic clock, a successor beside a process whose session
// is still live, a store that forgets, a second copy of a request to the store or to a tool (their paths are
// connections: a transaction that comes twice is refused the second time, by its own change, and the refusal may be
// heard first; a client that sends one again knows that, see TransactionClient), and disks that change what was synced.
// Only two produce one of those, and only when they are asked for:
//   clock_fault  then two nodes may believe at once, and fencing must hold all the same;
//   decay        then what was accepted may be lost, and nobody may be told anything wrong: the
//                node says what is damaged, and serves no more.
//
// Every fault kind is off when its rate is 0. All draws are integers.
#pragma once

#include <cstdint>

#include "impl/sim/random.h"

namespace kelpie::sim {

struct FaultOptions {
  // Clocks.
  std::int64_t rho_per_thousand = 50;             // the bound itself
  bool drift = true;                              // off: every clock runs at exactly 1000
  std::int64_t drift_extreme_per_thousand = 700;  // how often a rate is one of the two bounds
  std::int64_t drift_segment_ms_max = 4000;       // a rate stays for 1..this many ms
  bool clock_fault = false;  // outside the envelope: clocks stand still or run at twice the rate for a while

  // Messages, each direction separately.
  std::int64_t delay_ms_min = 1;
  std::int64_t delay_ms_max = 12;
  bool reorder = true;  // off: messages of one direction between two endpoints keep their order
  std::int64_t request_loss_per_thousand = 15;
  std::int64_t reply_loss_per_thousand = 15;
  std::int64_t late_per_thousand = 20;  // a request that lands late_ms_min..late_ms_max after it was sent
  std::int64_t late_ms_min = 200;
  std::int64_t late_ms_max = 3000;
  std::int64_t copied_per_thousand = 20;  // messages between nodes, where they may be (Network::MayCopy)
  // A request that is overtaken: it lands as soon as something that it compares has changed, and at the latest after
  // overtaken_ms_max. Half of the time its whole connection stalls with it, so that it is somebody else's change.
  std::int64_t overtaken_per_thousand = 10;
  std::int64_t overtaken_ms_max = 5000;

  // Partitions (impl/sim/partitions.h), one at a time. A gap of 0: never.
  std::int64_t partition_gap_ms = 5000;
  std::int64_t partition_ms_max = 2500;

  // Processes. A gap of 0 switches the kind off; else the next one comes 1..2*gap ms after
  // the last one of that node ended.
  std::int64_t pause_gap_ms = 2500;
  std::int64_t pause_ms_max = 2500;
  std::int64_t crash_gap_ms = 6000;
  std::int64_t down_ms_max = 2500;
  // Of pauses: the supervisor takes the process for dead and starts the next one (ProcessHooks::has_session).
  std::int64_t successor_per_thousand = 0;
  // Of requests to the store: the reply is an error (store::SimStore).
  std::int64_t store_error_per_thousand = 0;
  // Disks.
  std::int64_t sync_failure_per_thousand = 15;
  std::int64_t power_failure_per_thousand = 600;  // of crashes: the machine's power is gone, too
  std::int64_t disk_full_gap_ms = 4000;           // 0: it is never full
  std::int64_t decay_gap_ms = 0;  // outside the envelope: bits and sectors that were synced change (Disk::Decay)

  std::int64_t pivot_ms = 1000;  // the TTL: half of all pauses end close to it, where mistakes show
};

// How much faster or slower than true time clocks go, where the protocol does not say.
inline constexpr std::int64_t kRhoPerThousand = 50;

// Draws a mix: each kind of fault is off in about one run of five, the others get an intensity
// of their own, so that rare combinations and long quiet stretches both occur.
[[nodiscard]] FaultOptions Swarm(Random random, std::int64_t ttl_ms, std::int64_t rho_per_thousand,
                                 bool clock_fault = false);

// Faults that Swarm never draws. A run has them only if it asks for them.
struct ExtraFaults {
  bool successors = false;
  bool store_errors = false;
};
[[nodiscard]] FaultOptions With(FaultOptions faults, const ExtraFaults& extra);

// Nothing goes wrong: exact clocks, one millisecond each way.
[[nodiscard]] FaultOptions NoFaults(std::int64_t rho_per_thousand);

}  // namespace kelpie::sim
