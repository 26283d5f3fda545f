#include "checker/explore/tlc/log_cursor.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "checker/explore/tlc/trace_spec.h"
#include "checker/program/expr_facts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::explore {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

bool IsFileReader(const Expr& e) { return ReadsValues(e) || resolve::IsBuiltin(e, Builtin::kDeserialize); }

// "TraceLog" and "the_trace", but not "Catalog".
bool IsNameOfLog(std::string_view name) {
  const std::string_view word = name.substr(name.find_last_of("_!") + 1);
  return word.ends_with("Log") || word.ends_with("Trace") || word == "log" || word == "trace";
}

class LogAccessFinder {
 public:
  explicit LogAccessFinder(const program::Program& program) : program_(program), facts_(program) {}

  // Each formula comes with whether it is primed.
  LogAccesses Run(const std::vector<std::pair<ExprId, bool>>& formulas) {
    Collect({formulas.rbegin(), formulas.rend()});
    for (const auto& [id, is_primed] : applications_) AddAccesses(program_.expr(id), is_primed);
    return std::move(found_);
  }

  // After Run: a step may change the variable.
  [[nodiscard]] bool IsPrimed(std::uint32_t slot) const { return primed_.contains(slot); }

 private:
  struct Index {
    ExprId base;
    std::int64_t offset = 0;
  };
  static constexpr int kDepthMax = 50;  // of names that stand for names

  // The operator that the expression applies or names, as the model file has it. Invalid: there is none.
  [[nodiscard]] resolve::DefinitionId AppliedBy(const Expr& e) const {
    resolve::DefinitionId id = e.definition;
    if (e.kind == ExprKind::kConstant) {
      if (const auto* replaced = program_.Replaces(e.constant)) id = replaced->definition.value_or(id);
    }
    if (!id.is_valid() || program_.IsReplacedByValue(id) || !program_.Body(id).is_valid()) return {};
    return program_.Effective(id);
  }

  [[nodiscard]] bool IsNamedAsLog(const Expr& e) const {
    if (e.kind == ExprKind::kConstant) return IsNameOfLog(program_.spec->constants[e.constant.index].name);
    return e.kind == ExprKind::kApply && e.operands.empty() &&
           IsNameOfLog(program_.spec->definition(e.definition).name);
  }

  // Fills `applications_` and `arguments_`.
  void Collect(std::vector<std::pair<ExprId, bool>> open) {
    std::vector<std::uint8_t> seen(program_.spec->exprs.size());
    while (!open.empty()) {
      const auto [id, is_primed] = open.back();
      open.pop_back();
      const std::uint8_t mark = is_primed ? 2 : 1;
      if ((seen[id.index] & mark) != 0) continue;
      seen[id.index] |= mark;
      const Expr& e = program_.expr(id);
      if (e.kind == ExprKind::kFunctionApply) applications_.emplace_back(id, is_primed);
      if (resolve::IsBuiltin(e, Builtin::kNdJsonDeserialize) || (IsNamedAsLog(e) && ReachesFile(id)))
        found_.reads_lines = true;
      if (is_primed && e.kind == ExprKind::kVariable) primed_.insert(e.variable.index);
      const std::size_t first = open.size();
      const bool is_inner_primed = is_primed || e.kind == ExprKind::kPrime;
      resolve::ForEachPart(e, [&](ExprId part) { open.emplace_back(part, is_inner_primed); });
      if (const resolve::DefinitionId applied = AppliedBy(e); applied.is_valid()) {
        const resolve::Definition& definition = program_.spec->definition(applied);
        open.emplace_back(definition.body, is_primed);
        for (std::size_t i = 0; i < e.operands.size() && i < definition.parameters.size(); ++i)
          arguments_[definition.parameters[i].local].insert(e.operands[i]);
      }
      std::reverse(open.begin() + static_cast<std::ptrdiff_t>(first), open.end());
    }
  }

  // Calls `visit` with what a parameter stands for, or with any other expression itself.
  template <typename Visit>
  void ForEachMeaning(ExprId id, const Visit& visit) const {
    std::set<ExprId> seen{id};
    for (std::vector<ExprId> open{id}; !open.empty();) {
      const ExprId next = open.back();
      open.pop_back();
      const Expr& e = program_.expr(next);
      const auto arguments = e.kind == ExprKind::kLocal ? arguments_.find(e.local) : arguments_.end();
      if (arguments == arguments_.end()) {
        visit(next);
        continue;
      }
      for (const ExprId argument : arguments->second) {
        if (seen.insert(argument).second) open.push_back(argument);
      }
    }
  }

  bool ReachesFile(ExprId id) {
    if (const auto [known, is_new] = reaches_file_.try_emplace(id, false); !is_new) return known->second;
    const Expr& e = program_.expr(id);
    const resolve::DefinitionId applied = AppliedBy(e);
    bool reaches = IsFileReader(e) || (applied.is_valid() && ReachesFile(program_.Body(applied)));
    resolve::ForEachPart(e, [&](ExprId part) { reaches = reaches || ReachesFile(part); });
    return reaches_file_[id] = reaches;
  }

