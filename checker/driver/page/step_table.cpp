#include "checker/driver/page/step_table.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/explain/behavior.h"
#include "checker/refine/replay.h"
#include "checker/report/phrases.h"
#include "checker/value/environment_text.h"
#include "checker/value/value_order.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

using refine::WitnessKind;
using trace::file::JsonBuilder;

bool IsActionStep(const refine::WayStep& step) {
  return step.kind != WitnessKind::kInitial && step.kind != WitnessKind::kObserve && step.kind != WitnessKind::kPlace;
}

void ApplyWayStep(const refine::WayStep& step, eval::State& state) {
  for (const refine::StateEdit& edit : step.edits) {
    const bool fits = refine::ApplyEdit(edit, state);
    KELPIE_ASSERT(fits, "a step of a way applies to the state before it");
  }
}

void WriteValueText(const eval::Value& value, JsonBuilder& json) {
  json.Text(trace::PrintableLine(eval::ToString(value)));
}

void WriteValueTree(const eval::Value& value, JsonBuilder& json) {
  if ((!value.is_set() && !value.is_function()) || eval::HoldsEnvironment(value)) return WriteValueText(value, json);
  json.Array().Text(value.is_set() ? "set" : value.is_sequence() ? "seq" : "map");
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (value.is_set()) {
      WriteValueText(value.items()[i], json);
      continue;
    }
    if (!value.is_sequence()) WriteValueText(value.Key(i), json);
    WriteValueTree(value.item(i), json);
  }
  json.End();
}

void WriteStateEdit(const refine::StateEdit& edit, JsonBuilder& json) {
  using refine::EditKind;
  json.Array().Text(refine::NameOf(edit.kind)).Array().Text(std::to_string(edit.slot));
  for (const eval::Value& key : edit.path) WriteValueText(key, json);
  if (edit.kind == EditKind::kAdd || edit.kind == EditKind::kRemove) WriteValueText(edit.value, json);
  json.End();
  if (edit.kind == EditKind::kSet || edit.kind == EditKind::kSplice) WriteValueTree(edit.value, json);
  if (edit.kind == EditKind::kSplice) json.Number(edit.at).Number(edit.count);
  json.End();
}

std::string CellText(const eval::Value& value) {
  constexpr std::size_t kBytesMax = 200;
  if ((value.is_set() || value.is_function()) && value.size() > kBytesMax)
    return "(" + std::to_string(value.size()) + (value.is_set() ? " elements)" : " entries)");
  return report::Shorten(eval::ToString(value), kBytesMax);
}

}  // namespace

StepTable::StepTable(const report::CheckCase& c, const SpecSide& side, std::vector<StateFunction> columns)
    : c_(c), columns_(std::move(columns)), inversion_(*c.program) {
  for (const refine::WayStep* step = c.result.way.get(); step != nullptr; step = step->earlier.get())
    way_.push_back(step);
  std::ranges::reverse(way_);
  KELPIE_ASSERT(!way_.empty() && way_.front()->snapshot == way_.front(), "the oldest step of a way has its state");
  eval::EvalOptions options = eval::AlongBehaviors(side.search.eval);
  options.counts_truths = false;
  if (!program::HasEffects(*c.program)) evaluator_.emplace(c.program, side.constants, std::move(options));
}

std::uint64_t StepTable::FirstEvent() const { return way_.front()->index + 1; }

std::uint64_t StepTable::LastEvent() const { return std::ranges::max(way_, {}, &refine::WayStep::index)->index; }

std::unordered_set<std::uint64_t> StepTable::EventsWithActions() const {
  std::unordered_set<std::uint64_t> events;
  for (const refine::WayStep* const step : way_) {
    if (step->kind == WitnessKind::kStep) events.insert(step->index);
  }
  return events;
}

