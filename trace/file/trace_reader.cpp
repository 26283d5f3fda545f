#include "trace/file/trace_reader.h"

#include <algorithm>
#include <deque>
#include <map>
#include <string_view>
#include <utility>

#include "trace/file/delimited_source.h"
#include "trace/file/follower.h"
#include "trace/file/frame_source.h"
#include "trace/file/input.h"
#include "trace/file/itf_source.h"
#include "trace/file/line_source.h"
#include "trace/file/sequence_check.h"
#include "trace/file/sniff.h"
#include "trace/file/states/tlc_source.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/event_names.h"
#include "trace/value/log_lanes.h"

namespace kelpie::trace::file {

class TraceReader::Impl {
 public:
  Impl(Input input, const ReaderOptions& options)
      : input_(std::move(input)), options_(options), sequence_(options.any_first_seq) {}

  Status Start() {
    Status sniffed = Sniff();
    if (sniffed.ok() && format_ != Format::kJsonLines && (options_.is_verbatim || !options_.log.later_parts.empty())) {
      return Error{.kind = ErrorKind::kUnknownFormat,
                   .place = {.file = input_.path()},
                   .message = options_.is_verbatim
                                  ? "the mapping defines LogFields, but this file is no log of text lines"
                                  : "a part of a rotated log is no log of text lines",
                   .hint = "ITF and the binary formats state nodes and order themselves",
                   .needs_text_log = options_.is_verbatim};
    }
    return sniffed.ok() && source_ ? source_->Start() : std::move(sniffed);
  }

  Result<bool> Next(LocatedEvent& out) {
    if (failure_) return Error(*failure_);
    if (ended_) return false;
    while (true) {
      Result<bool> more = held_ ? TakeHeld(out) : source_->Next(out, left_out_);
      if (!more.ok()) {
        Status around = GoAround(more.TakeError());
        if (!around.ok()) return Failed(around.TakeError());
        continue;
      }
      if (!*more) return End(out);
      Status accepted = Accept(out);
      if (!accepted.ok()) return Failed(accepted.TakeError());
      ++event_count_;
      if (options_.wait) [[unlikely]] {
        NoteClosing(out.event);
        CountLineInPart(out.offset, out.line);
      }
      return true;
    }
  }

  Result<bool> Seek(const Position& position) {
    if (failure_) return Error(*failure_);
    if (frames_ != nullptr && !options_.salvage) {
      Result<std::optional<FrameIndex>> index = frames_->ReadIndexOfFile();
      if (!index.ok()) return Failed(index.TakeError());
      if (*index) {
        Status jumped = Jump(**index, position);
        if (!jumped.ok()) return Failed(jumped.TakeError());
      }
    }
    LocatedEvent event;
    while (true) {
      Result<bool> more = Next(event);
      if (!more.ok() || !*more) return more;
      if (!position.IsReachedBy(event, event_count_)) continue;
      ahead_.push_back(std::move(event));
      return true;
    }
  }

  // The header of a pipe or a followed log has its clock error once the first stamps have shown their unit and tick.
  Status LearnClock() {
    constexpr std::size_t kLinesMax = 200'000;
    if (lines_ == nullptr || !lines_->is_learning_clock()) return Status();
    std::optional<std::int64_t> first_ns;
    while (lines_->is_learning_clock() && ahead_.size() < kLinesMax) {
      LocatedEvent line;
      const Result<bool> more = Next(line);
      if (!more.ok() || !*more) break;  // the caller meets that after these lines
      if (!first_ns) first_ns = line.event.hybrid_ns;
      ahead_.push_back(std::move(line));
    }
    for (LocatedEvent& line : ahead_) line.event.hybrid_ns = line.event.hybrid_ns ? line.event.hybrid_ns : first_ns;
    const bool may_lack_times = options_.stamp_order->stated_clock || !options_.log.name.empty();
    if (first_ns || failure_ || ahead_.empty() || (may_lack_times && ended_)) return Status();
    return Error{.kind = ErrorKind::kLogFields,
                 .place = PlaceOf(ahead_.front()),
                 .message = "LogFields has `clock_error`, but no time stamp was found in the steps of the first " +
                            std::to_string(ahead_.size()) + " lines",
                 .hint = "name the time of a line by `time` in LogFields"};
  }

  // Next, behind a Seek or LearnClock.
  Result<bool> NextSought(LocatedEvent& out) {
    if (ahead_.empty()) return Next(out);
    out = std::move(ahead_.front());
    ahead_.pop_front();
    return true;
  }

  bool AwaitLine() { return !ahead_.empty() || ended_ || failure_ || input_.AwaitLine(); }

