#include "checker/driver/model/exploration_audit.h"

#include <algorithm>
#include <set>

#include "checker/base/assert.h"
#include "checker/driver/model/formula_doubts.h"
#include "checker/driver/model/misspelt_strings.h"
#include "checker/driver/model/omitted_steps.h"
#include "checker/driver/model/vacuous_formulas.h"
#include "checker/eval/running.h"
#include "checker/explore/action_of_step.h"
#include "checker/explore/outcome.h"
#include "checker/explore/store/state_store.h"
#include "checker/explore/tlc/log_cursor.h"
#include "checker/liveness/tableau.h"
#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "checker/report/json.h"
#include "checker/report/text.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::driver {

using trace::DoubtKind;

namespace {

// An action is taken if one of its steps stays within the constraints and, if it has a prime, changes the state.
enum class ActionUse : std::uint8_t { kDisabled, kWithoutEffect, kTaken };

// The counts include other steps too, and have each only under its innermost action. An error counts as kTaken.
ActionUse FindActionUse(eval::Evaluator& evaluator, resolve::DefinitionId action, StateScan& states) {
  const program::Program& program = evaluator.program();
  const program::ClaimPaths paths = program::FindClaimPaths(program, action);
  eval::ClaimedAction claim{.paths = &paths};
  claim.parameters.resize(program.spec->definition(action).parameters.size());
  const auto hold = [&](const auto& constraints, const eval::State& state, const eval::State& next) {
    return std::ranges::all_of(constraints, [&](resolve::DefinitionId constraint) {
      return evaluator.Holds(program.Body(constraint), &state, &next).value_or(true);
    });
  };
  const bool has_prime = Reaches(program, program.Body(action), program::IsPrimeExpr);
  bool is_enabled = false;
  const bool is_taken = states.Any([&](const eval::State& state, bool /*is_initial*/) {
    const auto successors = ListSuccessors(evaluator, state, &claim);
    if (!successors) return true;
    is_enabled = is_enabled || !successors->empty();
    return std::ranges::any_of(*successors, [&](const eval::State& next) {
      return (!has_prime || !eval::SameState(next, state)) && hold(program.constraints, next, next) &&
             hold(program.action_constraints, state, next);
    });
  });
  if (is_taken) return ActionUse::kTaken;
  return is_enabled ? ActionUse::kWithoutEffect : ActionUse::kDisabled;
}

// Whether a guard of the action is a Boolean constant of the model, or its negation, and is false.
bool IsSwitchedOff(eval::Evaluator& evaluator, resolve::DefinitionId action) {
  const program::Program& program = evaluator.program();
  return std::ranges::any_of(
      ReachedExprs(program, {program.Body(action)}, program::HasConjuncts), [&](resolve::ExprId id) {
        const resolve::Expr& e = program.expr(id);
        const resolve::Expr& name = IsBuiltin(e, resolve::Builtin::kNot) ? program.expr(e.operands[0]) : e;
        if (name.kind != resolve::ExprKind::kConstant || !name.operands.empty()) return false;
        return !evaluator.Holds(id, nullptr, nullptr).value_or(true);
      });
}

// The conjuncts of invariants that read just one variable, which has one value in all states. Such a flag records
// errors.
std::vector<program::PredicatePart> FindFlagTests(const program::Program& program, StateScan& states) {
  std::vector<program::PredicatePart> parts = InvariantPartsBeyondTypes(program);
  const eval::State first = states.store().state(0);
  states.Any([&](const eval::State& state, bool /*is_initial*/) {
    std::erase_if(parts, [&](const program::PredicatePart& part) {
      return !part.is_pure || part.slots.size() != 1 ||
             !eval::SameState({state[part.slots[0]]}, {first[part.slots[0]]});
    });
    return parts.empty();
  });
  return parts;
}

trace::Doubt DoubtOfWarning(const report::Warning& warning) {
  const std::optional<DoubtKind> kind = trace::FindDoubtKind(warning.code);
  KELPIE_ASSERT(kind.has_value(), "each warning of an exploration has a row in doubt_kinds.def");
  return {*kind, warning.text};
}

bool IsAboutDefinitions(const trace::Doubt& doubt) {
  return doubt.is(DoubtKind::kStaleTranslation) || doubt.is(DoubtKind::kUnknownConstant) ||
         doubt.is(DoubtKind::kModuleClass);
}

}  // namespace

