// Adds to the result of a check what the trace holds and the check did not look at.
//
//   AddReadWarnings(trace.Warnings(), result);
#pragma once

#include <string>
#include <vector>

#include "checker/driver/input/event_stream.h"
#include "checker/refine/verdict.h"
#include "trace/file/read_warning.h"
#include "trace/value/audit_cap.h"

namespace kelpie::driver {

void AddReadWarnings(const trace::file::ReadWarnings& warnings, refine::CheckResult& result);

[[nodiscard]] bool HasDoubt(const refine::CheckResult& result, trace::DoubtKind kind);
// Removes the doubts of that kind, and returns the first of them.
std::optional<trace::Doubt> TakeDoubt(refine::CheckResult& result, trace::DoubtKind kind);

// Events that were lost, or that others name as their cause and no file holds. The check may invent steps for them.
void WarnOfUnrecordedEvents(const EventStream& events, bool is_start_assumed, refine::CheckResult& result);

// Nodes that a header lists, and that have no event. It is advice unless other nodes have logged their ends.
void WarnOfSilentNodes(const EventStream& events, refine::CheckResult& result);

inline constexpr trace::AuditCap kUnlistedSpecsCap{100, "specifications that no header lists",
                                                   "the claims for further ones were not reported"};

// Claims for a specification that is none of `checked_specs`, and that the user cannot have left out on purpose: the
// header lists others, or its name differs from a checked one only in case.
void WarnOfUncheckedClaims(const EventStream& events, const std::vector<std::string>& checked_specs,
                           refine::CheckResult& result);

// Of a followed folder whose files have all ended. Only a list of the nodes shows that no further file will come.
void WarnOfUnknownEnd(const std::string& path, const EventStream& events, refine::CheckResult& result);

// Of a followed trace that was stopped: the rejection of an event is not proved while a node may still explain it.
void WithdrawViolationOfPrefix(refine::CheckResult& result);

// The digest of the specification in a header is not compared.
void ListUnreadDigest(const trace::Header& header, refine::CheckResult& result);

// Of a trace whose hybrid times were the only thing that could have ordered its nodes.
void WarnOfUnusedClock(bool has_log_fields, refine::CheckResult& result);

// Of a trace that conforms in another order than its lines have. `in_file_order` is null if it cannot be read again.
void WarnOfFileOrder(const std::string& path, const refine::CheckResult* in_file_order, refine::CheckResult& result);

}  // namespace kelpie::driver
