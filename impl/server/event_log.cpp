#include "impl/server/event_log.h"

#include <array>
#include <ctime>
#include <ostream>

#include "impl/server/posix.h"
#include "trace/file/json_write.h"

namespace kelpie::server {
namespace {

std::string WallClockText() {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  std::tm parts{};
  gmtime_r(&now.tv_sec, &parts);
  std::array<char, 32> text{};
  std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%S.", &parts);
  return text.data() + std::to_string(1000 + now.tv_nsec / kNsPerMs).substr(1) + "Z";
}

}  // namespace

void EventLog::Write(std::string_view event, std::initializer_list<std::pair<std::string_view, std::string>> fields) {
  using trace::file::JsonString;
  std::string line = R"({"time":")" + WallClockText() + R"(","event":)" + JsonString(event);
  for (const auto& [name, value] : fields) line += "," + JsonString(name) + ":" + JsonString(value);
  line += "}\n";
  const std::lock_guard lock(mutex_);
  out_ << line << std::flush;
}

}  // namespace kelpie::server
