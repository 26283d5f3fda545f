// One reading of a trace by the search over orders, which may need several (all_orders.h).
//
//   pass.set_read_operation(...);
//   while (event = trace.Next()) if (!pass.Feed(event, where)) break;
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/mapping.h"
#include "checker/refine/budget.h"
#include "checker/refine/order/schedule.h"
#include "checker/refine/solver/guards.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

// Faults that tests plant in the reductions, to show that the oracle notices them.
enum class OverlookedDependence : std::uint8_t {
  kNone,
  kJudged,
  kReads,
  kWrites,
  kLateRaces,
  kIndirectRaces,
  kOldEdges,
  kLaterChanges,   // a step that changes nothing in this state is taken at once
  kTwinReturns,    // the twin that was called first is taken
  kTwinFutures,    // the first twin is taken, whatever waits for the other
  kOtherReaders,   // values are merged although a guard or a property reads them
  kWrongGuesses,   // a failure of the guesses refutes
  kHiddenBounds,   // a part refutes although it has met the bound of a hidden action
  kInequalities,   // values are renamed to one although the specification requires them to differ
  kLostStores,     // a store with an unknown outcome overwrites a value for certain
  kGuardedStores,  // so does a store that only some branches of its step have
  kSecondStores,   // of two stores of a step into one path, only the first counts
  kShrinking,      // a sequence never gets shorter although a step replaces it
  kLostChanges,    // the reachable states lack those after operations with an unknown outcome
  kLostAppends,    // no operation with an unknown outcome adds to a queue
  kLostDrops,      // none removes the head of a queue
  kObligations,    // an operation with an unknown outcome advances no liveness obligation
  kLoweredPaths,   // a path counts as only rising although a hidden step may lower it
  kOtherOrders,    // the abstraction follows only the canonical order
};

// In an order that the Refuter has found possible, an item comes before an earlier one. Both are ItemStamp::number.
struct Overtaking {
  std::uint64_t item = 0;
  std::uint64_t before = 0;
  std::uint32_t turn = 0;  // among those that come just before the same item
};

// What all passes over one trace share.
struct OrderSetup {
  std::shared_ptr<const program::Program> program;
  trace::Header header = {};
  eval::ConstantValues constants = {};
  Budget budget = {};
  eval::EvalOptions options = {};
  GuardOptions guards = {};
  OverlookedDependence overlooked = OverlookedDependence::kNone;
  std::uint64_t window = 8'192;  // items that the first pass holds; later ones hold more, up to OrderBudget::events_max
  // Calls whose outcome is never known, by EventReference::index. A pass need not wait for their returns.
  std::set<std::uint64_t> unanswered_calls = {};
  // Sorted by item. The search tries this order first, so a choice that shows only after many windows is right.
  std::vector<Overtaking> overtakings = {};
  bool is_audited = true;                    // false only in tests of the audits
  bool reduces_at_once = false;              // for tests: the reductions of a hard search apply to every search
  std::uint64_t refuted_event = UINT64_MAX;  // no order gets past it, so guesses must not rest on it or on later events
  std::uint64_t sweep_stall = OrderThresholds().sweep_stall;  // CheckAllOrders sets it from its thresholds

  [[nodiscard]] bool starts_in_init() const { return !budget.start && !budget.log_start; }
};

class OrderPass {
 public:
  // Maps an operation, given as one step with the claims of its call and its return. An error ends the check.
  using ReadOperation = std::function<observe::Result<observe::SaidEvent>(const trace::Event&)>;
  // The nodes that may have events after the present one. Nothing: that is not known.
  using OpenNodes = std::function<std::optional<std::set<std::string>>()>;

  OrderPass() = default;
  OrderPass(const OrderPass&) = delete;
  OrderPass& operator=(const OrderPass&) = delete;
  virtual ~OrderPass() = default;

  void set_read_operation(ReadOperation read) { read_operation_ = std::move(read); }
  void set_open_nodes(OpenNodes open_nodes) { open_nodes_ = std::move(open_nodes); }

  // Takes the events in canonical order. Returns false when it needs no more. `group`: of the events that are one
  // step, which the last of them claims.
  virtual bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                    const std::string& group) = 0;
  // After the last event that is known of a trace that goes on: whether the verdict holds whatever follows.
  [[nodiscard]] virtual bool IsFinalSoFar() { return false; }

 protected:
  [[nodiscard]] const ReadOperation& read_operation() const { return read_operation_; }
  [[nodiscard]] std::optional<std::set<std::string>> FindOpenNodes() const {
    return open_nodes_ ? open_nodes_() : std::nullopt;
  }

 private:
  ReadOperation read_operation_;  // null: events are read by name
  OpenNodes open_nodes_;
};

}  // namespace kelpie::refine
