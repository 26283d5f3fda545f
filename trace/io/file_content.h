// Recognizes the files that Kelpie or an earlier release of it has written, which alone an output may replace.
//
//   if (ContentOf("out/junit.xml") == FileContent::kReport) ...
#pragma once

#include <cstdint>
#include <string>

namespace kelpie::trace::io {

enum class FileContent : std::uint8_t {
  kEmpty,
  kReport,  // states a verdict: JUnit, a page, SARIF, Markdown, LCOV or a JSON result
  kResult,  // a witness, an order, a list of failures, a checkpoint, a baseline or a graph
  kTrace,   // as Kelpie writes one, or a counterexample of -dumpTrace
  kSpecification,
  kModelFile,
  kForeign,  // anything else, such as a log or the report of another tool
  kUnreadable,
};

// Judges by the name and the first 64 KiB. Requires: `path` leads to a regular file.
[[nodiscard]] FileContent ContentOf(const std::string& path);

}  // namespace kelpie::trace::io
