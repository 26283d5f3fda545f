// Holds an atomic flag as a lock until the end of its scope. It is for rare and short work.
#pragma once

#include <atomic>

namespace kelpie::explore {

class FlagLock {
 public:
  explicit FlagLock(std::atomic_flag& flag) : flag_(flag) {
    while (flag_.test_and_set()) flag_.wait(true);
  }
  ~FlagLock() {
    flag_.clear();
    flag_.notify_all();
  }
  FlagLock(const FlagLock&) = delete;
  FlagLock& operator=(const FlagLock&) = delete;

 private:
  std::atomic_flag& flag_;
};

}  // namespace kelpie::explore
