#include "checker/refine/explain/repair_search.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/work_limit.h"
#include "checker/refine/backtrack/state_set.h"
#include "checker/refine/event_number.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/check_work.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/explain/field_changes.h"
#include "checker/refine/explain/questions.h"
#include "checker/refine/explain/trial_steps.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;

const char* NameOf(RepairKind kind) {
  switch (kind) {
    case RepairKind::kValue: return "value";
    case RepairKind::kArgument: return "argument";
    case RepairKind::kSwap: return "swap";
    case RepairKind::kWithout: return "without";
    case RepairKind::kHidden: return "hidden";
    case RepairKind::kOtherAction: return "other_action";
    case RepairKind::kConstant: return "constant";
  }
  return "";
}

namespace {

std::string NumberOf(const MetEvent& event) { return EventNumber(event.where()); }

constexpr std::size_t kRepairStatesMax = 100;  // in front of one event: enough to tell how far a repair goes

// Where any unused string will do, the solver invents one such as "?22", which would mean nothing to the user.
std::string ProposedText(const eval::Value& value, const eval::Value& logged = {}) {
  std::string text = ContrastText(value, logged);
  for (std::size_t at = text.find("\"?"); at != std::string::npos; at = text.find("\"?", at + 1)) {
    const std::size_t number = text.find_first_not_of("?-", at + 1);
    const std::size_t end = text.find_first_not_of("0123456789", number);
    if (end != std::string::npos && end > number && text[end] == '"') text.replace(at, end + 1 - at, "a new value");
  }
  return text;
}

std::string InsteadText(const eval::Value& value, const eval::Value& logged) {
  return ProposedText(value, logged) + " instead of " + ContrastText(logged, value);
}

std::string ActionText(const std::string& name, const std::vector<std::pair<std::string, eval::Value>>& arguments) {
  const auto text = [](const auto& argument) { return argument.first + " = " + ProposedText(argument.second); };
  return arguments.empty() ? name : name + "(" + trace::Joined(arguments, ", ", text) + ")";
}

// The states after each instance of an action. A line that claims the instance would leave all of them possible.
struct InstanceStates {
  struct Instance {
    std::string name;
    std::vector<std::pair<std::string, eval::Value>> arguments;
    Frontier states = {};
  };

  // Returns true, so that the search goes on.
  bool Add(const std::string& name, const eval::Successor& successor) {
    Instance instance{name, successor.action().arguments};
    std::vector<eval::Value> key = {eval::Value::String(name)};
    for (const auto& [parameter, value] : instance.arguments) key.push_back(value);
    const auto [known, is_new] = positions.try_emplace(eval::Value::Sequence(std::move(key)), all.size());
    if (is_new) all.push_back(std::move(instance));
    all[known->second].states.push_back({successor.state, nullptr});
    return true;
  }

  std::vector<Instance> all;
  std::map<eval::Value, std::size_t, eval::ValueLess> positions;
};

std::vector<eval::Value> ClaimedValuesOf(const ObservedStep& step) {
  std::vector<eval::Value> values;
  if (!step.action) return values;
  for (const std::optional<eval::Value>& parameter : step.action->parameters) {
    if (parameter) values.push_back(*parameter);
  }
  for (const auto& [name, value] : step.action->bound) values.push_back(value);
  return values;
}

// The id that the refused event is about.
struct RefusedEntity {
  eval::Value id;
  bool is_key = false;  // the false formula looks it up; else it only compares it, and another id is a mere correction
};

bool LooksUp(const Explanation& explanation, const eval::Value& id) {
  const auto is_id = [&](const eval::Value& key) { return Mentions(key, id); };
  const auto has_key = [&](const auto& formula) {
    const auto in_parts = [&](const auto& one) {
      return std::ranges::any_of(one.parts, [&](const auto& part) { return std::ranges::any_of(part.path, is_id); });
    };
    return in_parts(formula) || std::ranges::any_of(formula.causes, in_parts);
  };
  const auto is_element = [&](const BlamedElement& one) {
    return one.kind != BlamedElement::Kind::kItem && is_id(one.value);
  };
  return std::ranges::any_of(explanation.elements, is_element) ||
         std::ranges::any_of(explanation.conjuncts, has_key) || (explanation.formula && has_key(*explanation.formula));
}

// A number is an id only if the report lists earlier steps with it.
std::optional<RefusedEntity> EntityOfRefused(const ObservedStep& step, const CheckResult& report) {
  if (report.explanations.empty()) return std::nullopt;
  const Explanation& nearest = report.explanations.front();
  if (nearest.entity) return RefusedEntity{nearest.entity->value, LooksUp(nearest, nearest.entity->value)};
  std::optional<RefusedEntity> first;
  for (const eval::Value& value : ClaimedValuesOf(step)) {
    if (!value.is_name()) continue;
    if (LooksUp(nearest, value)) return RefusedEntity{value, true};
    if (!first) first = RefusedEntity{value};
  }
  return first;
}

class Repairs {
 public:
  Repairs(Stepper& stepper, HiddenSteps& hidden, const Frontier& frontier, const History& history,
          std::optional<RefusedEntity> entity);

