// The adapter of `kelpie drive` for the systems lease, membership and log.
//
//   const std::string problem = RunAdapter("lease", machines::Bug::no_fencing, std::cin, out);
//
// An input is answered with the steps that the system took, or with `failed` if it took none.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>

#include "impl/machines/bugs.h"

namespace kelpie::drive {

// Answers lines until `in` ends. Returns an empty string, or what is wrong with the system's name or with a line.
[[nodiscard]] std::string RunAdapter(std::string_view system, machines::Bug bug, std::istream& in, std::ostream& out);

}  // namespace kelpie::drive
