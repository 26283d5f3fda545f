// Converts the checkpoints of a trace check that earlier releases wrote. They all have the name kelpie.checkpoint/1, so
// only a missing field tells them apart.
//
//   report::Json json = report::Json::parse(text);
//   UpgradeCheckpoint(json);
#pragma once

#include "checker/report/json/json_value.h"

namespace kelpie::stored {

// Changes nothing in a present checkpoint. Throws Json::exception if it is damaged.
void UpgradeCheckpoint(report::Json& checkpoint);

}  // namespace kelpie::stored
