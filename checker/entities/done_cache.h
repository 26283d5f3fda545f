// Remembers the truth of EntityDone by the values of the variables that it reads.
//
//   std::optional<bool> holds = cache.Find(state);
//   if (!holds) cache.Add(state, ...);
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
#include "checker/value/value_order.h"

namespace kelpie::entities {

class DoneCache {
 public:
  static constexpr std::size_t kEntriesMax = 16;

  // It stays empty if EntityDone reads the line.
  DoneCache(const program::Program& mapping, const program::Program& spec) {
    const std::optional<resolve::DefinitionId> done = mapping.spec->FindDefinition("EntityDone");
    const std::vector<bool> reads = done ? program::VariablesRead(mapping, mapping.Body(*done)) : std::vector<bool>();
    for (std::size_t slot = 0; slot < reads.size(); ++slot) {
      if (!reads[slot]) continue;
      const std::optional<resolve::VariableId> variable = spec.spec->FindVariable(mapping.spec->variables[slot].name);
      if (variable) slots_.push_back(variable->index);
      is_usable_ = is_usable_ && variable && mapping.spec->variables[slot].name != "event";
    }
  }

  [[nodiscard]] std::optional<bool> Find(const eval::State& state) const {
    const auto is_same = [&](std::uint32_t slot, const eval::Value& known) { return eval::Same(state[slot], known); };
    for (const auto& [values, holds] : entries_) {
      if (std::ranges::equal(slots_, values, is_same)) return holds;
    }
    return std::nullopt;
  }

  // It keeps only values without parts, which are compared at once.
  void Add(const eval::State& state, bool holds) {
    const auto is_scalar = [&](std::uint32_t slot) { return state[slot].is_scalar(); };
    if (!is_usable_ || entries_.size() == kEntriesMax || !std::ranges::all_of(slots_, is_scalar)) return;
    std::vector<eval::Value>& values = entries_.emplace_back(std::vector<eval::Value>(), holds).first;
    for (const std::uint32_t slot : slots_) values.push_back(state[slot]);
  }

 private:
  bool is_usable_ = true;
  std::vector<std::uint32_t> slots_;
  std::vector<std::pair<std::vector<eval::Value>, bool>> entries_;
};

}  // namespace kelpie::entities
