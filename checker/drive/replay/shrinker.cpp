#include "checker/drive/replay/shrinker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "checker/base/delta_debugging.h"
#include "checker/drive/replay/simpler_values.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"
#include "trace/file/json_write.h"

namespace kelpie::drive {

namespace {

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

// A drawn value may be any argument of any action.
Script WithValueReplaced(Script script, const trace::Value& from, const trace::Value& to) {
  for (RecordedRequest& one : script.requests) {
    const trace::Claim claim = observe::RequestedClaim(one.request);
    for (const auto& [name, value] : claim.args.named) ReplaceArgument(one.request, name, from, to);
  }
  return script;
}

class Shrinker {
 public:
  explicit Shrinker(Reproducer& reproducer) : reproducer_(reproducer), script_(reproducer.script()) {}

  // Returns whether the run has changed.
  bool Run() {
    const base::DeltaDebugging search{[this] { return base::FirstUnits(is_over() ? 0 : script_.requests.size()); },
                                      [this](std::span<const std::size_t> some) { return TryWithout(some); }};
    bool is_shrunk = TrySequential(0, script_.requests.size());
    is_shrunk = RemoveBeginning() || is_shrunk;
    while (search.RemoveRanges((script_.requests.size() + 1) / 2, 1) || SplitRounds() || search.RemovePair() ||
           search.RemoveUnalignedRange() || SimplifyStart() || LowerArguments() || MergeAmounts())
      is_shrunk = true;
    return is_shrunk;
  }

  // Tries the endings of a flaky run in turns. They are quicker to repeat than the whole run, whose rate is unknown.
  void KeepEnding() {
    constexpr std::uint64_t kRepeatsMax = 512;
    const FailedRun& failure = reproducer_.failure();
    const std::uint64_t last =
        failure.reproduced_count == 0 ? kRepeatsMax : RepeatsFor(failure.reproduced_count, failure.replay_count, 3);
    for (std::uint64_t repeats = 2; repeats <= last; repeats += repeats / 2) {
      reproducer_.SetRepeats(repeats, false);
      if (RemoveBeginning()) return;
    }
  }

 private:
  [[nodiscard]] bool is_over() const { return reproducer_.failure().is_shrinking_cut_off; }

  bool TryWithout(std::span<const std::size_t> indices) {
    if (is_over() || indices.empty() || indices.front() >= script_.requests.size()) return false;
    Script candidate{script_.init, {}, script_.id_arguments};
    for (std::size_t i = 0; i < script_.requests.size(); ++i) {
      if (!std::ranges::binary_search(indices, i)) candidate.requests.push_back(script_.requests[i]);
    }
    return reproducer_.Try(candidate, true);
  }

  // The index after the round that begins here.
  [[nodiscard]] std::size_t EndOfRound(std::size_t begin) const {
    const std::int64_t round = script_.requests[begin].round;
    std::size_t end = begin + 1;
    while (round != 0 && end < script_.requests.size() && script_.requests[end].round == round) ++end;
    return end;
  }

  // A race mostly needs only the last round, and each attempt at it is expensive.
  bool RemoveBeginning() {
    std::size_t last = 0;
    for (std::size_t begin = 0; begin < script_.requests.size(); begin = EndOfRound(begin)) {
      if (EndOfRound(begin) > begin + 1) last = begin;
    }
    for (std::size_t kept = 0; kept < last; kept = std::max<std::size_t>(2 * kept, 1)) {
      if (TryWithout(base::FirstUnits(last - kept))) return true;
    }
    return false;
  }

  // Shows whether the races among these requests matter.
  bool TrySequential(std::size_t begin, std::size_t end) {
    Script candidate = script_;
    bool has_round = false;
    for (std::size_t i = begin; i < end; ++i)
      has_round = std::exchange(candidate.requests[i].round, 0) != 0 || has_round;
    return has_round && reproducer_.Try(candidate, true);
  }

  // Takes a request out of its round.
  bool TryMoved(std::size_t from, std::size_t to) {
    Script candidate = script_;
    candidate.requests.erase(candidate.requests.begin() + from);
    candidate.requests.insert(candidate.requests.begin() + to, script_.requests[from])->round = 0;
    return reproducer_.Try(candidate, true);
  }

  bool SplitRounds() {
    for (std::size_t begin = 0; begin < script_.requests.size() && !is_over(); begin = EndOfRound(begin)) {
      const std::size_t end = EndOfRound(begin);
      if (end == begin + 1) continue;
      if (TrySequential(begin, end)) return true;
      std::map<std::int64_t, std::vector<std::size_t>> by_client;
      for (std::size_t i = begin; i < end; ++i) by_client[script_.requests[i].client].push_back(i);
      for (const auto& [client, own] : by_client) {
        if (TryWithout(own) || TryMoved(own.front(), begin) || TryMoved(own.back(), end - 1)) return true;
      }
    }
    return false;
  }