  Input input_;
  ReaderOptions options_;
  Format format_ = Format::kJsonLines;
  std::unique_ptr<EventSource> source_;  // nullptr: the file has nothing to read
  std::uint64_t event_count_ = 0;
  std::uint64_t jumped_count_ = 0;  // of those events, the ones that Seek did not read
  bool is_magic_torn_ = false;
  std::vector<Damage> damage_;
  std::uint64_t damage_count_ = 0;
  std::uint64_t dropped_bytes_ = 0;

 private:
  // Each part of a rotated log has its own line numbers.
  void CountLineInPart(std::uint64_t offset, std::uint64_t& line) const {
    if (const std::uint64_t before = input_.LinesBeforePartOf(offset); line > before) line -= before;
  }

  Error Failed(Error error) {
    CountLineInPart(error.place.offset, error.place.line);
    failure_ = std::make_unique<Error>(error);
    return error;
  }

  [[nodiscard]] Place PlaceOf(const LocatedEvent& event) const {
    return {.file = input_.path(), .line = event.line, .column = 0, .offset = event.offset};
  }

  // The last word of each node is an `end`. A file that holds the whole trace may still get an event of a new node,
  // unless its header says which nodes there are.
  void NoteClosing(const Event& event) {
    const Header& header = source_->header();
    if (event.kind == EventKind::kEnd && event.id.node.empty()) return input_.StopWaiting();
    const Follower* const follower = Follower::Of(options_.wait);
    if (header.node.empty() && header.nodes.empty() && follower != nullptr && follower->is_whole_trace(input_.path()))
      return;
    if (event_count_ == 1) {
      for (const std::string& node : header.node.empty() ? header.nodes : std::vector<std::string>())
        is_node_closed_.emplace(node, false);
    }
    const bool is_lane_of_log = options_.stamp_order && options_.log.is_node;
    is_node_closed_[is_lane_of_log ? options_.log.name : std::string(NamedNodeOf(event.id.node))] =
        event.kind == EventKind::kEnd;
    if (std::ranges::all_of(is_node_closed_, [](const auto& node) { return node.second; })) input_.StopWaiting();
  }

  Status Sniff() {
    Status detected = input_.DetectCompression(options_.unpacked_bytes_max);
    if (!detected.ok()) return detected;
    Result<bool> enough = input_.Ensure(kMagic.size());
    if (!enough.ok()) return enough.TakeError();
    const std::string_view head = input_.data().substr(0, kMagic.size());
    if (head == kMagic) {
      format_ = Format::kKtrace;
      input_.ConsumeAs(&InputCounts::framing_bytes, kMagic.size());
      auto source = std::make_unique<FrameSource>(input_, options_);
      frames_ = source.get();
      source_ = std::move(source);
      return Status();
    }
    if (!*enough && kMagic.starts_with(head) && options_.log.later_parts.empty()) {
      ended_ = true;  // without a byte no event was written, which is a trace, if an empty one
      if (head.empty()) return Status();
      format_ = Format::kKtrace;
      is_magic_torn_ = true;
      input_.Count(&InputCounts::skipped_bytes, head.size());
      return Status();
    }
    Result<Format> format = SniffFormat(input_, options_);
    if (!format.ok()) return format.TakeError();
    format_ = *format;
    if (format_ == Format::kItf) {
      source_ = std::make_unique<ItfSource>(input_, options_);
    } else if (format_ == Format::kTlcJson) {
      source_ = std::make_unique<TlcSource>(input_, options_);
    } else if (format_ == Format::kDelimited) {
      source_ = std::make_unique<DelimitedSource>(input_, options_);
    } else {
      auto source = std::make_unique<LineSource>(input_, options_);
      lines_ = source.get();
      source_ = std::move(source);
    }
    return Status();
  }

  // Fills in what a line left out, and holds the event to the header and to the order of seq.
  Status Accept(LocatedEvent& located) {
    const Header& header = source_->header();
    EventId& id = located.event.id;
    if (left_out_.node && !header.node.empty()) id.node = header.node;
    if (left_out_.incarnation && !header.node.empty()) id.incarnation = header.incarnation;
    Status status;
    if (!header.node.empty() && (id.node != header.node || id.incarnation != header.incarnation)) {
      status = Error{.kind = ErrorKind::kWrongNode,
                     .message = "an event of another node or incarnation than the file's header states",
                     .found = ToText(id),
                     .expected = header.node + "/" + std::to_string(header.incarnation),
                     .hint = "a file of several nodes has no node in its header"};
    } else {
      if (options_.salvage) HoldBehindLoss(located);
      if (left_out_.seq && !held_) id.seq = sequence_.Expected(id);
      status = sequence_.Accept(located.event.id, located.event.kind);
    }
    if (status.ok()) return status;
    Error error = status.TakeError();
    error.place = PlaceOf(located);
    if (lines_ != nullptr) lines_->NoteIrregularSeq(error);
    return error;
  }

