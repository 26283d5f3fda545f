#include "checker/refine/footprint/access_collector.h"

#include <algorithm>
#include <cstdlib>
#include <span>
#include <utility>

namespace kelpie::refine {

using eval::Value;
using program::ExpandedAction;
using program::Term;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

constexpr std::size_t kWrittenKeysMax = 64;  // a step that names more keys writes the whole variable

std::optional<Value> KeyOrWhole(Value key) { return key.is_unset() ? std::nullopt : std::optional(std::move(key)); }

// It binds one name, which ranges over term[1].
bool HasOneBound(const Term& term) {
  return term.names.size() == 1 && term.parts.size() == 2 && !term.expr->bounds[0].is_tuple;
}

// The other side of a comparison with the name. Null: the term is no such comparison.
const Term* ComparedWith(const Term& term, Builtin comparison, program::NameId name) {
  if (!term.Is(comparison)) return nullptr;
  return term[0].IsName(name) ? &term[1] : term[1].IsName(name) ? &term[0] : nullptr;
}

// Sums of millions of such amounts still fit 64 bits.
bool IsAmount(const Value& value) {
  constexpr std::int64_t kAmountMax = std::int64_t{1} << 32;
  return value.is_int() && value.as_int() > -kAmountMax && value.as_int() < kAmountMax;
}

void StoreMembership(bool is_member, Access& write) {
  write.use = Access::Use::kStores;
  write.operand = Value::Bool(is_member);
}

}  // namespace

void AccessCollector::MarkUncertain(std::size_t first) {
  using Use = Access::Use;
  for (Access& access : std::span(found_.accesses).subspan(first)) {
    access.is_certain = false;
    if (access.use == Use::kEquals || access.use == Use::kLength || access.use == Use::kHead) access.use = Use::kOther;
  }
}

// --- reads

const Term* AccessCollector::VariableIn(const Term& term) const {
  const Term& inner = ignores_primes_ && term.Is(ExprKind::kPrime) ? term[0] : term;
  return inner.Is(ExprKind::kVariable) ? &inner : nullptr;
}

Access AccessCollector::At(std::uint32_t slot, const Term& key) {
  return {.slot = slot, .key = KeyOrWhole(terms_.Known(key)), .is_each = key.IsName(each_)};
}

// Also `IF k \in DOMAIN f THEN f[k] ELSE constant`, which is f[k] wherever that has a value.
std::optional<Access> AccessCollector::PathOf(const Term& term) {
  if (term.Is(ExprKind::kVariable)) return Access{term.expr->variable.index};
  if (term.Is(ExprKind::kIf)) {
    if (!term[0].Is(Builtin::kIn) || !term[0][1].Is(Builtin::kDomain) || term[2].reads_state) return std::nullopt;
    std::optional<Access> path = PathOf(term[1]);
    if (!path || !path->key || !term[0][1][0].IsVariable(path->slot) || !path->Covers(At(path->slot, term[0][0])))
      return std::nullopt;
    found_.accesses.emplace_back(*path).use = Access::Use::kPresence;
    return path;
  }
  const bool is_field = term.Is(ExprKind::kField);
  if ((!is_field && !term.Is(ExprKind::kFunctionApply)) || !term[0].Is(ExprKind::kVariable)) return std::nullopt;
  const std::uint32_t slot = term[0].expr->variable.index;
  Access path = is_field ? Access{slot, Value::String(term.expr->text)} : At(slot, term[1]);
  return path.key ? std::optional(std::move(path)) : std::nullopt;
}

