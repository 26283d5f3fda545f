// Checkpoints of a check that takes long: written now and then and at an interrupt, and gone on from.
//
//   Checkpoints checkpoints(options, how_behaviors_are_looked_for);
//   if (auto bad = checkpoints.Begin(parts)) ...                     // --resume: the checkers are where it has them
//   for each event:  if (!checkpoints.Knows(event)) { feed the checkers; checkpoints.After(); }
//   if (checkpoints.is_over()) ...                                   // interrupted, and written
//   if (auto bad = checkpoints.End()) ...
//
// What was read before is read again, which is needed for the order of the events, and compared by a digest; the
// checkers are not shown it. A checkpoint is written some events after its moment (refine/checkpoint.h), so that one
// that is there is one that can be gone on from with nothing lost, and none is written when a specification has come to
// its verdict. Somebody has an Interrupt. Cost: a digest of each event; writing takes a twentieth of the time at most.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/checkpoint_file.h"
#include "checker/driver/checkpoint_options.h"
#include "checker/observe/mapping.h"
#include "checker/refine/checker.h"
#include "trace/io/output_file.h"

namespace kelpie::driver {

class Checkpoints {
 public:
  // One specification's part in the check. The pointers outlive this object; `mapping` may be null.
  struct Part {
    CheckedBy by;
    refine::Checker* checker = nullptr;
    observe::Mapping* mapping = nullptr;
  };

  // `search`: the options that say which behaviors explain a trace, as text.
  Checkpoints(CheckpointOptions options, std::string search);

  // Why the check cannot begin, or not go on from where the file has it.
  [[nodiscard]] std::optional<observe::BadInput> Begin(std::vector<Part> parts);
  // Of each event in turn, before anybody is shown it. True: it was behind the checkpoint.
  [[nodiscard]] bool Knows(const trace::Event& event);
  void After();
  // The check was interrupted and its checkpoint is written, or it is not what was read before.
  [[nodiscard]] bool is_over() const { return refused_ || is_stopped_; }
  [[nodiscard]] bool is_stopped() const { return is_stopped_; }
  // Behind the last event that was read. Why the trace is not the one of the checkpoint.
  [[nodiscard]] std::optional<observe::BadInput> End() const;
  // The checkpoint is refused, but an earlier release has written it, which may have read other times from this log.
  [[nodiscard]] bool is_outdated() const;
  // Empty: every checkpoint could be written.
  [[nodiscard]] const std::string& write_error() const { return write_error_; }

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::optional<observe::BadInput> Resume();
  [[nodiscard]] bool IsDue();
  void Take();
  // Did every specification see enough events since it was taken?
  [[nodiscard]] bool IsSettled() const;
  void Write();

  CheckpointOptions options_;
  std::string search_;
  std::optional<trace::io::OutputFile> file_;
  std::vector<Part> parts_;
  Digest digest_;
  std::string line_;  // of an event; kept for its memory
  std::uint64_t events_ = 0;
  std::uint64_t known_events_ = 0;  // behind the checkpoint that was gone on from
  std::string known_digest_;
  std::optional<TraceCheckpoint> taken_;  // and not written yet
  Clock::time_point next_;
  std::optional<observe::BadInput> refused_;
  std::string write_error_;
  bool is_stopped_ = false;
  bool has_log_times_ = false;
};

}  // namespace kelpie::driver
