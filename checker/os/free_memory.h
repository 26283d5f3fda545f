// The allocator keeps what a thread has freed for that thread, even after it has ended.
#pragma once

namespace kelpie::os {

// Gives such memory back to the system, where the C library can do that.
void ReleaseFreeMemory();

}  // namespace kelpie::os
