// A folder of output files that appears whole or not at all.
//
//   Result<OutputFolder> folder = OutputFolder::Create("out/run-7");
//   ... write files into folder->temporary_path() ...
//   Status status = folder->Commit();
//
// Commit removes the files of an existing folder of that name, so the caller checks first that they may be replaced.
// A symbolic link stays, and the folder that it leads to is replaced. Without Commit, an existing folder is unchanged.
#pragma once

#include <string>
#include <utility>

#include "trace/io/temporary_path.h"
#include "trace/value/result.h"

namespace kelpie::trace::io {

class OutputFolder {
 public:
  // Creates missing parent folders.
  [[nodiscard]] static Result<OutputFolder> Create(const std::string& path);

  [[nodiscard]] const std::string& temporary_path() const { return temporary_.path(); }
  [[nodiscard]] Status Commit();

 private:
  OutputFolder(std::string target, TemporaryPath temporary)
      : target_(std::move(target)), temporary_(std::move(temporary)) {}

  std::string target_;
  TemporaryPath temporary_;
};

}  // namespace kelpie::trace::io
