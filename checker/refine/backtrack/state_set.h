// Distinct states, numbered in the order of their insertion. States are compared, never their hashes alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/value/id_table.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

class StateSet {
 public:
  // The number of the state, and whether it is new.
  std::pair<std::uint32_t, bool> Insert(eval::State state) {
    const std::size_t known_count = states_.size();
    const auto is_it = [&](std::uint32_t known) { return eval::SameState(states_[known], state); };
    const std::uint32_t id = table_.IdOf(eval::HashState(state), is_it, [&] { states_.push_back(std::move(state)); });
    return {id, id == known_count};
  }
  [[nodiscard]] bool Contains(const eval::State& state) const {
    const auto is_it = [&](std::uint32_t known) { return eval::SameState(states_[known], state); };
    return table_.Find(eval::HashState(state), is_it).has_value();
  }

  [[nodiscard]] const std::vector<eval::State>& states() const { return states_; }
  [[nodiscard]] std::size_t size() const { return states_.size(); }

 private:
  std::vector<eval::State> states_;
  eval::IdTable table_;
};

}  // namespace kelpie::refine
