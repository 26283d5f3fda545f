#include "tla/resolve/modules.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <sstream>
#include <string_view>
#include <system_error>

#include "tla/pluscal/module.h"
#include "tla/resolve/builtins.h"
#include "tla/resolve/text_modules.h"
#include "tla/source/utf16_text.h"

namespace kelpie::resolve {
namespace {

using tla::DiagnosticKind;
namespace fs = std::filesystem;

std::string DirectoryOf(const std::string& path) { return fs::path(path).parent_path().string(); }

std::string InDirectory(const std::string& directory, std::string_view name) {
  return (fs::path(directory) / (std::string(name) + ".tla")).string();
}

// The beginning of the line `---- MODULE name ----`, which holds nothing else.
std::optional<std::size_t> FindModuleLine(std::string_view text, std::string_view name) {
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find_first_of("\r\n", begin), text.size());
    std::string_view line = text.substr(begin, end - begin);
    const auto skip = [&line](std::string_view characters) {
      const std::size_t count = std::min(line.find_first_not_of(characters), line.size());
      line.remove_prefix(count);
      return count;
    };
    const auto take = [&line](std::string_view word) {
      const bool is_there = line.starts_with(word);
      if (is_there) line.remove_prefix(word.size());
      return is_there;
    };
    const bool is_header = skip("-") >= 4 && (skip(" \t"), take("MODULE")) && skip(" \t") > 0 && take(name) &&
                           (skip(" \t"), skip("-") >= 3);
    if (is_header && line.empty()) return begin;
    begin = end + 1;
  }
  return std::nullopt;
}

bool LookForFile(const std::string& path, tla::SourceMap& sources) {
  sources.AddSearchedPath(path);
  std::error_code error;
  return fs::is_regular_file(path, error);
}

}  // namespace

std::optional<std::string> ReadFile(const std::string& path, std::size_t size_bytes_max, const tla::Span& span,
                                    tla::Diagnostics& diagnostics) {
  const auto fail = [&](const char* why) {
    diagnostics.Add(DiagnosticKind::kFileUnreadable, span, {.found = path, .expected = why});
    return std::nullopt;
  };
  std::error_code error;
  if (fs::is_directory(path, error)) return fail("it is a directory");
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(path.c_str(), "rb"), &std::fclose);
  if (file == nullptr) return fail(fs::exists(path, error) ? "the system refuses it" : "there is no such file");
  // Read in pieces: a pipe has no size beforehand, and a size may lie.
  std::string text;
  char piece[1 << 16];
  while (const std::size_t count = std::fread(piece, 1, sizeof piece, file.get())) {
    text.append(piece, count);
    if (text.size() > size_bytes_max) {
      const std::uintmax_t size = fs::file_size(path, error);
      diagnostics.Add(DiagnosticKind::kFileTooLarge, span,
                      {.found = std::to_string(error ? text.size() : size),
                       .expected = std::to_string(size_bytes_max),
                       .hint = "split " + path + " into several modules"});
      return std::nullopt;
    }
  }
  if (std::ferror(file.get()) != 0) return fail("reading stopped with an error");
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  if (auto utf8 = tla::DecodeUtf16Text(text)) return utf8;
  return text;
}

