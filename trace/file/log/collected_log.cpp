#include "trace/file/log/collected_log.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/file/little_endian.h"
#include "trace/file/log/field_use.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/file/log/loss_notice.h"
#include "trace/file/log/otlp.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

// journald writes a value that is not printable UTF-8 as an array of its bytes.
std::optional<std::string> TextOfBytes(const LogField& field) {
  if (!field.value || field.value->kind() != ValueKind::kSequence || field.value->elements().empty())
    return std::nullopt;
  std::string text;
  for (const Value& byte : field.value->elements()) {
    if (byte.kind() != ValueKind::kInt || !std::in_range<unsigned char>(byte.as_int())) return std::nullopt;
    text += static_cast<char>(byte.as_int());
  }
  text.resize(text.find_last_not_of("\r\n") + 1);
  return text;
}

bool IsJournalKey(std::string_view key) { return key == "__CURSOR" || key == "__REALTIME_TIMESTAMP"; }

constexpr std::size_t kDockerPieceBytes = 16U << 10U;

// The exports of Loki, CloudWatch and Google Cloud, by the key of the message and two others.
struct ExportForm {
  std::string_view message;
  std::array<std::string_view, 2> marks;
};
constexpr std::array<ExportForm, 3> kExportForms = {{{"line", {"labels", "timestamp"}},
                                                     {"message", {"ingestionTime", "timestamp"}},
                                                     {"textPayload", {"insertId", "timestamp"}}}};

// The key of the message; empty if the record is of no such export. `has` tests for a key.
template <typename Has>
std::string_view ExportedMessageKey(std::size_t field_count, const Has& has) {
  for (const ExportForm& form : kExportForms) {
    const bool is_loki = &form == kExportForms.data();
    if (!has(form.message) || !has(form.marks[1]) || (is_loki && field_count > 3)) continue;
    if (has(form.marks[0]) || (is_loki && field_count == 2)) return form.message;
  }
  return {};
}

// Without quotes; empty if there is no such field.
std::string WrapperText(const FieldList& fields, std::string_view key) {
  const LogField* const field = FindField(fields, key);
  if (field == nullptr) return "";
  const std::string* const text = TextOfField(*field);
  return text != nullptr ? *text : JsonOfField(*field);
}

bool IsListOfObjects(const LogField& field) {
  return field.value && field.value->kind() == ValueKind::kSequence && !field.value->elements().empty() &&
         field.value->elements().front().kind() == ValueKind::kRecord;
}

// Whether the line goes on in a later record, if a forwarder has noted that beside Docker's fields.
std::optional<bool> StatedContinuation(const FieldList& fields) {
  if (WrapperText(fields, "partial_message") == "true") return WrapperText(fields, "partial_last") != "true";
  const std::string tag = WrapperText(fields, FindField(fields, "_p") != nullptr ? "_p" : "logtag");
  return tag == "P" || tag == "F" ? std::optional(tag == "P") : std::nullopt;
}

}  // namespace

bool MayBeCollected(const std::vector<Value::Field>& fields) {
  const auto has = [&](std::string_view key) { return std::ranges::count(fields, key, &Value::Field::first) > 0; };
  for (const auto& [key, value] : fields) {
    switch (key.size()) {
      case 3:
        if (key[0] == 'l' && key == "log" && has("stream")) return true;
        break;
      case 8:
      case 20:
        if (key[0] == '_' && IsJournalKey(key)) return true;
        break;
      case 9:
        if (key == "timestamp" && !ExportedMessageKey(fields.size(), has).empty()) return true;
        break;
      case 12:
      case 13:
      case 14:
        if (key[0] == 'r' && IsOtlpKey(key)) return true;
        break;
      default: break;
    }
  }
  return false;
}

bool IsJournalEntry(std::string_view text) {
  JsonCursor cursor(text, 4);
  std::string_view key;
  for (cursor.EnterObject(); cursor.NextKey(key); cursor.SkipAny()) {
    if (IsJournalKey(key)) return true;
  }
  return false;
}

