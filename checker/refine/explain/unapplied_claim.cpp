#include "checker/refine/explain/unapplied_claim.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/observe/mapping/formula_causes.h"
#include "checker/program/expanded_action.h"
#include "checker/program/term_writer.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

// The elements that differ from a record in the fewest fields.
observe::Candidates NearestElements(const tla::Span& source, const std::string& name, const eval::Value& set,
                                    const eval::Value& argument) {
  constexpr std::size_t kFieldsMax = 8;
  std::vector<std::pair<std::pair<std::size_t, std::uint64_t>, observe::Candidates::Candidate>> ranked;
  for (const eval::Value& element : set.items()) {
    observe::Candidates::Candidate candidate{element, {}};
    bool is_comparable = true;
    for (const observe::Mismatch& place : PlacesOf({.found_value = argument, .expected = element}, kFieldsMax)) {
      is_comparable = !place.path.steps.empty();
      candidate.differences.push_back(
          {{}, observe::PathText(name, place.path.steps), place.expected, place.found_value.value_or(argument), true});
    }
    const std::pair rank(candidate.differences.size(), Distance(argument, element));
    if (!is_comparable) continue;
    const auto at = std::ranges::find_if(ranked, [&](const auto& one) { return rank < one.first; });
    ranked.emplace(at, rank, std::move(candidate));
    if (ranked.size() > observe::Candidates::kShownMax) ranked.pop_back();
  }
  observe::Candidates candidates{source, set.size()};
  for (auto& [rank, candidate] : ranked) candidates.nearest.push_back(std::move(candidate));
  return candidates;
}

class ObstacleFinder {
 public:
  ObstacleFinder(Stepper& stepper, const eval::ClaimedAction& claim, const eval::State& state)
      : stepper_(stepper),
        claim_(claim),
        inspector_(stepper.program(), stepper.constants(), stepper.evaluator().options(),
                   std::vector<Inspector::Sources>(state.size(), Inspector::kState), unfolded_),
        expander_(stepper.program()),
        writer_(inspector_.editor(), [this](program::NameId name) { return names_.at(name); }) {
    inspector_.SetStates(state, state);
  }

  std::optional<Obstacle> Find() {
    Walk(program::ExpandAction(expander_.ExpandClaim(*claim_.paths), stepper_.program().next));
    if (is_unexplained_ || !best_) return std::nullopt;
    best_->is_in_every_state = is_in_every_state_ && visits_left_ > 0;
    return std::move(best_);
  }

 private:
  using Inspector = observe::FormulaInspector;
  using Variable = Inspector::Quantifier::Variable;
  using Action = program::ExpandedAction;
  using ExprId = resolve::ExprId;
  using ExprKind = resolve::ExprKind;

  // What is false on the way to the present expression.
  struct Failure {
    ExprId condition;                       // invalid: `variable` has no value that fits
    const resolve::Expr* choice = nullptr;  // the IF or CASE that takes another branch, because the condition is true
    const Variable* variable = nullptr;
    std::optional<eval::Value> claimed = {};  // for the variable; nothing: its set is empty
  };

  // An expression of the term, as the inspector can evaluate it.
  ExprId Write(ExprId id, const program::Term& around) {
    ExprId& written = written_[{id, around.scope}];
    if (!written.is_valid()) written = writer_.Close(id, around.scope);
    while (inspector_.expr(written).kind == ExprKind::kLet) written = inspector_.Expand(written);
    return written;
  }

  void Walk(const Action& action) {
    if (is_unexplained_ || visits_left_ == 0) return;
    if (action.written.is_valid() && claim_.paths->reaches[action.written.index] == 0) return;
    --visits_left_;
    const std::size_t failure_count = failures_.size();
    switch (action.term->has_claim ? action.kind : Action::Kind::kOther) {
      case Action::Kind::kAll:
        for (const Action& child : action.children) Require(child, *action.term);
        [[fallthrough]];
      case Action::Kind::kAny:
        for (const Action& child : action.children) Walk(child);
        break;
      case Action::Kind::kExists: Bind(action, 0); break;
      case Action::Kind::kClaimed: Compare(*action.term); break;
      default:
        is_unexplained_ = !action.term->Is(ExprKind::kAngleAction);
        if (!is_unexplained_) Walk(program::ExpandAction((*action.term)[0]));
    }
    failures_.resize(failure_count);
  }

