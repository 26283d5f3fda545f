// A temporary file or folder that is removed by its destructor, and also when a signal ends the process.
//
//   Result<TemporaryPath> temporary = TemporaryPath::Create("out", TemporaryPath::Kind::kFile);
//   ... write to temporary->path() ...
//   Status status = temporary->RenameTo("out/report.xml");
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
  TemporaryPath(TemporaryPath&& other) noexcept;
  TemporaryPath& operator=(TemporaryPath&&) = delete;
  ~TemporaryPath();

  [[nodiscard]] const std::string& path() const;

  // Gives the file or folder its final name. An existing folder of that name is moved to `displaced`, an empty
  // temporary folder, and is removed with it. A signal cannot come between the two moves.
  [[nodiscard]] Status RenameTo(const std::string& target, const TemporaryPath* displaced = nullptr);

 private:
  explicit TemporaryPath(std::unique_ptr<Entry> entry);
  std::unique_ptr<Entry> entry_;
};

// Removes all temporary paths and blocks their further use: the process has to end next. Async-signal-safe.
void RemoveTemporaryPaths();

// A signal handler: removes all temporary paths, then lets the signal end the process.
void EndBySignal(int signal);

}  // namespace kelpie::trace::io
