#include "checker/program/spec_for_model.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"
#include "tla/resolve/shown_parameters.h"

namespace kelpie::program {
namespace {

using resolve::Definition;
using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;
using resolve::LocalId;
using resolve::Model;
using resolve::ResolvedSpec;

constexpr int kHopsMax = 16;    // of A <- B, B <- C
constexpr int kNestedMax = 64;  // of temporal formulas that name one another; what goes on is left as it is

class Maker {
 public:
  Maker(std::shared_ptr<const ResolvedSpec> spec, std::shared_ptr<const Model>& model)
      : given_(std::move(spec)), model_(model) {}

  std::shared_ptr<const ResolvedSpec> Run() {
    if (model_->has_supplied_constants) ReferToSuppliedConstants();
    for (const auto& [id, replacement] : model_->definitions) {
      if (replacement.definition) KeepOldMeaning(id, Effective(id));
    }
    for (const auto& [constant, replacement] : model_->constants) {
      if (!replacement.definition || spec().constants[constant.index].arity == 0) continue;
      const DefinitionId id = Effective(*replacement.definition);
      if (!spec().definition(id).is_recursive && Reaches(id, constant)) {
        Change().definitions[id.index].is_recursive = true;
      }
    }
    RaiseReplacedLevels();
    if (model_->specification) PutInPlace(*model_->specification);
    for (const DefinitionId property : model_->properties) PutInPlace(property);
    return made_ != nullptr ? made_ : given_;
  }

 private:
  [[nodiscard]] const ResolvedSpec& spec() const { return made_ != nullptr ? *made_ : *given_; }
  ResolvedSpec& Change() {
    if (made_ == nullptr) made_ = std::make_shared<ResolvedSpec>(*given_);
    return *made_;
  }
  ExprId Add(Expr expr) {
    ResolvedSpec& all = Change();
    all.exprs.push_back(std::move(expr));
    return ExprId{static_cast<std::uint32_t>(all.exprs.size() - 1)};
  }
  DefinitionId Add(Definition definition) {
    ResolvedSpec& all = Change();
    all.definitions.push_back(std::move(definition));
    return DefinitionId{static_cast<std::uint32_t>(all.definitions.size() - 1)};
  }

  [[nodiscard]] DefinitionId Effective(DefinitionId id) const {
    for (int hop = 0; hop < kHopsMax; ++hop) {
      const auto found = model_->definitions.find(id);
      if (found == model_->definitions.end() || !found->second.definition) break;
      id = *found->second.definition;
    }
    return id;
  }

  // --- A <- C where a trace supplies C

  static void ForEachReplacement(auto& model, const auto& visit) {
    for (auto& constant : model.constants) visit(constant.second);
    for (auto& definition : model.definitions) visit(definition.second);
    for (auto& builtin : model.builtins) visit(builtin.second.replacement);
  }

  void ReferToSuppliedConstants() {
    bool has_alias = false;
    ForEachReplacement(*model_, [&](const resolve::Replacement& one) { has_alias = has_alias || one.supplied_by; });
    if (!has_alias) return;
    auto model = std::make_shared<Model>(*model_);
    ForEachReplacement(*model, [&](resolve::Replacement& one) {
      if (!one.supplied_by) return;
      const resolve::Constant& constant = given_->constants[one.supplied_by->index];
      const ExprId body = Add(Expr{.kind = ExprKind::kConstant, .span = constant.span, .constant = *one.supplied_by});
      Definition alias{.name = constant.name, .module = given_->name, .body = body};
      alias.span = alias.name_span = constant.span;
      one = {.definition = Add(std::move(alias)), .supplied_by = one.supplied_by};
    });
    model_ = std::move(model);
  }

  // --- A <- B where B names A

  // Where the text of `from` names `id`: not in what it applies, but in what it defines by LET.
  void CollectUses(ExprId from, DefinitionId id, std::vector<ExprId>& uses) const {
    const Expr& e = spec().expr(from);
    if (e.definition == id) uses.push_back(from);
    ForEachPart(e, [&](ExprId part) { CollectUses(part, id, uses); });
    for (const DefinitionId inner : e.definitions) CollectUses(spec().definition(inner).body, id, uses);
  }

