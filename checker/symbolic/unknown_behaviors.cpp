// Where states that nobody can list begin, and behaviors through them.
#include <algorithm>

#include "checker/eval/work_meter.h"
#include "checker/program/formula_parts.h"
#include "checker/symbolic/unknown_parts.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

using eval::State;
using resolve::Builtin;

void UnknownStates::Impl::StopAtShape(std::uint32_t slot) {
  const std::string& name = program_->spec->variables[slot].name;
  Stop("unsupported", 0, "", "nothing says what " + name + " can be: add `" + name + " \\in S`");
}

void UnknownStates::Impl::BeginWhere(const std::vector<ExprId>& conjuncts) {
  Begin();
  initial_ = conjuncts;
  std::vector<bool> is_given(blank_.size(), false);
  std::vector<ExprId> waiting = conjuncts;
  std::vector<ExprId> predicates;
  std::vector<Way> ways{Way{.condition = pool().True(), .next = {}}};
  ways.front().next.resize(blank_.size());
  const auto is_ready = [&](ExprId conjunct) {
    const std::vector<bool> reads = program::VariablesRead(*program_, conjunct);
    const auto given = program::VariableOnLeft(*program_, program_->expr(conjunct),
                                               {Builtin::kEqual, Builtin::kIn, Builtin::kSubsetEq});
    for (std::uint32_t slot = 0; slot < reads.size() && slot < is_given.size(); ++slot) {
      if (reads[slot] && !is_given[slot] && given != slot) return false;
    }
    return true;
  };
  while (!waiting.empty()) {
    // What gives a variable a value by itself comes first; what none does, in text order.
    auto chosen = std::find_if(waiting.begin(), waiting.end(), is_ready);
    if (chosen == waiting.end()) chosen = waiting.begin();
    const ExprId conjunct = *chosen;
    waiting.erase(chosen);
    const std::vector<bool> reads = program::VariablesRead(*program_, conjunct);
    bool is_settled = true;
    for (std::uint32_t slot = 0; slot < is_given.size(); ++slot) is_settled &= !reads[slot] || is_given[slot];
    if (is_settled) {
      predicates.push_back(conjunct);
      continue;
    }
    const std::shared_ptr<const Code> code = CodeOf(conjunct, Mode::kInit);
    if (!code) return;
    std::vector<Way> longer;
    for (const Way& way : ways) {
      e_.GoOn(code);
      for (std::uint32_t slot = 0; slot < way.next.size(); ++slot) e_.SetNext(slot, way.next[slot]);
      const GuardRequest request{.state = &blank_, .name = "start"};
      StepWalker walker(e_, request);
      const Term under = pool().And(way.condition, pool().Not(pool().Or(way.errors)));
      try {
        walker.Give(code->units[0].body, under);
      } catch (const Unsupported& gap) {
        Stop("unsupported", 0, "", gap.what);
      } catch (const Failure& failure) {
        e_.errors().push_back({under, failure.error});
      }
      if (walker.incomplete() && !incomplete_) incomplete_ = walker.incomplete();
      for (Way& one : walker.ways()) {
        if (one.is_finished) longer.push_back(std::move(one));
      }
    }
    NoteErrors();
    if (longer.empty() && error_ && error_->kind == ErrorKind::kUnassigned) {
      error_.reset();
      std::uint32_t slot = 0;
      while (slot + 1 < is_given.size() && (!reads[slot] || is_given[slot])) ++slot;
      return StopAtShape(slot);
    }
    if (longer.size() > limits_.paths_max) {
      Stop("max-forks", limits_.paths_max, "", "the states where the trace begins have too many shapes");
      return;
    }
    ways = std::move(longer);
    for (std::uint32_t slot = 0; slot < is_given.size() && !ways.empty(); ++slot)
      is_given[slot] = std::ranges::all_of(ways, [&](const Way& way) { return way.next[slot].has_value(); });
  }
  if (e_.was_cut()) {
    Stop("max-unknown-sequence", limits_.sequence_length_max, "--max-unknown-sequence",
         "longer unknown sequences and larger unknown sets were not tried");
  }
  for (std::uint32_t slot = 0; slot < is_given.size() && !ways.empty(); ++slot) {
    if (is_given[slot]) continue;
    return StopAtShape(slot);
  }
  for (const Way& way : ways)
    branches_.push_back({pool().And(way.condition, pool().Not(pool().Or(way.errors))), way.NextState(), nullptr});
  Require(predicates);
}

// --- behaviors

bool UnknownStates::Impl::StartSolving() {
  if (solver_ && is_solver_ready_) return true;
  if (solver_) {
    solver_->Restart(pool());
  } else {
    SolverStart start = StartSolver(pool(), limits_.solver, counts_);
    solver_ = std::move(start.solver);
    if (!solver_) Stop("solver", 0, "", start.error);
  }
  is_solver_ready_ = solver_ != nullptr;
  return is_solver_ready_;
}

