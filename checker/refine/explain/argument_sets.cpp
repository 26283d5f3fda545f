#include "checker/refine/explain/argument_sets.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/expr_facts.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

namespace {

class ArgumentSetFinder {
 public:
  struct Cause {
    const resolve::Bound* bound = nullptr;
    std::string name;  // of the bound variable
    eval::Value set;
    std::optional<eval::Value> argument;  // absent: the event gives none, and the set is empty
  };

  ArgumentSetFinder(Stepper& stepper, const eval::ClaimedAction& claim, const eval::State& state)
      : stepper_(stepper), program_(stepper.program()), facts_(program_), claim_(claim), state_(state) {}

  // Whether no application below the expression can have the claimed arguments.
  bool Excludes(resolve::ExprId id) {
    if (claim_.paths->reaches[id.index] == 0 || !seen_.insert(id).second) return true;
    const resolve::Expr& e = program_.expr(id);
    if (e.kind == resolve::ExprKind::kExists) {
      if (std::ranges::any_of(e.bounds, [this](const resolve::Bound& bound) { return Excludes(bound); })) return true;
    }
    bool are_all_excluded = true;
    if (e.kind == resolve::ExprKind::kApply) {
      are_all_excluded =
          program_.Effective(e.definition) != claim_.paths->definition && Excludes(program_.Body(e.definition));
    }
    resolve::ForEachPart(e, [&](resolve::ExprId part) { are_all_excluded = are_all_excluded && Excludes(part); });
    return are_all_excluded;
  }

  [[nodiscard]] const std::optional<Cause>& first() const { return first_; }

 private:
  bool Excludes(const resolve::Bound& bound) {
    if (!bound.set.is_valid() || bound.is_tuple) return false;
    const program::Facts& facts = facts_.Of(bound.set);
    if (!facts.free_locals.empty() || facts.reads_next || facts.has_effects) return false;
    const eval::Result<eval::Value> set = stepper_.evaluator().Evaluate(bound.set, &state_);
    if (!set.ok() || !set.value().is_set()) return false;
    const auto& parameters = claim_.paths->parameter_of_binder;
    for (const resolve::LocalId local : bound.locals) {
      const auto parameter = parameters.find(local.index);
      const std::optional<eval::Value> argument =
          parameter != parameters.end() ? claim_.parameters[parameter->second] : std::nullopt;
      const auto fits = [&](const eval::Value& element) { return !argument || eval::Same(element, *argument); };
      if (std::ranges::any_of(set.value().items(), fits)) continue;
      if (!first_) first_ = {&bound, program_.spec->local_names[local.index], set.value(), argument};
      return true;
    }
    return false;
  }

  Stepper& stepper_;
  const program::Program& program_;
  program::ExprFacts facts_;
  const eval::ClaimedAction& claim_;
  const eval::State& state_;
  std::set<resolve::ExprId> seen_;
  std::optional<Cause> first_;
};

// The elements that differ from a record in the fewest fields.
observe::Candidates NearestElements(const ArgumentSetFinder::Cause& cause, const eval::Value& argument) {
  constexpr std::size_t kFieldsMax = 8;
  std::vector<std::pair<std::pair<std::size_t, std::uint64_t>, observe::Candidates::Candidate>> ranked;
  for (const eval::Value& element : cause.set.items()) {
    observe::Mismatch whole;
    whole.found_value = argument;
    whole.expected = element;
    observe::Candidates::Candidate candidate{element, {}};
    bool is_comparable = true;
    for (const observe::Mismatch& place : PlacesOf(whole, kFieldsMax)) {
      is_comparable = !place.path.steps.empty();
      candidate.differences.push_back({{},
                                       observe::PathText(cause.name, place.path.steps),
                                       place.expected,
                                       place.found_value.value_or(argument),
                                       true});
    }
    const std::pair rank(candidate.differences.size(), Distance(argument, element));
    if (!is_comparable) continue;
    const auto at = std::ranges::find_if(ranked, [&](const auto& one) { return rank < one.first; });
    ranked.emplace(at, rank, std::move(candidate));
    if (ranked.size() > observe::Candidates::kShownMax) ranked.pop_back();
  }
  observe::Candidates candidates{cause.bound->span, cause.set.size()};
  for (auto& [rank, candidate] : ranked) candidates.nearest.push_back(std::move(candidate));
  return candidates;
}

}  // namespace

void ExplainArgumentSets(Stepper& stepper, const eval::ClaimedAction& claim, const eval::State& state,
                         Explanation& explanation) {
  const program::Program& program = stepper.program();
  ArgumentSetFinder finder(stepper, claim, state);
  const bool is_excluded = finder.Excludes(program.next);
  const std::optional<ArgumentSetFinder::Cause>& cause = finder.first();
  if (!is_excluded || !cause) return;
  const resolve::Expr& set = program.expr(cause->bound->set);
  eval::ConjunctValue::Part part;
  part.span = set.span;
  part.value = cause->set;
  if (set.kind == resolve::ExprKind::kVariable) part.variable = program.spec->variables[set.variable.index].name;
  if (set.kind == resolve::ExprKind::kConstant && !stepper.constants().contains(set.constant.index))
    explanation.constant = program.spec->constants[set.constant.index].name;
  observe::FalseFormula formula{cause->bound->span, true, {std::move(part)}};
  if (const std::optional<eval::Value>& argument = cause->argument) {
    explanation.remark += ": " + eval::ShortText(*argument) + " is not in the set from which Next takes " + cause->name;
    if (argument->is_function()) formula.candidates = NearestElements(*cause, *argument);
  } else {
    explanation.remark += ": the set from which Next takes " + cause->name + " is empty";
  }
  explanation.formula = std::move(formula);
}

}  // namespace kelpie::refine
