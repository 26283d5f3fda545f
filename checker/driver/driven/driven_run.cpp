#include "checker/driver/driven/driven_run.h"

#include <algorithm>
#include <utility>

#include "checker/driver/driven/possible_states.h"
#include "checker/driver/input/event_stream.h"
#include "checker/observe/exchange.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/lookup.h"

namespace kelpie::driver {

const trace::Value& FieldOrUnknown(const trace::Value& record, std::string_view name) {
  return trace::MemberOf(record, name);
}

trace::Event IdleEvent(const std::vector<std::string>& inputs) {
  using trace::Value;
  std::vector<Value> names;
  names.reserve(inputs.size());
  for (const std::string& name : inputs) names.push_back(Value::String(name));
  Value input = Value::Record({{"kind", Value::String("idle")}, {"inputs", Value::Sequence(std::move(names))}});
  return {.kind = trace::EventKind::kObserve, .input = std::move(input)};
}

bool IsIdleEvent(const trace::Event& event) {
  return event.kind == trace::EventKind::kObserve && FieldOrUnknown(event.input, "kind").text() == "idle";
}

trace::Event OverdueEvent() {
  return {.kind = trace::EventKind::kObserve,
          .input = trace::Value::Record({{"kind", trace::Value::String("overdue")}})};
}

bool IsOverdueEvent(const trace::Event& event) {
  return event.kind == trace::EventKind::kObserve && FieldOrUnknown(event.input, "kind").text() == "overdue";
}

void MarkAsRefused(trace::Event& call) {
  std::vector<trace::Value::Field> fields = call.input.fields();
  fields.emplace_back("refused", trace::Value::Bool(true));
  call.input = trace::Value::Record(std::move(fields));
}

bool IsMarkedAsRefused(const trace::Event& call) {
  return FieldOrUnknown(call.input, "refused") == trace::Value::Bool(true);
}

void WeakenForOrders(trace::Event& event) {
  if (observe::HasSystemDied(event)) event = {.id = event.id, .kind = trace::EventKind::kMark};
  if (!event.has_input() || !event.outcome || observe::FindExchangeError(event)) return;
  if (std::optional<trace::Event> plain = observe::AsPlainEvent(event)) {
    event.kind = plain->kind;
    event.claims = std::move(plain->claims);
    event.outcome.reset();
  }
}

void CheckExtendedRun(const EventStream& first_pass, SpecSide& side) {
  refine::CheckResult& result = side.c.result;
  if (result.verdict != refine::Verdict::kConforms) return;
  if (!first_pass.can_rewind() || !first_pass.merged().is_total() || side.search.budget.start) {
    return result.AddDoubt({trace::DoubtKind::kUncheckedAnswer,
                            "idle events, and refusals and deaths among calls, are checked only in a file that has "
                            "one order and begins in an initial state"});
  }
  std::vector<trace::Event> events;
  std::vector<refine::EventReference> places;
  EventStream stream = first_pass.Rewind();
  while (const trace::Event* const event = stream.Next()) {
    events.push_back(*event);
    places.push_back(stream.where());
    if (places.back().index == side.c.at) break;
  }
  if (std::ranges::any_of(events, IsIdleEvent)) std::erase(result.config_ignored, "fairness");
  PossibleStates states(side, first_pass.merged().header());
  states.Follow(events);
  states.Conclude(events, result);
  if (result.verdict == refine::Verdict::kConforms || !result.failed_at) return;
  const std::size_t index = result.failed_at->index - 1;
  const trace::Event& failed = events[index];
  const bool is_return = failed.kind == trace::EventKind::kReturn;
  side.checker->DescribeClaim(
      is_return ? *std::ranges::find(events, failed.operation, &trace::Event::operation) : failed,
      result.failed_at.emplace(places[index]));
  side.add_repairs = [](refine::CheckResult&) {};
}

}  // namespace kelpie::driver
