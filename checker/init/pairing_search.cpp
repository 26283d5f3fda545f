#include "checker/init/pairing_search.h"

#include <algorithm>
#include <map>

namespace kelpie::init {

namespace {

constexpr std::size_t kReplayedLinesMax = 200;

// A search over the pairings of the kinds that have no active rule. It branches at the first line of each.
class PairingSearch {
 public:
  // By the index of the rule. Null: the kind is ignored.
  using Choices = std::map<std::size_t, const Action*>;

  PairingSearch(const Inputs& inputs, Trials& trials, const Draft& draft)
      : inputs_(inputs), trials_(trials), draft_(draft), reserve_(trials.points_left() * 3 / 4) {
    for (std::size_t i = 0; i < draft.rules.size(); ++i) {
      const Rule& rule = draft.rules[i];
      if (!rule.is_active() && !rule.kind->label.empty() && !rule.kind->is_aborted && FirstLine(i) < kReplayedLinesMax)
        undecided_.push_back(i);
    }
  }

  Draft Run() {
    if (undecided_.empty()) return draft_;
    Extend({}, Explained({}));
    if (is_spent() || best_.empty()) return draft_;
    Choices needed;
    for (const auto& [rule, action] : best_.front()) {
      if (action == nullptr || !IsInAllBest(rule, action)) continue;
      Choices without = best_.front();
      without[rule] = nullptr;
      if (Explained(without) < best_score_.first) needed.emplace(rule, action);
    }
    return DraftWith(needed);
  }

 private:
  [[nodiscard]] bool is_spent() const { return trials_.points_left() <= reserve_; }
  [[nodiscard]] std::size_t FirstLine(std::size_t rule) const { return draft_.rules[rule].kind->lines.front(); }

  [[nodiscard]] bool IsInAllBest(std::size_t rule, const Action* action) const {
    return std::ranges::all_of(best_, [&](const Choices& one) { return one.contains(rule) && one.at(rule) == action; });
  }

  // `explained`: with these choices, while the undecided kinds are ignored.
  void Extend(Choices choices, std::size_t explained) {
    if (is_spent()) return;
    if (choices.size() == undecided_.size() || explained < FirstLine(undecided_[choices.size()])) {
      const auto paired = std::ranges::count_if(choices, [](const auto& one) { return one.second != nullptr; });
      const std::pair score(explained, static_cast<std::size_t>(paired));
      if (score > best_score_) best_.clear();
      best_score_ = std::max(best_score_, score);
      if (score == best_score_) best_.push_back(std::move(choices));
      return;
    }
    const std::size_t rule = undecided_[choices.size()];
    for (const Action& action : inputs_.actions) {
      if (is_spent() || !IsFree(action, choices) ||
          PairArguments(*draft_.rules[rule].kind, action).KnownArgumentCount() == 0)
        continue;
      Choices more = choices;
      more[rule] = &action;
      Extend(more, Explained(more));
    }
    choices[rule] = nullptr;
    Extend(std::move(choices), explained);
  }

  [[nodiscard]] bool IsFree(const Action& action, const Choices& choices) const {
    const auto names_it = [&](const Rule& rule) { return rule.is_active() && rule.action == &action; };
    return action.is_leaf && std::ranges::none_of(choices, [&](const auto& one) { return one.second == &action; }) &&
           std::ranges::none_of(draft_.rules, names_it);
  }

  [[nodiscard]] Draft DraftWith(const Choices& choices) const {
    Draft draft = draft_;
    for (const auto& [index, action] : choices) {
      if (action == nullptr) continue;
      draft.rules[index] = PairArguments(*draft.rules[index].kind, *action);
      draft.rules[index].evidence = Rule::Evidence::kReplay;
    }
    return draft;
  }

  // The lines before the first active one count as explained, even if the draft cannot run.
  [[nodiscard]] std::size_t Explained(const Choices& choices) const {
    const Draft draft = DraftWith(choices);
    std::size_t first_active = std::min(inputs_.sample.lines.size(), kReplayedLinesMax);
    for (std::size_t i = 0; i < draft.rules.size(); ++i) {
      if (draft.rules[i].is_active()) first_active = std::min(first_active, FirstLine(i));
    }
    return std::max(first_active, trials_.Run(draft, kReplayedLinesMax).progress);
  }

  const Inputs& inputs_;
  Trials& trials_;
  const Draft& draft_;
  std::uint64_t reserve_;
  std::vector<std::size_t> undecided_;              // in the order of their first lines
  std::pair<std::size_t, std::size_t> best_score_;  // lines explained, then kinds paired
  std::vector<Choices> best_;
};

}  // namespace

void PairByReplay(const Inputs& inputs, Trials& trials, Draft& draft) {
  if (inputs.envelope.is_file_order) draft = PairingSearch(inputs, trials, draft).Run();
}

}  // namespace kelpie::init
