// The outputs that `check` and `report` write from the report model of checker/ci.
//
//   outputs.AddOptions(command, true);
//   ... command.Parse ..., an OutputPlan checks outputs.outputs() ...
//   if (!outputs.Open(err)) return 3;
//   out << outputs.ForLog(text, model);
//   if (!outputs.Write(model, json, err)) ...
#pragma once

#include <functional>
#include <iosfwd>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "checker/ci/model.h"
#include "checker/ci/project.h"
#include "trace/io/output_file.h"
#include "trace/io/output_plan.h"
#include "trace/options/command.h"

namespace kelpie::cli {

// For a report that the project file names, since a fresh checkout lacks its folder. Opening the file reports a
// failure.
void CreateFolderOfReport(const std::string& path);

class CiOutputs {
 public:
  // Requires: --json is declared. `check` and `drive` write JUnit and HTML themselves.
  void AddOptions(trace::options::Command& command, bool with_junit_and_html);
  // Takes a key of the table [report] in place of its option.
  void Apply(const ci::Setting& setting);

  [[nodiscard]] bool needs_coverage() const;
  // Whether an option asks for anything here.
  [[nodiscard]] bool is_wanted() const;
  [[nodiscard]] bool wraps_log() const { return is_github_; }
  [[nodiscard]] std::vector<trace::io::PlannedOutput> outputs() const;
  [[nodiscard]] ci::SourceRoot root() const { return ci::SourceRoot(root_); }

  [[nodiscard]] bool Open(std::ostream& err);
  // `text`, or with --github that text made inert and followed by the annotations.
  [[nodiscard]] std::string ForLog(const std::string& text, const ci::Model& model) const;
  [[nodiscard]] bool Write(const ci::Model& model, const std::string& json, std::ostream& err);

 private:
  struct File {
    std::string option;
    std::function<std::string(const ci::Model&)> render;  // empty: the JSON itself
    std::string path;                                     // empty: it was not asked for
    std::optional<trace::io::OutputFile> file;
  };

  std::list<File> files_;  // the options refer to their paths
  std::string root_;
  std::string html_title_ = "Kelpie check";
  bool is_github_ = false;
};

}  // namespace kelpie::cli
