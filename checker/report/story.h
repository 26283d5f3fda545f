// The events that led to a refused one: who wrote the values it met, whom it heard from, and its neighbours.
//
//   Story story = TellStory(window, result);
//   for (const StoryEvent& event : story.events) Draw(event);
//
// One event heard from another if it names it as a cause or by a vector clock, takes an element out of a set that the
// other put there, or names the next version of an object. An object that every event names is an order of the run,
// not a message, and says nothing. Writers outside the window are known by reference alone, and shown too.
// Cost: O(window) in time and memory.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/refine/verdict.h"
#include "trace/value/event.h"

namespace kelpie::report {

// An event at its place in the canonical order, 1-based.
struct PlacedEvent {
  std::uint64_t index = 0;
  trace::Event event;
  std::string file = {};
  std::uint64_t line = 0;
};

struct StoryEvent {
  std::uint64_t index = 0;
  trace::EventId id;
  std::string action;
  std::string arguments;           // those that are short
  std::vector<std::string> roles;  // "wrote stock[apple]", "heard by event 41"
  bool is_refused = false;
  bool is_part = false;  // false: a neighbour, shown for orientation
  refine::EventReference where = {};
};

struct StoryLink {
  std::uint64_t from = 0;  // indexes of events
  std::uint64_t to = 0;
  bool is_writing = false;  // `from` wrote what `to` met; else a message or cause
};

struct Story {
  std::vector<std::string> nodes;  // in the order of their names
  std::vector<StoryEvent> events;  // by index
  std::vector<StoryLink> links;
};

// `window`: events around the refused one, by index; may be empty.
[[nodiscard]] Story TellStory(const std::vector<PlacedEvent>& window, const refine::CheckResult& result);

}  // namespace kelpie::report
