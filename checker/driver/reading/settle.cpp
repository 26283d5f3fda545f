#include "checker/driver/reading/settle.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/driver/entity_options.h"
#include "checker/driver/files/accounted_files.h"
#include "checker/driver/files/late_start.h"
#include "checker/driver/files/unfinished_line.h"
#include "checker/driver/files/unread_files.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/log/log_fields.h"
#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/capped_guesses.h"
#include "checker/driver/reading/declarations.h"
#include "checker/driver/reading/finished_log.h"
#include "checker/driver/reading/ignored_stamps.h"
#include "checker/driver/reading/log_gaps.h"
#include "checker/driver/reading/order_guesses.h"
#include "checker/driver/reading/stamp_guesses.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/settings.h"
#include "checker/os/interrupt.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/doubted_violation.h"
#include "checker/report/phrases.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// Late lines stay in their places, so each order of this reading is also one of the concurrent logs.
Reading InOneOfItsOrders(Reading reading, trace::file::StampOrder stamps) {
  stamps.sorts_lines = false;
  return InStampOrder(std::move(reading), std::move(stamps));
}

std::vector<refine::Verdict> VerdictsOf(const Attempt& attempt) {
  std::vector<refine::Verdict> verdicts;
  verdicts.reserve(attempt.cases.size());
  for (const report::CheckCase& c : attempt.cases) verdicts.push_back(c.result.verdict);
  return verdicts;
}

bool ExplainsRejectedLine(const refine::CheckResult& result, const refine::CheckResult& other) {
  const auto last = other.failed_at ? result.cut.find(other.failed_at->id.node) : result.cut.end();
  return last != result.cut.end() &&
         last->second >= std::pair(other.failed_at->id.incarnation, other.failed_at->id.seq);
}

bool RefusesCheckpoint(const Attempt& attempt) {
  const std::optional<observe::BadInput>& bad = attempt.cases.front().result.bad_input;
  return bad && (bad->code == "checkpoint-differs" || bad->code == "other-trace");
}

class Settlement {
 public:
  // `copy`: of a pipe, if `path` is that copy.
  Settlement(const Engine& engine, const std::string& path, const CheckOptions& options, Following* following,
             std::shared_ptr<const PipeCopy> copy = nullptr)
      : engine_(engine),
        options_(options),
        following_(following),
        copy_(std::move(copy)),
        survey_(path, options),
        second_(engine, survey_) {}

  Attempt Run() {
    Attempt attempt = CheckAllReadings();
    AccountForFiles(survey_, attempt);
    DoubtUnfinishedLine(survey_, attempt);
    DoubtLateStart(survey_, attempt);
    OfferIgnoredFiles(survey_, attempt);
    ProposeDeclarations(survey_, attempt);
    const auto is_older_part = [&](const std::string& older, const std::string& newer) {
      return survey_.is_folder() && std::ranges::any_of(survey_.Logs(*attempt.input), [&](const trace::file::Log& log) {
               const std::vector<std::string>& later = log.options.log.later_parts;
               const auto part = std::ranges::find(later, newer);
               return part != later.end() && (older == log.path || std::ranges::find(later, older) < part);
             });
    };
    for (report::CheckCase& c : attempt.cases) {
      if (auto limit = report::FindExplainingDoubts(c.result, c.entities.get(), c.result.doubts,
                                                    options_.accepted_doubts, is_older_part))
        refine::VerdictBuilder::HitLimit(c.result, std::move(*limit), c.result.failed_at);
    }
    return attempt;
  }

