// What a trace that conforms must still show at its end.
#pragma once

#include "checker/driver/check_options.h"
#include "checker/driver/input/event_stream.h"
#include "checker/report/results.h"

namespace kelpie::driver {

// Asserts that each event was read, and checked or ignored, and sets `c.input`. A late error of the stream rejects it.
void AccountForInput(const EventStream& events, report::CheckCase& c);

// --require-end
void RequireEnd(const refine::RunEnd& end, refine::CheckResult& result);

// For --assume-end. An incomplete last line may have done the pending work, unless the user accepts that doubt.
[[nodiscard]] bool HasCutOffLine(const trace::Doubts& of_reader, const CheckOptions& options);
[[nodiscard]] bool IsViolatedOnlyByEnd(const refine::CheckResult& result);
void DoubtAssumedEnd(refine::CheckResult& result);

}  // namespace kelpie::driver
