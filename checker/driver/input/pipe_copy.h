// A temporary copy of the bytes that are read from a pipe, so that they can be checked under another reading.
//
//   std::shared_ptr<PipeCopy> copy = PipeCopy::Create(path);
//   reader_options.copy = PipeCopy::Writer(copy);
//   ... read the pipe ...
//   if (copy->is_whole()) check(copy->path());
//
// A pipe of 1 GiB or more has no whole copy. Threads: one may write, and another may ask once the reader is gone.
#pragma once

#include <cstdint>
#include <fstream>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "trace/io/temporary_path.h"
#include "trace/value/audit_cap.h"

namespace kelpie::driver {

class PipeCopy {
 public:
  static constexpr trace::AuditCap kBytesCap{1ULL << 30U, "bytes from a pipe", "the log got no other reading"};

  PipeCopy(trace::io::TemporaryPath folder, const std::string& pipe);

  // Null if no temporary file can be made.
  [[nodiscard]] static std::shared_ptr<PipeCopy> Create(const std::string& pipe);
  // The function does not keep the copy alive.
  [[nodiscard]] static std::function<void(std::string_view)> Writer(const std::shared_ptr<PipeCopy>& copy);

  [[nodiscard]] bool is_whole() const { return is_whole_; }
  [[nodiscard]] bool is_capped() const { return kBytesCap.IsReached(byte_count_); }
  [[nodiscard]] const std::string& path() const { return path_; }
  // As reports name the pipe.
  [[nodiscard]] const std::string& name() const { return name_; }

 private:
  void Append(std::string_view bytes);

  trace::io::TemporaryPath folder_;
  std::string path_;
  std::string name_;
  std::ofstream file_;
  std::uint64_t byte_count_ = 0;
  bool is_whole_ = false;
};

}  // namespace kelpie::driver
