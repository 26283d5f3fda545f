#include "impl/server/posix.h"

#include <fcntl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <thread>

#include "impl/env/check.h"

namespace kelpie::server {

std::int64_t NowNs() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return now.tv_sec * 1000 * kNsPerMs + now.tv_nsec;
}

std::uint64_t WallClockMs() {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  return static_cast<std::uint64_t>(now.tv_sec * 1000 + now.tv_nsec / kNsPerMs);
}

void SleepMs(std::int64_t ms) { std::this_thread::sleep_for(std::chrono::milliseconds(ms)); }

tl::expected<std::string, std::string> ClockName() {
  timespec resolution{};
  if (clock_getres(CLOCK_BOOTTIME, &resolution) != 0 || resolution.tv_sec != 0 || resolution.tv_nsec > 1000) {
    return tl::make_unexpected("this machine's clock is coarser than a microsecond, so it cannot order records");
  }
  return ReadWholeFile("/proc/sys/kernel/random/boot_id").map([](const std::string& boot) {
    std::error_code absent;  // an older kernel has no time namespaces
    return boot + std::filesystem::read_symlink("/proc/self/ns/time", absent).string();
  });
}

std::uint64_t RandomBits() {
  std::uint64_t bits = 0;
  const int result = getentropy(&bits, sizeof bits);
  IMPL_CHECK(result == 0, SystemError("no random bits"));
  return bits;
}

std::string SystemError(const std::string& what) { return what + ": " + std::generic_category().message(errno); }

tl::expected<std::string, std::string> ReadWholeFile(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  struct stat status {};
  if (file.get() < 0 || fstat(file.get(), &status) != 0) return tl::make_unexpected(SystemError("cannot read " + path));
  if (!S_ISREG(status.st_mode)) return tl::make_unexpected(path + " is not a regular file");
  std::string bytes;
  std::array<char, 65536> buffer{};
  for (;;) {
    const ssize_t count = read(file.get(), buffer.data(), buffer.size());
    if (count == 0) return bytes;
    if (count > 0) {
      bytes.append(buffer.data(), static_cast<std::size_t>(count));
    } else if (errno != EINTR) {
      return tl::make_unexpected(SystemError("cannot read " + path));
    }
  }
}

}  // namespace kelpie::server
