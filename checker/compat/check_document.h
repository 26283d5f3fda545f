// The released form of JoinChecks.
#pragma once

#include <string>
#include <utility>

#include "checker/report/json/json_value.h"

namespace kelpie::report {

[[nodiscard]] inline std::string CheckDocument(const Json& checks, Json unseen, Json exercised, Json shard) {
  return JsonDocument(JoinChecks(checks, std::move(unseen), std::move(exercised), std::move(shard)));
}

}  // namespace kelpie::report
