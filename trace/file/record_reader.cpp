#include "trace/file/record_reader.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "trace/file/edn.h"
#include "trace/file/sniff.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kRecordSpace = " \t\r\n";

// Moves `at` past white space and EDN comments. Returns the byte there, or 0 at the end of the file or the limit.
Result<char> PeekPastSpace(Input& input, std::size_t& at, std::size_t bytes_max) {
  for (bool is_comment = false; at <= bytes_max; ++at) {
    Result<bool> more = input.Ensure(at + 1);
    if (!more.ok()) return more.TakeError();
    if (!*more) break;
    const char c = input.data()[at];
    is_comment = c == ';' || (is_comment && c != '\n');
    if (!is_comment && kRecordSpace.find(c) == std::string_view::npos) return c;
  }
  return '\0';
}

}  // namespace

Result<RecordReader::Beginning> RecordReader::FindBeginning(Input& input, const ReaderOptions& options) {
  std::size_t at = 0;
  Result<char> first = PeekPastSpace(input, at, options.line_bytes_max);
  if (!first.ok()) return first.TakeError();
  const bool is_list = *first == '[' || *first == '(';
  const std::size_t bracket = at;
  Result<char> opener = is_list ? PeekPastSpace(input, ++at, options.line_bytes_max) : Result<char>(*first);
  if (!opener.ok()) return opener.TakeError();
  if (*opener != '{' && *opener != '#') return Beginning();
  // Reads the first key of a map, and the tag before it.
  constexpr std::size_t kTagBytesMax = 128;
  std::size_t key = at + 1;
  Result<char> next = PeekPastSpace(input, key, options.line_bytes_max);
  if (!next.ok()) return next.TakeError();
  Result<bool> more = input.Ensure(*opener == '#' ? at + kTagBytesMax : 0);
  if (!more.ok()) return more.TakeError();
  if (BeginsEdnMap(input.data().substr(at))) return Beginning{is_list ? Layout::kEdnList : Layout::kEdn, bracket};
  const bool is_array = *first == '[' && *opener == '{' && (*next == '"' || *next == '}');
  return Beginning{is_array ? Layout::kJsonArray : Layout::kLines, bracket};
}

Result<bool> RecordReader::BeginsListOrEdn(Input& input, const ReaderOptions& options) {
  Result<Beginning> beginning = FindBeginning(input, options);
  if (!beginning.ok()) return beginning.TakeError();
  return beginning->layout != Layout::kLines;
}

Result<bool> RecordReader::Next() {
  while (true) {
    Result<bool> found = layout_ == Layout::kLines ? NextLine() : NextInFile();
    if (!found.ok() || *found || is_last_part()) return found;
    Status opened = OpenNextPart();
    if (!opened.ok()) return Error(fatal_error_.emplace(opened.TakeError()));
  }
}

Result<bool> RecordReader::NextInFile() {
  if (layout_ == Layout::kUnknown) {
    Result<Beginning> beginning = FindBeginning(input_, options_);
    if (!beginning.ok()) return beginning.TakeError();
    layout_ = beginning->layout;
    if (layout_ == Layout::kJsonArray || layout_ == Layout::kEdnList) {
      closer_ = input_.data()[beginning->bracket] == '[' ? ']' : ')';
      Advance(beginning->bracket + 1);
    }
  }
  if (layout_ == Layout::kEnded) return false;
  return layout_ == Layout::kLines ? NextLine() : NextElement();
}

Status RecordReader::OpenNextPart() {
  Result<Input> next =
      Input::Open(options_.log.later_parts[next_part_++], std::max<std::size_t>(options_.buffer_bytes, 64));
  if (!next.ok()) return next.TakeError();
  input_ = std::move(*next);
  Status started = input_.DetectCompression(options_.unpacked_bytes_max);
  if (!started.ok()) return started;
  SelectEncoding(input_);
  layout_ = Layout::kUnknown;
  needs_comma_ = false;
  line_ = column_ = 1;
  return {};
}

void RecordReader::BeginRecord(std::size_t size) {
  record_line_ = line_;
  record_offset_ = input_.offset();
  record_bytes_ = size;
  written_ = input_.data().substr(0, size);
}

void RecordReader::Consume() {
  if (is_line_) {
    input_.Consume(record_bytes_);
    ++line_;
    column_ = 1;
  } else {
    Advance(record_bytes_);
  }
  if (!is_terminated_) layout_ = Layout::kEnded;
}

