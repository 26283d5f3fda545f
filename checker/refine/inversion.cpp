#include "checker/refine/inversion.h"

#include <algorithm>

#include "checker/program/expanded_action.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::Fact;
using program::Term;
using resolve::Builtin;
using resolve::ExprKind;
using Path = std::vector<Value>;

struct Inversion::Action {
  struct Conjunct {
    std::uint32_t slot = 0;
    const Term* value = nullptr;  // of the variable in the next state
  };

  program::TermExpander expander;
  std::vector<Conjunct> conjuncts = {};
  std::unordered_map<program::NameId, std::size_t> parameters = {};
  std::unordered_map<program::NameId, std::string> bound = {};  // inside, by a name that no other has
};

// One claim, read against what its event shows.
class Inversion::Telling {
 public:
  Telling(const Action& action, const State& before, const std::vector<Fact>& updates, eval::ClaimedAction claim)
      : action_(action), before_(before), updates_(updates), claim_(std::move(claim)) {}

  // A key that one conjunct tells may be what another one needs.
  std::optional<eval::ClaimedAction> Run() {
    constexpr int kRoundsMax = 4;
    for (int round = 0; round < kRoundsMax; ++round) {
      const std::size_t told_before = told_;
      for (const Action::Conjunct& conjunct : action_.conjuncts) {
        slot_ = conjunct.slot;
        Tell(*conjunct.value, {}, {});
      }
      if (told_ == told_before) break;
    }
    return told_ > 0 ? std::optional(std::move(claim_)) : std::nullopt;
  }

 private:
  // An @, and its value; null where it has none.
  struct Old {
    program::NameId name = UINT32_MAX;
    const Value* value = nullptr;
  };

  // What the event shows of a place of the next state; null: nothing, or not all of it.
  const Value* Seen(const Path& path) const {
    for (const Fact& fact : updates_) {
      const std::vector<Value>& steps = fact.path.steps;
      const bool is_about = fact.path.slot == slot_ && fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() &&
                            steps.size() <= path.size() &&
                            std::equal(steps.begin(), steps.end(), path.begin(), eval::ValueSame());
      if (!is_about) continue;
      const Value* at = &fact.pattern.value();
      for (std::size_t i = steps.size(); i < path.size() && at != nullptr; ++i)
        at = at->is_function() ? at->Apply(path[i]) : nullptr;
      if (at != nullptr) return at;
    }
    return nullptr;
  }

  static bool IsBinaryBuiltin(const Term& e) { return e.Is(ExprKind::kBuiltin) && e.parts.size() == 2; }

  // A literal, a variable of the state, an entry of one, @, or an argument that is known.
  std::optional<Value> Known(const Term& e, const Old& old) const {
    if (e.IsName(old.name)) return old.value != nullptr ? std::optional(*old.value) : std::nullopt;
    if (e.form == Term::Form::kName) return Argument(e.names[0]);
    if (e.Is(ExprKind::kInt)) return e.expr->text.empty() ? Value::Int(e.expr->integer) : Value::BigInt(e.expr->text);
    if (e.Is(ExprKind::kString)) return Value::String(e.expr->text);
    if (e.Is(ExprKind::kVariable)) return before_[e.expr->variable.index];
    if (!e.Is(ExprKind::kFunctionApply) && !e.Is(ExprKind::kField)) return std::nullopt;
    const std::optional<Value> function = Known(e[0], old);
    const std::optional<Value> key = e.Is(ExprKind::kField) ? Value::String(e.expr->text) : Known(e[1], old);
    const Value* const entry = function && key && function->is_function() ? function->Apply(*key) : nullptr;
    return entry != nullptr ? std::optional(*entry) : std::nullopt;
  }

  std::optional<Value> Argument(program::NameId id) const {
    const auto parameter = action_.parameters.find(id);
    if (parameter != action_.parameters.end()) return claim_.parameters[parameter->second];
    const auto bound = action_.bound.find(id);
    if (bound == action_.bound.end()) return std::nullopt;
    const auto given = std::ranges::find(claim_.bound, bound->second, &std::pair<std::string, Value>::first);
    return given != claim_.bound.end() ? std::optional(given->second) : std::nullopt;
  }

