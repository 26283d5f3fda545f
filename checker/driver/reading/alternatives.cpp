#include "checker/driver/reading/alternatives.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/second_check.h"
#include "checker/os/shell_quote.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/log/resent_lines.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

bool HasNodelessEvent(const refine::CheckResult& result) {
  return result.cut.contains("") || !result.failed_at || result.failed_at->id.node.empty();
}

std::string FileNameOf(const std::string& path) { return std::filesystem::path(path).filename().string(); }

bool MayChooseOtherFiles(const LogSurvey& survey, const Attempt& attempt) {
  return survey.may_check_again() && !survey.options().maps.empty() && !attempt.has_header &&
         HasResult(attempt, IsDecided);
}

// Processes that share a log may write the lines of one instant in any order.
std::optional<Alternative> WithProcessesApart(LogSurvey& survey, const Attempt& attempt) {
  if (!HasResult(attempt, ViolatesByOrder) || !survey.is_order_open()) return std::nullopt;
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  const trace::file::StampOrder* const own = reader.stamp_order.get();
  // Only lines without a node can be assigned to processes.
  if (own == nullptr && reader.envelope && reader.envelope->names_node && !HasResult(attempt, HasNodelessEvent))
    return std::nullopt;
  const bool is_declared = own != nullptr && own->is_declared;
  std::optional<trace::file::StampOrder> order = is_declared ? *own : survey.Stamps(*attempt.input);
  if (is_declared && survey.pipe_copy() && survey.pipe_copy()->is_whole()) {
    const std::optional<trace::file::StampOrder> of_copy = attempt.input->FindStampOrder(survey.finished_path());
    if (of_copy) order->process_field = of_copy->process_field;
  }
  if (!order || order->process_field.empty()) return std::nullopt;
  order->separates_processes = true;
  trace::Doubt doubt(trace::DoubtKind::kSharedLog, {.file = survey.path()},
                     "processes may share a log, and their lines of one instant may have any order; by the time "
                     "stamps and with node |-> event." +
                         order->process_field + " in LogFields");
  doubt.proposal = order->process_field;
  return WithMoreOrders(InStampOrder(attempt.input->corrected_reading(), *order), std::move(doubt));
}

std::optional<Alternative> WithoutCopies(LogSurvey& survey, const Attempt& attempt) {
  const std::vector<trace::file::Log> logs = LogsThatMayBeCopies(survey, attempt);
  if (logs.empty()) return std::nullopt;
  const std::vector<trace::file::CopiedLog> copies = trace::file::FindCopiedLogs(logs, attempt.input->StepTest());
  if (copies.empty()) return std::nullopt;
  Reading reading = attempt.input->corrected_reading();
  reading.finds_ignored_lines = true;  // the other reading gets further, where they may matter
  for (const trace::file::CopiedLog& copy : copies) reading.left_out.push_back(copy.path);
  // A violation of concurrent logs holds in all their orders, and must do so without the copies too.
  if (reading.stamp_order && !reading.stamp_order->sorts_lines && HasResult(attempt, ViolatesByOrder))
    reading.stamp_order = nullptr;
  return Alternative{std::move(reading),
                     {trace::DoubtKind::kCopiedLines,
                      {.file = copies[0].path},
                      "each step of this file is also in " + FileNameOf(copies[0].original) +
                          ", with the same time stamp, and was checked twice; without this file"}};
}

// The search reads the log again, so only a violation gets it.
std::optional<Alternative> WithoutResentLines(LogSurvey& survey, const Attempt& attempt) {
  const std::string path = survey.finished_path();
  if (!HasResult(attempt, Violates) || survey.options().maps.empty() || attempt.has_header || path.empty())
    return std::nullopt;
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  // In the order of one file, the lines behind the rejected one have no part in the violation.
  const std::optional<refine::EventReference>& failed = attempt.cases.front().result.failed_at;
  const bool is_as_written = attempt.cases.size() == 1 && failed && !survey.is_folder() && !reader.stamp_order &&
                             attempt.input->reading().lanes.is_file_order;
  std::vector<trace::file::Log> logs = {{path, reader}};
  if (survey.is_folder()) logs = survey.Logs(*attempt.input);
  for (trace::file::Log& log : logs) {
    log.options.is_step = attempt.input->StepTest();
    log.options.pipe_name.clear();
  }
  auto resent = std::make_shared<const trace::file::ResentLines>(
      trace::file::FindResentLines(std::move(logs), is_as_written ? failed->line : UINT64_MAX));
  if (resent->places.empty()) return std::nullopt;
  trace::Doubt doubt(trace::DoubtKind::kCopiedLines, resent->first,
                     "this line is a copy of line " + std::to_string(resent->original_line) +
                         ", with the same time stamp, as if it had been sent again; without such copies (" +
                         std::to_string(resent->places.size()) + " in all)");
  if (path != survey.path()) doubt.place.file = survey.path() == "-" ? "<stdin>" : survey.path();
  doubt.cure = "remove the copies, for example with `awk '!seen[$0]++'`";
  Reading reading = attempt.input->corrected_reading();
  reading.resent_lines = std::move(resent);
  return Alternative{std::move(reading), std::move(doubt),
                     [](std::size_t, const refine::CheckResult& own, const refine::CheckResult& other) {
                       return Violates(own) && (!Violates(other) || !FailAtSameEvent(own, other));
                     }};
}

