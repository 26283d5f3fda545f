#include "checker/observe/audit/captured_keys.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

// The expressions whose value is at most compared with <<>>.
std::set<ExprId> FindTestedExprs(const resolve::ResolvedSpec& module) {
  std::set<ExprId> tested;
  for (const Expr& e : module.exprs) {
    if (!IsBuiltin(e, Builtin::kEqual) && !IsBuiltin(e, Builtin::kNotEqual)) continue;
    for (const std::size_t side : {0, 1}) {
      const Expr& other = module.expr(e.operands[1 - side]);
      if (other.kind == ExprKind::kTuple && other.operands.empty()) tested.insert(e.operands[side]);
    }
  }
  std::set<ExprId> used_bodies;
  for (std::uint32_t i = 0; i < module.exprs.size(); ++i) {
    const Expr& e = module.exprs[i];
    if (e.definition.is_valid() && !tested.contains({i})) used_bodies.insert(module.definition(e.definition).body);
  }
  for (const resolve::Definition& definition : module.definitions) {
    if (definition.body.is_valid() && !used_bodies.contains(definition.body)) tested.insert(definition.body);
  }
  return tested;
}

// By expression: whether it is a part of another, or a definition's body. Unfolding an operator leaves others behind.
std::vector<bool> FindUsedExprs(const resolve::ResolvedSpec& module) {
  std::vector<bool> is_used(module.exprs.size());
  for (const Expr& e : module.exprs) resolve::ForEachPart(e, [&](ExprId part) { is_used[part.index] = true; });
  for (const resolve::Definition& definition : module.definitions) {
    if (definition.body.is_valid()) is_used[definition.body.index] = true;
  }
  return is_used;
}

// For each pattern, whether some call reads its groups. Several calls may share one pattern.
std::map<ExprId, bool> FindPatterns(const resolve::ResolvedSpec& module) {
  const std::set<ExprId> tested = FindTestedExprs(module);
  const std::vector<bool> is_used = FindUsedExprs(module);
  std::map<ExprId, bool> is_read;
  for (std::uint32_t i = 0; i < module.exprs.size(); ++i) {
    const Expr& e = module.exprs[i];
    if (!IsBuiltin(e, Builtin::kCaptures)) continue;
    const Expr& pattern = module.expr(e.operands[1]);
    is_read[IsBuiltin(pattern, Builtin::kLogText) ? pattern.operands[0] : e.operands[1]] |=
        is_used[i] && !tested.contains({i});
  }
  return is_read;
}

}  // namespace

bool ReadsCaptures(const resolve::ResolvedSpec& module) {
  return std::ranges::any_of(FindPatterns(module), [](const auto& pattern) { return pattern.second; });
}

bool HasPatternWithKey(const resolve::ResolvedSpec& module, std::string_view key) {
  const std::map<ExprId, bool> is_read = FindPatterns(module);
  const std::string pair = std::string(key) + "=";
  for (std::uint32_t i = 0; i < module.exprs.size(); ++i) {
    const Expr& e = module.exprs[i];
    if (e.kind != ExprKind::kString || e.text.find(pair) == std::string::npos) continue;
    if (const auto pattern = is_read.find({i}); pattern == is_read.end() || pattern->second) return true;
  }
  return false;
}

}  // namespace kelpie::observe
