#include "checker/driver/log/log_lines.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checker/driver/log/line_use.h"
#include "checker/driver/log/mixed_fields.h"
#include "checker/eval/evaluator.h"
#include "checker/eval/log_source.h"
#include "checker/load/ignored_files.h"
#include "checker/observe/event_value.h"
#include "checker/observe/observer.h"
#include "tla/resolve/expr_parts.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/log_cache.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::driver {

namespace {

constexpr std::uint64_t kAllLogLines = UINT64_MAX;

// How many lines the module can see; nothing if it does not mention LogLines.
std::optional<std::uint64_t> CountUsedLines(const resolve::ResolvedSpec& module) {
  const auto is_log_lines = [](const resolve::Expr& e) { return IsBuiltin(e, resolve::Builtin::kLogLines); };
  std::ptrdiff_t uses = std::ranges::count_if(module.exprs, is_log_lines);
  if (uses == 0) return std::nullopt;
  std::int64_t last = 1;
  for (const resolve::Expr& e : module.exprs) {
    if (e.kind != resolve::ExprKind::kFunctionApply || !is_log_lines(module.expr(e.operands[0]))) continue;
    const resolve::Expr& index = module.expr(e.operands[1]);
    if (index.kind != resolve::ExprKind::kInt) continue;
    last = std::max(last, index.integer);
    --uses;
  }
  return uses == 0 ? static_cast<std::uint64_t>(last) : kAllLogLines;
}

// A line has the fields LineFile, LineNumber and LinePrefix only for a module that names them, so that a line which is
// compared as a whole is as written.
class PlaceFields {
 public:
  explicit PlaceFields(const resolve::ResolvedSpec& module) {
    for (const resolve::Expr& e : module.exprs) {
      const bool is_name = e.kind == resolve::ExprKind::kField || e.kind == resolve::ExprKind::kString;
      if (is_name && (e.text == "LineFile" || e.text == "LineNumber" || e.text == "LinePrefix")) used_.insert(e.text);
    }
  }

  // A field of the log's own that has such a name stays.
  void AddTo(trace::file::LocatedEvent& line) const {
    if (used_.empty()) return;
    trace::LogLine log = line.event.log ? *line.event.log : trace::LogLine();
    const auto& own = observe::ClaimOfLine(line.event, "").args.named;
    const auto add = [&](const std::string& name, trace::Value value) {
      if (used_.contains(name) && std::ranges::count(own, name, &trace::Value::Field::first) == 0)
        log.parts.emplace_back(name, std::move(value));
    };
    add("LineFile", trace::Value::String(line.file.substr(line.file.rfind('/') + 1)));
    add("LineNumber", trace::Value::Int(static_cast<std::int64_t>(line.line)));
    add("LinePrefix", trace::Value::String(log.prefix));
    line.event.log = std::make_shared<const trace::LogLine>(std::move(log));
  }

 private:
  std::set<std::string> used_;
};

eval::EvalError LogLinesError(eval::ErrorKind kind, std::string message, std::string hint) {
  return {kind, std::move(message), {}, std::move(hint), {}};
}

eval::EvalError MixedFieldError(const MixedField& field) {
  const auto text = [](const MixedField::Lines& lines, const char* kind) {
    return kind + lines.value + " at " + lines.file + ":" + std::to_string(lines.line) + " (" +
           std::to_string(lines.count) + (lines.count == 1 ? " such line)" : " such lines)");
  };
  return LogLinesError(eval::ErrorKind::kIncomparable,
                       "the field " + field.path + " is " + text(field.integers, "the integer ") + ", but " +
                           text(field.texts, "the string ") + ", and these cannot be compared",
                       "to read every value as a string, write Captures(LogLines[i]." + field.path +
                           ", \"(.*)\")[1]; or leave out the lines of one kind");
}

class GivenLogLines final : public program::LogSource {
 public:
  explicit GivenLogLines(eval::Value lines) : lines_(std::move(lines)) {}
  eval::Result<eval::Value> Lines(std::size_t /*count_max*/) override { return lines_; }

