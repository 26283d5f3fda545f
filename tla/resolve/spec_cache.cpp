#include "tla/resolve/spec_cache.h"

#include <algorithm>
#include <cstdint>

#include "tla/resolve/levels.h"
#include "tla/resolve/resolver.h"

namespace kelpie::resolve {

SpecCache::File SpecCache::File::At(std::size_t index, const tla::SourceMap& sources) {
  constexpr std::uint32_t kBeyondEnd = UINT32_MAX / 2;
  const tla::FileId file{static_cast<std::uint32_t>(index)};
  return {sources.name(file), std::string(sources.text(file)),
          sources.origins().LineAsRead(file, kBeyondEnd) - kBeyondEnd};
}

// The resolver depends only on the results of its lookups. This repeats them, and stops at the first difference, so the
// library loads nothing that a new resolution would not ask for.
bool SpecCache::Entry::IsCurrent(ModuleLibrary& library, const tla::SourceMap& sources) const {
  std::size_t compared = 0;
  const auto has_same_files = [&] {
    for (; first_file + compared < sources.file_count(); ++compared) {
      if (compared == files.size() || files[compared] != File::At(first_file + compared, sources)) return false;
    }
    return true;
  };
  const auto has_same_result = [&](const ModuleLookup& lookup) {
    bool was_found = false;
    library.Find(lookup.name, lookup.directory, lookup.span, was_found);
    return library.lookups().back() == lookup && has_same_files();
  };
  return has_same_files() && std::ranges::all_of(lookups, has_same_result) && compared == files.size();
}

std::shared_ptr<const ResolvedSpec> SpecCache::Load(const std::string& path, const LoadOptions& options,
                                                    tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  const std::size_t count_before = AddedCount(diagnostics);
  const std::size_t first_file = sources.file_count();
  ModuleLibrary library(options, trees_, sources, diagnostics);
  const LoadedModule* const root = library.LoadRoot(path);
  if (root == nullptr) return nullptr;
  const auto known = std::ranges::find_if(
      entries_, [&](const Entry& entry) { return entry.first_file == first_file && entry.files[0].name == path; });
  if (known != entries_.end()) {
    if (known->IsCurrent(library, sources)) return diagnostics.has_errors() ? nullptr : known->spec;
    entries_.erase(known);
  }

  library.ClearLookups();
  Resolver resolver(library, diagnostics);
  const std::shared_ptr<ResolvedSpec> spec = resolver.Run(*root);
  // After wrong names the levels would be guesses.
  if (!diagnostics.has_errors())
    ComputeLevels(*spec, resolver.local_facts(), resolver.substitution_limits(), diagnostics);
  if (diagnostics.has_errors()) return nullptr;
  if (AddedCount(diagnostics) > count_before) return spec;  // the next call must give these warnings too

  Entry entry{first_file, {}, library.lookups(), spec};
  for (std::size_t index = first_file; index < sources.file_count(); ++index)
    entry.files.push_back(File::At(index, sources));
  if (entries_.size() == kEntriesMax) entries_.pop_front();
  entries_.push_back(std::move(entry));
  return spec;
}

}  // namespace kelpie::resolve
