// Whole files and child processes. Every function throws std::runtime_error when the system fails it.
//
//   const Outcome outcome = RunProgram({"bin/kelpie-checker", "--help"}, folder, 10);
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace kelpie::oracle {

[[nodiscard]] std::string ReadFile(const std::string& path);
// Creates the folders on the way. Returns `path`.
std::string WriteFile(const std::string& path, const std::string& text);
void RemoveFolder(const std::string& path);

// The folder at `path`, which stays; or, without a path, a temporary one that is removed unless Keep is called.
class WorkFolder {
 public:
  explicit WorkFolder(std::string path = "");
  WorkFolder(const WorkFolder&) = delete;
  WorkFolder& operator=(const WorkFolder&) = delete;
  ~WorkFolder();

  [[nodiscard]] const std::string& path() const { return path_; }
  void Keep() { is_kept_ = true; }

 private:
  std::string path_;
  bool is_kept_;
};

struct Outcome {
  int exit = 0;  // 128 + N after signal N
  std::string out;
  std::string err;
};

// The output passes through files in `folder`.
[[nodiscard]] Outcome RunProgram(std::vector<std::string> command, const std::string& folder,
                                 std::size_t cpu_seconds_max);

[[nodiscard]] std::string ShellCommand(const std::vector<std::string>& command);

}  // namespace kelpie::oracle
