#include "trace/file/log/text_line.h"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "trace/file/log/edn.h"
#include "trace/file/log/line_pairs.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/file/log/loss_notice.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kLineSpace = " \t";
constexpr std::size_t kNowhere = std::string_view::npos;

// Whether the text begins with `{"key":`, or with as much of it as fits before the line ends.
bool BeginsJsonObject(std::string_view text) {
  const std::size_t open = text.starts_with("{\"") ? 1 : text.find_first_not_of(" \t\r\n", 1);
  if (open == kNowhere || text[open] != '"') return false;
  const std::size_t close = text.find('"', open + 1);
  const std::size_t colon = close == kNowhere ? close : text.find_first_not_of(kLineSpace, close + 1);
  return colon == kNowhere || text[colon] == ':';
}

// Whether the text is the end of a JSON object whose beginning is missing.
bool IsJsonRemnant(std::string_view text) {
  return text.ends_with('}') && text.find("\":") < text.find('{') &&
         std::ranges::count(text, '}') > std::ranges::count(text, '{');
}

// Whether a line that has no `{"key":` may be a JSON object whose first bytes are damaged.
bool IsDamagedOpening(std::string_view line) {
  line = TrimBlanks(line);
  if (!line.starts_with('{') || line.starts_with("{:")) return false;
  const std::string_view rest = TrimBlanks(line.substr(1));
  return rest.empty() || rest[0] == '"' || rest[0] == '\'' || rest.find("\":") != kNowhere;
}

JsonFailure LineDamage(std::size_t position, std::string_view line, std::string message) {
  return {.position = position,
          .message = std::move(message),
          .found = QuotedString(Utf8Prefix(line.substr(position), 60)),
          .expected = "one whole event on a line",
          .hint = "two writers may have shared the file; repair or remove the line"};
}

// Reads one line. It finds the objects first, and then the pairs around them.
class LineParser {
 public:
  struct Options {
    int depth_max = 0;
    bool reads_pairs = true;
    bool reserves_names = false;
    bool may_be_cut = false;
    std::string_view text;       // the field `text`, if it is more than the line
    bool begins_object = false;  // it is the first brace of an object over several lines
  };

  LineParser(std::string_view line, const Options& options, LineCounts& counts, Translation& out)
      : line_(line), options_(options), counts_(counts), out_(out) {}

  bool Read(Record& record, JsonFailure& failure) {
    FindObjects();
    std::vector<ObjectSpan> spans;
    spans.reserve(objects_.size());
    for (const Object& object : objects_) spans.push_back(object.span);
    const LinePairs pairs(line_, std::move(spans));
    for (Object& object : objects_)
      object.is_value = options_.reads_pairs && pairs.PairAt(object.span.begin) != nullptr;
    CheckQuotes(pairs);
    CheckSecondObject();
    if (damage_ && IsFatal(*damage_)) {
      failure = std::move(damage_->failure);
      return false;
    }
    if (damage_) {
      out_.Warn(DoubtKind::kDamagedLine, "a part of this line was read as text only: " + damage_->failure.message);
    } else if (objects_.empty() && IsLossNotice(line_)) {
      out_.Warn(DoubtKind::kLostLines, "this line says that the logging system has left out lines");
    }
    Assemble(pairs, record);
    if (options_.reads_pairs && record.translation != nullptr && !record.text.empty()) split_ = SplitLine(line_, pairs);
    return true;
  }

  // After Read.
  [[nodiscard]] const LineSplit& split() const { return split_; }

 private:
  using Rank = LogField::Rank;
  struct Object {
    ObjectSpan span;
    FieldList fields;
    bool is_edn = false;
    bool is_value = false;  // of a pair
  };
  struct Damage {
    JsonFailure failure;
    std::size_t begin = 0;
    FieldList fields;  // those before the damage
    bool is_logfmt = false;
  };

  [[nodiscard]] bool is_json_log() const { return !options_.reads_pairs || counts_.IsHalf(counts_.with_object); }

  void FindObjects() {
    if (IsJsonRemnant(line_)) {
      damage_ = {LineDamage(0, line_, "the line is the end of a JSON object without its beginning")};
      return;
    }
    for (std::size_t at = line_.find('{'); at != kNowhere && !damage_; at = line_.find('{', at)) {
      if (BeginsJsonObject(line_.substr(at))) {
        at = ReadJson(at);
      } else if (!is_logfmt_ && line_.substr(at).starts_with("{:")) {
        at = ReadEdn(at);
      } else if (IsFirst(at) && is_json_log() && IsDamagedOpening(line_) && !options_.begins_object) {
        damage_ = {JsonDamage(at)};
      } else {
        ++at;
      }
    }
  }

