// TLC's messages about a search and its result.
//
//   RunReport report(spec, settings, messages);
//   options.observe = [&](const explore::Progress& progress) { report.Observe(progress); };
//   const ExitCode exit = report.Verdict(explored.result);
//   report.Summary(explored);
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/kelpie.h"
#include "checker/tlc/messages.h"
#include "checker/tlc/settings.h"

namespace kelpie::tlc {

class RunReport {
 public:
  RunReport(const Spec& spec, const Settings& settings, Messages& messages)
      : spec_(spec), program_(*spec.program), settings_(settings), messages_(messages) {}

  void Observe(const explore::Progress& progress);
  // The errors with their behaviors, or the success.
  [[nodiscard]] ExitCode Verdict(const explore::ExploreResult& result);
  // Coverage and counts.
  void Summary(const ExploreResult& explored);

 private:
  // How far the run has come, which decides the code of an evaluation error.
  enum class Stage : std::uint8_t { kAssumptions, kInitialStates, kSearch, kAfterSearch };

  [[nodiscard]] bool is_simulation() const { return settings_.explore.behavior_count > 0 && !settings_.explore.replay; }

  void PrintProgress(const explore::Progress& progress);
  void PrintInitialStates(const explore::Progress& progress);
  ExitCode PrintViolation(explore::Outcome outcome, const std::string& violated,
                          const std::vector<explore::TraceState>& trace);
  void PrintLasso(const explore::ExploreResult& result);
  ExitCode PrintError(const explore::ExploreResult& result);
  ExitCode PrintErrorInSearch(const explore::ExploreResult& result, const std::string& text);
  void PrintBehavior(const std::vector<explore::TraceState>& trace);
  void PrintStates(const std::vector<explore::TraceState>& trace);
  void PrintPositions(const eval::EvalError& error);
  void PrintCoverage(const explore::ExploreResult& result);
  [[nodiscard]] std::string LocationOf(const tla::Span& span) const;
  [[nodiscard]] std::string AssumptionLocation(const explore::ExploreResult& result) const;

  const Spec& spec_;
  const program::Program& program_;
  const Settings& settings_;
  Messages& messages_;
  Stage stage_ = Stage::kAssumptions;
  explore::Progress initial_;
  std::optional<double> liveness_start_seconds_;
};

}  // namespace kelpie::tlc
