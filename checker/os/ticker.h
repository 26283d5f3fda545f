// Calls a function at fixed intervals, on a thread of its own, until it is destroyed.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

namespace kelpie::os {

class Ticker {
 public:
  // The first call comes after one interval. There are no calls if the system has no thread left.
  Ticker(std::uint64_t interval_ms, std::function<void()> tick);
  ~Ticker();  // waits for a call that has begun
  Ticker(const Ticker&) = delete;
  Ticker& operator=(const Ticker&) = delete;

 private:
  struct Shared;
  std::unique_ptr<Shared> shared_;
};

}  // namespace kelpie::os
