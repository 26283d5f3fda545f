#include "checker/drive/inputs/action_rewriter.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "checker/program/claim_arguments.h"
#include "checker/program/term_writer.h"

namespace kelpie::drive {

namespace {

using program::ExpandedAction;
using program::NameId;
using program::Term;
using resolve::Builtin;
using resolve::ExprId;
using resolve::ExprKind;

class ActionRewriter {
 public:
  ActionRewriter(const ActionForm& form, Rewrite rewrite)
      : form_(form), rewrite_(rewrite), editor_(form.expander().program()), writer_(editor_, [this](NameId name) {
          const auto found = value_of_name_.find(name);
          return found != value_of_name_.end() ? found->second : Local(form_.expander().LocalOf(name));
        }) {}

  RewrittenAction Run() {
    result_.first_slot = AddSlots(form_.parameters().size());
    result_.given_slot = AddSlots(form_.parameters().size());
    result_.guard_slot = AddSlots(1);
    result_.output_slot = AddSlots(1);
    result_.drawn_slot = AddSlots(1);
    result_.mark_slot = AddSlots(form_.marks().size());
    std::vector<ExprId> conjuncts = {Record(AddSlots(1), True())};  // it stays an action when it loses its effects
    const resolve::DefinitionId action = form_.paths().definition;
    const std::vector<resolve::Parameter>& parameters = form_.expander().program().spec->definition(action).parameters;
    for (std::size_t i = 0; form_.is_body() && i < form_.parameters().size(); ++i) {
      if (form_.parameters()[i] != program::kBoundArgument)
        conjuncts.push_back(RecordInput(i, Local(parameters[form_.parameters()[i]].local)));
    }
    conjuncts.push_back(Write(form_.root()));
    const ExprId formula = Join(ExprKind::kAnd, std::move(conjuncts));
    program::Program& rewritten = *editor_.program();
    const std::size_t slot_count = rewritten.spec->variables.size();
    rewritten.carried_count = has_effects() ? rewritten.carried_count + slot_count - result_.first_slot : slot_count;
    if (form_.is_body()) {
      editor_.SetBody(action, formula);
      result_.paths = program::FindClaimPaths(rewritten, action);
    } else {
      rewritten.next = formula;
    }
    result_.program = editor_.program();
    return std::move(result_);
  }

 private:
  using Lists = Rewrite::Lists;
  using Kind = ExpandedAction::Kind;
  using Bounds = std::span<const ExpandedAction::Argument>;

  [[nodiscard]] bool has_effects() const { return rewrite_.lists <= Lists::kDrawnSteps; }
  [[nodiscard]] bool has_guards() const { return rewrite_.lists != Lists::kArguments; }

  std::uint32_t AddSlots(std::size_t count) {
    const std::size_t first = editor_.program()->spec->variables.size();
    for (std::size_t i = 0; i < count; ++i) editor_.AddVariable("(input " + std::to_string(first + i) + ")", {});
    return static_cast<std::uint32_t>(first);
  }
  ExprId True() { return editor_.Add({.kind = ExprKind::kBool, .integer = 1}); }
  ExprId Number(std::int64_t value) { return editor_.Add({.kind = ExprKind::kInt, .integer = value}); }
  ExprId Local(resolve::LocalId local) { return editor_.Add({.kind = ExprKind::kLocal, .local = local}); }
  ExprId Primed(std::uint32_t slot) { return editor_.Add(ExprKind::kPrime, {editor_.Variable(slot, {})}, {}); }
  ExprId Given(std::size_t input) {
    return editor_.Variable(result_.given_slot + static_cast<std::uint32_t>(input), {});
  }
  ExprId Apply(Builtin op, ExprId a, ExprId b) { return editor_.Add(op, {a, b}, editor_.expr(b).span); }
  ExprId If(ExprId condition, ExprId a, ExprId b) {
    return editor_.Add(ExprKind::kIf, {condition, a, b}, editor_.expr(condition).span);
  }
  ExprId Record(std::uint32_t slot, ExprId value) { return Apply(Builtin::kEqual, Primed(slot), value); }
  ExprId Join(ExprKind junction, std::vector<ExprId> parts) {
    if (parts.empty()) return editor_.Add({.kind = ExprKind::kBool, .integer = junction == ExprKind::kAnd ? 1 : 0});
    const tla::Span span = editor_.expr(parts.back()).span;
    return parts.size() == 1 ? parts.front() : editor_.Add(junction, std::move(parts), span);
  }
  ExprId RecordInput(std::size_t input, ExprId value) {
    const ExprId record = Record(result_.first_slot + static_cast<std::uint32_t>(input), value);
    return rewrite_.is_given ? Join(ExprKind::kAnd, {Apply(Builtin::kEqual, value, Given(input)), record}) : record;
  }

  // A formula that reads an output without a value may be true.
  [[nodiscard]] bool IsOpen(const Term& term) const {
    return std::ranges::any_of(term.free, [this](NameId name) { return open_names_.contains(name); });
  }

