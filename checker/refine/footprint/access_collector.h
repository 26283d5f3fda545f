// The paths that one guard, assignment or invariant uses, with the values that its names have at present.
//
//   AccessCollector collector(terms, footprint);
//   collector.AddAssignment(slot, action.value());
//
// EXCEPT, `k :> v` with @@, a union or difference with known elements, and a function that is rebuilt with or without
// one key write single keys. Any other assignment writes the whole variable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "checker/observe/observation.h"
#include "checker/refine/footprint/access.h"
#include "checker/refine/footprint/term_evaluator.h"

namespace kelpie::refine {

class AccessCollector {
 public:
  using Term = program::Term;

  // `ignores_primes`: the formulas are those of a mapping, which only read the state after a step.
  AccessCollector(TermEvaluator& terms, Footprint& found, bool ignores_primes = false)
      : terms_(terms), found_(found), ignores_primes_(ignores_primes) {}

  void AddReads(const Term& term) {
    if (term.reads_state) Read(term);
  }
  void AddGuard(const program::ExpandedAction& guard);
  void AddAssignment(std::uint32_t slot, const Term& value) { Write({{slot}}, value); }
  // What the sets of an \E, or the arguments of the claimed application, read. Requires: the node is bound.
  void AddArguments(const program::ExpandedAction& binder);
  void AddInvariant(const Term& term);
  // Requires: the accesses of the step's action have been added.
  void AddFact(const observe::Fact& fact, bool is_after);
  // The accesses from `first` on belong to some branches only.
  void MarkUncertain(std::size_t first);

 private:
  static constexpr program::NameId kNoName = UINT32_MAX;
  struct Target {
    Access path;
    program::NameId old = kNoName;  // the @ that stands for its value
  };

  void Read(const Term& term);
  void ReadPrimed(const Term& term);
  // Of the test whether the key of `element` is in the set.
  void ReadMember(Access element, const Term& set);
  // Returns false unless the term is a path, its length or its head, perhaps plus or minus a known amount.
  bool ReadEqual(const Term& term, const eval::Value& value);
  [[nodiscard]] const Term* VariableIn(const Term& term) const;
  [[nodiscard]] Access At(std::uint32_t slot, const Term& key);
  [[nodiscard]] std::optional<Access> PathOf(const Term& term);

  void Write(const Target& target, const Term& value);
  [[nodiscard]] bool WriteConditional(const Target& target, const Term& value);
  [[nodiscard]] bool WriteGrowth(const Target& target, const Term& value);
  // Of two writes of one value into one key, the second usually replaces the first.
  void ForgetRepeatedAdditions(std::size_t first, const Term& value);
  [[nodiscard]] bool IsOld(const Target& target, const Term& term);
  // These return false, and may leave accesses behind, unless the value is the variable with other values at known
  // keys.
  [[nodiscard]] bool WriteKeys(std::uint32_t slot, const Term& value);
  [[nodiscard]] bool WriteUpdates(std::uint32_t slot, const Term& except);
  [[nodiscard]] bool WriteEntries(std::uint32_t slot, const Term& function);
  [[nodiscard]] bool WriteRebuilt(std::uint32_t slot, const Term& function);
  // `is_member`: afterwards, if the variable is a set.
  [[nodiscard]] bool WriteElements(std::uint32_t slot, const Term& set, std::optional<bool> is_member = std::nullopt);
  [[nodiscard]] bool WriteFiltered(std::uint32_t slot, const Term& filter);
  [[nodiscard]] bool WriteAt(const Target& target, const Term& value);
  Access& AddWrite(const Access& path);

  TermEvaluator& terms_;
  Footprint& found_;
  bool ignores_primes_;
  program::NameId each_ = kNoName;  // the k of an invariant \A k : P(k)
};

}  // namespace kelpie::refine
