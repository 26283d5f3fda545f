#include "checker/liveness/progress.h"

#include <algorithm>
#include <set>
#include <utility>

namespace kelpie::liveness {

using eval::State;
using Op = eval::TemporalFormula::Op;

namespace {

// Ends the look at one position; stays in this file.
struct Failure {
  eval::EvalError error;
};

const Obligations kNothingOwed(1);  // one set, and it is empty
const Obligations kNothingWillDo;

// Sets that contain another one say no more than that one.
Obligations Shortest(Obligations sets) {
  constexpr std::size_t kSetsMax = 1'000;  // a formula that leaves more open is not decided
  std::sort(sets.begin(), sets.end(),
            [](const auto& a, const auto& b) { return a.size() != b.size() ? a.size() < b.size() : a < b; });
  Obligations kept;
  for (auto& set : sets) {
    const bool is_said = std::any_of(kept.begin(), kept.end(), [&](const auto& less) {
      return std::includes(set.begin(), set.end(), less.begin(), less.end());
    });
    if (!is_said) kept.push_back(std::move(set));
    if (kept.size() > kSetsMax)
      throw Failure{{eval::ErrorKind::kUnsupported, "the property leaves too much open to be followed", {}, {}, {}}};
  }
  return kept;
}

Obligations Either(Obligations a, const Obligations& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  a.insert(a.end(), b.begin(), b.end());
  return Shortest(std::move(a));
}

Obligations Both(const Obligations& a, const Obligations& b) {
  if (a == kNothingOwed || b == kNothingOwed) return a == kNothingOwed ? b : a;
  Obligations all;
  for (const auto& one : a) {
    for (const auto& other : b) {
      std::vector<FormulaId>& set = all.emplace_back();
      std::set_union(one.begin(), one.end(), other.begin(), other.end(), std::back_inserter(set));
    }
  }
  return Shortest(std::move(all));
}

bool IsHopeless(const Conjuncts& conjuncts) { return std::ranges::any_of(conjuncts, &Obligations::empty); }

}  // namespace

const char* NameOf(LivenessStatus status) {
  switch (status) {
    case LivenessStatus::kSatisfied: return "satisfied";
    case LivenessStatus::kPending: return "pending";
    case LivenessStatus::kViolated: return "violated";
    case LivenessStatus::kUndecided: return "undecided";
  }
  return "?";
}

bool IsSame(const Owed& a, const Owed& b) { return a == b || (a && b && a->of_property == b->of_property); }

Progress::Progress(eval::Evaluator& evaluator) : evaluator_(evaluator) {
  for (const program::LivenessProperty& property : evaluator.program().liveness) {
    Property& added = properties_.emplace_back();
    added.name = property.name;
    const auto formula = evaluator.Temporal(property.expr);
    if (!formula.ok()) {
      added.error = formula.error();
      continue;
    }
    AddConjuncts(table_.Add(formula.value(), false), added.whole);
    AddObligations(property.expr, formula.value(), added);
  }
}

void Progress::AddConjuncts(FormulaId id, Conjuncts& conjuncts) const {
  for (std::vector<FormulaId> open = {id}; !open.empty();) {
    id = open.back();
    open.pop_back();
    if (table_[id].op == FormulaOp::kAnd) {
      open.insert(open.end(), {table_[id].b, table_[id].a});
    } else {
      conjuncts.push_back({{id}});
    }
  }
}

// `<>q` and what `p ~> q` leads to, by the id that they have once they are owed.
void Progress::AddObligations(resolve::ExprId expr, const eval::TemporalFormula& formula, Property& property) {
  const std::vector<BoundNames> names = NamesAround(evaluator_, expr, formula);
  eval::TemporalFormula more = formula;
  for (std::uint32_t i = 0; i < formula.nodes.size(); ++i) {
    const eval::TemporalFormula::Node& node = formula.nodes[i];
    if (node.op != Op::kEventually && node.op != Op::kLeadsTo) continue;
    const std::uint32_t part = node.parts[node.op == Op::kLeadsTo ? 1 : 0];
    more.nodes.push_back({.op = Op::kEventually, .parts = {part}});
    const FormulaId id = table_.Add(more, static_cast<std::uint32_t>(more.nodes.size() - 1), false);
    property.obligations.emplace(id, Obligation{formula.nodes[part].span, 0, names[part]});
  }
}

Owed Progress::Begin() const {
  auto begun = std::make_shared<OwedState>();
  for (const Property& property : properties_) {
    begun->of_property.push_back(property.whole);
    begun->since.emplace_back();
    begun->violated_at.push_back(0);
  }
  return begun;
}

bool Progress::Holds(FormulaId literal, Position& position) {
  const Formula& f = table_[literal];
  const auto known = position.truths.find(literal);
  if (known != position.truths.end()) return known->second;
  const auto holds = evaluator_.HoldsAtom(f.a, position.state, f.is_step ? position.after : nullptr);
  if (!holds.ok()) throw Failure{holds.error()};
  const bool is_true = holds.value() != (f.b == 1);
  position.truths.emplace(literal, is_true);
  return is_true;
}

Obligations Progress::Forward(FormulaId id, Position& position) {
  const Formula f = table_[id];
  switch (f.op) {
    case FormulaOp::kTrue: return kNothingOwed;
    case FormulaOp::kFalse: return kNothingWillDo;
    case FormulaOp::kLiteral:
      if (f.is_step && position.after == nullptr) return {{id}};
      return Holds(id, position) ? kNothingOwed : kNothingWillDo;
    case FormulaOp::kAnd: return Both(Forward(f.a, position), Forward(f.b, position));
    case FormulaOp::kOr: return Either(Forward(f.a, position), Forward(f.b, position));
    case FormulaOp::kUntil: return Either(Forward(f.b, position), Both(Forward(f.a, position), {{id}}));
    case FormulaOp::kRelease: return Both(Forward(f.b, position), Either(Forward(f.a, position), {{id}}));
  }
  return kNothingOwed;
}

Conjuncts Progress::Forward(const Conjuncts& owed, Position& position) {
  Conjuncts left;
  for (const Obligations& conjunct : owed) {
    Obligations& any = left.emplace_back();
    for (const auto& set : conjunct) {
      Obligations all = kNothingOwed;
      for (const FormulaId id : set) all = Both(all, Forward(id, position));
      any = Either(std::move(any), all);
    }
  }
  std::erase(left, kNothingOwed);
  return IsHopeless(left) ? Conjuncts{kNothingWillDo} : left;
}

// In a state that never changes again.
bool Progress::HoldsForEver(FormulaId id, Position& position) {
  const Formula f = table_[id];
  switch (f.op) {
    case FormulaOp::kTrue: return true;
    case FormulaOp::kFalse: return false;
    case FormulaOp::kLiteral: return Holds(id, position);
    case FormulaOp::kAnd: return HoldsForEver(f.a, position) && HoldsForEver(f.b, position);
    case FormulaOp::kOr: return HoldsForEver(f.a, position) || HoldsForEver(f.b, position);
    case FormulaOp::kUntil:
    case FormulaOp::kRelease: return HoldsForEver(f.b, position);
  }
  return false;
}

Owed Progress::After(const Owed& owed, const State& before, const State& after, std::uint64_t event) {
  auto next = std::make_shared<OwedState>(*owed);
  next->event = event;
  if (next->error) return next;
  Position position{before, &after, {}};
  try {
    for (std::size_t i = 0; i < properties_.size(); ++i) {
      Conjuncts& left = next->of_property[i];
      if (IsHopeless(left)) continue;
      Conjuncts now = Forward(left, position);
      if (IsHopeless(now)) {
        // By the state before the step, if its step does not matter.
        Position arrived{before, nullptr, {}};
        next->violated_at[i] = IsHopeless(Forward(left, arrived)) ? owed->event : event;
      }
      left = std::move(now);
      std::map<FormulaId, std::uint64_t> since;
      for (const Obligations& conjunct : left) {
        for (const auto& set : conjunct) {
          for (const FormulaId id : set) {
            const auto known = next->since[i].find(id);
            since.emplace(id, known != next->since[i].end() ? known->second : owed->event);
          }
        }
      }
      next->since[i] = std::move(since);
    }
  } catch (const Failure& failure) {
    next->error = failure.error;
  }
  return next;
}

std::vector<PropertyProgress> Progress::Tell(const Owed& owed, const State& last, bool is_closed) {
  std::vector<PropertyProgress> told;
  Position at_end{last, is_closed ? &last : nullptr, {}};
  for (std::size_t i = 0; i < properties_.size(); ++i) {
    PropertyProgress& one = told.emplace_back();
    one.name = properties_[i].name;
    const auto& error = properties_[i].error ? properties_[i].error : owed->error;
    if (error) {
      one.status = LivenessStatus::kUndecided;
      one.reason = error->message;
      continue;
    }
    const Conjuncts& before = owed->of_property[i];
    one.at = owed->violated_at[i];
    try {
      const Conjuncts left = Forward(before, at_end);
      const auto holds = [&](const auto& set) {
        return std::all_of(set.begin(), set.end(), [&](FormulaId id) { return HoldsForEver(id, at_end); });
      };
      const auto is_met = [&](const Obligations& conjunct) { return std::ranges::any_of(conjunct, holds); };
      const bool is_satisfied = left.empty() || (is_closed && std::ranges::all_of(left, is_met));
      one.status = is_satisfied                    ? LivenessStatus::kSatisfied
                   : is_closed || IsHopeless(left) ? LivenessStatus::kViolated
                                                   : LivenessStatus::kPending;
      if (!IsHopeless(before) && IsHopeless(left)) one.at = owed->event;
      if (is_satisfied || IsHopeless(left)) continue;
      std::set<FormulaId> fewest;
      for (const Obligations& conjunct : left) fewest.insert(conjunct.front().begin(), conjunct.front().end());
      for (const FormulaId id : fewest) {
        if (table_[id].op != FormulaOp::kUntil) continue;
        const auto known = properties_[i].obligations.find(id);
        const auto since = owed->since[i].find(id);
        Obligation& left_open = one.owed.emplace_back();
        if (known != properties_[i].obligations.end()) left_open = known->second;
        left_open.since = since != owed->since[i].end() ? since->second : owed->event;
      }
    } catch (const Failure& failure) {
      one.status = LivenessStatus::kUndecided;
      one.reason = failure.error.message;
    }
  }
  return told;
}

}  // namespace kelpie::liveness
