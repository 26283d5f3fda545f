#include "checker/init/search/draft_search.h"

#include <algorithm>
#include <bit>
#include <climits>
#include <map>
#include <memory>
#include <tuple>

#include "checker/init/proposal/costs.h"
#include "checker/init/proposal/names.h"
#include "checker/init/search/repairs.h"
#include "checker/init/trial/module_text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kDraftsMax = 2'000;
constexpr std::size_t kUnrunDraftsMax = 50;
constexpr std::size_t kUndecidedKindsMax = 40;
constexpr std::size_t kFewLines = 4;          // a wrong draft explains so many by chance
constexpr int kGainOfDoubling = 40;           // of the lines that a draft explains
constexpr std::size_t kConvincingLines = 50;  // a trial that runs out of work after them counts as passed

// The binary logarithm times `unit`, linear between powers of two.
int ScaledLogarithm(std::size_t number, int unit) {
  const std::size_t power = std::bit_floor(number);
  return std::countr_zero(power) * unit + static_cast<int>((number - power) * unit / power);
}

struct SearchNode {
  Repair change;  // from its parent
  int cost = 0;
  int rule_cost = 0;        // the part of `cost` that is due to the steps
  std::size_t decided = 0;  // kinds
  std::size_t reach = 0;    // the lines that it explains; before its trial, those of its parent
  int credit = 0;           // the part of `cost` that gives no reason to try other drafts first
  std::shared_ptr<const Failure> repaired = {};
  std::optional<Outcome> rejection = {};  // set by its trial

  [[nodiscard]] int Priority() const {
    return cost - credit + (rejection ? cost::kWiderStep : 0) - ScaledLogarithm(reach + kFewLines, kGainOfDoubling) -
           cost::kAction * static_cast<int>(decided);
  }
};

class DraftSearch {
 public:
  DraftSearch(const Inputs& inputs, RuleChoices& choices, Trials& trials, std::uint64_t points)
      : inputs_(inputs), choices_(choices), trials_(trials), points_(points), reserve_(trials.points_left() - points) {}

  FoundDraft Run(const Kinds& kinds) {
    furthest_ = Root(kinds);
    Draft cheapest = CheapestDraft();
    if (!undecided_.empty() && trials_.Run(cheapest).conforms())
      return {std::move(cheapest), true, inputs_.sample.lines.size()};
    Push(furthest_);
    for (std::size_t count = 0; !open_.empty() && count < kDraftsMax && trials_.points_left() > reserve_; ++count) {
      if (unrun_count_ == kUnrunDraftsMax || (!solution_ && trials_.is_search_over())) break;
      SearchNode node = std::move(open_.extract(open_.begin()).mapped());
      if (solution_ && LeastCost(node) + (node.rejection ? cost::kBugMin : 0) >= solution_->cost) continue;
      if (node.rejection) {
        PushRepairs(node, *node.rejection);
      } else {
        Try(std::move(node));
      }
    }
    if (solution_ && (!bug_ || solution_->rule_cost <= bug_->rule_cost))
      return {solution_->change.draft, true, solution_->reach};
    SearchNode& best = bug_ && (solution_ || bug_->reach >= furthest_.reach) ? *bug_ : furthest_;
    // No trial has reached the remaining kinds, so only names can pair them.
    for (const std::size_t r : undecided_) {
      Rule& rule = best.change.draft.rules[r];
      const Rule& likely = choices_.Of(*rule.kind).front().rule;
      if (rule.is_active() || FirstLineOf(inputs_, *rule.kind) < best.reach || !likely.is_active() ||
          likely.action == nullptr || Similarity(rule.kind->label, likely.action->name) <= kSameName / 2 ||
          SharingCost(best.change.draft, likely) > 0)
        continue;
      rule = likely;
      rule.evidence = Rule::Evidence::kName;
    }
    // If no draft explains much, the model may differ from the program, and names are the better evidence.
    if (!solution_ && best.reach < inputs_.sample.lines.size() / 2 &&
        SimilarNameCount(cheapest) > SimilarNameCount(best.change.draft)) {
      for (Rule& rule : cheapest.rules) {
        if (HasSimilarName(rule)) rule.evidence = Rule::Evidence::kName;
      }
      return {std::move(cheapest), false, 0};
    }
    return {best.change.draft, false, best.reach, bug_ && &best == &*bug_};
  }