void ExplorationAudit::EndSearch(const eval::Evaluator& evaluator, const explore::StateStore* store,
                                 const explore::ExploreResult& result) {
  // Workers run ahead of a search that ends early, so only the way to its counterexample counts.
  const bool is_search = !evaluator.options().running->behavior_count;
  if (is_search && !result.is_complete && !program::HasEffects(program_) && missing_->Clear()) {
    const std::unique_ptr<eval::Evaluator> fresh = evaluator.Clone();
    for (std::size_t i = 1; i < result.trace.size(); ++i)
      (void)explore::ActionOfStep(*fresh, result.trace[i - 1].state, result.trace[i].state);
  }
  const bool has_passed = store != nullptr && result.is_complete && result.outcome == explore::Outcome::kOk;
  doubts_ = FindFormulaDoubts(program_, names_.diagnostics, *names_.sources);
  // A checkpoint does not have the keys that were missing before it.
  if (has_passed && options_.is_strict && options_.is_resumed) {
    eval::Evaluator again(names_.program, {}, options_.evaluation);
    const auto has_error = [&](const auto& state, bool) { return !ListSuccessors(again, state); };
    if (StateScan(*store, options_.monitor).Any(has_error))
      doubts_.emplace_back(DoubtKind::kSkippedAudit, "Kelpie could not examine the steps from before the checkpoint");
  }
  if (explore::MayHaveLog(program_)) {
    const explore::LogAccesses log = explore::FindLogAccesses(program_);
    has_log_ = log.reads_lines || std::ranges::any_of(log.all, &explore::LogAccess::is_log);
  }
  AddDoubtsOfNext(program_, has_log_, *names_.sources, doubts_);
  for (const trace::Doubt& doubt : missing_->Doubts(program_, *names_.sources, false)) doubts_.push_back(doubt);
  if (!has_passed) return;
  StateScan states(*store, options_.monitor);
  if (result.undecided.empty() && !program_.liveness.empty() && !(has_log_ && program::HasEffects(program_)))
    AddVacuousFormulas(program_, options_.evaluation, AuditedFormulas::kLiveness, states, *names_.sources, doubts_);
  // A log need not show all of its specification, and a model with one state has the doubt no-behavior.
  is_audited_ = options_.is_strict && store->size() > 1 && !has_log_;
  if (is_audited_) AddUnexercised(states, result);
}

void ExplorationAudit::AddUnexercised(StateScan& states, const explore::ExploreResult& result) {
  eval::Evaluator evaluator(names_.program, {}, options_.evaluation);
  program::ExprFacts facts(program_);
  const std::vector<program::PredicatePart> flags = FindFlagTests(program_, states);
  for (const program::PredicatePart& flag : flags) {
    if (MayChangeSlot(program_, facts, program_.next, flag.slots[0])) continue;
    AddDoubtAt(DoubtKind::kVacuousInvariant, names_.sources->PlaceOf(program_.expr(flag.expr).span),
               "this part of the invariant " + program_.invariants[flag.source].name +
                   " cannot fail, because no action assigns " + program_.SlotName(flag.slots[0]),
               doubts_);
  }
  for (const program::ActionOperator& action : program_.actions) {
    const auto count = std::ranges::find(result.actions, action.name, &explore::ActionCount::name);
    const bool is_counted = action.is_leaf && count != result.actions.end();
    if ((is_counted && count->distinct_count > 0) || IsSwitchedOff(evaluator, action.definition)) continue;
    ActionUse use = is_counted && count->generated_count == 0 ? ActionUse::kDisabled : ActionUse::kTaken;
    if (use == ActionUse::kTaken) use = FindActionUse(evaluator, action.definition, states);
    const auto may_raise = [&](const program::PredicatePart& flag) {
      return MayChangeSlot(program_, facts, program_.Body(action.definition), flag.slots[0]);
    };
    if (use == ActionUse::kTaken || (use == ActionUse::kWithoutEffect && std::ranges::any_of(flags, may_raise)))
      continue;
    AddDoubtAt(
        DoubtKind::kUntakenAction, names_.sources->PlaceOf(program_.spec->definition(action.definition).name_span),
        (use == ActionUse::kDisabled ? "no state enables the action " + action.name
                                     : "the action " + action.name + " never changes the state") +
            (program_.constraints.empty() && program_.action_constraints.empty() ? "" : " within the constraints"),
        doubts_);
  }
  AddUnusedActions(program_, *names_.sources, doubts_);
  AddSecondAssignments(program_, *names_.sources, doubts_);
  AddMisspeltStrings(program_, *names_.sources, doubts_);
  AddNarrowSubscripts(program_, *names_.sources, doubts_);
  AddVacuousFormulas(program_, options_.evaluation, AuditedFormulas::kSafety, states, *names_.sources, doubts_);
}

