// TLC's messages and exit codes.
//
//   Messages messages(out, true);
//   messages.Error(Code::kDeadlock, "Deadlock reached.");
//
// With -tool a message stands between the lines `@!@!@STARTMSG code:severity @!@!@` and `@!@!@ENDMSG code @!@!@`.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <set>
#include <string>
#include <utility>

namespace kelpie::tlc {

enum class Code : std::uint16_t {
  kGeneral = 1000,
  kCommandLine = 1102,
  kInitialStateError = 2102,
  kNestedExpression = 2103,
  kAssumptionFalse = 2104,
  kAssumptionError = 2105,
  kInvariantViolatedInitially = 2107,
  kPropertyViolatedInitially = 2108,
  kIncompleteSuccessor = 2109,
  kInvariantViolated = 2110,
  kInvariantError = 2111,
  kActionPropertyViolated = 2112,
  kActionPropertyError = 2113,
  kDeadlock = 2114,
  kTemporalPropertyViolated = 2116,
  kBehavior = 2121,
  kBackToState = 2122,
  kAssertFailed = 2132,
  kChangedAndUnchanged = 2143,
  kExceptOutsideDomain = 2144,
  kConstantInvariant = 2149,
  kUnsupported = 2156,
  kStarting = 2185,
  kFinished = 2186,
  kModelChecking = 2187,
  kSimulation = 2188,
  kComputingInitialStates = 2189,
  kInitialStates = 2190,
  kInitialStatesWithDuplicates = 2191,
  kCheckingLiveness = 2192,
  kSuccess = 2193,
  kDepth = 2194,
  kCheckpointStart = 2195,
  kCheckpointEnd = 2196,
  kRecoveryStart = 2197,
  kRecoveryEnd = 2198,
  kStatistics = 2199,
  kProgress = 2200,
  kCoverageStart = 2201,
  kCoverageEnd = 2202,
  kSimulationProgress = 2209,
  kSimulationStatistics = 2210,
  kState = 2217,
  kStuttering = 2218,
  kParsingEnd = 2219,
  kParsingStart = 2220,
  kConstantWithoutValue = 2222,
  kModelNameUndefined = 2229,
  kInitialProperty = 2255,
  kAssumedProperty = 2258,
  kVersion = 2262,
  kCounterexample = 2264,
  kCheckingLivenessEnd = 2267,
  kPostconditionFalse = 2404,
  kPostconditionError = 2405,
  kCoverageOfAction = 2772,
  kCoverageOfInit = 2773,
  kParsingFailed = 3002,
};

enum ExitCode : std::uint8_t {
  kExitSuccess = 0,
  kExitCommandLine = 1,
  kExitAssumption = 10,
  kExitDeadlock = 11,
  kExitSafety = 12,
  kExitLiveness = 13,
  kExitAssert = 14,
  kExitEvaluation = 75,
  kExitInvariantEvaluation = 76,
  kExitInterrupted = 130,
  kExitSpecification = 150,
  kExitModel = 151,
  kExitTooLarge = 152,
  kExitOther = 255,
};

class Messages {
 public:
  Messages(std::ostream& out, bool is_tool) : out_(out), is_tool_(is_tool) {}

  [[nodiscard]] bool is_tool() const { return is_tool_; }
  [[nodiscard]] bool shows_warnings() const { return shows_warnings_; }
  void HideWarnings() { shows_warnings_ = false; }
  // Errors and states are never hidden.
  void Hide(std::set<std::uint64_t> codes) { hidden_ = std::move(codes); }

  void Info(Code code, const std::string& text);
  void Warning(Code code, const std::string& text);
  void Error(Code code, const std::string& text);
  void State(Code code, const std::string& text);
  // Without a frame.
  void Line(const std::string& text);

 private:
  void Write(Code code, int severity, const char* prefix, const std::string& text);

  std::ostream& out_;
  bool is_tool_;
  bool shows_warnings_ = true;
  std::set<std::uint64_t> hidden_;
};

// The local time: 2024-05-17 14:03:59.
[[nodiscard]] std::string Now();
// The local time and the process's id, as the name of a folder.
[[nodiscard]] std::string RunName();
// 1,234,567
[[nodiscard]] std::string Grouped(std::uint64_t number);
// 07s, 02min 07s or 01h 02min; with -tool, 127000ms.
[[nodiscard]] std::string DurationText(double seconds, bool is_tool);

}  // namespace kelpie::tlc
