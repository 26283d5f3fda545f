// A frontier as bytes: its states and their liveness obligations, without hidden steps.
//
//   std::string bytes = EncodeFrontier(frontier, stepper);
//   refine::Frontier copy = DecodeFrontier(bytes, other_stepper);       // of the same specification, on any thread
#pragma once

#include <string>
#include <string_view>

#include "checker/refine/stepper.h"

namespace kelpie::entities {

// Without `keeps_events` the obligations lose the numbers of their events, so that more entities have equal bytes.
[[nodiscard]] std::string EncodeFrontier(const refine::Frontier& frontier, refine::Stepper& stepper,
                                         bool keeps_events = true);

// `key`: replaces the placeholder of ThisEntity; null: nothing does.
[[nodiscard]] refine::Frontier DecodeFrontier(std::string_view bytes, refine::Stepper& stepper,
                                              const eval::Value* key = nullptr);

}  // namespace kelpie::entities
