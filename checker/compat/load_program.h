// The released form of LoadProgram.
#pragma once

#include <concepts>
#include <set>
#include <string>
#include <vector>

#include "checker/load/spec_loading.h"

namespace kelpie::load {

// A template, so that braces still mean resolve::ModelOptions.
template <std::same_as<std::set<std::string>> Names>
[[nodiscard]] LoadedSpec LoadProgram(const std::string& spec_file, const std::string& config, bool for_trace,
                                     const Names& constants_supplied, tla::SourceMap& sources,
                                     tla::Diagnostics& diagnostics, const std::vector<std::string>& library = {}) {
  return LoadProgram(spec_file, config, for_trace, resolve::ModelOptions{constants_supplied}, sources, diagnostics,
                     library);
}

}  // namespace kelpie::load
