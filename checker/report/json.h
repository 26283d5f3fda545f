// The output of --json: the contract of docs/json-output.md. All fields are always there, null when not known. Values
// are ITF. Each function returns one indented object and a line break.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

struct MergedCoverage;
struct OtherCoverage;
struct Shard;

[[nodiscard]] int ExitOf(refine::Verdict verdict);
[[nodiscard]] int ExitOf(explore::Outcome outcome);
[[nodiscard]] int ExitOf(symbolic::InductionResult::Kind kind);
[[nodiscard]] int ExitOf(WitnessVerdict::Outcome outcome);
// The inverse of refine::NameOf.
[[nodiscard]] std::optional<refine::Verdict> VerdictNamed(std::string_view name);
// The first that occurs of 70, 1, 3, 2, 0.
[[nodiscard]] int WorstExit(const std::vector<int>& exits);

// `coverage`: what the traces exercised together; null if that was not asked for. `shard`: null without --shard.
[[nodiscard]] std::string CheckJson(const std::vector<CheckCase>& cases,
                                    const std::vector<MergedCoverage>* coverage = nullptr,
                                    const Shard* shard = nullptr);
[[nodiscard]] std::string StatesAtJson(const std::vector<StatesAt>& checks, int exit);
[[nodiscard]] std::string RecheckJson(const WitnessVerdict& verdict);
[[nodiscard]] std::string ExploreJson(const Exploration& explored, const program::Program& program,
                                      const tla::SourceMap& sources, const std::vector<tla::Diagnostic>& diagnostics);
// The result of an exploration whose specification could not be loaded.
[[nodiscard]] std::string BadSpecJson(const std::vector<tla::Diagnostic>& diagnostics, const tla::SourceMap& sources);
[[nodiscard]] std::string InductionJson(const Induction& induction, const program::Program& program,
                                        const tla::SourceMap& sources);

struct ParsedModule {
  std::string file;
  bool is_ok = false;
  std::optional<std::string> dump;
  std::vector<tla::Diagnostic> diagnostics;
};
[[nodiscard]] std::string ParseJson(const std::vector<ParsedModule>& modules, const tla::SourceMap& sources, int exit);

// Read the output of `explore --coverage --json` and of `check --coverage --json`. They return what is wrong with the
// text, or an empty string.
[[nodiscard]] std::string AddExploredPairs(const std::string& text, OtherCoverage& other);
[[nodiscard]] std::string AddCovered(const std::string& text, OtherCoverage& other);

}  // namespace kelpie::report