  // First those that help, the best first.
  std::vector<Repair> Find();
  [[nodiscard]] bool is_cut_off() const { return is_cut_off_; }
  [[nodiscard]] bool is_out_of_queries() const { return steps_.is_out_of_queries(); }
  [[nodiscard]] bool has_cut_solver() const { return steps_.has_cut_solver(); }

 private:
  struct Unreported {
    std::string name;
    program::ClaimPaths paths;
    bool is_listed = false;  // all its steps before the rejected event have been tried
    bool is_in_vain = false;
    bool helps = false;
  };
  struct WalkEnd {
    std::size_t at = 0;      // the first event that is not explained; the end of the line: all are
    bool is_certain = true;  // false: the search was incomplete, and may have missed a step for that event
  };
  struct Found {
    Repair repair;
    bool is_of_others = false;  // the refused event has arguments, and the steps of the repair have none of them
  };
  // An argument of a claim.
  struct Argument {
    std::string name;
    eval::Value claimed;
    bool is_parameter = false;  // else it is a bound variable
    // The step with another value for it, or with none.
    std::function<observe::ObservedStep(const std::optional<eval::Value>&)> step_with;
  };

  [[nodiscard]] Frontier Behind(const Frontier& from, const MetEvent& event);
  // The states after the event before this one.
  [[nodiscard]] Frontier BeforeHidden(std::size_t at);
  // How far the events from `at` on are explained. `from` is behind an event: hidden steps may come first.
  [[nodiscard]] WalkEnd Walk(Frontier from, std::size_t at);
  // The same where `from` has the hidden steps before that event already.
  [[nodiscard]] WalkEnd WalkAfterHidden(Frontier from, std::size_t at);
  // `about`: the arguments of the steps that the repair changes, moves or removes, besides its own.
  void Note(Repair repair, WalkEnd end, const std::vector<eval::Value>& about = {});
  // Only if every search since steps_.gap_count() was `gaps_before` has been complete.
  void NoteInVain(RepairKind kind, std::string text, std::uint64_t gaps_before);
  [[nodiscard]] std::vector<Repair> InOrder();

  void TryEvent(std::size_t at);
  void TryValues(std::size_t at);
  void TryFields();
  void TryArguments(std::size_t at);
  // With one argument left open: what would do in its place?
  void TryArgument(std::size_t at, const Argument& argument);
  void TrySwap(std::size_t at);  // with the one before it
  void TryWithout(std::size_t at);
  void TryHidden(std::size_t at, bool asks_solver);
  void TryHiddenBounds();
  void NoteBounds(const std::vector<std::uint64_t>& taken, WalkEnd end);
  [[nodiscard]] std::vector<InstanceStates::Instance> InstancesFrom(const Frontier& from, const ObservedStep& step);
  void TryOtherAction();
  void TryThen();

  [[nodiscard]] std::string NameOfEvent(std::size_t at) const;
  [[nodiscard]] bool Helped(RepairKind kind) const;
  // Whether a step with these arguments is not about the entity of the refused event.
  [[nodiscard]] bool LacksEntity(const std::vector<std::pair<std::string, eval::Value>>& arguments) const;

