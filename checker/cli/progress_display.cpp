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
#include <utility>

#include "trace/io/temporary_path.h"
#include "trace/value/printable.h"

namespace kelpie::cli {

using Phase = refine::SearchProgress::Phase;

namespace {

constexpr std::string_view kEraseLine = "\r\x1b[K";
constexpr std::int64_t kFirstLineSeconds = 8;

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

// Where the searches of one trace are stuck or slow. Any thread may write it, and a signal handler may read it.
class ProgressDisplay::Stall {
 public:
  Stall() = default;
  ~Stall() {
    for (const Text* text = newest_; text != nullptr;) delete std::exchange(text, text->older);
  }
  Stall(const Stall&) = delete;
  Stall& operator=(const Stall&) = delete;

  // Returns whether the text is to be printed: it is due, new, and one of the first three that are.
  bool Set(const std::string& words, bool is_due) {
    constexpr int kNoticesMax = 3;
    const Text* text = words.empty() ? nullptr : newest_.load();
    while (text != nullptr && text->words != words) text = text->older;
    if (text == nullptr && !words.empty()) {
      auto* const added = new Text{words, newest_};
      while (!newest_.compare_exchange_weak(added->older, added)) {
      }
      text = added;
    }
    current_ = text;
    return is_due && text != nullptr && !text->is_printed.exchange(true) && ++notice_count_ <= kNoticesMax;
  }
  [[nodiscard]] std::string_view text() const {
    const Text* const text = current_;
    return text != nullptr ? std::string_view(text->words) : std::string_view();
  }

 private:
  // None is freed while a reader may have it. There is one for each pass that ends in a rejection.
  struct Text {
    std::string words;
    const Text* older = nullptr;
    mutable std::atomic<bool> is_printed = false;
  };

  std::atomic<const Text*> newest_ = nullptr;
  std::atomic<const Text*> current_ = nullptr;
  std::atomic<int> notice_count_ = 0;
};

ProgressDisplay::ProgressDisplay(const std::vector<std::string>& traces, Mode mode)
    : traces_(traces),
      progress_(traces.size()),
      stalls_(traces.size()),
      slow_formulas_(traces.size()),
      next_line_seconds_(mode == Mode::kAll ? kFirstLineSeconds : INT64_MAX) {
  for (std::size_t i = 0; i < traces.size(); ++i)
    progress_[i].on_stuck = [this, i](const std::string& text, bool is_due) { NoteStall(i, text, is_due); };
  if (mode == Mode::kNotices) return;
  for (std::size_t i = 0; i < traces.size(); ++i)
    progress_[i].on_slow = [this, i](const std::string& place) { slow_formulas_[i].Set(place, false); };
  constexpr std::uint64_t kIntervalMs = 1'000;
  ticker_ =
      std::make_unique<base::Ticker>(kIntervalMs, [this, seconds = std::int64_t{0}]() mutable { Draw(++seconds); });
  active_display = this;
  earlier_handler_ = std::signal(SIGINT, ReportAndEnd);
  // The signal is ignored, or the embedding program handles it.
  if (earlier_handler_ != trace::io::EndBySignal) (void)std::signal(SIGINT, earlier_handler_);
}

ProgressDisplay::~ProgressDisplay() {
  if (!ticker_) return;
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
  const auto index = static_cast<std::size_t>(first - progress_.begin());
  line << traces_[index] << ": " << (first->is_second_reading() ? "second reading, " : "");
  if (const std::string_view stall = stalls_[index].text(); !stall.empty()) {
    line << stall << "; this is not proved";
    return;
  }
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
  if (const std::string_view place = slow_formulas_[index].text(); !place.empty())
    line << "; slow formula at " << place;
}

std::string ProgressDisplay::Describe() const {
  Line line;
  Describe(line);
  return trace::PrintableLine(line.text());
}

void ProgressDisplay::Draw(std::int64_t seconds) {
  const bool is_line_due = !has_notice_ && seconds >= next_line_seconds_;
  if (status_.is_terminal()) {
    status_.Show(Describe());
  } else if (is_line_due) {
    next_line_seconds_ = 2 * seconds;
    WriteToError("still working: " + Describe() + "\n");
  }
}

void ProgressDisplay::NoteStall(std::size_t index, const std::string& text, bool is_due) {
  if (!stalls_[index].Set(text, is_due)) return;
  has_notice_ = true;
  std::string notice = std::string(status_.is_terminal() ? kEraseLine : "") + "no verdict yet";
  if (traces_.size() > 1) {
    notice += " for " + trace::PrintableLine(traces_[index]) + " (run " + std::to_string(index + 1) + " of " +
              std::to_string(traces_.size()) + ")";
  }
  notice += progress_[index].is_second_reading() ? ": a second reading of the log is " : ": ";
  WriteToError(notice + text + "; this is not proved" + (ticker_ ? "; --seconds ends the search\n" : "\n"));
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