std::optional<std::size_t> ReadExportedEntry(std::string_view text, FieldList& fields) {
  constexpr std::size_t kValueLengthBytes = 8;
  for (std::size_t at = 0;;) {
    const std::size_t feed = text.find('\n', at);
    if (feed == std::string_view::npos) return std::nullopt;
    std::string_view line = text.substr(at, feed - at);
    if (line.ends_with('\r')) line.remove_suffix(1);
    at = feed + 1;
    if (line.empty()) return at;
    const std::size_t equals = line.find('=');
    std::string_view value = line.substr(equals + 1);
    if (equals == std::string_view::npos) {
      // A binary value follows its name, with its length before it.
      if (text.size() - at <= kValueLengthBytes) return std::nullopt;
      const std::uint64_t size = Get64(text.data() + at);
      if (size >= text.size() - at - kValueLengthBytes) return std::nullopt;
      value = text.substr(at + kValueLengthBytes, size);
      at += kValueLengthBytes + size + 1;
      value = value.substr(0, value.find_last_not_of("\r\n") + 1);
    }
    LogField& field = fields.emplace_back(LogField{.rank = LogField::Rank::kWrapper});
    AppendAsUtf8(line.substr(0, equals), field.key);
    DropColourCodes(field.key);
    IsJsonNumber(value) ? AssignLogLiteral(value, field) : AssignLogText(value, field);
  }
}

CollectedLog::Outcome CollectedLog::UnwrapJson(std::string_view json, LinePlace place, Record& record, Translation& out,
                                               JsonFailure& failure) {
  FieldList fields;
  LooseJson loose(json, options_.depth_max, out.ambiguous);
  if (!loose.Members(fields) || !loose.IsAtEnd()) return Outcome::kOther;
  const auto has = [&](std::string_view key) { return FindField(fields, key) != nullptr; };
  const std::string_view exported = ExportedMessageKey(fields.size(), has);
  const bool is_journal = std::ranges::any_of(fields, IsJournalKey, &LogField::key);
  if (lines_.counts().first_keys.empty() && !has("log") && !is_journal && exported.empty()) {
    for (const LogField& field : fields) lines_.counts().first_keys.insert(field.key);
  }
  const auto batch = std::ranges::find_if(fields, IsOtlpKey, &LogField::key);
  if (batch != fields.end() && IsListOfObjects(*batch) && !NamesField(options_, batch->key)) {
    out.Warn(DoubtKind::kUnreadPart, "the records in `" + batch->key +
                                         "` were not read as lines: a batch of OTLP must have keys in lowerCamelCase, "
                                         "and begin with resourceLogs or resourceSpans");
  }
  for (LogField& field : fields) field.rank = LogField::Rank::kWrapper;
  if (!is_journal && exported.empty()) return UnwrapDocker(std::move(fields), place, record, out, failure);
  out.fields = std::move(fields);
  if (!is_journal) return ReadMessageIn(exported, record, out, failure);
  for (LogField& field : out.fields) {
    if (const std::optional<std::string> text = TextOfBytes(field)) AssignLogText(*text, field);
    // The journal's own counters and times are numbers, as in the export format.
    const std::string* const digits = field.key.starts_with("__") ? TextOfField(field) : nullptr;
    if (digits != nullptr && IsJsonNumber(*digits)) AssignLogLiteral(std::string(*digits), field);
  }
  return UnwrapJournal(place, record, out, failure);
}

// Docker's driver marks the pieces of a line, and journald itself those of a line beyond its LineMax.
CollectedLog::Outcome CollectedLog::UnwrapJournal(LinePlace place, Record& record, Translation& out,
                                                  JsonFailure& failure) {
  if (std::optional<std::string> loss = FindJournalLoss(out.fields, options_)) {
    out.Warn(DoubtKind::kLostLines, std::move(*loss));
    return ReadMessageIn("MESSAGE", record, out, failure);
  }
  const auto text_of = [&](std::string_view key) { return WrapperText(out.fields, key); };
  const std::string last = text_of("CONTAINER_PARTIAL_LAST");
  const bool goes_on = last.empty()
                           ? text_of("CONTAINER_PARTIAL_MESSAGE") == "true" || text_of("_LINE_BREAK") == "line-max"
                           : last != "true";
  if (!goes_on && last.empty() && streams_.empty()) return ReadMessageIn("MESSAGE", record, out, failure);
  std::string name = text_of("CONTAINER_PARTIAL_ID");
  if (name.empty()) name = text_of("CONTAINER_ID") + " " + text_of("_STREAM_ID") + " " + text_of("PRIORITY");
  if (!goes_on && last.empty() && !streams_.contains(name)) return ReadMessageIn("MESSAGE", record, out, failure);
  const auto [stream, is_new] = streams_.try_emplace(name, Pieces{.collector = Collector::kJournal});
  Pieces& pieces = stream->second;
  Append(pieces, text_of("MESSAGE"), place);
  const std::string ordinal = text_of("CONTAINER_PARTIAL_ORDINAL");
  pieces.has_gap = pieces.has_gap || (!ordinal.empty() && ordinal != std::to_string(pieces.count));
  if (is_new) pieces.fields = std::move(out.fields);
  return goes_on ? Keep(failure) : Finish(stream, false, record, out, failure);
}

