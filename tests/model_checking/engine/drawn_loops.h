// Draws formulas that loop over collections, and states that change those collections a little at a time.
//
//   DrawnFormulas formulas(choices, 300);   const std::string text = formulas.Formula();
//   DrawnSteps steps(choices, 300);         const eval::State state = steps.Next();
//
// S and T are sets of integers, M is a set of records, f maps integers to records, q and r are sequences of records,
// g maps two names to sets, h maps three numbers to earlier values of f or q, and k is an integer.
// A few records lack a field, or have a string in place of an integer.
//
// Two draws are never operands of one `+` or arguments of one call, because g++ and clang evaluate those in opposite
// orders, and a seed must give the same case with both.
#pragma once

#include <string>
#include <vector>

#include "checker/value/value.h"
#include "tests/support/chance.h"

namespace kelpie::test {

// The formula `\A binder : body`, whose binder introduces `name`.
struct Universal {
  std::string name;
  std::string binder;
  std::string body;
};

class DrawnFormulas {
 public:
  static constexpr const char* kHead = R"(---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Functions, Bags
VARIABLES S, T, M, f, q, r, g, h, k
Init == S = {} /\ T = {} /\ M = {} /\ f = <<>> /\ q = <<>> /\ r = <<>> /\ g = <<>> /\ h = <<>> /\ k = 0
None == [type |-> "a", id |-> 0, v |-> 0]
At(table, key) == IF key \in DOMAIN table THEN table[key] ELSE None
Ids == [n \in {"a", "b"} |-> {e.id : e \in {d \in M : d.type = n}}]
Eq(left, right) == left = right
Counts == [key \in DOMAIN f |-> f[key].v + 1]
)";

  // `size`: as of DrawnSteps.
  DrawnFormulas(Choices& choices, std::size_t size) : choices_(choices), size_(size) {}

  [[nodiscard]] std::string Formula();
  // A loop that matters only where two functions differ.
  [[nodiscard]] std::string Difference();
  // A loop whose body finds a record by CHOOSE.
  [[nodiscard]] std::string Lookup();
  // A loop that asks sets for several values of each element.
  [[nodiscard]] std::string Dependencies();
  // A large function, which is mostly a bag, with a small bag added or subtracted.
  [[nodiscard]] std::string BagSum();
  // A loop with a parameter or over pairs, whose guards stand in any order and in disjunctions.
  [[nodiscard]] std::string Guarded();
  // A \A that an inner \E mostly makes true.
  [[nodiscard]] Universal Witnessed();
  // These change only k.
  [[nodiscard]] std::string Action();
  [[nodiscard]] std::string ActionWithBranches();

 private:
  // A bound variable, by the integer and the record that it gives.
  struct Bound {
    std::string binder;
    std::string name;
    std::string integer;
    std::string record;
  };

  [[nodiscard]] std::string OneOf(const std::vector<std::string>& texts) { return choices_.Pick(texts); }
  [[nodiscard]] Bound Bind();
  [[nodiscard]] std::string Integer(bool is_innermost);
  [[nodiscard]] std::string Record(bool is_innermost);
  [[nodiscard]] std::string IntegerSet();
  [[nodiscard]] std::string Atom();
  [[nodiscard]] std::string Conjunction();
  [[nodiscard]] std::string Guards(int depth);
  [[nodiscard]] std::string Quantifier();
  [[nodiscard]] std::string Loop();
  [[nodiscard]] std::string Operation();

  Choices& choices_;
  std::size_t size_;
  std::vector<Bound> bound_;
  int name_count_ = 0;
};

class DrawnSteps {
 public:
  // The first state has about `size` elements in each collection.
  DrawnSteps(Choices& choices, std::size_t size);

  // Mostly the last state with one or two changes, and at times an earlier one.
  [[nodiscard]] eval::State Next();

 private:
  [[nodiscard]] eval::Value Integer();
  [[nodiscard]] eval::Value Record();
  [[nodiscard]] eval::Value ChangedSet(const eval::Value& set, const eval::Value& element);
  [[nodiscard]] eval::Value ChangedTable(const eval::Value& table);
  [[nodiscard]] eval::Value WithChangedItem(const eval::Value& sequence);
  [[nodiscard]] eval::Value ChangedSequence(const eval::Value& sequence, const eval::Value& other);
  [[nodiscard]] eval::Value ChangedCopies(const eval::State& state);
  void Change(eval::State& state);

  Choices& choices_;
  Choices copy_choices_;  // for h, so that the other variables do not depend on it
  std::size_t size_;
  bool has_odd_records_ = false;
  std::vector<eval::State> states_;
};

}  // namespace kelpie::test
