#include "checker/driver/settings.h"

#include <memory>
#include <utility>

#include "checker/driver/entity_options.h"
#include "checker/os/interrupt.h"
#include "checker/os/outside.h"

namespace kelpie::driver {

SearchSettings SearchSettingsOf(const CheckOptions& options) {
  SearchSettings settings{options.budget, EvalOptionsOf(options.evaluation, options.with_coverage), options.guards};
  // --at shows all states, and a checkpoint holds them.
  const bool needs_frontier = options.is_frontier_only || options.at > 0 || options.checkpoint.is_wanted();
  settings.budget.strategy = options.is_depth_first ? refine::Strategy::kDepthFirst
                             : needs_frontier       ? refine::Strategy::kFrontier
                                                    : refine::Strategy::kAdaptive;
  // These two read only a part of the run.
  if (options.at > 0 || options.follow) settings.budget.assumes_end = false;
  // An operation has three steps for its two events, and hidden steps have no event.
  if (options.page.is_wanted) settings.budget.kept_steps_min = 2 * PageOptions::kEventsMax;
  auto& is_interrupted = settings.guards.limits.solver.is_interrupted;
  if (!is_interrupted) is_interrupted = &os::Interrupt::is_met;
  return settings;
}

eval::EvalOptions EvalOptionsOf(const EvaluationOptions& options, bool with_coverage) {
  eval::EvalOptions converted;
  converted.limits = options.limits;
  converted.print = options.print;
  converted.outside = std::make_shared<os::ProcessOutside>(options.outside);
  converted.counts_truths = with_coverage;
  converted.use_caches = options.use_caches;
  return converted;
}

trace::order::MergeOptions MergeOptionsOf(const CheckOptions& options) {
  trace::order::MergeOptions reading;
  reading.allow_lost_causes = true;
  reading.lanes.reader.is_foreign = !options.maps.empty();
  reading.lanes.reader.keeps_stamps = options.keeps_time_stamps;
  reading.lanes.reader.skip_text = options.skip_text;
  reading.lanes.reader.unpacked_bytes_max = options.unpacked_bytes_max;
  reading.lanes.is_file_order = options.order == LineOrder::kFile;
  reading.adds_lost_nodes = reading.lanes.reader.salvage = options.salvage;
  // What was cut out of a longer trace begins at any seq, and names causes that were cut off.
  reading.allow_missing_causes = reading.lanes.reader.any_first_seq = options.budget.start.has_value();
  reading.lanes.fault = options.windows.fault;
  reading.is_audited = options.windows.is_audited;
  if (const std::size_t events = options.windows.events; events > 0) {
    reading.shared_window = reading.versioned_after = reading.undecided_window = events;
    reading.lanes.surveyed_after = reading.lanes.time_window_lines = reading.lanes.cursor_after = events;
    reading.lanes.reader.buffer_bytes = 64 * events;
  }
  return reading;
}

CheckOptions ForVerdictOnly(CheckOptions options) {
  options.follow = false;
  options.keeps_going = false;
  options.checkpoint = {};
  options.page = {};
  options.with_coverage = false;
  options.evaluation.print = nullptr;
  options.budget.repairs_max = 0;
  options.budget.finds_writers = false;
  options.budget.is_witness_wanted = false;
  options.budget.is_sensitivity_wanted = false;
  if (options.entities) {
    auto entities = std::make_shared<EntityOptions>(*options.entities);
    entities->failures_file.clear();
    entities->on_failure = nullptr;
    options.entities = std::move(entities);
  }
  return options;
}

}  // namespace kelpie::driver
