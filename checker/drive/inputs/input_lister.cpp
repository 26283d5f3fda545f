#include "checker/drive/inputs/input_lister.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/observe/exchange.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::drive {

namespace {

constexpr std::size_t kGuardTextMax = 64;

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

std::optional<observe::BadInput> FindUnknownName(const program::Program& program, const InputAction& input) {
  const program::ActionOperator* const action = program.FindClaimable(input.name);
  std::set<std::string> known;
  if (action == nullptr) {
    for (const program::ActionOperator& one : program.actions) known.insert(one.name);
    return observe::BadInput{"unknown-action", "the adapter lists an input that is no action of " + program.spec->name,
                             input.name, "one of " + trace::Joined(known), ""};
  }
  const program::ClaimPaths paths = program::FindClaimPaths(program, program.Effective(action->definition));
  for (const auto& parameter : program.spec->definition(paths.definition).parameters) known.insert(parameter.name);
  for (const auto& [local, name] : paths.bound_names) known.insert(name);
  for (const std::string& argument : input.arguments) {
    if (known.contains(argument)) continue;
    return observe::BadInput{"surplus-argument", "the adapter lists an argument that " + input.name + " does not have",
                             argument, known.empty() ? "no argument" : "one of " + trace::Joined(known), ""};
  }
  return std::nullopt;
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
    if (other_kind != InputKind::kOutOfBounds && offer.kind != InputKind::kUndecided) offer.kind = other_kind;
    kept.push_back(std::move(offer));
  }
  for (const auto& [arguments, other] : by_arguments) {
    if (other->kind == InputKind::kProbe && !enabled_somewhere.contains(arguments)) kept.push_back(*other);
  }
  offers = std::move(kept);
}

}  // namespace

tl::expected<std::unique_ptr<InputLister>, observe::BadInput> InputLister::Make(const driver::SpecSide& side,
                                                                                const Greeting& greeting,
                                                                                WantedGoals wanted,
                                                                                std::uint64_t seed) {
  for (const InputAction& input : greeting.inputs) {
    if (auto bad = FindUnknownName(*side.loaded.program, input)) return tl::make_unexpected(std::move(*bad));
  }
  for (const std::string& name : greeting.initial) {
    if (side.loaded.program->spec->FindVariable(name) && !side.mapping) continue;
    return tl::make_unexpected(observe::BadInput{"bad-hello", "`init` lists a name that Kelpie cannot choose", name,
                                                 "a variable of the specification, in a drive without --map", ""});
  }
  std::unique_ptr<InputLister> lister(new InputLister(side, greeting, std::move(wanted), seed));
  for (std::uint32_t action = 0; action < greeting.inputs.size(); ++action) {
    auto bad = lister->SelectGuards(action, greeting.inputs[action].blocks, InputKind::kBlocking);
    if (!bad) bad = lister->SelectGuards(action, greeting.inputs[action].probes, InputKind::kProbe);
    if (bad) return tl::make_unexpected(std::move(*bad));
  }
  return lister;
}

InputLister::InputLister(const driver::SpecSide& side, const Greeting& greeting, WantedGoals wanted, std::uint64_t seed)
    : sources_(*side.c.sources),
      hello_(greeting.inputs),
      client_count_(greeting.client_count),
      wanted_(std::move(wanted)),
      stepper_(MakeListingStepper(side)),
      constraints_(stepper_.evaluator()),
      drawer_(stepper_.evaluator(), seed),
      initial_(stepper_, drawer_, greeting.initial),
      reader_(observe::ModelValueNames(stepper_.program(), {})),
      observe_(std::make_shared<const Input>(Input::kNoAction, eval::Value(), ObserveRequest(), kObserveLine)),
      interned_(hello_.size()) {
  const program::Program& program = stepper_.program();
  if (wanted_.gaps.size() > ActionInputs::kMarksMax) wanted_.gaps.resize(ActionInputs::kMarksMax);
  for (const resolve::ExprId gap : wanted_.gaps) AddGoal(GoalCount::Kind::kGap, "", gap, true);
  if (wanted_.predicate) AddGoal(GoalCount::Kind::kPredicate, wanted_.predicate_text, {}, true);
  std::set<resolve::DefinitionId> listed;
  for (const InputAction& input : hello_) {
    const resolve::DefinitionId definition = program.Effective(program.FindClaimable(input.name)->definition);
    actions_.emplace_back(stepper_, drawer_, program::FindClaimPaths(program, definition), input, wanted_.gaps);
    listed.insert(definition);
  }
  for (const program::ActionOperator& action : program.actions) {
    const resolve::DefinitionId definition = program.Effective(action.definition);
    if (action.is_leaf && !listed.contains(definition))
      outputs_.push_back(program::FindClaimPaths(program, definition));
  }
}

