// A bounded queue between threads.
//
//   if (!queue.Push(std::move(item), message.size())) ++lost;
//   for (Item& item : queue.TakeAll(100)) Handle(item);
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace kelpie::server {

inline constexpr std::size_t kQueueItemsMax = 16384;
inline constexpr std::size_t kQueueBytesMax = std::size_t{16} << 20U;  // of the messages that the items came from

template <typename Item>
class WorkQueue {
 public:
  // False: the queue is full, and the item is dropped.
  bool Push(Item item, std::size_t size_bytes) {
    std::unique_lock lock(mutex_);
    if (items_.size() >= kQueueItemsMax || size_bytes_ + size_bytes > kQueueBytesMax) return false;
    size_bytes_ += size_bytes;
    items_.emplace_back(std::move(item), size_bytes);
    lock.unlock();  // otherwise the thread that wakes would block again, on the mutex
    has_items_.notify_one();
    return true;
  }

  // For an item that must not be lost. The caller bounds their number.
  void PushAlways(Item item) {
    const std::lock_guard lock(mutex_);
    items_.emplace_back(std::move(item), 0);
    has_items_.notify_one();
  }

  // Waits for an item, but no longer than this.
  [[nodiscard]] std::vector<Item> TakeAll(std::int64_t wait_ms) {
    std::unique_lock lock(mutex_);
    has_items_.wait_for(lock, std::chrono::milliseconds(wait_ms), [this] { return !items_.empty(); });
    size_bytes_ = 0;
    std::vector<Item> items;
    items.reserve(items_.size());
    for (auto& entry : items_) items.push_back(std::move(entry.first));
    items_.clear();
    return items;
  }

  [[nodiscard]] std::optional<Item> TakeOne(std::int64_t wait_ms) {
    std::unique_lock lock(mutex_);
    if (!has_items_.wait_for(lock, std::chrono::milliseconds(wait_ms), [this] { return !items_.empty(); })) {
      return std::nullopt;
    }
    auto [item, size_bytes] = std::move(items_.front());
    items_.pop_front();
    size_bytes_ -= size_bytes;
    return std::move(item);
  }

 private:
  std::mutex mutex_;
  std::condition_variable has_items_;
  std::deque<std::pair<Item, std::size_t>> items_;  // with their sizes
  std::size_t size_bytes_ = 0;
};

}  // namespace kelpie::server
