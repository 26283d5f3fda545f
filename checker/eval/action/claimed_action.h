// What an event claims about a step, made of the specification's own values.
//
//   ClaimedAction claim{&paths, {Value::Int(2)}, {}};      // Put(2)
//   request.claim = &claim;
//
// A step satisfies the claim if its branch through Next takes an application of the operator with the claimed
// arguments, and binds each variable that the claim names to the claimed value. Absent arguments are searched for.
// The concrete and the symbolic search both follow a claim through these definitions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/code.h"
#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::eval {

// The part that a subformula of Next plays on the branch being followed.
struct Role {
  bool is_named = false;  // the operators that it applies name the step
  // The claimed application must be found inside it. One subformula of a branch has the claim at a time: where several
  // conjuncts could have it, each is tried in turn.
  bool has_claim = false;
  std::uint32_t claim_operand = 0;  // while a conjunction is walked: the operand that has the claim

  [[nodiscard]] Role Unnamed() const { return {false, has_claim}; }
  [[nodiscard]] Role WithoutClaim() const { return {is_named, false}; }
  [[nodiscard]] Role OfOperand(const program::Node& conjunction, std::size_t index) const {
    return {is_named && conjunction.c == index, has_claim && claim_operand == index};
  }
};

struct ClaimedAction {
  static constexpr std::size_t kBoundMax = 63;

  const program::ClaimPaths* paths = nullptr;        // null: any step of Next, with the `hints`
  std::vector<std::optional<Value>> parameters;      // by parameter index
  std::vector<std::pair<std::string, Value>> bound;  // by name of a bound variable; at most kBoundMax
  // The elements that a solver chose, by variable; a tuple stands under its first variable. An \E that has hints tries
  // only those, so that its set need not be listed.
  std::vector<std::pair<program::LocalId, Value>> hints = {};

  // Whether the search has to find an application of the operator. Every step is a step of Next itself.
  [[nodiscard]] bool needs_application() const { return paths != nullptr && !paths->is_next; }
  [[nodiscard]] bool MayBeIn(const program::Node& node) const { return paths->reaches[node.origin.index] != 0; }
  // One bit for each entry of `bound`.
  [[nodiscard]] std::uint64_t bound_bits() const { return (std::uint64_t{1} << bound.size()) - 1; }

  // The entry of `bound` that is about this variable.
  [[nodiscard]] std::optional<std::size_t> FindBound(program::LocalId local) const;
  // Whether one branch may bind several variables of the entry's name. The value then has to be that of one of them.
  [[nodiscard]] bool IsRepeated(std::size_t entry) const { return paths->repeated_names.contains(bound[entry].first); }
  // The only value that a bound variable can have; null: the claim leaves it open.
  [[nodiscard]] const Value* FixedValue(program::LocalId local, Role role) const;
  // The same for the element that variable `slot` of a binder takes, or for the whole tuple of a tuple binder.
  [[nodiscard]] std::optional<Value> FixedElement(const program::Binder& binder, std::size_t slot, Role role) const;
};

// The error of a search that finds the claimed operator only inside a formula that it evaluates as a whole.
[[nodiscard]] std::string UnfollowedClaimMessage(const program::Program& program, const ClaimedAction& claim);

}  // namespace kelpie::eval
