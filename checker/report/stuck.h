// Why a behavior cannot go on: a log that a trace specification does not accept, a deadlock, or a false ENABLED.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

struct Stuck {
  enum class Kind : std::uint8_t {
    kNoStep,          // no step takes the line at `position`
    kNoInitialState,  // so no line was read
    kFailedStep,      // the step at that line breaks an invariant or a property, or has no value
    kUnfinished,      // the search ended at that line for another reason
    kWholeLog,        // a behavior reads the whole log, and the failure is another one
    kDisabled,        // no action is enabled; there is no position
    kUnknown,         // there are only `warnings`, or the explanation of a broken formula
  };

  // One of the last steps, as its differences.
  struct Step {
    refine::EventReference event;
    std::vector<refine::ForbiddenChange> changes;
    std::uint64_t unlisted_count = 0;
  };

  Kind kind = Kind::kUnknown;
  std::uint64_t position = 0;       // in the sequence, from 1 on
  std::uint64_t length = 0;         // of the log
  std::optional<eval::Value> line;  // at `position`
  std::string cursor;               // as the specification writes it
  std::vector<eval::State> states;  // that were examined; the one of the first explanation comes first
  std::uint64_t state_count = 0;    // with this position, or a later one
  bool is_search_complete = true;
  std::string remark;  // a sentence before the explanations; may be empty
  // Has the specification, and the explanations in its result. Their writers are named by positions in the log.
  CheckCase explained;
  std::uint64_t unlisted_count = 0;  // further disabled actions
  std::vector<Step> steps;           // the oldest first
  std::vector<Warning> warnings;     // unread-log, empty-log, unknown-cursor, incomplete-report
  // By position: where the lines that the report names are in their files, as far as that is known.
  std::map<std::uint64_t, trace::Place> places = {};

  [[nodiscard]] const std::vector<refine::Explanation>& explanations() const { return explained.result.explanations; }
  [[nodiscard]] bool has_position() const { return kind != Kind::kDisabled && kind != Kind::kUnknown; }
  // No other state could have taken the line.
  [[nodiscard]] bool is_proved() const { return is_search_complete && state_count <= states.size(); }
};

// As JSON has it.
[[nodiscard]] const char* NameOf(Stuck::Kind kind);
// "the log was read up to line 2 of 4; no step takes line 3". Empty without a position.
[[nodiscard]] std::string StuckHeadline(const Stuck& stuck);
// Why the explanation may be wrong. Empty if it is proved.
[[nodiscard]] std::string NotProvedText(const Stuck& stuck);
// What stands above the conjuncts of the explanation with this index.
[[nodiscard]] std::string ExplanationTitle(const Stuck& stuck, std::size_t index);
// All of it but the warnings, indented. `names_options`: it may name options of `explore`.
[[nodiscard]] std::string StuckReportText(const Stuck& stuck, bool names_options = true);

// The page of `explore --html`.
[[nodiscard]] std::string ExploreHtml(const Exploration& explored, const program::Program& program,
                                      const tla::SourceMap& sources);

}  // namespace kelpie::report
