#include "checker/driver/log/log_fields.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/driver/log/line_use.h"
#include "checker/driver/log/log_time.h"
#include "checker/driver/log/time_format.h"
#include "checker/observe/event_value.h"
#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/observer.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/log/stamp_doubts.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/run.h"
#include "trace/file/unusable_return.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

using resolve::ExprId;
using resolve::ExprKind;

constexpr std::array<std::string_view, 13> kLogKeys = {"node",    "seq",   "vclock",      "time", "time_format",
                                                       "start",   "end",   "clock_error", "kind", "operation",
                                                       "outcome", "group", "order"};
constexpr const char* kLogKeysText =
    "node, seq, vclock, time, time_format, start, end, clock_error, kind, operation, outcome, group or order";
constexpr const char* kTimeText =
    "like the first time of the log: a time stamp such as ISO 8601, or a number in the same unit; "
    "beside stamps, a count since 1970 needs time_format |-> \"%s\"";
// The first lines of each log, in which a time that runs backwards is found before any verdict.
constexpr std::uint64_t kPreviewedLines = 1'000;

std::string LogTextOf(const eval::Value& value) {
  return value.is_name() ? value.symbol().text() : eval::ToString(value);
}

bool IsNodeValue(const eval::Value& value) {
  const auto is_scalar = [](const eval::Value& part) { return part.is_name() || part.is_integer(); };
  return is_scalar(value) ||
         (value.is_sequence() && value.items().size() > 1 && std::ranges::all_of(value.items(), is_scalar));
}

// The node and the counter of <<"a", 3>> or [id |-> "a", n |-> 3].
std::optional<std::pair<eval::Value, eval::Value>> ClockPair(const eval::Value& pair) {
  if (!pair.is_function() || pair.items().size() != 2) return std::nullopt;
  const eval::Value& first = pair.items()[0];
  const eval::Value& second = pair.items()[1];
  if (pair.is_sequence()) return std::pair(first, second);
  if (first.is_int() == second.is_int()) return std::nullopt;
  return second.is_int() ? std::pair(first, second) : std::pair(second, first);
}

// The expression of LogFields as records under conditions.
class LogFieldsForm {
 public:
  LogFieldsForm(const program::Program& module, ExprId body) : module_(module), body_(body) {
    FindRecords(body);
    std::set<ExprId> visited;
    FindUsedFields(body, visited);
    use_ = LineUse(*module.spec, &visited);
  }

  // Follows LET, labels and definitions without parameters.
  [[nodiscard]] ExprId Unwrap(ExprId id) const {
    while (true) {
      const resolve::Expr& e = module_.expr(id);
      if (e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel) {
        id = e.operands[0];
      } else if (e.kind == ExprKind::kApply && e.operands.empty() &&
                 !module_.spec->definition(e.definition).is_recursive) {
        id = module_.Body(e.definition);
      } else {
        return id;
      }
    }
  }

  // The expression of a key in a record or in <<>>.
  [[nodiscard]] std::optional<ExprId> Find(ExprId record, std::string_view key) const {
    const resolve::Expr& e = module_.expr(record);
    const auto field = std::find(e.fields.begin(), e.fields.end(), key);
    if (field == e.fields.end()) return std::nullopt;
    return e.operands[static_cast<std::size_t>(field - e.fields.begin())];
  }

  // Its expressions in all records.
  [[nodiscard]] std::vector<ExprId> FindAll(std::string_view key) const {
    std::vector<ExprId> all;
    for (const ExprId record : records_) {
      if (const auto found = Find(record, key)) all.push_back(*found);
    }
    return all;
  }

  [[nodiscard]] bool Has(std::string_view key) const { return !FindAll(key).empty(); }
  [[nodiscard]] const observe::LineVariables& line_variables() const { return line_variables_; }
  [[nodiscard]] const LineUse& use() const { return use_; }
  [[nodiscard]] ExprId body() const { return body_; }
  [[nodiscard]] const std::vector<ExprId>& records() const { return records_; }
  [[nodiscard]] const std::optional<ExprId>& unsupported() const { return unsupported_; }
  // Nothing: the event is used as a whole.
  [[nodiscard]] const std::optional<std::set<std::string>>& used_fields() const { return used_fields_; }
  // A variable that does not describe the line.
  [[nodiscard]] const std::optional<ExprId>& other_variable() const { return other_variable_; }

