// Lets a program learn that a large value is being built, which may take much memory in a single unit of work.
#pragma once

#include <atomic>
#include <cstddef>

namespace kelpie::eval {

inline constexpr std::size_t kLargeBlockBytes = 8'192;

// Called by the thread that is about to take such a block from the BlockPool. It must not throw. Null: nobody listens.
inline std::atomic<void (*)()> on_large_block = nullptr;

}  // namespace kelpie::eval
