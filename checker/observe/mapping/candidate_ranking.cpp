#include "checker/observe/mapping/candidate_ranking.h"

#include <algorithm>
#include <utility>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

void CandidateRanking::Test(ExprId conjunct, const eval::State& before, const eval::State& after) {
  constexpr std::uint64_t kDistanceMax = UINT32_MAX;  // of one conjunct, so that the sum cannot overflow
  const eval::Result<bool> holds = states_.Holds(conjunct, before, after);
  if (!holds.ok() || !holds.value()) ++rank_.failed_count;
  if (rank_.failed_count > 0) ++rank_.unreached_count;
  // A message of another type lacks the field, as a rule; the conjunct about its type is the one to show.
  if (!holds.ok() || holds.value()) return;
  const Candidates::Difference& difference = differences_.emplace_back(Compare(conjunct, before, after));
  if (!difference.has || !difference.has->is_int() || !difference.wanted.is_int()) return;
  const std::int64_t low = std::min(difference.has->as_int(), difference.wanted.as_int());
  const std::int64_t high = std::max(difference.has->as_int(), difference.wanted.as_int());
  rank_.distance += std::min(static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low), kDistanceMax);
}

bool CandidateRanking::Add(const eval::Value& value) {
  ++candidates_.count;
  const Rank rank = std::exchange(rank_, {});
  const auto at = std::ranges::upper_bound(ranks_, rank.key(), {}, &Rank::key) - ranks_.begin();
  ranks_.insert(ranks_.begin() + at, rank);
  candidates_.nearest.insert(candidates_.nearest.begin() + at, {value, std::exchange(differences_, {})});
  if (ranks_.size() > Candidates::kShownMax) {
    ranks_.pop_back();
    candidates_.nearest.pop_back();
  }
  return at == 0;
}

Candidates::Difference CandidateRanking::Compare(ExprId conjunct, const eval::State& before, const eval::State& after) {
  const resolve::Expr& e = states_.module().expr(conjunct);
  const bool is_equation = IsBuiltin(e, resolve::Builtin::kEqual);
  for (std::size_t side = 0; is_equation && side < 2; ++side) {
    const Uses& other = states_.uses().Of(e.operands[1 - side]);
    if (states_.uses().Of(e.operands[side]).bound.empty() || !other.bound.empty()) continue;
    const eval::Result<eval::Value> has = states_.Evaluate(e.operands[side], before, after);
    const eval::Result<eval::Value> wanted = states_.Evaluate(e.operands[1 - side], before, after);
    if (!has.ok() || !wanted.ok()) break;
    return {states_.module().expr(e.operands[side]).span, "", has.value(), wanted.value(),
            other.reads_event && other.is_of_event()};
  }
  return {e.span, "", std::nullopt};
}

}  // namespace kelpie::observe
