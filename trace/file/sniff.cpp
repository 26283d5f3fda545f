#include "trace/file/sniff.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/file/delimited_source.h"
#include "trace/file/json_cursor.h"
#include "trace/file/log/collected_log.h"
#include "trace/file/log/otlp.h"
#include "trace/file/log/record_reader.h"
#include "trace/file/log/table.h"
#include "trace/file/states/tlc_source.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kJsonSpace = " \t\r\n";
constexpr std::string_view kZeroBytes("\0\0\0\0", 4);
constexpr std::array<std::string_view, 5> kItfKeys = {"#meta", "params", "vars", "states", "loop"};

bool IsUtf32(std::string_view bytes) {
  using namespace std::string_view_literals;
  return bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv) || bytes.starts_with("{\0\0\0"sv) ||
         bytes.starts_with("\0\0\0{"sv);
}

// Whether the first line has no control characters but those that terminals use, and begins with UTF-8 or has
// mostly ASCII.
bool BeginsWithText(std::string_view bytes) {
  const std::string_view line = bytes.substr(0, std::min<std::size_t>(bytes.find('\n'), 256));
  const auto is_binary = [](char c) {
    return static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\r' && c != '\x1B';
  };
  const auto ascii = std::ranges::count_if(line, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  return (ValidUtf8Prefix(line) > 0 || 2 * ascii > std::ssize(line)) && std::none_of(line.begin(), line.end(), is_binary);
}

// A log may ring the bell or draw a spinner. Binary data has zero bytes, or more control characters than that.
bool IsMostlyText(std::string_view bytes) {
  bytes = bytes.substr(0, 1024);
  const auto is_control = [](char c) {
    return static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\r' && c != '\n' && c != '\x1B';
  };
  const auto ascii = std::ranges::count_if(bytes, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  return bytes.find('\0') == std::string_view::npos && bytes.find('\n') != std::string_view::npos &&
         4 * std::ranges::count_if(bytes, is_control) < std::ssize(bytes) && 4 * ascii > 3 * std::ssize(bytes);
}

// What to do with a binary format in which logs are kept. Null if the bytes begin none.
const char* HintForBinaryLog(std::string_view bytes) {
  using namespace std::string_view_literals;
  struct Known {
    std::size_t at;
    std::string_view magic;
    const char* hint;
  };
  constexpr const char* kDockerStream = "the file is a stream of Docker's API; save the output of `docker logs`";
  constexpr std::array<Known, 10> kKnown = {{
      {0, "LPKSHHRH", "the file is a journal of systemd; export it with `journalctl --file FILE --all -o json`"},
      {0, "ElfFile\0"sv, "the file is an event log of Windows; export it as CSV"},
      {0, "SQLite format 3\0"sv, "the file is an SQLite database; export its table with `sqlite3 -json`"},
      {0, "PAR1\x15", "the file is Parquet; export it as CSV or JSON lines"},
      {0, "Obj\x01", "the file is Avro; export it as JSON lines"},
      {0, "\x04\x22\x4D\x18", "the file is compressed with lz4; decompress it first"},
      {4, "1AY&SY", "the file is compressed with bzip2; decompress it first"},
      {257, "ustar\0"sv, "the file is a tar archive; unpack it, and check the folder"},
      {0, "\1\0\0\0\0"sv, kDockerStream},
      {0, "\2\0\0\0\0"sv, kDockerStream},
  }};
  for (const auto& [at, magic, hint] : kKnown) {
    if (bytes.size() > at && bytes.substr(at).starts_with(magic)) return hint;
  }
  if (bytes.size() < 6 || bytes[0] != '\0' || bytes.starts_with(kZeroBytes)) return nullptr;
  if (bytes.substr(4).starts_with("{\""))
    return "each JSON record of the file has its length before it; write the records as JSON lines";
  if (bytes[4] != '\n' && bytes[4] != '\x08') return nullptr;
  return "the file has protobuf messages with a length before each; use `format: json` in OpenTelemetry's file "
         "exporter, or `docker logs` for Docker's local driver";
}

Error NoTrace(const std::string& path, std::string_view bytes, std::size_t first) {
  const std::string_view first_bytes = bytes.substr(first);
  const char* const of_binary_log = HintForBinaryLog(bytes);
  const bool is_text = BeginsWithText(first_bytes) && of_binary_log == nullptr;
  std::string hint = is_text ? kSkipTextHint : "docs/trace-files.md lists the formats that are read";
  if (of_binary_log != nullptr) hint = of_binary_log;
  if (IsUtf32(first_bytes)) hint = "the file is UTF-32; save it as UTF-8";
  if (Decompressor::For(first_bytes) || first_bytes.starts_with("\xFD\x37zXZ") || first_bytes.starts_with("PK\3\4"))
    hint = "one layer of gzip or zstd is read; decompress the file first";
  if (first_bytes.starts_with("PK\3\4")) hint += ", or save a spreadsheet as CSV";
  if (first_bytes.starts_with(kZeroBytes))
    hint = "it begins with zero bytes, as a log that was truncated under its writer does; --map and --skip-text skip them";
  if (is_text && IsTableName(path)) hint = "a table is read with a mapping: --map M.tla";
  if (first_bytes.starts_with("#") || first_bytes.starts_with("/"))
    hint = "JSON has no comments; remove them, or give --skip-text";
  if (first_bytes.starts_with("```")) hint = "remove the Markdown code fence around the trace";
  const auto line = static_cast<std::uint64_t>(std::count(bytes.begin(), bytes.begin() + first, '\n')) + 1;
  return {
      .kind = ErrorKind::kUnknownFormat,
      .place = {.file = path, .line = is_text ? line : 0},
      .message = "the file is no trace",
      .found = is_text ? QuotedString(Utf8Prefix(first_bytes.substr(0, first_bytes.find('\n')), 80))
                       : "first bytes " + HexOf(first_bytes),
      .expected = "JSON lines, a JSON array of events, EDN, ITF, a .ktrace file, or length-delimited protobuf messages",
      .hint = std::move(hint)};
}

// Reads on until `find` gives a position in the bytes from `from` on; npos at the end of the file or beyond
// `bytes_max`.
template <typename Find>
Result<std::size_t> ReadUntil(Input& input, std::size_t from, std::size_t bytes_max, Find find) {
  while (true) {
    const std::size_t size = input.data().size();
    const std::size_t at = find(input.data(), from);
    if (at != std::string_view::npos || input.at_end() || size > bytes_max) return at;
    from = std::max(from, size);
    Result<bool> more = input.Ensure(size + 1);
    if (!more.ok()) return more.TakeError();
  }
}

std::size_t FindNonSpace(std::string_view text, std::size_t from) { return text.find_first_not_of(kJsonSpace, from); }
std::size_t FindLineFeed(std::string_view text, std::size_t from) { return text.find('\n', from); }

// Reads on until `is_enough` holds for the bytes, which double from one test to the next, or up to `bytes_max`.
template <typename Test>
Status ReadWhileUndecided(Input& input, std::size_t bytes_max, Test is_enough) {
  while (!is_enough(input.data()) && !input.at_end() && input.data().size() <= bytes_max) {
    Result<bool> more = input.Ensure(std::min(2 * input.data().size(), bytes_max) + 1);
    if (!more.ok()) return more.TakeError();
  }
  return {};
}

// The top level of the JSON object with which a text begins, as far as it is well formed.
struct Outline {
  bool has_keys = false;
  bool begins_as_itf = false;  // by its first key
  bool has_other_keys = false;
  bool has_vars = false;
  bool has_states = false;  // an array
  bool is_closed = false;
  bool is_cut = false;  // it is right as far as the text goes
  std::size_t end = 0;
};

Outline OutlineOf(std::string_view text, int depth_max) {
  Outline outline;
  JsonCursor cursor(text, JsonBracketsMax(depth_max));
  std::string_view key;
  if (!cursor.EnterObject()) return outline;
  while (cursor.NextKey(key)) {
    const bool is_itf_key = std::find(kItfKeys.begin(), kItfKeys.end(), key) != kItfKeys.end();
    if (!std::exchange(outline.has_keys, true)) outline.begins_as_itf = is_itf_key;
    outline.has_other_keys = outline.has_other_keys || !is_itf_key;
    outline.has_vars = outline.has_vars || key == "vars";
    outline.has_states = outline.has_states || (key == "states" && cursor.Peek() == JsonCursor::Kind::kArray);
    if (!cursor.SkipAny()) break;
  }
  outline.is_closed = !cursor.failed();
  outline.is_cut = cursor.failed() && cursor.failure().at_end;
  outline.end = cursor.position();
  return outline;
}

// ITF is one object with `states`; JSON lines are one object a line, and under a mapping may have any keys.
Result<bool> IsItf(Input& input, std::size_t brace, const ReaderOptions& options) {
  Result<std::size_t> end = ReadUntil(input, brace, options.line_bytes_max, FindLineFeed);
  if (!end.ok()) return end.TakeError();
  const Outline line = OutlineOf(input.data().substr(0, *end), options.depth_max);
  if (!line.is_closed) {
    if (line.has_keys || FindNonSpace(input.data().substr(0, *end), brace + 1) != std::string_view::npos)
      return line.begins_as_itf || (line.has_vars && line.has_states);
    // The brace stands alone on its line. Only the first object is read, because a log of such objects may be long.
    Outline whole;
    Status read = ReadWhileUndecided(input, options.itf_bytes_max, [&](std::string_view text) {
      whole = OutlineOf(text, options.depth_max);
      return !whole.is_cut;
    });
    if (!read.ok()) return read.TakeError();
    if (!whole.begins_as_itf && !whole.has_states) return false;
    if (!options.is_foreign || !whole.is_closed || (whole.has_states && whole.has_vars)) return true;
    Result<std::size_t> next = ReadUntil(input, whole.end, options.itf_bytes_max, FindNonSpace);
    if (!next.ok()) return next.TakeError();
    return *next == std::string_view::npos;
  }
  if (!options.is_foreign) return line.has_states || (line.has_keys && !line.has_other_keys);
  if (!line.has_states || (line.has_other_keys && !line.has_vars)) return false;
  if (*end == std::string_view::npos) return true;
  Result<std::size_t> next = ReadUntil(input, *end, options.itf_bytes_max, FindNonSpace);
  if (!next.ok()) return next.TakeError();
  return *next == std::string_view::npos;
}

// A log of JSON lines decides this in its first line, so a log that is still being written is not waited for.
Result<bool> IsTlcCounterexample(Input& input, std::size_t brace, const ReaderOptions& options) {
  Result<std::size_t> end = ReadUntil(input, brace, options.line_bytes_max, FindLineFeed);
  if (!end.ok()) return end.TakeError();
  if (const std::optional<bool> is_one = TlcSource::BeginsCounterexample(input.data())) return *is_one;
  if (OutlineOf(input.data(), options.depth_max).is_closed) return false;
  Status read = ReadWhileUndecided(input, options.itf_bytes_max, [&](std::string_view text) {
    return TlcSource::BeginsCounterexample(text).has_value() || !OutlineOf(text, options.depth_max).is_cut;
  });
  if (!read.ok()) return read.TakeError();
  return TlcSource::BeginsCounterexample(input.data()).value_or(false);
}

}  // namespace

// UTF-16 shows by its mark, or by the zero byte beside the first characters.
void SelectEncoding(Input& input) {
  const std::string_view head = input.data().substr(0, 4);
  if (head.starts_with(kUtf8Mark)) return input.ConsumeAs(&InputCounts::framing_bytes, kUtf8Mark.size());
  if (head.size() < 2 || IsUtf32(head)) return;
  const auto begins_json = [](char c) { return c == '{' || kJsonSpace.find(c) != std::string_view::npos; };
  const auto is_wide_text = [&](std::size_t low) {
    return head.size() == 4 && head[low] >= ' ' && head[low + 2] >= '\t' && head[1 - low] == '\0' && head[3 - low] == '\0';
  };
  if (head.starts_with("\xFF\xFE") || head.starts_with("\xFE\xFF")) {
    const bool is_big_endian = head[0] == '\xFE';
    input.ConsumeAs(&InputCounts::framing_bytes, 2);
    input.DecodeUtf16(is_big_endian);
  } else if (head[0] == '\0' && (begins_json(head[1]) || is_wide_text(1))) {
    input.DecodeUtf16(true);
  } else if ((begins_json(head[0]) && head[1] == '\0' && head.size() > 2 && head[2] != '\0') || is_wide_text(0)) {
    input.DecodeUtf16(false);
  }
}

Status SkipZeroBytes(Input& input) {
  if (!input.data().starts_with(kZeroBytes)) return {};
  while (input.data().starts_with('\0')) {
    input.ConsumeAs(&InputCounts::skipped_bytes, std::min(input.data().find_first_not_of('\0'), input.data().size()));
    Result<bool> more = input.Ensure(1);
    if (!more.ok()) return more.TakeError();
  }
  return {};
}

std::string HexOf(std::string_view bytes) {
  return Joined(bytes.substr(0, 8), " ", [](unsigned char byte) { return HexText(byte, 2); });
}

Result<Format> SniffFormat(Input& input, const ReaderOptions& options) {
  // First, since the length of a message may be any byte, `{` and those of a byte order mark included.
  Result<bool> is_delimited = LooksDelimited(input);
  if (!is_delimited.ok()) return is_delimited.TakeError();
  if (*is_delimited) return Format::kDelimited;
  if ((options.is_foreign || options.skip_text) && input.data().starts_with(kZeroBytes)) {
    Status skipped = SkipZeroBytes(input);
    if (!skipped.ok()) return skipped.TakeError();
    if (BeginsWithText(input.data()) || input.data().empty()) return Format::kJsonLines;
    return NoTrace(input.path(), input.data(), 0);
  }
  SelectEncoding(input);
  Result<std::size_t> first = ReadUntil(input, 0, options.line_bytes_max, FindNonSpace);
  if (!first.ok()) return first.TakeError();
  if (*first == std::string_view::npos) return Format::kJsonLines;
  Result<bool> is_list = RecordReader::BeginsListOrEdn(input, options);
  if (!is_list.ok()) return is_list.TakeError();
  if (*is_list) return Format::kJsonLines;
  if (input.data()[*first] != '{') {
    const bool is_text = BeginsWithText(input.data().substr(*first)) || IsMostlyText(input.data());
    if ((options.is_foreign || options.skip_text) && is_text && HintForBinaryLog(input.data()) == nullptr)
      return Format::kJsonLines;
    return NoTrace(input.path(), input.data(), *first);
  }
  // The tests below would hold a whole log of indented records in memory.
  if (options.is_foreign && (BeginsOtlpBatch(input.data()) || IsJournalEntry(input.data()))) return Format::kJsonLines;
  Result<bool> is_counterexample = IsTlcCounterexample(input, *first, options);
  if (!is_counterexample.ok()) return is_counterexample.TakeError();
  if (*is_counterexample) return Format::kTlcJson;
  Result<bool> is_itf = IsItf(input, *first, options);
  if (!is_itf.ok()) return is_itf.TakeError();
  return *is_itf ? Format::kItf : Format::kJsonLines;
}

}  // namespace kelpie::trace::file
