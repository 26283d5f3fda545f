// The specifications and mappings that the traces of one process share.
//
//   auto spec = LoadSharedSpec("Stock.tla", {}, sources, diagnostics);
#pragma once

#include <memory>
#include <string>

#include "tla/resolve/load.h"

namespace kelpie::load {

// As resolve::LoadSpec, through the process's resolve::SpecCache. Threads: any.
[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> LoadSharedSpec(const std::string& path,
                                                                          const resolve::LoadOptions& options,
                                                                          tla::SourceMap& sources,
                                                                          tla::Diagnostics& diagnostics);

}  // namespace kelpie::load
