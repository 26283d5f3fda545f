// Doubts a rejection in a rotated log that may come of lines that are gone: those before its oldest part, or those of
// a day without a part.
//
//   DoubtLateStart(survey, attempt);
//
// The rejection stands if the lines after the last such gap settle the values that it reads (settled_paths.h).
// Cost: after a violation in a rotated log, one more reading of the lines up to it, without a search.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

// It leaves a check by entity to DoubtKeptRejections, unless MayReadEntitiesAgain.
void DoubtLateStart(LogSurvey& survey, Attempt& attempt);

// Whether a second reading of the log has all the lines that a check by entity has seen, under the same numbers.
[[nodiscard]] bool MayReadEntitiesAgain(const CheckOptions& options);

// A part of a log before which lines may be missing.
struct PartAfterGap {
  std::vector<std::string> files;  // this part, which may be empty, and the later ones of its log
  bool is_oldest = false;
  bool is_alone = false;  // the check reads no other part
};

// For each log, in the order of its parts.
[[nodiscard]] std::vector<PartAfterGap> FindPartsAfterGaps(const std::vector<trace::file::Log>& logs,
                                                           bool is_start_assumed);

// The rejected line of an entity, with its last lines.
struct KeptRejection {
  std::string key;
  const refine::CheckResult* result = nullptr;
  refine::EventReference where = {};
  std::vector<std::pair<trace::Event, refine::EventReference>> lines = {};  // consecutive, with the rejected one
};

// Raises the doubt unless one of the rejections stands. Requires: there is a gap, and all are of one log.
void DoubtKeptRejections(TraceInput& input, const std::vector<PartAfterGap>& gaps,
                         std::span<const KeptRejection> rejections, report::CheckCase& c);

}  // namespace kelpie::driver
