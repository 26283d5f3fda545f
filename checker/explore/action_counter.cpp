#include "checker/explore/action_counter.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/program/action_tree.h"

namespace kelpie::explore {

namespace {

// The operators whose own text has a step that no further operator names, as in `Send \/ x' = 0`.
std::set<resolve::DefinitionId> OperatorsWithOwnSteps(const program::Program& program, resolve::DefinitionId owner) {
  using Tree = program::ActionTree;
  const Tree tree = program::ExpandNext(program);
  std::set<resolve::DefinitionId> found;
  std::vector<std::pair<Tree::Index, resolve::DefinitionId>> open;
  if (!tree.nodes.empty()) open.emplace_back(0, owner);
  while (!open.empty()) {
    const auto [index, enclosing] = open.back();
    open.pop_back();
    const Tree::Node& node = tree.nodes[index];
    const std::size_t open_count = open.size();
    for (const Tree::Index child : node.children) {
      if (node.kind == Tree::Kind::kApplication) {
        open.emplace_back(child, node.definition);
      } else if (node.kind == Tree::Kind::kChoice || node.kind == Tree::Kind::kExists) {
        open.emplace_back(child, enclosing);
      } else if (node.kind == Tree::Kind::kConjunction) {
        const resolve::Expr& conjunction = program.expr(node.expr);
        const auto operand = std::ranges::find(conjunction.operands, tree.nodes[child].expr);
        if (program::IsNamedOperand(program, conjunction, operand - conjunction.operands.begin()))
          open.emplace_back(child, enclosing);
      }
    }
    const bool is_call = node.kind == Tree::Kind::kApplication || node.kind == Tree::Kind::kRecursion;
    if (open.size() == open_count && !is_call) found.insert(enclosing);
  }
  return found;
}

}  // namespace

resolve::DefinitionId OwnerOfNext(const program::Program& program) {
  const resolve::Model& model = *program.model;
  return model.specification ? *model.specification : model.next.value_or(resolve::DefinitionId());
}

std::vector<ActionCount> ActionCounter::Counts() const {
  const resolve::DefinitionId owner = owner_.is_valid() ? program_.Effective(owner_) : owner_;
  const std::set<resolve::DefinitionId> with_steps = OperatorsWithOwnSteps(program_, owner);
  std::vector<ActionCount> all;
  const auto add = [&](resolve::DefinitionId definition, const std::string& name, bool is_leaf) {
    const Numbers& count = counts_[definition.index];
    if (is_leaf || count.generated > 0 || with_steps.contains(definition))
      all.push_back({name, count.generated, count.distinct});
  };
  const bool is_listed = std::ranges::count(program_.actions, owner, &program::ActionOperator::definition) > 0;
  if (owner.is_valid() && !is_listed) add(owner, program_.spec->definition(owner_).name, false);
  for (const program::ActionOperator& action : program_.actions) add(action.definition, action.name, action.is_leaf);
  return all;
}

}  // namespace kelpie::explore
