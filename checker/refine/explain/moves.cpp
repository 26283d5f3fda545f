#include "checker/refine/explain/moves.h"

#include <algorithm>
#include <utility>

#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using resolve::ExprKind;

namespace {

// Turns an index of `after` into the one that the item had in `before`. Requires: two sequences that differ.
Moves::Outcome FollowItem(const Value& before, const Value& after, bool is_queue, std::size_t& index) {
  using Outcome = Moves::Outcome;
  if (after.size() > before.size() && after.StartsWith(before))
    return index < before.size() ? Outcome::kExisted : Outcome::kNew;
  const std::size_t dropped = before.size() > after.size() ? before.size() - after.size() : 1;
  const auto is_shifted = [&] { return is_queue && dropped < before.size() && IsShifted(before, after, dropped); };
  const auto shift = [&] { return (index += dropped) < before.size() ? Outcome::kExisted : Outcome::kNew; };
  const bool is_one_length = before.size() == after.size();
  if (!is_one_length && is_shifted()) return shift();
  const std::size_t common = std::min(before.size(), after.size());
  std::size_t prefix = common;
  after.ForEachChangeInOverlap(before, 0, [&](std::size_t i) {
    if (!eval::Same(before.item(i), after.item(i))) prefix = i;
    return prefix == common;
  });
  if (is_one_length && !is_queue) return Outcome::kExisted;
  std::size_t suffix = 0;
  while (suffix < common && eval::Same(before.item(before.size() - 1 - suffix), after.item(after.size() - 1 - suffix)))
    ++suffix;
  if (is_one_length) return prefix + suffix + 1 < common && is_shifted() ? shift() : Outcome::kExisted;
  const bool is_in_suffix = index >= after.size() - suffix;
  if (index < prefix) return is_in_suffix ? Outcome::kUnclear : Outcome::kExisted;
  if (is_in_suffix) {
    index = index + before.size() - after.size();
    return index < prefix ? Outcome::kUnclear : Outcome::kExisted;
  }
  // Between two changes, an item that the sequence had may be the old one or a new one.
  const auto is_equal = [&](const Value& item) { return eval::Same(item, after.item(index)); };
  return std::ranges::any_of(before.items(), is_equal) ? Outcome::kUnclear : Outcome::kNew;
}

}  // namespace

bool IsShifted(const Value& before, const Value& after, std::size_t dropped) {
  const auto is_same = [&](std::size_t i) { return eval::Same(before.item(i + dropped), after.item(i)); };
  return before.size() - dropped <= after.size() &&
         after.ForEachChangeInOverlap(before, static_cast<std::ptrdiff_t>(dropped), is_same);
}

Moves::Moves(const resolve::ResolvedSpec& spec) : spec_(spec), is_queue_(spec.variables.size()) {
  const auto mark_root = [&](const resolve::Expr* e) {
    while (e->kind == ExprKind::kFunctionApply || e->kind == ExprKind::kField) e = &spec.expr(e->operands[0]);
    if (e->kind == ExprKind::kVariable) is_queue_[e->variable.index] = true;
  };
  const auto is_tail = [](const resolve::Expr& e) { return IsBuiltin(e, resolve::Builtin::kTail); };
  for (const resolve::Expr& e : spec.exprs) {
    if (is_tail(e)) mark_root(&spec.expr(e.operands[0]));
    for (const resolve::ExceptUpdate& update : e.updates) {
      if (is_tail(spec.expr(update.value))) mark_root(&spec.expr(e.operands[0]));
    }
  }
}

bool Moves::IsCopyOf(const Value& record, const State& state) const {
  if (!record.is_function() || !record.is_record() || record.size() < 2) return false;
  for (std::size_t i = 0; i < record.size(); ++i) {
    const auto variable = spec_.FindVariable(record.Key(i).symbol().text());
    if (!variable || !eval::Same(state[variable->index], record.item(i))) return false;
  }
  return true;
}

bool Moves::FollowExchange(const State& before, const State& after, std::uint32_t table,
                           observe::StatePath& path) const {
  const Value& was = before[table];
  const Value& is = after[table];
  if (was.is_same_object(is) || !eval::HaveOneDomain(was, is)) return false;
  std::vector<std::size_t> changed;
  is.ForEachChange(was, [&](std::size_t i) {
    if (!eval::Same(was.item(i), is.item(i))) changed.push_back(i);
    return changed.size() <= 2;
  });
  if (changed.empty() || changed.size() > 2) return false;
  std::optional<std::size_t> saved;
  std::optional<std::size_t> loaded;
  const auto try_pair = [&](std::size_t to, std::size_t from) {
    if (saved || to == from || !IsCopyOf(is.item(to), before) || !IsCopyOf(was.item(from), after)) return;
    saved = to;
    loaded = from;
  };
  // A copy that still has its initial value is saved or loaded without a change.
  const bool is_one_open =
      changed.size() == 1 && (IsCopyOf(is.item(changed[0]), before) || IsCopyOf(was.item(changed[0]), after));
  for (std::size_t i = 0; is_one_open && i < is.size(); ++i) changed.push_back(i);
  for (const std::size_t other : changed) {
    try_pair(changed[0], other);
    try_pair(other, changed[0]);
  }
  if (!saved || !loaded) return false;
  if (const Value name = Value::String(spec_.variables[path.slot].name); was.item(*loaded).Apply(name) != nullptr) {
    path.slot = table;
    path.steps.insert(path.steps.begin(), {was.Key(*loaded), name});
    return true;
  }
  if (path.slot != table || path.steps.size() < 2 || !eval::Same(path.steps[0], is.Key(*saved)) ||
      is.item(*saved).Apply(path.steps[1]) == nullptr)
    return false;
  const auto variable = spec_.FindVariable(path.steps[1].symbol().text());
  if (variable) path = {variable->index, {path.steps.begin() + 2, path.steps.end()}};
  return variable.has_value();
}

Moves::Outcome Moves::Follow(const State& before, const State& after, observe::StatePath& path) const {
  for (std::uint32_t table = 0; table < after.size(); ++table) {
    if (FollowExchange(before, after, table, path)) return Outcome::kExisted;
  }
  const Value* was = &before[path.slot];
  const Value* is = &after[path.slot];
  if (was->is_same_object(*is)) return Outcome::kExisted;
  std::vector<Value> steps = path.steps;
  for (Value& key : steps) {
    if (was == nullptr || is == nullptr || !was->is_function() || !is->is_function() || was->is_same_object(*is)) break;
    const Value* const item = is->Apply(key);
    if (item != nullptr && was->is_sequence() && is->is_sequence()) {
      std::size_t index = is->IndexOf(key);
      const Outcome outcome = FollowItem(*was, *is, is_queue_[path.slot], index);
      if (outcome != Outcome::kExisted) return outcome;
      key = was->Key(index);
    }
    was = was->Apply(key);
    is = item;
  }
  path.steps = std::move(steps);
  return Outcome::kExisted;
}

}  // namespace kelpie::refine
