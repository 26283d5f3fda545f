// The default of --unpacked-bytes-max, which the readers share with the options of the library interface.
#pragma once

#include <cstdint>

namespace kelpie::trace::file {

inline constexpr std::uint64_t kDefaultUnpackedBytesMax = 4ULL << 30U;

}  // namespace kelpie::trace::file
