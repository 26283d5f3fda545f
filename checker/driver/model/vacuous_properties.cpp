#include "checker/driver/model/vacuous_properties.h"

#include <algorithm>
#include <memory>

#include "checker/driver/model/formula_doubts.h"
#include "checker/explore/store/state_store.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

struct Antecedent {
  eval::AtomId atom = 0;
  bool is_initial = false;  // no [] stands above it
};

// False: the formula demands something that no state predicate is the condition of.
bool CollectAntecedents(const eval::TemporalFormula& formula, std::uint32_t index, bool is_initial,
                        std::vector<Antecedent>& found) {
  using Op = eval::TemporalFormula::Op;
  const eval::TemporalFormula::Node& node = formula.nodes[index];
  if (node.op == Op::kAnd || node.op == Op::kAlways) {
    return std::ranges::all_of(node.parts, [&](std::uint32_t part) {
      return CollectAntecedents(formula, part, is_initial && node.op == Op::kAnd, found);
    });
  }
  if (node.op != Op::kImplies && node.op != Op::kLeadsTo) return false;
  const eval::TemporalFormula::Node& left = formula.nodes[node.parts[0]];
  found.push_back({left.atom, is_initial && node.op == Op::kImplies});
  return left.op == Op::kAtom && !left.is_step;
}

bool MayAnyHold(eval::Evaluator& evaluator, const std::vector<Antecedent>& antecedents,
                const explore::StateStore& store) {
  eval::State state;
  for (std::uint32_t i = 0; i < store.size(); ++i) {
    store.Load(i, state);
    for (const Antecedent& one : antecedents) {
      if (one.is_initial && store.level(i) > 1) continue;
      const eval::Result<bool> holds = evaluator.HoldsAtom(one.atom, state, nullptr);
      if (!holds.ok() || holds.value()) return true;
    }
  }
  return false;
}

}  // namespace

void AddVacuousProperties(const eval::Evaluator& evaluator, const explore::StateStore& store,
                          const tla::SourceMap& sources, trace::Doubts& doubts) {
  const program::Program& program = evaluator.program();
  if (program.liveness.empty() || store.size() == 0) return;
  const std::unique_ptr<eval::Evaluator> own = evaluator.Clone();  // it must not outlive the values of the store
  for (const program::LivenessProperty& property : program.liveness) {
    const auto formula = own->Temporal(property.expr);
    std::vector<Antecedent> antecedents;
    if (!formula.ok() || !CollectAntecedents(formula.value(), formula.value().root, true, antecedents) ||
        antecedents.empty() || MayAnyHold(*own, antecedents, store))
      continue;
    const bool is_initial = antecedents.front().is_initial;
    AddDoubtAt(trace::DoubtKind::kVacuousProperty, sources.PlaceOf(program.expr(property.expr).span),
               "this formula of the property " + property.name + " cannot fail, because no " +
                   (is_initial ? "initial state satisfies the left side of its =>; ~> applies to every state"
                               : "state satisfies its left side"),
               doubts);
  }
}

}  // namespace kelpie::driver
