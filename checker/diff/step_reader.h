// Streams the steps that a run has for one specification, in canonical order.
//
//   Result<std::unique_ptr<StepReader>> reader = StepReader::Open(input, "Tickets.tla", 0);
//   Result<bool> has_step = (*reader)->Next(step);
//
// The reader translates and observes events, and checks nothing. Steps refer to the reader, which must outlive them.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "checker/diff/causality.h"
#include "checker/diff/clock_names.h"
#include "checker/diff/log_line.h"
#include "checker/diff/open_operations.h"
#include "checker/diff/run_digest.h"
#include "checker/diff/run_input.h"
#include "checker/diff/step.h"

namespace kelpie::diff {

// A line of a log, with what the mapping made of it.
struct ReadLine {
  const LogLine& line;
  const refine::EventReference& where;
  std::optional<std::int64_t> time_ns;   // also with --ignore time
  const driver::LineUse* use = nullptr;  // null without a mapping
  const Step* step = nullptr;            // if a rule takes the line; it has the fields that --ignore names too
  bool is_operation = false;             // a call or a return
  std::string ignored_kind = {};         // as in ignored_lines()

  [[nodiscard]] bool is_taken() const { return step != nullptr || is_operation; }
};

class StepReader {
 public:
  // `spec_file` empty: the claims are taken as they are written. `horizon`: the distance in steps up to which
  // Step::predecessors is wanted; 0: not at all, and the steps keep their readings of clocks.
  [[nodiscard]] static Result<std::unique_ptr<StepReader>> Open(RunInput& input, const std::string& spec_file,
                                                                std::uint64_t horizon);
  StepReader(RunInput& input, driver::EventStream events, std::optional<driver::SpecSide> side, std::uint64_t horizon);

  // Calls `observe` for each later line of a log. Without a mapping, each line then is a step, whose action is its
  // kind and whose arguments are its ids.
  void ObserveLines(std::function<void(const ReadLine&)> observe) { observe_line_ = std::move(observe); }
  // False at the end of the run. Reuses the memory of `step`.
  [[nodiscard]] Result<bool> Next(Step& step);

  // Null without a specification.
  [[nodiscard]] driver::SpecSide* side() { return side_ ? &*side_ : nullptr; }
  [[nodiscard]] const RunInput& input() const { return input_; }
  [[nodiscard]] std::uint64_t step_count() const { return step_count_; }
  [[nodiscard]] std::size_t file_count() const { return events_.merged().files().size(); }
  // Whether a step so far had `true_ns` as its time.
  [[nodiscard]] bool has_simulated_time() const { return has_simulated_time_; }
  // Those that the run has declared so far, and that its steps lack.
  [[nodiscard]] const std::set<std::string>& clock_names() const { return clocks_.names(); }
  [[nodiscard]] trace::file::ReadWarnings Warnings() const;
  [[nodiscard]] std::string DigestText() const { return digest_.Text(); }
  // By kind, so far.
  [[nodiscard]] std::span<const observe::IgnoredLines> ignored_lines() const;

 private:
  // Each of these returns whether it made a step.
  [[nodiscard]] Result<bool> ReadEvent(const trace::Event& event, Causality::Past& past, Step& step);
  [[nodiscard]] Result<bool> ReadOperationEnd(const trace::Event& event, Causality::Past& past, Step& step);
  [[nodiscard]] Result<bool> ReadOperation(const OpenOperations::Operation& operation, const trace::Event* result,
                                           Step& step);
  [[nodiscard]] Result<bool> Translate(const trace::Event& event, Step& step);
  [[nodiscard]] Result<bool> ReadLogLine(const trace::Event& event, Causality::Past& past, Step& step);
  // Removes the readings of clocks from the step's fields. Returns whether the step only advances clocks.
  [[nodiscard]] Result<bool> RemoveReadings(const trace::Event& event, Step& step);

  // Requires: the event is the last one that was read.
  [[nodiscard]] std::optional<std::int64_t> TimeOf(const trace::Event& event) const;
  void Number(const trace::Event& first, const trace::Event& last, const Causality::Past& past, Step& step);
  [[nodiscard]] tl::unexpected<Failure> Reject(const observe::BadInput& bad) const;

  RunInput& input_;
  driver::EventStream events_;
  std::optional<driver::SpecSide> side_;
  std::optional<observe::Observer> observer_;
  observe::ValueReader written_values_{{}};
  std::optional<Causality> causality_;
  OpenOperations operations_;
  ClockNames clocks_;
  std::vector<Step> ticks_;  // since the last step
  std::function<void(const ReadLine&)> observe_line_;
  RunDigest digest_;
  std::uint64_t step_count_ = 0;
  bool has_simulated_time_ = false;
};

}  // namespace kelpie::diff
