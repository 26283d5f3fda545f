#include "checker/driver/read_warnings.h"

#include <algorithm>
#include <string>
#include <vector>

namespace kelpie::driver {

void AddReadWarnings(const trace::file::ReadWarnings& warnings, refine::CheckResult& result) {
  for (const trace::file::ReadWarning& warning : warnings) {
    result.warnings.push_back(warning.Text());
    result.vacuity.unread_fields.push_back(warning.code + " " + warning.PlaceText());
  }
  // The text of bad input lists no warnings, and a file that was not read is a likely cause of it.
  if (!result.bad_input || warnings.empty()) return;
  std::string& hint = result.bad_input->hint;
  hint.append(hint.empty() ? "" : "; ").append(warnings.front().Text());
  if (warnings.size() > 1) hint.append(", and " + std::to_string(warnings.size() - 1) + " more warnings: see --json");
}

void ReadToEnd(trace::order::MergedTrace& trace) {
  while (true) {
    const auto next = trace.NextInPlace();
    if (!next.ok() || *next == nullptr) return;
  }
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

void WarnOfUnusedClock(refine::CheckResult& result) {
  std::vector<std::string>& unread = result.vacuity.unread_fields;
  if (std::find(unread.begin(), unread.end(), "hybrid_ns") == unread.end()) unread.emplace_back("hybrid_ns");
  result.warnings.emplace_back(
      "hybrid_ns orders no events of different nodes, for no header says `clock_error_ns`: events of two nodes were "
      "taken in any order");
}

}  // namespace kelpie::driver
