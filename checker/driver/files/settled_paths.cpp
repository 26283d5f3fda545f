#include "checker/driver/files/settled_paths.h"

#include <algorithm>

namespace kelpie::driver {

using refine::Access;

bool SettledPaths::Has(const Access& path) const {
  const Variable& variable = variables_[path.slot];
  if (!path.key) return variable.is_settled && variable.exceptions.empty();
  return variable.is_settled != variable.exceptions.contains(*path.key);
}

bool SettledPaths::HasReadsOf(const refine::Footprint& footprint) const {
  return !footprint.is_all &&
         std::ranges::all_of(footprint.accesses, [this](const Access& one) { return one.is_write || Has(one); });
}

void SettledPaths::Set(const Access& path, bool is_settled) {
  Variable& variable = variables_[path.slot];
  if (!path.key) {
    variable = {is_settled};
  } else if (variable.is_settled == is_settled) {
    variable.exceptions.erase(*path.key);
  } else {
    variable.exceptions.insert(*path.key);
  }
}

void SettledPaths::Show(const std::vector<observe::Fact>& facts) {
  for (const observe::Fact& fact : facts) {
    const std::vector<eval::Value>& keys = fact.path.steps;
    if (fact.op != trace::UpdateOp::kSet || !fact.pattern.is_exact() || keys.size() > 1) continue;
    Set({fact.path.slot, keys.empty() ? std::nullopt : std::optional(keys.front())}, true);
  }
}

void SettledPaths::Take(const observe::ObservedStep& step, const refine::Footprint& footprint, bool has_choices) {
  if (footprint.is_all) Forget();
  Show(step.reads);
  for (const Access& one : footprint.accesses) {
    if (!one.is_write && one.is_certain && one.use == Access::Use::kEquals) Set(one, true);
  }
  const bool has_reads = HasReadsOf(footprint);
  for (const Access& one : footprint.accesses) {
    if (!one.is_write) {
      if (has_choices && !has_reads && one.use != Access::Use::kEquals) Set(one, false);
    } else if (one.is_certain && !one.reads_old) {
      Set(one, has_reads || one.use == Access::Use::kStores);
    } else if (!has_reads && !(one.is_certain && one.use == Access::Use::kAdds)) {
      Set(one, false);
    }
  }
  Show(step.updates);
}

void SettledPaths::Allow(const refine::Footprint& footprint) {
  if (footprint.is_all) return Forget();
  if (HasReadsOf(footprint)) return;
  for (const Access& one : footprint.accesses) {
    if (one.is_write) Set(one, false);
  }
}

}  // namespace kelpie::driver
