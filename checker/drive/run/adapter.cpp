#include "checker/drive/run/adapter.h"

#include <algorithm>
#include <utility>

#include "checker/os/interrupt.h"
#include "checker/report/phrases.h"

namespace kelpie::drive {

namespace {

constexpr double kExitWaitSeconds = 0.5;  // for a program that has closed its output, or after an interrupt
constexpr std::size_t kShownLineBytesMax = 200;

}  // namespace

Adapter::Adapter(const DriveOptions& options, std::size_t job)
    : dialog_({.command = options.command,
               .folder = options.folder,
               .variables = {{"KELPIE_JOB", std::to_string(job)}},
               .line_bytes_max = options.line_bytes_max,
               .log_bytes_max = options.log_bytes_max}),
      answers_(!options.check.maps.empty()),
      program_(options.command.empty() ? "" : options.command.front()),
      timeout_seconds_(options.timeout_seconds),
      line_bytes_max_(options.line_bytes_max),
      has_mapping_(!options.check.maps.empty()) {}

void Adapter::Launch() {
  if (dialog_.is_running()) return;
  is_greeted_ = false;
  launch_error_ = dialog_.Start();
}

std::optional<AdapterFault> Adapter::Start() {
  Launch();
  if (!launch_error_.empty()) {
    return AdapterFault{.error = {"adapter-start", "the adapter cannot be started: " + launch_error_, program_,
                                  "a program, with its arguments as separate words after --", ""}};
  }
  if (is_greeted_) return std::nullopt;
  std::optional<AdapterFault> fault = ReadLine(timeout_seconds_);
  if (fault && fault->kind == AdapterFault::Kind::kDied) {
    return AdapterFault{.error = {"adapter-start", "the adapter ended before its first line", exit(),
                                  R"({"format": "kelpie.drive/1", "inputs": {...}} on standard output)", ""}};
  }
  if (fault) return fault;
  tl::expected<Greeting, observe::BadInput> hello = ReadGreeting(line_);
  if (!hello) return Reject(std::move(hello.error()));
  if (!hello_.inputs.empty() && hello_ != *hello)
    return Reject({"bad-hello", "the adapter lists other inputs than at its first start", "", "", ""});
  hello_ = std::move(*hello);
  hello_line_ = dialog_.line_number();
  is_greeted_ = true;
  return FindSurplusLine();
}

void Adapter::Send(const std::string& request, double wait_seconds) {
  sent_at_ = std::chrono::steady_clock::now();
  wait_seconds_ = wait_seconds;
  dialog_.Send(request);
}

double Adapter::patience_seconds() const {
  constexpr double kSecondsMin = 0.2;
  constexpr double kFactor = 5;
  return is_impatient_ ? std::min(timeout_seconds_, std::max(kSecondsMin, kFactor * slowest_seconds_))
                       : timeout_seconds_;
}

tl::expected<Answer, AdapterFault> Adapter::Receive(const trace::Value& request) {
  const trace::EventKind kind = KindOfRequest(request);
  if (auto fault = ReadLine(kind == trace::EventKind::kInit ? timeout_seconds_ : patience_seconds() + wait_seconds_))
    return tl::make_unexpected(std::move(*fault));
  if (kind == trace::EventKind::kStep) {
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - sent_at_).count();
    usual_seconds_ += (seconds - usual_seconds_) / static_cast<double>(++timed_count_);
    slowest_seconds_ = std::max(slowest_seconds_, seconds);
  }
  // Under a mapping, an adapter of version 1 may have fields of these names for itself.
  const auto has = [this](const char* field) {
    return (hello_.is_extended || !has_mapping_) && line_.find(field) != std::string::npos;
  };
  const auto with_events = [](std::vector<trace::Event>&& events) { return Answer{.events = std::move(events)}; };
  auto answer = wait_seconds_ > 0 || has(R"("idle")") || has(R"("history")")
                    ? answers_.ReadExtended(request, line_)
                    : answers_.Read(request, line_).map(with_events);
  if (!answer) return tl::make_unexpected(Reject(std::move(answer.error())));
  if (std::optional<AdapterFault> fault = FindSurplusLine()) return tl::make_unexpected(std::move(*fault));
  return std::move(*answer);
}

AdapterFault Adapter::GiveUp() {
  dialog_.Stop(0);
  return {.kind = AdapterFault::Kind::kTimeout, .is_open_call = true};
}

std::optional<AdapterFault> Adapter::Stop() {
  if (!dialog_.is_running()) return std::nullopt;
  dialog_.Stop(os::Interrupt::is_met() ? kExitWaitSeconds : timeout_seconds_);
  return is_greeted_ ? FindSurplusLine() : std::nullopt;
}

std::string Adapter::exit() const { return dialog_.exit().empty() ? "a closed standard output" : dialog_.exit(); }

std::optional<AdapterFault> Adapter::ReadLine(double seconds) {
  using Reply = os::Dialog::Reply;
  using Kind = AdapterFault::Kind;
  const Reply reply = dialog_.Receive(seconds, line_);
  if (reply == Reply::kLine) return std::nullopt;
  if (reply == Reply::kTooLong) {
    return Reject({"line-too-long",
                   "a line of the adapter is longer than " + std::to_string(line_bytes_max_) + " bytes",
                   report::ShortenLines(line_, kShownLineBytesMax), "a line break after each answer",
                   "--max-line raises the limit"});
  }
  dialog_.Stop(reply == Reply::kTimeout ? 0 : kExitWaitSeconds);
  return AdapterFault{reply == Reply::kEnded     ? Kind::kDied
                      : reply == Reply::kTimeout ? Kind::kTimeout
                                                 : Kind::kInterrupted};
}

AdapterFault Adapter::Reject(observe::BadInput error) {
  AdapterFault fault{.error = std::move(error), .line = dialog_.line_number()};
  dialog_.Stop(0);
  return fault;
}

std::optional<AdapterFault> Adapter::FindSurplusLine() {
  std::string surplus;
  if (!dialog_.TakeLine(surplus)) return std::nullopt;
  return Reject({"surplus-answer", "the adapter wrote a line that answers no request",
                 report::ShortenLines(surplus, kShownLineBytesMax), "one line that begins with { for each request",
                 "write other JSON to standard error"});
}

}  // namespace kelpie::drive
