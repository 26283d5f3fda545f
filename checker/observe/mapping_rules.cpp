#include "checker/observe/mapping_rules.h"

#include <algorithm>

#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;
using tla::DiagnosticKind;

namespace {

constexpr std::size_t kDepthMax = 100;  // of definitions within definitions

class RuleReader {
 public:
  RuleReader(const Program& spec, const Program& mapping, tla::Diagnostics& diagnostics)
      : spec_(spec), mapping_(mapping), diagnostics_(diagnostics), facts_(mapping) {
    event_ = mapping_.spec->FindVariable("event")->index;
  }

  std::vector<Rule> Read() {
    ReadDisjuncts(mapping_.spec->definition(*mapping_.spec->FindDefinition("Mapping")).body, 0);
    return std::move(rules_);
  }

 private:
  // A definition without parameters of the mapping module itself stands for its text; null: it is something else.
  [[nodiscard]] const resolve::Definition* OwnDefinition(const Expr& e, std::size_t depth) const {
    if (e.kind != ExprKind::kApply || !e.operands.empty() || depth >= kDepthMax) return nullptr;
    const auto& definition = mapping_.spec->definition(e.definition);
    return definition.module == mapping_.spec->name && !definition.is_recursive ? &definition : nullptr;
  }

  void ReadDisjuncts(ExprId id, std::size_t depth) {
    const Expr& e = mapping_.expr(id);
    const auto* own = OwnDefinition(e, depth);
    if (e.kind == ExprKind::kOr) {
      for (const ExprId operand : e.operands) ReadDisjuncts(operand, depth);
    } else if (own != nullptr && !IsOfEvent(id)) {
      ReadDisjuncts(own->body, depth + 1);
    } else {
      ReadRule(id);
    }
  }

  void ReadRule(ExprId id) {
    Rule rule;
    rule.span = mapping_.expr(id).span;
    rule.steps.emplace_back();
    is_next_said_ = is_stutter_ = is_any_step_ = is_composed_ = has_failed_ = false;
    ReadConjunct(id, rule, 0);
    if (has_failed_) return;
    for (RuleStep& step : rule.steps) ClaimWhatNextLacks(step);
    const bool is_claimed = is_any_step_ || !rule.steps.front().action.empty();
    if (!is_claimed && !is_stutter_ && rule.steps.front().facts.empty() && rule.steps.front().terms.empty()) {
      return Fail(rule.span, "this rule says nothing of " + spec_.spec->name,
                  "a rule claims an action or shows variables; events that no rule takes are ignored anyway");
    }
    rule.is_observation = !is_claimed && (is_stutter_ || !is_next_said_);
    const std::vector<RuleTerms::Formula>& formulas = rule.steps.front().terms.formulas;
    rule.may_stutter = !is_claimed && std::any_of(formulas.begin(), formulas.end(), [&](const RuleTerms::Formula& one) {
      return NamesStutter(one.expr, 0);
    });
    for (RuleStep& step : rule.steps) NoteSlotsRead(step.terms);
    rules_.push_back(std::move(rule));
  }

  // [A]_v, or a disjunction with UNCHANGED of all variables, also under \E.
  bool NamesStutter(ExprId id, std::size_t depth) {
    const Expr& e = mapping_.expr(id);
    if (const auto* own = OwnDefinition(e, depth)) return NamesStutter(own->body, depth + 1);
    if (e.kind == ExprKind::kExists) return NamesStutter(e.operands[0], depth);
    if (e.kind == ExprKind::kOr) {
      return std::any_of(e.operands.begin(), e.operands.end(), [&](ExprId one) { return NamesStutter(one, depth); });
    }
    return e.kind == ExprKind::kSquareAction || (e.kind == ExprKind::kUnchanged && ReadsAll(e.operands[0]));
  }

