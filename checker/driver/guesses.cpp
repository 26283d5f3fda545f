#include "checker/driver/guesses.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/logged_sets.h"
#include "checker/refine/verdict_builder.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using refine::Verdict;
using trace::DoubtKind;

bool IsDecided(const report::CheckCase& c) {
  return c.result.verdict == Verdict::kConforms || c.result.verdict == Verdict::kViolates;
}

bool ViolatesByOrder(const report::CheckCase& c) {
  return c.result.verdict == Verdict::kViolates && refine::DependsOnOrder(c.result);
}

bool HasNodelessEvent(const report::CheckCase& c) {
  return c.result.cut.contains("") || !c.result.failed_at || c.result.failed_at->id.node.empty();
}

std::string FailedPlaceOf(const refine::CheckResult& result) {
  if (!result.failed_at || result.failed_at->line == 0) return "";
  return result.failed_at->file + ":" + std::to_string(result.failed_at->line);
}

std::string FileNameOf(const std::string& path) { return std::filesystem::path(path).filename().string(); }

// The result of the same specification under the other reading. If that reading failed as a whole, it has one result.
const refine::CheckResult& Counterpart(const Guesses::Cases& others, std::size_t index) {
  return others[std::min(index, others.size() - 1)].result;
}

// `doubt` names the guess and ends with the other reading, as in "...; without it".
void CompareVerdicts(refine::CheckResult& result, const refine::CheckResult& other, trace::Doubt doubt) {
  const std::string place = FailedPlaceOf(other);
  const bool is_same = result.verdict == other.verdict;
  if (is_same && (result.verdict == Verdict::kConforms || place == FailedPlaceOf(result))) return;
  if (other.verdict == Verdict::kConforms) {
    doubt.message += " the log conforms";
  } else if (other.verdict == Verdict::kViolates) {
    doubt.message += " the log violates" + (place.empty() ? "" : " at " + place);
  } else {
    doubt.message += " the log could not be decided" + (other.bad_input ? ": " + other.bad_input->message : "");
  }
  if (doubt.place.file.empty() && !place.empty() && other.verdict == Verdict::kViolates)
    doubt.place = {.file = other.failed_at->file, .line = other.failed_at->line};
  if (!is_same && result.verdict == Verdict::kViolates) {
    refine::VerdictBuilder::HitLimit(
        result, {"orders", 0, std::string(doubt.cure), "the verdict depends on how the log is read"}, result.failed_at);
  }
  result.AddDoubt(std::move(doubt));
}

}  // namespace

Guesses::Guesses(TraceInput& input, Check check) : input_(input), check_(std::move(check)) {
  if (!input.options().follow) return;
  const trace::Result<std::vector<std::string>> files =
      trace::file::Follower::FilesOfFolder(input.path(), !input.options().maps.empty());
  for (std::size_t i = 0; files.ok() && i < files->size() && skipped_part_.empty(); ++i) {
    const std::vector<std::string> parts = trace::file::FindOlderParts((*files)[i]);
    if (!parts.empty()) skipped_part_ = parts.back();
  }
}

const std::optional<trace::file::StampOrder>& Guesses::stamps() {
  if (!std::exchange(has_surveyed_, true) && input_.is_order_guessed()) stamps_ = input_.FindStampOrder();
  return stamps_;
}

Guesses::Cases Guesses::CheckAs(const std::string& path, CheckOptions options, TraceInput::Adjustment adjust) const {
  options.requires_end = false;
  TraceInput other(path, ForVerdictOnly(std::move(options)));
  other.ShareOwnFields(input_);
  other.Adjust(std::move(adjust));
  return check_(other);
}

Guesses::Cases Guesses::CheckInOrder(trace::file::StampOrder order) const {
  const auto shared = std::make_shared<const trace::file::StampOrder>(std::move(order));
  const std::string path = input_.finished_path();
  Cases cases = CheckAs(path, input_.options(), [shared](trace::file::ReaderOptions& reader) {
    reader.stamp_order = shared;
    reader.keeps_stamps = true;
  });
  for (report::CheckCase& c : cases) {
    if (c.result.failed_at && !input_.is_complete_file())
      c.result.failed_at->file = input_.path() == "-" ? "<stdin>" : input_.path();
  }
  return cases;
}

Guesses::Cases Guesses::CheckByStamps(std::int64_t clock_error_ns) {
  trace::file::StampOrder order = stamps().value_or(trace::file::StampOrder());
  order.clock_error_ns = clock_error_ns;
  return CheckInOrder(std::move(order));
}

void Guesses::CompareOrder(const OrderFacts& facts, Cases& cases) {
  const auto has_late_line = [](const report::CheckCase& c) { return HasDoubt(c.result, DoubtKind::kTimeGoesBack); };
  const auto is_unproved = [&](const report::CheckCase& c) {
    return facts.has_unordered_nodes &&
           (c.result.verdict == Verdict::kConforms || c.result.verdict == Verdict::kInconclusive);
  };
  const bool needs_stamps = std::ranges::any_of(cases, has_late_line) || std::ranges::any_of(cases, is_unproved);
  if (needs_stamps && stamps()) return CompareWithStamps(facts.has_unordered_nodes, cases);
  for (report::CheckCase& c : cases) WithdrawViolationIfMisordered(c.result);
  if (facts.has_left_file_order) CompareWithFileOrder(cases);
}

