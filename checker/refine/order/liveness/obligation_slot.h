// The liveness obligations of a behavior as one more variable of its state, with one key for each conjunct.
//
//   ObligationSlot slot(progress, initial_state, {});
//   const ObligationSlot::Numbers touched = slot.AddAccesses(footprint);
//   Candidate from = slot.Split(state, touched);             // take a step of the specification from it
//   if (auto next = slot.Join(state, touched, std::move(successor))) ...
//
// TLA+ formulas are invariant under stuttering, so a step advances only the conjuncts that read what it may write.
// That makes the obligations part of the footprints, and every reduction of the search over orders applies to them.
// An instance of `\A id` that reads only the paths of its id stays in the part of that id.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checker/liveness/progress.h"
#include "checker/refine/footprint/access.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

class ObligationSlot {
 public:
  using Numbers = std::vector<std::uint32_t>;  // of conjuncts, sorted

  // The conjuncts that count.
  struct Scope {
    std::optional<std::size_t> property = std::nullopt;  // absent: of all properties
    bool omits_wide = false;                             // those that read a whole variable
  };

  // `progress` outlives the object. `sample`: any state.
  ObligationSlot(liveness::Progress& progress, const eval::State& sample, const Scope& scope);

  [[nodiscard]] const Numbers& all() const { return all_; }
  // The first property with a conjunct that reads a whole variable, even if the scope omits it.
  [[nodiscard]] std::optional<std::size_t> wide_property() const { return wide_property_; }
  // Adds the accesses that advance the conjuncts which the step can affect, and returns those conjuncts.
  [[nodiscard]] Numbers AddAccesses(Footprint& step) const;
  [[nodiscard]] Footprint FootprintOf(const Numbers& conjuncts) const;

  // The state with the variable. Nothing: it violates a property already.
  [[nodiscard]] std::optional<eval::State> Begin(const eval::State& initial);
  // The state of the specification, with the obligations of these conjuncts. Before the end it leaves out those that
  // depend only on the last state.
  [[nodiscard]] Candidate Split(const eval::State& state, const Numbers& conjuncts, bool is_at_end = false) const;
  // The successor with the variable of `before`, updated at these conjuncts. Nothing: it violates a property.
  [[nodiscard]] std::optional<eval::State> Join(const eval::State& before, const Numbers& conjuncts,
                                                Candidate successor);
  // Marks conjuncts that the behavior meets if it ends here. The caller lets no later step change that.
  [[nodiscard]] eval::State Close(eval::State state, const Numbers& conjuncts) const;
  [[nodiscard]] Numbers ClosedAmong(const eval::State& state, Numbers conjuncts) const;

 private:
  // The values of the variable. Those from kFirstOpen on stand for the elements of `open_`, and are negated
  // once the conjunct is closed.
  static constexpr std::int64_t kFulfilled = 0;
  static constexpr std::int64_t kFirstOpen = 1;

  struct Readers {
    Numbers of_whole;
    std::map<eval::Value, Numbers, eval::ValueLess> of_key;
  };

  void AddConjunct(std::uint32_t number, const liveness::Obligations& conjunct, Footprint reads);
  [[nodiscard]] std::int64_t Intern(const liveness::Obligations& conjunct);

  liveness::Progress& progress_;
  std::uint32_t slot_;
  Numbers all_;
  std::vector<eval::Value> first_;  // by conjunct, before the initial state
  std::vector<Footprint> reads_;    // by conjunct
  std::vector<bool> is_of_end_;     // by conjunct: only the last state matters
  std::optional<std::size_t> wide_property_;
  std::vector<Readers> readers_;  // by variable
  std::vector<liveness::Obligations> open_;
  std::map<liveness::Obligations, std::int64_t> ids_;
};

}  // namespace kelpie::refine
