// Where Kelpie had to guess how a log is meant, it checks the log under the other reading too.
//
//   Guesses guesses(input, run_check);
//   guesses.CompareOrder(facts, cases);
//
// If the verdicts agree, the guess did not matter. Otherwise the result gets a doubt, and a violation becomes
// inconclusive. What the user has declared gets no other reading. docs/logs.md lists the guesses.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/input/trace_input.h"
#include "trace/file/log/stamp_order.h"

namespace kelpie::driver {

// What a pass has shown about the order of its events.
struct OrderFacts {
  bool has_unordered_nodes = false;  // nothing that the user stated orders the lines of different nodes
  bool has_left_file_order = false;  // and they were taken out of the order of their one file
};

class Guesses {
 public:
  using Cases = std::vector<report::CheckCase>;
  using Check = std::function<Cases(TraceInput&)>;

  // `input` outlives the object, and is opened before the methods are called. `check` makes no guesses of its own.
  Guesses(TraceInput& input, Check check);

  // The time stamps of the log, if the user has not said what orders its lines.
  [[nodiscard]] const std::optional<trace::file::StampOrder>& stamps();

  // Late lines, and nodes that nothing orders.
  void CompareOrder(const OrderFacts& facts, Cases& cases);
  // Processes that share a log may write the lines of one instant in any order.
  void CompareProcesses(Cases& cases);
  // A file that copies lines of another one, and rotated parts beside a named file.
  void CompareFiles(Cases& cases);
  // A set of the model that the log makes smaller.
  void CompareSets(Cases& cases);

 private:
  [[nodiscard]] Cases CheckAs(const std::string& path, CheckOptions options, TraceInput::Adjustment adjust) const;
  [[nodiscard]] Cases CheckInOrder(trace::file::StampOrder order) const;
  [[nodiscard]] Cases CheckByStamps(std::int64_t clock_error_ns);
  [[nodiscard]] std::string ClockErrorAdvice(std::size_t index);
  void CompareWithStamps(bool has_unordered_nodes, Cases& cases);
  void CompareWithFileOrder(Cases& cases) const;
  void CompareWithoutCopies(Cases& cases);
  void CompareWithOlderParts(Cases& cases) const;
  void NoteRotatedStart(Cases& cases) const;
  void DoubtSkippedPart(Cases& cases) const;

  TraceInput& input_;
  Check check_;
  std::string skipped_part_;  // of a followed log: one that was rotated before the check began
  bool has_surveyed_ = false;
  std::optional<trace::file::StampOrder> stamps_;
};

}  // namespace kelpie::driver