 private:
  void FindRecords(ExprId id) {
    id = Unwrap(id);
    const resolve::Expr& e = module_.expr(id);
    if (e.kind == ExprKind::kIf) {
      FindRecords(e.operands[1]);
      FindRecords(e.operands[2]);
    } else if (e.kind == ExprKind::kCase) {
      for (const resolve::CaseArm& arm : e.arms) FindRecords(arm.value);
    } else if (e.kind == ExprKind::kRecord || (e.kind == ExprKind::kTuple && e.operands.empty())) {
      records_.push_back(id);
    } else {
      unsupported_ = id;
    }
  }

  [[nodiscard]] bool IsEvent(const resolve::Expr& e) const {
    return e.kind == ExprKind::kVariable && e.variable == module_.spec->FindVariable("event");
  }

  void FindUsedFields(ExprId id, std::set<ExprId>& visited) {
    if (!id.is_valid() || !visited.insert(id).second) return;
    const resolve::Expr& e = module_.expr(id);
    if (e.kind == ExprKind::kField && IsEvent(module_.expr(e.operands[0]))) {
      if (used_fields_) used_fields_->insert(e.text);
      visited.insert(e.operands[0]);
      return;
    }
    if (IsEvent(e)) used_fields_.reset();
    if (e.kind == ExprKind::kVariable && !IsEvent(e) && !line_variables_.Contains(e.variable)) other_variable_ = id;
    if (e.definition.is_valid()) FindUsedFields(module_.Body(e.definition), visited);
    resolve::ForEachPart(e, [&](ExprId part) { FindUsedFields(part, visited); });
  }

  const program::Program& module_;
  ExprId body_;
  observe::LineVariables line_variables_{*module_.spec};
  std::vector<ExprId> records_;
  LineUse use_;
  std::optional<ExprId> unsupported_;
  std::optional<ExprId> other_variable_;
  std::optional<std::set<std::string>> used_fields_ = std::set<std::string>();
};

// Evaluates the keys of LogFields for one line at a time.
class LogKeyEvaluator {
 public:
  LogKeyEvaluator(const std::shared_ptr<const program::Program>& module, const LogFieldsForm& form,
                  const eval::EvalOptions& options)
      : module_(module),
        form_(form),
        evaluator_(module, {}, options),
        names_(observe::ModelValueNames(*module, {})),
        events_(form.used_fields(), names_),
        event_slot_(module->spec->FindVariable("event").value_or(resolve::VariableId()).index) {
    state_.resize(module->spec->variables.size());
  }

  // Returns the record of LogFields that applies to the line.
  eval::Result<ExprId> Begin(const trace::Event& line, observe::LinePlace place) {
    form_.line_variables().Set(line, place, state_);
    observe::Result<eval::Value> value = events_.Make(line, "");
    if (!value.ok()) return eval::EvalError{eval::ErrorKind::kType, value.error().message, {}, value.error().hint, {}};
    state_[event_slot_] = std::move(value.value());
    return Choose(form_.body());
  }

  eval::Result<eval::Value> Evaluate(ExprId id) {
    const eval::Result<ExprId> chosen = Choose(id);
    if (!chosen.ok()) return chosen.error();
    return evaluator_.Evaluate(chosen.value(), &state_, &state_);
  }

 private:
  // The branch of IF and CASE that the line takes.
  eval::Result<ExprId> Choose(ExprId id) {
    id = form_.Unwrap(id);
    const resolve::Expr& e = module_->expr(id);
    if (e.kind == ExprKind::kIf) {
      const eval::Result<bool> holds = Holds(e.operands[0]);
      return holds.ok() ? Choose(e.operands[holds.value() ? 1 : 2]) : holds.error();
    }
    if (e.kind != ExprKind::kCase) return id;
    for (const resolve::CaseArm& arm : e.arms) {
      const eval::Result<bool> holds = arm.guard.is_valid() ? Holds(arm.guard) : true;
      if (!holds.ok()) return holds.error();
      if (holds.value()) return Choose(arm.value);
    }
    return eval::EvalError{eval::ErrorKind::kNoCase, "no condition of its CASE is true", e.span, "", {}};
  }

