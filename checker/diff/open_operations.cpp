#include "checker/diff/open_operations.h"

#include <algorithm>
#include <utility>

namespace kelpie::diff {

namespace {

void AddResult(const trace::Claim& result, trace::Claim& claim) {
  if (claim.action.empty()) claim.action = result.action;
  if (claim.args.positional.empty()) claim.args.positional = result.args.positional;
  for (const trace::Value::Field& argument : result.args.named) {
    const auto known = std::ranges::find(claim.args.named, argument.first, &trace::Value::Field::first);
    if (known == claim.args.named.end()) {
      claim.args.named.push_back(argument);
    } else if (!argument.second.is_unknown()) {
      known->second = argument.second;
    }
  }
  claim.reads.insert(claim.reads.end(), result.reads.begin(), result.reads.end());
  claim.updates.insert(claim.updates.end(), result.updates.begin(), result.updates.end());
}

}  // namespace

bool OpenOperations::Call(trace::Event event, const refine::EventReference& where, Causality::Past past) {
  if (open_.contains(event.operation)) return false;
  if (is_mapped_) fields_.Note(event, where.file, where.line);
  const std::string name = event.operation;
  by_index_[where.index] = name;
  open_[name] = {std::move(event), where, std::move(past)};
  return true;
}

std::optional<OpenOperations::Operation> OpenOperations::Return(trace::Event event,
                                                                const refine::EventReference& where) {
  if (!open_.contains(event.operation)) return std::nullopt;
  if (is_mapped_) fields_.Note(event, where.file, where.line);
  Operation operation = Take(event.operation, &event);
  operation.where = where;
  operation.outcome = event.outcome.value_or(trace::Outcome::kOk);
  return operation;
}

std::optional<OpenOperations::Operation> OpenOperations::TakeOldest() {
  if (by_index_.empty()) return std::nullopt;
  return Take(std::string(by_index_.begin()->second), nullptr);
}

OpenOperations::Operation OpenOperations::Take(const std::string& name, const trace::Event* result) {
  Operation operation = std::move(open_.extract(name).mapped());
  by_index_.erase(operation.where.index);
  trace::Event& step = operation.event;
  step.kind = trace::EventKind::kStep;
  // Claims with `steps` were taken at their own end of the operation.
  std::erase_if(step.claims, [](const trace::Claim& claim) { return !claim.steps.empty(); });
  for (std::size_t i = 0; result != nullptr && i < result->claims.size(); ++i) {
    const trace::Claim& more = result->claims[i];
    if (!more.steps.empty()) continue;
    const auto known = std::ranges::find(step.claims, more.spec, &trace::Claim::spec);
    if (known == step.claims.end()) {
      step.claims.push_back(more);
    } else {
      AddResult(more, *known);
    }
  }
  if (is_mapped_) step = fields_.Complete(std::move(step));
  return operation;
}

}  // namespace kelpie::diff