namespace {

// Does a file that is named as a standard module define all that this has, and nothing else? Then it is a copy of the
// text that specifies the module, and as for TLC the built-in operators stand for it: FiniteSets asks for a sequence of
// all elements, which nobody can look for.
bool IsCopy(const ast::Module& module, const std::vector<OfferedBuiltin>& builtins) {
  std::set<std::string_view> missing;
  for (const OfferedBuiltin& offered : builtins) {
    if (!offered.is_weak) missing.insert(InfoOf(offered.builtin).text);
  }
  for (const ast::NodeId id : module.children(module.root())) {
    const ast::Node& unit = module.node(id);
    const bool defines = unit.kind == ast::NodeKind::kOperatorDefinition ||
                         unit.kind == ast::NodeKind::kFunctionDefinition || unit.kind == ast::NodeKind::kConstants;
    if (defines && !unit.is_local && missing.erase(module.text(id)) == 0) return false;
  }
  return missing.empty();
}

// What the published text of a community module takes from another one.
struct LibraryUse {
  std::string_view user;
  std::string_view module;
  std::string_view name;
};

constexpr LibraryUse kLibraryUses[] = {{"BagsExt", "Folds", "MapThenFoldSet"},
                                       {"DyadicRationals", "FiniteSetsExt", "Max"},
                                       {"FiniteSetsExt", "Folds", "MapThenFoldSet"},
                                       {"FiniteSetsExt", "Functions", "Range"},
                                       {"Functions", "Folds", "MapThenFoldSet"},
                                       {"Graphs", "SequencesExt", "SeqOf"},
                                       {"HTML", "SequencesExt", "FoldLeft"},
                                       {"HTML", "SequencesExt", "ReplaceFirstSubSeq"},
                                       {"SequencesExt", "FiniteSetsExt", "Max"},
                                       {"SequencesExt", "FiniteSetsExt", "Min"},
                                       {"SequencesExt", "Folds", "MapThenFoldSet"},
                                       {"SequencesExt", "Functions", "FoldFunction"},
                                       {"SequencesExt", "Functions", "IsInjective"},
                                       {"SequencesExt", "Functions", "Range"},
                                       {"ShiViz", "Json", "ToJsonObject"},
                                       {"UndirectedGraphs", "Folds", "MapThenFoldSet"},
                                       {"UndirectedGraphs", "SequencesExt", "SeqOf"},
                                       {"VectorClocks", "Functions", "Range"}};

// True also where the name may come from a module that is not built in.
bool MayDefine(const ast::Module& module, std::string_view name) {
  const auto may_offer = [&](ast::NodeId named) {
    const std::vector<OfferedBuiltin>* builtins = FindStandardModule(module.text(named));
    return builtins == nullptr || std::any_of(builtins->begin(), builtins->end(), [&](const OfferedBuiltin& offered) {
             return InfoOf(offered.builtin).text == name;
           });
  };
  const auto units = module.children(module.root());
  return std::any_of(units.begin(), units.end(), [&](ast::NodeId id) {
    const ast::Node& unit = module.node(id);
    if (unit.is_local) return false;
    if (unit.kind == ast::NodeKind::kInstance) return may_offer(id);
    if (unit.kind != ast::NodeKind::kExtends) return module.text(id) == name;
    return std::any_of(module.children(id).begin(), module.children(id).end(), may_offer);
  });
}

}  // namespace

const LoadedModule* ModuleLibrary::LoadRoot(const std::string& path) {
  folders_ = options_.library_paths;
  folders_.push_back(DirectoryOf(path));
  folders_.emplace_back();
  if (const char* listed = std::getenv("TLA_PATH")) {
    std::istringstream list(listed);
    for (std::string folder; std::getline(list, folder, ':');) folders_.push_back(folder);
  }
  return Load(path, fs::path(path).stem().string(), {});
}

std::string ModuleLibrary::FindFile(std::string_view name, const std::string& directory) const {
  if (std::string path = InDirectory(directory, name); LookForFile(path, sources_)) return path;
  for (const std::string& folder : folders_) {
    if (std::string path = InDirectory(folder, name); LookForFile(path, sources_)) return path;
  }
  return "";
}

void ModuleLibrary::CheckShadowed(std::string_view name, const std::string& directory, const tla::Span& span) {
  if (!checked_builtins_.emplace(name).second) return;
  for (const LibraryUse& use : kLibraryUses) {
    if (use.user != name) continue;
    const std::string path = FindFile(use.module, directory);
    if (path.empty()) {
      CheckShadowed(use.module, directory, span);
      continue;
    }
    const LoadedModule* module = Load(path, use.module, span);
    if (module == nullptr || MayDefine(*module->syntax, use.name)) continue;
    diagnostics_.Add(DiagnosticKind::kShadowedModule, span,
                     {.found = path,
                      .expected = std::string(name) + " needs its `" + std::string(use.name) + "`",
                      .hint = "rename the file and its module, or define the operator there"});
  }
}

const LoadedModule* ModuleLibrary::Find(std::string_view name, const std::string& directory, const tla::Span& span,
                                        bool& was_found) {
  const LoadedModule* const module = Search(name, directory, span, was_found);
  lookups_.push_back({std::string(name), directory, span, was_found, module != nullptr ? module->path : ""});
  return module;
}

