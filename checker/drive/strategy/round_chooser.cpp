#include "checker/drive/strategy/round_chooser.h"

#include <algorithm>
#include <utility>

#include "checker/drive/strategy/round_builder.h"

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
  due_reads_.clear();
  chooser_.BeginRun(number, has_rounds_ ? random.Below(random.Below(remaining_ / 2 + 1) + 1) : remaining_);
}

// Faults are slow, and have rounds of their own. So here they must win two draws.
const Choice* RoundChooser::Draw(const Position& position) {
  const Choice* const choice = chooser_.DrawForClient(position);
  const bool is_fault = choice != nullptr && effects_.Of(position.frontier.front(), *choice->input) == Effect::kFault;
  return is_fault ? chooser_.DrawForClient(position) : choice;
}

// A fault that leaves the barrier together with the writes mostly strikes before any of them is acknowledged.
Turn RoundChooser::ChooseFaultRound(const Situation& situation) {
  const Position& position = *situation.position;
  const InputRef fault = effects_.DrawFault(position);
  if (!fault) return {};
  RoundBuilder round(lister_, situation, false);
  const std::size_t count =
      std::min<std::uint64_t>({round.free_client_count(), 1 + shared_.random.Below(3), remaining_ - 2});
  for (std::size_t i = 0; i < kChoiceTriesMax && round.calls().size() < count; ++i) {
    const InputRef& input = position.choices[shared_.random.Below(position.choices.size())].input;
    if (effects_.Of(position.frontier.front(), *input) == Effect::kWrite) round.Add(input, round.calls().size(), 0);
  }
  if (round.calls().empty() || !round.Add(fault, shared_.random.Below(round.calls().size()), 0)) return {};
  return round.Take();
}

Turn RoundChooser::ChooseRound(const Situation& situation) {
  Random& random = shared_.random;
  Turn turn = random.Below(2) == 0 ? ChooseFaultRound(situation) : Turn();
  if (!turn.calls.empty()) return turn;
  // Inputs that commute in the specification race too, such as two increments, or a write and a crash.
  for (int tries = random.Below(2) == 0 ? 4 : 1; tries > 0; --tries) {
    RoundBuilder round(lister_, situation, false);
    const std::size_t lane_count = std::min(round.free_client_count(), 2 + random.Below(2));
    if (lane_count < 2) break;
    const std::size_t more = random.Below(3) == 0 ? random.Below(RoundBuilder::kCallsMax - lane_count + 1) : 0;
    const std::size_t size = std::min<std::uint64_t>(lane_count + more, std::max<std::uint64_t>(remaining_ - 1, 2));
    for (std::size_t i = 0; i < kChoiceTriesMax && round.calls().size() < size; ++i) {
      if (const Choice* const choice = Draw(*situation.position))
        round.Add(choice->input, round.calls().size() % lane_count, 0);
    }
    if (round.calls().size() < 2) continue;
    turn = round.Take();
    if (round.has_conflict()) break;
  }
  return turn;
}

const Choice* RoundChooser::FindRead(const Position& position) {
  for (std::size_t i = 0; i < kChoiceTriesMax; ++i) {
    const Choice& choice = position.choices[shared_.random.Below(position.choices.size())];
    if (effects_.Of(position.frontier.front(), *choice.input) == Effect::kRead) return &choice;
  }
  return nullptr;
}

// A later write would hide a lost one, so the reads come first. Some suffixes lack them, since a read may repair too.
void RoundChooser::PlanSuffix(const Position& position) {
  Random& random = shared_.random;
  if (random.Below(8) > 0) due_reads_ = effects_.ReadsOfChanges(before_round_, position);
  suffix_remaining_ = due_reads_.empty() ? 1 + random.Below(3) : due_reads_.size() + random.Below(2);
}

Turn RoundChooser::ChooseSingle(const Situation& situation) {
  RoundBuilder round(lister_, situation, false);
  const auto add = [&](const Choice* choice) {
    // The last free client is needed to release the others.
    return choice != nullptr && choice->input->action != Input::kNoAction &&
           (choice->kind != InputKind::kBlocking || round.free_client_count() > 1) && round.Add(choice->input, 0, 0);
  };
  while (!due_reads_.empty()) {
    const bool is_added = round.Add(due_reads_.back(), 0, 0);
    due_reads_.pop_back();
    if (is_added) return round.Take();
  }
  if (follows_round_ && shared_.random.Below(2) > 0 && add(FindRead(*situation.position))) return round.Take();
  for (std::size_t i = 0; i < kChoiceTriesMax; ++i) {
    if (add(Draw(*situation.position))) return round.Take();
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
  if (follows_round_) PlanSuffix(*situation.position);
  // Where only probes and blocking inputs are left, a few of them are enough.
  const bool waits =
      situation.position->choices.back().input == lister_.observe() && (has_observed_ || shared_.random.Below(2) == 0);
  Turn turn = !waits && suffix_remaining_ == 0 && remaining_ > 1 ? ChooseRound(situation) : Turn();
  if (!waits && turn.calls.empty()) turn = ChooseSingle(situation);
  follows_round_ = turn.calls.size() > 1;
  if (follows_round_) before_round_ = situation.position->frontier.front();
  if (suffix_remaining_ > 0) --suffix_remaining_;
  const bool has_observed = std::exchange(has_observed_, turn.calls.empty());
  if (turn.calls.empty() && !has_observed) turn.calls.push_back({lister_.observe()});
  remaining_ -= turn.calls.size();
  return turn;
}

}  // namespace kelpie::drive
