#include "checker/liveness/progress.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/eval/formula_costs.h"

namespace kelpie::liveness {

using eval::State;
using Op = eval::TemporalFormula::Op;

namespace {

// Ends the look at one position; stays in this file.
struct Failure {
  eval::EvalError error;
};

constexpr std::size_t kFewMax = 8;  // conjuncts; advancing so many costs less than an agenda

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

Conjuncts ListConjuncts(const PropertyState& left) {
  if (left.violated_at) return {kNothingWillDo};
  Conjuncts conjuncts;
  left.conjuncts.ForEach([&](std::uint64_t, const Obligations& conjunct) { conjuncts.push_back(conjunct); });
  return conjuncts;
}

std::uint64_t HashOf(const Obligations& conjunct) {
  std::uint64_t hash = 0;
  for (const auto& set : conjunct) {
    hash = eval::MixHash(hash, set.size());
    for (const FormulaId id : set) hash = eval::MixHash(hash, id);
  }
  return hash;
}

bool HaveSameConjuncts(const PropertyState& a, const PropertyState& b) {
  if (a.hash != b.hash || a.violated_at.has_value() != b.violated_at.has_value()) return false;
  // Conjuncts with different numbers may have become equal.
  return a.conjuncts == b.conjuncts || ListConjuncts(a) == ListConjuncts(b);
}

// Whether no formula can become an obligation of two of them.
bool AreIndependent(const FormulaTable& table, const std::vector<FormulaId>& formulas) {
  std::map<FormulaId, FormulaId> owners;
  for (const FormulaId owner : formulas) {
    for (std::vector<FormulaId> open = {owner}; !open.empty();) {
      const FormulaId id = open.back();
      open.pop_back();
      const Formula& f = table[id];
      const bool is_leaf = f.op == FormulaOp::kTrue || f.op == FormulaOp::kFalse || f.op == FormulaOp::kLiteral;
      if (is_leaf && !f.is_step) continue;
      const auto [known, is_new] = owners.emplace(id, owner);
      if (known->second != owner && f.op != FormulaOp::kAnd && f.op != FormulaOp::kOr) return false;
      if (!is_leaf && (is_new || known->second != owner)) open.insert(open.end(), {f.a, f.b});
    }
  }
  return true;
}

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

bool IsSame(const Owed& a, const Owed& b) {
  return a == b || (a && b && std::ranges::equal(a->of_property, b->of_property, HaveSameConjuncts));
}

Progress::Progress(eval::Evaluator& evaluator) : evaluator_(evaluator) {
  auto begun = std::make_shared<OwedState>();
  std::uint32_t count = 0;
  for (const program::LivenessProperty& property : evaluator.program().liveness) {
    Property& added = properties_.emplace_back();
    added.name = property.name;
    Changes whole;
    if (const auto formula = evaluator.Temporal(property.expr); formula.ok()) {
      for (const FormulaId id : ConjunctsOf(table_.Add(formula.value(), false)))
        whole.emplace_back(count++, Obligations{{id}});
      AddObligations(property.expr, formula.value(), added);
    } else {
      added.error = formula.error();
    }
    added.end = count;
    Apply(std::move(whole), 0, begun->of_property.emplace_back());
  }
  if (count > kFewMax && evaluator.uses_caches() && !evaluator.counts_truths()) {
    constexpr std::size_t kPathsPerConjunct = 32;
    bool has_step_atoms = false;
    for (FormulaId id = 0; id < table_.size(); ++id) has_step_atoms = has_step_atoms || table_[id].is_step;
    paths_.emplace(evaluator.program().slot_count(), kPathsPerConjunct * count, has_step_atoms);
    begun->agenda = std::make_shared<Agenda>(count);
  }
  begun_ = std::move(begun);
}

// [](p /\ q) is []p /\ []q. Parts that share an obligation stay together, so that equal obligations remain equal.
std::vector<FormulaId> Progress::ConjunctsOf(FormulaId id) {
  std::vector<FormulaId> conjuncts;
  for (const FormulaId operand : table_.OperandsOfAnd(id)) {
    const Formula f = table_[operand];
    const bool is_always = f.op == FormulaOp::kRelease && f.a == FormulaTable::kFalseId;
    const std::vector<FormulaId> parts = is_always ? table_.OperandsOfAnd(f.b) : std::vector<FormulaId>();
    if (parts.size() > kFewMax && AreIndependent(table_, parts)) {
      for (const FormulaId part : parts) conjuncts.push_back(table_.Always(part));
    } else {
      conjuncts.push_back(operand);
    }
  }
  return conjuncts;
}

// `<>q`, and what `p ~> q` and fairness lead to, by the id that they have once they are owed.
void Progress::AddObligations(resolve::ExprId expr, const eval::TemporalFormula& formula, Property& property) {
  const std::vector<BoundNames> names = NamesAround(evaluator_, expr, formula);
  eval::TemporalFormula more = formula;
  const auto apply = [&](Op op, std::uint32_t part) {
    more.nodes.push_back({.op = op, .parts = {part}});
    return static_cast<std::uint32_t>(more.nodes.size() - 1);
  };
  const auto add = [&](std::uint32_t awaited, std::uint32_t shown) {
    const FormulaId id = table_.Add(more, apply(Op::kEventually, awaited), false);
    property.obligations.emplace(id, Obligation{formula.nodes[shown].span, 0, names[shown]});
  };
  for (std::uint32_t i = 0; i < formula.nodes.size(); ++i) {
    const eval::TemporalFormula::Node& node = formula.nodes[i];
    if (node.op == Op::kEventually || node.op == Op::kLeadsTo) add(node.parts.back(), node.parts.back());
    if (node.op != Op::kWeakFairness && node.op != Op::kStrongFairness) continue;
    const std::uint32_t disabled = apply(Op::kNot, node.parts[1]);
    add(node.op == Op::kWeakFairness ? disabled : apply(Op::kAlways, disabled), i);
    add(node.parts[0], i);
  }
}

Owed Progress::Begin() const { return begun_; }

bool Progress::Holds(FormulaId literal, Position& position) {
  const Formula& f = table_[literal];
  auto known = position.truths.find(literal);
  if (known == position.truths.end()) {
    eval::Reads* const reads = position.reads ? &reads_ : nullptr;
    const auto holds = evaluator_.HoldsAtom(f.a, position.state, f.is_step ? position.after : nullptr, reads);
    if (!holds.ok()) throw Failure{holds.error()};
    known = position.truths.emplace(literal, Truth{holds.value() != (f.b == 1)}).first;
    const auto paths = reads != nullptr ? eval::PathsOfAtom(reads_, evaluator_.program().slot_count()) : std::nullopt;
    if (paths && paths_) {
      std::vector<PathId>& ids = known->second.reads.emplace();
      for (const eval::StatePath& path : *paths) ids.push_back(paths_->Add(path));
    }
  }
  const Truth& truth = known->second;
  if (position.reads && truth.reads) {
    position.reads->insert(position.reads->end(), truth.reads->begin(), truth.reads->end());
  } else {
    position.reads.reset();
  }
  return truth.holds;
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

Obligations Progress::Forward(const Obligations& conjunct, Position& position) {
  Obligations any;
  for (const auto& set : conjunct) {
    Obligations all = kNothingOwed;
    for (const FormulaId id : set) all = Both(all, Forward(id, position));
    any = Either(std::move(any), all);
  }
  return any;
}

Conjuncts Progress::Forward(const Conjuncts& owed, Position& position) {
  Conjuncts left;
  for (const Obligations& conjunct : owed) left.push_back(Forward(conjunct, position));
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

bool Progress::Advance(std::uint32_t number, const Obligations& conjunct, Position& position, Changes& changes) {
  Obligations now = Forward(conjunct, position);
  if (now == conjunct) return true;
  changes.emplace_back(number, std::move(now));
  return false;
}

void Progress::AdvanceDue(const PropertyState& left, const Agenda& agenda, Agenda::Entry& entry, Position& position,
                          Changes& changes) {
  const Obligations* const conjunct = left.conjuncts.Find(entry.conjunct);
  entry.is_finished = conjunct == nullptr;
  if (conjunct == nullptr) return;
  position.reads = agenda.ShouldRecord(entry) ? PathIds(std::in_place) : std::nullopt;
  if (Advance(entry.conjunct, *conjunct, position, changes)) entry.reads = std::move(position.reads);
}

void Progress::Apply(Changes changes, std::uint64_t event, PropertyState& left) const {
  const auto count = [&](const Obligations& conjunct, bool is_added) {
    left.hash += is_added ? HashOf(conjunct) : -HashOf(conjunct);
    for (const auto& set : conjunct) {
      for (const FormulaId id : set) {
        if (table_[id].op != FormulaOp::kUntil) continue;
        const PropertyState::Since* const known = left.since.Find(id);
        PropertyState::Since since = known != nullptr ? *known : PropertyState::Since{event};
        since.count = is_added ? since.count + 1 : since.count - 1;
        if (since.count > 0) {
          left.since.Set(id, since);
        } else {
          left.since.Erase(id);
        }
      }
    }
  };
  // All additions come first: an obligation that passes from one conjunct to another keeps its event.
  for (const auto& [number, now] : changes) {
    if (now != kNothingOwed) count(now, true);
  }
  for (auto& [number, now] : changes) {
    if (const Obligations* const was = left.conjuncts.Find(number)) count(*was, false);
    if (now != kNothingOwed) {
      left.conjuncts.Set(number, std::move(now));
    } else {
      left.conjuncts.Erase(number);
    }
  }
}

Owed Progress::After(const Owed& owed, const State& before, const State& after, std::uint64_t event) {
  auto next = std::make_shared<OwedState>(*owed);
  next->event = event;
  if (next->error) return next;
  const auto agenda = owed->agenda ? std::make_shared<Agenda>(*owed->agenda) : nullptr;
  next->agenda = agenda;
  std::vector<Agenda::Entry> due;
  if (agenda && paths_) due = agenda->TakeDue(*paths_, before, after);
  Position position{before, &after, {}};
  try {
    auto entry = due.begin();
    for (std::size_t i = 0; i < properties_.size(); ++i) {
      const eval::CostScope cost(evaluator_.options().costs.get(), evaluator_.program(),
                                 eval::CostScope::PropertyAt{i});
      PropertyState& left = next->of_property[i];
      Changes changes;
      if (agenda) {
        for (; entry != due.end() && entry->conjunct < properties_[i].end; ++entry)
          AdvanceDue(left, *agenda, *entry, position, changes);
      } else {
        left.conjuncts.ForEach([&](std::uint64_t number, const Obligations& conjunct) {
          Advance(static_cast<std::uint32_t>(number), conjunct, position, changes);
        });
      }
      if (std::ranges::none_of(changes, [](const auto& change) { return change.second.empty(); })) {
        Apply(std::move(changes), owed->event, left);
        continue;
      }
      // By the state before the step, if its step does not matter.
      Position arrived{before, nullptr, {}};
      const std::uint64_t violated_at = IsHopeless(Forward(ListConjuncts(left), arrived)) ? owed->event : event;
      left = {};
      left.violated_at = violated_at;
    }
    if (agenda && paths_) agenda->PutBack(*paths_, before, after, due);
  } catch (const Failure& failure) {
    next->error = failure.error;
  }
  return next;
}

std::vector<PropertyProgress> Progress::Tell(const Owed& owed, const State& last, bool is_closed) {
  std::vector<PropertyProgress> told;
  Position stays{last, &last, {}};
  Position goes_on{last, nullptr, {}};
  for (std::size_t i = 0; i < properties_.size(); ++i) {
    PropertyProgress& one = told.emplace_back();
    one.name = properties_[i].name;
    const auto& error = properties_[i].error ? properties_[i].error : owed->error;
    if (error) {
      one.status = LivenessStatus::kUndecided;
      one.reason = error->message;
      continue;
    }
    const Conjuncts before = ListConjuncts(owed->of_property[i]);
    one.at = owed->of_property[i].violated_at.value_or(0);
    try {
      const Conjuncts left = Forward(before, is_closed ? stays : goes_on);
      const auto holds = [&](const auto& set) {
        return std::all_of(set.begin(), set.end(), [&](FormulaId id) { return HoldsForEver(id, stays); });
      };
      std::set<FormulaId> open;  // of the conjuncts that would be violated if the behavior ended here
      for (const Obligations& conjunct : left) {
        if (!conjunct.empty() && std::ranges::none_of(conjunct, holds))
          open.insert(conjunct.front().begin(), conjunct.front().end());
      }
      one.status = IsHopeless(left) || (is_closed && !open.empty()) ? LivenessStatus::kViolated
                   : left.empty() || is_closed                      ? LivenessStatus::kSatisfied
                                                                    : LivenessStatus::kPending;
      if (!IsHopeless(before) && IsHopeless(left)) one.at = owed->event;
      for (const FormulaId id : open) {
        if (table_[id].op != FormulaOp::kUntil) continue;
        const auto known = properties_[i].obligations.find(id);
        const PropertyState::Since* const since = owed->of_property[i].since.Find(id);
        Obligation& left_open = one.owed.emplace_back();
        if (known != properties_[i].obligations.end()) left_open = known->second;
        left_open.since = since != nullptr ? since->event : owed->event;
      }
      // The very next step may be what is owed.
      if (!is_closed && !open.empty() && one.owed.empty()) one.owed.emplace_back().since = owed->event;
    } catch (const Failure& failure) {
      one.status = LivenessStatus::kUndecided;
      one.reason = failure.error.message;
    }
  }
  return told;
}

SavedObligations Progress::Save(const Owed& owed) {
  SavedObligations saved{.event = owed->event};
  if (owed->error) saved.error = owed->error->message;
  for (const PropertyState& left : owed->of_property) {
    SavedObligations::Property& property = saved.properties.emplace_back();
    property.violated_at = left.violated_at;
    left.conjuncts.ForEach([&](std::uint64_t number, const Obligations& conjunct) {
      property.conjuncts.emplace_back(static_cast<std::uint32_t>(number), conjunct);
    });
    left.since.ForEach([&](std::uint64_t id, const PropertyState::Since& since) {
      property.since.emplace_back(static_cast<FormulaId>(id), since.event);
    });
  }
  return saved;
}

// With the first agenda, the next step advances all conjuncts.
Owed Progress::Restore(const SavedObligations& saved) const {
  auto owed = std::make_shared<OwedState>(OwedState{.agenda = begun_->agenda, .event = saved.event});
  if (saved.error) owed->error = {eval::ErrorKind::kUnsupported, *saved.error, {}, {}, {}};
  for (const SavedObligations::Property& property : saved.properties) {
    PropertyState& left = owed->of_property.emplace_back();
    left.violated_at = property.violated_at;
    for (const auto& [id, event] : property.since) left.since.Set(id, {event});
    Apply(property.conjuncts, 0, left);
  }
  return owed;
}

Owed Progress::Only(const NumberedConjuncts& conjuncts) const {
  auto owed = std::make_shared<OwedState>();
  auto conjunct = conjuncts.begin();
  for (const Property& property : properties_) {
    Changes own;
    for (; conjunct != conjuncts.end() && conjunct->first < property.end; ++conjunct) own.push_back(*conjunct);
    Apply(std::move(own), 0, owed->of_property.emplace_back());
  }
  return owed;
}

bool Progress::DependsOnlyOnEnd(const Obligations& conjunct) const {
  const auto is_always = [&](const Formula& f) { return f.op == FormulaOp::kRelease && f.a == FormulaTable::kFalseId; };
  const auto is_eventually = [&](const Formula& f) { return f.op == FormulaOp::kUntil && f.a == FormulaTable::kTrueId; };
  std::vector<FormulaId> open;
  for (const auto& set : conjunct) open.insert(open.end(), set.begin(), set.end());
  while (!open.empty()) {
    const Formula f = table_[open.back()];
    open.pop_back();
    if (f.op == FormulaOp::kAnd || f.op == FormulaOp::kOr) {
      open.insert(open.end(), {f.a, f.b});
    } else if (!(is_always(f) && is_eventually(table_[f.b])) && !(is_eventually(f) && is_always(table_[f.b]))) {
      return false;
    }
  }
  return true;
}

std::vector<eval::StatePath> Progress::PathsOf(const Obligations& conjunct, const State& sample) {
  std::vector<eval::StatePath> paths;
  std::vector<FormulaId> open;
  for (const auto& set : conjunct) open.insert(open.end(), set.begin(), set.end());
  for (std::set<FormulaId> seen; !open.empty();) {
    const Formula f = table_[open.back()];
    const bool is_new = seen.insert(open.back()).second;
    open.pop_back();
    if (!is_new || f.op == FormulaOp::kTrue || f.op == FormulaOp::kFalse) continue;
    if (f.op != FormulaOp::kLiteral) {
      open.insert(open.end(), {f.a, f.b});
      continue;
    }
    // The recorded text of an atom about a step may lack its subscript.
    const bool is_recorded = !f.is_step && evaluator_.HoldsAtom(f.a, sample, nullptr, &reads_).ok();
    const auto own = is_recorded ? eval::PathsInTextOfAtom(reads_, evaluator_.program().slot_count()) : std::nullopt;
    const auto is_derived = [&](const eval::StatePath& path) { return path.variable >= sample.size(); };
    if (!own || std::ranges::any_of(*own, is_derived)) {
      paths.clear();
      for (std::uint32_t variable = 0; variable < sample.size(); ++variable) paths.push_back({variable});
      return paths;
    }
    paths.insert(paths.end(), own->begin(), own->end());
  }
  return paths;
}

}  // namespace kelpie::liveness
