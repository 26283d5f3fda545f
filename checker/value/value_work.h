// What the values of this thread have cost so far, for eval::WorkMeter. The counts do not depend on the machine.
#pragma once

#include <cstdint>

namespace kelpie::eval {

inline thread_local std::uint64_t comparison_count = 0;  // of collections, and of values of different kinds
inline thread_local std::uint64_t block_bytes = 0;       // that were taken from the BlockPool

}  // namespace kelpie::eval
