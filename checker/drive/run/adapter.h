// The user's program that applies requests to the system.
//
//   Adapter adapter(options, 0);
//   if (auto fault = adapter.Start()) ...
//   adapter.Send(request_text, 0);
//   const auto answer = adapter.Receive(request);
//
// Invariant: after a fault the program is stopped, and Start runs it again.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>

#include "checker/drive/options.h"
#include "checker/drive/run/protocol.h"
#include "checker/os/dialog.h"

namespace kelpie::drive {

struct AdapterFault {
  enum class Kind : std::uint8_t { kDied, kTimeout, kInterrupted, kBadInput };
  Kind kind = Kind::kBadInput;
  observe::BadInput error = {};  // of kBadInput
  std::uint64_t line = 0;        // of the adapter's output; 0: none is to blame
  bool is_open_call = false;     // of kTimeout: the adapter answered, but a call of a round did not return
};

class Adapter {
 public:
  // `job`: from 0; the program finds it in KELPIE_JOB.
  Adapter(const DriveOptions& options, std::size_t job);

  // Runs the program unless it is running, without waiting for it.
  void Launch();
  // Launches the program and reads its first line, unless that has happened.
  [[nodiscard]] std::optional<AdapterFault> Start();
  // `wait_seconds`: how long the request lets the program wait for its clients.
  void Send(const std::string& request, double wait_seconds);
  [[nodiscard]] tl::expected<Answer, AdapterFault> Receive(const trace::Value& request);
  // These two stop the program: its last line is wrong, or a call has not returned in time.
  [[nodiscard]] AdapterFault Reject(observe::BadInput error);
  [[nodiscard]] AdapterFault GiveUp();
  // Lets the program begin to end.
  void CloseInput() { dialog_.CloseInput(); }
  // Ends the program's input and waits for it. The fault is a line that answers no request.
  std::optional<AdapterFault> Stop();

  // Requires: Start has succeeded once.
  [[nodiscard]] const Greeting& hello() const { return hello_; }
  [[nodiscard]] std::uint64_t hello_line() const { return hello_line_; }
  [[nodiscard]] std::string log() const { return dialog_.log(); }
  // What the log has got since the program was last started.
  [[nodiscard]] std::string latest_log() const { return dialog_.latest_log(); }
  // After kDied.
  [[nodiscard]] std::string exit() const;
  [[nodiscard]] bool is_running() const { return dialog_.is_running(); }
  // After Stop: the program has ended by itself, with a signal or a code other than 0.
  [[nodiscard]] bool has_bad_exit() const { return !dialog_.exit().empty() && dialog_.exit() != "exit code 0"; }
  // Of all rounds that the program has got.
  [[nodiscard]] std::uint64_t& operation_count() { return operation_count_; }

  // The mean time of an answer to an action.
  [[nodiscard]] double usual_seconds() const { return usual_seconds_; }
  // How long an answer may take: --timeout, or while a hang is shrunk a multiple of the slowest answer.
  [[nodiscard]] double patience_seconds() const;
  void set_is_impatient(bool is_impatient) { is_impatient_ = is_impatient; }

 private:
  [[nodiscard]] std::optional<AdapterFault> ReadLine(double seconds);
  [[nodiscard]] std::optional<AdapterFault> FindSurplusLine();

  os::Dialog dialog_;
  AnswerReader answers_;
  std::string program_;
  double timeout_seconds_;
  std::uint64_t line_bytes_max_;
  std::string launch_error_;
  bool is_greeted_ = false;
  Greeting hello_;
  std::uint64_t hello_line_ = 0;
  std::string line_;
  bool has_mapping_;
  std::uint64_t operation_count_ = 0;
  std::chrono::steady_clock::time_point sent_at_;
  double wait_seconds_ = 0;
  std::uint64_t timed_count_ = 0;
  double usual_seconds_ = 0.0075;  // until the first answer
  double slowest_seconds_ = 0;
  bool is_impatient_ = false;
};

}  // namespace kelpie::drive
