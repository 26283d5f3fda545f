// Filters {x \in S : P(x)} of large sets that change little from one state to the next: what they were is put right by
// what was put into S or taken out since.
//
//   const FilteredSets::Facts& facts = memory.FactsOf(compiled, id);    // which values decide P, beside x
//   FilteredSets::Known& known = memory.PlaceOf(id, deciding);
//   if (known.IsOf(compiled, id, deciding)) ...                        // known.filtered is that of known.base
//
// Memory: kEntries sets and what was left of them; what falls on one place replaces the other, and what nobody asked
// for lately is let go, so that old forms of a set that grows do not stay. Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/compiled.h"

namespace kelpie::eval {

class FilteredSets {
 public:
  static constexpr std::size_t kRememberedMin = 32;  // smaller sets are looked through sooner

  // Nodes outside a filter whose values its condition depends on; nothing: it may depend on more than values.
  using Facts = std::optional<std::vector<program::NodeId>>;
  [[nodiscard]] const Facts& FactsOf(const Compiled& compiled, program::NodeId filter);

  struct Known {
    const Compiled* compiled = nullptr;
    program::NodeId filter = program::kNoNode;
    std::vector<Value> deciding;
    Value base;
    Value filtered;
    std::uint64_t asked_at = 0;
    std::size_t cost = 0;  // elements of blocks that may be there for this answer alone

    [[nodiscard]] bool IsOf(const Compiled& of, program::NodeId node, const std::vector<Value>& values) const;
  };
  // Where the answer for these values is kept, or another one.
  [[nodiscard]] Known& PlaceOf(program::NodeId filter, const std::vector<Value>& deciding);
  void Keep(Known& place, Known known);

 private:
  static constexpr std::size_t kEntries = 1024;
  static constexpr std::uint64_t kKeptFor = 8192;  // answers
  static constexpr std::size_t kCostMax = std::size_t{1} << 22;
  std::map<std::pair<const Compiled*, program::NodeId>, Facts> facts_;
  std::vector<Known> known_;  // none before the first is kept
  std::uint64_t answer_count_ = 0;
  std::size_t cost_ = 0;  // of all
};

}  // namespace kelpie::eval
