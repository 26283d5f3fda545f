// How a caller asks for the time of each line of a log.
//
//   options.keeps_stamps = true;
//   options.reads_field = [](const std::string& field) { return field == kLineTimeField; };
//
// The event of a line that has a stamp then gets it as `wall_ns`, unless the line has that field itself.
#pragma once

#include <string_view>

namespace kelpie::trace::file {

inline constexpr std::string_view kLineTimeField = "Kelpie!LineTime";

}  // namespace kelpie::trace::file
