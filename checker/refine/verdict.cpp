#include "checker/refine/verdict.h"

#include <algorithm>
#include <span>

#include "checker/refine/explain/abridged_text.h"
#include "trace/value/printable.h"

namespace kelpie::refine {

const char* NameOf(Verdict verdict) {
  switch (verdict) {
    case Verdict::kConforms: return "conforms";
    case Verdict::kViolates: return "violates";
    case Verdict::kInconclusive: return "inconclusive";
    case Verdict::kEvaluation: return "evaluation";
    case Verdict::kBadInput: return "bad_input";
  }
  return "?";
}

std::string ScalarText(const trace::Value& value) {
  using Kind = trace::ValueKind;
  switch (value.kind()) {
    case Kind::kBool: return value.as_bool() ? "TRUE" : "FALSE";
    case Kind::kInt: return std::to_string(value.as_int());
    case Kind::kString: return trace::QuotedString(value.text());
    case Kind::kBigInt:
    case Kind::kModelValue: return value.text();
    default: return "";
  }
}

namespace {

std::string OutlineText(const trace::Value& value) {
  if (value.kind() == trace::ValueKind::kUnknown) return "?";
  const std::string text = ScalarText(value);
  return text.empty() ? "..." : text;
}

std::span<const resolve::Parameter> ParametersOfClaim(const program::Program& program, const std::string& name) {
  const program::ActionOperator* const action = program.FindClaimable(name);
  const auto definition = action != nullptr ? std::optional(action->definition) : program.spec->FindDefinition(name);
  if (!definition) return {};
  return program.spec->definition(*definition).parameters;
}

template <std::string (*ArgumentText)(const trace::Value&)>
void NameClaim(const program::Program& program, const std::string& claimed_spec, const trace::Event& event,
               EventReference& where) {
  where.kind = event.kind;
  if (where.part > 0) return;  // the search has named the step
  for (const trace::Claim& claim : event.claims) {
    if (!claim.spec.empty() && claim.spec != claimed_spec) continue;
    where.action = claim.action;
    where.arguments.clear();
    for (const auto& [name, value] : claim.args.named) where.arguments.emplace_back(name, ArgumentText(value));
    if (where.arguments.size() < 2 && claim.args.positional.empty()) continue;
    const std::span<const resolve::Parameter> parameters = ParametersOfClaim(program, claim.action);
    const auto position = [&](const auto& argument) {
      return std::ranges::find(parameters, argument.first, &resolve::Parameter::name) - parameters.begin();
    };
    if (!std::ranges::is_sorted(where.arguments, {}, position)) std::ranges::stable_sort(where.arguments, {}, position);
    for (std::size_t i = 0; i < claim.args.positional.size(); ++i) {
      where.arguments.emplace_back(i < parameters.size() ? parameters[i].name : "argument " + std::to_string(i + 1),
                                   ArgumentText(claim.args.positional[i]));
    }
  }
}

}  // namespace

void DescribeClaim(const program::Program& program, const std::string& claimed_spec, const trace::Event& event,
                   EventReference& where) {
  NameClaim<LoggedText>(program, claimed_spec, event, where);
}

void OutlineClaim(const program::Program& program, const std::string& claimed_spec, const trace::Event& event,
                  EventReference& where) {
  NameClaim<OutlineText>(program, claimed_spec, event, where);
}

const char* NameOf(LimitKind kind) {
  switch (kind) {
    case LimitKind::kDoubt: return "doubt";
    case LimitKind::kStrict: return "vacuity";
    case LimitKind::kStrictDoubts: return "unread";
    case LimitKind::kCoverage: return "coverage";
    case LimitKind::kInterrupted: return "interrupted";
    case LimitKind::kMaxCuts: return "max-cuts";
    case LimitKind::kMaxFrontier: return "max-frontier";
    case LimitKind::kUnsupported: return "unsupported";
    case LimitKind::kSolver: return "solver";
    case LimitKind::kEnd: return "end";
    case LimitKind::kHidden: return "hidden";
    case LimitKind::kReadings: return "readings";
  }
  return "";
}

void CheckResult::AddDoubt(trace::Doubt doubt) {
  if (!trace::AddOnce(std::move(doubt), doubts)) return;
  const trace::Doubt& added = doubts.back();
  if (!added.is_note && !added.is_accepted) vacuity.unread_fields.push_back(added.SubjectText());
}

void CheckResult::SetDoubts(trace::Doubts all) {
  doubts.clear();
  vacuity.unread_fields.clear();
  for (trace::Doubt& doubt : all) AddDoubt(std::move(doubt));
}

observe::BadInput LateInitError() {
  return {"late-init", "an init event comes after the first step or observation", "", "", ""};
}

}  // namespace kelpie::refine
