// Terms as a union of linear systems, and a solver that decides them without Z3.
//
//   LinearCases cases(pool);
//   cases.Require(condition);
//   const std::uint32_t leaf = cases.Name(sum);
//   for (const LinearSystem& one : cases.all()) ...
//
// An unknown of the pool keeps its index, and a Boolean one is 0 or 1. Any method may throw TooComplex.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "checker/symbolic/linear_system.h"
#include "checker/symbolic/solver.h"

namespace kelpie::symbolic {

class LinearCases {
 public:
  static constexpr std::size_t kCasesMax = 256;

  // The pool outlives the object, and gets no further unknown.
  explicit LinearCases(const TermPool& pool)
      : pool_(pool), unknown_count_(static_cast<std::uint32_t>(pool.unknowns().size())) {}

  void Require(Term condition) { Narrow(condition, true, all_); }
  // Returns a new unknown that equals the term. Of a Boolean term it is 0 or 1.
  [[nodiscard]] std::uint32_t Name(Term term);
  // Returns a new unknown that is the position of the condition which holds. Requires: exactly one does.
  [[nodiscard]] std::uint32_t NameChoice(std::span<const Term> conditions);

  // They may overlap, and some may have no solution.
  [[nodiscard]] std::vector<LinearSystem>& all() { return all_; }
  [[nodiscard]] std::uint32_t unknown_count() const { return unknown_count_; }

 private:
  using Systems = std::vector<LinearSystem>;
  using Sums = std::vector<std::pair<LinearSystem, Linear>>;

  void Narrow(Term term, bool truth, Systems& systems);
  // Each option narrows a copy of a system, and the results are united.
  template <typename Option>
  void Branch(std::size_t count, const Option& option, Systems& systems);
  void Compare(const TermNode& node, bool truth, Systems& systems);
  [[nodiscard]] Sums Evaluate(Term term, LinearSystem system);
  [[nodiscard]] Linear Combine(const TermNode& node, const Linear& a, const Linear& b, LinearSystem& system);
  // Of `unknown = value`, the unknown. Null: the term has another form.
  [[nodiscard]] const TermNode* FindEquated(Term term, std::int64_t value) const;
  void Equate(std::uint32_t name, const TermNode& unknown);
  void Spend();

  const TermPool& pool_;
  Systems all_ = Systems(1);
  std::uint32_t unknown_count_;
  std::map<std::pair<std::uint32_t, std::int64_t>, std::uint32_t> quotients_;  // by dividend and divisor
  std::size_t work_left_ = 200'000;
};

// Its answer is kUnknown for what is too complex. It has no cores.
[[nodiscard]] std::unique_ptr<Solver> MakeLinearSolver();

}  // namespace kelpie::symbolic
