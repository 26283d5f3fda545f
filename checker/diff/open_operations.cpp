#include "checker/diff/open_operations.h"

#include <algorithm>
#include <utility>

#include "checker/observe/operation_join.h"

namespace kelpie::diff {

bool OpenOperations::Call(trace::Event event, const refine::EventReference& where, Causality::Past past,
                          std::optional<std::int64_t> time_ns) {
  if (open_.contains(event.operation)) return false;
  if (is_mapped_) fields_.Note(event, where.file, where.line);
  const std::string name = event.operation;
  by_index_[where.index] = name;
  open_[name] = {std::move(event), where, std::move(past), time_ns};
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
    } else if (auto bad = observe::AddResult(more, name, *known)) {
      if (result->outcome.value_or(trace::Outcome::kOk) == trace::Outcome::kOk)
        operation.contradiction = std::move(bad);
    }
  }
  if (is_mapped_) step = fields_.Complete(std::move(step));
  return operation;
}

}  // namespace kelpie::diff
