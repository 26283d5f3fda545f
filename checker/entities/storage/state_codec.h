// A frontier as bytes: its states, their liveness obligations and the coverage that travels with them.
//
//   std::string bytes = EncodeFrontier(frontier, stepper);
//   refine::Frontier copy = DecodeFrontier(bytes, other_stepper);       // of the same specification, on any thread
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/refine/stepper.h"
#include "checker/symbolic/region.h"
#include "checker/symbolic/sym_value.h"

namespace kelpie::entities {

// Without `keeps_events` the obligations lose the numbers of their events, so that more entities have equal bytes.
[[nodiscard]] std::string EncodeFrontier(const refine::Frontier& frontier, refine::Stepper& stepper,
                                         bool keeps_events = true);

// `key`: replaces the placeholder of ThisEntity; null: nothing does.
[[nodiscard]] refine::Frontier DecodeFrontier(std::string_view bytes, refine::Stepper& stepper,
                                              const eval::Value* key = nullptr);

// States that are too many to list.
struct Regions {
  struct Part {
    symbolic::Region region;
    liveness::Owed owed;
  };

  std::vector<Part> parts = {};
  symbolic::StringNumbers strings = {};
  bool is_exact = true;  // they are all; an Origin has a Loss in its place
};

// These bytes may precede those of a frontier, which then is a sample of the regions. DecodeFrontier skips them.
[[nodiscard]] std::string EncodeRegions(const Regions& regions, refine::Stepper& stepper);
[[nodiscard]] bool HasRegions(std::string_view bytes);
// Their bytes; empty if there are none.
[[nodiscard]] std::string_view RegionBytesOf(std::string_view bytes);
// Requires: HasRegions.
[[nodiscard]] Regions DecodeRegions(std::string_view bytes, refine::Stepper& stepper);

// The frontier of an entity, and the hidden steps that are counted for it.
[[nodiscard]] std::string EncodeStatesOf(const Entity& entity, refine::Stepper& stepper);
void DecodeStatesOf(std::string_view bytes, refine::Stepper& stepper, Entity& entity);

}  // namespace kelpie::entities
