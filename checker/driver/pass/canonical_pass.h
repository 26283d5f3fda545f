// One pass over a trace in canonical order, for all of its specifications at once.
//
//   std::vector<report::CheckCase> cases = CanonicalPass(input, events).Run(begin);
//
// Where that order does not decide a specification's result, the pass hands it to the search over orders.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/driver/checkpoints.h"
#include "checker/driver/input/trace_input.h"
#include "checker/driver/pass/order_evidence.h"

namespace kelpie::driver {

// A constant or a hidden action that the header or the options name, and none of the specifications has.
[[nodiscard]] std::optional<observe::BadInput> FindStrayNames(const TraceInput& input,
                                                              const std::vector<SpecSide>& sides);

// Whether one of the sides takes a line. The function lives as long as their mappers do.
[[nodiscard]] trace::file::IsStep StepTestOf(const std::vector<SpecSide>& sides);

class CanonicalPass {
 public:
  // Both outlive the object. Requires: `events` comes from input.Open().
  // With several threads, Run may throw symbolic::SolverBan::Breach; the check then has to start over with one.
  CanonicalPass(TraceInput& input, EventStream& events, std::size_t thread_count = 1);

  // A case for each specification, or a single one if the options or the header do not fit them. Call it once.
  // `begin`: the start of the time that the cases report.
  [[nodiscard]] std::vector<report::CheckCase> Run(std::chrono::steady_clock::time_point begin);

  // After Run: brings `events` to its end. If a search over orders has read further, its stream takes that place.
  void SkipToEnd();
  // After Run, and before TakeSides: the audits of AuditStage::kInput (pass/audits.h).
  void AuditInput(std::vector<report::CheckCase>& cases);
  // After Run: the sides of the cases. Their checkers have not looked for repairs.
  [[nodiscard]] std::vector<SpecSide> TakeSides() { return std::move(sides_); }
  // After Run: whether it came to read events.
  [[nodiscard]] bool has_run() const { return has_run_; }
  [[nodiscard]] bool has_outdated_checkpoint() const {
    return has_moved_line_ || (checkpoints_ && checkpoints_->is_outdated());
  }
  [[nodiscard]] const OrderEvidence& order() const { return order_; }
  // After Run: whether it took lines out of the order of their file, though no logged cause demands that.
  [[nodiscard]] bool has_left_file_order() const {
    return (has_searched_orders_ || order_.has_reordered_lines()) && !order_.has_logged_order();
  }

 private:
  [[nodiscard]] std::optional<observe::BadInput> BeginCheckpoints();
  [[nodiscard]] bool IsOver() const;
  void FeedSides(std::uint64_t solver_count);
  // Requires: ParallelSpecs::CanShare.
  void FeedInParallel(std::size_t thread_count);
  // Null at the end of the trace.
  [[nodiscard]] trace::Event* NextEvent();
  void MapRest();
  void Conclude(SpecSide& side);
  // True if the check has no verdict about the whole trace.
  [[nodiscard]] bool CloseCheckpoints(refine::CheckResult& result) const;
  void AddRemarks(SpecSide& side) const;
  void TakeFurthestStream();

  TraceInput& input_;
  const CheckOptions& options_;
  EventStream& events_;
  std::size_t thread_count_;
  std::optional<EventStream> last_order_pass_;
  OrderEvidence order_;
  std::vector<SpecSide> sides_;
  std::optional<os::Interrupt> interrupt_;
  std::optional<Checkpoints> checkpoints_;
  std::optional<StreamError> error_;  // that ended the feeding
  std::uint64_t event_count_ = 0;     // that were fed
  bool has_unknown_line_ = false;     // of a followed log
  bool has_run_ = false;
  bool has_seen_all_ = false;  // the trace has ended, and a search has seen all of it
  bool has_searched_orders_ = false;
  bool has_moved_line_ = false;  // among the events that a resumed checkpoint covers
};

}  // namespace kelpie::driver
