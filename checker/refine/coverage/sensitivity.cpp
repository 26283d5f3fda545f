#include "checker/refine/coverage/sensitivity.h"

#include <algorithm>
#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/observe/audit/other_value.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/hidden_steps.h"
#include "checker/value/value_order.h"
#include "trace/value/event_names.h"

namespace kelpie::refine {

using eval::Value;
using eval::ValueKind;
using observe::Fact;
using observe::ObservedStep;

namespace {

constexpr std::size_t kRecordDepthMax = 6;  // of records in records
constexpr std::size_t kOthersMax = 16;      // names kept of a place

// The place without its arguments: stock[_].left.
std::string PlaceName(const program::Program& program, const observe::StatePath& path) {
  std::string name = program.spec->variables[path.slot].name;
  for (const Value& step : path.steps) {
    const bool is_field = step.kind() == ValueKind::kString;
    name += is_field ? "." + std::string(step.symbol().text()) : std::string("[_]");
  }
  return name;
}

}  // namespace

void SensitivityProbe::BeginStep(std::uint64_t event) {
  position_ = std::exchange(event_, event) == event ? position_ + 1 : 0;
}

void SensitivityProbe::Ask(Alteration alteration, const Judge& judge) {
  Frontier behind;
  alteration.answer = judge(*alteration.step, behind);
  if (alteration.answer == Answer::kAccepted && !behind.empty())
    followed_.push_back({tried_.size(), std::move(behind)});
  tried_.push_back(std::move(alteration));
}

// `rebuild` puts a value in the place of this one.
void SensitivityProbe::Alter(const Value& value, const std::string& name, std::size_t depth, const Judge& judge,
                             const std::function<ObservedStep(const Value&)>& rebuild) {
  if (depth > kRecordDepthMax) return;
  if (value.is_function() && value.size() > 0) {
    // Every field of a record, one entry of any other function.
    const bool is_record = value.is_record();
    const std::size_t first = is_record ? 0 : places_[name].sights++ % value.size();
    for (std::size_t i = first; i < (is_record ? value.size() : first + 1); ++i) {
      const std::string field = is_record ? "." + std::string(value.Key(i).symbol().text()) : std::string("[_]");
      Alter(value.items()[i], name + field, depth + 1, judge,
            [&](const Value& part) { return rebuild(value.WithItem(i, part)); });
    }
    return;
  }
  Place& place = places_[name];
  std::vector<Value>& others = place.others;
  const auto is_same = [&](const Value& other) { return eval::Same(other, value); };
  if (value.is_name() && others.size() < kOthersMax && std::ranges::none_of(others, is_same)) others.push_back(value);
  if (++place.sights < place.next) return;
  constexpr std::uint64_t kSpread = 16;
  place.next = place.sights + 1 + place.sights / kSpread;
  if (const auto other = observe::OtherValue(value, others, place.sights))
    Ask({name, event_, position_, rebuild(*other)}, judge);
}

void SensitivityProbe::Try(const ObservedStep& step, const Judge& judge) {
  if (step.action) {
    const auto& parameters = program_.spec->definition(step.action->paths->definition).parameters;
    const auto name_of = [&](const std::string& name) { return "argument " + name + " of " + step.action_name; };
    for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
      if (!step.action->parameters[i]) continue;
      Alter(*step.action->parameters[i], name_of(parameters[i].name), 0, judge, [&](const Value& value) {
        ObservedStep altered = step;
        altered.action->parameters[i] = value;
        return altered;
      });
    }
    for (std::size_t i = 0; i < step.action->bound.size(); ++i) {
      Alter(step.action->bound[i].second, name_of(step.action->bound[i].first), 0, judge, [&](const Value& value) {
        ObservedStep altered = step;
        altered.action->bound[i].second = value;
        return altered;
      });
    }
  }
  const auto alter_facts = [&](std::vector<Fact> ObservedStep::*facts, const char* prefix) {
    for (std::size_t i = 0; i < (step.*facts).size(); ++i) {
      const Fact& fact = (step.*facts)[i];
      if (!fact.pattern.is_exact()) continue;
      std::string name = prefix + PlaceName(program_, fact.path);
      if (fact.op != trace::UpdateOp::kSet) name += std::string(" (") + std::string(trace::NameOf(fact.op)) + ")";
      Alter(fact.pattern.value(), name, 0, judge, [&](const Value& value) {
        ObservedStep altered = step;
        (altered.*facts)[i].pattern = observe::Pattern::Exact(value);
        return altered;
      });
    }
  };
  alter_facts(&ObservedStep::reads, "read of ");
  alter_facts(&ObservedStep::updates, "");
}