void ExplorationAudit::Finish(eval::Evaluator& evaluator, const ModelSearch& search, report::Exploration& explored) {
  if (is_audited_) {
    eval::Evaluator quiet(names_.program, {}, options_.evaluation);
    AddUnlistedFormulas(quiet, search, *names_.sources, doubts_);
  }
  for (const report::Warning& warning : report::WarningsOf(explored)) doubts_.push_back(DoubtOfWarning(warning));
  if (const explore::ExploreResult& result = explored.result; result.outcome == explore::Outcome::kOk) {
    const auto names = [&](const std::vector<resolve::DefinitionId>& ids) {
      std::vector<std::string> decided;
      for (const resolve::DefinitionId id : ids) {
        const std::string& name = program_.spec->definition(id).name;
        if (std::ranges::count(result.undecided, name) + std::ranges::count(result.unmet_at_first, name) == 0)
          decided.push_back(name);
      }
      return decided;
    };
    const resolve::Model& model = *program_.model;
    explored.checked = {names(model.invariants), names(model.properties), names(model.postconditions),
                        program_.next.is_valid() && options_.check_deadlock.value_or(program_.check_deadlock())};
    if (result.undecided.empty()) AddTautologies(evaluator);
    AddUndecided(result);
    AddDoubtsOfPass(explored);
    // A postcondition that holds says by itself how much of the log must be read.
    const bool is_end_checked = !model.postconditions.empty() && result.behavior_count == 0;
    for (trace::Doubt& doubt : doubts_) {
      if (doubt.is(DoubtKind::kUnknownCursor) && is_end_checked) doubt = doubt.As(DoubtKind::kUncheckedCursor);
    }
  }
  explored.doubts = std::move(doubts_);
}

void ExplorationAudit::AddTautologies(eval::Evaluator& evaluator) {
  constexpr std::size_t kTableauMax = 64;
  const tla::SourceMap& sources = *names_.sources;
  const auto is_trivial = [&](resolve::ExprId part) {
    const tla::Span& span = program_.expr(part).span;
    // Two expressions with one span belong to different instances.
    const auto is_same = [&](resolve::ExprId fair) {
      const tla::Span& other = program_.expr(fair).span;
      return fair == part ||
             (other != span && other.file == span.file && sources.TextOf(other) == sources.TextOf(span));
    };
    if (std::ranges::any_of(program_.fairness, is_same)) return true;
    const auto formula = evaluator.Temporal(part);
    if (!formula.ok()) return false;
    liveness::FormulaTable table;
    const liveness::FormulaId denied = table.Add(formula.value(), true);
    const auto tableau = liveness::MakeTableau(table, denied, kTableauMax);
    return tableau && tableau->nodes.empty();
  };
  std::set<std::string> meaningful(program_.initial_properties.begin(), program_.initial_properties.end());
  for (const program::Invariant& part : program_.invariants) meaningful.insert(part.name);
  for (const program::ActionProperty& part : program_.action_properties) meaningful.insert(part.name);
  for (const program::LivenessProperty& part : program_.liveness) {
    if (!meaningful.contains(part.name) && !is_trivial(part.expr)) meaningful.insert(part.name);
  }
  for (const program::LivenessProperty& part : program_.liveness) {
    if (!meaningful.insert(part.name).second) continue;
    AddDoubtAt(DoubtKind::kTautology, sources.PlaceOf(program_.expr(part.expr).span),
               "the property " + part.name + " cannot fail: it is a tautology, or the specification assumes it",
               doubts_);
  }
}

void ExplorationAudit::AddUndecided(const explore::ExploreResult& result) {
  // A simulation has no end of its own. A trace specification stops when it has found one way through its log, and has
  // other doubts if it stops before that.
  const bool is_simulation = result.behavior_count > 0;
  if (result.is_stopped && !result.is_complete && !is_simulation && !has_log_) {
    doubts_.emplace_back(DoubtKind::kStoppedSearch, "the search was stopped before its end, with " +
                                                        trace::Counted(result.queue_count, "state") +
                                                        " left on the queue");
  } else if (!result.undecided.empty() && options_.is_liveness_wanted) {
    const std::set<std::string> names(result.undecided.begin(), result.undecided.end());
    doubts_.push_back(trace::Doubt(DoubtKind::kUndecidedProperty, trace::Joined(names) + " was not decided")
                          .WithCure("explore all states, or give --skip-liveness"));
  }
  // TLC's simulation passes over this, and `kelpie tlc` must do so too.
  for (const std::string& name : result.unmet_at_first) {
    doubts_.push_back(trace::Doubt(DoubtKind::kUndecidedProperty, "an initial state does not satisfy " + name)
                          .WithCure("explore all states, which shows the violation"));
  }
}

