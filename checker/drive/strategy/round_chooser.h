// Chooses a whole run: a prefix by the strategies, and then rounds, each with a suffix that exposes its result.
//
//   RoundChooser chooser(strategies, lister);      // one for each adapter
//   chooser.BeginRun(number);
//   runner.RunToEnd(chooser);
//
// With one client, and in every fifth run, the prefix is the whole run.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/drive/inputs/input_effects.h"
#include "checker/drive/run/input_source.h"
#include "checker/drive/strategy/chooser.h"

namespace kelpie::drive {

class RoundChooser : public InputSource {
 public:
  // Both outlive the object.
  RoundChooser(Strategies& shared, InputLister& lister) : shared_(shared), lister_(lister), chooser_(shared) {}

  // `number` counts from 1.
  void BeginRun(std::uint64_t number);
  [[nodiscard]] Turn Next(const Situation& situation) override;

 private:
  [[nodiscard]] const Choice* Draw(const Position& position);
  // Writes, and a fault that one client sends as soon as its write has returned. Requires: two inputs remain.
  [[nodiscard]] Turn ChooseFaultRound(const Situation& situation);
  void PlanSuffix(const Position& position);
  [[nodiscard]] Turn ChooseRound(const Situation& situation);
  [[nodiscard]] Turn ChooseSingle(const Situation& situation);
  // Null: none was found.
  [[nodiscard]] const Choice* FindRead(const Position& position);

  Strategies& shared_;
  InputLister& lister_;
  Chooser chooser_;
  InputEffects effects_{lister_, shared_.random};
  eval::State before_round_;
  std::vector<InputRef> due_reads_;  // of what the last round has changed
  bool has_rounds_ = false;
  bool is_in_prefix_ = true;
  bool follows_round_ = false;
  bool has_observed_ = false;  // the last request was `observe`
  std::uint64_t remaining_ = 0;
  std::uint64_t suffix_remaining_ = 0;
};

}  // namespace kelpie::drive
