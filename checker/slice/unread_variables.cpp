#include "checker/slice/unread_variables.h"

#include <map>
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

class ReadScan {
 public:
  explicit ReadScan(const program::Program& spec) : spec_(spec) {}

  void ScanInit(ExprId conjunct) {
    const Expr& e = spec_.expr(conjunct);
    const bool is_start = IsBuiltin(e, Builtin::kEqual) || IsBuiltin(e, Builtin::kIn);
    const auto slot = is_start ? SlotOfVariable(spec_.expr(e.operands[0])) : std::nullopt;
    Read(slot && started_.insert(*slot).second ? e.operands[1] : conjunct);
  }

  // Returns the variables that the action assigns. A second assignment is a test.
  Slots ScanAction(ExprId id) {
    const Expr& e = spec_.expr(id);
    if (const auto slot = AssignedVariable(spec_, e)) {
      sources_[*slot].merge(VariablesOf(e.operands[1]));
      if (!IsGrowth(*slot, spec_.expr(e.operands[1]))) shrinking_.insert(*slot);
      return {*slot};
    }
    if (e.kind == ExprKind::kUnchanged && program::IsVariables(spec_, e.operands[0])) return VariablesOf(id);
    Slots written;
    for (const ExprId action : ActionsIn(id, e)) {
      for (const std::uint32_t slot : ScanOnce(action)) {
        if (!written.insert(slot).second && e.kind == ExprKind::kAnd) read_.insert(slot);
      }
    }
    return written;
  }

  // After the actions.
  void ScanProperty(ExprId formula) {
    for (const ExprId id : program::ConjunctsOf(spec_, formula)) {
      const Expr& e = spec_.expr(id);
      if (const auto slot = TypedVariable(spec_, e)) {
        if (IsBuiltin(spec_.expr(e.operands[1]), Builtin::kNat) && shrinking_.contains(*slot)) read_.insert(*slot);
      } else if (e.kind == ExprKind::kAlways || e.kind == ExprKind::kForAll) {
        for (const resolve::Bound& bound : e.bounds) Read(bound.set);
        ScanProperty(e.operands[0]);
      } else {
        Read(e.kind == ExprKind::kSquareAction && program::IsVariables(spec_, e.operands[1]) ? e.operands[0] : id);
      }
    }
  }

  Slots Unread() {
    for (std::size_t count = 0; std::exchange(count, read_.size()) != read_.size();) {
      for (const auto& [slot, sources] : sources_) {
        if (read_.contains(slot)) read_.insert(sources.begin(), sources.end());
      }
    }
    Slots unread;
    for (const std::uint32_t slot : started_) {
      if (!read_.contains(slot)) unread.insert(slot);
    }
    return unread;
  }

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
    if (id.is_valid()) read_.merge(VariablesOf(id));
  }

  // v, or v + 1 with any natural number.
  [[nodiscard]] bool IsGrowth(std::uint32_t slot, const Expr& value) const {
    if (!IsBuiltin(value, Builtin::kPlus)) return SlotOfVariable(value) == slot;
    return SlotOfVariable(spec_.expr(value.operands[0])) == slot &&
           spec_.expr(value.operands[1]).kind == ExprKind::kInt && spec_.expr(value.operands[1]).integer >= 0;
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
  Slots read_;
  Slots started_;
  Slots shrinking_;
  std::map<std::uint32_t, Slots> sources_;  // by variable: those from which it is computed
  std::map<ExprId, Slots> scanned_;
};

}  // namespace

std::optional<std::uint32_t> AssignedVariable(const program::Program& program, const Expr& e) {
  if (!IsBuiltin(e, Builtin::kEqual) || program.expr(e.operands[0]).kind != ExprKind::kPrime) return std::nullopt;
  return SlotOfVariable(program.expr(program.expr(e.operands[0]).operands[0]));
}

std::optional<std::uint32_t> TypedVariable(const program::Program& program, const Expr& e) {
  if (!IsBuiltin(e, Builtin::kIn)) return std::nullopt;
  const Expr& set = program.expr(e.operands[1]);
  const bool is_type = (IsBuiltin(set, Builtin::kNat) || IsBuiltin(set, Builtin::kIntSet)) &&
                       program.Replaces(set.builtin, set.is_instanced) == nullptr;
  return is_type ? SlotOfVariable(program.expr(e.operands[0])) : std::nullopt;
}

Slots FindUnreadVariables(const program::Program& spec, const std::vector<ExprId>& init,
                          const std::vector<ExprId>& properties) {
  ReadScan scan(spec);
  for (const ExprId conjunct : init) scan.ScanInit(conjunct);
  (void)scan.ScanAction(spec.next);
  for (const ExprId property : properties) scan.ScanProperty(property);
  return scan.Unread();
}

}  // namespace kelpie::slice