  Stepper& stepper_;
  const program::Program& program_;
  const HiddenSteps& hidden_;
  bool is_alone_;  // RefusedEvent::is_alone
  bool has_last_event_;  // the line ends where the trace does
  TrialSteps steps_;
  const Frontier& frontier_;           // in front of the refused event
  std::vector<const MetEvent*> line_;  // explained ones, the refused one, those behind it
  std::size_t refused_ = 0;            // in the line
  std::optional<RefusedEntity> entity_;
  std::vector<Unreported> unreported_;
  std::map<std::string, Found> found_;  // by what is changed
  std::vector<Repair> in_vain_;
  bool is_cut_off_ = false;  // the refused event itself was not looked at in all ways
};

// --- how far the line is explained when one event is changed, and which changes come first

Repairs::Repairs(Stepper& stepper, HiddenSteps& hidden, const Frontier& frontier, const History& history,
                 std::optional<RefusedEntity> entity)
    : stepper_(stepper),
      program_(stepper.program()),
      hidden_(hidden),
      is_alone_(history.refused().is_alone),
      has_last_event_(history.wants_look_ahead()),
      steps_(stepper, hidden),
      frontier_(frontier),
      line_(history.recent().all()),
      refused_(line_.size()),
      entity_(std::move(entity)) {
  line_.push_back(&history.refused().event);
  for (const MetEvent& event : history.refused().ahead) line_.push_back(&event);
  for (const auto& action : program_.actions) {
    if (action.is_leaf) unreported_.push_back({action.name, program::FindClaimPaths(program_, action.definition)});
  }
}

Frontier Repairs::Behind(const Frontier& from, const MetEvent& event) {
  Frontier reached;
  for (const Candidate& candidate : from) {
    if (reached.size() > kRepairStatesMax) break;
    if (event.is_observation) {
      if (steps_.IsObserved(candidate.state, event.step)) reached.push_back(candidate);
      continue;
    }
    steps_.ForEach(candidate.state, event.step, [&](const eval::Successor& successor) {
      reached.push_back({successor.state, nullptr});
      return reached.size() <= kRepairStatesMax;
    });
  }
  if (reached.size() > kRepairStatesMax) steps_.NoteGap();
  MergeEqual(reached);
  return reached;
}

Frontier Repairs::BeforeHidden(std::size_t at) {
  if (!hidden_.empty() && at > 0) return Behind(line_[at - 1]->frontier, *line_[at - 1]);
  // Of two ways to one state only one is kept, which may be the one with hidden steps here.
  if (!hidden_.empty() && line_[at]->index > 1) steps_.NoteGap();
  Frontier states = at == refused_ ? frontier_ : line_[at]->frontier;
  std::erase_if(states, [&](const Candidate& one) { return one.hidden && one.hidden->before == line_[at]->index; });
  return states;
}

Repairs::WalkEnd Repairs::Walk(Frontier from, std::size_t at) {
  if (at == line_.size()) return {at};
  const std::uint64_t gaps_before = steps_.gap_count();
  WalkEnd end = WalkAfterHidden(steps_.WithHidden(std::move(from), *line_[at]), at);
  end.is_certain = steps_.gap_count() == gaps_before;
  return end;
}

Repairs::WalkEnd Repairs::WalkAfterHidden(Frontier from, std::size_t at) {
  if (at == line_.size()) return {at};
  const std::uint64_t gaps_before = steps_.gap_count();
  from = Behind(from, *line_[at]);
  WalkEnd end = from.empty() ? WalkEnd{at} : Walk(std::move(from), at + 1);
  end.is_certain = steps_.gap_count() == gaps_before;
  return end;
}

void Repairs::Note(Repair repair, WalkEnd end, const std::vector<eval::Value>& about) {
  if (end.at <= refused_) return;
  repair.helps = true;
  repair.behind = end.at - refused_ - 1;
  if (end.at < line_.size() && end.is_certain) {
    repair.refused_then = line_[end.at]->index;
    repair.refused_then_id = line_[end.at]->id;
    repair.refused_then_where = line_[end.at]->where();
  }
  repair.is_partly_tried = repair.refused_then == 0 && (end.at < line_.size() || !has_last_event_);
  const auto changed = std::ranges::find(line_, repair.event, &MetEvent::index);
  if (changed != line_.end()) repair.event_id = (**changed).id;
  // The same step unreported in front of one event or another one is one repair.
  const std::string where = repair.kind == RepairKind::kHidden ? "" : std::to_string(repair.event);
  const std::string key = std::string(NameOf(repair.kind)) + " " + where + " " + repair.subject;
  std::vector<eval::Value> values = about;
  for (const auto& [name, value] : repair.arguments) values.push_back(value);
  const std::vector<eval::Value> own = ClaimedValuesOf(line_[refused_]->step);
  const bool is_of_others = !own.empty() && std::ranges::find_first_of(values, own, eval::ValueSame()) == values.end();
  const auto [known, is_new] = found_.try_emplace(key, Found{repair, is_of_others});
  Found& best = known->second;
  if (!is_new && std::pair(best.repair.behind, !best.is_of_others) < std::pair(repair.behind, !is_of_others))
    best = {std::move(repair), is_of_others};
}

void Repairs::NoteInVain(RepairKind kind, std::string text, std::uint64_t gaps_before) {
  // An event that is not alone is one of several steps, or was refused in a sample of the states before it.
  if (steps_.gap_count() > gaps_before || steps_.is_spent() || !is_alone_ || Helped(kind)) return;
  in_vain_.push_back({kind, false, std::move(text), line_[refused_]->index, "", {}, 0, 0, line_[refused_]->id});
}

bool Repairs::Helped(RepairKind kind) const {
  return std::any_of(found_.begin(), found_.end(), [&](const auto& one) { return one.second.repair.kind == kind; });
}

bool Repairs::LacksEntity(const std::vector<std::pair<std::string, eval::Value>>& arguments) const {
  return entity_ && std::ranges::none_of(arguments, [&](const auto& one) { return Mentions(one.second, entity_->id); });
}

// What explains the most; then what is about the arguments of the refused event; then what is near to it; then the
// plainer change.
std::vector<Repair> Repairs::InOrder() {
  std::vector<Found> kept;
  std::uint64_t furthest = 0;
  for (const auto& [key, one] : found_) furthest = std::max(furthest, one.repair.behind);
  const std::uint64_t refused = line_[refused_]->index;
  for (auto& [key, one] : found_) {
    const Repair& repair = one.repair;
    // Of an earlier event only what explains the line as far as anything does.
    const bool is_near = repair.event >= refused || repair.kind == RepairKind::kSwap ||
                         (repair.kind == RepairKind::kWithout && repair.event + 1 == refused);
    if (is_near || repair.behind == furthest) kept.push_back(std::move(one));
  }
  std::stable_sort(kept.begin(), kept.end(), [](const Found& a, const Found& b) {
    if (a.repair.behind != b.repair.behind) return a.repair.behind > b.repair.behind;
    if (a.is_of_others != b.is_of_others) return b.is_of_others;
    if (a.repair.event != b.repair.event) return a.repair.event > b.repair.event;
    return a.repair.kind < b.repair.kind;
  });
  std::vector<Repair> repairs;
  repairs.reserve(kept.size() + in_vain_.size());
  for (Found& one : kept) repairs.push_back(std::move(one.repair));
  repairs.insert(repairs.end(), in_vain_.begin(), in_vain_.end());
  return repairs;
}

// --- the changes

std::string Repairs::NameOfEvent(std::size_t at) const {
  return at == refused_ ? "it" : "event " + NumberOf(*line_[at]);
}

std::vector<Repair> Repairs::Find() {
  TryFields();
  TryEvent(refused_);
  TryHiddenBounds();
  TryOtherAction();
  if (found_.empty()) TryThen();
  is_cut_off_ = steps_.is_out_of_states();
  steps_.StopSolving();
  for (std::size_t at = refused_; at > 0 && !steps_.is_spent(); --at) TryEvent(at - 1);
  return InOrder();
}

void Repairs::TryEvent(std::size_t at) {
  TryValues(at);
  TryArguments(at);
  TrySwap(at);
  if (at == refused_ && at + 1 < line_.size()) TrySwap(at + 1);
  if (at + 1 != refused_) TryWithout(at);
  if (at == refused_ && at > 0) TryWithout(at - 1);  // before anything else about that event
  TryHidden(at, false);
  // To start the solver takes longer than most checks, so a guess that helps is enough.
  const auto is_guessed = [](const Unreported& action) { return action.helps && !action.is_listed; };
  if (at == refused_ && std::ranges::none_of(unreported_, is_guessed)) TryHidden(at, true);
}

void Repairs::TryValues(std::size_t at) {
  const MetEvent& event = *line_[at];
  const Frontier& from = at == refused_ ? frontier_ : event.frontier;
  const std::size_t read_count = event.step.reads.size();
  const std::uint64_t gaps_before = steps_.gap_count();
  for (std::size_t i = 0; i < read_count + event.step.updates.size(); ++i) {
    MetEvent less{event.index, event.is_observation, event.step, {}, event.id};
    const bool is_read = i < read_count;
    auto& facts = is_read ? less.step.reads : less.step.updates;
    const observe::Fact fact = facts[is_read ? i : i - read_count];
    facts.erase(facts.begin() + static_cast<std::ptrdiff_t>(is_read ? i : i - read_count));
    // Under a closed frame a place that is not listed could only keep its value.
    if (!is_read && std::ranges::count(event.step.closed_slots, fact.path.slot) > 0) {
      const bool is_set = fact.op == trace::UpdateOp::kSet;
      if (is_set) facts.push_back({fact.path, fact.op, observe::Pattern::Unknown()});
      if (!is_set) steps_.NoteGap();
    }
    // By the value that is at the place then.
    std::map<std::string, std::pair<Frontier, std::optional<eval::Value>>> reached;
    const auto add = [&](const State& told, const State& next) {
      const eval::Value* value = observe::ValueAt(told, fact.path);
      auto& [frontier, real] = reached[value != nullptr ? eval::ToString(*value) : ""];
      if (value != nullptr) real = *value;
      frontier.push_back({next, nullptr});
      return true;
    };
    for (const Candidate& candidate : from) {
      const State& before = candidate.state;
      if (event.is_observation) {
        if (steps_.IsObserved(before, less.step)) add(before, before);
      } else {
        steps_.ForEach(before, less.step, [&](const eval::Successor& successor) {
          return add(is_read ? before : successor.state, successor.state);
        });
      }
    }
    const eval::Value said = fact.pattern.is_exact() ? fact.pattern.value() : eval::Value();
    for (auto* const reached_one :
         ByDistance(reached, said, [](const auto& one) { return one.second ? &*one.second : nullptr; })) {
      auto& one = *reached_one;
      observe::StatePath path = fact.path;
      const bool is_set = fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() && one.second;
      std::string place = observe::PathText(program_, path);
      std::string what = "what " + NameOfEvent(at) + (is_read ? " read of " : " shows of ") + place + " were ignored";
      if (is_set) {
        eval::Value shown = fact.pattern.value();
        eval::Value real = *one.second;
        GoToDifference(path, shown, real);
        what = NameOfEvent(at) + (is_read ? " had read " : (at == refused_ ? " showed " : " had shown ")) +
               observe::PathText(program_, path) + " = " + InsteadText(real, shown);
      }
      Note({RepairKind::kValue, true, std::move(what), event.index, place}, Walk(std::move(one.first), at + 1),
           ClaimedValuesOf(event.step));
    }
  }
  const bool is_any = !event.step.reads.empty() || !event.step.updates.empty();
  if (at == refused_ && is_any && !HasFieldsInFormulas(event.step))
    NoteInVain(RepairKind::kValue, "another value of one place that it shows", gaps_before);
}

void Repairs::TryFields() {
  const MetEvent& event = *line_[refused_];
  for (FieldChange& change : ProposeFieldChanges(stepper_, event.step, frontier_)) {
    Frontier behind = Behind(frontier_, {event.index, event.is_observation, std::move(change.step), {}});
    if (behind.empty()) continue;
    Note({RepairKind::kValue, true,
          change.field + " were " + InsteadText(change.proposed, change.logged), event.index,
          change.field},
         Walk(std::move(behind), refused_ + 1), ClaimedValuesOf(event.step));
  }
}

void Repairs::TryArgument(std::size_t at, const Argument& argument) {
  const MetEvent& event = *line_[at];
  const Frontier& from = at == refused_ ? frontier_ : event.frontier;
  const ObservedStep open = argument.step_with(std::nullopt);
  std::map<std::string, std::pair<Frontier, eval::Value>> reached;
  Frontier unnamed;  // by steps that do not report the argument: it is bound, or that of an operator around theirs
  std::set<eval::Value, eval::ValueLess> guesses;
  for (const Candidate& candidate : from) {
    steps_.ForEach(candidate.state, open, [&](const eval::Successor& successor) {
      const bool is_own = argument.is_parameter && successor.definition == open.action->paths->definition;
      bool is_named = false;
      for (const auto& [name, found] : successor.action().arguments) {
        if (!is_own) guesses.insert(found);
        if (!is_own || name != argument.name) continue;
        is_named = true;
        if (eval::Same(found, argument.claimed)) continue;
        auto& one = reached[eval::ToString(found)];
        one.first.push_back({successor.state, nullptr});
        one.second = found;
      }
      if (!is_named) unnamed.push_back({successor.state, nullptr});
      return true;
    });
    const auto shown =
        unnamed.empty() ? std::nullopt : stepper_.inversion().Complete(*open.action, candidate.state, open.updates);
    for (std::size_t i = 0; shown && i < shown->bound.size(); ++i) guesses.insert(shown->bound[i].second);
  }
  guesses.erase(argument.claimed);
  for (const eval::Value& guess : guesses) {
    if (guess.kind() != argument.claimed.kind()) continue;
    Frontier behind = Behind(from, {event.index, false, argument.step_with(guess), {}});
    if (!behind.empty()) reached[eval::ToString(guess)] = {std::move(behind), guess};
  }
  const auto note = [&](const std::string& value, Frontier behind, const std::optional<eval::Value>& proposed) {
    // Another name may make it the step of another entity, and another number only corrects it.
    const bool is_renamed = proposed && proposed->is_name();
    const std::string of = at == refused_ ? "" : " of " + NameOfEvent(at);
    Repair repair{RepairKind::kArgument, true, "the argument " + argument.name + of + " were " + value, event.index,
                  argument.name};
    repair.is_of_other_entity =
        at == refused_ && entity_ && entity_->is_key && eval::Same(argument.claimed, entity_->id);
    Note(std::move(repair), Walk(std::move(behind), at + 1),
         ClaimedValuesOf(is_renamed ? argument.step_with(proposed) : event.step));
  };
  const std::string claimed = AbridgedText(argument.claimed);
  for (auto* const one : ByDistance(reached, argument.claimed, [](const auto& entry) { return &entry.second; }))
    note(InsteadText(one->second, argument.claimed), std::move(one->first), one->second);
  if (reached.empty() && !unnamed.empty()) note("another value than " + claimed, std::move(unnamed), std::nullopt);
}

void Repairs::TryArguments(std::size_t at) {
  const ObservedStep& step = line_[at]->step;
  if (line_[at]->is_observation || !step.action) return;
  std::set<std::string> tried;
  const auto try_one = [&](const Argument& argument) {
    const std::uint64_t gaps_before = steps_.gap_count();
    TryArgument(at, argument);
    if (steps_.gap_count() == gaps_before) tried.insert(argument.name);
  };
  const auto& parameters = program_.spec->definition(step.action->paths->definition).parameters;
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    if (!step.action->parameters[i]) continue;
    try_one({parameters[i].name, *step.action->parameters[i], true, [&](const std::optional<eval::Value>& value) {
               ObservedStep other = step;
               other.action->parameters[i] = value;
               return other;
             }});
  }
  for (std::size_t i = 0; i < step.action->bound.size(); ++i) {
    const auto& bound = step.action->bound[i];
    try_one({bound.first, bound.second, false, [&](const std::optional<eval::Value>& value) {
               ObservedStep other = step;
               other.action->bound.erase(other.action->bound.begin() + static_cast<std::ptrdiff_t>(i));
               if (value) other.action->bound.emplace_back(bound.first, *value);
               return other;
             }});
  }
  // The field behind an argument may also stand in the rest of a mapping's rule, which has kept the logged value.
  const bool may_share_field = step.rule.is_known() && (step.terms || !step.reads.empty() || !step.updates.empty());
  if (at == refused_ && !tried.empty() && !may_share_field)
    NoteInVain(RepairKind::kArgument, "another value of " + trace::Joined(tried), steps_.gap_count());
}

