// Loads specifications, and shares those whose modules have not changed.
//
//   SpecCache cache;
//   auto spec = cache.Load("Stock.tla", {}, sources, diagnostics);
//
// The result, the sources and the diagnostics are those of an empty cache. Each call searches for the modules and reads
// them again, so it sees an edited file, and a new file that shadows another. Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "tla/resolve/modules.h"

namespace kelpie::resolve {

class SpecCache {
 public:
  // As LoadSpec.
  [[nodiscard]] std::shared_ptr<const ResolvedSpec> Load(const std::string& path, const LoadOptions& options,
                                                         tla::SourceMap& sources, tla::Diagnostics& diagnostics);

 private:
  static constexpr std::size_t kEntriesMax = 32;

  struct File {
    std::string name;
    std::string text;
    std::uint32_t inserted_line_count = 0;  // of a PlusCal translation that the file on disk lacks

    [[nodiscard]] static File At(std::size_t index, const tla::SourceMap& sources);
    friend bool operator==(const File&, const File&) = default;
  };
  struct Entry {
    std::size_t first_file = 0;  // the spans of `spec` need the root at this index
    std::vector<File> files;     // from the root on
    std::vector<ModuleLookup> lookups;
    std::shared_ptr<const ResolvedSpec> spec;

    // Requires: `library` has loaded its root into `sources` at `first_file`, and nothing else.
    [[nodiscard]] bool IsCurrent(ModuleLibrary& library, const tla::SourceMap& sources) const;
  };

  ParseCache trees_;
  std::deque<Entry> entries_;  // the oldest first
};

}  // namespace kelpie::resolve
