#include "checker/init/log/log_sample.h"

#include <algorithm>
#include <utility>

#include "checker/driver/log/mixed_fields.h"
#include "checker/init/proposal/names.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/trace_reader.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/lookup.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using trace::ValueKind;

constexpr std::size_t kColumnsMax = 1'000;
constexpr std::size_t kDepthMax = 5;
constexpr std::size_t kElementsMax = 6;
constexpr std::string_view kCapturesOfFile = "Captures(LineFile, ";

// A mapping does not see fields that are null.
trace::Value RecordOf(std::vector<trace::Value::Field> fields) {
  std::erase_if(fields, [](const trace::Value::Field& field) { return field.second.is_unknown(); });
  for (auto& [name, value] : fields) {
    if (value.kind() == ValueKind::kRecord) value = RecordOf(value.fields());
  }
  return trace::Value::Record(std::move(fields));
}

// Every keyword of TLA+ begins with two capitals, so a name that does not can follow a dot.
bool CanFollowDot(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, IsWordCharacter) && name[0] > '9' && name[0] != '_' &&
         !(name.size() > 1 && trace::IsUpper(name[0]) && trace::IsUpper(name[1]));
}

// The reader's message about a trace that is no text would speak of a mapping that does not exist yet.
trace::Error WithHintForTraces(trace::Error error) {
  if (!error.needs_text_log) return error;
  error.message = "init reads logs of text lines, and this file is an ITF or binary trace";
  error.hint = "`kelpie check` needs no mapping if the trace has the names of the specification";
  return error;
}

const trace::Value* Select(const trace::Value& value, const trace::Value& key) {
  if (key.kind() == ValueKind::kInt) {
    const auto index = static_cast<std::size_t>(key.as_int());
    return index <= value.elements().size() ? &value.elements()[index - 1] : nullptr;
  }
  return trace::FieldNamed(value.fields(), key.text());
}

// Reads "7" and "worker-7" as 7.
std::shared_ptr<const Column> IntegersIn(const Column& column) {
  if (column.values.empty() || !column.HasOnly(ValueKind::kString)) return nullptr;
  const std::string& first = column.values.begin()->second.text();
  const std::string prefix = IntegerOf(first) ? "" : first.substr(0, first.find_first_of("0123456789"));
  const std::string digits =
      prefix.empty() ? column.expression : "Captures(" + column.expression + R"re(, "(\\d+)$")[1])re";
  Column integers{column.name, "atoi(" + digits + ")", column.depth, column.position, {}, column.path};
  for (const auto& [line, value] : column.values) {
    const auto integer =
        value.text().starts_with(prefix) ? IntegerOf(value.text().substr(prefix.size())) : std::nullopt;
    if (!integer || prefix.find(' ') != std::string::npos) return nullptr;
    integers.values.emplace(line, trace::Value::Int(*integer));
  }
  return std::make_shared<const Column>(std::move(integers));
}

// An id that is all digits by chance becomes text like the others, as it does where a rule passes it to an action.
void ReadIdsAsText(std::vector<Line>& lines) {
  driver::MixedFields mixed;
  for (const Line& line : lines) mixed.Add("event", line.fields, "", 0);
  std::set<std::string> ids;
  for (const driver::MixedField& field : mixed.Found()) {
    if (field.is_id) ids.insert(field.path);
  }
  if (ids.empty()) return;
  for (Line& line : lines) driver::DigitsToText(ids, "event", line.fields);
}

// Adds the parts of one line's value to the columns, which are indexed by their expressions.
void AddPartsToColumns(const trace::Value& value, const Column& parent, std::size_t line, const std::string& parser,
                       std::map<std::string, Column>& columns) {
  if (parent.depth == kDepthMax) return;
  const auto add = [&](const trace::Value& part, const trace::Value& key, const std::string& suffix) {
    std::string expression = parent.expression + suffix;
    if (parent.depth == 0 && !parser.empty()) expression = parser + "(" + expression + ")";
    if (part.is_unknown() || (columns.size() == kColumnsMax && !columns.contains(expression))) return;
    const auto [entry, is_new] = columns.try_emplace(expression);
    Column& column = entry->second;
    if (is_new) {
      const bool is_element = key.kind() == ValueKind::kInt;
      const auto position = static_cast<std::size_t>(is_element ? key.as_int() : 0);
      column = {is_element ? parent.name : key.text(), expression, parent.depth + 1, position, {}, parent.path};
      column.path.push_back({parent.expression, key});
    }
    column.values.emplace(line, part);
    AddPartsToColumns(part, column, line, parser, columns);
  };
  for (const auto& [name, field] : value.fields()) {
    const trace::Value key = trace::Value::String(name);
    if (CanFollowDot(name)) {
      add(field, key, "." + name);
    } else if (const auto literal = LiteralOf(key)) {
      add(field, key, "[" + *literal + "]");
    }
  }
  if (value.kind() != ValueKind::kSequence || value.elements().size() > kElementsMax) return;
  for (std::size_t i = 1; i <= value.elements().size(); ++i)
    add(value.elements()[i - 1], trace::Value::Int(static_cast<std::int64_t>(i)), "[" + std::to_string(i) + "]");
}

}  // namespace

