// Why a comparison has no result. The command exits with 3.
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "trace/value/result.h"

namespace kelpie::diff {

struct Failure {
  std::string code;  // stable, such as "too-few-runs"
  std::string text;  // whole lines, ready to print
};

template <typename T>
using Result = tl::expected<T, Failure>;

// `place`: "file:line", a file, or empty.
[[nodiscard]] inline tl::unexpected<Failure> Fail(const std::string& code, const std::string& place,
                                                  const std::string& message, const std::string& hint) {
  std::string text = (place.empty() ? "" : place + ": ") + "error[" + code + "]: " + message + "\n";
  if (!hint.empty()) text += "  hint: " + hint + "\n";
  return tl::unexpected<Failure>({code, std::move(text)});
}

[[nodiscard]] inline tl::unexpected<Failure> Fail(const trace::Error& error) {
  return tl::unexpected<Failure>({std::string(trace::CodeOf(error.kind)), error.Render()});
}

}  // namespace kelpie::diff