void AccessCollector::Read(const Term& term) {
  const bool is_field = term.Is(ExprKind::kField);
  if (is_field || term.Is(ExprKind::kFunctionApply)) {
    // f'[k] assigns nothing, and is f[k] unless the step writes that.
    if (const Term* const variable = VariableIn(term[0].Is(ExprKind::kPrime) ? term[0][0] : term[0])) {
      const std::uint32_t slot = variable->expr->variable.index;
      found_.accesses.push_back(is_field ? Access{slot, Value::String(term.expr->text)} : At(slot, term[1]));
      if (!is_field) AddReads(term[1]);
      return;
    }
  } else if (term.Is(ExprKind::kVariable)) {
    found_.accesses.push_back({term.expr->variable.index});
  } else if (term.Is(Builtin::kIn) || term.Is(Builtin::kNotIn)) {
    if (term[1].reads_state) ReadMember(At(0, term[0]), term[1]);
    return AddReads(term[0]);
  } else if (term.form == Term::Form::kOpaque) {
    found_.is_all = found_.is_all || term.level > resolve::Level::kState;
    for (const std::uint32_t slot : term.variables) found_.accesses.push_back({slot});
  } else if (term.form == Term::Form::kClaimed) {
    found_.is_all = true;
  } else if (!ignores_primes_ && (term.Is(ExprKind::kPrime) || term.Is(ExprKind::kUnchanged) ||
                                  term.Is(ExprKind::kSquareAction) || term.Is(ExprKind::kAngleAction))) {
    ReadPrimed(*term.parts.back());
    if (term.Is(ExprKind::kPrime)) return;
  }
  for (const Term* part : term.parts) AddReads(*part);
}

// A formula that is no plain assignment may give a primed variable any value.
void AccessCollector::ReadPrimed(const Term& term) {
  if (term.level == resolve::Level::kConstant) return;
  if (term.Is(ExprKind::kVariable)) AddWrite({term.expr->variable.index});
  for (const std::uint32_t slot : term.variables) AddWrite({slot});
  for (const Term* part : term.parts) ReadPrimed(*part);
}

void AccessCollector::ReadMember(Access element, const Term& set) {
  const bool is_domain = set.Is(Builtin::kDomain);
  if (const Term* const variable = VariableIn(is_domain ? set[0] : set)) {
    element.slot = variable->expr->variable.index;
    if (is_domain && element.key) element.use = Access::Use::kPresence;
    found_.accesses.push_back(std::move(element));
  } else if (set.Is(Builtin::kUnion2) || set.Is(Builtin::kIntersect) || set.Is(Builtin::kSetMinus)) {
    for (const Term* part : set.parts) ReadMember(element, *part);
  } else if (set.Is(ExprKind::kSetFilter) && HasOneBound(set) && element.key) {
    ReadMember(element, set[1]);
    terms_.value_of(set.names[0]) = *element.key;
    AddReads(set[0]);
    terms_.value_of(set.names[0]) = Value::Unset();
  } else {
    AddReads(set);
  }
}

bool AccessCollector::ReadEqual(const Term& term, const Value& value) {
  if (const bool is_plus = term.Is(Builtin::kPlus); (is_plus || term.Is(Builtin::kMinus)) && IsAmount(value)) {
    const std::size_t inner = is_plus && !term[0].reads_state ? 1 : 0;
    const Value amount = terms_.Known(term[1 - inner]);
    return IsAmount(amount) &&
           ReadEqual(term[inner], Value::Int(value.as_int() + (is_plus ? -1 : 1) * amount.as_int()));
  }
  const bool is_length = term.Is(Builtin::kLen) && value.is_int();
  const bool is_head = term.Is(Builtin::kHead);
  std::optional<Access> path = value.is_unset() ? std::nullopt : PathOf(is_length || is_head ? term[0] : term);
  if (!path) return false;
  path->use = is_length ? Access::Use::kLength : is_head ? Access::Use::kHead : Access::Use::kEquals;
  path->operand = value;
  found_.accesses.push_back(std::move(*path));
  return true;
}

void AccessCollector::AddGuard(const ExpandedAction& guard) {
  const Term& term = *guard.term;
  if (term.Is(guard.is_negated ? Builtin::kNotEqual : Builtin::kEqual) && term[0].reads_state != term[1].reads_state) {
    const std::size_t path = term[0].reads_state ? 0 : 1;
    if (ReadEqual(term[path], terms_.Known(term[1 - path]))) return;
  }
  AddReads(term);
}