void Guesses::CompareWithStamps(bool has_unordered_nodes, Cases& cases) {
  const Cases by_stamps = CheckByStamps(0);
  for (std::size_t i = 0; i < cases.size(); ++i) {
    refine::CheckResult& result = cases[i].result;
    const refine::CheckResult& other = Counterpart(by_stamps, i);
    const bool is_open = result.verdict == Verdict::kInconclusive && other.verdict == Verdict::kViolates;
    if (!IsDecided(cases[i]) && !is_open) continue;
    std::optional<trace::Doubt> late = TakeDoubt(result, DoubtKind::kTimeGoesBack);
    WithdrawViolationIfMisordered(result);
    if (result.verdict == Verdict::kViolates && !refine::DependsOnOrder(result)) continue;
    if (late && (!has_unordered_nodes || result.verdict == Verdict::kViolates)) {
      // A doubt without a line is about parts, whose true order may follow neither their names nor their stamps.
      const bool depends_on_parts = late->place.line == 0 && FailedPlaceOf(other) != FailedPlaceOf(result);
      const std::string cure(late->cure);
      late->message += "; in the order of the time stamps";
      CompareVerdicts(result, other, std::move(*late));
      if (depends_on_parts && result.verdict == Verdict::kViolates) {
        refine::VerdictBuilder::HitLimit(result, {"orders", 0, cure, "the order of the log's parts is unknown"},
                                         result.failed_at);
      }
    } else if (has_unordered_nodes && result.verdict != Verdict::kViolates) {
      const std::string advice = other.verdict == Verdict::kViolates && !is_open ? ClockErrorAdvice(i) : "";
      CompareVerdicts(result, other,
                      {DoubtKind::kStampOrder, "nothing orders the nodes, so any order of them may pass" + advice +
                                                   "; in the order of the time stamps"});
    }
  }
}

std::string Guesses::ClockErrorAdvice(std::size_t index) {
  std::int64_t error_ns = trace::file::kNsPerMs;
  std::string too_small;
  for (const std::string seconds : {"0.001", "0.01", "0.1", "1"}) {
    const Verdict verdict = Counterpart(CheckByStamps(error_ns), index).verdict;
    if (verdict == Verdict::kConforms)
      return " (the log conforms with clock_error |-> \"" + seconds + "\" in LogFields)";
    if (verdict != Verdict::kViolates) break;
    too_small = ", but only if the clocks differ by more than " + seconds + " s";
    error_ns *= 10;
  }
  return too_small;
}

void Guesses::CompareProcesses(Cases& cases) {
  if (std::ranges::none_of(cases, ViolatesByOrder) || input_.options().order != LineOrder::kDefault) return;
  const trace::file::StampOrder* const declared = input_.reading().lanes.reader.stamp_order.get();
  const bool is_declared = declared != nullptr && declared->is_declared && input_.may_check_again();
  // Only lines without a node can be assigned to processes.
  const auto& envelope = input_.reading().lanes.reader.envelope;
  if (declared == nullptr && envelope && envelope->names_node && std::ranges::none_of(cases, HasNodelessEvent)) return;
  std::optional<trace::file::StampOrder> order = is_declared ? *declared : stamps();
  if (!order || order->process_field.empty()) return;
  const std::string field = order->process_field;
  order->separates_processes = true;
  const Cases apart = CheckInOrder(std::move(*order));
  const trace::Doubt doubt(DoubtKind::kSharedLog, {.file = input_.path()},
                           "processes may share a log, and their lines of one instant may have any order; by the "
                           "time stamps and with node |-> event." +
                               field + " in LogFields");
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const refine::CheckResult& other = Counterpart(apart, i);
    if (ViolatesByOrder(cases[i]) && other.verdict != Verdict::kViolates && !other.bad_input)
      CompareVerdicts(cases[i].result, other, doubt);
  }
}

void Guesses::CompareWithFileOrder(Cases& cases) const {
  const auto conforms = [](const report::CheckCase& c) { return c.result.verdict == Verdict::kConforms; };
  if (input_.options().at > 0 || std::ranges::none_of(cases, conforms)) return;
  CheckOptions options = input_.options();
  options.order = LineOrder::kFile;
  const Cases as_written = input_.is_complete_file() ? CheckAs(input_.path(), options, nullptr) : Cases();
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (conforms(cases[i]))
      WarnOfFileOrder(input_.path(), as_written.empty() ? nullptr : &Counterpart(as_written, i), cases[i].result);
  }
}

void Guesses::DoubtSkippedPart(Cases& cases) const {
  const trace::Doubt doubt(DoubtKind::kMissingPart, {.file = skipped_part_},
                           "this part was rotated before --follow began, and was not read");
  for (report::CheckCase& c : cases) {
    if (!IsDecided(c) || c.result.assumed_start) continue;
    if (c.result.verdict == Verdict::kViolates) {
      refine::VerdictBuilder::HitLimit(
          c.result, {"orders", 0, "the folder, without --follow", "the beginning of the log was not read"},
          c.result.failed_at);
    }
    c.result.AddDoubt(doubt);
  }
}

