#include "checker/observe/mapping/mapping_formula.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checker/observe/stuttering.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

bool IsInfiniteSet(const Expr& e) {
  return IsBuiltin(e, {Builtin::kNat, Builtin::kIntSet, Builtin::kStringSet, Builtin::kSeq});
}

class MappingExpander {
 public:
  MappingExpander(const Program& spec, program::ExprEditor& editor, UseFinder& uses, tla::Diagnostics& diagnostics)
      : spec_(spec),
        module_(*editor.program()),
        editor_(editor),
        uses_(uses),
        diagnostics_(diagnostics),
        exprs_max_(module_.spec->exprs.size() + kAddedMax) {}

  MappingFormula Run(ExprId body) {
    std::vector<Index> rules;
    AddRules(body, rules);
    formula_.root = Join(Kind::kAny, body, std::move(rules));
    if (unfolded_count_ > kUnfoldedMax) {
      FailAsTooLarge(editor_.expr(body).span);
    } else if (SizeAsTree() > kTreeSizeMax) {
      Fail(editor_.expr(body).span, "the mapping is too large once its nested Repeats are written out",
           "at most 100,000,000 parts; write smaller bounds as numbers");
    }
    std::vector<bool> is_marked(formula_.nodes.size());
    MarkBesideStep(formula_.root, false, is_marked);
    return std::move(formula_);
  }

 private:
  using Index = MappingFormula::Index;
  using Kind = MappingFormula::Kind;
  using Node = MappingFormula::Node;
  using RepeatPart = MappingFormula::RepeatPart;
  static constexpr std::size_t kAddedMax = 200'000;       // expressions and nodes
  static constexpr std::size_t kUnfoldedMax = 2'000'000;  // an argument counts wherever its parameter stands
  static constexpr std::size_t kDepthMax = 300;
  static constexpr std::uint64_t kTreeSizeMax = 100'000'000;

  struct Place {
    std::optional<tla::Span> negation = {};  // the formula that negates this part
    bool is_test = false;                    // inside the condition of an IF
    bool is_conjunct = false;                // only conjunctions lie between it and its rule
    std::size_t depth = 0;
    bool is_outer = false;  // a condition here is one of Rule::outer_conditions

    [[nodiscard]] Place Inner() const { return {negation, is_test, false, depth + 1}; }
    [[nodiscard]] Place Negated(const tla::Span& by) const {
      return {negation ? std::nullopt : std::optional(by), is_test, false, depth + 1};
    }
    [[nodiscard]] Place Test() const { return {std::nullopt, true, false, depth + 1}; }
  };

  [[nodiscard]] bool IsInlined(const Expr& e) const {
    return e.kind == ExprKind::kApply && uses_.IsOwn(e.definition) &&
           !module_.spec->definition(e.definition).is_recursive;
  }
  [[nodiscard]] bool is_too_large() const {
    return module_.spec->exprs.size() > exprs_max_ || formula_.nodes.size() > kAddedMax ||
           unfolded_count_ > kUnfoldedMax;
  }
  bool IsCondition(ExprId id) { return uses_.Of(id).is_of_event(); }

  void AddRules(ExprId id, std::vector<Index>& rules) {
    const Expr e = editor_.expr(id);
    if (e.kind == ExprKind::kOr && !is_too_large()) {
      for (const ExprId operand : e.operands) AddRules(operand, rules);
    } else if (IsInlined(e) && e.operands.empty() && !IsCondition(id)) {
      AddRules(editor_.Inline(id), rules);
    } else {
      rules.push_back(Expand(id, {.is_conjunct = true, .is_outer = true}));
      formula_.rules.push_back({rules.back(), e.span, std::exchange(outer_conditions_, {})});
    }
  }

