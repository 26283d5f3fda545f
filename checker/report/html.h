// Results as one HTML file for people: nothing loaded from elsewhere, light and dark, wide and narrow.
//
//   file.Commit(CheckHtml(cases, "nightly run 512"));
//
// The verdict and the reason come first, then the explorer of a check with CheckOptions::page, the conjuncts with their
// values, who wrote them, what was tried, the state, and what the trace exercised. What fails stands above what
// passes. The file is well-formed XML, too, so that any reader of either takes it.
// Invariants: the same results give the same bytes but for the time that a check took; conjuncts, values and the
// refused event are those of the JSON.
#pragma once

#include <string>
#include <vector>

#include "checker/report/json.h"

namespace kelpie::report {

[[nodiscard]] std::string CheckHtml(const std::vector<CheckCase>& cases, const std::string& title);

}  // namespace kelpie::report
