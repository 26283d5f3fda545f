// Where Next applies one operator, and which bound variables a claim of that operator can give values.
#include <algorithm>
#include <map>
#include <set>

#include "checker/program/action_tree.h"
#include "checker/program/program.h"

namespace kelpie::program {
namespace {

class PathFinder {
 public:
  PathFinder(const Program& program, ClaimPaths& paths)
      : program_(program), paths_(paths), tree_(ExpandNext(program)), reaches_(tree_.nodes.size(), false) {}

  void Run() {
    if (tree_.nodes.empty()) return;
    if (paths_.is_next) {
      NameInside(0, {}, {});
    } else {
      FindReaching();
      if (reaches_[0]) FollowPath(0, false);
    }
    for (const auto& [name, count] : CountNames(0)) {
      if (count > 1) paths_.repeated_names.insert(name);
    }
    for (const std::uint32_t local : unfixed_) paths_.parameter_of_binder.erase(local);
    paths_.is_direct = paths_.is_direct && paths_.repeated_names.empty() &&
                       std::none_of(conjoined_.begin(), conjoined_.end(), [&](Index one) { return SharesText(one); });
    if (tree_.is_complete) return;
    // Nothing is known of the part that was not expanded.
    paths_.reaches.assign(paths_.reaches.size(), true);
    paths_.parameter_of_binder.clear();
    for (const auto& [local, name] : paths_.bound_names) paths_.repeated_names.insert(name);
    paths_.is_direct = false;
  }

 private:
  using Index = ActionTree::Index;
  using Kind = ActionTree::Kind;
  using Names = std::set<std::string>;

  [[nodiscard]] bool IsTarget(const ActionTree::Node& node) const {
    return node.kind == Kind::kApplication && node.definition == paths_.definition;
  }
  [[nodiscard]] const std::string& NameOfLocal(LocalId local) const { return program_.spec->local_names[local.index]; }
  [[nodiscard]] std::vector<LocalId> BoundAt(const ActionTree::Node& node) const {
    std::vector<LocalId> locals;
    if (node.kind != Kind::kExists) return locals;
    for (const resolve::Bound& bound : program_.expr(node.expr).bounds) {
      locals.insert(locals.end(), bound.locals.begin(), bound.locals.end());
    }
    return locals;
  }
  [[nodiscard]] std::size_t CountReaching(const ActionTree::Node& node) const {
    return static_cast<std::size_t>(
        std::count_if(node.children.begin(), node.children.end(), [&](Index child) { return reaches_[child]; }));
  }

  // A further round is needed only by recursion.
  void FindReaching() {
    for (bool is_changed = true; is_changed;) {
      is_changed = false;
      for (std::size_t i = tree_.nodes.size(); i-- > 0;) {
        const ActionTree::Node& node = tree_.nodes[i];
        const bool recurs = node.kind == Kind::kRecursion && reaches_[node.target];
        if (reaches_[i] || !(IsTarget(node) || recurs || CountReaching(node) > 0)) continue;
        reaches_[i] = is_changed = true;
        paths_.reaches[node.expr.index] = true;
      }
    }
  }

  // Visits the nodes from which the operator is reached. `is_hidden`: the bound variables here have no names.
  void FollowPath(Index index, bool is_hidden) {
    const ActionTree::Node& node = tree_.nodes[index];
    const bool is_plain = node.kind == Kind::kChoice || node.kind == Kind::kExists || node.kind == Kind::kApplication ||
                          (node.kind == Kind::kConjunction && CountReaching(node) == 1);
    if (!is_plain || node.is_from_argument) paths_.is_direct = false;
    if (node.kind == Kind::kRecursion || node.kind == Kind::kOpaque) PassScope({});
    if (IsTarget(node)) Arrive(node, is_hidden);
    const std::size_t scope_size = scope_.size();
    for (const LocalId local : BoundAt(node)) scope_.push_back({{index, local}, is_hidden});
    for (const Index child : node.children) {
      if (reaches_[child]) {
        FollowPath(child, is_hidden || node.kind == Kind::kOpaque);
      } else if (node.kind == Kind::kConjunction) {
        conjoined_.push_back(child);
      }
    }
    scope_.resize(scope_size);
  }

