#include "checker/refine/inversion.h"

#include <algorithm>

#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::Fact;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using Path = std::vector<Value>;

namespace {

// Whether the operator's body says what it means and can be unfolded to its end.
bool HasPlainBody(const program::Program& program, resolve::DefinitionId id) {
  return !program.IsReplacedByValue(id) && !program.spec->definition(program.Effective(id)).is_recursive;
}

}  // namespace

// One claim, read against what its event shows.
class Inversion::Telling {
 public:
  Telling(const program::Program& program, const Action& action, const State& before, const std::vector<Fact>& updates,
          eval::ClaimedAction claim)
      : program_(program), action_(action), before_(before), updates_(updates), claim_(std::move(claim)) {}

  // A key that one conjunct tells may be what another one needs.
  std::optional<eval::ClaimedAction> Run() {
    constexpr int kRoundsMax = 4;
    for (int round = 0; round < kRoundsMax; ++round) {
      const std::size_t told_before = told_;
      for (const Conjunct& conjunct : action_.conjuncts) {
        slot_ = conjunct.slot;
        Tell(conjunct.value, {}, nullptr);
      }
      if (told_ == told_before) break;
    }
    return told_ > 0 ? std::optional(std::move(claim_)) : std::nullopt;
  }

 private:
  // What the event shows of a place of the next state; null: nothing, or not all of it.
  const Value* Seen(const Path& path) const {
    for (const Fact& fact : updates_) {
      const std::vector<Value>& steps = fact.path.steps;
      const bool is_about = fact.path.slot == slot_ && fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() &&
                            steps.size() <= path.size() &&
                            std::equal(steps.begin(), steps.end(), path.begin(),
                                       [](const Value& a, const Value& b) { return eval::Same(a, b); });
      if (!is_about) continue;
      const Value* at = &fact.pattern.value();
      for (std::size_t i = steps.size(); i < path.size() && at != nullptr; ++i)
        at = at->is_function() ? at->Apply(path[i]) : nullptr;
      if (at != nullptr) return at;
    }
    return nullptr;
  }

  // What stands for a parameter of an operator on the way.
  const Expr& ExprOf(ExprId id) const {
    const Expr* e = &program_.expr(id);
    while (e->kind == ExprKind::kLocal) {
      const auto passed = action_.passed.find(e->local.index);
      if (passed == action_.passed.end() || !passed->second.is_valid()) break;
      e = &program_.expr(passed->second);
    }
    return *e;
  }

  // A built-in that the model file replaces means something else.
  bool IsBinaryBuiltin(const Expr& e) const {
    return e.kind == ExprKind::kBuiltin && e.operands.size() == 2 &&
           program_.Replaces(e.builtin, e.is_instanced) == nullptr;
  }

  // A literal, a variable of the state, @, or an argument that is known.
  std::optional<Value> Known(ExprId id, const Value* old) const {
    const Expr& e = ExprOf(id);
    switch (e.kind) {
      case ExprKind::kInt: return e.text.empty() ? Value::Int(e.integer) : Value::BigInt(e.text);
      case ExprKind::kString: return Value::String(e.text);
      case ExprKind::kVariable: return before_[e.variable.index];
      case ExprKind::kAt: return old != nullptr ? std::optional(*old) : std::nullopt;
      case ExprKind::kLocal: {
        const auto parameter = action_.parameters.find(e.local.index);
        if (parameter != action_.parameters.end()) return claim_.parameters[parameter->second];
        const auto bound = action_.bound.find(e.local.index);
        if (bound == action_.bound.end()) return std::nullopt;
        for (const auto& [name, value] : claim_.bound) {
          if (name == bound->second) return value;
        }
        return std::nullopt;
      }
      default: return std::nullopt;
    }
  }

  // True: the name is one that the claim leaves out.
  bool IsMissing(ExprId id) const {
    const Expr& e = ExprOf(id);
    const bool is_argument = e.kind == ExprKind::kLocal &&
                             (action_.parameters.contains(e.local.index) || action_.bound.contains(e.local.index));
    return is_argument && !Known(id, nullptr);
  }

  void Give(ExprId id, Value value) {
    const std::uint32_t local = ExprOf(id).local.index;
    ++told_;
    const auto parameter = action_.parameters.find(local);
    if (parameter != action_.parameters.end()) {
      claim_.parameters[parameter->second] = std::move(value);
    } else if (claim_.bound.size() < eval::ClaimedAction::kBoundMax) {
      claim_.bound.emplace_back(action_.bound.at(local), std::move(value));
    }
  }