  // Values of different kinds are unequal here, because a field of a log may be a number in one line and a name in the
  // next.
  eval::Result<bool> Holds(ExprId id) {
    const resolve::Expr& e = module_->expr(form_.Unwrap(id));
    if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr) {
      for (const ExprId operand : e.operands) {
        eval::Result<bool> holds = Holds(operand);
        if (!holds.ok() || holds.value() == (e.kind == ExprKind::kOr)) return holds;
      }
      return e.kind == ExprKind::kAnd;
    }
    using resolve::Builtin;
    if (IsBuiltin(e, Builtin::kNot)) {
      const eval::Result<bool> holds = Holds(e.operands[0]);
      return holds.ok() ? eval::Result<bool>(!holds.value()) : holds;
    }
    eval::Result<bool> holds = evaluator_.Holds(id, &state_, &state_);
    if (holds.ok() || holds.error().kind != eval::ErrorKind::kIncomparable) return holds;
    if (IsBuiltin(e, Builtin::kEqual) || IsBuiltin(e, Builtin::kIn)) return false;
    if (IsBuiltin(e, Builtin::kNotEqual) || IsBuiltin(e, Builtin::kNotIn)) return true;
    return holds;
  }

  std::shared_ptr<const program::Program> module_;
  const LogFieldsForm& form_;
  eval::Evaluator evaluator_;
  observe::ValueReader names_;
  observe::EventValues events_;
  std::uint32_t event_slot_;
  eval::State state_;
};

class LogFields final : public trace::file::TimedEnvelope {
 public:
  LogFields(const std::shared_ptr<const program::Program>& module, ExprId body, const eval::EvalOptions& options)
      : module_(module), form_(*module, body), keys_(module, form_, options) {}

  // Checks the form, and reads the keys that are the same for all lines.
  trace::Status Start(const tla::SourceMap& sources, LineOrder order, bool is_folder) {
    const auto refuse = [&](ExprId at, std::string message, std::string expected) {
      const tla::Place place = sources.PlaceOf(module_->expr(at).span);
      return trace::Error{.kind = trace::ErrorKind::kLogFields,
                          .place = {.file = place.file, .line = place.line},
                          .message = std::move(message),
                          .expected = std::move(expected)};
    };
    if (const auto& at = form_.unsupported())
      return refuse(*at, "this form of LogFields is not supported", "[key |-> ...] or <<>>, perhaps under IF or CASE");
    if (const auto& at = form_.other_variable())
      return refuse(*at, "LogFields reads the state", "`event` and constants");
    for (const ExprId record : form_.records()) {
      for (const std::string& key : module_->expr(record).fields) {
        if (std::find(kLogKeys.begin(), kLogKeys.end(), key) == kLogKeys.end())
          return refuse(record, "LogFields has the unknown key " + key, kLogKeysText);
      }
    }
    std::string stated;
    if (const auto at = ReadConstant("order", stated);
        at || (form_.Has("order") && stated != "file" && stated != "causal"))
      return refuse(at.value_or(form_.body()), "`order` of LogFields is no order",
                    R"("file" or "causal", for all lines)");
    has_intervals_ = form_.Has("start") || form_.Has("end");
    has_time = has_intervals_ || form_.Has("time");
    has_time_format_ = form_.Has("time_format");
    if (has_time_format_ && !has_time)
      return refuse(form_.body(), "`time_format` of LogFields has nothing to describe", "`time` beside it");
    if (const auto at = MisusedInterval(); at || (has_intervals_ && (stated == "file" || order == LineOrder::kFile))) {
      return refuse(at.value_or(form_.body()), "`start` and `end` of LogFields cannot be used in this way",
                    "both keys, without `time` in their record, and without seq, vclock, kind, operation, group or "
                    "file order");
    }
    const auto at = ReadConstant("clock_error", clock_error_);
    const bool uses_stamps = form_.Has("clock_error") && !has_time;
    if (form_.Has("clock_error") && (at || clock_.Duration(clock_error_).value_or(-1) < 0)) {
      return refuse(at.value_or(form_.body()), "`clock_error` of LogFields cannot be used",
                    R"(one number for all lines, such as 5 or "0.05", in the unit of `time`, or else in seconds)");
    }
    if (uses_stamps && (form_.Has("seq") || form_.Has("vclock"))) {
      return refuse(form_.body(), "`clock_error` of LogFields cannot be used",
                    "`time` beside it, if LogFields has seq or vclock");
    }
    if (uses_stamps) {
      if (stated.empty() || order == LineOrder::kCausal) stated = "causal";
      if (order != LineOrder::kFile && (is_folder || stated != "file"))
        stamp_error_ns = LogClock::Seconds(clock_error_);
      clock_error_.clear();
    }
    states_order =
        !stated.empty() || !clock_error_.empty() || has_intervals_ || form_.Has("vclock") || form_.Has("seq");
    names_node = form_.Has("node");
    has_order_or_seq = form_.Has("order") || form_.Has("seq");
    is_causal = order == LineOrder::kDefault ? stated == "causal" || (stated.empty() && form_.Has("vclock"))
                                             : order == LineOrder::kCausal;
    is_causal = is_causal || has_intervals_;
    if (has_intervals_) clock_error_ns = 0;
    has_concurrent_lines_ = is_causal || is_folder;
    const bool has_only_time = checks_time() && !form_.Has("seq") && !form_.Has("vclock");
    may_sort_ = has_only_time && stated != "file" && order != LineOrder::kFile;
    if (has_only_time && stated == "file" && !is_causal) is_folder ? UseTimeAsStamp() : clock_error_.clear();
    return {};
  }

