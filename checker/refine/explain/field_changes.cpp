#include "checker/refine/explain/field_changes.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

using KeyPath = std::vector<eval::Value>;

// What the line has, or what follows from it, and what the specification has in its place.
struct Disagreeing {
  eval::Value logged;
  eval::Value computed;
};

void AddFields(const observe::StateTerms& terms, resolve::ExprId expr, std::vector<KeyPath>& fields) {
  if (!expr.is_valid()) return;
  for (const observe::FieldPath& field : terms.states().uses().Of(expr).fields) fields.push_back(field.names);
}

void AddFields(const observe::StateTerms& terms, const std::vector<observe::RuleFact>& facts,
               std::vector<KeyPath>& fields) {
  for (const observe::RuleFact& fact : facts) {
    AddFields(terms, fact.value, fields);
    for (const observe::RulePath::Step& index : fact.path.steps) AddFields(terms, index.expr, fields);
  }
}

std::vector<KeyPath> FieldsInFormulas(const observe::ObservedStep& step) {
  std::vector<KeyPath> fields;
  if (!step.terms || step.terms->branches() != nullptr) return fields;
  const observe::PlannedStep& plan = step.terms->plan();
  for (const observe::Goal& goal : plan.goals) AddFields(*step.terms, goal.expr, fields);
  for (const resolve::ExprId formula : plan.formulas) AddFields(*step.terms, formula, fields);
  AddFields(*step.terms, plan.computed_facts, fields);
  return fields;
}

std::vector<KeyPath> FieldsInClaim(const observe::StateTerms& terms) {
  std::vector<KeyPath> fields;
  for (const auto& [name, argument] : terms.plan().arguments) AddFields(terms, argument, fields);
  AddFields(terms, terms.plan().facts, fields);
  return fields;
}

bool Overlap(const KeyPath& a, const KeyPath& b) {
  const auto count = static_cast<std::ptrdiff_t>(std::min(a.size(), b.size()));
  return std::equal(a.begin(), a.begin() + count, b.begin(), [](auto& x, auto& y) { return eval::Same(x, y); });
}

void AddDisagreeing(Stepper& stepper, const observe::ObservedStep& step, const eval::State& state,
                    std::vector<Disagreeing>& all) {
  constexpr std::size_t kStepsMax = 8;
  const auto add = [&](eval::Value logged, eval::Value computed) {
    all.push_back({logged, computed});
    observe::StatePath path;
    GoToDifference(path, logged, computed);
    if (!path.steps.empty()) all.push_back({std::move(logged), std::move(computed)});
  };
  const auto add_sides = [&](const std::optional<observe::FalseFormula>& formula) {
    if (formula && formula->sides) add(formula->sides->logged.value, formula->sides->computed.value);
  };
  std::optional<observe::ObservedStep> memory;
  StepResult ignored;
  const observe::ObservedStep* const bound = Stepper::Bind(state, step, memory, ignored);
  if (bound == nullptr) return add_sides(step.terms->FirstFalse(state, nullptr));
  std::size_t seen = 0;
  const auto visit = [&](const eval::Successor& successor) {
    const auto mismatch = observe::FirstUpdateMismatch(*bound, state, successor.state);
    if (mismatch && mismatch->found_value && mismatch->expected) add(*mismatch->found_value, *mismatch->expected);
    if (!mismatch) add_sides(step.terms->FirstFalse(state, &successor.state));
    return ++seen < kStepsMax;
  };
  if (step.terms->plan().is_observation) return add_sides(step.terms->FirstFalse(state, &state));
  (void)stepper.evaluator().Successors(state, {.claim = bound->action ? &*bound->action : nullptr}, visit);
}

// A number may enter its side of the equation with either sign.
std::vector<eval::Value> ValuesFor(const eval::Value& field, const Disagreeing& sides) {
  if (eval::Same(field, sides.logged)) return {sides.computed};
  const auto is_small = [](const eval::Value& value) {
    constexpr std::int64_t kBound = INT64_MAX / 4;
    return value.is_int() && value.as_int() > -kBound && value.as_int() < kBound;
  };
  if (!is_small(field) || !is_small(sides.logged) || !is_small(sides.computed)) return {};
  const std::int64_t gap = sides.computed.as_int() - sides.logged.as_int();
  return {eval::Value::Int(field.as_int() + gap), eval::Value::Int(field.as_int() - gap)};
}

// The parts of the line that formulas read, and that nothing else of the step depends on.
std::vector<std::pair<KeyPath, eval::Value>> ChangeableParts(const observe::ObservedStep& step) {
  constexpr std::size_t kPartsMax = 500;
  const std::vector<KeyPath> read = FieldsInFormulas(step);
  const std::vector<KeyPath> claimed = FieldsInClaim(*step.terms);
  std::vector<std::pair<KeyPath, eval::Value>> parts = {{{}, step.terms->states().EventOf(step.terms->frame())}};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto [path, value] = parts[i];
    for (std::size_t k = 0; value.is_function() && k < value.size() && parts.size() < kPartsMax; ++k) {
      KeyPath below = path;
      below.push_back(value.Key(k));
      if (std::ranges::any_of(read, [&](const KeyPath& one) { return Overlap(one, below); }))
        parts.emplace_back(std::move(below), value.item(k));
    }
  }
  std::erase_if(parts, [&](const auto& part) {
    const auto overlaps = [&](const KeyPath& one) { return Overlap(one, part.first); };
    return part.first.empty() || std::ranges::any_of(claimed, overlaps);
  });
  return parts;
}

FieldChange WithField(const observe::ObservedStep& step, const KeyPath& path, const eval::Value& logged,
                      const eval::Value& proposed) {
  observe::MappedStates& states = step.terms->states();
  eval::State frame = step.terms->frame();
  states.ReplaceEvent(frame, PutAt(states.EventOf(frame), path, proposed));
  FieldChange change{observe::PathText("event", path), logged, proposed, step};
  change.step.terms = step.terms->WithFrame(std::move(frame));
  return change;
}

}  // namespace

bool HasFieldsInFormulas(const observe::ObservedStep& step) { return !FieldsInFormulas(step).empty(); }

std::vector<FieldChange> ProposeFieldChanges(Stepper& stepper, const observe::ObservedStep& step,
                                             const Frontier& frontier) {
  constexpr std::size_t kStatesMax = 4;
  constexpr std::size_t kChangesMax = 64;
  std::vector<FieldChange> changes;
  if (!HasFieldsInFormulas(step)) return changes;
  std::vector<Disagreeing> all;
  for (std::size_t i = 0; i < std::min(frontier.size(), kStatesMax); ++i)
    AddDisagreeing(stepper, step, frontier[i].state, all);
  const std::vector<std::pair<KeyPath, eval::Value>> parts = ChangeableParts(step);
  // A field that is itself a side of the equation comes first.
  for (const bool is_side : {true, false}) {
    for (const Disagreeing& sides : all) {
      for (const auto& [path, logged] : parts) {
        if (eval::Same(logged, sides.logged) != is_side) continue;
        for (const eval::Value& proposed : ValuesFor(logged, sides)) {
          if (changes.size() == kChangesMax) return changes;
          observe::StatePath place{0, path};
          eval::Value was = logged;
          eval::Value is = proposed;
          GoToDifference(place, was, is);
          changes.push_back(WithField(step, place.steps, was, is));
        }
      }
    }
  }
  return changes;
}

}  // namespace kelpie::refine
