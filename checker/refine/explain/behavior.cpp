#include "checker/refine/explain/behavior.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/replay.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using Origin = BlamedElement::Origin;

namespace {

using NamedValues = std::vector<std::pair<std::string, Value>>;

std::vector<std::pair<std::string, std::string>> ArgumentTexts(const NamedValues& arguments,
                                                               const NamedValues& claimed = {}) {
  std::vector<std::pair<std::string, std::string>> texts;
  texts.reserve(arguments.size());
  for (const auto& [name, value] : arguments) {
    const auto other = std::ranges::find(claimed, name, &NamedValues::value_type::first);
    texts.emplace_back(name, other != claimed.end() ? ContrastText(value, other->second) : AbridgedText(value));
  }
  return texts;
}

bool HasElement(const Value* container, const Question& question) {
  if (container == nullptr) return false;
  if (question.kind == Question::Kind::kMember) return container->is_set() && container->Contains(question.element);
  return container->is_function() && container->Apply(question.element) != nullptr;
}

bool HaveCommonPart(const Value& was, const Value& is) {
  if (was.is_scalar() || is.is_scalar() || was.is_set() != is.is_set()) return false;
  if (was.is_sequence() && is.is_sequence() && was.size() != is.size()) return was.size() > 0 && is.size() > 0;
  for (std::size_t i = 0; i < is.size(); ++i) {
    const Value* const item = is.is_set() ? nullptr : was.Apply(is.Key(i));
    if (is.is_set() ? was.Contains(is.item(i)) : item != nullptr && eval::Same(*item, is.item(i))) return true;
  }
  return false;
}

}  // namespace

NamedValues ClaimedArguments(const program::Program& program, const eval::ClaimedAction& claim) {
  NamedValues arguments;
  for (std::size_t i = 0; claim.paths != nullptr && i < claim.parameters.size(); ++i) {
    if (const std::optional<Value>& value = claim.parameters[i])
      arguments.emplace_back(program.spec->definition(claim.paths->definition).parameters[i].name, *value);
  }
  arguments.insert(arguments.end(), claim.bound.begin(), claim.bound.end());
  return arguments;
}

void DescribeAction(const program::Program& program, const eval::ClaimedAction& claim, EventReference& event,
                    const NamedValues& others) {
  if (claim.paths == nullptr) return;
  const auto named = std::ranges::find(program.actions, claim.paths->definition, &program::ActionOperator::definition);
  event.action = named != program.actions.end() ? named->name : program.spec->definition(claim.paths->definition).name;
  event.arguments = ArgumentTexts(ClaimedArguments(program, claim), others);
}

Behavior::Behavior(Stepper& stepper, const Way& way, std::uint64_t rejected) : stepper_(stepper), rejected_(rejected) {
  KELPIE_ASSERT(way && way->snapshot != nullptr, "StartWay began the way");
  for (const WayStep* step = way.get(); step != nullptr; step = step->earlier.get()) steps_.push_back(step);
  std::ranges::reverse(steps_);
}

bool Behavior::Settles(const Moves& moves, const State& before, const State& after, Answer& answer) {
  Question& question = answer.asked;
  observe::StatePath former = question.path;
  const Moves::Outcome outcome = moves.Follow(before, after, former);
  if (outcome == Moves::Outcome::kUnclear) return true;
  const Value* was = outcome == Moves::Outcome::kNew ? nullptr : observe::ValueAt(before, former);
  const Value* is = observe::ValueAt(after, question.path);
  const bool is_entry = question.kind == Question::Kind::kKey && question.offends_with;
  for (const Value** table : {&was, &is}) {
    if (is_entry) *table = HasElement(*table, question) ? (*table)->Apply(question.element) : nullptr;
  }
  bool has_changed = was == nullptr || is == nullptr ? was != is : !was->is_same_object(*is);
  if (question.kind == Question::Kind::kMember || (question.kind == Question::Kind::kKey && !is_entry)) {
    has_changed = has_changed && HasElement(was, question) != HasElement(is, question);
  } else if (has_changed && was != nullptr && is != nullptr) {
    has_changed = !eval::Same(*was, *is) && !(question.offends_with && question.offends_with(was->Copied()));
    answer.is_changed = has_changed;
    answer.is_partial = has_changed && HaveCommonPart(*was, *is);
  }
  if (has_changed) {
    answer.origin = Origin::kEvent;
    return true;
  }
  // An element that a new item lacks has no earlier history.
  if (outcome == Moves::Outcome::kNew) answer.origin = Origin::kInitial;
  question.path = std::move(former);
  return outcome == Moves::Outcome::kNew;
}

std::vector<Behavior::Answer> Behavior::AskAlong(const Moves& moves, const GivenPath& path,
                                                 const std::vector<Question>& questions) {
  std::vector<Answer> answers;
  answers.reserve(questions.size());
  for (const Question& question : questions) answers.push_back({.asked = question});
  State after = path.state(path.state_count - 1);
  for (std::size_t i = path.state_count - 1; i > 0 && std::ranges::any_of(answers, &Answer::is_open); --i) {
    State before = path.state(i - 1);
    for (Answer& answer : answers) {
      if (!answer.is_open || !Settles(moves, before, after, answer)) continue;
      answer.is_open = false;
      if (answer.origin == Origin::kEvent) answer.event = path.step(i);
    }
    after = std::move(before);
  }
  for (Answer& answer : answers) {
    if (path.is_whole && std::exchange(answer.is_open, false)) answer.origin = Origin::kInitial;
  }
  return answers;
}

