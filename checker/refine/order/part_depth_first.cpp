// The search over the configurations of one part (part_search.h).
#include <algorithm>
#include <utility>

#include "checker/refine/order/part_search.h"

namespace kelpie::refine {

PartSearch::Attempt PartSearch::AttemptFrom(ConfigId config, std::uint64_t effort) const {
  return {.config = config, .effort = std::min(effort, budget_.left())};
}

bool PartSearch::GoOn(Attempt& attempt) {
  constexpr std::array<std::uint32_t, 2> kBands = {16, 256};
  const auto left = [&] { return std::min(budget_.left(), attempt.effort - std::min(attempt.spent, attempt.effort)); };
  // Each piece first walks again to where the last one was.
  std::uint64_t piece = std::min(left(), 4096 + 8 * locals_.size() + attempt.spent / 4);
  const bool is_early = has_effects_ && attempt.turn++ % 2 == 1;
  // A narrow band that takes long is given up for the next one; soon where operations take time, since one that
  // takes long has its effect far from its return.
  const std::uint64_t share = attempt.effort / (has_effects_ ? 128 : 8);
  std::size_t band = is_early ? kBands.size() : 0;
  while (band < kBands.size() && (kBands[band] >= locals_.size() || attempt.spent_in_band[band] >= share ||
                                  configs_[attempt.config].failed_band >= kBands[band])) {
    ++band;
  }
  const bool is_narrow = band < kBands.size();
  if (is_narrow) piece = std::min(piece, share - attempt.spent_in_band[band]);
  const std::uint64_t before = budget_.cuts;
  const Answer answer = Search(attempt.config, is_narrow ? kBands[band] : kAll, is_early, before + piece);
  attempt.spent += budget_.cuts - before;
  if (is_narrow) attempt.spent_in_band[band] += budget_.cuts - before;
  if (answer == Answer::kViable || configs_[attempt.config].failed_band == kAll)
    attempt.is_viable = answer == Answer::kViable;
  return !attempt.is_viable.has_value() && left() > 0;
}

std::optional<bool> PartSearch::IsViable(ConfigId config, std::uint64_t effort) {
  Attempt attempt = AttemptFrom(config, effort);
  while (GoOn(attempt)) {
  }
  return attempt.is_viable;
}

std::uint64_t PartSearch::HashWithoutSpares(ConfigId config) const {
  std::uint64_t hash = configs_[config].state;
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (!lanes_[lane].is_spare) hash = eval::MixHash(hash, CutOf(config)[lane]);
  }
  return hash;
}

void PartSearch::NoteFailure(ConfigId config, std::uint32_t band) {
  constexpr std::size_t kComparedMax = 256;  // further ones are not learned from
  if (std::exchange(configs_[config].failed_band, band) != 0 || !has_spares_) return;
  std::vector<ConfigId>& alike = failed_[HashWithoutSpares(config)];
  if (alike.size() < kComparedMax) alike.push_back(config);
}

// From one that differs only in having more spare effects left: each way on from here is one from there.
void PartSearch::InheritFailure(ConfigId config) {
  const auto alike = failed_.find(HashWithoutSpares(config));
  if (alike == failed_.end()) return;
  Config& own = configs_[config];
  const std::uint32_t* const cut = CutOf(config);
  for (const ConfigId other : alike->second) {
    bool has_more_left = configs_[other].state == own.state && configs_[other].failed_band > own.failed_band;
    for (std::size_t lane = lanes_.size(); has_more_left && lane-- > 0;)
      has_more_left = lanes_[lane].is_spare ? CutOf(other)[lane] <= cut[lane] : CutOf(other)[lane] == cut[lane];
    if (has_more_left) own.failed_band = configs_[other].failed_band;
  }
}

bool PartSearch::HasTwinAmong(std::span<const LocalId> choices, LocalId local) const {
  const Lane& own = lanes_[locals_[local].lane];
  return own.is_spare && std::ranges::any_of(choices, [&](LocalId other) {
           const Lane& lane = lanes_[locals_[other].lane];
           return lane.is_spare && lane.twin == own.twin;
         });
}

