#include "checker/refine/coverage/condition_counts.h"

#include "checker/refine/replay.h"

namespace kelpie::refine {

namespace {

ConditionCounts::Table CountsByExpr(const eval::Evaluator& evaluator) {
  ConditionCounts::Table table;
  for (const eval::TruthCount& count : evaluator.TruthCounts()) {
    table[count.expr.index] = {count.evaluated_count, count.held_count};
  }
  return table;
}

ConditionCounts::Count CountIn(const ConditionCounts::Table& table, std::uint32_t expr) {
  const auto found = table.find(expr);
  return found != table.end() ? found->second : ConditionCounts::Count();
}

}  // namespace

ConditionCounts::ConditionCounts(const eval::Evaluator& search)
    : before_branching_(CountsByExpr(search)), evaluator_(search.Clone()), inversion_(search.program()) {}

void ConditionCounts::Replay(const eval::ClaimedAction* claim, const eval::State& before, const eval::State& after) {
  ReplayStep(*evaluator_, inversion_, claim, before, after, [](const eval::Successor&) { return true; });
}

void ConditionCounts::Divert(Table& table, const std::function<void()>& replay) {
  const Table before = CountsByExpr(*evaluator_);
  replay();
  for (const auto& [expr, after] : CountsByExpr(*evaluator_)) {
    const Count old = CountIn(before, expr);
    for (Count* sum : {&table[expr], &diverted_[expr]}) {
      sum->evaluated += after.evaluated - old.evaluated;
      sum->held += after.held - old.held;
    }
  }
}

void ConditionCounts::Correct(const Table& diverted, std::vector<eval::TruthCount>& truths) const {
  const Table replayed = CountsByExpr(*evaluator_);
  for (eval::TruthCount& truth : truths) {
    const std::uint32_t expr = truth.expr.index;
    if (!replayed.contains(expr)) continue;
    const auto total = [&](std::uint64_t Count::*field) {
      return CountIn(before_branching_, expr).*field + CountIn(replayed, expr).*field -
             CountIn(diverted_, expr).*field + CountIn(diverted, expr).*field;
    };
    truth.evaluated_count = total(&Count::evaluated);
    truth.held_count = total(&Count::held);
  }
}

}  // namespace kelpie::refine
