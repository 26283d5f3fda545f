#include "checker/slice/term.h"

namespace kelpie::slice {

Term Negation(Term truth) {
  if (truth == Term::kTrue) return Term::kFalse;
  return truth == Term::kFalse ? Term::kTrue : Term::kUnknown;
}

Term Conjunction(Term a, Term b) {
  if (a == Term::kFalse || b == Term::kFalse) return Term::kFalse;
  return a == Term::kTrue && b == Term::kTrue ? Term::kTrue : Term::kUnknown;
}

Term Disjunction(Term a, Term b) { return Negation(Conjunction(Negation(a), Negation(b))); }

Term Terms::Intern(const Node& node) {
  const auto [known, is_new] = terms_.try_emplace(node, static_cast<Term>(nodes_.size()));
  if (is_new) nodes_.push_back(node);
  return known->second;
}

Term Terms::Select(Term function, Term index, const std::string& domain) {
  if (function == Term::kUnknown || index == Term::kUnknown) return Term::kUnknown;
  return Intern({.op = Op::kSelect, .function = function, .index = index, .text = domain});
}

Term Terms::Domain(Term function) {
  if (function == Term::kUnknown || function == Term::kEmpty) return function;
  return Intern({.op = Op::kDomain, .function = function});
}

Term Terms::Primed(Term term) {
  const Node node = NodeOf(term);  // a copy, because Intern moves the nodes
  switch (node.op) {
    case Op::kVariable: return Intern({.op = Op::kPrimedVariable, .number = node.number});
    case Op::kPrimedVariable: return Term::kUnknown;
    case Op::kSelect: {
      const Term function = Primed(node.function);
      return Select(function, Primed(node.index), node.text);
    }
    case Op::kDomain: return Domain(Primed(node.function));
    default: return term;
  }
}

std::string Terms::LiteralOf(Term term) const { return NodeOf(term).op == Op::kLiteral ? NodeOf(term).text : ""; }

std::optional<std::uint32_t> Terms::SlotOf(Term term) const {
  const Node& node = NodeOf(term);
  if (node.op != Op::kVariable && node.op != Op::kPrimedVariable) return std::nullopt;
  return static_cast<std::uint32_t>(node.number);
}

bool Terms::Mentions(Term term, Term part) const {
  if (term == Term::kUnknown) return false;
  return term == part || Mentions(NodeOf(term).function, part) || Mentions(NodeOf(term).index, part);
}

Term Terms::FunctionOf(Term entry, Term index, const std::string& domain) const {
  const Node& node = NodeOf(entry);
  const bool is_entry = node.op == Op::kSelect && node.index == index && node.text == domain;
  const bool is_bound = NodeOf(index).op != Op::kLiteral;
  return is_entry && !(is_bound && Mentions(node.function, index)) ? node.function : Term::kUnknown;
}

}  // namespace kelpie::slice
