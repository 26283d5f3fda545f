#include "trace/file/log/record_reader.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "trace/file/log/edn.h"
#include "trace/file/log/field_use.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/file/log/wrapped_list.h"
#include "trace/file/sniff.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kRecordSpace = " \t\r\n";
constexpr const char* kLineEndHint = "a carriage return alone ends no line; save the file with LF or CRLF line ends";

// The first position from `at` on with a bracket, a quote, an escape or a bound of a comment; at most `last`.
std::size_t SkipUnmarked(std::string_view text, std::size_t at, std::size_t last) {
  static constexpr ByteSet kIsMark = ByteSetOf("{[()]}\"\\;\n");
  while (at < last && !kIsMark[static_cast<unsigned char>(text[at])]) ++at;
  return at;
}

// The first whole lines of the file, up to a limit. Waits for `awaited` lines only, and takes more if they are there.
Result<std::string_view> PeekLines(Input& input, std::size_t awaited, std::size_t lines_max, std::size_t bytes_max) {
  std::size_t size = 0;
  for (std::size_t at = 0, count = 0; at < bytes_max && count < lines_max; ++at) {
    if (at == input.data().size()) {
      if (count >= awaited) break;
      Result<bool> more = input.Ensure(at + 1);
      if (!more.ok()) return more.TakeError();
      if (!*more) return input.data();
    }
    const char c = input.data()[at];
    if (c != '\n' && c != '\r') continue;
    if (c == '\r' || at == 0 || input.data()[at - 1] != '\r') ++count;
    size = at + 1;
  }
  return input.data().substr(0, size);
}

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
  const bool is_indented = options.is_foreign && *first == '{' && *next == '"' &&
                           (input.data().substr(at, key - at).find('\n') != std::string_view::npos ||
                            BeginsOtlpBatch(input.data().substr(at)));
  if (is_indented) return Beginning{Layout::kJsonObjects};
  return Beginning{is_array ? Layout::kJsonArray : Layout::kLines, bracket};
}

Result<bool> RecordReader::BeginsListOrEdn(Input& input, const ReaderOptions& options) {
  Result<Beginning> beginning = FindBeginning(input, options);
  if (!beginning.ok()) return beginning.TakeError();
  return beginning->layout != Layout::kLines && beginning->layout != Layout::kJsonObjects;
}

Result<bool> RecordReader::Next() {
  Result<bool> found = NextUnwrapped();
  if (record_.translation != nullptr && found.ok() && *found && translation_.doubt)
    Warn(*translation_.doubt, translation_.warning);
  return found;
}

Result<bool> RecordReader::NextUnwrapped() {
  using Outcome = CollectedLog::Outcome;
  for (;; Consume()) {
    const bool is_in_batch = batch_.has_more();
    if (is_held_) [[unlikely]] {
      record_ = {.json = record_.form == Record::Form::kJson ? record_.json : written_};
      if (is_probed_) std::tie(record_line_, record_offset_) = std::pair(written_place_.line, written_place_.offset);
    }
    Result<bool> found = std::exchange(is_held_, false) || is_in_batch ? Result<bool>(true) : NextWritten();
    is_probed_ = false;
    if (!found.ok()) return found;
    if (std::exchange(is_piece_, false)) continue;
    const bool is_json = record_.form == Record::Form::kJson && record_.prefix.empty();
    if (*found && !is_in_batch && (probes_left_ == 0 || !is_json)) [[likely]] {
      if (is_json) lines_.NoteObject();
      return found;
    }
    JsonFailure failure;
    translation_.Clear();
    Outcome outcome = Outcome::kOther;
    if (*found) {
      outcome = is_in_batch ? TakeFromBatch(failure) : Unwrap(failure);
    } else {
      CollectedLog::LinePlace place;
      outcome = collected_.TakeUnfinished(place, record_, translation_, failure);
      if (outcome == Outcome::kOther) return false;
      written_ = {};
      record_bytes_ = own_bytes_ = line_end_bytes_ = 0;
      record_line_ = place.line;
      record_offset_ = place.offset;
      is_terminated_ = false;
    }
    if (outcome == Outcome::kOther) lines_.NoteObject();
    if (outcome == Outcome::kOther && translation_.doubt) Warn(*translation_.doubt, translation_.warning);
    if (outcome == Outcome::kEarlierRecord) {
      is_held_ = true;
      record_line_ = collected_.joined_place().line;
      record_offset_ = collected_.joined_place().offset;
    }
    if (outcome == Outcome::kFailed) return Refuse(std::move(failure));
    if (outcome != Outcome::kPiece) return true;
  }
}

