// A program that answers lines on its standard input with JSON objects on its standard output.
//
//   Dialog dialog({.command = {"python3", "adapter.py"}});
//   if (const std::string error = dialog.Start(); !error.empty()) ...
//   dialog.Send("{}");
//   if (dialog.Receive(10, line) == Dialog::Reply::kLine) ...
//
// Lines that do not begin with `{` go to the log, like standard error. No process of the program outlives the object
// (trace/io/process_guard.h). Memory: twice the limits of a line and of the log. Threads: one object, one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/io/process.h"

namespace kelpie::os {

struct DialogOptions {
  std::vector<std::string> command;
  std::string folder;                                          // the program's working folder; empty: ours
  std::vector<std::pair<std::string, std::string>> variables;  // added to our environment
  std::size_t line_bytes_max = std::size_t{16} << 20U;         // reached: Reply::kTooLong
  std::size_t log_bytes_max = std::size_t{1} << 20U;           // reached: the log loses its beginning
};

class Dialog {
 public:
  enum class Reply : std::uint8_t { kLine, kEnded, kTimeout, kTooLong, kInterrupted };

  explicit Dialog(DialogOptions options) : options_(std::move(options)) {}
  Dialog(const Dialog&) = delete;
  Dialog& operator=(const Dialog&) = delete;
  ~Dialog() { Stop(0); }

  // Returns why the program did not start, or an empty string. The log goes on. Requires: !is_running().
  [[nodiscard]] std::string Start();
  // Does not block; Receive writes what did not fit into the pipe.
  void Send(std::string_view line);
  // After kTooLong, `line` has the beginning of that line. kInterrupted: see interrupt.h.
  [[nodiscard]] Reply Receive(double seconds, std::string& line);
  // Takes a line that has been read already, without waiting.
  [[nodiscard]] bool TakeLine(std::string& line);
  // Requires: Stop follows.
  void CloseInput();
  // Closes the program's input, waits this long for it to end, and then ends all its processes. Lines that it has
  // written meanwhile can still be taken.
  void Stop(double seconds);

  [[nodiscard]] bool is_running() const { return input_.is_readable(); }
  // How the program ended, as ProcessEnd::Text says it. Empty: it has not ended by itself.
  [[nodiscard]] const std::string& exit() const { return exit_; }
  // The number of the last line taken, among all lines of standard output since Start.
  [[nodiscard]] std::uint64_t line_number() const { return line_number_; }
  [[nodiscard]] std::string log() const;
  // The part of it since Start.
  [[nodiscard]] std::string latest_log() const;

 private:
  // Waits for output or for the program's end, and reads it. False: nothing has happened.
  bool Poll(int wait_ms);
  void Flush();
  void ReadErrors();
  void TrimLog();

  DialogOptions options_;
  trace::io::Process process_;
  trace::io::Pipe input_;  // its reader is kept open, so that a write never raises SIGPIPE
  trace::io::Pipe output_;
  trace::io::Pipe errors_;
  std::string unsent_;
  std::string received_;
  std::size_t searched_ = 0;  // bytes of `received_` without a line break
  std::uint64_t line_number_ = 0;
  std::string exit_;
  std::string log_;
  std::string error_line_;  // the unfinished line of standard error, which follows the log
  std::uint64_t dropped_bytes_ = 0;
  std::uint64_t earlier_bytes_ = 0;  // of the log before Start, dropped or not
};

}  // namespace kelpie::os
