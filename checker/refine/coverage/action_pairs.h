// Which actions of a trace had to do with one another: the second read what the first had written last.
//
//   ActionPairs pairs(program, evaluator);
//   pairs.Note(commit, observed_step, before, after, history);   // for each step, with the action that it was
//   history.seen                                                 // {"Grant", "Commit"}: 12 events
//   pairs.possible()                                             // by their text: what there is to be seen
//
// Two events one after the other say little of a run of many nodes: clocks tick between them, and others act. What a
// step reads is known from the text of its action with the arguments that the event claims (footprint.h), and may be
// more than it did read; what it wrote, from the states around it. Cost: the text of the action, and what changed;
// memory O(places ever written, one level deep).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/refine/order/footprint.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

class ActionPairs {
 public:
  using Pair = std::pair<std::string, std::string>;

  struct Written {
    std::uint64_t at = 0;  // step; 0: never
    std::string action;
  };
  using KeyHash = eval::ValueHash;
  using KeyEqual = eval::ValueSame;
  // A variable, and its parts: a function at each argument, the membership of each element in a set.
  struct Place {
    Written whole;
    std::unordered_map<eval::Value, Written, KeyHash, KeyEqual> parts;
  };
  // Of one behavior.
  struct History {
    std::vector<Place> places;  // by variable; empty before the first step
    std::uint64_t steps = 0;
    std::map<Pair, std::uint64_t> seen;
  };

  // The evaluator outlives the object.
  ActionPairs(const program::Program& program, eval::Evaluator& evaluator);

  void Note(resolve::DefinitionId action, const observe::ObservedStep& step, const eval::State& before,
            const eval::State& after, History& history);
  // Pairs of which the second may read a variable that the first may write.
  [[nodiscard]] std::set<Pair> possible();

 private:
  // Any step of the action, whatever its arguments.
  [[nodiscard]] observe::ObservedStep AnyStepOf(resolve::DefinitionId action);
  void NoteChange(const eval::Value& before, const eval::Value& after, const Written& by, Place& place);

  const program::Program& program_;
  FootprintFinder footprints_;
  std::map<std::uint32_t, program::ClaimPaths> paths_;  // by definition; addresses are stable
};

}  // namespace kelpie::refine
