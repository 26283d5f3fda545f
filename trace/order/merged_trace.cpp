#include "trace/order/merged_trace.h"

#include <algorithm>
#include <optional>
#include <system_error>
#include <tuple>
#include <utility>

#include "trace/file/log/stamp_order.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/run.h"
#include "trace/order/happens_before.h"
#include "trace/order/log_order.h"
#include "trace/order/order_audit.h"
#include "trace/order/read_ahead.h"
#include "trace/order/run_header.h"
#include "trace/order/time_ties.h"
#include "trace/value/event_names.h"
#include "trace/value/log_lanes.h"

namespace kelpie::trace::order {

class MergedTrace::Impl final : public ReadAhead::Source {
 public:
  Impl(Lanes lanes, Header header, const MergeOptions& options)
      : header_(std::move(header)),
        lanes_(std::move(lanes)),
        options_(options),
        order_(lanes_, header_.clock_error_ns, options.allow_missing_causes || options.lanes.reader.salvage,
               options.allow_lost_causes) {
    if (options.lanes.reader.is_verbatim) {
      const std::size_t share = options.lanes.buffered_events_max / 2 / lanes_.files().size();
      options_.shared_window = std::min(options.shared_window, share);
    }
    lanes_.set_on_read([this](std::size_t lane, const Event& event) {
      if (!is_as_written_) order_.Buffered(lane, event);
      buffered_peak_ = std::max(buffered_peak_, ++buffered_);
    });
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  Result<file::LocatedEvent*> Next() {
    if (failure_) return Error(*failure_);
    Result<file::LocatedEvent*> next = is_as_written_ ? NextAsWritten() : FindNext();
    if (next.ok() && options_.is_audited) {
      Status audited = *next != nullptr ? Audit(**next) : CheckCount();
      if (!audited.ok()) next = audited.TakeError();
    }
    if (!next.ok() && MayComeOfWindow(next.error())) options_.is_scattered->store(true);
    if (options_.lanes.reader.envelope && next.ok() && *next != nullptr) {
      Status paired = operations_.Pair(**next);
      if (!paired.ok()) next = paired.TakeError();
    }
    if (!next.ok()) failure_ = std::make_unique<Error>(next.error());
    if (next.ok() && *next != nullptr) last_offset_ = (*next)->offset;
    return next;
  }

  file::LocatedEvent* NextOrNull() override {
    const Result<file::LocatedEvent*> next = Next();
    return next.ok() ? *next : nullptr;
  }
  [[nodiscard]] MergeCounts counts() const override {
    return {order_.event_count() + written_count_, order_.unordered_pairs(), order_.missing_causes(), buffered_peak_};
  }
  [[nodiscard]] file::ReadWarnings Warnings() const override {
    Doubts doubts = lanes_.Warnings();
    if (std::optional<Doubt> ties = has_ended_ ? ties_.Finish() : std::nullopt) doubts.push_back(std::move(*ties));
    return doubts;
  }

  [[nodiscard]] bool has_window() const { return has_outrun_reading_; }

  std::vector<std::string> paths_;
  Header header_;
  Lanes lanes_;
  MergeOptions options_;
  HappensBefore order_;
  std::size_t buffered_ = 0;
  bool is_run_ = false;  // a directory is among the paths
  std::size_t buffered_peak_ = 0;
  bool is_as_written_ = false;  // one shared file, in its own order
  std::uint64_t written_count_ = 0;
  bool may_start_thread_ = options_.thread_after > 0;
  std::vector<FileFacts> files_before_thread_;
  std::uint64_t last_offset_ = 0;  // of the last event in its file
  bool is_by_node_ = options_.is_scattered && *options_.is_scattered;
  bool needs_trial_ = false;  // to find out whether the run is scattered

 private:
  // What is known about the head of a lane, so that it is judged anew only when that changed.
  struct HeadState {
    Lanes::Position position = {0, 0};
    bool is_judged = false;
    Judgement judgement;
  };

  // The order of a file that is read as written outranks its clocks and causes.
  Status Audit(const file::LocatedEvent& located) {
    if (is_as_written_) return Status();
    const file::IsStep& is_step = options_.lanes.reader.is_step;
    if (header_.clock_error_ns && (ties_.has_two_times() || !is_step || !file::IsIgnoredLine(located, is_step)))
      ties_.Note(located);
    audit_.Describe(located.event, stamp_);
    const std::optional<OrderAudit::Fault> fault = audit_.Take(stamp_);
    if (!fault) return Status();
    return Error{.kind = ErrorKind::kTimeOrder,
                 .place = PlaceOf(located),
                 .message = std::string("this event stands too far after ") + OrderAudit::RivalText(*fault) +
                            " to be put in its place in one reading",
                 .found = ToText(located.event.id),
                 .hint = std::string("write the trace to a file first and check it without --follow, or give each node a file of its own") +
                         (header_.clock_error_ns ? "; a greater `clock_error` allows later lines" : "")};
  }

  Status CheckCount() {
    has_ended_ = true;
    if (lanes_.CountEvents() == counts().event_count) return Status();
    return Error{.kind = ErrorKind::kCannotRead,
                 .place = {.file = lanes_.files().front().path},
                 .message = "the events that were read and those that were merged do not add up",
                 .found = std::to_string(counts().event_count) + " merged events",
                 .expected = std::to_string(lanes_.CountEvents()),
                 .hint = "if the files changed during the check, check a copy of them"};
  }

  [[nodiscard]] bool MayComeOfWindow(const Error& error) const {
    const bool is_of_order = ClassOf(error.kind) == ErrorClass::kOrder && error.kind != ErrorKind::kMissingCause;
    const bool is_windowed = has_outrun_reading_ && !is_by_node_ && options_.lanes.fault != PlantedFault::kKeepsWindow;
    return options_.is_scattered && !is_as_written_ &&
           ((is_of_order && is_windowed) || (error.kind == ErrorKind::kTooManyBuffered && !lanes_.needs_sorting()));
  }

  Result<file::LocatedEvent*> NextAsWritten() {
    Status read = lanes_.unread_shared().empty() ? Status() : lanes_.ReadShared(0);
    if (!read.ok()) return read.TakeError();
    if (lanes_.unread_shared().empty()) return nullptr;
    --buffered_;
    ++written_count_;
    return &lanes_.Pop(lanes_.last_lane());
  }

  Result<file::LocatedEvent*> FindNext() {
    while (true) {
      if (lanes_.is_sorted_by_stamps()) return NextSorted();
      Status filled = is_by_node_ && !lanes_.unread_shared().empty() ? lanes_.SplitByNode() : Status();
      if (filled.ok()) filled = lanes_.FillHeads();
      if (filled.ok() && lanes_.needs_sorting()) {
        heads_.clear();
        buffered_ = 0;
        order_.ForgetBuffered();
        filled = lanes_.Sort(header_.clock_error_ns.has_value());
        if (filled.ok()) continue;
      }
      if (!filled.ok()) return filled.TakeError();
      heads_.resize(lanes_.size());
      Result<std::optional<std::size_t>> first = First();
      if (!first.ok()) return first.TakeError();
      const std::optional<std::size_t> lane = *first;
      const std::optional<std::size_t> shared = SharedToRead(lane);
      if (shared) {
        Status read = lanes_.ReadShared(*shared);
        if (!read.ok()) return read.TakeError();
        if (header_.clock_error_ns) DoubtReadyHeads();
        continue;
      }
      if (!lane) {
        if (AnyHead()) return CycleError();
        return nullptr;
      }
      if (heads_[*lane].judgement.kind == Judgement::Kind::kReadLane) {
        Result<bool> read = lanes_.Read(heads_[*lane].judgement.lane);
        if (!read.ok()) return read.TakeError();
        heads_[*lane].is_judged = false;
        continue;
      }
      return Take(*lane);
    }
  }

  // The lines come in the order of their times, so only those of one time are held, to break their ties.
  Result<file::LocatedEvent*> NextSorted() {
    const auto comes_later = [this](std::size_t a, std::size_t b) { return ComesFirst(b, a); };
    const auto add_head = [&](std::size_t lane) {
      sorted_heads_.push_back(lane);
      std::ranges::push_heap(sorted_heads_, comes_later);
    };
    const auto may_tie = [&] {
      return buffered_ < options_.shared_window && lanes_.Head(sorted_heads_.front())->event.hybrid_ns == newest_ns_;
    };
    while (!sorted_failure_ && !lanes_.unread_shared().empty() && (sorted_heads_.empty() || may_tie())) {
      if (Status read = lanes_.ReadShared(0); !read.ok()) sorted_failure_ = read.TakeError();
      if (sorted_failure_ || lanes_.unread_shared().empty()) break;
      const auto& lines = lanes_.Buffered(lanes_.last_lane());
      newest_ns_ = lines.back().located->event.hybrid_ns;
      if (lines.size() == 1) add_head(lanes_.last_lane());
    }
    if (sorted_heads_.empty()) return sorted_failure_ ? Result<file::LocatedEvent*>(*sorted_failure_) : nullptr;
    std::ranges::pop_heap(sorted_heads_, comes_later);
    const std::size_t lane = sorted_heads_.back();
    sorted_heads_.pop_back();
    heads_.resize(lanes_.size());
    Result<file::LocatedEvent*> next = Take(lane);
    if (lanes_.Head(lane) != nullptr) add_head(lane);
    return next;
  }

  // A shared file may bring an event of any node, also of one that was not known.
  void DoubtReadyHeads() {
    for (std::size_t lane = 0; lane < heads_.size(); ++lane) {
      HeadState& state = heads_[lane];
      if (state.is_judged && state.judgement.kind == Judgement::Kind::kReady && lanes_.Head(lane) != nullptr)
        state.is_judged = order_.IsStillReady(lane);
    }
  }

  // Ties of the canonical order. The end of a log follows the lines of its other lanes.
  [[nodiscard]] bool ComesFirst(std::size_t a, std::size_t b) const {
    const Event& x = lanes_.Head(a)->event;
    const Event& y = lanes_.Head(b)->event;
    if (x.hybrid_ns != y.hybrid_ns) return x.hybrid_ns < y.hybrid_ns;
    const std::int64_t x_ns = SharedTimeOf(*lanes_.Head(a));
    const std::int64_t y_ns = SharedTimeOf(*lanes_.Head(b));
    if (x_ns != y_ns) return x_ns < y_ns;
    return EndsLanes(x) != EndsLanes(y) ? EndsLanes(y) : x.id < y.id;
  }

  // The time that breaks a tie under EntityTick. A line without one sorts first, so it stays next to the line above it.
  [[nodiscard]] std::int64_t SharedTimeOf(const file::LocatedEvent& head) const {
    if (!shares_time_ || head.event.hybrid_ns) return INT64_MIN;
    return head.event.wall_ns.value_or(head.time.value_or(head.stamp_ns.value_or(INT64_MIN)));
  }

  // The first head that is not blocked; it may be undecided. Once the window is full, a ready head goes before the
  // undecided ones, which nearly always turn out to be blocked.
  Result<std::optional<std::size_t>> First() {
    const bool prefers_ready = buffered_ >= options_.undecided_window;
    const auto is_ready = [this](std::size_t lane) { return heads_[lane].judgement.kind == Judgement::Kind::kReady; };
    std::optional<std::size_t> best;
    for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
      const file::LocatedEvent* head = lanes_.Head(lane);
      if (head == nullptr) continue;
      Status judged = JudgeHead(lane, *head);
      if (!judged.ok()) return judged.TakeError();
      if (heads_[lane].judgement.kind == Judgement::Kind::kBlocked) continue;
      if (!best || (prefers_ready && is_ready(lane) != is_ready(*best) ? is_ready(lane) : ComesFirst(lane, *best)))
        best = lane;
    }
    return best;
  }

