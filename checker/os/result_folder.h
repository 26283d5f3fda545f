// A folder of results, which replaces an earlier one of its kind and nothing else.
//
//   if (auto why = WhyNotWritten("small"); !why.empty()) ...     // before the work
//   ResultFolder folder("small");
//   ... write files into folder.fresh(), by the names that are told below ...
//   std::string error = folder.Commit({"n1.1.jsonl"});
//
// The files are written beside the folder, which is put in place as a whole. Which files it wrote is in a file of its
// own, `written-by-check.txt`: a folder that holds any other file is left alone.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "trace/io/temporary_path.h"

namespace kelpie::os {

// Empty: the folder is absent, empty or an earlier result.
[[nodiscard]] std::string WhyNotWritten(const std::string& folder);

class ResultFolder {
 public:
  explicit ResultFolder(const std::string& folder);

  // A new folder; empty when it could not be made, which Commit tells.
  [[nodiscard]] const std::string& fresh() const { return fresh_; }
  // `files`: what was written there. The error, or empty.
  [[nodiscard]] std::string Commit(const std::vector<std::string>& files);

 private:
  std::string folder_;
  std::optional<trace::io::TemporaryPath> output_;  // without Commit nothing is left of it
  std::string fresh_;
  std::string error_;
};

}  // namespace kelpie::os
