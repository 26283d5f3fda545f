#include "checker/driver/stuck/log_position.h"

#include <algorithm>
#include <tuple>

#include "checker/eval/action/branch_ranking.h"
#include "checker/eval/running.h"
#include "checker/explore/store/state_store.h"
#include "checker/program/expr_facts.h"

namespace kelpie::driver {

using explore::LogAccess;

std::vector<LogPosition> LogPosition::Candidates(eval::Evaluator& evaluator, const std::vector<LogAccess>& accesses,
                                                 Expression* given, const eval::State* first) {
  const program::Program& program = evaluator.program();
  std::vector<LogPosition> all;
  for (const LogAccess& access : accesses) {
    if (given != nullptr ? access.slots != given->SlotsIn(program) : !access.is_log) continue;
    const auto log = evaluator.Evaluate(access.log);
    if (!log.ok() || !log.value().is_sequence()) continue;
    const LogPosition one(evaluator, access, log.value(), given);
    if (first == nullptr || one.Of(*first, 1)) all.push_back(one);
  }
  // Beside Log[l], an index that is computed from l looks something up.
  const auto is_plain = [&](const LogPosition& one) {
    return program.expr(one.access_.base).kind == resolve::ExprKind::kVariable;
  };
  const auto is_same_cursor = [&](const LogPosition& a, const LogPosition& b) {
    return given != nullptr || a.access_.base == b.access_.base ||
           (a.access_.slots == b.access_.slots && (is_plain(a) || is_plain(b)));
  };
  // The cursor begins inside the log, and other offsets read ahead or look back.
  const auto rank = [&](const LogPosition& one) {
    const bool begins_inside = first == nullptr || one.Of(*first, 1) >= 1;
    const std::int64_t offset = one.access_.offset;
    return std::tuple(!one.access_.is_log, !is_plain(one), !begins_inside, offset < 0, std::abs(offset), one.length());
  };
  std::ranges::stable_sort(all, {}, rank);
  std::vector<LogPosition> candidates;
  for (const LogPosition& one : all) {
    const auto known = std::ranges::find_if(candidates, [&](const auto& other) { return is_same_cursor(other, one); });
    if (known == candidates.end()) {
      candidates.push_back(one);
    } else if (known->access_.base == one.access_.base && one.access_.offset > known->access_.offset) {
      known->reads_ahead_ = true;
    }
  }
  if (given == nullptr && first != nullptr && candidates.size() == 1 && is_plain(candidates.front()))
    candidates.front().SkipLineOfState(*first);
  return candidates;
}

// A Next that stops at l = Len(Log) reads Log[l] as the line of its present state, and takes Log[l + 1].
void LogPosition::SkipLineOfState(const eval::State& first) {
  if (!reads_ahead_) return;
  eval::State last;
  for (const eval::Value& value : first) last.push_back(value.Copied());
  last[access_.slots.front()] = eval::Value::Int(length() - access_.offset);
  eval::BranchRanking ranking(variables(), nullptr);
  bool moves = false;
  evaluator_->options().running->LookAt(1);
  const eval::Status error = evaluator_->Successors(last, ranking.Request(), [&](const eval::Successor& next) {
    moves = Of(next.state, 2) > length();
    return !moves;
  });
  if (error || moves || !ranking.is_past_bound()) return;
  ++access_.offset;
  reads_ahead_ = false;
}

std::optional<std::int64_t> LogPosition::Of(const eval::State& state, std::uint64_t level) const {
  const program::Program& program = evaluator_->program();
  if (given_ == nullptr && access_.slots.empty()) return static_cast<std::int64_t>(level) + access_.offset;
  std::optional<eval::Value> value;
  if (given_ == nullptr && program.expr(access_.base).kind == resolve::ExprKind::kVariable) {
    value = state[access_.slots.front()];
  } else {
    eval::State own(state.size());
    for (const std::uint32_t slot : access_.slots) own[slot] = state[slot].Copied();
    evaluator_->options().running->LookAt(level);
    if (given_ != nullptr) {
      value = given_->In(own, program);
    } else if (auto computed = evaluator_->Evaluate(access_.base, &own); computed.ok()) {
      value = std::move(computed.value());
    }
  }
  constexpr std::int64_t kPositionMax = INT64_MAX / 2;
  if (!value || !value->is_int() || value->as_int() > kPositionMax || value->as_int() < -kPositionMax)
    return std::nullopt;
  return value->as_int() + (given_ != nullptr ? 0 : access_.offset);
}

std::optional<eval::Value> LogPosition::LineAt(std::int64_t position) const {
  if (position < 1 || position > length()) return std::nullopt;
  return log_.item(static_cast<std::size_t>(position - 1));
}

bool IsAboutCursorAlone(const program::Program& program, const LogPosition& log, resolve::ExprId formula) {
  return program::ExprFacts(program).Of(formula).variables == log.access().slots &&
         explore::LogAccessesOf(program, formula).empty();
}

Furthest FindFurthest(const explore::StateStore& store, const LogPosition& log, std::size_t kept_max) {
  Furthest furthest;
  eval::State state;
  for (auto i = static_cast<std::uint32_t>(store.size()); i-- > 0 && furthest.position <= log.length();) {
    store.Load(i, state);
    const std::int64_t position = log.Of(state, store.level(i)).value_or(0);
    if (position < std::max<std::int64_t>(furthest.position, 1)) continue;
    if (position > furthest.position) furthest = {.position = position};
    furthest.states.push_back(i);
  }
  std::vector<std::uint32_t> all(furthest.states.rbegin(), furthest.states.rend());
  furthest.count = all.size();
  furthest.states.clear();
  const std::size_t half = kept_max / 2;
  for (std::size_t i = 0; i < std::min(all.size(), kept_max); ++i) {
    const bool is_spread = all.size() > kept_max && i >= half;
    furthest.states.push_back(all[is_spread ? half - 1 + (i - half + 1) * (all.size() - half) / (kept_max - half) : i]);
  }
  return furthest;
}

}  // namespace kelpie::driver