  void Arrive(const ActionTree::Node& target, bool is_hidden) {
    PassScope(target.arguments);
    if (CountReaching(target) > 0) {
      paths_.is_nested = true;
      paths_.is_direct = false;
    }
    Names own;
    for (const Index body : target.children) {
      conjoined_.push_back(body);
      AddOwnNames(body, own);
      if (!is_hidden) NameInside(body, {}, {});
    }
    for (const Enclosing& one : scope_) {
      const std::string& name = NameOfLocal(one.variable.local);
      if (!one.is_hidden && !own.contains(name)) paths_.bound_names.emplace(one.variable.local.index, name);
    }
  }

  // A claimed argument fixes an enclosing bound variable only if every application below passes it for that parameter.
  // `A(t) \/ A(t + 1)` fixes nothing.
  void PassScope(const std::vector<ActionTree::BoundVariable>& arguments) {
    for (const Enclosing& one : scope_) {
      const std::uint32_t local = one.variable.local.index;
      const auto parameter =
          static_cast<std::size_t>(std::find(arguments.begin(), arguments.end(), one.variable) - arguments.begin());
      const bool is_passed = parameter < arguments.size();
      if (!is_passed || paths_.parameter_of_binder.emplace(local, parameter).first->second != parameter) {
        unfixed_.insert(local);
      }
    }
  }

  // The names that a formula binds in its own text, outside of the operators that it applies.
  void AddOwnNames(Index index, Names& names) const {
    const ActionTree::Node& node = tree_.nodes[index];
    if (node.kind == Kind::kApplication || node.kind == Kind::kOpaque) return;
    for (const LocalId local : BoundAt(node)) names.insert(NameOfLocal(local));
    for (const Index child : node.children) AddOwnNames(child, names);
  }

  // An operator's own bound variables shadow those of the same name in the operators that it applies on that branch.
  void NameInside(Index index, Names on_branch, const Names& shadowed) {
    const ActionTree::Node& node = tree_.nodes[index];
    if (node.kind == Kind::kOpaque) return;
    for (const LocalId local : BoundAt(node)) {
      if (!shadowed.contains(NameOfLocal(local))) paths_.bound_names.emplace(local.index, NameOfLocal(local));
      on_branch.insert(NameOfLocal(local));
    }
    for (const Index child : node.children) {
      Names names = on_branch;
      for (const Index other : node.children) {
        if (node.kind == Kind::kConjunction && other != child) AddOwnNames(other, names);
      }
      NameInside(child, names, node.kind == Kind::kApplication ? names : shadowed);
    }
  }

  // By name: how often one branch may bind a variable of ClaimPaths::bound_names; 2 stands for more, too.
  [[nodiscard]] std::map<std::string, int> CountNames(Index index) const {
    const ActionTree::Node& node = tree_.nodes[index];
    const bool repeats = node.kind == Kind::kForAll || node.kind == Kind::kFunction ||
                         (node.definition.is_valid() && program_.spec->definition(node.definition).is_recursive);
    std::map<std::string, int> counts;
    for (const Index child : node.children) {
      for (const auto& [name, count] : CountNames(child)) {
        int& total = counts[name];
        total = repeats ? 2 : node.kind == Kind::kChoice ? std::max(total, count) : total + count;
      }
    }
    for (const LocalId local : BoundAt(node)) {
      if (paths_.bound_names.contains(local.index)) ++counts[NameOfLocal(local)];
    }
    return counts;
  }

  // Whether a formula that is taken together with the claimed application has text in common with the path to it.
  [[nodiscard]] bool SharesText(Index index) const {
    const ActionTree::Node& node = tree_.nodes[index];
    return paths_.reaches[node.expr.index] != 0 ||
           std::any_of(node.children.begin(), node.children.end(), [&](Index child) { return SharesText(child); });
  }

  struct Enclosing {
    ActionTree::BoundVariable variable;
    bool is_hidden = false;
  };

  const Program& program_;
  ClaimPaths& paths_;
  const ActionTree tree_;
  std::vector<bool> reaches_;        // by node
  std::vector<Enclosing> scope_;     // the variables that are bound around the node being visited
  std::set<std::uint32_t> unfixed_;  // by LocalId
  std::vector<Index> conjoined_;
};

}  // namespace

ClaimPaths FindClaimPaths(const Program& program, DefinitionId action) {
  ClaimPaths paths;
  paths.definition = action;
  paths.is_next = program.spec->definition(action).body == program.next;
  paths.reaches.assign(program.spec->exprs.size(), false);
  PathFinder(program, paths).Run();
  return paths;
}

}  // namespace kelpie::program