void Guesses::CompareFiles(Cases& cases) {
  if (!skipped_part_.empty()) return DoubtSkippedPart(cases);
  if (!input_.may_check_again() || input_.options().maps.empty() || std::ranges::none_of(cases, IsDecided)) return;
  std::error_code ignored;
  const bool is_folder = std::filesystem::is_directory(input_.path(), ignored);
  if (is_folder) CompareWithoutCopies(cases);
  if (cases.front().result.assumed_start) return;
  is_folder ? NoteRotatedStart(cases) : CompareWithOlderParts(cases);
}

// Nothing in a log shows that rotation has deleted its oldest part, so there is no other reading to check.
void Guesses::NoteRotatedStart(Cases& cases) const {
  if (std::ranges::none_of(cases, ViolatesByOrder)) return;
  const trace::Result<trace::file::Logs> logs = trace::file::ListLogs(input_.path(), input_.reading().lanes.reader);
  if (!logs.ok()) return;
  const auto is_rotated = [](const trace::file::Log& log) { return !log.options.log.later_parts.empty(); };
  const auto rotated = std::ranges::find_if(logs->all, is_rotated);
  for (report::CheckCase& c : cases) {
    if (rotated == logs->all.end() || !ViolatesByOrder(c)) continue;
    c.result.AddDoubt({DoubtKind::kLateStart,
                       {.file = rotated->path},
                       "this is the oldest part of a rotated log, and was taken for the beginning of the run; if "
                       "rotation has deleted older parts, keep more of them or give --start"});
  }
}

// Without stamps, two processes may well write the same lines.
void Guesses::CompareWithoutCopies(Cases& cases) {
  const trace::file::ReaderOptions& reader = input_.reading().lanes.reader;
  const trace::file::StampOrder* const order = stamps() ? &*stamps_ : reader.stamp_order.get();
  if (order == nullptr || (reader.envelope && reader.envelope->names_node)) return;
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(input_.path(), reader);
  if (!logs.ok()) return;
  std::erase_if(logs->all, [&](const trace::file::Log& log) { return !order->clocks.contains(log.path); });
  const std::vector<trace::file::CopiedLog> copies = trace::file::FindCopiedLogs(logs->all);
  if (copies.empty()) return;
  const Cases without = CheckAs(input_.path(), input_.options(), [&copies](trace::file::ReaderOptions& other) {
    for (const trace::file::CopiedLog& copy : copies) other.left_out.push_back(copy.path);
  });
  const trace::Doubt doubt(DoubtKind::kCopiedLines, {.file = copies[0].path},
                           "each line of this file is also in " + FileNameOf(copies[0].original) +
                               ", with the same time stamp, and was checked twice; without this file");
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (IsDecided(cases[i])) CompareVerdicts(cases[i].result, Counterpart(without, i), doubt);
  }
}

void Guesses::CompareWithOlderParts(Cases& cases) const {
  std::vector<std::string> parts = trace::file::FindOlderParts(input_.path());
  if (parts.empty()) return;
  trace::Doubt doubt(DoubtKind::kMissingPart, {.file = input_.path()},
                     FileNameOf(parts.back()) + " is named like an older part of this log, and was not read; with " +
                         (parts.size() == 1 ? "it" : "the " + std::to_string(parts.size()) + " older parts"));
  parts.push_back(input_.path());
  const Cases whole = CheckAs(parts.front(), input_.options(), [&parts](trace::file::ReaderOptions& reader) {
    reader.log.later_parts.assign(parts.begin() + 1, parts.end());
  });
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (IsDecided(cases[i])) CompareVerdicts(cases[i].result, Counterpart(whole, i), doubt);
  }
}

void Guesses::CompareSets(Cases& cases) {
  for (std::size_t i = 0; i < cases.size() && input_.may_check_again(); ++i) {
    if (cases[i].result.verdict != Verdict::kConforms) continue;
    CheckOptions options = input_.options();
    std::string sizes;
    const std::vector<LoggedSet> sets = FindLoggedSets(cases[i], options);
    AddToBasis(sets, cases[i]);
    for (const LoggedSet& set : sets) {
      if (set.padded.empty()) continue;
      options.constants.push_back(set.name + "=" + set.padded);
      sizes += (sizes.empty() ? "" : ", and ") + set.name + " " + std::to_string(set.size) + " of the " +
               std::to_string(set.model_size) + " elements that it has in " + FileNameOf(set.model_file);
    }
    if (sizes.empty()) continue;
    const Cases padded = CheckAs(input_.path(), std::move(options), input_.adjustment());
    CompareVerdicts(cases[i].result, Counterpart(padded, i),
                    {DoubtKind::kSmallerSet, "the log gives " + sizes + "; with all of them"});
  }
}

}  // namespace kelpie::driver
