// Collects inputs that several clients may send at once.
//
//   RoundBuilder round(lister, situation, false);
//   if (round.Add(input, 0, tag)) ...
//   Turn turn = round.Take();
//
// Invariant: each input is enabled, a probe, or blocking in every possible state and every interleaving, also if other
// inputs fail. No session has calls on two clients.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checker/drive/run/input_source.h"

namespace kelpie::drive {

class RoundBuilder {
 public:
  static constexpr std::size_t kCallsMax = 6;      // of a round; and again of open and uncertain calls
  static constexpr std::size_t kNodesMax = 2'000;  // states within the interleavings; reached: the input is not added

  // Both outlive the object. `is_replay`: constraints do not bound the inputs.
  RoundBuilder(InputLister& lister, const Situation& situation, bool is_replay);

  [[nodiscard]] std::size_t free_client_count() const { return free_clients_.size(); }
  // `lane` counts the free clients. An input joins another lane if its session is there. False: it was not added.
  bool Add(const InputRef& input, std::size_t lane, std::size_t tag);
  [[nodiscard]] const std::vector<Call>& calls() const { return calls_; }
  // Whether the order of the calls changes an output or the state.
  [[nodiscard]] bool has_conflict() const { return has_conflict_; }
  [[nodiscard]] Turn Take();

 private:
  [[nodiscard]] bool IsBlockingAction(const Input& input) const {
    return !lister_.hello()[input.action].blocks.empty();
  }
  [[nodiscard]] bool ShareSession(const Input& a, const Input& b) const;
  // Null: the input must not be sent there.
  [[nodiscard]] const Offer* OfferIn(const eval::State& state, const InputRef& input);
  [[nodiscard]] bool SurvivesReplacement(const InputRef& input);
  // Rates the calls, and keeps them if all may be sent.
  [[nodiscard]] bool TryInterleavings(std::vector<Call> calls);

  InputLister& lister_;
  const Situation& situation_;
  bool is_replay_;
  std::vector<std::size_t> free_clients_;
  std::vector<Call> calls_;
  bool has_conflict_ = false;
  std::map<std::pair<std::uint64_t, InputRef>, std::optional<Offer>> offers_;  // by the hash of the state
};

}  // namespace kelpie::drive
