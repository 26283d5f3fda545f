// While this object lives, the values that any thread builds lie in files of a folder, and the operating system keeps
// of them in memory what it can. The files have no names, and stay mapped until the process ends.
#pragma once

#include <string>

#include "checker/explore/store/flag_lock.h"
#include "checker/explore/store/large_memory.h"
#include "checker/value/block_source.h"

namespace kelpie::explore {

class ValueFiles {
 public:
  explicit ValueFiles(const std::string& directory) {
    const FlagLock lock(source().is_locked);
    source().memory.MoveToFiles(directory);
    ++source().user_count;
    eval::block_source = &source();
  }
  ~ValueFiles() {
    const FlagLock lock(source().is_locked);
    if (--source().user_count == 0) eval::block_source = nullptr;
  }
  ValueFiles(const ValueFiles&) = delete;
  ValueFiles& operator=(const ValueFiles&) = delete;

 private:
  struct Source final : eval::BlockSource {
    void* TakePages(std::size_t bytes) override {
      const FlagLock lock(is_locked);
      try {
        return memory.TakeFile(bytes);
      } catch (const SpillFailure&) {
        return nullptr;  // any evaluation may be the caller, and all of them expect only std::bad_alloc
      }
    }
    std::atomic_flag is_locked;
    LargeMemory memory;
    int user_count = 0;
  };
  // A thread of another search may still be in it when this one ends.
  static Source& source() {
    static Source one;
    return one;
  }
};

}  // namespace kelpie::explore
