// The groups of Next that one column disables, as pc[p] does with most actions of p. Their trees need not be asked.
//
//   disabled.Add(group, column, code);
//   disabled.ForEachOther(row, [&](std::uint32_t group) { ... });
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <vector>

#include "checker/explore/store/row_coder.h"

namespace kelpie::explore {

class DisabledGroups {
 public:
  explicit DisabledGroups(std::size_t group_count) : blocks_((group_count + 63) / 64) {
    if (group_count % 64 != 0) blocks_.back().groups >>= 64 - group_count % 64;
  }

  void Add(std::uint32_t group, std::uint32_t column, std::uint32_t code) {
    if (code >= RowCoder::kSmallCodes) return;
    std::vector<Guard>& guards = blocks_[group / 64].guards;
    auto guard = std::ranges::find(guards, column, &Guard::column);
    if (guard == guards.end())
      guard = guards.insert(guard, {column, std::vector<std::uint64_t>(RowCoder::kSmallCodes + 1)});
    guard->disabled[code] |= std::uint64_t{1} << (group % 64);
  }

  template <typename Visit>
  void ForEachOther(Row row, const Visit& visit) const {
    for (std::uint32_t block = 0; block < blocks_.size(); ++block) {
      std::uint64_t left = blocks_[block].groups;
      for (const Guard& guard : blocks_[block].guards)
        left &= ~guard.disabled[std::min(row[guard.column], RowCoder::kSmallCodes)];
      for (; left != 0; left &= left - 1) visit(block * 64 + std::countr_zero(left));
    }
  }

 private:
  struct Guard {
    std::uint32_t column;
    std::vector<std::uint64_t> disabled;  // by code; the last one stands for all large codes
  };
  // 64 groups, with one bit for each.
  struct Block {
    std::uint64_t groups = UINT64_MAX;
    std::vector<Guard> guards;
  };

  std::vector<Block> blocks_;
};

}  // namespace kelpie::explore
