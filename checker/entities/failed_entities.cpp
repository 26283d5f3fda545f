#include "checker/entities/failed_entities.h"

#include <algorithm>
#include <limits>

#include "checker/program/formula_parts.h"
#include "checker/report/entity_causes.h"

namespace kelpie::entities {

bool IsListed(const driver::EntityOptions& options, const std::string& title) {
  return std::ranges::any_of(options.accepted, [&](const driver::EntityOptions::Acceptance& acceptance) {
    return report::CoversTitle(acceptance.cause, title);
  });
}

bool SetsAllVariables(const program::Program& program, const std::string& action) {
  const program::ActionOperator* const claimed = program.FindClaimable(action);
  if (claimed == nullptr) return false;
  std::vector<bool> is_set(program.spec->variables.size());
  for (const resolve::ExprId id : program::ConjunctsOf(program, program.spec->definition(claimed->definition).body)) {
    const resolve::Expr& conjunct = program.expr(id);
    const auto slot = program::PrimedOnLeft(program, conjunct, {resolve::Builtin::kEqual, resolve::Builtin::kIn});
    if (slot && std::ranges::count(program::VariablesRead(program, conjunct.operands[1]), true) == 0)
      is_set[*slot] = true;
  }
  return std::ranges::count(is_set, false) == 0;
}

std::uint16_t FailedEntities::NumberOf(const std::string& title) {
  const auto number = static_cast<std::size_t>(std::ranges::find(rows_, title, &Row::title) - rows_.begin());
  if (number > std::numeric_limits<std::uint16_t>::max()) return 0;
  if (number == rows_.size()) rows_.push_back({title, IsListed(options_, title)});
  return static_cast<std::uint16_t>(number);
}

void FailedEntities::NoteUnchecked(std::uint16_t cause, const LinePosition& position, bool is_counted) {
  rows_[cause].unchecked += {{1, position}, is_counted ? 1U : 0U};
}

void FailedEntities::AddCounts(Tally& tally) const {
  for (const Row& row : rows_) {
    if (row.unchecked.lines.count > 0) tally.unchecked[row.title] += row.unchecked;
  }
}

}  // namespace kelpie::entities
