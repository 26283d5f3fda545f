#include "checker/slice/unread_variables.h"

#include <algorithm>
#include <utility>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::slice {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

std::optional<std::uint32_t> SlotOfVariable(const Expr& e) {
  return e.kind == ExprKind::kVariable ? std::optional(e.variable.index) : std::nullopt;
}

// What the steps do to one variable.
struct Updates {
  bool adds = false;
  bool subtracts = false;  // or adds what may be negative
  bool appends = false;
  bool joins = false;
  bool is_nested = false;
  std::vector<ExprId> inputs;
  std::vector<ExprId> counted;  // sets whose size is added, which no slice needs to know

  // `update`: the innermost one around `id`, or null.
  void Add(const program::Program& program, std::uint32_t slot, ExprId id, const resolve::ExceptUpdate* update) {
    const auto is_old = [&](ExprId one) {
      const Expr& e = program.expr(one);
      if (update == nullptr) return SlotOfVariable(e) == slot;
      if (e.kind == ExprKind::kAt) return true;
      return e.kind == ExprKind::kField && SlotOfVariable(program.expr(e.operands[0])) == slot &&
             update->path.size() == 1 && program.expr(update->path[0]).text == e.text;
    };
    const Expr& e = program.expr(id);
    if (is_old(id)) return;
    if (e.kind == ExprKind::kIf) {
      inputs.push_back(e.operands[0]);
      for (const ExprId arm : {e.operands[1], e.operands[2]}) Add(program, slot, arm, update);
    } else if (e.kind == ExprKind::kCase) {
      for (const resolve::CaseArm& arm : e.arms) {
        if (arm.guard.is_valid()) inputs.push_back(arm.guard);
        Add(program, slot, arm.value, update);
      }
    } else if (e.kind == ExprKind::kExcept && is_old(e.operands[0])) {
      is_nested = true;
      for (const resolve::ExceptUpdate& inner : e.updates) {
        inputs.insert(inputs.end(), inner.path.begin(), inner.path.end());
        Add(program, slot, inner.value, &inner);
      }
    } else if (e.kind != ExprKind::kBuiltin || e.operands.size() != 2 || !is_old(e.operands[0]) ||
               !AddOperation(program, e)) {
      inputs.push_back(id);
    }
  }

  bool AddOperation(const program::Program& program, const Expr& e) {
    const Expr& amount = program.expr(e.operands[1]);
    const bool is_count = IsBuiltin(amount, Builtin::kCardinality);
    switch (e.builtin) {
      case Builtin::kPlus:
      case Builtin::kMinus:
        adds = true;
        subtracts = subtracts || e.builtin == Builtin::kMinus || (!is_count && amount.kind != ExprKind::kInt);
        break;
      case Builtin::kAppend:
      case Builtin::kConcat: appends = true; break;
      case Builtin::kUnion2: joins = true; break;
      default: return false;
    }
    (is_count && e.builtin == Builtin::kPlus ? counted : inputs).push_back(e.operands[1]);
    return true;
  }

  // Whether the whole value is in the set exactly if each share is.
  [[nodiscard]] bool Keep(const program::Program& program, ExprId type) const {
    const Expr& e = program.expr(type);
    if (e.kind == ExprKind::kApply && e.operands.empty() && !program.IsReplacedByValue(e.definition) &&
        !program.spec->definition(program.Effective(e.definition)).is_recursive)
      return Keep(program, program.Body(e.definition));
    if (is_nested && e.kind == ExprKind::kFunctionSet) return Keep(program, e.operands[1]);
    if (is_nested && e.kind == ExprKind::kRecordSet)
      return std::ranges::all_of(e.operands, [&](ExprId field) { return Keep(program, field); });
    if (e.kind != ExprKind::kBuiltin || program.Replaces(e.builtin, e.is_instanced) != nullptr)
      return !adds && !appends && !joins && !is_nested;
    switch (e.builtin) {
      case Builtin::kNat: return !subtracts;
      case Builtin::kIntSet:
      case Builtin::kPowerSet: return true;
      case Builtin::kSeq: return !adds && !is_nested;
      default: return !adds && !appends && !joins && !is_nested;
    }
  }
};

class ReadScan {
 public:
  explicit ReadScan(const program::Program& spec) : spec_(spec) {}

  void ScanInit(ExprId conjunct) {
    const Expr& e = spec_.expr(conjunct);
    const auto slot = program::VariableOnLeft(spec_, e, {Builtin::kEqual, Builtin::kIn});
    Read(slot && started_.insert(*slot).second ? e.operands[1] : conjunct);
  }

  // Returns the variables that the action assigns. A second assignment is a test.
  Slots ScanAction(ExprId id) {
    const Expr& e = spec_.expr(id);
    if (const auto slot = AssignedVariable(spec_, e)) {
      Updates& updates = updates_[*slot];
      updates.Add(spec_, *slot, e.operands[1], nullptr);
      for (const ExprId input : std::exchange(updates.inputs, {})) {
        Read(input);
        if (HasAt(input)) readers_.emplace(*slot, input);
      }
      for (const ExprId set : std::exchange(updates.counted, {})) Read(set);
      return {*slot};
    }
    if (e.kind == ExprKind::kUnchanged && program::IsVariables(spec_, e.operands[0])) return VariablesOf(id);
    Slots written;
    for (const ExprId action : ActionsIn(id, e)) {
      for (const std::uint32_t slot : ScanOnce(action)) {
        if (!written.insert(slot).second && e.kind == ExprKind::kAnd) readers_.emplace(slot, action);
      }
    }
    return written;
  }

