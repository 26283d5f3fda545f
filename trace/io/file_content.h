// Recognizes the existing files that an output must not replace.
//
//   if (ContentOf("runs/a.jsonl") == FileContent::kTrace) ...
//
// The test is conservative: it needs no valid trace or module, since a damaged one is as worth keeping. Any JSON object
// that this program did not write as a result counts as a trace, because a mapping can read any such log.
#pragma once

#include <cstdint>
#include <string>

namespace kelpie::trace::io {

enum class FileContent : std::uint8_t {
  kOther,  // empty, plain text, or an earlier report, witness, order, checkpoint or graph
  kTrace,
  kBinary,  // a .ktrace file, a protobuf stream or UTF-16 text may be among these
  kSpecification,
  kModelFile,
  kUnreadable,
};

// Judges by the name and the first MiB. Requires: `path` leads to a regular file.
[[nodiscard]] FileContent ContentOf(const std::string& path);

}  // namespace kelpie::trace::io
