// What every format shows of one result. The text, the JSON, both pages, JUnit, SARIF and Markdown take it from here.
//
//   const CheckReport shown = ReportOf(c);    // or ReadCheckReport(json) of json/check_report_json.h
//   out << PassLine(shown) << CaveatLines(shown);
//
// Invariants: all text but that of `doubts` is printable. The first line of `text` is the trace and the headline.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

struct CheckReport {
  std::string name;  // of the check in the project file, or empty
  std::string trace;
  std::string spec;
  refine::Verdict verdict = refine::Verdict::kBadInput;
  int failed_check = 0;  // refine::Check, or 0
  std::string text;      // the whole explanation
  double seconds = 0;
  std::shared_ptr<const EntityReport> entities = {};  // of a log whose causes are listed
  bool do_causes_decide = false;                      // no other finding gives the verdict

  std::string instance = {};  // as CheckCase::instance_suffix
  std::string headline = {};  // the verdict in one line, without the trace
  bool expects_violation = false;
  std::uint64_t event_count = 0;
  std::vector<std::string> basis = {};  // of a pass: the lines that say what it rests on
  std::string whole_log_text = {};      // with `entities`: the end of `text`, which is about no single cause

  // The caveats: what the verdict alone does not tell.
  trace::Doubts doubts = {};
  std::vector<std::string> accepted_causes = {};
  std::vector<std::string> pending_properties = {};  // neither satisfied nor violated
  std::string pending_text = {};                     // their lines in `text`
  std::uint64_t hidden_count = 0;
  std::vector<std::string> hidden_actions = {};
  std::string hidden_text = {};  // their lines in `text`

  [[nodiscard]] bool is_pass() const { return verdict == refine::Verdict::kConforms; }
  // Notes and accepted causes do not count, and neither does a warning of the parser.
  [[nodiscard]] bool has_caveats() const;
};

// Its text has neither the time taken nor the replay command.
[[nodiscard]] CheckReport ReportOf(const CheckCase& c);

// "warning: cut-off; pending: GoesOut; 3 hidden steps (Put); note: header-constant", or empty.
[[nodiscard]] std::string CaveatSummary(const CheckReport& shown);
// The lines of `text` with the pending properties, the hidden steps, the doubts and their remedies.
[[nodiscard]] std::string CaveatLines(const CheckReport& shown);
// The trace, the headline and the summary of the caveats, without a line break.
[[nodiscard]] std::string PassLine(const CheckReport& shown);

struct TallyPart {
  refine::Verdict verdict;
  std::string text;  // "2 violate as expected"
};
// How many results are of each kind, the worst first. An expected or accepted violation does not count as conforming.
[[nodiscard]] std::vector<TallyPart> TallyOf(std::span<const CheckReport* const> reports);

}  // namespace kelpie::report
