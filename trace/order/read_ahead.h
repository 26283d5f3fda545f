// Takes the events of a merge on a thread of its own, a few batches ahead of the caller.
//
//   ReadAhead ahead(source);
//   while (file::LocatedEvent* event = ahead.Next()) ...
//   // the thread has ended; the source gives its end or its error once more
//
// The caller sees the events, and the counts at each of them, that it would see without the thread.
// Memory: kBatchCount * kBatchSize events. Threads: one caller, which leaves the source alone until the end.
#pragma once

#include <array>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::order {

// As the accessors of MergedTrace.
struct MergeCounts {
  std::uint64_t event_count = 0;
  std::uint64_t unordered_pairs = 0;
  std::uint64_t missing_causes = 0;
  std::size_t buffered_peak = 0;
};

class ReadAhead {
 public:
  class Source {
   public:
    virtual ~Source() = default;
    // Null at the end and at an error.
    [[nodiscard]] virtual file::LocatedEvent* NextOrNull() = 0;
    [[nodiscard]] virtual MergeCounts counts() const = 0;
    [[nodiscard]] virtual file::ReadWarnings Warnings() const = 0;
  };

  // The source outlives the object, and never waits for input. Throws std::system_error if no thread can be started.
  explicit ReadAhead(Source& source);
  ReadAhead(const ReadAhead&) = delete;
  ReadAhead& operator=(const ReadAhead&) = delete;
  ~ReadAhead();

  // The caller's until the next call. Null: the source has ended or failed. Throws what the source has thrown.
  [[nodiscard]] file::LocatedEvent* Next();
  // These two are of the moment when the source gave the last event. Requires: Next gave one.
  [[nodiscard]] const MergeCounts& counts() const { return current_->entries[next_entry_ - 1].counts; }
  // Nothing: they changed within the event's batch.
  [[nodiscard]] std::optional<file::ReadWarnings> Warnings() const;

 private:
  static constexpr std::size_t kBatchCount = 4;
  static constexpr std::size_t kBatchSize = 32;  // the events in flight should fit a core's cache

  struct Entry {
    file::LocatedEvent located;
    MergeCounts counts;
  };
  struct Batch {
    std::vector<Entry> entries = std::vector<Entry>(kBatchSize);
    std::size_t size = 0;  // less than kBatchSize: it is the last
    file::ReadWarnings warnings_before;
    file::ReadWarnings warnings_after;
    std::exception_ptr thrown;
  };

  void Produce();
  void Fill(Batch& batch);

  Source& source_;
  std::array<Batch, kBatchCount> batches_;
  // Of the caller.
  Batch* current_ = nullptr;
  std::size_t next_entry_ = 0;

  std::mutex mutex_;  // for the next four
  std::condition_variable changed_;
  std::uint64_t filled_count_ = 0;
  std::uint64_t released_count_ = 0;
  bool is_stopped_ = false;
  std::thread thread_;
};

}  // namespace kelpie::trace::order
