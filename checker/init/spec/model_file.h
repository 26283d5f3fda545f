// Loads the specification with its model file, repairs that file where it can, and writes new values into it.
#pragma once

#include <memory>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/init/first_mapping.h"
#include "checker/init/proposal/constants.h"

namespace kelpie::init {

struct LoadedModel {
  std::shared_ptr<const program::Program> program;  // its constants need not have values
  std::string text;                                 // of the model file, after the repairs
  // The same without the properties that no finite log violates. No limit bounds the work of following them.
  std::string trial_text;
  std::vector<std::string> repairs;  // a sentence for each
  std::shared_ptr<tla::SourceMap> sources = std::make_shared<tla::SourceMap>();
};

// It removes names that the specification does not define, chooses the behavior if none is given, and replaces an
// unbounded CHOOSE by a model value. `folder` takes a temporary file. The error is the rendered message.
[[nodiscard]] tl::expected<LoadedModel, std::string> LoadAndRepairModel(const InitOptions& options,
                                                                        const std::string& folder);

// The text of the model file without its behavior and the values of its constants. `check` then takes them from the
// specification's model file, so a later change there counts.
[[nodiscard]] std::string WithoutInherited(const LoadedModel& model);

// The text of a model file with the proposed values.
[[nodiscard]] std::string WithConstants(const std::string& model_text, const std::vector<ConstantProposal>& proposals);

}  // namespace kelpie::init
