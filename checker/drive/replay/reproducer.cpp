#include "checker/drive/replay/reproducer.h"

#include <algorithm>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"
#include "checker/os/interrupt.h"
#include "trace/file/json_write.h"

namespace kelpie::drive {

namespace {

constexpr std::uint64_t kSteadyReplayCount = 10;  // a failure that repeats this often in a row is not flaky
constexpr std::uint64_t kSteadyHangCount = 2;
constexpr std::uint64_t kFlakyReplayCount = 40;
constexpr std::uint64_t kRareReplayCount = 1'000;  // while there are fewer failures than the next constant
constexpr std::uint64_t kRareFailureCount = 4;
constexpr std::uint64_t kTimeoutsMax = 3;
constexpr double kSecondsPerAttempt = 0.024;
constexpr double kMeasuringShare = 0.125;  // of the time

// The requests, and those among them that share a round with the one before.
std::pair<std::size_t, std::size_t> SizeOf(const Script& script) {
  std::size_t racing_count = 0;
  for (std::size_t i = 1; i < script.requests.size(); ++i)
    racing_count += script.requests[i].round != 0 && script.requests[i].round == script.requests[i - 1].round ? 1 : 0;
  return {script.requests.size(), racing_count};
}

// It is the same in whichever order the clients of a round have made their calls.
std::string TextOfRequests(const Script& script) {
  std::map<std::pair<std::size_t, std::int64_t>, std::string> lanes;  // by turn and client
  std::size_t turn = 0;
  std::int64_t round = 0;
  for (const RecordedRequest& one : script.requests) {
    if (std::exchange(round, one.round) != one.round || round == 0) ++turn;
    trace::file::AppendJson(one.request, lanes[{turn, one.client}]);
  }
  std::string text;
  trace::file::AppendJson(script.init.request, text);
  for (const auto& [lane, requests] : lanes) text.append(std::to_string(lane.first)).append(requests);
  return text;
}

}  // namespace

Reason Reason::OfLastRun(Runner& runner) {
  const Run& run = runner.run();
  const refine::CheckResult result = runner.Result();
  Reason reason{result.verdict, driver::RefusalOf(runner.side().c, result)};
  std::set<std::string> variables;
  for (const std::string& place : reason.refusal.places) variables.insert(place.substr(0, place.find_first_of("[.")));
  reason.refusal.places.assign(variables.begin(), variables.end());
  reason.refusal.rule.file = reason.refusal.formula.file = {};  // each runner has loaded the mapping itself
  reason.has_calls = runner.checker().has_calls();
  if (run.has(AdapterFault::Kind::kDied)) reason.death = runner.adapter().exit();
  reason.is_hang = CountInputs(run.events) > 0 &&
                   (run.has(AdapterFault::Kind::kTimeout) || driver::IsOverdueEvent(run.events.back()));
  if (reason.is_hang) reason.refusal.action = observe::RequestedClaim(run.events.back().input).action;
  const auto violated =
      std::ranges::find(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
  if (result.explanations.empty() && violated != result.liveness.end()) reason.property = violated->name;
  return reason;
}

bool Reason::IsLike(const Reason& other) const {
  if (verdict != other.verdict || property != other.property || death != other.death || is_hang != other.is_hang)
    return false;
  if (!has_calls && !other.has_calls) return refusal == other.refusal;
  const auto is_of_input = [](const Reason& one) {
    return one.refusal.check == static_cast<int>(refine::Check::kInput);
  };
  return is_hang || !death.empty() ||
         (refusal.action == other.refusal.action && is_of_input(*this) == is_of_input(other));
}

std::uint64_t CountInputs(const std::vector<trace::Event>& events) {
  return std::ranges::count_if(events, [](const trace::Event& event) {
    return event.has_input() && KindOfRequest(event.input) == trace::EventKind::kStep;
  });
}

std::uint64_t RepeatsFor(std::uint64_t reproduced_count, std::uint64_t replay_count, std::uint64_t factor) {
  if (reproduced_count >= replay_count) return 1;
  return std::max<std::uint64_t>(
      factor * std::min(replay_count, kRareReplayCount) / std::max<std::uint64_t>(reproduced_count, 1), 1);
}

Reproducer::Reproducer(Runner& runner, InputLister& lister, Reason reason, std::uint64_t attempts_max,
                       FailedRun& failure, std::function<void()> on_attempt)
    : runner_(runner),
      lister_(lister),
      reason_(std::move(reason)),
      last_reason_(reason_),
      attempts_max_(attempts_max),
      seconds_max_(kSecondsPerAttempt * static_cast<double>(std::max(attempts_max, DriveOptions().shrink_runs_max))),
      failure_(failure),
      original_(failure.events),
      on_attempt_(std::move(on_attempt)),
      script_(MakeScript(failure.events, {}, *runner.side().loaded.program)),
      log_(runner.adapter().latest_log()) {
  runner.adapter().set_is_impatient(reason_.is_hang);
}

bool Reproducer::Reproduces(Replayer& replayer) {
  const Run& run = runner_.RunToEnd(replayer);
  ++failure_.attempt_count;
  timeout_count_ += run.has(AdapterFault::Kind::kTimeout) && !reason_.is_hang ? 1 : 0;
  const bool cannot_start = run.events.empty();
  is_stopped_ = is_stopped_ || cannot_start || timeout_count_ >= kTimeoutsMax || os::Interrupt::is_met();
  failure_.is_shrinking_cut_off = failure_.is_shrinking_cut_off || is_stopped_;
  on_attempt_();
  return !cannot_start && !run.conforms && Reason::OfLastRun(runner_).IsLike(reason_);
}

bool Reproducer::Adopt(const Replayer& replayer, bool must_be_smaller) {
  Script script = MakeScript(runner_.run().events, {}, *runner_.side().loaded.program);
  if (must_be_smaller ? SizeOf(script) >= SizeOf(script_) : SizeOf(script) > SizeOf(script_)) return false;
  positions_ = replayer.positions();
  script_ = std::move(script);
  failure_.events = runner_.run().events;
  failure_.shrunk_input_count = CountInputs(failure_.events);
  log_ = runner_.adapter().latest_log();
  last_reason_ = Reason::OfLastRun(runner_);
  return true;
}

void Reproducer::MeasureRate(bool is_rough) {
  std::uint64_t& replayed = failure_.replay_count;
  std::uint64_t& reproduced = failure_.reproduced_count;
  const double end_seconds = Seconds() + kMeasuringShare * seconds_max_;
  const auto needs_more = [&] {
    if (reproduced == replayed) return replayed < (reason_.is_hang ? kSteadyHangCount : kSteadyReplayCount);
    return Seconds() < end_seconds &&
           replayed < (reproduced < kRareFailureCount && !is_rough ? kRareReplayCount : kFlakyReplayCount);
  };
  const Script script = script_;
  while (!is_stopped_ && needs_more()) {
    Replayer replayer(script, lister_, true);
    const bool has_failed = Reproduces(replayer);
    if (has_failed && positions_.empty()) Adopt(replayer, false);
    reproduced += has_failed ? 1 : 0;
    replayed += has_failed || !is_stopped_ ? 1 : 0;
  }
}

void Reproducer::SetRepeats(std::uint64_t count, bool is_thorough) {
  repeat_count_ = count;
  is_thorough_ = is_thorough;
  tried_.clear();
}

bool Reproducer::MayGoOn() {
  const bool is_late = (repeat_count_ > 1 || reason_.is_hang) && Seconds() > seconds_max_;
  if (is_late || failure_.attempt_count >= attempts_max_) failure_.is_shrinking_cut_off = true;
  return !failure_.is_shrinking_cut_off;
}

std::uint64_t Reproducer::RepeatsOf(const Script& sent) const {
  const auto has_rejected_action = [this](const Script& script) {
    return std::ranges::any_of(script.requests, [this](const RecordedRequest& one) {
      return observe::RequestedClaim(one.request).action == reason_.refusal.action;
    });
  };
  const bool is_unlikely = (SizeOf(script_).second > 0 && SizeOf(sent).second == 0) ||
                           (has_rejected_action(script_) && !has_rejected_action(sent));
  return is_unlikely && !is_thorough_ ? 1 : repeat_count_;
}

bool Reproducer::Try(const Script& candidate, bool must_be_smaller) {
  if (!tried_.insert(TextOfRequests(candidate)).second) return false;
  // A request that lacks what a removed one gave it is first skipped, and then replaced.
  for (const bool sends_nearest : {false, true}) {
    bool has_nearest = false;
    for (std::uint64_t i = 0; i < repeat_count_ && MayGoOn(); ++i) {
      Replayer replayer(candidate, lister_, sends_nearest);
      const bool has_failed = Reproduces(replayer);
      const Script sent = MakeScript(runner_.run().events, {}, *runner_.side().loaded.program);
      const std::uint64_t run_count = ++run_counts_[TextOfRequests(sent)];
      if (has_failed && Adopt(replayer, must_be_smaller || !replayer.skipped().empty())) {
        // A rare failure may not come again while its rate is measured.
        failure_.reproduced_count = repeat_count_ > 1 ? 1 : 0;
        failure_.replay_count = repeat_count_ > 1 ? run_count : 0;
        return true;
      }
      for (const Replayer::Skipped& one : replayer.skipped()) has_nearest = has_nearest || one.nearest != nullptr;
      if (run_count >= RepeatsOf(sent)) break;
    }
    if (!has_nearest || !must_be_smaller) break;
  }
  return false;
}

void Reproducer::Confirm() {
  constexpr std::uint64_t kFactor = 5;
  runner_.adapter().set_is_impatient(false);
  if (!is_stopped_ && failure_.reproduced_count > 0) {
    (void)runner_.adapter().Stop();
    const std::uint64_t count = std::max(RepeatsFor(failure_.reproduced_count, failure_.replay_count, kFactor),
                                         last_reason_.has_calls ? kSteadyReplayCount : 1);
    for (std::uint64_t i = 0; i < count && !is_stopped_ && failure_.is_confirmed != true; ++i) {
      Replayer replayer(script_, lister_, true);
      failure_.is_confirmed = Reproduces(replayer);
    }
  }
  if (failure_.is_confirmed == true) return;
  if (is_stopped_) failure_.is_confirmed.reset();
  if (reason_.is_hang) {
    // The shrunk run may only have been slow.
    failure_.events = original_;
    failure_.shrunk_input_count = failure_.input_count;
    failure_.reproduced_count = failure_.replay_count = 0;
    failure_.is_confirmed.reset();
  } else if (failure_.is_confirmed == false) {
    failure_.reproduced_count = failure_.replay_count = 0;
    MeasureRate();  // which is the one that --replay will meet
  }
}

}  // namespace kelpie::drive
