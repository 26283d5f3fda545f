// Chooses the rules of a draft by replaying the log.
//
//   const FoundDraft found = SearchDraft(inputs, kinds, choices, trials, trials.points_left() / 2);
//
// It is a best-first search over drafts. A draft that explains the log up to the first line of an undecided kind has a
// successor for each rule of that kind. A draft that fails earlier has one for each repair. costs.h orders them.
#pragma once

#include <cstdint>

#include "checker/init/proposal/rule_choices.h"
#include "checker/init/trial/trials.h"

namespace kelpie::init {

struct FoundDraft {
  Draft draft;
  bool conforms = false;
  std::size_t reach = 0;  // the lines that it explains
  bool is_bug = false;    // it fails at a line after the rule of that line has held
};

// The result may reject the log, if a bug explains that better than any change of the rules.
// Limits: `points` of the trials' budget, a twelfth of them after the first draft that conforms, and 2,000 drafts.
// Without such a draft it also ends at Trials::is_search_over.
[[nodiscard]] FoundDraft SearchDraft(const Inputs& inputs, const Kinds& kinds, RuleChoices& choices, Trials& trials,
                                     std::uint64_t points);

}  // namespace kelpie::init
