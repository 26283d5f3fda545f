#include "impl/torture/child_process.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <sstream>
#include <system_error>

#include "impl/server/posix.h"

namespace kelpie::torture {

std::string FindProgram(const std::string& name, const std::string& package) {
  const char* path = std::getenv("PATH");
  std::istringstream folders(std::string(path == nullptr ? "" : path) + ":/usr/sbin");
  for (std::string program; std::getline(folders, program, ':');) {
    program.append("/").append(name);
    if (access(program.c_str(), X_OK) == 0) return program;
  }
  throw std::system_error(ENOENT, std::generic_category(), name + " (Debian's " + package + ") is not in PATH");
}

ChildProcess::ChildProcess(const std::vector<std::string>& command, const std::string& output_path, int net,
                           const std::vector<std::string>& environment) {
  const server::Descriptor output(open(output_path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
  if (output.get() < 0) throw std::system_error(errno, std::generic_category(), "cannot create " + output_path);
  trace::io::Launch launch{.command = command,
                           .searches_path = false,
                           .streams = {-1, output.get(), output.get()},
                           .tie = trace::io::Launch::Tie::kDiesWithThread,
                           .network_namespace = net};
  for (const std::string& variable : environment) {
    const std::size_t equals = variable.find('=');
    launch.variables.emplace_back(variable.substr(0, equals), variable.substr(equals + 1));
  }
  if (const int reason = process_.Start(launch); reason != 0)
    throw std::system_error(reason, std::generic_category(), "cannot start " + command.front());
}

bool ChildProcess::Kill() { return process_.Signal(SIGKILL) && process_.Wait().signal == SIGKILL; }

bool ChildProcess::LimitFileSize(std::optional<std::uint64_t> size_bytes) const {
  rlimit limit{};
  if (pid() < 0 || prlimit(pid(), RLIMIT_FSIZE, nullptr, &limit) != 0) return false;
  limit.rlim_cur = size_bytes.value_or(limit.rlim_max);
  return prlimit(pid(), RLIMIT_FSIZE, &limit, nullptr) == 0;
}

void ChildProcess::Terminate() {
  if (!Poll()) (void)process_.Signal(SIGTERM);
}

std::optional<int> ChildProcess::Poll() { return process_.Poll() ? std::optional(Wait()) : std::nullopt; }

int ChildProcess::Wait() { return process_.Wait().shell_code(); }

}  // namespace kelpie::torture
