// Orders of one part of a trace: does some order of its items explain them, from a state on?
//
//   PartSearch part(problem, ids, nullptr, budget);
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
// (spare_closure.h). Once the search has to backtrack much, it also uses twins.h, look_ahead.h and guessed_descent.h,
// and for spare effects spare_sweep.h and reachable_states.h.
// Threads: one. Cost: a search for steps for each configuration and chain; memory O(configurations).
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/refine/depth_first_search.h"
#include "checker/refine/order/part/guessed_descent.h"
#include "checker/refine/order/part/known_failures.h"
#include "checker/refine/order/spares/reachable_states.h"
#include "checker/refine/order/spares/spare_closure.h"
#include "checker/refine/order/spares/spare_sweep.h"

namespace kelpie::refine {

class PartSearch {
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
  struct Step {
    ItemId item = kNoItem;
    ConfigId next = 0;
  };

  // `ids`: in their order. `clocks`: null: those that the items have. All references outlive the object.
  PartSearch(const OrderProblem& problem, const std::vector<ItemId>& ids, const Clocks* clocks, CutBudget& budget);

  [[nodiscard]] ConfigId Root(const eval::State& initial) { return graph_.Root(initial); }
  [[nodiscard]] const eval::State& StateOf(ConfigId config) const { return graph_.StateOf(config); }
  [[nodiscard]] bool IsDone(ConfigId config) const { return graph_[config].first_outside >= failures_.horizon(); }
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
    bool is_from_root = false;  // it may guess, and ends when it stalls
    std::unique_ptr<GuessedDescent> guessed = nullptr;
    bool is_guess_due = false;
    std::unique_ptr<SpareSweep> sweep = nullptr;
    std::unique_ptr<ReachableStates> reachable = nullptr;
    bool is_sweep_due = false;
  };
  [[nodiscard]] Attempt AttemptFrom(const eval::State& initial);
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
  // The look-ahead stops a search long before the read that fails. This searches on until ReachFrom is as late as it can
  // be, or beyond `enough`. False: a limit kept it from finding that out.
  bool Approach(ConfigId root, ItemId enough);
  [[nodiscard]] bool has_looked_ahead() const { return failures_.last_unreachable().has_value(); }

  // Items that nothing of this part keeps from being next, first what the trace has first.
  [[nodiscard]] std::vector<ItemId> Available(ConfigId config);
  [[nodiscard]] std::vector<ConfigId> Take(ConfigId config, ItemId item);
  // Has all of this part happened that comes before an item of another part?
  [[nodiscard]] bool IsBehind(ConfigId config, ItemId item) const { return order_.HasPastOf(graph_.CutOf(config), item); }

 private:
  struct Visit {
    bool is_viable = false;
    bool is_begun = false;
    Step next;  // kNoItem: the end
  };
  // The configurations from that of an attempt on, as the graph of DepthFirstSearch.
  class Graph;

  [[nodiscard]] Visit& VisitOf(ConfigId config);
  [[nodiscard]] bool is_viable(ConfigId config) const { return config < visits_.size() && visits_[config].is_viable; }
  [[nodiscard]] bool is_hard() const;
  void StartReductions();
  [[nodiscard]] std::uint64_t Left(const Attempt& attempt) const;
  [[nodiscard]] std::uint64_t TurnLength(const Attempt& attempt) const;
  void TakeTurn(Attempt& attempt);
  void TakeGuessedTurn(Attempt& attempt);
  void TakeSweepTurn(Attempt& attempt);
  // Notes a failure of the root if no reachable state accepts this required item.
  void TryToRefute(Attempt& attempt, ItemId item);
  [[nodiscard]] Descent DescentFrom(ConfigId root, std::uint32_t band, bool is_early);
  void Begin(Descent& descent, ConfigId config);
  [[nodiscard]] bool IsQuiet(ConfigId config, LocalId local);
  [[nodiscard]] ConfigId Furthest(ConfigId root, Measure measure) const;
  // One piece of work on the spare effects of the frame on top. False: none is left.
  bool TrySpares(Descent& descent);
  void AddSpares(SpareClosure& closure, std::size_t member);
  // Whether it is known to fail in the band; tells `frame` if that is for the band alone.
  [[nodiscard]] bool HasFailed(ConfigId config, std::uint32_t band, Frame& frame);
  void Settle(std::vector<Frame>& stack);
  void MarkViable(ConfigId config, Step next);

  const OrderProblem& problem_;
  CutBudget& budget_;
  PartOrder order_;
  ConfigGraph graph_;
  KnownFailures failures_;
  std::vector<Visit> visits_;  // by configuration
  std::optional<Twins> twins_;
  bool has_reductions_ = false;
  bool may_guess_ = false;
  std::vector<LocalId> available_;  // kept for its memory
};

}  // namespace kelpie::refine