  // True: the name is one that the claim leaves out.
  bool IsMissing(const Term& e) const {
    const bool is_argument = e.form == Term::Form::kName &&
                             (action_.parameters.contains(e.names[0]) || action_.bound.contains(e.names[0]));
    return is_argument && !Argument(e.names[0]);
  }

  void Give(const Term& name, Value value) {
    ++told_;
    const auto parameter = action_.parameters.find(name.names[0]);
    if (parameter != action_.parameters.end()) {
      claim_.parameters[parameter->second] = std::move(value);
    } else if (claim_.bound.size() < eval::ClaimedAction::kBoundMax) {
      claim_.bound.emplace_back(action_.bound.at(name.names[0]), std::move(value));
    }
  }

  // The expression is what the place has in the next state.
  void Tell(const Term& e, const Path& path, const Old& old) {
    const auto inside = [&](Value step) {
      Path longer = path;
      longer.push_back(std::move(step));
      return longer;
    };
    if (IsMissing(e)) {
      if (const Value* seen = Seen(path)) Give(e, *seen);
      return;
    }
    if (e.Is(ExprKind::kRecord)) {
      for (std::size_t i = 0; i < e.expr->fields.size(); ++i)
        Tell(e[i], inside(Value::String(e.expr->fields[i])), old);
    } else if (e.Is(ExprKind::kTuple)) {
      for (std::size_t i = 0; i < e.parts.size(); ++i)
        Tell(e[i], inside(Value::Int(static_cast<std::int64_t>(i) + 1)), old);
    } else if (e.Is(ExprKind::kExcept)) {
      TellExcept(e, path, old);
    } else if (e.Is(Builtin::kMergeFunctions) && e[0].Is(Builtin::kMakeFunction)) {
      if (std::optional<Value> key = Known(e[0][0], old)) Tell(e[0][1], inside(std::move(*key)), old);
    } else if (IsBinaryBuiltin(e)) {
      TellByElements(e, path, old);
      TellOperation(e, path, old);
    }
  }

  // --- what joined a set, or left it

  void TellByElements(const Term& e, const Path& path, const Old& old) {
    for (const Fact& fact : updates_) {
      const bool is_about = fact.path.slot == slot_ && fact.pattern.is_exact() &&
                            (fact.op == trace::UpdateOp::kAdd || fact.op == trace::UpdateOp::kRemove) &&
                            std::ranges::equal(path, fact.path.steps, eval::ValueSame());
      if (!is_about) continue;
      if (fact.op == trace::UpdateOp::kAdd) {
        TellMember(e, fact.pattern.value(), old);
      } else {
        TellAbsent(e, fact.pattern.value(), old);
      }
    }
  }

  // The element is in the set: where all but one of its parts lack it, it is in that one.
  void TellMember(const Term& e, const Value& element, const Old& old) {
    if (e.Is(ExprKind::kSetEnumeration) && e.parts.size() == 1) return TellValue(e[0], element);
    if (!IsBinaryBuiltin(e)) return;
    if (e.Is(Builtin::kSetMinus) || (e.Is(Builtin::kUnion2) && Lacks(e[1], element, old))) {
      TellMember(e[0], element, old);
    } else if (e.Is(Builtin::kUnion2) && Lacks(e[0], element, old)) {
      TellMember(e[1], element, old);
    }
  }

  // It is not: what has it and gives it up has given up this one.
  void TellAbsent(const Term& e, const Value& element, const Old& old) {
    if (!IsBinaryBuiltin(e)) return;
    if (e.Is(Builtin::kUnion2)) {
      TellAbsent(e[0], element, old);
      TellAbsent(e[1], element, old);
    } else if (e.Is(Builtin::kSetMinus)) {
      const std::optional<Value> base = Known(e[0], old);
      if (base && base->is_set() && base->Contains(element)) TellMember(e[1], element, old);
    }
  }

