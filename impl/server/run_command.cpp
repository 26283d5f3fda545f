#include "impl/server/run_command.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <optional>
#include <system_error>

#include "trace/io/process.h"

namespace kelpie::server {

tl::expected<CommandResult, std::string> RunCommand(const std::vector<std::string>& command, const std::string& input,
                                                    std::size_t output_bytes_max,
                                                    const std::function<bool()>& is_late) {
  constexpr int kPollMs = 20;
  const auto fail = [&command](int reason) {
    return tl::make_unexpected("cannot run " + command.front() + ": " + std::generic_category().message(reason));
  };
  trace::io::Pipe in;
  trace::io::Pipe out;
  if (!in.Open() || !out.Open()) return fail(errno);
  // The pipe takes all input before the program starts, so the program need not read it.
  fcntl(in.writer.get(), F_SETFL, O_NONBLOCK);
  if (write(in.writer.get(), input.data(), input.size()) != static_cast<ssize_t>(input.size())) return fail(errno);
  in.writer.Close();
  trace::io::Process process;
  const int reason = process.Start({.command = command,
                                    .searches_path = false,
                                    .streams = {in.reader.get(), out.writer.get(), -1},
                                    .tie = trace::io::Launch::Tie::kNone});
  if (reason != 0) return fail(reason);
  out.writer.Close();

  CommandResult result;
  // Returns whether there was any output.
  const auto read_output = [&](int wait_ms) {
    pollfd readable{out.reader.get(), POLLIN, 0};
    const bool has_output = poll(&readable, 1, wait_ms) > 0 && out.ReadInto(result.output);
    if (result.output.size() > output_bytes_max) result.output.resize(output_bytes_max);
    return has_output;
  };
  // The program's end counts, and not that of its output, which a child of it may keep open. An end is noticed also if
  // this process was paused until after the deadline.
  std::optional<trace::io::ProcessEnd> end;
  while (!(end = process.Poll()) && !is_late()) read_output(out.is_readable() ? kPollMs : 1);
  if (!end) return tl::make_unexpected("the time was up");
  while (result.output.size() < output_bytes_max && read_output(0)) continue;
  if (!end->is_known()) return tl::make_unexpected(end->Text());
  if (end->signal != 0) return tl::make_unexpected("signal " + std::to_string(end->signal));
  result.exit = end->code;
  return result;
}

}  // namespace kelpie::server
