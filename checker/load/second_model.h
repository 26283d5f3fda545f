// The model file that a check does not start from, where two could count and the user has chosen none.
//
//   SecondModel second("Pool.cfg", "PoolMap.cfg");
//   model = second.AddChecks(*model, spec);
//   loaded.other_model = second.report();
//
// Of the model files beside a specification and beside its mapping, the invariants and properties of both count. So a
// copy cannot hide what its original has gained since.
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

class SecondModel {
 public:
  // Reads both files. `first`: the one that gives the behavior and the constants.
  SecondModel(const std::string& file, const std::string& first);

  // The names of its invariants and properties that the first file lacks.
  [[nodiscard]] std::vector<std::string> ExtraChecks() const;
  // Lists each definition that it replaces, and that a first file without a behavior of its own leaves as it is.
  void ListReplacements(const resolve::Model& model, const resolve::ResolvedSpec& spec);
  // `model`: the first file, bound to `spec`.
  [[nodiscard]] std::shared_ptr<const resolve::Model> AddChecks(const resolve::Model& model,
                                                                const resolve::ResolvedSpec& spec);
  // Notes where its behavior or constants differ, except for the constants that a header or --constant gives.
  void CompareSettings(const resolve::Model& model, const resolve::ModelOptions& options);

  [[nodiscard]] const OtherModel& report() const { return report_; }

 private:
  syntax::ModelFile own_;
  syntax::ModelFile first_;
  std::string first_name_;
  OtherModel report_;
};

}  // namespace kelpie::load
