#include "checker/refine/explain/questions.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>

#include "checker/refine/explain/part_values.h"
#include "checker/refine/explain/shown_formulas.h"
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
  return eval::Same(value, wanted) ||
         std::ranges::any_of(value.items(), [&](const Value& item) { return Mentions(item, wanted); });
}

namespace {

constexpr int kDefinitionsMax = 8;  // nested ones that are looked into
constexpr int kOperatorsMax = 2;    // the same, for the operators that a formula applies

// Whether the value that a place had before the step has a part in the value that the specification has there.
bool MattersFor(const observe::Mismatch& mismatch, const Explanation& explanation) {
  const Value* const was = observe::ValueAt(explanation.before, mismatch.path);
  if (was == nullptr) return false;
  if (!mismatch.expected || !mismatch.remark.empty() || eval::Same(*was, *mismatch.expected)) return true;
  const eval::ConjunctValue* const conjunct = eval::FirstFalseOf(explanation.conjuncts);
  const std::vector<Part>& parts = conjunct != nullptr ? conjunct->parts : explanation.clause_parts;
  if (parts.empty()) return conjunct == nullptr && !explanation.clause.is_known();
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

class QuestionFinder {
 public:
  explicit QuestionFinder(const ResolvedSpec& spec) : spec_(spec) {}

  void AddElements(const ShownFormula& formula, bool is_of_first = true) {
    if (formula.module == nullptr) return;
    if (formula.is_of_first == is_of_first) Visit(formula, formula.expr);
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
        // Only the first false conjunct is searched for its elements, and a collection's last writer would mislead.
        if (!formula.is_of_first && !part.value.is_scalar()) continue;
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

  void Add(Question question) {
    constexpr std::size_t kElementsMax = 6;
    const auto is_same = [&](const Question& other) { return other.IsSameAs(question); };
    const bool is_within_limit = question.kind == Question::Kind::kValue || questions_.size() < kElementsMax;
    if (is_within_limit && std::ranges::none_of(questions_, is_same)) questions_.push_back(std::move(question));
  }

  [[nodiscard]] std::vector<Question> Take() { return std::move(questions_); }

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

  // Asks for the element in the set, and in each path that the set is made of and that lacks it.
  void AskIn(const ShownFormula& formula, ExprId set, const Value& element, int depth = 0) {
    const Expr& e = formula.module->expr(set);
    const auto is = [&](Builtin builtin) { return IsBuiltin(e, builtin); };
    const bool is_key = is(Builtin::kDomain);
    const std::vector<const Part*> places = PlacesAt(formula, is_key ? e.operands[0] : set);
    for (const Part* part : places) {
      const std::optional<observe::StatePath> path = PathOf(spec_, *part);
      const bool is_table = part->value.is_function() && (!part->value.is_sequence() || !element.is_int());
      if (!path || !(is_key ? is_table : part->value.is_set())) continue;
      if (depth == 0 || !(is_key ? part->value.Domain() : part->value).Contains(element))
        Add({is_key ? Question::Kind::kKey : Question::Kind::kMember, *path, element});
    }
    if (!places.empty()) return;
    if (is(Builtin::kUnion2) || is(Builtin::kIntersect) || is(Builtin::kSetMinus)) {
      AskIn(formula, e.operands[0], element, depth + 1);
      if (!is(Builtin::kSetMinus)) AskIn(formula, e.operands[1], element, depth + 1);
    } else if (e.kind == ExprKind::kApply && depth < kDefinitionsMax) {
      const ExprId body = formula.module->definition(e.definition).body;
      if (body.is_valid()) AskIn(formula, body, element, depth + 1);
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
  const std::vector<observe::Mismatch> mismatches = MismatchesOf(explanation);
  QuestionFinder finder(spec);
  for (const ShownFormula& formula : formulas) finder.AddElements(formula);
  for (const observe::Mismatch& mismatch : mismatches) finder.AddElements(mismatch, explanation.before);
  finder.AddValues(formulas, mismatches, explanation);
  std::vector<Question> questions = finder.Take();
  QuestionFinder later(spec);
  for (const ShownFormula& formula : formulas) later.AddElements(formula, false);
  for (Question& question : later.Take()) {
    question.is_of_later_conjunct = true;
    questions.push_back(std::move(question));
  }
  return questions;
}

std::vector<ForbiddenChange> FindForbiddenChanges(const ResolvedSpec& spec, const ResolvedSpec* mapping,
                                                  const Explanation& explanation) {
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
    for (StateEdit& edit : DiffStates({*was}, {*is}, 0)) {
      edit.slot = kept.slot;
      edit.path.insert(edit.path.begin(), kept.steps.begin(), kept.steps.end());
      AddChanges(spec, edit, explanation.before, *explanation.after, changes);
    }
  }
  return changes;
}

void AddChanges(const ResolvedSpec& spec, const StateEdit& edit, const eval::State& before, const eval::State& after,
                std::vector<ForbiddenChange>& changes) {
  constexpr std::size_t kChangesMax = 5;
  ForbiddenChange change{observe::PathText(spec.variables[edit.slot].name, edit.path), {}, {}};
  change.is_element = edit.kind == EditKind::kAdd || edit.kind == EditKind::kRemove;
  if (change.is_element) {
    (edit.kind == EditKind::kAdd ? change.after : change.before) = edit.value;
  } else {
    if (const Value* value = observe::ValueAt(before, {edit.slot, edit.path})) change.before = *value;
    if (const Value* value = observe::ValueAt(after, {edit.slot, edit.path})) change.after = *value;
  }
  const bool is_repeated = !change.is_element && !changes.empty() && changes.back().location == change.location;
  if (changes.size() < kChangesMax && !is_repeated) changes.push_back(std::move(change));
}

bool Question::IsSameAs(const Question& other) const {
  return other.kind == kind && AreSamePath(other.path, path) && eval::Same(other.element, element);
}

std::optional<BlamedElement> ElementIn(const program::Program& program, const Question& question,
                                       const eval::State& state) {
  const Value* const value = observe::ValueAt(state, question.path);
  if (value == nullptr) return std::nullopt;
  BlamedElement element{.path = question.path, .value = question.element, .is_one_of_many = question.is_one_of_many};
  if (question.kind == Question::Kind::kItem) {
    element.kind = BlamedElement::Kind::kItem;
    element.value = *value;
    element.position = static_cast<std::uint64_t>(element.path.steps.back().as_int());
    element.path.steps.pop_back();
    element.is_present = true;
  } else if (question.kind == Question::Kind::kKey) {
    element.kind = BlamedElement::Kind::kKey;
    element.is_present = value->is_function() && value->Apply(element.value) != nullptr;
    if (element.is_present && question.offends_with) element.entry = *value->Apply(element.value);
  } else {
    element.is_present = value->is_set() && value->Contains(element.value);
  }
  element.location = observe::PathText(program, element.path);
  return element;
}

}  // namespace kelpie::refine