void AccessCollector::AddArguments(const ExpandedAction& binder) {
  for (const ExpandedAction::Argument& argument : binder.arguments) {
    if (argument.source == nullptr || !argument.source->reads_state) continue;
    const Value value = terms_.value_of(argument.name);
    if (binder.kind == ExpandedAction::Kind::kExists) {
      ReadMember({.key = KeyOrWhole(value)}, *argument.source);
    } else if (!ReadEqual(*argument.source, value)) {
      Read(*argument.source);
    }
  }
}

void AccessCollector::AddInvariant(const Term& term) {
  if (term.Is(ExprKind::kForAll) && HasOneBound(term)) {
    each_ = term.names[0];
    ReadMember({.is_each = true}, term[1]);
    return AddReads(term[0]);
  }
  const bool is_type =
      term.Is(Builtin::kIn) && term[0].Is(ExprKind::kVariable) &&
      (term[1].Is(ExprKind::kFunctionSet) || term[1].Is(ExprKind::kRecordSet) || term[1].Is(Builtin::kPowerSet));
  if ((is_type || term.Is(Builtin::kSubsetEq)) && !term[1].reads_state) return ReadMember({.is_each = true}, term[0]);
  AddReads(term);
}

void AccessCollector::AddFact(const observe::Fact& fact, bool is_after) {
  const std::vector<Value>& steps = fact.path.steps;
  Access read{fact.path.slot};
  const bool is_member = fact.op == trace::UpdateOp::kAdd || fact.op == trace::UpdateOp::kRemove;
  if (!steps.empty()) {
    read.key = steps.front();
  } else if (is_member && fact.pattern.is_exact()) {
    read.key = fact.pattern.value();
  }
  const auto changes_it = [&](const Access& other) { return other.is_write && other.Overlaps(read); };
  if (fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() && steps.size() < 2 &&
      (!is_after || std::ranges::none_of(found_.accesses, changes_it))) {
    read.use = Access::Use::kEquals;
    read.operand = fact.pattern.value();
  }
  found_.accesses.push_back(std::move(read));
}

// --- the new value of one path

Access& AccessCollector::AddWrite(const Access& path) {
  return found_.accesses.emplace_back(Access{.slot = path.slot, .key = path.key, .is_write = true});
}

bool AccessCollector::IsOld(const Target& target, const Term& term) {
  if (!term.reads_state) return term.IsName(target.old);
  const std::optional<Access> path = PathOf(term);
  return path && path->Covers(target.path) && target.path.Covers(*path);
}

void AccessCollector::Write(const Target& target, const Term& value) {
  if (value.IsName(target.old) || WriteConditional(target, value)) return;
  const std::size_t first = found_.accesses.size();
  if (!target.path.key && WriteKeys(target.path.slot, value)) return ForgetRepeatedAdditions(first, value);
  found_.accesses.resize(first);
  if (WriteGrowth(target, value)) return;
  const bool drops = value.Is(Builtin::kTail) && IsOld(target, value[0]);
  Access& write = AddWrite(target.path);
  if (drops) write.use = Access::Use::kDrops;
  write.reads_old = std::ranges::binary_search(value.free, target.old);
  write.operand = terms_.Known(value);
  if (!write.operand.is_unset()) write.use = Access::Use::kStores;
  AddReads(value);
}

void AccessCollector::ForgetRepeatedAdditions(std::size_t first, const Term& value) {
  // The updates of an EXCEPT that use only @ build on each other.
  if (value.Is(ExprKind::kExcept) && value[0].Is(ExprKind::kVariable) &&
      std::ranges::count_if(value.parts, [](const Term* part) { return part->reads_state; }) == 1)
    return;
  const auto own = std::span(found_.accesses).subspan(first);
  for (Access& write : own) {
    const auto is_rival = [&](const Access& other) { return other.is_write && other.Overlaps(write); };
    if (write.use == Access::Use::kAdds && std::ranges::count_if(own, is_rival) > 1) write.use = Access::Use::kOther;
  }
}

