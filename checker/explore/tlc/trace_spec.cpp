#include "checker/explore/tlc/trace_spec.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <unordered_set>

#include "tla/resolve/expr_parts.h"

namespace kelpie::explore {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// Does a formula ask TLCGet of one of these names, itself or by the definitions that it applies?
class Question {
 public:
  Question(const program::Program& program, std::initializer_list<std::string_view> names)
      : program_(program), names_(names) {}

  bool IsAskedBy(ExprId id) {
    const Expr& e = program_.expr(id);
    if (e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kTlcGet) {
      const Expr& key = program_.expr(e.operands.front());
      if (key.kind == ExprKind::kString && std::find(names_.begin(), names_.end(), key.text) != names_.end())
        return true;
    }
    bool is_asked = e.definition.is_valid() && IsAskedIn(program_.Effective(e.definition));
    resolve::ForEachPart(e, [&](ExprId part) { is_asked = is_asked || IsAskedBy(part); });
    return is_asked;
  }

 private:
  bool IsAskedIn(resolve::DefinitionId id) {
    const ExprId body = program_.spec->definition(id).body;
    return seen_.insert(id.index).second && body.is_valid() && IsAskedBy(body);
  }

  const program::Program& program_;
  std::vector<std::string_view> names_;
  std::unordered_set<std::uint32_t> seen_;
};

}  // namespace

bool ReadsValues(const Expr& e) {
  if (e.kind != ExprKind::kBuiltin) return false;
  return e.builtin == Builtin::kNdJsonDeserialize || e.builtin == Builtin::kJsonDeserialize ||
         e.builtin == Builtin::kIoDeserialize || e.builtin == Builtin::kCsvRead;
}

TraceSpec LookForLog(const program::Program& program) {
  const std::vector<Expr>& all = program.spec->exprs;
  if (std::none_of(all.begin(), all.end(), ReadsValues)) return {};
  TraceSpec found;
  Question length(program, {"stats", "diameter"});
  for (const resolve::DefinitionId id : program.model->postconditions)
    found.follows_log = found.follows_log || length.IsAskedBy(program.Body(id));
  for (const program::LivenessProperty& property : program.liveness) {
    if (Question(program, {"queue"}).IsAskedBy(property.expr)) found.accepting.push_back(property.name);
  }
  found.follows_log = found.follows_log || !found.accepting.empty();
  return found;
}

}  // namespace kelpie::explore
