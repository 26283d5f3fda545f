// The syntax trees of the texts that were parsed last.
//
//   std::optional<ast::Module> module = cache.Parse(file, sources, 500, diagnostics, 0);
//
// The result and the diagnostics are those of syntax::ParseModule, because a text with a diagnostic is not kept.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>

#include "tla/ast/ast.h"
#include "tla/pluscal/module.h"
#include "tla/source/diagnostic.h"

namespace kelpie::resolve {

class ParseCache {
 public:
  [[nodiscard]] std::optional<ast::Module> Parse(tla::FileId file, const tla::SourceMap& sources,
                                                 std::size_t nesting_depth_max, tla::Diagnostics& diagnostics,
                                                 std::size_t begin);

  [[nodiscard]] pluscal::KnownTranslations& translations() { return translations_; }

 private:
  static constexpr std::size_t kEntriesMax = 128;

  struct Entry {
    std::string text;
    std::size_t begin = 0;
    std::size_t nesting_depth_max = 0;
    ast::Module module;
  };
  std::deque<Entry> entries_;  // the oldest first
  pluscal::KnownTranslations translations_;
};

// How many were added, whether they are listed or not.
[[nodiscard]] inline std::size_t AddedCount(const tla::Diagnostics& diagnostics) {
  return diagnostics.list().size() + diagnostics.dropped_count();
}

}  // namespace kelpie::resolve
