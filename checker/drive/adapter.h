// The user's program that applies requests to the system.
//
//   Adapter adapter(options, 0);
//   if (auto fault = adapter.Start()) ...
//   adapter.Send(request_text);
//   const auto events = adapter.Receive(request);
//
// Invariant: after a fault the program is stopped, and Start runs it again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/drive/options.h"
#include "checker/drive/protocol.h"
#include "checker/os/dialog.h"

namespace kelpie::drive {

struct AdapterFault {
  enum class Kind : std::uint8_t { kDied, kTimeout, kInterrupted, kBadInput };
  Kind kind = Kind::kBadInput;
  observe::BadInput error = {};  // of kBadInput
  std::uint64_t line = 0;        // of the adapter's output; 0: none is to blame
};

class Adapter {
 public:
  // `job`: from 0; the program finds it in KELPIE_JOB.
  Adapter(const DriveOptions& options, std::size_t job);

  // Runs the program unless it is running, without waiting for it.
  void Launch();
  // Launches the program and reads its first line, unless that has happened.
  [[nodiscard]] std::optional<AdapterFault> Start();
  void Send(const std::string& request) { dialog_.Send(request); }
  [[nodiscard]] tl::expected<std::vector<trace::Event>, AdapterFault> Receive(const trace::Value& request);
  // Lets the program begin to end.
  void CloseInput() { dialog_.CloseInput(); }
  // Ends the program's input and waits for it. The fault is a line that answers no request.
  std::optional<AdapterFault> Stop();

  // Requires: Start has succeeded once.
  [[nodiscard]] const Hello& hello() const { return hello_; }
  [[nodiscard]] std::uint64_t hello_line() const { return hello_line_; }
  [[nodiscard]] std::string log() const { return dialog_.log(); }
  // What the log has got since the program was last started.
  [[nodiscard]] std::string latest_log() const { return dialog_.latest_log(); }
  // After kDied.
  [[nodiscard]] std::string exit() const;

 private:
  [[nodiscard]] std::optional<AdapterFault> ReadLine();
  [[nodiscard]] AdapterFault Reject(observe::BadInput error);
  [[nodiscard]] std::optional<AdapterFault> FindSurplusLine();

  os::Dialog dialog_;
  AnswerReader answers_;
  std::string program_;
  double timeout_seconds_;
  std::uint64_t line_bytes_max_;
  std::string launch_error_;
  bool is_greeted_ = false;
  Hello hello_;
  std::uint64_t hello_line_ = 0;
  std::string line_;
};

}  // namespace kelpie::drive
