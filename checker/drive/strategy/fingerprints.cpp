#include "checker/drive/strategy/fingerprints.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

namespace kelpie::drive {

namespace {

// Sums of these must not cancel, so the mix has to reach all bits.
std::uint64_t MixFully(std::uint64_t first, std::uint64_t second) {
  std::uint64_t bits = first * 0x9e3779b97f4a7c15U + second + 1;
  bits = (bits ^ (bits >> 32U)) * 0xbf58476d1ce4e5b9U;
  bits = (bits ^ (bits >> 29U)) * 0x94d049bb133111ebU;
  return bits ^ (bits >> 32U);
}

}  // namespace

eval::Status Fingerprints::UseSymmetry(eval::Evaluator& evaluator) {
  const program::Program& program = evaluator.program();
  if (!program.model->symmetry) return std::nullopt;
  const eval::Result<eval::Value> set = evaluator.Evaluate(program.Body(*program.model->symmetry));
  if (!set.ok()) return set.error();
  const auto index_of = [this](const eval::Value& name) {
    return index_of_name_.try_emplace(name.ScalarBits(), index_of_name_.size()).first->second;
  };
  std::vector<std::vector<std::pair<std::uint32_t, std::uint32_t>>> generators;
  for (const eval::Value& function : set.value().is_set() ? set.value().items() : std::span<const eval::Value>()) {
    auto& moves = generators.emplace_back();
    for (std::size_t i = 0; function.is_function() && i < function.size(); ++i) {
      if (!function.Key(i).is_scalar() || !function.item(i).is_scalar()) continue;
      const std::uint32_t from = index_of(function.Key(i));
      moves.emplace_back(from, index_of(function.item(i)));
    }
  }
  permutations_.front().resize(index_of_name_.size());
  std::iota(permutations_.front().begin(), permutations_.front().end(), 0);
  std::set<std::vector<std::uint32_t>> known = {permutations_.front()};
  for (std::size_t i = 0; i < permutations_.size(); ++i) {
    for (const auto& moves : generators) {
      if (permutations_.size() == kPermutationsMax) return std::nullopt;
      std::vector<std::uint32_t> product = permutations_[i];
      for (const auto& [from, to] : moves) product[from] = permutations_[i][to];
      if (known.insert(product).second) permutations_.push_back(std::move(product));
    }
  }
  return std::nullopt;
}

std::size_t Fingerprints::HashesOf(const eval::Value& value) {
  const std::size_t count = permutations_.size();
  const std::size_t begin = hashes_.size();
  const auto [entry, is_new] = known_.try_emplace(value.hash(), begin);
  if (!is_new) return entry->second;
  if (value.is_scalar()) {
    hashes_.resize(begin + count, value.hash());
    const auto name = index_of_name_.find(value.ScalarBits());
    for (std::size_t p = 0; name != index_of_name_.end() && p < count; ++p)
      hashes_[begin + p] = MixFully(count, permutations_[p][name->second]);
    return begin;
  }
  hashes_.resize(begin + count, value.is_set() ? 1 : 2);
  for (std::size_t i = 0; i < value.size(); ++i) {
    const std::size_t item = HashesOf(value.item(i));
    const std::size_t key = value.is_set() ? item : HashesOf(value.Key(i));
    for (std::size_t p = 0; p < count; ++p) hashes_[begin + p] += MixFully(hashes_[key + p], hashes_[item + p]);
  }
  return begin;
}

void Fingerprints::ForgetIfLarge() {
  constexpr std::size_t kValuesMax = 1U << 20U;
  constexpr std::size_t kHashesMax = 1U << 23U;
  if (known_.size() < kValuesMax && hashes_.size() < kHashesMax) return;
  known_.clear();
  hashes_.clear();
}

Fingerprints::Canonical Fingerprints::OfStates(std::span<const eval::State> states) {
  const std::size_t count = permutations_.size();
  Canonical canonical;
  if (count == 1) {
    for (const eval::State& state : states) canonical.fingerprint += MixFully(0, eval::HashState(state));
    return canonical;
  }
  ForgetIfLarge();
  sums_.assign(count, 0);
  for (const eval::State& state : states) {
    of_state_.assign(count, 0);
    for (const eval::Value& value : state) {
      const std::size_t begin = HashesOf(value);
      for (std::size_t p = 0; p < count; ++p) of_state_[p] = MixFully(of_state_[p], hashes_[begin + p]);
    }
    for (std::size_t p = 0; p < count; ++p) sums_[p] += of_state_[p];
  }
  canonical.fingerprint = *std::ranges::min_element(sums_);
  for (std::uint32_t p = 0; p < count; ++p) {
    if (sums_[p] == canonical.fingerprint) canonical.permutations.push_back(p);
  }
  return canonical;
}

std::uint64_t Fingerprints::OfInput(const Canonical& states, const eval::Value& arguments) {
  if (states.permutations.empty()) return arguments.hash();
  const std::size_t begin = HashesOf(arguments);
  std::uint64_t least = UINT64_MAX;
  for (const std::uint32_t p : states.permutations) least = std::min(least, hashes_[begin + p]);
  return least;
}

}  // namespace kelpie::drive
