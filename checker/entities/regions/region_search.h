// Follows all states of an entity through its lines, as regions (checker/symbolic/region.h), without Z3.
//
//   if (search.BeginAt(origin.states)) search.Follow(key, lines, earlier_count);
//   if (search.explained() == lines.size()) confirmed = search.Confirm(true);
//   else starts = search.Starts();
//
// It only proposes. The concrete stepper confirms a behavior, and the ordinary checker rejects one. What it adds is the
// proof that no other first state would do, and a description of the last states that can replace the lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/entities/entity_side.h"
#include "checker/entities/regions/region_graph.h"
#include "checker/entities/storage/state_codec.h"
#include "checker/program/expr_editor.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::entities {

// The initial states of the program that keep the invariants. Nothing: there is none, or they are too complex.
[[nodiscard]] std::optional<Regions> FindInitialRegions(const std::shared_ptr<const program::Program>& program,
                                                        refine::Stepper& stepper);
// Whether steps of these actions of the program can follow each other, from some state of `start`. An empty name is any
// action. Nothing: regions cannot decide it.
[[nodiscard]] std::optional<bool> AllowsActions(const std::shared_ptr<const program::Program>& program,
                                                refine::Stepper& stepper, const Regions& start,
                                                const std::vector<std::string>& actions);

class RegionSearch {
 public:
  struct Confirmed {
    std::string states;                // after the lines, as state_codec.h writes them
    bool is_exact = false;             // they are all
    std::vector<std::string> actions;  // by line: its ClaimedActions
  };

  // `side` outlives the object.
  explicit RegionSearch(EntitySide& side);

  // False: the states are too complex. Otherwise the methods below may be called.
  [[nodiscard]] bool BeginIn(const Regions& start, const refine::HiddenTrail& hidden = nullptr);
  [[nodiscard]] bool BeginAt(std::string_view states);
  // The lines outlive the search. It stops at the first one that no state explains, or that is too complex.
  void Follow(const std::string& key, std::span<const EntityLine> lines, std::uint64_t earlier_count);

  // The number of lines that it has got past.
  [[nodiscard]] std::size_t explained() const { return explained_; }
  // It has followed all states, so none explains a further line.
  [[nodiscard]] bool is_exact() const { return is_exact_; }
  // First states of behaviors through the explained lines, one for each last region. It may be empty.
  [[nodiscard]] refine::Frontier Starts();
  // A state of each last region, with its obligations.
  [[nodiscard]] refine::Frontier Ends();
  // Requires: all lines are explained. `wants_all_states`: the states have the regions, unless they can be listed.
  [[nodiscard]] std::optional<Confirmed> Confirm(bool wants_all_states);

 private:
  using Node = RegionGraph::Node;
  using Layer = RegionGraph::Layer;
  struct PreparedStep;

  [[nodiscard]] PreparedStep Prepare(const observe::ObservedStep& step, bool is_observation);
  [[nodiscard]] Layer TakeLine(const observe::Observation& observation);
  [[nodiscard]] Layer TakeHidden(const observe::Observation& observation);
  // Of each hidden action, the steps that the mapping's HiddenStep allows.
  [[nodiscard]] std::vector<std::vector<PreparedStep>> PrepareHidden(const observe::Observation& observation);
  [[nodiscard]] Layer TakeSteps(const Layer& from, std::span<const observe::ObservedStep> steps, bool is_branch,
                                bool is_observation);
  [[nodiscard]] Layer Successors(const Node& from, const PreparedStep& step);
  // The parts of the node in which the variables of the liveness properties have one value.
  [[nodiscard]] Layer SplitByWatched(Node* node);
  // The last states, each as a node. Nothing: they are more than RegionGraph::kRegionsMax.
  [[nodiscard]] std::optional<Layer> ListLast();
  [[nodiscard]] bool Walk(const std::vector<RegionGraph::Path>& paths, refine::Frontier& ends, Confirmed& confirmed);

  EntitySide& side_;
  refine::Stepper& stepper_;
  refine::EventStepper steps_{stepper_};
  std::vector<resolve::ExprId> invariants_;
  std::vector<bool> watched_;  // by slot: a liveness property reads it
  symbolic::StringNumbers strings_;
  std::optional<program::ExprEditor> editor_;  // the program, with the formulas of recent lines
  std::optional<symbolic::RegionStepper> regions_;
  RegionGraph graph_;
  Layer last_;
  std::string key_;
  std::span<const EntityLine> lines_;
  std::uint64_t earlier_count_ = 0;
  std::size_t explained_ = 0;
  bool is_exact_ = true;
};

}  // namespace kelpie::entities
