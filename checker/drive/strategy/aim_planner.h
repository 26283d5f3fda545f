// Plans short paths to a goal, each through a link that no earlier path to that goal has taken.
//
//   std::optional<Trip> trip = planner.Plan(depth_max);
//   ... follow trip->path; planner.Redirect(*trip, node) if the system goes elsewhere ...
//   planner.NoteArrival(*trip);
//
// A wrong step often leaves no mark until a later input depends on it. So every step that lies on a short path to a
// goal is followed by that goal once, the shortest paths first, and the goal that was reached least comes first.
// Source: the transition cover with a distinguishing suffix of Chow, Testing Software Design Modeled by Finite-State
// Machines (1978). Cost: the distances are computed again only as often as Earn pays for.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/drive/strategy/input_graph.h"
#include "checker/drive/strategy/random.h"

namespace kelpie::drive {

struct Trip {
  GoalId goal = 0;
  std::vector<LinkId> path;    // what is left of it, the next link last
  std::vector<LinkId> walked;  // what the system has done
};

class AimPlanner {
 public:
  // Both outlive the object.
  AimPlanner(InputGraph& graph, Random& random) : graph_(graph), random_(random) {}

  // A trip from the graph's start that takes at most `request_count` requests. Nothing: no goal is in reach.
  [[nodiscard]] std::optional<Trip> Plan(std::uint64_t request_count);
  // Replaces the path by a shortest one from `node`. False: none is known.
  [[nodiscard]] bool Redirect(Trip& trip, NodeId node);
  void NoteArrival(const Trip& trip);
  // Allows planning to visit this many more links.
  void Earn(std::uint64_t link_count) { allowance_ += link_count; }

 private:
  // The links whose shortest path from the start to the goal has one length.
  struct Tier {
    std::vector<LinkId> links;
    std::size_t next = 0;
    std::uint32_t round = 0;  // how often all of them have been taken
  };
  struct GoalPlan {
    std::uint64_t version = 0;  // of the graph
    std::uint64_t trip_count = 0;
    std::vector<std::uint8_t> distance;  // by node, to a pair of the goal
    std::vector<std::uint8_t> credit;    // by link
    std::vector<Tier> tiers;             // the shortest first
  };

  [[nodiscard]] std::vector<GoalId> RankGoals();
  void Survey(GoalId goal, std::uint64_t request_count);
  void SortIntoTiers(GoalPlan& plan, std::uint64_t request_count);
  [[nodiscard]] LinkId TakeLink(GoalPlan& plan);
  // Appends the links of a random shortest path, forward to the goal or back to the start. Fails where that path is no
  // longer usable.
  [[nodiscard]] bool Walk(const GoalPlan& plan, NodeId from, bool is_forward, std::vector<LinkId>& path);

  InputGraph& graph_;
  Random& random_;
  std::vector<GoalPlan> plans_;      // by goal
  std::vector<std::uint8_t> depth_;  // by node, from the start
  std::uint64_t allowance_ = 1'000'000;
};

}  // namespace kelpie::drive
