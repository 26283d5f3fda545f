#include "checker/driver/input/read_warnings.h"

#include <algorithm>
#include <string>

#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

void AddReadWarnings(const trace::file::ReadWarnings& warnings, refine::CheckResult& result) {
  for (const trace::Doubt& doubt : warnings) result.AddDoubt(doubt);
  // The text of bad input lists no warnings, and a file that was not read is a likely cause of it.
  const auto first = std::ranges::find(warnings, false, &trace::file::ReadWarning::is_note);
  if (!result.bad_input || first == warnings.end()) return;
  std::string& hint = result.bad_input->hint;
  hint.append(hint.empty() ? "" : "; ").append(first->Text());
  if (warnings.size() > 1) hint.append(", and " + std::to_string(warnings.size() - 1) + " more warnings: see --json");
}

void WarnOfMissingCauses(const trace::order::MergedTrace& trace, refine::CheckResult& result) {
  if (trace.missing_causes() == 0) return;
  result.AddDoubt({trace::DoubtKind::kMissingCause,
                   std::to_string(trace.missing_causes()) +
                       " times an event names an earlier one that no file holds: its node lost it"});
}

void ListUnreadDigest(const trace::Header& header, refine::CheckResult& result) {
  for (const trace::SpecReference& spec : header.specs) {
    if (spec.name != result.spec || spec.digest.empty()) continue;
    result.AddDoubt({trace::DoubtKind::kUnreadDigest,
                     {},
                     "the header's digest of the specification was not compared",
                     "header.specs.digest"});
  }
}

void WarnOfUnusedClock(bool has_log_fields, refine::CheckResult& result) {
  const std::string cause = has_log_fields
                                ? "`time` orders no lines of different nodes, for LogFields has no `clock_error`"
                                : "hybrid_ns orders no events of different nodes, for no header says `clock_error_ns`";
  result.AddDoubt(
      {trace::DoubtKind::kUnusedClock, {}, cause + ": events of two nodes were taken in any order", "hybrid_ns"});
}

void WarnOfFileOrder(const std::string& path, const refine::CheckResult* in_file_order, refine::CheckResult& result) {
  if (in_file_order != nullptr && in_file_order->verdict == refine::Verdict::kConforms) return;
  const bool is_refused = in_file_order != nullptr && in_file_order->verdict == refine::Verdict::kViolates &&
                          in_file_order->failed_at && in_file_order->failed_at->line != 0;
  const trace::file::ReadWarning warning{
      trace::DoubtKind::kFileOrder,
      {.file = is_refused ? in_file_order->failed_at->file : path,
       .line = is_refused ? in_file_order->failed_at->line : 0},
      std::string(is_refused ? "this line is refused in the order of the file"
                             : "the order of the file was not decided") +
          "; the field `node` allowed another order, which conforms. Check the lines as written with --order file, or "
          "confirm that nodes are concurrent with --order causal"};
  result.AddDoubt(warning);
}

}  // namespace kelpie::driver