void RecordReader::Advance(std::size_t size) {
  const std::string_view bytes = input_.data().substr(0, size);
  const std::size_t feed = bytes.rfind('\n');
  line_ += static_cast<std::uint64_t>(std::count(bytes.begin(), bytes.end(), '\n'));
  column_ =
      feed == std::string_view::npos ? column_ + ColumnOf(bytes, size) - 1 : ColumnOf(bytes.substr(feed + 1), size);
  input_.Consume(size);
}

Result<bool> RecordReader::NextLine() {
  is_line_ = true;
  while (true) {
    std::size_t size = 0;
    Result<bool> found = FindLineEnd(size);
    if (!found.ok()) return found;
    is_terminated_ = *found;
    BeginRecord(size);
    record_bytes_ += is_terminated_ ? 1 : 0;
    if (written_.starts_with(kUtf8Mark)) written_.remove_prefix(kUtf8Mark.size());  // of files that were concatenated
    if (!is_terminated_) {
      // Space that the file system had set aside and the writer did not reach.
      const std::size_t last = written_.find_last_not_of('\0');
      const bool is_cut = !written_.empty() || input_.ends_inside_character();
      if (last == std::string_view::npos && is_cut)
        cut_ = {.file = input_.path(), .line = line_, .offset = record_offset_};
      written_ = written_.substr(0, last == std::string_view::npos ? 0 : last + 1);
    }
    record_ = {.json = written_};
    if (written_.starts_with("{\"")) return true;
    if (written_.find_first_not_of(kRecordSpace) != std::string_view::npos) return ReadOtherLine();
    Consume();
    if (!is_terminated_) return false;
  }
}

// The bytes up to the next line feed, or up to the end of the file (false).
Result<bool> RecordReader::FindLineEnd(std::size_t& size) {
  std::size_t searched = 0;
  while (true) {
    const std::string_view data = input_.data();
    const void* feed =
        data.size() > searched ? std::memchr(data.data() + searched, '\n', data.size() - searched) : nullptr;
    size = feed != nullptr ? static_cast<std::size_t>(static_cast<const char*>(feed) - data.data()) : data.size();
    if (size > options_.line_bytes_max) return TooLong("a line");
    if (feed != nullptr) return true;
    if (input_.at_end()) return false;
    searched = size;
    Result<bool> more = input_.Ensure(size + 1);
    if (!more.ok()) return more;
  }
}

Result<bool> RecordReader::ReadOtherLine() {
  const std::string_view text = written_.substr(written_.find_first_not_of(kRecordSpace));
  if (!reads_text_ || (text.starts_with('{') && !text.starts_with("{:"))) return true;
  JsonFailure failure;
  if (ReadTextLine(written_, options_.depth_max, record_, translated_, failure)) return true;
  return Refuse(std::move(failure));
}

Result<bool> RecordReader::SkipSeparators() {
  for (bool is_comment = false;; Advance(1)) {
    Result<bool> more = input_.Ensure(1);
    if (!more.ok() || !*more) return more;
    const char c = input_.data()[0];
    is_comment = (c == ';' && layout_ != Layout::kJsonArray) || (is_comment && c != '\n');
    if (is_comment || kRecordSpace.find(c) != std::string_view::npos) continue;
    if (c != ',' || !(is_edn() || std::exchange(needs_comma_, false))) return true;
  }
}

Result<bool> RecordReader::NextElement() {
  Result<bool> more = SkipSeparators();
  if (more.ok() && *more && layout_ != Layout::kEdn && layout_ != Layout::kAfterList && input_.data()[0] == closer_) {
    Advance(1);
    layout_ = Layout::kAfterList;
    needs_comma_ = false;
    more = SkipSeparators();
  }
  if (!more.ok()) return more;
  if (!*more) {
    const bool is_open = layout_ == Layout::kJsonArray || layout_ == Layout::kEdnList;
    if (is_open) cut_ = {.file = input_.path(), .line = line_, .offset = input_.offset()};
    layout_ = Layout::kEnded;
    return false;
  }
  const ErrorKind kind = is_edn() ? ErrorKind::kEdnSyntax : ErrorKind::kJsonSyntax;
  if (layout_ == Layout::kAfterList) return Fatal(kind, "something follows the list of events", "the end of the file");
  if (needs_comma_) return Fatal(kind, "the array is not closed here", "`,` or `]`");
  const char first = input_.data()[0];
  if (first == '{' || (first == '#' && is_edn())) return ReadElement();
  if (layout_ == Layout::kEdn) return NextLine();
  return Fatal(kind, "an element of the list is no event", "`{`");
}

