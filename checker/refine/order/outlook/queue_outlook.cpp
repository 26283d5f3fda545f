#include "checker/refine/order/outlook/queue_outlook.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

namespace {

constexpr std::size_t kLocatedLengthMax = 1'024;
// A value with more appends, removals or reads gets the answer that prunes nothing.
constexpr std::size_t kElementUsesMax = 16;

}  // namespace

bool QueueOutlook::AppliesTo(const PathOutlook::Uses& writes) {
  return std::ranges::all_of(writes, [](const PathOutlook::Use& write) {
    const Access& access = *write.access;
    return access.use == Access::Use::kDrops || (access.use == Access::Use::kAppends && access.operand.is_sequence());
  });
}

QueueOutlook::QueueOutlook(const PartOrder& order, const PathOutlook::Uses& writes, const PathOutlook::Uses& head_reads,
                           OverlookedDependence overlooked)
    : order_(order), path_(*writes.front().access) {
  const auto use_of = [](const PathOutlook::Uses& uses, LocalId local) -> const Access* {
    const auto use = std::ranges::lower_bound(uses, local, {}, &PathOutlook::Use::local);
    return use != uses.end() && use->local == local ? use->access : nullptr;
  };
  for (const PathOutlook::Use& write : writes) {
    const bool is_optional = order.is_optional(write.local);
    if (write.access->use == Access::Use::kAppends) {
      if (is_optional && overlooked == OverlookedDependence::kLostAppends) continue;
      for (const eval::Value& value : write.access->operand.items()) elements_[value].appends.push_back(write.local);
    } else if (is_optional && overlooked == OverlookedDependence::kLostDrops) {
      continue;
    } else if (const Access* const read = use_of(head_reads, write.local)) {
      elements_[read->operand].drops.push_back(write.local);
    } else {
      unnamed_drops_.Add(order, write);
    }
  }
  for (const PathOutlook::Use& read : head_reads) {
    if (order.is_optional(read.local) || (!reads_.empty() && reads_.back().local == read.local)) continue;
    const Access* const write = use_of(writes, read.local);
    const auto index = static_cast<std::uint32_t>(reads_.size());
    Element& element = elements_[read.access->operand];
    element.reads.push_back(index);
    reads_.push_back(
        {read.local, &element, write != nullptr && write->use == Access::Use::kDrops && write->is_certain});
    read_lanes_.Add(order, {read.local, index, read.access});
  }
}

bool QueueOutlook::Locate(const eval::State& state) const {
  const eval::Value value = ValueOfPath(state[path_.slot], path_.key);
  if (value.is_unset() || !value.is_sequence() || value.size() > kLocatedLengthMax) return false;
  ++question_;
  queue_.clear();
  for (const eval::Value& one : value.items()) {
    const auto known = elements_.find(one);
    const Element& element = known != elements_.end() ? known->second : unknown_;
    if (std::exchange(element.question, question_) != question_) element.first = queue_.size();
    element.last = queue_.size();
    queue_.push_back(&element);
  }
  return true;
}

bool QueueOutlook::MayBeAppended(const Read& read, Cut cut) const {
  const auto is_in_time = [&](LocalId append) {
    return !order_.Has(cut, append) && !order_.Precedes(read.local, append);
  };
  return read.element->appends.size() > kElementUsesMax || std::ranges::any_of(read.element->appends, is_in_time);
}

const QueueOutlook::Read* QueueOutlook::NextRead(std::size_t lane) const {
  const std::vector<LaneUses::Entry>& entries = read_lanes_.lanes()[lane].entries;
  return next_[lane] < entries.size() ? &reads_[entries[next_[lane]].use.index] : nullptr;
}

ItemId QueueOutlook::SkipReads(std::size_t count, Cut cut, ItemId horizon) const {
  for (std::size_t lane = 0; lane < next_.size(); ++lane) {
    for (std::size_t skipped = 0; const Read* const read = NextRead(lane); ++next_[lane]) {
      if (!IsQueued(*read->element)) {
        if (!MayBeAppended(*read, cut)) horizon = std::min(horizon, order_[read->local].item);
        break;
      }
      if (read->element->first + (read->drops ? 1 : 0) > count) break;
      if (++skipped > kElementUsesMax) next_[lane] = read_lanes_.lanes()[lane].entries.size();
    }
  }
  return horizon;
}

std::size_t QueueOutlook::CountUnnamedDrops(const Read& read, Cut cut) const {
  std::size_t count = 0;
  for (const LaneUses::Lane& lane : unnamed_drops_.lanes()) {
    const std::size_t first = lane.FirstOutside(cut);
    count += std::max(first, lane.FirstOutside(order_.NotFuture(read.local))) - first;
  }
  return count;
}

// At each place, the next read of each lane needs the elements up to that place removed.
ItemId QueueOutlook::FindUnreachable(Cut cut, const eval::State& state, ItemId horizon) const {
  if (!Locate(state)) return horizon;
  next_.clear();
  for (const LaneUses::Lane& lane : read_lanes_.lanes()) next_.push_back(lane.FirstOutside(cut));
  const auto is_outside = [&](LocalId local) { return !order_.Has(cut, local); };
  std::size_t unnamed_count = 0;  // elements that only an unnamed drop can remove
  for (std::size_t place = 0; place < queue_.size(); ++place) {
    horizon = SkipReads(place, cut, horizon);
    const Element& element = *queue_[place];
    if (element.drops.size() <= kElementUsesMax && std::ranges::none_of(element.drops, is_outside)) {
      ++unnamed_count;
      for (std::size_t lane = 0; lane < next_.size(); ++lane) {
        const Read* const later = NextRead(lane);
        if (later != nullptr && CountUnnamedDrops(*later, cut) < unnamed_count)
          horizon = std::min(horizon, order_[later->local].item);
      }
    }
    if (element.last != place || element.reads.size() > kElementUsesMax) continue;
    for (const std::uint32_t index : element.reads) {
      const Read& read = reads_[index];
      if (!is_outside(read.local) || MayBeAppended(read, cut)) continue;
      for (std::size_t lane = 0; lane < next_.size(); ++lane) {
        const Read* const later = NextRead(lane);
        if (later != nullptr && order_.Precedes(later->local, read.local))
          horizon = std::min(horizon, order_[read.local].item);
      }
    }
  }
  return SkipReads(queue_.size(), cut, horizon);
}

ItemId QueueOutlook::FindUnsupplied(const eval::State& state) const {
  if (!Locate(state)) return kNoItem;
  std::unordered_map<const Element*, std::int64_t> taken_counts;
  for (const Element* const element : queue_) --taken_counts[element];
  for (const Read& read : reads_) {
    std::int64_t& taken_count = taken_counts[read.element];
    taken_count += read.drops ? 1 : 0;
    if (taken_count > std::ssize(read.element->appends)) return order_[read.local].item;
  }
  return kNoItem;
}

void QueueOutlook::MarkNeeded(const eval::State& state, std::vector<bool>& is_needed) const {
  if (!Locate(state)) return;
  for (const Read& read : reads_) {
    if (!IsQueued(*read.element) && read.element->appends.size() == 1) is_needed[read.element->appends.front()] = true;
  }
}

}  // namespace kelpie::refine
