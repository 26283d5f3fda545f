// Orders of one part of a trace: does some order of its items explain them, from a state on?
//
//   PartSearch part(items, ids, is_quiet, find_steps, budget);
//   ConfigId at = part.Root(initial_state);
//   if (part.IsViable(at)) while (auto step = part.NextOf(at)) at = step->next;
//
// A configuration is a cut (how many items of each chain have happened) and a state. DepthFirstSearch takes first
// what the trace has first, and remembers every configuration by comparing cut and state, so that none is looked at
// twice. Orders near to that of the trace are tried before others are (`band`): what clocks put wrong is mostly near.
// An item that changes nothing is taken as soon as it is accepted, and nothing else then: whatever explains the rest
// with it later explains it with it now. Items that follow each other share a lane, so that a cut is a few numbers.
// Operations take effect as late as they can in the main descent, and as early in the side one: each way has histories
// on which it is lost for long. Of those that need not have happened any one will do among several that are the same,
// and what fails with one left for later fails with it used up. They are tried after all else, the fewest first
// (spare_closure.h).
// Threads: one. Cost: a search for steps for each configuration and chain; memory O(configurations).
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/refine/depth_first_search.h"
#include "checker/refine/frontier.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/spare_closure.h"
#include "checker/refine/search_progress.h"
#include "checker/value/id_table.h"

namespace kelpie::refine {

using ConfigId = std::uint32_t;
// By item and chain: how many items of the chain come before it (OrderItem::clock).
using Clocks = std::vector<std::vector<std::uint32_t>>;

// Of all parts together.
struct CutBudget {
  std::uint64_t cuts_max = 0;  // --max-cuts; reached: inconclusive
  std::uint64_t cuts = 0;      // configurations looked at, and steps that were refused
  bool use_caches = true;      // false: successors are computed again each time; the cuts are the same
  SearchProgress* progress = nullptr;
  // In a window of a longer trace, the items from `horizon` on may happen and need not, and an order of the whole
  // must reach only `goal`, which is no later.
  ItemId horizon = kNoItem;
  ItemId goal = kNoItem;
  [[nodiscard]] bool is_spent() const { return cuts >= cuts_max; }
  [[nodiscard]] std::uint64_t left() const { return is_spent() ? 0 : cuts_max - cuts; }
};

class PartSearch {
  static constexpr std::uint32_t kAll = UINT32_MAX;
  using LocalId = std::uint32_t;  // of an item: its place in the part
  // The frame on top of the stack has the ends of Descent's choices and nexts, from these places on; in both the
  // last one comes first.
  struct Frame {
    ConfigId config = 0;
    std::size_t choices = 0;
    std::size_t nexts = 0;
    LocalId taken = 0;        // that the nexts are behind
    bool is_cut_off = false;  // the band kept something out
    // Spare effects may follow. For a member of a closure they are tried by the frame below, which owns the closure.
    bool may_take_spares = false;
    bool is_member = false;
    std::unique_ptr<SpareClosure> spares = nullptr;
  };
  struct Descent {
    std::uint32_t band = 0;
    bool is_early = false;
    std::vector<Frame> frames = {};
    std::vector<LocalId> choices = {};
    std::vector<ConfigId> nexts = {};
  };

 public:
  // The states that an item leads to; none: it is refused.
  using FindSteps = std::function<Frontier(const eval::State&, ItemId)>;

  struct Step {
    ItemId item = kNoItem;
    ConfigId next = 0;
  };

  // `ids`: in their order. `clocks`: null: those that the items have. `is_quiet`: by item, those that can change
  // nothing. All references outlive the object.
  PartSearch(const std::vector<OrderItem>& items, const std::vector<ItemId>& ids, const Clocks* clocks,
             const std::vector<bool>& is_quiet, const FindSteps& find_steps, CutBudget& budget);

  [[nodiscard]] ConfigId Root(const eval::State& initial);
  [[nodiscard]] const eval::State& StateOf(ConfigId config) const { return states_[configs_[config].state]; }
  [[nodiscard]] bool IsDone(ConfigId config) const;
  // Nothing: the budget was spent first, or `effort`, which is a number of configurations.
  [[nodiscard]] std::optional<bool> IsViable(ConfigId config, std::uint64_t effort = UINT64_MAX);
  // The same piece by piece, so that a part that takes long keeps no other waiting.
  struct Attempt {
    ConfigId config = 0;
    std::uint64_t effort = 0;
    std::uint64_t spent = 0;
    std::array<std::uint64_t, 2> spent_in_band = {};
    std::optional<bool> is_viable = std::nullopt;
    DepthFirstSearch<Descent> search = {};
  };
  [[nodiscard]] Attempt AttemptFrom(ConfigId config, std::uint64_t effort = UINT64_MAX) const;
  // One piece more, each longer than the last. False: it is decided, or nothing is left to spend.
  bool GoOn(Attempt& attempt);
  // On a way to the end. Requires: it is viable. Nothing at the end.
  [[nodiscard]] std::optional<Step> NextOf(ConfigId config) const;
  // How far a way goes: by the items that it has, or by the first one that must happen and did not. An effect may be
  // taken long before its return is explained, so that of a history only the second says where it fails.
  enum class Measure : std::uint8_t { kCount, kFirstOutside };
  // The way to the end, or as far as any way went that was looked at. Cost: O(configurations).
  [[nodiscard]] std::vector<Step> LongestFrom(ConfigId root, Measure measure = Measure::kCount) const;
  // The first item outside that way, by kFirstOutside; kNoItem: it goes to the end.
  [[nodiscard]] ItemId ReachFrom(ConfigId root) const;

