#include "checker/refine/explain/collection_blame.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/last_held.h"
#include "checker/refine/explain/offenders.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using observe::StatePath;
using Part = eval::ConjunctValue::Part;

namespace {

void ReleaseInstances(Explanation& explanation) {
  const auto release = [](std::shared_ptr<eval::FormulaInstance>& instance, auto& causes) {
    instance.reset();
    for (eval::ConjunctValue::Cause& cause : causes) cause.instance.reset();
  };
  for (eval::ConjunctValue& conjunct : explanation.conjuncts) release(conjunct.instance, conjunct.causes);
  if (explanation.formula) release(explanation.formula->instance, explanation.formula->causes);
  release(explanation.clause_instance, explanation.clause_causes);
}

// The path of a part, primed or not, whose value is a set, a sequence, a function or a record.
std::optional<StatePath> CollectionOf(const resolve::ResolvedSpec& spec, Part part) {
  part.is_primed = false;
  return part.value.is_set() || part.value.is_function() ? PathOf(spec, part) : std::nullopt;
}

StatePath EntryOf(StatePath container, const Value& key) {
  container.steps.push_back(key);
  return container;
}

Question QuestionAbout(Offender offender, const eval::State& state) {
  const Value& container = *observe::ValueAt(state, offender.container);
  Question question{container.is_set() ? Question::Kind::kMember : Question::Kind::kKey, offender.container,
                    offender.key};
  if (container.is_sequence()) question = {Question::Kind::kItem, EntryOf(offender.container, offender.key)};
  question.offends_with = std::move(offender.offends_with);
  question.is_one_of_many = offender.is_one_of_many;
  return question;
}

bool IsAboutWhole(const Question& question, const StatePath& path) {
  return question.kind == Question::Kind::kValue && AreSamePath(question.path, path);
}

bool ReadsState(const ShownFormula& formula) {
  return std::ranges::any_of(formula.parts, [](const Part& part) { return !part.variable.empty(); });
}

// The element comes before the question about its whole collection. `is_last`: both come after all other questions.
void InsertQuestion(Question question, const StatePath& container, bool is_last, std::vector<Question>& questions) {
  const auto same = std::ranges::find_if(questions, [&](const Question& one) { return one.IsSameAs(question); });
  if (same != questions.end()) {
    same->is_one_of_many = question.is_one_of_many;
    return;
  }
  const auto is_whole = [&](const Question& one) { return IsAboutWhole(one, container); };
  if (is_last) std::erase_if(questions, is_whole);
  const auto values = std::ranges::find(questions, Question::Kind::kValue, &Question::kind);
  questions.insert(is_last ? questions.end() : values, std::move(question));
  if (std::ranges::none_of(questions, is_whole)) questions.push_back({.path = container});
}

// A wrong effect may take its value from a message. The event that has added the message then matters too.
void AskForSources(const ShownFormula& effect, const eval::State& state, std::vector<Question>& questions) {
  for (const Part& name : effect.parts) {
    for (std::uint32_t slot = 0; name.is_local && name.value.is_function() && slot < state.size(); ++slot) {
      const Question question{Question::Kind::kMember, {slot, {}}, name.value};
      const auto is_asked = [&](const Question& one) { return one.IsSameAs(question); };
      if (state[slot].is_set() && state[slot].Contains(name.value) && std::ranges::none_of(questions, is_asked))
        questions.push_back(question);
    }
  }
}

// The \E of an action is false if its set lacks the element that the event names.
void AskForClaimedElement(const resolve::ResolvedSpec& spec, const ShownFormula& formula,
                          const Explanation& explanation, std::vector<Question>& questions) {
  if (formula.module != &spec || formula.is_true || spec.expr(formula.expr).kind != resolve::ExprKind::kExists) return;
  for (const resolve::Bound& bound : spec.expr(formula.expr).bounds) {
    if (bound.is_tuple || !bound.set.is_valid()) continue;
    const auto set = std::ranges::find(formula.parts, spec.expr(bound.set).span, &Part::span);
    const auto path = set != formula.parts.end() && set->value.is_set() ? PathOf(spec, *set) : std::nullopt;
    const auto name_of = [&](resolve::LocalId local) { return spec.local_names[local.index]; };
    for (const auto& [name, value] : explanation.claimed_arguments) {
      if (path && std::ranges::count(bound.locals, name, name_of) > 0 && !set->value.Contains(value))
        InsertQuestion({Question::Kind::kMember, *path, value}, *path, false, questions);
    }
  }
}

}  // namespace

