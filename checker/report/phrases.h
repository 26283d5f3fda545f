// Small pieces of the sentences of this room.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/refine/verdict.h"
#include "tla/source/source.h"
#include "trace/value/text.h"

namespace kelpie::report {

struct CheckCase;  // results.h

using trace::Counted;

// "file.tla:12", without folders; empty for an unknown place.
[[nodiscard]] std::string PlaceText(const tla::SourceMap& sources, const tla::Span& span);
// The same words with single spaces between them.
[[nodiscard]] std::string OneLine(std::string_view text);
// At most `length_max` bytes, the last three of them dots when something was cut; never half a character.
[[nodiscard]] std::string ShortenLines(std::string_view text, std::size_t length_max);
// The same as one line: control characters are then written as escapes.
[[nodiscard]] std::string Shorten(std::string_view text, std::size_t length_max);
// With blanks after or before the text, to fill `width` columns of a terminal.
[[nodiscard]] std::string Pad(std::string_view text, std::size_t width);
[[nodiscard]] std::string PadLeft(std::string_view text, std::size_t width);
// "1.50" for 1.5 and two decimals.
[[nodiscard]] std::string FixedText(double number, int decimal_count);
// "12 ms", "3.4 s".
[[nodiscard]] std::string Seconds(double seconds);
// "event 74 (payments.log:28)", as refine/event_number.h describes it.
[[nodiscard]] std::string EventText(const refine::EventReference& event);
// The same for the event at which a check ended.
[[nodiscard]] std::string FailedEventText(const CheckCase& c);
// The same for an event that is known by its number, and whose place may be among `known`.
[[nodiscard]] std::string KnownEventText(std::uint64_t index, const std::vector<refine::EventReference>& known);
// "Sell(item = apple, n = 2)"; "a step" where no action is claimed.
[[nodiscard]] std::string EventName(const refine::EventReference& event);
// "\"a\" is in seen: added by event 1, Handle(id = \"a\")". `rejected`: that event, if the result has one.
[[nodiscard]] std::string ElementText(const refine::BlamedElement& element,
                                      const std::optional<refine::EventReference>& rejected);
// "event 1, Handle(id = \"a\")", "this event" or "step 1 of this event, Warm()".
[[nodiscard]] std::string WriterText(const refine::EventReference& event,
                                     const std::optional<refine::EventReference>& rejected);
// "f.a changes from 0 to 1", "s gains 2".
[[nodiscard]] std::string ChangeText(const refine::ForbiddenChange& change);
// "Sell(item = apple)": the action whose conjuncts are shown for an event that names none; else empty.
[[nodiscard]] std::string NearestActionText(const refine::Explanation& explanation);
// "the nearest 3 of 12 candidates for Take(m)".
[[nodiscard]] std::string CandidatesText(const observe::Candidates& candidates, const tla::SourceMap& sources);
// "m.n is 1, the line says 2".
[[nodiscard]] std::string DifferenceText(const observe::Candidates::Difference& difference,
                                         const tla::SourceMap& sources);
// How to write what was meant, where an event shows a sequence for a set, or one entry for the whole function; else
// empty.
[[nodiscard]] std::string WritingHint(const observe::Mismatch& mismatch, const program::Program& program);
// What would have to be otherwise, and what is rejected then if anything of what was tried is.
[[nodiscard]] std::string RepairText(const refine::Repair& repair);
// "event 2 (n1.log:2), Ask(m = 2)", of those that are known; "the beginning".
[[nodiscard]] std::string SinceText(const liveness::Obligation& owed, const std::vector<refine::EventReference>& known);
// The events that were checked. A search over orders may have read more.
[[nodiscard]] std::uint64_t ReachedCount(const refine::CheckResult& result);
// Of a search that came to no verdict: what kept it, where, and what would do.
[[nodiscard]] std::string LimitText(const refine::CheckResult& result);
// "conforms to Lamp", or "only accepted violations of Lamp" if --accept has covered some.
[[nodiscard]] std::string PassText(const CheckCase& c);
// The line that says how to decide pending work.
[[nodiscard]] std::string AssumeEndHint(const CheckCase& c);
// The titles of the causes that --accept has covered.
[[nodiscard]] std::vector<std::string> AcceptedTitles(const CheckCase& c);
// ": On: ~lit is false", for the first of those; empty if there is none.
[[nodiscard]] std::string AcceptedSuffix(const CheckCase& c, std::string_view separator = ": ");
// " for p = "ann"": whom a liveness property still owes something; empty where nobody is named.
[[nodiscard]] std::string BoundText(const liveness::Obligation& owed);
// What it means that an event fails this check.
[[nodiscard]] const char* FailureOf(refine::Check check);

// Vacuity::unlogged, by kind.
struct UnloggedNames {
  std::vector<std::string> actions;
  std::vector<std::string> invariants;
};
[[nodiscard]] UnloggedNames UnloggedNamesOf(const refine::CheckResult& result);

// Whether the search was too large or too slow, as opposed to a doubt about the input or a gap in coverage.
[[nodiscard]] bool IsLimitOfSize(const refine::LimitReached& limit);
// Of a violation: the reported event may be correct, because only a later one was refuted.
[[nodiscard]] bool IsFirstSuspect(const refine::CheckResult& result);

}  // namespace kelpie::report
