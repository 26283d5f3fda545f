#include "checker/driver/constants/instance_assumptions.h"

#include <optional>

#include "tla/resolve/instance_assumptions.h"

namespace kelpie::driver {

namespace {

// A mapping may number the constants of its specification differently.
eval::ConstantValues ConstantsFor(const program::Program& program, const SpecSide& side) {
  eval::ConstantValues constants;
  for (const auto& [id, value] : side.constants) {
    if (const auto own = program.spec->FindConstant(side.loaded.program->spec->constants[id].name))
      constants.emplace(own->index, value);
  }
  return constants;
}

}  // namespace

InstanceAssumptions CheckInstanceAssumptions(const SpecSide& side, const tla::SourceMap& sources) {
  const std::shared_ptr<const program::Program>& program = side.mapping ? side.mapping->module() : side.loaded.program;
  eval::EvalOptions options = side.search.eval;
  options.print = nullptr;
  InstanceAssumptions found;
  std::optional<eval::Evaluator> evaluator;
  for (const resolve::Definition& definition : program->spec->definitions) {
    const bool is_closed = definition.name == resolve::kInstanceAssumption;
    if (!is_closed && definition.name != resolve::kOpenInstanceAssumption) continue;
    const tla::Place place = sources.PlaceOf(definition.span);
    const std::string name = place.file + ":" + std::to_string(place.line);
    if (is_closed && definition.level == resolve::Level::kConstant) {
      if (!evaluator) evaluator.emplace(program, ConstantsFor(*program, side), options);
      const eval::Result<bool> holds = evaluator->Holds(definition.body);
      if (holds.ok() && !holds.value()) return {name, {}};
      if (holds.ok()) continue;
    }
    found.unchecked.insert(name);
  }
  return found;
}

}  // namespace kelpie::driver
