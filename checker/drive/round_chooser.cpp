#include "checker/drive/round_chooser.h"

#include <algorithm>
#include <utility>

#include "checker/drive/round_builder.h"

namespace kelpie::drive {

namespace {

constexpr std::size_t kChoiceTriesMax = 12;

}  // namespace

void RoundChooser::BeginRun(std::uint64_t number) {
  constexpr std::uint64_t kSequentialPeriod = 5;
  Random& random = shared_.random;
  has_rounds_ = lister_.client_count() > 1 && number % kSequentialPeriod != 0;
  is_in_prefix_ = true;
  follows_round_ = has_observed_ = false;
  remaining_ = shared_.depth_max;
  suffix_remaining_ = 0;
  chooser_.BeginRun(number, has_rounds_ ? random.Below(random.Below(remaining_ / 2 + 1) + 1) : remaining_);
}

Turn RoundChooser::ChooseRound(const Situation& situation) {
  Random& random = shared_.random;
  Turn turn;
  // Inputs that commute in the specification race too, such as two increments, or a write and a crash.
  for (int tries = random.Below(2) == 0 ? 4 : 1; tries > 0; --tries) {
    RoundBuilder round(lister_, situation, false);
    const std::size_t lane_count = std::min(round.free_client_count(), 2 + random.Below(2));
    if (lane_count < 2) break;
    const std::size_t more = random.Below(3) == 0 ? random.Below(RoundBuilder::kCallsMax - lane_count + 1) : 0;
    const std::size_t size = std::min<std::uint64_t>(lane_count + more, std::max<std::uint64_t>(remaining_ - 1, 2));
    for (std::size_t i = 0; i < kChoiceTriesMax && round.calls().size() < size; ++i) {
      if (const Choice* const choice = chooser_.DrawForClient(*situation.position))
        round.Add(choice->input, round.calls().size() % lane_count, 0);
    }
    if (round.calls().size() < 2) continue;
    turn = round.Take();
    if (round.has_conflict()) break;
  }
  return turn;
}

const Choice* RoundChooser::FindRead(const Position& position) {
  const eval::State& state = position.frontier.front();
  for (std::size_t i = 0; i < kChoiceTriesMax; ++i) {
    const Choice& choice = position.choices[shared_.random.Below(position.choices.size())];
    if (choice.input->action == Input::kNoAction || lister_.OutputsOf(choice.input->action).empty()) continue;
    const std::optional<Offer> offer = lister_.Decide(state, *choice.input);
    if (offer && !offer->successors.empty() && eval::SameState(offer->successors.front(), state)) return &choice;
  }
  return nullptr;
}

Turn RoundChooser::ChooseSingle(const Situation& situation) {
  RoundBuilder round(lister_, situation, false);
  const auto add = [&](const Choice* choice) {
    // The last free client is needed to release the others.
    return choice != nullptr && choice->input->action != Input::kNoAction &&
           (choice->kind != InputKind::kBlocking || round.free_client_count() > 1) && round.Add(choice->input, 0, 0);
  };
  if (follows_round_ && shared_.random.Below(4) > 0 && add(FindRead(*situation.position))) return round.Take();
  for (std::size_t i = 0; i < kChoiceTriesMax; ++i) {
    if (add(chooser_.DrawForClient(*situation.position))) return round.Take();
  }
  for (const Choice& choice : situation.position->choices) {
    if (add(&choice)) break;
  }
  return round.Take();
}

Turn RoundChooser::Next(const Situation& situation) {
  if (is_in_prefix_) {
    if (const Choice* const choice = chooser_.Next(situation.answer, situation.position)) {
      --remaining_;
      return {{{choice->input, choice->kind}}};
    }
    is_in_prefix_ = false;
  }
  if (!has_rounds_ || remaining_ == 0 || situation.uncertain.size() > RoundBuilder::kCallsMax) return {};
  Turn turn = suffix_remaining_ == 0 && remaining_ > 1 ? ChooseRound(situation) : Turn();
  if (turn.calls.empty()) turn = ChooseSingle(situation);
  follows_round_ = turn.calls.size() > 1;
  suffix_remaining_ = follows_round_ ? 1 + shared_.random.Below(3) : std::max<std::uint64_t>(suffix_remaining_, 1) - 1;
  const bool has_observed = std::exchange(has_observed_, turn.calls.empty());
  if (turn.calls.empty() && !has_observed) turn.calls.push_back({lister_.observe()});
  remaining_ -= turn.calls.size();
  return turn;
}

}  // namespace kelpie::drive