  Index Expand(ExprId id, const Place& place) {
    const Expr e = editor_.expr(id);
    if (is_too_large() || place.depth > kDepthMax) return FailAsTooLarge(e.span);
    Place same = place;
    ++same.depth;
    same.is_outer = place.is_outer && e.kind == ExprKind::kApply && e.operands.empty() && !IsCondition(id);
    if (place.is_outer && e.kind != ExprKind::kAnd && IsCondition(id)) {
      const Index condition = Expand(id, same);
      // In `event.op = "panic" /\ FALSE` the constant part looks like a refusal, so it counts as an inner condition.
      if (uses_.Of(id).reads_event) outer_conditions_.push_back(condition);
      return condition;
    }
    if (IsInlined(e)) return Expand(editor_.Inline(id), same);
    switch (e.kind) {
      case ExprKind::kLabel: return Expand(e.operands[0], same);
      case ExprKind::kLet: return Expand(editor_.OpenLet(id), same);
      case ExprKind::kAnd:
      case ExprKind::kOr: return Junction(id, e, place);
      case ExprKind::kIf: return Choice(id, {{e.operands[0], e.operands[1]}, {{}, e.operands[2]}}, place);
      case ExprKind::kCase: return Choice(id, e.arms, place);
      default: break;
    }
    if (IsBuiltin(e, Builtin::kNot) && IsCompound(e.operands[0]) && !uses_.Of(id).reads_next())
      return Expand(e.operands[0], place.Negated(e.span));
    if (IsBuiltin(e, Builtin::kImplies)) return Implication(id, e, place);
    if (place.negation || place.is_test || (IsCondition(id) && !uses_.Of(id).composition)) return Leaf(id, place);
    if (IsBuiltin(e, Builtin::kRepeat)) return Repetition(id, e, place);
    switch (e.kind) {
      case ExprKind::kExists: return Exists(id, e, place);
      case ExprKind::kCompose: return Join(Kind::kCompose, id, ExpandEach(e.operands, place.Inner()));
      case ExprKind::kUnchanged: return Unchanged(e.operands[0], e.span);
      case ExprKind::kSquareAction: return Square(id, e, place);
      case ExprKind::kAngleAction: {
        const ExprId changed =
            editor_.Add(Builtin::kNot, {editor_.Add(ExprKind::kUnchanged, {e.operands[1]}, e.span)}, e.span);
        return Join(Kind::kAll, id, {Expand(e.operands[0], place.Inner()), Leaf(changed, place)});
      }
      case ExprKind::kPrime: return Primed(e.operands[0], place.depth);
      default: return Leaf(id, place);
    }
  }

  [[nodiscard]] bool IsCompound(ExprId id) const {
    const Expr& e = editor_.expr(id);
    if (e.kind == ExprKind::kBuiltin) return e.builtin == Builtin::kNot || e.builtin == Builtin::kImplies;
    return IsInlined(e) || e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr || e.kind == ExprKind::kIf ||
           e.kind == ExprKind::kCase || e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel;
  }

  std::vector<Index> ExpandEach(const std::vector<ExprId>& operands, const Place& place) {
    std::vector<Index> nodes;
    nodes.reserve(operands.size());
    for (const ExprId operand : operands) nodes.push_back(Expand(operand, place));
    return nodes;
  }

  Index Junction(ExprId id, const Expr& e, const Place& place) {
    Place inner = place.Inner();
    if ((e.kind == ExprKind::kAnd) != place.negation.has_value()) {
      inner.is_conjunct = place.is_conjunct;
      inner.is_outer = place.is_outer;
      return Join(Kind::kAll, id, ExpandEach(e.operands, inner));
    }
    if (IsCondition(id) || !(place.negation || place.is_test)) {
      std::vector<Index> disjuncts = ExpandEach(e.operands, inner);
      for (std::size_t i = 0; i < disjuncts.size(); ++i)
        formula_.nodes[disjuncts[i]].disjunct = editor_.expr(e.operands[i]).span;
      return Simplest(Join(Kind::kAny, id, std::move(disjuncts)), id, place);
    }
    // An operand of a test is evaluated only where those before it have not decided.
    Index rest = Expand(e.operands.back(), inner);
    for (std::size_t i = e.operands.size() - 1; i-- > 0;) {
      const Index undecided = Join(Kind::kAll, id, {Expand(e.operands[i], inner.Negated(e.span)), rest});
      rest = Join(Kind::kAny, id, {Expand(e.operands[i], inner), undecided});
    }
    return Simplest(rest, id, place);
  }