  // Items that nothing of this part keeps from being next, first what the trace has first.
  [[nodiscard]] std::vector<ItemId> Available(ConfigId config);
  [[nodiscard]] std::vector<ConfigId> Take(ConfigId config, ItemId item);
  // Has all of this part happened that comes before an item of another part?
  [[nodiscard]] bool IsBehind(ConfigId config, ItemId item) const;

 private:
  using StateId = std::uint32_t;
  struct Lane {
    bool is_optional = false;
    bool is_spare = false;        // one effect that need not happen, and that nothing waits for
    std::uint32_t twin = 0;       // of a spare one: the first lane whose effect is the same
    std::vector<LocalId> locals;  // each behind the one before it
  };
  struct Local {
    ItemId item = kNoItem;
    std::uint32_t lane = 0;
    std::uint32_t position = 0;    // in the lane
    std::uint32_t place = 0;       // by rank
    std::uint64_t early_rank = 0;  // of an effect that of its call
    LocalId closed_by = kAll;      // OrderItem::closed_by
  };
  struct Config {
    StateId state = 0;
    std::uint32_t failed_band = 0;  // not viable by orders of this band; kAll: by none
    std::uint32_t count = 0;        // items that happened, but for spare ones
    bool is_viable = false;
    bool is_begun = false;
    Step next;               // kNoItem: the end
    ConfigId before = kAll;  // where it was found first
    ConfigId root = 0;
    ItemId item = kNoItem;  // that led here from there
  };
  // Places in behind_states_.
  struct StateRange {
    std::uint32_t first = 0;
    std::uint32_t count = 0;
  };
  struct Behind {
    StateId state = 0;
    ItemId item = kNoItem;
    StateRange states;
  };
  // The configurations from that of an attempt on, as the graph of DepthFirstSearch.
  class Graph;

  [[nodiscard]] Descent DescentFrom(ConfigId root, std::uint32_t band, bool is_early);
  void Begin(Descent& descent, ConfigId config);
  [[nodiscard]] ItemId FirstOutside(ConfigId config) const;
  [[nodiscard]] ConfigId Furthest(ConfigId root, Measure measure) const;
  void FindSpareLanes();
  [[nodiscard]] std::uint64_t HashWithoutSpares(ConfigId config) const;
  [[nodiscard]] bool HasTwinAmong(std::span<const LocalId> choices, LocalId local) const;
  // One piece of work on the spare effects of the frame on top. False: none is left.
  bool TrySpares(Descent& descent);
  void AddSpares(SpareClosure& closure, std::size_t member);
  // Whether it is known to fail in the band; tells `frame` if that is for the band alone.
  [[nodiscard]] bool HasFailed(ConfigId config, std::uint32_t band, Frame& frame);
  void NoteFailure(ConfigId config, std::uint32_t band);
  void InheritFailure(ConfigId config);
  void Settle(std::vector<Frame>& stack);
  StateId InternState(eval::State state);
  ConfigId Intern(const std::vector<std::uint32_t>& cut, StateId state, ConfigId before, ItemId item);
  // The states behind an item, remembered: other cuts meet the same state.
  [[nodiscard]] StateRange StatesBehind(StateId state, ItemId item);
  [[nodiscard]] StateRange FindStatesBehind(StateId state, ItemId item);
  // Into available_.
  void FindAvailable(ConfigId config);
  // Appends the configurations behind it to `nexts`, first what is to come last.
  void TakeNext(ConfigId config, LocalId local, std::vector<ConfigId>& nexts);
  void PutInLane(LocalId local);
  [[nodiscard]] const std::uint32_t* CutOf(ConfigId config) const { return cuts_.data() + config * lanes_.size(); }
  [[nodiscard]] const std::uint32_t* NeedsOf(LocalId local) const { return needs_.data() + local * lanes_.size(); }
  [[nodiscard]] bool IsBefore(LocalId first, ItemId second) const;
  [[nodiscard]] LocalId LocalOf(ItemId item) const;

  const std::vector<OrderItem>& items_;
  const Clocks* clocks_;
  const std::vector<bool>& is_quiet_;
  const FindSteps& find_steps_;
  CutBudget& budget_;
  bool has_effects_ = false;
  bool has_spares_ = false;
  std::unordered_map<std::uint64_t, std::vector<ConfigId>> failed_;  // by HashWithoutSpares
  std::vector<Lane> lanes_;
  std::vector<Local> locals_;
  std::vector<std::uint32_t> needs_;  // by item, lane by lane: how many come before it
  std::vector<Config> configs_;
  std::vector<std::uint32_t> cuts_;  // of all configurations, lane by lane
  eval::IdTable table_;              // of configurations
  std::vector<eval::State> states_;
  eval::IdTable state_table_;
  std::vector<Behind> behind_;
  eval::IdTable behind_table_;
  std::vector<StateId> behind_states_;
  std::vector<LocalId> available_;  // these two are kept for their memory
  std::vector<std::uint32_t> cut_;
};

}  // namespace kelpie::refine
