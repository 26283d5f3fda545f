// Decides closed formulas with Z3's evaluator, which is far cheaper than its solver. Only the module kelpie-z3.so
// includes this file.
//
//   ClosedEvaluator evaluator(context);
//   if (const std::optional<bool> holds = evaluator.Decide(pool, terms)) ...
//
// A formula is closed if each of its unknowns is lifted, so that it has one value. Most guards of a trace are, and they
// have few shapes. Each shape is built once, with a parameter for each leaf, and a model gives the parameters their
// values. One thread.
#pragma once

#include <z3++.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/symbolic/term.h"

namespace kelpie::symbolic {

class ClosedEvaluator {
 public:
  explicit ClosedEvaluator(z3::context& context) : context_(context), model_(context) {}

  // Returns whether all the terms hold. None: the solver must decide that. Throws z3::exception.
  // Requires: all unknowns of the pool are lifted.
  [[nodiscard]] std::optional<bool> Decide(const TermPool& pool, std::span<const Term> terms);

 private:
  // Beyond so many nodes in all shapes, it forgets them.
  static constexpr std::size_t kNodesMax = 100'000;
  static constexpr std::size_t kNumeralsMax = 1024;

  struct Shape {
    z3::expr formula;
    std::vector<z3::func_decl> parameters;  // one for each leaf, in the order of `terms_`
  };

  [[nodiscard]] std::span<const Term> Conjuncts(const TermPool& pool, std::span<const Term> terms);
  [[nodiscard]] const z3::expr& Numeral(std::int64_t number);
  // Fills `terms_` and `places_`. False: a leaf has no value within 64 bits.
  [[nodiscard]] bool Collect(const TermPool& pool, std::span<const Term> roots);
  [[nodiscard]] const Shape& FindShape(const TermPool& pool, std::span<const Term> roots);
  [[nodiscard]] Shape Build(const TermPool& pool, std::span<const Term> roots);

  z3::context& context_;
  z3::model model_;
  std::unordered_map<std::u32string, Shape> shapes_;
  std::size_t node_count_ = 0;
  std::unordered_map<std::int64_t, z3::expr> numerals_;
  std::vector<Term> conjuncts_;
  std::vector<Term> terms_;            // of the query; each comes after its parts
  std::vector<std::uint32_t> places_;  // by the number of a term: its place in `terms_`, if it is there
};

}  // namespace kelpie::symbolic