void Repairs::TrySwap(std::size_t at) {
  if (at == 0) return;
  const MetEvent& first = *line_[at - 1];
  const MetEvent& second = *line_[at];
  const std::string events =
      "events " + NumberOf(first) + " and " + NumberOf(second);
  const std::uint64_t gaps_before = steps_.gap_count();
  Frontier between = Behind(steps_.WithHidden(BeforeHidden(at - 1), second), second);
  Frontier behind = Behind(steps_.WithHidden(std::move(between), first), first);
  if (!behind.empty()) {
    const std::size_t end = Walk(std::move(behind), at + 1).at;
    std::vector<eval::Value> about = ClaimedValuesOf(first.step);
    for (const eval::Value& value : ClaimedValuesOf(second.step)) about.push_back(value);
    Note({RepairKind::kSwap, true, events + " were swapped", second.index}, {end, steps_.gap_count() == gaps_before},
         about);
  }
  if (at == refused_) NoteInVain(RepairKind::kSwap, "swapping " + events, gaps_before);
}

void Repairs::TryWithout(std::size_t at) {
  const MetEvent& event = *line_[at];
  const std::uint64_t gaps_before = steps_.gap_count();
  const WalkEnd end = {Walk(BeforeHidden(at), at + 1).at, steps_.gap_count() == gaps_before};
  // Without the refused event itself nothing is refused there: that says something only of those behind it.
  if (at == refused_ && (end.at < line_.size() || at + 1 == line_.size())) return;
  const std::string name = event.step.action_name.empty() ? "" : ", " + event.step.action_name + ",";
  Note({RepairKind::kWithout, true, (at == refused_ ? "it" : NameOfEvent(at) + name) + " had not happened", event.index,
        event.step.action_name},
       end, ClaimedValuesOf(event.step));
  if (at + 1 == refused_) NoteInVain(RepairKind::kWithout, "leaving out " + NameOfEvent(at), gaps_before);
}

