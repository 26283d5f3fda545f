// Which actions follow one another in the states of an exploration.
//
//   ActionPairs pairs(true);
//   pairs.Add(from, to, step.definition);
//   for (const auto& [first, second] : pairs.Named(program)) ...
//
// A guard that is never true looks like safety, and so does an order of actions that no run ever took.
// Memory: two bits an action and state. Cost of Add: O(1).
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::explore {

class ActionPairs {
 public:
  explicit ActionPairs(bool is_wanted) : is_wanted_(is_wanted) {}

  // Steps that no operator names are nobody's.
  void Add(std::uint32_t from, std::uint32_t to, resolve::DefinitionId action) {
    if (!is_wanted_ || !action.is_valid()) return;
    if (action.index >= actions_.size()) actions_.resize(action.index + 1);
    Set(actions_[action.index].leaves, from);
    Set(actions_[action.index].leads_to, to);
  }

  [[nodiscard]] std::set<std::pair<std::string, std::string>> Named(const program::Program& program) const {
    std::set<std::pair<std::string, std::string>> named;
    for (std::uint32_t first = 0; first < actions_.size(); ++first) {
      if (actions_[first].leads_to.empty()) continue;
      for (std::uint32_t second = 0; second < actions_.size(); ++second) {
        if (Meet(actions_[first].leads_to, actions_[second].leaves))
          named.emplace(program.spec->definitions[first].name, program.spec->definitions[second].name);
      }
    }
    return named;
  }

 private:
  // States by action, a bit each.
  using States = std::vector<std::uint64_t>;
  struct Sides {
    States leaves;
    States leads_to;
  };

  static void Set(States& states, std::uint32_t i) {
    if (i / 64 >= states.size()) states.resize(i / 64 * 3 / 2 + 1);
    states[i / 64] |= std::uint64_t{1} << (i % 64);
  }

  static bool Meet(const States& a, const States& b) {
    for (std::size_t i = 0; i < a.size() && i < b.size(); ++i) {
      if ((a[i] & b[i]) != 0) return true;
    }
    return false;
  }

  bool is_wanted_;
  std::vector<Sides> actions_;  // by DefinitionId
};

}  // namespace kelpie::explore