  // An operator of the spec that stands for the whole step is a claim also where Next does not have it: check 2 says
  // so.
  void ClaimWhatNextLacks(RuleStep& step) {
    if (!step.action.empty() || is_any_step_) return;
    std::vector<RuleTerms::Formula>& formulas = step.terms.formulas;
    for (auto formula = formulas.begin(); formula != formulas.end(); ++formula) {
      const Expr& e = mapping_.expr(formula->expr);
      if (formula->is_guard || e.kind != ExprKind::kApply) continue;
      const std::string& name = mapping_.spec->definition(e.definition).name;
      if (!spec_.spec->FindDefinition(name)) continue;
      // Next applies it inside another action. Arguments that a claim cannot carry stay checked by the formula.
      if (spec_.FindClaimable(name) != nullptr) {
        if (ReadClaim(e, name, step)) formulas.erase(formula);
        step.action = name;
        return;
      }
      step = {.action = name, .arguments = {}, .facts = {}, .terms = {}};
      return;
    }
  }

  void NoteSlotsRead(RuleTerms& terms) {
    std::vector<ExprId> read;
    for (const auto& [parameter, argument] : terms.arguments) read.push_back(argument);
    for (const RuleTerms::Formula& formula : terms.formulas) read.push_back(formula.expr);
    for (const RuleFact& fact : terms.facts) {
      terms.slots_read.push_back(spec_.spec->FindVariable(fact.path.variable)->index);
      read.push_back(fact.value);
      for (const RulePath::Step& step : fact.path.steps) {
        if (step.expr.is_valid()) read.push_back(step.expr);
      }
    }
    for (const ExprId id : read) {
      const std::vector<bool> slots = program::VariablesRead(mapping_, id);
      for (std::uint32_t slot = 0; slot < slots.size(); ++slot) {
        const auto in_spec = spec_.spec->FindVariable(mapping_.spec->variables[slot].name);
        if (slots[slot] && in_spec) terms.slots_read.push_back(in_spec->index);
      }
    }
    std::sort(terms.slots_read.begin(), terms.slots_read.end());
    terms.slots_read.erase(std::unique(terms.slots_read.begin(), terms.slots_read.end()), terms.slots_read.end());
  }

  void ReadConjunct(ExprId id, Rule& rule, std::size_t depth) {
    const Expr& e = mapping_.expr(id);
    if (e.kind == ExprKind::kAnd) {
      for (const ExprId operand : e.operands) ReadConjunct(operand, rule, depth);
      return;
    }
    if (IsOfEvent(id)) return ReadEventCondition(id, rule);
    if (const auto* own = OwnDefinition(e, depth)) return ReadConjunct(own->body, rule, depth + 1);
    const RuleStep& first = rule.steps.front();
    const bool is_composition = e.kind == ExprKind::kCompose;
    const bool is_anything_said =
        rule.steps.size() > 1 || !first.action.empty() || !first.facts.empty() || !first.terms.empty();
    if (is_composed_ || (is_composition && is_anything_said)) {
      return Fail(e.span, "a formula about states stands beside `\\cdot`",
                  "write it into the first or the last of the composed actions: (A /\\ x' = 1) \\cdot B");
    }
    if (is_composition) {
      rule.steps.clear();
      ReadComposed(e, rule, depth);
      is_composed_ = true;
      return;
    }
    if (e.kind == ExprKind::kApply && ReadAction(e, rule.steps.back())) return;
    if (e.kind == ExprKind::kExists && ReadUnknownArguments(id, rule.steps.back())) return;
    if (e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kEqual && ReadEquation(e, rule.steps.back())) return;
    if (e.kind == ExprKind::kUnchanged && ReadsAll(e.operands[0])) {
      is_stutter_ = true;
      return;
    }
    ReadFormula(id, rule.steps.back());
  }

  // Whatever else is said of states: it must be true of them.
  void ReadFormula(ExprId id, RuleStep& step) {
    const Expr& e = mapping_.expr(id);
    if (e.level > resolve::Level::kAction) {
      return Fail(e.span, "a formula about whole behaviors says nothing of one event",
                  "a conjunct is about `event`, the state before the step and the state after it");
    }
    if (e.kind == ExprKind::kExists && ChoosesEvents(e.operands[0])) {
      return Fail(e.span, "a condition about `event` alone stands inside \\E, where it chooses no events",
                  "write it beside the quantifier: event.action = ... /\\ \\E n \\in S : A(event.x, n)");
    }
    const bool is_guard = !facts_.Of(id).reads_next;
    is_next_said_ |= !is_guard;
    step.terms.formulas.push_back({id, is_guard});
  }

