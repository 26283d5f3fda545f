// Carries out runs with one adapter.
//
//   runner.Begin(source);
//   while (runner.is_open()) runner.Step();
//   if (!runner.run().conforms) ...
//
// Step waits for one answer and sends the next request, so several runners can keep their systems busy from one thread.
// Invariant: a source is asked only while every open call is one of a blocking action.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

#include "checker/drive/run/adapter.h"
#include "checker/drive/run/history.h"
#include "checker/drive/run/run_checker.h"
#include "checker/drive/run/tally.h"

namespace kelpie::drive {

struct Run {
  std::vector<trace::Event> events;
  bool conforms = false;
  std::optional<AdapterFault> fault;             // if a request was open, the last event has it
  std::optional<eval::EvalError> listing_error;  // the inputs after the last event cannot be listed

  [[nodiscard]] bool has(AdapterFault::Kind kind) const { return fault && fault->kind == kind; }
};

class Runner {
 public:
  // All but the side and the header outlive the object. Requires: the side has a checker.
  Runner(Adapter& adapter, driver::SpecSide side, trace::Header header, InputLister& lister, InputGraph& graph,
         Tally& tally);

  // Restarts the adapter if it has ended. The source outlives the run.
  void Begin(InputSource& source);
  // Requires: is_open().
  void Step();
  // Begin, and all steps.
  const Run& RunToEnd(InputSource& source);
  // After a run that does not conform: gives it a fault if the adapter has answered more than it was asked, because
  // shifted answers mean nothing. Only the end of its output shows that, so the adapter is stopped.
  void RuleOutShiftedAnswers() {
    if (!run_.fault) run_.fault = adapter_.Stop();
  }
  // The open request becomes the run's last one but `observe`.
  void Shorten() { source_ = nullptr; }
  // Of the last run. It is inconclusive after any fault of the adapter but its death.
  [[nodiscard]] refine::CheckResult Result();

  [[nodiscard]] bool is_open() const { return sent_.input != nullptr; }
  [[nodiscard]] bool is_used() const { return checker_.is_used(); }
  [[nodiscard]] const Run& run() const { return run_; }
  [[nodiscard]] Adapter& adapter() { return adapter_; }
  [[nodiscard]] RunChecker& checker() { return checker_; }
  [[nodiscard]] driver::SpecSide& side() { return checker_.side(); }

 private:
  void Send(Call call);
  void SendRound(const std::vector<Call>& calls);
  [[nodiscard]] std::optional<AdapterFault> TakeAnswer(const Call& sent);
  void NoteAnswer(const Call& call, const trace::Event& answer);
  void EndWithFault(AdapterFault fault, const Call& sent);
  // Asks again for calls that should return. It ends the run if they are overdue. False: the run goes on.
  [[nodiscard]] bool AwaitReturns();
  void SendNext(const Input& answered);
  void EndRun();

  Adapter& adapter_;
  RunChecker checker_;
  InputLister& lister_;
  InputGraph& graph_;
  Tally& tally_;
  History history_;
  InputRef round_;                    // stands for the request of any round
  std::optional<trace::Event> idle_;  // absent: the specification has no fairness
  InputSource* source_ = nullptr;     // null: it has no more requests
  Call sent_;
  Situation situation_;
  std::size_t first_new_event_ = 0;
  std::chrono::steady_clock::time_point last_progress_;  // of the present round
  std::chrono::steady_clock::time_point last_asked_;     // for a round
  bool has_overdue_call_ = false;                        // in any run
  Run run_;
};

}  // namespace kelpie::drive
