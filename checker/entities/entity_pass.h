// One pass over a log: it reads the lines, hands them to the workers, and collects what they find.
//
//   EntityPass pass(setup, input, events, side, following);
//   PassResult result = pass.Run();
//
// The batches are the same however many workers there are, and so are the results.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/input/trace_input.h"
#include "checker/entities/partition.h"
#include "checker/entities/storage/entity_checkpoint.h"
#include "checker/entities/worker_team.h"
#include "trace/file/log/log_folder.h"
#include "trace/io/output_file.h"

namespace kelpie::entities {

struct PassResult {
  Tally tally;
  std::optional<driver::StreamError> error;   // it has ended the pass
  std::optional<refine::LimitReached> limit;  // or this has
  bool is_read_whole = false;
  bool is_resumed = false;
  std::string unread_part;  // it was rotated before the check began, which may be before the checkpoint
  std::string oldest_part;  // the check began in this file, and its log had several parts then
  std::vector<trace::file::Log> rotated_logs;  // of a check with a checkpoint, or of a part
  trace::Doubts doubts;
  refine::CheckResult conditions;  // of --coverage
  RouterState read;
};

class EntityPass {
 public:
  // All outlive the object. `following`: null without --follow.
  EntityPass(Setup& setup, driver::TraceInput& input, driver::EventStream& events, driver::SpecSide& side,
             driver::Following* following);

  // Call it once.
  [[nodiscard]] PassResult Run();
  [[nodiscard]] const Findings& findings() const { return findings_; }

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::optional<observe::BadInput> Begin();
  // Whether the checkpoint holds times without their dates or zones, and all its lines can be checked again.
  [[nodiscard]] bool IsSuperseded(const EntityCheckpoint& checkpoint);
  void Check();
  // Reads the parts that rotation has moved away since the checkpoint.
  void CatchUp();
  [[nodiscard]] std::vector<std::string> MovedParts(const std::string& log);
  [[nodiscard]] LogPosition::Match MatchPart(const std::string& path);
  // 0: the checkpoint covers the whole part.
  [[nodiscard]] std::uint64_t FirstNewLine(const std::string& part);
  // False: the pass is over.
  bool Read(driver::EventStream& events);
  [[nodiscard]] bool Take(trace::Event& event, const driver::EventStream& events);
  // Routes the lines that `position_` has held back, and that the checkpoint does not cover. False: there are none.
  bool RouteReleased();
  void EndFiles();
  [[nodiscard]] bool MustStop();
  void Idle();
  void Submit();
  void Collect(std::size_t slot);
  void Drain();
  // Sets the clock error and the lateness of the order. Their unit depends on the first step that has a time, which a
  // pipe cannot show before the check begins.
  void LearnClockError(const trace::file::LocatedEvent& first);
  // Runs a job on all workers, and adds the failures that it finds.
  void ForAll(const std::function<void(Worker&, std::vector<Failure>&)>& job);
  [[nodiscard]] Tally Counts();
  void WriteCheckpoint(bool has_ended);
  void Conclude();

  Setup& setup_;  // LearnClockError changes it
  const CheckOptions& options_ = setup_.options;
  driver::TraceInput& input_;
  driver::EventStream& events_;
  driver::SpecSide& side_;
  driver::Following* following_;
  LineRouter router_{setup_, *side_.mapping, side_.mapper.get()};
  std::optional<PartReader> part_;  // of --part
  Findings findings_{setup_};
  PassResult result_;

  WorkerTeam* team_ = nullptr;
  std::vector<Batch> batches_;          // a ring
  std::vector<std::uint64_t> tickets_;  // by batch; 0: no worker has it
  std::size_t filled_ = 0;              // the batch that takes the next line
  std::size_t unsubmitted_count_ = 0;   // lines
  bool has_unknown_line_ = false;       // of a followed log
  bool has_overflow_ = false;
  std::uint64_t idle_count_ = 0;  // pauses since the last line

  std::optional<EntityCheckpoint> resumed_;  // empty without --resume; absent without checkpoints
  std::optional<LogPosition> position_;
  std::optional<trace::io::OutputFile> checkpoint_file_;
  Clock::time_point next_checkpoint_;
  bool lacks_clock_error_ = setup_.order.has_clock;
  bool is_saved_ = false;  // nothing has happened since the last checkpoint
  std::string checkpoint_error_;
};

}  // namespace kelpie::entities