State Behavior::StateAt(std::size_t position) {
  constexpr std::size_t kRunLength = 256;
  if (last_step_ && position == steps_.size()) return last_step_->first;
  KELPIE_ASSERT(position < steps_.size(), "the behavior has this state");
  const auto apply = [&](std::size_t step, State& state) {
    for (const StateEdit& edit : steps_[step]->edits) ApplyEdit(edit, state);
  };
  const std::size_t run = position / kRunLength;
  if (run_starts_.empty()) run_starts_.push_back(steps_.front()->state);
  while (run_starts_.size() <= run) {
    State state = run_starts_.back();
    for (std::size_t i = 1; i <= kRunLength; ++i) apply((run_starts_.size() - 1) * kRunLength + i, state);
    run_starts_.push_back(std::move(state));
  }
  if (std::exchange(run_index_, run) != run) run_ = {run_starts_[run]};
  while (run_.size() <= position % kRunLength) {
    run_.push_back(run_.back());
    apply(run * kRunLength + run_.size() - 1, run_.back());
  }
  return run_[position % kRunLength];
}

GivenPath Behavior::Path() {
  const auto step = [this](std::size_t position) {
    if (last_step_ && position == steps_.size()) return last_step_->second;
    EventReference event = Describe(position);
    const State after = StateAt(position);
    NameAction(*steps_[position], StateAt(position - 1), after, event);
    return event;
  };
  return {.state_count = steps_.size() + (last_step_ ? 1 : 0),
          .state = [this](std::size_t position) { return StateAt(position); },
          .step = step,
          .is_whole = is_whole()};
}

bool Behavior::is_whole() const { return steps_.front()->kind == WitnessKind::kInitial && steps_.front()->index == 0; }

EventReference Behavior::Describe(std::size_t position) const {
  const WayStep& step = *steps_[position];
  EventReference event{
      .id = step.event, .index = step.index, .file = step.file.text(), .offset = step.offset, .line = step.line};
  if (step.claim) DescribeAction(stepper_.program(), *step.claim, event, claimed_);
  event.is_hidden_step = step.kind == WitnessKind::kHidden;
  if (event.is_hidden_step) event.action.insert(0, "hidden ");
  if (step.kind != WitnessKind::kStep && step.kind != WitnessKind::kEffect) return event;
  const auto is_of_event = [&](std::size_t other) {
    const WitnessKind kind = steps_[other]->kind;
    return steps_[other]->index == step.index && (kind == step.kind || kind == WitnessKind::kObserve);
  };
  std::size_t begin = position;
  std::size_t end = position + 1;
  while (begin > 1 && is_of_event(begin - 1)) --begin;
  while (end < steps_.size() && is_of_event(end)) ++end;
  if (end - begin > UINT16_MAX || (end - begin == 1 && step.index != rejected_)) return event;
  event.part = static_cast<std::uint16_t>(position - begin + 1);
  if (step.index != rejected_) event.part_count = static_cast<std::uint16_t>(end - begin);
  return event;
}

void Behavior::NameAction(const WayStep& step, const State& before, const State& after, EventReference& event) {
  const program::Program& program = stepper_.program();
  const program::ActionOperator* const claimed = event.action.empty() ? nullptr : program.FindAction(event.action);
  const bool is_named = step.claim && step.claim->needs_application() && (claimed == nullptr || claimed->is_leaf);
  if (is_named && !event.is_hidden_step) return;
  std::set<std::pair<std::string, std::vector<std::pair<std::string, std::string>>>> instances;
  ReplayStep(stepper_.evaluator(), stepper_.inversion(), step.claim.get(), before, after,
             [&](const eval::Successor& successor) {
               const eval::ActionInstance action = successor.action();
               instances.emplace(action.definition.is_valid() ? program.spec->definition(action.definition).name : "",
                                 ArgumentTexts(action.arguments));
               return instances.size() < 2 || event.is_hidden_step;
             });
  if (instances.empty() || instances.begin()->first.empty()) return;
  if (instances.size() > 1 && (!event.is_hidden_step || instances.begin()->first != instances.rbegin()->first)) return;
  event.action = (event.is_hidden_step ? "hidden " : "") + instances.begin()->first;
  event.arguments = instances.begin()->second;
  // Several instances make this hidden step, so it has only the arguments on which they agree.
  for (const auto& [action, arguments] : instances) {
    for (auto& argument : event.arguments) {
      if (std::ranges::find(arguments, argument) == arguments.end()) argument.second = "?";
    }
  }
}

bool Behavior::AddEvents(EntityHistory& entity) const {
  constexpr std::size_t kEventsMax = 5;
  const auto is_entity = [&](const std::pair<std::string, Value>& argument) {
    return eval::Same(argument.second, entity.value) && (argument.first == entity.name || !entity.value.is_integer());
  };
  bool has_older = false;
  for (std::size_t position = steps_.size() - 1; position > 0 && !has_older; --position) {
    const WayStep& step = *steps_[position];
    if (!step.claim || step.kind == WitnessKind::kHidden) continue;
    if (std::ranges::none_of(ClaimedArguments(stepper_.program(), *step.claim), is_entity)) continue;
    has_older = entity.events.size() == kEventsMax;
    if (!has_older) entity.events.push_back(Describe(position));
  }
  std::ranges::reverse(entity.events);
  const std::optional<ArgumentFilter>& unkept = stepper_.unkept_arguments();
  entity.is_whole = !has_older && (is_whole() || (unkept && !unkept->MayContain(entity.value)));
  return has_older;
}

}  // namespace kelpie::refine