  // Whether the node records something, binds a name in a special way, or has a guard that is probed.
  [[nodiscard]] bool NeedsRewriting(const ExpandedAction& node) const {
    if (node.term->has_claim || (has_effects() && std::ranges::count(form_.marks(), node.term->id) > 0)) return true;
    const auto is_special = [this](const ExpandedAction::Argument& bound) {
      return form_.role(bound.name).input || (has_effects() && form_.role(bound.name).large);
    };
    const auto needs_rewriting = [&](const ExpandedAction& child) {
      return form_.IsGuard(node, child) ? has_guards() : NeedsRewriting(child);
    };
    return std::ranges::any_of(node.arguments, is_special) || std::ranges::any_of(node.children, needs_rewriting);
  }

  ExprId WriteCondition(const ExpandedAction& node) {
    const Term& term = *node.term;
    if (!has_effects() && (term.level >= resolve::Level::kAction || IsOpen(term))) return True();
    if (node.is_negated) return editor_.Add(Builtin::kNot, {writer_.Write(term)}, {});
    // The evaluator assigns only to the left side of an equation.
    if (term.Is(Builtin::kEqual) && term[1].form == Term::Form::kName &&
        editor_.expr(writer_.Write(term[1])).kind == ExprKind::kPrime)
      return Apply(Builtin::kEqual, writer_.Write(term[1]), writer_.Write(term[0]));
    return writer_.Write(term);
  }

  ExprId Write(const ExpandedAction& node) {
    if (node.is_condition || node.term->level < resolve::Level::kAction) return WriteCondition(node);
    if (!NeedsRewriting(node)) return has_effects() ? writer_.Write(*node.term) : True();
    std::vector<ExprId> conjuncts;
    for (std::uint32_t i = 0; has_effects() && i < form_.marks().size(); ++i) {
      if (form_.marks()[i] == node.term->id) conjuncts.push_back(Record(result_.mark_slot + i, True()));
    }
    switch (node.kind) {
      case Kind::kAll: conjuncts.push_back(WriteConjuncts(node, 0)); break;
      case Kind::kAny: conjuncts.push_back(WriteChoice(node)); break;
      case Kind::kExists: conjuncts.push_back(WriteBounds(node, node.arguments)); break;
      case Kind::kClaimed: conjuncts.push_back(WriteClaimed(node)); break;
      default: conjuncts.push_back(writer_.Write(*node.term));
    }
    return Join(ExprKind::kAnd, std::move(conjuncts));
  }

  // A branch of an IF, and the stuttering step of [A]_v, have no term of their own.
  ExprId WriteChoice(const ExpandedAction& node) {
    std::vector<ExprId> branches;
    for (const ExpandedAction& child : node.children) {
      if (child.term != node.term) {
        branches.push_back(Write(child));
      } else if (child.kind == Kind::kAll) {
        branches.push_back(WriteConjuncts(child, 0));
      } else {
        branches.push_back(editor_.Add(ExprKind::kUnchanged, {writer_.Write((*node.term)[1])}, {}));
      }
    }
    return Join(ExprKind::kOr, std::move(branches));
  }

  // A second false guard compares the slot with another number, which ends the branch.
  ExprId WriteConjuncts(const ExpandedAction& node, std::size_t first) {
    std::vector<ExprId> conjuncts;
    for (std::size_t i = first; i < node.children.size(); ++i) {
      const ExpandedAction& child = node.children[i];
      if (has_effects() || !node.term->Is(ExprKind::kAnd) || child.term->level >= resolve::Level::kAction) {
        conjuncts.push_back(Write(child));
      } else if (!form_.IsGuard(node, child)) {
        conjuncts.push_back(WriteConjuncts(child, 0));
      } else if (has_guards()) {
        const bool ends_here = rewrite_.lists == Lists::kFirstGuards;
        const ExprId rest = ends_here ? WriteConjuncts(node, i + 1) : True();
        conjuncts.push_back(If(WriteCondition(child), rest, Record(result_.guard_slot, Number(child.written.index))));
        if (ends_here) break;
      }
    }
    return Join(ExprKind::kAnd, std::move(conjuncts));
  }

  ExprId WriteClaimed(const ExpandedAction& node) {
    std::vector<ExprId> conjuncts;
    std::vector<ExprId> outputs;
    for (const ExpandedAction::Argument& parameter : node.arguments) {
      const ExprId value = value_of_name_[parameter.name] = writer_.Write(*parameter.source);
      const ActionForm::Role& role = form_.role(parameter.name);
      if (IsOpen(*parameter.source)) open_names_.insert(parameter.name);
      if (role.input) conjuncts.push_back(RecordInput(*role.input, value));
      if (role.is_output && parameter.source->form == Term::Form::kName) outputs.push_back(value);
    }
    conjuncts.push_back(Write(node.children.front()));
    if (rewrite_.is_given && has_effects())
      conjuncts.push_back(Record(result_.output_slot, editor_.Add(ExprKind::kTuple, std::move(outputs), {})));
    return Join(ExprKind::kAnd, std::move(conjuncts));
  }