 private:
  // A kind that is named like one action begins with that action.
  SearchNode Root(const Kinds& kinds) {
    Draft draft{&kinds, PairByName(kinds.all, inputs_.actions)};
    bool shows_label = false;
    const auto is_of_label = [](const Binding& one) { return one.variable != nullptr && one.variable->name == "pc"; };
    for (std::size_t r = 0; r < draft.rules.size(); ++r) {
      Rule& rule = draft.rules[r];
      if (rule.is_active()) {
        rule = choices_.WithLikelyBindings(rule);
      } else if (choices_.Of(*rule.kind).size() > 1) {
        undecided_.push_back(r);
      }
      shows_label |=
          std::ranges::any_of((rule.is_active() ? rule : choices_.Of(*rule.kind).front().rule).bindings, is_of_label);
    }
    draft.hides_labels = !shows_label && !inputs_.envelope.has_operations;
    std::ranges::stable_sort(undecided_, std::greater<>(), [&](std::size_t r) { return kinds.all[r].lines.size(); });
    undecided_.resize(std::min(undecided_.size(), kUndecidedKindsMax));
    std::ranges::sort(undecided_, {}, [&](std::size_t r) { return kinds.all[r].lines.front(); });
    return {{std::move(draft)}};
  }

  // Decides the kinds without a trial, each time the one that has the cheapest choice. Most logs need no other draft.
  [[nodiscard]] Draft CheapestDraft() const {
    Draft draft = furthest_.change.draft;
    for (std::vector<std::size_t> left = undecided_; !left.empty();) {
      std::tuple<int, std::size_t, const Rule*> best(INT_MAX, 0, nullptr);
      for (const std::size_t r : left) {
        for (const auto& [rule, price] : choices_.Of(*draft.rules[r].kind)) {
          if (const int sum = price + SharingCost(draft, rule); sum < std::get<int>(best)) best = {sum, r, &rule};
        }
      }
      const auto [price, r, rule] = best;
      draft.rules[r] = *rule;
      std::erase(left, r);
    }
    return draft;
  }

  void Push(SearchNode node) {
    const int priority = node.Priority();
    open_.emplace(priority, std::move(node));
    if (open_.size() > kDraftsMax) open_.erase(std::prev(open_.end()));
  }

  [[nodiscard]] const Kind& UndecidedKind(std::size_t index) const {
    return furthest_.change.draft.kinds->all[undecided_[index]];
  }

  // Of any complete draft below the node.
  [[nodiscard]] int LeastCost(const SearchNode& node) const {
    int least = node.cost;
    for (std::size_t i = node.decided; i < undecided_.size(); ++i) least += choices_.Of(UndecidedKind(i)).front().cost;
    return least;
  }

  // Most wrong rules fail at their first line, and a short trial is cheaper.
  Outcome RunUpTo(const SearchNode& node, std::size_t horizon) {
    const bool is_new_rule = node.decided > 0 && !node.repaired && inputs_.envelope.is_file_order;
    if (is_new_rule && horizon > node.reach + kConvincingLines) {
      if (Outcome first = trials_.Run(node.change.draft, node.reach + 1); first.is_violation()) return first;
    }
    return trials_.Run(node.change.draft, horizon);
  }

  void Try(SearchNode node) {
    const Draft& draft = node.change.draft;
    const std::string text = ModuleText(inputs_, draft) + WithConstants("", ConstantsOf(inputs_, draft));
    trials_.CountDraft(text.size());
    if (tried_.contains({node.decided, text}) || (node.repaired && !Helps(node.change, *node.repaired, trials_)))
      return;
    tried_.emplace(node.decided, text);
    if (node.repaired && node.change.is_evidence) node.credit += node.change.cost + cost::kHint;
    const bool is_complete = node.decided == undecided_.size();
    std::size_t horizon = is_complete                     ? inputs_.sample.lines.size()
                          : inputs_.envelope.has_prefixes ? FirstLineOf(inputs_, UndecidedKind(node.decided))
                                                          : 0;
    // Of lines with the same stamp, a later one may be the cause of an earlier one.
    while (!is_complete && inputs_.sample.lines[horizon].is_tied) --horizon;
    const auto is_reached = [&](const Rule& rule) {
      return rule.is_active() && FirstLineOf(inputs_, *rule.kind) < horizon;
    };
    const Outcome outcome = std::ranges::any_of(draft.rules, is_reached) ? RunUpTo(node, horizon) : Outcome();
    const bool is_undecided = outcome.verdict == FirstMapping::Verdict::kInconclusive;
    // A later kind may give a constant its value.
    const bool is_too_early = !is_complete && (!outcome.was_run() || (outcome.is_error() && !outcome.failed));
    if (outcome.conforms() || is_too_early || (is_undecided && outcome.progress >= kConvincingLines)) {
      node.reach = horizon;
      node.cost += is_undecided ? cost::kLastResort : 0;
      return is_complete ? NoteSolution(std::move(node), outcome) : PushChoices(node);
    }
    // A constant lacks a value, so nothing speaks for this draft.
    if (!outcome.was_run()) {
      ++unrun_count_;
      return;
    }
    node.reach = inputs_.envelope.has_prefixes ? outcome.failed.value_or(0) : outcome.progress;
    if (node.Priority() < furthest_.Priority()) furthest_ = node;
    if (!outcome.is_violation() && !outcome.is_error()) return;
    node.rejection = outcome;
    Push(std::move(node));
  }

