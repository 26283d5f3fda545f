// Which repairs a text or a page shows. JSON lists all of them.
//
//   for (const refine::Repair* repair : ChooseRepairs(result.repairs)) Print(RepairText(*repair));
//
// Most faults can be mended in many ways, and only the later events tell which of them happened.
#pragma once

#include <vector>

#include "checker/refine/verdict.h"

namespace kelpie::report {

// Of those that help, in their order. The rules are in docs/violations.md.
[[nodiscard]] std::vector<const refine::Repair*> ChooseRepairs(const std::vector<refine::Repair>& repairs);

}  // namespace kelpie::report