// Next is evaluated again only for what the claim leaves open.
eval::ActionInstance StepTable::FindAction(const refine::WayStep& step, const eval::State& before,
                                           const eval::State& after) {
  constexpr std::uint64_t kWorkMax = 100'000;
  eval::ActionInstance action;
  action.definition = step.action;
  if (step.claim && step.claim->needs_application()) {
    action.definition = step.claim->paths->definition;
    action.arguments = refine::ClaimedArguments(*c_.program, *step.claim);
    const std::size_t given_count = action.arguments.size() - step.claim->bound.size();
    if (given_count == c_.program->spec->definition(action.definition).parameters.size()) return action;
  }
  if (!evaluator_) return action;
  const eval::WorkLimit limit(kWorkMax);
  refine::ReplayStep(*evaluator_, inversion_, step.claim.get(), before, after, [&](const eval::Successor& successor) {
    action = successor.action();
    return false;
  });
  return action;
}

std::string StepTable::NameAction(const eval::ActionInstance& action) {
  std::string text = "Next";
  if (action.definition.is_valid()) {
    const resolve::Definition& definition = c_.program->spec->definition(action.definition);
    text = definition.name;
    actions_.try_emplace(text, definition.span);
  }
  const char* separator = "(";
  for (const auto& [name, value] : action.arguments)
    text.append(std::exchange(separator, ", ")).append(name).append(" = ").append(CellText(value));
  return action.arguments.empty() ? text : text + ")";
}

void StepTable::WriteEffect(const std::vector<std::uint32_t>* open_slots, const eval::State& before,
                            const eval::State& after, JsonBuilder& json) const {
  if (open_slots != nullptr) {
    json.Array();
    for (const std::uint32_t slot : *open_slots) json.Number(slot);
    json.End();
  } else {
    json.Null();
  }
  json.Array();
  for (const refine::StateEdit& edit : refine::DiffStates(before, after, 0)) WriteStateEdit(edit, json);
  json.End().Array();
  for (const StateFunction& column : columns_) {
    const auto value = column(after);
    json.Text(value ? CellText(*value) : "!" + report::Shorten(value.error().substr(0, value.error().find('\n')), 300));
  }
  json.End().End();
}

// A step that breaks a property is a step of the specification, so its state can be shown.
void StepTable::WriteRejectedStep(const eval::State& last, JsonBuilder& json) const {
  if (c_.result.explanations.empty() || c_.result.explanations.front().before.empty()) return;
  const refine::Explanation& explanation = c_.result.explanations.front();
  const bool is_explained = eval::SameState(explanation.before, last);
  json.Key("explainsOtherState").Boolean(!is_explained);
  if (!is_explained || !explanation.after || explanation.name.empty()) return;
  json.Key("brokenStep").Array().Text("step").Number(0).Text("");
  WriteEffect(way_.back()->open_slots.get(), last, *explanation.after, json);
}

bool StepTable::Write(std::uint64_t first, std::size_t size_bytes_max, JsonBuilder& json) {
  eval::State state = way_.front()->state;
  std::size_t at = 1;
  for (; at < way_.size() && way_[at]->index < first; ++at) ApplyWayStep(*way_[at], state);
  json.Key("state").Array();
  for (const eval::Value& value : state) WriteValueTree(value, json);
  json.End().Key("steps").Array().Array().Text("initial").Number(0).Text("");
  WriteEffect(way_[at - 1]->open_slots.get(), state, state, json);
  for (std::uint64_t event = 0; at < way_.size() && json.text().size() <= size_bytes_max; ++at) {
    const refine::WayStep& step = *way_[at];
    const eval::State before = state;
    ApplyWayStep(step, state);
    json.Array().Text(refine::NameOf(step.kind));
    json.Raw(std::to_string(static_cast<std::int64_t>(step.index - std::exchange(event, step.index))));
    json.Text(IsActionStep(step) ? NameAction(FindAction(step, before, state)) : "");
    WriteEffect(step.open_slots.get(), before, state, json);
  }
  WriteRejectedStep(state, json.End());
  return json.text().size() <= size_bytes_max;
}

}  // namespace kelpie::driver
