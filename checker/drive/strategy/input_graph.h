// What the strategies know: the states of the model up to symmetry, their inputs, and where these have led.
//
//   const auto position = graph.Locate(frontier);
//   graph.NoteSent(choice);                       // one of (*position)->choices
//   graph.NoteResult(choice.pair, next_position->node);
//
// A node is a frontier, mostly of one state. A pair is a node with one input. A link leads from a pair to a node that
// the model predicts or that the system has reached. The graph grows with the runs, and breadth first by Explore.
// Memory: about 1 KB a node, up to `states_max` nodes.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/drive/inputs/input_lister.h"
#include "checker/drive/strategy/fingerprints.h"

namespace kelpie::drive {

using NodeId = std::uint32_t;
using PairId = std::uint32_t;
using LinkId = std::uint32_t;
inline constexpr std::uint32_t kNoId = UINT32_MAX;

struct Choice {
  InputRef input;
  InputKind kind = InputKind::kEnabled;
  PairId pair = kNoId;  // kNoId: the graph does not have it
  std::vector<GoalId> goals;
};

// A frontier of a run, with its inputs.
struct Position {
  std::vector<eval::State> frontier;
  NodeId node = kNoId;
  std::vector<Choice> choices;  // `observe` is the last, if it is one
  std::optional<GoalId> goal;   // that the frontier satisfies
  bool has_drawn = false;       // some arguments were drawn; such a position has no node
};
using PositionRef = std::shared_ptr<const Position>;

class InputGraph {
 public:
  struct Node {
    eval::State state;
    PairId first_pair = kNoId;  // kNoId: its inputs have not been listed
    std::uint32_t pair_count = 0;
    std::uint32_t untried_count = 0;
    LinkId first_in = kNoId;
    std::uint32_t depth = kNoId;  // as Explore has found it
  };
  struct Pair {
    std::uint64_t key = 0;
    NodeId from = kNoId;
    LinkId first_link = kNoId;
    std::uint32_t action = 0;  // as Input::action
    std::uint32_t try_count = 0;
  };
  struct Link {
    PairId pair = kNoId;
    NodeId from = kNoId;
    NodeId to = kNoId;
    LinkId next = kNoId;          // of the same pair
    LinkId next_in = kNoId;       // to the same node
    std::uint8_t miss_count = 0;  // tries in a row that led elsewhere
    bool is_seen = false;

    // A system is trusted to follow the model until it has shown otherwise.
    [[nodiscard]] bool is_usable() const { return miss_count < (is_seen ? 8 : 2); }
  };

  // `states_max` 0: there are only positions. The lister outlives the object.
  InputGraph(InputLister& lister, Fingerprints fingerprints, std::uint64_t states_max, std::uint64_t depth_max)
      : lister_(lister), fingerprints_(std::move(fingerprints)), states_max_(states_max), depth_max_(depth_max) {}

  [[nodiscard]] eval::Result<PositionRef> Locate(std::vector<eval::State> frontier);
  // The inputs of one of the states, which the others need not allow. The graph learns nothing from it.
  [[nodiscard]] eval::Result<PositionRef> Sample(std::vector<eval::State> frontier);
  void NoteStart(NodeId node);
  // Returns whether the pair was untried.
  bool NoteSent(const Choice& choice);
  // Returns the link that was followed, or kNoId.
  LinkId NoteResult(const Choice& choice, NodeId reached);
  // Lists the inputs of further states, about `input_count` in all.
  void Explore(std::uint64_t input_count);

  [[nodiscard]] const std::vector<Node>& nodes() const { return nodes_; }
  [[nodiscard]] const std::vector<Pair>& pairs() const { return pairs_; }
  [[nodiscard]] const std::vector<Link>& links() const { return links_; }
  [[nodiscard]] std::span<const PairId> PairsOfGoal(GoalId goal) const;
  [[nodiscard]] std::vector<InputLister::Goal>& goals() { return lister_.goals(); }
  [[nodiscard]] NodeId start() const { return start_; }
  [[nodiscard]] std::uint64_t explored_count() const { return explored_count_; }
  // Grows whenever a link is added, becomes usable or stops being so.
  [[nodiscard]] std::uint64_t version() const { return version_; }
  // Grows when the system takes a tried pair to a place that no usable link had shown.
  [[nodiscard]] std::uint64_t surprise_count() const { return surprise_count_; }
  // False while most untried inputs have led to a state that the model did not predict for them.
  [[nodiscard]] bool is_predictive() const { return 2 * unpredicted_count_ <= tried_count_; }
  // Without `unreached` and `exhausted_after`.
  [[nodiscard]] PairCoverage Coverage() const;
  void ListUnreached(PairCoverage& coverage);

  template <typename Visit>
  void ForEachLinkFrom(NodeId node, const Visit& visit) const {
    for (std::uint32_t i = 0; i < nodes_[node].pair_count; ++i) {
      for (LinkId link = pairs_[nodes_[node].first_pair + i].first_link; link != kNoId; link = links_[link].next)
        visit(link, links_[link]);
    }
  }

 private:
  [[nodiscard]] NodeId FindOrAdd(std::uint64_t fingerprint, const eval::State& state);
  [[nodiscard]] NodeId FindOrAdd(const eval::State& state);
  // With the inputs in `listed_`.
  [[nodiscard]] PositionRef MakePosition(std::vector<eval::State> frontier, bool has_node);
  // The pair of each input in `listed_`. Adds them if the node has none yet.
  [[nodiscard]] std::vector<PairId> PairsOfListed(NodeId node, const Fingerprints::Canonical& canonical);
  PairId AddPair(NodeId node, std::uint64_t key, const ListedInput& listed);
  LinkId FindOrAddLink(PairId pair, NodeId to);
  void Enqueue(NodeId node, std::uint32_t depth);

  InputLister& lister_;
  Fingerprints fingerprints_;
  std::uint64_t states_max_;
  std::uint64_t depth_max_;
  std::vector<Node> nodes_;
  std::vector<Pair> pairs_;
  std::vector<Link> links_;
  std::vector<std::vector<PairId>> pairs_of_goal_;
  std::unordered_map<std::uint64_t, NodeId> node_of_fingerprint_;
  std::unordered_map<std::uint64_t, PositionRef> positions_;  // a cache, by the hash of the frontier
  std::size_t cached_size_ = 0;
  std::size_t sample_count_ = 0;
  std::vector<ListedInput> listed_;
  std::deque<NodeId> unexplored_;
  NodeId start_ = kNoId;
  bool has_gaps_ = false;  // some state or input of the model is missing
  std::uint64_t listed_count_ = 0;
  std::uint64_t explored_count_ = 0;
  std::uint64_t input_pair_count_ = 0;  // without those of `observe`, like the next one
  std::uint64_t tried_count_ = 0;
  std::uint64_t unpredicted_count_ = 0;
  std::uint64_t version_ = 0;
  std::uint64_t surprise_count_ = 0;
};

}  // namespace kelpie::drive
