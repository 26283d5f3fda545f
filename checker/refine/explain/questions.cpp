#include "checker/refine/explain/questions.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>

#include "checker/refine/explain/part_values.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::ResolvedSpec;
using Part = eval::ConjunctValue::Part;

bool Mentions(const Value& value, const Value& wanted) {
  return eval::Same(value, wanted) || (!value.is_scalar() && std::ranges::any_of(value.items(), [&](const Value& item) {
           return Mentions(item, wanted);
         }));
}

// A number by itself is as likely a count or a limit as an id.
bool MentionsAll(const Value& element, const Value& values) {
  return !element.is_integer() &&
         std::ranges::all_of(values.items(), [&](const Value& wanted) { return Mentions(element, wanted); });
}

namespace {

constexpr int kDefinitionsMax = 8;  // nested ones that are looked into
constexpr int kOperatorsMax = 2;    // the same, for the operators that a formula applies

// A false formula or one of its causes.
struct ShownFormula {
  const ResolvedSpec* module = nullptr;  // null: its expression was not found
  ExprId expr;
  std::vector<Part> parts;
  bool is_true = false;
  std::vector<Part> inner_parts = {};  // of the cause after it
};

// The innermost of each false formula first.
std::vector<ShownFormula> ShownFormulas(const ResolvedSpec& spec, const ResolvedSpec* mapping,
                                        const Explanation& explanation) {
  const auto locate = [&](ExprId expr, const tla::Span& span, const std::vector<Part>& parts, bool is_true) {
    if (expr.is_valid()) return ShownFormula{&spec, expr, parts, is_true};
    for (const ResolvedSpec* module : {mapping, &spec}) {
      for (std::uint32_t i = 0; module != nullptr && span.is_known() && i < module->exprs.size(); ++i) {
        if (module->exprs[i].span == span) return ShownFormula{module, ExprId{i}, parts, is_true};
      }
    }
    return ShownFormula{nullptr, {}, parts, is_true};
  };
  std::vector<ShownFormula> all;
  const auto add = [&](ShownFormula whole, const std::vector<eval::ConjunctValue::Cause>& causes) {
    std::vector<ShownFormula> chain = {std::move(whole)};
    for (const auto& cause : causes) {
      chain.back().inner_parts = cause.parts;
      chain.push_back(locate(cause.expr, cause.span, cause.parts, cause.is_true));
    }
    // The conditions that chose a branch come after the formulas that decide.
    std::ptrdiff_t deciding = 1;
    for (const auto& cause : causes) {
      if (cause.role != eval::ConjunctValue::Cause::Role::kReason) break;
      ++deciding;
    }
    std::reverse(chain.begin(), chain.begin() + deciding);
    all.insert(all.end(), chain.begin(), chain.end());
  };
  for (const eval::ConjunctValue& conjunct : explanation.conjuncts) {
    if (conjunct.truth == eval::ConjunctValue::Truth::kFalse)
      add(locate(conjunct.expr, {}, conjunct.parts, false), conjunct.causes);
  }
  if (const auto& formula = explanation.formula) add(locate({}, formula->span, formula->parts, false), formula->causes);
  if (explanation.clause.is_known() || !explanation.clause_parts.empty())
    add({nullptr, {}, explanation.clause_parts}, explanation.clause_causes);
  return all;
}

std::optional<observe::StatePath> PathOf(const ResolvedSpec& spec, const Part& part) {
  const auto variable = part.variable.empty() || part.is_primed ? std::nullopt : spec.FindVariable(part.variable);
  return variable ? std::optional(observe::StatePath{variable->index, part.path}) : std::nullopt;
}

bool AreSamePath(const observe::StatePath& a, const observe::StatePath& b) {
  return a.slot == b.slot && std::ranges::equal(a.steps, b.steps, eval::ValueSame());
}

bool IsPathWithin(const observe::StatePath& inner, const observe::StatePath& outer) {
  return inner.slot == outer.slot && inner.steps.size() >= outer.steps.size() &&
         std::equal(outer.steps.begin(), outer.steps.end(), inner.steps.begin(), eval::ValueSame());
}

// Whether the value that a place had before the step has a part in the value that the specification has there.
bool MattersFor(const observe::Mismatch& mismatch, const Explanation& explanation) {
  const Value* const was = observe::ValueAt(explanation.before, mismatch.path);
  if (was == nullptr) return false;
  if (!mismatch.expected || !mismatch.remark.empty() || eval::Same(*was, *mismatch.expected)) return true;
  const auto conjunct =
      std::ranges::find(explanation.conjuncts, eval::ConjunctValue::Truth::kFalse, &eval::ConjunctValue::truth);
  const bool has_conjunct = conjunct != explanation.conjuncts.end();
  const std::vector<Part>& parts = has_conjunct ? conjunct->parts : explanation.clause_parts;
  if (parts.empty()) return !has_conjunct && !explanation.clause.is_known();
  // Every EXCEPT reads the whole variable, so that counts only if it is the place.
  for (observe::StatePath path = mismatch.path;; path.steps.pop_back()) {
    const Value& read = *observe::ValueAt(explanation.before, path);
    if (std::ranges::any_of(parts, [&](const Part& part) { return !part.is_primed && eval::Same(part.value, read); }))
      return true;
    if (path.steps.size() <= 1) return false;
  }
}

// The first few elements that only one of two sets has, or only the first one.
std::vector<Value> FewDifferences(const Value& first, const Value& second, bool is_of_first_only) {
  constexpr std::size_t kFew = 2;
  std::vector<Value> elements;
  if (!first.is_set() || !second.is_set()) return elements;
  first.ForEachDifference(second, [&](const Value& element, bool is_in_first) {
    if (is_in_first || !is_of_first_only) elements.push_back(element);
    return elements.size() < kFew;
  });
  return elements;
}

bool UsesName(const ResolvedSpec& spec, ExprId id, const std::string& name, int depth) {
  const Expr& e = spec.expr(id);
  bool uses = e.kind == ExprKind::kLocal && spec.local_names[e.local.index] == name;
  if (e.kind == ExprKind::kApply && e.operands.empty() && spec.definition(e.definition).is_local &&
      depth < kDefinitionsMax)
    uses = UsesName(spec, spec.definition(e.definition).body, name, depth + 1);
  resolve::ForEachPart(e, [&](ExprId part) { uses = uses || UsesName(spec, part, name, depth); });
  return uses;
}

class QuestionFinder {
 public:
  explicit QuestionFinder(const ResolvedSpec& spec) : spec_(spec) {}

