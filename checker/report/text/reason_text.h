// A false formula as text: the formulas inside it that decide it, their values, and the events that set those.
//
//   out += ReasonText({conjunct.expr, conjunct.parts, span}, conjunct.causes, explanation, c, written);
//
// A formula is wrapped and never cut. Each value stands once, under the innermost formula that has it. JSON and the
// page also have what is left out here.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

// The elements of an explanation that need no further line.
using WrittenElements = std::set<const refine::BlamedElement*>;

[[nodiscard]] std::string ReasonText(const eval::ConjunctValue::Cause& formula,
                                     const std::vector<eval::ConjunctValue::Cause>& causes,
                                     const refine::Explanation& explanation, const CheckCase& c,
                                     WrittenElements& written);

// The formula in one line, without its comments.
[[nodiscard]] std::string FormulaText(const tla::Span& span, const CheckCase& c);
// The same, but a formula with a bulleted list keeps its lines, because their alignment is its meaning.
[[nodiscard]] std::string AlignedText(const tla::Span& span, const CheckCase& c);
// `lead`, the formula in as many lines as it needs, and `end` in a column of its own. It ends with a line break.
[[nodiscard]] std::string FormulaLines(const std::string& lead, const std::string& formula, const std::string& end);

}  // namespace kelpie::report