bool AccessCollector::WriteConditional(const Target& target, const Term& value) {
  if (!value.Is(ExprKind::kIf) && !value.Is(ExprKind::kCase)) return false;
  const std::size_t first = found_.accesses.size();
  bool is_decided = true;
  // The parts are conditions and values in turn, and perhaps a last value.
  for (std::size_t i = 0; i < value.parts.size(); i += 2) {
    const bool is_last = i + 1 == value.parts.size();
    const Value truth = is_last ? Value::Bool(true) : terms_.Known(value[i]);
    if (truth.is_bool() && !truth.as_bool()) continue;
    Write(target, value[is_last ? i : i + 1]);
    if (truth.is_bool()) break;
    is_decided = false;
    AddReads(value[i]);
    if (std::ranges::binary_search(value[i].free, target.old)) found_.accesses.push_back(target.path);
  }
  if (!is_decided) MarkUncertain(first);
  return true;
}

bool AccessCollector::WriteGrowth(const Target& target, const Term& value) {
  const bool is_sum = value.Is(Builtin::kPlus) || value.Is(Builtin::kMinus);
  if (!is_sum && !value.Is(Builtin::kAppend) && !value.Is(Builtin::kConcat)) return false;
  const bool is_first = IsOld(target, value[0]);
  if (!is_first && !(value.Is(Builtin::kPlus) && IsOld(target, value[1]))) return false;
  const Value operand = terms_.Known(value[is_first ? 1 : 0]);
  if (is_sum ? !IsAmount(operand) : operand.is_unset()) return false;
  Access& write = AddWrite(target.path);
  write.reads_old = true;
  write.use = is_sum ? Access::Use::kAdds : Access::Use::kAppends;
  if (is_sum) write.operand = value.Is(Builtin::kPlus) ? operand : Value::Int(-operand.as_int());
  if (!is_sum) write.operand = value.Is(Builtin::kAppend) ? Value::Sequence({operand}) : operand;
  return true;
}

// --- single keys

bool AccessCollector::WriteAt(const Target& target, const Term& value) {
  if (target.path.key) Write(target, value);
  return target.path.key.has_value();
}

bool AccessCollector::WriteKeys(std::uint32_t slot, const Term& value) {
  if (!value.reads_state) return false;
  if (value.Is(ExprKind::kExcept)) return WriteKeys(slot, value[0]) && WriteUpdates(slot, value);
  if (value.Is(ExprKind::kFunction)) return HasOneBound(value) && WriteRebuilt(slot, value);
  if (value.Is(ExprKind::kSetFilter)) {
    if (!WriteFiltered(slot, value)) return false;
    StoreMembership(false, found_.accesses.back());
    return WriteKeys(slot, value[1]);
  }
  if (value.Is(Builtin::kSetMinus) || value.Is(Builtin::kUnion2)) {
    const std::size_t base = value.Is(Builtin::kUnion2) && !value[0].reads_state ? 1 : 0;
    return WriteKeys(slot, value[base]) && WriteElements(slot, value[1 - base], value.Is(Builtin::kUnion2));
  }
  if (!value.Is(Builtin::kMergeFunctions)) return value.IsVariable(slot);
  const std::size_t first = found_.accesses.size();
  if (WriteEntries(slot, value[0]) && WriteKeys(slot, value[1])) return true;
  found_.accesses.resize(first);
  // The left operand wins, so the entries are added only where they are new.
  if (!WriteKeys(slot, value[0]) || !WriteEntries(slot, value[1])) return false;
  MarkUncertain(first);
  return true;
}

