// Shows how far `check` has come: in one line of a terminal once it has run for a second, and when SIGINT ends it.
//
//   ProgressDisplay display(traces);
//   options.progress = display.progress();
//   CheckTraces(traces, options);
//
// Both go to the standard error descriptor. Threads: one object at a time.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/os/ticker.h"
#include "checker/refine/search_progress.h"

namespace kelpie::cli {

// One line of a terminal on the standard error descriptor, which the destructor erases.
class StatusLine {
 public:
  StatusLine();
  ~StatusLine();
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;

  [[nodiscard]] bool is_terminal() const { return is_terminal_; }
  // Requires: is_terminal().
  void Show(std::string_view text);

 private:
  bool is_terminal_;
  bool is_drawn_ = false;
};

class ProgressDisplay {
 public:
  // The traces outlive the object.
  explicit ProgressDisplay(const std::vector<std::string>& traces);
  ~ProgressDisplay();  // erases the line
  ProgressDisplay(const ProgressDisplay&) = delete;
  ProgressDisplay& operator=(const ProgressDisplay&) = delete;

  // One for each trace.
  [[nodiscard]] std::span<refine::SearchProgress> progress() { return progress_; }
  // Clears the line, so that other output can begin there.
  void Erase() const;

 private:
  class Line;

  static void ReportAndEnd(int signal);
  void Describe(Line& line) const;
  void Draw();

  const std::vector<std::string>& traces_;
  std::vector<refine::SearchProgress> progress_;
  StatusLine status_;
  std::unique_ptr<os::Ticker> ticker_;  // null: there is no terminal
  void (*earlier_handler_)(int) = nullptr;
};

}  // namespace kelpie::cli
