// Checks a log again as a finished file, if a pipe, a checkpoint or --follow has kept the first check from ordering it.
//
//   if (CheckFinishedLog(engine.kind, survey, settle, attempt)) return attempt;
#pragma once

#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

using SettleLog = std::function<Attempt(const std::string& path, const CheckOptions& options)>;

// True: the settled attempt of the finished log has replaced `attempt`.
[[nodiscard]] bool CheckFinishedLog(Engine::Kind kind, const LogSurvey& survey, const SettleLog& settle,
                                    Attempt& attempt);

// Whether the reading has met a step that it could not put in its place.
[[nodiscard]] bool HasLateStep(const refine::CheckResult& result);

}  // namespace kelpie::driver
