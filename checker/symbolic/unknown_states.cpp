#include "checker/symbolic/unknown_states.h"

#include <algorithm>

#include "checker/eval/action/false_assertion.h"
#include "checker/symbolic/unknown_parts.h"

namespace kelpie::symbolic {

using eval::State;

std::shared_ptr<const Code> UnknownStates::Impl::CodeOf(ExprId expr, Mode mode) {
  auto& code = codes_[{expr.index, mode}];
  if (code) return code;
  auto made = program::Compile(*program_, expr, mode, {});
  if (!made.code) Stop("unsupported", 0, made.option, made.message);
  return code = std::move(made.code);
}

bool UnknownStates::Impl::Use(const std::shared_ptr<const Code>& code, const std::vector<SymValue>& state) {
  has_skipped_formula_ = has_skipped_formula_ || !code;
  if (!code) return false;
  e_.GoOn(code);
  for (std::uint32_t slot = 0; slot < state.size(); ++slot) e_.SetVariable(slot, state[slot]);
  return true;
}

// --- what is known of the last states

// A truth where the branch goes; what errs there holds nowhere.
Term UnknownStates::Impl::Guarded(const UnknownBranch& branch, const std::function<Term()>& body) {
  const std::size_t before = e_.errors().size();
  Term term = pool().False();
  try {
    term = e_.BoolUnder(branch.condition, body, false);
  } catch (const Failure& failure) {
    e_.errors().push_back({branch.condition, failure.error});
  } catch (const Unsupported& gap) {
    Stop("unsupported", 0, "", gap.what);
    has_skipped_formula_ = true;
    term = pool().True();  // behaviors that it would rule out are found by their evaluation
  }
  for (std::size_t i = before; i < e_.errors().size(); ++i) term = pool().And(term, pool().Not(e_.errors()[i].when));
  return term;
}

void UnknownStates::Impl::Narrow(const std::function<Term(const UnknownBranch&)>& truth) {
  for (UnknownBranch& branch : branches_) branch.condition = pool().And(branch.condition, truth(branch));
  std::erase_if(branches_, [&](const UnknownBranch& branch) { return pool().is_false(branch.condition); });
  NoteErrors();
}

Term UnknownStates::Impl::TruthIn(const UnknownBranch& branch, ExprId predicate) {
  const std::shared_ptr<const Code> code = CodeOf(predicate, Mode::kStep);
  if (!Use(code, branch.state)) return pool().True();
  return Guarded(branch, [&] { return e_.EvalBool(code->units[0].body); });
}

// [A]_v of the step that led here. Mostly A holds whatever is unknown, and nobody need compare v. Without a
// subscript, A must hold.
Term UnknownStates::Impl::Keeps(const UnknownBranch& branch, const program::ActionProperty& property) {
  const std::vector<SymValue>& before = branch.past->state;
  const std::shared_ptr<const Code> code = CodeOf(property.action, Mode::kStep);
  if (!Use(code, before)) return pool().True();
  for (std::uint32_t slot = 0; slot < branch.state.size(); ++slot) e_.SetNext(slot, branch.state[slot]);
  const std::size_t errors = e_.errors().size();
  const Term holds = Guarded(branch, [&] { return e_.EvalBool(code->units[0].body); });
  if (pool().is_true(holds) || !property.subscript.is_valid()) return holds;
  const std::shared_ptr<const Code> subscript = CodeOf(property.subscript, Mode::kStep);
  const auto value_of = [&](const std::vector<SymValue>& state) -> std::optional<SymValue> {
    if (!Use(subscript, state)) return std::nullopt;
    const SymEvaluator::Under under(e_, branch.condition);
    try {
      return e_.Join([&] { return e_.EvalForced(subscript->units[0].body); });
    } catch (const Failure&) {
    } catch (const Unsupported&) {
    }
    return std::nullopt;  // the action decides
  };
  const auto old = value_of(before);
  const auto now = value_of(branch.state);
  const Term same = old && now ? Guarded(branch, [&] { return e_.Equals(*old, *now, {}, false); }) : pool().False();
  // Where v stays nobody asks for A.
  for (std::size_t i = errors; i < e_.errors().size(); ++i)
    e_.errors()[i].when = pool().And(e_.errors()[i].when, pool().Not(same));
  return pool().Or(same, holds);
}

void UnknownStates::Impl::Agree(const std::vector<PlaceFact>& places) {
  if (places.empty() || branches_.empty()) return;
  Narrow([&](const UnknownBranch& branch) {
    Term all = pool().True();
    for (const PlaceFact& fact : places) {
      const std::size_t before = e_.errors().size();
      const Term same = Guarded(branch, [&] {
        SymValue at = branch.state[fact.slot];
        for (const eval::Value& step : fact.path) at = e_.Apply(at, SymValue(step), {});
        return e_.Equals(at, SymValue(fact.value), {}, false);
      });
      e_.errors().resize(before, {pool().True(), {}});  // a path outside the DOMAIN disagrees
      all = pool().And(all, same);
    }
    return all;
  });
}

void UnknownStates::Impl::NoteErrors() {
  std::erase_if(e_.errors(),
                [&](const ErrorCase& possible) { return eval::IsFalseAssertion(e_.program(), possible.error); });
  // One query tells mostly that none can happen.
  std::vector<Term> any;
  for (const ErrorCase& possible : e_.errors()) any.push_back(possible.when);
  if (error_ || !e_.IsFeasible({pool().Or(std::move(any))})) e_.errors().clear();
  for (const ErrorCase& possible : e_.errors()) {
    if (!error_ && e_.IsFeasible({possible.when})) error_ = possible.error;
  }
  e_.errors().clear();
}

// --- steps

void UnknownStates::Impl::Take(const GuardRequest& request) {
  constexpr std::ptrdiff_t kBranchesPerPruner = 16;
  const std::shared_ptr<const Code> code = CodeOf(program_->next, Mode::kStep);
  std::vector<UnknownBranch> next;
  GuardRequest one = request;
  one.state = &blank_;
  for (const UnknownBranch& branch : branches_) {
    if (!Use(code, branch.state)) break;
    if ((&branch - branches_.data()) % kBranchesPerPruner == kBranchesPerPruner - 1) e_.RestartPruner();
    StepWalker walker(e_, one);
    try {
      walker.Walk(code->units[0].body, branch.condition);
    } catch (const Unsupported& gap) {
      Stop("unsupported", 0, "", request.name + ": " + gap.what);
    } catch (const Failure& failure) {
      e_.errors().push_back({branch.condition, failure.error});
    }
    if (walker.incomplete() && !incomplete_) incomplete_ = walker.incomplete();
    for (Way& way : walker.ways()) {
      if (!way.is_finished) continue;
      const Term condition = pool().And(way.condition, pool().Not(pool().Or(way.errors)));
      if (!e_.IsFeasible({condition})) continue;
      UnknownBranch after{condition, way.NextState(), nullptr};
      way.next.clear();
      way.conjuncts.clear();
      after.past = std::make_shared<const UnknownLink>(UnknownLink{
          branch.state, std::move(way), request.claim != nullptr ? std::optional(*request.claim) : std::nullopt,
          request.name, branch.past});
      next.push_back(std::move(after));
    }
  }
  if (e_.was_cut()) {
    Stop("max-unknown-sequence", limits_.sequence_length_max, "--max-unknown-sequence",
         "longer unknown sequences and larger unknown sets were not tried");
  }
  NoteErrors();
  if (next.size() > limits_.paths_max) {
    Stop("max-forks", limits_.paths_max, "",
         request.name + ": states that cannot be listed were left in too many ways");
    next.erase(next.begin() + limits_.paths_max, next.end());
  }
  branches_ = std::move(next);
}

// --- the door

UnknownStates::UnknownStates(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
                             eval::Evaluator& evaluator, eval::EvalLimits eval_limits, GuardLimits limits,
                             SolverCounts& counts)
    : impl_(std::make_unique<Impl>(std::move(program), constants, evaluator, eval_limits, limits, counts)) {}
UnknownStates::~UnknownStates() = default;

void UnknownStates::BeginAt(const std::vector<State>& states) { impl_->BeginAt(states); }
void UnknownStates::BeginWhere(const std::vector<ExprId>& conjuncts) { impl_->BeginWhere(conjuncts); }
void UnknownStates::Agree(const std::vector<PlaceFact>& places) { impl_->Agree(places); }
void UnknownStates::Require(const std::vector<ExprId>& predicates) { impl_->Require(predicates); }
void UnknownStates::Take(const GuardRequest& request) { impl_->Take(request); }
void UnknownStates::RequireSteps(const std::vector<program::ActionProperty>& properties) {
  impl_->RequireSteps(properties);
}
FoundBehaviors UnknownStates::Find(std::size_t count_max, const std::vector<ExprId>& broken) {
  return impl_->Find(count_max, broken);
}
const std::optional<Incomplete>& UnknownStates::incomplete() const { return impl_->incomplete_; }
const std::optional<eval::EvalError>& UnknownStates::error() const { return impl_->error_; }
const std::optional<Disagreement>& UnknownStates::disagreement() const { return impl_->disagreement_; }

}  // namespace kelpie::symbolic