  void AddElements(const ShownFormula& formula) {
    if (formula.module == nullptr) return;
    AddWitnesses(formula);
    Visit(formula, formula.expr);
    FindWholeReads(formula, formula.expr);
  }

  // The paths that the formulas read and the mismatches depend on. Requires: all elements have been added.
  void AddValues(const std::vector<ShownFormula>& formulas, const std::vector<observe::Mismatch>& mismatches,
                 const Explanation& explanation) {
    const auto clause = std::ranges::find(spec_.exprs, explanation.clause, &Expr::span);
    if (explanation.clause.is_known() && clause != spec_.exprs.end()) {
      const ExprId id{static_cast<std::uint32_t>(clause - spec_.exprs.begin())};
      FindWholeReads({&spec_, id, explanation.clause_parts}, id);
    }
    // A mismatch names the entry of an EXCEPT that matters.
    std::vector<observe::StatePath> read = mismatches.empty() ? updated_ : std::vector<observe::StatePath>();
    for (const ShownFormula& formula : formulas) {
      for (const Part& part : formula.parts) {
        if (std::optional<observe::StatePath> path = PathOf(spec_, part)) read.push_back(std::move(*path));
      }
    }
    std::erase_if(questions_, [&](const Question& question) {
      observe::StatePath entry = question.path;
      entry.steps.push_back(question.element);
      return question.kind == Question::Kind::kKey &&
             std::ranges::any_of(read, [&](const observe::StatePath& path) { return IsPathWithin(path, entry); });
    });
    std::vector<observe::StatePath> entries = read;
    for (const observe::Mismatch& mismatch : mismatches) entries.push_back(mismatch.path);
    for (const observe::StatePath& path : read) {
      if (HasElementIn(path) || !IsAboutEntries(path, entries, explanation.changes)) Add({.path = path});
    }
    for (const observe::Mismatch& mismatch : mismatches) {
      // No part shows the entries that [k \in S |-> f[k]] reads.
      const auto holds_it = [&](const observe::StatePath& path) { return IsPathWithin(mismatch.path, path); };
      const bool may_be_read = has_function_constructor_ && std::ranges::any_of(read, holds_it) &&
                               observe::ValueAt(explanation.before, mismatch.path) != nullptr;
      if (may_be_read || MattersFor(mismatch, explanation)) Add({.path = mismatch.path});
    }
  }