 private:
  // The verdicts are those of the first reading, and all guesses have raised their doubts.
  Attempt CheckAllReadings() {
    const bool is_by_entity = engine_.kind == Engine::Kind::kByEntity;
    std::error_code ignored;
    const bool resumes = std::filesystem::exists(options_.checkpoint.resume, ignored);
    Attempt attempt = is_by_entity ? CheckByEntityFirst() : CheckWholeLogFirst();
    const bool has_checkpoint = options_.checkpoint.is_wanted() && attempt.input->is_complete_file();
    if (has_checkpoint) TryOtherPlacement(resumes, attempt);
    const auto settle = [this](const std::string& path, const CheckOptions& options) {
      return Settlement(engine_, path, options, nullptr, survey_.pipe_copy()).Run();
    };
    if (CheckFinishedLog(engine_.kind, survey_, settle, attempt)) return attempt;
    if (survey_.may_check_again() || (has_checkpoint && !is_by_entity && !os::Interrupt::is_met()))
      SetIgnoredLinesAside(engine_, survey_, attempt);
    CompareStampMeanings(survey_, second_, attempt);
    DropCapsThatOnlyOrder(attempt);
    const auto offer = [this](const Alternative& sorted, const refine::CheckResult& other, refine::CheckResult& own) {
      const bool is_better =
          survey_.may_check_again() && RejectsLater(other, own) && GetsPast(sorted.reading, other, own);
      if (is_better) NoteLaterRejection(sorted, other, own);
      return is_better;
    };
    CompareReadings(engine_.kind, survey_, second_, attempt, offer);
    DoubtMissingLines(engine_.kind, survey_, attempt);
    if (!survey_.is_whole_check()) {
      SuspectOnlyPartsWithSteps(survey_, attempt);
      if (is_by_entity && attempt.input->is_complete_file()) ReadEntitiesAgain(attempt);
      DoubtUnknownZone(survey_, attempt);
      if (options_.at == 0) DoubtOverlappingRules(nullptr, attempt);
      if (auto respelled = has_checkpoint ? WithPlainSpellings(survey_, attempt) : std::nullopt) {
        respelled->doubt.message += " the log was not checked, because it has a checkpoint";
        for (report::CheckCase& c : attempt.cases) c.result.AddDoubt(respelled->doubt);
      }
      return attempt;
    }
    DoubtCappedGuesses(survey_, attempt);
    for (const Guess guess : AllGuesses()) {
      if (const std::optional<Alternative> alternative = guess(survey_, attempt)) Compare(*alternative, attempt);
    }
    DoubtUnknownZone(survey_, attempt);
    DoubtOverlappingRules(survey_.finished_path().empty() ? nullptr : &second_, attempt);
    if (!survey_.may_check_again()) return attempt;
    SuspectOnlyPartsWithSteps(survey_, attempt);
    ReportFurthestReading(attempt);
    for (std::size_t i = 0; i < attempt.cases.size(); ++i) CompareSets(i, attempt);
    return attempt;
  }

  [[nodiscard]] std::unique_ptr<TraceInput> FirstInput(Reading reading) const {
    reading.copy_of_pipe = copy_;
    if (options_.checkpoint.is_wanted() || (options_.follow && engine_.kind == Engine::Kind::kByEntity))
      reading.placement = Placement::kInPlace;
    return InputFor(engine_, std::move(reading), options_, {following_, survey_.pipe_copy()});
  }

  // Null unless the input is a finished folder of several logs that only their time stamps could order.
  const trace::file::StampOrder* StampsOfFolder(TraceInput& input) {
    if (!survey_.is_folder() || !survey_.is_order_open() || !input.is_complete_file()) return nullptr;
    while (input.Peek() == nullptr) {
      if (!input.LearnedOwnField()) return nullptr;
      (void)input.Open();
    }
    if (input.Peek()->merged().files().size() < 2) return nullptr;
    const std::optional<trace::file::StampOrder>& stamps = survey_.Stamps(input);
    return stamps ? &*stamps : nullptr;
  }

