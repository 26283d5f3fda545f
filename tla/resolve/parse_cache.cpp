#include "tla/resolve/parse_cache.h"

#include "tla/syntax/parse.h"

namespace kelpie::resolve {

std::optional<ast::Module> ParseCache::Parse(tla::FileId file, const tla::SourceMap& sources,
                                             std::size_t nesting_depth_max, tla::Diagnostics& diagnostics,
                                             std::size_t begin) {
  for (const Entry& entry : entries_) {
    if (entry.text == sources.text(file) && entry.begin == begin && entry.nesting_depth_max == nesting_depth_max)
      return entry.module.InFile(file);
  }
  const std::size_t count_before = AddedCount(diagnostics);
  std::optional<ast::Module> module = syntax::ParseModule(file, sources, {nesting_depth_max}, diagnostics, begin);
  if (!module || AddedCount(diagnostics) > count_before) return module;
  if (entries_.size() == kEntriesMax) entries_.pop_front();
  entries_.push_back({std::string(sources.text(file)), begin, nesting_depth_max, *module});
  return module;
}

}  // namespace kelpie::resolve
