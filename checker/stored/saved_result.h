// Converts what `check --json` and --save-json of earlier releases wrote, for a whole check or for a shard.
//
//   report::Json result = report::Json::parse(text);
//   if (UpgradeResult(result)) text = result.dump();
#pragma once

#include "checker/report/json/json_value.h"

namespace kelpie::stored {

// Takes a kelpie.check/1, and returns whether it has changed it. Throws Json::exception if it is damaged.
bool UpgradeResult(report::Json& result);

}  // namespace kelpie::stored
