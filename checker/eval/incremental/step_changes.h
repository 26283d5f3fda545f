// Where a variable differs from what it was: found once for all who ask about one step.
//
//   const std::vector<ChangedPlace>* places = changes.Of(slot, before, after);   // null: many, or no function
//
// A place is the way to a value that is another object than before, through functions that have one DOMAIN: of
// v[x].f that alone changed the two steps x and "f". What is behind the last step changed as a whole.
// Cost: O(size of the blocks on the ways) once for two values, then O(1). Memory: two pairs of values a variable, which
// are held: an action property asks about the step before, too.
#pragma once

#include <array>
#include <vector>

#include "checker/eval/analysis/increment.h"
#include "checker/value/value.h"

namespace kelpie::eval {

struct ChangedPlace {
  struct Step {
    const Value* before;  // a function
    const Value* after;
    std::size_t index;  // of the item that differs
    [[nodiscard]] Value key() const { return after->Key(index); }
    // Without a copy of the key.
    [[nodiscard]] bool IsAt(const Value& scalar) const {
      if (after->is_sequence()) return scalar.is_same_object(key());
      return after->domain_ref().item(index).is_same_object(scalar);
    }
  };
  std::array<Step, Increment::kPlaceMax> steps;
  std::size_t depth = 0;  // at least 1
  const Value* before = nullptr;
  const Value* after = nullptr;
};

class StepChanges {
 public:
  explicit StepChanges(std::size_t variable_count) : variables_(variable_count) {}

  // Places point into values, whose parts an exploration replaces (Value::ShareParts): so they are forgotten with each
  // question to the evaluator, unless its owner says that nobody does that.
  void BeginQuestion() { question_ += are_parts_fixed_ ? 0 : 1; }
  void set_parts_fixed() { are_parts_fixed_ = true; }

  // In the order of the keys. The places stay until other values of the variable are asked for. Requires: the two are
  // not the same object.
  [[nodiscard]] const std::vector<ChangedPlace>* Of(std::uint32_t slot, const Value& before, const Value& after) {
    for (const Known& known : variables_[slot].known) {
      if (known.after.is_same_object(after) && known.before.is_same_object(before) && known.question == question_)
        return known.is_told ? &known.places : nullptr;
    }
    return Find(variables_[slot], before, after);
  }

 private:
  static constexpr std::size_t kPlacesMax = 8;  // of a variable; where more changed, nothing is gained
  struct Known {
    Value before = Value::Unset();
    Value after = Value::Unset();
    std::uint64_t question = 0;
    bool is_told = false;
    std::vector<ChangedPlace> places;
  };
  struct Variable {
    std::array<Known, 2> known;
    std::size_t found_count = 0;
  };
  const std::vector<ChangedPlace>* Find(Variable& variable, const Value& before, const Value& after);
  // Of functions of one DOMAIN. False: there are too many.
  static bool Add(const Value& before, const Value& after, ChangedPlace& way, std::vector<ChangedPlace>& places);

  std::vector<Variable> variables_;
  std::uint64_t question_ = 0;
  bool are_parts_fixed_ = false;
};

}  // namespace kelpie::eval