const eval::State& StateOf(const Explanation& explanation) {
  return explanation.check == Check::kInvariant && explanation.after ? *explanation.after : explanation.before;
}

CollectionBlame::CollectionBlame(const program::Program& program, const resolve::ResolvedSpec* mapping,
                                 std::vector<std::uint32_t> fixed_slots, std::uint64_t work_max,
                                 Explanation& explanation)
    : program_(program),
      explanation_(explanation),
      state_(StateOf(explanation)),
      fixed_slots_(std::move(fixed_slots)),
      work_max_(work_max / 10) {
  // A mismatch names the elements of its own variable.
  if (explanation.mismatch) fixed_slots_.push_back(explanation.mismatch->path.slot);
  for (eval::ConjunctValue& conjunct : explanation.conjuncts) AddEnclosingCause(conjunct);
  if (work_max > 0) formulas_ = ShownFormulas(*program.spec, mapping, explanation);
  std::erase_if(formulas_, [](const ShownFormula& formula) { return !formula.is_of_first; });
  ReleaseInstances(explanation);
}

void CollectionBlame::AddEnclosingCause(eval::ConjunctValue& conjunct) {
  const eval::WorkLimit limit(work_max_);
  const auto reads_state = [&](const auto& formula) {
    return std::ranges::any_of(formula.parts, [&](const Part& part) {
      const std::optional<StatePath> path = PathOf(*program_.spec, part);
      return path && std::ranges::count(fixed_slots_, path->slot) == 0;
    });
  };
  const auto selects = [](const eval::ConjunctValue& other) {
    return other.truth == eval::ConjunctValue::Truth::kTrue &&
           std::ranges::count(other.parts, true, &Part::is_local) > 1;
  };
  // The right element has been found if an argument or a log's cursor selects it, and the conjunct does not.
  const bool is_selected = std::ranges::any_of(explanation_.conjuncts, selects) || !fixed_slots_.empty();
  if (is_selected && (reads_state(conjunct) || std::ranges::any_of(conjunct.causes, reads_state)))
    conjunct.enclosing.clear();
  for (eval::ConjunctValue::Cause& cause : std::exchange(conjunct.enclosing, {})) {
    if (!FormulaProbe::Of(cause.instance, false, *program_.spec, state_, fixed_slots_)) continue;
    has_enclosing_cause_ = true;
    conjunct.causes.push_back(std::move(cause));
    return;
  }
}

std::optional<FormulaProbe> CollectionBlame::ProbeOf(const ShownFormula& formula) const {
  return FormulaProbe::Of(formula.instance, formula.is_true, *program_.spec, state_, fixed_slots_);
}

bool CollectionBlame::IsRead(const StatePath& path, std::size_t length_min) const {
  return std::ranges::any_of(formulas_, [&](const ShownFormula& formula) {
    return std::ranges::any_of(formula.parts, [&](const Part& part) {
      return part.variable == program_.spec->variables[path.slot].name && part.path.size() >= length_min &&
             IsPathWithin({path.slot, part.path}, path);
    });
  });
}

bool CollectionBlame::IsSought(const std::string& name) const {
  const resolve::ResolvedSpec& spec = *program_.spec;
  return needs_history() && std::ranges::any_of(spec.exprs, [&](const resolve::Expr& e) {
           return e.kind == resolve::ExprKind::kLocal && IsWithin(e.span, formulas_.front().span) &&
                  spec.local_names[e.local.index] == name;
         });
}

