#include "checker/program/action_names.h"

#include <algorithm>
#include <map>
#include <set>

#include "checker/program/action_tree.h"

namespace kelpie::program {
namespace {

class ActionNamer {
 public:
  explicit ActionNamer(Program& program) : program_(program), tree_(ExpandNext(program)) {}

  void Run(bool has_helpers) {
    if (tree_.nodes.empty()) return;
    // [][Next]_v applies Next, while NEXT in a model file gives its body.
    const bool is_applied = tree_.nodes[0].kind == Kind::kApplication && !program_.model->next;
    for (const Index text : is_applied ? tree_.nodes[0].children : std::vector<Index>{0}) ChooseInNext(text, false);
    for (const ActionTree::Node& node : tree_.nodes) ChooseSoleAction(node);
    if (has_helpers) ChooseGroups();
    if (has_helpers) FindHelpers(is_applied ? 0 : ActionTree::kNone);
    AddNamed(0);
    AddOthers(0);
  }

 private:
  using Index = ActionTree::Index;
  using Kind = ActionTree::Kind;

  static bool PassesNames(Kind kind) {
    return kind == Kind::kChoice || kind == Kind::kExists || kind == Kind::kConjunction || kind == Kind::kApplication;
  }

  // The number of actions that a formula chooses from.
  [[nodiscard]] std::size_t CountActions(Index index) const {
    const ActionTree::Node& node = tree_.nodes[index];
    if (!PassesNames(node.kind)) return 0;
    std::size_t count = 0;
    for (const Index child : node.children) {
      count = node.kind == Kind::kConjunction ? std::max(count, CountActions(child)) : count + CountActions(child);
    }
    return node.kind == Kind::kApplication ? std::max<std::size_t>(count, 1) : count;
  }

  // In the text of Next no operator names the step yet, so `Send /\ UNCHANGED clock` is a step of Send. The conjunct
  // with the most actions names it. A Next without alternatives is one action by itself.
  void ChooseInNext(Index index, bool has_alternative) {
    const ActionTree::Node& node = tree_.nodes[index];
    if (node.kind == Kind::kChoice || node.kind == Kind::kExists) {
      for (const Index child : node.children) ChooseInNext(child, has_alternative || node.children.size() > 1);
    } else if (node.kind == Kind::kConjunction && !node.children.empty()) {
      const Index best = *std::max_element(node.children.begin(), node.children.end(),
                                           [&](Index a, Index b) { return CountActions(a) < CountActions(b); });
      if (node.children.size() > 1 && CountActions(best) < (has_alternative ? 1U : 2U)) return;
      program_.named_conjuncts.insert(tree_.nodes[best].expr);
      ChooseInNext(best, has_alternative);
    }
  }

  // In `Guarded(A) == guard /\ A` only the argument shows that A is the action.
  void ChooseSoleAction(const ActionTree::Node& node) {
    if (node.kind != Kind::kConjunction || node.children.size() != 1) return;
    if (program_.expr(node.expr).level < resolve::Level::kAction) {
      program_.named_conjuncts.insert(tree_.nodes[node.children[0]].expr);
    }
  }

  // The applications between which a formula chooses with \/ and \E. Empty: one of its branches applies no operator.
  [[nodiscard]] std::vector<Index> AlternativesOf(Index index) const {
    const ActionTree::Node& node = tree_.nodes[index];
    const resolve::ExprKind form = program_.expr(node.expr).kind;
    std::vector<Index> all;
    if (!PassesNames(node.kind) || form == resolve::ExprKind::kIf || form == resolve::ExprKind::kCase) return all;
    for (const Index child : node.children) {
      const std::vector<Index> own = AlternativesOf(child);
      if (node.kind == Kind::kConjunction && node.children.size() > 1) {
        if (own.size() > std::max<std::size_t>(all.size(), 1)) all = own;
      } else if (own.empty()) {
        all.clear();
        break;
      } else {
        all.insert(all.end(), own.begin(), own.end());
      }
    }
    return node.kind == Kind::kApplication && all.size() < 2 ? std::vector{index} : all;
  }

  // In `Normal == (Open \/ Shut) /\ Tick` the group names the steps, as it would in the text of Next. A group whose
  // operators all stand in other places too is a helper, as `Deliver(m) \/ Lose(m)` is of all that send.
  void ChooseGroups() {
    std::map<DefinitionId, std::size_t> totals;                  // applications in all of Next
    std::map<ExprId, std::map<DefinitionId, std::size_t>> owns;  // by conjunct
    for (const ActionTree::Node& node : tree_.nodes) {
      if (node.kind == Kind::kApplication) ++totals[node.definition];
      const auto is_named = [&](Index child) { return IsNamedChild(node, child); };
      if (node.kind != Kind::kConjunction || std::ranges::any_of(node.children, is_named)) continue;
      ExprId conjunct;
      std::vector<Index> largest;
      for (const Index child : node.children) {
        std::vector<Index> group = AlternativesOf(child);
        if (group.size() <= largest.size()) continue;
        conjunct = tree_.nodes[child].expr;
        largest = std::move(group);
      }
      for (const Index one : largest) ++owns[conjunct][tree_.nodes[one].definition];
    }
    for (const auto& [conjunct, counts] : owns) {
      const auto is_only_here = [&](const auto& own) { return own.second == totals[own.first]; };
      if (counts.size() > 1 && std::ranges::any_of(counts, is_only_here)) program_.named_conjuncts.insert(conjunct);
    }
  }

