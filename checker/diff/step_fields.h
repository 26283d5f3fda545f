// Fills in the action and the fields of a step, without those that --ignore names.
#pragma once

#include "checker/diff/log_line.h"
#include "checker/diff/step.h"
#include "trace/diff/ignored_fields.h"

namespace kelpie::diff {

// From `step.observation`. An argument has its parameter's name, also if the event gave it by position.
void DescribeObserved(const program::Program& program, const trace::diff::IgnoredFields& ignored, Step& step);

// From the claims as they are written, for a run without a specification.
void DescribeWritten(const trace::Event& event, const observe::ValueReader& values,
                     const trace::diff::IgnoredFields& ignored, Step& step);

// From a line of a log without a mapping. Its arguments are the values that may be ids.
void DescribeLogLine(const LogLine& line, Step& step);

}  // namespace kelpie::diff
