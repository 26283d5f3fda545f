// What the programs of the reference implementation end with; docs/cli.md.
#pragma once

namespace kelpie::cluster {

inline constexpr int kExitOk = 0;
inline constexpr int kExitFailed = 1;
inline constexpr int kExitBadInput = 3;
inline constexpr int kExitInternal = 70;

}  // namespace kelpie::cluster