// One step of Next that nobody reported. Of each action the instance that explains the most is named.
void Repairs::TryHidden(std::size_t at, bool asks_solver) {
  for (Unreported& action : unreported_) {
    if (asks_solver && action.is_listed) continue;
    ObservedStep hidden{.action = eval::ClaimedAction{&action.paths}};
    hidden.action->parameters.resize(program_.spec->definition(action.paths.definition).parameters.size());
    const std::uint64_t gaps_before = steps_.gap_count();
    InstanceStates reached;
    for (const Candidate& candidate : at == refused_ ? frontier_ : line_[at]->frontier) {
      steps_.ForEachBefore(at == refused_ ? line_[at] : nullptr, candidate.state, hidden,
                           [&](const eval::Successor& successor) { return reached.Add(action.name, successor); }, asks_solver);
    }
    const bool is_complete = steps_.gap_count() == gaps_before;
    for (const InstanceStates::Instance& one : reached.all) {
      // The step itself has to help, and not the further gap for hidden steps that a line for it would open.
      if (!hidden_.empty() && WalkAfterHidden(one.states, at).at <= refused_) continue;
      const WalkEnd end = Walk(one.states, at);
      if (end.at <= refused_) continue;
      action.helps = true;
      Note({RepairKind::kHidden, true,
            ActionText(one.name, one.arguments) + " had happened before " + NameOfEvent(at) + ", unreported",
            line_[at]->index, one.name, one.arguments},
           {end.at, end.is_certain && is_complete});
    }
    action.is_listed = is_complete;
    action.is_in_vain = !reached.all.empty() && steps_.gap_count() == gaps_before;
  }
  std::set<std::string> tried;
  for (const Unreported& action : unreported_) {
    if (action.is_in_vain) tried.insert(action.name);
  }
  if (asks_solver && !tried.empty())
    NoteInVain(RepairKind::kHidden, "one unreported step before it (" + trace::Joined(tried) + ")", steps_.gap_count());
}

