#include "checker/driver/input/trace_input.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/log/line_use.h"
#include "checker/driver/log/log_fields.h"
#include "checker/driver/log/log_lines.h"
#include "checker/load/ignored_files.h"
#include "checker/load/spec_choice.h"
#include "checker/os/interrupt.h"
#include "checker/os/worker_pool.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "trace/file/log/line_time.h"
#include "trace/file/log/line_time_scale.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

auto FieldsReadBy(const load::MappingFiles& mappings) {
  std::vector<LineUse> uses;
  for (const resolve::ResolvedSpec* module : mappings.All()) uses.emplace_back(*module);
  const bool reads_time =
      std::ranges::any_of(mappings.All(), [](const auto* module) { return observe::ReadsLineTime(*module); });
  return [uses = std::move(uses), reads_time](const std::string& field) {
    if (field == trace::file::kLineTimeField) return reads_time;
    return std::ranges::any_of(uses, [&](const LineUse& use) { return use.MayRead(field); });
  };
}

}  // namespace

TraceInput::TraceInput(Reading reading, CheckOptions options, InputSource source)
    : given_(std::move(reading)),
      options_(std::move(options)),
      following_(source.following),
      own_fields_(std::make_shared<trace::file::OwnFields>(given_.own_fields)),
      pipe_copy_(std::move(source.copy)) {
  const bool can_start_over = source.is_corrected && is_complete_file() && !options_.checkpoint.is_wanted();
  if (!can_start_over) reach_ = trace::file::LateLines::Reach::kAny;
  KELPIE_ASSERT(options_.follow == (following_ != nullptr), "exactly a followed trace has something to wait with");
  if (following_ != nullptr) follower_ = following_->NewFollower(path(), !options_.maps.empty());
  if (!shared_ && is_complete_file()) shared_ = std::make_shared<SharedLog>(options_);
  if (given_.is_file_order) options_.order = LineOrder::kFile;
  options_.constants.insert(options_.constants.end(), given_.constants.begin(), given_.constants.end());
  if (source.takes_shortcuts) is_scattered_ = std::make_shared<std::atomic<bool>>(false);
  allows_shortcuts_ = source.takes_shortcuts && is_complete_file();
  if (source.takes_shortcuts) history_ = std::make_shared<SearchHistory>(allows_shortcuts_);
}

TraceInput::TraceInput(std::string path, CheckOptions options, Following* following)
    : TraceInput(Reading{std::move(path)}, std::move(options), InputSource{following}) {}

trace::order::MergeOptions TraceInput::MergeOptionsOfReading() const {
  trace::order::MergeOptions merge = MergeOptionsOf(options_);
  trace::file::ReaderOptions& reader = merge.lanes.reader;
  reader.log.later_parts = given_.later_parts;
  reader.left_out = given_.left_out;
  reader.stamp_order = given_.stamp_order;
  reader.late_lines = std::make_shared<trace::file::LateLines>(
      trace::file::LateLines{.reach = reach_,
                             .finds_ignored_lines = given_.finds_ignored_lines,
                             .is_followed = options_.follow,
                             .has_released_lanes = given_.placement == Placement::kAsReleased});
  if (given_.copy_of_pipe) {
    reader.pipe_name = given_.copy_of_pipe->name();
    reader.pipe_copy_path = path();
  }
  reader.resent_lines = given_.resent_lines;
  if (!options_.maps.empty()) reader.is_step = StepTestForReader();
  reader.reports_each_late_line = given_.is_order_guessed;
  reader.keeps_stamps = reader.keeps_stamps || given_.keeps_stamps;
  if (given_.is_plain_log) reader.is_foreign = reader.is_verbatim = true;
  reader.own_fields = own_fields_;
  if (shared_) reader.cache = shared_->cache;
  if (pipe_copy_) reader.copy = PipeCopy::Writer(pipe_copy_);
  return merge;
}

const EventStream* TraceInput::Peek() {
  Opened& events = peeked_ ? *peeked_ : peeked_.emplace(Open());
  return events ? &*events : nullptr;
}

void TraceInput::SetStampOrder(std::shared_ptr<const trace::file::StampOrder> order) {
  given_.stamp_order = std::move(order);
  peeked_.reset();
}