  [[nodiscard]] bool may_sort() const { return may_sort_; }
  [[nodiscard]] const LogClock& clock() const { return clock_; }
  // From now on `time` is the stamp of a line, and the reader orders the lines by it.
  void UseTimeAsStamp() {
    clock_.AcceptAllStamps();
    is_time_stamp_ = true;
    is_causal = is_causal || may_sort_;
  }
  [[nodiscard]] bool is_time_stamp() const { return is_time_stamp_; }
  // Only for a `time` that is not used as the stamp. Without this, a file has the tick of its first time.
  void SetTick(const std::string& file, std::int64_t tick_ns) { ticks_ns_[file] = tick_ns; }
  [[nodiscard]] std::int64_t uncertainty_ns_max() const { return coarsest_tick_ns_ - finest_tick_ns_; }

  [[nodiscard]] bool needs_time_unit() const {
    return (has_concurrent_lines_ || is_time_stamp_) && !clock_error_.empty() && !clock_.has_unit();
  }
  [[nodiscard]] bool checks_time() const { return !clock_error_.empty() && !has_intervals_; }
  void ScaleClockError() {
    if (clock_.has_unit()) time_scale = clock_.Duration("1").value_or(1);
    if (clock_error_.empty()) return;
    if (!ticks_ns_.empty()) {
      const auto [finest, coarsest] =
          std::ranges::minmax_element(ticks_ns_, {}, [](const auto& one) { return one.second; });
      finest_tick_ns_ = finest->second;
      coarsest_tick_ns_ = coarsest->second;
    }
    const std::int64_t error =
        trace::file::InWholeTicks(clock_.Duration(clock_error_).value_or(INT64_MAX), finest_tick_ns_);
    if (has_concurrent_lines_ || is_time_stamp_) clock_error_ns = needs_time_unit() ? INT64_MAX : error;
    if (clock_.has_unit() && checks_time() && !is_time_stamp_) time_decrease_max = error;
  }

  trace::Status Read(trace::file::LocatedEvent& line) override {
    trace::Event& event = line.event;
    const auto without_text = form_.use().may_notice_text() ? WithoutLineText(event) : std::nullopt;
    if (without_text) {
      trace::Event with_text = event;
      ReadKeys(*without_text, line);
      if (!lack_.empty() && form_.use().MayRead("text")) {
        event = std::move(with_text);
        ReadKeys(event, line);
      }
    } else {
      ReadKeys(event, line);
    }
    if (problem_) {
      problem_->place = trace::order::PlaceOf(line);
      return std::move(*problem_);
    }
    if (lack_.empty()) return {};
    trace::LogLine log = *event.log;
    log.lack = lack_;
    if (event.kind == trace::EventKind::kReturn) trace::file::MarkUnusableReturn(log, event.outcome, lack_);
    event.log = std::make_shared<const trace::LogLine>(std::move(log));
    event.kind = trace::EventKind::kStep;
    event.operation.clear();
    event.outcome.reset();
    event.group.clear();
    return {};
  }

  std::shared_ptr<trace::file::StampMeanings> stamp_meanings;
  bool states_order = false;
  std::optional<std::int64_t> stamp_error_ns;  // `clock_error` without `time`: the stamps of the lines order them

 private:
  // Fills in `line` from what the keys make of `seen`.
  void ReadKeys(const trace::Event& seen, trace::file::LocatedEvent& line) {
    last_stamp = nullptr;
    line.counter.reset();
    line.time.reset();
    line.end_time.reset();
    line.is_sorted_by_time = has_intervals_;
    lack_.clear();
    problem_.reset();
    const eval::Result<ExprId> record = keys_.Begin(seen, {line.file, line.line});
    if (!record.ok()) return NoteFailure("LogFields", record.error(), true);
    record_ = record.value();
    ReadOrder(line);
    if (form_.Find(record_, "start")) {
      ReadInterval(line);
    } else {
      ReadKind(line.event);
    }
  }

  [[nodiscard]] std::optional<ExprId> MisusedInterval() const {
    for (const ExprId record : has_intervals_ ? form_.records() : std::vector<ExprId>()) {
      const auto has = [&](std::string_view key) { return form_.Find(record, key).has_value(); };
      if (has("start") != has("end") || (has("start") && has("time")) || has("seq") || has("vclock") || has("kind") ||
          has("operation") || has("group"))
        return record;
    }
    return std::nullopt;
  }

