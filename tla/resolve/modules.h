// Finds and parses the modules a specification needs.
//
//   ModuleLibrary library(options, trees, sources, diagnostics);
//   const LoadedModule* m = library.Find("Counter", directory);
//
// The order of search is: the folder of the module that names it, the library paths, the root's folder, the working
// folder, the folders of $TLA_PATH. Any file wins over a standard module of the same name. Each file is read once.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tla/ast/ast.h"
#include "tla/resolve/load.h"
#include "tla/resolve/parse_cache.h"
#include "tla/source/diagnostic.h"
#include "tla/source/source.h"

namespace kelpie::resolve {

struct LoadedModule {
  std::string name;
  std::string path;
  std::string directory;
  std::optional<ast::Module> syntax;  // nothing when the file has errors, which were reported
};

// A call of ModuleLibrary::Find, and its result.
struct ModuleLookup {
  std::string name;
  std::string directory;
  tla::Span span;
  bool was_found = false;
  std::string path;  // empty: the result was null
  friend bool operator==(const ModuleLookup&, const ModuleLookup&) = default;
};

// Reads a whole file of at most `size_bytes_max` bytes, without a byte order mark. Nothing after
// reporting at `span` (an unknown span: about the path alone).
[[nodiscard]] std::optional<std::string> ReadFile(const std::string& path, std::size_t size_bytes_max,
                                                  const tla::Span& span, tla::Diagnostics& diagnostics);

class ModuleLibrary {
 public:
  ModuleLibrary(const LoadOptions& options, ParseCache& trees, tla::SourceMap& sources, tla::Diagnostics& diagnostics)
      : options_(options), trees_(trees), sources_(sources), diagnostics_(diagnostics) {}

  [[nodiscard]] const tla::Origins& origins() const { return sources_.origins(); }

  // The root. Null after reporting.
  const LoadedModule* LoadRoot(const std::string& path);

  // The module `name` as seen from `directory`: a file there, a file in the other folders, or, unless it
  // is a standard module, a module behind the root in the root's file. Null when there is none, or after
  // reporting; `was_found` tells the two apart.
  const LoadedModule* Find(std::string_view name, const std::string& directory, const tla::Span& span, bool& was_found);

  [[nodiscard]] const std::vector<std::string>& paths() const { return paths_; }
  [[nodiscard]] const std::vector<ModuleLookup>& lookups() const { return lookups_; }
  void ClearLookups() { lookups_.clear(); }

 private:
  const LoadedModule* Search(std::string_view name, const std::string& directory, const tla::Span& span,
                             bool& was_found);
  // Empty: there is none.
  [[nodiscard]] std::string FindFile(std::string_view name, const std::string& directory) const;
  // Reports the files that take the place of a module which the built-in `name` is written with, and lack what it uses.
  void CheckShadowed(std::string_view name, const std::string& directory, const tla::Span& span);
  const LoadedModule* Load(const std::string& path, std::string_view expected_name, const tla::Span& span);
  const LoadedModule* FindBehindRoot(std::string_view name, const tla::Span& span, bool& was_found);

  const LoadOptions& options_;
  ParseCache& trees_;
  tla::SourceMap& sources_;
  tla::Diagnostics& diagnostics_;
  std::map<std::string, std::unique_ptr<LoadedModule>, std::less<>> by_path_;
  std::vector<std::string> paths_;
  std::vector<ModuleLookup> lookups_;
  std::vector<std::string> folders_;  // searched after the module's own
  std::set<std::string, std::less<>> checked_builtins_;
  std::optional<tla::FileId> root_;
};

}  // namespace kelpie::resolve