TraceInput::Opened TraceInput::Open(Specs specs) {
  if (std::optional<Opened> peeked = std::exchange(peeked_, std::nullopt)) return std::move(*peeked);
  loaded_side_.reset();
  step_test_ = std::make_shared<trace::file::IsStep>();
  header_ = {};
  sources_ = std::make_shared<tla::SourceMap>();
  reading_ = MergeOptionsOfReading();
  reading_.is_scattered = is_scattered_;
  was_scattered_ = is_scattered_ && *is_scattered_;
  constexpr std::uint64_t kThreadAfter = 2'000;  // events; a shorter trace gains nothing
  if (os::CoreCount() >= 2 * options_.jobs && os::HasIdleCore()) reading_.thread_after = kThreadAfter;
  own_field_count_ = own_fields_->count();
  // If it fails, the error says what is missing.
  if (following_ != nullptr) (void)following_->WaitForStart(path(), !options_.maps.empty());
  Failure failure = LoadMappings();
  if (!failure) {
    trace::file::ReaderOptions& reader = reading_.lanes.reader;
    reader.reads_field = FieldsReadBy(mappings());
    reader.ignored_files = load::ReadIgnoredFiles(mappings().All());
    reader.late_lines->are_all_steps = mappings().Defines("EntityTick");
    reader.keeps_stamps = reader.keeps_stamps || reader.reads_field(std::string(trace::file::kLineTimeField));
    if (reader.is_foreign)
      reader.stamp_meanings = std::make_shared<trace::file::StampMeanings>(path(), reader, given_.stamp_choice);
  }
  // LogFields says how to read the trace, which then has no header that the specifications could depend on.
  if (!failure && has_log_fields_) failure = ChooseSpecs(specs);
  if (!failure && has_log_fields_) failure = UseLogFields();
  if (failure) return tl::make_unexpected(std::move(*failure));
  ShareLineTime(specs);

  EventStream events(path(), WaitingOptions());
  if (const std::optional<StreamError>& error = events.error()) return tl::make_unexpected(UnreadableCase(*error));
  failure = FindMissingNode(events.merged());
  if (!failure && !has_log_fields_) {
    header_ = events.CheckedHeader();
    failure = ChooseSpecs(specs);
    // Several specifications may run on threads, beside which no further side may be loaded.
    const bool has_header = std::ranges::any_of(events.merged().files(), &trace::order::FileFacts::has_header);
    // A reader that asks about each line has loaded them by then.
    const bool asks_each_line = given_.finds_ignored_lines || (given_.stamp_order && given_.stamp_order->sorts_lines &&
                                                               reach_ != trace::file::LateLines::Reach::kNone);
    if ((spec_files_.size() == 1 || asks_each_line) && !has_header) *step_test_ = LazyStepTest();
    reading_.lanes.reader.late_lines->is_ignored.clear();
  }
  if (!failure) return events;
  AddReadWarnings(events.merged().Warnings(), failure->result);
  return tl::make_unexpected(std::move(*failure));
}

void TraceInput::ShareLineTime(Specs specs) {
  trace::file::ReaderOptions& reader = reading_.lanes.reader;
  if (!given_.shares_line_time || !reader.reads_field(std::string(trace::file::kLineTimeField))) return;
  const trace::file::IsStep is_taken = LazyStepTest();
  bool has_specs = has_log_fields_;
  const auto is_step = [&](const trace::file::LocatedEvent& line) {
    if (!std::exchange(has_specs, true)) (void)ChooseSpecs(specs);  // Open repeats that, and reports a failure
    return is_taken(line);
  };
  // A followed log may get its first step later.
  const bool counts_all_logs = options_.follow || reader.late_lines->are_all_steps;
  reader.line_time_scale = std::make_shared<const trace::file::LineTimeScale>(
      trace::file::FindLineTimeScale(path(), reader, is_step, counts_all_logs));
}

bool TraceInput::moves_line_times() const {
  const auto& scale = reading_.lanes.reader.line_time_scale;
  return scale && scale->shifts_any_log();
}

bool TraceInput::LearnedOwnField() {
  return std::exchange(own_field_count_, own_fields_->count()) < own_fields_->count() && is_complete_file();
}

bool TraceInput::Correct(const std::vector<report::CheckCase>& cases) {
  const bool is_misread = LearnedOwnField() || FoundScattered() || FoundLateLines();
  if (is_misread && history_) history_->Forget();
  return is_misread || (history_ && history_->NeedsRetry()) || NeedsAllStates(cases);
}

