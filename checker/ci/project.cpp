#include "checker/ci/project.h"

#include <toml++/toml.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <span>
#include <sstream>
#include <string_view>
#include <system_error>

#include "checker/ci/glob.h"
#include "checker/ci/input_file.h"
#include "checker/ci/project_keys.h"
#include "checker/ci/source_root.h"
#include "tla/resolve/scope.h"
#include "tla/source/text.h"
#include "trace/value/digest.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

constexpr std::uint64_t kProjectMibMax = 1;

const char* TypeText(KeyType type) {
  switch (type) {
    case KeyType::kFlag: return "true or false";
    case KeyType::kNumber: return "a whole number from 0 on";
    case KeyType::kDecimal: return "a number";
    case KeyType::kText:
    case KeyType::kOutput:
    case KeyType::kPath: return "a string";
    case KeyType::kTextOrFlag: return "a string, true or false";
    case KeyType::kTexts:
    case KeyType::kPaths: break;
  }
  return "a string or a list of strings";
}

const ProjectKey* FindKey(std::span<const ProjectKey> keys, std::string_view name) {
  const auto key = std::ranges::find(keys, name, &ProjectKey::name);
  return key == keys.end() ? nullptr : &*key;
}

std::string HintForKey(std::string_view name, const std::vector<std::string_view>& known) {
  if (name == "allow-exec" || name == "allow-write") return "only the command line can give --" + std::string(name);
  if (name == "name" || name == "traces") return "this key belongs in a [[check]] table";
  if (FindKey(kCheckKeys, name) != nullptr) return "this key belongs in a [[check]] table, or in [defaults]";
  if (name == "command" || name == "replay" || FindKey(kDriveKeys, name) != nullptr)
    return "this key belongs in a [[drive]] table";
  if (name == "base" || name == "head" || name == "noise" || FindKey(kDiffKeys, name) != nullptr)
    return "this key belongs in a [[diff]] table";
  if (FindKey(kReportKeys, name) != nullptr) return "this key belongs in the table [report]";
  resolve::NearestName nearest(name);
  for (const std::string_view key : known) nearest.Offer(key);
  return nearest.Hint().empty() ? "the keys are " + trace::Joined(known) : nearest.Hint();
}

std::string FolderOfProject(const std::string& file) {
  const std::string folder = std::filesystem::path(file).parent_path().string();
  return folder == "." ? "" : folder;
}

// Stops at the first mistake by throwing it; Read catches it.
class ProjectReader {
 public:
  ProjectReader(const std::string& file, ProjectUse use) : file_(file), use_(use) {}

  [[nodiscard]] Expected<Project> Read(const std::string& text) const {
    try {
      return ReadRoot(toml::parse(text));
    } catch (const toml::parse_error& error) {
      return InputError(FileAndLine(file_, error.source().begin.line),
                        "this is not TOML: " + std::string(error.description()));
    } catch (const Mistake& mistake) {
      return InputError(FileAndLine(file_, mistake.line), mistake.message, mistake.hint);
    }
  }

 private:
  struct Mistake {
    std::uint64_t line = 0;
    std::string message;
    std::string hint;
  };

  static std::uint64_t LineOf(const toml::node& node) { return node.source().begin.line; }

  // Of several unknown keys, the first in the file is reported.
  static void RefuseUnknownKeys(const toml::table& table, std::span<const ProjectKey> keys,
                                std::vector<std::string_view> known = {}, std::span<const ProjectKey> shared = {}) {
    for (const ProjectKey& key : shared) known.push_back(key.name);
    for (const ProjectKey& key : keys) known.push_back(key.name);
    const toml::key* first = nullptr;
    for (const auto& [key, value] : table) {
      if (std::ranges::find(known, key.str()) != known.end()) continue;
      if (first == nullptr || key.source().begin < first->source().begin) first = &key;
    }
    if (first == nullptr) return;
    throw Mistake{first->source().begin.line, "unknown key " + tla::Quoted(first->str()),
                  HintForKey(first->str(), known)};
  }

  [[noreturn]] static void RefuseType(const ProjectKey& key, const toml::node& value) {
    throw Mistake{LineOf(value), tla::Quoted(key.name) + " must be " + TypeText(key.type)};
  }

  static std::string ReadText(const ProjectKey& key, const toml::node& value) {
    if (!value.is_string()) RefuseType(key, value);
    const std::string& text = value.as_string()->get();
    if (text.empty()) throw Mistake{LineOf(value), tla::Quoted(key.name) + " is an empty string"};
    if (trace::PrintableLine(text) != text) {
      throw Mistake{LineOf(value), tla::Quoted(key.name) + " has a control character: " + text,
                    "separate folders with /; a backslash in double quotes begins an escape"};
    }
    return text;
  }

