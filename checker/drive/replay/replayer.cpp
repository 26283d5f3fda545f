#include "checker/drive/replay/replayer.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "checker/driver/driven/driven_run.h"

namespace kelpie::drive {

namespace {

const Choice* FindChoice(const Position& position, const trace::Value& request) {
  const std::vector<Choice>& choices = position.choices;
  auto found = std::ranges::find_if(choices, [&](const Choice& one) { return one.input->request == request; });
  if (found == choices.end())
    found =
        std::ranges::find_if(choices, [&](const Choice& one) { return IsSameRequest(one.input->request, request); });
  return found != choices.end() ? &*found : nullptr;
}

// The enabled input of the same action that differs in the fewest arguments, and then by the least amount.
InputRef FindNearest(const Position& position, const trace::Value& request) {
  using driver::FieldOrUnknown;
  InputRef nearest;
  std::pair<int, double> least;
  for (const Choice& choice : position.choices) {
    const trace::Value& other = choice.input->request;
    if (choice.kind != InputKind::kEnabled || FieldOrUnknown(other, "action") != FieldOrUnknown(request, "action"))
      continue;
    std::pair<int, double> distance;
    for (const auto& [name, value] : FieldOrUnknown(other, "args").fields()) {
      const trace::Value& wanted = FieldOrUnknown(FieldOrUnknown(request, "args"), name);
      distance.first += value != wanted ? 1 : 0;
      distance.second += std::abs(static_cast<double>(value.as_int()) - static_cast<double>(wanted.as_int()));
    }
    if (nearest && least <= distance) continue;
    nearest = choice.input;
    least = distance;
  }
  return nearest;
}

}  // namespace

InputRef Replayer::First() {
  InputRef first = lister_.FindInit(driver::FieldOrUnknown(script_.init.request, "state"));
  if (!first) skipped_.push_back({&script_.init});
  return first;
}

// The tag of a call is its index in the script, from 1.
Turn Replayer::TakeTurn(const Situation& situation) {
  const std::int64_t number = script_.requests[next_].round;
  RoundBuilder round(lister_, situation, true);
  std::map<std::int64_t, std::size_t> lanes;  // by recorded client
  do {
    const RecordedRequest& recorded = script_.requests[next_++];
    const trace::Value request = ids_.Translate(recorded.request);
    const Choice* const choice = FindChoice(*situation.position, request);
    if (choice != nullptr && number == 0 && !situation.has_had_round && choice->kind != InputKind::kBlocking)
      return {{{choice->input, choice->kind, 0, next_}}};
    const std::size_t lane = lanes.try_emplace(recorded.client, lanes.size()).first->second;
    const auto add = [&](const InputRef& input) { return input && round.Add(input, lane, next_); };
    const InputRef same = choice != nullptr ? choice->input : lister_.Find(request);
    if (add(same)) continue;
    // A probe in a file stays one if a second guard forbids it too.
    const bool is_as_saved = recorded.line > 0 && skipped_.empty() && number == 0 && !situation.has_had_round;
    if (same && is_as_saved && lister_.MustBeRefused(situation.position->frontier, *same))
      return {{{same, InputKind::kProbe, 0, next_}}};
    const InputRef nearest = FindNearest(*situation.position, request);
    skipped_.push_back({&recorded, nearest, sends_nearest_ && add(nearest)});
  } while (number != 0 && next_ < script_.requests.size() && script_.requests[next_].round == number);
  return round.Take();
}

Turn Replayer::Next(const Situation& situation) {
  const eval::State& state = situation.position->frontier.front();
  for (const auto& [tag, claims] : situation.replies)
    ids_.NoteAnswer(tag == 0 ? script_.init : script_.requests[tag - 1], claims, before_, state);
  before_ = state;
  while (next_ < script_.requests.size()) {
    if (KindOfRequest(script_.requests[next_].request) == trace::EventKind::kObserve)
      return {{{.input = lister_.observe(), .tag = ++next_}}};
    Turn turn = TakeTurn(situation);
    positions_.insert(positions_.end(), turn.calls.size(), situation.position);
    if (!turn.calls.empty()) return turn;
  }
  return {};
}

}  // namespace kelpie::drive
