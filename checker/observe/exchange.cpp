#include "checker/observe/exchange.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "trace/value/event_names.h"
#include "trace/value/reserved_names.h"

namespace kelpie::observe {

namespace {

const trace::Value* FindRequestField(const trace::Value& input, std::string_view name, trace::ValueKind kind) {
  const auto found = std::ranges::find(input.fields(), name, &trace::Value::Field::first);
  return found != input.fields().end() && found->second.kind() == kind ? &found->second : nullptr;
}

// The facts of a step that may not have happened say nothing.
void MakeStepOptional(trace::Claim& claim) {
  claim.reads.clear();
  claim.updates.clear();
  claim.frame_closed.clear();
  for (trace::Claim& step : claim.steps) MakeStepOptional(step);
  if (claim.steps.empty() && !trace::WithoutStutter(claim.action)) claim.action = trace::WithStutter(claim.action);
}

}  // namespace

trace::Claim RequestedClaim(const trace::Value& input) {
  trace::Claim claim;
  if (const auto* action = FindRequestField(input, "action", trace::ValueKind::kString)) claim.action = action->text();
  if (const auto* args = FindRequestField(input, "args", trace::ValueKind::kRecord)) claim.args.named = args->fields();
  if (const auto* args = FindRequestField(input, "args", trace::ValueKind::kSequence))
    claim.args.positional = args->elements();
  return claim;
}

std::optional<BadInput> FindExchangeError(const trace::Event& event) {
  using Kind = trace::EventKind;
  const auto error = [](std::string message, std::string found, std::string expected) {
    return BadInput{"bad-exchange", std::move(message), std::move(found), std::move(expected), ""};
  };
  const trace::Value* const action = FindRequestField(event.input, "action", trace::ValueKind::kString);
  if (action == nullptr && FindRequestField(event.input, "kind", trace::ValueKind::kString) == nullptr)
    return error("the `input` of the event is no request", "", "an object with an `action` or a `kind`");
  if (event.kind == Kind::kCall || event.kind == Kind::kReturn || event.kind == Kind::kLost ||
      event.kind == Kind::kMark)
    return error("an event of this kind has no input", std::string(NameOf(event.kind)), "step, observe, init or end");
  const trace::Outcome outcome = event.outcome.value_or(trace::Outcome::kOk);
  if (outcome == trace::Outcome::kRefused && (action == nullptr || event.kind != Kind::kStep))
    return error("only an action can be refused", "", "an event of kind step whose input has an `action`");
  if (outcome == trace::Outcome::kOk || outcome == trace::Outcome::kUnknown) return std::nullopt;
  for (const trace::Claim& claim : event.claims) {
    if (claim.steps.empty() && (claim.action.empty() || (action != nullptr && claim.action == action->text())))
      continue;
    return error("the outcome says that no step happened, but the event names another one than its input",
                 std::string(NameOf(outcome)), "no outcome beside an `action` or `steps` that happened instead");
  }
  return std::nullopt;
}

std::optional<trace::Event> AsPlainEvent(const trace::Event& event) {
  using Kind = trace::EventKind;
  const trace::Outcome outcome = event.outcome.value_or(trace::Outcome::kOk);
  // A step without claims is one that a mapping has ignored.
  const bool needs_claim = event.claims.empty() && (event.kind == Kind::kInit || event.kind == Kind::kObserve);
  if (outcome == trace::Outcome::kOk && !needs_claim) return std::nullopt;
  trace::Event plain{.kind = event.kind == Kind::kInit ? Kind::kInit : Kind::kObserve, .claims = event.claims};
  if (plain.claims.empty()) plain.claims.push_back(RequestedClaim(event.input));
  const bool may_have_happened = outcome == trace::Outcome::kUnknown && event.kind == Kind::kStep;
  if (may_have_happened) plain.kind = Kind::kStep;
  for (trace::Claim& claim : plain.claims) {
    if (may_have_happened) {
      MakeStepOptional(claim);
    } else {
      claim = {.spec = std::move(claim.spec), .reads = std::move(claim.reads), .updates = std::move(claim.updates)};
    }
  }
  return plain;
}

}  // namespace kelpie::observe