CollectedLog::Outcome CollectedLog::ReadMessageIn(std::string_view key, Record& record, Translation& out,
                                                  JsonFailure& failure) {
  const LogField* const field = FindField(out.fields, key);
  if (const std::string* const message = field != nullptr ? TextOfField(*field) : nullptr) {
    message_ = *message;
    return lines_.ReadMessage(message_, false, record, out, failure) ? Outcome::kRecord : Outcome::kFailed;
  }
  record = {.form = Record::Form::kNamed};
  out.Finish(record);
  return Outcome::kRecord;
}

CollectedLog::Outcome CollectedLog::UnwrapDocker(FieldList fields, LinePlace place, Record& record, Translation& out,
                                                 JsonFailure& failure) {
  const auto log = std::ranges::find(fields, "log", &LogField::key);
  const LogField* const stream = FindField(fields, "stream");
  if (log == fields.end() || stream == nullptr) return Outcome::kOther;
  const std::string* const text = TextOfField(*log);
  const std::string* const name = TextOfField(*stream);
  if (text == nullptr || name == nullptr || (*name != "stdout" && *name != "stderr")) return Outcome::kOther;
  const std::optional<bool> stated = StatedContinuation(fields);
  const auto [entry, is_new] = streams_.try_emplace(*name + " " + WrapperText(fields, "container_id"));
  Pieces& pieces = entry->second;
  if (!is_new && !stated && WasWholeLine(pieces, *text)) {
    has_bare_lines_ = true;
    const Outcome outcome = Finish(entry, false, record, out, failure);
    return outcome == Outcome::kRecord ? Outcome::kEarlierRecord : outcome;
  }
  Append(pieces, *text, place);
  const bool goes_on = stated ? *stated : IsPieceOfDocker(*text);
  if (is_new) {
    fields.erase(log);
    pieces.fields = std::move(fields);
  }
  if (!goes_on) return Finish(entry, false, record, out, failure);
  if (!stated) pieces.guessed_cuts.push_back(pieces.text.size());
  return Keep(failure);
}

bool CollectedLog::IsPieceOfDocker(std::string_view text) {
  has_line_feeds_ = has_line_feeds_ || text.ends_with('\n');
  if (text.ends_with('\n')) return false;
  if ((has_line_feeds_ && !has_bare_lines_) || text.size() >= kDockerPieceBytes || IsCutJson(text)) return true;
  has_bare_lines_ = has_bare_lines_ || !has_line_feeds_;
  return false;
}

bool CollectedLog::IsCutJson(std::string_view text) const {
  JsonCursor cursor(text, JsonBracketsMax(options_.depth_max));
  return text.starts_with("{\"") && !cursor.SkipAny() && cursor.failure().at_end;
}

// Docker cuts only at 16 KiB. Any other record without a line feed is whole if the next one begins as it does.
bool CollectedLog::WasWholeLine(const Pieces& pieces, std::string_view next) const {
  if (pieces.guessed_cuts.empty() || pieces.text.size() % kDockerPieceBytes == 0) return false;
  if (!pieces.text.starts_with("{\"")) return BeginAlike(pieces.text, next);
  return next.starts_with("{\"") && !IsCutJson(pieces.text);
}

void CollectedLog::Append(Pieces& pieces, std::string_view text, LinePlace place) {
  pieces.text += text;
  pieces.place = place;
  pieces.lines_before = line_count_;
  ++pieces.count;
  kept_bytes_ += text.size() + 1;
}

