// Mapping modules (`--map M.tla`): found, read and bound to the spec that they extend.
//
//   MappingFiles mappings(options.maps, options.specs, trace, sources, diagnostics);
//   auto mapping = mappings.Bind(loaded, header, eval_options, sources, diagnostics);   // null: none is for this spec
//
// The spec of a mapping is the module of the user that it extends; of several, the one that --spec names.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "checker/load/spec_loading.h"
#include "checker/observe/mapping.h"

namespace kelpie::load {

class MappingFiles {
 public:
  MappingFiles(const std::vector<std::string>& files, const std::vector<std::string>& spec_files,
               const std::string& trace_path, tla::SourceMap& sources, tla::Diagnostics& diagnostics);

  // Files of the specs that the mappings are about, in the order of the mappings.
  [[nodiscard]] std::vector<std::string> SpecFiles() const;
  // Null: no mapping extends that specification.
  [[nodiscard]] const resolve::ResolvedSpec* Find(const std::string& spec_name) const;
  [[nodiscard]] std::vector<const resolve::ResolvedSpec*> All() const {
    std::vector<const resolve::ResolvedSpec*> all;
    for (const Module& one : modules_) all.push_back(one.module.get());
    return all;
  }
  // Whether a mapping has a definition of that name that its specification does not have.
  [[nodiscard]] bool Defines(const std::string& name) const;
  // As load::LoadProgram for a trace. A spec that has a mapping carries that module's variables, and its model file may
  // be the one beside the mapping, and may name the mapping's definitions.
  [[nodiscard]] LoadedSpec LoadProgram(const std::string& spec_file, const std::string& config,
                                       const resolve::ModelOptions& options, tla::SourceMap& sources,
                                       tla::Diagnostics& diagnostics, const std::vector<std::string>& library) const;
  // The mapping for this spec. Null with an error in `diagnostics` where it cannot be used.
  [[nodiscard]] std::unique_ptr<observe::Mapping> Bind(const LoadedSpec& loaded, const trace::Header& header,
                                                       const eval::EvalOptions& options, tla::SourceMap& sources,
                                                       tla::Diagnostics& diagnostics) const;

 private:
  struct Module {
    std::shared_ptr<const resolve::ResolvedSpec> module;
    std::string spec_name;
    std::string spec_file;
  };
  std::vector<Module> modules_;
};

}  // namespace kelpie::load
