#include "checker/driver/files/accounted_files.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>

#include "trace/file/log/related_logs.h"
#include "trace/io/file_content.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// The readers know only those of Kelpie's outputs that are JSON. Of the older parts of a followed log, missing-part
// says whether they matter, since a checkpoint or an assumed start may cover them.
bool IsAccountedFile(const std::filesystem::path& path, bool follows_logs) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  if (follows_logs) {
    const std::string log = (path.parent_path() / trace::file::LogNameOf(path.string())).string();
    if (std::ranges::count(trace::file::FindOlderParts(log), path.string()) > 0) return true;
  }
  const trace::io::FileContent content = trace::io::ContentOf(path.string());
  return content == trace::io::FileContent::kReport || content == trace::io::FileContent::kResult;
}

}  // namespace

void AccountForFiles(const LogSurvey& survey, Attempt& attempt) {
  const CheckOptions& options = survey.options();
  const bool reads_logs = !options.maps.empty() && !attempt.has_header;
  const auto& envelope = attempt.input->reading().lanes.reader.envelope;
  const bool is_order_declared = options.order != LineOrder::kDefault || (envelope && envelope->has_order_or_seq);
  const auto is_accounted = [&](const trace::Doubt& doubt) {
    if (doubt.is(trace::DoubtKind::kGuessedNodes)) return reads_logs && is_order_declared;
    return doubt.is(trace::DoubtKind::kUnreadFile) && IsAccountedFile(doubt.place.file, reads_logs && options.follow);
  };
  for (report::CheckCase& c : attempt.cases) {
    trace::Doubts doubts = c.result.doubts;
    if (std::erase_if(doubts, is_accounted) > 0) c.result.SetDoubts(std::move(doubts));
  }
}

}  // namespace kelpie::driver
