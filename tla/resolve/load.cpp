#include "tla/resolve/load.h"

#include "tla/resolve/spec_cache.h"

namespace kelpie::resolve {

std::shared_ptr<const ResolvedSpec> LoadSpec(const std::string& path, const LoadOptions& options,
                                             tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  return SpecCache().Load(path, options, sources, diagnostics);
}

}  // namespace kelpie::resolve
