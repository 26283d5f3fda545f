// What a check does about the lines that its mapping neither takes nor declares.
//
//   GoOnPastUnknownLines(side, path, options);      // the engine checks as if they were declared
//   KeepUnknownLines(side.mapping->unknown_kinds(), side, c);
//   ListUnknownLines(attempt);
//   RefuseUnknownLines(c);                          // last, when the doubts and the verdict are settled
//
// A finished log is read once more for the list, so a check without such lines pays nothing for it. The lines of any
// other input are described as they come.
#pragma once

#include <string>

#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

// Whether the log cannot be read again for the list.
[[nodiscard]] bool ListsLinesAtOnce(const std::string& path, const CheckOptions& options);
// Before the first line. It does nothing without a mapping, or if that ignores other lines.
void GoOnPastUnknownLines(SpecSide& side, const std::string& path, const CheckOptions& options);
[[nodiscard]] bool HasUnknownLines(const SpecSide& side);
// Into `c.unknown`, unless there are none.
void KeepUnknownLines(const observe::UnknownKinds& kinds, const SpecSide& side, report::CheckCase& c);
// Reports the first such line of a followed log at once, since its check may never end. Returns whether there is one.
bool TellOfUnknownLine(const observe::UnknownKinds& kinds, const CheckOptions& options);
// Gives each case that has such lines all their kinds.
void ListUnknownLines(Attempt& attempt);
// Replaces the result by the refusal, unless it is an error, or a violation that precedes all these lines.
void RefuseUnknownLines(report::CheckCase& c);
// For the terminal: the refusal and the list of a side that has only mapped lines. Empty if none was unknown.
[[nodiscard]] std::string RefusalOfUnknownLines(const SpecSide& side);

}  // namespace kelpie::driver
