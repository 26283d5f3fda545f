// The other readings of a log, one for each guess in checker/driver/README.md. They hold for every engine.
//
//   for (const Guess guess : AllGuesses())
//     if (const std::optional<Alternative> alternative = guess(survey, attempt)) ...
//
// What the user has declared gets no other reading. A guess sees the verdicts as the guesses before it have left them.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"
#include "checker/driver/reading/logged_sets.h"

namespace kelpie::driver {

class SecondCheck;  // second_check.h

struct Alternative {
  Reading reading;
  trace::Doubt doubt;  // as CompareVerdicts takes it
  // Whether the verdict under `reading` says something about the case with that index. Null: it does.
  std::function<bool(std::size_t index, const refine::CheckResult& own, const refine::CheckResult& other)> counts = {};
  // If both readings violate, the line that the first one rejects may be innocent, so a report follows this one.
  bool has_more_orders = false;
  // It fits the log better than the first reading, so a report follows it whenever both violate.
  bool is_likelier = false;
};

// Nothing if the log leaves no such choice, or if it cannot change a verdict of the attempt.
using Guess = std::optional<Alternative> (*)(LogSurvey& survey, const Attempt& attempt);

// Requires, for each of them: the check is a whole one.
[[nodiscard]] std::span<const Guess> AllGuesses();

// A date without a zone was taken for UTC. The other reading shifts such logs by the half hours that lie between their
// beginning and that of the logs with a zone. A pass gets it only if the logs then overlap more.
[[nodiscard]] std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt);
// Raises `missing-zone` where logs with and without a zone are ordered by their stamps, and their times do not show the
// zone, and `guessed-date` where they repeat an hour. No other reading settles that. It serves any kind of check.
void DoubtUnknownZone(LogSurvey& survey, Attempt& attempt);
// A log without dates was taken to begin within 12 hours of the others. Here it is on the day on which it overlaps the
// logs with dates most, or else the longest log.
[[nodiscard]] std::optional<Alternative> OnAnotherDay(LogSurvey& survey, const Attempt& attempt);
// A sorted log in which the steps with equal stamps may be reversed, or in which one hour may have happened twice.
[[nodiscard]] std::optional<Alternative> WithLooserStamps(LogSurvey& survey, const Attempt& attempt);

// Any of the rules that take a line by different conditions may explain it. Raises `overlapping-rules` for a pass that
// needs a certain one of them. `second` is null if the log cannot be checked again; then each such pass gets the doubt.
void DoubtOverlappingRules(const SecondCheck* second, Attempt& attempt);

// `ann.` and 41.0 are other values than `ann` and 41. Here they are the same, if the log has both spellings.
[[nodiscard]] std::optional<Alternative> WithPlainSpellings(LogSurvey& survey, const Attempt& attempt);

// The logs of a folder among which a guess looks for copies.
[[nodiscard]] std::vector<trace::file::Log> LogsThatMayBeCopies(LogSurvey& survey, const Attempt& attempt);

// For the case with that index, whose specification has these sets. Requires: one of them is smaller than in its model.
[[nodiscard]] Alternative WithWholeSets(const std::vector<LoggedSet>& sets, std::size_t index, const Attempt& attempt);

[[nodiscard]] bool ViolatesByOrder(const refine::CheckResult& result);
// A reading that has more orders than the first counts only if it avoids a violation.
[[nodiscard]] Alternative WithMoreOrders(Reading reading, trace::Doubt doubt);

}  // namespace kelpie::driver
