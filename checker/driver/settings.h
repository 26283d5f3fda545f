// Derives what the readers and the searches need from the options of a check.
#pragma once

#include "checker/driver/check_options.h"
#include "checker/eval/evaluator.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

// The arguments of a refine::Checker, OrderCheck or Stepper.
struct SearchSettings {
  refine::Budget budget;
  eval::EvalOptions eval;
  refine::GuardOptions guards;
};

[[nodiscard]] SearchSettings SearchSettingsOf(const CheckOptions& options);
[[nodiscard]] eval::EvalOptions EvalOptionsOf(const EvaluationOptions& options, bool with_coverage = false);
// Without what LogFields and `follow` add; TraceInput does that.
[[nodiscard]] trace::order::MergeOptions MergeOptionsOf(const CheckOptions& options);

// For a check of a finished trace of which only the verdict and its place are used. It prints and writes nothing.
[[nodiscard]] CheckOptions ForVerdictOnly(CheckOptions options);

}  // namespace kelpie::driver