  // Nothing if it depends on the next state.
  std::optional<bool> TruthOf(ExprId id) {
    return inspector_.expr(id).level <= resolve::Level::kState ? inspector_.TruthOf({id}) : std::nullopt;
  }

  void Require(const Action& conjunct, const program::Term& around) {
    if (conjunct.term->level > resolve::Level::kState) return;
    const ExprId condition = Write(conjunct.written, around);
    if (TruthOf(condition) == conjunct.is_negated)
      failures_.push_back({condition, conjunct.is_negated ? around.expr : nullptr});
  }

  [[nodiscard]] std::string NameOf(const Variable& variable) const {
    return variable.local ? stepper_.program().spec->local_names[variable.local->index] : "a tuple";
  }

  [[nodiscard]] std::optional<eval::Value> ClaimedFor(const Variable& variable) const {
    if (!variable.local) return std::nullopt;
    const auto& parameters = claim_.paths->parameter_of_binder;
    if (const auto parameter = parameters.find(variable.local->index); parameter != parameters.end()) {
      if (claim_.parameters[parameter->second]) return claim_.parameters[parameter->second];
    }
    const auto named = std::ranges::find(claim_.bound, NameOf(variable), &std::pair<std::string, eval::Value>::first);
    return named != claim_.bound.end() ? std::optional(named->second) : std::nullopt;
  }

  const std::vector<Variable>& VariablesOf(const program::Term& binder) {
    const auto [known, is_new] = binders_.try_emplace(&binder);
    auto name = binder.names.begin();
    for (std::size_t i = 0; is_new && i < binder.expr->bounds.size(); ++i) {
      const resolve::Bound& bound = binder.expr->bounds[i];
      const ExprId set = bound.set.is_valid() ? Write(bound.set, binder) : bound.set;
      for (const ExprId value : inspector_.AddVariables(bound, set, known->second)) names_[*name++] = value;
    }
    return known->second;
  }

  void Bind(const Action& quantifier, std::size_t index) {
    const std::vector<Variable>& variables = VariablesOf(*quantifier.term);
    if (index == variables.size()) return Walk(quantifier.children.front());
    const Variable& variable = variables[index];
    const std::optional<eval::Value> claimed = ClaimedFor(variable);
    const std::optional<eval::Value> set = variable.set.is_valid() ? inspector_.ValueOf({variable.set}) : std::nullopt;
    const bool is_listed = set && set->is_set();
    if (!claimed && is_listed && set->size() > 0) {
      for (const eval::Value& element : set->items()) {
        if (is_unexplained_ || visits_left_ == 0) return;
        inspector_.Assign(variable.slot, element);
        Bind(quantifier, index + 1);
      }
      return;
    }
    inspector_.Assign(variable.slot, claimed.value_or(eval::Value()));
    const std::size_t failure_count = failures_.size();
    const auto fits = [&](const eval::Value& element) { return claimed && eval::Same(element, *claimed); };
    const bool lacks_it = is_listed ? std::ranges::none_of(set->items(), fits)
                                    : claimed && variable.set.is_valid() && TruthOf(variable.membership) == false;
    if (lacks_it) failures_.push_back({.variable = &variable, .claimed = claimed});
    Bind(quantifier, index + 1);
    failures_.resize(failure_count);
  }

  bool IsFixed(ExprId id) { return (inspector_.SourcesOf(id) & (Inspector::kState | Inspector::kBoundByState)) == 0; }