  // Returns the place of an expression that has no value, or another one than the others.
  std::optional<ExprId> ReadConstant(std::string_view key, std::string& text) {
    for (const ExprId id : form_.FindAll(key)) {
      const resolve::Expr& e = module_->expr(form_.Unwrap(id));
      if (e.level != resolve::Level::kConstant) return id;
      const eval::Result<eval::Value> value =
          e.kind == ExprKind::kDecimal ? eval::Value::String(e.text) : keys_.Evaluate(id);
      if (!value.ok() || (!text.empty() && text != LogTextOf(value.value()))) return id;
      text = LogTextOf(value.value());
    }
    return std::nullopt;
  }

  void NoteFailure(const std::string& what, const eval::EvalError& error, bool is_needed) {
    if (error.kind == eval::ErrorKind::kOutsideDomain || error.kind == eval::ErrorKind::kNoCase) {
      if (is_needed && lack_.empty()) lack_ = what + " has no value for it: " + error.message;
    } else if (!problem_) {
      problem_ = {.kind = trace::ErrorKind::kLogFields,
                  .message = what + " cannot be evaluated for this line: " + error.message,
                  .hint = error.hint};
    }
  }

  // Nothing if LogFields does not have the key, or the line lacks what it reads.
  std::optional<eval::Value> Get(std::string_view key, bool is_needed) {
    const std::optional<ExprId> id = form_.Find(record_, key);
    if (!id) return std::nullopt;
    eval::Result<eval::Value> value = keys_.Evaluate(*id);
    if (value.ok()) return std::move(value.value());
    NoteFailure("`" + std::string(key) + "` of LogFields", value.error(), is_needed);
    return std::nullopt;
  }

  void Refuse(const std::string& key, const eval::Value& value, const std::string& expected) {
    if (problem_) return;
    problem_ = {.kind = trace::ErrorKind::kLogFields,
                .message = "`" + key + "` of LogFields has a value for this line that cannot be used",
                .found = eval::ToString(value),
                .expected = expected};
  }

  void ReadOrder(trace::file::LocatedEvent& line) {
    trace::Event& event = line.event;
    if (const auto node = Get("node", has_concurrent_lines_)) {
      if (!IsNodeValue(*node)) Refuse("node", *node, "a string or an integer, or a tuple of several");
      event.id.node = LogTextOf(*node);
    }
    if (const auto seq = Get("seq", is_causal)) {
      // Some formats, such as the journal's, write every value as a string.
      if (std::int64_t counter = 0; trace::ParseNumber(LogTextOf(*seq), counter)) line.counter = counter;
      if (!line.counter) Refuse("seq", *seq, "an integer");
    }
    if (has_concurrent_lines_) {
      if (const auto clock = Get("vclock", true)) ReadClock(*clock, line);
      line.time = GetTime(line.file, "time", !clock_error_.empty() || has_intervals_);
      if (!is_time_stamp_) event.hybrid_ns = line.time;
    } else if (has_time && !problem_) {
      // A line of a single file stays behind the one above it if it lacks its time.
      line.time = GetTime(line.file, "time", false);
      problem_.reset();
    }
    if (line.time && last_stamp != nullptr && checks_time() && !is_time_stamp_) {
      const std::int64_t tick_ns = ticks_ns_.try_emplace(line.file, last_stamp->tick_ns).first->second;
      if (!has_read_time_) finest_tick_ns_ = tick_ns;
      event.uncertainty_ns = std::max<std::int64_t>(tick_ns - finest_tick_ns_, 0);
    }
    if (line.time && !std::exchange(has_read_time_, true)) ScaleClockError();
  }

  // `format` is empty if LogFields has none.
  std::optional<trace::file::TimeStamp> ParseTime(const std::string& file, const std::string& text,
                                                  const std::string& format) {
    const auto parse = [&] {
      return format.empty() ? trace::file::ParseStamp(text, meaning_) : ParseStampAs(text, format, meaning_);
    };
    const std::optional<trace::file::TimeStamp> stamp = parse();
    return stamp && stamp->has_meanings() ? stamp_meanings->Choose(file, *stamp, meaning_, parse) : stamp;
  }

  static std::string ExpectedTime(const std::string& text, const std::string& format) {
    const std::string proposed =
        trace::file::ParseStamp(text) && format.empty() ? "" : trace::file::ProposeTimeFormat(text);
    return (format.empty() ? kTimeText : "a stamp that has the `time_format` " + trace::QuotedString(format)) +
           (proposed.empty() || proposed == format
                ? ""
                : "; time_format |-> " + trace::QuotedString(proposed) + " in LogFields may read it");
  }