  // Two neighbors of one action may become one with the sum of their numbers, as two deposits do.
  bool MergeAmounts() {
    for (std::size_t i = 1; i < script_.requests.size() && !is_over(); ++i) {
      const trace::Claim claim = observe::RequestedClaim(script_.requests[i].request);
      const trace::Value earlier = script_.requests[i - 1].request;
      if (driver::FieldOrUnknown(earlier, "action").text() != claim.action) continue;
      for (const auto& [name, value] : claim.args.named) {
        const std::int64_t other = driver::FieldOrUnknown(driver::FieldOrUnknown(earlier, "args"), name).as_int();
        std::int64_t sum = 0;
        if (value.kind() != trace::ValueKind::kInt || __builtin_add_overflow(value.as_int(), other, &sum)) continue;
        Script candidate = script_;
        ReplaceArgument(candidate.requests[i].request, name, value, trace::Value::Int(sum));
        candidate.requests.erase(candidate.requests.begin() + i - 1);
        if (reproducer_.Try(candidate, true)) return true;
      }
    }
    return false;
  }

  bool SimplifyStart() {
    Script candidate = script_;
    const trace::Value state = driver::FieldOrUnknown(script_.init.request, "state");
    return state != Simplify(state, [&](const trace::Value& simpler) {
             candidate.init.request = InitRequest({}, simpler.fields());
             return reproducer_.Try(candidate, false);
           });
  }

  bool SimplifyArgument(std::size_t index, const std::string& name, const trace::Value& value) {
    const Script script = script_;
    const auto fails_with_all = [&](const trace::Value& simpler) {
      return reproducer_.Try(WithValueReplaced(script, value, simpler), false);
    };
    const auto fails_with_one = [&](const trace::Value& simpler) {
      Script candidate = script;
      return ReplaceArgument(candidate.requests[index].request, name, value, simpler) &&
             reproducer_.Try(candidate, false);
    };
    return Simplify(value, fails_with_all) != value || Simplify(value, fails_with_one) != value;
  }

  // The earlier value is tried in all later requests too, exchanged with this one or in its place: it may name a
  // client.
  bool LowerArgument(std::size_t index, const Position& position, const std::string& name, const trace::Value& value) {
    const std::string action = observe::RequestedClaim(script_.requests[index].request).action;
    std::map<decltype(RankOfValue(value)), trace::Value> by_rank;
    for (const Choice& choice : position.choices) {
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
      if (reproducer_.Try(exchanged, false) || reproducer_.Try(merged, false) || reproducer_.Try(single, false))
        return true;
    }
    return false;
  }

  bool LowerArguments() {
    std::set<std::string> ids = script_.init.ids;  // have no order
    const std::vector<PositionRef> positions = reproducer_.positions();
    auto position = positions.begin();
    for (std::size_t index = 0; index < script_.requests.size() && position != positions.end() && !is_over(); ++index) {
      const trace::Claim claim = observe::RequestedClaim(script_.requests[index].request);
      for (const auto& [name, value] : claim.args.named) {
        if (ids.contains(value.text())) continue;
        const bool is_drawn = reproducer_.lister().IsDrawn(claim.action, name);
        if (is_drawn ? SimplifyArgument(index, name, value) : LowerArgument(index, **position, name, value))
          return true;
      }
      position += claim.action.empty() ? 0 : 1;
      ids.insert(script_.requests[index].ids.begin(), script_.requests[index].ids.end());
    }
    return false;
  }

  Reproducer& reproducer_;
  const Script& script_;  // changes with each candidate that fails
};

}  // namespace

void Shrink(Reproducer& reproducer) {
  constexpr int kPassesMax = 4;
  constexpr std::uint64_t kThoroughRepeatsMin = 20;  // a smaller run often has a lower rate
  const FailedRun& failure = reproducer.failure();
  reproducer.MeasureRate(true);
  if (failure.reproduced_count < failure.replay_count) {
    Shrinker(reproducer).KeepEnding();
    reproducer.MeasureRate();
  }
  // The first pass takes the cheap gains. With three times the mean wait, 19 of 20 good candidates are recognized. A
  // shrunk run may fail more rarely than the first one did.
  std::uint64_t last_repeats = 0;
  for (int pass = 0; pass < kPassesMax && failure.reproduced_count > 0; ++pass) {
    std::uint64_t repeats = RepeatsFor(failure.reproduced_count, failure.replay_count, pass == 0 ? 1 : 3);
    if (pass > 0 && repeats > 1) repeats = std::max(repeats, kThoroughRepeatsMin);
    if (repeats <= last_repeats) break;
    last_repeats = pass == 0 ? 1 : repeats;
    reproducer.SetRepeats(repeats, pass > 0);
    if (Shrinker(reproducer).Run()) reproducer.MeasureRate();
  }
  reproducer.Confirm();
}

}  // namespace kelpie::drive
