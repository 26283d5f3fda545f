// The order of the stages that turn the rules paired by name into the final draft.
#pragma once

#include <vector>

#include "checker/init/trials.h"

namespace kelpie::init {

struct FinishedDraft {
  Draft draft;
  std::vector<FirstMapping::Refuted> refuted;
};

[[nodiscard]] FinishedDraft MakeDraft(const Inputs& inputs, Trials& trials);

}  // namespace kelpie::init
