// Lets a program put new values into memory of its own, such as mapped files.
#pragma once

#include <atomic>
#include <cstddef>

namespace kelpie::eval {

class BlockSource {
 public:
  // Memory that stays valid until the process ends, or null. Any thread may call it.
  [[nodiscard]] virtual void* TakePages(std::size_t bytes) = 0;

 protected:
  ~BlockSource() = default;
};

// Where the BlockPool gets further memory. Null: from malloc.
inline std::atomic<BlockSource*> block_source = nullptr;

}  // namespace kelpie::eval