  // The first arm whose guard holds. Without OTHER there is no branch where none does.
  Index Choice(ExprId id, const std::vector<resolve::CaseArm>& arms, const Place& place) {
    const tla::Span span = editor_.expr(id).span;
    const bool has_other = !arms.back().guard.is_valid();
    Index rest = has_other ? Expand(arms.back().value, place.Inner()) : Join(Kind::kAny, id, {});
    formula_.nodes[rest].must_split |= !has_other;
    for (std::size_t i = arms.size() - (has_other ? 1 : 0); i-- > 0;) {
      const Place test = place.Test();
      const Index taken = Join(Kind::kAll, id, {Expand(arms[i].guard, test), Expand(arms[i].value, place.Inner())});
      if (editor_.expr(id).kind == ExprKind::kCase) formula_.nodes[taken].disjunct = SpanOf(arms[i]);
      rest = Join(Kind::kAny, id, {taken, Join(Kind::kAll, id, {Expand(arms[i].guard, test.Negated(span)), rest})});
    }
    return Simplest(rest, id, place);
  }

  [[nodiscard]] tla::Span SpanOf(const resolve::CaseArm& arm) const {
    const tla::Span& guard = editor_.expr(arm.guard).span;
    const tla::Span& value = editor_.expr(arm.value).span;
    // An argument that was substituted for either part stands elsewhere.
    const bool is_in_order =
        guard.file == value.file && std::pair(guard.line, guard.column) < std::pair(value.line, value.column);
    return is_in_order ? tla::Span{guard.file, guard.line, guard.column, value.end_line, value.end_column}
                       : tla::Span();
  }

  Index Implication(ExprId id, const Expr& e, const Place& place) {
    const Index conclusion = Expand(e.operands[1], place.Inner());
    if (place.negation) return Join(Kind::kAll, id, {Expand(e.operands[0], place.Test()), conclusion});
    const Index idle = Expand(e.operands[0], place.Test().Negated(e.span));
    if (IsCondition(id)) return Join(Kind::kAny, id, {idle, conclusion});
    // One that primes a variable is a formula about a step, whatever its premise is.
    if (uses_.Of(id).primes && !formula_.nodes[conclusion].has_action) return Leaf(id, place);
    const Index active = Join(Kind::kAll, id, {Expand(e.operands[0], place.Test()), conclusion});
    return Simplest(Join(Kind::kAny, id, {idle, active}), id, place);
  }

  bool ReadsOpenSlot(ExprId id) {
    return std::ranges::any_of(uses_.Of(id).bound, [&](std::uint32_t slot) { return open_slots_.contains(slot); });
  }

  Index Exists(ExprId id, const Expr& e, const Place& place) {
    program::ExprEditor::Scope scope;
    std::vector<Index> parts;
    const auto bind = [&](const resolve::Bound& bound) {
      const std::uint32_t slot = editor_.AddVariable("(bound)", bound.span);
      const ExprId set = bound.set.is_valid() ? editor_.Substitute(bound.set, scope) : ExprId();
      if (!set.is_valid() || IsInfiniteSet(editor_.expr(set)) || uses_.Of(set).reads_next() || ReadsOpenSlot(set))
        open_slots_.insert(slot);
      if (set.is_valid()) {
        parts.push_back(Leaf(editor_.Add(Builtin::kIn, {editor_.Variable(slot, {}), set}, bound.span), {}));
      }
      return editor_.Variable(slot, {});
    };
    for (const resolve::Bound& bound : e.bounds) {
      const ExprId tuple = bound.is_tuple ? bind(bound) : ExprId();
      std::int64_t position = 0;
      for (const resolve::LocalId local : bound.locals) {
        if (!bound.is_tuple) {
          scope.locals[local.index] = bind(bound);
          continue;
        }
        const ExprId index = editor_.Add({.kind = ExprKind::kInt, .span = bound.span, .integer = ++position});
        scope.locals[local.index] = editor_.Add(ExprKind::kFunctionApply, {tuple, index}, bound.span);
      }
    }
    parts.push_back(Expand(editor_.Substitute(e.operands[0], scope), place.Inner()));
    const Index all = Join(Kind::kAll, id, std::move(parts));
    const auto has_set = [](const resolve::Bound& bound) { return bound.set.is_valid(); };
    formula_.nodes[all].must_split |= !std::ranges::all_of(e.bounds, has_set);
    const Index simplest = Simplest(all, id, place);
    const std::vector<Index>& children = formula_.nodes[all].children;
    if (simplest != all && children.size() == 2) {
      const ExprId membership = formula_.nodes[children.front()].expr;
      const std::uint32_t slot = editor_.expr(editor_.expr(membership).operands[0]).variable.index;
      formula_.existentials.push_back({formula_.nodes[simplest].expr, slot, membership});
      AddConjuncts(children.back(), formula_.existentials.back().conjuncts);
    }
    return simplest;
  }

