// The values of --constant, which replace those of the model file.
//
//   for (const GivenConstant& one : ReadGivenConstants({"N=3", "Ids=1..4"}, sources, diagnostics)) ...
#pragma once

#include <string>
#include <vector>

#include "tla/syntax/model_file.h"

namespace kelpie::resolve {

struct GivenConstant {
  std::string text;
  syntax::ModelAssignment assignment;
};

// Each text is one assignment of a model file, whose value may also be an interval of up to 100,000 integers. Of two
// for one name, the later counts. Each becomes a file of `sources`, so that errors can show it.
[[nodiscard]] std::vector<GivenConstant> ReadGivenConstants(const std::vector<std::string>& texts,
                                                            tla::SourceMap& sources, tla::Diagnostics& diagnostics);

}  // namespace kelpie::resolve
