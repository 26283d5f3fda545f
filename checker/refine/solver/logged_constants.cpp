#include "checker/refine/solver/logged_constants.h"

#include <memory>
#include <utility>

namespace kelpie::refine {

void AddLoggedConstants(eval::Evaluator& evaluator, eval::ConstantValues& constants) {
  const program::Program& program = evaluator.program();
  if (!program.log) return;
  auto without_log = std::make_shared<program::Program>(program);
  without_log->log = nullptr;
  eval::Evaluator other(without_log, constants, evaluator.options());
  for (const auto& [id, replacement] : program.model->constants) {
    // Any other definition stays a formula, which the solver may handle better than a list.
    if (!replacement.definition || program.spec->constants[id.index].arity > 0 || other.ConstantValue(id).ok())
      continue;
    eval::Result<eval::Value> value = evaluator.ConstantValue(id);
    if (value.ok() && !value.value().is_lazy()) constants.emplace(id.index, std::move(value.value()));
  }
}

}  // namespace kelpie::refine
