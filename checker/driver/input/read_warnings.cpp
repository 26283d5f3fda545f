#include "checker/driver/input/read_warnings.h"

#include <algorithm>
#include <filesystem>
#include <string>

#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {

void AddReadWarnings(const trace::file::ReadWarnings& warnings, refine::CheckResult& result) {
  for (const trace::Doubt& doubt : warnings) result.AddDoubt(doubt);
}

bool HasDoubt(const refine::CheckResult& result, trace::DoubtKind kind) {
  return std::ranges::any_of(result.doubts, [&](const trace::Doubt& one) { return one.is(kind); });
}

std::optional<trace::Doubt> TakeDoubt(refine::CheckResult& result, trace::DoubtKind kind) {
  const auto is_of_kind = [&](const trace::Doubt& one) { return one.is(kind); };
  const auto first = std::ranges::find_if(result.doubts, is_of_kind);
  if (first == result.doubts.end()) return std::nullopt;
  trace::Doubt taken = *first;
  trace::Doubts others = result.doubts;
  std::erase_if(others, is_of_kind);
  result.SetDoubts(std::move(others));
  return taken;
}

void WarnOfUnrecordedEvents(const EventStream& events, bool is_start_assumed, refine::CheckResult& result) {
  if (const auto& place = events.first_loss())
    result.AddDoubt({trace::DoubtKind::kLostEvents, *place, "events were lost here, and nothing shows what they did"});
  const std::uint64_t missing_count = events.merged().missing_causes();
  if (missing_count == 0) return;
  const bool is_before_start = is_start_assumed && std::ranges::none_of(result.hidden, &refine::HiddenUse::is_lost);
  result.AddDoubt(
      {is_before_start ? trace::DoubtKind::kCauseBeforeStart : trace::DoubtKind::kMissingCause,
       std::to_string(missing_count) + " times an event names an earlier one that no file holds: its node lost it"});
}

void WarnOfSilentNodes(const EventStream& events, refine::CheckResult& result) {
  if (events.silent_nodes().empty()) return;
  const auto& [node, file] = *events.silent_nodes().begin();
  const std::size_t others = events.silent_nodes().size() - 1;
  trace::Doubt doubt(events.has_end_event() ? trace::DoubtKind::kSilentNode : trace::DoubtKind::kQuietNode,
                     {.file = file},
                     "the header lists the node " + node + ", which has no event" +
                         (others > 0 ? " (nor have " + std::to_string(others) + " more)" : "") +
                         (events.has_end_event() ? ", not even an end like other nodes" : ""));
  result.AddDoubt(std::move(doubt));
}

void WarnOfUncheckedClaims(const EventStream& events, const std::vector<std::string>& checked_specs,
                           refine::CheckResult& result) {
  const bool has_list = !events.merged().header().specs.empty();
  if (kUnlistedSpecsCap.IsReached(events.unlisted_specs().size())) result.AddDoubt(kUnlistedSpecsCap.DoubtAt({}));
  for (const auto& [spec, place] : events.unlisted_specs()) {
    const auto is_alike = [&, &name = spec](const std::string& checked) {
      return trace::EqualsIgnoringCase(name, checked);
    };
    const auto alike = std::ranges::find_if(checked_specs, is_alike);
    if (std::ranges::count(checked_specs, spec) > 0 || (!has_list && alike == checked_specs.end())) continue;
    result.AddDoubt({trace::DoubtKind::kUncheckedClaim, place,
                     "nothing checks the claims for the specification " + trace::QuotedString(spec) +
                         (has_list ? ", which the header does not list" : "") +
                         (alike != checked_specs.end() ? "; did you mean " + *alike + "?" : "")});
  }
}

void WarnOfUnknownEnd(const std::string& path, const EventStream& events, refine::CheckResult& result) {
  const auto lists_nodes = [](const trace::order::FileFacts& file) { return !file.header.nodes.empty(); };
  std::error_code ignored;
  if (!std::filesystem::is_directory(path, ignored) || std::ranges::any_of(events.merged().files(), lists_nodes))
    return;
  result.AddDoubt({trace::DoubtKind::kUnknownEnd,
                   {.file = path},
                   "all files have ended, but no header lists the nodes, so another node may still begin"});
}

void WithdrawViolationOfPrefix(refine::CheckResult& result) {
  // An error too may come of an event that is still missing.
  if (!refine::DependsOnOrder(result)) return;
  refine::VerdictBuilder::HitLimit(result,
                                   {"orders", 0, "a later event or the end of each node, or a check without --follow",
                                    "a node that has not ended may still log an event that comes before this one"},
                                   result.failed_at);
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
