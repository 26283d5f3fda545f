// Feeds the events of one long trace to several specifications at once, batch by batch.
//
//   ParallelSpecs(sides, thread_count, nullptr).FeedAll([&](ParallelSpecs::Placed& next) { ...; return has_next; });
//
// With several threads, the calling one first reads the next batch. Each thread then takes the slowest specification
// that has not yet seen the present one. The batches are the same for any number of threads, and so are the results.
// Only a sole thread frees strings, so one thread does all the work once the process has 250,000 of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/driver/spec_side.h"
#include "checker/os/worker_pool.h"
#include "checker/refine/time_limit.h"
#include "checker/value/function_ref.h"
#include "checker/value/symbol.h"

namespace kelpie::driver {

class ParallelSpecs {
 public:
  static constexpr std::uint64_t kEventsMin = 2'000;  // the first events go to each specification in turn

  struct Placed {
    trace::Event event;
    refine::EventReference where;
  };
  // Sets the next event. False: there is none.
  using Reader = eval::FunctionRef<bool(Placed&)>;

  // Whether the order in which the specifications get an event has no effect.
  [[nodiscard]] static bool CanShare(const std::vector<SpecSide>& sides, const CheckOptions& options);

  // Requires: CanShare; with several threads, no side has a solver. A solver belongs to the thread that starts it, so
  // FeedAll then throws symbolic::SolverBan::Breach if a side needs one.
  ParallelSpecs(std::vector<SpecSide>& sides, std::size_t thread_count, const refine::TimeLimit* time_limit);

  // Ends with the events, or when no specification needs more. Only the calling thread calls `read`.
  void FeedAll(Reader read);

 private:
  struct Member {
    SpecSide* side;
    double seconds = 0;  // for the last batch
  };
  struct Batch {
    std::vector<Placed> events;  // its elements are reused
    std::size_t size = 0;
    bool is_last = false;
  };

  void ReadNextBatch(Reader read);
  void FeedBatch(Reader read);
  void Feed(Member& member) const;

  std::vector<Member> members_;
  Batch batch_;
  Batch next_;
  std::size_t thread_count_;
  const refine::TimeLimit* time_limit_;
  std::optional<eval::CountedStrings> keeps_strings_;
  std::optional<os::WorkerPool> threads_;
};

}  // namespace kelpie::driver