  // The expression is what the place has in the next state; `old` is what it has now, null where it has nothing.
  void Tell(ExprId id, const Path& path, const Value* old) {
    const Expr& e = ExprOf(id);
    const auto inside = [&](Value step) {
      Path longer = path;
      longer.push_back(std::move(step));
      return longer;
    };
    if (IsMissing(id)) {
      if (const Value* seen = Seen(path)) Give(id, *seen);
      return;
    }
    if (e.kind == ExprKind::kRecord) {
      for (std::size_t i = 0; i < e.fields.size(); ++i)
        Tell(e.operands[i], inside(Value::String(e.fields[i])), nullptr);
    } else if (e.kind == ExprKind::kTuple) {
      for (std::size_t i = 0; i < e.operands.size(); ++i)
        Tell(e.operands[i], inside(Value::Int(static_cast<std::int64_t>(i) + 1)), nullptr);
    } else if (e.kind == ExprKind::kExcept) {
      TellExcept(e, path, old);
    } else if (e.kind == ExprKind::kApply && e.operands.empty() && HasPlainBody(program_, e.definition)) {
      Tell(program_.Body(e.definition), path, old);
    } else if (IsBinaryBuiltin(e)) {
      TellByElements(id, path, old);
      TellOperation(e, path, old);
    }
  }

  // --- what joined a set, or left it

  void TellByElements(ExprId set, const Path& path, const Value* old) {
    for (const Fact& fact : updates_) {
      const bool is_about = fact.path.slot == slot_ && fact.pattern.is_exact() &&
                            (fact.op == trace::UpdateOp::kAdd || fact.op == trace::UpdateOp::kRemove) &&
                            std::equal(path.begin(), path.end(), fact.path.steps.begin(), fact.path.steps.end(),
                                       [](const Value& a, const Value& b) { return eval::Same(a, b); });
      if (!is_about) continue;
      if (fact.op == trace::UpdateOp::kAdd) {
        TellMember(set, fact.pattern.value(), old);
      } else {
        TellAbsent(set, fact.pattern.value(), old);
      }
    }
  }

  // The element is in the set: where all but one of its parts lack it, it is in that one.
  void TellMember(ExprId set, const Value& element, const Value* old) {
    const Expr& e = ExprOf(set);
    if (e.kind == ExprKind::kSetEnumeration && e.operands.size() == 1) return TellValue(e.operands[0], element);
    if (!IsBinaryBuiltin(e)) return;
    if (e.builtin == Builtin::kSetMinus || (e.builtin == Builtin::kUnion2 && Lacks(e.operands[1], element, old))) {
      TellMember(e.operands[0], element, old);
    } else if (e.builtin == Builtin::kUnion2 && Lacks(e.operands[0], element, old)) {
      TellMember(e.operands[1], element, old);
    }
  }

  // It is not: what has it and gives it up has given up this one.
  void TellAbsent(ExprId set, const Value& element, const Value* old) {
    const Expr& e = ExprOf(set);
    if (!IsBinaryBuiltin(e)) return;
    if (e.builtin == Builtin::kUnion2) {
      TellAbsent(e.operands[0], element, old);
      TellAbsent(e.operands[1], element, old);
    } else if (e.builtin == Builtin::kSetMinus) {
      const std::optional<Value> base = Known(e.operands[0], old);
      if (base && base->is_set() && base->Contains(element)) TellMember(e.operands[1], element, old);
    }
  }

  // Certainly.
  bool Lacks(ExprId set, const Value& element, const Value* old) const {
    const Expr& e = ExprOf(set);
    if (IsBinaryBuiltin(e) && e.builtin == Builtin::kSetMinus) return Lacks(e.operands[0], element, old);
    const std::optional<Value> known = Known(set, old);
    return known && known->is_set() && !known->Contains(element);
  }

  // The expression has this value.
  void TellValue(ExprId id, const Value& value) {
    const Expr& e = ExprOf(id);
    if (IsMissing(id)) return Give(id, value);
    if (!value.is_function() || (e.kind != ExprKind::kRecord && e.kind != ExprKind::kTuple)) return;
    for (std::size_t i = 0; i < e.operands.size(); ++i) {
      const bool is_record = e.kind == ExprKind::kRecord;
      const Value key = is_record ? Value::String(e.fields[i]) : Value::Int(static_cast<std::int64_t>(i) + 1);
      if (const Value* part = value.Apply(key)) TellValue(e.operands[i], *part);
    }
  }