  // After the actions.
  void ScanProperty(ExprId formula, bool is_bound = false) {
    for (const ExprId id : program::ConjunctsOf(spec_, formula)) {
      const Expr& e = spec_.expr(id);
      if (const auto slot = TypedVariable(spec_, e)) {
        if (is_bound || (e.builtin == Builtin::kIn && !updates_[*slot].Keep(spec_, e.operands[1]))) Read(id);
      } else if (e.kind == ExprKind::kAlways || (e.kind == ExprKind::kForAll && e.level == resolve::Level::kTemporal)) {
        for (const resolve::Bound& bound : e.bounds) Read(bound.set);
        ScanProperty(e.operands[0], is_bound || e.kind == ExprKind::kForAll);
      } else {
        Read(e.kind == ExprKind::kSquareAction && program::IsVariables(spec_, e.operands[1]) ? e.operands[0] : id);
      }
    }
  }

  [[nodiscard]] const std::map<std::uint32_t, ExprId>& readers() const { return readers_; }

 private:
  [[nodiscard]] Slots VariablesOf(ExprId id) const {
    Slots slots;
    const std::vector<bool> reads = program::VariablesRead(spec_, id);
    for (std::uint32_t slot = 0; slot < reads.size(); ++slot) {
      if (reads[slot]) slots.insert(slot);
    }
    return slots;
  }

  void Read(ExprId id) {
    for (const std::uint32_t slot : id.is_valid() ? VariablesOf(id) : Slots()) readers_.emplace(slot, id);
  }

  [[nodiscard]] bool HasAt(ExprId id) const {
    bool has_at = spec_.expr(id).kind == ExprKind::kAt;
    resolve::ForEachPart(spec_.expr(id), [&](ExprId part) { has_at = has_at || HasAt(part); });
    return has_at;
  }

  const Slots& ScanOnce(ExprId id) {
    const auto known = scanned_.find(id);
    return known != scanned_.end() ? known->second : scanned_.emplace(id, ScanAction(id)).first->second;
  }

  // The parts that may assign variables. All others are read.
  std::vector<ExprId> ActionsIn(ExprId id, const Expr& e) {
    std::vector<ExprId> actions;
    switch (e.kind) {
      case ExprKind::kExists:
        for (const resolve::Bound& bound : e.bounds) Read(bound.set);
        return e.operands;
      case ExprKind::kAnd:
      case ExprKind::kOr:
      case ExprKind::kLet:
      case ExprKind::kLabel: return e.operands;
      case ExprKind::kIf: Read(e.operands[0]); return {e.operands[1], e.operands[2]};
      case ExprKind::kCase:
        for (const resolve::CaseArm& arm : e.arms) {
          Read(arm.guard);
          actions.push_back(arm.value);
        }
        return actions;
      case ExprKind::kApply:
        if (spec_.IsReplacedByValue(e.definition) || spec_.spec->definition(spec_.Effective(e.definition)).is_recursive)
          break;
        for (const ExprId argument : e.operands) Read(argument);
        return {spec_.Body(e.definition)};
      default: break;
    }
    Read(id);
    return actions;
  }

  const program::Program& spec_;
  std::map<std::uint32_t, ExprId> readers_;
  Slots started_;
  std::map<std::uint32_t, Updates> updates_;
  std::map<ExprId, Slots> scanned_;
};

}  // namespace

std::optional<std::uint32_t> AssignedVariable(const program::Program& program, const Expr& e) {
  return program::PrimedOnLeft(program, e, {Builtin::kEqual});
}

std::optional<std::uint32_t> TypedVariable(const program::Program& program, const Expr& e) {
  const auto slot = program::VariableOnLeft(program, e, {Builtin::kIn, Builtin::kSubsetEq});
  return slot && std::ranges::count(program::VariablesRead(program, e.operands[1]), true) == 0 ? slot : std::nullopt;
}

std::vector<ExprId> InputsOf(const program::Program& program, const Expr& assignment) {
  Updates updates;
  if (const auto slot = AssignedVariable(program, assignment))
    updates.Add(program, *slot, assignment.operands[1], nullptr);
  return std::move(updates.inputs);
}

std::map<std::uint32_t, ExprId> FindReaders(const program::Program& spec, const std::vector<ExprId>& init,
                                            const std::vector<ExprId>& properties) {
  ReadScan scan(spec);
  for (const ExprId conjunct : init) scan.ScanInit(conjunct);
  (void)scan.ScanAction(spec.next);
  for (const ExprId property : properties) scan.ScanProperty(property);
  return scan.readers();
}

}  // namespace kelpie::slice