Reading TraceInput::corrected_reading() const {
  Reading reading = given_;
  reading.reach = reach_;
  reading.own_fields = *own_fields_;
  reading.shared = shared_;
  return reading;
}

// Whether a stream has failed because the window of its merge was too small.
bool TraceInput::FoundScattered() const {
  return is_scattered_ && *is_scattered_ && !was_scattered_ && !trace::file::IsReadOnce(path());
}

bool TraceInput::FoundLateLines() {
  const std::shared_ptr<trace::file::LateLines>& late = reading_.lanes.reader.late_lines;
  return late && std::exchange(reach_, late->reach) < late->reach;
}

// True once if a search without shortcuts might decide one of the cases. Later checkers take none.
bool TraceInput::NeedsAllStates(const std::vector<report::CheckCase>& cases) {
  const auto is_decided = [](const report::CheckCase& c) {
    return c.result.verdict == refine::Verdict::kConforms || c.result.verdict == refine::Verdict::kViolates;
  };
  if (!std::exchange(has_taken_shortcut_, false) || std::ranges::all_of(cases, is_decided)) return false;
  allows_shortcuts_ = false;
  return !os::Interrupt::is_met() && !refine::TimeLimit::IsReached(options_.budget.time_limit);
}

SpecSide TraceInput::LoadSide(const std::string& spec_file) {
  if (loaded_side_ && loaded_side_->c.spec_file == spec_file) return *std::exchange(loaded_side_, std::nullopt);
  // With several mappings, LogLines may find another header in a table than the check does.
  SpecSide side = SpecSide::Load(spec_file, path(), header_, options_, mappings(), *sources_, spec_files_.size() > 1,
                                 options_.maps.size() == 1 ? shared_.get() : nullptr, history(), given_.later_parts);
  side.c.sources = sources_;
  if (side.mapping) side.mapping->ReadAs(given_.line_choices);
  if (side.mapping && options_.shows_ignored) side.mapping->KeepIgnoredText();
  if (side.checker && allows_shortcuts_) side.checker->AllowEarlyNarrowing(has_taken_shortcut_);
  return side;
}

EventStream TraceInput::Reopen() const {
  KELPIE_ASSERT(!trace::file::IsReadOnce(path()), "a pipe is read only once");
  return {path(), WaitingOptions()};
}

const load::MappingFiles& TraceInput::mappings() const {
  KELPIE_ASSERT(mappings_.has_value(), "the input is open");
  return *mappings_;
}

report::CheckCase TraceInput::BadCase(observe::BadInput bad, std::optional<refine::EventReference> where) const {
  report::CheckCase c;
  c.trace = path();
  c.sources = sources_;
  refine::VerdictBuilder::RejectInput(c.result, std::move(bad), std::move(where));
  return c;
}

std::optional<trace::file::StampOrder> TraceInput::FindStampOrder(const std::string& path) {
  trace::file::ReaderOptions reader = reading_.lanes.reader;
  reader.copy = nullptr;
  reader.wait = nullptr;
  if (!reader.stamp_order && reader.envelope && reader.envelope->has_time) {
    reader.stamp_order = std::make_shared<const trace::file::StampOrder>(
        trace::file::StampOrder{.stated_clock = trace::file::TimeStamp::Clock::kUtc});
  }
  return trace::file::FindStampOrder(path, reader, LazyStepTest());
}

// A result keeps its reading after this object is gone, to show lines. The check has accepted their times.
trace::file::IsStep TraceInput::StepTestForReader() const {
  return [test = std::weak_ptr(step_test_)](const trace::file::LocatedEvent& line) {
    const auto is_taken = test.lock();
    return is_taken && (!*is_taken || (*is_taken)(line));
  };
}

// A trace with a header needs no side.
trace::file::IsStep TraceInput::LazyStepTest() {
  return [this, sides = std::make_shared<std::vector<SpecSide>>()](const trace::file::LocatedEvent& line) {
    while (sides->size() < spec_files_.size()) sides->push_back(LoadSide(spec_files_[sides->size()]));
    return sides->empty() ||
           std::ranges::any_of(*sides, [&](SpecSide& side) { return !side.mapper || side.mapper->IsStep(line); });
  };
}

bool TraceInput::is_complete_file() const { return !options_.follow && !trace::file::IsReadOnce(path()); }

