// The text of a log as its reader sees it: unpacked, as UTF-8, and with the offsets that its events have.
//
//   Result<RawText> raw = ReadRawText("app.log.gz", options, located.offset, 1000);
//
// Cost: O(from + bytes_max) in time, O(bytes_max) in memory.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "trace/file/input.h"
#include "trace/file/located_event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

struct RawText {
  std::uint64_t offset = 0;  // of the first byte; beyond `from` if a byte order mark stands there
  std::string text;
};

// Reads many pieces of one file in one pass.
class RawTextReader {
 public:
  [[nodiscard]] static Result<RawTextReader> Open(const std::string& path, const ReaderOptions& options);
  // As ReadRawText. Requires: `from` is not below that of the call before.
  [[nodiscard]] Result<RawText> Read(std::uint64_t from, std::size_t bytes_max);

 private:
  explicit RawTextReader(Input input) : input_(std::move(input)) {}

  Input input_;
  std::string consumed_;  // the last bytes before the input's offset, since pieces may overlap
};

// At most `bytes_max` bytes from the offset `from` on. Does not wait for a file that is still written.
[[nodiscard]] Result<RawText> ReadRawText(const std::string& path, const ReaderOptions& options, std::uint64_t from,
                                          std::size_t bytes_max);

}  // namespace kelpie::trace::file
