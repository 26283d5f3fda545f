#include "checker/os/free_memory.h"

#if __has_include(<malloc.h>)
#include <malloc.h>
#endif

namespace kelpie::os {

void ReleaseFreeMemory() {
#ifdef __GLIBC__
  (void)malloc_trim(0);
#endif
}

}  // namespace kelpie::os
