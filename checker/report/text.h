// Results as text for people: the verdict first, then the reason, then how to look closer.
#pragma once

#include <string>

#include "checker/report/json.h"

namespace kelpie::report {

// Ends with a line break. What a tired engineer reads in a red CI run.
[[nodiscard]] std::string CheckText(const CheckCase& c);
// All results of a call. Beside a violation of the same trace, a pass takes one line and comes first.
[[nodiscard]] std::string ChecksText(const std::vector<CheckCase>& cases);
// The beginning of CheckText for a violation: the verdict and its explanation. Empty for other verdicts.
[[nodiscard]] std::string TextBeforeRepairs(const CheckCase& c);
// CheckText without the time taken and the replay command, so that it depends on the result alone.
[[nodiscard]] std::string StoredCheckText(const CheckCase& c);
// The verdict and its reason in one line, without the name of the trace and without a line break.
[[nodiscard]] std::string CheckSummary(const CheckCase& c);
// "event 5 (b.jsonl:2)   Pay(n = 1)", or its line in place of the action.
[[nodiscard]] std::string StuckText(const StuckEvent& next);
// "stuck at a.log:41, where x > 0 is false (A.tla:11)", for the result that a refine::FurthestLine gives its listener.
[[nodiscard]] std::string FurthestLineText(const CheckCase& c);
// In one line, why a check neither conforms nor violates.
[[nodiscard]] std::string NoVerdictReason(const CheckCase& c);
// Which specifications of a folder see no event of the case's trace; empty: none was asked, or all do.
[[nodiscard]] std::string UnseenText(const CheckCase& c);
// A line for each specification that a trace does not pass, if there are several such; else empty.
[[nodiscard]] std::string VerdictsText(const std::vector<CheckCase>& cases);
// The states, or the values in them (--at, --eval).
[[nodiscard]] std::string StatesAtText(const StatesAt& at);
// The numbers of the events in the order that the search over orders found; empty if there was no such search.
[[nodiscard]] std::vector<std::uint64_t> OrderTaken(const refine::CheckResult& result);
[[nodiscard]] std::string RecheckText(const std::string& witness_file, const WitnessVerdict& verdict);
[[nodiscard]] std::string InductionText(const Induction& induction, const program::Program& program,
                                        const tla::SourceMap& sources);
// "Send(m = 1)"
[[nodiscard]] std::string InductionStepText(const eval::ActionInstance& action, const program::Program& program);
// `only_changes`: states of a trace show the variables that changed (--difftrace).
[[nodiscard]] std::string ExploreText(const explore::ExploreResult& result, const program::Program& program,
                                      const tla::SourceMap& sources, double seconds, bool only_changes = false);
// The same with the explanation of a deadlock or a stuck log, and with the values of --eval.
[[nodiscard]] std::string ExploreText(const Exploration& explored, const program::Program& program,
                                      const tla::SourceMap& sources, bool only_changes = false);
// The first line of that, without a line break.
[[nodiscard]] std::string ExploreHeadline(const explore::ExploreResult& result, const program::Program& program);
// Those about the model, and then those of Exploration::stuck.
[[nodiscard]] std::vector<Warning> WarningsOf(const Exploration& explored);
// A conjunct with its truth; a false one also has its place, its values and their writers.
[[nodiscard]] std::string ConjunctText(const eval::ConjunctValue& conjunct, const refine::Explanation& explanation,
                                       const CheckCase& c);
// The error, its place with the source line, and the operators on the way.
[[nodiscard]] std::string ErrorText(const eval::EvalError& error, const tla::SourceMap& sources);

}  // namespace kelpie::report
