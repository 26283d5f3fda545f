// Any lines as the time stamps of one log.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/driver/log/log_time.h"
#include "tests/fuzz/fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using kelpie::fuzz::Require;
  kelpie::driver::LogClock clock;
  for (std::string_view rest(reinterpret_cast<const char*>(data), size); !rest.empty();) {
    const std::string text(rest.substr(0, rest.find('\n')));
    rest.remove_prefix(std::min(text.size() + 1, rest.size()));
    const std::optional<std::int64_t> time = clock.Read(text);
    Require(!time || clock.has_unit(), "the first time fixes the unit");
    Require(clock.Read(text) == time, "a time stamp has one value");
    Require(!clock.Read(text + "x"), "no text may follow a time");
    const std::optional<std::int64_t> duration = clock.Duration(text);
    if (duration && !text.starts_with('-')) Require(clock.Duration("-" + text) == -*duration, "a sign negates");
    if (time && !duration && text.ends_with('Z')) {
      const std::optional<std::int64_t> earlier = clock.Read(text.substr(0, text.size() - 1) + "+01:00");
      Require(earlier == *time - 3'600'000'000'000, "a zone shifts the time");
    }
  }
  return 0;
}
