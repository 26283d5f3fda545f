// Reads a time stamp by the `time_format` of LogFields, which has the notation of strptime.
//
//   ParseStampAs("16.03.26 09:00:05,120", "%d.%m.%y %H:%M:%S,%f", {});
//
// Howard Hinnant's date library parses the text. As in Python, %f is the fraction of a second, and %z may have a colon.
#pragma once

#include <optional>
#include <string>

#include "trace/file/log/time_stamp.h"

namespace kelpie::driver {

// Nothing unless the format describes the whole text, and gives a day with its month or a time of day.
[[nodiscard]] std::optional<trace::file::TimeStamp> ParseStampAs(std::string text, std::string format,
                                                                 trace::file::StampMeaning meaning);

}  // namespace kelpie::driver
