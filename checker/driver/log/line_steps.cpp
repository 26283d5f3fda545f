#include "checker/driver/log/line_steps.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace kelpie::driver {

namespace {

const observe::StateTerms::Branches* BranchesOfSaid(const observe::SaidEvent& said) {
  const auto& steps = said.terms.steps;
  return steps.size() == 1 && steps[0] ? steps[0]->branches() : nullptr;
}

void AddStepsOf(const trace::Claim& claim, const trace::Claim& line, const trace::Event& bare,
                std::vector<trace::Event>& out) {
  for (const trace::Claim& step : claim.steps) {
    if (!step.steps.empty()) {
      AddStepsOf(step, line, bare, out);
      continue;
    }
    trace::Claim& own = out.emplace_back(bare).claims.emplace_back(step);
    own.spec = line.spec;
    for (const trace::Value::Field& field : line.args.named) {
      const bool is_free = std::ranges::count(own.args.named, field.first, &trace::Value::Field::first) == 0;
      if (is_free && own.args.positional.empty()) own.args.named.push_back(field);
    }
  }
}

std::optional<observe::SaidEvent> JoinBranches(std::vector<observe::SaidEvent> parts) {
  constexpr std::size_t kBranchesMax = 10'000;
  observe::StateTerms::Branches all = {{}};
  for (const observe::SaidEvent& part : parts) {
    const observe::StateTerms::Branches& own = *BranchesOfSaid(part);
    if (all.size() * own.size() > kBranchesMax) return std::nullopt;
    observe::StateTerms::Branches longer;
    for (const auto& before : all) {
      for (const auto& branch : own) {
        auto& steps = longer.emplace_back(before);
        for (const observe::ObservedStep& step : branch)
          steps.emplace_back(step).terms = step.terms->Joined(before.size());
      }
    }
    all = std::move(longer);
  }
  parts[0].terms.steps = {std::make_shared<const observe::StateTerms>(std::move(all))};
  return std::move(parts[0]);
}

}  // namespace

std::vector<trace::Event> StepsOf(const trace::Event& event) {
  const trace::Claim& line = observe::ClaimOfLine(event, "");
  trace::Event bare = event;
  bare.claims.clear();
  std::vector<trace::Event> steps;
  AddStepsOf(line, line, bare, steps);
  return steps;
}

bool IsPlainStep(const observe::SaidEvent& said) {
  return said.event.kind == trace::EventKind::kStep && BranchesOfSaid(said) == nullptr;
}

std::optional<observe::SaidEvent> JoinSteps(std::vector<observe::SaidEvent> parts) {
  if (parts.size() == 1) return std::move(parts[0]);
  observe::EventTerms& terms = parts[0].terms;
  terms.variants = nullptr;  // each alters one step alone
  for (const observe::SaidEvent& part : parts) {
    if (!terms.guess) terms.guess = part.terms.guess;
  }
  if (BranchesOfSaid(parts[0]) != nullptr) return JoinBranches(std::move(parts));
  trace::Claim whole{.spec = parts[0].event.claims[0].spec};
  std::vector<std::shared_ptr<const observe::StateTerms>> step_terms;
  for (observe::SaidEvent& part : parts) {
    trace::Claim& claim = part.event.claims[0];
    claim.spec.clear();
    if (claim.steps.empty()) whole.steps.push_back(claim);
    whole.steps.insert(whole.steps.end(), claim.steps.begin(), claim.steps.end());
    step_terms.insert(step_terms.end(), part.terms.steps.begin(), part.terms.steps.end());
    step_terms.resize(whole.steps.size());
  }
  if (std::ranges::all_of(step_terms, [](const auto& one) { return one == nullptr; })) step_terms.clear();
  terms.steps = std::move(step_terms);
  parts[0].event.claims[0] = std::move(whole);
  return std::move(parts[0]);
}

}  // namespace kelpie::driver
