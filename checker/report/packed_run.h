// A checked run in the form in which a page carries it. checker/driver/page makes it, and page/data.js describes and
// reads it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::report {

struct PackedRun {
  static constexpr std::size_t kPageBytesMax = 9'500'000;  // of all runs of one page

  std::string tables;                          // packed JSON
  std::string lines;                           // packed text, with a line for each event
  std::string omission;                        // why both are empty, as a sentence
  std::uint64_t first_event = 1;               // earlier ones are left out
  std::vector<std::string> expression_errors;  // one for each --eval; empty if it has a column

  [[nodiscard]] std::size_t size_bytes() const { return tables.size() + lines.size(); }
};

// zlib's format, in base64.
[[nodiscard]] std::string PackText(std::string_view text);

}  // namespace kelpie::report
