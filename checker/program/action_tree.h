// The action structure of Next, with operators expanded as the model file and their arguments define them.
//
//   const ActionTree tree = ExpandNext(program);
//   for (const ActionTree::Node& node : tree.nodes) ... node.kind, node.children ...
//
// The tree has one node for each occurrence of an action-level formula. State predicates are left out, and so are the
// places where an action is not taken: conditions, negations, ENABLED and the operands of \cdot.
// Invariants: node 0 is Next itself, unless Next is no action; children have larger indices than their parent.
// Cost: O(size of the expansion), which stops at kNodesMax nodes and at a nesting of kDepthMax.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::program {

struct ActionTree {
  using Index = std::uint32_t;
  static constexpr Index kNone = UINT32_MAX;
  static constexpr std::size_t kNodesMax = 1'000'000;
  static constexpr std::size_t kDepthMax = 2'000;

  enum class Kind : std::uint8_t {
    kChoice,       // one child is taken: \/, IF, CASE, [A]_v, a LET, a name that stands for a formula
    kConjunction,  // every child is taken
    kExists,       // one child, below bound variables
    kForAll,       // one child, taken any number of times
    kImplication,  // one child, the conclusion
    kFunction,     // one child: f of f[x], or the body of a function constructor
    kApplication,  // of the operator `definition`; one child, its body
    kRecursion,    // an application of the operator or function that the ancestor `target` expands
    kOpaque,       // an assignment or another formula that is evaluated as a whole; the children are inside it
  };

  // One variable of one \E node.
  struct BoundVariable {
    Index node = kNone;
    LocalId local;
    friend bool operator==(const BoundVariable&, const BoundVariable&) = default;
  };

  struct Node {
    Kind kind = Kind::kOpaque;
    ExprId expr;
    std::vector<Index> children;
    DefinitionId named;       // kApplication: as the text has it
    DefinitionId definition;  // kApplication: what the model file makes of that
    // kApplication, by parameter: the bound variable that the argument is a name for, if it is one.
    std::vector<BoundVariable> arguments;
    Index target = kNone;           // kRecursion
    bool is_from_argument = false;  // the child is a formula or an operator that was passed as an argument
  };

  std::vector<Node> nodes;
  bool is_complete = true;  // false: a limit was reached
};

[[nodiscard]] ActionTree ExpandNext(const Program& program);

}  // namespace kelpie::program
