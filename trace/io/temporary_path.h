// A temporary file or folder, which may become an output as a whole. Otherwise it is removed by its destructor, and
// also when a signal ends the process.
//
//   Result<TemporaryPath> folder = TemporaryPath::CreateFor("out/run-7", TemporaryPath::Kind::kFolder);
//   ... write files into folder->path() ...
//   Status status = folder->Commit();
//
// A temporary folder holds files only. Threads: any thread may own objects of this class.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "trace/value/result.h"

namespace kelpie::trace::io {

class TemporaryPath {
 public:
  enum class Kind : std::uint8_t { kFile, kFolder };
  struct Entry;

  // Creates an empty file or folder with an unused name in the folder `parent`.
  [[nodiscard]] static Result<TemporaryPath> Create(const std::string& parent, Kind kind);
  // A folder in TMPDIR, or in /tmp if that is no folder.
  [[nodiscard]] static Result<TemporaryPath> CreateScratchFolder();
  // One that Commit makes the output. A symbolic link stays, and what it leads to is replaced. Fails if that is of
  // another kind, or a write-protected file. A folder gets its missing parents.
  [[nodiscard]] static Result<TemporaryPath> CreateFor(const std::string& output, Kind kind);
  TemporaryPath(TemporaryPath&& other) noexcept;
  TemporaryPath& operator=(TemporaryPath&&) = delete;
  ~TemporaryPath();

  [[nodiscard]] const std::string& path() const;

  // Puts it in the place of the output, whose permissions it has. The files of an earlier folder are removed with this
  // object, so the caller checks first that they may be. A signal leaves the earlier output or the new one.
  // Requires: it is from CreateFor, and no Commit has succeeded.
  [[nodiscard]] Status Commit();

 private:
  explicit TemporaryPath(std::unique_ptr<Entry> entry);
  std::unique_ptr<Entry> entry_;
  std::string target_;  // of Commit
};

// Removes all temporary paths and blocks their further use: the process has to end next. Async-signal-safe.
void RemoveTemporaryPaths();

// A signal handler: removes all temporary paths, then lets the signal end the process.
void EndBySignal(int signal);

}  // namespace kelpie::trace::io