  // The step itself explains an element that it adds or removes.
  void AddElements(const observe::Mismatch& mismatch, const eval::State& before) {
    const Value* const was = observe::ValueAt(before, mismatch.path);
    if (was == nullptr || !was->is_set() || !mismatch.found_value || !mismatch.expected) return;
    const Value& shown = *mismatch.found_value;
    const bool is_one_element = !shown.is_set() && !mismatch.remark.empty();
    for (const Value& element :
         is_one_element ? std::vector{shown} : FewDifferences(shown, *mismatch.expected, false)) {
      if (mismatch.expected->is_set() && was->Contains(element) == mismatch.expected->Contains(element))
        Add({Question::Kind::kMember, mismatch.path, element});
    }
  }

  // For the sets and sequences of which no element is in question yet.
  void AddMentions(const ShownFormula& formula, const std::vector<std::pair<std::string, Value>>& arguments) {
    std::vector<Value> names;
    std::vector<Value> numbers;
    const auto add = [&](const Value& value) {
      if (value.is_scalar() ? !value.is_bool() : value.is_function() && value.is_record())
        (value.is_integer() ? numbers : names).push_back(value);
    };
    for (const Part& part : formula.parts) {
      const bool is_of_line = part.variable.empty() && formula.module != &spec_ && part.value.is_scalar();
      if (part.is_local || is_of_line) add(part.value);
    }
    // No part shows an argument that is used only inside a quantifier.
    for (const auto& [name, value] : arguments) {
      if (formula.module == &spec_ && UsesName(spec_, formula.expr, name, 0)) add(value);
    }
    Value values = Value::SetFromSorted({});
    for (const Value& value : names.empty() ? numbers : names) values = values.WithElement(value);
    for (const Part& part : formula.parts) {
      std::optional<observe::StatePath> path = PathOf(spec_, part);
      if (!path || values.size() == 0 || HasElementIn(*path)) continue;
      if (part.value.is_set()) Add({Question::Kind::kMentions, *path, values});
      for (std::size_t i = part.value.is_sequence() ? part.value.size() : 0; i > 0; --i) {
        if (!MentionsAll(part.value.item(i - 1), values)) continue;
        AddItem(*path, i);
        break;
      }
    }
  }

  void Add(Question question) {
    constexpr std::size_t kElementsMax = 6;
    const auto is_same = [&](const Question& other) {
      return other.kind == question.kind && AreSamePath(other.path, question.path) &&
             eval::Same(other.element, question.element);
    };
    const bool is_within_limit = question.kind == Question::Kind::kValue || questions_.size() < kElementsMax;
    if (is_within_limit && std::ranges::none_of(questions_, is_same)) questions_.push_back(std::move(question));
  }

  // What only bounds a quantifier goes behind all other questions.
  [[nodiscard]] std::vector<Question> Take() {
    std::stable_partition(questions_.begin(), questions_.end(), [&](const Question& question) {
      return std::ranges::none_of(bounds_, [&](const auto& bound) { return AreSamePath(bound, question.path); });
    });
    return std::move(questions_);
  }

 private:
  // Whether only some entries of the value at the path matter. Its last writer may have changed others.
  [[nodiscard]] bool IsAboutEntries(const observe::StatePath& path, const std::vector<observe::StatePath>& entries,
                                    const std::vector<ForbiddenChange>& changes) const {
    const std::string location = observe::PathText(spec_.variables[path.slot].name, path.steps);
    const auto is_entry = [&](const auto& other) {
      return other.steps.size() > path.steps.size() && IsPathWithin(other, path);
    };
    const auto changes_entry = [&](const ForbiddenChange& change) {
      return change.location.starts_with(location + ".") || change.location.starts_with(location + "[");
    };
    return std::ranges::none_of(read_whole_, [&](const auto& whole) { return AreSamePath(whole, path); }) &&
           (std::ranges::any_of(entries, is_entry) || std::ranges::any_of(changes, changes_entry));
  }