  // The value itself, or its elements if the key takes a list.
  static std::vector<const toml::node*> ValuesOf(const ProjectKey& key, const toml::node& value) {
    if (!value.is_array() || (key.type != KeyType::kTexts && key.type != KeyType::kPaths)) return {&value};
    std::vector<const toml::node*> values;
    for (const toml::node& element : *value.as_array()) values.push_back(&element);
    return values;
  }

  [[nodiscard]] Setting ReadSetting(const ProjectKey& key, const toml::node& value) const {
    Setting setting{.option = "--" + std::string(key.name), .line = LineOf(value)};
    if (key.type == KeyType::kFlag || (key.type == KeyType::kTextOrFlag && value.is_boolean())) {
      if (!value.is_boolean()) RefuseType(key, value);
      if (value.as_boolean()->get()) setting.arguments.push_back(setting.option);
    } else if (key.type == KeyType::kNumber) {
      if (!value.is_integer() || value.as_integer()->get() < 0) RefuseType(key, value);
      setting.arguments.push_back(setting.option + "=" + std::to_string(value.as_integer()->get()));
    } else if (key.type == KeyType::kDecimal) {
      if (!value.is_number()) RefuseType(key, value);
      setting.arguments.push_back(setting.option + "=" + std::to_string(value.value_or(0.0)));
    } else {
      for (const toml::node* element : ValuesOf(key, value)) {
        std::string text = ReadText(key, *element);
        if (key.type == KeyType::kOutput && !MayProjectWrite(FolderOfProject(file_), text)) {
          throw Mistake{setting.line, tla::Quoted(key.name) + " leads out of the project's repository: " + text,
                        "name a path inside it, or remove the key and give " + setting.option + " on the command line"};
        }
        if (key.type == KeyType::kPath || key.type == KeyType::kPaths || key.type == KeyType::kOutput)
          text = setting.paths.emplace_back(std::filesystem::path(FolderOfProject(file_)) / text);
        setting.arguments.push_back(setting.option + "=" + text);
      }
    }
    return setting;
  }

  [[nodiscard]] std::vector<Setting> ReadSettings(std::span<const ProjectKey> keys, const toml::table& table,
                                                  const toml::table& defaults) const {
    std::vector<Setting> settings;
    for (const ProjectKey& key : keys) {
      const toml::node* value = table.contains(key.name) ? table.get(key.name) : defaults.get(key.name);
      if (value != nullptr) settings.push_back(ReadSetting(key, *value));
    }
    return settings;
  }

  static std::vector<TracePattern> ReadPatterns(std::string_view name, const toml::table& table) {
    const ProjectKey key = {name, KeyType::kPaths};
    std::vector<TracePattern> patterns;
    if (const toml::node* value = table.get(name)) {
      for (const toml::node* pattern : ValuesOf(key, *value))
        patterns.push_back({ReadText(key, *pattern), LineOf(*pattern)});
    }
    return patterns;
  }

  static std::string ReadName(const toml::table& table, const std::string& kind) {
    if (!table.contains("name")) throw Mistake{LineOf(table), "the " + kind + " has no name", "add name = \"...\""};
    return ReadText({"name", KeyType::kText}, *table.get("name"));
  }

  static std::string DigestOf(toml::table table, const toml::table& defaults, std::span<const ProjectKey> shared) {
    for (const auto& [key, value] : defaults) {
      if (FindKey(shared, key.str()) != nullptr) table.insert(key, value);
    }
    std::ostringstream text;
    text << toml::json_formatter(table);
    return trace::DigestOf(text.str());
  }

  [[nodiscard]] ProjectDiff ReadDiff(const toml::table& table, const toml::table& defaults) const {
    RefuseUnknownKeys(table, kDiffKeys, {"name", "base", "head", "noise"}, kSharedDiffKeys);
    ProjectDiff diff{{.line = LineOf(table),
                      .traces = ReadPatterns("head", table),
                      .settings = ReadSettings(kSharedDiffKeys, table, defaults),
                      .digest = DigestOf(table, defaults, kSharedDiffKeys)},
                     ReadPatterns("base", table),
                     ReadPatterns("noise", table)};
    for (Setting& setting : ReadSettings(kDiffKeys, table, empty_)) diff.settings.push_back(std::move(setting));
    diff.name = ReadName(table, "diff");
    if (diff.traces.empty()) throw Mistake{diff.line, "the diff has no head", "add head = \"runs/*.log\""};
    if (diff.base.empty() != table.contains("baseline"))
      throw Mistake{diff.line, "the diff needs either a base or a baseline",
                    "give base = \"before/*.log\", or baseline = \"FILE\""};
    return diff;
  }