CollectedLog::Outcome RecordReader::Unwrap(JsonFailure& failure) {
  using Outcome = CollectedLog::Outcome;
  --probes_left_;
  is_probed_ = true;
  written_place_ = {record_line_, record_offset_};
  if (!lines_.reads_pairs()) {
    probes_left_ = 0;
    return Outcome::kOther;
  }
  Outcome outcome = Outcome::kFailed;
  if (!BeginsOtlpBatch(record_.json)) {
    outcome = collected_.UnwrapJson(record_.json, written_place_, record_, translation_, failure);
  } else if (batch_.Open(record_.json, options_.depth_max, failure)) {
    NoteBatch();
    outcome = batch_.has_more() ? TakeFromBatch(failure) : Outcome::kPiece;
  }
  if (outcome == Outcome::kOther) return outcome;
  probes_left_ = UINT64_MAX;
  return outcome;
}

void RecordReader::NoteBatch() {
  const std::size_t around_bytes =
      std::exchange(own_bytes_, 0) - record_.json.size() + std::exchange(line_end_bytes_, 0);
  input_.Count(&InputCounts::framing_bytes, batch_.framing_bytes() + around_bytes);
  input_.Count(&InputCounts::skipped_bytes, batch_.unread_bytes());
  if (!batch_.unread_key().empty()) {
    Warn(DoubtKind::kUnreadPart, "this batch has the key " + QuotedString(batch_.unread_key()) +
                                     ", which OTLP does not; its content was not read");
  }
  if (options_.envelope && options_.envelope->is_causal) return;
  if (batch_.lacks_times()) {
    Warn(DoubtKind::kTimeGoesBack,
         "the records of one logger in this batch have no time, so their order among the others is not known");
  }
  if (batch_.is_reordered() && !std::exchange(has_reordered_, true))
    Warn(DoubtKind::kOrderedByTime, "the loggers of this batch, and of later ones, were merged by their times");
}

CollectedLog::Outcome RecordReader::TakeFromBatch(JsonFailure& failure) {
  const OtlpBatch::Taken taken = batch_.Take(translation_);
  if (const LogField* const dropped = FindField(translation_.fields, "droppedEventsCount");
      dropped != nullptr && dropped->json != "0" && NamesField(options_, "events"))
    translation_.Warn(DoubtKind::kLostLines,
                      "this span says that " + JsonOfField(*dropped) + " of its events were dropped");
  own_bytes_ = taken.size_bytes;
  record_line_ = written_place_.line + taken.line_count;
  record_offset_ = written_place_.offset + std::min(taken.position, written_.size());
  const CollectedLog::Outcome outcome = collected_.ReadMessageIn("body", record_, translation_, failure);
  record_.source = taken.source;
  return outcome;
}

void RecordReader::Warn(DoubtKind kind, std::string message) const {
  warn_({kind, {.file = input_.path(), .line = record_line_, .offset = record_offset_}, std::move(message)});
}

Result<bool> RecordReader::NextWritten() {
  while (true) {
    Result<bool> found = layout_ == Layout::kLines ? NextLine() : NextInFile();
    if (!found.ok() || *found || is_last_part()) return found;
    Status opened = OpenNextPart();
    if (!opened.ok()) return Error(fatal_error_.emplace(opened.TakeError()));
  }
}

Result<bool> RecordReader::NextInFile() {
  if (layout_ == Layout::kUnknown) {
    Status begun = BeginFile();
    if (!begun.ok()) return begun.TakeError();
  }
  if (layout_ == Layout::kEnded) return false;
  if (layout_ == Layout::kTable) return NextRow();
  if (layout_ == Layout::kJournalExport) return NextExportedEntry();
  return layout_ == Layout::kLines ? NextLine() : NextElement();
}