  // The logs of a folder are concurrent unless the user says otherwise. An order that follows their time stamps is one
  // of those orders and far cheaper to find. If no order conforms, it gives the plainest report, unless another
  // order explains the line that it rejects.
  Attempt CheckWholeLogFirst() {
    if (options_.at > 0) return CheckUpToEvent();
    const bool has_other_reading = survey_.is_whole_check() || options_.follow || !survey_.finished_path().empty();
    std::unique_ptr<TraceInput> input = FirstInput({.path = survey_.path(),
                                                    .is_order_guessed = survey_.is_order_open() && has_other_reading,
                                                    .finds_ignored_lines = options_.follow && !options_.maps.empty()});
    if (options_.follow && survey_.is_folder() && !options_.checkpoint.is_wanted() && !AllowsSideEffects(options_))
      return FollowFolder(std::move(input));
    const trace::file::StampOrder* const stamps = survey_.is_whole_check() ? StampsOfFolder(*input) : nullptr;
    if (stamps == nullptr || stamps->clocks.size() < 2) return RunEngine(engine_, std::move(input));
    input = FirstInput(InOneOfItsOrders(input->corrected_reading(), *stamps));
    Attempt by_stamps = RunEngine(engine_, std::move(input));
    SetIgnoredLinesAside(engine_, survey_, by_stamps);
    const std::vector<refine::Verdict> verdicts = VerdictsOf(by_stamps);
    if (std::ranges::count(verdicts, refine::Verdict::kConforms) == std::ssize(verdicts)) return by_stamps;
    Reading unordered = by_stamps.input->corrected_reading();
    unordered.stamp_order = nullptr;
    input = InputFor(engine_, std::move(unordered), options_);
    input->history()->ContinueFrom(*by_stamps.input->history());
    Attempt concurrent = RunEngine(engine_, std::move(input));
    if (!HasResult(by_stamps, Violates) || verdicts != VerdictsOf(concurrent)) return concurrent;
    bool is_any_explained = false;
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      const refine::CheckResult& in_time = by_stamps.cases[i].result;
      refine::CheckResult& in_any_order = concurrent.cases[i].result;
      if (!Violates(in_time) || !ExplainsRejectedLine(in_any_order, in_time)) continue;
      is_any_explained = true;
      TakeDoubt(in_any_order, trace::DoubtKind::kUnusedClock);
      for (const trace::DoubtKind kind : {trace::DoubtKind::kGuessedNodes, trace::DoubtKind::kPartsAsNodes}) {
        if (!HasDoubt(in_time, kind)) TakeDoubt(in_any_order, kind);
      }
      CompareVerdicts(in_any_order, in_time,
                      {trace::DoubtKind::kStampOrder, "no order of the logs conforms; in that of the time stamps"});
    }
    return std::move(is_any_explained ? concurrent : by_stamps);
  }

  // A followed folder also begins with the order of its stamps, and searches all orders only if that one does not pass.
  Attempt FollowFolder(std::unique_ptr<TraceInput> input) const {
    const bool has_logs = input->Peek() != nullptr && input->Peek()->merged().files().size() > 1;
    const auto stamps = has_logs && input->is_order_guessed() ? input->FindStampOrder(survey_.path()) : std::nullopt;
    if (!stamps || stamps->clocks.size() < 2) return RunEngine(engine_, std::move(input));
    input->SetStampOrder(InOneOfItsOrders({}, *stamps).stamp_order);
    Attempt by_stamps = RunEngine(engine_, std::move(input));
    by_stamps.has_unordered_nodes = true;  // the first lines have decided how the stamps are read
    if (std::ranges::count(VerdictsOf(by_stamps), refine::Verdict::kConforms) == std::ssize(by_stamps.cases))
      return by_stamps;
    by_stamps.input->SetStampOrder(nullptr);
    return RunEngine(engine_, std::move(by_stamps.input));
  }

  // --at counts events as the report of the whole check does.
  Attempt CheckUpToEvent() {
    if (!survey_.is_order_open() || options_.follow) return RunEngine(engine_, FirstInput({survey_.path()}));
    CheckOptions options = ForVerdictOnly(options_);
    options.at = 0;
    const auto first_reading = [&] {
      return ReadingOf(Settlement(engine_, survey_.path(), options, nullptr).CheckWholeLogFirst().cases.front());
    };
    Attempt attempt = RunEngine(engine_, FirstInput(survey_.is_folder() ? first_reading() : Reading{survey_.path()}));
    if (trace::file::IsReadOnce(survey_.path()) || !HasResult(attempt, ViolatesByOrder)) return attempt;
    Settlement whole(engine_, survey_.path(), options, nullptr);
    (void)whole.Run();
    return whole.furthest_ ? RunEngine(engine_, FirstInput(*whole.furthest_)) : std::move(attempt);
  }

  // One pass cannot search the orders of concurrent logs, so one file is taken as it is written, and several are taken
  // by their stamps.
  Attempt CheckByEntityFirst() {
    const bool is_open = survey_.is_order_open();
    std::unique_ptr<TraceInput> input =
        FirstInput({.path = survey_.path(),
                    .is_file_order = is_open && !survey_.is_folder() && !engine_.has_log_fields,
                    .is_order_guessed = is_open,
                    .keeps_stamps = is_open});
    if (const trace::file::StampOrder* const stamps = StampsOfFolder(*input))
      input = FirstInput(InStampOrder(input->corrected_reading(), *stamps));
    return RunEngine(engine_, std::move(input));
  }

  // The files of a check with a checkpoint, or of a stage of the Spark job, are finished and so have other readings.
  void ReadEntitiesAgain(Attempt& attempt) const {
    CheckOptions options = options_;
    options.checkpoint = {};
    LogSurvey survey(survey_.path(), options);
    if (options_.checkpoint.is_wanted() && attempt.input->reading().lanes.reader.stamp_order)
      CompareReadings(engine_.kind, survey, SecondCheck(engine_, survey), attempt);
    if (options.entities && !options.entities->partition_file.empty() && attempt.cases.front().result.bad_input)
      SetIgnoredLinesAside(engine_, survey, attempt);
  }

  void Compare(const Alternative& alternative, Attempt& attempt) {
    const std::vector<report::CheckCase> others = second_.Under(alternative.reading);
    for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
      refine::CheckResult& result = attempt.cases[i].result;
      const refine::CheckResult& other = Counterpart(others, i);
      DoubtCappedReading(other, result);
      const bool is_likelier = alternative.is_likelier && Violates(result) && Violates(other) && other.failed_at;
      if (is_likelier ||
          (alternative.has_more_orders && engine_.kind == Engine::Kind::kWholeLog && RejectsLater(other, result))) {
        NoteLaterRejection(alternative, other, result);
      } else if (IsDecided(result) && (!alternative.counts || alternative.counts(i, result, other))) {
        CompareVerdicts(result, other, alternative.doubt);
      }
    }
  }

  [[nodiscard]] bool RejectsLater(const refine::CheckResult& other, const refine::CheckResult& result) const {
    return ViolatesByOrder(result) && Violates(other) && result.failed_at && other.failed_at &&
           FailedPlaceOf(other) != FailedPlaceOf(result) &&
           report::ReachedCount(other) > std::max(report::ReachedCount(result), furthest_count_);
  }

  // Whether `reading`, whose result is `other`, accepts the line that `result` rejects. False if the time is over.
  [[nodiscard]] bool GetsPast(const Reading& reading, const refine::CheckResult& other,
                              const refine::CheckResult& result) const {
    if (!result.failed_at || !other.failed_at) return false;
    TraceInput input(reading, ForVerdictOnly(options_));
    TraceInput::Opened events = input.Open();
    while (events && events->NextAsWritten() != nullptr && events->where().index < other.failed_at->index) {
      if (refine::TimeLimit::IsReached(options_.budget.time_limit)) break;
      if (events->where().line == result.failed_at->line && events->where().file == result.failed_at->file) return true;
    }
    return false;
  }

  // The line that another reading accepts is no proof of a fault.
  void NoteLaterRejection(const Alternative& alternative, const refine::CheckResult& other,
                          refine::CheckResult& result) {
    KELPIE_ASSERT(other.failed_at.has_value(), "the other reading rejects a line");
    if (!survey_.may_check_again()) return CompareVerdicts(result, other, alternative.doubt);
    trace::Doubt note = alternative.doubt.AsSettled();
    note.message += " the log violates at " + FailedPlaceOf(other) +
                    "; in the order that was tried first, it violates at " + FailedPlaceOf(result);
    result.AddDoubt(note);
    furthest_ = alternative.reading;
    furthest_count_ = report::ReachedCount(other);
  }

  // It comes after all guesses, which decide the verdict by the first reading.
  void ReportFurthestReading(Attempt& attempt) {
    const std::vector<refine::Verdict> verdicts = VerdictsOf(attempt);
    if (!furthest_ || !HasResult(attempt, Violates)) return furthest_.reset();
    Attempt other = RunEngine(engine_, *furthest_, options_);
    if (VerdictsOf(other) != verdicts) return furthest_.reset();
    for (std::size_t i = 0; i < verdicts.size(); ++i) other.cases[i].result.SetDoubts(attempt.cases[i].result.doubts);
    attempt = std::move(other);
  }

  void CompareSets(std::size_t index, Attempt& attempt) {
    report::CheckCase& c = attempt.cases[index];
    if (!Conforms(c.result)) return;
    const std::vector<LoggedSet> sets = FindLoggedSets(c, options_);
    AddToBasis(sets, c);
    if (std::ranges::any_of(sets, [](const LoggedSet& set) { return !set.padded.empty(); }))
      Compare(WithWholeSets(sets, index, attempt), attempt);
  }

  // A checkpoint has a digest of the events that it covers, so only the placement that wrote it can resume it.
  // `resumes`: there was one before the attempt, which may have written its own.
  void TryOtherPlacement(bool resumes, Attempt& attempt) const {
    const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
    const bool is_by_entity = engine_.kind == Engine::Kind::kByEntity;
    const bool is_refused = RefusesCheckpoint(attempt);
    const bool must_sort =
        MaySortByTime(reader) && !os::Interrupt::is_met() && (is_refused || HasLateStep(attempt.cases.front().result));
    if (!must_sort && !(is_refused && reader.stamp_order)) return;
    Reading reading = attempt.input->corrected_reading();
    reading.placement = must_sort ? Placement::kSorted : Placement::kAsReleased;
    CheckOptions anew = options_;
    anew.checkpoint.resume.clear();
    Attempt other = RunEngine(engine_, std::move(reading), resumes || !is_by_entity ? options_ : anew);
    // Settle begins a whole log again if a late step has moved the events of its checkpoint.
    const bool has_moved =
        must_sort && !is_by_entity && other.input->reading().lanes.reader.late_lines->lateness_ns > 0;
    if (has_moved || !RefusesCheckpoint(other)) attempt = std::move(other);
  }

  const Engine& engine_;
  const CheckOptions& options_;
  Following* following_;
  std::shared_ptr<const PipeCopy> copy_;
  LogSurvey survey_;
  SecondCheck second_;
  std::optional<Reading> furthest_;   // of the readings with other orders, the one that rejects the latest event
  std::uint64_t furthest_count_ = 0;  // of the events that it reaches, without the ignored ones
};

}  // namespace