  std::optional<std::int64_t> GetTime(const std::string& file, const std::string& key, bool is_needed) {
    const std::optional<eval::Value> value = Get(key, is_needed);
    unread_time.clear();
    if (!value) return std::nullopt;
    const std::optional<eval::Value> declared = has_time_format_ ? Get("time_format", is_needed) : std::nullopt;
    const std::string format = declared ? LogTextOf(*declared) : "";
    const std::string text = LogTextOf(*value);
    const std::optional<trace::file::TimeStamp> stamp =
        clock_.has_numbers() ? std::nullopt : ParseTime(file, text, format);
    // Digits that do not fit a format are no number either.
    const std::optional<std::int64_t> time = clock_.Read(format.empty() ? std::string_view(text) : "", stamp);
    last_stamp = clock_.last_stamp();
    if (!time && !stamp && !declared) unread_time = text;
    // Noise and the lines of a stack trace have other words where a step has its time.
    if (!time && !has_intervals_) {
      // A stamp without a year in a file that is not sorted is still read as the stamp of its line.
      const bool is_needed_here =
          has_concurrent_lines_ || (declared ? !stamp : checks_time() && !trace::file::ParseStamp(text));
      if (is_needed_here && lack_.empty())
        lack_ = "its `time` of LogFields, " + eval::ToString(*value) +
                (last_stamp != nullptr && last_stamp->is_cyclic()
                     ? ", has no year, so it can only order a finished log that has `clock_error` and no other order"
                     : ", is not " + ExpectedTime(text, format));
    } else if (!time) {
      Refuse(key, *value, ExpectedTime(text, format));
    }
    return time;
  }

  // An operation without an end never returned.
  void ReadInterval(trace::file::LocatedEvent& line) {
    line.event.kind = trace::EventKind::kCall;
    line.event.hybrid_ns = line.time = GetTime(line.file, "start", true);
    line.end_time = GetTime(line.file, "end", false);
    if (line.end_time) ReadOutcome(line.event);
    if (!line.time || !line.end_time || *line.time <= *line.end_time) return;
    if (const auto end = Get("end", false)) Refuse("end", *end, "a time that is not before `start`");
  }

  void ReadClock(const eval::Value& clock, trace::file::LocatedEvent& line) {
    constexpr const char* kExpected = R"(a counter for each node, such as {"a": 3, "b": 1} or [["a", 3], ["b", 1]])";
    if (!clock.is_function() && clock.kind() != eval::ValueKind::kSet) return Refuse("vclock", clock, kExpected);
    line.has_plain_clock = true;
    std::size_t i = 0;
    for (const eval::Value& item : clock.items()) {
      const auto pair = item.is_int() && clock.is_function() ? std::pair(clock.Key(i), item) : ClockPair(item);
      ++i;
      if (!pair || !pair->second.is_int() || pair->second.as_int() < 0) return Refuse("vclock", clock, kExpected);
      const auto count = static_cast<std::uint64_t>(pair->second.as_int());
      if (!line.event.vclock.try_emplace(LogTextOf(pair->first), 0, count).second)
        return Refuse("vclock", clock, "each node once");
    }
  }

  void ReadKind(trace::Event& event) {
    using trace::EventKind;
    if (const auto kind = Get("kind", true)) {
      event.kind = trace::ParseEventKind(LogTextOf(*kind)).value_or(EventKind::kMark);
      if (event.kind == EventKind::kEnd) return;
      if (event.kind != EventKind::kStep && event.kind != EventKind::kCall && event.kind != EventKind::kReturn)
        return Refuse("kind", *kind, R"("step", "call", "return" or "end")");
    }
    if (event.kind == EventKind::kStep) {
      if (const auto group = Get("group", false)) event.group = LogTextOf(*group);
      return;
    }
    if (const auto operation = Get("operation", true)) event.operation = LogTextOf(*operation);
    if (event.operation.empty() && event.id.node.empty()) (void)Get("node", true);
    if (event.kind == EventKind::kReturn) ReadOutcome(event);
  }

  void ReadOutcome(trace::Event& event) {
    if (const auto outcome = Get("outcome", true)) {
      event.outcome = trace::ParseOutcome(LogTextOf(*outcome));
      if (!event.outcome || event.outcome == trace::Outcome::kRefused)
        Refuse("outcome", *outcome, R"("ok", "failed" or "unknown")");
    }
  }