  void Compare(const program::Term& term) {
    const resolve::Expr& application = *term.expr;
    const auto& parameters = stepper_.program().spec->definition(claim_.paths->definition).parameters;
    std::string applied;
    std::string claimed;
    std::vector<ExprId> wrong;
    std::uint64_t distance = 0;
    for (std::size_t i = 0; i < application.operands.size() && i < claim_.parameters.size(); ++i) {
      const std::optional<eval::Value>& given = claim_.parameters[i];
      const ExprId operand = Write(application.operands[i], term);
      const bool is_known = given && inspector_.expr(operand).level <= resolve::Level::kState;
      const std::optional<eval::Value> value = is_known ? inspector_.ValueOf({operand}) : std::nullopt;
      if (!value || !given || eval::Same(*value, *given)) continue;
      const std::string name = (wrong.empty() ? "" : ", ") + parameters[i].name + " = ";
      applied += name + ContrastText(*value, *given);
      claimed += name + ContrastText(*given, *value);
      distance += Distance(*value, *given);
      wrong.push_back(operand);
    }
    const auto is_lacking = [](const Failure& one) { return one.claimed.has_value(); };
    const auto is_always_lacking = [&](const Failure& one) { return is_lacking(one) && IsFixed(one.variable->set); };
    is_in_every_state_ = is_in_every_state_ && (std::ranges::any_of(failures_, is_always_lacking) ||
                                                std::ranges::any_of(wrong, [&](ExprId one) { return IsFixed(one); }));
    const auto lacking_count = static_cast<std::size_t>(std::ranges::count_if(failures_, is_lacking));
    const std::tuple rank(wrong.size() + lacking_count, failures_.size() - lacking_count, distance);
    is_unexplained_ = wrong.empty() && failures_.empty();
    if (is_unexplained_ || (best_ && best_rank_ <= rank)) return;
    best_rank_ = rank;
    if (lacking_count > 0 || wrong.empty()) {
      best_ = Describe(lacking_count > 0 ? *std::ranges::find_if(failures_, is_lacking) : failures_.front());
      return;
    }
    best_ = {{application.span, true, {}}, "the event has " + claimed + ", where Next has " + applied};
    for (const ExprId operand : wrong) {
      inspector_.AddValue({operand}, best_->formula.parts);
      inspector_.AddParts({operand}, best_->formula.parts);
    }
  }

  Obstacle Describe(const Failure& failure) {
    if (failure.choice != nullptr) {
      Obstacle other_branch{{failure.choice->span, true, {}}, "Next takes another branch here"};
      inspector_.AddParts({failure.condition}, other_branch.formula.parts);
      using Role = observe::FalseFormula::Cause::Role;
      const Role role = failure.choice->kind == ExprKind::kIf ? Role::kIf : Role::kCase;
      observe::AddCondition(inspector_, failure.condition, role, other_branch.formula);
      return other_branch;
    }
    if (failure.variable == nullptr)
      return {observe::DescribeFormula(inspector_, failure.condition), "this condition is false"};
    const Variable& variable = *failure.variable;
    const std::string source = "the set from which Next takes " + NameOf(variable);
    Obstacle lacking{
        {variable.span, true, {}},
        failure.claimed
            ? (FitsIn(*failure.claimed, 60) ? ToString(*failure.claimed) : "the claimed value") + " is not in " + source
            : source + " is empty"};
    if (failure.claimed) lacking.formula.instance = inspector_.InstanceOf({variable.membership});
    inspector_.AddValue({variable.set}, lacking.formula.parts);
    if ((inspector_.SourcesOf(variable.set) & (Inspector::kBound | Inspector::kState)) != 0)
      inspector_.AddParts({variable.set}, lacking.formula.parts);
    const resolve::Expr e = inspector_.expr(variable.set);
    if (e.kind == ExprKind::kConstant && !stepper_.constants().contains(e.constant.index))
      lacking.constant = stepper_.program().spec->constants[e.constant.index].name;
    const std::optional<eval::Value> set = inspector_.ValueOf({variable.set});
    if (set && failure.claimed && failure.claimed->is_function())
      lacking.formula.candidates = NearestElements(variable.span, NameOf(variable), *set, *failure.claimed);
    return lacking;
  }

  Stepper& stepper_;
  const eval::ClaimedAction& claim_;
  observe::UnfoldedOperators unfolded_;  // none, because no mapping is read
  Inspector inspector_;
  program::TermExpander expander_;
  program::TermWriter writer_;
  std::map<program::NameId, ExprId> names_;
  std::map<std::pair<ExprId, const program::TermScope*>, ExprId> written_;
  std::map<const program::Term*, std::vector<Variable>> binders_;
  std::vector<Failure> failures_;
  std::size_t visits_left_ = 20'000;
  std::optional<Obstacle> best_;
  std::tuple<std::size_t, std::size_t, std::uint64_t> best_rank_;
  bool is_unexplained_ = false;
  bool is_in_every_state_ = true;
};

}  // namespace

std::optional<Obstacle> FindObstacle(Stepper& stepper, const eval::ClaimedAction& claim, const eval::State& state) {
  if (claim.paths == nullptr || claim.paths->is_next) return std::nullopt;
  return ObstacleFinder(stepper, claim, state).Find();
}

}  // namespace kelpie::refine
