// An action of a mapping module, expanded down to the specification's operators.
//
//   program::ExprEditor editor(module);
//   MappingFormula formula = ExpandMapping(spec, editor, uses, body, diagnostics);
//
// The result is a tree of conjunctions, disjunctions and compositions. Definitions of the mapping, LET, IF, CASE, =>, ~
// and [A]_v are resolved. Each variable of an \E becomes a variable of the module and its set a conjunct, so that no
// leaf has a free name and the ordinary evaluator can compute it. A part whose branches would all be treated alike
// stays one leaf. Cost: O(size of the expansion), once; branches are made only for a line (branch_selector.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checker/observe/mapping/mapping_uses.h"
#include "checker/program/expr_editor.h"
#include "tla/source/diagnostic.h"

namespace kelpie::observe {

// The operators with parameters whose bodies have replaced their applications inside the leaves. A report names a
// value by its text, and the text of such a body is that of all its applications.
struct UnfoldedOperators {
  std::map<ExprId, ExprId> bodies;    // by the copy of a body's root that has the span of the application
  std::vector<tla::Span> open_spans;  // of the expressions in the bodies that read a parameter
};

struct MappingFormula {
  using Index = std::uint32_t;
  enum class Kind : std::uint8_t {
    kAll,
    kAny,
    kCompose,
    kCondition,  // about `event` and constants: it selects lines
    kFormula,    // about states
    kAction,     // an application of an action-level operator of the specification
    kNext,       // any step of Next
  };

  enum class RepeatPart : std::uint8_t {
    kNone,
    kWhole,
    kBounds,  // the test whether the bounds allow one count
    kRounds,  // the composition of one count
  };

  struct Node {
    Kind kind = Kind::kAll;
    ExprId expr;
    std::vector<Index> children = {};
    const Uses* uses = nullptr;  // of a leaf
    bool is_negated = false;     // of a kCondition
    bool is_test = false;        // of a kFormula: it decides an IF, so it is evaluated exactly as its negation is
    bool is_check = false;       // of a kFormula: it applies an operator that Next lacks and that changes nothing
    // Of a kCompose: a Repeat made it, and no factor gives a value to a variable of an \E around it.
    bool has_rounds = false;
    RepeatPart repeat_part = RepeatPart::kNone;
    std::optional<Index> expansion = {};  // of a kFormula that stands for several leaves: their tree
    tla::Span disjunct = {};              // known: it is written as an operand of \/ or an arm of CASE
    // Of the whole subtree.
    bool has_action = false;      // or a composition, or a primed variable of the mapping
    bool primes = false;          // a variable of the specification
    bool always_primes = false;   // in every branch
    bool must_split = false;      // its branches cannot be evaluated as one formula
    bool is_beside_step = false;  // a conjunct around it names an action
  };
  struct Rule {
    Index node = 0;
    tla::Span span;
    std::vector<Index> outer_conditions;  // conjuncts of the rule itself, also through definitions without parameters
  };
  // A leaf \E v \in S : P /\ Q, taken apart for its explanation.
  struct Existential {
    ExprId leaf;
    std::uint32_t slot = 0;  // of v
    ExprId membership;       // v \in S
    std::vector<ExprId> conjuncts = {};
  };

  std::vector<Node> nodes;
  Index root = 0;
  std::vector<Rule> rules;  // the outermost disjuncts
  std::vector<Existential> existentials;
  UnfoldedOperators unfolded;
};

// `uses`: of the editor's program. Adds an error for each form that is not supported.
[[nodiscard]] MappingFormula ExpandMapping(const Program& spec, program::ExprEditor& editor, UseFinder& uses,
                                           ExprId body, tla::Diagnostics& diagnostics);

}  // namespace kelpie::observe