std::string InputLister::TextOf(resolve::ExprId formula) const {
  return report::OneLine(sources_.TextOf(stepper_.program().expr(formula).span));
}

std::optional<observe::BadInput> InputLister::SelectGuards(std::uint32_t action, const std::vector<std::string>& texts,
                                                           InputKind kind) {
  for (const std::string& text : texts) {
    if (text.empty()) kind_of_guard_.try_emplace({action, {}}, kind);
    bool is_found = text.empty();
    std::set<std::string> known;
    for (const auto& [guard, gives_output] : actions_[action].form().guards()) {
      if (!known.insert(TextOf(guard)).first->starts_with(text)) continue;
      is_found = true;
      // A guard that is named counts more than its whole action.
      if (!kind_of_guard_.try_emplace({action, guard}, kind).second && !text.empty())
        kind_of_guard_[{action, guard}] = kind;
    }
    if (is_found) continue;
    return observe::BadInput{"bad-hello", "the adapter names a guard that " + hello_[action].name + " does not have",
                             text, known.empty() ? "no guard" : "the beginning of one of " + trace::Joined(known), ""};
  }
  return std::nullopt;
}

bool InputLister::Classify(std::uint32_t action, Offer& offer) const {
  if (offer.kind != InputKind::kProbe) return offer.kind != InputKind::kUndecided;
  const auto found = kind_of_guard_.find({action, offer.guard});
  if (found == kind_of_guard_.end()) return false;
  offer.kind = found->second;
  return offer.kind == InputKind::kProbe || client_count_ > 1;
}

std::optional<Offer> InputLister::Decide(const eval::State& state, const Input& input) {
  std::optional<Offer> offer = actions_[input.action].Decide(state, input.arguments);
  if (offer && !Classify(input.action, *offer)) offer.reset();
  return offer;
}

bool InputLister::MustBeRefused(std::span<const eval::State> frontier, const Input& input) {
  const InputAction& action = hello_[input.action];
  const auto is_forbidden = [&](const eval::State& state) {
    return actions_[input.action].IsForbiddenByGuards(state, input.arguments);
  };
  return action.blocks.empty() && std::ranges::count(action.probes, "") > 0 &&
         std::ranges::all_of(frontier, is_forbidden);
}

InputRef InputLister::Find(const trace::Value& request) {
  const trace::Claim claim = observe::RequestedClaim(request);
  const auto action = std::ranges::find(hello_, claim.action, &InputAction::name);
  if (action == hello_.end() || action->arguments.size() != claim.args.named.size()) return nullptr;
  std::vector<eval::Value> arguments;
  for (const std::string& name : action->arguments) {
    const auto given = std::ranges::find(claim.args.named, name, &trace::Value::Field::first);
    if (given == claim.args.named.end() || arguments.emplace_back(reader_.TryExact(given->second)).is_unset())
      return nullptr;
  }
  return Intern(static_cast<std::uint32_t>(action - hello_.begin()), eval::Value::Sequence(std::move(arguments)));
}

bool InputLister::IsDrawn(const std::string& action, const std::string& argument) const {
  if (!drawn_actions_.contains(action)) return false;
  const auto input = std::ranges::find(hello_, action, &InputAction::name);
  return actions_[input - hello_.begin()].form().IsLargeInput(std::ranges::find(input->arguments, argument) -
                                                              input->arguments.begin());
}

