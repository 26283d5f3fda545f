// arc4random for the archive's libstdc++, whose std::random_device may call it. glibc has the function only since 2.36.
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

uint32_t arc4random(void) {
  uint32_t value = 0;
  if (getentropy(&value, sizeof value) != 0) abort();
  return value;
}
