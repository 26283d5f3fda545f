// Shows how far `check` or `diff` has come: in one line of a terminal once it has run for a second, and when SIGINT
// ends it. With or without a terminal, it prints a notice when a search is stuck, and a line now and then while none
// is.
//
//   ProgressDisplay display(traces);
//   options.progress = display.progress();
//   CheckTraces(traces, options);
//
// All of this goes to the standard error descriptor. Threads: one object at a time.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/base/ticker.h"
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
  enum class Mode : std::uint8_t {
    kAll,
    kWithoutLines,  // no line is printed while a search advances, because a script may read both streams as JSON
    kNotices,
  };

  // The traces outlive the object.
  explicit ProgressDisplay(const std::vector<std::string>& traces, Mode mode = Mode::kAll);
  ~ProgressDisplay();  // erases the line
  ProgressDisplay(const ProgressDisplay&) = delete;
  ProgressDisplay& operator=(const ProgressDisplay&) = delete;

  // One for each trace.
  [[nodiscard]] std::span<refine::SearchProgress> progress() { return progress_; }
  // Clears the line, so that other output can begin there.
  void Erase() const;
  // The text of the status line.
  [[nodiscard]] std::string Describe() const;

 private:
  class Line;
  class Stall;

  static void ReportAndEnd(int signal);
  void Describe(Line& line) const;
  void Draw(std::int64_t seconds);
  void NoteStall(std::size_t index, const std::string& text, bool is_due);

  const std::vector<std::string>& traces_;
  std::vector<refine::SearchProgress> progress_;
  std::vector<Stall> stalls_;         // by trace
  std::vector<Stall> slow_formulas_;  // by trace
  StatusLine status_;
  std::atomic<bool> has_notice_ = false;
  std::int64_t next_line_seconds_;  // without a terminal, the status is printed then
  std::unique_ptr<base::Ticker> ticker_;
  void (*earlier_handler_)(int) = nullptr;
};

}  // namespace kelpie::cli
