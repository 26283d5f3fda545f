// What of a formula must be looked at again: of an invariant in a state that differs in places from one that satisfies
// it, of an action property's A in a step that differs from one that does.
//
//   const Increment increment = FindIncrement(code);
//   if (increment.form == Increment::Form::kForAll) ...   // only for the keys that changed
//
// Three forms, over sets that read no variable: \A x \in S : ..., by the places of variables that it reads, such as
// v[x].f[y], by operators that stand between, such as IsAlive(x) between it and clock[x], and by sets that x is asked
// to be in, or of a step by what it changes, as in v'[x] # v[x] => ...; v \in [S -> T]; v \subseteq S. Everything else
// is looked at as a whole, as is a formula with effects.
// What is not looked at again was true and cannot have changed: it reads the same values.
//
// The same for values that are derived from the state: of [x \in S |-> ...] and {x \in S : ...} the entries that read
// something else than in a state where the value is known.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

struct Increment {
  enum class Form : std::uint8_t { kWhole, kForAll, kFunctionSet, kSubset, kFunction, kFilter };
  Form form = Form::kWhole;
  program::NodeId root = program::kNoNode;
  // What the quantifiers, constructors or the filter at the top bind, outermost first.
  struct Bound {
    program::SlotId slot = 0;
    program::NodeId set = program::kNoNode;
    program::NodeId quantifier = program::kNoNode;
  };
  std::vector<Bound> bounds;
  program::NodeId body = program::kNoNode;
  program::NodeId once = program::kNoNode;  // a test of the body that does not read the last one: where false, all hold
  static constexpr program::SlotId kNoSlot = UINT32_MAX;
  // What the value before it is applied to: a bound variable, a literal, or something that may be any key.
  struct Access {
    bool is_literal = false;
    std::uint32_t index = 0;  // frame slot, or literal
    bool is_inner = false;    // a name that is bound further in; kNoSlot: no name
    friend bool operator==(const Access&, const Access&) = default;
  };
  // Of a set of which only elements matter that name a bound variable, as in {m \in messages : m.to = n /\ ...}.
  struct Selection {
    struct Test {
      program::NodeId node = program::kNoNode;  // of the element alone
      program::SlotId name = kNoSlot;           // that it must equal; kNoSlot: it must be true
      friend bool operator==(const Test&, const Test&) = default;
    };
    program::SlotId element = 0;
    std::vector<Test> tests;  // in text order
    friend bool operator==(const Selection&, const Selection&) = default;
  };
  static constexpr std::size_t kPlaceMax = 4;  // what lies deeper is read as a part of that
  using Place = std::vector<Access>;           // empty: the variable as a whole
  struct Read {
    std::uint32_t slot = 0;  // the variable; those of the next state stand behind
    Place place;
    // Only an operator's value is made of it, for a bound variable of the place: where that is as it was, nothing
    // changed.
    program::NodeId through = program::kNoNode;
    // Of `through` it is only asked whether this bound variable is in it, a set, or what it is there, a function: where
    // that is as it was for an element, nothing changed for it.
    std::optional<program::SlotId> member;
    // In the place of the variable: a function of the state that has a name.
    program::NodeId derived = program::kNoNode;
    std::optional<Selection> selection;  // of the set at the place
    std::uint64_t variables = 0;         // that it depends on, of either state, as VariableBit has them
    bool is_plain = true;                // neither of these two, and no inner step
    friend bool operator==(const Read&, const Read&) = default;
  };
  std::vector<Read> reads;  // kForAll, kFunction, kFilter
  // kForAll of v'[x] # v[x] => ...: this place, since there is nothing to ask where a step does not change it.
  std::optional<Read> changed;
};

// Of a read through an operator: how often that was asked, and how often it had not changed. Who never has another
// answer than yes is asked seldom.
struct ThroughCount {
  std::uint32_t asked = 0;
  std::uint32_t unchanged = 0;
  [[nodiscard]] bool is_worth_asking() const { return asked < 64 || unchanged * 8 > asked || asked % 64 == 0; }
};

// Cost: O(nodes).
[[nodiscard]] Increment FindIncrement(const program::Code& code, std::uint32_t variable_count);

// Of the body of an operator without parameters: kFunction, over sets that never change, kFilter, or kWhole.
[[nodiscard]] Increment FindDerivedIncrement(const program::Code& code, program::NodeId body,
                                             std::uint32_t variable_count);

// What a part of a formula reads of the variables, by names that are bound around it, all plain; nothing: it cannot be
// told.
[[nodiscard]] std::optional<std::vector<Increment::Read>> FindReads(const program::Code& code, program::NodeId part,
                                                                    std::vector<program::SlotId> bound,
                                                                    std::uint32_t variable_count);

}  // namespace kelpie::eval