  // When events of its incarnation are missing before `located`, keeps it for the next call and
  // makes it the event that says so.
  void HoldBehindLoss(LocatedEvent& located) {
    EventId id = located.event.id;
    const bool is_doubtful = sequence_.IsInDoubt(id);
    if (left_out_.seq ? !is_doubtful : !sequence_.IsGap(id)) return;
    const std::uint64_t expected = sequence_.Expected(id);
    if (!is_doubtful) {
      Report(Error{.kind = ErrorKind::kSequenceGap,
                   .place = PlaceOf(located),
                   .message = "events are missing before this one, and no byte says why",
                   .found = ToText(id),
                   .expected = "seq " + std::to_string(expected)},
             located.offset, located.offset);
    }
    id.seq = expected;
    held_ = std::make_unique<LocatedEvent>(std::move(located));
    located = LostEvent(std::move(id), held_->offset, held_->line);
  }

  LocatedEvent LostEvent(EventId id, std::uint64_t offset, std::uint64_t line) const {
    LocatedEvent lost{.file = input_.path(), .offset = offset, .line = line};
    lost.event.id = std::move(id);
    lost.event.kind = EventKind::kLost;
    return lost;
  }

  Result<bool> TakeHeld(LocatedEvent& out) {
    out = std::move(*held_);
    held_.reset();
    return true;
  }

  // Behind damage that may be passed over; otherwise the error.
  Status GoAround(Error error) {
    if (!options_.salvage || ClassOf(error.kind) != ErrorClass::kDamage) return error;
    Result<Resumed> resumed = source_->Resume();
    if (!resumed.ok()) return resumed.TakeError();
    Report(std::move(error), resumed->begin, resumed->end);
    if (resumed->may_hold_events) sequence_.Damage();
    return Status();
  }

  void Report(Error error, std::uint64_t begin, std::uint64_t end) {
    ++damage_count_;
    dropped_bytes_ += end - begin;
    if (damage_.size() < options_.damage_reports_max) {
      damage_.push_back({.error = std::move(error), .begin = begin, .end = end});
    }
  }

  // The end of the file, or one more event that says that an incarnation may have lost its end.
  Result<bool> End(LocatedEvent& out) {
    EventId id;
    const Header& header = source_->header();
    if (sequence_.is_empty() && sequence_.is_damaged()) {
      id = {.node = header.node, .incarnation = header.incarnation, .seq = 1};
    } else if (!sequence_.NextInDoubt(id)) {
      Status counted = CheckCounts();
      if (!counted.ok()) return Failed(counted.TakeError());
      ended_ = true;
      return false;
    }
    out = LostEvent(std::move(id), input_.offset(), 0);
    Status accepted = sequence_.Accept(out.event.id, out.event.kind);
    if (!accepted.ok()) return accepted.TakeError();
    ++event_count_;
    return true;
  }

  // A reader that stops early, or passes over bytes without saying what they are, may have lost events.
  Status CheckCounts() {
    if (source_->torn_offset()) input_.Count(&InputCounts::skipped_bytes, input_.data().size());
    const InputCounts& counts = input_.counts();
    if (input_.at_end() && counts.classified_bytes() == counts.bytes) return Status();
    return Error{.kind = ErrorKind::kCannotRead,
                 .place = {.file = input_.path(), .offset = input_.offset()},
                 .message = "the reader cannot account for all bytes of the file, so it may have lost events",
                 .found = std::to_string(counts.classified_bytes()) + " bytes of records, blanks, framing and damage",
                 .expected = (input_.at_end() ? "" : "at least ") + std::to_string(counts.bytes) + " bytes",
                 .hint = "this is a bug in Kelpie; please report it with the file"};
  }

  // To the last frame of the index from which reading still meets the position.
  Status Jump(const FrameIndex& index, const Position& position) {
    const IndexPoint* point = PointBefore(index, position);
    if (point == nullptr) return Status();
    for (const IndexPoint& before : index.points) {
      for (const auto& [lane, seq] : before.changed) sequence_.Seed(index.lanes[lane], seq);
      if (&before == point) break;
    }
    event_count_ = jumped_count_ = point->events_before;
    return frames_->SeekTo(point->offset);
  }

