// The order of the stages that make a draft.
#pragma once

#include <vector>

#include "checker/init/trial/trials.h"

namespace kelpie::init {

struct FinishedDraft {
  Draft draft;
  std::vector<FirstMapping::Refuted> refuted;
};

[[nodiscard]] FinishedDraft MakeDraft(const Inputs& inputs, Trials& trials);

}  // namespace kelpie::init
