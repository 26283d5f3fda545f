// What makes two states one: nothing more than equality, a VIEW's value, or a SYMMETRY set's
// permutations of model values.
//
//   StateKey key(evaluator);
//   if (auto error = key.Prepare()) ...
//   Result<State> k = key.Of(state);     // equal for all states that stand for one another
//
// A VIEW that is a tuple, as most are, is looked at part by part. A state's key is the least of its images. Variables
// are looked at one after the other, those with the smallest values first, and each leaves the permutations that make
// its image the least: of large values few images are made.
// Memory: each value that was asked for, and the images that were made, once.
// Cost of Of: O(variables) where few permutations are left behind the first one, else O(permutations x variables); for
// a new value O(its parts) for each permutation that is left. Source: Specifying Systems, section 14.3.3 and 14.3.4.
#pragma once

#include <memory>
#include <span>
#include <unordered_set>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/store/row_layout.h"
#include "checker/explore/store/value_table.h"

namespace kelpie::explore {

class StateKey {
 public:
  // Without symmetry, only a VIEW takes states for one.
  explicit StateKey(eval::Evaluator& evaluator, bool with_symmetry = true);

  // Evaluates the model's SYMMETRY set, closed under composition; the error, if it has no value.
  [[nodiscard]] eval::Status Prepare();
  // The same as another one of the same program did, without evaluating anything.
  void PrepareAs(const StateKey& other);
  [[nodiscard]] eval::Result<eval::State> Of(const eval::State& state);
  // Forgets all images if they take more memory than this.
  void ForgetIfFull(std::size_t bytes_max);
  // How many values a key has; 0: states are their own keys, whatever Prepare finds.
  [[nodiscard]] std::size_t width() const {
    return program_.model->view || (with_symmetry_ && program_.model->symmetry) ? parts_.size() : 0;
  }
  // Every state is its own key.
  [[nodiscard]] bool is_plain() const { return permutations_.empty() && !program_.model->view; }

 private:
  // A variable, or an expression of the VIEW.
  struct Part {
    std::uint32_t slot = kNoNumber;
    resolve::ExprId expr;
  };
  // What permutations do to a value; the same for all its images.
  struct Shape {
    std::uint32_t part_count = 0;  // 0: not looked at yet
    bool is_moved = false;         // some image is another value
  };
  // The least image under some permutations, and which of them make it.
  struct Least {
    std::uint32_t image = 0;
    std::vector<std::uint32_t> by;
  };

  void AddParts(resolve::ExprId view, std::size_t depth);
  void CloseUnderComposition();
  void LookAtPermutations();
  [[nodiscard]] Shape ShapeOf(const eval::Value& value) const;
  void FindLeast(std::uint32_t number, std::span<const std::uint32_t> permutations, Least& least);
  // Of two different values.
  [[nodiscard]] bool IsBefore(std::uint32_t a, std::uint32_t b) const;
  // The number in Known::values of a value's image.
  std::uint32_t ImageOf(std::uint32_t number, std::size_t permutation);
  eval::Value Image(const eval::Value& value, std::size_t permutation);
  eval::Value MakeImage(const eval::Value& value, std::size_t permutation);

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  const bool with_symmetry_;
  std::vector<Part> parts_;
  std::vector<eval::Value> permutations_;
  std::vector<std::uint32_t> all_;                              // their indexes
  std::unordered_set<std::uint64_t> moved_;                     // model values that some of them moves, by ScalarBits
  struct KnownImage {
    std::uint32_t number;
    std::uint32_t permutation;
    std::uint32_t image;
  };
  struct Known {
    ValueTable values{1, false, ValueTable::Parts::kAsTheyAre};  // the parts of states are the store's
    std::vector<Shape> shapes;                                   // by number
    std::vector<KnownImage> images;
    NumberTable image_indexes;
  };
  std::unique_ptr<Known> known_ = std::make_unique<Known>();
  // Of the state being looked at; kept for their memory.
  std::vector<std::uint32_t> numbers_;  // of its values, then of their images
  std::vector<std::uint32_t> order_;
  Least least_;
  Least next_least_;
};

}  // namespace kelpie::explore