Status RecordReader::BeginFile() {
  if (input_.offset() > kUtf8Mark.size()) {
    warn_({DoubtKind::kZeroBytes,
           {.file = input_.path(), .line = 1},
           "the file begins with " + std::to_string(input_.offset()) +
               " zero bytes, which were skipped; a rotation with copytruncate leaves them, and may lose lines"});
  }
  Result<Beginning> beginning = FindBeginning(input_, options_);
  if (!beginning.ok()) return beginning.TakeError();
  layout_ = beginning->layout;
  if (layout_ == Layout::kJsonArray || layout_ == Layout::kEdnList) {
    closer_ = input_.data()[beginning->bracket] == '[' ? ']' : ')';
    AdvanceAs(&InputCounts::framing_bytes, beginning->bracket + 1);
  }
  wrapper_end_bytes_ = 0;
  if ((layout_ == Layout::kLines || layout_ == Layout::kJsonObjects) && options_.is_foreign && !options_.wait &&
      input_.data().starts_with('{')) {
    if (Status entered = EnterWrapper(); !entered.ok()) return entered;
  }
  const bool is_text = layout_ == Layout::kLines && !input_.data().substr(beginning->bracket).starts_with("{\"");
  return is_text && reads_text_ && lines_.reads_pairs() ? BeginLines() : Status();
}

// Whatever is wrong with the first object is reported when it is read as a record.
Status RecordReader::EnterWrapper() {
  std::size_t size = 0;
  if (layout_ == Layout::kLines && (!FindLineEnd(size).ok() || input_.data().substr(0, size).find('[') > size))
    return {};
  if (!FindElementEnd(size).ok()) return {};
  const std::optional<WrappedList> list = FindWrappedList(input_.data().substr(0, size), options_);
  if (!list) return {};
  std::size_t end = size;
  Result<char> next = PeekPastSpace(input_, end, options_.line_bytes_max);
  if (!next.ok()) return next.TakeError();
  if (end < input_.data().size() || !input_.at_end()) return {};
  if (list->has_next_page)
    warn_({DoubtKind::kLostLines, {.file = input_.path()}, "this export has a token for a further page of records"});
  layout_ = Layout::kJsonArray;
  closer_ = ']';
  wrapper_end_bytes_ = size - list->end;
  AdvanceAs(&InputCounts::framing_bytes, list->begin + 1);
  return {};
}

Status RecordReader::BeginLines() {
  const bool is_named = IsTableName(input_.path());
  const LogLimits& limits = options_.log_limits;
  const std::size_t awaited = !options_.wait ? SIZE_MAX : is_named ? 2 : 1;
  const auto peek = [&](std::size_t count) { return PeekLines(input_, awaited, count, limits.sample_bytes_max); };
  Result<std::string_view> first = peek(limits.sample_lines_max);
  if (!first.ok()) return first.TakeError();
  if (first->starts_with("__CURSOR=")) {
    layout_ = Layout::kJournalExport;
    return {};
  }
  // One quoted cell may have more lines than the sample.
  const std::size_t first_bytes = first->size();
  for (std::size_t count = limits.sample_lines_max, size = 0; size < first->size() && EndsInsideCell(*first);) {
    size = first->size();
    first = peek(count *= 4);
    if (!first.ok()) return first.TakeError();
  }
  table_ = Table::Find(*first, is_named, options_, input_.at_end() && first->size() == input_.data().size());
  if (table_) layout_ = Layout::kTable;
  if (!table_) lines_.CountAhead(first->substr(0, first_bytes));
  return {};
}

// Doubling keeps the time for a record linear, although it is parsed again. A log that still grows is not waited for.
Result<bool> RecordReader::ReadMoreOf(const char* what) {
  const std::size_t size = input_.data().size();
  if (size > options_.line_bytes_max) return TooLong(what);
  return input_.Ensure(options_.wait ? size + 1 : 2 * size + 1);
}

Result<bool> RecordReader::NextExportedEntry() {
  Result<bool> more = SkipSeparators();
  if (!more.ok() || !*more) return more;
  std::optional<std::size_t> size;
  for (translation_.Clear(); !(size = ReadExportedEntry(input_.data(), translation_.fields)) && !input_.at_end();) {
    translation_.Clear();
    more = ReadMoreOf("an entry of the journal");
    if (!more.ok()) return more;
  }
  is_line_ = false;
  is_terminated_ = size.has_value();
  BeginRecord(size.value_or(input_.data().size()));
  // Only the empty line after the last entry may be missing.
  FieldList unused;
  if (!size && ReadExportedEntry(std::string(written_) + "\n", unused) != written_.size() + 1)
    return Refuse({.at_end = true, .message = "the last entry is cut off"});
  JsonFailure failure;
  const CollectedLog::Outcome outcome =
      collected_.UnwrapJournal({record_line_, record_offset_}, record_, translation_, failure);
  is_piece_ = outcome == CollectedLog::Outcome::kPiece;
  return outcome == CollectedLog::Outcome::kFailed ? Refuse(std::move(failure)) : true;
}

