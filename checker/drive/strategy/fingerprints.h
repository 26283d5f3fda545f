// Fingerprints of states and inputs that are equal for those which the model's SYMMETRY makes alike.
//
//   const Fingerprints::Canonical of_state = fingerprints.OfStates(frontier);
//   const std::uint64_t of_pair = fingerprints.OfInput(of_state, arguments);
//
// A value is hashed under each permutation without building its images, and the least hash counts. Fingerprints guide
// the strategies and no verdict depends on them. Cost: O(permutations) for each part of a value that is new.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::drive {

class Fingerprints {
 public:
  static constexpr std::size_t kPermutationsMax = 720;  // reached: fewer states are taken for alike

  struct Canonical {
    std::uint64_t fingerprint = 0;
    std::vector<std::uint32_t> permutations;  // that give it
  };

  // Evaluates SYMMETRY. Without this call only equal values are alike.
  [[nodiscard]] eval::Status UseSymmetry(eval::Evaluator& evaluator);

  // The order of the states does not matter.
  [[nodiscard]] Canonical OfStates(std::span<const eval::State> states);
  [[nodiscard]] std::uint64_t OfInput(const Canonical& states, const eval::Value& arguments);

 private:
  // Where the hashes of a value under all permutations begin in `hashes_`.
  std::size_t HashesOf(const eval::Value& value);
  void ForgetIfLarge();

  std::unordered_map<std::uint64_t, std::uint32_t> index_of_name_;  // by ScalarBits
  std::vector<std::vector<std::uint32_t>> permutations_ = {{}};     // of those indices; the first is the identity
  std::unordered_map<std::uint64_t, std::size_t> known_;            // by hash
  std::vector<std::uint64_t> hashes_;
  std::vector<std::uint64_t> sums_;
  std::vector<std::uint64_t> of_state_;
};

}  // namespace kelpie::drive
