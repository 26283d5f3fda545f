#include "checker/drive/shrinker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "checker/observe/exchange.h"
#include "checker/os/interrupt.h"
#include "trace/file/json_write.h"

namespace kelpie::drive {

namespace {

constexpr std::uint64_t kSteadyReplayCount = 10;  // a failure that repeats this often in a row is not flaky
constexpr std::uint64_t kFlakyReplayCount = 40;
constexpr std::uint64_t kRepeatsMax = 30;
constexpr std::uint64_t kTimeoutsMax = 3;
constexpr std::size_t kShortScriptSize = 12;  // up to it, every range is tried

// Numbers by size, and everything else by the length and then the order of its text.
std::tuple<std::int64_t, std::size_t, std::string> RankOfValue(const trace::Value& value) {
  std::string text;
  trace::file::AppendJson(value, text);
  return {value.as_int(), text.size(), text};
}

// Returns whether the request has the argument `from`.
bool ReplaceArgument(trace::Value& request, const std::string& name, const trace::Value& from, const trace::Value& to) {
  trace::Claim claim = observe::RequestedClaim(request);
  const auto argument = std::ranges::find(claim.args.named, trace::Value::Field(name, from));
  if (argument == claim.args.named.end()) return false;
  argument->second = to;
  request = ActionRequest(claim.action, std::move(claim.args.named));
  return true;
}

}  // namespace

std::uint64_t CountInputs(const std::vector<trace::Event>& events) {
  return std::ranges::count_if(events, [](const trace::Event& event) {
    return event.has_input() && KindOfRequest(event.input) == trace::EventKind::kStep;
  });
}

Shrinker::Shrinker(Runner& runner, const InputLister& lister, std::uint64_t attempts_max, FailedRun& failure,
                   std::function<void()> on_attempt)
    : runner_(runner),
      lister_(lister),
      attempts_max_(attempts_max),
      failure_(failure),
      on_attempt_(std::move(on_attempt)),
      reason_(ReasonOfLastRun()),
      script_(MakeScript(failure.events, {}, *runner.side().loaded.program)),
      log_(runner.adapter().latest_log()) {}

Shrinker::Reason Shrinker::ReasonOfLastRun() {
  const Run& run = runner_.run();
  driver::SpecSide& side = runner_.side();
  const bool has_died = run.fault && run.fault->kind == AdapterFault::Kind::kDied;
  if (run.conforms || run.listing_error || side.mapping_error || (run.fault && !has_died)) return {};
  const refine::CheckResult result = side.checker->Finish();
  Reason reason{result.verdict, driver::RefusalOf(side.c, result), "", has_died ? runner_.adapter().exit() : ""};
  const auto violated =
      std::ranges::find(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
  if (result.explanations.empty() && violated != result.liveness.end()) reason.property = violated->name;
  return reason;
}

bool Shrinker::Reproduces(Replayer& replayer) {
  const Run& run = runner_.RunToEnd(replayer);
  ++failure_.attempt_count;
  timeout_count_ += run.fault && run.fault->kind == AdapterFault::Kind::kTimeout ? 1 : 0;
  const bool cannot_start = run.events.empty();
  is_stopped_ = is_stopped_ || cannot_start || timeout_count_ >= kTimeoutsMax || os::Interrupt::is_met();
  on_attempt_();
  return !cannot_start && ReasonOfLastRun() == reason_;
}

void Shrinker::Adopt(const Replayer& replayer) {
  positions_ = replayer.positions();
  failure_.events = runner_.run().events;
  failure_.shrunk_input_count = CountInputs(failure_.events);
  script_ = MakeScript(failure_.events, {}, *runner_.side().loaded.program);
  log_ = runner_.adapter().latest_log();
}

void Shrinker::MeasureReproduction() {
  std::uint64_t& replayed = failure_.replay_count;
  std::uint64_t& reproduced = failure_.reproduced_count;
  replayed = reproduced = 0;
  while (!is_stopped_ && replayed < (reproduced == replayed ? kSteadyReplayCount : kFlakyReplayCount)) {
    const Script script = script_;
    Replayer replayer(script, lister_);
    const bool has_failed = Reproduces(replayer);
    if (has_failed && positions_.empty() && runner_.run().events.size() <= failure_.events.size()) Adopt(replayer);
    reproduced += has_failed ? 1 : 0;
    replayed += has_failed || !is_stopped_ ? 1 : 0;
  }
}

bool Shrinker::Try(const Script& candidate, bool must_be_shorter) {
  std::string text;
  for (const RecordedRequest& one : candidate.requests) trace::file::AppendJson(one.request, text);
  if (!tried_.insert(std::move(text)).second) return false;
  for (std::uint64_t i = 0; i < repeat_count_; ++i) {
    if (is_stopped_ || failure_.attempt_count >= attempts_max_) {
      failure_.is_shrinking_cut_off = true;
      return false;
    }
    Replayer replayer(candidate, lister_);
    if (!Reproduces(replayer)) continue;
    if (runner_.run().events.size() + (must_be_shorter ? 1 : 0) > failure_.events.size()) continue;
    Adopt(replayer);
    return true;
  }
  return false;
}

bool Shrinker::TryWithout(std::size_t begin, std::size_t count, std::size_t also) {
  if (failure_.is_shrinking_cut_off) return false;
  Script candidate{script_.init, {}};
  for (std::size_t i = 0; i < script_.requests.size(); ++i) {
    if ((i < begin || i >= begin + count) && i != also) candidate.requests.push_back(script_.requests[i]);
  }
  return Try(candidate, true);
}

bool Shrinker::RemoveRanges() {
  bool is_shrunk = false;
  for (std::size_t count = (script_.requests.size() + 1) / 2; count > 0;) {
    const bool is_short = script_.requests.size() <= kShortScriptSize;
    for (std::size_t begin = 0; begin + count <= script_.requests.size();) {
      const bool is_removed = TryWithout(begin, count);
      is_shrunk = is_shrunk || is_removed;
      begin += is_removed ? 0 : is_short ? 1 : count;
    }
    count = is_short ? count - 1 : count / 2;
  }
  return is_shrunk;
}

bool Shrinker::RemovePairs() {
  for (std::size_t first = 0; first < script_.requests.size(); ++first) {
    for (std::size_t second = first + 1; second < script_.requests.size(); ++second) {
      if (TryWithout(first, 1, second)) return true;
    }
  }
  return false;
}

// The earlier value is tried in all later requests too, exchanged with this one or in its place: it may name a client.
bool Shrinker::LowerArgument(std::size_t index, const std::string& name, const trace::Value& value) {
  const auto position = positions_.find(index + 1);
  if (position == positions_.end()) return false;
  const std::string action = observe::RequestedClaim(script_.requests[index].request).action;
  std::map<decltype(RankOfValue(value)), trace::Value> by_rank;
  for (const Choice& choice : position->second->choices) {
    trace::Claim other = observe::RequestedClaim(choice.input->request);
    const auto argument = std::ranges::find(other.args.named, name, &trace::Value::Field::first);
    if (other.action == action && argument != other.args.named.end() && choice.kind != InputKind::kOutOfBounds)
      by_rank.emplace(RankOfValue(argument->second), argument->second);
  }
  by_rank.erase(by_rank.lower_bound(RankOfValue(value)), by_rank.end());
  // The first value, then the middle one, and so on towards the present one.
  for (std::size_t left = by_rank.size(); left > 0; left = left <= 4 ? left - 1 : left / 2) {
    const trace::Value& earlier = std::prev(by_rank.end(), static_cast<std::ptrdiff_t>(left))->second;
    Script exchanged = script_;
    Script merged = script_;
    Script single = script_;
    ReplaceArgument(single.requests[index].request, name, value, earlier);
    for (std::size_t i = index; i < script_.requests.size(); ++i) {
      ReplaceArgument(merged.requests[i].request, name, value, earlier);
      trace::Value& request = exchanged.requests[i].request;
      if (!ReplaceArgument(request, name, value, earlier)) ReplaceArgument(request, name, earlier, value);
    }
    if (Try(exchanged, false) || Try(merged, false) || Try(single, false)) return true;
  }
  return false;
}

bool Shrinker::LowerArguments() {
  std::set<std::string> ids = script_.init.ids;  // have no order
  for (std::size_t index = 0; index < script_.requests.size() && !failure_.is_shrinking_cut_off; ++index) {
    const trace::Claim claim = observe::RequestedClaim(script_.requests[index].request);
    for (const auto& [name, value] : claim.args.named) {
      if (!ids.contains(value.text()) && LowerArgument(index, name, value)) return true;
    }
    ids.insert(script_.requests[index].ids.begin(), script_.requests[index].ids.end());
  }
  return false;
}

void Shrinker::Shrink() {
  MeasureReproduction();
  // The shrunk run may turn out to be flaky although the first one was not.
  for (int pass = 0; pass < 2 && failure_.reproduced_count > 0; ++pass) {
    // With three times the mean wait, 19 of 20 good candidates are recognized.
    const bool is_flaky = failure_.reproduced_count < failure_.replay_count;
    const std::uint64_t repeats =
        is_flaky ? std::min(kRepeatsMax, 3 * failure_.replay_count / failure_.reproduced_count) : 1;
    if (pass > 0 && repeats <= repeat_count_) break;
    repeat_count_ = repeats;
    tried_.clear();
    bool is_shrunk = false;
    while (RemoveRanges() || RemovePairs() || LowerArguments()) is_shrunk = true;
    if (is_shrunk) MeasureReproduction();
  }
  failure_.is_shrinking_cut_off = failure_.is_shrinking_cut_off || is_stopped_;
}

}  // namespace kelpie::drive
