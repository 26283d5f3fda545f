// Finds configurations of a part that a later read rules out, and values that no later step can tell apart.
//
//   LookAhead ahead(problem, order);
//   if (const ItemId read = ahead.FindUnreachable(cut, state, last, horizon); read != kNoItem) ...
//
// It uses each path of which all writers in the part have a known effect (path_outlook.h, queue_outlook.h). Hidden
// steps are in the footprints of the items that they may precede, and optional items count as writers that may happen.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/outlook/path_outlook.h"
#include "checker/refine/order/outlook/queue_outlook.h"

namespace kelpie::refine {

class LookAhead {
 public:
  // Both outlive the object.
  LookAhead(const OrderProblem& problem, const PartOrder& order);

  // A required read before `horizon` that no order from here explains, the first that is found; else kNoItem. It looks
  // at the next reads of the paths that the item `last` has written, or at all reads for kNoLocal.
  [[nodiscard]] ItemId FindUnreachable(Cut cut, const eval::State& state, LocalId last, ItemId horizon) const;
  // The state with one fixed value at the paths whose values no read, guard or property depends on any more. States
  // with the same result have the same orders after the cut. Empty: there is no such path.
  [[nodiscard]] eval::State WithoutUnread(Cut cut, const eval::State& state) const;
  // By item: whether it is the only one that can store the value of a required read. `state`: before all items.
  [[nodiscard]] std::vector<bool> FindNeeded(const eval::State& state) const;
  // It knows every path that the part writes.
  [[nodiscard]] bool is_complete() const { return is_complete_; }

 private:
  struct Path {
    const Access* access = nullptr;
    std::unique_ptr<PathOutlook> outlook;
    LaneUses required_reads = {};
  };

  // Returns false if nothing can be predicted.
  bool AddPath(const PathOutlook::Uses& writes, const PathOutlook::Uses& reads);
  void AddQueue(const PathOutlook::Uses& writes, const PathOutlook::Uses& head_reads);
  [[nodiscard]] ItemId FindUnreachableOn(const Path& path, Cut cut, const eval::State& state, LocalId last,
                                         ItemId horizon) const;

  const OrderProblem& problem_;
  const PartOrder& order_;
  std::deque<Access> key_reads_;  // that reads of whole variables imply
  std::vector<Path> paths_;
  std::vector<std::vector<std::uint32_t>> written_;  // by item: indexes of paths_
  std::vector<QueueOutlook> queues_;
  std::vector<std::vector<std::uint32_t>> written_queues_;  // by item, or empty: indexes of queues_
  std::vector<std::uint32_t> compared_only_;                // paths that are only compared with logged values
  eval::Value unread_ = eval::Value::ModelValue("an unread value");
  bool is_complete_ = true;
  bool is_blind_ = false;  // some item may write everything
};

}  // namespace kelpie::refine
