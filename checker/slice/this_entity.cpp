#include "checker/slice/this_entity.h"

#include <algorithm>
#include <string>
#include <utility>

#include "checker/observe/mapping/mapped_entities.h"
#include "checker/slice/id_walk.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::slice {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;
using resolve::Level;

constexpr const char* kOtherEntity = "<the other entity>";

class ModuleEditor {
 public:
  explicit ModuleEditor(const resolve::ResolvedSpec& module) : spec_(std::make_shared<resolve::ResolvedSpec>(module)) {}

  ExprId Add(Expr e) {
    resolve::ForEachPart(e, [&](ExprId part) { e.level = std::max(e.level, spec_->expr(part).level); });
    spec_->exprs.push_back(std::move(e));
    return {static_cast<std::uint32_t>(spec_->exprs.size() - 1)};
  }
  ExprId Add(Builtin builtin, std::vector<ExprId> operands, const tla::Span& span = {}) {
    return Add({.kind = ExprKind::kBuiltin, .builtin = builtin, .span = span, .operands = std::move(operands)});
  }
  ExprId Assert(ExprId condition, const char* message, const tla::Span& span) {
    return Add(Builtin::kAssert, {condition, Add({.kind = ExprKind::kString, .text = message})}, span);
  }
  Expr ThisEntity(const tla::Span& span = {}) {
    const std::string name(observe::kThisEntityVariable);
    if (!spec_->FindVariable(name)) spec_->variables.push_back({name, span});
    const resolve::VariableId variable = spec_->FindVariable(name).value_or(resolve::VariableId());
    return {.kind = ExprKind::kVariable, .level = Level::kState, .span = span, .variable = variable};
  }
  // CHOOSE k \in set : TRUE
  ExprId ElementOf(ExprId set) {
    const resolve::LocalId local{static_cast<std::uint32_t>(spec_->local_names.size())};
    spec_->local_names.emplace_back("id");
    const ExprId truth = Add({.kind = ExprKind::kBool, .integer = 1});
    return Add({.kind = ExprKind::kChoose, .operands = {truth}, .bounds = {{.locals = {local}, .set = set}}});
  }
  ExprId Add(ExprKind kind, std::vector<ExprId> operands) {
    return Add({.kind = kind, .operands = std::move(operands)});
  }
  ExprId Copy(ExprId id) { return Add(spec_->expr(id)); }
  ExprId OtherEntity() { return Add({.kind = ExprKind::kString, .text = kOtherEntity}); }
  ExprId Unchanged(const Slots& slots) {
    std::vector<ExprId> conjuncts = {Add({.kind = ExprKind::kBool, .integer = 1})};
    for (const std::uint32_t slot : slots) {
      const ExprId variable = Add({.kind = ExprKind::kVariable, .level = Level::kState, .variable = {slot}});
      conjuncts.push_back(Add({.kind = ExprKind::kUnchanged, .level = Level::kAction, .operands = {variable}}));
    }
    return slots.empty() ? conjuncts.front() : Add(ExprKind::kAnd, std::move(conjuncts));
  }
  // `e` gets the place and the level of what it replaces.
  void Wrap(ExprId id, Expr e) {
    e.level = spec_->expr(id).level;
    e.span = spec_->expr(id).span;
    e.text = kProjected;
    spec_->exprs[id.index] = std::move(e);
  }
  // `e` reads the line.
  void Replace(ExprId id, Expr e) {
    e.level = std::max(Level::kState, spec_->expr(id).level);
    spec_->exprs[id.index] = std::move(e);
    readers_.insert(id);
  }

  // What contains a replaced expression, or applies a definition that does, is no constant any more.
  std::shared_ptr<const resolve::ResolvedSpec> Finish() {
    for (std::size_t count = 0; std::exchange(count, readers_.size()) != readers_.size();) {
      for (std::uint32_t i = 0; i < spec_->exprs.size(); ++i) {
        Expr& e = spec_->exprs[i];
        bool reads = e.definition.is_valid() && readers_.contains(spec_->definition(e.definition).body);
        resolve::ForEachPart(e, [&](ExprId part) { reads = reads || readers_.contains(part); });
        if (!reads) continue;
        e.level = std::max(e.level, Level::kState);
        readers_.insert({i});
      }
    }
    for (resolve::Definition& definition : spec_->definitions) {
      if (readers_.contains(definition.body)) definition.level = std::max(definition.level, Level::kState);
    }
    return spec_;
  }

 private:
  std::shared_ptr<resolve::ResolvedSpec> spec_;
  std::set<ExprId> readers_;
};

Expr SetOfIds(const program::Program& module) {
  if (const auto constant = FindIdConstant(module)) return {.kind = ExprKind::kConstant, .constant = *constant};
  DefinitionId set{0};
  while (!IsThisEntity(*module.spec, set)) ++set.index;
  return {.kind = ExprKind::kApply, .definition = set};
}

void ProjectNames(const Projection& projection, ExprId ids, ModuleEditor& editor) {
  for (const auto& [id, part] : projection.parts) {
    if (part.field.is_valid()) continue;
    const ExprId is_this = editor.Add(Builtin::kIn, {editor.Add({.kind = ExprKind::kLocal, .local = part.local}), ids});
    editor.Wrap(id, {.kind = ExprKind::kIf, .operands = {is_this, editor.Copy(id), editor.Unchanged(part.framed)}});
  }
  for (const ExprId set : projection.sets) {
    const ExprId other = editor.Add(ExprKind::kSetEnumeration, {editor.OtherEntity()});
    editor.Wrap(set, {.kind = ExprKind::kBuiltin, .builtin = Builtin::kUnion2, .operands = {editor.Copy(set), other}});
  }
}

