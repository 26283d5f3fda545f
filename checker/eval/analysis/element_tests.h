// The tests with which the body of a loop begins. An element that fails one of them does not matter to the loop:
//
//   \E m \in msgs : m.type = "ask" /\ m.id = i /\ ...       \A m \in msgs : m.id # i
//   \A m \in msgs : m.to = n => ...                         {m \in msgs : m.id = i}
//
// The tests are in the order of evaluation, so one is evaluated only for the elements that pass those before it.
// Cost: O(nodes below the tests) for each of them.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

struct ElementTest {
  enum class Kind : std::uint8_t {
    kOfElement,   // it reads the element
    kEquality,    // key = wanted, where only `key` reads the element, and `wanted` is no constant
    kComparison,  // the same with #, < or the like; an index takes it for true, and checks only the types
    kOfContext,   // it is the same for all elements
    kSet,         // no test, but the set of a later variable; it is the same for all elements
  };
  Kind kind = Kind::kOfElement;
  program::NodeId node = program::kNoNode;
  bool truth = true;  // with which an element passes
  program::NodeId key = program::kNoNode;
  program::NodeId wanted = program::kNoNode;
  bool is_order = false;  // it compares integers
  // Of a kOfElement that passes only where f[element] # g[element]: the nodes f and g, which do not read the element.
  std::optional<std::pair<program::NodeId, program::NodeId>> differing = {};

  [[nodiscard]] bool has_key() const { return key != program::kNoNode; }
};

struct ElementTests {
  std::vector<ElementTest> all;             // they have no primes and no effects
  std::vector<program::SlotId> memo_slots;  // of the operators around them, to be cleared first
};

// The slots that one step of a loop sets: the variable, or all those of a tuple.
[[nodiscard]] std::vector<program::SlotId> SlotsOfElement(const program::Binder& binder, std::size_t slot);

// For one variable of a quantifier, a filter or a CHOOSE. With `body`, all other variables around that node are bound
// already.
[[nodiscard]] ElementTests FindElementTests(const program::Code& code, const program::Node& loop, std::size_t binder,
                                            std::size_t slot, program::NodeId body = program::kNoNode);

}  // namespace kelpie::eval