  FrameSource* frames_ = nullptr;  // source_, when it is one
  LineSource* lines_ = nullptr;    // likewise
  SequenceCheck sequence_;
  LeftOut left_out_;                    // of the last event of the source, which may be held_
  std::unique_ptr<LocatedEvent> held_;  // an event that comes behind a loss
  std::deque<LocatedEvent> ahead_;
  std::map<std::string, bool> is_node_closed_;  // of a file that is still written
  bool ended_ = false;
  std::unique_ptr<Error> failure_;
};

TraceReader::TraceReader(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TraceReader::TraceReader(TraceReader&&) noexcept = default;
TraceReader& TraceReader::operator=(TraceReader&&) noexcept = default;
TraceReader::~TraceReader() = default;

Result<TraceReader> TraceReader::Open(const std::string& path, const ReaderOptions& options) {
  constexpr std::size_t kBufferMin = 64;
  Result<Input> input = Input::Open(path, std::max(options.buffer_bytes, kBufferMin), options.wait);
  if (!input.ok()) return input.TakeError();
  input->CopyTo(options.copy);
  auto impl = std::make_unique<Impl>(std::move(*input), options);
  Status started = impl->Start();
  if (started.ok()) started = impl->LearnClock();
  if (!started.ok()) return started.TakeError();
  return TraceReader(std::move(impl));
}

Result<bool> TraceReader::Next(LocatedEvent& out) {
  Result<bool> more = impl_->NextSought(out);
  const std::string& pipe_name = impl_->options_.pipe_name;
  if (more.ok() && *more) out.file = pipe_name.empty() ? impl_->input_.path() : pipe_name;
  if (impl_->format_ != Format::kJsonLines) out.event.log.reset();  // its memory may come from a log
  return more;
}

Result<std::optional<LocatedEvent>> TraceReader::Next() {
  LocatedEvent event;
  Result<bool> more = Next(event);
  if (!more.ok()) return more.TakeError();
  if (!*more) return std::optional<LocatedEvent>();
  return std::optional<LocatedEvent>(std::move(event));
}

Result<bool> TraceReader::Seek(const Position& position) { return impl_->Seek(position); }
bool TraceReader::AwaitLine() { return impl_->AwaitLine(); }
Format TraceReader::format() const { return impl_->format_; }

const Header& TraceReader::header() const {
  static const Header kNone;
  return impl_->source_ ? impl_->source_->header() : kNone;
}

bool TraceReader::has_header() const { return impl_->source_ && impl_->source_->has_header(); }
const std::string& TraceReader::file() const { return impl_->input_.path(); }
std::uint64_t TraceReader::event_count() const { return impl_->event_count_; }

InputCounts TraceReader::counts() const {
  InputCounts counts = impl_->input_.counts();
  counts.records = impl_->event_count_ - impl_->jumped_count_;
  return counts;
}

bool TraceReader::torn_tail() const {
  return impl_->source_ ? impl_->source_->torn_offset().has_value() : impl_->is_magic_torn_;
}

std::uint64_t TraceReader::torn_offset() const {
  return impl_->source_ ? impl_->source_->torn_offset().value_or(0) : 0;
}

const std::vector<Damage>& TraceReader::damage() const { return impl_->damage_; }
std::uint64_t TraceReader::damage_count() const { return impl_->damage_count_; }
std::uint64_t TraceReader::dropped_bytes() const { return impl_->dropped_bytes_; }

ReadWarnings TraceReader::Warnings() const {
  ReadWarnings warnings = impl_->source_ ? impl_->source_->Warnings() : ReadWarnings();
  for (const Damage& one : damage()) {
    warnings.push_back({DoubtKind::kSalvaged, one.error.place,
                        "bytes " + std::to_string(one.begin) + " to " + std::to_string(one.end) + " passed over (" +
                            std::to_string(one.end - one.begin) + " bytes): " + std::string(CodeOf(one.error.kind)) +
                            ", " + one.error.message});
  }
  if (damage_count() > damage().size()) {
    warnings.push_back({DoubtKind::kSalvaged,
                        {.file = file()},
                        std::to_string(damage_count() - damage().size()) + " more places passed over; " +
                            std::to_string(dropped_bytes()) + " bytes in all"});
  }
  if (torn_tail()) {
    const std::string unit = format() == Format::kJsonLines ? "line"
                             : format() == Format::kKtrace  ? "frame"
                                                            : "message";
    const bool is_other_part = impl_->source_ && !impl_->source_->torn_file().empty();
    warnings.push_back({DoubtKind::kCutOff,
                        {.file = is_other_part ? impl_->source_->torn_file() : file(),
                         .line = impl_->source_ ? impl_->source_->torn_line() : 0,
                         .offset = torn_offset()},
                        "the last " + unit + " is cut off and was not read; the history ends at byte " +
                            std::to_string(torn_offset())});
    warnings.back().key = unit;
  }
  return warnings;
}

std::optional<std::uint64_t> TraceReader::loop() const {
  return impl_->source_ ? impl_->source_->loop() : std::nullopt;
}

}  // namespace kelpie::trace::file