Result<bool> RecordReader::NextRow() {
  while (true) {
    if (input_.data().starts_with(kUtf8Mark)) input_.ConsumeAs(&InputCounts::framing_bytes, kUtf8Mark.size());
    if (input_.data().empty() && input_.at_end()) return false;
    const Row row = ReadRow(input_.data(), table_->separator(), input_.at_end());
    const bool needs_more = row.state == Row::State::kNeedsMore;
    if (row.text_bytes > options_.line_bytes_max) return TooLong("a row");
    if (needs_more) {
      Result<bool> more = ReadMoreOf("a row");
      if (!more.ok()) return more;
      continue;
    }
    is_line_ = true;
    is_terminated_ = row.size_bytes > row.text_bytes;
    BeginRecord(row.text_bytes);
    record_bytes_ = row.size_bytes;
    line_end_bytes_ = row.size_bytes - row.text_bytes;
    line_ += row.line_count - 1;
    translation_.Clear();
    if (Result<bool> checked = CheckEncoding(); !checked.ok()) return checked;
    if (row.state == Row::State::kUnclosed) {
      return Refuse({.kind = ErrorKind::kInvalidText,
                     .at_end = true,
                     .message = "a quoted cell of this row is not closed",
                     .expected = "a quote before the separator or the line end",
                     .hint = "a quote inside a quoted cell is written twice"});
    }
    const Table::Role role =
        written_.find('\0') == std::string_view::npos ? table_->NextRole(row, written_) : Table::Role::kText;
    if (role == Table::Role::kText) {
      JsonFailure failure;
      return lines_.Read(written_, !is_terminated_, record_, translation_, failure) ? true : Refuse(std::move(failure));
    }
    if (role == Table::Role::kData) {
      record_ = {.form = Record::Form::kNamed, .text = written_};
      table_->Translate(row, translation_);
      translation_.Finish(record_);
      table_->CheckBooleans(row, translation_);
      if (row.line_count > 1) table_->AddInnerRows(written_, translation_);
      return true;
    }
    Consume(row.width() == 0 ? &InputCounts::blank_bytes : &InputCounts::framing_bytes);
  }
}

Status RecordReader::OpenNextPart() {
  Result<Input> next =
      Input::Open(options_.log.later_parts[next_part_++], std::max<std::size_t>(options_.buffer_bytes, 64));
  if (!next.ok()) return next.TakeError();
  input_.ContinueWith(std::move(*next));
  Status started = input_.DetectCompression(options_.unpacked_bytes_max);
  if (!started.ok()) return started;
  SelectEncoding(input_);
  if (reads_text_) started = SkipZeroBytes(input_);
  if (!started.ok()) return started;
  layout_ = Layout::kUnknown;
  needs_comma_ = false;
  line_ = column_ = 1;
  return {};
}

void RecordReader::BeginRecord(std::size_t size) {
  record_line_ = line_;
  record_offset_ = input_.offset();
  record_bytes_ = own_bytes_ = size;
  line_end_bytes_ = 0;
  written_ = input_.data().substr(0, size);
}

