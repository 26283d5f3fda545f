#include "tests/semantics/oracle/files.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cctype>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace kelpie::oracle {

std::string ReadFile(const std::string& path) {
  const std::ifstream file(path, std::ios::binary);
  if (!file) throw std::runtime_error("cannot read " + path);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

std::string WriteFile(const std::string& path, const std::string& text) {
  std::filesystem::create_directories(std::filesystem::path(path).parent_path());
  std::ofstream file(path, std::ios::binary);
  if (!(file << text << std::flush)) throw std::runtime_error("cannot write " + path);
  return path;
}

WorkFolder::WorkFolder(std::string path) : path_(std::move(path)), is_kept_(!path_.empty()) {
  if (is_kept_) return;
  path_ = (std::filesystem::temp_directory_path() / "kelpie-oracle-XXXXXX").string();
  if (mkdtemp(path_.data()) == nullptr) throw std::runtime_error("cannot create " + path_);
}

WorkFolder::~WorkFolder() {
  std::error_code ignored;
  if (!is_kept_) std::filesystem::remove_all(path_, ignored);
}

void RemoveFolder(const std::string& path) { std::filesystem::remove_all(path); }

Outcome RunProgram(std::vector<std::string> command, const std::string& folder, std::size_t cpu_seconds_max) {
  if (access(command.front().c_str(), X_OK) != 0) throw std::runtime_error("cannot run " + command.front());
  const std::string out = WriteFile(folder + "/stdout.txt", "");
  const std::string err = WriteFile(folder + "/stderr.txt", "");
  std::vector<char*> argv;
  argv.reserve(command.size() + 1);
  for (std::string& word : command) argv.push_back(word.data());
  argv.push_back(nullptr);
  const pid_t child = fork();
  if (child < 0) throw std::runtime_error("cannot start " + command.front());
  if (child == 0) {
    const rlimit cpu{cpu_seconds_max, cpu_seconds_max};
    if (setrlimit(RLIMIT_CPU, &cpu) == 0 && dup2(open(out.c_str(), O_WRONLY | O_CLOEXEC), STDOUT_FILENO) >= 0 &&
        dup2(open(err.c_str(), O_WRONLY | O_CLOEXEC), STDERR_FILENO) >= 0) {
      execv(argv.front(), argv.data());
    }
    _exit(127);
  }
  int status = 0;
  while (waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) throw std::runtime_error("cannot wait for " + command.front());
  }
  return {WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status), ReadFile(out), ReadFile(err)};
}

std::string ShellCommand(const std::vector<std::string>& command) {
  std::string line;
  for (const std::string& word : command) {
    if (!line.empty()) line += ' ';
    for (const char c : word) {
      if (std::isalnum(static_cast<unsigned char>(c)) == 0 && std::string_view("-_./").find(c) == std::string::npos) {
        line += '\\';
      }
      line += c;
    }
  }
  return line;
}

}  // namespace kelpie::oracle
