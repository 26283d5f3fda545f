#include "checker/entities/result/findings.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <tuple>
#include <utility>

#include "checker/entities/failed_entities.h"
#include "checker/report/entity_causes.h"

namespace kelpie::entities {

namespace {

void KeepFirstFailures(std::vector<report::EntityFailure>& failures) {
  std::ranges::sort(failures, &report::EntityFailure::Precedes);
  failures.resize(std::min(failures.size(), report::EntityReport::kFailuresMax));
}

report::Histogram DecodeHistogram(report::Histogram::Unit unit, ByteReader& io) {
  const auto width = io.Read<std::int64_t>();
  std::optional<report::Histogram> histogram =
      report::Histogram::Restore(unit, width, io.Read<report::Histogram::Bins>());
  if (!histogram) throw std::out_of_range("the stored form of a timeline has bins that no check writes");
  return std::move(*histogram);
}

}  // namespace

std::string EncodeTimelines(const FindingsState& state) {
  std::string bytes;
  ByteWriter io(bytes);
  for (const auto& [title, one] : state.timelines)
    io(title, one.by_index.width(), one.by_index.bins(), one.by_time.width(), one.by_time.bins());
  return bytes;
}

void DecodeTimelines(std::string_view bytes, FindingsState& state) {
  if (bytes.empty()) {
    for (const report::EntityFailure& failure : state.failures)
      state.timelines[failure.cause].Add(failure.index, std::nullopt);
  }
  for (ByteReader io(bytes); !io.is_at_end();) {
    report::FailureTimeline& timeline = state.timelines[io.Read<std::string>()];
    timeline.by_index = DecodeHistogram(report::Histogram::Unit::kEvents, io);
    timeline.by_time = DecodeHistogram(report::Histogram::Unit::kMilliseconds, io);
  }
}

std::optional<std::int64_t> MillisecondsOf(std::int64_t time_ns) {
  constexpr std::int64_t kMillisecondNs = 1'000'000;
  if (time_ns == LineTimes::kNone) return std::nullopt;
  return time_ns / kMillisecondNs - (time_ns % kMillisecondNs < 0 ? 1 : 0);
}

observe::BadInput Findings::WriteError() const {
  return {"not-written", "--write-failures: " + std::generic_category().message(errno), setup_.entities.failures_file,
          "a file that can be written", ""};
}

std::optional<observe::BadInput> Findings::OpenFile() {
  const std::string& path = setup_.entities.failures_file;
  if (path.empty()) return std::nullopt;
  std::error_code error;
  if (std::filesystem::is_regular_file(path, error)) {
    state_.file_bytes = std::min<std::uint64_t>(state_.file_bytes, std::filesystem::file_size(path, error));
    std::filesystem::resize_file(path, state_.file_bytes, error);
  } else {
    state_.file_bytes = 0;
  }
  file_.open(path, std::ios::binary | std::ios::app);
  return file_ ? std::nullopt : std::optional(WriteError());
}

bool Findings::IsAccepted(const report::EntityFailure& failure) const {
  if (failure.verdict != refine::Verdict::kViolates || setup_.entities.accepted.empty()) return false;
  std::vector<std::string> violated;
  for (const auto& [title, cause] : state_.causes) {
    if (cause.first.verdict == refine::Verdict::kViolates) violated.push_back(title);
  }
  return std::ranges::any_of(setup_.entities.accepted, [&](const driver::EntityOptions::Acceptance& acceptance) {
    return report::FindCoveredTitles(acceptance.cause, violated).Accepts(acceptance.cause, failure.cause);
  });
}

void Findings::Group(const report::EntityFailure& found, Failure failure) {
  // An example that has all lines of its entity explains more than one that has lost them.
  const auto rank = [](const Failure& one) {
    const Segment& first = one.replay.earlier ? *one.replay.earlier : one.replay.segment;
    return std::tuple(first.earlier_count > 0, one.replay.is_assumed, one.line_count, one.position.index,
                      std::string_view(one.replay.key));
  };
  state_.timelines[found.cause].Add(found.index, MillisecondsOf(failure.time_ns));
  Cause& cause = state_.causes[failure.cause];
  const bool is_first = cause.count++ == 0;
  if (is_first || found.Precedes(cause.first)) cause.first = found;
  if (is_first || cause.last.Precedes(found)) cause.last = found;
  if (is_first || rank(failure) < rank(cause.example)) cause.example = std::move(failure);
  state_.failures.push_back(found);
  if (state_.failures.size() > 2 * report::EntityReport::kFailuresMax) KeepFirstFailures(state_.failures);
}

void Findings::Add(std::vector<Failure> failures) {
  std::ranges::sort(failures, {}, [](const Failure& one) { return std::tie(one.position.index, one.replay.key); });
  std::vector<report::EntityFailure> added;
  for (Failure& failure : failures) {
    if (setup_.entities.key && !selected_) selected_ = failure;
    if (failure.verdict == refine::Verdict::kConforms) continue;
    if (selected_ && IsListed(setup_.entities, selected_->cause) && !IsListed(setup_.entities, failure.cause))
      selected_ = failure;
    const bool is_error = failure.verdict >= refine::Verdict::kEvaluation;
    if (is_error && (!first_error_ || failure.position.index < first_error_->position.index)) first_error_ = failure;
    const LinePosition& position = failure.position;
    added.push_back({failure.replay.key, failure.verdict, report::PrintedTitle(failure.cause),
                     setup_.files->NameOf(position.file), position.line, position.index});
    Group(added.back(), std::move(failure));
  }
  std::string lines;
  std::vector<report::EntityFailure> reported;
  for (const report::EntityFailure& found : added) {
    if (file_.is_open()) lines.append(report::EntityFailureJson(found, IsAccepted(found))).append("\n");
    if (setup_.entities.on_failure && !IsAccepted(found)) reported.push_back(found);
  }
  if (!lines.empty() && !write_error_) {
    state_.file_bytes += lines.size();
    if (!(file_ << lines << std::flush)) write_error_ = WriteError();
  }
  for (const report::EntityFailure& found : reported) setup_.entities.on_failure(found);
}

void Findings::RenameFile(const std::string& from, const std::string& to) {
  const auto rename = [&](report::EntityFailure& failure) {
    if (failure.file == from) failure.file = to;
  };
  std::ranges::for_each(state_.failures, rename);
  for (auto& [title, cause] : state_.causes) {
    rename(cause.first);
    rename(cause.last);
  }
}

std::vector<report::EntityFailure> Findings::FirstFailures() const {
  std::vector<report::EntityFailure> failures = state_.failures;
  KeepFirstFailures(failures);
  return failures;
}

}  // namespace kelpie::entities