  Status JudgeHead(std::size_t lane, const file::LocatedEvent& head) {
    HeadState& state = heads_[lane];
    const Lanes::Position position = {head.event.id.incarnation, head.event.id.seq};
    if (state.is_judged && state.position == position) {
      Judgement& known = state.judgement;
      if (known.kind == Judgement::Kind::kReady) return Status();
      if (known.kind == Judgement::Kind::kBlocked && order_.IsStillBlocked(lane, known.blocker)) return Status();
    }
    Result<Judgement> judged = order_.Judge(lane);
    if (!judged.ok()) return judged.TakeError();
    state = {.position = position, .is_judged = true, .judgement = std::move(*judged)};
    return Status();
  }

  // Events of a shared file that are held in case a later one comes first.
  [[nodiscard]] std::size_t WindowOf(std::size_t file) const {
    const bool is_of_one_node = lanes_.files().size() > 1 && !header_.clock_error_ns && lanes_.HasOneNode(file) &&
                                lanes_.ReadCountOf(file) >= options_.versioned_after;
    return is_of_one_node || lanes_.IsNodeless(file) ? 1 : std::max<std::size_t>(options_.shared_window, 1);
  }

  // A shared file that must be read further before `lane`'s head may be given out.
  std::optional<std::size_t> SharedToRead(std::optional<std::size_t> lane) const {
    const std::vector<std::size_t>& unread = lanes_.unread_shared();
    if (unread.empty()) return std::nullopt;
    const bool is_ready = lane && heads_[*lane].judgement.kind == Judgement::Kind::kReady;
    // The one with the fewest events at hand, so that files of one node stay level.
    std::optional<std::size_t> least;
    for (const std::size_t file : unread) {
      if (is_ready && lanes_.BufferedOf(file) >= WindowOf(file)) continue;
      const bool is_versioned = lanes_.ReadCountOf(file) >= options_.versioned_after;
      if (is_ready && is_versioned && order_.IsNextVersion(lanes_.Head(*lane)->event, lanes_.CommonObjects(file))) {
        continue;
      }
      if (!least || lanes_.BufferedOf(file) < lanes_.BufferedOf(*least)) least = file;
    }
    if (lane && heads_[*lane].judgement.kind == Judgement::Kind::kReadLane) return std::nullopt;
    return least;
  }

