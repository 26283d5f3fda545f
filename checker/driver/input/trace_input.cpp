#include "checker/driver/input/trace_input.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/log/line_use.h"
#include "checker/driver/log/log_fields.h"
#include "checker/load/spec_choice.h"
#include "checker/os/interrupt.h"
#include "checker/os/worker_pool.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

auto FieldsReadBy(const load::MappingFiles& mappings) {
  std::vector<LineUse> uses;
  for (const resolve::ResolvedSpec* module : mappings.All()) uses.emplace_back(*module);
  return [uses = std::move(uses)](const std::string& field) {
    return std::ranges::any_of(uses, [&](const LineUse& use) { return use.MayRead(field); });
  };
}

}  // namespace

TraceInput::TraceInput(std::string path, CheckOptions options, Following* following)
    : path_(std::move(path)), options_(std::move(options)), following_(following) {
  KELPIE_ASSERT(options_.follow == (following != nullptr), "exactly a followed trace has something to wait with");
  if (following_ != nullptr) follower_ = following_->NewFollower(path_, !options_.maps.empty());
}

TraceInput::Opened TraceInput::Open(Specs specs) {
  loaded_side_.reset();
  header_ = {};
  sources_ = std::make_shared<tla::SourceMap>();
  reading_ = MergeOptionsOf(options_);
  reading_.lanes.reader.own_fields = own_fields_;
  reading_.lanes.reader.reports_each_late_line =
      is_pipe_order_guessed_ || (may_check_again() && !options_.maps.empty() && options_.order == LineOrder::kDefault);
  if (pipe_copy_) reading_.lanes.reader.copy = PipeCopy::Writer(pipe_copy_);
  if (adjust_) adjust_(reading_.lanes.reader);
  reading_.is_scattered = is_scattered_;
  was_scattered_ = is_scattered_ && *is_scattered_;
  constexpr std::uint64_t kThreadAfter = 2'000;  // events; a shorter trace gains nothing
  if (os::CoreCount() >= 2 * options_.jobs && os::HasIdleCore()) reading_.thread_after = kThreadAfter;
  own_field_count_ = own_fields_->count();
  // If it fails, the error says what is missing.
  if (following_ != nullptr) (void)following_->WaitForStart(path_, !options_.maps.empty());
  Failure failure = LoadMappings();
  if (!failure) reading_.lanes.reader.reads_field = FieldsReadBy(mappings());
  // LogFields says how to read the trace, which then has no header that the specifications could depend on.
  if (!failure && has_log_fields_) failure = ChooseSpecs(specs);
  if (!failure && has_log_fields_) failure = UseLogFields();
  if (failure) return tl::make_unexpected(std::move(*failure));

  EventStream events(path_, WaitingOptions());
  if (const std::optional<StreamError>& error = events.error()) return tl::make_unexpected(UnreadableCase(*error));
  failure = FindMissingNode(events.merged());
  if (!failure && !has_log_fields_) {
    header_ = events.CheckedHeader();
    failure = ChooseSpecs(specs);
  }
  if (!failure) return events;
  AddReadWarnings(events.merged().Warnings(), failure->result);
  return tl::make_unexpected(std::move(*failure));
}

bool TraceInput::LearnedOwnField() {
  return std::exchange(own_field_count_, own_fields_->count()) < own_fields_->count() && is_complete_file();
}

bool TraceInput::FoundScattered() {
  return is_scattered_ && *is_scattered_ && !was_scattered_ && !trace::file::IsReadOnce(path_);
}

bool TraceInput::NeedsAllStates(const std::vector<report::CheckCase>& cases) {
  const auto is_decided = [](const report::CheckCase& c) {
    return c.result.verdict == refine::Verdict::kConforms || c.result.verdict == refine::Verdict::kViolates;
  };
  if (!std::exchange(has_narrowed_early_, false) || std::ranges::all_of(cases, is_decided)) return false;
  allows_early_narrowing_ = false;
  return !os::Interrupt::is_met() && !refine::TimeLimit::IsReached(options_.budget.time_limit);
}

SpecSide TraceInput::LoadSide(const std::string& spec_file) {
  if (loaded_side_ && loaded_side_->c.spec_file == spec_file) return *std::exchange(loaded_side_, std::nullopt);
  SpecSide side = SpecSide::Load(spec_file, path_, header_, options_, mappings(), *sources_, spec_files_.size() > 1);
  side.c.sources = sources_;
  if (side.checker && allows_early_narrowing_) side.checker->AllowEarlyNarrowing(has_narrowed_early_);
  return side;
}