  // Finds function constructors and the operands whose size matters, except in the set of a bound variable.
  void FindWholeReads(const ShownFormula& formula, ExprId id, int depth = 0) {
    constexpr std::array kSized = {Builtin::kLen,    Builtin::kAppend, Builtin::kTail,
                                   Builtin::kSubSeq, Builtin::kConcat, Builtin::kCardinality};
    const Expr& e = formula.module->expr(id);
    if (e.kind == ExprKind::kPrime) return;
    if (e.kind == ExprKind::kFunction) has_function_constructor_ = true;
    const bool is_sized = e.kind == ExprKind::kBuiltin && std::ranges::count(kSized, e.builtin) > 0;
    for (const ExprId operand : is_sized ? std::span(e.operands) : std::span<const ExprId>()) {
      const Expr& inner = formula.module->expr(operand);
      const bool is_domain = IsBuiltin(inner, Builtin::kDomain);
      for (const Part* part : PlacesAt(formula, is_domain ? inner.operands[0] : operand)) {
        if (std::optional<observe::StatePath> path = PathOf(spec_, *part)) read_whole_.push_back(std::move(*path));
      }
    }
    resolve::ForEachPart(e, [&](ExprId part) {
      if (std::ranges::count(e.bounds, part, &resolve::Bound::set) == 0) FindWholeReads(formula, part, depth);
    });
    if (e.kind != ExprKind::kApply || depth == kOperatorsMax) return;
    if (const ExprId body = formula.module->definition(e.definition).body; body.is_valid())
      FindWholeReads(formula, body, depth + 1);
  }

  // Finds the entries that an EXCEPT reads as @.
  void VisitExcept(const ShownFormula& formula, const Expr& except) {
    for (const resolve::ExceptUpdate& update : except.updates) {
      const auto is_at = [&](const Expr& e) { return e.kind == ExprKind::kAt && e.local == update.at_local; };
      if (std::ranges::none_of(formula.module->exprs, is_at)) continue;
      for (const Part* part : PlacesAt(formula, except.operands[0])) {
        std::optional<observe::StatePath> path = PathOf(spec_, *part);
        const Value* entry = path ? &part->value : nullptr;
        for (const ExprId step : update.path) {
          const std::optional<Value> key = ValueAmong(formula.parts, *formula.module, step);
          entry = key && entry != nullptr && entry->is_function() ? entry->Apply(*key) : nullptr;
          if (path && key) path->steps.push_back(*key);
        }
        if (path && entry != nullptr) updated_.push_back(std::move(*path));
      }
    }
  }

  [[nodiscard]] bool HasElementIn(const observe::StatePath& container) const {
    return std::ranges::any_of(questions_, [&](const Question& one) {
      observe::StatePath path = one.path;
      if (one.kind == Question::Kind::kItem) path.steps.pop_back();
      return AreSamePath(path, container);
    });
  }

  void AddItem(observe::StatePath sequence, std::size_t position) {
    sequence.steps.push_back(Value::Int(static_cast<std::int64_t>(position)));
    Add({Question::Kind::kItem, std::move(sequence)});
  }

  // The parts that are the expression, or the path of the state for which a name stands.
  static std::vector<const Part*> PlacesAt(const ShownFormula& formula, ExprId id) {
    const Expr& e = formula.module->expr(id);
    const auto own = std::ranges::find(formula.parts, e.span, &Part::span);
    std::vector<const Part*> places;
    for (const Part& part : formula.parts) {
      const bool is_variable = e.kind == ExprKind::kVariable && part.path.empty() &&
                               part.variable == formula.module->variables[e.variable.index].name;
      const bool is_argument = own != formula.parts.end() && own->variable.empty() && part.is_indirect &&
                               e.kind != ExprKind::kApply && eval::Same(own->value, part.value);
      if (!part.variable.empty() && (part.span == e.span || is_variable || is_argument)) places.push_back(&part);
    }
    return places;
  }

