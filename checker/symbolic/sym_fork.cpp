// Branches on unknowns: decisions, paths, what is merged and what is not; errors under conditions.
#include <algorithm>

#include "checker/base/assert.h"
#include "checker/eval/scoped_value.h"
#include "checker/eval/work_limit.h"
#include "checker/eval/work_meter.h"
#include "checker/symbolic/sym_evaluator.h"

namespace kelpie::symbolic {

namespace {

// A query with thousands of terms, as for an unknown key of a large table, takes quadratic time.
std::uint64_t WorkOfLargeQuery(const TermPool& pool, std::vector<Term> pending) {
  constexpr std::uint64_t kCheapTerms = 1'000;
  constexpr std::uint64_t kPairsPerUnit = 32;
  if (pool.size() <= kCheapTerms) return 0;
  std::vector<bool> is_seen(pool.size());
  std::uint64_t count = 0;
  while (!pending.empty()) {
    const Term term = pending.back();
    pending.pop_back();
    if (is_seen[term.index]) continue;
    is_seen[term.index] = true;
    ++count;
    pending.insert(pending.end(), pool.node(term).parts.begin(), pool.node(term).parts.end());
  }
  return count <= kCheapTerms ? 0 : count * count / kPairsPerUnit;
}

}  // namespace

void SymEvaluator::Fail(ErrorKind kind, std::string message, const Span& span) const {
  throw Failure{EvalError{kind, std::move(message), span, "", {}}};
}

void SymEvaluator::MayErr(Term when, ErrorKind kind, std::string message, const Span& span) {
  if (pool_->is_false(when)) return;
  if (pool_->is_true(when)) Fail(kind, std::move(message), span);
  const Term path = Path();
  if (pool_->IsRuledOut(path, when)) return;
  errors_.push_back({pool_->And(path, when), EvalError{kind, std::move(message), span, "", {}}});
}

// --- paths

Term SymEvaluator::TrailCondition(const Trail& trail) {
  if (trail.at == 0) return pool_->True();
  std::vector<Term> all;
  for (std::size_t i = 0; i < trail.at; ++i) {
    const Decision& decision = trail.decisions[i];
    all.push_back(decision.taken ? decision.term : pool_->Not(decision.term));
  }
  return pool_->And(std::move(all));
}

Term SymEvaluator::Path() {
  const Term decided = trail_ != nullptr ? TrailCondition(*trail_) : pool_->True();
  return decided == pool_->True() ? pool_->And(entry_, guard_) : pool_->And({entry_, decided, guard_});
}

// The time of a query grows with its terms, and far faster if they are about many values of the state.
bool SymEvaluator::MayQuery(const std::vector<Term>& terms) const {
  constexpr std::uint64_t kFixedValues = 4;
  constexpr std::uint64_t kPairsPerUnit = 16;
  return !counts_.queries_max ||
         (eval::WorkLimit::TrySpend(pool_->size() * (kFixedValues + pool_->lifted().size()) / kPairsPerUnit) &&
          eval::WorkLimit::TrySpend(WorkOfLargeQuery(*pool_, terms)));
}

bool SymEvaluator::IsFeasible(const std::vector<Term>& all) {
  std::vector<Term> terms = constraints_;
  for (const Term term : all) {
    if (pool_->is_false(term)) return false;
    if (!pool_->is_constant(term)) terms.push_back(term);
  }
  if (terms.empty()) return true;
  if (!pruner_) {
    SolverStart start = StartSolver(*pool_, options_.solver, counts_);
    if (!start.solver) return true;  // nothing is pruned; the query for the step reports the missing solver
    pruner_ = std::move(start.solver);
  } else if (!is_pruner_ready_) {
    pruner_->Restart(*pool_);
  }
  is_pruner_ready_ = true;
  if (is_out_of_queries() || !MayQuery(terms)) return true;
  eval::WorkMeter::Count(eval::Work::kQuery);
  const Answer answer = pruner_->Check("path", terms);
  if (counts_.queries_max && answer == Answer::kUnknown) counts_.queries_max = counts_.queries;
  return answer != Answer::kUnsat;
}

std::optional<bool> SymEvaluator::FindDecision(Term term) const {
  for (const Trail* trail : trails_) {
    for (std::size_t i = 0; i < trail->at; ++i) {
      const Decision& decision = trail->decisions[i];
      if (decision.term == term) return decision.taken;
      const TermNode& node = pool_->node(term);
      if (node.kind == TermKind::kNot && node.parts[0] == decision.term) return !decision.taken;
    }
  }
  return std::nullopt;
}

bool SymEvaluator::AddDecision(Term term) {
  // A fork costs all that follows it: the solver is asked whether both sides exist.
  const Term path = Path();
  Decision decision{term, true, true};
  if (!IsFeasible({path, term})) {
    decision = {term, false, false};
  } else if (!IsFeasible({path, pool_->Not(term)})) {
    decision.has_other = false;
  }
  if (!decision.has_other) ++pruned_count_;
  trail_->decisions.push_back(decision);
  ++trail_->at;
  ++open_decisions_;
  return decision.taken;
}

bool SymEvaluator::Decide(Term term) {
  if (const auto known = pool_->known(term)) return *known != 0;
  if (trail_ == nullptr) GiveUp("a decision outside of any expression", {});
  if (trail_->at == trail_->decisions.size()) {
    const std::optional<bool> decided = FindDecision(term);
    if (!decided) return AddDecision(term);
    // Remembered too, so that a replay finds the same number of decisions.
    trail_->decisions.push_back({term, *decided, false});
  }
  ++open_decisions_;
  return trail_->decisions[trail_->at++].taken;
}

std::int64_t SymEvaluator::Concretize(Term term, const Span& span) {
  if (const auto known = pool_->known(term)) return *known;
  if (pool_->IntegerOf(term)) GiveUp("an index or a bound beyond 64 bits", span);
  if (trail_ == nullptr) GiveUp("a decision outside of any expression", span);
  while (true) {
    if (trail_->at < trail_->decisions.size()) {
      // A replay: the value was chosen by the solver before and stands in the decision.
      const TermNode& node = pool_->node(trail_->decisions[trail_->at].term);
      if (node.kind != TermKind::kEqual) GiveUp("a number that depends on unknowns in this way", span);
      const Term chosen = pool_->is_constant(node.parts[0]) ? node.parts[0] : node.parts[1];
      if (Decide(trail_->decisions[trail_->at].term)) return pool_->node(chosen).value;
      continue;
    }
    if (!IsFeasible({Path()})) Fail(ErrorKind::kUnsupported, "no value is possible here", span);
    if (!is_pruner_ready_) GiveUp("a number that nothing bounds", span);
    const std::optional<Assignment> model = pruner_->Model();
    if (!model) GiveUp("a number that nothing bounds", span);
    const std::optional<std::int64_t> value = pool_->EvaluateAll(*model)[term.index];
    if (!value) GiveUp("a number that nothing bounds", span);
    if (AddDecision(pool_->Equal(term, pool_->Int(*value)))) return *value;
  }
}

// --- joins

class SymEvaluator::TrailScope {
 public:
  TrailScope(SymEvaluator& e, Trail& trail)
      : trails_(e.trails_), entry_(e.entry_, e.Path()), guard_(e.guard_, e.pool_->True()), trail_(e.trail_, &trail) {
    trails_.push_back(&trail);
  }
  ~TrailScope() { trails_.pop_back(); }

