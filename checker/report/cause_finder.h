// The earlier events that an event depends on, for the arrows of the explorer.
//
//   CauseFinder finder;
//   for (...) std::vector<std::uint64_t> causes = finder.Add(event, index);
//
// An event depends on another if it names it as a cause or in a vector clock, removes a set element that the other
// added, or has the next version of an object. An object that all events name is the order of the run, and is skipped.
// Memory: O(events).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::report {

class CauseFinder {
 public:
  // Takes the events in canonical order. Returns the numbers of earlier events, ascending.
  [[nodiscard]] std::vector<std::uint64_t> Add(const trace::Event& event, std::uint64_t index);

 private:
  struct Object {
    std::uint64_t last_event = 0;
    std::uint64_t event_count = 0;
  };

  void AddElements(const trace::Claim& claim, std::uint64_t index, std::set<std::uint64_t>& causes);

  std::uint64_t event_count_ = 0;
  std::map<trace::EventId, std::uint64_t> index_of_;
  std::map<std::string, std::map<std::string, std::pair<std::uint64_t, std::uint64_t>>> clock_of_;
  std::map<std::string, Object> objects_;
  std::map<std::string, std::uint64_t> added_by_;  // by set and element
};

}  // namespace kelpie::report