void ExplorationAudit::AddDoubtsOfPass(const report::Exploration& explored) {
  const explore::ExploreResult& result = explored.result;
  const resolve::Model& model = *program_.model;
  const bool has_states = !program_.spec->variables.empty();
  const auto is_about_log = [](const trace::Doubt& one) {
    return one.is(DoubtKind::kEmptyLog) || one.is(DoubtKind::kUnreadLog);
  };
  if (has_log_ && result.behavior_count > 0) {
    doubts_.emplace_back(DoubtKind::kUnknownCursor, "a simulation does not show how far the log was read");
  } else if (has_states && result.distinct_count == 0 && result.depth == 0) {
    doubts_.emplace_back(DoubtKind::kNoBehavior, std::string("no state satisfies the initial predicate") +
                                                     (result.generated_count > 0 ? " and the constraints" : ""));
  } else if (has_states && result.depth <= 1 && (result.is_complete || result.behavior_count > 0) &&
             std::ranges::none_of(doubts_, is_about_log) &&
             (result.distinct_count == 1 ||
              std::ranges::none_of(result.actions, &explore::ActionCount::generated_count))) {
    // A Next that only stutters says that the initial state is all there is to check.
    program::ExprFacts facts(program_);
    bool only_stutters = std::ranges::any_of(result.actions, &explore::ActionCount::generated_count);
    for (std::uint32_t slot = 0; only_stutters && slot < program_.spec->variables.size(); ++slot)
      only_stutters = !MayChangeSlot(program_, facts, program_.next, slot);
    doubts_.emplace_back(only_stutters ? DoubtKind::kOnlyStuttering : DoubtKind::kNoBehavior,
                         "no step of the model leaves an initial state");
  } else if (result.lacks_fair_behavior) {
    const bool is_constrained = !model.constraints.empty() || !model.action_constraints.empty();
    doubts_.emplace_back(DoubtKind::kNoFairBehavior, std::string("the specification has no fair behavior") +
                                                         (is_constrained ? " within the constraints" : "") + ", so " +
                                                         program_.liveness.front().name +
                                                         " holds as any liveness property would");
  }
  const bool has_formula = !program_.invariants.empty() || !program_.action_properties.empty() ||
                           !explored.checked->properties.empty() || !model.postconditions.empty() ||
                           !model.possible.empty() || model.periodic ||
                           (!has_states && !program_.spec->assumptions.empty());
  const auto is_assertion = [](const resolve::Expr& e) { return IsBuiltin(e, resolve::Builtin::kAssert); };
  if (has_formula || has_log_ || options_.check_deadlock.value_or(model.check_deadlock.value_or(false)) ||
      Reaches(program_, program_.next, is_assertion))
    return;
  // The run can still fail by a deadlock, which is checked unless the model turns that off.
  doubts_.emplace_back(explored.checked->has_deadlock_check ? DoubtKind::kOnlyDeadlock : DoubtKind::kNothingChecked,
                       std::string(names_.config_file.empty() ? "there is no model file, so " : "") +
                           "no invariant and no property was checked");
}

trace::Doubts FindDoubtsOfDefinitions(const program::Program& program, const std::vector<tla::Diagnostic>& diagnostics,
                                      const std::vector<report::Warning>& warnings, const tla::SourceMap& sources) {
  trace::Doubts doubts = FindFormulaDoubts(program, diagnostics, sources);
  for (const report::Warning& warning : warnings) doubts.push_back(DoubtOfWarning(warning));
  std::erase_if(doubts, [](const trace::Doubt& doubt) { return !IsAboutDefinitions(doubt); });
  return doubts;
}

void WeighDoubtsOfModel(std::span<const std::string> accepted, bool is_strict, report::Exploration& explored) {
  using explore::Outcome;
  explore::ExploreResult& result = explored.result;
  trace::AcceptDoubts(accepted, explored.doubts);
  const auto explains_violation = [&](const trace::Doubt& doubt) {
    return doubt.prevents_pass(false) &&
           (IsAboutDefinitions(doubt) || (doubt.is(DoubtKind::kModelView) && result.loop_to));
  };
  if (result.outcome == Outcome::kOk) {
    if (!trace::PreventsPass(explored.doubts, is_strict)) return;
  } else if (report::ExitOf(result.outcome) == 1 && std::ranges::any_of(explored.doubts, explains_violation)) {
    if (result.violations.empty()) result.violations.push_back({result.outcome, result.violated, 1, result.trace});
  } else {
    return;
  }
  result.fails_strict = true;
  const auto is_advice = [](const trace::Doubt& one) { return one.prevents_pass(true) && !one.prevents_pass(false); };
  const bool is_for_advice =
      is_strict && result.outcome == Outcome::kOk && std::ranges::any_of(explored.doubts, is_advice);
  explore::FailAtLimit(result, is_for_advice ? "--strict" : "--accept-doubt", 0);
}

}  // namespace kelpie::driver