  bool ChoosesEvents(ExprId id) {
    const Expr& e = mapping_.expr(id);
    if (e.kind == ExprKind::kAnd) {
      return std::any_of(e.operands.begin(), e.operands.end(), [&](ExprId one) { return ChoosesEvents(one); });
    }
    return program::VariablesRead(mapping_, id)[event_] && IsValueOfEvent(id);
  }

  // Does the formula speak of the event alone?
  bool IsOfEvent(ExprId id) {
    const std::vector<bool> reads = program::VariablesRead(mapping_, id);
    for (std::uint32_t slot = 0; slot < reads.size(); ++slot) {
      if (reads[slot] && slot != event_) return false;
    }
    return true;
  }

  bool ReadsAll(ExprId id) {
    const std::vector<bool> reads = program::VariablesRead(mapping_, id);
    for (std::uint32_t slot = 0; slot < reads.size(); ++slot) {
      if (!reads[slot] && slot != event_) return false;
    }
    return true;
  }

  bool IsValueOfEvent(ExprId id) {
    const ExprKind kind = mapping_.expr(id).kind;
    const bool is_operator =
        kind == ExprKind::kOperatorRef || kind == ExprKind::kBuiltinRef || kind == ExprKind::kLambda;
    return !is_operator && IsOfEvent(id) && facts_.Of(id).free_locals.empty();
  }

  // Can it be computed before the step is known?
  bool IsValueBefore(ExprId id) {
    const ExprKind kind = mapping_.expr(id).kind;
    const bool is_operator =
        kind == ExprKind::kOperatorRef || kind == ExprKind::kBuiltinRef || kind == ExprKind::kLambda;
    return !is_operator && !facts_.Of(id).reads_next && facts_.Of(id).free_locals.empty();
  }

  void ReadEventCondition(ExprId id, Rule& rule) {
    const Expr& e = mapping_.expr(id);
    if (e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kEqual) {
      // `N = event.n` reads like an observation; `event.node = N` chooses events.
      for (const ExprId side : e.operands) {
        const Expr* shown = &mapping_.expr(side);
        const bool is_primed = shown->kind == ExprKind::kPrime;
        if (is_primed) shown = &mapping_.expr(shown->operands[0]);
        if (shown->kind != ExprKind::kConstant || (side != e.operands[0] && !is_primed)) continue;
        const std::string& name = mapping_.spec->constants[shown->constant.index].name;
        return Fail(
            e.span, name + " is a constant, which no event shows",
            "a rule shows variables; to choose events by a constant, write it on the right: event... = " + name);
      }
    }
    rule.event_conditions.push_back(id);
  }

  void ReadComposed(const Expr& e, Rule& rule, std::size_t depth) {
    for (const ExprId operand : e.operands) {
      const Expr& part = mapping_.expr(operand);
      if (part.kind == ExprKind::kCompose) {
        ReadComposed(part, rule, depth);
        continue;
      }
      rule.steps.emplace_back();
      ReadConjunct(operand, rule, depth);
    }
  }

  // An operator on the way from Next to a disjunct, or Next itself.
  bool ReadAction(const Expr& e, RuleStep& step) {
    const std::string& name = mapping_.spec->definition(e.definition).name;
    const auto named = spec_.spec->FindDefinition(name);
    if (!step.action.empty() || !named) return false;
    if (spec_.Body(*named) == spec_.next) {
      is_any_step_ = true;
      return true;
    }
    return spec_.FindAction(name) != nullptr && ReadClaim(e, name, step);
  }

  bool ReadClaim(const Expr& e, const std::string& name, RuleStep& step) {
    const auto& parameters = spec_.spec->definition(spec_.Effective(*spec_.spec->FindDefinition(name))).parameters;
    std::vector<std::pair<std::string, ExprId>> arguments;
    std::vector<std::pair<std::uint32_t, ExprId>> computed;
    for (std::uint32_t i = 0; i < e.operands.size(); ++i) {
      if (mapping_.expr(e.operands[i]).kind == ExprKind::kLocal) continue;  // of \E: not said
      if (IsValueOfEvent(e.operands[i])) {
        arguments.emplace_back(parameters[i].name, e.operands[i]);
      } else if (IsValueBefore(e.operands[i])) {
        computed.emplace_back(i, e.operands[i]);
      } else {
        return false;
      }
    }
    step.action = name;
    step.arguments = std::move(arguments);
    step.terms.arguments = std::move(computed);
    return true;
  }

