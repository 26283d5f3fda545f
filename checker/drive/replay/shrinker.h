// Proposes smaller forms of a failing run until none of them fails.
//
//   Shrink(reproducer);                          // its FailedRun has the failing run, and then the shrunk one
//
// It removes requests, takes rounds apart, and then tries earlier and simpler values.
#pragma once

#include "checker/drive/replay/reproducer.h"

namespace kelpie::drive {

void Shrink(Reproducer& reproducer);

}  // namespace kelpie::drive
