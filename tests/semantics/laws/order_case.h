// Small traces of several nodes, with operations, losses and hidden steps; and all their orders, tried plainly.
//
//   OrderCase one = RandomOrderCase(17);
//   Judgement expected = JudgeAllOrders(one);          // every order, every completion
//   Judgement judgement = JudgeByOrderCheck(one);      // what the product says
//
// The specifications have functions and a set over two keys, so that some steps commute and others do not; invariants
// over both keys, and over each; properties of steps. The oracle shares the evaluator of expressions with the checker,
// and nothing of its order, its parts or its search.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/refine/order/order_pass.h"
#include "checker/refine/order/schedule.h"
#include "tests/semantics/laws/laws.h"

namespace kelpie::laws {

struct OrderEvent {
  std::string node;
  std::uint64_t seq = 0;
  Json json;                        // kind, claims, operation, outcome, lost
  std::vector<std::size_t> causes;  // earlier events of the list
};

// A liveness property over the state predicates P and Q of a specification, which the oracle decides by itself.
enum class Promise : std::uint8_t {
  kLeadsTo,     // P ~> Q
  kEventually,  // <>Q
  kSettles,     // <>[]P
  kStays,       // [](P => []Q)
  kFalls,       // <><<P /\ ~P'>>_vars
};

struct OrderCase {
  LawSpec spec;
  std::vector<OrderEvent> events;  // in canonical order
  refine::HiddenOptions hidden;
  bool reduces_at_once = false;  // as OrderSetup has it
  std::vector<Promise> promises = {};
  [[nodiscard]] std::string Text() const;
};

[[nodiscard]] SpecText KeyedSpec(std::uint64_t seed);
[[nodiscard]] OrderCase RandomOrderCase(std::uint64_t seed);
// The same with one step that an event of another node belongs to, too.
[[nodiscard]] OrderCase GroupedOrderCase(std::uint64_t seed);

// failed_at: the first event outside the largest cut that can be explained; of equal ones that which begins longest.
[[nodiscard]] Judgement JudgeAllOrders(const OrderCase& one);
[[nodiscard]] Judgement JudgeByOrderCheck(const OrderCase& one, refine::OverlookedDependence overlooked = {});
// What the product says when it asks after each event whether no later one can mend what it has seen.
[[nodiscard]] Judgement JudgeEarly(const OrderCase& one, bool& is_early);
// What all passes of the product say, if the first window and the widest one have so many items.
[[nodiscard]] Judgement JudgeInWindows(const OrderCase& one, std::uint64_t window, std::uint64_t window_max,
                                       const refine::OrderThresholds& thresholds = {});
// Thresholds that traces of a few events reach.
[[nodiscard]] refine::OrderThresholds RandomThresholds(std::uint64_t seed);
// What all passes say under thresholds, windows and limits that the seed draws. `schedule` gets what has run.
[[nodiscard]] Judgement JudgeBySchedule(const OrderCase& one, std::uint64_t seed, refine::Schedule& schedule,
 refine::OverlookedDependence overlooked = {});
// Whether the Refuter alone finds that no order is explained.
[[nodiscard]] bool IsRefuted(const OrderCase& one, std::uint64_t window, refine::OverlookedDependence overlooked = {});
// The same with hidden steps in parts, and around a focus. The suspect is the property that the listed steps break.
[[nodiscard]] bool IsRefutedLocally(const OrderCase& one, std::optional<std::uint64_t> focus, std::uint64_t radius,
                                    std::uint64_t window, std::uint64_t cuts_max = 1'000'000);
// The event that no order gets past once the copied values are merged; 0: there is none.
[[nodiscard]] std::uint64_t RefuteByMerging(const OrderCase& one, std::uint64_t focus,
                                            refine::OverlookedDependence overlooked = {});
// The event that no order gets past in the abstraction; 0: there is none.
[[nodiscard]] std::uint64_t RefuteByAbstraction(const OrderCase& one, refine::OverlookedDependence overlooked = {});
// The order of the list alone, which is what `check` walks first: what it accepts conforms.
[[nodiscard]] Judgement JudgeByWalk(const OrderCase& one);

}  // namespace kelpie::laws
