// A trace under one reading, with its mappings, its specifications and LogFields.
//
//   TraceInput input("run-7", options);
//   TraceInput::Opened events = input.Open();
//   if (events) for (const std::string& file : input.spec_files()) sides.push_back(input.LoadSide(file));
//
// A log may show only at a late line that a reserved field is its own. The reader then fails, LearnedOwnField() is
// true, and the next stream reads that field as the log's own from the first line on.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/driver/following.h"
#include "checker/driver/input/event_stream.h"
#include "checker/driver/input/pipe_copy.h"
#include "checker/driver/reading/reading.h"
#include "checker/driver/spec_side.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/log/step_lines.h"

namespace kelpie::driver {

// How the bytes of a trace arrive, and what may be risked to read it faster. None of this changes a result.
struct InputSource {
  // Waits at the end of files that are still being written; it outlives the input and its streams. It is given if, and
  // only if, `follow` of the options is set.
  Following* following = nullptr;
  std::shared_ptr<PipeCopy> copy = {};  // gets the bytes of a pipe
  // The merge trusts its window, and the checkers of a finished file drop states early
  // (refine/backtrack/adaptive_search.h). The caller has to check again whenever TraceInput::Correct says so.
  bool takes_shortcuts = false;
  // The caller reads to the end and asks TraceInput::Correct, so late lines need not be sought in advance.
  bool is_corrected = false;
};

class TraceInput {
 public:
  // The error is a result with the verdict kBadInput.
  using Opened = tl::expected<EventStream, report::CheckCase>;
  enum class Specs : std::uint8_t { kRequired, kOptional };

  TraceInput(Reading reading, CheckOptions options, InputSource source = {});
  // As the mapping and the options declare it.
  TraceInput(std::string path, CheckOptions options, Following* following = nullptr);
  TraceInput(const TraceInput&) = delete;
  TraceInput& operator=(const TraceInput&) = delete;

  // Loads the mappings, chooses the specifications and opens the trace. A second call starts over, and no side of the
  // first may be used after it.
  [[nodiscard]] Opened Open(Specs specs = Specs::kRequired);
  // The stream that the next Open will return, or null if that will fail. It counts as an Open for the methods below.
  [[nodiscard]] const EventStream* Peek();
  // Changes the reading from the next Open on. A new input would lack the rotated parts of a followed log.
  void SetStampOrder(std::shared_ptr<const trace::file::StampOrder> order);
  // True once after a stream found that a reserved field is the log's own, if the trace can be read again.
  [[nodiscard]] bool LearnedOwnField();
  // After a check: true if it showed that the reading or a shortcut was wrong. The next Open does without that.
  [[nodiscard]] bool Correct(const std::vector<report::CheckCase>& cases);
  // The given reading, with what the streams have learned so far.
  [[nodiscard]] Reading corrected_reading() const;
  // After a pass over a followed trace: lets reading() find the parts that rotations have moved away.
  void KeepRotatedParts() { reading_.lanes.reader.wait = trace::file::Follower::WithoutWaiting(follower_); }
  // Whether a followed run has more files than these.
  [[nodiscard]] bool HasNewFiles(const std::vector<trace::order::FileFacts>& known) const {
    return following_ != nullptr && Following::HasNewFiles(path(), known, follower_);
  }
  // After Open: the log may be read in the order of its time stamps too.
  [[nodiscard]] bool is_order_guessed() const { return reading_.lanes.reader.reports_each_late_line; }

  // The following require that Open succeeded.
  // A new checker and a new mapping, which refer to this object.
  [[nodiscard]] SpecSide LoadSide(const std::string& spec_file);
  // The trace from its first event, once more. Requires: it is no pipe.
  [[nodiscard]] EventStream Reopen() const;
  // The order of the time stamps in the log or its copy at `path`, by the clocks of the lines that rules take.
  [[nodiscard]] std::optional<trace::file::StampOrder> FindStampOrder(const std::string& path);
  // Valid until the next Open.
  [[nodiscard]] trace::file::IsStep StepTest() { return *step_test_ ? *step_test_ : LazyStepTest(); }
  [[nodiscard]] const load::MappingFiles& mappings() const;
  [[nodiscard]] bool has_log_fields() const { return has_log_fields_; }
  // Whether LineTime of one log depends on the other logs of the folder.
  [[nodiscard]] bool moves_line_times() const;