 private:
  eval::Value lines_;
};

class LogLinesReader final : public program::LogSource {
 public:
  LogLinesReader(std::shared_ptr<const program::Program> program, std::string path, std::uint64_t used_count,
                 const LineUse& use, PlaceFields place_fields, observe::ValueReader names, const CheckOptions& options)
      : program_(std::move(program)),
        evaluation_(EvalOptionsOf(options.evaluation)),
        path_(std::move(path)),
        used_count_(used_count),
        has_text_(use.reads_text_untested()),
        place_fields_(std::move(place_fields)),
        may_grow_(options.follow || options.checkpoint.is_wanted()),
        reading_(MergeOptionsOf(options).lanes.reader),
        names_(std::move(names)) {
    evaluation_.print = nullptr;
    reading_.is_verbatim = reading_.allows_plain_clocks = true;
    reading_.envelope = nullptr;
    reading_.own_fields = nullptr;
    reading_.reads_field = [use](const std::string& field) { return use.MayRead(field); };
  }

  void AddLaterParts(const std::vector<std::string>& paths) { reading_.log.later_parts = paths; }

  void IgnoreFiles(std::optional<std::vector<std::string>> patterns) { reading_.ignored_files = std::move(patterns); }

  // Under LogFields the check reads the lines verbatim too.
  void UseCache(std::shared_ptr<trace::file::LogCache> cache, bool has_log_fields) {
    reading_.cache = std::move(cache);
    reading_.is_read_again = has_log_fields && used_count_ == kAllLogLines;
  }

  eval::Result<eval::Value> Lines(std::size_t count_max) override {
    if (!lines_) lines_ = ReadComparable(count_max);
    return *lines_;
  }

 private:
  static constexpr std::uint64_t kBytesMax = 256U << 20U;
  static constexpr const char* kCure = "write the constant in the model file, or take it from LogLines[1]";

  static eval::EvalError Unreadable(const trace::Error& error) {
    const std::string line = error.place.line > 0 ? ":" + std::to_string(error.place.line) : "";
    return LogLinesError(eval::ErrorKind::kFile,
                         "LogLines cannot read " + error.place.file + line + ": " + error.message, error.hint);
  }

  [[nodiscard]] bool HasIncomparableConstant(const eval::Value& lines) const {
    auto trial = std::make_shared<program::Program>(*program_);
    trial->log = std::make_shared<GivenLogLines>(lines);
    eval::Evaluator evaluator(trial, {}, evaluation_);
    for (const auto& [id, replacement] : trial->model->constants) {
      if (!replacement.definition || trial->spec->constants[id.index].arity > 0) continue;
      const eval::Result<eval::Value> value = evaluator.ConstantValue(id);
      if (!value.ok() && value.error().kind == eval::ErrorKind::kIncomparable) return true;
    }
    return false;
  }

  // The lines stay as written wherever the constants can be computed from them.
  eval::Result<eval::Value> ReadComparable(std::size_t count_max) {
    constexpr std::size_t kSingleFieldsMax = 8;
    eval::Result<eval::Value> written = Read(count_max);
    const std::vector<MixedField> mixed = mixed_.Found();
    if (!written.ok() || mixed.empty() || !HasIncomparableConstant(written.value())) return written;
    // What to read as text: one field, else the ids, else all.
    std::vector<std::vector<MixedField>> choices;
    for (std::size_t i = 0; i < std::min(mixed.size(), kSingleFieldsMax); ++i) choices.push_back({mixed[i]});
    if (mixed.size() > 1) {
      std::erase_if(choices.emplace_back(mixed), [](const MixedField& field) { return !field.is_id; });
      choices.push_back(mixed);
    }
    for (const std::vector<MixedField>& fields : choices) {
      text_paths_.clear();
      for (const MixedField& field : fields) text_paths_.insert(field.path);
      eval::Result<eval::Value> lines = Read(count_max);
      if (!lines.ok()) return lines;
      if (HasIncomparableConstant(lines.value())) continue;
      const auto other = std::ranges::find(fields, false, &MixedField::is_id);
      if (other != fields.end()) return MixedFieldError(*other);
      return lines;
    }
    return written;
  }

  eval::Result<eval::Value> Read(std::size_t count_max) {
    if (trace::file::IsReadOnce(path_)) {
      return LogLinesError(eval::ErrorKind::kFile, "LogLines reads the log a second time, which a pipe does not allow",
                           "write the log to a file first");
    }
    if (may_grow_ && used_count_ == kAllLogLines) {
      return LogLinesError(eval::ErrorKind::kUnsupported,
                           "LogLines needs the whole log, which may still grow under --follow or with a checkpoint",
                           kCure);
    }
    trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path_, reading_);
    if (!logs.ok()) return Unreadable(logs.error());
    std::vector<eval::Value> lines;
    bytes_ = 0;
    for (const trace::file::Log& log : logs->all) {
      if (eval::Status error = Append(log, count_max, lines)) return std::move(*error);
    }
    return eval::Value::Sequence(std::move(lines));
  }