void RecordReader::Consume(ByteClass byte_class) {
  if (is_held_) return;
  input_.Count(byte_class, own_bytes_);
  input_.Count(byte_class == &InputCounts::blank_bytes ? byte_class : &InputCounts::framing_bytes, line_end_bytes_);
  if (batch_.has_more()) return;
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

void RecordReader::AdvanceAs(ByteClass byte_class, std::size_t size) {
  input_.Count(byte_class, size);
  Advance(size);
}

Result<bool> RecordReader::NextLine() {
  is_line_ = true;
  while (true) {
    std::size_t size = 0;
    Result<bool> found = FindLineEnd(size);
    if (!found.ok()) return found;
    is_terminated_ = *found;
    BeginRecord(size);
    line_end_bytes_ = is_terminated_ ? 1 : 0;
    record_bytes_ += line_end_bytes_;
    if (written_.starts_with(kUtf8Mark)) {  // of files that were concatenated
      written_.remove_prefix(kUtf8Mark.size());
      input_.Count(&InputCounts::framing_bytes, kUtf8Mark.size());
    }
    if (!is_terminated_) {
      // Space that the file system had set aside and the writer did not reach.
      const std::size_t last = written_.find_last_not_of('\0');
      const bool is_cut = !written_.empty() || input_.ends_inside_character();
      if (last == std::string_view::npos && is_cut)
        cut_ = {.file = input_.path(), .line = line_, .offset = record_offset_};
      const std::size_t kept = last == std::string_view::npos ? 0 : last + 1;
      input_.Count(&InputCounts::blank_bytes, written_.size() - kept);
      written_ = written_.substr(0, kept);
    }
    own_bytes_ = written_.size();
    record_ = {.json = written_};
    if (written_.starts_with("{\"")) return true;
    if (written_.find_first_not_of(kRecordSpace) != std::string_view::npos) return ReadOtherLine();
    Consume(&InputCounts::blank_bytes);
    if (!is_terminated_) return false;
  }
}

// The bytes up to the next line feed, or up to the end of the file (false).
Result<bool> RecordReader::FindLineEnd(std::size_t& size) {
  for (size = 0;;) {
    const std::string_view data = input_.data();
    size = std::min(data.find('\n', size), data.size());
    if (size > options_.line_bytes_max) return TooLong("a line");
    if (size < data.size()) return true;
    if (input_.at_end()) return false;
    Result<bool> more = input_.Ensure(size + 1);
    if (!more.ok()) return more;
  }
}

Result<bool> RecordReader::ReadOtherLine() {
  using Outcome = CollectedLog::Outcome;
  constexpr std::size_t kTraceBytes = 2'048;
  if (input_.data().size() < kTraceBytes && !options_.wait && TraceMargins::LooksAhead(written_)) {
    const auto begin = static_cast<std::size_t>(written_.data() - input_.data().data());
    if (Result<bool> more = input_.Ensure(kTraceBytes); !more.ok()) return more;
    record_.json = written_ = input_.data().substr(begin, written_.size());
  }
  const std::string_view text = TrimBlanks(written_);
  const bool is_json =
      text.starts_with("{\"") || (text.starts_with('{') && !text.starts_with("{:") && !lines_.reads_pairs());
  if (!reads_text_ || (is_json && !lines_.IsQuotedSource(written_))) return true;
  translation_.Clear();
  Result<bool> checked = CheckEncoding();
  if (checked.ok()) checked = CheckLineEnds();
  if (!checked.ok()) return checked;
  JsonFailure failure;
  if (text == "{" && written_.starts_with('{') && lines_.reads_pairs()) checked = NoteIndentedObject();
  if (!checked.ok()) return checked;
  Outcome outcome = collected_.UnwrapCri(written_, {record_line_, record_offset_}, record_, translation_, failure);
  if (outcome == Outcome::kOther && !lines_.Read(written_, !is_terminated_, record_, translation_, failure)) {
    const bool is_read = failure.kind == ErrorKind::kInvalidText && failure.at_end && ReadIfContinued(failure);
    if (!is_read) outcome = Outcome::kFailed;
  }
  is_piece_ = outcome == Outcome::kPiece;
  return outcome == Outcome::kFailed ? Refuse(std::move(failure)) : true;
}

// A logger may write the line ends of a stack trace inside a quoted value.
bool RecordReader::ReadIfContinued(JsonFailure& failure) {
  const auto begin = static_cast<std::size_t>(written_.data() - input_.data().data());
  const bool has_more = is_terminated_ && input_.Ensure(record_bytes_ + 2).ok();
  written_ = input_.data().substr(begin, written_.size());
  const std::string_view next = input_.data().substr(std::min(record_bytes_, input_.data().size()));
  if (!has_more || !(next.starts_with("  ") || next.starts_with('\t'))) return false;
  translation_.Clear();
  translation_.is_continued = true;
  return lines_.Read(written_, false, record_, translation_, failure);
}

// A log that begins with text is read line by line. An indented object in it may be a dump, or an event.
Result<bool> RecordReader::NoteIndentedObject() {
  if (options_.wait) return true;
  const auto begin = static_cast<std::size_t>(written_.data() - input_.data().data());
  Result<bool> more = input_.Ensure(std::min(options_.log_limits.sample_bytes_max, options_.buffer_bytes / 2));
  if (!more.ok()) return more;
  written_ = input_.data().substr(begin, written_.size());
  const std::string_view rest = input_.data().substr(begin);
  if (JsonCursor cursor(rest, JsonBracketsMax(options_.depth_max)); cursor.SkipAny())
    lines_.AddInnerLines({InnerLines::Cause::kIndentedObject, {rest.substr(0, cursor.position())}}, 0, "",
                         translation_);
  return true;
}

Result<bool> RecordReader::CheckEncoding() {
  if (!input_.utf16() || !HasOtherEncoding(written_, input_.utf16()->is_big_endian())) return true;
  return Refuse({.kind = ErrorKind::kInvalidText,
                 .message = "the file begins as UTF-16, and changes its encoding in this line",
                 .expected = "one encoding for the whole file",
                 .hint = "split the file here, convert each part to UTF-8 with `iconv`, and join them"});
}

// A progress bar writes carriage returns too, so only a file that has no other line end is refused.
Result<bool> RecordReader::CheckLineEnds() {
  const std::string_view text = TrimBlanks(written_);
  if (text.find('\r') == std::string_view::npos) return true;
  if (record_line_ == 1 && input_.at_end() && input_.data().size() == record_bytes_) {
    return Refuse({.kind = ErrorKind::kInvalidText,
                   .position = written_.find('\r'),
                   .message = "the file has carriage returns where its lines seem to end",
                   .hint = kLineEndHint});
  }
  translation_.has_carriage_return = true;
  if (lines_.reads_pairs()) Warn(DoubtKind::kCarriageReturn, std::string("this was read as one line: ") + kLineEndHint);
  return true;
}

// Text between objects keeps its indentation, by which a stack trace shows.
Result<bool> RecordReader::BeginsIndentedText() {
  if ((layout_ != Layout::kJsonObjects && layout_ != Layout::kEdn) || discards_ > 0) return false;
  for (std::size_t at = 0; at < options_.log_limits.sample_bytes_max; ++at) {
    Result<bool> more = input_.Ensure(at + 1);
    if (!more.ok() || !*more) return more;
    const char c = input_.data()[at];
    if (c == ' ' || c == '\t') continue;
    return std::string_view("{#;,\r\n").find(c) == std::string_view::npos ||
           lines_.IsQuotedSource(input_.data().substr(0, at));
  }
  return false;
}

Result<bool> RecordReader::SkipSeparators() {
  ByteClass byte_class = nullptr;
  for (bool is_comment = false;; AdvanceAs(byte_class, 1)) {
    Result<bool> more = input_.Ensure(1);
    if (!more.ok() || !*more) return more;
    const char c = input_.data()[0];
    const bool is_blank = kRecordSpace.find(c) != std::string_view::npos;
    byte_class = is_blank ? &InputCounts::blank_bytes : &InputCounts::framing_bytes;
    is_comment =
        (c == ';' && layout_ != Layout::kJsonArray && layout_ != Layout::kJsonObjects) || (is_comment && c != '\n');
    if (is_blank && column_ == 1 && !is_comment) {
      more = BeginsIndentedText();
      if (!more.ok() || *more) return more;
    }
    if (is_comment || is_blank) continue;
    if (c == '#' && is_edn()) {
      more = input_.Ensure(2);
      if (!more.ok()) return more;
      if (!input_.data().starts_with("#_")) return true;
      ++discards_;
      AdvanceAs(&InputCounts::framing_bytes, 1);
      continue;
    }
    if (c != ',' || !(is_edn() || std::exchange(needs_comma_, false))) return true;
  }
}

Result<bool> RecordReader::NextElement() {
  Result<bool> more = SkipSeparators();
  for (; more.ok() && *more && discards_ > 0; more = SkipSeparators()) {
    --discards_;
    more = ReadElement();
    if (!more.ok() || !*more) return more;
    Consume(&InputCounts::framing_bytes);
  }
  const bool is_list = layout_ == Layout::kJsonArray || layout_ == Layout::kEdnList;
  if (more.ok() && *more && is_list && input_.data()[0] == closer_) {
    AdvanceAs(&InputCounts::framing_bytes, 1 + wrapper_end_bytes_);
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
  if (layout_ == Layout::kEdn || layout_ == Layout::kJsonObjects) return NextLine();
  return Fatal(kind, "an element of the list is no event", "`{`");
}

Result<bool> RecordReader::ReadElement() {
  std::size_t size = 0;
  Result<bool> found = FindElementEnd(size);
  if (!found.ok()) return found;
  is_line_ = false;
  is_terminated_ = *found;
  needs_comma_ = layout_ == Layout::kJsonArray;
  BeginRecord(size);
  record_ = {.json = written_};
  if (!is_edn() || written_.starts_with("{\"")) return true;
  JsonFailure failure;
  std::size_t end = 0;
  if (!TranslateEdn(written_, options_.depth_max, translation_.json, end, failure)) {
    // A map that is not closed takes in all later ones, so the place to show is its beginning.
    if (failure.at_end) failure.position = 0;
    failure.at_end = failure.at_end && written_.find('\n') == std::string_view::npos;
    return Refuse(std::move(failure));
  }
  record_bytes_ = own_bytes_ = end;
  is_terminated_ = true;
  record_ = {.form = Record::Form::kEdn, .json = translation_.json};
  return true;
}

// The bytes up to the bracket that closes the first one, or up to the end of the file (false).
Result<bool> RecordReader::FindElementEnd(std::size_t& size) {
  std::size_t depth = 0;
  bool is_string = false;
  bool is_escaped = false;
  bool is_comment = false;
  const bool is_atom = std::string_view("{[(#").find(input_.data()[0]) == std::string_view::npos;  // after `#_`
  for (size = 0; size <= options_.line_bytes_max;) {
    if (size == input_.data().size()) {
      Result<bool> more = input_.Ensure(size + 1);
      if (!more.ok() || !*more) return more;
    }
    const std::string_view data = input_.data();
    if (!is_escaped && !is_atom)
      size = SkipUnmarked(data, size, std::min<std::size_t>(data.size() - 1, options_.line_bytes_max));
    const char c = data[size++];
    if (std::exchange(is_escaped, false)) continue;
    is_comment = (c == ';' && !is_string) || (is_comment && c != '\n');
    if (is_comment) continue;
    is_escaped = c == '\\';
    is_string = is_string != (c == '"');
    if (is_string) continue;
    if (is_atom && kRecordSpace.find(c) != std::string_view::npos) return true;
    if (c == '{' || c == '[' || c == '(') ++depth;
    if ((c == '}' || c == ']' || c == ')') && (depth == 0 || --depth == 0)) return true;
  }
  return TooLong("an event");
}

bool RecordReader::Repair(JsonFailure& failure) {
  if (!lines_.reads_pairs() || record_.has_values || std::exchange(record_.is_repaired, true)) return false;
  if (record_.translation == nullptr) translation_.Clear();
  translation_.fields.clear();
  LooseJson json(record_.json, options_.depth_max, translation_.ambiguous);
  const bool is_read = json.Members(translation_.fields);
  if (!is_read && json.IsAtEnd() && !failure.at_end) {
    failure = {.position = record_.json.size(), .at_end = true, .message = "the line ends inside its JSON text"};
  }
  if (!is_read || !json.IsAtEnd()) return false;
  if (record_.form == Record::Form::kJson) record_.form = Record::Form::kMixed;
  translation_.Finish(record_);
  return true;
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
  if (is_line_ && has_return && !failure.at_end) failure.hint = kLineEndHint;
  if (is_line_ && failure.at_end && record_line_ == 1)
    failure.hint = "JSON lines have one whole object a line; this looks like JSON spread over several";
  if (is_line_ && !reads_text_ && failure.hint.empty() && failure.position == 0 && !written_.starts_with('{'))
    failure.hint = kSkipTextHint;
  return Refuse(std::move(failure));
}

Result<bool> RecordReader::Refuse(JsonFailure failure) {
  if (failure.at_end && !is_terminated_ && is_last_part()) {
    Consume(&InputCounts::skipped_bytes);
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
