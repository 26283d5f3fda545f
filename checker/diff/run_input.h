// A run of a comparison, opened as `check` opens it, with the failures of this library.
//
//   RunInput input("run-7", options);
//   if (input.Open(RunInput::Use::kSet)) for (const std::string& file : input.spec_files()) ... StepReader::Open(input,
//   file) ...
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/driver/input/trace_input.h"

namespace kelpie::diff {

// The text of a result that is no verdict, such as a specification with errors.
[[nodiscard]] tl::unexpected<Failure> Fail(const report::CheckCase& failed);

class RunInput {
 public:
  enum class Use : std::uint8_t {
    kPair,      // a folder of logs is ordered by its time stamps if `check` does so
    kSet,       // also finds checked_order(), and reads a log without a mapping
    kOlderSet,  // neither, as for a baseline without RunSet::has_lines
  };

  // `options` outlives this object.
  RunInput(std::string path, const DiffOptions& options);

  // Fails for a pipe, because a run is read more than once.
  [[nodiscard]] Result<void> Open(Use use);
  // True once after a reader failed because a reserved field turned out to be the log's own. The run must then be
  // read again, and that field no longer fails.
  [[nodiscard]] bool MustRestart() { return trace_->LearnedOwnField(); }
  // Reports the progress of a reader. Fails when the time is over.
  [[nodiscard]] Result<void> NoteEvent(std::uint64_t index) const;

  [[nodiscard]] driver::TraceInput& trace() { return *trace_; }
  [[nodiscard]] driver::Reading reading() const { return trace_->corrected_reading(); }
  // Empty if neither the options nor the run name a specification.
  [[nodiscard]] const std::vector<std::string>& spec_files() const { return trace_->spec_files(); }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const DiffOptions& options() const { return options_; }
  [[nodiscard]] const trace::Header& header() const { return header_; }
  // A comparison of sets compares every line, so a line needs neither a rule nor a declaration there.
  [[nodiscard]] bool compares_all_lines() const { return use_ != Use::kPair; }
  // Whether the events are the lines of another program's log.
  [[nodiscard]] bool is_log() const { return is_log_; }
  // The numbers of the events in the order that explains the run. Empty if that is the canonical one, or none does.
  [[nodiscard]] std::span<const std::uint64_t> checked_order() const { return order_; }
  // Whether a doubt of the reader does not apply to this comparison, or to the order that was chosen.
  [[nodiscard]] bool IsSettled(const trace::Doubt& doubt) const;

 private:
  [[nodiscard]] driver::TraceInput::Opened OpenEvents();
  // False if the run has a header, and so is a trace that cannot be read.
  [[nodiscard]] Result<bool> OpenPlainLog();
  [[nodiscard]] Result<void> ReadAsCheck();

  std::string path_;
  const DiffOptions& options_;
  std::optional<driver::TraceInput> trace_;  // always has a value
  trace::Header header_;
  Use use_ = Use::kPair;
  bool is_log_ = false;
  std::vector<std::uint64_t> order_;
  std::vector<trace::DoubtKind> settled_;
};

}  // namespace kelpie::diff