  void AddConjuncts(Index index, std::vector<ExprId>& conjuncts) const {
    const Node& node = formula_.nodes[index];
    if (node.kind != Kind::kAll) return conjuncts.push_back(node.expr);
    for (const Index child : node.children) AddConjuncts(child, conjuncts);
  }

  // Repeat(A, low, high) is a disjunction over the counts: UNCHANGED, A, A \cdot A and so on. The compositions share
  // their factors. Bounds that are no literals are asserted to be valid, so that they never cause a line to be ignored.
  Index Repetition(ExprId id, const Expr& e, const Place& place) {
    constexpr std::int64_t kCountMax = 64;
    constexpr const char* kRule =
        "Repeat(A, low, high) needs 0 <= low <= high <= 64; for more steps, compose several with \\cdot";
    const auto number = [&](std::int64_t value) { return editor_.Add({.kind = ExprKind::kInt, .integer = value}); };
    const auto within = [&](ExprId value, ExprId from, ExprId to) {
      return editor_.Add(Builtin::kIn, {value, editor_.Add(Builtin::kInterval, {from, to}, e.span)}, e.span);
    };
    const ExprId low = e.operands[1];
    const ExprId high = e.operands[2];
    const auto is_small = [&](ExprId bound) {
      return editor_.expr(bound).kind == ExprKind::kInt && editor_.expr(bound).text.empty();
    };
    const bool is_fixed = is_small(low) && is_small(high);
    const std::int64_t first = is_fixed ? editor_.expr(low).integer : 0;
    const std::int64_t last = is_fixed ? editor_.expr(high).integer : kCountMax;
    if (first < 0 || first > last || last > kCountMax) return Fail(e.span, "these bounds cannot be used", kRule);
    const bool has_rounds = !ReadsOpenSlot(e.operands[0]);
    std::vector<Index> factors;
    std::vector<Index> counts;
    for (std::int64_t count = 0; count <= last; ++count) {
      if (count > 0 && last > 1) factors.push_back(Expand(e.operands[0], place.Inner()));
      if (count < first) continue;
      const Index steps = count == 0   ? Leaf(UnchangedSlots(uses_.SlotsOf(UseFinder::Slot::kSpec), e.span), {})
                          : count == 1 ? Expand(e.operands[0], place.Inner())
                                       : Join(Kind::kCompose, id, factors);
      if (count > 1) formula_.nodes[Mark(steps, RepeatPart::kRounds)].has_rounds = has_rounds;
      const auto allowed = [&] { return Mark(Leaf(within(number(count), low, high), {}), RepeatPart::kBounds); };
      counts.push_back(is_fixed ? steps : Join(Kind::kAll, id, {allowed(), steps}));
    }
    const Index any = Join(Kind::kAny, id, std::move(counts));
    formula_.nodes[any].must_split = true;
    if (is_fixed) return Mark(any, RepeatPart::kWhole);
    const ExprId is_valid =
        editor_.Add(ExprKind::kAnd, {within(high, number(0), number(kCountMax)), within(low, number(0), high)}, e.span);
    const ExprId rule = editor_.Add({.kind = ExprKind::kString, .text = kRule});
    const Index asserted = Leaf(editor_.Add(Builtin::kAssert, {is_valid, rule}, e.span), {});
    const Index invalid = Join(Kind::kAll, id, {Leaf(editor_.Add(Builtin::kNot, {is_valid}, e.span), {}), asserted});
    return Mark(Join(Kind::kAny, id, {any, invalid}), RepeatPart::kWhole);
  }