  // Certainly.
  bool Lacks(const Term& e, const Value& element, const Old& old) const {
    if (IsBinaryBuiltin(e) && e.Is(Builtin::kSetMinus)) return Lacks(e[0], element, old);
    const std::optional<Value> known = Known(e, old);
    return known && known->is_set() && !known->Contains(element);
  }

  // The expression has this value.
  void TellValue(const Term& e, const Value& value) {
    if (IsMissing(e)) return Give(e, value);
    if (!value.is_function() || (!e.Is(ExprKind::kRecord) && !e.Is(ExprKind::kTuple))) return;
    for (std::size_t i = 0; i < e.parts.size(); ++i) {
      const bool is_record = e.Is(ExprKind::kRecord);
      const Value key = is_record ? Value::String(e.expr->fields[i]) : Value::Int(static_cast<std::int64_t>(i) + 1);
      if (const Value* part = value.Apply(key)) TellValue(e[i], *part);
    }
  }

  // --- other operations

  void TellExcept(const Term& e, const Path& path, const Old& old) {
    const std::optional<Value> base = Known(e[0], old);
    if (!base) return;
    std::vector<Path> places;
    const Value* at = nullptr;
    std::size_t part = 0;
    for (const auto& update : e.expr->updates) {
      Path place = path;
      at = &*base;
      for (std::size_t i = 0; i < update.path.size(); ++i) {
        const Term& step = e[++part];
        if (e.expr->updates.size() == 1 && IsMissing(step)) TellKey(step, place, at);
        const std::optional<Value> key = Known(step, {});
        if (!key) return;
        place.push_back(*key);
        at = at != nullptr && at->is_function() ? at->Apply(*key) : nullptr;
      }
      places.push_back(std::move(place));
      ++part;
    }
    // Of several updates the last one stands, and its @ is what the others left alone.
    const auto is_apart = [&](const Path& other) {
      const Path& last = places.back();
      const auto [in_other, in_last] = std::ranges::mismatch(other, last, eval::ValueSame());
      return in_other != other.end() && in_last != last.end();
    };
    if (std::all_of(places.begin(), places.end() - 1, is_apart)) Tell(e[part], places.back(), {e.names.back(), at});
  }

  // The key whose entry is another one than before. Where none is, any may have been written.
  void TellKey(const Term& key, const Path& path, const Value* old) {
    const Value* const seen = Seen(path);
    if (old == nullptr || !old->is_function()) return;
    if (seen == nullptr || !seen->is_function()) return TellKeyByPath(key, path, *old);
    std::optional<Value> changed;
    for (std::size_t i = 0; i < old->size(); ++i) {
      const Value* const after = seen->Apply(old->Key(i));
      if (after != nullptr && eval::Same(old->item(i), *after)) continue;
      if (changed) return;
      changed = old->Key(i);
    }
    if (changed) Give(key, *changed);
  }

  // The event shows another entry than the old one: it is the one that was written.
  void TellKeyByPath(const Term& key, const Path& path, const Value& base) {
    for (const Fact& fact : updates_) {
      const std::vector<Value>& steps = fact.path.steps;
      const bool is_below = fact.path.slot == slot_ && fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() &&
                            steps.size() > path.size() &&
                            std::equal(path.begin(), path.end(), steps.begin(), eval::ValueSame());
      const Value* old = is_below ? &base : nullptr;
      for (std::size_t i = path.size(); i < steps.size() && old != nullptr; ++i)
        old = old->is_function() ? old->Apply(steps[i]) : nullptr;
      if (old == nullptr || eval::Same(*old, fact.pattern.value())) continue;
      return Give(key, steps[path.size()]);
    }
  }

