#include "checker/drive/input_lister.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/program/claim_arguments.h"
#include "checker/program/expr_editor.h"
#include "checker/report/phrases.h"

namespace kelpie::drive {

namespace {

// The search for inputs is no part of the check: it prints nothing, counts nothing, and needs one step of the solver.
refine::Stepper MakeListingStepper(const driver::SpecSide& side) {
  refine::Budget budget;
  budget.checks_properties = false;
  eval::EvalOptions options = side.search.eval;
  options.print = nullptr;
  options.counts_truths = false;
  refine::GuardOptions guards = side.search.guards;
  guards.limits.witnesses_max = 1;
  if (guards.engine != refine::GuardEngine::kConcrete) guards.engine = refine::GuardEngine::kAuto;
  return {side.loaded.program, side.constants, std::move(budget), std::move(options), guards};
}

std::string JoinedNames(const std::set<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text.append(text.empty() ? "" : ", ").append(name);
  return text;
}

std::optional<observe::BadInput> FindUnknownName(const program::Program& program, const InputAction& input) {
  const program::ActionOperator* const action = program.FindClaimable(input.name);
  std::set<std::string> known;
  if (action == nullptr) {
    for (const program::ActionOperator& one : program.actions) known.insert(one.name);
    return observe::BadInput{"unknown-action", "the adapter lists an input that is no action of " + program.spec->name,
                             input.name, "one of " + JoinedNames(known), ""};
  }
  const program::ClaimPaths paths = program::FindClaimPaths(program, program.Effective(action->definition));
  for (const auto& parameter : program.spec->definition(paths.definition).parameters) known.insert(parameter.name);
  for (const auto& [local, name] : paths.bound_names) known.insert(name);
  for (const std::string& argument : input.arguments) {
    if (known.contains(argument)) continue;
    return observe::BadInput{"surplus-argument", "the adapter lists an argument that " + input.name + " does not have",
                             argument, known.empty() ? "no argument" : "one of " + JoinedNames(known), ""};
  }
  return std::nullopt;
}

bool IsFiniteValue(const eval::Value& value) {
  if (value.is_lazy() || value.is_unset()) return false;
  return value.is_scalar() || std::ranges::all_of(value.items(), IsFiniteValue);
}

// The specification need not use a constant that is only there for the adapter, so each gets an expression.
InputRef MakeInitInput(refine::Stepper& stepper) {
  const std::vector<resolve::Constant>& constants = stepper.program().spec->constants;
  program::ExprEditor editor(stepper.program());
  std::map<std::string, resolve::ExprId> uses;
  for (std::uint32_t i = 0; i < constants.size(); ++i) {
    if (constants[i].arity == 0)
      uses.emplace(constants[i].name, editor.Add({.kind = resolve::ExprKind::kConstant, .constant = {i}}));
  }
  eval::Evaluator evaluator(editor.program(), stepper.constants(), stepper.evaluator().options());
  std::vector<trace::Value::Field> fields;
  for (const auto& [name, use] : uses) {
    const eval::Result<eval::Value> value = evaluator.Evaluate(use);
    if (value.ok() && IsFiniteValue(value.value())) fields.emplace_back(name, ToPlainValue(value.value()));
  }
  return std::make_shared<const Input>(Input::kNoAction, eval::Value(), InitRequest(fields), InitLine(fields));
}

// Leaves in `offers` what holds for one more candidate, too. An input in `enabled_somewhere` cannot become a probe.
void IntersectOffers(std::vector<Offer>& offers, const std::vector<Offer>& others,
                     std::set<eval::Value, eval::ValueLess>& enabled_somewhere) {
  std::map<eval::Value, const Offer*, eval::ValueLess> by_arguments;
  for (const Offer& other : others) {
    by_arguments.emplace(other.arguments, &other);
    if (other.kind != InputKind::kProbe) enabled_somewhere.insert(other.arguments);
  }
  std::vector<Offer> kept;
  for (Offer& offer : offers) {
    auto other = by_arguments.extract(offer.arguments);
    const InputKind other_kind = other ? other.mapped()->kind : InputKind::kProbe;
    if (offer.kind != InputKind::kProbe) enabled_somewhere.insert(offer.arguments);
    if ((offer.kind == InputKind::kProbe) != (other_kind == InputKind::kProbe)) continue;
    // A constraint bounds the choice only if it does so whatever the real state is.
    if (other_kind == InputKind::kEnabled) offer.kind = other_kind;
    kept.push_back(std::move(offer));
  }
  for (const auto& [arguments, other] : by_arguments) {
    if (other->kind == InputKind::kProbe && !enabled_somewhere.contains(arguments)) kept.push_back(*other);
  }
  offers = std::move(kept);
}

}  // namespace

tl::expected<std::unique_ptr<InputLister>, observe::BadInput> InputLister::Make(const driver::SpecSide& side,
                                                                                const Hello& hello,
                                                                                WantedGoals wanted) {
  for (const InputAction& input : hello) {
    if (auto bad = FindUnknownName(*side.loaded.program, input)) return tl::make_unexpected(std::move(*bad));
  }
  return std::unique_ptr<InputLister>(new InputLister(side, hello, std::move(wanted)));
}

InputLister::InputLister(const driver::SpecSide& side, Hello hello, WantedGoals wanted)
    : sources_(*side.c.sources),
      hello_(std::move(hello)),
      wanted_(std::move(wanted)),
      stepper_(MakeListingStepper(side)),
      constraints_(stepper_.evaluator()),
      init_(MakeInitInput(stepper_)),
      observe_(std::make_shared<const Input>(Input::kNoAction, eval::Value(), ObserveRequest(), kObserveLine)),
      interned_(hello_.size()) {
  const program::Program& program = stepper_.program();
  if (wanted_.gaps.size() > ActionInputs::kMarksMax) wanted_.gaps.resize(ActionInputs::kMarksMax);
  for (const resolve::ExprId gap : wanted_.gaps) AddGoal(GoalCount::Kind::kGap, "", gap, true);
  if (wanted_.predicate) AddGoal(GoalCount::Kind::kPredicate, wanted_.predicate_text, {}, true);
  std::set<resolve::DefinitionId> listed;
  for (const InputAction& input : hello_) {
    const resolve::DefinitionId definition = program.Effective(program.FindClaimable(input.name)->definition);
    actions_.emplace_back(stepper_, program::FindClaimPaths(program, definition), input, wanted_.gaps);
    listed.insert(definition);
  }
  for (const program::ActionOperator& action : program.actions) {
    const resolve::DefinitionId definition = program.Effective(action.definition);
    if (action.is_leaf && !listed.contains(definition))
      outputs_.push_back(program::FindClaimPaths(program, definition));
  }
}

GoalId InputLister::AddGoal(GoalCount::Kind kind, const std::string& prefix, resolve::ExprId formula, bool is_wanted) {
  constexpr std::size_t kTextMax = 64;
  GoalCount& count = goals_.emplace_back(Goal{{kind, prefix}, is_wanted}).count;
  if (formula.is_valid()) {
    const tla::Span& span = stepper_.program().expr(formula).span;
    count.text += report::Shorten(report::OneLine(sources_.TextOf(span)), kTextMax);
    count.place = report::PlaceText(sources_, span);
  }
  return static_cast<GoalId>(goals_.size() - 1);
}

InputRef InputLister::Intern(std::uint32_t action, const eval::Value& arguments) {
  constexpr std::size_t kInternedMax = 100'000;  // ids make new inputs without end
  if (interned_[action].size() == kInternedMax) interned_[action].clear();
  InputRef& input = interned_[action][arguments];
  if (input) return input;
  std::vector<trace::Value::Field> fields;
  for (std::size_t i = 0; i < arguments.size(); ++i)
    fields.emplace_back(hello_[action].arguments[i], ToPlainValue(arguments.item(i)));
  const std::string& name = hello_[action].name;
  return input =
             std::make_shared<const Input>(action, arguments, ActionRequest(name, fields), ActionLine(name, fields));
}

std::optional<GoalId> InputLister::GoalOfStates(std::span<const eval::State> frontier) const {
  if (!wanted_.predicate || !std::ranges::all_of(frontier, std::cref(wanted_.predicate))) return std::nullopt;
  return static_cast<GoalId>(wanted_.gaps.size());
}

void InputLister::AddPredicateGoal(const eval::State& before, ListedInput& listed) const {
  if (!wanted_.predicate) return;
  if (std::ranges::any_of(listed.successors, std::cref(wanted_.predicate)) && !wanted_.predicate(before))
    listed.goals.push_back(static_cast<GoalId>(wanted_.gaps.size()));
}

void InputLister::AddGoalsOf(std::uint32_t action, const Offer& offer, ListedInput& listed) {
  for (GoalId gap = 0; offer.marks != 0 && gap < wanted_.gaps.size(); ++gap) {
    if ((offer.marks >> gap & 1U) != 0) listed.goals.push_back(gap);
  }
  if (offer.kind != InputKind::kProbe) return;
  const auto [entry, is_new] = goal_of_guard_.try_emplace({action, offer.guard});
  if (is_new) {
    const std::string prefix = hello_[action].name + (offer.guard.is_valid() ? ": " : ": a guard");
    entry->second =
        AddGoal(GoalCount::Kind::kProbe, prefix, offer.guard, std::ranges::count(wanted_.guards, offer.guard) > 0);
  }
  listed.goals.push_back(entry->second);
}

eval::Status InputLister::ListAction(std::size_t action, std::span<const eval::State> frontier) {
  if (eval::Status error = actions_[action].List(frontier.front(), offers_)) return error;
  std::set<eval::Value, eval::ValueLess> enabled_somewhere;
  for (const eval::State& state : frontier.subspan(1)) {
    if (eval::Status error = actions_[action].List(state, other_offers_)) return error;
    IntersectOffers(offers_, other_offers_, enabled_somewhere);
  }
  return std::nullopt;
}

eval::Status InputLister::List(std::span<const eval::State> frontier, std::vector<ListedInput>& listed) {
  listed.clear();
  for (std::uint32_t action = 0; action < actions_.size(); ++action) {
    if (eval::Status error = ListAction(action, frontier)) return error;
    for (Offer& offer : offers_) {
      const std::size_t count = offer.successors.size();
      if (offer.kind == InputKind::kEnabled && (count == 0 || count == ActionInputs::kSuccessorsMax))
        has_all_successors_ = false;
      listed.push_back({Intern(action, offer.arguments), offer.kind, {}, std::move(offer.successors)});
      AddGoalsOf(action, offer, listed.back());
    }
  }
  if (std::ranges::count(listed, InputKind::kEnabled, &ListedInput::kind) == 0)
    listed.push_back({observe_, InputKind::kEnabled, {}, OutputSuccessors(frontier.front())});
  for (ListedInput& one : listed) AddPredicateGoal(frontier.front(), one);
  return std::nullopt;
}

std::vector<eval::State> InputLister::OutputSuccessors(const eval::State& state) {
  constexpr std::size_t kStepsMax = 64;  // of one action
  std::vector<eval::State> successors;
  for (const program::ClaimPaths& paths : outputs_) {
    eval::ClaimedAction claim{&paths};
    claim.parameters.resize(stepper_.program().spec->definition(paths.definition).parameters.size());
    std::size_t count = 0;
    const eval::Status error = evaluator().Successors(state, {.claim = &claim}, [&](const eval::Successor& successor) {
      const eval::Result<bool> is_allowed = constraints_.Allow(state, successor.state);
      if (is_allowed.ok() && is_allowed.value()) successors.push_back(successor.state);
      return ++count < kStepsMax;
    });
    has_all_successors_ = has_all_successors_ && !error && count < kStepsMax;
  }
  return successors;
}

}  // namespace kelpie::drive
