// Gives the kept lines of one entity to the ordinary checker, which decides every verdict.
//
//   Replayer::Outcome outcome = replayer.Search({.key = key, .segment = entity.kept}, {});
//   report::CheckCase example = replayer.Explain(outcome.failure.replay);
//
// It has a side of its own, so that the counts of the mapping's audit do not see a line twice.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/entities/entity_starts.h"
#include "checker/entities/regions/region_search.h"
#include "checker/refine/checker.h"

namespace kelpie::entities {

class Replayer {
 public:
  struct Request {
    bool has_concurrent_lines = false;
    bool wants_all_states = false;  // even if that needs the solver
    bool may_solve = true;          // false: FindAllStates does not ask the solver for first states
  };
  struct Outcome {
    Failure failure;                        // its verdict may be kConforms
    std::string states = {};                // of kConforms: after the lines
    bool is_exact = false;                  // they are all to which the lines lead from the origin
    bool has_start = true;                  // false: EntityStart has no state for the first line
    std::vector<std::string> actions = {};  // of kConforms, by line: its ClaimedActions

    [[nodiscard]] bool conforms() const { return failure.verdict == refine::Verdict::kConforms; }
  };

  Replayer(const Setup& setup, const CheckOptions& options) : side_(setup, options) {
    side_.stepper()->WatchPremises(~refine::InvariantSet());
  }

  [[nodiscard]] Outcome Search(Replay replay, const Request& request);
  // For lines that are about to be dropped: the states of the outcome may have regions. Nothing: that needs the solver.
  [[nodiscard]] std::optional<Outcome> FindAllStates(Replay replay, const Request& request);
  // The whole result, with repairs if the options ask for them. Its events are numbered among the entity's lines.
  [[nodiscard]] report::CheckCase Explain(const Replay& replay);

  // For an entity whose first line is that one. Requires: the mapping has EntityStart.
  [[nodiscard]] bool MayHaveBegun(const std::string& key, const EntityLine& first, const std::string& action);
  // Whether the states of the origin are known to be a list that is worth following one by one.
  [[nodiscard]] bool IsListed(const Origin& origin);
  [[nodiscard]] EntitySide& side() { return side_; }

 private:
  struct Start {
    std::shared_ptr<refine::Stepper> stepper;
    std::optional<refine::Frontier> states = {};  // absent: the initial states of the stepper's program
    eval::Status error = {};
  };

  using Check = std::function<std::optional<Outcome>(Replay)>;

  // Checks the lines from each line at which the entity may have begun, and in each order that must be tried apart.
  [[nodiscard]] std::optional<Outcome> TryStarts(Replay replay, bool has_concurrent_lines, const Check& check);
  // The same lines with the origin kLateStart. Nothing: EntityStart can hold only at the first line that was read.
  [[nodiscard]] std::optional<Replay> WithLateStart(const Replay& replay);
  // For regions and the solver, which follow only one order. Nothing: the first states can be listed, so all orders
  // are searched, or the origin does not hold at the earliest line.
  [[nodiscard]] std::optional<Replay> InStampOrder(Replay replay);
  // The outcome for an entity that may have behaved in either way.
  [[nodiscard]] Outcome Join(Outcome one, Outcome other);
  // These two read EntityStart at one line, as ReadStartLine does.
  [[nodiscard]] Outcome SearchOneStart(Replay replay, const Request& request);
  [[nodiscard]] std::optional<Outcome> FindAllStatesOfOneStart(Replay replay, const Request& request);
  // Reads the first line for EntityStart. The error is that of its conditions.
  [[nodiscard]] eval::Status ReadStartLine(const Replay& replay, const std::vector<EntityLine>& lines);
  // False: regions cannot begin there. `from_any`: also from Init and from listed states.
  [[nodiscard]] bool FollowRegions(const Replay& replay, const std::vector<EntityLine>& lines, bool from_any = false);
  // After FollowRegions. Nothing: no behavior through the lines was found.
  [[nodiscard]] std::optional<Outcome> Confirm(const std::vector<EntityLine>& lines, const Request& request);
  // The same, or the verdict alone if the regions prove that there is none.
  [[nodiscard]] std::optional<Outcome> Summarize(const Replay& replay, const std::vector<EntityLine>& lines,
                                                 bool has_concurrent_lines, bool from_any);
  // After FollowRegions: checks the lines from the first states that it proposes.
  [[nodiscard]] Outcome SearchProposed(Replay replay, const std::vector<EntityLine>& lines, const Request& request);
  // Of an origin with regions it takes only the sample.
  [[nodiscard]] Outcome SearchStates(Replay replay, const std::vector<EntityLine>& as_read, const Request& request);
  // Explain cannot begin in regions, so the earlier lines get first states that lead to the failure.
  void ListEarlierStates(Failure& failure);
  [[nodiscard]] Start FindStart(const Replay& replay, const std::vector<EntityLine>& lines);
  // Reorders the lines. True: the outcome is complete, because an order explains them.
  [[nodiscard]] bool SearchOrders(Start& start, std::vector<EntityLine>& lines, Outcome& outcome);
  // The checker is the side's then.
  void Feed(const Replay& replay, const Start& start, const std::vector<EntityLine>& lines);
  [[nodiscard]] report::CheckCase Finish(const Replay& replay, const std::vector<EntityLine>& lines);
  [[nodiscard]] std::vector<std::string> ActionsOf(const std::string& key, const std::vector<EntityLine>& lines);

  EntitySide side_;
  EntityStarts starts_{side_};
  RegionSearch regions_{side_};
};

// Whether the behavior of each candidate violates a liveness property.
[[nodiscard]] bool ViolatesLiveness(const refine::Frontier& frontier, refine::Stepper& stepper, bool is_closed);

// The action of a line that is one plain claim; otherwise empty.
[[nodiscard]] const std::string& ClaimedAction(const observe::Observation& observation);
// The actions that the steps of a line must take, separated by spaces.
[[nodiscard]] std::string ClaimedActions(const observe::Observation& observation);

}  // namespace kelpie::entities