  [[nodiscard]] bool IsFirst(std::size_t position) const { return position == first_; }

  [[nodiscard]] JsonFailure JsonDamage(std::size_t brace) const {
    JsonCursor cursor(line_, JsonBracketsMax(options_.depth_max), brace);
    return cursor.SkipAny() ? LineDamage(brace, line_, "the JSON of the line is damaged") : cursor.failure();
  }

  // Both return where to look for the next object.
  std::size_t ReadJson(std::size_t brace) {
    LooseJson json(line_.substr(brace), options_.depth_max, out_.ambiguous);
    FieldList fields;
    if (!json.Members(fields)) {
      damage_ = {JsonDamage(brace), brace, std::move(fields)};
      damage_->failure.at_end = json.IsAtEnd();
      return kNowhere;
    }
    objects_.push_back({{brace, brace + json.position()}, std::move(fields)});
    return brace + json.position();
  }

  std::size_t ReadEdn(std::size_t brace) {
    std::string json;
    std::size_t size = 0;
    JsonFailure failure;
    Object object{.is_edn = true};
    if (TranslateEdn(line_.substr(brace), options_.depth_max, json, size, failure) &&
        LooseJson(json, options_.depth_max, out_.ambiguous).Members(object.fields)) {
      object.span = {brace, brace + size};
      objects_.push_back(std::move(object));
      return brace + size;
    }
    if (size > 0) failure = LineDamage(0, line_.substr(brace), "a string of the EDN map has an unknown escape");
    failure.position += brace;
    // After other text, a map may be printed over several lines.
    if (IsFirst(brace) || failure.kind == ErrorKind::kTooDeep) damage_ = {failure, brace};
    return std::max({failure.position, brace + size, brace + 1});
  }

  void CheckQuotes(const LinePairs& pairs) {
    const LinePairs::Word* const around = damage_ && damage_->begin > 0 ? pairs.PairAt(damage_->begin) : nullptr;
    if (around != nullptr && around->is_closed && around->value.starts_with('"') && damage_->fields.empty())
      damage_.reset();  // a brace at the end of a quoted value
    const LinePairs::Word* const word = pairs.unclosed();
    if (damage_ || word == nullptr || (!options_.reads_pairs && !objects_.empty())) return;
    damage_ = {.failure = {.kind = ErrorKind::kInvalidText,
                           .position = word->begin,
                           .at_end = true,
                           .message = "the line ends inside the value of the field " + std::string(word->key),
                           .expected = "a closing quote"},
               .is_logfmt = true};
  }

  // In a JSON log, two objects that begin alike are two events that share a line.
  void CheckSecondObject() {
    if (damage_ || objects_.size() < 2 || !is_json_log()) return;
    const Object& first = objects_[0];
    for (const Object& other : std::span(objects_).subspan(1)) {
      const bool is_alike = !first.fields.empty() && !other.fields.empty() && !first.is_value && !other.is_value &&
                            first.fields[0].key == other.fields[0].key;
      if (options_.reads_pairs && !is_alike) continue;
      damage_ = {LineDamage(first.span.end, line_,
                            other.is_edn ? "the line has a second EDN map" : "the line has a second JSON object")};
      return;
    }
  }

  [[nodiscard]] bool IsFatal(const Damage& damage) const {
    if (damage.failure.kind == ErrorKind::kTooDeep) return true;
    if (!options_.reads_pairs || (options_.may_be_cut && damage.failure.at_end)) return true;
    if (TrimBlanks(line_) == "{") return false;  // the program has printed an object over several lines
    if (damage.is_logfmt) return counts_.IsHalf(counts_.logfmt) && !out_.is_continued;
    if (!is_json_log()) return false;
    if (damage.begin <= first_ || damage.failure.at_end || counts_.first_keys.empty()) return true;
    // A message may quote something that only looks like JSON. It does not begin like an event.
    const std::size_t key = line_.find('"', damage.begin) + 1;
    return counts_.first_keys.contains(line_.substr(key, line_.find('"', key) - key));
  }

  // Fields beside these would change what an event of the trace format says.
  [[nodiscard]] bool IsOwnEvent(const Object& object) const {
    const auto has = [&](std::string_view key) { return FindField(object.fields, key) != nullptr; };
    return !options_.reads_pairs ||
           (options_.reserves_names && !object.is_value &&
            (has("claims") || has("header") || has("group") || (has("action") && has("args"))));
  }

