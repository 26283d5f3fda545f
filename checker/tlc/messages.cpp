#include "checker/tlc/messages.h"

#include <fmt/format.h>
#include <unistd.h>

#include <ctime>
#include <iomanip>
#include <sstream>

namespace kelpie::tlc {

namespace {

std::string LocalTime(const char* format) {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  localtime_r(&now, &parts);
  return (std::ostringstream() << std::put_time(&parts, format)).str();
}

}  // namespace

void Messages::Info(Code code, const std::string& text) {
  if (!hidden_.contains(static_cast<std::uint64_t>(code))) Write(code, 0, "", text);
}

void Messages::Warning(Code code, const std::string& text) {
  if (shows_warnings_ && !hidden_.contains(static_cast<std::uint64_t>(code))) Write(code, 3, "Warning: ", text);
}

void Messages::Error(Code code, const std::string& text) { Write(code, 1, "Error: ", text); }

void Messages::State(Code code, const std::string& text) {
  Write(code, 4, code == Code::kBackToState ? "" : "State ", text);
}

void Messages::Line(const std::string& text) {
  std::string safe = text;
  for (std::size_t at = 0; is_tool_ && (at = safe.find("@!@!@", at)) != std::string::npos;) safe.insert(at + 1, "\\");
  out_ << safe + "\n" << std::flush;
}

void Messages::Write(Code code, int severity, const char* prefix, const std::string& text) {
  if (!is_tool_) return Line(prefix + text);
  out_ << "@!@!@STARTMSG " << static_cast<int>(code) << ":" << severity << " @!@!@\n";
  Line(text);
  out_ << "@!@!@ENDMSG " << static_cast<int>(code) << " @!@!@\n" << std::flush;
}

std::string Now() { return LocalTime("%Y-%m-%d %H:%M:%S"); }

std::string RunName() { return LocalTime("%Y-%m-%d-%H-%M-%S") + "." + std::to_string(getpid()); }

std::string Grouped(std::uint64_t number) { return fmt::format("{}", fmt::group_digits(number)); }

std::string DurationText(double seconds, bool is_tool) {
  if (is_tool) return std::to_string(static_cast<std::uint64_t>(seconds * 1000)) + "ms";
  const auto whole = static_cast<std::uint64_t>(seconds);
  if (whole < 60) return fmt::format("{:02}s", whole);
  if (whole < 3600) return fmt::format("{:02}min {:02}s", whole / 60, whole % 60);
  return fmt::format("{:02}h {:02}min", whole / 3600, whole / 60 % 60);
}

}  // namespace kelpie::tlc