  void KeepOldMeaning(DefinitionId id, DefinitionId replacement) {
    if (id == replacement) return;  // a circle of replacements
    std::vector<ExprId> uses;
    CollectUses(spec().definition(replacement).body, id, uses);
    if (uses.empty()) return;
    std::vector<ExprId> own_uses;
    CollectUses(spec().definition(id).body, id, own_uses);
    const DefinitionId old = Add(Definition(spec().definition(id)));
    for (const ExprId use : uses) Change().exprs[use.index].definition = old;
    // What it calls is the replacement, which leads back to it.
    if (!own_uses.empty()) Change().definitions[replacement.index].is_recursive = true;
  }

  // --- CONSTANT Op <- D where D applies Op, itself or by what it applies: a recursion that no text declares

  [[nodiscard]] bool Reaches(DefinitionId from, resolve::ConstantId constant) const {
    const auto reached = WalkExprs(spec(), {spec().definition(from).body}, [&](const Expr& e, auto& open) {
      ForEachPart(e, [&](ExprId part) { open.push_back(part); });
      if (e.definition.is_valid()) open.push_back(spec().definition(Effective(e.definition)).body);
      for (const DefinitionId inner : e.definitions) open.push_back(spec().definition(inner).body);
    });
    return std::ranges::any_of(reached, [&](ExprId id) { return spec().expr(id).constant == constant; });
  }

  // --- Op <- D where D reads or changes the state and Op does not

  // The level of the definition that an expression applies under this model.
  [[nodiscard]] Level AppliedLevel(const Expr& e) const {
    std::optional<DefinitionId> applied;
    if (e.definition.is_valid()) {
      applied = e.definition;
    } else if (const auto constant = model_->constants.find(e.constant); constant != model_->constants.end()) {
      applied = constant->second.definition;
    } else if (e.kind == ExprKind::kBuiltin || e.kind == ExprKind::kBuiltinRef) {
      const auto builtin = model_->builtins.find(e.builtin);
      if (builtin != model_->builtins.end() && (!e.is_instanced || builtin->second.is_everywhere)) {
        applied = builtin->second.replacement.definition;
      }
    }
    return applied ? spec().definition(Effective(*applied)).level : Level::kConstant;
  }

  // Levels only rise, so this ends. A further round is needed where an expression names a later definition.
  void RaiseReplacedLevels() {
    std::vector<bool> is_raised(spec().exprs.size(), false);
    for (bool is_changed = true; is_changed;) {
      is_changed = false;
      for (std::size_t i = 0; i < is_raised.size(); ++i) {
        const Expr& e = spec().exprs[i];
        if (resolve::FixedLevel(e.kind)) continue;
        Level level = std::max(e.level, AppliedLevel(e));
        ForEachPart(e, [&](ExprId part) {
          if (is_raised[part.index]) level = std::max(level, spec().expr(part).level);
        });
        if (level == e.level) continue;
        Change().exprs[i].level = level;
        is_raised[i] = is_changed = true;
      }
      for (std::size_t i = 0; is_changed && i < spec().definitions.size(); ++i) {
        Definition& definition = Change().definitions[i];
        if (definition.body.is_valid()) definition.level = std::max(definition.level, spec().expr(definition.body).level);
      }
    }
  }

  // --- S(5) as a specification or property

  void PutInPlace(DefinitionId named) {
    const DefinitionId id = Effective(named);
    const ExprId body = spec().definition(id).body;
    const ExprId made = Unfold(body, 0);
    if (made != body) Change().definitions[id.index].body = made;
  }

  ExprId Unfold(ExprId id, int depth) {
    const Expr e = spec().expr(id);  // a copy: expressions are added
    if (e.level < Level::kTemporal || depth > kNestedMax) return id;
    if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kLabel) {
      Expr copy = e;
      for (ExprId& operand : copy.operands) operand = Unfold(operand, depth + 1);
      return copy.operands == e.operands ? id : Add(std::move(copy));
    }
    if (e.kind == ExprKind::kLet) {
      // Nothing is bound around it: what it defines may as well stand at the top.
      Change().exprs[id.index].definitions.clear();
      return Unfold(e.operands[0], depth + 1);
    }
    if (e.kind != ExprKind::kApply) return id;
    const Definition definition = spec().definition(Effective(e.definition));
    if (definition.parameters.size() != e.operands.size() || definition.is_recursive) return id;
    Arguments arguments;
    for (std::size_t i = 0; i < e.operands.size(); ++i) arguments[definition.parameters[i].local] = e.operands[i];
    const ExprId body = arguments.empty() ? definition.body : Substitute(definition.body, arguments);
    const ExprId made = Unfold(body, depth + 1);
    return e.operands.empty() && made == definition.body ? id : made;
  }