  std::shared_ptr<const program::Program> module_;
  LogFieldsForm form_;
  LogKeyEvaluator keys_;
  bool has_concurrent_lines_ = false;
  bool has_intervals_ = false;  // a line may be a whole operation
  bool has_time_format_ = false;
  bool may_sort_ = false;
  bool is_time_stamp_ = false;
  bool has_read_time_ = false;
  std::string clock_error_;  // in the unit of the log; empty: times order nothing
  LogClock clock_;
  std::map<std::string, std::int64_t> ticks_ns_;  // by file
  std::int64_t finest_tick_ns_ = 1;
  std::int64_t coarsest_tick_ns_ = 1;
  trace::file::StampMeaning meaning_;  // of the last stamp
  // Of the line that is being read:
  ExprId record_;
  std::string lack_;
  std::optional<trace::Error> problem_;
};

// The clock error belongs to the header of the trace, and its unit shows in the first time stamp. A log that runs
// backwards must be refused before its first line is found to violate.
trace::Status PreviewTimes(const std::string& path, trace::file::ReaderOptions options, LogFields& fields) {
  const std::uint64_t lines_max = fields.is_time_stamp() ? 0 : kPreviewedLines;
  std::error_code ignored;
  const bool checks_time =
      fields.checks_time() && !trace::file::IsReadOnce(path) && std::filesystem::exists(path, ignored);
  if (!fields.needs_time_unit() && !checks_time) return {};
  if (trace::file::IsReadOnce(path)) {
    return trace::Error{.kind = trace::ErrorKind::kLogFields,
                        .place = {.file = path},
                        .message = "this log is read twice to find the unit of `clock_error`, and a pipe cannot be",
                        .hint = "write it to a file first"};
  }
  options.allows_plain_clocks = true;
  options.stamp_order = nullptr;
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path, options);
  if (!logs.ok()) return logs.TakeError();
  trace::file::LocatedEvent line;
  for (trace::file::Log& log : logs->all) {
    if (lines_max == 0 && fields.clock().has_unit()) break;
    log.options.is_read_again = checks_time && lines_max > 0;
    auto reader = trace::file::TraceReader::Open(log.path, log.options);
    if (!reader.ok()) return reader.TakeError();
    const auto is_wanted = [&](std::uint64_t count) {
      return checks_time && (count < lines_max || (count < kPreviewedLines && !fields.clock().has_unit()));
    };
    std::int64_t tick_ns = INT64_MAX;
    for (std::uint64_t count = 0; fields.needs_time_unit() || is_wanted(count); ++count) {
      trace::Result<bool> more = reader->Next(line);
      // Other errors are reported when the check reaches them, because an earlier violation outranks them.
      if (!more.ok() && (fields.needs_time_unit() || more.error().kind == trace::ErrorKind::kTimeOrder))
        return more.TakeError();
      if (!more.ok() || !*more) break;
      const std::int64_t own_ns = fields.last_stamp == nullptr ? INT64_MAX : fields.last_stamp->tick_ns;
      if (!checks_time || lines_max == 0 || own_ns >= tick_ns || IsIgnoredLine(line, options.is_step)) continue;
      fields.SetTick(log.path, tick_ns = own_ns);
      for (const std::string& part : log.options.log.later_parts) fields.SetTick(part, tick_ns);
    }
  }
  return {};
}

// The first error of LogFields in the logs, or else advice on a stamp that is not read.
trace::Error ExplainMissingStamps(const std::string& path, trace::file::ReaderOptions options) {
  trace::Error error{.kind = trace::ErrorKind::kLogFields,
                     .place = {.file = path},
                     .message = "LogFields has `clock_error`, but no time stamp was found in the log"};
  options.allows_plain_clocks = true;
  options.own_fields = nullptr;
  options.stamp_order = nullptr;
  const trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path, options);
  if (!logs.ok()) return logs.error();
  for (const trace::file::Log& log : logs->all) {
    auto reader = trace::file::TraceReader::Open(log.path, log.options);
    if (!reader.ok()) return reader.TakeError();
    for (trace::file::LocatedEvent line; line.line < kPreviewedLines;) {
      trace::Result<bool> more = reader->Next(line);
      if (!more.ok()) return more.TakeError();
      if (!*more) break;
      if (!error.hint.empty()) continue;
      error.hint = trace::file::ProposeTimeFields(line.event);
      if (!error.hint.empty()) error.place = trace::order::PlaceOf(line);
    }
  }
  if (error.hint.empty()) error.hint = "name the time of a line by `time` in LogFields";
  return error;
}