 private:
  decltype(SymEvaluator::trails_)& trails_;
  eval::ScopedValue<Term> entry_;
  eval::ScopedValue<Term> guard_;
  eval::ScopedValue<Trail*> trail_;
};

// The next combination of decisions; false: there is none.
bool SymEvaluator::Advance(Trail& trail) {
  while (!trail.decisions.empty() && !trail.decisions.back().has_other) trail.decisions.pop_back();
  if (trail.decisions.empty()) return false;
  trail.decisions.back().taken = !trail.decisions.back().taken;
  trail.decisions.back().has_other = false;
  trail.at = 0;
  return true;
}

std::vector<Case> SymEvaluator::MergeClasses(std::vector<Case> cases) {
  if (cases.size() < 2) return cases;
  if (std::optional<SymValue> one = Merge(*pool_, cases)) {
    std::vector<Term> any;
    for (const Case& c : cases) any.push_back(c.when);
    return {{pool_->Or(std::move(any)), std::move(*one)}};
  }
  // Greedy classes: each value joins the first class that takes it.
  std::vector<std::vector<Case>> classes;
  for (Case& c : cases) {
    bool is_taken = false;
    for (auto& members : classes) {
      members.push_back(c);
      is_taken = Merge(*pool_, members).has_value();
      if (is_taken) break;
      members.pop_back();
    }
    if (!is_taken) classes.push_back({std::move(c)});
  }
  std::vector<Case> merged;
  for (const auto& members : classes) {
    std::vector<Term> any;
    for (const Case& c : members) any.push_back(c.when);
    merged.push_back({pool_->Or(std::move(any)), *Merge(*pool_, members)});
  }
  return merged;
}

std::optional<SymValue> SymEvaluator::RunPaths(Body body, std::vector<Case>& cases) {
  Trail trail;
  std::optional<Failure> failure;
  std::size_t paths = 0;
  const TrailScope scope(*this, trail);
  while (true) {
    // Each path begins where the first one did.
    const eval::ScopedValue frame(frame_);
    const eval::ScopedValue depth(depth_);
    const eval::ScopedValue open_decisions(open_decisions_);
    try {
      SymValue value = body();
      if (trail.decisions.empty()) return value;
      cases.push_back({TrailCondition(trail), std::move(value)});
    } catch (Failure& failed) {
      if (trail.decisions.empty()) throw;
      guard_ = pool_->True();
      errors_.push_back({Path(), failed.error});
      failure = std::move(failed);
    }
    if (!Advance(trail)) break;
    if (++paths >= options_.paths_max) {
      GiveUp("an expression with more than " + std::to_string(options_.paths_max) + " ways to go (--max-forks)", {});
    }
    if (pool_->size() > options_.terms_max) {
      GiveUp("a step with more than " + std::to_string(options_.terms_max) + " terms (--max-terms)", {});
    }
  }
  if (cases.empty()) throw Failure{*failure};
  return std::nullopt;
}

std::vector<Case> SymEvaluator::JoinCases(Body body) {
  std::vector<Case> cases;
  if (std::optional<SymValue> only = RunPaths(body, cases)) cases.push_back({pool_->True(), std::move(*only)});
  return MergeClasses(std::move(cases));
}

void SymEvaluator::AddCasesUnder(std::vector<Case>& cases, Term when, std::vector<Case> more) {
  for (Case& c : more) cases.push_back({pool_->And(when, c.when), std::move(c.value)});
}

SymValue SymEvaluator::MergeOrFork(std::vector<Case> cases) {
  const std::vector<Case> classes = MergeClasses(std::move(cases));
  for (std::size_t i = 0; i + 1 < classes.size(); ++i) {
    if (Decide(classes[i].when)) return classes[i].value;
  }
  return classes.back().value;
}

SymValue SymEvaluator::Join(Body body) {
  std::vector<Case> cases;
  if (std::optional<SymValue> only = RunPaths(body, cases)) return std::move(*only);
  return MergeOrFork(MergeClasses(std::move(cases)));
}

Term SymEvaluator::BoolUnder(Term guard, FunctionRef<Term()> body, bool fallback) {
  if (pool_->is_false(guard)) return pool_->Bool(fallback);
  const Under under(*this, guard);
  try {
    const SymValue value = Join([&] { return SymValue::Bool(*pool_, body()); });
    return ToBool(value, {});
  } catch (Failure& failure) {
    // What always errs where it is reached is thrown only when it is always reached.
    if (pool_->is_true(guard)) throw;
    errors_.push_back({Path(), failure.error});
    return pool_->Bool(fallback);
  }
}

Term SymEvaluator::BoolUnder(Term guard, NodeId formula, bool fallback) {
  const auto body = [&] { return EvalBool(formula); };
  return BoolUnder(guard, body, fallback);
}

bool SymEvaluator::Attempt(Term guard, FunctionRef<void()> body) {
  const Under under(*this, guard);
  try {
    body();
    return true;
  } catch (Failure& failure) {
    if (pool_->is_true(guard)) throw;
    errors_.push_back({Path(), failure.error});
    return false;
  }
}

SymValue SymEvaluator::Spread(const SymValue& choice, FunctionRef<SymValue(const SymValue&)> body) {
  std::vector<Case> cases;
  std::optional<Failure> failure;
  // Copied: the body may replace what holds the choice.
  const std::vector<Alternative> alternatives = choice.parts().alternatives;
  for (const Alternative& alternative : alternatives) {
    if (pool_->is_false(alternative.when)) continue;
    const Under under(*this, alternative.when);
    try {
      AddCasesUnder(cases, alternative.when, JoinCases([&] { return body(alternative.value); }));
    } catch (Failure& failed) {
      errors_.push_back({Path(), failed.error});
      failure = std::move(failed);
    }
  }
  KELPIE_ASSERT(!cases.empty() || failure.has_value(), "a choice has a possible alternative");
  if (cases.empty()) throw Failure{*failure};
  return MergeOrFork(std::move(cases));
}

Term SymEvaluator::SpreadBool(const SymValue& choice, const Span& span, FunctionRef<Term(const SymValue&)> body) {
  return ToBool(Spread(choice, [&](const SymValue& v) { return SymValue::Bool(*pool_, body(v)); }), span);
}

}  // namespace kelpie::symbolic
