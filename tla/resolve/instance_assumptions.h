// The ASSUMEs of the modules that a specification takes by INSTANCE. TLC ignores them, so ResolvedSpec::assumptions
// lacks them. Each is a local definition instead, under one of these names, which no module can write.
#pragma once

#include <string_view>

namespace kelpie::resolve {

inline constexpr std::string_view kInstanceAssumption = "ASSUME";
// Its INSTANCE has parameters or stands in a LET, so the formula has no value by itself.
inline constexpr std::string_view kOpenInstanceAssumption = "ASSUME in a context";

}  // namespace kelpie::resolve
