#include "checker/refine/frontier.h"

#include <algorithm>
#include <unordered_map>

#include "checker/base/chain.h"
#include "checker/liveness/progress.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

std::uint64_t FirstViolationOf(const Candidate& candidate) {
  std::uint64_t first = UINT64_MAX;
  if (!candidate.owed) return first;
  for (const liveness::PropertyState& one : candidate.owed->of_property)
    first = std::min(first, one.violated_at.value_or(UINT64_MAX));
  return first;
}

bool IsPreferred(const Candidate& a, const Candidate& b) {
  if (FirstViolationOf(a) != FirstViolationOf(b)) return FirstViolationOf(a) > FirstViolationOf(b);
  return IsBetter(a.hidden, b.hidden);
}

HiddenStep::~HiddenStep() { base::ReleaseChain(earlier); }

bool IsBetter(const HiddenTrail& a, const HiddenTrail& b) {
  if (LengthOf(a) != LengthOf(b)) return LengthOf(a) < LengthOf(b);
  return a != nullptr && a->before > b->before;
}

std::vector<std::size_t> PositionsOf(const InvariantSet& invariants) {
  std::vector<std::size_t> positions;
  for (std::size_t i = 0, count = invariants.count(); positions.size() < count; ++i) {
    if (invariants[i]) positions.push_back(i);
  }
  return positions;
}

const Candidate* BestCandidate(const Frontier& frontier) {
  const auto fewest = std::ranges::min_element(frontier, {}, [](const Candidate& one) { return LengthOf(one.hidden); });
  return fewest != frontier.end() ? &*fewest : nullptr;
}

std::vector<eval::State> StatesOf(const Frontier& frontier) {
  std::vector<eval::State> states;
  for (const Candidate& candidate : frontier) states.push_back(candidate.state);
  return states;
}

void ShareEqual(const eval::State& known, eval::State& state) {
  for (std::size_t slot = 0; slot < state.size(); ++slot) {
    if (!state[slot].is_same_object(known[slot]) && eval::Same(state[slot], known[slot])) state[slot] = known[slot];
  }
}

void MergeEqual(Frontier& frontier, std::size_t begin) {
  if (frontier.size() < begin + 2) return;
  // Of a few, comparing all costs less than hashes: what they have in common is one object mostly.
  constexpr std::size_t kFew = 8;
  const bool is_few = frontier.size() - begin <= kFew;
  std::unordered_multimap<std::uint64_t, std::size_t> seen;
  std::size_t kept = begin;
  for (std::size_t i = begin; i < frontier.size(); ++i) {
    Candidate& candidate = frontier[i];
    const std::uint64_t hash = is_few ? 0 : eval::HashState(candidate.state);
    const auto is_equal = [&](std::size_t at) {
      return eval::SameState(frontier[at].state, candidate.state) &&
             liveness::IsSame(frontier[at].owed, candidate.owed);
    };
    std::size_t known = begin;
    if (is_few) {
      while (known < kept && !is_equal(known)) ++known;
    } else {
      const auto [first, last] = seen.equal_range(hash);
      const auto found = std::find_if(first, last, [&](const auto& entry) { return is_equal(entry.second); });
      known = found != last ? found->second : kept;
    }
    if (known == kept) {
      if (!is_few) seen.emplace(hash, kept);
      if (kept != i) frontier[kept] = std::move(candidate);
      ++kept;
    } else if (IsPreferred(candidate, frontier[known])) {
      frontier[known] = std::move(candidate);
    }
  }
  frontier.resize(kept);
}

}  // namespace kelpie::refine
