#include "checker/driver/reading/order_guesses.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/reading/alternatives.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

class StampComparison {
 public:
  StampComparison(const SecondCheck& second, const Attempt& attempt, const trace::file::StampOrder& stamps)
      : second_(second),
        reading_(attempt.input->corrected_reading()),
        stamps_(stamps),
        has_unordered_nodes_(attempt.has_unordered_nodes),
        scale_(stamps.stated_clock ? attempt.input->reading().lanes.reader.envelope->time_scale : kStampScale),
        others_(second.Under(ReadingWithError(0))) {}

  void Compare(std::size_t index, refine::CheckResult& result, const OfferReading& offer) const {
    const refine::CheckResult& other = Counterpart(others_, index);
    const bool is_open = result.verdict == refine::Verdict::kInconclusive && Violates(other);
    if (!IsDecided(result) && !is_open) return;
    std::optional<trace::Doubt> late = TakeDoubt(result, trace::DoubtKind::kTimeGoesBack);
    if (stamps_.stated_clock) TakeDoubt(result, trace::DoubtKind::kUnusedClock);
    // A log that conforms by its stamps too does so whichever of its files are nodes.
    for (const trace::DoubtKind kind : {trace::DoubtKind::kGuessedNodes, trace::DoubtKind::kPartsAsNodes}) {
      if (Conforms(result) && Conforms(other) && !HasDoubt(other, kind)) TakeDoubt(result, kind);
    }
    if (Violates(result) && !refine::DependsOnOrder(result)) return;
    if (late && (!has_unordered_nodes_ || Violates(result))) {
      // A doubt without a line is about parts, whose true order may follow neither their names nor their stamps.
      const bool depends_on_parts = late->place.line == 0 && !FailAtSameEvent(result, other);
      std::erase_if(result.doubts, [](const trace::Doubt& one) {
        return one.is(trace::DoubtKind::kSettledGuess) && one.key == trace::DoubtCode(trace::DoubtKind::kStampOrder);
      });
      late->message += "; in the order of the time stamps";
      if (!depends_on_parts && offer && offer({ReadingWithError(0), *late}, other, result)) return;
      if (depends_on_parts && Violates(result) && Violates(other)) {
        late->message += " the log violates at " + FailedPlaceOf(other);
        return result.AddDoubt(*late);
      }
      CompareVerdicts(result, other, *late);
    } else if (has_unordered_nodes_ && !Violates(result)) {
      trace::Doubt doubt(trace::DoubtKind::kStampOrder, "the nodes have no declared order, so Kelpie accepted any");
      if (Violates(other) && !is_open) FindClockError(index, doubt);
      doubt.message += "; in the order of the time stamps";
      CompareVerdicts(result, other, std::move(doubt));
    }
  }

 private:
  static constexpr std::int64_t kStampScale = trace::file::kNsPerSecond;

  [[nodiscard]] Reading ReadingWithError(std::int64_t clock_error_ns) const {
    trace::file::StampOrder order = stamps_;
    order.clock_error_ns = clock_error_ns;
    return InStampOrder(reading_, std::move(order));
  }

  // The least one with which the log conforms becomes the proposal of the doubt.
  void FindClockError(std::size_t index, trace::Doubt& doubt) const {
    std::int64_t divisor = 1'000;
    std::string too_small;
    for (const std::string seconds : {"0.001", "0.01", "0.1", "1"}) {
      const refine::Verdict verdict = Counterpart(second_.Under(ReadingWithError(scale_ / divisor)), index).verdict;
      if (verdict == refine::Verdict::kConforms) {
        doubt.message += "; the log conforms with clock_error |-> \"" + seconds + "\" in LogFields";
        doubt.proposal = seconds;
        return;
      }
      if (verdict != refine::Verdict::kViolates) break;
      too_small = "; a pass needs clocks that differ by more than " + seconds;
      if (scale_ == kStampScale) too_small += " s";
      divisor /= 10;
    }
    doubt.message += too_small;
  }

  const SecondCheck& second_;
  Reading reading_;
  const trace::file::StampOrder& stamps_;
  bool has_unordered_nodes_;
  std::int64_t scale_;  // of `clock_error`
  std::vector<report::CheckCase> others_;
};

void CompareWithFileOrder(const LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  if (survey.options().at > 0 || !HasResult(attempt, Conforms)) return;
  Reading reading = attempt.input->corrected_reading();
  reading.is_file_order = true;
  reading.is_order_guessed = false;
  std::vector<report::CheckCase> as_written;
  if (attempt.input->is_complete_file()) as_written = second.Under(std::move(reading));
  for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
    if (!Conforms(attempt.cases[i].result)) continue;
    WarnOfFileOrder(survey.path(), as_written.empty() ? nullptr : &Counterpart(as_written, i), attempt.cases[i].result);
  }
}

