#include "checker/driver/reading/log_survey.h"

#include <filesystem>
#include <utility>

#include "checker/driver/entity_options.h"
#include "checker/os/interrupt.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

std::string FindSkippedPart(const std::string& path, bool is_log) {
  const trace::Result<std::vector<std::string>> files = trace::file::Follower::FilesOfFolder(path, is_log);
  for (std::size_t i = 0; files.ok() && i < files->size(); ++i) {
    const std::vector<std::string> parts = trace::file::FindOlderParts((*files)[i]);
    if (!parts.empty()) return parts.back();
  }
  return "";
}

}  // namespace

LogSurvey::LogSurvey(std::string path, const CheckOptions& options) : path_(std::move(path)), options_(options) {
  std::error_code ignored;
  is_folder_ = std::filesystem::is_directory(path_, ignored);
  if (options.follow) skipped_part_ = FindSkippedPart(path_, !options.maps.empty());
  if (is_whole_check() && is_order_open() && trace::file::IsReadOnce(path_)) pipe_copy_ = PipeCopy::Create(path_);
}

bool LogSurvey::is_order_open() const { return !options_.maps.empty() && options_.order == LineOrder::kDefault; }

bool LogSurvey::is_whole_check() const {
  const EntityOptions* const entities = options_.entities.get();
  const bool is_stage_of_job =
      entities != nullptr && !(entities->partition_file.empty() && entities->part_file.empty());
  return !options_.follow && options_.at == 0 && !options_.checkpoint.is_wanted() && !is_stage_of_job;
}

bool LogSurvey::may_check_again() const {
  return is_whole_check() && !trace::file::IsReadOnce(path_) && !os::Interrupt::is_met();
}

std::string LogSurvey::finished_path() const {
  if (!options_.follow && !trace::file::IsReadOnce(path_)) return path_;
  return pipe_copy_ && pipe_copy_->is_whole() ? pipe_copy_->path() : "";
}

const std::optional<trace::file::StampOrder>& LogSurvey::Stamps(TraceInput& input) {
  if (!std::exchange(has_sought_stamps_, true) && input.is_order_guessed() && !finished_path().empty())
    stamps_ = input.FindStampOrder(finished_path());
  return stamps_;
}

const std::vector<trace::file::Log>& LogSurvey::Logs(const TraceInput& input) {
  if (logs_) return *logs_;
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path_, input.reading().lanes.reader);
  return logs_.emplace(logs.ok() ? std::move(logs->all) : std::vector<trace::file::Log>());
}

}  // namespace kelpie::driver