  void PushChoices(const SearchNode& node) {
    for (const RuleChoice& choice : choices_.Of(UndecidedKind(node.decided))) {
      const int price = choice.cost + SharingCost(node.change.draft, choice.rule);
      SearchNode next{node.change,      node.cost + price, node.rule_cost + price,
                      node.decided + 1, node.reach,        node.credit};
      next.change.draft.rules[undecided_[node.decided]] = choice.rule;
      Push(std::move(next));
    }
  }

  void PushRepairs(const SearchNode& node, const Outcome& rejection) {
    const Draft& draft = node.change.draft;
    const auto failure = std::make_shared<const Failure>(Diagnose(inputs_, trials_, draft, rejection));
    NoteBug(node, *failure);
    for (Repair& repair : RepairsOf(inputs_, choices_, draft, *failure)) {
      const int price = repair.cost;
      const int of_rule = repair.changes_step ? price : 0;
      Push({std::move(repair), node.cost + price, node.rule_cost + of_rule, node.decided, node.reach, node.credit,
            failure});
    }
  }

  // What only a whole draft shows: hidden steps that do what the lines report.
  [[nodiscard]] int HidingCost(const Draft& draft) const {
    const std::map<std::string, int> hidden = HiddenActionsOf(inputs_, draft);
    int price = 0;
    for (const Action& action : inputs_.actions) {
      if (!hidden.contains(action.name) || IsLocalLabel(inputs_, action)) continue;
      const auto may_be_it = [&](std::size_t r) {
        const Rule& rule = draft.rules[r];
        const auto is_likely = [&](const RuleChoice& one) {
          return one.rule.action == &action && one.cost <= cost::kAction;
        };
        return (rule.Leaves().empty() || IsLocalLabel(inputs_, *rule.action)) &&
               std::ranges::any_of(choices_.Of(*rule.kind), is_likely);
      };
      if (std::ranges::any_of(undecided_, may_be_it)) price += cost::kHiddenChange;
    }
    return price;
  }

  void NoteSolution(SearchNode node, const Outcome& outcome) {
    const int hiding = HidingCost(node.change.draft);
    node.rule_cost += hiding;
    node.cost += hiding + (!node.change.draft.hidden.empty() && outcome.hidden_count == 1 ? cost::kEarlyMismatch : 0);
    if (!solution_)
      reserve_ = std::max(reserve_, trials_.points_left() - std::min(trials_.points_left(), points_ / 12));
    if (!solution_ || node.cost < solution_->cost) solution_ = std::move(node);
  }

  // A step that fails after its rule has held may be what the user is looking for.
  void NoteBug(SearchNode node, const Failure& failure) {
    if (!failure.rule || !failure.outcome.is_violation() || failure.held == 0) return;
    const Rule& rule = node.change.draft.rules[*failure.rule];
    if (failure.binding && (rule.action != nullptr || rule.bindings.size() > 1)) return;
    const int price = HidingCost(node.change.draft) + LeastCost(node) - node.cost +
                      std::max(cost::kBugMin, cost::kBug - ScaledLogarithm(failure.held, cost::kTrust));
    node.rule_cost += price;
    node.cost += price;
    node.decided = undecided_.size();
    if (!bug_ || node.Priority() < bug_->Priority()) bug_ = std::move(node);
  }

  const Inputs& inputs_;
  RuleChoices& choices_;
  Trials& trials_;
  std::uint64_t points_;
  std::size_t unrun_count_ = 0;
  std::uint64_t reserve_;                // the search ends when the trials have no more points than this
  std::vector<std::size_t> undecided_;   // rules, in the order of their first lines
  std::multimap<int, SearchNode> open_;  // by priority, then by age
  std::set<std::pair<std::size_t, std::string>> tried_;
  std::optional<SearchNode> solution_;  // the cheapest draft that conforms
  std::optional<SearchNode> bug_;       // the best draft that takes its failure for a bug
  SearchNode furthest_;                 // the best draft that fails
};

}  // namespace

FoundDraft SearchDraft(const Inputs& inputs, const Kinds& kinds, RuleChoices& choices, Trials& trials,
                       std::uint64_t points) {
  return DraftSearch(inputs, choices, trials, points).Run(kinds);
}

}  // namespace kelpie::init