  // --- other operations

  void TellExcept(const Expr& e, const Path& path, const Value* old) {
    const std::optional<Value> base = Known(e.operands[0], old);
    if (!base) return;
    std::vector<Path> places;
    const Value* at = nullptr;
    for (const auto& update : e.updates) {
      Path place = path;
      at = &*base;
      for (const ExprId step : update.path) {
        if (e.updates.size() == 1 && IsMissing(step)) TellKey(step, place, at);
        const std::optional<Value> key = Known(step, nullptr);
        if (!key) return;
        place.push_back(*key);
        at = at != nullptr && at->is_function() ? at->Apply(*key) : nullptr;
      }
      places.push_back(std::move(place));
    }
    // Of several updates the last one stands, and its @ is what the others left alone.
    const auto is_apart = [&](const Path& other) {
      const std::size_t shared = std::min(other.size(), places.back().size());
      return !std::equal(other.begin(), other.begin() + static_cast<std::ptrdiff_t>(shared), places.back().begin(),
                         [](const Value& a, const Value& b) { return eval::Same(a, b); });
    };
    if (std::all_of(places.begin(), places.end() - 1, is_apart)) Tell(e.updates.back().value, places.back(), at);
  }

  // The key whose entry is another one than before. Where none is, any may have been written.
  void TellKey(ExprId key, const Path& path, const Value* old) {
    const Value* const seen = Seen(path);
    if (old == nullptr || !old->is_function()) return;
    if (seen == nullptr || !seen->is_function()) return TellKeyByPath(key, path, *old);
    std::optional<Value> changed;
    const auto note = [&](const Value& candidate) {
      const Value* const before = old->Apply(candidate);
      const Value* const after = seen->Apply(candidate);
      const bool is_same = before != nullptr && after != nullptr && eval::Same(*before, *after);
      if (is_same) return true;
      if (changed) return false;
      changed = candidate;
      return true;
    };
    if (old->is_sequence()) {
      for (std::size_t i = 1; i <= old->size(); ++i) {
        if (!note(Value::Int(static_cast<std::int64_t>(i)))) return;
      }
    } else {
      const Value keys = old->Domain();
      for (const Value& candidate : keys.items()) {
        if (!note(candidate)) return;
      }
    }
    if (changed) Give(key, *changed);
  }

  // The event shows another entry than the old one: it is the one that was written.
  void TellKeyByPath(ExprId key, const Path& path, const Value& base) {
    for (const Fact& fact : updates_) {
      const std::vector<Value>& steps = fact.path.steps;
      const bool is_below = fact.path.slot == slot_ && fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() &&
                            steps.size() > path.size() &&
                            std::equal(path.begin(), path.end(), steps.begin(),
                                       [](const Value& a, const Value& b) { return eval::Same(a, b); });
      const Value* old = is_below ? &base : nullptr;
      for (std::size_t i = path.size(); i < steps.size() && old != nullptr; ++i)
        old = old->is_function() ? old->Apply(steps[i]) : nullptr;
      if (old == nullptr || eval::Same(*old, fact.pattern.value())) continue;
      return Give(key, steps[path.size()]);
    }
  }

  void TellOperation(const Expr& e, const Path& path, const Value* old) {
    const Value* const seen = Seen(path);
    if (seen == nullptr) return;
    const ExprId a = e.operands[0];
    const ExprId b = e.operands[1];
    if (e.builtin == Builtin::kAppend && seen->is_sequence() && seen->size() > 0) {
      Path last = path;
      last.push_back(Value::Int(static_cast<std::int64_t>(seen->size())));
      Tell(b, last, nullptr);
    } else if (e.builtin == Builtin::kUnion2 && seen->is_set()) {
      const Expr& added = program_.expr(b);
      const std::optional<Value> base = Known(a, old);
      const bool is_one = added.kind == ExprKind::kSetEnumeration && added.operands.size() == 1;
      if (is_one && base && base->is_set() && IsMissing(added.operands[0]))
        TellElement(added.operands[0], *base, *seen);
    } else if (e.builtin == Builtin::kPlus || e.builtin == Builtin::kMinus) {
      const bool is_left = IsMissing(a);
      if (!is_left && !IsMissing(b)) return;
      const std::optional<Value> other = Known(is_left ? b : a, old);
      if (!other || !other->is_integer() || !seen->is_integer()) return;
      const bool is_sum = e.builtin == Builtin::kPlus;
      // p + o = s, p - o = s, o - p = s
      const std::optional<Value> result = is_sum    ? ComputeInteger(eval::IntegerOp::kSubtract, *seen, *other)
                                          : is_left ? ComputeInteger(eval::IntegerOp::kAdd, *seen, *other)
                                                    : ComputeInteger(eval::IntegerOp::kSubtract, *other, *seen);
      if (result) Give(is_left ? a : b, *result);
    }
  }

