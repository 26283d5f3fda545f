// A frontier as bytes: its states, their liveness obligations and their counts of hidden steps.
//
//   std::string bytes = EncodeFrontier(frontier, stepper);
//   refine::Frontier copy = DecodeFrontier(bytes, other_stepper);       // of the same specification, on any thread
#pragma once

#include <string>
#include <string_view>

#include "checker/entities/entity.h"
#include "checker/refine/stepper.h"

namespace kelpie::entities {

// Without `keeps_events` the obligations lose the numbers of their events, so that more entities have equal bytes.
[[nodiscard]] std::string EncodeFrontier(const refine::Frontier& frontier, refine::Stepper& stepper,
                                         bool keeps_events = true);

// `key`: replaces the placeholder of ThisEntity; null: nothing does.
[[nodiscard]] refine::Frontier DecodeFrontier(std::string_view bytes, refine::Stepper& stepper,
                                              const eval::Value* key = nullptr);

// The frontier of an entity, and the hidden steps that are counted for it.
[[nodiscard]] std::string EncodeStatesOf(const Entity& entity, refine::Stepper& stepper);
void DecodeStatesOf(std::string_view bytes, refine::Stepper& stepper, Entity& entity);

}  // namespace kelpie::entities
