// Small concurrent runs of counters, queues, maps and locks, on which the reductions of the search over orders apply.
//
//   const OrderCase one = WorkloadCase(17);
//
// A run is a history or has causes, may have unknown outcomes and unlogged arguments, and half the runs have one
// step replaced. The specifications come with and without hidden steps, invariants and action properties.
#pragma once

#include <cstdint>
#include <string>

#include "tests/semantics/laws/order_case.h"

namespace kelpie::laws {

// `body` declares the variables and defines Init and Next. Inv and Prop are checked if it defines them.
[[nodiscard]] LawSpec LoadBody(const std::string& body, const std::string& model = "");
[[nodiscard]] OrderCase WorkloadCase(std::uint64_t seed);
// A history of the specification in which half the operations time out, and a third of those have no effect.
[[nodiscard]] OrderCase TimeoutCase(const LawSpec& spec, std::uint64_t seed);

}  // namespace kelpie::laws
