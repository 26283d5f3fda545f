// Finds the format and the encoding of a trace from its first bytes. Private to this library.
//
//   Result<Format> format = SniffFormat(input, options);
//
// It reads no further than the first line or message of a stream of events, so a pipe is not waited for.
#pragma once

#include <string>
#include <string_view>

#include "trace/file/input.h"
#include "trace/file/located_event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

inline constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
inline constexpr const char* kSkipTextHint =
    "--skip-text skips the text between events, and a mapping (--map) can read it";

// Consumes a byte order mark, and has UTF-16 read as UTF-8. Requires: the first four bytes are buffered.
void SelectEncoding(Input& input);

// Consumes the zero bytes that a log begins with after it was truncated under its writer, if there are four or more.
[[nodiscard]] Status SkipZeroBytes(Input& input);

// kUnknownFormat, with a guess at what the file is instead. Requires: the file is no .ktrace file, and nothing of it
// was consumed. Ensures: a byte order mark is consumed, and text is read as UTF-8.
[[nodiscard]] Result<Format> SniffFormat(Input& input, const ReaderOptions& options);

// "89 4b 54", at most eight bytes.
[[nodiscard]] std::string HexOf(std::string_view bytes);

}  // namespace kelpie::trace::file
