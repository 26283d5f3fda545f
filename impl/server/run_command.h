// Runs a program to its end, without a shell. Any thread may call it.
//
//   const auto result = RunCommand({"/bin/cat"}, "input", 4096, [&] { return NowMs() > deadline_ms; });
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

namespace kelpie::server {

struct CommandResult {
  int exit = 0;
  std::string output;
};

// `is_late` is first asked when the program has started.
// Output beyond `output_bytes_max` is dropped, and so is standard error. Once `is_late` is true, the program's process
// group is killed. An error: the program did not start, or ended by a signal.
[[nodiscard]] tl::expected<CommandResult, std::string> RunCommand(const std::vector<std::string>& command,
                                                                  const std::string& input,
                                                                  std::size_t output_bytes_max,
                                                                  const std::function<bool()>& is_late);

}  // namespace kelpie::server