  [[nodiscard]] bool IsNamedChild(const ActionTree::Node& parent, Index child) const {
    if (parent.kind != Kind::kConjunction) return true;
    const resolve::Expr& e = program_.expr(parent.expr);
    const auto operand = std::find(e.operands.begin(), e.operands.end(), tree_.nodes[child].expr);
    return IsNamedOperand(program_, e, static_cast<std::size_t>(operand - e.operands.begin()));
  }

  // The outermost applications that would name a step of the formula.
  void AddApplications(Index index, std::vector<Index>& found) const {
    const ActionTree::Node& node = tree_.nodes[index];
    if (node.kind == Kind::kApplication) return found.push_back(index);
    for (const Index child : node.children) {
      if (PassesNames(node.kind) && IsNamedChild(node, child)) AddApplications(child, found);
    }
  }

  // `next`: the application of Next itself, which is no caller.
  void FindHelpers(Index next) {
    struct Use {
      std::set<DefinitionId> callers;
      std::set<ExprId> calls;
    };
    std::map<DefinitionId, Use> uses;
    for (Index index = 0; index < tree_.nodes.size(); ++index) {
      const ActionTree::Node& caller = tree_.nodes[index];
      if (caller.kind != Kind::kApplication || index == next || caller.children.empty()) continue;
      std::vector<Index> called;
      AddApplications(caller.children.front(), called);
      // An operator that is passed as an argument, or that has actions of its own, is no helper.
      const auto is_other = [&](Index one) {
        return tree_.nodes[one].definition != tree_.nodes[called.front()].definition || CountActions(one) > 1;
      };
      if (called.empty() || std::ranges::any_of(called, is_other) || TakesAction(caller.definition)) continue;
      Use& use = uses[tree_.nodes[called.front()].definition];
      use.callers.insert(caller.definition);
      for (const Index one : called) use.calls.insert(tree_.nodes[one].expr);
    }
    for (const auto& [helper, use] : uses) {
      if (use.callers.size() > 1) program_.helper_calls.insert(use.calls.begin(), use.calls.end());
    }
  }

  // As `Guarded(A) == guard /\ A`, whose body is an action only through its argument.
  [[nodiscard]] bool TakesAction(DefinitionId definition) const {
    return program_.expr(program_.Body(definition)).level < resolve::Level::kAction;
  }

  // Returns whether the formula applies an operator that names steps.
  bool AddNamed(Index index) {
    const ActionTree::Node& node = tree_.nodes[index];
    if (!PassesNames(node.kind) || program_.helper_calls.contains(node.expr)) return false;
    const bool is_application = node.kind == Kind::kApplication;
    if (is_application && positions_.emplace(node.definition, program_.actions.size()).second) {
      program_.actions.push_back({node.definition, program_.spec->definition(node.named).name});
    }
    bool has_named = false;
    for (const Index child : node.children) {
      if (IsNamedChild(node, child)) has_named |= AddNamed(child);
    }
    if (is_application && has_named) program_.actions[positions_[node.definition]].is_leaf = false;
    return is_application || has_named;
  }

  void AddOthers(Index index) {
    const ActionTree::Node& node = tree_.nodes[index];
    if (node.kind == Kind::kOpaque) return;
    if (node.kind == Kind::kApplication && positions_.emplace(node.definition, 0).second) {
      program_.other_actions.push_back({node.definition, program_.spec->definition(node.named).name});
    }
    for (const Index child : node.children) AddOthers(child);
  }

  Program& program_;
  const ActionTree tree_;
  std::map<DefinitionId, std::size_t> positions_;  // of the operators met so far; those that name steps, in `actions`
};

void NameAll(Program& program, bool has_helpers) {
  program.actions.clear();
  program.other_actions.clear();
  ActionNamer(program).Run(has_helpers);
  if (const auto& next = program.model->next; next && !program.model->specification) {
    program.other_actions.push_back({program.Effective(*next), program.spec->definition(*next).name});
  }
}

}  // namespace

void NameActions(Program& program) { NameAll(program, false); }

void NameCallersOfHelpers(Program& program) { NameAll(program, true); }

}  // namespace kelpie::program