  [[nodiscard]] bool AnyHead() const {
    for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
      if (lanes_.Head(lane) != nullptr) return true;
    }
    return false;
  }

  Result<file::LocatedEvent*> Take(std::size_t lane) {
    has_outrun_reading_ |= !lanes_.unread_shared().empty() && !lanes_.is_sorted_by_time();
    file::LocatedEvent& out = lanes_.Pop(lane);
    heads_[lane].is_judged = false;
    --buffered_;
    Status emitted = order_.Emit(lane, out);
    if (!emitted.ok()) return emitted.TakeError();
    return &out;
  }

  // Every head waits for another: follow who waits for whom until a lane comes again.
  Error CycleError() const {
    std::vector<std::size_t> path;
    std::size_t lane = 0;
    while (lanes_.Head(lane) == nullptr) ++lane;
    while (std::find(path.begin(), path.end(), lane) == path.end()) {
      path.push_back(lane);
      lane = order_.Explain(heads_[lane].judgement.blocker).lane;
    }
    path.erase(path.begin(), std::find(path.begin(), path.end(), lane));
    constexpr std::size_t kLinksMax = 6;
    constexpr const char* kClockHint =
        "if the clocks differ by more than is declared, raise `clock_error`; if a line was written late, check the "
        "finished log without --resume or --follow";
    const auto waits_for_time = [&](std::size_t one) {
      return heads_[one].judgement.blocker.kind == Blocker::Kind::kHybridTime;
    };
    std::string found;
    for (std::size_t i = 0; i < std::min(path.size(), kLinksMax); ++i) {
      const HappensBefore::Reason reason = order_.Explain(heads_[path[i]].judgement.blocker);
      const EventId& next = lanes_.Head(reason.lane)->event.id;
      found += (i == 0 ? "" : "; ") + ToText(lanes_.Head(path[i])->event.id) + " comes after " + ToText(reason.id) +
               " (" + reason.text + ")";
      if (next != reason.id) found += ", and that after " + ToText(next);
    }
    if (path.size() > kLinksMax) found += "; and so on through " + std::to_string(path.size()) + " nodes";
    return {.kind = ErrorKind::kOrderCycle,
            .place = PlaceOf(*lanes_.Head(path[0])),
            .message = "events wait for each other: their seq, causes, versions and clocks contradict each other",
            .found = std::move(found),
            .expected = "at least one order of all events",
            .hint = std::ranges::any_of(path, waits_for_time) ? kClockHint : ""};
  }

