#include "trace/io/program.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <mutex>
#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

#include "trace/file/json_builder.h"
#include "trace/io/destination.h"
#include "trace/io/temporary_path.h"
#include "trace/value/inert_text.h"
#include "trace/value/printable.h"

namespace kelpie::trace::io {

namespace {

constexpr int kExitInconclusive = 2;
constexpr int kExitBadInput = 3;
constexpr int kExitInternalError = 70;
constexpr std::size_t kMessageBytesMax = std::size_t{1} << 16U;

std::atomic<OutputKind> output_kind = OutputKind::kResult;
std::atomic<bool> is_json = false;
std::atomic<bool> has_annotations = false;
std::atomic<bool> has_output = false;  // something has reached standard output

// Has no put area, so every write takes the lock.
class StandardStreamBuffer : public std::streambuf {
 public:
  StandardStreamBuffer(int descriptor, std::size_t buffer_size_bytes, std::size_t tail_size_bytes = 0)
      : descriptor_(descriptor), buffer_size_bytes_(buffer_size_bytes), tail_size_bytes_(tail_size_bytes) {}

  [[nodiscard]] bool has_text() {
    const std::lock_guard lock(mutex_);
    return has_text_;
  }

  // The last lines that were written, as far as they fit into `tail_size_bytes`.
  [[nodiscard]] std::string Tail() {
    const std::lock_guard lock(mutex_);
    if (tail_.size() <= tail_size_bytes_) return tail_;
    const std::size_t excess = tail_.size() - tail_size_bytes_;
    const std::size_t line_end = tail_.find('\n', excess - 1);
    return tail_.substr(line_end < tail_.size() - 1 ? line_end + 1 : Utf8Prefix(tail_, excess).size());
  }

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
    has_text_ = has_text_ || size > 0;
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
    if (descriptor_ == STDOUT_FILENO && has_annotations) guard_.AllowAnnotations();
    guard_.Disarm(escaped_);
    if (descriptor_ == STDOUT_FILENO && !escaped_.empty()) has_output = true;
    if (failure_ == 0) failure_ = WriteAll(descriptor_, escaped_);
    if (tail_size_bytes_ == 0) return;
    tail_ += escaped_;
    if (tail_.size() > 3 * tail_size_bytes_) tail_.erase(0, tail_.size() - 2 * tail_size_bytes_);
  }

  int descriptor_;
  std::size_t buffer_size_bytes_;
  std::size_t tail_size_bytes_;
  std::mutex mutex_;
  std::string pending_;
  std::string escaped_;
  std::string tail_;
  RunnerGuard guard_;
  bool has_text_ = false;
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

// The arguments need not be valid, so this cannot wait for their parser. Those after `--` are not options.
bool AsksForJson(int argc, const char* const* argv) {
  const auto* const end = std::find(argv, argv + argc, std::string_view("--"));
  return std::find(argv, end, std::string_view("--json")) != end;
}

}  // namespace

// command/dispatch.sh and command/bench/report.py write the same object.
std::string ErrorJson(int exit, std::string_view message, std::string_view own_code) {
  while (message.ends_with('\n')) message.remove_suffix(1);
  const std::string_view code = !own_code.empty()            ? own_code
                                : exit == kExitInconclusive  ? "inconclusive"
                                : exit == kExitBadInput      ? "bad-input"
                                : exit == kExitInternalError ? "internal"
                                                             : "failed";
  file::JsonBuilder json;
  json.Object().Key("format").Text("kelpie.error/1");
  // The verbs call the outcome by either name.
  for (const char* const key : {"verdict", "result"}) json.Key(key).Text(code == "bad-input" ? "bad_input" : code);
  json.Key("exit").Number(exit).Key("error").Object().Key("code").Text(code).Key("message").Text(message).End();
  return json.End().text() + "\n";
}

void SetOutputKind(OutputKind kind) { output_kind = kind; }

void AllowAnnotations() { has_annotations = true; }

// It must not allocate, so it cannot use ErrorJson.
void ExitAtOnce(int exit, std::string_view message) {
  RemoveTemporaryPaths();
  (void)WriteAll(STDERR_FILENO, message);
  if (is_json && !has_output && output_kind != OutputKind::kFile) {
    const auto print = [](std::string_view text) { (void)WriteAll(STDOUT_FILENO, text); };
    print(R"({"format":"kelpie.error/1",)");
    print(exit == kExitInconclusive
              ? R"("verdict":"inconclusive","result":"inconclusive","exit":2,"error":{"code":"inconclusive",)"
              : R"("verdict":"bad_input","result":"bad_input","exit":3,"error":{"code":"bad-input",)");
    print(R"("message":")");
    print(message.substr(0, message.find('\n')));
    print("\"}}\n");
  }
  _exit(exit);
}

int RunProgram(const std::function<int(std::ostream& out, std::ostream& err)>& verb) {
  return RunProgram(0, nullptr, verb);
}

int RunProgram(int argc, const char* const* argv,
               const std::function<int(std::ostream& out, std::ostream& err)>& verb) {
  constexpr std::size_t kBufferSizeBytes = std::size_t{1} << 16U;
  OccupyClosedDescriptors();
  for (const int signal : kEndSignals) HandleUnlessIgnored(signal, EndBySignal);
  // An empty handler, because programs that a specification runs would inherit SIG_IGN.
  for (const int signal : {SIGPIPE, SIGXFSZ}) HandleUnlessIgnored(signal, [](int) {});

  is_json = AsksForJson(argc, argv);
  output_kind = OutputKind::kResult;
  StandardStreamBuffer out_buffer(STDOUT_FILENO, isatty(STDOUT_FILENO) != 0 ? 0 : kBufferSizeBytes);
  StandardStreamBuffer err_buffer(STDERR_FILENO, 0, is_json ? kMessageBytesMax : 0);
  std::ostream out(&out_buffer);
  std::ostream err(&err_buffer);
  err.tie(&out);
  int exit = verb(out, err);
  const bool lacks_result =
      output_kind == OutputKind::kLines || (output_kind == OutputKind::kResult && !out_buffer.has_text());
  if (is_json && exit != 0 && lacks_result) out << ErrorJson(exit, err_buffer.Tail());
  if (const int reason = out_buffer.Finish(); reason != 0) {
    // A reader such as `head` has closed the pipe because it has seen enough.
    if (reason != EPIPE) err << CannotWrite("standard output", reason).Render();
    if (exit != kExitInternalError) exit = kExitBadInput;
  }
  err_buffer.Finish();
  return exit;
}

}  // namespace kelpie::trace::io
