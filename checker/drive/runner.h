// Carries out runs with one adapter, and checks each answer as it comes.
//
//   runner.Begin(source);
//   while (runner.is_open()) runner.Step();
//   if (!runner.run().conforms) ...
//
// Step waits for one answer and sends the next request, so several runners can keep their systems busy from one thread.
// The events go through the same mapping and the same refine::Checker as those of a trace file.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/drive/adapter.h"
#include "checker/drive/input_source.h"
#include "checker/driver/spec_side.h"

namespace kelpie::drive {

struct Run {
  std::vector<trace::Event> events;
  bool conforms = false;
  std::optional<AdapterFault> fault;             // if a request was open, the last event has it
  std::optional<eval::EvalError> listing_error;  // the inputs after the last event cannot be listed
};

class Runner {
 public:
  // The adapter, the lister and the graph outlive the object. Requires: the side has a checker.
  Runner(Adapter& adapter, driver::SpecSide side, const InputLister& lister, InputGraph& graph);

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

  [[nodiscard]] bool is_open() const { return open_ != nullptr; }
  [[nodiscard]] bool is_used() const { return is_used_; }
  [[nodiscard]] const Run& run() const { return run_; }
  [[nodiscard]] Adapter& adapter() { return adapter_; }
  // Its checker has the verdict of the last run, and the counts of all.
  [[nodiscard]] driver::SpecSide& side() { return side_; }
  // By action of the hello, of all runs.
  [[nodiscard]] const std::vector<InputCounts>& counts() const { return counts_; }

 private:
  void Send(InputRef input, bool is_probe);
  void Feed(trace::Event event);
  void Count(const Input& input, const trace::Event& answer);
  void SendNext(const Input& answered, std::size_t first_event);

  Adapter& adapter_;
  driver::SpecSide side_;
  const InputLister& lister_;
  InputGraph& graph_;
  InputSource* source_ = nullptr;  // null: it has no more requests
  InputRef open_;
  bool is_used_ = false;
  Run run_;
  refine::EventReference where_;
  std::vector<InputCounts> counts_;
};

}  // namespace kelpie::drive
