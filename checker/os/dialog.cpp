#include "checker/os/dialog.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <system_error>

#include "checker/base/assert.h"
#include "checker/os/interrupt.h"

namespace kelpie::os {

namespace {

// A signal may reach another thread, so no wait is longer than this.
constexpr int kDialogWaitMsMax = 50;
// Reads that empty the pipes of a program that has ended, although a descendant may go on writing.
constexpr int kDrainReadsMax = 32;
// A line of standard output may stand inside a longer line of standard error.
constexpr std::size_t kErrorLineBytesMax = 1U << 16U;

class Deadline {
 public:
  explicit Deadline(double seconds) : seconds_(seconds) {}
  // 0: it has passed.
  [[nodiscard]] int NextWaitMs() const {
    const double left = seconds_ - std::chrono::duration<double>(std::chrono::steady_clock::now() - begin_).count();
    return left <= 0 ? 0 : static_cast<int>(std::min<double>(left * 1000 + 1, kDialogWaitMsMax));
  }

 private:
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  double seconds_;
};

}  // namespace

std::string Dialog::Start() {
  KELPIE_ASSERT(!is_running(), "a dialog has one program at a time");
  const bool has_pipes = input_.Open() && output_.Open() && errors_.Open();
  const int reason = !has_pipes
                         ? errno
                         : process_.Start({.command = options_.command,
                                           .variables = options_.variables,
                                           .streams = {input_.reader.get(), output_.writer.get(), errors_.writer.get()},
                                           .tie = trace::io::Launch::Tie::kGuarded,
                                           .folder = options_.folder});
  output_.writer.Close();
  errors_.writer.Close();
  ::fcntl(input_.writer.get(), F_SETFL, O_NONBLOCK);
  unsent_.clear();
  received_.clear();
  exit_.clear();
  earlier_bytes_ = dropped_bytes_ + log_.size();
  searched_ = line_number_ = 0;
  if (reason == 0) return "";
  Stop(0);
  return std::generic_category().message(reason);
}

void Dialog::Send(std::string_view line) {
  unsent_.append(line).push_back('\n');
  Flush();
}

void Dialog::Flush() {
  const ssize_t size = ::write(input_.writer.get(), unsent_.data(), unsent_.size());
  if (size > 0) unsent_.erase(0, static_cast<std::size_t>(size));
}

void Dialog::ReadErrors() {
  const std::size_t known = error_line_.size();
  errors_.ReadInto(error_line_);
  const std::size_t last_break = std::string_view(error_line_).substr(known).rfind('\n');
  std::size_t size = last_break == std::string::npos ? 0 : known + last_break + 1;
  if (error_line_.size() > std::min(kErrorLineBytesMax + size, options_.log_bytes_max)) size = error_line_.size();
  log_.append(error_line_, 0, size);
  error_line_.erase(0, size);
  TrimLog();
}

void Dialog::TrimLog() {
  if (log_.size() / 2 <= options_.log_bytes_max) return;
  dropped_bytes_ += log_.size() - options_.log_bytes_max;
  log_.erase(0, log_.size() - options_.log_bytes_max);
}

std::string Dialog::log() const {
  std::string text = log_ + error_line_;
  const std::size_t excess = text.size() - std::min(text.size(), options_.log_bytes_max);
  if (dropped_bytes_ + excess == 0) return text;
  return "[" + std::to_string(dropped_bytes_ + excess) + " earlier bytes are not kept]\n" + text.substr(excess);
}

std::string Dialog::latest_log() const {
  return log_.substr(earlier_bytes_ - std::min(earlier_bytes_, dropped_bytes_)) + error_line_;
}

bool Dialog::Poll(int wait_ms) {
  std::array<pollfd, 4> watched = {{{errors_.reader.get(), POLLIN, 0},
                                    {received_.size() > options_.line_bytes_max ? -1 : output_.reader.get(), POLLIN, 0},
                                    {exit_.empty() ? process_.end_descriptor() : -1, POLLIN, 0},
                                    {unsent_.empty() ? -1 : input_.writer.get(), POLLOUT, 0}}};
  if (::poll(watched.data(), watched.size(), wait_ms) <= 0) return false;
  if (watched[0].revents != 0) ReadErrors();
  if (watched[1].revents != 0) output_.ReadInto(received_);
  if (watched[2].revents != 0) exit_ = process_.Wait().Text();
  if (watched[3].revents != 0) Flush();
  return true;
}

bool Dialog::TakeLine(std::string& line) {
  std::size_t begin = 0;
  bool is_found = false;
  for (std::size_t end = 0; !is_found && (end = received_.find('\n', searched_)) != std::string::npos;) {
    ++line_number_;
    is_found = received_[begin] == '{';
    if (is_found) {
      line.assign(received_, begin, end - begin);
    } else {
      log_.append(received_, begin, end + 1 - begin);
    }
    begin = searched_ = end + 1;
  }
  received_.erase(0, begin);
  searched_ = is_found ? 0 : received_.size();
  TrimLog();
  return is_found;
}

Dialog::Reply Dialog::Receive(double seconds, std::string& line) {
  const Deadline deadline(seconds);
  for (int drain_count = 0; !TakeLine(line);) {
    if (received_.size() > options_.line_bytes_max) {
      line = std::exchange(received_, {});
      ++line_number_;
      return Reply::kTooLong;
    }
    if (!exit_.empty() || !output_.is_readable()) {
      if (++drain_count > kDrainReadsMax || !Poll(0)) return Reply::kEnded;
      continue;
    }
    if (Interrupt::is_met()) return Reply::kInterrupted;
    const int wait_ms = deadline.NextWaitMs();
    if (wait_ms == 0) return Reply::kTimeout;
    Poll(wait_ms);
  }
  return line.size() > options_.line_bytes_max ? Reply::kTooLong : Reply::kLine;
}

void Dialog::CloseInput() {
  input_.writer.Close();
  unsent_.clear();
}

void Dialog::Stop(double seconds) {
  if (!is_running()) return;
  CloseInput();
  input_.reader.Close();
  const Deadline deadline(seconds);
  for (int wait_ms = 0; exit_.empty() && (wait_ms = deadline.NextWaitMs()) > 0;) Poll(wait_ms);
  process_.End();
  for (int i = 0; i < kDrainReadsMax && Poll(0); ++i) {
  }
  output_.reader.Close();
  errors_.reader.Close();
  // The log gets all but the first reply that nobody has taken.
  std::string first;
  const bool has_reply = TakeLine(first);
  log_ += std::exchange(error_line_, {}) + received_;
  TrimLog();
  received_ = has_reply ? first + "\n" : "";
  line_number_ -= has_reply ? 1 : 0;
  searched_ = 0;
}

}  // namespace kelpie::os
