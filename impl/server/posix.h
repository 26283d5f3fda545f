// The clock, random bits and file descriptors of a real process.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>

#include "trace/file/descriptor.h"

namespace kelpie::server {

inline constexpr std::int64_t kNsPerMs = 1'000'000;

// CLOCK_BOOTTIME: it never jumps, goes on while the machine is suspended, and is the same for all of its processes.
[[nodiscard]] std::int64_t NowNs();
[[nodiscard]] inline std::int64_t NowMs() { return NowNs() / kNsPerMs; }
// Since 1970. It may jump, so no promise rests on it.
[[nodiscard]] std::uint64_t WallClockMs();
void SleepMs(std::int64_t ms);
// Two processes get the same name if their readings of NowNs order their steps. An error: the clock is too coarse.
[[nodiscard]] tl::expected<std::string, std::string> ClockName();

[[nodiscard]] std::uint64_t RandomBits();

// "WHAT: " and the text of errno.
[[nodiscard]] std::string SystemError(const std::string& what);
// Of a regular file.
[[nodiscard]] tl::expected<std::string, std::string> ReadWholeFile(const std::string& path);

using Descriptor = trace::file::Descriptor;

}  // namespace kelpie::server
