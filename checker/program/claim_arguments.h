// What the name of an argument in a claim stands for: a parameter of the action, or a variable bound around or in it.
//
//   if (const auto index = FindArgument(program, paths, "n"); index && *index != kBoundArgument) ...
//
// The parameters of an INSTANCE come before those of the operator and may have the same names. A name means the last
// parameter that has it, and a bound variable only if no parameter has it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "checker/program/program.h"

namespace kelpie::program {

inline constexpr std::size_t kBoundArgument = SIZE_MAX;

// The index of the parameter, kBoundArgument, or nothing for an unknown name. Parameters from `end` on are ignored.
[[nodiscard]] inline std::optional<std::size_t> FindArgument(const Program& program, const ClaimPaths& paths,
                                                             std::string_view name, std::size_t end = SIZE_MAX) {
  const auto& parameters = program.spec->definition(paths.definition).parameters;
  for (std::size_t i = std::min(end, parameters.size()); i-- > 0;) {
    if (parameters[i].name == name) return i;
  }
  const auto has_name = [&](const auto& bound) { return bound.second == name; };
  if (std::any_of(paths.bound_names.begin(), paths.bound_names.end(), has_name)) return kBoundArgument;
  return std::nullopt;
}

}  // namespace kelpie::program