std::optional<Behavior> UnknownStates::Impl::Read(const UnknownBranch& branch, const Valuation& valuation) {
  Behavior behavior;
  const auto add = [&](const std::vector<SymValue>& state) {
    std::optional<State> values = ValuesUnder(state, valuation);
    if (values) behavior.states.push_back(std::move(*values));
    return values.has_value();
  };
  if (!add(branch.state)) return std::nullopt;
  for (const UnknownLink* link = branch.past.get(); link != nullptr; link = link->earlier.get()) {
    if (!add(link->state)) return std::nullopt;
    behavior.steps.push_back(confirmer_.ClaimOf(link->way, valuation, link->claim ? &*link->claim : nullptr));
  }
  std::reverse(behavior.states.begin(), behavior.states.end());
  std::reverse(behavior.steps.begin(), behavior.steps.end());
  return behavior;
}

bool UnknownStates::Impl::IsConfirmed(const UnknownBranch& branch, const Behavior& behavior) {
  for (const ExprId conjunct : initial_) {
    const auto holds = concrete_.Holds(conjunct, &behavior.states.front());
    if (holds.ok() && holds.value()) continue;
    if (!holds.ok()) {
      error_ = holds.error();
    } else if (!incomplete_) {  // else a part of it was not put to the solver
      disagreement_ = Disagreement{"", program_->expr(conjunct).span, "a first state by the solver is none"};
    }
    return false;
  }
  std::size_t at = behavior.steps.size();
  for (const UnknownLink* link = branch.past.get(); link != nullptr; link = link->earlier.get()) {
    --at;
    GuardAnswer answer;
    const GuardRequest request{
        .state = &behavior.states[at], .claim = link->claim ? &*link->claim : nullptr, .name = link->name};
    confirmer_.Confirm(link->way, behavior.steps[at], behavior.states[at + 1], request, answer);
    if (!answer.steps.empty()) continue;
    if (answer.incomplete && !incomplete_) incomplete_ = answer.incomplete;
    if (answer.error) error_ = answer.error;
    if (answer.disagreement) disagreement_ = answer.disagreement;
    return false;
  }
  return true;
}

// Of what is asserted a model whose unknown sets have few elements that nothing needs. Those that need an element are
// found one by one.
Answer UnknownStates::Impl::CheckSparingly(Term condition) {
  std::vector<Term> without;
  for (const Term has : e_.has_element()) without.push_back(pool().Not(has));
  while (true) {
    if (!e_.MayQuery({condition})) return Answer::kUnknown;
    eval::WorkMeter::Count(eval::Work::kQuery);
    const Answer answer = solver_->Check("unknown state", without);
    if (answer != Answer::kUnsat) return answer;
    const std::vector<std::size_t> core = solver_->Core();
    if (core.empty()) return answer;
    without.erase(without.begin() + static_cast<std::ptrdiff_t>(*std::min_element(core.begin(), core.end())));
  }
}

FoundBehaviors UnknownStates::Impl::Find(std::size_t count_max, const std::vector<ExprId>& broken) {
  FoundBehaviors found;
  if (!StartSolving()) return found;
  const auto is_known = [&](const State& last) {
    return std::any_of(found.behaviors.begin(), found.behaviors.end(),
                       [&](const Behavior& one) { return eval::SameState(one.states.back(), last); });
  };
  for (const UnknownBranch& branch : branches_) {
    Term wanted = branch.condition;
    if (!broken.empty()) {
      Term all = pool().True();
      for (const ExprId predicate : broken) all = pool().And(all, TruthIn(branch, predicate));
      wanted = pool().And(wanted, pool().Not(all));
      e_.errors().clear();
    }
    solver_->Push();
    while (!pool().is_false(wanted)) {
      Assignment model;
      if (!pool().is_constant(wanted)) {
        solver_->Assert(wanted);
        const Answer answer = CheckSparingly(branch.condition);
        if (answer == Answer::kUnsat) break;
        const std::optional<Assignment> values = answer == Answer::kSat ? solver_->Model() : std::nullopt;
        if (!values) {
          if (!incomplete_)
            incomplete_ = WhyUnanswered(*solver_, answer, limits_.solver, "the solver answered unknown");
          break;
        }
        model = *values;
      }
      if (found.behaviors.size() == count_max) {
        solver_->Pop();
        return found;  // there are more
      }
      const std::optional<Behavior> behavior = Read(branch, pool().EvaluateAll(model));
      if (!behavior) Stop("unsupported", 0, "", "a state has a part that cannot be made finite");
      if (!behavior || !IsConfirmed(branch, *behavior)) break;
      const State& last = behavior->states.back();
      if (!is_known(last)) found.behaviors.push_back(*behavior);
      try {
        wanted = pool().Not(e_.EqualsState(branch.state, last));
      } catch (const Unsupported& gap) {
        Stop("unsupported", 0, "", gap.what);
        break;
      }
    }
    solver_->Pop();
  }
  found.is_all = !incomplete_ && !error_ && !disagreement_;
  return found;
}

}  // namespace kelpie::symbolic
