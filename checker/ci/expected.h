// The result of a function of this library that reads the user's files.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>

#include "trace/value/printable.h"

namespace kelpie::ci {

// The error is a message for the user, without a final line break. It stands for exit code 3.
template <typename T>
using Expected = tl::expected<T, std::string>;

// "WHERE: error: MESSAGE", and the hint in a line of its own.
[[nodiscard]] inline tl::unexpected<std::string> InputError(const std::string& where, const std::string& message,
                                                            const std::string& hint = "") {
  return tl::make_unexpected(trace::PrintableLine(where + ": error: " + message) +
                             (hint.empty() ? "" : "\n  hint: " + trace::PrintableLine(hint)));
}

// "FILE:LINE"
[[nodiscard]] inline std::string FileAndLine(const std::string& file, std::uint64_t line) {
  return file + ":" + std::to_string(line);
}

}  // namespace kelpie::ci
