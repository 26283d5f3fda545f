#include "checker/drive/action_inputs.h"

#include <algorithm>
#include <functional>
#include <unordered_set>
#include <utility>

#include "checker/program/claim_arguments.h"
#include "checker/refine/rejected_input.h"

namespace kelpie::drive {

namespace {

constexpr std::size_t kStepsOfActionMax = 20'000;  // beyond it, the inputs are decided one by one
constexpr std::size_t kStepsOfInputMax = 1'000;    // that are tried against the constraints

}  // namespace

ActionInputs::Search::Search(RewrittenAction rewritten, refine::Stepper& stepper)
    : action(std::move(rewritten)),
      evaluator(action.program, stepper.constants(), stepper.evaluator().options()),
      state(action.program->spec->variables.size(), eval::Value::Bool(false)) {}

ActionInputs::ActionInputs(refine::Stepper& stepper, program::ClaimPaths paths, InputAction action,
                           const std::vector<resolve::ExprId>& marks)
    : stepper_(stepper),
      constraints_(stepper.evaluator()),
      paths_(std::move(paths)),
      action_(std::move(action)),
      mark_count_(marks.size()),
      steps_(RewriteAction(stepper.program(), paths_, action_.arguments, Rewrite::kSteps, marks), stepper) {
  for (const std::string& name : action_.arguments)
    parameters_.push_back(program::FindArgument(stepper.program(), paths_, name).value_or(program::kBoundArgument));
  if (action_.is_probed)
    probes_.emplace(RewriteAction(stepper.program(), paths_, action_.arguments, Rewrite::kProbes, {}), stepper);
}

eval::ClaimedAction ActionInputs::ClaimOf(const program::ClaimPaths& paths, const eval::Value* arguments) const {
  eval::ClaimedAction claim{&paths};
  claim.parameters.resize(stepper_.program().spec->definition(paths.definition).parameters.size());
  for (std::size_t i = 0; arguments != nullptr && i < parameters_.size(); ++i) {
    if (parameters_[i] == program::kBoundArgument) {
      claim.bound.emplace_back(action_.arguments[i], arguments->item(i));
    } else {
      claim.parameters[parameters_[i]] = arguments->item(i);
    }
  }
  return claim;
}

template <typename Visit>
eval::Status ActionInputs::Run(Search& search, const eval::State& state, const eval::Value* arguments,
                               const Visit& visit) {
  // A branch that does not bind a variable of the input leaves this in its slot, and cannot be requested.
  const eval::Value unbound = eval::Value::ModelValue("(unbound)");
  const auto first = search.state.begin() + search.action.first_slot;
  std::ranges::copy(state, search.state.begin());
  std::fill_n(first, parameters_.size(), unbound);
  const eval::ClaimedAction claim = ClaimOf(search.action.paths, arguments);
  const auto visit_successor = [&](const eval::Successor& successor) {
    eval::ValueBuilder tuple(parameters_.size());
    for (std::size_t i = 0; i < parameters_.size(); ++i) {
      const eval::Value& argument = successor.state[search.action.first_slot + i];
      if (argument.is_same_object(unbound)) return true;
      tuple.Add(argument);
    }
    return visit(tuple.TakeSequence(), successor.state);
  };
  return search.evaluator.Successors(search.state, {.claim = &claim}, std::cref(visit_successor));
}

Offer& ActionInputs::OfferFor(const eval::Value& arguments, std::vector<Offer>& offers) {
  const auto [entry, is_new] = index_.try_emplace(arguments, offers.size());
  if (is_new) offers.push_back({arguments});
  return offers[entry->second];
}

eval::Status ActionInputs::ListSteps(const eval::State& state, const eval::Value* arguments, std::vector<Offer>& offers,
                                     bool& is_cut_off) {
  const program::Program& program = stepper_.program();
  const bool has_constraints = !program.constraints.empty() || !program.action_constraints.empty();
  std::size_t count = 0;
  eval::Status constraint_error;
  const eval::Status error = Run(steps_, state, arguments, [&](const eval::Value& tuple, const eval::State& recorded) {
    is_cut_off = ++count > (arguments != nullptr ? kStepsOfInputMax : kStepsOfActionMax);
    Offer& offer = OfferFor(tuple, offers);
    if (offer.successors.size() == kSuccessorsMax) return !is_cut_off && arguments == nullptr;
    eval::State next(recorded.begin(), recorded.begin() + steps_.action.first_slot);
    if (has_constraints) {
      const eval::Result<bool> is_allowed = constraints_.Allow(state, next);
      if (!is_allowed.ok()) constraint_error = is_allowed.error();
      if (!is_allowed.ok() || !is_allowed.value()) return is_allowed.ok() && !is_cut_off;
    }
    offer.kind = InputKind::kEnabled;
    offer.successors.push_back(std::move(next));
    for (std::size_t i = 0; i < mark_count_; ++i)
      offer.marks |= std::uint64_t{recorded[steps_.action.mark_slot + i].as_bool()} << i;
    return !is_cut_off;
  });
  return error ? error : constraint_error;
}

eval::Status ActionInputs::ListProbes(const eval::State& state, const eval::Value* arguments,
                                      std::vector<Offer>& offers) {
  if (!probes_) return std::nullopt;
  const std::uint32_t guard_slot = probes_->action.guard_slot;
  std::size_t count = 0;
  return Run(*probes_, state, arguments, [&](const eval::Value& tuple, const eval::State& recorded) {
    if (!recorded[guard_slot].is_int() || index_.contains(tuple)) return ++count < kInputsMax;
    Offer& offer = OfferFor(tuple, offers);
    offer.kind = InputKind::kProbe;
    offer.guard = {static_cast<std::uint32_t>(recorded[guard_slot].as_int())};
    return arguments == nullptr && ++count < kInputsMax;
  });
}

eval::Status ActionInputs::ListArguments(const eval::State& state, std::vector<eval::Value>& tuples) {
  if (parameters_.empty()) {
    tuples.push_back(eval::Value::Sequence({}));
    return std::nullopt;
  }
  if (!arguments_)
    arguments_.emplace(RewriteAction(stepper_.program(), paths_, action_.arguments, Rewrite::kArguments, {}), stepper_);
  std::unordered_set<eval::Value, eval::ValueHash, eval::ValueSame> known;
  eval::Status error = Run(*arguments_, state, nullptr, [&](const eval::Value& tuple, const eval::State&) {
    if (known.insert(tuple).second) tuples.push_back(tuple);
    return tuples.size() <= kInputsMax;
  });
  const std::string hint =
      "the arguments of an input need small finite sets; bound the set in the model file, or let "
      "the adapter choose this argument of " +
      action_.name + " and report it in its answer";
  if (error && error->kind == eval::ErrorKind::kNotEnumerable) error->hint = hint;
  if (tuples.size() <= kInputsMax) return error;
  return eval::EvalError{eval::ErrorKind::kSize,
                         action_.name + " has more than " + std::to_string(kInputsMax) + " inputs in one state",
                         stepper_.program().spec->definition(paths_.definition).name_span,
                         hint,
                         {}};
}

eval::Status ActionInputs::DecideOne(const eval::State& state, const eval::Value& arguments,
                                     std::vector<Offer>& offers) {
  bool is_cut_off = false;
  eval::Status error = ListSteps(state, &arguments, offers, is_cut_off);
  if (!error) return std::nullopt;
  if (error->kind != eval::ErrorKind::kNotEnumerable) return error;
  if (index_.contains(arguments)) return std::nullopt;
  const observe::ObservedStep input{.action = ClaimOf(paths_, &arguments), .action_name = action_.name};
  refine::StepResult result;
  const std::optional<bool> is_enabled = refine::IsInputEnabled(stepper_, state, input, {}, result);
  if (!is_enabled) return result.error ? result.error : error;
  if (*is_enabled) OfferFor(arguments, offers).kind = InputKind::kEnabled;
  return std::nullopt;
}

eval::Status ActionInputs::List(const eval::State& state, std::vector<Offer>& offers) {
  offers.clear();
  index_.clear();
  if (!lists_one_by_one_) {
    eval::Status error = ListSteps(state, nullptr, offers, lists_one_by_one_);
    if (error && error->kind != eval::ErrorKind::kNotEnumerable && error->kind != eval::ErrorKind::kSize) return error;
    lists_one_by_one_ = lists_one_by_one_ || error;
    if (lists_one_by_one_) return List(state, offers);
    if (!ListProbes(state, nullptr, offers)) return std::nullopt;
  }
  std::vector<eval::Value> tuples;
  if (eval::Status error = ListArguments(state, tuples); error && lists_one_by_one_) return error;
  for (const eval::Value& tuple : tuples) {
    if (eval::Status error = lists_one_by_one_ ? DecideOne(state, tuple, offers) : std::nullopt) return error;
    // What follows a false guard may have no value, as Head(queue) after queue # <<>>.
    if (!index_.contains(tuple) && ListProbes(state, &tuple, offers)) OfferFor(tuple, offers).kind = InputKind::kProbe;
  }
  return std::nullopt;
}

}  // namespace kelpie::drive
