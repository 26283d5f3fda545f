#include "checker/drive/inputs/action_inputs.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <unordered_set>
#include <utility>

#include "checker/program/claim_arguments.h"
#include "checker/refine/rejected_input.h"

namespace kelpie::drive {

namespace {

constexpr std::size_t kStepsOfActionMax = 20'000;  // beyond it, the inputs are decided one by one
constexpr std::size_t kStepsOfInputMax = 1'000;    // that are tried against the constraints
constexpr std::size_t kDrawnCount = 2;             // values of one argument in a state
constexpr double kDrawnTuplesMax = 1'024;          // if none of those is enabled

bool IsTooLarge(const eval::EvalError& error) {
  return error.kind == eval::ErrorKind::kNotEnumerable || error.kind == eval::ErrorKind::kSize;
}

}  // namespace

ActionInputs::Search::Search(const ActionForm& form, Rewrite rewrite, refine::Stepper& stepper)
    : action(RewriteAction(form, rewrite)),
      evaluator(action.program, stepper.constants(), stepper.evaluator().options()),
      state(action.program->spec->variables.size(), eval::Value::Bool(false)) {}

ActionInputs::ActionInputs(refine::Stepper& stepper, ValueDrawer& drawer, program::ClaimPaths paths, InputAction action,
                           const std::vector<resolve::ExprId>& marks)
    : stepper_(stepper),
      drawer_(drawer),
      constraints_(stepper.evaluator()),
      action_(std::move(action)),
      form_(stepper, std::move(paths), action_.arguments, marks),
      steps_(form_.output_size() > 0 ? Lists::kSolvedSteps : Lists::kSteps) {}

eval::ClaimedAction ActionInputs::ClaimOf(const program::ClaimPaths& paths, const eval::Value* arguments) const {
  eval::ClaimedAction claim{&paths};
  claim.parameters.resize(stepper_.program().spec->definition(paths.definition).parameters.size());
  for (std::size_t i = 0; arguments != nullptr && i < arguments->size(); ++i) {
    if (form_.parameters()[i] == program::kBoundArgument) {
      claim.bound.emplace_back(action_.arguments[i], arguments->item(i));
    } else {
      claim.parameters[form_.parameters()[i]] = arguments->item(i);
    }
  }
  return claim;
}

// The steps and the probes of one listing must see the same values, or an enabled input could pass for a probe.
void ActionInputs::FillPools(Search& search, const eval::State& state) {
  for (const auto& [name, slot] : search.action.pools) {
    const ActionForm::Role& role = form_.role(name);
    eval::Value& pool = pools_[name];
    if (role.large && (role.is_output || !pool.is_set())) {
      const double share = 1.0 / static_cast<double>(search.action.pools.size());
      const auto many = static_cast<std::size_t>(role.is_output || draws_many_ ? std::pow(kDrawnTuplesMax, share) : 0);
      pool = drawer_.DrawPool(*role.large, std::max(many, kDrawnCount), state);
    }
    has_drawn_ = has_drawn_ || (role.input && !role.is_state_range);
    search.state[slot] = pool;
  }
}

eval::Status ActionInputs::Run(Lists lists, const eval::State& state, const eval::Value* arguments, Visit visit) {
  const Rewrite rewrite{lists, arguments != nullptr};
  Search& search = searches_.try_emplace({lists, rewrite.is_given}, form_, rewrite, stepper_).first->second;
  const RewrittenAction& action = search.action;
  const std::size_t count = action_.arguments.size();
  std::ranges::copy(state, search.state.begin());
  std::fill_n(search.state.begin() + action.first_slot, count, unbound_);
  if (arguments != nullptr) std::ranges::copy(arguments->items(), search.state.begin() + action.given_slot);
  FillPools(search, state);
  const auto visit_successor = [&](const eval::Successor& successor) {
    has_drawn_ = has_drawn_ || successor.state[action.drawn_slot].as_bool();
    eval::ValueBuilder tuple(count);
    for (std::size_t i = 0; i < count; ++i) {
      const eval::Value& argument = successor.state[action.first_slot + i];
      if (argument.is_same_object(unbound_) && lists != Lists::kFirstGuards) return true;
      tuple.Add(argument);
    }
    return visit(arguments != nullptr ? *arguments : tuple.TakeSequence(), successor.state, action);
  };
  const eval::ClaimedAction claim = action.paths ? ClaimOf(*action.paths, nullptr) : eval::ClaimedAction();
  return search.evaluator.Successors(search.state, {.claim = action.paths ? &claim : nullptr},
                                     std::cref(visit_successor));
}

Offer& ActionInputs::OfferFor(const eval::Value& arguments) {
  const auto [entry, is_new] = index_.try_emplace(arguments, offers_.size());
  if (is_new) offers_.push_back({arguments});
  return offers_[entry->second];
}

eval::Status ActionInputs::ListSteps(const eval::State& state, const eval::Value* arguments, bool& is_cut_off) {
  const program::Program& program = stepper_.program();
  const bool has_constraints = !program.constraints.empty() || !program.action_constraints.empty();
  std::size_t count = 0;
  eval::Status constraint_error;
  const auto add = [&](const eval::Value& tuple, const eval::State& recorded, const RewrittenAction& slots) {
    is_cut_off = ++count > (arguments != nullptr ? kStepsOfInputMax : kStepsOfActionMax);
    Offer& offer = OfferFor(tuple);
    if (offer.successors.size() == kSuccessorsMax) return !is_cut_off && arguments == nullptr;
    eval::State next(recorded.begin(), recorded.begin() + slots.first_slot);
    if (has_constraints) {
      const eval::Result<bool> is_allowed = constraints_.Allow(state, next);
      if (!is_allowed.ok()) constraint_error = is_allowed.error();
      if (!is_allowed.ok() || !is_allowed.value()) return is_allowed.ok() && !is_cut_off;
    }
    offer.kind = InputKind::kEnabled;
    offer.successors.push_back(std::move(next));
    offer.outputs += recorded[slots.output_slot].hash();
    for (std::size_t i = 0; i < form_.marks().size(); ++i)
      offer.marks |= std::uint64_t{recorded[slots.mark_slot + i].as_bool()} << i;
    return !is_cut_off && !has_drawn_outputs();
  };
  const eval::Status error = Run(steps_, state, arguments, add);
  return error ? error : constraint_error;
}

eval::Status ActionInputs::ListProbes(Lists lists, const eval::State& state, const eval::Value* arguments) {
  if (action_.probes.empty() && action_.blocks.empty()) return std::nullopt;
  std::size_t count = 0;
  const auto add = [&](const eval::Value& tuple, const eval::State& recorded, const RewrittenAction& slots) {
    if (!recorded[slots.guard_slot].is_int() || index_.contains(tuple)) return ++count < kInputsMax;
    Offer& offer = OfferFor(tuple);
    offer.kind = InputKind::kProbe;
    offer.guard = {static_cast<std::uint32_t>(recorded[slots.guard_slot].as_int())};
    return arguments == nullptr && ++count < kInputsMax;
  };
  return Run(lists, state, arguments, add);
}

// What follows a false guard may have no value, as Head(queue) after queue # <<>>.
void ActionInputs::ProbeOne(const eval::State& state, const eval::Value& arguments) {
  if (index_.contains(arguments) || !ListProbes(Lists::kProbes, state, &arguments)) return;
  (void)ListProbes(Lists::kFirstGuards, state, &arguments);
  OfferFor(arguments).kind = InputKind::kProbe;
}

eval::Status ActionInputs::ListArguments(const eval::State& state, std::vector<eval::Value>& tuples) {
  if (action_.arguments.empty()) {
    tuples.push_back(eval::Value::Sequence({}));
    return std::nullopt;
  }
  std::unordered_set<eval::Value, eval::ValueHash, eval::ValueSame> known;
  const auto add = [&](const eval::Value& tuple, const eval::State&, const RewrittenAction&) {
    if (known.insert(tuple).second) tuples.push_back(tuple);
    return tuples.size() <= kInputsMax;
  };
  eval::Status error = Run(Lists::kArguments, state, nullptr, add);
  const std::string hint =
      "an argument of an input is drawn only if \\E takes it directly from a range, Nat, Int, STRING or a set "
      "built of these; bound the set in the model file, or let the adapter choose this argument of " +
      action_.name + " and report it in its answer";
  if (error && IsTooLarge(*error)) error->hint = hint;
  if (tuples.size() <= kInputsMax) return error;
  return eval::EvalError{eval::ErrorKind::kSize,
                         action_.name + " has more than " + std::to_string(kInputsMax) + " inputs in one state",
                         stepper_.program().spec->definition(form_.paths().definition).name_span,
                         hint,
                         {}};
}

bool ActionInputs::StopSolving() {
  if (steps_ != Lists::kSolvedSteps) return false;
  steps_ = form_.output_size() <= kStepsOfActionMax ? Lists::kSteps : Lists::kDrawnSteps;
  lists_one_by_one_ = has_drawn_outputs();
  return true;
}

bool ActionInputs::IsForbiddenForAllOutputs(const eval::State& state, const eval::Value& arguments) {
  bool is_forbidden = true;
  const auto note = [&](const eval::Value&, const eval::State& recorded, const RewrittenAction& slots) {
    return is_forbidden = recorded[slots.guard_slot].is_int();
  };
  return !Run(Lists::kFirstGuards, state, &arguments, note) && is_forbidden;
}

eval::Status ActionInputs::DecideOne(const eval::State& state, const eval::Value& arguments) {
  bool is_cut_off = false;
  eval::Status error = ListSteps(state, &arguments, is_cut_off);
  if (error && StopSolving()) return DecideOne(state, arguments);
  if (error && error->kind != eval::ErrorKind::kNotEnumerable && !has_drawn_outputs()) return error;
  if ((!error && !has_drawn_outputs()) || index_.contains(arguments) || IsForbiddenForAllOutputs(state, arguments))
    return std::nullopt;
  const observe::ObservedStep input{.action = ClaimOf(form_.paths(), &arguments), .action_name = action_.name};
  refine::StepResult result;
  const std::optional<bool> is_enabled =
      has_undecided_ ? std::nullopt : refine::IsInputEnabled(stepper_, state, input, {}, result);
  if (is_enabled == true) OfferFor(arguments).kind = InputKind::kEnabled;
  if (is_enabled) return std::nullopt;
  if (!has_drawn_outputs() || (result.error && !IsTooLarge(*result.error))) return result.error ? result.error : error;
  has_undecided_ = true;
  OfferFor(arguments).kind = InputKind::kUndecided;
  return std::nullopt;
}

eval::Status ActionInputs::ListOnce(const eval::State& state) {
  offers_.clear();
  index_.clear();
  for (auto& [name, pool] : pools_) pool = {};
  if (!lists_one_by_one_) {
    eval::Status error = ListSteps(state, nullptr, lists_one_by_one_);
    if (error && StopSolving()) return ListOnce(state);
    if (error && !IsTooLarge(*error)) return error;
    lists_one_by_one_ = lists_one_by_one_ || error;
    if (lists_one_by_one_) return ListOnce(state);
    if (draws_many_ || !ListProbes(Lists::kProbes, state, nullptr)) return std::nullopt;
  }
  std::vector<eval::Value> tuples;
  if (eval::Status error = ListArguments(state, tuples); error && lists_one_by_one_) return error;
  for (const eval::Value& tuple : tuples) {
    if (eval::Status error = lists_one_by_one_ ? DecideOne(state, tuple) : std::nullopt) return error;
    ProbeOne(state, tuple);
  }
  return std::nullopt;
}

eval::Status ActionInputs::List(const eval::State& state, std::vector<Offer>& offers) {
  has_drawn_ = draws_many_ = false;
  if (eval::Status error = ListOnce(state)) return error;
  offers.swap(offers_);
  if (!has_drawn_ || std::ranges::count(offers, InputKind::kEnabled, &Offer::kind) > 0) return std::nullopt;
  draws_many_ = true;
  if (eval::Status error = ListOnce(state)) return error;
  std::erase_if(offers_, [](const Offer& offer) { return offer.kind != InputKind::kEnabled; });
  if (!offers_.empty()) offers.push_back(std::move(offers_[drawer_.random().Below(offers_.size())]));
  return std::nullopt;
}

bool ActionInputs::IsForbiddenByGuards(const eval::State& state, const eval::Value& arguments) {
  if (const std::optional<Offer> offer = Decide(state, arguments)) return offer->kind == InputKind::kProbe;
  return !ListProbes(Lists::kFirstGuards, state, &arguments) && !offers_.empty();
}

std::optional<Offer> ActionInputs::Decide(const eval::State& state, const eval::Value& arguments) {
  offers_.clear();
  index_.clear();
  if (DecideOne(state, arguments)) return Offer{arguments, InputKind::kUndecided};
  ProbeOne(state, arguments);
  return offers_.empty() ? std::nullopt : std::optional(std::move(offers_.front()));
}

}  // namespace kelpie::drive