  [[nodiscard]] ProjectCheck ReadCheck(const toml::table& table, const toml::table& defaults) const {
    RefuseUnknownKeys(table, kCheckKeys, {"name", "traces"});
    ProjectCheck check{.line = LineOf(table), .settings = ReadSettings(kCheckKeys, table, defaults)};
    for (Setting& setting : check.settings) {
      if (setting.option == "--write-failures") setting.paths.clear();  // it need not exist
    }
    check.name = ReadName(table, "check");
    check.traces = ReadPatterns("traces", table);
    check.digest = DigestOf(table, defaults, kCheckKeys);
    if (check.traces.empty()) throw Mistake{check.line, "the check has no traces", "add traces = \"runs/*.jsonl\""};
    return check;
  }

  [[nodiscard]] ProjectDrive ReadDrive(const toml::table& table, const toml::table& defaults) const {
    constexpr ProjectKey kCommand = {"command", KeyType::kTexts};
    RefuseUnknownKeys(table, kDriveKeys, {"name", kCommand.name, "replay"}, kSharedDriveKeys);
    ProjectDrive drive{{.line = LineOf(table), .settings = ReadSettings(kSharedDriveKeys, table, defaults)}};
    for (Setting& setting : ReadSettings(kDriveKeys, table, empty_)) {
      if (setting.option == "--out") setting.paths.clear();  // it need not exist
      drive.settings.push_back(std::move(setting));
    }
    drive.name = ReadName(table, "drive");
    drive.traces = ReadPatterns("replay", table);
    if (const toml::node* command = table.get(kCommand.name)) {
      if (command->is_string()) drive.command = {"sh", "-c"};
      for (const toml::node* word : ValuesOf(kCommand, *command)) drive.command.push_back(ReadText(kCommand, *word));
    }
    if (drive.command.empty())
      throw Mistake{drive.line, "the drive has no command", R"(add command = ["python3", "adapter.py"])"};
    drive.folder = FolderOfProject(file_);
    return drive;
  }

  // `kind`: "check", "drive" or "diff".
  template <typename Entry, typename ReadEntry>
  [[nodiscard]] std::vector<Entry> ReadEntries(const toml::table& root, const std::string& kind, bool is_used,
                                               const ReadEntry& read) const {
    const toml::node* tables = root.get(kind);
    if (tables == nullptr && !is_used) return {};
    if (tables == nullptr || !tables->is_array_of_tables()) {
      throw Mistake{tables == nullptr ? 1 : LineOf(*tables), "the file names no " + kind,
                    "begin each " + kind + " with [[" + kind + "]], in double brackets"};
    }
    std::vector<Entry> entries;
    std::set<std::string> names;
    for (const toml::node& table : *tables->as_array()) {
      const Entry& entry = entries.emplace_back(read(*table.as_table()));
      if (!names.insert(entry.name).second)
        throw Mistake{entry.line, "an earlier " + kind + " has the name " + tla::Quoted(entry.name)};
    }
    return is_used || use_ == ProjectUse::kReports ? entries : std::vector<Entry>();
  }

  [[nodiscard]] const toml::table& OptionalTable(const toml::table& root, const std::string& name,
                                                 std::span<const ProjectKey> keys,
                                                 const std::vector<std::string_view>& other_keys = {}) const {
    const toml::node* node = root.get(name);
    if (node == nullptr) return empty_;
    if (!node->is_table()) throw Mistake{LineOf(*node), tla::Quoted(name) + " must be a table", "write [" + name + "]"};
    RefuseUnknownKeys(*node->as_table(), keys, other_keys);
    return *node->as_table();
  }

  [[nodiscard]] Project ReadRoot(const toml::table& root) const {
    if (const toml::node* version = root.get("version"); version != nullptr && version->value_exact<int64_t>() != 1)
      throw Mistake{LineOf(*version), "this Kelpie reads only version 1 of the project file"};
    RefuseUnknownKeys(root, {}, {"bench", "check", "defaults", "diff", "drive", "report", "version"});
    const toml::table& defaults = OptionalTable(root, "defaults", kCheckKeys);
    constexpr ProjectKey kAccepted = {"accept-doubt", KeyType::kTexts};
    const toml::table& report = OptionalTable(root, "report", kReportKeys, {kAccepted.name});
    Project project{.file = file_, .reports = ReadSettings(kReportKeys, report, empty_)};
    for (Setting& setting : ReadSettings({&kAccepted, 1}, report, defaults))
      project.accepted_doubts = std::move(setting);
    project.checks = ReadEntries<ProjectCheck>(root, "check", use_ == ProjectUse::kChecks,
                                               [&](const toml::table& table) { return ReadCheck(table, defaults); });
    project.drives = ReadEntries<ProjectDrive>(root, "drive", use_ == ProjectUse::kDrives,
                                               [&](const toml::table& table) { return ReadDrive(table, defaults); });
    project.diffs = ReadEntries<ProjectDiff>(root, "diff", use_ == ProjectUse::kDiffs,
                                             [&](const toml::table& table) { return ReadDiff(table, defaults); });
    if (const toml::node* bench = root.get("bench")) project.bench_line = std::max<std::uint64_t>(LineOf(*bench), 1);
    return project;
  }