  // Each line lets time pass for all nodes, so no lane may run ahead of the others, even if no clock orders them.
  bool shares_time_ = options_.lanes.reader.late_lines && options_.lanes.reader.late_lines->are_all_steps;
  std::vector<HeadState> heads_;
  std::vector<std::size_t> sorted_heads_;  // a heap of the lanes that NextSorted has lines of
  std::optional<std::int64_t> newest_ns_;
  std::optional<Error> sorted_failure_;
  OperationPairs operations_;
  std::unique_ptr<Error> failure_;
  OrderAudit audit_{header_.clock_error_ns};
  OrderAudit::Stamp stamp_;
  TimeTies ties_;
  bool has_outrun_reading_ = false;  // an event was given out before the shared files had ended
  bool has_ended_ = false;
};

namespace {

bool HasPipe(const std::vector<FileFacts>& all) { return std::ranges::any_of(all, file::IsReadOnce, &FileFacts::path); }

// The node that the events of a file name, or its first event alone. Nothing: they name none or several, as those of a
// run that was joined do, or they cannot be read, of which whoever reads the trace tells.
std::optional<std::string> NodeOfEvents(const std::string& path, const file::ReaderOptions& options, bool is_first) {
  const bool is_read_once = static_cast<bool>(options.wait) || file::IsReadOnce(path);
  if (is_read_once) return std::nullopt;
  auto reader = file::TraceReader::Open(path, options);
  std::string node;
  file::LocatedEvent located;
  while (reader.ok()) {
    const Result<bool> next = reader->Next(located);
    if (!next.ok()) return std::nullopt;
    if (!*next) break;
    const std::string& named = located.event.id.node;
    if (named.empty() || (!node.empty() && named != node)) return std::nullopt;
    node = named;
    if (is_first) break;
  }
  return node.empty() ? std::nullopt : std::optional(node);
}

}  // namespace

