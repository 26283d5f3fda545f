#include "tests/reference_system/runs/shrink.h"

#include <algorithm>
#include <set>
#include <vector>

namespace kelpie::cli {
namespace {

constexpr std::uint64_t kSeedsTried = 12;

class Shrinker {
 public:
  Shrinker(const JudgedRuns& runs, cluster::SystemOptions options, std::string spec, int tries_max)
      : runs_(runs), best_(std::move(options)), spec_(std::move(spec)), tries_left_(tries_max) {
    best_.lists_faults = true;
    // What the system does not have need not be tried.
    const bool has_clients = best_.system == "log" || best_.system == "store";
    if (!has_clients) best_.clients = 1;
    if (has_clients && best_.clients == 0) best_.clients = cluster::SizesOf(best_).front().second;
    if (has_clients) best_.lease.nodes = 1;
    if (has_clients || best_.system == "membership") best_.lease.actors = 1;
    const JudgedRun run = runs_.Judge(best_, spec_);
    reason_ = run.reason;
    faults_ = run.run.faults;
  }

  Shrunk Run(int tries_max) {
    Shrunk shrunk;
    CutSteps();
    shrunk.steps_before = best_.lease.steps;
    shrunk.faults_before = faults_.size();
    while (TrySizes() || TrySeeds()) {
    }
    TryFaults();
    CutSteps();
    shrunk.options = best_;
    shrunk.options.kept_faults.emplace(faults_.begin(), faults_.end());
    shrunk.reason = reason_;
    shrunk.faults = faults_.size();
    shrunk.tries = tries_max - tries_left_;
    return shrunk;
  }

 private:
  // Whether it violates for the same reason; then it is the best so far.
  bool Take(const cluster::SystemOptions& candidate) {
    if (tries_left_ <= 0) return false;
    --tries_left_;
    const JudgedRun run = runs_.Judge(candidate, spec_);
    if (run.exit != 1 || run.reason != reason_) return false;
    best_ = candidate;
    faults_ = run.run.faults;
    return true;
  }

  // A run with fewer steps is the beginning of the same run, so the end is found by halving.
  void CutSteps() {
    std::uint64_t too_few = 0;
    while (best_.lease.steps - too_few > 1 && tries_left_ > 0) {
      cluster::SystemOptions candidate = best_;
      candidate.lease.steps = (best_.lease.steps + too_few) / 2;
      if (!Take(candidate)) too_few = candidate.lease.steps;
    }
  }

  bool TrySizes() {
    const auto smaller = [&](auto member) {
      cluster::SystemOptions candidate = best_;
      if (member(candidate) <= 1) return false;
      --member(candidate);
      if (!Take(candidate)) return false;
      CutSteps();
      return true;
    };
    const bool has_fewer_nodes = smaller([](auto& o) -> std::size_t& { return o.lease.nodes; });
    const bool has_fewer_actors = smaller([](auto& o) -> std::size_t& { return o.lease.actors; });
    const bool has_fewer_clients = smaller([](auto& o) -> std::size_t& { return o.clients; });
    return has_fewer_nodes || has_fewer_actors || has_fewer_clients;
  }

  bool TrySeeds() {
    for (std::uint64_t seed = 1; seed <= kSeedsTried; ++seed) {
      cluster::SystemOptions candidate = best_;
      candidate.lease.seed = seed;
      candidate.lease.steps /= 2;
      if (candidate.lease.steps == 0 || !Take(candidate)) continue;
      CutSteps();
      return true;
    }
    return false;
  }

  bool TryWithout(std::size_t first, std::size_t count) {
    cluster::SystemOptions candidate = best_;
    candidate.kept_faults.emplace();
    for (std::size_t i = 0; i < faults_.size(); ++i) {
      if (i < first || i >= first + count) candidate.kept_faults->insert(faults_[i]);
    }
    return Take(candidate);
  }

  // In ever smaller parts, from the last to the first: what is left out changes what comes behind it.
  void TryFaults() {
    for (std::size_t part = faults_.size(); part > 0;) {
      const std::size_t before = faults_.size();
      std::size_t end = before;
      while (end > 0 && tries_left_ > 0) {
        const std::size_t begin = end > part ? end - part : 0;
        (void)TryWithout(begin, end - begin);
        end = std::min(begin, faults_.size());
      }
      // Single ones until each of them is needed.
      if (part > 1 || faults_.size() == before || tries_left_ <= 0) part /= 2;
    }
  }

  const JudgedRuns& runs_;
  cluster::SystemOptions best_;
  std::string spec_;
  std::string reason_;
  std::vector<std::string> faults_;
  int tries_left_;
};

}  // namespace

std::string Shrunk::Text() const {
  return "violates " + reason + "\n  after " + std::to_string(options.lease.steps) +
         " steps (before: " + std::to_string(steps_before) + ") with " + std::to_string(faults) +
         " faults (before: " + std::to_string(faults_before) + "), found in " + std::to_string(tries) +
         " runs\n  replay: " + ReplayOf(options);
}

Shrunk Shrink(const JudgedRuns& runs, const cluster::SystemOptions& options, const std::string& spec, int tries_max) {
  return Shrinker(runs, options, spec, tries_max).Run(tries_max);
}

}  // namespace kelpie::cli