  void Assemble(const LinePairs& pairs, Record& record) {
    const auto free = std::ranges::find(objects_, false, &Object::is_value);
    const bool has_free = free != objects_.end();
    counts_.Add(has_free ? counts_.with_object : is_logfmt_ ? counts_.logfmt : counts_.text);
    if (has_free && counts_.first_keys.empty()) {
      for (const LogField& field : free->fields) counts_.first_keys.insert(field.key);
    }
    record.form = is_logfmt_ ? Record::Form::kLogfmt : Record::Form::kText;
    record.text = line_;
    if (!objects_.empty()) {
      const Object& object = has_free ? *free : objects_[0];
      record.prefix = line_.substr(0, object.span.begin);
      if (has_free || !is_logfmt_) record.form = object.is_edn ? Record::Form::kEdn : Record::Form::kMixed;
      if (TrimBlanks(line_).size() == object.span.end - object.span.begin) record.text = {};
      if (IsOwnEvent(object)) return AssembleOwnEvent(object, record);
    }
    if (record.form == Record::Form::kText)
      out_.fields.push_back(TextField("text", options_.text.empty() ? line_ : options_.text, Rank::kFirm));
    const std::size_t count = out_.fields.size();
    pairs.AddTo(out_.fields, options_.depth_max, out_.ambiguous);
    record.has_pairs = out_.fields.size() > count;
    if (record.has_pairs && record.form == Record::Form::kText) ++counts_.text_with_pairs;
    if (record.form == Record::Form::kEdn || record.form == Record::Form::kMixed) NoteOwnNames();
    for (Object& object : objects_) Add(std::move(object.fields), object.is_value ? Rank::kCopy : Rank::kPlain);
    if (damage_) Add(std::move(damage_->fields), Rank::kDamaged);
    out_.Finish(record);
  }

  void AssembleOwnEvent(const Object& object, Record& record) {
    if (object.is_edn) {
      std::size_t size = 0;
      JsonFailure failure;
      (void)TranslateEdn(line_.substr(object.span.begin), options_.depth_max, out_.json, size, failure);
      record.json = out_.json;
    } else {
      record.form = Record::Form::kJson;
      record.json = line_.substr(object.span.begin, object.span.end - object.span.begin);
    }
  }

  // A pair in the text around an object has no reserved meaning, as in any other text.
  void NoteOwnNames() {
    if (!options_.reserves_names) return;
    std::set<std::string_view> of_objects;
    for (const Object& object : objects_) {
      for (const LogField& field : object.fields) {
        if (!object.is_value) of_objects.insert(field.key);
      }
    }
    for (const LogField& field : out_.fields) {
      if (!of_objects.contains(field.key)) out_.own_names.push_back(field.key);
    }
  }

  void Add(FieldList fields, Rank rank) {
    for (LogField& field : fields) out_.fields.emplace_back(std::move(field)).rank = rank;
  }

  std::string_view line_;
  Options options_;
  LineCounts& counts_;
  Translation& out_;
  std::size_t first_ = line_.find_first_not_of(kLineSpace);
  bool is_logfmt_ = IsLogfmt(line_);
  std::vector<Object> objects_;
  std::optional<Damage> damage_;
  LineSplit split_;
};

std::string_view WithoutColours(std::string_view line, std::string& storage) {
  while (line.ends_with('\r') || line.ends_with('\n') || line.ends_with('\0')) line.remove_suffix(1);
  if (line.find('\x1B') == kNowhere) return line;
  storage = line;
  DropColourCodes(storage);
  return storage;
}

}  // namespace

void TextLineReader::CountAhead(std::string_view lines) {
  std::string storage;
  for (const std::string_view written : SplitAtLineEnds(lines)) {
    const std::string_view line = TrimBlanks(WithoutColours(written, storage));
    if (line.empty()) continue;
    const std::size_t brace = std::min(line.find("{\""), line.find("{:"));
    const bool has_object = brace != kNowhere && line.ends_with('}') && !line.substr(0, brace).ends_with('=');
    ++(has_object ? counts_.with_object : IsLogfmt(line) ? counts_.logfmt : counts_.text);
    ++counts_.ahead;
  }
}