Attempt Settle(const Engine& engine, const std::string& path, const CheckOptions& options, Following* following) {
  Attempt attempt = Settlement(engine, path, options, following).Run();
  // A sorted log may have grown by a step that belongs among those of the checkpoint.
  const bool has_moved = !attempt.sides.empty() && attempt.input->reading().lanes.reader.late_lines->lateness_ns > 0;
  if (!RefusesCheckpoint(attempt) || !(has_moved || attempt.has_outdated_checkpoint) || trace::file::IsReadOnce(path))
    return attempt;
  CheckOptions anew = options;
  anew.checkpoint.resume.clear();
  attempt = Settlement(engine, path, anew, following).Run();
  for (report::CheckCase& c : attempt.cases) {
    c.result.AddDoubt({trace::DoubtKind::kCheckpoint,
                       "the lines that the checkpoint covers now have other times or another order, so the whole log "
                       "was checked again"});
  }
  return attempt;
}

Reading ReadingOf(const report::CheckCase& checked) {
  Reading reading{checked.trace};
  if (!checked.reading) return reading;
  const trace::file::ReaderOptions& reader = checked.reading->lanes.reader;
  reading.stamp_order = reader.stamp_order;
  if (reader.late_lines) {
    reading.reach = reader.late_lines->reach;
    reading.finds_ignored_lines = reader.late_lines->finds_ignored_lines;
  }
  if (reader.own_fields) reading.own_fields = *reader.own_fields;
  return reading;
}

Reading PlainLogReading(std::string path) {
  return {.path = std::move(path), .is_file_order = true, .is_plain_log = true};
}

Reading OrderPlainLogs(TraceInput& input) {
  Reading reading = input.corrected_reading();
  std::optional<trace::file::StampOrder> stamps = input.FindStampOrder(input.path());
  if (stamps) reading.stamp_order = InOneOfItsOrders(reading, std::move(*stamps)).stamp_order;
  return reading;
}

}  // namespace kelpie::driver
