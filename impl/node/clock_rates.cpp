#include "impl/node/clock_rates.h"

#include <algorithm>
#include <iterator>
#include <optional>

namespace kelpie::node {
namespace {

// A clock that the kernel advances only with its timer interrupt is up to this much behind.
constexpr std::int64_t kClockTickMs = 10;

std::string NamesOfNodes(const std::set<std::string>& nodes) {
  std::string names;
  for (const std::string& node : nodes) names += (names.empty() ? "" : " and ") + node;
  return names;
}

}  // namespace

// What one clock read before and after each commit.
class ClockRates::Bounds {
 public:
  explicit Bounds(const std::vector<Stamp>& stamps) {
    for (const Stamp& stamp : stamps) {
      if (stamp.is_request) {
        before_ms_[stamp.version] = stamp.reading_ms;
      } else if (after_ms_.empty() || stamp.version > after_ms_.rbegin()->first) {
        after_ms_[stamp.version] = stamp.reading_ms;
      }
    }
  }

  [[nodiscard]] std::optional<std::int64_t> ReadingBefore(std::uint64_t version) const {
    const auto later = before_ms_.upper_bound(version);
    return later == before_ms_.begin() ? std::nullopt : std::optional(std::prev(later)->second);
  }
  [[nodiscard]] std::optional<std::int64_t> ReadingAfter(std::uint64_t version) const {
    const auto found = after_ms_.lower_bound(version);
    return found == after_ms_.end() ? std::nullopt : std::optional(found->second);
  }

 private:
  std::map<std::uint64_t, std::int64_t> before_ms_;
  std::map<std::uint64_t, std::int64_t> after_ms_;
};

void ClockRates::Add(const std::string& node, const std::string& clock_name, const wire::Record& record) {
  if (const auto* commit = std::get_if<store::CommitRecord>(&record.body))
    versions_[commit->operation] = commit->commit_version;
  if (node.empty()) return;  // no guard reads the store's times, and those of etcd's commits are made up
  const std::int64_t reading_ms = record.time_ns / 1'000'000;
  Clock& clock = clocks_[clock_name];
  clock.nodes.insert(node);
  if (const auto* seen = std::get_if<wire::Seen>(&record.body)) {
    clock.sightings.push_back({reading_ms, seen->commit_version});
  } else if (const auto* requests = std::get_if<wire::Requests>(&record.body)) {
    for (const store::Transaction& request : requests->transactions)
      clock.requests_ms.emplace(request.operation, reading_ms);
  }
}

std::vector<ClockRates::Stamp> ClockRates::StampsOf(const Clock& clock) const {
  std::vector<Stamp> stamps = clock.sightings;
  for (const auto& [operation, reading_ms] : clock.requests_ms) {
    const auto commit = versions_.find(operation);
    if (commit != versions_.end()) stamps.push_back({reading_ms, commit->second, true});
  }
  std::ranges::stable_sort(stamps, {}, &Stamp::reading_ms);
  return stamps;
}

std::int64_t ClockRates::ExcessOf(const Nesting& nesting) const {
  return (nesting.inner_ms - kClockTickMs) * (1000 - rho_per_thousand_) -
         (nesting.outer_ms + kClockTickMs) * (1000 + rho_per_thousand_);
}

// An inner interval begins with a sighting and ends with a request. The excess is linear in both ends, so the best
// beginning so far is the best for every later end.
ClockRates::Nesting ClockRates::WorstNesting(const std::vector<Stamp>& inner, const Bounds& outer) const {
  Nesting worst;
  std::optional<Nesting> begin;
  for (const Stamp& stamp : inner) {
    const auto outer_ms = stamp.is_request ? outer.ReadingAfter(stamp.version) : outer.ReadingBefore(stamp.version);
    if (!outer_ms) continue;
    const Nesting readings{stamp.reading_ms, *outer_ms};
    if (!stamp.is_request) {
      if (!begin || ExcessOf(readings) < ExcessOf(*begin)) begin = readings;
    } else if (begin) {
      const Nesting nesting{readings.inner_ms - begin->inner_ms, readings.outer_ms - begin->outer_ms};
      if (ExcessOf(nesting) > ExcessOf(worst)) worst = nesting;
    }
  }
  return worst;
}

std::string ClockRates::FindBreach() const {
  std::map<std::string, std::vector<Stamp>> stamps;
  for (const auto& [name, clock] : clocks_) stamps[name] = StampsOf(clock);
  for (const auto& [outer_name, outer] : clocks_) {
    const Bounds bounds(stamps.at(outer_name));
    for (const auto& [inner_name, inner] : clocks_) {
      if (inner_name == outer_name) continue;
      const Nesting worst = WorstNesting(stamps.at(inner_name), bounds);
      if (ExcessOf(worst) <= 0) continue;
      return "the clock of " + NamesOfNodes(inner.nodes) + " advanced by " + std::to_string(worst.inner_ms) +
             " ms while that of " + NamesOfNodes(outer.nodes) + " advanced by at most " +
             std::to_string(worst.outer_ms) + " ms, which --rho " + std::to_string(rho_per_thousand_) +
             " does not allow";
    }
  }
  return "";
}

}  // namespace kelpie::node
