#include "tla/pluscal/comparison.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace kelpie::pluscal {

namespace {

using ast::NodeId;
using ast::NodeKind;

// A syntax tree in normal form.
struct Term {
  NodeKind kind{};
  std::string_view text;
  std::vector<Term> parts;
  tla::Span span;
  std::vector<tla::Span> dropped;  // of what the normal form omits, such as parentheses; cited as this term

  [[nodiscard]] bool Is(NodeKind other, std::string_view name) const { return kind == other && text == name; }
};

int CompareTerms(const Term& a, const Term& b) {
  const auto head = [](const Term& term) { return std::tuple(term.kind, term.text, term.parts.size()); };
  if (head(a) != head(b)) return head(a) < head(b) ? -1 : 1;
  for (std::size_t i = 0; i < a.parts.size(); ++i) {
    if (const int order = CompareTerms(a.parts[i], b.parts[i])) return order;
  }
  return 0;
}

bool IsBefore(const Term& a, const Term& b) { return CompareTerms(a, b) < 0; }

Term Unwrap(Term& inner, const tla::Span& outer) {
  inner.dropped.push_back(outer);
  return std::move(inner);
}

bool IsTerminating(const Term& term) {
  return term.Is(NodeKind::kName, "Terminating") ||
         (term.kind == NodeKind::kConjunction && std::ranges::any_of(term.parts, [](const Term& part) {
            return part.Is(NodeKind::kPrefix, "UNCHANGED") && part.parts[0].text == "vars";
          }));
}

Term Junction(NodeKind kind, std::vector<Term> parts, const tla::Span& span) {
  Term junction{.kind = kind, .span = span};
  for (Term& part : parts) {
    if (part.kind != kind) {
      junction.parts.push_back(std::move(part));
      continue;
    }
    if (!part.parts.empty()) part.parts.front().dropped.push_back(part.span);
    for (Term& inner : part.parts) junction.parts.push_back(std::move(inner));
  }
  std::stable_sort(junction.parts.begin(), junction.parts.end(), IsBefore);
  if (junction.parts.size() == 1) return Unwrap(junction.parts[0], span);
  return junction;
}

Term Unchanged(Term variables, const tla::Span& span) {
  if (variables.kind != NodeKind::kTuple) return {NodeKind::kPrefix, "UNCHANGED", {std::move(variables)}, span};
  for (Term& part : variables.parts) part = Unchanged(std::move(part), span);
  return Junction(NodeKind::kConjunction, std::move(variables.parts), span);
}

Term Normalise(const ast::Module& module, NodeId id) {
  Term term{module.node(id).kind, module.text(id), {}, module.node(id).span};
  std::vector<Term>& parts = term.parts;
  for (const NodeId child : module.children(id)) parts.push_back(Normalise(module, child));
  if (term.kind == NodeKind::kParentheses) return Unwrap(parts[0], term.span);
  if (term.kind == NodeKind::kConjunction || term.kind == NodeKind::kConjunctionList ||
      term.Is(NodeKind::kName, "TRUE"))
    return Junction(NodeKind::kConjunction, std::move(parts), term.span);
  if (term.kind == NodeKind::kDisjunction || term.kind == NodeKind::kDisjunctionList)
    return Junction(NodeKind::kDisjunction, std::move(parts), term.span);
  if (term.Is(NodeKind::kPrefix, "UNCHANGED")) return Unchanged(std::move(parts[0]), term.span);
  if (term.Is(NodeKind::kInfix, "=") && parts[0].Is(NodeKind::kPostfix, "'") &&
      CompareTerms(parts[0].parts[0], parts[1]) == 0)
    return Unchanged(std::move(parts[1]), term.span);
  // Older translations give a single set of processes its first label by a CASE.
  if (term.kind == NodeKind::kCase && parts.size() == 1 && parts[0].parts.back().kind == NodeKind::kString)
    return Unwrap(parts[0].parts.back(), term.span);
  if (term.Is(NodeKind::kApply, "Assert") && parts.size() == 2) parts.pop_back();
  if (term.kind == NodeKind::kRecord) std::stable_sort(parts.begin(), parts.end(), IsBefore);
  if (term.Is(NodeKind::kOperatorDefinition, "vars"))
    std::stable_sort(parts.back().parts.begin(), parts.back().parts.end(), IsBefore);
  if (term.Is(NodeKind::kOperatorDefinition, "Next") && parts.back().kind == NodeKind::kDisjunction) {
    for (const Term& part : parts.back().parts) {
      if (IsTerminating(part)) parts.front().dropped.push_back(part.span);
    }
    std::erase_if(parts.back().parts, IsTerminating);
    parts.back() = Junction(NodeKind::kDisjunction, std::move(parts.back().parts), parts.back().span);
  }
  return term;
}

// The definitions, and each declared name by itself.
std::vector<Term> UnitsOf(const ast::Module& module, std::uint32_t first_line, std::uint32_t end_line) {
  std::vector<Term> units;
  for (const NodeId id : module.children(module.root())) {
    const ast::Node& node = module.node(id);
    if (node.span.line < first_line || node.span.line >= end_line) continue;
    if (node.kind == NodeKind::kVariables || node.kind == NodeKind::kConstants) {
      for (const NodeId name : module.children(id)) units.push_back(Normalise(module, name));
    } else {
      units.push_back(Normalise(module, id));
    }
  }
  return units;
}

// Requires: the terms are equal. Inner links come first.
void LinkTerms(const Term& written, const Term& fresh, const tla::Origins& origins,
               std::vector<tla::Origins::Link>& links) {
  for (std::size_t i = 0; i < written.parts.size(); ++i) LinkTerms(written.parts[i], fresh.parts[i], origins, links);
  const tla::Span origin = origins.Cite(fresh.span);
  links.push_back({written.span, origin});
  for (const tla::Span& span : written.dropped) links.push_back({span, origin});
}

// A small part of `fresh` that `written` lacks.
const Term& FindChange(const Term& written, const Term& fresh) {
  if (!written.Is(fresh.kind, fresh.text)) return fresh;
  const auto first_unmatched = [](const Term& of, const Term& other) -> const Term* {
    const bool is_sorted = of.kind == NodeKind::kConjunction || of.kind == NodeKind::kDisjunction;
    for (std::size_t i = 0; i < of.parts.size(); ++i) {
      const bool is_matched = is_sorted
                                  ? std::binary_search(other.parts.begin(), other.parts.end(), of.parts[i], IsBefore)
                                  : i < other.parts.size() && CompareTerms(of.parts[i], other.parts[i]) == 0;
      if (!is_matched) return &of.parts[i];
    }
    return nullptr;
  };
  const Term* added = first_unmatched(fresh, written);
  const Term* removed = first_unmatched(written, fresh);
  if (added == nullptr) return fresh;
  return removed == nullptr ? *added : FindChange(*removed, *added);
}

// Whether a translation has these depends on its age and options.
bool IsOptional(const Term& unit) {
  return unit.text == "Terminating" || unit.text == "Termination" || unit.text == "defaultInitValue";
}

}  // namespace

Comparison Compare(const ast::Module& module, std::uint32_t first_line, std::uint32_t end_line,
                   const ParsedTranslation& fresh) {
  std::multimap<std::string_view, Term> written;
  for (Term& unit : UnitsOf(module, first_line, end_line)) {
    const std::string_view name = unit.text;
    written.emplace(name, std::move(unit));
  }
  Comparison result;
  for (const Term& unit : UnitsOf(fresh.module, 0, UINT32_MAX)) {
    const auto found = written.lower_bound(unit.text);
    if (found == written.end() || found->first != unit.text) {
      if (!IsOptional(unit)) result.differences.push_back({std::string(unit.text), fresh.origins.Cite(unit.span)});
      continue;
    }
    if (CompareTerms(found->second, unit) == 0) {
      LinkTerms(found->second, unit, fresh.origins, result.links);
    } else {
      result.differences.push_back({std::string(unit.text), fresh.origins.Cite(FindChange(found->second, unit).span)});
    }
    written.erase(found);
  }
  for (const auto& [name, unit] : written) {
    if (!IsOptional(unit)) result.differences.push_back({std::string(name), unit.span});
  }
  return result;
}

}  // namespace kelpie::pluscal