std::set<std::string> InputLister::OutputsOf(std::uint32_t action) const {
  const ActionForm& form = actions_[action].form();
  std::set<std::string> names;
  for (const auto& [binder, parameter] : form.paths().parameter_of_binder) {
    const auto bound = form.paths().bound_names.find(binder);
    const bool is_sent =
        bound != form.paths().bound_names.end() && std::ranges::count(hello_[action].arguments, bound->second) > 0;
    if (!is_sent && std::ranges::count(form.parameters(), parameter) == 0)
      names.insert(stepper_.program().spec->definition(form.paths().definition).parameters[parameter].name);
  }
  return names;
}

std::string InputLister::UnprobedGuardsText(std::uint32_t action) const {
  std::string text;
  for (const auto& [guard, gives_output] : actions_[action].form().guards()) {
    if (gives_output || kind_of_guard_.contains({action, guard})) continue;
    text.append(text.empty() ? "" : "; ").append(report::Shorten(TextOf(guard), kGuardTextMax));
  }
  return text;
}

trace::Doubts InputLister::Doubts(bool has_probes) const {
  std::vector<std::string> guarded;
  for (std::uint32_t action = 0; action < actions_.size(); ++action) {
    if (!UnprobedGuardsText(action).empty()) guarded.push_back('"' + hello_[action].name + '"');
  }
  trace::Doubts doubts;
  for (std::uint32_t action = 0; action < actions_.size(); ++action) {
    const std::string& name = hello_[action].name;
    if (const std::string unprobed = UnprobedGuardsText(action); !unprobed.empty()) {
      trace::Doubt& doubt =
          doubts.emplace_back(has_probes ? trace::DoubtKind::kUnlistedProbe : trace::DoubtKind::kUnprobedGuard,
                              (name + " was not probed, and sent only where this holds: ").append(unprobed));
      if (!has_probes) doubt.cure.append("\n\"probes\": [").append(trace::Joined(guarded)).append("]");
    }
    if (actions_[action].has_undecided())
      doubts.emplace_back(trace::DoubtKind::kUndecidedInput,
                          name + " was not sent in states in which no value for its outputs was found");
  }
  return doubts;
}

GoalId InputLister::AddGoal(GoalCount::Kind kind, const std::string& prefix, resolve::ExprId formula, bool is_wanted) {
  GoalCount& count = goals_.emplace_back(Goal{{kind, prefix}, is_wanted}).count;
  if (formula.is_valid()) {
    const tla::Span& span = stepper_.program().expr(formula).span;
    count.text += report::Shorten(TextOf(formula), kGuardTextMax);
    count.place = report::PlaceText(sources_, span);
  }
  return static_cast<GoalId>(goals_.size() - 1);
}

InputRef InputLister::Intern(std::uint32_t action, const eval::Value& arguments) {
  constexpr std::size_t kInternedMax = 10'000;  // ids and drawn values make new inputs without end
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
  bool has_drawn = actions_[action].has_drawn();
  for (const eval::State& state : frontier.subspan(1)) {
    if (eval::Status error = has_drawn ? std::nullopt : actions_[action].List(state, other_offers_)) return error;
    has_drawn = has_drawn || actions_[action].has_drawn();
    if (has_drawn) other_offers_.clear();
    for (std::size_t i = 0; has_drawn && i < offers_.size(); ++i) {
      if (auto offer = actions_[action].Decide(state, offers_[i].arguments)) other_offers_.push_back(std::move(*offer));
    }
    IntersectOffers(offers_, other_offers_, enabled_somewhere);
  }
  if (has_drawn) drawn_actions_.insert(hello_[action].name);
  has_drawn_ = has_drawn_ || has_drawn;
  return std::nullopt;
}

eval::Status InputLister::List(std::span<const eval::State> frontier, std::vector<ListedInput>& listed) {
  listed.clear();
  has_drawn_ = false;
  for (std::uint32_t action = 0; action < actions_.size(); ++action) {
    if (eval::Status error = ListAction(action, frontier)) return error;
    for (Offer& offer : offers_) {
      if (!Classify(action, offer)) continue;
      if (actions_[action].has_drawn_outputs()) offer.successors.clear();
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
      if (constraints_.Allow(state, successor.state).value_or(false)) successors.push_back(successor.state);
      return ++count < kStepsMax;
    });
    has_all_successors_ = has_all_successors_ && !error && count < kStepsMax;
  }
  return successors;
}

}  // namespace kelpie::drive
