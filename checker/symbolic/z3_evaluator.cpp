#include "checker/symbolic/z3_evaluator.h"

#include <algorithm>
#include <utility>

#include "checker/symbolic/z3_operators.h"

namespace kelpie::symbolic {

std::optional<bool> ClosedEvaluator::Decide(const TermPool& pool, std::span<const Term> terms) {
  const std::span<const Term> roots = Conjuncts(pool, terms);
  const bool are_known = std::ranges::all_of(roots, [&pool](Term root) { return pool.node(root).is_known; });
  if (!are_known || !Collect(pool, roots)) return std::nullopt;
  const Shape& shape = FindShape(pool, roots);
  auto parameter = shape.parameters.begin();
  for (const Term term : terms_) {
    const TermNode& node = pool.node(term);
    if (!node.parts.empty()) continue;
    const z3::expr value = node.is_bool ? context_.bool_val(node.known != 0) : Numeral(node.known);
    Z3_add_const_interp(context_, model_, *parameter++, value);
  }
  const z3::expr result = model_.eval(shape.formula, true);
  // Z3 clears the cache of its evaluator when the mode of completion changes.
  (void)model_.eval(context_.bool_val(true), false);
  // No version of Z3 promises that, so the solver decides wherever the pool has computed another value.
  const bool is_expected_true = std::ranges::all_of(roots, [&pool](Term root) { return pool.is_true(root); });
  if (!(is_expected_true ? result.is_true() : result.is_false())) return std::nullopt;
  return result.is_true();
}

// A branch's condition is a chain of conjunctions, and Z3 is faster with one list. A conjunction is known although a
// part may not be, so only those that hold are taken apart. The limit keeps shared parts from multiplying.
std::span<const Term> ClosedEvaluator::Conjuncts(const TermPool& pool, std::span<const Term> terms) {
  constexpr std::size_t kConjunctsMax = 256;
  conjuncts_.assign(terms.begin(), terms.end());
  for (std::size_t next = 0; next < conjuncts_.size() && conjuncts_.size() < kConjunctsMax;) {
    const TermNode& node = pool.node(conjuncts_[next]);
    if (node.kind != TermKind::kAnd || !pool.is_true(conjuncts_[next])) {
      ++next;
      continue;
    }
    conjuncts_[next] = node.parts.front();
    conjuncts_.insert(conjuncts_.end(), node.parts.begin() + 1, node.parts.end());
  }
  std::erase(conjuncts_, pool.True());
  return conjuncts_;
}

const z3::expr& ClosedEvaluator::Numeral(std::int64_t number) {
  if (const auto found = numerals_.find(number); found != numerals_.end()) return found->second;
  if (numerals_.size() >= kNumeralsMax) numerals_.clear();
  return numerals_.emplace(number, context_.int_val(number)).first->second;
}

bool ClosedEvaluator::Collect(const TermPool& pool, std::span<const Term> roots) {
  terms_.clear();
  if (places_.size() < pool.size()) places_.resize(pool.size());
  const auto add = [this](Term term) {
    const std::uint32_t place = places_[term.index];
    if (place < terms_.size() && terms_[place] == term) return;
    places_[term.index] = static_cast<std::uint32_t>(terms_.size());
    terms_.push_back(term);
  };
  std::ranges::for_each(roots, add);
  for (std::size_t next = 0; next < terms_.size();) {
    const TermNode& node = pool.node(terms_[next++]);
    if (node.parts.empty() && !node.is_known) return false;
    std::ranges::for_each(node.parts, add);
  }
  std::ranges::sort(terms_, {}, &Term::index);  // a pool makes a term after its parts
  for (std::uint32_t place = 0; place < terms_.size(); ++place) places_[terms_[place].index] = place;
  return true;
}

const ClosedEvaluator::Shape& ClosedEvaluator::FindShape(const TermPool& pool, std::span<const Term> roots) {
  std::u32string key(1, static_cast<char32_t>(roots.size()));
  for (const Term root : roots) key += static_cast<char32_t>(places_[root.index]);
  for (const Term term : terms_) {
    const TermNode& node = pool.node(term);
    key += static_cast<char32_t>(node.parts.size());
    key += node.parts.empty() ? static_cast<char32_t>(node.is_bool) : static_cast<char32_t>(node.kind);
    for (const Term part : node.parts) key += static_cast<char32_t>(places_[part.index]);
  }
  if (const auto found = shapes_.find(key); found != shapes_.end()) return found->second;
  if (node_count_ > kNodesMax) {
    shapes_.clear();
    node_count_ = 0;
  }
  node_count_ += terms_.size();
  return shapes_.emplace(std::move(key), Build(pool, roots)).first->second;
}

ClosedEvaluator::Shape ClosedEvaluator::Build(const TermPool& pool, std::span<const Term> roots) {
  std::vector<z3::func_decl> parameters;
  std::vector<z3::expr> made;
  const auto expressions_of = [&](std::span<const Term> terms) {
    z3::expr_vector expressions(context_);
    for (const Term term : terms) expressions.push_back(made[places_[term.index]]);
    return expressions;
  };
  for (const Term term : terms_) {
    const TermNode& node = pool.node(term);
    if (!node.parts.empty()) {
      made.push_back(ApplyOperator(node.kind, expressions_of(node.parts)));
      continue;
    }
    const z3::symbol name = context_.int_symbol(static_cast<int>(parameters.size()));
    made.push_back(context_.constant(name, node.is_bool ? context_.bool_sort() : context_.int_sort()));
    parameters.push_back(made.back().decl());
  }
  return {z3::mk_and(expressions_of(roots)), std::move(parameters)};
}

}  // namespace kelpie::symbolic