  [[nodiscard]] report::CheckCase BadCase(observe::BadInput bad,
                                          std::optional<refine::EventReference> where = std::nullopt) const;
  [[nodiscard]] report::CheckCase UnreadableCase(const StreamError& error) const {
    return BadCase(error.bad, error.where);
  }

  [[nodiscard]] const std::string& path() const { return given_.path; }
  [[nodiscard]] const CheckOptions& options() const { return options_; }
  // Whether the trace is a finished file or folder.
  [[nodiscard]] bool is_complete_file() const;
  // With what LogFields says; opens the trace as this object does, but does not wait at its end.
  [[nodiscard]] const trace::order::MergeOptions& reading() const { return reading_; }
  // The header that the specifications get. It is empty under LogFields.
  [[nodiscard]] const trace::Header& header() const { return header_; }
  [[nodiscard]] const std::vector<std::string>& spec_files() const { return spec_files_; }
  // By the name of a specification that was asked for: the file that is checked in its place.
  [[nodiscard]] const std::map<std::string, std::string>& replaced_specs() const { return replaced_specs_; }
  // The specifications of a given folder that see no event of the trace.
  [[nodiscard]] const std::vector<std::string>& unseen_specs() const { return unseen_specs_; }
  [[nodiscard]] const std::shared_ptr<tla::SourceMap>& sources() const { return sources_; }
  // Null unless the input takes shortcuts, as that of the check of a whole log does.
  [[nodiscard]] SearchHistory* history() { return history_.get(); }

 private:
  using Failure = std::optional<report::CheckCase>;

  [[nodiscard]] trace::order::MergeOptions MergeOptionsOfReading() const;
  [[nodiscard]] trace::file::IsStep LazyStepTest();
  [[nodiscard]] trace::file::IsStep StepTestForReader() const;
  [[nodiscard]] bool FoundScattered() const;
  [[nodiscard]] bool FoundLateLines();
  [[nodiscard]] bool NeedsAllStates(const std::vector<report::CheckCase>& cases);
  [[nodiscard]] Failure LoadMappings();
  [[nodiscard]] Failure ChooseSpecs(Specs specs);
  [[nodiscard]] Failure UseLogFields();
  void ShareLineTime(Specs specs);
  [[nodiscard]] Failure FindMissingNode(const trace::order::MergedTrace& trace) const;
  [[nodiscard]] trace::order::MergeOptions WaitingOptions() const;

  Reading given_;
  CheckOptions options_;
  std::shared_ptr<SharedLog> shared_ = given_.shared;  // null: the log may still change
  Following* following_;
  trace::file::Follower::Wait follower_;  // of following_; it keeps the files from one Open to the next
  std::shared_ptr<trace::file::OwnFields> own_fields_;
  std::size_t own_field_count_ = 0;  // when the trace was opened, or LearnedOwnField was last called
  std::shared_ptr<std::atomic<bool>> is_scattered_;
  bool was_scattered_ = false;  // when the trace was opened
  trace::order::MergeOptions reading_;
  std::shared_ptr<tla::SourceMap> sources_;
  std::optional<load::MappingFiles> mappings_;
  std::shared_ptr<PipeCopy> pipe_copy_;
  trace::file::LateLines::Reach reach_ = given_.reach;  // when the trace was opened
  bool has_log_fields_ = false;
  bool allows_shortcuts_ = false;
  bool has_taken_shortcut_ = false;
  std::shared_ptr<SearchHistory> history_;
  trace::Header header_;
  std::vector<std::string> spec_files_;
  std::map<std::string, std::string> replaced_specs_;
  std::vector<std::string> unseen_specs_;
  std::optional<SpecSide> loaded_side_;             // that LogFields needed; the first LoadSide of its file takes it
  std::shared_ptr<trace::file::IsStep> step_test_;  // for the readers
  std::optional<Opened> peeked_;
};

}  // namespace kelpie::driver
