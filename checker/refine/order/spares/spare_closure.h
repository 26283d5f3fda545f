// The configurations that optional effects alone lead to from one configuration, breadth first. An optional effect is
// that of an operation with an unknown outcome.
//
// A configuration is left out if another one has the same state and has used a subset of its effects: whatever can
// follow the first can follow the second. So a write that the next one overwrites unobserved is never part of a path,
// and n such writes give n configurations in place of n times 2^n.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace kelpie::refine {

class SpareClosure {
 public:
  struct Member {
    std::uint32_t config = 0;
    std::size_t parent = 0;           // the member that it was reached from
    std::uint32_t item = 0;           // by this effect
    std::vector<std::uint32_t> used;  // all effects since the first member, sorted
  };

  SpareClosure(std::uint32_t config, std::uint32_t state) : members_{{config, 0, 0, {}}}, by_state_{{state, 0}} {}

  // Adds the configuration that `item` leads to from a member, unless it is left out. `make_config` gives its number.
  template <typename MakeConfig>
  void Add(std::size_t parent, std::uint32_t item, std::uint32_t state, const MakeConfig& make_config) {
    used_ = members_[parent].used;
    used_.insert(std::lower_bound(used_.begin(), used_.end(), item), item);
    const auto [first, last] = by_state_.equal_range(state);
    const auto is_subset = [&](const auto& other) { return std::ranges::includes(used_, members_[other.second].used); };
    if (std::any_of(first, last, is_subset)) return;
    by_state_.emplace(state, members_.size());
    members_.push_back({make_config(), parent, item, used_});
  }

  [[nodiscard]] const std::vector<Member>& members() const { return members_; }

  // Members whose required items, and whose optional effects, have been tried. The first member begins as tried.
  std::size_t tried_count = 1;
  std::size_t expanded_count = 0;

 private:
  std::vector<Member> members_;
  std::unordered_multimap<std::uint32_t, std::size_t> by_state_;
  std::vector<std::uint32_t> used_;  // kept for its memory
};

}  // namespace kelpie::refine