std::optional<Alternative> WithOlderParts(LogSurvey& survey, const Attempt& attempt) {
  if (survey.is_folder() || attempt.is_start_assumed || !MayChooseOtherFiles(survey, attempt)) return std::nullopt;
  const std::vector<std::string> parts = trace::file::FindOlderParts(survey.path());
  if (parts.empty()) return std::nullopt;
  Reading reading = attempt.input->corrected_reading();
  reading.path = parts.front();
  reading.later_parts.assign(parts.begin() + 1, parts.end());
  reading.later_parts.push_back(survey.path());
  reading.stamp_order = nullptr;  // it knows a log by its oldest part
  return Alternative{std::move(reading),
                     {trace::DoubtKind::kMissingPart,
                      {.file = survey.path(), .line = 1},
                      FileNameOf(parts.back()) + " is named like an older part of this log, and was not read; with " +
                          (parts.size() == 1 ? "it" : "the " + std::to_string(parts.size()) + " older parts")}};
}

}  // namespace

std::span<const Guess> AllGuesses() {
  static constexpr std::array<Guess, 8> kGuesses = {WithProcessesApart, WithoutCopies,     WithoutResentLines,
                                                    WithOlderParts,     InOneZone,         OnAnotherDay,
                                                    WithLooserStamps,   WithPlainSpellings};
  return kGuesses;
}

// Without stamps, two processes may well write the same lines.
std::vector<trace::file::Log> LogsThatMayBeCopies(LogSurvey& survey, const Attempt& attempt) {
  if (!survey.is_folder() || !MayChooseOtherFiles(survey, attempt)) return {};
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  const std::optional<trace::file::StampOrder>& guessed = survey.Stamps(*attempt.input);
  const trace::file::StampOrder* const order = guessed ? &*guessed : reader.stamp_order.get();
  const bool has_time = reader.envelope && reader.envelope->has_time;
  if ((order == nullptr && !has_time) || (reader.envelope && reader.envelope->names_node)) return {};
  std::vector<trace::file::Log> logs = survey.Logs(*attempt.input);
  std::erase_if(logs, [&](const trace::file::Log& log) {
    if (order == nullptr) return false;
    const auto clock = order->clocks.find(log.path);
    return clock == order->clocks.end() || !clock->second.has_stamped_steps;
  });
  return logs;
}

Alternative WithWholeSets(const std::vector<LoggedSet>& sets, std::size_t index, const Attempt& attempt) {
  Reading reading = attempt.input->corrected_reading();
  std::string sizes;
  std::string cure = "state all elements of the set, in the model file or as in";
  for (const LoggedSet& set : sets) {
    if (set.padded.empty()) continue;
    reading.constants.push_back(set.name + "=" + set.padded);
    cure += " --constant " + os::QuoteForShell(reading.constants.back());
    sizes += (sizes.empty() ? "" : ", and ") + set.name + " " + std::to_string(set.size) + " of the " +
             std::to_string(set.model_size) + " elements that it has in " + FileNameOf(set.model_file);
  }
  return {std::move(reading),
          trace::Doubt(trace::DoubtKind::kSmallerSet, "the log gives " + sizes + "; with all of them").WithCure(cure),
          [index](std::size_t one, const refine::CheckResult&, const refine::CheckResult&) { return one == index; }};
}

bool ViolatesByOrder(const refine::CheckResult& result) { return Violates(result) && refine::DependsOnOrder(result); }

Alternative WithMoreOrders(Reading reading, trace::Doubt doubt) {
  const auto avoids_violation = [](std::size_t, const refine::CheckResult& own, const refine::CheckResult& other) {
    return ViolatesByOrder(own) && !Violates(other) && !other.bad_input;
  };
  return {
      .reading = std::move(reading), .doubt = std::move(doubt), .counts = avoids_violation, .has_more_orders = true};
}

}  // namespace kelpie::driver
