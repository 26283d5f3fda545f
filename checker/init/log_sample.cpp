#include "checker/init/log_sample.h"

#include <algorithm>
#include <utility>

#include "checker/init/names.h"
#include "trace/file/log_folder.h"
#include "trace/file/trace_reader.h"

namespace kelpie::init {

namespace {

using trace::ValueKind;

constexpr std::size_t kColumnsMax = 1'000;
constexpr std::size_t kDepthMax = 5;
constexpr std::size_t kElementsMax = 6;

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
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  return !name.empty() && std::ranges::all_of(name, IsWordCharacter) && name[0] > '9' && name[0] != '_' &&
         !(name.size() > 1 && is_capital(name[0]) && is_capital(name[1]));
}

// The reader's message about a trace that is no text would speak of a mapping that does not exist yet.
trace::Error WithHintForTraces(trace::Error error) {
  if (error.kind != trace::ErrorKind::kUnknownFormat || error.message.find("LogFields") == std::string::npos)
    return error;
  error.message = "init reads logs of text lines, and this file is an ITF or binary trace";
  error.hint = "`kelpie check` needs no mapping if the trace has the names of the specification";
  return error;
}

class ColumnBuilder {
 public:
  void AddParts(const trace::Value& value, const Column& parent, std::size_t line) {
    if (parent.depth == kDepthMax) return;
    for (const auto& [name, field] : value.fields()) {
      if (CanFollowDot(name)) {
        Add(field, {name, parent.expression + "." + name, parent.depth + 1, 0, {}}, line);
      } else if (const auto literal = LiteralOf(trace::Value::String(name))) {
        Add(field, {name, parent.expression + "[" + *literal + "]", parent.depth + 1, 0, {}}, line);
      }
    }
    if (value.kind() != ValueKind::kSequence || value.elements().size() > kElementsMax) return;
    for (std::size_t i = 1; i <= value.elements().size(); ++i) {
      Add(value.elements()[i - 1],
          {parent.name, parent.expression + "[" + std::to_string(i) + "]", parent.depth + 1, i, {}}, line);
    }
  }

  std::vector<Column> Take() {
    std::vector<Column> columns;
    columns.reserve(columns_.size());
    for (auto& [expression, column] : columns_) columns.push_back(std::move(column));
    return columns;
  }

 private:
  void Add(const trace::Value& value, const Column& empty, std::size_t line) {
    if (value.is_unknown() || (columns_.size() == kColumnsMax && !columns_.contains(empty.expression))) return;
    columns_.try_emplace(empty.expression, empty).first->second.values.emplace(line, value);
    AddParts(value, empty, line);
  }

  std::map<std::string, Column> columns_;
};

}  // namespace

trace::Result<LogSample> ReadSample(const std::string& path, std::uint64_t lines_max) {
  trace::file::ReaderOptions options;
  options.is_foreign = options.is_verbatim = true;
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path, options);
  if (!logs.ok()) return logs.TakeError();
  LogSample sample{{}, 0, true, logs->warnings};
  for (const trace::file::Log& log : logs->all) {
    trace::Result<trace::file::TraceReader> reader = trace::file::TraceReader::Open(log.path, log.options);
    if (!reader.ok()) return WithHintForTraces(reader.TakeError());
    trace::file::LocatedEvent read;
    for (std::uint64_t count = 0;; ++count) {
      trace::Result<bool> more = reader->Next(read);
      if (!more.ok()) return more.TakeError();
      if (!*more) break;
      if (count * logs->all.size() >= lines_max) {
        sample.is_whole = false;
        break;
      }
      const std::string file = read.file.substr(read.file.rfind('/') + 1);
      if (read.event.claims.empty()) read.event.claims.emplace_back();
      sample.lines.push_back(
          {RecordOf(read.event.claims[0].args.named), file + ":" + std::to_string(read.line), sample.log_count});
    }
    for (const auto& warning : reader->Warnings()) sample.warnings.push_back(warning);
    ++sample.log_count;
  }
  return sample;
}

std::set<std::string> Column::DistinctScalars() const {
  std::set<std::string> distinct;
  for (const auto& [line, value] : values) {
    if (std::optional<std::string> literal = LiteralOf(value)) distinct.insert(std::move(*literal));
  }
  return distinct;
}

bool Column::HasOnly(ValueKind kind) const {
  return std::ranges::all_of(values, [&](const auto& entry) { return entry.second.kind() == kind; });
}

const trace::Value* Column::At(std::size_t line) const {
  const auto found = values.find(line);
  return found == values.end() ? nullptr : &found->second;
}

std::vector<Column> ColumnsOf(const std::vector<Line>& lines) {
  ColumnBuilder builder;
  const Column root{"", "event", 0, 0, {}};
  for (std::size_t i = 0; i < lines.size(); ++i) builder.AddParts(lines[i].fields, root, i);
  return builder.Take();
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