TraceInput::Failure TraceInput::LoadMappings() {
  tla::Diagnostics diagnostics;
  std::vector<std::string> places = options_.specs;
  places.insert(places.end(), options_.library.begin(), options_.library.end());
  has_log_fields_ = mappings_.emplace(options_.maps, places, path(), *sources_, diagnostics).Defines("LogFields");
  if (!diagnostics.has_errors()) return std::nullopt;
  report::CheckCase c = BadCase({"bad-mapping", "the mapping cannot be read", "", "", "see the diagnostics"});
  c.diagnostics = diagnostics.list();
  return c;
}

TraceInput::Failure TraceInput::ChooseSpecs(Specs specs) {
  load::SpecChoice choice = load::ChooseSpecs(path(), header_, {options_.specs, options_.is_all_specs, reading_},
                                              mappings().SpecFiles(), *sources_);
  if (choice.trace_error) return UnreadableCase(ToStreamError(*choice.trace_error));
  const bool may_name_none = specs == Specs::kOptional && options_.specs.empty();
  if (choice.bad && !(may_name_none && choice.bad->code == "no-spec")) return BadCase(std::move(*choice.bad));
  spec_files_ = std::move(choice.files);
  replaced_specs_ = std::move(choice.replaced);
  unseen_specs_ = std::move(choice.unseen);
  return std::nullopt;
}

TraceInput::Failure TraceInput::UseLogFields() {
  KELPIE_ASSERT(!spec_files_.empty(), "a mapping names its specification");
  SpecSide side = LoadSide(spec_files_.front());
  if (!side.checker) return std::move(side.c);
  if (spec_files_.size() > 1 || !side.mapping) {
    return BadCase({"log-fields", "a mapping that defines LogFields decides how the log is read for all specifications",
                    std::to_string(spec_files_.size()) + " specifications", "the one that the mapping extends",
                    "check the log against each in a call of its own"});
  }
  // The side answers for as long as it lives, which saves loading another one.
  *step_test_ = [own = std::weak_ptr(side.mapper_handle),
                 other = LazyStepTest()](const trace::file::LocatedEvent& line) {
    const std::shared_ptr<EventMapper> mapper = own.lock();
    return mapper ? mapper->IsStep(line) : other(line);
  };
  const bool keeps_places = given_.placement == Placement::kInPlace;
  const auto bind = [&] {
    return BindLogFields(side.mapping->module(), *sources_, side.search.eval, options_.order, path(),
                         StepTestForReader(), reading_, keeps_places);
  };
  trace::Status bound = bind();
  // The clock error is unbounded until the first time stamp shows its unit.
  const trace::file::ReaderOptions& reader = reading_.lanes.reader;
  while (following_ != nullptr && bound.ok() && reader.envelope->clock_error_ns == INT64_MAX && !reader.stamp_order &&
         following_->Wait(path()))
    bound = bind();
  if (!bound.ok()) return UnreadableCase(ToStreamError(bound.error()));
  if (following_ != nullptr && keeps_places && reader.stamp_order && reader.stamp_order->sorts_lines) {
    return BadCase({"cannot-follow",
                    "`clock_error` of LogFields sorts the lines, and a check by entity or with a checkpoint cannot do "
                    "that while it follows a log",
                    "--follow", "a finished log",
                    "name the time of a line by `time` in LogFields, and its writer by `node` if several share a file, "
                    "as in node |-> event.pid; or check it without --follow; with --order file, "
                    "one file is followed as it is written"});
  }
  loaded_side_ = std::move(side);
  return std::nullopt;
}

TraceInput::Failure TraceInput::FindMissingNode(const trace::order::MergedTrace& trace) const {
  if (options_.follow || options_.salvage) return std::nullopt;
  const auto missing = trace.MissingNodes();
  if (missing.empty()) return std::nullopt;
  const auto& [node, file] = missing.front();
  return BadCase({"missing-node", "the header lists a node that no file of the run is of", node, "a file for each node",
                  "bring its file, or say with --salvage that its events were lost"},
                 refine::EventReference{.file = trace.files()[file].path});
}

// The events of a file that is still being written are taken as they come.
trace::order::MergeOptions TraceInput::WaitingOptions() const {
  trace::order::MergeOptions reading = reading_;
  if (following_ == nullptr) return reading;
  reading.adds_lost_nodes = false;  // their files may still come
  reading.shared_window = 1;
  reading.lanes.reader.wait = follower_;
  return reading;
}

}  // namespace kelpie::driver