  const std::string& file_;
  ProjectUse use_;
  toml::table empty_;
};

Expected<Project> SelectChecks(Project project, const std::vector<std::string>& names) {
  const std::string kind = !project.drives.empty() ? "drive" : !project.diffs.empty() ? "diff" : "check";
  std::vector<std::string> known;
  for (const ProjectCheck& check : project.checks) known.push_back(check.name);
  for (const ProjectCheck& drive : project.drives) known.push_back(drive.name);
  for (const ProjectCheck& diff : project.diffs) known.push_back(diff.name);
  for (const std::string& name : names) {
    if (std::ranges::find(known, name) != known.end()) continue;
    std::string all = trace::Joined(known);
    return InputError(project.file, "no " + kind + " has the name " + tla::Quoted(name),
                      all.insert(0, "the " + kind + "s are "));
  }
  const auto is_other = [&](const ProjectCheck& check) {
    return !names.empty() && std::ranges::find(names, check.name) == names.end();
  };
  std::erase_if(project.checks, is_other);
  std::erase_if(project.drives, is_other);
  std::erase_if(project.diffs, is_other);
  return project;
}

}  // namespace

std::optional<std::string> FindProjectFile() {
  std::error_code ignored;
  const std::filesystem::path root = FindRepositoryRoot().value_or("/");
  std::filesystem::path file = "kelpie.toml";
  for (std::filesystem::path folder = std::filesystem::current_path(ignored);; folder = folder.parent_path()) {
    if (std::filesystem::exists(std::filesystem::symlink_status(file, ignored))) return file.string();
    if (folder == root || folder == folder.parent_path()) return std::nullopt;
    file = ".." / file;
  }
}

Expected<Project> ReadProject(const std::string& file, ProjectUse use, const std::vector<std::string>& names) {
  return ReadInputFile(file, kProjectMibMax)
      .and_then([&](const std::string& text) { return ProjectReader(file, use).Read(text); })
      .and_then([&](Project all) { return SelectChecks(std::move(all), names); });
}

std::map<std::string, std::string> ReadReportPaths(const std::string& file) {
  std::map<std::string, std::string> paths;
  try {
    const toml::table root = toml::parse(file.empty() ? "" : ReadInputFile(file, kProjectMibMax).value_or(""));
    for (const ProjectKey& key : kReportKeys) {
      const std::optional<std::string> path = root["report"][key.name].value<std::string>();
      if (path && key.type == KeyType::kOutput && MayProjectWrite(FolderOfProject(file), *path))
        paths["--" + std::string(key.name)] = std::filesystem::path(FolderOfProject(file)) / *path;
    }
  } catch (const toml::parse_error&) {
    return {};
  }
  return paths;
}

Expected<std::vector<std::string>> ExpandTraces(const Project& project, const ProjectCheck& check) {
  const std::string folder = FolderOfProject(project.file);
  const std::string hint = "paths are relative to the folder of " + project.file;
  for (const Setting& setting : check.settings) {
    for (const std::string& path : setting.paths) {
      std::error_code ignored;
      if (!std::filesystem::exists(path, ignored))
        return InputError(FileAndLine(project.file, setting.line), path + " does not exist", hint);
    }
  }
  std::vector<std::string> traces;
  std::set<std::string> known;
  for (const TracePattern& pattern : check.traces) {
    const std::string where = FileAndLine(project.file, pattern.line);
    const Expected<std::vector<std::string>> matches = ExpandGlob(folder, pattern.text);
    if (!matches) return InputError(where, matches.error());
    if (matches->empty()) return InputError(where, "no trace matches " + tla::Quoted(pattern.text), hint);
    for (const std::string& match : *matches) {
      // A plain "-" would stand for standard input.
      if (known.insert(match).second) traces.push_back(match == "-" ? "./-" : match);
    }
  }
  return traces;
}

}  // namespace kelpie::ci
