// What the readings of one log share: whether it can be read again, its files and its time stamps.
//
//   LogSurvey survey(path, options);   // before the first line is read
//   if (const auto& stamps = survey.Stamps(input)) ...
//
// Each fact is found when it is first needed, and once.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/input/trace_input.h"
#include "trace/file/log/log_folder.h"

namespace kelpie::driver {

class LogSurvey {
 public:
  // `options` outlives the object.
  LogSurvey(std::string path, const CheckOptions& options);

  [[nodiscard]] const std::string& path() const { return path_; }
  // As the user gave them.
  [[nodiscard]] const CheckOptions& options() const { return options_; }
  [[nodiscard]] bool is_folder() const { return is_folder_; }
  // No option says what orders the lines of the log. LogFields still may.
  [[nodiscard]] bool is_order_open() const;
  // The check is about all of a finished log, so another one can be compared with it.
  [[nodiscard]] bool is_whole_check() const;
  // It is a whole check of a file or a folder.
  [[nodiscard]] bool may_check_again() const;
  // Null unless the log is a pipe whose lines may be needed again, and a temporary file can be made.
  [[nodiscard]] const std::shared_ptr<PipeCopy>& pipe_copy() const { return pipe_copy_; }
  // Where another reading finds the lines: the path, or the copy of a pipe. Empty if they cannot be read again.
  [[nodiscard]] std::string finished_path() const;
  // Of a followed log: a part that was rotated before the check began, or empty.
  [[nodiscard]] const std::string& skipped_part() const { return skipped_part_; }

  // The following require that `input` is one of this log, and was opened.
  // The order of the time stamps, if the user has not said what orders the lines.
  [[nodiscard]] const std::optional<trace::file::StampOrder>& Stamps(TraceInput& input);
  // Empty if the folder cannot be read.
  [[nodiscard]] const std::vector<trace::file::Log>& Logs(const TraceInput& input);

 private:
  std::string path_;
  const CheckOptions& options_;
  bool is_folder_ = false;
  std::shared_ptr<PipeCopy> pipe_copy_;
  std::string skipped_part_;
  bool has_sought_stamps_ = false;
  std::optional<trace::file::StampOrder> stamps_;
  std::optional<std::vector<trace::file::Log>> logs_;
};

}  // namespace kelpie::driver
