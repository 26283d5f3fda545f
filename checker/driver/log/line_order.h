// The value of --order.
#pragma once

#include <cstdint>

namespace kelpie::driver {

enum class LineOrder : std::uint8_t {
  kDefault,  // as LogFields says; without it, causal
  kFile,     // each event follows the one before it in its file
  kCausal,   // events of different nodes are concurrent unless their fields order them
};

}  // namespace kelpie::driver
