#include "checker/load/pattern_check.h"

#include <set>
#include <vector>

#include "checker/eval/modules/text_pattern.h"

namespace kelpie::load {

namespace {

// The arguments that the applications of an operator pass for its parameter.
void AddArgumentsFor(const resolve::ResolvedSpec& module, resolve::LocalId parameter,
                     std::vector<resolve::ExprId>& arguments) {
  for (const resolve::Expr& e : module.exprs) {
    if (e.kind != resolve::ExprKind::kApply) continue;
    const std::vector<resolve::Parameter>& parameters = module.definition(e.definition).parameters;
    for (std::size_t i = 0; i < parameters.size() && i < e.operands.size(); ++i) {
      if (parameters[i].local == parameter) arguments.push_back(e.operands[i]);
    }
  }
}

}  // namespace

void CheckPatterns(const resolve::ResolvedSpec& module, tla::Diagnostics& diagnostics) {
  using resolve::Builtin;
  using resolve::ExprKind;
  std::vector<resolve::ExprId> patterns;
  for (const resolve::Expr& e : module.exprs) {
    if (e.kind == ExprKind::kBuiltin && (e.builtin == Builtin::kMatches || e.builtin == Builtin::kCaptures))
      patterns.push_back(e.operands[1]);
  }
  std::set<resolve::ExprId> seen;
  for (std::size_t i = 0; i < patterns.size(); ++i) {
    if (!patterns[i].is_valid() || !seen.insert(patterns[i]).second) continue;
    const resolve::Expr& e = module.expr(patterns[i]);
    if (e.kind == ExprKind::kApply) patterns.push_back(module.definition(e.definition).body);
    if (e.kind == ExprKind::kLocal) AddArgumentsFor(module, e.local, patterns);
    if (e.kind != ExprKind::kString) continue;
    const std::string& error = eval::TextPattern::Of(e.text).error();
    if (error.empty()) continue;
    diagnostics.Add(tla::DiagnosticKind::kLevel, e.span,
                    {.found = "the pattern does not compile: " + error, .expected = eval::TextPattern::kHint});
  }
}

}  // namespace kelpie::load
