#include "checker/init/replay.h"

#include <algorithm>
#include <map>
#include <optional>

#include "checker/init/constants.h"
#include "checker/observe/observer.h"
#include "checker/refine/checker.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kReplayedLinesMax = 200;
constexpr int kReplaysMax = 300;

// A search over the pairings of the kinds that have no active rule. It branches at the first line of each.
class PairingSearch {
 public:
  // By the index of the rule. Null: the kind is ignored.
  using Choices = std::map<std::size_t, const Action*>;

  PairingSearch(std::shared_ptr<const program::Program> program, const std::vector<Action>& actions,
                const std::vector<Line>& lines, const std::vector<Rule>& rules)
      : program_(std::move(program)),
        actions_(actions),
        lines_(lines.begin(), lines.begin() + static_cast<long>(std::min(lines.size(), kReplayedLinesMax))),
        rules_(rules),
        rule_of_line_(lines_.size()) {
    for (std::size_t i = 0; i < rules.size(); ++i) {
      for (const std::size_t line : rules[i].kind->lines) {
        if (line < rule_of_line_.size()) rule_of_line_[line] = i;
      }
    }
  }

  Choices Run() {
    Extend({});
    if (replays_ > kReplaysMax || best_.empty()) return {};
    Choices needed;
    for (const auto& [rule, action] : best_.front()) {
      if (action == nullptr || !IsInAllBest(rule, action)) continue;
      Choices without = best_.front();
      without[rule] = nullptr;
      if (Replay(without).explained < best_score_.first) needed.emplace(rule, action);
    }
    return needed;
  }

 private:
  struct Outcome {
    std::size_t explained = 0;             // lines before the first that is refused or undecided
    std::optional<std::size_t> undecided;  // the rule of that line
  };

  [[nodiscard]] bool IsInAllBest(std::size_t rule, const Action* action) const {
    return std::ranges::all_of(best_, [&](const Choices& one) { return one.contains(rule) && one.at(rule) == action; });
  }

  void Extend(Choices choices) {
    if (++replays_ > kReplaysMax) return;
    const Outcome outcome = Replay(choices);
    if (!outcome.undecided) {
      const auto paired = std::ranges::count_if(choices, [](const auto& one) { return one.second != nullptr; });
      const std::pair score(outcome.explained, static_cast<std::size_t>(paired));
      if (score > best_score_) best_.clear();
      best_score_ = std::max(best_score_, score);
      if (score == best_score_) best_.push_back(std::move(choices));
      return;
    }
    const std::size_t rule = *outcome.undecided;
    for (const Action& action : actions_) {
      if (!IsFree(action, choices) || PairArguments(*rules_[rule].kind, action).KnownArgumentCount() == 0) continue;
      Choices more = choices;
      more[rule] = &action;
      Extend(std::move(more));
    }
    choices[rule] = nullptr;
    Extend(std::move(choices));
  }

  [[nodiscard]] bool IsFree(const Action& action, const Choices& choices) const {
    return action.is_leaf && std::ranges::none_of(choices, [&](const auto& one) { return one.second == &action; }) &&
           std::ranges::none_of(rules_, [&](const Rule& rule) { return rule.is_active() && rule.action == &action; });
  }

  [[nodiscard]] std::vector<Rule> RulesWith(const Choices& choices) const {
    std::vector<Rule> rules = rules_;
    for (const auto& [index, action] : choices) {
      if (action == nullptr) continue;
      rules[index] = PairArguments(*rules_[index].kind, *action);
      rules[index].evidence = Rule::Evidence::kReplay;
    }
    return rules;
  }

  // The constants are those that these lines give. Nothing if one has no value.
  [[nodiscard]] std::optional<trace::Header> HeaderFor(const std::vector<Rule>& rules) const {
    trace::Header header;
    for (ConstantProposal& proposal : ProposeConstants(*program_, lines_, rules)) {
      if (proposal.value.is_unknown()) return std::nullopt;
      header.constants.emplace_back(std::move(proposal.name), std::move(proposal.value));
    }
    return header;
  }

  [[nodiscard]] Outcome Replay(const Choices& choices) const {
    const std::vector<Rule> rules = RulesWith(choices);
    std::optional<trace::Header> header;
    std::optional<refine::Checker> checker;  // made at the first line that needs it
    std::uint64_t fed = 0;
    for (std::size_t line = 0; line < lines_.size(); ++line) {
      const std::size_t index = rule_of_line_[line];
      const Rule& rule = rules[index];
      if (!rule.is_active()) {
        if (!rule.kind->condition.empty() && !choices.contains(index)) return {line, index};
        continue;
      }
      if (!checker) {
        header = HeaderFor(rules);
        if (!header) return {line, std::nullopt};
        auto constants = observe::ReadConstants(*program_, *header);
        if (!constants.ok()) return {line, std::nullopt};
        checker.emplace(program_, *header, std::move(constants.value()), SmallBudget(), eval::EvalOptions());
      }
      refine::EventReference where;
      where.index = ++fed;
      checker->Feed(EventOf(rule, line, fed), where);
      if (checker->is_final()) return {line, std::nullopt};
    }
    return {lines_.size(), std::nullopt};
  }

  static refine::Budget SmallBudget() {
    refine::Budget budget;
    budget.frontier_max = 200;
    budget.repairs_max = 0;
    budget.explain_work_max = 1'000;
    budget.is_vacuity_wanted = false;
    return budget;
  }

  static trace::Event EventOf(const Rule& rule, std::size_t line, std::uint64_t seq) {
    trace::Event event;
    event.id.seq = seq;
    trace::Claim& claim = event.claims.emplace_back();
    claim.action = rule.action->name;
    for (std::size_t i = 0; i < rule.arguments.size(); ++i) {
      const Column* const column = rule.arguments[i].whole;
      if (column != nullptr) claim.args.named.emplace_back(rule.action->parameters[i].name, *column->At(line));
    }
    return event;
  }

  std::shared_ptr<const program::Program> program_;
  const std::vector<Action>& actions_;
  std::vector<Line> lines_;
  const std::vector<Rule>& rules_;
  std::vector<std::size_t> rule_of_line_;
  int replays_ = 0;
  std::pair<std::size_t, std::size_t> best_score_;  // lines explained, then kinds paired
  std::vector<Choices> best_;
};

}  // namespace

void PairByReplay(const std::shared_ptr<const program::Program>& program, const std::vector<Action>& actions,
                  const std::vector<Line>& lines, std::vector<Rule>& rules) {
  if (std::ranges::all_of(rules, &Rule::is_active)) return;
  for (const auto& [index, action] : PairingSearch(program, actions, lines, rules).Run()) {
    rules[index] = PairArguments(*rules[index].kind, *action);
    rules[index].evidence = Rule::Evidence::kReplay;
  }
}

}  // namespace kelpie::init
