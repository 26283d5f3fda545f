// The program of a configuration file; of S_Case.cfg the specification may be S.tla.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>

#include "checker/program/program.h"
#include "tla/resolve/load.h"

namespace kelpie::explore {

inline std::filesystem::path SpecFileOf(const std::filesystem::path& config) {
  std::string stem = config.stem().string();
  std::filesystem::path file = config.parent_path() / (stem + ".tla");
  while (!std::filesystem::exists(file) && stem.rfind('_') != std::string::npos) {
    stem = stem.substr(0, stem.rfind('_'));
    file = config.parent_path() / (stem + ".tla");
  }
  return file;
}

inline std::shared_ptr<const program::Program> LoadProgram(const std::filesystem::path& config) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const auto spec = resolve::LoadSpec(SpecFileOf(config).string(), {}, sources, diagnostics);
  const auto model = spec ? resolve::LoadModel(config.string(), *spec, {}, sources, diagnostics) : nullptr;
  return model ? program::BuildProgram(spec, model, diagnostics) : nullptr;
}

// The same specification under another configuration file, without parsing it again.
inline std::shared_ptr<const program::Program> WithConfig(const program::Program& program, const std::string& config) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const auto model = resolve::LoadModel(config, *program.spec, {}, sources, diagnostics);
  return model ? program::BuildProgram(program.spec, model, diagnostics) : nullptr;
}

// As LoadProgram, for files that never change: a process parses each specification once.
inline std::shared_ptr<const program::Program> LoadRepositoryProgram(const std::filesystem::path& config) {
  static std::map<std::filesystem::path, std::shared_ptr<const program::Program>> by_spec;
  std::shared_ptr<const program::Program>& first = by_spec[SpecFileOf(config)];
  if (first != nullptr) return WithConfig(*first, config.string());
  return first = LoadProgram(config);
}

}  // namespace kelpie::explore
