#include "checker/refine/open_obligations.h"

#include <algorithm>
#include <string>
#include <vector>

#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::refine {

namespace {

bool IsPassOfFinishedInput(const CheckResult& result) {
  const auto goes_on = [](const trace::Doubt& doubt) { return doubt.is(trace::DoubtKind::kUnfinishedTrace); };
  return result.verdict == Verdict::kConforms && std::ranges::none_of(result.doubts, goes_on);
}

std::vector<std::string> NamesOfOpenProperties(const CheckResult& result) {
  std::vector<std::string> names;
  for (const liveness::PropertyProgress& one : result.liveness) {
    if (one.status == liveness::LivenessStatus::kPending && !one.owed.empty() &&
        std::ranges::count(names, one.name) == 0)
      names.push_back(one.name);
  }
  return names;
}

}  // namespace

bool HasOpenObligation(const CheckResult& result) {
  return IsPassOfFinishedInput(result) && !NamesOfOpenProperties(result).empty();
}

void DoubtOpenObligations(CheckResult& result, std::uint64_t entity_count, bool is_followed) {
  if (result.verdict != Verdict::kConforms) return;
  bool has_pending = false;
  for (liveness::PropertyProgress& one : result.liveness) {
    if (one.status != liveness::LivenessStatus::kPending) continue;
    has_pending = true;
    if (one.owed.empty() && entity_count == 0) one.reason = "nothing is open so far, but the run has not ended";
  }
  const std::vector<std::string> names = NamesOfOpenProperties(result);
  if (!has_pending || (names.empty() && entity_count == 0) || !IsPassOfFinishedInput(result)) return;
  std::string cause = !names.empty()      ? trace::Joined(names, " and ")
                      : entity_count == 1 ? "a property of 1 entity"
                                          : "properties of " + std::to_string(entity_count) + " entities";
  cause += " would be violated if the run had ended here";
  if (!result.unended.empty()) cause += "; " + trace::PrintableLine(result.unended);
  trace::Doubt doubt(trace::DoubtKind::kOpenObligation, std::move(cause));
  if (is_followed)
    doubt.cure =
        "replace --follow by --assume-end if the run is over, or give --accept-doubt open-obligation if it goes on";
  result.AddDoubt(std::move(doubt));
}

}  // namespace kelpie::refine