// Breadth first, so that the bounds that are named exceed the declared ones by as little as possible.
void Repairs::TryHiddenBounds() {
  const std::vector<HiddenAction>& declared = stepper_.budget().hidden.actions;
  if (declared.empty()) return;
  const std::uint64_t gaps_before = steps_.gap_count();
  StateSet reached;
  std::vector<std::vector<std::uint64_t>> counts;  // by state: of each declared action, since the event before
  const auto add = [&](const State& state, std::vector<std::uint64_t> taken) {
    if (reached.Insert(state).second) counts.push_back(std::move(taken));
  };
  for (const Candidate& candidate : frontier_) {
    std::vector<std::uint64_t> taken(declared.size());
    for (const HiddenStep* hidden = candidate.hidden.get();
         hidden != nullptr && hidden->before == line_[refused_]->index; hidden = hidden->earlier.get()) {
      for (std::size_t i = 0; i < declared.size(); ++i) taken[i] += declared[i].name == hidden->action ? 1 : 0;
    }
    add(candidate.state, std::move(taken));
  }
  const std::size_t explained = reached.size();
  for (std::size_t i = 0; i < reached.size() && !steps_.is_spent(); ++i) {
    const State state = reached.states()[i];
    if (i >= explained) {
      const WalkEnd end = WalkAfterHidden({Candidate{state, nullptr}}, refused_);
      if (end.at > refused_) return NoteBounds(counts[i], {end.at, false});  // later gaps had the old bounds
    }
    for (std::size_t action = 0; action < declared.size(); ++action) {
      const ObservedStep hidden{.action = hidden_.claims()[action]};
      std::vector<std::uint64_t> taken = counts[i];
      ++taken[action];
      steps_.ForEachBefore(nullptr, state, hidden, [&](const eval::Successor& successor) {
        add(successor.state, taken);
        return true;
      });
    }
  }
  if (steps_.gap_count() > gaps_before || steps_.is_spent() || !is_alone_) return;
  in_vain_.push_back({RepairKind::kHidden, false, "any larger bound of hidden steps", line_[refused_]->index});
}

