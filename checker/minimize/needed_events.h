// Which events a refused one needs: grown from that one, where leaving out would begin with all of them.
//
//   NeededEvents needed(judge, program, events, is_kept, why);
//   if (auto few = needed.Find(tries_max)) ...          // a subset of is_kept that is refused for the same reason
//
// The refused event is checked alone. Whatever is refused first then is so because of values that nobody wrote: the
// event that did in the whole trace is added, and so on until the last event is refused as before. Each round costs a
// check of the few events found so far. What comes out has no event that nobody asked for; it need not be the smallest.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/driver/refusal.h"

namespace kelpie::minimize {

class NeededEvents {
 public:
  // All outlive the object. The last event is the refused one.
  NeededEvents(const driver::EventJudge& judge, const report::CheckCase& refused,
               const std::vector<trace::Event>& events, const std::vector<bool>& is_kept)
      : judge_(judge), case_(refused), events_(events), is_kept_(is_kept) {}

  // Nothing: it did not come to an end within that many checks.
  [[nodiscard]] std::optional<std::vector<bool>> Find(const driver::Refusal& why, std::uint64_t tries_max);
  [[nodiscard]] std::uint64_t tries() const { return tries_; }

 private:
  // Adds who wrote what is otherwise there than in the whole trace. False: nobody is left.
  bool AddWriters(std::size_t at, const eval::State& now, const std::vector<observe::StatePath>& places,
                  std::vector<bool>& is_in) const;
  [[nodiscard]] std::optional<std::size_t> LastWriter(std::size_t before, const observe::StatePath& place,
                                                      const std::vector<bool>& is_in) const;
  [[nodiscard]] std::vector<observe::StatePath> PlacesOf(const refine::CheckResult& result) const;
  [[nodiscard]] std::size_t KeptBefore(std::size_t at) const;

  const driver::EventJudge& judge_;
  const report::CheckCase& case_;
  const std::vector<trace::Event>& events_;
  const std::vector<bool>& is_kept_;
  std::vector<eval::State> states_;  // behind each kept event of the whole trace; empty where there is none
  std::uint64_t tries_ = 0;
};

}  // namespace kelpie::minimize
