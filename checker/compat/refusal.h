// The released names of checker/driver/refusal.h.
#pragma once

#include "checker/driver/refusal.h"
#include "checker/driver/trace_check.h"

namespace kelpie::minimize {

using driver::EventJudge;
using driver::Refusal;
using driver::RefusalOf;

}  // namespace kelpie::minimize
