#include "checker/symbolic/term.h"

#include <algorithm>
#include <span>
#include <unordered_set>

#include "checker/symbolic/term_work.h"
#include "checker/value/integer.h"

namespace kelpie::symbolic {

std::optional<std::int64_t> FloorDivide(std::int64_t a, std::int64_t b) {
  if (b == 0 || (a == INT64_MIN && b == -1)) return std::nullopt;
  const std::int64_t quotient = a / b;
  return (a % b != 0 && (a < 0) != (b < 0)) ? quotient - 1 : quotient;
}

std::optional<std::int64_t> FloorModulo(std::int64_t a, std::int64_t b) {
  if (b < 1) return std::nullopt;
  const std::int64_t rest = a % b;
  return rest < 0 ? rest + b : rest;
}

namespace {

std::optional<std::int64_t> Arithmetic(TermKind kind, std::int64_t a, std::int64_t b) {
  std::int64_t result = 0;
  switch (kind) {
    case TermKind::kAdd: return __builtin_add_overflow(a, b, &result) ? std::nullopt : std::optional(result);
    case TermKind::kSubtract: return __builtin_sub_overflow(a, b, &result) ? std::nullopt : std::optional(result);
    case TermKind::kMultiply: return __builtin_mul_overflow(a, b, &result) ? std::nullopt : std::optional(result);
    case TermKind::kDivide: return FloorDivide(a, b);
    case TermKind::kModulo: return FloorModulo(a, b);
    case TermKind::kEqual:
    case TermKind::kIff: return a == b ? 1 : 0;
    case TermKind::kLess: return a < b ? 1 : 0;
    default: return a <= b ? 1 : 0;
  }
}

// A term's value from those of its parts; `at` gives nothing for a part without one.
template <typename At>
std::optional<std::int64_t> Compute(const TermNode& node, const At& at) {
  switch (node.kind) {
    case TermKind::kNot: {
      const auto a = at(node.parts[0]);
      return a ? std::optional<std::int64_t>(1 - *a) : std::nullopt;
    }
    case TermKind::kAnd:
    case TermKind::kOr: {
      const std::int64_t dominant = node.kind == TermKind::kOr ? 1 : 0;
      bool is_all = true;
      for (const Term part : node.parts) {
        const auto value = at(part);
        if (value == dominant) return dominant;
        is_all = is_all && value.has_value();
      }
      return is_all ? std::optional<std::int64_t>(1 - dominant) : std::nullopt;
    }
    case TermKind::kIte: {
      const auto condition = at(node.parts[0]);
      return condition ? at(node.parts[*condition != 0 ? 1 : 2]) : std::nullopt;
    }
    default: {
      const auto a = at(node.parts[0]);
      const auto b = at(node.parts[1]);
      return a && b ? Arithmetic(node.kind, *a, *b) : std::nullopt;
    }
  }
}

// The same for operands or a result beyond 64 bits. A truth value is 0 or 1.
template <typename At>
std::optional<eval::Value> ComputeBig(const TermNode& node, const At& at) {
  using eval::IntegerOp;
  if (node.kind == TermKind::kIte) {
    const std::optional<eval::Value> condition = at(node.parts[0]);
    return condition ? at(node.parts[condition->as_int() != 0 ? 1 : 2]) : std::nullopt;
  }
  if (node.kind < TermKind::kEqual) return std::nullopt;
  const std::optional<eval::Value> a = at(node.parts[0]);
  const std::optional<eval::Value> b = at(node.parts[1]);
  if (!a || !b) return std::nullopt;
  switch (node.kind) {
    case TermKind::kAdd: return ComputeInteger(IntegerOp::kAdd, *a, *b);
    case TermKind::kSubtract: return ComputeInteger(IntegerOp::kSubtract, *a, *b);
    case TermKind::kMultiply: return ComputeInteger(IntegerOp::kMultiply, *a, *b);
    case TermKind::kDivide: return SignOf(*b) != 0 ? ComputeInteger(IntegerOp::kDivide, *a, *b) : std::nullopt;
    case TermKind::kModulo: return SignOf(*b) > 0 ? ComputeInteger(IntegerOp::kModulo, *a, *b) : std::nullopt;
    default: return eval::Value::Int(*Arithmetic(node.kind, CompareIntegers(*a, *b), 0));
  }
}

}  // namespace

std::optional<eval::Value> TermValues::IntegerAt(std::size_t index) const {
  if (index < small.size() && small[index]) return eval::Value::Int(*small[index]);
  const auto digits = big.find(index);
  return digits != big.end() ? eval::ParseInteger(digits->second) : std::nullopt;
}

TermPool::TermPool() {
  nodes_.push_back({.kind = TermKind::kBoolConstant, .is_bool = true, .is_known = true, .value = 0, .known = 0});
  nodes_.push_back({.kind = TermKind::kBoolConstant, .is_bool = true, .is_known = true, .value = 1, .known = 1});
}

Term TermPool::Intern(std::uint64_t hash, TermNode&& made) {
  const auto [first, last] = index_.equal_range(hash);
  for (auto it = first; it != last; ++it) {
    const TermNode& known = nodes_[it->second];
    if (known.kind == made.kind && known.value == made.value && known.parts == made.parts) return Term{it->second};
  }
  nodes_.push_back(std::move(made));
  return Term{index_.emplace(hash, static_cast<std::uint32_t>(nodes_.size() - 1))->second};
}

Term TermPool::Int(std::int64_t value) {
  return Intern(eval::MixHash(1, static_cast<std::uint64_t>(value)),
                {.kind = TermKind::kIntConstant, .is_bool = false, .is_known = true, .value = value, .known = value});
}

Term TermPool::Integer(const eval::Value& integer) {
  if (integer.is_int()) return Int(integer.as_int());
  const Term next{static_cast<std::uint32_t>(nodes_.size())};
  const auto [entry, is_new] = big_constants_.emplace(integer.symbol().text(), next);
  if (is_new) {
    nodes_.push_back({.kind = TermKind::kBigConstant, .is_bool = false, .value = std::ssize(digits_)});
    digits_.push_back(entry->first);
  }
  return entry->second;
}

std::optional<eval::Value> TermPool::IntegerOf(Term term) const {
  const TermNode& n = node(term);
  if (n.kind == TermKind::kBigConstant) return eval::Value::BigInt(DigitsOf(n));
  return n.kind == TermKind::kIntConstant ? std::optional(eval::Value::Int(n.value)) : std::nullopt;
}

Term TermPool::MakeUnknown(TermKind kind, std::string name, std::optional<std::int64_t> lifted) {
  TermNode node{.kind = kind, .is_bool = kind == TermKind::kBoolUnknown};
  node.value = static_cast<std::int64_t>(unknowns_.size());
  node.is_known = lifted.has_value();
  node.known = lifted.value_or(0);
  nodes_.push_back(std::move(node));
  const Term made{static_cast<std::uint32_t>(nodes_.size() - 1)};
  unknowns_.push_back(made);
  names_.push_back(std::move(name));
  if (lifted) lifted_.push_back(made);
  return made;
}

Term TermPool::NewBool(std::string name, std::optional<bool> lifted) {
  const std::optional<std::int64_t> value = lifted ? std::optional<std::int64_t>(*lifted ? 1 : 0) : std::nullopt;
  return MakeUnknown(TermKind::kBoolUnknown, std::move(name), value);
}

Term TermPool::NewInt(std::string name, std::optional<std::int64_t> lifted) {
  return MakeUnknown(TermKind::kIntUnknown, std::move(name), lifted);
}

Term TermPool::Make(TermKind kind, bool is_bool, std::vector<Term> parts) {
  ++term_work;
  std::uint64_t hash = eval::MixHash(2, static_cast<std::uint64_t>(kind));
  bool is_all_constant = true;
  for (const Term part : parts) {
    hash = eval::MixHash(hash, part.index);
    is_all_constant = is_all_constant && (is_constant(part) || node(part).kind == TermKind::kBigConstant);
  }
  TermNode made{.kind = kind, .is_bool = is_bool, .parts = std::move(parts)};
  const auto value = Compute(made, [this](Term part) { return known(part); });
  made.is_known = value.has_value();
  made.known = value.value_or(0);
  if (is_all_constant && made.is_known) return is_bool ? Bool(made.known != 0) : Int(made.known);
  if (is_all_constant) {
    if (const auto folded = ComputeBig(made, [this](Term part) { return IntegerOf(part); }))
      return is_bool ? Bool(folded->as_int() != 0) : Integer(*folded);
  }
  return Intern(hash, std::move(made));
}

// --- logic

Term TermPool::Not(Term a) {
  if (a == True() || a == False()) return Bool(a == False());
  const TermNode& n = node(a);
  if (n.kind == TermKind::kNot) return n.parts[0];
  return Make(TermKind::kNot, true, {a});
}

Term TermPool::Junction(TermKind kind, std::vector<Term> parts) {
  const Term neutral = kind == TermKind::kAnd ? True() : False();
  const Term dominant = kind == TermKind::kAnd ? False() : True();
  constexpr std::size_t kSearchedMax = 32;  // more are looked up by their hash
  std::size_t kept_count = 0;               // the parts that stay move to the front
  std::unordered_set<std::uint32_t> later;
  const auto is_kept = [&](Term part) {
    const auto first = std::span(parts).first(std::min(kept_count, kSearchedMax));
    return std::ranges::find(first, part) != first.end() || (!later.empty() && later.contains(part.index));
  };
  for (const Term part : parts) {
    if (part == dominant) return dominant;
    if (part == neutral || is_kept(part)) continue;
    ++term_work;
    if (kept_count >= kSearchedMax) later.insert(part.index);
    parts[kept_count++] = part;
  }
  if (kept_count < 2) return kept_count == 0 ? neutral : parts.front();
  parts.resize(kept_count);
  const auto denies_another = [&](Term part) { return node(part).kind == TermKind::kNot && is_kept(node(part).parts[0]); };
  return std::ranges::any_of(parts, denies_another) ? dominant : Make(kind, true, std::move(parts));
}

Term TermPool::And(Term a, Term b) {
  if (a == True() || b == True()) return a == True() ? b : a;
  return Junction(TermKind::kAnd, {a, b});
}
Term TermPool::Or(Term a, Term b) {
  if (a == False() || b == False()) return a == False() ? b : a;
  return Junction(TermKind::kOr, {a, b});
}
Term TermPool::And(std::vector<Term> parts) { return Junction(TermKind::kAnd, std::move(parts)); }
Term TermPool::Or(std::vector<Term> parts) { return Junction(TermKind::kOr, std::move(parts)); }

Term TermPool::Iff(Term a, Term b) {
  if (a == b) return True();
  if (is_constant(a)) return node(a).value != 0 ? b : Not(b);
  if (is_constant(b)) return node(b).value != 0 ? a : Not(a);
  if (b.index < a.index) std::swap(a, b);
  return Make(TermKind::kIff, true, {a, b});
}

Term TermPool::Ite(Term condition, Term a, Term b) {
  if (a == b) return a;
  if (is_constant(condition)) return node(condition).value != 0 ? a : b;
  if (node(a).is_bool) {
    if (a == True()) return Or(condition, b);
    if (a == False()) return And(Not(condition), b);
    if (b == True()) return Or(Not(condition), a);
    if (b == False()) return And(condition, a);
  }
  return Make(TermKind::kIte, node(a).is_bool, {condition, a, b});
}

// --- integers

Term TermPool::Equal(Term a, Term b) {
  if (a == b) return True();
  if (b.index < a.index) std::swap(a, b);
  return Make(TermKind::kEqual, true, {a, b});
}

Term TermPool::Less(Term a, Term b) { return a == b ? False() : Make(TermKind::kLess, true, {a, b}); }
Term TermPool::LessEqual(Term a, Term b) { return a == b ? True() : Make(TermKind::kLessEqual, true, {a, b}); }
Term TermPool::Add(Term a, Term b) {
  if (a == Int(0)) return b;
  if (b == Int(0)) return a;
  return Make(TermKind::kAdd, false, {a, b});
}
Term TermPool::Subtract(Term a, Term b) { return b == Int(0) ? a : Make(TermKind::kSubtract, false, {a, b}); }
Term TermPool::Multiply(Term a, Term b) {
  if (a == Int(1)) return b;
  if (b == Int(1)) return a;
  return Make(TermKind::kMultiply, false, {a, b});
}
Term TermPool::Divide(Term a, Term b) { return Make(TermKind::kDivide, false, {a, b}); }
Term TermPool::Modulo(Term a, Term b) { return Make(TermKind::kModulo, false, {a, b}); }

bool TermPool::IsRuledOut(Term all, Term term) const {
  constexpr std::size_t kConjunctsMax = 256;
  std::vector<Term> conjuncts{all};
  for (std::size_t i = 0; i < conjuncts.size() && conjuncts.size() < kConjunctsMax; ++i) {
    const TermNode& one = node(conjuncts[i]);
    if (one.kind == TermKind::kAnd) conjuncts.insert(conjuncts.end(), one.parts.begin(), one.parts.end());
  }
  const auto is_held = [&](Term one) { return std::find(conjuncts.begin(), conjuncts.end(), one) != conjuncts.end(); };
  const TermNode& n = node(term);
  if (n.kind != TermKind::kNot) {
    return std::any_of(conjuncts.begin(), conjuncts.end(),
                       [&](Term one) { return node(one).kind == TermKind::kNot && node(one).parts[0] == term; });
  }
  const TermNode& denied = node(n.parts[0]);
  return is_held(n.parts[0]) ||
         (denied.kind == TermKind::kOr && std::any_of(denied.parts.begin(), denied.parts.end(), is_held));
}

// --- reading

Valuation TermPool::EvaluateAll(const Assignment& values) const {
  // Parts have smaller numbers than what they are parts of.
  Valuation results;
  results.small.resize(nodes_.size());
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const TermNode& n = nodes_[i];
    std::optional<eval::Value> value;
    if (n.kind <= TermKind::kIntConstant) {
      results.small[i] = n.value;
    } else if (n.kind == TermKind::kBigConstant) {
      results.big.emplace(i, DigitsOf(n));
    } else if (n.kind <= TermKind::kIntUnknown) {
      const auto unknown = static_cast<std::size_t>(n.value);
      value = values.IntegerAt(unknown);
      if (!value && !values.big.contains(unknown)) results.small[i] = n.is_known ? n.known : 0;
    } else {
      results.small[i] = Compute(n, [&](Term part) { return results[part.index]; });
      if (!results[i]) value = ComputeBig(n, [&](Term part) { return results.IntegerAt(part.index); });
    }
    if (value && value->is_int()) results.small[i] = value->as_int();
    if (value && !value->is_int()) results.big.emplace(i, value->symbol().text());
  }
  return results;
}

void TermPool::Print(Term term, std::size_t size_max, std::string& out) const {
  static constexpr const char* kNames[] = {"",  "",  "",   "",  "not", "and", "or",  "iff", "if",
                                           "=", "<", "<=", "+", "-",   "*",   "div", "mod"};
  if (out.size() > size_max) {
    out += "...";
    return;
  }
  const TermNode& n = node(term);
  switch (n.kind) {
    case TermKind::kBoolConstant: out += n.value != 0 ? "true" : "false"; return;
    case TermKind::kIntConstant: out += std::to_string(n.value); return;
    case TermKind::kBigConstant: out += DigitsOf(n); return;
    case TermKind::kBoolUnknown:
    case TermKind::kIntUnknown: out += names_[static_cast<std::size_t>(n.value)]; return;
    default: break;
  }
  out += "(" + std::string(kNames[static_cast<std::size_t>(n.kind)]);
  for (const Term part : n.parts) {
    out += " ";
    Print(part, size_max, out);
  }
  out += ")";
}

std::string TermPool::ToString(Term term, std::size_t size_max) const {
  std::string out;
  Print(term, size_max, out);
  return out;
}

}  // namespace kelpie::symbolic
