#include "trace/file/log/collected_log.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"

namespace kelpie::trace::file {

namespace {

// journald writes a value that is not printable UTF-8 as an array of its bytes.
std::optional<std::string> TextOfBytes(std::string_view json) {
  if (!json.starts_with('[')) return std::nullopt;
  std::string text;
  for (const char* at = json.data(); *at != ']';) {
    unsigned char byte = 0;
    const auto [stop, error] = std::from_chars(at + 1, json.data() + json.size(), byte);
    if (error != std::errc() || (*stop != ',' && *stop != ']')) return std::nullopt;
    text += static_cast<char>(byte);
    at = stop;
  }
  text.resize(text.find_last_not_of("\r\n") + 1);
  return text;
}

bool IsJournalKey(std::string_view key) { return key == "__CURSOR" || key == "__REALTIME_TIMESTAMP"; }

}  // namespace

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
      std::uint64_t size = 0;
      for (std::size_t i = kValueLengthBytes; i-- > 0;) size = size << 8U | static_cast<unsigned char>(text[at + i]);
      if (size >= text.size() - at - kValueLengthBytes) return std::nullopt;
      value = text.substr(at + kValueLengthBytes, size);
      at += kValueLengthBytes + size + 1;
      value = value.substr(0, value.find_last_not_of("\r\n") + 1);
    }
    LogField& field = fields.emplace_back(LogField{.rank = LogField::Rank::kWrapper});
    AppendAsUtf8(line.substr(0, equals), field.key);
    field.json = IsJsonNumber(value) ? std::string(value) : LogString(value);
  }
}

CollectedLog::Outcome CollectedLog::UnwrapJson(std::string_view json, LinePlace place, Record& record, Translation& out,
                                               JsonFailure& failure) {
  FieldList fields;
  LooseJson loose(json, brackets_max_, out.ambiguous);
  if (!loose.Members(fields) || !loose.IsAtEnd()) return Outcome::kOther;
  if (lines_.counts().first_keys.empty() && FindField(fields, "log") == nullptr &&
      std::ranges::none_of(fields, IsJournalKey, &LogField::key)) {
    for (const LogField& field : fields) lines_.counts().first_keys.insert(field.key);
  }
  for (LogField& field : fields) field.rank = LogField::Rank::kWrapper;
  if (std::ranges::none_of(fields, IsJournalKey, &LogField::key))
    return UnwrapDocker(std::move(fields), place, record, out, failure);
  for (LogField& field : fields) {
    if (const std::optional<std::string> text = TextOfBytes(field.json)) field.json = LogString(*text);
  }
  out.fields = std::move(fields);
  return ReadMessageIn("MESSAGE", record, out, failure);
}

CollectedLog::Outcome CollectedLog::ReadMessageIn(std::string_view key, Record& record, Translation& out,
                                                  JsonFailure& failure) {
  const LogField* const field = FindField(out.fields, key);
  if (std::optional<std::string> message = field != nullptr ? StringOfJson(field->json) : std::nullopt) {
    message_ = std::move(*message);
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
  const std::optional<std::string> text = StringOfJson(log->json);
  if (!text || (stream->json != "\"stdout\"" && stream->json != "\"stderr\"")) return Outcome::kOther;
  std::optional<Pieces>& pieces = streams_[stream->json == "\"stderr\"" ? 1 : 0];
  fields.erase(log);
  if (!pieces) pieces = {.fields = std::move(fields)};
  pieces->text += *text;
  pieces->place = place;
  return IsPieceOfDocker(*text) ? Keep(*pieces, failure) : Finish(pieces, false, record, out, failure);
}

bool CollectedLog::IsPieceOfDocker(std::string_view text) {
  constexpr std::size_t kPieceBytes = 16U << 10U;
  has_line_feeds_ = has_line_feeds_ || text.ends_with('\n');
  if (text.ends_with('\n')) return false;
  if (has_line_feeds_ || text.size() >= kPieceBytes) return true;
  JsonCursor cursor(text, brackets_max_);
  return text.starts_with("{\"") && !cursor.SkipAny() && cursor.failure().at_end;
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
  std::optional<Pieces>& pieces = streams_[rest.starts_with(" stderr") ? 1 : 0];
  if (pieces) {
    pieces->text += rest.substr(std::min(kTagEnd + 1, rest.size()));
  } else {
    pieces = {.text = std::string(line),
              .fields = {{"time", LogString(line.substr(0, blank)), LogField::Rank::kCopy},
                         {"stream", LogString(rest.substr(1, 6)), LogField::Rank::kCopy}},
              .is_cri = true};
    pieces->text[blank + kTagEnd - 1] = 'F';
  }
  pieces->place = place;
  return tag == 'P' ? Keep(*pieces, failure) : Finish(pieces, false, record, out, failure);
}

CollectedLog::Outcome CollectedLog::Keep(const Pieces& pieces, JsonFailure& failure) const {
  if (pieces.text.size() <= line_bytes_max_) return Outcome::kPiece;
  failure = {.kind = ErrorKind::kTooLong,
             .message = "the pieces of a container's line are longer than " + std::to_string(line_bytes_max_) +
                        " bytes, the limit line_bytes_max"};
  return Outcome::kFailed;
}

CollectedLog::Outcome CollectedLog::Finish(std::optional<Pieces>& pieces, bool may_be_cut, Record& record,
                                           Translation& out, JsonFailure& failure) {
  Pieces whole = std::exchange(pieces, std::nullopt).value_or(Pieces());
  message_ = std::move(whole.text);
  out.fields = std::move(whole.fields);
  if (!whole.is_cri) out.originals.push_back({"log", LogString(message_)});
  const bool is_read = whole.is_cri ? lines_.Read(message_, may_be_cut, record, out, failure)
                                    : lines_.ReadMessage(message_, may_be_cut, record, out, failure);
  return is_read ? Outcome::kRecord : Outcome::kFailed;
}

CollectedLog::Outcome CollectedLog::TakeUnfinished(LinePlace& place, Record& record, Translation& out,
                                                   JsonFailure& failure) {
  std::optional<Pieces>& first = *std::ranges::min_element(
      streams_, {}, [](const std::optional<Pieces>& pieces) { return pieces ? pieces->place.line : UINT64_MAX; });
  if (!first) return Outcome::kOther;
  place = first->place;
  return Finish(first, true, record, out, failure);
}

}  // namespace kelpie::trace::file