trace::Result<LogSample> ReadSample(const std::string& path, std::uint64_t lines_max) {
  trace::file::ReaderOptions options;
  options.is_foreign = options.is_verbatim = true;
  // The draft will read the columns of a table by their names, so nothing but the user can refute its header.
  const auto first_column = std::make_shared<std::string>();
  options.reads_field = [first_column](const std::string& field) {
    if (first_column->empty()) *first_column = field;
    return field != "text";
  };
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path, options);
  if (!logs.ok()) return logs.TakeError();
  LogSample sample{{}, 0, true, logs->warnings};
  std::optional<trace::file::TimeStamp> stamp;
  const auto survey = std::make_shared<const trace::file::StampOrder>(trace::file::StampOrder{
      .sorts_lines = false, .survey = [&stamp](const trace::file::TimeStamp& found) { stamp = found; }});
  for (trace::file::Log& log : logs->all) {
    log.options.stamp_order = survey;
    trace::Result<trace::file::TraceReader> reader = trace::file::TraceReader::Open(log.path, log.options);
    if (!reader.ok()) return WithHintForTraces(reader.TakeError());
    trace::file::LocatedEvent read;
    for (std::uint64_t count = 0;; ++count) {
      stamp.reset();
      trace::Result<bool> more = reader->Next(read);
      if (!more.ok()) return more.TakeError();
      if (!*more) break;
      if (count * logs->all.size() >= lines_max) {
        sample.is_whole = false;
        break;
      }
      if (!trace::file::ContinuationOf(read.event).is_record()) {
        ++sample.continued_count;
        continue;
      }
      const std::string file = read.file.substr(read.file.rfind('/') + 1);
      if (read.event.claims.empty()) read.event.claims.emplace_back();
      const std::size_t index = sample.lines.size();
      sample.lines.push_back({RecordOf(read.event.claims[0].args.named), file + ":" + std::to_string(read.line),
                              sample.log_count, true, index, index});
      sample.lines.back().stamp = stamp;
      for (std::size_t i = 0; read.event.log && i < read.event.log->parts.size(); ++i) {
        if (const auto& [name, part] = read.event.log->parts[i]; name == "text") sample.lines.back().text = part.text();
      }
    }
    for (const auto& warning : reader->Warnings()) sample.warnings.push_back(warning);
    ++sample.log_count;
  }
  ReadIdsAsText(sample.lines);
  if (!first_column->empty()) {
    sample.warnings.push_back({trace::DoubtKind::kGuessedHeader,
                               {.file = path},
                               "the row that begins with " + trace::QuotedString(*first_column) +
                                   " was taken as the header of a table; if it is data, put a header above it"});
  }
  return sample;
}

const std::set<std::string>& Column::DistinctScalars() const {
  if (distinct_cache) return *distinct_cache;
  std::set<std::string>& distinct = distinct_cache.emplace();
  for (const auto& [line, value] : values) {
    if (std::optional<std::string> literal = LiteralOf(value)) distinct.insert(std::move(*literal));
  }
  return distinct;
}

bool Column::HasOnly(ValueKind kind) const {
  if (kinds_cache.empty()) {
    for (const auto& [line, value] : values) kinds_cache.insert(value.kind());
  }
  return kinds_cache.size() == kinds_cache.count(kind);
}

const trace::Value* Column::At(std::size_t line) const {
  const auto found = values.find(line);
  return found == values.end() ? nullptr : &found->second;
}

bool Column::IsUnder(std::string_view field) const { return !path.empty() && path.front().key.text() == field; }