ExprId KeysOf(const program::Program& module) {
  return module.Body(module.spec->FindDefinition("Entities").value_or(DefinitionId()));
}

// True, or an error.
ExprId AssertOtherKey(const program::Program& module, ExprId value, const tla::Span& span, ModuleEditor& editor) {
  const ExprId keys = KeysOf(module);
  const ExprId has_two = editor.Add(
      Builtin::kEqual, {editor.Add(Builtin::kCardinality, {keys}), editor.Add({.kind = ExprKind::kInt, .integer = 2})});
  return editor.Assert(editor.Add(ExprKind::kAnd, {has_two, editor.Add(Builtin::kIn, {value, keys})}),
                       "the rule uses this id, so it must be one of the two keys that Entities gives for the line",
                       span);
}

}  // namespace

std::shared_ptr<const resolve::ResolvedSpec> WithProjection(const program::Program& spec,
                                                            const Projection& projection) {
  ModuleEditor editor(*spec.spec);
  ProjectNames(projection, editor.Add(SetOfIds(spec)), editor);
  return editor.Finish();
}

std::shared_ptr<const resolve::ResolvedSpec> WithThisEntity(std::shared_ptr<const resolve::ResolvedSpec> module) {
  const auto is_use = [&](const Expr& e) { return e.kind == ExprKind::kApply && IsThisEntity(*module, e.definition); };
  if (std::ranges::none_of(module->exprs, is_use)) return module;
  ModuleEditor editor(*module);
  for (std::uint32_t i = 0; i < module->exprs.size(); ++i) {
    if (!is_use(module->exprs[i])) continue;
    editor.Copy({i});  // DeclaresEntities looks for it
    editor.Replace({i}, editor.ThisEntity(module->exprs[i].span));
  }
  return editor.Finish();
}

std::shared_ptr<const resolve::ResolvedSpec> WithLineIds(const program::Program& module, const MappingProof& proof) {
  ModuleEditor editor(*module.spec);
  const ExprId key = editor.Add(editor.ThisEntity());
  const ExprId ids = editor.Add(SetOfIds(module));
  const ExprId element = editor.ElementOf(ids);
  ProjectNames(proof.projection, ids, editor);
  for (const auto& [id, may_be_element] : proof.line_ids) {
    const Expr& e = module.expr(id);
    const ExprId value = editor.Add(e);
    ExprId is_key = editor.Add(Builtin::kIn, {value, key});
    if (may_be_element) {
      const ExprId is_element = editor.Add(
          Builtin::kEqual, {editor.Add(Builtin::kToString, {value}), editor.Add(Builtin::kToString, {element})});
      is_key = editor.Add({.kind = ExprKind::kOr, .operands = {is_element, is_key}});
    }
    if (proof.paired_ids.contains(id)) {
      const ExprId other = editor.OtherEntity();
      const ExprId checked = editor.Add(ExprKind::kIf, {AssertOtherKey(module, value, e.span, editor), other, other});
      editor.Replace(id, {.kind = ExprKind::kIf, .span = e.span, .operands = {is_key, element, checked}});
      continue;
    }
    const ExprId test = editor.Assert(
        is_key, "the rule uses this id, so it must be the one key that Entities gives for the line", e.span);
    editor.Replace(id, {.kind = ExprKind::kIf, .span = e.span, .operands = {test, element, element}});
  }
  for (const ExprId id : proof.line_batches) {
    const Expr& e = module.expr(id);
    const ExprId value = editor.Add(e);
    const ExprId is_keys = editor.Add(ExprKind::kAnd, {editor.Add(Builtin::kSubsetEq, {value, KeysOf(module)}),
                                                       editor.Add(Builtin::kSubsetEq, {KeysOf(module), value})});
    const ExprId test = editor.Assert(
        is_keys, "the rule passes this batch of ids, so it must be the set that Entities gives for the line", e.span);
    editor.Replace(id, {.kind = ExprKind::kIf, .span = e.span, .operands = {test, ids, ids}});
  }
  for (const auto& [id, part] : proof.projection.parts) {
    if (!part.field.is_valid()) continue;
    const tla::Span& span = module.expr(id).span;
    const ExprId value = editor.Add(module.expr(part.field));
    const ExprId rest =
        editor.Add(ExprKind::kAnd, {AssertOtherKey(module, value, span, editor), editor.Unchanged(part.framed)});
    const ExprId is_key = editor.Add(Builtin::kIn, {value, key}, span);
    editor.Replace(id, {.kind = ExprKind::kIf, .span = span, .operands = {is_key, editor.Copy(id), rest}});
  }
  const ExprId is_of_all = editor.Add(Builtin::kEqual, {key, editor.Add({.kind = ExprKind::kSetEnumeration})});
  for (const ExprId id : proof.global_formulas) {
    const Expr& e = module.expr(id);
    const ExprId test = editor.Assert(
        is_of_all, "this concerns all ids or changes what they share, so Entities must be AllEntities for the line",
        e.span);
    editor.Replace(id, {.kind = ExprKind::kAnd, .span = e.span, .operands = {test, editor.Add(e)}});
  }
  return editor.Finish();
}

}  // namespace kelpie::slice