  using Arguments = std::map<LocalId, ExprId>;

  // The arguments are closed: what is put in place stands outside every binder.
  ExprId Substitute(ExprId id, const Arguments& arguments) {
    const Expr& e = spec().expr(id);
    if (e.kind == ExprKind::kLocal || (e.kind == ExprKind::kOperatorRef && !e.definition.is_valid())) {
      const auto found = arguments.find(e.local);
      return found == arguments.end() ? id : found->second;
    }
    Expr copy = e;
    ForEachPart(copy, [&](ExprId& part) { part = Substitute(part, arguments); });
    if (copy.kind == ExprKind::kApplyLocal) {
      const auto found = arguments.find(copy.local);
      if (found != arguments.end()) return Apply(std::move(copy), found->second);
    }
    if (!copy.definitions.empty()) RenewDefinitions(copy, arguments);
    if (IsSame(copy, spec().expr(id))) return id;
    RaiseLevel(copy);
    return Add(std::move(copy));
  }

  // P(e), where P is now known.
  ExprId Apply(Expr application, ExprId op) {
    const Expr& applied = spec().expr(op);
    if (applied.kind == ExprKind::kLambda) {
      Arguments arguments;
      for (std::size_t i = 0; i < application.operands.size() && i < applied.bounds[0].locals.size(); ++i) {
        arguments[applied.bounds[0].locals[i]] = application.operands[i];
      }
      return Substitute(applied.operands[0], arguments);
    }
    application.kind = applied.kind == ExprKind::kBuiltinRef ? ExprKind::kBuiltin
                       : applied.definition.is_valid()       ? ExprKind::kApply
                                                             : ExprKind::kApplyLocal;
    application.builtin = applied.builtin;
    application.is_instanced = applied.is_instanced;
    application.definition = applied.definition;
    application.local = applied.local;
    application.level = std::max(application.level, applied.level);
    RaiseLevel(application);
    return Add(std::move(application));
  }

  // A LET's definitions may name the parameters: each copy of it has its own.
  void RenewDefinitions(Expr& let, const Arguments& arguments) {
    std::map<DefinitionId, DefinitionId> renewed;
    for (DefinitionId& id : let.definitions) {
      const DefinitionId fresh = Add(Definition(spec().definition(id)));
      renewed[id] = fresh;
      id = fresh;
    }
    for (const DefinitionId id : let.definitions) {
      const ExprId body = Rename(Substitute(spec().definition(id).body, arguments), renewed);
      Change().definitions[id.index].body = body;
    }
    let.operands[0] = Rename(let.operands[0], renewed);
  }

  ExprId Rename(ExprId id, const std::map<DefinitionId, DefinitionId>& renewed) {
    Expr copy = spec().expr(id);
    ForEachPart(copy, [&](ExprId& part) { part = Rename(part, renewed); });
    if (const auto found = renewed.find(copy.definition); found != renewed.end()) copy.definition = found->second;
    for (const DefinitionId inner : copy.definitions) {
      const ExprId body = Rename(spec().definition(inner).body, renewed);
      if (body != spec().definition(inner).body) Change().definitions[inner.index].body = body;
    }
    return IsSame(copy, spec().expr(id)) ? id : Add(std::move(copy));
  }

  [[nodiscard]] static bool IsSame(const Expr& a, const Expr& b) {
    std::vector<ExprId> parts;
    ForEachPart(a, [&](ExprId part) { parts.push_back(part); });
    std::size_t at = 0;
    bool is_same = a.definition == b.definition && a.definitions == b.definitions;
    ForEachPart(b, [&](ExprId part) { is_same = is_same && parts[at++] == part; });
    return is_same;
  }

  void RaiseLevel(Expr& e) const {
    if (e.kind == ExprKind::kEnabled) return;  // of the state, whatever stands in it
    ForEachPart(e, [&](ExprId part) { e.level = std::max(e.level, spec().expr(part).level); });
  }

  std::shared_ptr<const ResolvedSpec> given_;
  std::shared_ptr<const Model>& model_;
  std::shared_ptr<ResolvedSpec> made_;
};

}  // namespace

std::shared_ptr<const resolve::ResolvedSpec> SpecForModel(std::shared_ptr<const resolve::ResolvedSpec> spec,
                                                          std::shared_ptr<const resolve::Model>& model) {
  return Maker(std::move(spec), model).Run();
}

}  // namespace kelpie::program