  // Asks for the element in each path of the state that the set is made of.
  void AskIn(const ShownFormula& formula, ExprId set, const Value& element, int depth = 0) {
    const Expr& e = formula.module->expr(set);
    const auto is = [&](Builtin builtin) { return IsBuiltin(e, builtin); };
    const bool is_key = is(Builtin::kDomain);
    const std::vector<const Part*> places = PlacesAt(formula, is_key ? e.operands[0] : set);
    for (const Part* part : places) {
      const std::optional<observe::StatePath> path = PathOf(spec_, *part);
      const bool is_table = part->value.is_function() && (!part->value.is_sequence() || !element.is_int());
      if (path && (is_key ? is_table : part->value.is_set()))
        Add({is_key ? Question::Kind::kKey : Question::Kind::kMember, *path, element});
    }
    if (!places.empty()) return;
    if (is(Builtin::kUnion2) || is(Builtin::kIntersect) || is(Builtin::kSetMinus)) {
      for (const ExprId operand : e.operands) AskIn(formula, operand, element, depth);
    } else if (e.kind == ExprKind::kSetFilter && e.bounds[0].set.is_valid()) {
      AskIn(formula, e.bounds[0].set, element, depth);
    } else if (e.kind == ExprKind::kApply && depth < kDefinitionsMax) {
      const ExprId body = formula.module->definition(e.definition).body;
      if (body.is_valid()) AskIn(formula, body, element, depth + 1);
    }
  }

  // The cause after a quantifier shows the value that decides it.
  void AddWitnesses(const ShownFormula& formula) {
    const Expr* e = &formula.module->expr(formula.expr);
    while (IsBuiltin(*e, Builtin::kNot)) e = &formula.module->expr(e->operands[0]);
    if (e->kind != ExprKind::kForAll && e->kind != ExprKind::kExists) return;
    const std::size_t first = questions_.size();
    for (const resolve::Bound& bound : e->bounds) {
      if (bound.is_tuple || !bound.set.is_valid()) continue;
      for (const Part& part : formula.inner_parts) {
        const auto is_use = [&](const Expr& use) {
          return use.kind == ExprKind::kLocal && use.span == part.span &&
                 std::ranges::count(bound.locals, use.local) > 0;
        };
        if (std::ranges::any_of(formula.module->exprs, is_use)) AskIn(formula, bound.set, part.value);
      }
    }
    for (const Question& witness : std::span(questions_).subspan(first)) {
      const auto reads_other = [&](const Part& part) {
        const std::optional<observe::StatePath> path = PathOf(spec_, part);
        return path && !AreSamePath(*path, witness.path);
      };
      if (std::ranges::any_of(formula.inner_parts, reads_other)) bounds_.push_back(witness.path);
    }
  }

  void Visit(const ShownFormula& formula, ExprId id, int depth = 0) {
    const Expr& e = formula.module->expr(id);
    if (e.kind == ExprKind::kPrime) return;
    if (e.kind == ExprKind::kBuiltin) VisitBuiltin(formula, e);
    if (e.kind == ExprKind::kExcept) VisitExcept(formula, e);
    resolve::ForEachPart(e, [&](ExprId part) { Visit(formula, part, depth); });
    if (e.kind != ExprKind::kApply || depth == kOperatorsMax) return;
    if (const ExprId body = formula.module->definition(e.definition).body; body.is_valid())
      Visit(formula, body, depth + 1);
  }

  void VisitBuiltin(const ShownFormula& formula, const Expr& e) {
    const auto operand = [&](std::size_t i) { return ValueAmong(formula.parts, *formula.module, e.operands[i]); };
    if (e.builtin == Builtin::kIn || e.builtin == Builtin::kNotIn) {
      if (const std::optional<Value> element = operand(0)) AskIn(formula, e.operands[1], *element);
    } else if (e.builtin == Builtin::kSubsetEq || e.builtin == Builtin::kEqual) {
      const std::optional<Value> left = operand(0);
      const std::optional<Value> right = operand(1);
      if (!left || !right) return;
      for (const Value& element : FewDifferences(*left, *right, e.builtin == Builtin::kSubsetEq)) {
        for (const ExprId side : e.operands) AskIn(formula, side, element);
      }
    } else if (e.builtin == Builtin::kHead) {
      for (const Part* part : PlacesAt(formula, e.operands[0])) {
        const std::optional<observe::StatePath> path = PathOf(spec_, *part);
        if (path && part->value.is_sequence() && part->value.size() > 0) AddItem(*path, 1);
      }
    }
  }

