// The order of the stages that make a draft.
#pragma once

#include <optional>
#include <vector>

#include "checker/init/trial/trials.h"

namespace kelpie::init {

struct FinishedDraft {
  Draft draft;
  std::vector<FirstMapping::Refuted> refuted;
};

// Nothing: no draft accepts the log, and neither the replay nor the names support the best one.
[[nodiscard]] std::optional<FinishedDraft> MakeDraft(const Inputs& inputs, Trials& trials);

}  // namespace kelpie::init