void CompareWholeLog(LogSurvey& survey, const SecondCheck& second, Attempt& attempt, const OfferReading& offer) {
  const auto needs_stamps = [&](const report::CheckCase& c) {
    const refine::Verdict verdict = c.result.verdict;
    const bool is_unproved = verdict == refine::Verdict::kConforms || verdict == refine::Verdict::kInconclusive;
    return HasDoubt(c.result, trace::DoubtKind::kTimeGoesBack) || (attempt.has_unordered_nodes && is_unproved);
  };
  if (std::ranges::any_of(attempt.cases, needs_stamps)) {
    if (const std::optional<trace::file::StampOrder>& stamps = survey.Stamps(*attempt.input)) {
      const StampComparison comparison(second, attempt, *stamps);
      for (std::size_t i = 0; i < attempt.cases.size(); ++i) comparison.Compare(i, attempt.cases[i].result, offer);
      return;
    }
  }
  if (attempt.has_left_file_order) CompareWithFileOrder(survey, second, attempt);
}

// True if a check in the order of the stamps has no late line, and gives the verdict that `attempt` has.
bool StampsConfirmVerdict(LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  if (!survey.may_check_again() || !survey.is_order_open() || attempt.input->reading().lanes.reader.stamp_order)
    return false;
  const std::optional<trace::file::StampOrder>& stamps = survey.Stamps(*attempt.input);
  if (!stamps) return false;
  refine::CheckResult& result = attempt.cases.front().result;
  const refine::CheckResult other =
      std::move(second.Under(InStampOrder(attempt.input->corrected_reading(), *stamps)).front().result);
  if (other.verdict == result.verdict) return !HasDoubt(other, trace::DoubtKind::kBehindClock);
  if (IsDecided(other)) {
    CompareVerdicts(result, other,
                    {trace::DoubtKind::kTimeGoesBack,
                     "late lines were taken at the time of the lines above them; in the order of the time stamps"});
  }
  return false;
}

// A line that happens at the time of the log, and not at its own, moves the deadlines that it begins. So a pass proves
// as little as a violation.
void SettleLinesBehindClock(LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  refine::CheckResult& result = attempt.cases.front().result;
  if (!IsDecided(result) || !HasDoubt(result, trace::DoubtKind::kBehindClock) ||
      !StampsConfirmVerdict(survey, second, attempt))
    return;
  trace::Doubts doubts = result.doubts;
  for (trace::Doubt& doubt : doubts) doubt = doubt.is(trace::DoubtKind::kBehindClock) ? doubt.AsSettled() : doubt;
  result.SetDoubts(std::move(doubts));
}

// A folder that was checked by entity, and so sorted by its stamps.
void CompareWithLateLinesInPlace(const SecondCheck& second, Attempt& attempt) {
  const trace::file::StampOrder* const own = attempt.input->reading().lanes.reader.stamp_order.get();
  refine::CheckResult& result = attempt.cases.front().result;
  const bool is_pass = Conforms(result);
  if (own->is_declared || !(is_pass || ViolatesByOrder(result))) return;
  const std::int64_t lateness_ns = attempt.input->reading().lanes.reader.late_lines->lateness_ns;
  if (lateness_ns == 0) return;
  Reading reading = attempt.input->corrected_reading();
  reading.finds_ignored_lines = true;
  const auto check_in_place = [&](std::int64_t clock_error_ns) {
    trace::file::StampOrder order = *own;
    order.sorts_lines = false;
    order.clock_error_ns = clock_error_ns;
    return std::move(second.Under(InStampOrder(reading, std::move(order))).front().result);
  };
  // A line in its place has the time of the latest one before it. The lines of other logs that it passes in this way
  // must not spoil a pass, and the same allowance would hide a violation that has nothing to do with late lines.
  refine::CheckResult other = check_in_place(is_pass ? lateness_ns : 0);
  // As for a whole log, any order of the logs among each other will do. An entity then keeps all its lines.
  constexpr std::uint64_t kUnorderedEventsMax = 10'000;
  if (is_pass && Violates(other) && result.event_count <= kUnorderedEventsMax)
    other = check_in_place(365 * trace::file::kNsPerDay);
  if (const std::optional<trace::Doubt> backwards = TakeDoubt(other, trace::DoubtKind::kRunsBackwards)) {
    result.AddDoubt(*backwards);
    if (!HasDoubt(other, trace::DoubtKind::kTimeGoesBack)) return;
  }
  trace::Doubt late = TakeDoubt(other, trace::DoubtKind::kTimeGoesBack)
                          .value_or(trace::Doubt(trace::DoubtKind::kTimeGoesBack, "time stamps decrease in a log"));
  late.message += "; with late lines left in their places";
  CompareVerdicts(result, other, std::move(late));
}

}  // namespace

void CompareReadings(Engine::Kind kind, LogSurvey& survey, const SecondCheck& second, Attempt& attempt,
                     const OfferReading& offer) {
  if (kind == Engine::Kind::kWholeLog) return CompareWholeLog(survey, second, attempt, offer);
  SettleLinesBehindClock(survey, second, attempt);
  if (survey.may_check_again() && attempt.input->reading().lanes.reader.stamp_order)
    CompareWithLateLinesInPlace(second, attempt);
}

}  // namespace kelpie::driver
