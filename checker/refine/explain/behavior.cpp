#include "checker/refine/explain/behavior.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/replay.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using Origin = BlamedElement::Origin;

namespace {

using NamedValues = std::vector<std::pair<std::string, Value>>;

std::vector<std::pair<std::string, std::string>> ScalarTexts(const NamedValues& arguments) {
  std::vector<std::pair<std::string, std::string>> texts;
  texts.reserve(arguments.size());
  for (const auto& [name, value] : arguments) texts.emplace_back(name, value.is_scalar() ? ToString(value) : "...");
  return texts;
}

bool HasElement(const Value* container, const Question& question) {
  if (container == nullptr) return false;
  if (question.kind == Question::Kind::kMember) return container->is_set() && container->Contains(question.element);
  return container->is_function() && container->Apply(question.element) != nullptr;
}

// Turns the question into one about an element that mentions its values, if the two sets differ in one.
bool FindMention(const Value* was, const Value* is, Question& question) {
  const auto as_set = [](const Value* value) {
    return value != nullptr && value->is_set() ? *value : Value::SetFromSorted({});
  };
  as_set(is).ForEachDifference(as_set(was), [&](const Value& element, bool) {
    if (!MentionsAll(element, question.element)) return true;
    question.kind = Question::Kind::kMember;
    question.element = element;
    return false;
  });
  return question.kind == Question::Kind::kMember;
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

void DescribeAction(const program::Program& program, const eval::ClaimedAction& claim, EventReference& event) {
  if (claim.paths == nullptr) return;
  const auto named = std::ranges::find(program.actions, claim.paths->definition, &program::ActionOperator::definition);
  event.action = named != program.actions.end() ? named->name : program.spec->definition(claim.paths->definition).name;
  event.arguments = ScalarTexts(ClaimedArguments(program, claim));
}

Behavior::Behavior(Stepper& stepper, const Way& way, std::uint64_t rejected)
    : stepper_(stepper), moves_(*stepper.program().spec), rejected_(rejected) {
  KELPIE_ASSERT(way && way->snapshot != nullptr, "StartWay began the way");
  for (const WayStep* step = way.get(); step != nullptr; step = step->earlier.get()) steps_.push_back(step);
  std::ranges::reverse(steps_);
}

bool Behavior::Settles(const Moves& moves, const State& before, const State& after, Answer& answer) {
  Question& question = answer.asked;
  observe::StatePath former = question.path;
  const Moves::Outcome outcome = moves.Follow(before, after, former);
  if (outcome == Moves::Outcome::kUnclear) return true;
  const Value* const was = outcome == Moves::Outcome::kNew ? nullptr : observe::ValueAt(before, former);
  const Value* const is = observe::ValueAt(after, question.path);
  bool has_changed = was == nullptr || is == nullptr ? was != is : !was->is_same_object(*is);
  if (has_changed && question.kind == Question::Kind::kMentions) {
    has_changed = FindMention(was, is, question);
  } else if (question.kind == Question::Kind::kMember || question.kind == Question::Kind::kKey) {
    has_changed = has_changed && HasElement(was, question) != HasElement(is, question);
  } else if (has_changed && was != nullptr && is != nullptr) {
    has_changed = !eval::Same(*was, *is);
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

std::vector<Behavior::Answer> Behavior::Ask(const std::vector<Question>& questions) {
  constexpr std::size_t kRunLength = 256;  // steps between two states that are kept
  std::vector<Answer> answers;
  answers.reserve(questions.size());
  for (const Question& question : questions) answers.push_back({.asked = question});
  const auto apply = [&](std::size_t position, State& state) {
    for (const StateEdit& edit : steps_[position]->edits) ApplyEdit(edit, state);
  };
  std::vector<State> starts;
  State state = steps_.front()->state;
  for (std::size_t position = 1; position < steps_.size(); ++position) {
    if ((position - 1) % kRunLength == 0) starts.push_back(state);
    apply(position, state);
  }
  for (Answer& answer : answers) {
    answer.is_open = !last_step_ || !Settles(moves_, state, last_step_->first, answer);
    if (last_step_ && answer.origin == Origin::kEvent) answer.event = last_step_->second;
  }
  for (std::size_t run = starts.size(); run-- > 0 && std::ranges::any_of(answers, &Answer::is_open);) {
    const std::size_t first = run * kRunLength + 1;
    std::vector<State> states = {std::move(starts[run])};
    for (std::size_t position = first; position < std::min(first + kRunLength, steps_.size()); ++position) {
      states.push_back(states.back());
      apply(position, states.back());
    }
    for (std::size_t i = states.size() - 1; i-- > 0;) {
      for (Answer& answer : answers) {
        if (!answer.is_open || !Settles(moves_, states[i], states[i + 1], answer)) continue;
        answer.is_open = false;
        if (answer.origin != Origin::kEvent) continue;
        answer.event = Describe(first + i);
        NameAction(*steps_[first + i], states[i], states[i + 1], answer.event);
      }
    }
  }
  for (Answer& answer : answers) {
    if (is_whole() && std::exchange(answer.is_open, false)) answer.origin = Origin::kInitial;
  }
  return answers;
}

bool Behavior::is_whole() const { return steps_.front()->kind == WitnessKind::kInitial && steps_.front()->index == 0; }

EventReference Behavior::Describe(std::size_t position) const {
  const WayStep& step = *steps_[position];
  EventReference event{
      .id = step.event, .index = step.index, .file = step.file.text(), .offset = step.offset, .line = step.line};
  if (step.claim) DescribeAction(stepper_.program(), *step.claim, event);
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
                                 ScalarTexts(action.arguments));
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
