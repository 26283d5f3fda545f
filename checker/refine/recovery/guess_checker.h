// Checks the invariants and action properties in guessed states, where the search itself leaves them out.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/refine/recovery/split_formulas.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class GuessChecker {
 public:
  // Both outlive the object. Requires: the stepper has the program of `split`.
  GuessChecker(Stepper& stepper, const SplitProgram& split) : stepper_(stepper), split_(split) {}

  // If every state of `after` breaks something, explains all that the state with the fewest faults breaks. A conjunct
  // of an invariant counts once for each binding that makes it false, until that is true in all states.
  // `before`: the parents, or null if no step was forced.
  // Requires: the stepper has suspended the invariants that are false in `after`.
  [[nodiscard]] std::vector<Explanation> FindBroken(const Frontier* before, const Frontier& after);
  // The search explains a broken invariant by its first false conjunct. If that is a known one, this names the new one.
  void SkipKnownConjuncts(Explanation& why);

  // The invariants of which a conjunct had no value in some state.
  [[nodiscard]] const std::set<std::string>& undecided() const { return undecided_; }

 private:
  using Offenders = std::set<std::uint64_t>;  // the hashes of bindings

  struct Fault {
    Check check = Check::kInvariant;
    std::string name;
    resolve::ExprId conjunct;
    Offenders offenders = {};
  };

  [[nodiscard]] Offenders FindOffenders(const std::string& name, resolve::ExprId conjunct, const eval::State& state);
  void AddBrokenActions(const eval::State& before, const eval::State& after, std::vector<Fault>& faults);
  [[nodiscard]] Explanation Explain(const Fault& fault, const eval::State& before, const eval::State& after);

  Stepper& stepper_;
  const SplitProgram& split_;
  std::map<resolve::ExprId, Offenders> reported_;  // by conjunct
  std::set<std::string> undecided_;
};

}  // namespace kelpie::refine
