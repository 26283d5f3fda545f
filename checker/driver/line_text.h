// Keeps the meaning of `"text" \in DOMAIN event`, by which a mapping tells lines of plain text from lines with
// structure.
//
//   if (AsksForText(*module.spec)) line.log = WithoutLineText(line.log);
//
// A line with structure has its text too, in LogLine::parts. A mapping that asks gets such a line without it first.
#pragma once

#include <memory>

#include "checker/program/program.h"
#include "trace/value/event.h"

namespace kelpie::driver {

// Whether the expression, or any of the module, may depend on the presence of the field: `"text" \in S`, a call such as
// `Has("text")`, a comparison of the whole `event`, or `DOMAIN event` other than in a test for one name.
[[nodiscard]] bool AsksForText(const resolve::ResolvedSpec& module, const resolve::Expr& e);
[[nodiscard]] bool AsksForText(const resolve::ResolvedSpec& module);

// `log` itself if it is null or has no such text.
[[nodiscard]] std::shared_ptr<const trace::LogLine> WithoutLineText(std::shared_ptr<const trace::LogLine> log);

}  // namespace kelpie::driver