void Repairs::NoteBounds(const std::vector<std::uint64_t>& taken, WalkEnd end) {
  const std::vector<HiddenAction>& declared = stepper_.budget().hidden.actions;
  std::string text;
  std::set<std::string> names;
  for (std::size_t i = 0; i < declared.size(); ++i) {
    if (taken[i] > 0) names.insert(declared[i].name);
    if (taken[i] <= declared[i].times_max) continue;
    text += (text.empty() ? "" : " and ") + declared[i].name + " up to " + std::to_string(taken[i]) + " times (now " +
            std::to_string(declared[i].times_max) + ")";
  }
  if (!text.empty()) text.insert(0, "there might be unreported, between two events, ");
  if (hidden_.has_rule())
    text += (text.empty() ? "" : ", and ") + ("HiddenStep allowed " + trace::Joined(names)) + " before it";
  if (text.empty()) return;
  Repair repair{RepairKind::kHidden, true, text, line_[refused_]->index, "bounds"};
  repair.changes_model = true;
  Note(std::move(repair), end, ClaimedValuesOf(line_[refused_]->step));
}

std::vector<InstanceStates::Instance> Repairs::InstancesFrom(const Frontier& from, const ObservedStep& step) {
  InstanceStates reached;
  for (const Candidate& candidate : from) {
    steps_.ForEach(candidate.state, step, [&](const eval::Successor& successor) {
      const resolve::DefinitionId action = successor.action().definition;
      return !action.is_valid() || action == program_.expr(program_.next).definition ||
             program_.Body(action) == program_.next || reached.Add(program_.spec->definition(action).name, successor);
    });
  }
  return std::move(reached.all);
}

