// Which logged values a path can still get, if the text shows that each of its writers stores, appends or adds.
//
//   const auto outlook = PathOutlook::Of(order, uses);
//   if (!outlook->CanReach(read, cut, value)) ...        // no order from here explains that read
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "checker/refine/footprint/access.h"
#include "checker/refine/order/order_pass.h"
#include "checker/refine/order/part/part_order.h"

namespace kelpie::refine {

class PathOutlook {
 public:
  struct Use {
    LocalId local = 0;
    std::uint32_t index = 0;  // in its Uses
    const Access* access = nullptr;
  };
  using Uses = std::vector<Use>;  // by item

  // Null: nothing can be predicted. Requires: `writes` has all writes of the path in the part, of which
  // an item has several only if they are stores. Either all `reads` have Access::Use::kEquals, or all have kLength.
  // The order and the accesses outlive the result.
  [[nodiscard]] static std::unique_ptr<PathOutlook> Of(const PartOrder& order, const Uses& writes, const Uses& reads,
                                                       OverlookedDependence overlooked);
  virtual ~PathOutlook() = default;

  // `value`: of the path after the cut, which does not have the read.
  [[nodiscard]] virtual bool CanReach(const Use& read, Cut cut, const eval::Value& value) const = 0;
  // The one store that can give the read its value, if there is just one and the present value will not do.
  [[nodiscard]] virtual LocalId OnlySourceOf(const Use& /*read*/, const eval::Value& /*value*/) const {
    return kNoLocal;
  }
  // Whether every read outside the cut rejects the value and all that it can grow into.
  [[nodiscard]] virtual bool IsUnread(Cut cut, const eval::Value& value) const = 0;
  // Whether CanReach may change through a write that precedes the read in every order.
  [[nodiscard]] virtual bool depends_on_order() const = 0;
};

// Uses by lane, each lane in its order.
class LaneUses {
 public:
  struct Entry {
    std::uint32_t position = 0;
    PathOutlook::Use use;
  };
  struct Lane {
    std::uint32_t index = 0;
    std::vector<Entry> entries = {};
    mutable std::size_t hint = 0;  // a search asks about similar cuts

    // The index of the first entry outside the cut.
    [[nodiscard]] std::size_t FirstOutside(Cut cut) const {
      while (hint > 0 && entries[hint - 1].position >= cut[index]) --hint;
      while (hint < entries.size() && entries[hint].position < cut[index]) ++hint;
      return hint;
    }
  };

  void Add(const PartOrder& order, const PathOutlook::Use& use);
  [[nodiscard]] const std::vector<Lane>& lanes() const { return lanes_; }

 private:
  std::vector<Lane> lanes_;
};

}  // namespace kelpie::refine