  Index Mark(Index index, RepeatPart part) {
    formula_.nodes[index].repeat_part = part;
    return index;
  }

  ExprId UnchangedSlots(const std::vector<std::uint32_t>& slots, const tla::Span& span) {
    std::vector<ExprId> variables;
    variables.reserve(slots.size());
    for (const std::uint32_t slot : slots) variables.push_back(editor_.Variable(slot, {}));
    return editor_.Add(ExprKind::kUnchanged, {editor_.Add(ExprKind::kTuple, std::move(variables), span)}, span);
  }

  // A variable of the mapping gets its next value from an equation.
  Index Unchanged(ExprId subject, const tla::Span& span) {
    const ExprId whole = editor_.Add(ExprKind::kUnchanged, {subject}, span);
    const Uses& uses = uses_.Of(subject);
    if (uses.own.empty() || !program::IsVariables(module_, subject)) return Leaf(whole, {});
    std::vector<Index> parts;
    if (!uses.state.empty()) parts.push_back(Leaf(UnchangedSlots({uses.state.begin(), uses.state.end()}, span), {}));
    for (const std::uint32_t slot : uses.own) {
      const ExprId variable = editor_.Variable(slot, {});
      const ExprId next = editor_.Add(ExprKind::kPrime, {variable}, {});
      parts.push_back(Leaf(editor_.Add(Builtin::kEqual, {next, variable}, span), {}));
    }
    return Join(Kind::kAll, whole, std::move(parts));
  }

  // [A]_v allows a step of Next that leaves v alone, and no step at all.
  Index Square(ExprId id, const Expr& e, const Place& place) {
    const std::vector<std::uint32_t> all = uses_.SlotsOf(UseFinder::Slot::kSpec);
    std::vector<Index> branches = {Expand(e.operands[0], place.Inner()), Unchanged(e.operands[1], e.span)};
    const bool is_all =
        program::IsVariables(module_, e.operands[1]) && uses_.Of(e.operands[1]).state.size() == all.size();
    if (!is_all) branches.push_back(Leaf(UnchangedSlots(all, e.span), {}));
    return Join(Kind::kAny, id, std::move(branches));
  }

  // (P /\ Q)' is P' /\ Q', so that a report can name the false one.
  Index Primed(ExprId id, std::size_t depth) {
    const Expr e = editor_.expr(id);
    if (depth < kDepthMax && !is_too_large() && !IsCondition(id)) {
      if (IsInlined(e)) return Primed(editor_.Inline(id), depth + 1);
      if (e.kind == ExprKind::kAnd) {
        std::vector<Index> parts;
        parts.reserve(e.operands.size());
        for (const ExprId operand : e.operands) parts.push_back(Primed(operand, depth + 1));
        return Join(Kind::kAll, id, std::move(parts));
      }
    }
    return AddLeaf(Kind::kFormula, editor_.Add(ExprKind::kPrime, {id}, e.span), {});
  }

  // Inlines the definitions through which a value reads the event, so that its fields are visible.
  ExprId Unfold(ExprId id, std::size_t depth) {
    const Uses& uses = uses_.Of(id);
    if ((!uses.reads_event && uses.bound.empty()) || depth > kDepthMax || is_too_large()) return id;
    ++unfolded_count_;
    Expr e = editor_.expr(id);
    if (IsInlined(e)) return UnfoldApplication(id, depth);
    if (e.kind == ExprKind::kLet) return Unfold(editor_.OpenLet(id), depth + 1);
    if (!e.bounds.empty()) return id;
    const std::vector<ExprId> operands = e.operands;
    for (ExprId& operand : e.operands) operand = Unfold(operand, depth + 1);
    return e.operands == operands ? id : editor_.Add(std::move(e));
  }