const LoadedModule* ModuleLibrary::Search(std::string_view name, const std::string& directory, const tla::Span& span,
                                          bool& was_found) {
  const std::string path = FindFile(name, directory);
  was_found = !path.empty();
  const bool is_standard = FindStandardModule(name) != nullptr && !IsLibraryModule(name);
  if (was_found) {
    const LoadedModule* module = Load(path, name, span);
    if (module == nullptr || !is_standard || !IsCopy(*module->syntax, *FindStandardModule(name))) return module;
    was_found = false;
    return nullptr;
  }
  const LoadedModule* behind = is_standard ? nullptr : FindBehindRoot(name, span, was_found);
  if (!was_found) CheckShadowed(name, directory, span);
  return behind;
}

const LoadedModule* ModuleLibrary::FindBehindRoot(std::string_view name, const tla::Span& span, bool& was_found) {
  if (!root_) return nullptr;
  const std::optional<std::size_t> begin = FindModuleLine(sources_.text(*root_), name);
  const char* given = begin ? nullptr : TextOfModule(name);
  if (!begin && given == nullptr) return nullptr;
  was_found = true;
  const std::string key = (begin ? paths_.front() + ":" : "built-in ") + std::string(name);
  const auto known = by_path_.find(key);
  if (known != by_path_.end()) return known->second->syntax ? known->second.get() : nullptr;
  if (by_path_.size() >= options_.module_count_max) {
    diagnostics_.Add(DiagnosticKind::kTooManyModules, span, {.expected = std::to_string(options_.module_count_max)});
    return nullptr;
  }
  LoadedModule& loaded = *by_path_.emplace(key, std::make_unique<LoadedModule>()).first->second;
  loaded.name = name;
  loaded.path = key;
  loaded.directory = DirectoryOf(paths_.front());
  // What a module needs is looked for as the root sees it.
  const tla::FileId file = begin ? *root_ : sources_.Add(key + ".tla", given);
  loaded.syntax = trees_.Parse(file, sources_, options_.nesting_depth_max, diagnostics_, begin.value_or(0));
  return loaded.syntax ? &loaded : nullptr;
}

const LoadedModule* ModuleLibrary::Load(const std::string& path, std::string_view expected_name,
                                        const tla::Span& span) {
  // Several folders may lead to one file.
  std::error_code error;
  const fs::path folder = fs::weakly_canonical(fs::absolute(path, error).parent_path(), error);
  const std::string key = error ? path : (folder / fs::path(path).filename()).string();
  const auto known = by_path_.find(key);
  if (known != by_path_.end()) return known->second->syntax ? known->second.get() : nullptr;
  if (by_path_.size() >= options_.module_count_max) {
    diagnostics_.Add(DiagnosticKind::kTooManyModules, span, {.expected = std::to_string(options_.module_count_max)});
    return nullptr;
  }
  auto module = std::make_unique<LoadedModule>();
  module->path = path;
  module->directory = DirectoryOf(path);
  LoadedModule& loaded = *by_path_.emplace(key, std::move(module)).first->second;
  std::optional<std::string> text = ReadFile(path, options_.file_size_bytes_max, span, diagnostics_);
  if (!text) return nullptr;
  const tla::FileId file = sources_.Add(path, std::move(*text));
  if (paths_.empty()) root_ = file;
  paths_.push_back(path);
  loaded.syntax = trees_.Parse(file, sources_, options_.nesting_depth_max, diagnostics_, 0);
  if (!loaded.syntax) return nullptr;
  loaded.name = loaded.syntax->name();
  if (loaded.name != expected_name) {
    const tla::Span& whole = loaded.syntax->node(loaded.syntax->root()).span;
    tla::Span first_line = whole;
    first_line.end_line = whole.line;
    first_line.end_column = whole.column + 4;
    diagnostics_.Add(DiagnosticKind::kModuleNameMismatch, first_line,
                     {.found = loaded.name, .expected = fs::path(path).filename().string()});
    loaded.syntax.reset();
    return nullptr;
  }
  const pluscal::Reading reading =
      pluscal::ReadAlgorithm(file, *loaded.syntax, sources_, diagnostics_, trees_.translations());
  if (reading == pluscal::Reading::kFailed) loaded.syntax.reset();
  if (reading == pluscal::Reading::kInserted)
    loaded.syntax = trees_.Parse(file, sources_, options_.nesting_depth_max, diagnostics_, 0);
  return loaded.syntax ? &loaded : nullptr;
}

}  // namespace kelpie::resolve