  void TellElement(ExprId element, const Value& before, const Value& after) {
    if (after.size() != before.size() + 1) return;  // it may have been in the set before
    for (const Value& candidate : after.items()) {
      if (!before.Contains(candidate)) return Give(element, candidate);
    }
  }

  const program::Program& program_;
  const Action& action_;
  const State& before_;
  const std::vector<Fact>& updates_;
  eval::ClaimedAction claim_;
  std::uint32_t slot_ = 0;
  std::size_t told_ = 0;
};

// Conjuncts `x' = e` that each way through the formula has.
void Inversion::Collect(ExprId id, Action& action, std::size_t depth) const {
  constexpr std::size_t kDepthMax = 50;
  const Expr& e = program_.expr(id);
  if (depth > kDepthMax || e.level < resolve::Level::kAction) return;
  switch (e.kind) {
    case ExprKind::kExists:
      for (const auto& bound : e.bounds) {
        for (const resolve::LocalId local : bound.locals)
          action.bound.emplace(local.index, program_.spec->local_names[local.index]);
      }
      return Collect(e.operands[0], action, depth + 1);
    case ExprKind::kAnd:
    case ExprKind::kLabel:
    case ExprKind::kLet:
      for (const ExprId operand : e.operands) Collect(operand, action, depth + 1);
      return;
    case ExprKind::kApply: {
      if (!HasPlainBody(program_, e.definition)) return;
      const auto& parameters = program_.spec->definition(program_.Effective(e.definition)).parameters;
      bool is_again = false;
      for (std::size_t i = 0; i < parameters.size() && i < e.operands.size(); ++i) {
        const auto [passed, is_new] = action.passed.try_emplace(parameters[i].local.index, e.operands[i]);
        if (!is_new) passed->second = {};
        is_again = !is_new;
      }
      // A parameter that stands for several expressions tells nothing.
      if (!is_again) Collect(program_.Body(e.definition), action, depth + 1);
      return;
    }
    case ExprKind::kBuiltin: {
      if (e.builtin != Builtin::kEqual) return;
      const Expr& left = program_.expr(e.operands[0]);
      if (left.kind != ExprKind::kPrime || program_.expr(e.operands[1]).level > resolve::Level::kState) return;
      const Expr& variable = program_.expr(left.operands[0]);
      if (variable.kind == ExprKind::kVariable) action.conjuncts.push_back({variable.variable.index, e.operands[1]});
      return;
    }
    default: return;
  }
}

const Inversion::Action& Inversion::ActionOf(const program::ClaimPaths& paths) {
  const auto [known, is_new] = actions_.try_emplace(paths.definition.index);
  Action& action = known->second;
  if (!is_new) return action;
  const resolve::Definition& definition = program_.spec->definition(paths.definition);
  for (std::size_t i = 0; i < definition.parameters.size(); ++i)
    action.parameters.emplace(definition.parameters[i].local.index, i);
  Collect(definition.body, action, 0);
  // A claim gives bound variables by name, so that one of two of the same name cannot be told.
  std::erase_if(action.bound, [&](const auto& one) {
    return !paths.bound_names.contains(one.first) || paths.repeated_names.contains(one.second) ||
           std::count_if(paths.bound_names.begin(), paths.bound_names.end(),
                         [&](const auto& other) { return other.second == one.second; }) != 1;
  });
  return action;
}

std::optional<eval::ClaimedAction> Inversion::Complete(const eval::ClaimedAction& claim, const State& before,
                                                       const std::vector<Fact>& updates) {
  const Action& action = ActionOf(*claim.paths);
  const bool is_any_missing =
      std::any_of(claim.parameters.begin(), claim.parameters.end(), [](const auto& value) { return !value; }) ||
      claim.bound.size() < action.bound.size();
  if (!is_any_missing || updates.empty() || action.conjuncts.empty()) return std::nullopt;
  return Telling(program_, action, before, updates, claim).Run();
}

}  // namespace kelpie::refine