// The claimed action, and another one behind it that nobody claimed: what is shown is so behind both.
void Repairs::TryThen() {
  const MetEvent& event = *line_[refused_];
  if (event.is_observation || !event.step.action || event.step.terms || event.step.updates.empty()) return;
  ObservedStep first = event.step;
  first.updates.clear();
  first.closed_slots.clear();
  const ObservedStep second{.updates = event.step.updates};
  const Frontier between = Behind(frontier_, {event.index, false, std::move(first), {}});
  for (auto& [action, arguments, behind] : InstancesFrom(between, second)) {
    const std::string name = ActionText(action, arguments);
    Note({RepairKind::kOtherAction, true, "it were " + event.step.action_name + ", then " + name, event.index,
          event.step.action_name + ", " + name},
         Walk(std::move(behind), refused_ + 1));
  }
}

void Repairs::TryOtherAction() {
  const MetEvent& event = *line_[refused_];
  if (event.is_observation || !event.step.action) return;
  ObservedStep open = event.step;
  open.action.reset();
  const std::uint64_t gaps_before = steps_.gap_count();
  for (const InstanceStates::Instance& one : InstancesFrom(frontier_, open)) {
    if (one.name == event.step.action_name) continue;
    Repair repair{RepairKind::kOtherAction, true, "it were " + ActionText(one.name, one.arguments), event.index,
                  one.name, one.arguments};
    // An instance does not show the variables that the action binds itself.
    if (!event.step.action->bound.empty() && one.arguments.empty()) repair.text += ", without the logged arguments";
    repair.is_of_other_entity = LacksEntity(one.arguments);
    Note(std::move(repair), Walk(one.states, refused_ + 1));
  }
  NoteInVain(RepairKind::kOtherAction, "reading it as another action", gaps_before);
}

}  // namespace

void FindRepairs(Stepper& stepper, HiddenSteps& hidden, const Frontier& frontier, const History& history,
                 CheckResult& report) {
  if (history.refused().event.index == 0 || frontier.empty()) return;
  const Budget& budget = stepper.budget();
  const std::uint64_t work_max = AllowanceAfter(
      stepper.evaluator().asked_count() + WorkOf(history.refused().event.index, stepper.solver_counts().queries), budget);
  const eval::WorkLimit limit(work_max);
  const eval::WorkLimit::Stop stop(TimeLimit::StopOf(budget.time_limit));
  Repairs search(stepper, hidden, frontier, history, EntityOfRefused(history.refused().event.step, report));
  report.repairs = search.Find();
  const auto warn = [&](const std::string& reason) {
    report.AddDoubt({trace::DoubtKind::kIncompleteReport, "not all repairs were tried: " + reason});
  };
  if (TimeLimit::IsReached(budget.time_limit)) {
    warn(budget.time_limit->Reason());
  } else if (eval::WorkLimit::is_reached() || search.has_cut_solver()) {
    warn("the limit max-explain (" + std::to_string(budget.explain_work_max) + ") stops their search after " +
         std::to_string(work_max) + " steps; raise it with --max-explain");
  }
  if (search.is_out_of_queries())
    warn("the solver is asked at most " + std::to_string(TrialSteps::kQueriesMax) + " times for them");
  if (search.is_cut_off())
    warn("the limit repairs (" + std::to_string(budget.repairs_max) + ") was reached; raise it with --repairs");
}

}  // namespace kelpie::refine
