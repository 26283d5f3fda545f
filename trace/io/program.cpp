#include "trace/io/program.h"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <mutex>
#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

#include "trace/io/destination.h"
#include "trace/io/temporary_path.h"
#include "trace/value/printable.h"

namespace kelpie::trace::io {

namespace {

// Has no put area, so every write takes the lock.
class StandardStreamBuffer : public std::streambuf {
 public:
  StandardStreamBuffer(int descriptor, std::size_t buffer_size_bytes)
      : descriptor_(descriptor), buffer_size_bytes_(buffer_size_bytes) {}

  // Writes the rest. Returns the errno value of the first failed write, or 0.
  int Finish() {
    const std::lock_guard lock(mutex_);
    Drain(false);
    return failure_;
  }

 protected:
  std::streamsize xsputn(const char* text, std::streamsize size) override {
    const std::lock_guard lock(mutex_);
    pending_.append(text, static_cast<std::size_t>(size));
    if (pending_.size() > buffer_size_bytes_) Drain(true);
    return failure_ == 0 ? size : 0;
  }

  int_type overflow(int_type character) override {
    if (traits_type::eq_int_type(character, traits_type::eof())) return traits_type::not_eof(character);
    const char c = traits_type::to_char_type(character);
    return xsputn(&c, 1) == 1 ? character : traits_type::eof();
  }

  int sync() override {
    const std::lock_guard lock(mutex_);
    Drain(true);
    return failure_ == 0 ? 0 : -1;
  }

 private:
  void Drain(bool may_continue) {
    escaped_.clear();
    pending_.erase(0, AppendForTerminal(pending_, may_continue, escaped_));
    if (failure_ == 0) failure_ = WriteAll(descriptor_, escaped_);
  }

  int descriptor_;
  std::size_t buffer_size_bytes_;
  std::mutex mutex_;
  std::string pending_;
  std::string escaped_;
  int failure_ = 0;
};

// Otherwise the first file that the program opens would receive its standard output. Reading and writing still fail.
void OccupyClosedDescriptors() {
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(descriptor, F_GETFD) < 0) open("/", O_RDONLY | O_DIRECTORY);
  }
}

void HandleUnlessIgnored(int signal, void (*handler)(int)) {
  struct sigaction current {};
  if (sigaction(signal, nullptr, &current) == 0 && current.sa_handler != SIG_IGN) std::signal(signal, handler);
}

}  // namespace

int RunProgram(const std::function<int(std::ostream& out, std::ostream& err)>& verb) {
  constexpr int kExitCannotWrite = 3;
  constexpr int kExitInternalError = 70;
  constexpr std::size_t kBufferSizeBytes = std::size_t{1} << 16U;
  OccupyClosedDescriptors();
  for (const int signal : kEndSignals) HandleUnlessIgnored(signal, EndBySignal);
  // An empty handler, because programs that a specification runs would inherit SIG_IGN.
  for (const int signal : {SIGPIPE, SIGXFSZ}) HandleUnlessIgnored(signal, [](int) {});

  StandardStreamBuffer out_buffer(STDOUT_FILENO, isatty(STDOUT_FILENO) != 0 ? 0 : kBufferSizeBytes);
  StandardStreamBuffer err_buffer(STDERR_FILENO, 0);
  std::ostream out(&out_buffer);
  std::ostream err(&err_buffer);
  err.tie(&out);
  int exit = verb(out, err);
  if (const int reason = out_buffer.Finish(); reason != 0) {
    err << CannotWrite("standard output", reason).Render();
    if (exit != kExitInternalError) exit = kExitCannotWrite;
  }
  err_buffer.Finish();
  return exit;
}

}  // namespace kelpie::trace::io
