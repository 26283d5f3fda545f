// The project file `kelpie.toml`, which docs/ci.md describes.
//
//   const auto project = ReadProject(*FindProjectFile());
//   for (const ProjectCheck& check : project->checks) ... check.settings, ExpandTraces(*project, check) ...
//
// A key is an option of `check` without its dashes, so the reader turns it into arguments and knows only its type.
// Paths in the result are relative to the current folder.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/ci/expected.h"

namespace kelpie::ci {

struct Setting {
  std::string option;                  // "--spec"
  std::vector<std::string> arguments;  // {"--spec=A.tla", "--spec=B.tla"}; empty for a flag that is false
  std::vector<std::string> paths;      // the values that are paths
  std::uint64_t line = 0;
};

struct TracePattern {
  std::string text;
  std::uint64_t line = 0;
};

struct ProjectCheck {
  std::string name;
  std::uint64_t line = 0;
  std::vector<TracePattern> traces;
  std::vector<Setting> settings;  // with those of [defaults] that the check does not replace
  std::string digest = {};        // of its keys and those defaults, whatever the current folder
};

// A [[drive]] table. Its `traces` are the replays, and its settings are options of `drive`.
struct ProjectDrive : ProjectCheck {
  std::vector<std::string> command;
  std::string folder;  // in which the command starts; empty: the current one
};

// A [[diff]] table. Its `traces` are the head, and its settings are options of `diff`.
struct ProjectDiff : ProjectCheck {
  std::vector<TracePattern> base;
  std::vector<TracePattern> noise;
};

// Which tables a verb runs. The others are checked and dropped, so `check` never has a command to start.
enum class ProjectUse : std::uint8_t { kChecks, kDrives, kDiffs, kReports };

struct Project {
  std::string file;
  std::vector<ProjectCheck> checks;  // at least one entry of the kind that is used; with kReports all of every kind
  std::vector<ProjectDrive> drives;
  std::vector<Setting> reports;
  std::vector<ProjectDiff> diffs = {};
  std::uint64_t bench_line = 0;  // of the table [bench], which that verb reads itself; 0: there is none
  // The key accept-doubt of [report], or else of [defaults]. Only the verb `report` takes it.
  Setting accepted_doubts = {};
};

// The nearest kelpie.toml in the current folder or above it, up to the root of the git repository.
[[nodiscard]] std::optional<std::string> FindProjectFile();
// Keeps the entries with these names, in the order of the file. No name keeps all.
[[nodiscard]] Expected<Project> ReadProject(const std::string& file, ProjectUse use = ProjectUse::kChecks,
                                            const std::vector<std::string>& names = {});
// The options and files of [report], also of a file with mistakes. Nothing if the file is not TOML.
[[nodiscard]] std::map<std::string, std::string> ReadReportPaths(const std::string& file);

// The traces of a check, each once. Fails if a pattern matches nothing, or if a file that a setting names is missing.
[[nodiscard]] Expected<std::vector<std::string>> ExpandTraces(const Project& project, const ProjectCheck& check);

}  // namespace kelpie::ci