  void TellOperation(const Term& e, const Path& path, const Old& old) {
    const Value* const seen = Seen(path);
    if (seen == nullptr) return;
    const Term& a = e[0];
    const Term& b = e[1];
    if (e.Is(Builtin::kAppend) && seen->is_sequence() && seen->size() > 0) {
      Path last = path;
      last.push_back(Value::Int(static_cast<std::int64_t>(seen->size())));
      Tell(b, last, old);
    } else if (e.Is(Builtin::kUnion2) && seen->is_set()) {
      const std::optional<Value> base = Known(a, old);
      const bool is_one = b.Is(ExprKind::kSetEnumeration) && b.parts.size() == 1;
      if (is_one && base && base->is_set() && IsMissing(b[0])) TellElement(b[0], *base, *seen);
    } else if (e.Is(Builtin::kPlus) || e.Is(Builtin::kMinus)) {
      const bool is_left = IsMissing(a);
      if (!is_left && !IsMissing(b)) return;
      const std::optional<Value> other = Known(is_left ? b : a, old);
      if (!other || !other->is_integer() || !seen->is_integer()) return;
      const bool is_sum = e.Is(Builtin::kPlus);
      // p + o = s, p - o = s, o - p = s
      const std::optional<Value> result = is_sum    ? ComputeInteger(eval::IntegerOp::kSubtract, *seen, *other)
                                          : is_left ? ComputeInteger(eval::IntegerOp::kAdd, *seen, *other)
                                                    : ComputeInteger(eval::IntegerOp::kSubtract, *other, *seen);
      if (result) Give(is_left ? a : b, *result);
    }
  }

  void TellElement(const Term& element, const Value& before, const Value& after) {
    if (after.size() != before.size() + 1) return;  // it may have been in the set before
    for (const Value& candidate : after.items()) {
      if (!before.Contains(candidate)) return Give(element, candidate);
    }
  }

  const Action& action_;
  const State& before_;
  const std::vector<Fact>& updates_;
  eval::ClaimedAction claim_;
  std::uint32_t slot_ = 0;
  std::size_t told_ = 0;
};

Inversion::Inversion(const program::Program& program) : program_(program) {}

Inversion::~Inversion() = default;

const Inversion::Action& Inversion::ActionOf(const program::ClaimPaths& paths) {
  using program::ExpandedAction;
  std::unique_ptr<Action>& known = actions_[paths.definition.index];
  if (known) return *known;
  Action& action = *(known = std::make_unique<Action>(Action{program::TermExpander(program_)}));
  const resolve::Definition& definition = program_.spec->definition(paths.definition);
  const Term& body = action.expander.Expand(definition.body);
  for (const program::NameId name : body.free) {
    for (std::size_t i = 0; i < definition.parameters.size(); ++i) {
      if (definition.parameters[i].local == action.expander.LocalOf(name)) action.parameters.emplace(name, i);
    }
  }
  program::ForEachCommonNode(program::ExpandAction(body), [&](const ExpandedAction& node) {
    for (const ExpandedAction::Argument& argument : node.arguments)
      action.bound.emplace(argument.name, program_.spec->local_names[action.expander.LocalOf(argument.name).index]);
    if (node.kind == ExpandedAction::Kind::kAssignment && node.value().level <= resolve::Level::kState)
      action.conjuncts.push_back({node.slots[0], &node.value()});
  });
  // A claim gives bound variables by name, so that one of two of the same name cannot be told.
  std::erase_if(action.bound, [&](const auto& one) {
    return !paths.bound_names.contains(action.expander.LocalOf(one.first).index) ||
           paths.repeated_names.contains(one.second) ||
           std::count_if(paths.bound_names.begin(), paths.bound_names.end(),
                         [&](const auto& other) { return other.second == one.second; }) != 1;
  });
  return action;
}

std::optional<eval::ClaimedAction> Inversion::Complete(const eval::ClaimedAction& claim, const State& before,
                                                       const std::vector<Fact>& updates) {
  if (updates.empty()) return std::nullopt;
  const Action& action = ActionOf(*claim.paths);
  const bool is_any_missing =
      std::any_of(claim.parameters.begin(), claim.parameters.end(), [](const auto& value) { return !value; }) ||
      claim.bound.size() < action.bound.size();
  if (!is_any_missing || action.conjuncts.empty()) return std::nullopt;
  return Telling(action, before, updates, claim).Run();
}

}  // namespace kelpie::refine