  ExprId UnfoldApplication(ExprId id, std::size_t depth) {
    UnfoldedOperators& unfolded = formula_.unfolded;
    const std::size_t first_copy = module_.spec->exprs.size();
    const ExprId inlined = editor_.Inline(id);
    for (std::size_t i = first_copy; i < module_.spec->exprs.size(); ++i)
      unfolded.open_spans.push_back(module_.spec->exprs[i].span);
    const ExprId body = Unfold(inlined, depth + 1);
    if (editor_.expr(id).operands.empty() && !unfolded.bodies.contains(body)) return body;
    Expr root = editor_.expr(body);
    root.span = editor_.expr(id).span;
    const ExprId named = editor_.Add(std::move(root));
    unfolded.bodies.emplace(named, body);
    return named;
  }

  Index Leaf(ExprId written, const Place& place) {
    ExprId id = IsInlined(editor_.expr(written)) ? written : Unfold(written, 0);
    const Expr e = editor_.expr(id);
    const Uses& uses = uses_.Of(id);
    if (e.level > resolve::Level::kAction) {
      return Fail(e.span, "a formula about whole behaviors says nothing of one event",
                  "a conjunct is about `event`, the state before the step and the state after it");
    }
    if (uses.composition) {
      return Fail(*uses.composition, "`\\cdot` or Repeat stands inside a formula that is evaluated as a whole",
                  "it may stand under /\\, \\/, \\E, THEN, ELSE, CASE, LET and definitions that are not recursive");
    }
    if (uses.is_of_event()) {
      if (const std::string* name = place.is_conjunct ? ObservedConstant(e) : nullptr) {
        return Fail(
            e.span, *name + " is a constant, which no event shows",
            "a rule shows variables; to choose events by a constant, write it on the right: event... = " + *name);
      }
      return AddLeaf(Kind::kCondition, id, place);
    }
    if (place.negation) id = editor_.Add(Builtin::kNot, {id}, *place.negation);
    const bool may_name = e.kind == ExprKind::kApply && uses.primes && !place.negation && !place.is_test &&
                          !module_.spec->definition(e.definition).is_local;
    const auto named =
        may_name ? spec_.spec->FindDefinition(module_.spec->definition(e.definition).name) : std::nullopt;
    if (named && IsCheck(*named, id)) {
      const Index leaf = AddLeaf(Kind::kFormula, id, place);
      Node& check = formula_.nodes[leaf];
      check.is_check = check.must_split = true;
      check.primes = check.always_primes = false;
      return leaf;
    }
    return AddLeaf(!named ? Kind::kFormula : spec_.Body(*named) == spec_.next ? Kind::kNext : Kind::kAction, id, place);
  }

  // Every specification allows a stuttering step, so such an operator needs no place in Next.
  [[nodiscard]] bool IsCheck(resolve::DefinitionId named, ExprId application) const {
    return spec_.Body(named) != spec_.next && spec_.FindClaimable(spec_.spec->definition(named).name) == nullptr &&
           OnlyStutters(module_, application);
  }

  // `N = event.n` reads like an observation; `event.node = N` selects lines.
  [[nodiscard]] const std::string* ObservedConstant(const Expr& e) const {
    if (!IsBuiltin(e, Builtin::kEqual)) return nullptr;
    for (const ExprId side : e.operands) {
      const Expr* shown = &editor_.expr(side);
      const bool is_primed = shown->kind == ExprKind::kPrime;
      if (is_primed) shown = &editor_.expr(shown->operands[0]);
      if (shown->kind == ExprKind::kConstant && (side == e.operands[0] || is_primed))
        return &module_.spec->constants[shown->constant.index].name;
    }
    return nullptr;
  }

  Index AddLeaf(Kind kind, ExprId id, const Place& place) {
    const Uses& uses = uses_.Of(id);
    Node node{.kind = kind, .expr = id, .uses = &uses};
    node.is_negated = kind == Kind::kCondition && place.negation;
    node.is_test = place.is_test;
    node.has_action = kind == Kind::kAction || kind == Kind::kNext || !uses.own_primed.empty();
    node.primes = node.always_primes = uses.primes;
    node.must_split = node.has_action || kind == Kind::kCondition || uses.has_choose || !uses.own.empty() ||
                      editor_.expr(id).kind == ExprKind::kUnchanged;
    return Add(std::move(node));
  }

