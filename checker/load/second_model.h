// What a model file inherits from the others that lie beside a specification and its mappings.
//
//   InheritedChecks inherited({"PoolMap.cfg", "Pool.trace.cfg", "Pool.cfg"});
//   model = inherited.AddTo(*model, spec, sources, diagnostics);
//   loaded.other_model = inherited.report();
//
// The invariants and properties of all count. So a copy cannot hide what its original has gained since.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "checker/load/spec_loading.h"
#include "tla/syntax/model_file.h"

namespace kelpie::load {

// The specification's model file, if `config` is the one beside the mapping and so inherits from it. Otherwise empty.
[[nodiscard]] std::string ParentConfig(const std::string& config, const std::string& mapping_file,
                                       const std::string& spec_file, tla::SourceMap* sources = nullptr);

// Whether a mapping's model file takes this assignment from the specification's, unless it has its own.
[[nodiscard]] bool IsInheritable(const syntax::ModelAssignment& assignment, const resolve::ResolvedSpec& spec);

// `model` itself if it has a behavior. Otherwise a copy with the SPECIFICATION, or the INIT and NEXT, that the model
// file `file` names, as far as `spec` defines them.
[[nodiscard]] std::shared_ptr<const resolve::Model> WithBehaviorOf(const std::string& file,
                                                                   std::shared_ptr<const resolve::Model> model,
                                                                   const resolve::ResolvedSpec& spec);

// What the specification's model file `file` assigns to the constants of `spec` that nothing else sets, neither the
// mapping's model file `own` nor `options`. Each is in the form of ModelOptions::given.
[[nodiscard]] std::vector<std::string> InheritedConstants(const std::string& file, const std::string& own,
                                                          const resolve::ResolvedSpec& spec,
                                                          const resolve::ModelOptions& options);

class InheritedChecks {
 public:
  // Reads the files. The first gives the behavior and the constants. Requires: there are at least two.
  explicit InheritedChecks(std::vector<std::string> files);

  // The invariants and properties that the first file lacks.
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  // Whether AddTo has anything to add or to refuse.
  [[nodiscard]] bool is_needed() const { return !names_.empty() || has_invalid_file_; }
  // Lists each definition that the file `parent` replaces, and that a first file without a behavior leaves as it is.
  void ListReplacements(const std::string& parent, const resolve::Model& model, const resolve::ResolvedSpec& spec);
  // `model`: the first file, bound to `spec`. Null, with an error in `diagnostics`, if another file cannot be used.
  [[nodiscard]] std::shared_ptr<const resolve::Model> AddTo(const resolve::Model& model,
                                                            const resolve::ResolvedSpec& spec, tla::SourceMap& sources,
                                                            tla::Diagnostics& diagnostics);

  [[nodiscard]] const OtherModel& report() const { return report_; }

 private:
  std::vector<std::string> files_;
  syntax::ModelFile first_;
  std::vector<std::string> names_;
  bool has_invalid_file_ = false;
  OtherModel report_;
};

}  // namespace kelpie::load
