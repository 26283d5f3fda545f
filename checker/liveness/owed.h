// A handle to the obligations of a behavior, for code that only carries them. progress.h makes and reads them.
#pragma once

#include <memory>

#include "checker/liveness/liveness_types.h"

namespace kelpie::liveness {

class Progress;  // NOLINT(bugprone-forward-declaration-namespace): drive and explore have their own
struct OwedState;
using Owed = std::shared_ptr<const OwedState>;

[[nodiscard]] const char* NameOf(LivenessStatus status);

// Whether the same continuations fulfil both.
[[nodiscard]] bool IsSame(const Owed& a, const Owed& b);

}  // namespace kelpie::liveness