  // \E m, n : A(event.x, m, n). Next bounds them; a set here is another bound, and so a formula.
  bool ReadUnknownArguments(ExprId id, RuleStep& step) {
    bool is_bounded = false;
    const Expr* inner = &mapping_.expr(id);
    for (; inner->kind == ExprKind::kExists; inner = &mapping_.expr(inner->operands[0])) {
      for (const auto& bound : inner->bounds) is_bounded = is_bounded || bound.set.is_valid();
    }
    const Expr& body = *inner;
    if (body.kind != ExprKind::kApply) return false;
    std::vector<std::uint32_t> locals;
    for (const ExprId operand : body.operands) {
      const Expr& argument = mapping_.expr(operand);
      if (argument.kind == ExprKind::kLocal) locals.push_back(argument.local.index);
    }
    std::sort(locals.begin(), locals.end());
    if (std::adjacent_find(locals.begin(), locals.end()) != locals.end() || !ReadAction(body, step)) return false;
    if (is_bounded) ReadFormula(id, step);
    return true;
  }

  bool ReadEquation(const Expr& e, RuleStep& step) {
    for (const bool is_computed : {false, true}) {
      for (std::size_t side = 0; side < 2; ++side) {
        RuleFact fact;
        fact.value = e.operands[1 - side];
        const bool is_value = is_computed ? IsValueBefore(fact.value) : IsValueOfEvent(fact.value);
        if (!is_value || !ReadPath(e.operands[side], is_computed, fact.path)) continue;
        if (is_computed && !fact.path.is_after) continue;  // both sides are of the state before: a formula
        is_next_said_ |= fact.path.is_after;
        (is_computed ? step.terms.facts : step.facts).push_back(std::move(fact));
        return true;
      }
    }
    return false;
  }

  // x, x[e].f, x'[e], x[e]': a place of the spec's state. Its steps are known from the event; or, with `may_compute`,
  // from the state before the step, of which what stands in front of a prime does not speak.
  bool ReadPath(ExprId id, bool may_compute, RulePath& path) {
    const Expr& e = mapping_.expr(id);
    switch (e.kind) {
      case ExprKind::kVariable:
        path.variable = mapping_.spec->variables[e.variable.index].name;
        return e.variable.index != event_;
      case ExprKind::kPrime: path.is_after = true; return ReadPath(e.operands[0], false, path);
      case ExprKind::kField:
        if (!ReadPath(e.operands[0], may_compute, path)) return false;
        path.steps.push_back({{}, e.text});
        return true;
      case ExprKind::kFunctionApply:
        if (!(may_compute ? IsValueBefore(e.operands[1]) : IsValueOfEvent(e.operands[1]))) return false;
        if (!ReadPath(e.operands[0], may_compute, path)) return false;
        path.steps.push_back({e.operands[1], {}});
        return true;
      default: return false;
    }
  }

  void Fail(const tla::Span& span, std::string found, std::string rule) {
    has_failed_ = true;
    diagnostics_.Add(DiagnosticKind::kLevel, span, {.found = std::move(found), .expected = std::move(rule)});
  }

  const Program& spec_;
  const Program& mapping_;
  tla::Diagnostics& diagnostics_;
  program::ExprFacts facts_;
  std::uint32_t event_ = 0;  // its slot in the mapping's state
  std::vector<Rule> rules_;
  // Of the rule being read.
  bool is_next_said_ = false;  // a place of the state after the step
  bool is_stutter_ = false;    // UNCHANGED of all variables
  bool is_any_step_ = false;   // Next itself
  bool is_composed_ = false;
  bool has_failed_ = false;
};

}  // namespace

std::vector<Rule> ReadRules(const Program& spec, const Program& mapping, tla::Diagnostics& diagnostics) {
  return RuleReader(spec, mapping, diagnostics).Read();
}

}  // namespace kelpie::observe