void SensitivityProbe::Try(const observe::LineVariant& variant, const Frontier& real, const Judge& judge) {
  Alteration alteration{variant.field, event_, std::nullopt, variant.step};
  if (variant.step) return Ask(std::move(alteration), judge);
  if (variant.is_error) {
    alteration.answer = Answer::kUndecided;
  } else {
    followed_.push_back({tried_.size(), real});
  }
  tried_.push_back(std::move(alteration));
}

void SensitivityProbe::Settle() {
  std::erase_if(followed_, [this](const Followed& one) {
    if (!one.states.empty()) return false;
    tried_[one.tried].answer = Answer::kRejected;
    tried_[one.tried].is_late = true;
    return true;
  });
}

void SensitivityProbe::Follow(const Frontier& real, const Walk& walk) {
  Settle();
  const auto is_real = [&](const Candidate& candidate) {
    return std::any_of(real.begin(), real.end(),
                       [&](const Candidate& other) { return eval::SameState(candidate.state, other.state); });
  };
  std::erase_if(followed_, [&](Followed& one) {
    if (++one.steps > kAheadMax || std::any_of(one.states.begin(), one.states.end(), is_real)) return true;
    bool is_cut_off = false;
    std::optional<Frontier> behind = walk(one.states, is_cut_off);
    if (!behind && is_cut_off) tried_[one.tried].answer = Answer::kUnfollowed;
    if (!behind) return true;
    one.states = std::move(*behind);
    return false;
  });
}

namespace {

constexpr std::size_t kBehindMax = 16;  // states that are followed; where there are more, nothing is refused for sure

// The states that a step leads to from these, no more than a few.
Frontier FewSuccessors(Stepper& stepper, const Frontier& from, const ObservedStep& step, const StepContext& context,
                       StepResult& result) {
  Frontier behind;
  for (const Candidate& candidate : from) {
    if (behind.size() > kBehindMax) break;
    const eval::State& state = candidate.state;
    if (context.is_observation()) {
      if (Stepper::IsObservedIn(state, step, result)) behind.push_back({state, nullptr});
      continue;
    }
    if (observe::BranchesOf(step) != nullptr) {
      stepper.Expand(state, step, {}, context, result, behind);
      MergeEqual(behind);
      continue;
    }
    std::optional<ObservedStep> computed;
    const ObservedStep* said = Stepper::Bind(state, step, computed, result);
    if (said == nullptr) continue;
    const auto pinned = observe::PinnedValues(*said, state.size());
    const eval::SuccessorRequest request{.claim = said->action ? &*said->action : nullptr, .pinned = &pinned};
    const auto status = stepper.evaluator().Successors(state, request, [&](const eval::Successor& successor) {
      if (!stepper.CheckSuccessor(state, *said, successor.state, result))
        behind.push_back({successor.state, nullptr});
      return behind.size() <= kBehindMax;
    });
    if (status && !eval::IsFalseAssertion(stepper.program(), *status)) result.error = status;
  }
  return behind;
}

SensitivityProbe::Judge JudgeFrom(Stepper& stepper, const Frontier& frontier, const StepContext& context) {
  return [&](const ObservedStep& altered, Frontier& behind) {
    StepResult result;
    behind = FewSuccessors(stepper, frontier, altered, context, result);
    const bool is_accepted = !behind.empty();
    if (result.error || behind.size() > kBehindMax) behind.clear();
    if (is_accepted) return SensitivityProbe::Answer::kAccepted;
    return result.error || result.gap ? SensitivityProbe::Answer::kUndecided : SensitivityProbe::Answer::kRejected;
  };
}

}  // namespace

void ProbeStep(Stepper& stepper, HiddenSteps& hidden, const observe::Observation& hidden_rule, const Frontier& frontier,
               const ObservedStep& step,
               const StepContext& context, SensitivityProbe& probe) {
  probe.BeginStep(context.where.index);
  probe.Follow(frontier, [&](Frontier from, bool& is_cut_off) -> std::optional<Frontier> {
    StepResult result;
    if (!hidden.empty()) hidden.Closure(from, context.where, &hidden_rule, result);
    is_cut_off = result.limit.has_value();
    if (is_cut_off) return std::nullopt;
    Frontier behind = FewSuccessors(stepper, from, step, context, result);
    if (result.error || behind.size() > kBehindMax) return std::nullopt;
    return behind;
  });
  if (!step.rule.is_known()) probe.Try(step, JudgeFrom(stepper, frontier, context));
}

void ProbeLine(Stepper& stepper, const Frontier& before, const std::vector<observe::LineVariant>& variants,
               const EventReference& where, SensitivityProbe& probe) {
  const StepContext context{.where = where, .is_one_of_many = before.size() > 1};
  for (const observe::LineVariant& variant : variants) probe.Try(variant, before, JudgeFrom(stepper, before, context));
}

}  // namespace kelpie::refine