  const ResolvedSpec& spec_;
  std::vector<Question> questions_;
  bool has_function_constructor_ = false;
  std::vector<observe::StatePath> updated_;
  std::vector<observe::StatePath> read_whole_;
  std::vector<observe::StatePath> bounds_;  // the sets of quantifiers whose bodies read other parts of the state
};

// The paths that the operand of an UNCHANGED lists.
void AddKeptPaths(const ResolvedSpec& spec, const ShownFormula& formula, ExprId id, int depth,
                  std::vector<observe::StatePath>& paths) {
  const Expr& e = formula.module->expr(id);
  if (e.kind == ExprKind::kTuple) {
    for (const ExprId operand : e.operands) AddKeptPaths(spec, formula, operand, depth, paths);
  } else if (e.kind == ExprKind::kVariable) {
    if (const auto variable = spec.FindVariable(formula.module->variables[e.variable.index].name))
      paths.push_back({variable->index, {}});
  } else if (e.kind == ExprKind::kApply && e.operands.empty() && depth < kDefinitionsMax) {
    AddKeptPaths(spec, formula, formula.module->definition(e.definition).body, depth + 1, paths);
  } else if (const auto part = std::ranges::find(formula.parts, e.span, &Part::span); part != formula.parts.end()) {
    if (const auto variable = spec.FindVariable(part->variable)) paths.push_back({variable->index, part->path});
  }
}

}  // namespace

std::vector<Question> FindQuestions(const ResolvedSpec& spec, const ResolvedSpec* mapping,
                                    const Explanation& explanation) {
  const std::vector<ShownFormula> formulas = ShownFormulas(spec, mapping, explanation);
  std::vector<observe::Mismatch> mismatches = explanation.also;
  if (explanation.mismatch) mismatches.insert(mismatches.begin(), *explanation.mismatch);
  QuestionFinder finder(spec);
  for (const ShownFormula& formula : formulas) finder.AddElements(formula);
  for (const observe::Mismatch& mismatch : mismatches) finder.AddElements(mismatch, explanation.before);
  for (const ShownFormula& formula : formulas) {
    if (mismatches.empty()) finder.AddMentions(formula, explanation.arguments);
  }
  finder.AddValues(formulas, mismatches, explanation);
  return finder.Take();
}

std::vector<ForbiddenChange> FindForbiddenChanges(const ResolvedSpec& spec, const ResolvedSpec* mapping,
                                                  const Explanation& explanation) {
  constexpr std::size_t kChangesMax = 5;
  if (!explanation.after || explanation.before.empty()) return {};
  std::vector<observe::StatePath> paths;
  for (const ShownFormula& formula : ShownFormulas(spec, mapping, explanation)) {
    if (formula.module == nullptr || formula.is_true || !paths.empty()) continue;
    const Expr& e = formula.module->expr(formula.expr);
    if (e.kind == ExprKind::kUnchanged) AddKeptPaths(spec, formula, e.operands[0], 0, paths);
  }
  std::vector<ForbiddenChange> changes;
  for (const observe::StatePath& kept : paths) {
    const Value* const was = observe::ValueAt(explanation.before, kept);
    const Value* const is = observe::ValueAt(*explanation.after, kept);
    if (was == nullptr || is == nullptr) continue;
    for (const StateEdit& edit : DiffStates({*was}, {*is}, 0)) {
      observe::StatePath path = kept;
      path.steps.insert(path.steps.end(), edit.path.begin(), edit.path.end());
      ForbiddenChange change{observe::PathText(spec.variables[path.slot].name, path.steps), {}, {}};
      change.is_element = edit.kind == EditKind::kAdd || edit.kind == EditKind::kRemove;
      if (change.is_element) {
        (edit.kind == EditKind::kAdd ? change.after : change.before) = edit.value;
      } else {
        if (const Value* value = observe::ValueAt(explanation.before, path)) change.before = *value;
        if (const Value* value = observe::ValueAt(*explanation.after, path)) change.after = *value;
      }
      const bool is_repeated = !change.is_element && !changes.empty() && changes.back().location == change.location;
      if (changes.size() < kChangesMax && !is_repeated) changes.push_back(std::move(change));
    }
  }
  return changes;
}

}  // namespace kelpie::refine
