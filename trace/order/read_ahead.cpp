#include "trace/order/read_ahead.h"

#include <algorithm>
#include <utility>

namespace kelpie::trace::order {

ReadAhead::ReadAhead(Source& source) : source_(source), thread_([this] { Produce(); }) {}

ReadAhead::~ReadAhead() {
  {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

void ReadAhead::Produce() {
  std::unique_lock lock(mutex_);
  for (bool is_last = false; !is_last;) {
    changed_.wait(lock, [this] { return is_stopped_ || filled_count_ - released_count_ < kBatchCount; });
    if (is_stopped_) return;
    Batch& batch = batches_[filled_count_ % kBatchCount];
    lock.unlock();
    Fill(batch);
    is_last = batch.size < kBatchSize;
    lock.lock();
    ++filled_count_;
    changed_.notify_all();
  }
}

void ReadAhead::Fill(Batch& batch) {
  batch.size = 0;
  try {
    batch.warnings_before = source_.Warnings();
    std::size_t size = 0;
    for (Entry& entry : batch.entries) {
      batch.size = size;
      file::LocatedEvent* const event = source_.NextOrNull();
      if (event == nullptr) break;
      std::swap(entry.located, *event);  // the source reads into the memory of the old one
      entry.counts = source_.counts();
      ++size;
    }
    batch.warnings_after = source_.Warnings();
    batch.size = size;
  } catch (...) {
    batch.thrown = std::current_exception();
  }
}

file::LocatedEvent* ReadAhead::Next() {
  if (current_ == nullptr || next_entry_ == kBatchSize) {
    std::unique_lock lock(mutex_);
    if (current_ != nullptr) ++released_count_;
    // Waking the other thread takes a system call, so it is woken for several batches at a time.
    if (filled_count_ - released_count_ <= kBatchCount / 2) changed_.notify_all();
    changed_.wait(lock, [this] { return filled_count_ > released_count_; });
    current_ = &batches_[released_count_ % kBatchCount];
    next_entry_ = 0;
  }
  if (next_entry_ < current_->size) return &current_->entries[next_entry_++].located;
  if (current_->thrown) std::rethrow_exception(current_->thrown);
  return nullptr;
}

std::optional<file::ReadWarnings> ReadAhead::Warnings() const {
  const auto is_same = [](const file::ReadWarning& a, const file::ReadWarning& b) {
    return a.code == b.code && a.place == b.place && a.message == b.message;
  };
  if (current_->thrown || !std::ranges::equal(current_->warnings_before, current_->warnings_after, is_same))
    return std::nullopt;
  return current_->warnings_before;
}

}  // namespace kelpie::trace::order
