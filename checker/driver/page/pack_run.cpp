#include "checker/driver/page/pack_run.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/driver/page/event_table.h"
#include "checker/driver/page/result_fields.h"
#include "checker/driver/page/step_table.h"
#include "checker/report/packed_run.h"

namespace kelpie::driver {

namespace {

using report::PackedRun;

// Returns the share of the available space that the run needs, or an estimate above 1.
double TryPack(const report::CheckCase& c, const CheckOptions& options, const EventTable& events, StepTable& steps,
               PackedRun& run) {
  constexpr std::size_t kTextBytesMax = 64U << 20U;  // of the events, and of the steps; a browser unpacks both
  const std::size_t event_bytes = events.SizeBytes(run.first_event);
  if (event_bytes > kTextBytesMax) return static_cast<double>(event_bytes) / kTextBytesMax;
  trace::file::JsonBuilder json;
  json.Object().Key("firstEvent").Number(run.first_event).Key("expressions").Array();
  for (std::size_t i = 0; i < run.expression_errors.size(); ++i)
    json.Object().Key("text").Text(options.page.expressions[i]).Key("error").Text(run.expression_errors[i]).End();
  if (!steps.Write(run.first_event, kTextBytesMax, json.End())) return 2;
  events.Write(run.first_event, json);
  WriteResultFields(c, steps.actions(), json);
  run.tables = report::PackText(json.End().text());
  run.lines = report::PackText(events.Lines(run.first_event));
  return static_cast<double>(run.size_bytes() * options.page.run_count) / PackedRun::kPageBytesMax;
}

PackedRun PackRun(const SpecSide& side, const CheckOptions& options, const report::CheckCase& c,
                  const KeptLines* kept) {
  constexpr std::uint64_t kLaterEventsMax = 100;
  PackedRun run;
  std::vector<StateFunction> columns;
  for (const std::string& text : options.page.expressions) {
    auto compiled = CompileExpression(c, text, "--eval", options);
    run.expression_errors.push_back(compiled ? "" : compiled.error());
    if (compiled) columns.push_back(std::move(*compiled));
  }
  StepTable steps(c, side, std::move(columns));
  const refine::CheckResult& result = c.result;
  const bool has_stopped = result.failed_at && result.failed_at->index > 0;
  const std::uint64_t end = has_stopped ? result.failed_at->index : result.event_count + result.ignored_count;
  // Another order may explain events that come long after the rejected one.
  const std::uint64_t last =
      has_stopped ? std::clamp(steps.LastEvent(), end, end + PageOptions::kEventsMax) + kLaterEventsMax : end;
  std::uint64_t count = std::min(end + 1 - std::min(steps.FirstEvent(), end + 1), PageOptions::kEventsMax);
  EventTable::Options shown{end + 1 - count, last, side.mapping.get(), kept};
  if (side.mapper && !options.shows_ignored)
    shown.is_step = [&side](const trace::file::LocatedEvent& line) { return side.mapper->IsStep(line); };
  const EventTable events(c, shown, steps.EventsWithActions());
  while (true) {
    run.first_event = end + 1 - count;
    const double fill = TryPack(c, options, events, steps, run);
    if (fill <= 1) return run;
    if (count <= 1) return {.omission = "Its states are too large for a page; --at prints them."};
    count = std::max<std::uint64_t>(static_cast<std::uint64_t>(0.9 * static_cast<double>(count) / fill), 1);
  }
}

}  // namespace

void AddPackedRun(const SpecSide& side, const CheckOptions& options, report::CheckCase& c, const KeptLines* kept) {
  PackedRun run;
  if (!c.result.way) {
    run.omission = "The check has found no state to show.";
  } else if (c.result.verdict == refine::Verdict::kConforms && !options.page.shows_pass) {
    run.omission = "Of many traces only the first ones and those that fail have them; check this one alone.";
  } else if (!c.result.bad_input) {
    run = PackRun(side, options, c, kept);
  }
  if (!c.result.bad_input) c.run = std::make_shared<const PackedRun>(std::move(run));
  c.result.way = nullptr;
}

}  // namespace kelpie::driver