bool AccessCollector::WriteUpdates(std::uint32_t slot, const Term& except) {
  std::size_t part = 1;
  for (std::size_t i = 0; i < except.names.size(); ++i, ++part) {
    const std::size_t length = except.expr->updates[i].path.size();
    const Target target{At(slot, except[part]), except.names[i]};
    for (std::size_t step = 0; step < length; ++step) AddReads(except[part++]);
    if (length == 1 && WriteAt(target, except[part])) continue;
    AddWrite(target.path).reads_old = std::ranges::binary_search(except[part].free, target.old);
    AddReads(except[part]);
  }
  return true;
}

bool AccessCollector::WriteEntries(std::uint32_t slot, const Term& function) {
  if (function.Is(Builtin::kMakeFunction)) return WriteAt({At(slot, function[0])}, function[1]);
  if (function.Is(Builtin::kMergeFunctions)) return WriteEntries(slot, function[0]) && WriteEntries(slot, function[1]);
  const Value entries = terms_.Known(function);
  if (!entries.is_function() || entries.size() > kWrittenKeysMax) return false;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    Access& write = AddWrite({slot, entries.Key(i)});
    write.use = Access::Use::kStores;
    write.operand = entries.item(i);
  }
  return true;
}

// [j \in D |-> f[j]] or [j \in D |-> IF j = k THEN v ELSE f[j]], where D is the domain of f, with or without known
// keys.
bool AccessCollector::WriteRebuilt(std::uint32_t slot, const Term& function) {
  const program::NameId name = function.names[0];
  const auto is_domain = [&](const Term& set) { return set.Is(Builtin::kDomain) && set[0].IsVariable(slot); };
  const auto is_kept = [&](const Term& term) {
    return term.Is(ExprKind::kFunctionApply) && term[0].IsVariable(slot) && term[1].IsName(name);
  };
  const Term& body = function[0];
  Value key = Value::Unset();
  if (body.Is(ExprKind::kIf)) {
    const bool is_equal = body[0].Is(Builtin::kEqual);
    const Term* const compared = ComparedWith(body[0], is_equal ? Builtin::kEqual : Builtin::kNotEqual, name);
    if (compared == nullptr || !is_kept(body[is_equal ? 2 : 1])) return false;
    terms_.value_of(name) = key = terms_.Known(*compared);
    const bool is_known = WriteAt({{slot, KeyOrWhole(key)}}, body[is_equal ? 1 : 2]);
    terms_.value_of(name) = Value::Unset();
    if (!is_known) return false;
  } else if (!is_kept(body)) {
    return false;
  }
  const Term& set = function[1];
  if (terms_.IsDomainOf(set, slot)) return true;
  if (set.Is(Builtin::kSetMinus)) return is_domain(set[0]) && WriteElements(slot, set[1]);
  if (set.Is(ExprKind::kSetFilter)) return WriteFiltered(slot, set) && is_domain(set[1]);
  if (!set.Is(Builtin::kUnion2)) return false;
  const std::size_t base = is_domain(set[0]) ? 0 : 1;
  const Value added = terms_.Known(set[1 - base]);
  return is_domain(set[base]) && added.is_set() && added.size() == 1 && eval::Same(added.item(0), key);
}

bool AccessCollector::WriteElements(std::uint32_t slot, const Term& set, std::optional<bool> is_member) {
  const Value elements = terms_.Known(set);
  if (!elements.is_set() || elements.size() > kWrittenKeysMax) return false;
  for (const Value& element : elements.items()) {
    Access& write = AddWrite({slot, element});
    if (is_member) StoreMembership(*is_member, write);
  }
  return true;
}

// {e \in S : e # k}
bool AccessCollector::WriteFiltered(std::uint32_t slot, const Term& filter) {
  const Term* const removed =
      HasOneBound(filter) ? ComparedWith(filter[0], Builtin::kNotEqual, filter.names[0]) : nullptr;
  return removed != nullptr && AddWrite(At(slot, *removed)).key.has_value();
}

}  // namespace kelpie::refine
