// An output file that appears whole or not at all.
//
//   OutputFile file("out/junit.xml");
//   Status status = file.Prepare();       // before the work, so that a bad path is reported at once
//   status = file.Write(text);
//
// A regular file is written under a temporary name and renamed, and keeps its permissions. A symbolic link stays, and
// the file that it leads to is written. A pipe, a character device, standard output and standard error are written
// into. Without Commit, an existing regular file is unchanged. After Commit the file can be written again.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "trace/io/destination.h"
#include "trace/io/temporary_path.h"
#include "trace/value/result.h"

namespace kelpie::trace::io {

class OutputFile {
 public:
  explicit OutputFile(std::string path) : path_(std::move(path)) {}
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;
  ~OutputFile();

  [[nodiscard]] const std::string& path() const { return path_; }

  // Removes the regular file that the path leads to, unless it is write-protected. The next file that this process
  // writes there gets its permissions.
  [[nodiscard]] Status RemoveOlder();

  // Tests that the file can be created. Opens a pipe, which waits for its reader.
  [[nodiscard]] Status Prepare();

  // Append, then Commit.
  [[nodiscard]] Status Write(std::string_view text);
  // Unbuffered. A failure discards what was appended.
  [[nodiscard]] Status Append(std::string_view text);
  // In place of Append, for a writer that opens a file by name: the name to open. The writer closes it before Commit.
  [[nodiscard]] Result<std::string> NameForWriter();
  // Requires: Append or NameForWriter succeeded.
  [[nodiscard]] Status Commit();

 private:
  // Finds the destination and, unless it is a stream, creates the temporary file.
  [[nodiscard]] Status Begin();
  [[nodiscard]] Status Open();
  void Discard();
  [[nodiscard]] Error Fail(int reason);

  std::string path_;
  Destination destination_;
  std::optional<TemporaryPath> temporary_;
  int descriptor_ = -1;
};

}  // namespace kelpie::trace::io