CollectedLog::Outcome CollectedLog::UnwrapCri(std::string_view line, LinePlace place, Record& record, Translation& out,
                                              JsonFailure& failure) {
  constexpr std::size_t kTagEnd = std::string_view(" stdout F").size();
  const std::size_t blank = line.find(' ');
  if (blank == std::string_view::npos || blank < 20 || line[4] != '-' || line[10] != 'T') return Outcome::kOther;
  if (line.ends_with('\r')) line.remove_suffix(1);
  const std::string_view rest = line.substr(blank);
  if (!(rest.starts_with(" stdout ") || rest.starts_with(" stderr ")) || rest.size() < kTagEnd) return Outcome::kOther;
  const char tag = rest[kTagEnd - 1];
  if ((tag != 'F' && tag != 'P') || (rest.size() > kTagEnd && rest[kTagEnd] != ' ')) return Outcome::kOther;
  const auto [stream, is_new] =
      streams_.try_emplace(std::string(rest.substr(1, 6)), Pieces{.collector = Collector::kCri});
  Pieces& pieces = stream->second;
  Append(pieces, is_new ? line : rest.substr(std::min(kTagEnd + 1, rest.size())), place);
  if (is_new) {
    constexpr std::size_t kUsualFields = 7;
    pieces.fields.reserve(kUsualFields);
    pieces.fields.push_back(TextField("time", line.substr(0, blank), LogField::Rank::kCopy));
    pieces.fields.push_back(TextField("stream", stream->first, LogField::Rank::kCopy));
    pieces.text[blank + kTagEnd - 1] = 'F';
  }
  return tag == 'P' ? Keep(failure) : Finish(stream, false, record, out, failure);
}

CollectedLog::Outcome CollectedLog::Keep(JsonFailure& failure) const {
  constexpr std::size_t kStreamsMax = 1'000;
  if (kept_bytes_ <= options_.line_bytes_max && streams_.size() <= kStreamsMax) return Outcome::kPiece;
  failure = {.kind = ErrorKind::kTooLong,
             .message = streams_.size() > kStreamsMax
                            ? "more than " + std::to_string(kStreamsMax) + " lines lack their last piece"
                            : "the pieces of a container's line are longer than " +
                                  std::to_string(options_.line_bytes_max) + " bytes, the limit line_bytes_max"};
  return Outcome::kFailed;
}

CollectedLog::Outcome CollectedLog::Finish(Streams::iterator stream, bool may_be_cut, Record& record, Translation& out,
                                           JsonFailure& failure) {
  Pieces whole = std::move(streams_.extract(stream).mapped());
  kept_bytes_ -= whole.text.size() + whole.count;
  joined_place_ = whole.place;
  message_ = std::move(whole.text);
  out.fields = std::move(whole.fields);
  if (whole.collector == Collector::kDocker) out.originals.push_back(TextField("log", message_));
  if (whole.collector == Collector::kJournal) {
    std::erase_if(out.fields, [](const LogField& field) { return field.key == "MESSAGE"; });
    out.fields.push_back(TextField("MESSAGE", message_, LogField::Rank::kWrapper));
    if (whole.has_gap || may_be_cut)
      out.Warn(DoubtKind::kLostLines, "a piece of this line is missing from the journal");
  }
  if (line_count_++ > whole.lines_before && !whole.guessed_cuts.empty()) {
    out.Warn(DoubtKind::kJoinedLines,
             "this record has no line feed, so it waited for its rest, and was read after later ones");
  }
  const std::size_t wrapper_count = out.fields.size();
  const std::size_t margin = message_.find(' ') + std::string_view(" stdout F ").size();
  if (!(whole.collector == Collector::kCri ? lines_.Read(message_, may_be_cut, record, out, failure, margin)
                                           : lines_.ReadMessage(message_, may_be_cut, record, out, failure)))
    return Outcome::kFailed;
  whole.guessed_cuts.resize(std::min<std::size_t>(whole.guessed_cuts.size(), whole.count - 1));
  if (whole.guessed_cuts.empty() || !out.inner_lines.empty() || message_.starts_with('{')) return Outcome::kRecord;
  const LineSplit split{InnerLines::Cause::kPieces, CutLineAt(message_, whole.guessed_cuts)};
  lines_.AddInnerLines(split, wrapper_count, message_, out);
  return Outcome::kRecord;
}

CollectedLog::Outcome CollectedLog::TakeUnfinished(LinePlace& place, Record& record, Translation& out,
                                                   JsonFailure& failure) {
  if (streams_.empty()) return Outcome::kOther;
  const auto first =
      std::ranges::min_element(streams_, {}, [](const auto& stream) { return stream.second.place.line; });
  place = first->second.place;
  return Finish(first, true, record, out, failure);
}

}  // namespace kelpie::trace::file