// `clock_error_ns`: as in StampOrder.
trace::Status OrderByStamps(const std::string& path, std::int64_t clock_error_ns, bool is_followed,
                            trace::file::ReaderOptions& options) {
  if (options.stamp_order && options.stamp_order->is_declared) return {};  // another reading has brought it
  std::error_code ignored;
  if (path != "-" && !std::filesystem::exists(path, ignored)) return {};  // the reader reports that
  // The survey has to list the logs as the readers will.
  trace::file::StampOrder declared{.is_declared = true};
  if (options.envelope->has_time) declared.stated_clock = trace::file::TimeStamp::Clock::kUtc;
  trace::file::ReaderOptions surveyed = options;
  surveyed.stamp_order = std::make_shared<const trace::file::StampOrder>(declared);
  std::optional<trace::file::StampOrder> found = trace::file::FindStampOrder(path, surveyed, options.is_step);
  const bool has_clock = found && found->clocks.begin()->second.first.has_unit();
  if (!has_clock && !declared.stated_clock && !is_followed && !trace::file::IsReadOnce(path))
    return ExplainMissingStamps(path, surveyed);
  trace::file::StampOrder order = has_clock ? std::move(*found) : std::move(declared);
  order.clock_error_ns = clock_error_ns;
  order.is_declared = true;
  order.sorts_lines = options.envelope->is_causal;
  order.learns_clocks = is_followed || !has_clock;
  options.stamp_order = std::make_shared<const trace::file::StampOrder>(std::move(order));
  return {};
}

}  // namespace

bool MaySortByTime(const trace::file::ReaderOptions& options) {
  const auto* const fields = dynamic_cast<const LogFields*>(options.envelope.get());
  return fields != nullptr && fields->may_sort() && !options.stamp_order;
}

std::int64_t UncertaintyMaxOf(const trace::file::ReaderOptions& options) {
  if (const trace::file::StampOrder* const order = options.stamp_order.get())
    return options.late_lines->has_released_lanes ? 0
                                                  : std::max<std::int64_t>(order->tick_ns - order->finest_tick_ns, 0);
  const auto* const fields = dynamic_cast<const LogFields*>(options.envelope.get());
  return fields == nullptr ? 0 : fields->uncertainty_ns_max();
}

trace::Status BindLogFields(const std::shared_ptr<const program::Program>& module, const tla::SourceMap& sources,
                            const eval::EvalOptions& options, LineOrder order, const std::string& path,
                            const trace::file::IsStep& is_step, trace::order::MergeOptions& reading,
                            bool keeps_places) {
  const resolve::DefinitionId definition = module->spec->FindDefinition("LogFields").value_or(resolve::DefinitionId());
  if (!module->spec->definition(definition).parameters.empty()) {
    const tla::Place place = sources.PlaceOf(module->spec->definition(definition).name_span);
    return trace::Error{.kind = trace::ErrorKind::kLogFields,
                        .place = {.file = place.file, .line = place.line},
                        .message = "LogFields has parameters",
                        .hint = "it reads the line from `event`"};
  }
  const auto fields = std::make_shared<LogFields>(module, module->Body(definition), options);
  reading.lanes.reader.is_step = is_step;
  fields->stamp_meanings = reading.lanes.reader.stamp_meanings;
  if (!fields->stamp_meanings)
    fields->stamp_meanings = std::make_shared<trace::file::StampMeanings>(path, reading.lanes.reader);
  std::error_code ignored;
  trace::Status status = fields->Start(sources, order, std::filesystem::is_directory(path, ignored));
  if (!status.ok()) return status;
  reading.lanes.reader.is_verbatim = true;
  reading.lanes.reader.envelope = fields;
  trace::file::ReaderOptions& reader = reading.lanes.reader;
  if (fields->states_order) reader.reports_each_late_line = false;
  if (fields->may_sort() && !keeps_places) fields->UseTimeAsStamp();
  const bool has_stamps = fields->is_time_stamp() || fields->stamp_error_ns;
  if (reader.late_lines && (has_stamps ? !fields->is_causal : fields->may_sort()))
    reader.late_lines->finds_ignored_lines = true;
  if (!fields->is_time_stamp() || !trace::file::IsReadOnce(path)) status = PreviewTimes(path, reader, *fields);
  if (status.ok() && has_stamps) {
    const bool is_followed = reader.late_lines && reader.late_lines->is_followed;
    status = OrderByStamps(path, fields->stamp_error_ns.value_or(INT64_MAX), is_followed, reader);
  }
  reading.lanes.is_file_order = !fields->is_causal && !(reader.stamp_order && reader.stamp_order->sorts_lines);
  fields->ScaleClockError();
  return status;
}

}  // namespace kelpie::driver