  Index Join(Kind kind, ExprId id, std::vector<Index> children) {
    Node node{.kind = kind, .expr = id, .children = std::move(children)};
    node.has_action = node.must_split = kind == Kind::kCompose;
    node.always_primes = kind == Kind::kAny;
    for (const Index index : node.children) {
      const Node& child = formula_.nodes[index];
      node.has_action |= child.has_action;
      node.primes |= child.primes;
      node.must_split |= child.must_split;
      node.always_primes =
          kind == Kind::kAny ? node.always_primes && child.always_primes : node.always_primes || child.always_primes;
    }
    return Add(std::move(node));
  }

  // The expansion of a formula, or the formula itself where no branch would be treated in its own way.
  Index Simplest(Index expanded, ExprId id, const Place& place) {
    const Node& node = formula_.nodes[expanded];
    if (node.must_split || node.primes != node.always_primes) return expanded;
    const Index leaf = Leaf(id, place);
    formula_.nodes[leaf].expansion = expanded;
    return leaf;
  }

  // What a line may cost: the counts of a Repeat share their factors, but each count decides them again.
  [[nodiscard]] std::uint64_t SizeAsTree() const {
    if (is_too_large()) return 0;  // which has its own error
    std::vector<std::uint64_t> sizes;
    for (const Node& node : formula_.nodes) {
      std::uint64_t size = 1;
      for (const Index child : node.children) size += sizes[child];
      sizes.push_back(std::min(size, kTreeSizeMax + 1));
    }
    return sizes[formula_.root];
  }

  // Only factors have several parents, and they are beside no step in any of them.
  void MarkBesideStep(Index index, bool is_beside, std::vector<bool>& is_marked) {
    if (is_marked[index]) return;
    is_marked[index] = true;
    Node& node = formula_.nodes[index];
    node.is_beside_step = is_beside;
    const auto names_step = [&](Index child) {
      return formula_.nodes[child].kind == Kind::kAction || formula_.nodes[child].kind == Kind::kNext;
    };
    if (node.kind == Kind::kAll) is_beside = is_beside || std::ranges::any_of(node.children, names_step);
    for (const Index child : node.children) MarkBesideStep(child, is_beside && node.kind != Kind::kCompose, is_marked);
  }

  Index Add(Node node) {
    formula_.nodes.push_back(std::move(node));
    return static_cast<Index>(formula_.nodes.size() - 1);
  }

  Index Fail(const tla::Span& span, std::string found, std::string rule) {
    if (std::exchange(last_failure_, found) != found)
      diagnostics_.Add(tla::DiagnosticKind::kLevel, span, {.found = std::move(found), .expected = std::move(rule)});
    return Add({.must_split = true});
  }

  Index FailAsTooLarge(const tla::Span& span) {
    return Fail(span, "the mapping is too large once its definitions are expanded",
                "at most 200,000 expressions, nested at most 300 deep, and 2,000,000 with each argument written out");
  }

  const Program& spec_;
  const Program& module_;
  program::ExprEditor& editor_;
  UseFinder& uses_;
  tla::Diagnostics& diagnostics_;
  std::size_t exprs_max_;
  std::size_t unfolded_count_ = 0;
  MappingFormula formula_;
  std::vector<Index> outer_conditions_;  // of the rule that is being expanded
  std::set<std::uint32_t> open_slots_;   // variables of \E whose set cannot be listed before the first step
  std::string last_failure_;             // an inlined definition repeats its error
};

}  // namespace

MappingFormula ExpandMapping(const Program& spec, program::ExprEditor& editor, UseFinder& uses, ExprId body,
                             tla::Diagnostics& diagnostics) {
  return MappingExpander(spec, editor, uses, diagnostics).Run(body);
}

}  // namespace kelpie::observe
