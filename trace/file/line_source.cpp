#include "trace/file/line_source.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/json_read_fields.h"
#include "trace/file/json_write.h"
#include "trace/file/log/line_time.h"
#include "trace/file/log/line_time_scale.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/resent_lines.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/run.h"
#include "trace/file/unusable_return.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/lookup.h"
#include "trace/value/reserved_names.h"

namespace kelpie::trace::file {

LineSource::LineSource(Input& input, ReaderOptions options) : input_(input), options_(std::move(options)) {
  if (options_.is_foreign && !options_.stamp_meanings)
    options_.stamp_meanings = std::make_shared<StampMeanings>(path_, options_);
  if (options_.log.is_node) header_.node = options_.log.name;
  if (options_.envelope) header_.clock_error_ns = options_.envelope->clock_error_ns;
  if (const StampOrder* const order = options_.stamp_order.get()) {
    stamps_.emplace(options_, path_);
    header_.clock_error_ns = stamps_->clock_error_ns();
    if (order->sorts_lines) header_.node.clear();
  }
  if (options_.is_verbatim) log_ = std::make_shared<const LogLine>(LogLine{.is_verbatim = true});
  sets_wall_time_ = options_.keeps_stamps && options_.reads_field && options_.reads_field(std::string(kLineTimeField));
  records_.set_reads_text(options_.is_foreign || options_.skip_text);
  if (!options_.own_fields) return;
  for (const auto& [field, place] : options_.own_fields->Of(path_)) AddOwnField(field, place);
}

Place LineSource::PlaceOf(std::uint64_t column) const {
  return {.file = input_.path(), .line = records_.line(), .column = column, .offset = records_.offset()};
}

Status LineSource::Start() {
  UseCache();
  if (Status begun = BeginReplay(); replay_) return begun;
  Result<bool> found = ReadRecord();
  if (!found.ok()) return found.TakeError();
  if (!*found) return Status();
  // Text in a file of JSON lines is then the damage that salvage is about.
  const Record& first = records_.record();
  if (options_.salvage && !options_.skip_text && !options_.is_verbatim && first.form == Record::Form::kJson)
    records_.set_reads_text(!first.prefix.empty());
  if (!line_.is_header) {
    is_first_pending_ = true;
    return Status();
  }
  header_ = std::move(line_.header);
  has_header_ = true;
  LeaveCache();
  records_.ReadEventsOnly();
  records_.Consume(&InputCounts::framing_bytes);
  Result<std::uint64_t> minor = MinorVersionOf(header_.format);
  if (!minor.ok()) return ErrorAt(PlaceOf(0), minor.TakeError());
  line_options_.skip_unknown = *minor > 0;
  line_options_.is_driven = header_.run.starts_with(kDrivenRunPrefix);
  if (line_options_.skip_unknown) {
    Warn({DoubtKind::kUnknownFields, PlaceOf(0),
          "the file is of the newer format " + header_.format +
              "; fields that this version does not know are not read"});
  }
  return Status();
}

void LineSource::UseCache() {
  const ReaderOptions& o = options_;
  if (!o.cache || !o.is_foreign || o.wait || o.salvage || o.skip_text || line_options_.own_fields != 0 ||
      IsReadOnce(path_))
    return;
  cache_key_ = std::to_string(o.buffer_bytes) + (o.is_verbatim ? "v" : "r") + path_;
  for (const std::string& part : o.log.later_parts) cache_key_.append(1, '\0').append(part);
  replayed_ = o.cache->FindLog(cache_key_);
  if (!replayed_) recording_ = o.cache->BeginLog(cache_key_, o.is_read_again);
}

Status LineSource::BeginReplay() {
  const bool is_causal = options_.envelope && options_.envelope->is_causal;
  if (!replayed_ || replayed_->is_causal.value_or(is_causal) != is_causal) return Status();
  recording_.reset();
  replay_.emplace(replayed_->lines);
  const std::uint64_t given_count = std::exchange(line_count_, 0);
  const auto is_given = [&](const auto& warning) { return warning.first < given_count; };
  replayed_warning_count_ = static_cast<std::size_t>(std::ranges::count_if(replayed_->warnings, is_given));
  for (LocatedEvent given; line_count_ < given_count;) {
    Result<bool> more = ReplayLine(given);
    if (!more.ok() || !*more) return more.ok() ? Status() : more.TakeError();
  }
  return Status();
}

Result<bool> LineSource::Next(LocatedEvent& out, LeftOut& left_out) {
  // LogLines reads the whole log when the check has just begun.
  if (!cache_key_.empty() && !replayed_ && std::has_single_bit(line_count_)) {
    replayed_ = options_.cache->FindLog(cache_key_);
    if (Status begun = BeginReplay(); !begun.ok()) return begun.TakeError();
  }
  if (sets_wall_time_) out.event.wall_ns.reset();
  Result<bool> found = replay_ ? ReplayLine(out) : ParseLine(out);
  if (options_.resent_lines) [[unlikely]]
    found = SkipResentLines(std::move(found), out);
  if (found.ok() && !*found) direction_.End();
  if (found.ok() && !*found && stamps_) stamps_->End();
  if (!found.ok() || !*found) return found;
  out.has_plain_clock = line_.has_plain_clock;
  left_out = {.node = !line_.has_node, .incarnation = !line_.has_incarnation, .seq = !line_.has_seq};
  if (options_.is_foreign || out.has_plain_clock) {
    Status finished = FinishLogEvent(out, left_out);
    if (!finished.ok()) return finished.TakeError();
  }
  if (!replay_) records_.Consume(&InputCounts::record_bytes);
  return true;
}

Result<bool> LineSource::SkipResentLines(Result<bool> found, LocatedEvent& out) {
  while (found.ok() && *found && options_.resent_lines->places.contains({input_.path(), out.offset})) {
    if (!replay_) records_.Consume(&InputCounts::record_bytes);
    found = replay_ ? ReplayLine(out) : ParseLine(out);
  }
  return found;
}

Result<bool> LineSource::ParseLine(LocatedEvent& out) {
  if (!is_first_pending_) {
    line_.event = std::move(out.event);  // for its memory
    Result<bool> found = ReadRecord();
    if (found.ok() && !*found && !cache_key_.empty()) RecordLine(nullptr);
    if (!found.ok() || !*found) return found;
    if (line_.is_header) {
      return Error{.kind = ErrorKind::kMisplacedHeader,
                   .place = PlaceOf(1),
                   .message = "a header behind the first line; a file has one, and it comes first"};
    }
  }
  is_first_pending_ = false;
  out.event = std::move(line_.event);
  out.offset = records_.offset();
  out.line = records_.line();
  if (!options_.is_foreign && !line_.has_plain_clock) return true;
  const Record& record = records_.record();
  facts_ = {record.text, record.source,
            record.translation != nullptr ? record.translation->continuation : Continuation(),
            record.form == Record::Form::kText};
  out.event.log = log_;
  if (options_.is_foreign && (record.translation != nullptr || !record.prefix.empty() || line_.has_numeric_node)) {
    LogLine log = DescribeLine(out.event);
    if (margins_.Note(record.text, facts_.continuation, input_.data())) [[unlikely]]
      log.parts.emplace(log.parts.begin(), TraceMargins::kNote, Value::Sequence({}));
    out.event.log = std::make_shared<const LogLine>(std::move(log));
  }
  if (record.form == Record::Form::kEdn && may_disown()) ReadJepsenKind(out.event);
  if (recording_) RecordLine(&out);
  ++line_count_;
  return true;
}

// Null stands for the end of the log. ReplayLine reads the entries.
void LineSource::RecordLine(const LocatedEvent* line) {
  if (recording_) {
    InputCounts n = input_.counts();
    if (line == nullptr && torn_offset_) n.skipped_bytes += input_.data().size();
    const bool is_new_part = recorded_path_ != input_.path();
    if (is_new_part) recorded_path_ = input_.path();
    recording_->lines.Append(is_new_part ? recorded_path_ : std::string_view(), n.bytes, n.record_bytes, n.blank_bytes,
                             n.framing_bytes, n.skipped_bytes, line != nullptr);
  }
  if (line == nullptr) {
    if (recording_) recording_->cut = records_.cut();
    if (recording_ && !recording_->lines.Flush()) recording_.reset();
    return options_.cache->EndLog(cache_key_, std::exchange(recording_, nullptr));
  }
  recording_->lines.Append(line->event, line->offset, line->line, line_.has_node, line_.has_incarnation, line_.has_seq,
                           line_.has_plain_clock, names_events_, facts_.text, facts_.source.resource,
                           facts_.source.scope, facts_.continuation.role, facts_.is_text);
  if (facts_.source.resource != 0) recording_->is_causal = options_.envelope && options_.envelope->is_causal;
}

Result<bool> LineSource::ReplayLine(LocatedEvent& out) {
  const auto& warnings = replayed_->warnings;
  for (std::size_t& i = replayed_warning_count_; i < warnings.size() && warnings[i].first <= line_count_; ++i)
    Warn(warnings[i].second);
  Result<bool> more = replay_->Next();
  if (!more.ok() || !*more) return more;
  std::string_view path;
  InputCounts n;
  bool is_line = false;
  replay_->Read(path, n.bytes, n.record_bytes, n.blank_bytes, n.framing_bytes, n.skipped_bytes, is_line);
  input_.StandAt(path, n);
  if (!is_line) return NoteCut(false);
  more = replay_->Next();
  if (!more.ok()) return more;
  replay_->Read(out.event, out.offset, out.line, line_.has_node, line_.has_incarnation, line_.has_seq,
                line_.has_plain_clock, names_events_, facts_.text, facts_.source.resource, facts_.source.scope,
                facts_.continuation.role, facts_.is_text);
  ++line_count_;
  return true;
}

void LineSource::WarnOfRecord(ReadWarning warning) {
  constexpr std::size_t kRecordedWarningsMax = 1'000;
  if (recording_ && recording_->warnings.size() == kRecordedWarningsMax) recording_.reset();
  if (recording_) recording_->warnings.emplace_back(line_count_, warning);
  Warn(std::move(warning));
}

Result<Resumed> LineSource::Resume() {
  if (const std::optional<Error>& fatal = records_.fatal_error()) return Error(*fatal);
  records_.Consume(&InputCounts::skipped_bytes);
  return Resumed{.begin = records_.offset(), .end = input_.offset(), .may_hold_events = !line_.is_header};
}

Result<bool> LineSource::ReadRecord() {
  line_.is_header = false;
  do {
    Result<bool> found = records_.Next();
    if (!found.ok() || !*found) return NoteCut(std::move(found));
  } while (records_.record().form >= Record::Form::kLogfmt && SkipText());
  JsonFailure failure;
  while (!Parse(failure)) {
    if (line_.misfit.empty() && !line_.is_header && records_.Repair(failure)) continue;
    if (line_.misfit.empty() || !may_disown()) return NoteCut(records_.RefuseJson(std::move(failure)));
    Status disowned = Disown(line_.misfit);
    if (!disowned.ok()) return disowned.TakeError();
  }
  if (!options_.is_foreign || line_.is_header || line_.event.claims.size() != 1 || !records_.is_unprobed() ||
      !MayBeCollected(line_.event.claims[0].args.named))
    return true;
  records_.Probe();
  return ReadRecord();
}

bool LineSource::Parse(JsonFailure& failure) {
  const Record& record = records_.record();
  if (!options_.is_foreign) return ReadJsonLine(record.json, line_options_, line_, failure);
  const bool reserves_names =
      !options_.is_verbatim && record.form != Record::Form::kText && record.form != Record::Form::kNamed;
  if (!reserves_names) {
    return record.has_values ? ReadLogFields(record.translation->values(), options_.depth_max, line_, failure)
                             : ReadJsonFields(record.json, options_.depth_max, line_, failure);
  }
  LineOptions options = line_options_;
  if (record.translation != nullptr) options.own_fields |= FieldsNamed(record.translation->own_names);
  const bool is_read = record.has_values ? ReadLogLine(record.translation->values(), options, line_, failure)
                                         : ReadJsonLine(record.json, options, line_, failure);
  return is_read && NoteReservedFields();
}

// False if only some lines of the log name a node.
bool LineSource::NoteReservedFields() {
  if (!may_disown() || line_.is_header) return true;
  const bool has_node = !line_.event.id.node.empty();
  if (!names_nodes_) names_nodes_ = has_node;
  if (has_node != *names_nodes_) {
    line_.misfit = "node";
    return false;
  }
  used_fields_ |= line_.fields;
  names_events_ =
      names_events_ || !line_.event.causes.empty() || (!line_.event.vclock.empty() && !line_.has_plain_clock);
  return true;
}

bool LineSource::SkipText() {
  const bool is_text = records_.record().form == Record::Form::kText && !records_.record().has_pairs;
  if (options_.is_foreign && !has_header_ && !(is_text && options_.skip_text)) return false;
  if (skipped_count_++ == 0) first_skipped_ = PlaceOf(0);
  records_.Consume(&InputCounts::skipped_bytes);
  return true;
}

Result<bool> LineSource::NoteCut(Result<bool> found) {
  if (const std::optional<Place>& cut = replay_ ? replayed_->cut : records_.cut()) {
    torn_offset_ = cut->offset;
    torn_line_ = cut->line;
    torn_file_ = cut->file;
  }
  return found;
}

Status LineSource::FinishLogEvent(LocatedEvent& out, LeftOut& left_out) {
  Event& event = out.event;
  const Record record{.text = facts_.text, .source = facts_.source};
  if (options_.envelope) {
    out.file = input_.path();
    Status read = options_.envelope->Read(out);
    const Continuation continuation = facts_.continuation;
    if (!read.ok() && continuation.role == Continuation::Role::kRecord) return read;
    const bool is_read = read.ok();
    // LogFields is written for the prefix that this line lacks, so that matters only if a rule takes it.
    if (!is_read) EditLog(event).lack = read.TakeError().message;
    left_out.node = event.id.node.empty();
    if (!is_read || !continuation.is_record()) {
      event.kind = EventKind::kStep;
      event.operation = event.group = "";
      event.outcome.reset();
    }
  }
  out.is_ignored = options_.late_lines && IsIgnored(out);
  out.is_late = false;
  if (Status checked = options_.envelope ? CheckTime(out) : Status(); !checked.ok()) return checked;
  // A seq of the trace format counts without gaps, which confirms the order of its node.
  const bool is_numbered = line_.has_seq && (event.id.node.empty() || !direction_.is_file_order());
  const bool has_clock = stamps_ && (options_.stamp_order->sorts_lines || options_.stamp_order->is_declared);
  if (options_.is_foreign && !has_header_ && !is_numbered && !has_clock && !out.is_ignored)
    direction_.Note(out, input_.path(), record);
  const std::string_view text = record.source.resource == 0 ? record.text : std::string_view();
  if (options_.keeps_stamps) ReadStamp(out, text);
  if (stamps_) {
    const bool is_learning = stamps_->is_learning();
    stamps_->Apply(out, text, is_numbered, out.is_ignored);
    if (is_learning) header_.clock_error_ns = stamps_->clock_error_ns();
    if (const std::optional<TimeStamp>& last = stamps_->last()) stamp_doubts_.Note(*last, false, out, input_.path());
  } else if (const Envelope* const fields = options_.envelope.get(); out.time && fields != nullptr) {
    if (fields->last_stamp != nullptr && (fields->clock_error_ns || fields->time_decrease_max))
      stamp_doubts_.Note(*fields->last_stamp, false, out, input_.path());
  }
  if ((facts_.is_text || options_.is_verbatim || options_.wait) && event.id.node.empty()) event.id.node = options_.log.name;
  if (out.has_plain_clock && !options_.allows_plain_clocks) {
    return Error{.kind = ErrorKind::kMixedForms,
                 .place = PlaceOf(out),
                 .message = "a vclock of plain counters has a meaning only among all events of the run",
                 .hint = "`kelpie trace merge` orders such a run and writes it as one file"};
  }
  return !options_.envelope || options_.envelope->is_causal ? Status() : CheckCounter(out);
}

bool LineSource::IsIgnored(LocatedEvent& line) {
  LateLines& late = *options_.late_lines;
  const bool is_sorted = stamps_ && options_.stamp_order->sorts_lines;
  const bool asks = is_sorted ? late.reach != LateLines::Reach::kNone : late.finds_ignored_lines;
  if (!asks || late.are_all_steps || late.has_released_lanes || !options_.is_step) return false;
  line.file = input_.path();
  if (!stamps_) return IsIgnoredLine(line, options_.is_step);
  std::vector<bool>& known = late.is_ignored[path_];
  if (asked_count_ >= known.size()) known.push_back(IsIgnoredLine(line, options_.is_step));
  return asked_count_ < known.size() && known[asked_count_++];
}

void LineSource::ReadStamp(LocatedEvent& out, std::string_view text) {
  const TimeStamp* const stated = options_.envelope ? options_.envelope->last_stamp : nullptr;
  out.stamp_ns = clock_.ReadIn(input_.path(), out.event, text, stated);
  if (!sets_wall_time_ || out.event.wall_ns) return;
  const bool is_stated = stated != nullptr && out.time && stated->has_year();
  out.event.wall_ns = is_stated ? stated->value : out.stamp_ns;
  if (!is_stated && !is_time_doubted_) DoubtTimeOf(out);
  if (!out.event.wall_ns) return stamp_doubts_.NoteUnread(out, input_.path());
  const TimeStamp& stamp = is_stated ? *stated : *clock_.last();
  stamp_doubts_.Note(stamp, true, out, input_.path());
  if (!wall_shift_ns_) wall_shift_ns_ = FindWallShift(stamp, out);
  *out.event.wall_ns += *wall_shift_ns_;
}

std::int64_t LineSource::FindWallShift(const TimeStamp& first, const LocatedEvent& line) {
  if (!options_.line_time_scale) return 0;
  const LineTimeScale::Shift shift = options_.line_time_scale->ShiftOf(path_, first);
  if (shift.fit == LineTimeScale::Fit::kCertain) return shift.ns;
  const bool is_doubtful = shift.fit == LineTimeScale::Fit::kDoubtful;
  Doubt doubt(is_doubtful ? DoubtKind::kMissingDate : DoubtKind::kPartialStamp, PlaceOf(line),
              is_doubtful ? "the stamps of this log or of another lack a date, a year or a zone, and the times of the "
                            "logs do not settle it, so LineTime may be wrong"
                          : "this log has no step, and the other logs do not settle the date or zone of its stamps, "
                            "so a deadline that only its lines have passed may be missed");
  doubt.key = is_doubtful ? StampDoubts::kUnreadKey : "";
  doubt.cure = R"(log the date and the zone, or add them to the `time` of LogFields, as in event.ts \o " +01:00")";
  Warn(std::move(doubt));
  return shift.ns;
}

LogLine LineSource::DescribeLine(const Event& event) const {
  const Record& record = records_.record();
  LogLine log = log_ ? *log_ : LogLine();
  log.is_text = record.form == Record::Form::kText;
  log.is_verbatim = log.is_verbatim || (log.is_text && record.has_pairs) || record.form == Record::Form::kNamed;
  log.prefix = record.prefix;
  if (line_.has_numeric_node) log.own_fields.emplace_back("node");
  const auto is_free = [&event](std::string_view name) {
    const auto has_it = [name](const Claim& claim) { return FieldNamed(claim.args.named, name) != nullptr; };
    return std::ranges::none_of(event.claims, has_it);
  };
  if (!record.text.empty() && is_free("text") && !has_header_) {
    std::string text;
    AppendAsUtf8(record.text, text);
    log.parts.emplace_back("text", Value::String(std::move(text)));
  }
  if (record.translation == nullptr) return log;
  log.differing = record.translation->ambiguous;
  AddInnerLines(*record.translation, log);
  if (!log.is_verbatim) {
    for (std::string& name : NamesOfFields(FieldsNamed(record.translation->own_names)))
      log.own_fields.push_back(std::move(name));
  }
  for (const LogField& field : record.translation->originals) {
    Value value;
    if (JsonFailure failure; is_free(field.key) && ReadFieldValue(field, options_.depth_max, value, failure))
      log.parts.emplace_back(field.key, std::move(value));
  }
  return log;
}

void LineSource::AddInnerLines(const Translation& translation, LogLine& log) const {
  if (translation.tie && !(options_.envelope && options_.envelope->is_causal)) AddReaderNote(*translation.tie, log);
  if (translation.continuation.role != Continuation::Role::kRecord) AddReaderNote(translation.continuation, log);
  if (translation.has_carriage_return || translation.doubt == DoubtKind::kDamagedLine)
    AddReaderNote(translation.has_carriage_return ? DoubtKind::kCarriageReturn : DoubtKind::kDamagedLine, log);
  if (!translation.inner_lines.empty())
    AddReaderNote(InnerLines{translation.inner_cause, translation.inner_lines}, log);
}

Status LineSource::CheckTime(LocatedEvent& out) {
  const std::optional<std::int64_t>& decrease_max = options_.envelope->time_decrease_max;
  const bool is_sorted = out.is_sorted_by_time || (options_.envelope->is_causal && (out.counter || out.has_plain_clock));
  if (!decrease_max || is_sorted || !out.time) return Status();
  const auto is_ignored = [&] { return options_.is_step && IsIgnoredLine(out, options_.is_step); };
  auto& [greatest, line] = times_.try_emplace(out.event.id.node, INT64_MIN, 0).first->second;
  // Only in a followed folder does the time of an ignored line count, because it lets the other logs go on.
  if (out.is_ignored && !(out.event.hybrid_ns && options_.late_lines->is_followed)) {
    if (out.event.hybrid_ns) out.event.hybrid_ns = line == 0 ? std::nullopt : std::optional(greatest);
    return Status();
  }
  if (*out.time >= greatest) {
    greatest = *out.time;
    line = out.line;
  }
  const std::uint64_t decrease = static_cast<std::uint64_t>(greatest) - static_cast<std::uint64_t>(*out.time);
  latest_time_ = std::max(latest_time_, *out.time);
  // In file order, a line also follows those of other nodes.
  out.is_late = *out.time < (options_.envelope->is_causal ? greatest : latest_time_);
  if (out.is_late && !options_.envelope->has_late_line && !is_ignored()) options_.envelope->has_late_line = true;
  const bool is_too_late = decrease > static_cast<std::uint64_t>(*decrease_max);
  if (!is_too_late || is_ignored()) {
    if (is_too_late) out.time = greatest;
    // A thread may take its stamp before another one writes. The line stays in its place on the node.
    if (out.event.hybrid_ns) out.event.hybrid_ns = greatest;
    return Status();
  }
  return Error{.kind = ErrorKind::kTimeOrder,
               .place = PlaceOf(out),
               .message = "the log runs backwards: the time of this line is before that of line " +
                          std::to_string(line) + " of its node, by more than `clock_error`",
               .hint = "if several writers share the file, name them in LogFields, as in node |-> event.pid. Otherwise "
                       "put the oldest line first, for example with `tac`; if only the time stamps are out of order, "
                       "raise `clock_error`. Lines are not sorted under `seq` or --order file, nor by entity while a log is followed"};
}

void LineSource::ReadJepsenKind(Event& event) {
  if (event.kind != EventKind::kStep || event.claims.size() != 1) return;
  const Value* const process = FieldNamed(event.claims[0].args.named, "process");
  const Value* const type_field = FieldNamed(event.claims[0].args.named, "type");
  if (process == nullptr || type_field == nullptr) return;
  const std::string& type = type_field->text();
  if (type != "invoke" && type != "ok" && type != "fail" && type != "info") return;
  std::string operation = "process ";
  AppendJson(*process, operation);
  if (type == "invoke") {
    calling_.insert(operation);
    event.kind = EventKind::kCall;
  } else if (calling_.erase(operation) > 0) {
    event.kind = EventKind::kReturn;
    event.outcome = type == "ok" ? Outcome::kOk : type == "fail" ? Outcome::kFailed : Outcome::kUnknown;
  } else {
    MarkUnusableReturn(EditLog(event), type == "info" ? Outcome::kUnknown : Outcome::kOk,
                       "its process has no open call");
    return;
  }
  event.operation = std::move(operation);
}

Status LineSource::CheckCounter(const LocatedEvent& out) {
  if (!out.counter) return Status();
  const auto [last, is_new] = counters_.try_emplace(out.event.id.node);
  const auto [before, line_before] = std::exchange(last->second, {*out.counter, out.line});
  // LineNumber begins anew in each rotated part.
  const bool counts_lines = out.line <= line_before && std::cmp_equal(*out.counter, out.line) &&
                            std::cmp_equal(before, line_before) && !options_.log.later_parts.empty();
  if (is_new || before < *out.counter || counts_lines) return Status();
  return Error{.kind = ErrorKind::kSequenceRepeat,
               .place = PlaceOf(out),
               .message = "the seq of LogFields does not increase, and the lines are read in the order of the file",
               .found = std::to_string(*out.counter),
               .expected = "more than " + std::to_string(before),
               .hint = "with order |-> \"causal\" in LogFields, the lines of each node are sorted by seq; if the "
                       "counter begins anew at a restart, write order |-> \"file\" in place of seq"};
}

Status LineSource::Disown(std::string_view field) {
  if ((used_fields_ & FieldsThatNeed(field)) == 0) {
    AddOwnField(field, PlaceOf(0));
    return Status();
  }
  if (options_.own_fields && !options_.salvage) options_.own_fields->Add(path_, std::string(field), PlaceOf(0));
  return Error{.kind = ErrorKind::kWrongType,
               .place = PlaceOf(0),
               .message = "the field `" + std::string(field) +
                          "` had its reserved meaning in earlier lines, and does not fit that meaning in this one",
               .hint = "define LogFields in the mapping; then no field name is reserved"};
}

void LineSource::NoteIrregularSeq(Error& error) {
  if (!may_disown() || names_events_ || options_.salvage || (line_options_.own_fields & FieldsThatNeed("seq")) != 0)
    return;
  if (options_.own_fields) options_.own_fields->Add(path_, "seq", error.place);
  error.hint = "if `seq` is a field of the log's own, define LogFields in the mapping; then no field name is reserved";
}

void LineSource::AddOwnField(std::string_view field, const Place& place) {
  LeaveCache();
  line_options_.own_fields |= FieldsThatNeed(field);
  if (field == "node") names_nodes_ = false;
  log_ = std::make_shared<const LogLine>(LogLine{.own_fields = NamesOfFields(line_options_.own_fields)});
  Warn({DoubtKind::kOwnField, place,
        "the field `" + std::string(field) +
            "` does not fit its reserved meaning here, so it is an ordinary field in " +
            "the whole file; LogFields in the mapping says which fields give nodes and order"});
}

void LineSource::DoubtTimeOf(const LocatedEvent& line) {
  const auto names = clock_.finder().FindRival(line.event);
  if (!names) return;
  is_time_doubted_ = true;
  Warn({DoubtKind::kGuessedTime, PlaceOf(line),
        "LineTime is the field `" + names->first + "`, but `" + names->second + "` has another time stamp"});
}

ReadWarnings LineSource::Warnings() const {
  ReadWarnings warnings = EventSource::Warnings();
  if (std::optional<ReadWarning> of_time = direction_.warning()) warnings.push_back(std::move(*of_time));
  for (ReadWarning& of_stamps : stamp_doubts_.found()) warnings.push_back(std::move(of_stamps));
  for (Doubt& of_order : stamps_ ? stamps_->Warnings() : Doubts()) warnings.push_back(std::move(of_order));
  if (skipped_count_ == 0) return warnings;
  warnings.push_back({DoubtKind::kSkippedText, first_skipped_,
                      skipped_count_ == 1
                          ? "this line of text was skipped"
                          : std::to_string(skipped_count_) + " lines of text were skipped; this is the first"});
  return warnings;
}

}  // namespace kelpie::trace::file
