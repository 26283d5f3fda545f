// From file names to a program: what check and explore do before they start.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/program/program.h"
#include "tla/resolve/load.h"
#include "trace/value/event.h"

namespace kelpie::load {

// A second model file that could count, where --config has chosen none (second_model.h).
struct OtherModel {
  std::string file;
  std::vector<std::string> added = {};     // its invariants and properties that the program has from it alone
  std::vector<std::string> left_out = {};  // those of F.cfg that F.trace.cfg does not list
};

// A loaded specification, or diagnostics that say why there is none.
struct LoadedSpec {
  std::string spec_file;
  std::string config_file;  // empty: no model file, the default behavior
  std::shared_ptr<const program::Program> program;
  std::string mapping_config = {};  // the model file beside a mapping, used or not; empty: none was looked for or found
  std::optional<OtherModel> other_model = {};
};

// What the header of a trace adds to the model file.
[[nodiscard]] resolve::ModelOptions ModelOptionsOf(const trace::Header& header);
// The same, for a module that extends the specification of `model` and must have the same constants.
[[nodiscard]] resolve::ModelOptions ModelOptionsOf(const trace::Header& header, const resolve::Model& model);

// `config`: empty for the default beside the module: F.trace.cfg (only when `for_trace`), then
// F.cfg, then none. `library`: folders of modules that are not beside it. Returns no program exactly when `diagnostics`
// has errors.
[[nodiscard]] LoadedSpec LoadProgram(const std::string& spec_file, const std::string& config, bool for_trace,
                                     const resolve::ModelOptions& options, tla::SourceMap& sources,
                                     tla::Diagnostics& diagnostics, const std::vector<std::string>& library = {});

// The model file beside a module, as LoadProgram finds it; empty: there is none. `sources` gets the searched paths.
[[nodiscard]] std::string DefaultConfig(const std::string& spec_file, bool for_trace, tla::SourceMap* sources = nullptr);

// The last part of LoadProgram.
[[nodiscard]] std::shared_ptr<const program::Program> MakeProgram(std::shared_ptr<const resolve::ResolvedSpec> spec,
                                                                  std::shared_ptr<const resolve::Model> model,
                                                                  bool for_trace, tla::Diagnostics& diagnostics);

// Adds an error if the specification has a PlusCal algorithm and no translation of it.
void ReportUntranslated(const LoadedSpec& loaded, const tla::SourceMap& sources, tla::Diagnostics& diagnostics);

// The .class file beside a module, whose operators TLC would use in place of the module's; empty: there is none.
[[nodiscard]] std::string JavaOverrideOf(const std::string& module_file);

// The bytes of a file as they are; nothing if it cannot be opened.
[[nodiscard]] std::optional<std::string> ReadBytes(const std::string& path);

// Modules are parsed by one thread at a time, which holds this mutex. This library locks it where it parses.
[[nodiscard]] std::recursive_mutex& LoadingMutex();

// Folders that specs of a trace are looked for in, most wanted first: its own, then those of the shipped ones.
[[nodiscard]] std::vector<std::string> SpecFolders(const std::string& trace_path);

// The file of a module: beside the trace, else among the shipped specs; empty when nowhere.
[[nodiscard]] std::string FindSpecFile(const std::string& module, const std::string& trace_path,
                                       tla::SourceMap* sources = nullptr);

// Folders of shipped specifications, in search order: $KELPIE_SPECS, those of the installation that an embedding
// program was built with, then share/kelpie/specs of the build tree or installation that holds the program.
[[nodiscard]] std::vector<std::string> ShippedSpecFolders();

}  // namespace kelpie::load
