// The report model: what SARIF, annotations, Markdown, LCOV and the text summary are written from.
//
//   const auto model = ReadModel(json, SourceRoot(""));
//   for (const FindingGroup& group : GroupFindings(*model)) ...
//
// Invariants: all text is UTF-8 without control characters, except for line feeds and tabs in Check::text and for the
// paths of locations, which are as the file system has them. A check has a finding of level error unless it conforms.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/ci/expected.h"
#include "checker/ci/source_root.h"
#include "checker/report/check_report.h"

namespace kelpie::ci {

struct Location {
  enum class Kind : std::uint8_t { kSpecification, kLog, kWholeFile };
  Kind kind = Kind::kSpecification;
  std::string file;        // see SourceRoot::Locate
  std::uint64_t line = 0;  // 0: the file has no lines, or all of it is meant
  std::uint64_t column = 0;
  std::uint64_t end_line = 0;
  std::uint64_t end_column = 0;         // exclusive
  std::optional<std::uint64_t> offset;  // in a binary trace
  std::string label;                    // what is there

  [[nodiscard]] bool is_in_root() const { return !file.starts_with('/'); }
};

// A kind of finding.
struct Rule {
  std::string_view id;
  std::string_view title;
  std::string_view help;

  [[nodiscard]] bool is_note() const { return id == "note"; }
  // A note is one too: neither fails a check.
  [[nodiscard]] bool is_warning() const { return id == "warning" || is_note(); }
};

[[nodiscard]] std::span<const Rule> AllRules();
// Requires: a rule has this id.
[[nodiscard]] const Rule& RuleNamed(std::string_view id);

struct Finding {
  const Rule* rule = nullptr;
  std::string message;              // one line, without the name of the trace
  std::vector<Location> locations;  // at least one; the first is where a review shows the finding
  // Of one cause for which entities fail. Other findings have none of these.
  std::string cause = {};
  std::uint64_t entity_count = 0;
  std::string text = {};    // it replaces Check::text
  std::string remedy = {};  // of a doubt: its lines, as the text has them
};

// The result for one trace and one specification, or of one comparison: then `spec` is "diff" or "bench".
// Its text has the replay command if it does not conform.
struct Check : report::CheckReport {
  std::vector<Finding> findings = {};
  bool is_comparison = false;

  [[nodiscard]] const std::string& TextOf(const Finding& finding) const {
    return finding.text.empty() ? text : finding.text;
  }
};

// What the traces exercised of one specification.
struct Coverage {
  struct Action {
    std::string name;
    std::optional<Location> location;
    std::uint64_t step_count = 0;
  };
  // A condition counts how often it was true, and a guard how often it was false.
  struct Outcome {
    Location location;
    std::uint64_t evaluated_count = 0;
    std::uint64_t count = 0;
  };
  struct Gap {
    std::string kind;  // "never taken"
    std::optional<Location> location;
    std::string text;
  };
  std::string name;  // in the project file, or empty
  std::string spec;
  std::uint64_t trace_count = 0;
  std::vector<Action> actions;
  std::vector<Outcome> conditions;
  std::vector<Outcome> guards;
  std::vector<Gap> gaps;
};

struct Model {
  std::vector<Check> checks;        // at least one
  std::vector<std::string> unseen;  // "run-7: no event for A, B"
  std::optional<std::vector<Coverage>> coverage;
  std::string shard;  // "shard 1 of 4"; empty if the results are complete

  [[nodiscard]] int exit() const;
  [[nodiscard]] std::vector<const report::CheckReport*> reports() const;
};

// The verdict that stands for the exit code of `diff` or `bench`.
[[nodiscard]] refine::Verdict VerdictOfExit(std::uint64_t exit);

// Reads the text of `check --json`. The error names no file.
[[nodiscard]] Expected<Model> ReadModel(const std::string& json, const SourceRoot& root);

// Findings with one cause, such as the same false conjunct in many traces. The first stands for all.
struct FindingGroup {
  const Finding* finding = nullptr;
  std::vector<const Check*> checks;
};

// Violations come first, then errors, inconclusive results and warnings.
[[nodiscard]] std::vector<FindingGroup> GroupFindings(const Model& model);
// The passes, in groups that have one specification and rest on the same.
[[nodiscard]] std::vector<std::vector<const Check*>> GroupPasses(const Model& model);

// "5 checks: " or "5 checks in shard 1 of 4: "
[[nodiscard]] std::string TallyHeading(const Model& model);
// "5 checks: 1 violates, 1 is inconclusive, 3 conform"
[[nodiscard]] std::string TallyText(const Model& model);
// "specs/Tickets.tla:23"
[[nodiscard]] std::string LocationText(const Location& location);
// "Tickets", or "nightly: Tickets" for a check with a name.
[[nodiscard]] std::string SpecLabel(const std::string& name, const std::string& spec);
// The first whole lines of `text` that fit into `size_bytes_max`, and a note if some are left out.
[[nodiscard]] std::string FirstLines(const std::string& text, std::size_t size_bytes_max);

// How many of the actions were taken, or of the outcomes occurred: "3 of 4".
[[nodiscard]] std::string CoveredText(const std::vector<Coverage::Action>& actions);
[[nodiscard]] std::string CoveredText(const std::vector<Coverage::Outcome>& outcomes);

}  // namespace kelpie::ci
