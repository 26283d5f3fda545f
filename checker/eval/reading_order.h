// The order in which CHOOSE and SetToSeq meet strings and model values: that in which they were read, as for TLC.
//
//   program.words_as_read = WordsAsRead(program);                 // x = "req" \/ x = "ack"
//   OrderAsRead(program.words_as_read, set.items());              // of {"ack", "req"}: 1, 0
//
// Everywhere else values are sorted by text (value_order.h); words that the specification does not have come last, by
// text.
//
// Source: TLC numbers each word when it first sees it. It reads the model file, then the identifiers of the root module
// and of those that it needs, then the strings of each module behind those of the modules that it needs. Parameters and
// the like of the modules that come with TLC are not known here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::eval {

using WordPlaces = std::vector<std::uint32_t>;  // by index of the Symbol; empty: all are sorted by text

// Cost: O(expressions log expressions).
[[nodiscard]] WordPlaces WordsAsRead(const program::Program& program);

// Might OrderAsRead move the element? It has a string or a model value in it. Cost: O(size).
[[nodiscard]] bool IsOrderedAsRead(const WordPlaces& places, const Value& element);

// Of more elements than this, the order stays that of the set: listing [S -> T] costs more than its first element does.
constexpr std::size_t kOrderedAsReadMax = 1000;

// Places of a set's elements in the order in which TLC has them. Requires: sorted by Compare. Cost: O(n log n)
// comparisons.
[[nodiscard]] std::vector<std::size_t> OrderAsRead(const WordPlaces& places, std::span<const Value> elements);

}  // namespace kelpie::eval
