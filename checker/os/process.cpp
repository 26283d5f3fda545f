#include "checker/os/process.h"

#include <poll.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>

#include "trace/io/process.h"

namespace kelpie::os {

namespace {

// Reads both outputs until both have ended; says which limit was met, if one was.
std::string ReadBoth(trace::io::Pipe& out, trace::io::Pipe& err, const ProcessLimits& limits,
                     eval::ProgramResult& result) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(limits.seconds_max);
  while (out.is_readable() || err.is_readable()) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
    if (left.count() <= 0) return "it ran longer than " + std::to_string(limits.seconds_max) + " s (--max-exec)";
    std::array<pollfd, 2> open{pollfd{out.reader.get(), POLLIN, 0}, pollfd{err.reader.get(), POLLIN, 0}};
    const int ready = ::poll(open.data(), open.size(), static_cast<int>(left.count()));
    if (ready < 0 && errno != EINTR) return std::strerror(errno);
    if (open[0].revents != 0) out.ReadInto(result.out);
    if (open[1].revents != 0) err.ReadInto(result.err);
    if (result.out.size() > limits.bytes_max || result.err.size() > limits.bytes_max)
      return "it wrote more than " + std::to_string(limits.bytes_max) + " bytes (--max-text)";
  }
  return "";
}

}  // namespace

eval::ProgramResult RunProcess(const std::vector<std::string>& command, const eval::Variables& added,
                               const ProcessLimits& limits, eval::Refusal& refusal) {
  eval::ProgramResult result;
  const auto refuse = [&](const std::string& why) {
    refusal.message = "`" + command.front() + "` was not run to its end: " + why;
    return result;
  };
  trace::io::Pipe out;
  trace::io::Pipe err;
  if (!out.Open() || !err.Open()) return refuse(std::string("no pipe: ") + std::strerror(errno));
  trace::io::Process process;
  const int reason =
      process.Start({.command = command, .variables = added, .streams = {-1, out.writer.get(), err.writer.get()}});
  if (reason != 0) return refuse(std::strerror(reason));
  out.writer.Close();
  err.writer.Close();
  if (const std::string limit = ReadBoth(out, err, limits, result); !limit.empty()) return refuse(limit);
  const trace::io::ProcessEnd end = process.Wait();
  if (!end.is_known()) return refuse("its exit code is lost, because this process ignores SIGCHLD");
  result.exit_code = end.shell_code();
  return result;
}

}  // namespace kelpie::os
