#include "checker/driver/input/read_warnings.h"

#include <algorithm>
#include <string>
#include <vector>

namespace kelpie::driver {

void AddReadWarnings(const trace::file::ReadWarnings& warnings, refine::CheckResult& result) {
  for (const trace::file::ReadWarning& warning : warnings) {
    result.warnings.push_back(warning.Text());
    if (!warning.is_note) result.vacuity.unread_fields.push_back(warning.code + " " + warning.PlaceText());
  }
  // The text of bad input lists no warnings, and a file that was not read is a likely cause of it.
  const auto first = std::ranges::find(warnings, false, &trace::file::ReadWarning::is_note);
  if (!result.bad_input || first == warnings.end()) return;
  std::string& hint = result.bad_input->hint;
  hint.append(hint.empty() ? "" : "; ").append(first->Text());
  if (warnings.size() > 1) hint.append(", and " + std::to_string(warnings.size() - 1) + " more warnings: see --json");
}

void WarnOfMissingCauses(const trace::order::MergedTrace& trace, refine::CheckResult& result) {
  if (trace.missing_causes() == 0) return;
  result.warnings.push_back(std::to_string(trace.missing_causes()) +
                            " times an event names an earlier one that no file holds: its node lost it");
}

void ListUnreadDigest(const trace::Header& header, refine::CheckResult& result) {
  for (const trace::SpecReference& spec : header.specs) {
    if (spec.name == result.spec && !spec.digest.empty())
      result.vacuity.unread_fields.emplace_back("header.specs.digest");
  }
}

void WarnOfUnusedClock(bool has_log_fields, refine::CheckResult& result) {
  std::vector<std::string>& unread = result.vacuity.unread_fields;
  if (std::find(unread.begin(), unread.end(), "hybrid_ns") == unread.end()) unread.emplace_back("hybrid_ns");
  const std::string cause = has_log_fields
                                ? "`time` orders no lines of different nodes, for LogFields has no `clock_error`"
                                : "hybrid_ns orders no events of different nodes, for no header says `clock_error_ns`";
  result.warnings.push_back(cause + ": events of two nodes were taken in any order");
}

void WarnOfFileOrder(const std::string& path, const refine::CheckResult* in_file_order, refine::CheckResult& result) {
  if (in_file_order != nullptr && in_file_order->verdict == refine::Verdict::kConforms) return;
  const bool is_refused = in_file_order != nullptr && in_file_order->verdict == refine::Verdict::kViolates &&
                          in_file_order->failed_at && in_file_order->failed_at->line != 0;
  const trace::file::ReadWarning warning{
      "file-order",
      {.file = is_refused ? in_file_order->failed_at->file : path,
       .line = is_refused ? in_file_order->failed_at->line : 0},
      std::string(is_refused ? "this line is refused in the order of the file"
                             : "the order of the file was not decided") +
          "; the field `node` allowed another order, which conforms. Check the lines as written with --order file, or "
          "confirm that nodes are concurrent with --order causal"};
  result.warnings.push_back(warning.Text());
}

}  // namespace kelpie::driver