  eval::Status Append(const trace::file::Log& log, std::size_t count_max, std::vector<eval::Value>& lines) {
    auto reader = trace::file::TraceReader::Open(log.path, log.options);
    if (!reader.ok()) return Unreadable(reader.error());
    observe::EventValues values(std::nullopt, names_);
    trace::file::LocatedEvent line;
    const std::uint64_t bytes_before = bytes_;
    while (lines.size() < used_count_) {
      trace::Result<bool> more = reader->Next(line);
      if (!more.ok()) return Unreadable(more.error());
      if (!*more) break;
      bytes_ = bytes_before + reader->counts().record_bytes;
      line.event = trace::file::WithoutReaderNotes(std::move(line.event));
      if (bytes_ > kBytesMax || lines.size() >= count_max) {
        const std::string limit = bytes_ > kBytesMax ? "256 MiB" : std::to_string(count_max) + " lines (--max-set)";
        return LogLinesError(eval::ErrorKind::kSize, "LogLines cannot hold a log of more than " + limit, kCure);
      }
      if (auto without_text = has_text_ ? std::nullopt : WithoutLineText(line.event))
        line.event = std::move(*without_text);
      for (trace::Claim& claim : line.event.claims) {
        for (auto& [name, field] : claim.args.named) {
          if (!text_paths_.empty()) {
            DigitsToText(text_paths_, name, field);
          } else if (reading_.reads_field(name)) {
            mixed_.Add(name, field, line.file, line.line);
          }
        }
      }
      place_fields_.AddTo(line);
      observe::Result<eval::Value> value = values.Make(line.event, "");
      if (!value.ok()) {
        return Unreadable(
            {.place = trace::order::PlaceOf(line), .message = value.error().message, .hint = value.error().hint});
      }
      lines.push_back(std::move(value.value()));
    }
    return std::nullopt;
  }

  std::shared_ptr<const program::Program> program_;  // without this object
  eval::EvalOptions evaluation_;
  std::string path_;
  std::uint64_t used_count_;
  bool has_text_;
  PlaceFields place_fields_;
  bool may_grow_;
  trace::file::ReaderOptions reading_;
  observe::ValueReader names_;
  std::uint64_t bytes_ = 0;
  MixedFields mixed_;
  std::set<std::string> text_paths_;  // the fields whose integers are read as text
  std::optional<eval::Result<eval::Value>> lines_;
};

}  // namespace

std::size_t SpoolMemoryOf(const CheckOptions& options) {
  constexpr std::size_t kMemoryBytes = 1U << 20U;
  return options.windows.events > 0 ? 0 : kMemoryBytes;
}

SharedLog::SharedLog(const CheckOptions& options)
    : cache(std::make_shared<trace::file::LogCache>(SpoolMemoryOf(options))) {}

SharedLog::~SharedLog() { cache->Close(); }

std::shared_ptr<const program::Program> WithLogLines(std::shared_ptr<const program::Program> program,
                                                     const resolve::ResolvedSpec& module, const std::string& path,
                                                     const trace::Header& header, const CheckOptions& options,
                                                     SharedLog* shared, const std::vector<std::string>& later_parts) {
  const std::optional<std::uint64_t> used_count = CountUsedLines(module);
  if (!used_count) return program;
  auto with_log = std::make_shared<program::Program>(*program);
  const program::LogWords names = observe::ModelValueNames(*program, header);
  const auto reader = std::make_shared<LogLinesReader>(program, path, *used_count, LineUse(module), PlaceFields(module),
                                                       observe::ValueReader(names), options);
  reader->AddLaterParts(later_parts);
  reader->IgnoreFiles(load::ReadIgnoredFiles({&module}));
  with_log->log = reader;
  if (shared == nullptr) return with_log;
  reader->UseCache(shared->cache, module.FindDefinition("LogFields").has_value());
  std::string key = path + '\0' + module.name;
  for (const std::string& part : later_parts) key.append(1, '\0').append(part);
  for (const auto* words : {&names.model_values, &names.strings, &names.fields}) {
    for (const std::string& word : *words) key.append(1, '\0').append(word);
    key += '\n';
  }
  with_log->log = shared->log_lines.try_emplace(key, reader).first->second;
  return with_log;
}

}  // namespace kelpie::driver