MergedTrace::MergedTrace(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
MergedTrace::MergedTrace(MergedTrace&&) noexcept = default;
MergedTrace& MergedTrace::operator=(MergedTrace&& other) noexcept {
  ahead_ = std::move(other.ahead_);  // first, because its thread uses impl_
  impl_ = std::move(other.impl_);
  return *this;
}
MergedTrace::~MergedTrace() = default;

Result<MergedTrace> MergedTrace::Open(const std::vector<std::string>& paths, const MergeOptions& options) {
  Result<Lanes> lanes = Lanes::Open(paths, options.lanes);
  if (!lanes.ok()) return lanes.TakeError();
  Result<Header> header = MergeHeaders(lanes->files());
  if (!header.ok()) return header.TakeError();
  MergedTrace trace(std::make_unique<Impl>(std::move(*lanes), std::move(*header), options));
  trace.impl_->paths_ = paths;
  trace.impl_->is_run_ = std::any_of(trace.files().begin(), trace.files().end(), [&](const FileFacts& file) {
    return std::find(paths.begin(), paths.end(), file.path) == paths.end();  // it was found in a directory
  });
  if (options.adds_lost_nodes) {
    for (const auto& [node, listed_by] : trace.MissingNodes()) {
      Status added = trace.impl_->lanes_.AddLostNode(node, listed_by);
      if (!added.ok()) return added.TakeError();
    }
  }
  trace.impl_->is_as_written_ =
      options.lanes.is_file_order && trace.files().size() == 1 && trace.impl_->lanes_.size() == 0;
  const file::StampOrder* const stamps = options.lanes.reader.stamp_order.get();
  const bool is_sorted = stamps != nullptr && stamps->sorts_lines;
  trace.impl_->needs_trial_ = !options.is_scattered && !is_sorted && trace.may_have_late_events();
  return trace;
}

bool MergedTrace::may_have_late_events() const {
  const auto is_shared = [](const FileFacts& file) { return file.header.node.empty(); };
  return header().clock_error_ns && !is_as_written() && std::ranges::any_of(files(), is_shared);
}

bool MergedTrace::FindScattered() const {
  MergeOptions options = impl_->options_;
  if (options.lanes.reader.wait || HasPipe(files())) return false;
  options.is_scattered = std::make_shared<std::atomic<bool>>(false);
  Result<MergedTrace> trial = Open(impl_->paths_, options);
  // Nothing is late once the shared files are buffered or sorted.
  while (trial.ok() && trial->impl_->NextOrNull() != nullptr && trial->impl_->has_window()) {
  }
  return *options.is_scattered;
}

std::vector<std::pair<std::string, std::size_t>> MergedTrace::MissingNodes() const {
  std::vector<std::pair<std::string, std::size_t>> missing;
  if (!impl_->is_run_) return missing;
  const auto is_noted = [&](const std::string& node) {
    return std::any_of(missing.begin(), missing.end(), [&](const auto& one) { return one.first == node; });
  };
  for (std::size_t file = 0; file < files().size(); ++file) {
    for (const std::string& node : files()[file].header.nodes) {
      if (!impl_->lanes_.Find(node) && !is_noted(node)) missing.emplace_back(node, file);
    }
  }
  // A file whose header names no node is of the one that its events name. Mostly the first events have all nodes.
  for (const bool is_first : {true, false}) {
    for (const FileFacts& file : files()) {
      if (missing.empty() || !file.header.node.empty()) continue;
      const auto node = NodeOfEvents(file.path, impl_->options_.lanes.reader, is_first);
      if (!node) return {};  // it may have those of any node
      std::erase_if(missing, [&](const auto& one) { return one.first == *node; });
    }
  }
  return missing;
}

Result<file::LocatedEvent*> MergedTrace::NextInPlace() {
  if (!ahead_ && impl_->needs_trial_) [[unlikely]] {
    impl_->needs_trial_ = false;
    impl_->is_by_node_ = FindScattered();
  }
  if (!ahead_ && impl_->may_start_thread_ && event_count() == impl_->options_.thread_after) StartThread();
  if (ahead_) {
    if (file::LocatedEvent* next = ahead_->Next()) return next;
    ahead_.reset();
  }
  return impl_->Next();
}

// A mapping's evaluator and its reserved fields belong to the caller's thread, and a read from a pipe may never return.
void MergedTrace::StartThread() {
  constexpr std::uint64_t kEventBytesMax = 16 << 10;  // in the mean; the batches of larger ones take too much memory
  const file::ReaderOptions& reader = impl_->options_.lanes.reader;
  impl_->may_start_thread_ = false;
  if (reader.wait || reader.is_foreign || reader.envelope || HasPipe(files()) ||
      impl_->last_offset_ > kEventBytesMax * event_count() / files().size()) {
    return;
  }
  try {
    impl_->files_before_thread_ = files();
    ahead_ = std::make_unique<ReadAhead>(*impl_);
  } catch (const std::system_error&) {
    // This thread goes on reading.
  }
}

Result<bool> MergedTrace::Next(file::LocatedEvent& out) {
  Result<file::LocatedEvent*> next = NextInPlace();
  if (!next.ok()) return next.TakeError();
  if (*next != nullptr) std::swap(out, **next);
  return *next != nullptr;
}

Result<std::optional<file::LocatedEvent>> MergedTrace::Next() {
  file::LocatedEvent event;
  Result<bool> more = Next(event);
  if (!more.ok()) return more.TakeError();
  if (!*more) return std::optional<file::LocatedEvent>();
  return std::optional<file::LocatedEvent>(std::move(event));
}

const Header& MergedTrace::header() const { return impl_->header_; }
const std::vector<FileFacts>& MergedTrace::files() const {
  return ahead_ ? impl_->files_before_thread_ : impl_->lanes_.files();
}

file::ReadWarnings MergedTrace::Warnings() const {
  if (!ahead_) return impl_->Warnings();
  if (std::optional<file::ReadWarnings> known = ahead_->Warnings()) return std::move(*known);
  // Only reading again shows which of the warnings around the last event came before it.
  MergeOptions options = impl_->options_;
  options.thread_after = 0;
  options.is_scattered = std::make_shared<std::atomic<bool>>(impl_->is_by_node_);
  Result<MergedTrace> again = Open(impl_->paths_, options);
  if (!again.ok()) return {};
  while (again->event_count() < event_count() && again->impl_->NextOrNull() != nullptr) {
  }
  return again->Warnings();
}

MergeCounts MergedTrace::counts() const { return ahead_ ? ahead_->counts() : impl_->counts(); }
std::uint64_t MergedTrace::unordered_pairs() const { return counts().unordered_pairs; }
std::uint64_t MergedTrace::event_count() const { return counts().event_count; }
bool MergedTrace::is_as_written() const { return impl_->is_as_written_; }
std::uint64_t MergedTrace::missing_causes() const { return counts().missing_causes; }
std::size_t MergedTrace::buffered_peak() const { return counts().buffered_peak; }

}  // namespace kelpie::trace::order