  // Takes names, primes and added numbers off an index.
  void Split(ExprId written, std::int64_t offset, int depth, std::vector<Index>& indices) {
    if (depth > kDepthMax || !split_.emplace(written, offset).second) return;
    ForEachMeaning(written, [&](ExprId id) {
      const Expr& e = program_.expr(id);
      const auto number = [&](std::size_t operand) {
        const Expr& literal = program_.expr(e.operands[operand]);
        constexpr std::int64_t kOffsetMax = 100;
        return literal.kind == ExprKind::kInt && literal.integer <= kOffsetMax ? literal.integer : 0;
      };
      const bool is_sum = resolve::IsBuiltin(e, Builtin::kPlus);
      if (const resolve::DefinitionId applied = AppliedBy(e); applied.is_valid() && e.operands.empty()) {
        Split(program_.Body(applied), offset, depth + 1, indices);
      } else if (e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel || e.kind == ExprKind::kPrime) {
        Split(e.operands[0], offset + (e.kind == ExprKind::kPrime ? 1 : 0), depth + 1, indices);
      } else if ((is_sum || resolve::IsBuiltin(e, Builtin::kMinus)) && number(1) != 0) {
        Split(e.operands[0], offset + (is_sum ? number(1) : -number(1)), depth + 1, indices);
      } else if (is_sum && number(0) != 0) {
        Split(e.operands[1], offset + number(0), depth + 1, indices);
      } else {
        indices.push_back({id, offset});
      }
    });
  }

  [[nodiscard]] bool IsLevel(const Expr& e) const {
    return resolve::IsBuiltin(e, Builtin::kTlcGet) && program_.expr(e.operands[0]).text == "level";
  }

  // Expressions that bind names are equal only to themselves.
  [[nodiscard]] bool AreEqual(ExprId left, ExprId right) const {
    const auto head = [](const Expr& e) {
      return std::tie(e.kind, e.builtin, e.text, e.integer, e.definition, e.variable, e.constant, e.fields);
    };
    const Expr& a = program_.expr(left);
    const Expr& b = program_.expr(right);
    return left == right ||
           (head(a) == head(b) && a.bounds.empty() && a.arms.empty() && a.updates.empty() &&
            std::ranges::equal(a.operands, b.operands, [&](ExprId x, ExprId y) { return AreEqual(x, y); }));
  }

  void Add(ExprId log, Index index) {
    const program::Facts of_log = facts_.Of(log);
    const program::Facts of_base = facts_.Of(index.base);
    const bool is_level = IsLevel(program_.expr(index.base));
    if (of_log.reads_state || of_log.reads_next || (!is_level && of_base.variables.empty())) return;
    if (!of_log.free_locals.empty() || !of_base.free_locals.empty() || of_base.variables.size() > 1 ||
        of_base.reads_next) {
      found_.has_other_index = found_.has_other_index || ReachesFile(log);
      return;
    }
    for (const LogAccess& known : found_.all) {
      if (!AreEqual(known.base, index.base)) continue;
      index.base = known.base;
      if (known.offset == index.offset && AreEqual(known.log, log)) return;
    }
    found_.all.push_back(
        {log, index.base, index.offset, of_base.variables, ReachesFile(log) || IsNamedAsLog(program_.expr(log))});
  }

  void AddAccesses(const Expr& application, bool is_primed) {
    ForEachMeaning(application.operands[0], [&](ExprId log) {
      if (facts_.Of(log).reads_state) return;
      std::vector<Index> indices;
      split_.clear();
      Split(application.operands[1], is_primed ? 1 : 0, 0, indices);
      for (const Index& index : indices) Add(log, index);
    });
  }

  const program::Program& program_;
  program::ExprFacts facts_;
  std::vector<std::pair<ExprId, bool>> applications_;  // of functions, and whether they stand under a prime
  std::map<resolve::LocalId, std::set<ExprId>> arguments_;
  std::map<ExprId, bool> reaches_file_;
  std::set<std::pair<ExprId, std::int64_t>> split_;  // of the present index
  std::set<std::uint32_t> primed_;
  LogAccesses found_;
};

}  // namespace

bool MayHaveLog(const program::Program& program) {
  const resolve::ResolvedSpec& spec = *program.spec;
  const auto is_log = [](const resolve::Definition& one) {
    return one.level == resolve::Level::kConstant && one.parameters.empty() && IsNameOfLog(one.name);
  };
  return std::ranges::any_of(spec.exprs, IsFileReader) || std::ranges::any_of(spec.definitions, is_log) ||
         std::ranges::any_of(spec.constants, IsNameOfLog, &resolve::Constant::name);
}

LogAccesses FindLogAccesses(const program::Program& program) {
  if (!program.next.is_valid()) return {};
  std::vector<std::pair<ExprId, bool>> formulas{{program.next, false}};
  for (const resolve::DefinitionId id : program.action_constraints) formulas.emplace_back(program.Body(id), false);
  for (const resolve::DefinitionId id : program.constraints) formulas.emplace_back(program.Body(id), true);
  LogAccessFinder finder(program);
  LogAccesses found = finder.Run(formulas);
  std::erase_if(found.all, [&](const LogAccess& one) { return !one.slots.empty() && !finder.IsPrimed(one.slots[0]); });
  if (found.reads_lines || !found.all.empty()) return found;
  formulas.clear();
  for (const ExprId init : program.init) formulas.emplace_back(init, false);
  found.reads_lines = LogAccessFinder(program).Run(formulas).reads_lines;
  return found;
}

std::vector<LogAccess> LogAccessesOf(const program::Program& program, ExprId formula) {
  return LogAccessFinder(program).Run({{formula, false}}).all;
}

}  // namespace kelpie::explore