EventStream TraceInput::Reopen() const {
  KELPIE_ASSERT(!trace::file::IsReadOnce(path_), "a pipe is read only once");
  return {path_, WaitingOptions()};
}

const load::MappingFiles& TraceInput::mappings() const {
  KELPIE_ASSERT(mappings_.has_value(), "the input is open");
  return *mappings_;
}

report::CheckCase TraceInput::BadCase(observe::BadInput bad, std::optional<refine::EventReference> where) const {
  report::CheckCase c;
  c.trace = path_;
  c.sources = sources_;
  refine::VerdictBuilder::RejectInput(c.result, std::move(bad), std::move(where));
  return c;
}

void TraceInput::AllowOtherReadings() {
  allows_other_readings_ = true;
  const bool is_whole_check = !options_.follow && options_.at == 0 && !options_.checkpoint.is_wanted();
  is_pipe_order_guessed_ = is_whole_check && trace::file::IsReadOnce(path_) && !options_.maps.empty() &&
                           options_.order == LineOrder::kDefault;
  // Without a copy, each late line remains a doubt.
  if (is_pipe_order_guessed_) pipe_copy_ = PipeCopy::Create(path_);
}

std::string TraceInput::finished_path() const {
  if (is_complete_file()) return path_;
  return pipe_copy_ && pipe_copy_->is_whole() ? pipe_copy_->path() : "";
}

std::optional<trace::file::StampOrder> TraceInput::FindStampOrder() {
  if (finished_path().empty()) return std::nullopt;
  trace::file::ReaderOptions reader = reading_.lanes.reader;
  reader.copy = nullptr;
  // A trace with a header needs no side.
  std::vector<SpecSide> sides;
  return trace::file::FindStampOrder(finished_path(), reader, [&](const trace::file::LocatedEvent& line) {
    while (sides.size() < spec_files_.size()) sides.push_back(LoadSide(spec_files_[sides.size()]));
    return std::ranges::any_of(sides, [&](SpecSide& side) { return !side.mapper || side.mapper->IsStep(line); });
  });
}

bool TraceInput::may_check_again() const {
  return allows_other_readings_ && is_complete_file() && options_.at == 0 && !options_.checkpoint.is_wanted() &&
         !os::Interrupt::is_met();
}

bool TraceInput::is_complete_file() const { return !options_.follow && !trace::file::IsReadOnce(path_); }

TraceInput::Failure TraceInput::LoadMappings() {
  tla::Diagnostics diagnostics;
  std::vector<std::string> places = options_.specs;
  places.insert(places.end(), options_.library.begin(), options_.library.end());
  has_log_fields_ = mappings_.emplace(options_.maps, places, path_, *sources_, diagnostics).Defines("LogFields");
  if (!diagnostics.has_errors()) return std::nullopt;
  report::CheckCase c = BadCase({"bad-mapping", "the mapping cannot be read", "", "", "see the diagnostics"});
  c.diagnostics = diagnostics.list();
  return c;
}

TraceInput::Failure TraceInput::ChooseSpecs(Specs specs) {
  load::SpecChoice choice = load::ChooseSpecs(path_, header_, {options_.specs, options_.is_all_specs, reading_},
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
  const auto is_step = [&side](const trace::file::LocatedEvent& line) { return side.mapper->IsStep(line); };
  const auto bind = [&] {
    return BindLogFields(side.mapping->module(), *sources_, side.search.eval, options_.order, path_, is_step, reading_);
  };
  trace::Status bound = bind();
  // The clock error is unbounded until the first time stamp shows its unit.
  while (following_ != nullptr && bound.ok() && reading_.lanes.reader.envelope->clock_error_ns == INT64_MAX &&
         following_->Wait(path_))
    bound = bind();
  if (!bound.ok()) return UnreadableCase(ToStreamError(bound.error()));
  if (following_ != nullptr && reading_.lanes.reader.stamp_order) {
    return BadCase({"cannot-follow", "`clock_error` of LogFields sorts the lines, which needs the whole log",
                    "--follow", "a finished log",
                    "name the time of a line by `time` in LogFields, or check it without --follow; with --order file, "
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
