// Results as JSON: the contract of docs/json-output.md. All fields are always there,
// null when not known. Values are ITF.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "checker/explore/explorer.h"
#include "checker/refine/verdict.h"
#include "checker/report/story.h"
#include "tla/source/diagnostic.h"

namespace kelpie::report {

using Json = nlohmann::ordered_json;

// One checked pair of trace and spec, with what is needed to show places and names.
struct CheckCase {
  std::string trace;
  std::string spec_file;
  std::string config_file;  // empty: none
  std::string replay;       // the command that runs this check again
  const tla::SourceMap* sources = nullptr;
  std::shared_ptr<const program::Program> program;  // null when the spec could not be loaded
  refine::CheckResult result;
  double seconds = 0;
  std::vector<tla::Diagnostic> diagnostics;
  std::vector<std::string> unseen_specs;  // in the last case of a trace: those of a folder that see no event of it
  std::uint64_t at = 0;                   // --at: the last event that was looked at
  std::vector<eval::State> frontier;      // --at: the states that explain the events up to there
  std::vector<PlacedEvent> around;        // the refused event, where somebody wants to see them (--html)
  std::vector<refine::EventReference> owed_since;  // events since which liveness properties are owed something
};

[[nodiscard]] int ExitOf(refine::Verdict verdict);
[[nodiscard]] int ExitOf(explore::Outcome outcome);
// The first that occurs of 70, 1, 3, 2, 0.
[[nodiscard]] int WorstExit(const std::vector<int>& exits);

[[nodiscard]] Json ToItf(const eval::Value& value);
[[nodiscard]] Json ToJson(const tla::Place& place);
[[nodiscard]] Json ToJson(const tla::Diagnostic& diagnostic, const tla::SourceMap& sources);
// null where there is nothing to tell.
[[nodiscard]] Json PlaceOrNull(const tla::SourceMap& sources, const tla::Span& span);
[[nodiscard]] Json TextOrNull(const std::string& text);
[[nodiscard]] Json WarningDiagnostic(const std::string& code, const std::string& message);
[[nodiscard]] Json ErrorDiagnostic(const eval::EvalError& error, const tla::SourceMap& sources);
// `exercised`: what they exercised together (merged_coverage.h), when that was asked for.
[[nodiscard]] Json CheckToJson(const std::vector<CheckCase>& cases, Json exercised = nullptr);
[[nodiscard]] Json ExploreToJson(const explore::ExploreResult& result, const program::Program& program,
                                 const tla::SourceMap& sources, double seconds,
                                 const std::vector<tla::Diagnostic>& diagnostics);

}  // namespace kelpie::report
