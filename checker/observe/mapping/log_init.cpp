#include "checker/observe/mapping/log_init.h"

#include <algorithm>
#include <set>

#include "checker/program/formula_parts.h"

namespace kelpie::observe {

using resolve::Expr;
using resolve::ExprKind;
using Slot = UseFinder::Slot;

namespace {

// The variables on the left of `=`, `\in` or `\subseteq`, where a predicate can give them values.
std::set<std::uint32_t> GivenBy(const Program& module, const std::vector<ExprId>& predicate) {
  using resolve::Builtin;
  std::set<std::uint32_t> given;
  program::WalkExprs(*module.spec, predicate, [&](const Expr& e, std::vector<ExprId>& open) {
    if (const auto slot = program::VariableOnLeft(module, e, {Builtin::kEqual, Builtin::kIn, Builtin::kSubsetEq}))
      given.insert(*slot);
    switch (e.kind) {
      case ExprKind::kAnd:
      case ExprKind::kOr:
      case ExprKind::kExists:
      case ExprKind::kLet:
      case ExprKind::kLabel: open.insert(open.end(), e.operands.begin(), e.operands.end()); break;
      case ExprKind::kIf: open.insert(open.end(), {e.operands[1], e.operands[2]}); break;
      case ExprKind::kCase:
        for (const resolve::CaseArm& arm : e.arms) open.push_back(arm.value);
        break;
      case ExprKind::kApply: open.push_back(module.Body(e.definition)); break;
      default: break;
    }
  });
  return given;
}

}  // namespace

// Conjuncts of Init that are independent of the predicate come before it, and those that read what it gives after it.
std::vector<ExprId> MergeWithInit(MappedStates& states, const std::vector<ExprId>& predicate, bool* is_any_replaced) {
  const std::set<std::uint32_t> given = GivenBy(states.module(), predicate);
  std::vector<ExprId> conjuncts;
  std::vector<ExprId> later;
  std::set<std::uint32_t> late = given;
  for (const ExprId init : states.module().init) {
    for (const ExprId conjunct : program::ConjunctsOf(states.module(), init)) {
      const std::set<std::uint32_t>& read = states.uses().Of(conjunct).state;
      if (!read.empty() && std::ranges::includes(given, read)) {
        if (is_any_replaced != nullptr) *is_any_replaced = true;
      } else if (std::ranges::any_of(read, [&](std::uint32_t slot) { return late.contains(slot); })) {
        later.push_back(conjunct);
        late.insert(read.begin(), read.end());
      } else {
        conjuncts.push_back(conjunct);
      }
    }
  }
  conjuncts.insert(conjuncts.end(), predicate.begin(), predicate.end());
  conjuncts.insert(conjuncts.end(), later.begin(), later.end());
  return conjuncts;
}

eval::Status ListStartStates(MappedStates& states, const eval::ConstantValues& constants,
                             const std::vector<ExprId>& predicate, const eval::State& frame, LogStart& start) {
  const UseFinder& uses = states.uses();
  const std::set<std::uint32_t> given = GivenBy(states.module(), predicate);
  auto module = std::make_shared<Program>(states.module());
  module->init = MergeWithInit(states, predicate, &start.is_assumed);
  std::vector<std::optional<eval::Value>> pinned(frame.size());
  std::vector<std::uint32_t> kept;
  for (std::uint32_t slot = 0; slot < frame.size(); ++slot) {
    const Slot kind = uses.KindOf(slot);
    if (kind == Slot::kEvent || kind == Slot::kBound) {
      pinned[slot] = frame[slot];
      continue;
    }
    kept.push_back(slot);
    if (kind == Slot::kOwn && !given.contains(slot)) pinned[slot] = eval::Value::String(kNoValueYet);
  }
  eval::Evaluator evaluator(module, constants, states.evaluator().options());
  const auto keep = [&](const eval::State& found) {
    eval::State& state = start.states.emplace_back(kept.size());
    for (const std::uint32_t slot : kept) state[uses.SpecSlot(slot)] = found[slot];
    return start.states.size() <= kStartStatesMax;
  };
  return evaluator.InitialStates(keep, {.pinned = &pinned});
}

eval::Status FindLogStart(MappedStates& states, const eval::ConstantValues& constants, ExprId log_init,
                          const eval::State& frame, LogStart& start) {
  eval::Status error = ListStartStates(states, constants, {log_init}, frame, start);
  const tla::Span& span = states.module().expr(log_init).span;
  if (!error && start.states.empty()) {
    error = UnsupportedForm("no state satisfies LogInit and the rest of Init", span,
                            "in LogInit, `event` is the first line of the log");
  } else if (!error && start.states.size() > kStartStatesMax) {
    error = UnsupportedForm("more than 1,000,000 states satisfy LogInit", span, "give more variables one value");
  }
  if (error) start.states.clear();
  return error;
}

}  // namespace kelpie::observe
