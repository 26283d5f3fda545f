#include "checker/driver/checkpoints.h"

#include <algorithm>

#include "checker/load/spec_loading.h"
#include "checker/observe/audit/unknown_kinds.h"
#include "checker/os/interrupt.h"
#include "trace/file/json_write.h"

namespace kelpie::driver {

using observe::BadInput;

namespace {

constexpr const char* kFromTheBeginning = "check the trace from its beginning, without --resume";
constexpr const char* kOfWholeStamps = "+";  // ends a digest, but not that of an earlier release

BadInput Differs(const std::string& what, std::string found, std::string expected) {
  return {"checkpoint-differs", "the checkpoint is of another run: " + what, std::move(found), std::move(expected),
          kFromTheBeginning};
}

// What the two differ in.
std::optional<BadInput> Compare(const CheckedBy& now, const CheckedBy& then) {
  if (now.spec != then.spec) return Differs("the specification is another one", now.spec, then.spec);
  if (now.modules != then.modules) return Differs("the text of " + now.spec + " has changed", "", "");
  if (now.model != then.model) {
    return Differs("the model of " + now.spec + " has changed: its file, or the constants of the trace", "", "");
  }
  if (!now.present_mapping.Continues(then.mapping))
    return Differs("the mapping to " + now.spec + " has changed", "", "");
  return std::nullopt;
}

}  // namespace

Checkpoints::Checkpoints(CheckpointOptions options, std::string search)
    : options_(std::move(options)), search_(std::move(search)) {}

std::optional<BadInput> Checkpoints::Begin(std::vector<Part> parts) {
  parts_ = std::move(parts);
  if (!options_.resume.empty()) {
    if (auto bad = Resume()) return bad;
  }
  if (options_.file.empty()) return std::nullopt;
  if (const trace::Status ready = file_.emplace(options_.file).Prepare(); !ready.ok()) {
    return BadInput{"checkpoint-unwritable", "the checkpoint cannot be written: " + ready.error().found, options_.file,
                    "", ""};
  }
  next_ = Clock::now() + std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(options_.seconds));
  return std::nullopt;
}

std::optional<BadInput> Checkpoints::Resume() {
  const std::optional<std::string> text = load::ReadBytes(options_.resume);
  std::optional<TraceCheckpoint> checkpoint = text ? ReadCheckpoint(*text) : std::nullopt;
  if (!checkpoint) {
    constexpr const char* kMissing = "there is no such file (a check that ends before its first checkpoint writes none)";
    return BadInput{"checkpoint-unreadable", text ? "this is no checkpoint of this release" : kMissing,
                    options_.resume, "a file that --checkpoint wrote", kFromTheBeginning};
  }
  if (checkpoint->options != search_) return Differs("options have changed", search_, checkpoint->options);
  if (checkpoint->sides.size() != parts_.size()) {
    return Differs("other specifications judge it", std::to_string(parts_.size()) + " specifications",
                   std::to_string(checkpoint->sides.size()));
  }
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (auto bad = Compare(parts_[i].by, checkpoint->sides[i].by)) return bad;
  }
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    SideCheckpoint& side = checkpoint->sides[i];
    parts_[i].checker->GoOnFrom(std::move(side.known));
    if (parts_[i].mapping == nullptr) continue;
    parts_[i].mapping->GoOnFrom(std::move(side.rules_taken));
    parts_[i].mapping->ignored() = std::move(side.ignored);
    parts_[i].mapping->audit().Restore(side.audit);
  }
  known_events_ = checkpoint->events;
  known_digest_ = std::move(checkpoint->trace);
  return std::nullopt;
}

bool Checkpoints::Knows(const trace::Event& event) {
  if (options_.file.empty() && events_ == known_events_) return false;  // nobody asks for a digest of what follows
  line_.clear();
  trace::file::AppendJson(event, line_);
  digest_.Add(line_);
  if (++events_ > known_events_) return false;
  has_log_times_ = has_log_times_ || (event.log && (event.wall_ns || event.hybrid_ns));
  if (events_ < known_events_ || known_digest_.starts_with(digest_.Text())) return true;
  refused_ = Differs("the part of the trace that was read before has changed", "", "");
  if (is_outdated()) refused_->message = "the checkpoint is of an earlier release, which read other times from this log";
  return true;
}

bool Checkpoints::is_outdated() const { return refused_ && has_log_times_ && !known_digest_.ends_with(kOfWholeStamps); }

void Checkpoints::After() {
  if (options_.file.empty()) return;
  const bool is_any_judged =
      std::any_of(parts_.begin(), parts_.end(), [](const Part& part) { return part.checker->is_final(); });
  if (is_any_judged) return taken_.reset();
  if (taken_ && IsSettled()) Write();
  if (taken_ || is_stopped_ || !IsDue()) return;
  // A resumed check would not see an unknown line again.
  const auto has_unknown_line = [](const Part& part) { return part.mapping && !part.mapping->unknown_kinds().empty(); };
  if (std::ranges::none_of(parts_, has_unknown_line)) return Take();
  is_stopped_ = os::Interrupt::is_met();
}

bool Checkpoints::IsDue() {
  constexpr std::uint64_t kLook = 64;  // events between two looks at the clock
  if (os::Interrupt::is_met() || options_.seconds == 0) return true;
  return events_ % kLook == 0 && Clock::now() >= next_;
}

void Checkpoints::Take() {
  taken_.emplace();
  taken_->events = events_;
  taken_->trace = digest_.Text() + kOfWholeStamps;
  taken_->options = search_;
  for (const Part& part : parts_) {
    SideCheckpoint& side = taken_->sides.emplace_back();
    side.by = part.by;
    side.known = part.checker->Remember();
    if (part.mapping == nullptr) continue;
    side.rules_taken = part.mapping->taken();
    side.ignored = part.mapping->ignored();
    side.audit = part.mapping->audit().Save();
  }
}

bool Checkpoints::IsSettled() const {
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    const std::uint64_t seen = parts_[i].checker->event_count() - taken_->sides[i].known.event_count;
    if (seen < refine::Checkpoint::kEventsBehind) return false;
  }
  return true;
}

void Checkpoints::Write() {
  constexpr int kShare = 20;
  const Clock::time_point begin = Clock::now();
  if (const trace::Status written = file_->Write(CheckpointText(*taken_)); !written.ok())
    write_error_ = options_.file + ": " + written.error().found;
  taken_.reset();
  const Clock::time_point end = Clock::now();
  const auto pause = std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(options_.seconds));
  next_ = end + std::max(pause, kShare * (end - begin));
  is_stopped_ = os::Interrupt::is_met();
}

std::optional<BadInput> Checkpoints::End() const {
  if (refused_ || events_ >= known_events_) return refused_;
  return Differs("the trace is shorter than what was read before", std::to_string(events_) + " events",
                 std::to_string(known_events_) + " events or more");
}

}  // namespace kelpie::driver
