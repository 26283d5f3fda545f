#include "checker/cli/progress_display.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <csignal>
#include <cstdint>
#include <string_view>

#include "trace/io/temporary_path.h"

namespace kelpie::cli {

using Phase = refine::SearchProgress::Phase;

namespace {

constexpr std::string_view kEraseLine = "\r\x1b[K";

std::atomic<const ProgressDisplay*> active_display = nullptr;

void WriteToError(std::string_view text) {
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, text.data(), text.size());
}

}  // namespace

StatusLine::StatusLine() : is_terminal_(isatty(STDERR_FILENO) != 0) {}

StatusLine::~StatusLine() {
  if (is_drawn_) WriteToError(kEraseLine);
}

void StatusLine::Show(std::string_view text) {
  // A line that wraps could not be erased.
  winsize window{};
  const std::size_t width = ioctl(STDERR_FILENO, TIOCGWINSZ, &window) == 0 && window.ws_col > 1 ? window.ws_col : 80U;
  text.remove_prefix(text.size() - std::min(text.size(), width - 1));
  WriteToError(std::string(kEraseLine).append(text));
  is_drawn_ = true;
}

// Text without allocation, for a signal handler. What does not fit is dropped.
class ProgressDisplay::Line {
 public:
  Line& operator<<(std::string_view text) {
    size_ += text.copy(buffer_.data() + size_, buffer_.size() - size_);
    return *this;
  }
  Line& operator<<(std::uint64_t number) {
    std::array<char, 20> digits{};
    const char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    return *this << std::string_view(digits.data(), static_cast<std::size_t>(end - digits.data()));
  }
  [[nodiscard]] std::string_view text() const { return {buffer_.data(), size_}; }

 private:
  std::array<char, 1024> buffer_{};
  std::size_t size_ = 0;
};

ProgressDisplay::ProgressDisplay(const std::vector<std::string>& traces) : traces_(traces), progress_(traces.size()) {
  constexpr std::uint64_t kIntervalMs = 1'000;
  if (status_.is_terminal()) ticker_ = std::make_unique<os::Ticker>(kIntervalMs, [this] { Draw(); });
  active_display = this;
  earlier_handler_ = std::signal(SIGINT, ReportAndEnd);
  // The signal is ignored, or the embedding program handles it.
  if (earlier_handler_ != trace::io::EndBySignal) (void)std::signal(SIGINT, earlier_handler_);
}

ProgressDisplay::~ProgressDisplay() {
  (void)std::signal(SIGINT, earlier_handler_);
  active_display = nullptr;
  ticker_.reset();
}

void ProgressDisplay::Erase() const {
  if (status_.is_terminal()) WriteToError(kEraseLine);
}

void ProgressDisplay::Describe(Line& line) const {
  const auto is_done = [](const refine::SearchProgress& one) { return one.phase() == Phase::kDone; };
  const auto first = std::ranges::find_if_not(progress_, is_done);
  if (progress_.size() > 1 || first == progress_.end()) {
    line << static_cast<std::uint64_t>(std::ranges::count_if(progress_, is_done)) << " of " << progress_.size()
         << " traces checked" << (first != progress_.end() ? "; " : "");
  }
  if (first == progress_.end()) return;
  line << traces_[static_cast<std::size_t>(first - progress_.begin())] << ": ";
  const std::uint64_t count = first->state_count();
  switch (first->phase()) {
    case Phase::kFrontier:
      // A check by entity has no single frontier.
      if (count == 0) {
        line << first->event() << (first->event() == 1 ? " line read" : " lines read");
        break;
      }
      line << "at event " << first->event() << ", " << count << (count == 1 ? " candidate state" : " candidate states");
      break;
    case Phase::kBacktracking: line << "at event " << first->event() << ", depth first, " << count << " states"; break;
    case Phase::kOrders: line << "searching orders up to event " << first->event() << ", " << count << " states"; break;
    case Phase::kRepairs: line << "violated; searching for repairs"; break;
    default: line << "no event checked yet"; break;
  }
}

void ProgressDisplay::Draw() {
  Line line;
  Describe(line);
  status_.Show(line.text());
}

void ProgressDisplay::ReportAndEnd(int signal) {
  if (const ProgressDisplay* const display = active_display) {
    Line line;
    const bool has_verdict = display->progress_.size() == 1 && display->progress_.front().phase() == Phase::kRepairs;
    line << (display->status_.is_terminal() ? kEraseLine : "")
         << (has_verdict ? "interrupted: " : "interrupted without a verdict: ");
    display->Describe(line);
    WriteToError((line << "\n").text());
  }
  trace::io::EndBySignal(signal);
}

}  // namespace kelpie::cli
