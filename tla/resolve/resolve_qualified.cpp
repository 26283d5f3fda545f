// Uses of names through instances: I!Op, I(a)!J!Op(b), Op!:.
#include <algorithm>
#include <utility>

#include "tla/resolve/resolver.h"
#include "tla/source/text.h"

namespace kelpie::resolve {

using ast::NodeKind;
using tla::DiagnosticKind;
using tla::Quoted;
using tla::Span;

// `Op!:` is the whole right side of Op: Op itself, when it takes no arguments.
std::span<const ast::NodeId> Resolver::StepsOf(NodeId id) const {
  const auto steps = children(id);
  return text(steps.back()) == ":" ? steps.first(steps.size() - 1) : steps;
}

const Symbol* Resolver::FindQualified(NodeId id, ExprIds& context_arguments, std::size_t& step_count, ExprIds* spare) {
  const auto steps = StepsOf(id);
  step_count = steps.size();
  const Scope* scope = nullptr;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const NodeId step = steps[i];
    const Span& span = node(step).kind == NodeKind::kApply ? node(step).name_span : node(step).span;
    bool is_last = i + 1 == steps.size();
    const Symbol* symbol = nullptr;
    if (scope == nullptr) {
      symbol = Find(text(step));
    } else if (node(step).kind != NodeKind::kNumber) {
      symbol = scope->Find(text(step));
      if (symbol != nullptr && !symbol->IsOffered()) symbol = nullptr;
    }
    if (symbol == nullptr) {
      std::string hint = scope == nullptr ? HintFor(text(step)) : "";
      if (scope != nullptr) {
        NearestName nearest(text(step));
        for (const auto& [candidate, ignored] : scope->symbols()) nearest.Offer(candidate);
        hint = nearest.Hint();
      }
      ReportUndefined(text(step), span, std::move(hint));
      return nullptr;
    }
    if (symbol->kind == Symbol::Kind::kDefinition) {
      // What follows names a part of its right side.
      step_count = i + 1;
      is_last = true;
    }
    if (is_last && scope == nullptr) context_arguments = ImplicitContext(symbol->context_arity, span);
    if (is_last)
      return symbol->kind == Symbol::Kind::kInstance || symbol->kind == Symbol::Kind::kModule
                 ? FindOrReport(text(step), span)
                 : symbol;
    if (symbol->kind != Symbol::Kind::kInstance) {
      Report(DiagnosticKind::kBadSelection, span,
             {.found = std::string(text(step)), .expected = "only definitions, theorems and assumptions have parts"});
      return nullptr;
    }
    const Instance& instance = *instances_[symbol->index];
    if (scope == nullptr) context_arguments = ImplicitContext(instance.context_arity, span);
    const auto arguments = node(step).kind == NodeKind::kApply ? children(step) : std::span<const NodeId>();
    const std::vector<std::uint32_t>& arities = instance.parameter_arities;
    if (spare != nullptr && arguments.empty() && arities.size() <= spare->size() &&
        std::all_of(arities.begin(), arities.end(), [](std::uint32_t arity) { return arity == 0; })) {
      const auto taken_end = spare->begin() + static_cast<std::ptrdiff_t>(arities.size());
      context_arguments.insert(context_arguments.end(), spare->begin(), taken_end);
      spare->erase(spare->begin(), taken_end);
    } else if (arguments.size() != arities.size()) {
      Report(DiagnosticKind::kWrongArity, span,
             {.found = Quoted(text(step)) + " gets " + std::to_string(arguments.size()) + " arguments",
              .expected = "the instance takes " + std::to_string(instance.parameter_arities.size())});
      return nullptr;
    }
    for (std::size_t k = 0; k < arguments.size(); ++k) {
      context_arguments.push_back(ResolveArgument(arguments[k], instance.parameter_arities[k]));
    }
    scope = &instance.scope;
  }
  return nullptr;
}

ExprId Resolver::ResolveQualified(NodeId id) {
  ExprIds context;
  std::size_t step_count = 0;
  const Symbol* found = FindQualified(id, context, step_count);
  if (found == nullptr) return AddError(node(id).span);
  const Symbol symbol = *found;
  // Built-ins and aliases of an instance do not depend on its arguments.
  if (symbol.kind != Symbol::Kind::kDefinition) context.clear();
  if (context.size() > symbol.context_arity) context.resize(symbol.context_arity);
  if (step_count < StepsOf(id).size()) return ResolveSelection(id, symbol, context, step_count, 0);
  const NodeId last = StepsOf(id).back();
  const auto arguments = node(last).kind == NodeKind::kApply ? children(last) : std::span<const NodeId>();
  return Apply(symbol, text(last), context, arguments, node(id).span,
               node(last).kind == NodeKind::kApply ? node(last).name_span : node(last).span);
}

bool Resolver::OmitsInstanceArguments(NodeId id) const {
  const Scope* scope = nullptr;
  for (const NodeId step : StepsOf(id)) {
    const Symbol* symbol = scope == nullptr ? Find(text(step)) : scope->Find(text(step));
    if (symbol == nullptr || symbol->kind != Symbol::Kind::kInstance) break;
    if (symbol->arity > 0 && node(step).kind != NodeKind::kApply) return true;
    scope = &instances_[symbol->index]->scope;
  }
  return false;
}

ExprId Resolver::ResolveOpenQualified(NodeId id, std::uint32_t arity) {
  const Span span = node(id).span;
  return WrapInLambda(span, arity, [&](ExprIds own) {
    ExprIds arguments;
    std::size_t step_count = 0;
    const Symbol* found = FindQualified(id, arguments, step_count, &own);
    if (found == nullptr) return AddError(span);
    const Symbol symbol = *found;
    if (symbol.kind != Symbol::Kind::kDefinition) arguments.clear();
    if (arguments.size() > symbol.context_arity) arguments.resize(symbol.context_arity);
    const bool is_selection = step_count < StepsOf(id).size();
    if (is_selection && own.empty()) return ResolveSelection(id, symbol, arguments, step_count, 0);
    const NodeId last = StepsOf(id).back();
    bool fits = !is_selection && node(last).kind != NodeKind::kApply && symbol.arity == own.size();
    for (std::size_t i = 0; fits && i < own.size(); ++i) fits = ParameterArity(symbol, i) == 0;
    if (!fits) {
      Report(DiagnosticKind::kWrongArity, span,
             {.found = Quoted(text(last)) + " and its instance do not take " + std::to_string(arity) + " values",
              .expected = "such an operator is needed"});
      return AddError(span);
    }
    arguments.insert(arguments.end(), own.begin(), own.end());
    return MakeApplication(symbol, std::move(arguments), span);
  });
}

}  // namespace kelpie::resolve