// A spare effect that changes nothing.
bool PartSearch::IsWasted(ConfigId config, LocalId local) {
  if (!lanes_[locals_[local].lane].is_spare) return false;
  const StateRange states = StatesBehind(configs_[config].state, locals_[local].item);
  return states.count == 1 && behind_states_[states.first] == configs_[config].state;
}

// What may come next. One that is accepted and changes nothing comes alone.
PartSearch::Frame PartSearch::Begin(ConfigId config, std::uint32_t band, bool is_early) {
  // What an earlier search left open is looked at again, and counts again.
  if (std::exchange(configs_[config].is_begun, true)) ++budget_.cuts;
  Frame frame{config, choices_.size(), nexts_.size()};
  FindAvailable(config);
  std::uint32_t first = kAll;
  for (const LocalId local : available_) {
    if (!items_[locals_[local].item].is_optional) first = std::min(first, locals_[local].place);
  }
  for (const LocalId local : available_) {
    const ItemId item = locals_[local].item;
    const bool is_near = band == kAll || items_[item].is_optional || locals_[local].place - first <= band;
    if (!is_near) {
      frame.is_cut_off = true;
    } else if (is_quiet_[item]) {
      TakeNext(config, local);
      if (nexts_.size() == frame.nexts) continue;
      choices_.resize(frame.choices);
      frame.taken = local;
      frame.is_cut_off = false;
      return frame;
    } else if (!HasTwinAmong(std::span(choices_).subspan(frame.choices), local)) {
      choices_.push_back(local);
    }
  }
  const auto own = choices_.begin() + static_cast<std::ptrdiff_t>(frame.choices);
  const auto is_earlier = [&](LocalId a, LocalId b) {
    return std::pair(locals_[a].early_rank, a) < std::pair(locals_[b].early_rank, b);
  };
  if (is_early) std::sort(own, choices_.end(), is_earlier);
  std::reverse(own, choices_.end());
  return frame;
}

// The configuration on top is viable, so are all below it.
void PartSearch::Settle(std::vector<Frame>& stack) {
  Step step;
  for (; !stack.empty(); stack.pop_back()) {
    Config& config = configs_[stack.back().config];
    if (!config.is_viable) config.next = step;
    config.is_viable = true;
    const ConfigId next = stack.back().config;
    if (stack.size() > 1) step = {locals_[stack[stack.size() - 2].taken].item, next};
  }
}

PartSearch::Answer PartSearch::Search(ConfigId root, std::uint32_t band, bool is_early, std::uint64_t cuts_max) {
  if (configs_[root].is_viable) return Answer::kViable;
  if (configs_[root].failed_band >= band) return Answer::kFailed;
  choices_.clear();
  nexts_.clear();
  std::vector<Frame> stack;
  stack.push_back(Begin(root, band, is_early));
  while (!stack.empty()) {
    if (IsDone(stack.back().config) || configs_[stack.back().config].is_viable) {
      Settle(stack);
      return Answer::kViable;
    }
    if (budget_.cuts > cuts_max) return Answer::kSpent;
    Frame& top = stack.back();
    if (nexts_.size() > top.nexts) {
      const ConfigId next = nexts_.back();
      nexts_.pop_back();
      if (has_spares_ && configs_[next].failed_band < band) InheritFailure(next);
      if (configs_[next].failed_band >= band) {
        top.is_cut_off = top.is_cut_off || configs_[next].failed_band != kAll;
      } else {
        stack.push_back(Begin(next, band, is_early));
      }
    } else if (choices_.size() > top.choices) {
      top.taken = choices_.back();
      choices_.pop_back();
      if (!IsWasted(top.config, top.taken)) TakeNext(top.config, top.taken);
    } else {
      const bool is_cut_off = top.is_cut_off;
      NoteFailure(top.config, is_cut_off ? band : kAll);
      stack.pop_back();
      if (!stack.empty()) stack.back().is_cut_off = stack.back().is_cut_off || is_cut_off;
    }
  }
  return Answer::kFailed;
}

}  // namespace kelpie::refine