Result<bool> RecordReader::ReadElement() {
  std::size_t size = 0;
  Result<bool> found = FindElementEnd(size);
  if (!found.ok()) return found;
  is_line_ = false;
  is_terminated_ = *found;
  needs_comma_ = !is_edn();
  BeginRecord(size);
  record_ = {.json = written_};
  if (!is_edn() || written_.starts_with("{\"")) return true;
  JsonFailure failure;
  std::size_t end = 0;
  if (!TranslateEdn(written_, options_.depth_max, translated_, end, failure)) {
    // A map that is not closed takes in all later ones, so the place to show is its beginning.
    if (failure.at_end) failure.position = 0;
    failure.at_end = failure.at_end && written_.find('\n') == std::string_view::npos;
    return Refuse(std::move(failure));
  }
  record_bytes_ = end;
  is_terminated_ = true;
  record_ = {.form = Record::Form::kEdn, .json = translated_};
  return true;
}

// The bytes up to the bracket that closes the first one, or up to the end of the file (false).
Result<bool> RecordReader::FindElementEnd(std::size_t& size) {
  std::size_t depth = 0;
  bool is_string = false;
  bool is_escaped = false;
  bool is_comment = false;
  for (size = 0; size <= options_.line_bytes_max;) {
    if (size == input_.data().size()) {
      Result<bool> more = input_.Ensure(size + 1);
      if (!more.ok() || !*more) return more;
    }
    const char c = input_.data()[size++];
    if (std::exchange(is_escaped, false)) continue;
    is_comment = (c == ';' && !is_string) || (is_comment && c != '\n');
    if (is_comment) continue;
    is_escaped = c == '\\';
    is_string = is_string != (c == '"');
    if (is_string) continue;
    if (c == '{' || c == '[' || c == '(') ++depth;
    if ((c == '}' || c == ']' || c == ')') && (depth == 0 || --depth == 0)) return true;
  }
  return TooLong("an event");
}

Result<bool> RecordReader::RefuseJson(JsonFailure failure) {
  if (record_.form != Record::Form::kJson) {
    failure.position = 0;
    failure.at_end = false;
  }
  failure.position += record_.prefix.size();
  const bool has_return = record_.form == Record::Form::kJson
                              ? failure.hint.empty() && written_.substr(0, failure.position).ends_with('\r')
                              : written_.find('\r') < written_.size() - 1;
  if (is_line_ && has_return && !failure.at_end)
    failure.hint = "a carriage return alone ends no line; save the file with LF or CRLF line ends";
  if (is_line_ && failure.at_end && record_line_ == 1)
    failure.hint = "JSON lines have one whole object a line; this looks like JSON spread over several";
  if (is_line_ && !reads_text_ && failure.hint.empty() && failure.position == 0 && !written_.starts_with('{'))
    failure.hint = kSkipTextHint;
  return Refuse(std::move(failure));
}

Result<bool> RecordReader::Refuse(JsonFailure failure) {
  if (failure.at_end && !is_terminated_ && is_last_part()) {
    cut_ = {.file = input_.path(), .line = record_line_, .offset = record_offset_};
    layout_ = Layout::kEnded;
    return false;
  }
  const std::string_view before = written_.substr(0, failure.position);
  const std::size_t feed = before.rfind('\n');
  return Error{
      .kind = failure.kind,
      .place = {.file = input_.path(),
                .line = record_line_ + static_cast<std::uint64_t>(std::count(before.begin(), before.end(), '\n')),
                .column = feed == std::string_view::npos ? column_ - 1 + ColumnOf(before, before.size())
                                                         : ColumnOf(before.substr(feed + 1), before.size()),
                .offset = record_offset_ + before.size()},
      .message = std::move(failure.message),
      .found = std::move(failure.found),
      .expected = std::move(failure.expected),
      .hint = std::move(failure.hint)};
}

Error RecordReader::Fatal(ErrorKind kind, std::string message, std::string expected) {
  const std::string_view rest = input_.data().substr(0, input_.data().find('\n'));
  return fatal_error_.emplace(
      Error{.kind = kind,
            .place = {.file = input_.path(), .line = line_, .column = column_, .offset = input_.offset()},
            .message = std::move(message),
            .found = QuotedString(Utf8Prefix(rest, 24)),
            .expected = std::move(expected)});
}

Error RecordReader::TooLong(const char* what) {
  return {.kind = ErrorKind::kTooLong,
          .place = {.file = input_.path(), .line = line_, .column = 0, .offset = input_.offset()},
          .message = what + (" is longer than " + std::to_string(options_.line_bytes_max)) +
                     " bytes, the limit line_bytes_max"};
}

}  // namespace kelpie::trace::file
