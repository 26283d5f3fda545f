// Symbolic values, numbered so that two expressions with the same term have the same value.
//
//   const Term entry = terms.Select(terms.Variable(slot), terms.Literal("\"status"), domain);
//   if (AreSame(terms.Primed(entry), other)) ...
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace kelpie::slice {

// Terms makes the others.
enum class Term : std::uint32_t { kUnknown, kTrue, kFalse, kEmpty, kAllIds };

[[nodiscard]] inline bool AreSame(Term a, Term b) { return a == b && a != Term::kUnknown; }
[[nodiscard]] Term Negation(Term truth);
[[nodiscard]] Term Conjunction(Term a, Term b);
[[nodiscard]] Term Disjunction(Term a, Term b);

// Each method returns kUnknown for an operand that is kUnknown.
class Terms {
 public:
  [[nodiscard]] Term Variable(std::uint32_t slot) { return Intern({.op = Op::kVariable, .number = slot}); }
  [[nodiscard]] Term Literal(std::string text) { return Intern({.op = Op::kLiteral, .text = std::move(text)}); }
  // A value that no step changes, such as that of a constant.
  [[nodiscard]] Term Named(std::string name) { return Intern({.op = Op::kName, .text = std::move(name)}); }
  // The same, and unlike all earlier terms.
  [[nodiscard]] Term Fresh() { return Intern({.op = Op::kName, .number = nodes_.size()}); }
  // `domain`: as Shape has it, for a function whose domain has no id.
  [[nodiscard]] Term Select(Term function, Term index, const std::string& domain = "");
  [[nodiscard]] Term Domain(Term function);
  [[nodiscard]] Term Primed(Term term);

  // Empty: it is no literal.
  [[nodiscard]] std::string LiteralOf(Term term) const;
  // Of a variable, primed or not.
  [[nodiscard]] std::optional<std::uint32_t> SlotOf(Term term) const;
  // The function f, if `entry` is f[index] and f does not depend on a fresh `index`.
  [[nodiscard]] Term FunctionOf(Term entry, Term index, const std::string& domain = "") const;

 private:
  enum class Op : std::uint8_t { kName, kLiteral, kVariable, kPrimedVariable, kSelect, kDomain };
  struct Node {
    Op op = Op::kName;
    Term function = Term::kUnknown;
    Term index = Term::kUnknown;
    std::size_t number = 0;
    std::string text = {};
    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
    friend auto operator<=>(const Node&, const Node&) = default;
  };

  [[nodiscard]] Term Intern(const Node& node);
  [[nodiscard]] const Node& NodeOf(Term term) const { return nodes_[static_cast<std::size_t>(term)]; }
  [[nodiscard]] bool Mentions(Term term, Term part) const;

  std::vector<Node> nodes_ = std::vector<Node>(static_cast<std::size_t>(Term::kAllIds) + 1);
  std::map<Node, Term> terms_;
};

}  // namespace kelpie::slice
