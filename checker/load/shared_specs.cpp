#include "checker/load/shared_specs.h"

#include <mutex>

#include "checker/load/spec_loading.h"
#include "tla/resolve/spec_cache.h"

namespace kelpie::load {

std::shared_ptr<const resolve::ResolvedSpec> LoadSharedSpec(const std::string& path,
                                                            const resolve::LoadOptions& options,
                                                            tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  static resolve::SpecCache cache;
  const std::lock_guard loading(LoadingMutex());
  return cache.Load(path, options, sources, diagnostics);
}

}  // namespace kelpie::load