void CollectionBlame::AddOffenders(const EventReference& rejected, std::vector<Question>& questions) {
  const eval::WorkLimit limit(work_max_);
  const std::vector<Question> later(std::ranges::find_if(questions, &Question::is_of_later_conjunct), questions.end());
  questions.resize(questions.size() - later.size());
  for (const ShownFormula& formula : formulas_) SearchFormula(formula, rejected, questions);
  for (const ShownFormula& formula : formulas_) AskForClaimedElement(*program_.spec, formula, explanation_, questions);
  unexplained_ = FindUnexplained(questions);
  explanation_.is_blame_cut_short |= (eval::WorkLimit::is_reached() || is_scan_skipped_) && needs_history();
  // The nearest binding of a false \E is an element that matters, although its removal changes nothing.
  const auto operand = std::ranges::find(formulas_, false, &ShownFormula::is_deciding);
  const bool has_binding = needs_history() && !unexplained_->is_leaf && operand != formulas_.end();
  for (const Part& set : has_binding ? std::span(unexplained_->parts) : std::span<const Part>()) {
    const std::optional<StatePath> path = set.value.is_set() ? PathOf(*program_.spec, set) : std::nullopt;
    for (const Part& name : operand->parts) {
      if (path && name.is_local && set.value.Contains(name.value))
        InsertQuestion({Question::Kind::kMember, *path, name.value}, *path, false, questions);
    }
  }
  if (explanation_.mismatch && !formulas_.empty()) AskForSources(formulas_.back(), state_, questions);
  for (const Question& question : later) {
    if (std::ranges::none_of(questions, [&](const Question& one) { return one.IsSameAs(question); }))
      questions.push_back(question);
  }
}

void CollectionBlame::SearchFormula(const ShownFormula& formula, const EventReference& rejected,
                                    std::vector<Question>& questions) {
  const ShownFormula& innermost = formulas_.front();
  std::vector<Value> suspects;
  for (const ShownFormula& any : formulas_) {
    for (const Part& part : any.parts) {
      if (part.is_local) suspects.push_back(part.value);
    }
  }
  for (const Question& question : questions) {
    if (question.kind == Question::Kind::kMember) suspects.push_back(question.element);
  }
  std::optional<FormulaProbe> probe;
  for (const Part& part : formula.parts) {
    const std::optional<StatePath> path = CollectionOf(*program_.spec, part);
    if (!path || part.value.size() == 0 || std::ranges::count(fixed_slots_, path->slot) > 0) continue;
    const auto is_it = [&](const StatePath& other) { return AreSamePath(other, *path); };
    const auto is_its_item = [&](const Question& one) {
      return one.kind == Question::Kind::kItem && IsPathWithin(one.path, *path);
    };
    // The inner formula of \A k \in DOMAIN f shows f[k] already, and a removal would move the item q[i].
    const bool shows_entry =
        (!formula.is_leaf || formula.is_condition || part.value.is_sequence()) && IsRead(*path, path->steps.size() + 1);
    if (shows_entry || std::ranges::any_of(explained_, is_it) || std::ranges::any_of(questions, is_its_item)) continue;
    if (!probe) probe = ProbeOf(formula);
    if (!probe) return;
    const bool is_after = part.is_primed && !probe->after()[path->slot].is_unset();
    const eval::State& state = is_after ? probe->after() : state_;
    if (observe::ValueAt(state, *path) == nullptr) continue;
    for (const Offender& offender : FindOffenders(*probe, *path, is_after, suspects, is_scan_skipped_)) {
      if (IsRead(EntryOf(offender.container, offender.key))) continue;
      explained_.push_back(*path);
      std::erase_if(questions,
                    [&](const Question& one) { return !is_it(offender.container) && IsAboutWhole(one, *path); });
      Question question = QuestionAbout(offender, state);
      std::optional<BlamedElement> is = ElementIn(program_, question, state);
      const std::optional<BlamedElement> was = ElementIn(program_, question, state_);
      const bool was_there = was && was->is_present;
      if (is && !(was_there && eval::Same(was->entry.value_or(was->value), is->entry.value_or(is->value)))) {
        is->origin = BlamedElement::Origin::kEvent;
        is->event = rejected;
        is->is_changed = was_there;
        explanation_.elements.push_back(std::move(*is));
      } else {
        // The set of a quantifier matters less than the other values that its body reads.
        InsertQuestion(std::move(question), offender.container, !formula.is_leaf && ReadsState(innermost), questions);
      }
    }
  }
}