  // Binds the first variable or tuple of `bounds` around the others.
  ExprId WriteBounds(const ExpandedAction& node, Bounds bounds) {
    if (bounds.empty()) return Write(node.children.front());
    const ExpandedAction::Argument& first = bounds.front();
    const ActionForm::Role& role = form_.role(first.name);
    const Bounds own = bounds.first(first.is_component ? TupleSize(node, first.name) : 1);
    const auto write_body = [&] {
      std::vector<ExprId> conjuncts;
      for (const ExpandedAction::Argument& one : own) {
        const ActionForm::Role& its = form_.role(one.name);
        if (its.input && its.is_recorded) conjuncts.push_back(RecordInput(*its.input, value_of_name_[one.name]));
      }
      conjuncts.push_back(WriteBounds(node, bounds.subspan(own.size())));
      return Join(ExprKind::kAnd, std::move(conjuncts));
    };
    const ExprId set = first.source != nullptr ? writer_.Write(*first.source) : ExprId();
    const auto is_in_set = [&](ExprId value) { return set.is_valid() ? Apply(Builtin::kIn, value, set) : True(); };
    const bool are_outputs =
        std::ranges::all_of(own, [this](const auto& one) { return form_.role(one.name).is_output; });
    if (are_outputs && !has_effects() &&
        (role.large || !has_guards() || first.source == nullptr || IsOpen(*first.source))) {
      for (const ExpandedAction::Argument& one : own) value_of_name_[*open_names_.insert(one.name).first] = True();
      return write_body();
    }
    if (role.input && rewrite_.is_given && !first.is_component)
      return Join(ExprKind::kAnd, {is_in_set(value_of_name_[first.name] = Given(*role.input)), write_body()});
    if (are_outputs && role.large && rewrite_.lists == Lists::kSolvedSteps) {
      const ExprId value = value_of_name_.try_emplace(first.name, Primed(AddSlots(1))).first->second;
      return Join(ExprKind::kAnd, {write_body(), is_in_set(value)});
    }
    resolve::Bound bound{.is_tuple = first.is_component, .set = set, .span = node.term->expr->span};
    for (const ExpandedAction::Argument& one : own) bound.locals.push_back(LocalFor(one.name));
    std::vector<ExprId> body;
    if (role.large && (role.input || rewrite_.lists == Lists::kDrawnSteps)) {
      bound.set = WritePool(first, body);
      body.push_back(is_in_set(value_of_name_[first.name]));
    }
    body.push_back(write_body());
    return editor_.Add({.kind = ExprKind::kExists,
                        .span = bound.span,
                        .operands = {Join(ExprKind::kAnd, std::move(body))},
                        .bounds = {bound}});
  }

  [[nodiscard]] std::size_t TupleSize(const ExpandedAction& exists, NameId first) const {
    const auto begins_with = [&](const resolve::Bound& bound) {
      return bound.locals.front() == form_.expander().LocalOf(first);
    };
    return std::ranges::find_if(exists.term->expr->bounds, begins_with)->locals.size();
  }

  // The uses of a definition without parameters share their names.
  resolve::LocalId LocalFor(NameId name) {
    const std::string& text = form_.expander().program().spec->local_names[form_.expander().LocalOf(name).index];
    return editor_.expr(value_of_name_.try_emplace(name, Local(editor_.AddLocal(text))).first->second).local;
  }

  // The set that replaces a large one.
  ExprId WritePool(const ExpandedAction::Argument& bound, std::vector<ExprId>& body) {
    result_.pools.push_back({bound.name, AddSlots(1)});
    const ExprId pool = editor_.Variable(result_.pools.back().slot, {});
    if (!form_.role(bound.name).is_state_range) return pool;
    const ExprId low = writer_.Write((*bound.source)[0]);
    const ExprId high = writer_.Write((*bound.source)[1]);
    const ExprId middle = Apply(Builtin::kDiv, Apply(Builtin::kPlus, low, high), Number(2));
    const ExprId is_small = Apply(Builtin::kLess, Apply(Builtin::kMinus, high, low), Number(DrawnSet::kListedRangeMax));
    body.push_back(If(is_small, True(), Record(result_.drawn_slot, True())));
    const ExprId landmarks = editor_.Add(ExprKind::kSetEnumeration, {low, middle, high}, {});
    return If(is_small, writer_.Write(*bound.source), Apply(Builtin::kUnion2, pool, landmarks));
  }

  const ActionForm& form_;
  const Rewrite rewrite_;
  program::ExprEditor editor_;
  program::TermWriter writer_;
  RewrittenAction result_;
  std::map<NameId, ExprId> value_of_name_;  // without the parameters of a form that is a body
  std::set<NameId> open_names_;
};

}  // namespace

RewrittenAction RewriteAction(const ActionForm& form, Rewrite rewrite) { return ActionRewriter(form, rewrite).Run(); }

}  // namespace kelpie::drive
