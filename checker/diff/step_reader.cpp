#include "checker/diff/step_reader.h"

#include <algorithm>
#include <utility>

#include "checker/diff/step_fields.h"
#include "checker/report/text.h"
#include "trace/value/event_names.h"
#include "trace/value/lookup.h"

namespace kelpie::diff {

Result<std::unique_ptr<StepReader>> StepReader::Open(RunInput& input, const std::string& spec_file,
                                                     std::uint64_t horizon) {
  std::optional<driver::SpecSide> side;
  if (!spec_file.empty()) side = input.trace().LoadSide(spec_file);
  if (side && !side->checker) return Fail(side->c);
  if (side && side->mapping && side->mapping->entities()) {
    return Fail(
        input.trace().BadCase({"entities", "`kelpie diff` cannot use a mapping that defines Entities", "", "",
                               "use a mapping without it, for a specification of all ids; sets of runs (--base and "
                               "--head) can also be compared without a mapping"}));
  }
  driver::EventStream events = input.trace().Reopen();
  if (const auto& error = events.error()) return Fail(input.trace().UnreadableCase(*error));
  return std::make_unique<StepReader>(input, std::move(events), std::move(side), horizon);
}

StepReader::StepReader(RunInput& input, driver::EventStream events, std::optional<driver::SpecSide> side,
                       std::uint64_t horizon)
    : input_(input),
      events_(std::move(events)),
      side_(std::move(side)),
      operations_(side_ && side_->mapper ? &side_->mapper->use() : nullptr) {
  if (side_) observer_.emplace(side_->loaded.program, events_.merged().header());
  if (side_ && side_->mapping) {
    side_->mapping->KeepIgnoredText();
    if (input.compares_all_lines()) side_->mapping->UseUnknownLines(observe::Mapping::UnknownLineUse::kCount);
  }
  if (horizon > 0) causality_.emplace(horizon);
}

std::optional<std::int64_t> StepReader::TimeOf(const trace::Event& event) const {
  const trace::diff::IgnoredFields& ignored = input_.options().ignored;
  if (ignored.Has("time")) return std::nullopt;
  if (event.true_ns && !ignored.Has("true_ns")) return event.true_ns;
  if (event.hybrid_ns && !ignored.Has("hybrid_ns")) return event.hybrid_ns;
  if (event.wall_ns && !ignored.Has("wall_ns")) return event.wall_ns;
  if (event.true_ns || event.hybrid_ns || event.wall_ns) return std::nullopt;
  return events_.written().time ? events_.written().time : events_.written().stamp_ns;
}

trace::file::ReadWarnings StepReader::Warnings() const {
  trace::file::ReadWarnings warnings = events_.merged().Warnings();
  if (side_ && side_->mapping) {
    for (trace::Doubt& doubt : side_->mapping->audit().SimilarLineWarnings()) warnings.push_back(std::move(doubt));
    warnings = side_->mapper->line_doubts().WithoutDeclared(std::move(warnings));
    for (trace::Doubt& doubt : side_->mapper->Doubts()) warnings.push_back(std::move(doubt));
  }
  std::erase_if(warnings, [this](const trace::Doubt& doubt) { return input_.IsSettled(doubt); });
  return warnings;
}

std::span<const observe::IgnoredLines> StepReader::ignored_lines() const {
  if (!side_ || !side_->mapping) return {};
  return side_->mapping->ignored();
}

Result<bool> StepReader::Next(Step& step) {
  while (trace::Event* const next = events_.Next()) {
    if (Result<void> noted = input_.NoteEvent(events_.where().index); !noted) return tl::unexpected(noted.error());
    trace::Event& event = *next;
    if (causality_ && side_ && !side_->mapping) clocks_.Learn(event);
    Causality::Past past = causality_ ? causality_->PastOf(event) : Causality::Past();
    digest_.Add(events_.written());
    Result<bool> is_step = observe_line_ ? ReadLogLine(event, past, step) : ReadEvent(event, past, step);
    if (!is_step) return is_step;
    if (causality_) causality_->Note(event, past, step_count_);
    if (!*is_step) continue;
    // The next event is read into the memory of the one that this step held.
    if (step.is_checkable && !side_->mapping) std::swap(step.translated.event, event);
    step.ticks = std::exchange(ticks_, {});
    return true;
  }
  if (const auto& error = events_.error()) return Fail(input_.trace().UnreadableCase(*error));
  while (const auto operation = operations_.TakeOldest()) {
    step.ticks.clear();
    Result<bool> is_step = ReadOperation(*operation, nullptr, step);
    if (!is_step || *is_step) return is_step;
  }
  return false;
}

Result<bool> StepReader::ReadLogLine(const trace::Event& event, Causality::Past& past, Step& step) {
  const DiffOptions& options = input_.options();
  const trace::file::LocatedEvent& written = events_.written();
  const std::optional<LogLine> line = DescribeLine(written.event, options);
  step.translated.ignored_kind.clear();
  Result<bool> is_step = side_ ? ReadEvent(event, past, step) : line && line->is_record;
  step.line_keys.clear();
  if (!is_step || !line) return is_step;
  for (const LineValue& value : line->values) {
    if (std::ranges::count(options.latencies, value.name, &NamedLatency::argument) > 0)
      step.line_keys.emplace_back(value.name, value.text);
  }
  // A label is no value of its line, but --latency may name it too.
  for (const auto& [name, value] : written.event.claims.front().args.named) {
    if (value.kind() == trace::ValueKind::kString &&
        std::ranges::count(options.latencies, name, &NamedLatency::argument) > 0)
      step.line_keys.emplace_back(name, value.text());
  }
  ReadLine read{*line, events_.where(), written.time ? written.time : written.stamp_ns};
  Step whole;
  if (side_ && side_->mapper) {
    read.use = &side_->mapper->use();
    read.is_operation = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
    read.step = *is_step && !read.is_operation ? &step : nullptr;
    if (!read.is_taken()) read.ignored_kind = step.translated.ignored_kind;
    if (read.step != nullptr && step.is_checkable && !options.ignored.names().empty()) {
      std::swap(whole.observation, step.observation);
      DescribeObserved(*side_->loaded.program, {}, whole);
      std::swap(whole.observation, step.observation);
      read.step = &whole;
    }
  } else if (!side_ && *is_step) {
    DescribeLogLine(*line, step);
    step.where = events_.where();
    Number(event, event, past, step);
    step.time_ns = TimeOf(event);
  }
  observe_line_(read);
  return is_step;
}

Result<bool> StepReader::ReadEvent(const trace::Event& event, Causality::Past& past, Step& step) {
  using Kind = trace::EventKind;
  if (event.kind == Kind::kMark || event.kind == Kind::kEnd) return false;
  if ((event.kind == Kind::kCall || event.kind == Kind::kReturn) && !event.operation.empty()) {
    const auto has_steps = [this](const trace::Claim& claim) {
      return !claim.steps.empty() && (!observer_ || claim.spec.empty() || claim.spec == observer_->claimed_spec());
    };
    if (std::ranges::none_of(event.claims, has_steps)) return ReadOperationEnd(event, past, step);
  }
  if (event.kind == Kind::kLost) {
    step.action = "(lost)";
    step.fields.clear();
    step.is_checkable = false;
  } else {
    Result<bool> is_step = Translate(event, step);
    if (!is_step || !*is_step) return is_step;
    Result<bool> is_tick = RemoveReadings(event, step);
    if (!is_tick) return is_tick;
    if (*is_tick) {
      ticks_.push_back(std::exchange(step, {}));
      ticks_.back().where = events_.where();
      ticks_.back().translated.event = event;
      return false;
    }
  }
  step.where = events_.where();
  Number(event, event, past, step);
  step.time_ns = TimeOf(event);
  past.assign(1, step.number);
  return true;
}

Result<bool> StepReader::ReadOperationEnd(const trace::Event& event, Causality::Past& past, Step& step) {
  if (event.kind == trace::EventKind::kCall) {
    if (operations_.Call(event, events_.where(), past, TimeOf(event))) return false;
    return Reject({"repeated-call", "an operation is called again before it returned", event.operation, "", ""});
  }
  const auto operation = operations_.Return(event, events_.where());
  if (!operation) {
    if (observer_ ? trace::ClaimAbout(event, observer_->claimed_spec()) == nullptr : event.claims.empty()) return false;
    return Reject({"return-without-call", "an operation returns that was not called", event.operation, "", ""});
  }
  Result<bool> is_step = ReadOperation(*operation, &event, step);
  if (is_step && *is_step) Causality::Join({step.number}, past);
  return is_step;
}

Result<bool> StepReader::ReadOperation(const OpenOperations::Operation& operation, const trace::Event* result,
                                       Step& step) {
  if (operation.contradiction) return Reject(*operation.contradiction);
  Result<bool> is_step = Translate(operation.event, step);
  // A failed operation has no effect, so `check` never asks the mapping for its result.
  if (!is_step && operation.outcome == trace::Outcome::kFailed) {
    step.action = "(failed operation)";
    step.fields.clear();
    is_step = true;
  }
  if (!is_step || !*is_step) return is_step;
  if (Result<bool> removed = RemoveReadings(operation.event, step); !removed) return removed;
  step.where = operation.where;
  step.is_checkable = false;  // it takes effect anywhere between its ends
  if (!input_.options().ignored.Has("outcome")) {
    step.fields.push_back({.kind = Field::Kind::kLine,
                           .name = "outcome",
                           .value = eval::Value::String(trace::NameOf(operation.outcome)),
                           .is_text = true});
  }
  Number(operation.event, result != nullptr ? *result : operation.event, operation.past, step);
  const std::optional<std::int64_t> begin_ns = operation.call_ns;
  step.time_ns = result != nullptr ? TimeOf(*result) : begin_ns;
  std::int64_t duration_ns = 0;
  if (result != nullptr && begin_ns && step.time_ns && !__builtin_sub_overflow(*step.time_ns, *begin_ns, &duration_ns))
    step.duration_ns = duration_ns;
  return true;
}

Result<bool> StepReader::Translate(const trace::Event& event, Step& step) {
  const trace::diff::IgnoredFields& ignored = input_.options().ignored;
  step.is_checkable = side_.has_value();
  if (!side_) {
    DescribeWritten(event, written_values_, ignored, step);
    return !event.claims.empty();
  }
  if (side_->mapping) {
    eval::Result<observe::SaidEvent> translated = side_->mapper->MapLine(event, events_.where());
    if (!translated.ok() && side_->mapping->OtherLineOf(translated.error()) != nullptr) {
      return Reject({"other-line", "no rule takes this line, and IgnoredLines does not describe it", "", "",
                     "add a rule for such lines, or describe them in IgnoredLines if they are no steps"});
    }
    if (!translated.ok()) {
      return tl::unexpected<Failure>({"bad-mapping", PlaceText(events_.where()) +
                                                         ": the mapping cannot read this event\n" +
                                                         report::ErrorText(translated.error(), *side_->c.sources)});
    }
    step.translated = std::move(translated.value());
    side_->mapping->NoteIgnored(step.translated, events_.where().file, events_.where().line);
  }
  const trace::Event& claimed = side_->mapping ? step.translated.event : event;
  if (const auto bad = observer_->Observe(claimed, step.translated.terms, step.observation)) return Reject(*bad);
  if (step.observation.is_seen) DescribeObserved(*side_->loaded.program, ignored, step);
  return step.observation.is_seen;
}

Result<bool> StepReader::RemoveReadings(const trace::Event& event, Step& step) {
  if (clocks_.names().empty() || step.fields.empty()) return false;
  Step compared;
  if (const auto bad = observer_->Observe(clocks_.WithoutReadings(event), {}, compared.observation))
    return Reject(*bad);
  DescribeObserved(*side_->loaded.program, input_.options().ignored, compared);
  const bool has_update = std::ranges::count(step.fields, Field::Kind::kUpdate, &Field::kind) > 0;
  step.fields = std::move(compared.fields);
  return has_update && step.fields.empty() && step.observation.steps.size() == 1;
}

void StepReader::Number(const trace::Event& first, const trace::Event& last, const Causality::Past& past, Step& step) {
  step.number = ++step_count_;
  step.predecessors = past;
  has_simulated_time_ = has_simulated_time_ || (last.true_ns && !input_.options().ignored.Has("true_ns"));
  step.duration_ns.reset();
  step.hybrid_ns = last.hybrid_ns;
  if (step.hybrid_ns) *step.hybrid_ns += last.uncertainty_ns;
  step.after_ns.reset();
  const std::optional<std::int64_t>& error_ns = events_.merged().header().clock_error_ns;
  std::int64_t after_ns = 0;
  if (error_ns && first.hybrid_ns && !__builtin_sub_overflow(*first.hybrid_ns, *error_ns, &after_ns))
    step.after_ns = after_ns;
}

tl::unexpected<Failure> StepReader::Reject(const observe::BadInput& bad) const {
  const bool is_named = bad.found.empty() || bad.message.find(bad.found) != std::string::npos;
  return Fail(bad.code, PlaceText(events_.where()), is_named ? bad.message : bad.message + ": " + bad.found, bad.hint);
}

}  // namespace kelpie::diff