Column Column::Among(const std::vector<std::size_t>& lines) const {
  Column part{name, expression, depth, position, {}, path};
  for (const std::size_t line : lines) {
    if (const trace::Value* const value = At(line)) part.values.emplace(line, *value);
  }
  part.is_constant = is_constant;
  part.as_integer = IntegersIn(part);
  return part;
}

std::string Column::PresenceTest(const std::vector<Line>& all, const std::vector<std::size_t>& lines) const {
  std::size_t common = path.size();
  for (const std::size_t line : lines) {
    const trace::Value* value = &all[line].fields;
    std::size_t length = 0;
    while (length < common && (value = Select(*value, path[length].key)) != nullptr) ++length;
    common = length;
  }
  return PathTest(common);
}

std::string Column::PathTest(std::size_t skipped) const {
  std::vector<std::string> tests;
  for (std::size_t i = skipped; i < path.size(); ++i)
    tests.push_back(LiteralOf(path[i].key).value_or("") + " \\in DOMAIN " + path[i].parent);
  return trace::Joined(tests, " /\\ ");
}

std::vector<Column> ColumnsOf(const std::vector<Line>& lines, const std::string& root, const std::string& parser) {
  std::map<std::string, Column> by_expression;
  const Column whole{"", root, 0, 0, {}};
  for (std::size_t i = 0; i < lines.size(); ++i) AddPartsToColumns(lines[i].fields, whole, i, parser, by_expression);
  std::vector<Column> columns;
  columns.reserve(by_expression.size());
  for (auto& [expression, column] : by_expression) columns.push_back(std::move(column));
  return columns;
}

std::optional<Column> FileColumnOf(const std::vector<Line>& lines) {
  for (const bool has_endings : {true, false}) {
    const std::string pattern = has_endings ? R"re("^(.+?)\\.[a-z]")re" : R"re("(.+)")re";
    Column column{"file", std::string(kCapturesOfFile) + pattern + ")[1]", 1, 0, {}};
    std::set<std::size_t> logs;
    std::set<std::pair<std::size_t, std::string>> names;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      std::string name = FileOf(lines[i]);
      if (has_endings) {
        const auto begins_ending = [](char dot, char c) { return dot == '.' && trace::IsLower(c); };
        const auto ending = std::adjacent_find(name.begin() + 1, name.end(), begins_ending);
        if (ending == name.end()) break;
        name.erase(ending, name.end());
      }
      logs.insert(lines[i].log);
      names.emplace(lines[i].log, name);
      column.values.emplace(i, trace::Value::String(name));
    }
    if (column.values.size() == lines.size() && logs.size() > 1 && names.size() == logs.size() &&
        column.DistinctScalars().size() == logs.size())
      return column;
  }
  return std::nullopt;
}

std::string WithFileFrom(std::string text, const std::string& record) {
  for (std::size_t at = 0; (at = text.find(kCapturesOfFile, at)) != std::string::npos; ++at)
    text.insert(at + kCapturesOfFile.find('(') + 1, record + ".");
  return text;
}

bool IsPartOf(const std::string& expression, const std::string& whole) {
  return expression.starts_with(whole) &&
         (expression.size() == whole.size() || !IsWordCharacter(expression[whole.size()]));
}

std::optional<std::int64_t> IntegerOf(const std::string& word) {
  std::int64_t integer = 0;
  return trace::ParseNumber(word, integer) ? std::optional(integer) : std::nullopt;
}

std::optional<std::string> LiteralOf(const trace::Value& value) {
  switch (value.kind()) {
    case ValueKind::kBool: return value.as_bool() ? "TRUE" : "FALSE";
    case ValueKind::kInt: return std::to_string(value.as_int());
    case ValueKind::kBigInt: return value.text();
    case ValueKind::kString:
    case ValueKind::kModelValue: break;
    default: return std::nullopt;
  }
  constexpr std::string_view kEscaped = "\"\\\t\n\f\r";
  constexpr std::string_view kEscapes = "\"\\tnfr";
  std::string literal = "\"";
  for (const char c : value.text()) {
    if (const std::size_t at = kEscaped.find(c); at != std::string_view::npos) {
      literal.append(1, '\\').append(1, kEscapes[at]);
    } else if (static_cast<unsigned char>(c) < ' ') {
      return std::nullopt;
    } else {
      literal += c;
    }
  }
  return literal + '"';
}

}  // namespace kelpie::init
