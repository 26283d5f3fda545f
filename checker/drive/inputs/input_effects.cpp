#include "checker/drive/inputs/input_effects.h"

#include <algorithm>
#include <span>

namespace kelpie::drive {

Effect InputEffects::Of(const eval::State& state, const Input& input) {
  const std::optional<Offer> offer = input.action == Input::kNoAction ? std::nullopt : lister_.Decide(state, input);
  if (!offer || offer->successors.empty()) return Effect::kOther;
  if (!std::ranges::all_of(offer->successors, [&](const eval::State& next) { return eval::SameState(next, state); })) {
    writing_actions_.insert(input.action);
    return Effect::kWrite;
  }
  if (!lister_.OutputsOf(input.action).empty()) return Effect::kRead;
  return writing_actions_.contains(input.action) ? Effect::kOther : Effect::kFault;
}

std::vector<InputRef> InputEffects::Shuffled(const Position& position, bool has_outputs) {
  std::vector<InputRef> inputs;
  for (std::uint32_t action = 0; action < lister_.hello().size(); ++action) {
    if (lister_.OutputsOf(action).empty() == has_outputs) continue;
    for (const Choice& choice : position.choices) {
      if (choice.input->action == action && choice.kind == InputKind::kEnabled) inputs.push_back(choice.input);
    }
  }
  random_.Shuffle(inputs);
  return inputs;
}

InputRef InputEffects::DrawFault(const Position& position) {
  std::set<std::uint32_t> excluded = writing_actions_;
  std::vector<InputRef> faults;
  for (const InputRef& input : Shuffled(position, false)) {
    if (excluded.insert(input->action).second && Of(position.frontier.front(), *input) == Effect::kFault)
      faults.push_back(input);
  }
  return faults.empty() ? nullptr : faults[random_.Below(faults.size())];
}

std::vector<InputRef> InputEffects::ReadsOfChanges(const eval::State& before, const Position& now) {
  constexpr std::size_t kInputsMax = 64;  // that are examined
  constexpr std::size_t kStatesMax = 8;
  constexpr std::size_t kReadsMax = 3;
  const std::span states = std::span(now.frontier).first(std::min(now.frontier.size(), kStatesMax));
  const std::vector<InputRef> inputs = Shuffled(now, true);
  std::vector<InputRef> reads;
  for (std::size_t i = 0; i < std::min(inputs.size(), kInputsMax) && reads.size() < kReadsMax; ++i) {
    if (Of(states.front(), *inputs[i]) != Effect::kRead) continue;
    const auto outputs_in = [&](const eval::State& state) {
      return lister_.Decide(state, *inputs[i]).value_or(Offer()).outputs;
    };
    const std::uint64_t earlier = outputs_in(before);
    if (std::ranges::any_of(states, [&](const eval::State& state) { return outputs_in(state) != earlier; }))
      reads.push_back(inputs[i]);
  }
  return reads;
}

}  // namespace kelpie::drive