bool CollectionBlame::ReadsUnexplained(const ShownFormula& formula, const std::vector<Question>& questions) const {
  return std::ranges::any_of(formula.parts, [&](const Part& part) {
    const std::optional<StatePath> path = CollectionOf(*program_.spec, part);
    if (!path || std::ranges::count(fixed_slots_, path->slot) > 0) return false;
    const auto has_element = [&](const Question& one) {
      return one.kind != Question::Kind::kValue && IsPathWithin(one.path, *path);
    };
    const bool is_read_whole =
        part.is_indirect || part.is_primed ||
        std::ranges::any_of(questions, [&](const auto& one) { return IsAboutWhole(one, *path); });
    return is_read_whole && std::ranges::none_of(questions, has_element);
  });
}

// The innermost deciding formula that reads the state. An operator may get a collection as a mere value.
const ShownFormula* CollectionBlame::FindUnexplained(const std::vector<Question>& questions) const {
  const auto is_open_operand = [&](const ShownFormula& one) {
    return !one.is_deciding && !one.is_condition && one.is_leaf && ReadsUnexplained(one, questions);
  };
  if (!explanation_.elements.empty()) return nullptr;
  if (has_enclosing_cause_ && explained_.empty() && !formulas_.empty()) return &formulas_.back();
  if (std::ranges::any_of(formulas_, is_open_operand)) return &formulas_.front();
  const auto reader = std::ranges::find_if(formulas_, ReadsState);
  return reader != formulas_.end() && reader->is_deciding && ReadsUnexplained(*reader, questions) ? &*reader : nullptr;
}

void CollectionBlame::AddLastHeld(const GivenPath& path) {
  constexpr std::uint64_t kElementsPerUnit = 16;  // an operator on whole sets binds no variable
  KELPIE_ASSERT(needs_history(), "a formula is unexplained");
  LastHeldStep step;
  {
    const eval::WorkLimit limit(work_max_);
    const std::optional<FormulaProbe> probe = ProbeOf(*unexplained_);
    if (!probe) return;
    std::uint64_t work_per_state = 4;
    for (const Part& part : unexplained_->parts) {
      // No earlier state has the change that the rejected step makes.
      const auto variable = part.is_primed ? program_.spec->FindVariable(part.variable) : std::nullopt;
      if (variable && !probe->after()[variable->index].is_unset()) return;
      if (CollectionOf(*program_.spec, part)) work_per_state += part.value.size() / kElementsPerUnit;
    }
    step = FindLastHeld(*probe, path, work_per_state);
  }
  const bool has_event = step.kind == LastHeld::Kind::kUntilEvent;
  if (!has_event && (explanation_.mismatch || path.state_count == 1)) return;
  LastHeld& held = explanation_.last_held.emplace(LastHeld{step.kind, unexplained_->span, !unexplained_->is_true});
  if (!has_event) return;
  held.event = path.step(step.index);
  const eval::State before = path.OwnState(step.index - 1);
  const eval::State after = path.OwnState(step.index);
  for (const StateEdit& edit : step.edits) AddChanges(*program_.spec, edit, before, after, held.changes);
  // The explorer marks elements, and the reports for CI link to writers.
  for (const StateEdit& edit : std::span(step.edits).first(std::min(step.edits.size(), held.changes.size()))) {
    if (edit.kind != EditKind::kAdd && edit.kind != EditKind::kRemove) continue;
    auto element = ElementIn(program_, {Question::Kind::kMember, {edit.slot, edit.path}, edit.value}, state_);
    if (!element || element->is_present != (edit.kind == EditKind::kAdd)) continue;
    element->origin = BlamedElement::Origin::kEvent;
    element->event = held.event;
    explanation_.elements.push_back(std::move(*element));
  }
}

}  // namespace kelpie::refine