bool TextLineReader::ReadPrefixedObject(std::string_view line, Record& record) {
  const std::size_t brace = line.find('{');
  if (!line.ends_with('}') || brace == kNowhere || counts_.first_keys.empty() ||
      line.substr(0, brace).find('=') != kNowhere || line.substr(0, brace).find('"') != kNowhere ||
      !BeginsJsonObject(line.substr(brace)))
    return false;
  const std::size_t key = line.find('"', brace) + 1;
  const bool is_usual = counts_.IsHalf(counts_.with_object) && line.find('{', brace + 1) == kNowhere &&
                        counts_.first_keys.contains(line.substr(key, line.find('"', key) - key));
  if (JsonCursor cursor(line, JsonBracketsMax(depth_max_), brace);
      !is_usual && !(cursor.SkipAny() && cursor.ExpectEnd()))
    return false;
  counts_.Add(counts_.with_object);
  record.prefix = line.substr(0, brace);
  record.json = line.substr(brace);
  if (!TrimBlanks(record.prefix).empty()) record.text = line;
  return true;
}

bool TextLineReader::Read(std::string_view line, bool may_be_cut, Record& record, Translation& out,
                          JsonFailure& failure, std::size_t margin) {
  record = {};
  if (const std::size_t zero = line.find('\0'); zero != kNowhere) {
    failure = LineDamage(zero, line, "the line has a zero byte");
    return false;
  }
  line = WithoutColours(line, out.line);
  if (ReadContinuation(line, margin, record, out)) return true;
  const bool has_note = out.continuation.role != Continuation::Role::kRecord;
  if (!has_note && out.fields.empty() && ReadPrefixedObject(line, record)) return true;
  const std::size_t wrapper_count = out.fields.size();
  const bool begins_object =
      !out.inner_lines.empty() || (reads_pairs_ && line.starts_with(' ') && TrimBlanks(line) == "{");
  LineParser parser(line, {depth_max_, reads_pairs_, !is_verbatim_, may_be_cut, {}, begins_object}, counts_, out);
  if (!parser.Read(record, failure)) return false;
  AddInnerLines(parser.split(), wrapper_count, line, out);
  return true;
}

bool TextLineReader::ReadContinuation(std::string_view line, std::size_t margin, Record& record, Translation& out) {
  using Role = Continuation::Role;
  out.continuation = continued_.Note(line.substr(std::min(margin, line.size())));
  if (!reads_pairs_ && out.continuation.is_record()) out.continuation = {};
  if (out.continuation.is_record()) return false;
  if (out.continuation.role == Role::kPart)
    AddInnerLines({InnerLines::Cause::kContinuation, {line}}, out.fields.size(), line, out);
  counts_.Add(counts_.text);
  record = {.form = Record::Form::kText, .text = line};
  out.fields.push_back(TextField("text", line, LogField::Rank::kFirm));
  out.Finish(record);
  return true;
}

void TextLineReader::AddInnerLines(const LineSplit& split, std::size_t wrapper_count, std::string_view message,
                                   Translation& out) const {
  if (split.texts.empty()) return;
  FieldList wrapper(out.fields.begin(), out.fields.begin() + static_cast<std::ptrdiff_t>(wrapper_count));
  if (const LogField* const log = FindField(out.originals, "log")) wrapper.push_back(*log);
  std::string whole;
  AppendAsUtf8(message, whole);
  out.inner_cause = split.cause;
  for (const std::string_view text : split.texts) {
    Translation inner{.fields = wrapper};
    for (LogField& field : inner.fields) {
      if (const std::string* const own = TextOfField(field); own != nullptr && *own == whole)
        AssignLogText(text, field);
    }
    inner.fields.push_back(TextField("text", text, LogField::Rank::kCopy));
    LineCounts counts;
    Record record;
    JsonFailure failure;
    // A text that is damaged keeps the fields that it has so far.
    (void)LineParser(text, {.depth_max = depth_max_}, counts, inner).Read(record, failure);
    out.AddInnerLine(inner.fields, depth_max_);
  }
}

bool TextLineReader::ReadMessage(std::string_view message, bool may_be_cut, Record& record, Translation& out,
                                 JsonFailure& failure) {
  record = {};
  const std::string_view line = WithoutColours(message, out.line);
  const bool has_lines = line.find('\n') != kNowhere;
  if (has_lines) out.line_without_trace = ContinuedLines::WithoutTraces(line);
  if (has_lines || !ReadContinuation(line, 0, record, out)) {
    const std::size_t wrapper_count = out.fields.size();
    LineParser parser(has_lines ? out.line_without_trace : line, {depth_max_, true, false, may_be_cut, line}, counts_,
                      out);
    if (!parser.Read(record, failure)) {
      failure.position = 0;
      failure.at_end = failure.at_end && may_be_cut;
      failure.message = "in the message of this record, " + failure.message;
      return false;
    }
    AddInnerLines(parser.split(), wrapper_count, message, out);
  }
  record.form = Record::Form::kNamed;
  record.text = line;
  return true;
}

}  // namespace kelpie::trace::file
