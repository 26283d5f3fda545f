// Saves runs as traces, and checks them as `kelpie check` does.
//
//   RunFiles files(options);
//   auto checked = files.SaveAndCheck("run.jsonl", header, events);
//   const std::string error = files.Commit();
//
// The files are written to a temporary folder. With --out, Commit makes it that folder; otherwise it is removed.
// Results name each file as it will be called, so they never show the temporary folder.
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/os/result_folder.h"
#include "checker/report/results.h"
#include "trace/io/temporary_path.h"

namespace kelpie::drive {

class RunFiles {
 public:
  // `folder` empty: nothing is kept.
  explicit RunFiles(std::string folder);

  // The first failure to make the folder or to write a file. Empty: there is none.
  [[nodiscard]] const std::string& error() const { return error_; }
  // These two return the path at which the file can be read until Commit.
  std::string Write(const std::string& name, const std::string& text);
  std::string Save(const std::string& name, const trace::Header& header, const std::vector<trace::Event>& events);
  // Requires: Save has written the file.
  [[nodiscard]] report::CheckCase Check(const std::string& name, const CheckOptions& options) const;
  // Replaces the temporary folder in what a result says.
  void Rename(report::CheckCase& c) const;
  // Returns the paths of the files that are kept.
  std::vector<std::string> Commit();

 private:
  std::string folder_;
  std::optional<os::ResultFolder> kept_;
  std::optional<trace::io::TemporaryPath> temporary_;
  std::string staging_;  // with a final slash, like `final_`
  std::string final_;
  std::vector<std::string> names_;
  std::string error_;
};

}  // namespace kelpie::drive
