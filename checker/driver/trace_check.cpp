#include "checker/driver/trace_check.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "checker/driver/events_around.h"
#include "checker/driver/log_fields.h"
#include "checker/driver/mapped_lines.h"
#include "checker/driver/operation_fields.h"
#include "checker/driver/order_pass.h"
#include "checker/driver/read_warnings.h"
#include "checker/driver/spec_side.h"
#include "checker/load/mapping_loading.h"
#include "checker/load/spec_choice.h"
#include "checker/observe/group_joiner.h"
#include "checker/os/shell_quote.h"
#include "trace/file/run.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

using refine::Verdict;
using report::CheckCase;
using trace::order::MergedTrace;

namespace {

CheckCase BadCase(const std::string& path, std::shared_ptr<const tla::SourceMap> sources, observe::BadInput bad) {
  CheckCase c;
  c.trace = path;
  c.sources = std::move(sources);
  c.result.verdict = Verdict::kBadInput;
  c.result.check = refine::Check::kWellFormed;
  c.result.bad_input = std::move(bad);
  return c;
}

class TraceCheck {
 public:
  TraceCheck(const std::string& path, const CheckOptions& options) : path_(path), options_(options) {}

  // Nothing: it has to be done again, because files have come since it began or a field has turned out to be the log's
  // own.
  std::vector<CheckCase> Run() {
    const auto begin = std::chrono::steady_clock::now();
    if (options_.following) (void)options_.following->WaitForStart(path_);  // else the error says what is missing
    const std::size_t own_count = own_fields().count();
    std::vector<CheckCase> cases = OpenAndCheck(begin);
    if (own_fields().count() > own_count && CanReadAgain()) return {};
    for (CheckCase& c : cases) c.reading = std::make_shared<const trace::order::MergeOptions>(reading_);
    return cases;
  }

  // After Run: whether only the field `node` of a file without a header allowed an order other than the file's.
  [[nodiscard]] bool is_reordered_by_node() const { return is_reordered_by_node_; }
  [[nodiscard]] bool CanReadAgain() const { return !options_.following && !trace::file::IsReadOnce(path_); }

 private:
  [[nodiscard]] trace::file::OwnFields& own_fields() const { return *reading_.lanes.reader.own_fields; }

  std::vector<CheckCase> OpenAndCheck(std::chrono::steady_clock::time_point begin) {
    if (!LoadMappings()) return {std::move(*bad_)};
    // LogFields says how to read the trace, which then has no header that the specifications could depend on.
    const bool has_log_fields = mappings_->Defines("LogFields");
    std::optional<CheckCase> bad = has_log_fields ? LoadSides({}) : std::nullopt;
    if (has_log_fields && !bad) bad = UseLogFields();
    if (bad) return {std::move(*bad)};
    auto trace = MergedTrace::Open({path_}, ReadingOptions());
    if (!trace.ok()) return {BadTrace(trace.error())};
    if (!options_.following && !reading_.adds_lost_nodes) bad = WithoutNode(*trace);
    if (!has_log_fields && !bad) bad = LoadSides(trace->header());
    std::vector<CheckCase> cases;
    if (bad) cases.push_back(std::move(*bad));
    if (!bad) cases = Check(*trace, begin);
    // The search over orders reads a copy of its own, and may leave this one anywhere. A later line of a log may show
    // that a field was the log's own all along.
    const auto conforms = [](const CheckCase& c) { return c.result.verdict == Verdict::kConforms; };
    const bool is_headerless = std::ranges::none_of(trace->files(), &trace::order::FileFacts::has_header);
    const bool may_disown = !bad && !options_.maps.empty() && !has_log_fields && is_headerless && CanReadAgain() &&
                            !os::Interrupt::is_met();
    if (may_disown || (!options_.following && options_.at == 0 && std::ranges::any_of(cases, conforms)))
      ReadToEnd(*trace);
    for (CheckCase& c : cases) AddReadWarnings(trace->Warnings(), c.result);
    is_reordered_by_node_ = is_reordered_by_node_ && is_headerless && trace->files().size() == 1 && !has_log_fields &&
                            !is_order_told_ && !trace->is_total() && options_.order == LineOrder::kDefault;
    return cases;
  }

  bool LoadMappings() {
    const std::lock_guard loading(load::LoadingMutex());
    tla::Diagnostics diagnostics;
    std::vector<std::string> places = options_.specs;
    places.insert(places.end(), options_.library.begin(), options_.library.end());
    mappings_.emplace(options_.maps, places, path_, *sources_, diagnostics);
    if (!diagnostics.has_errors()) return true;
    Refuse({"bad-mapping", "the mapping cannot be read", "", "", "see the diagnostics"});
    bad_->diagnostics = diagnostics.list();
    return false;
  }

  std::optional<CheckCase> LoadSides(const trace::Header& header) {
    const std::lock_guard loading(load::LoadingMutex());
    load::SpecChoice choice = load::ChooseSpecs(path_, header, {options_.specs, options_.is_all_specs, reading_},
                                                mappings_->SpecFiles(), *sources_);
    if (choice.trace_error) return BadTrace(*choice.trace_error);
    if (choice.bad) return BadCase(path_, sources_, std::move(*choice.bad));
    unseen_specs_ = std::move(choice.unseen);
    for (const std::string& file : choice.files)
      sides_.push_back(SpecSide::Load(file, path_, header, options_, *mappings_, *sources_));
    RefuseStrayConstants(header);
    RefuseStrayHidden();
    if (!bad_) BeginCheckpoints(header);
    return std::move(bad_);
  }

  std::optional<CheckCase> UseLogFields() {
    SpecSide& side = sides_.front();
    side.c.sources = sources_;
    if (!side.checker) return std::move(side.c);
    if (sides_.size() > 1 || !side.mapping) {
      return BadCase(
          path_, sources_,
          {"log-fields", "a mapping that defines LogFields decides how the log is read for all specifications",
           std::to_string(sides_.size()) + " specifications", "the one that the mapping extends",
           "check the log against each in a call of its own"});
    }
    const trace::Status bound =
        BindLogFields(side.mapping->module(), *sources_, options_.eval, options_.order, path_, reading_);
    return bound.ok() ? std::nullopt : std::optional(BadTrace(bound.error()));
  }

  std::vector<CheckCase> Check(MergedTrace& trace, std::chrono::steady_clock::time_point begin) {
    if (options_.following) watermark_.emplace(trace);
    for (const trace::order::FileFacts& file : trace.files()) {
      if (!file.has_header) headerless_.push_back(file.path);
    }
    Feed(trace);
    std::vector<CheckCase> cases;
    for (SpecSide& side : sides_) {
      Close(side, trace);
      side.WarnOfWithheld();
      WarnOfExcludedLines(side.c, *sources_);
      if (side.mapping) QuoteFailedLine(side.c, reading_.lanes.reader);
      side.c.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
      side.c.sources = sources_;
      cases.push_back(std::move(side.c));
    }
    if (options_.following && Following::HasNewFiles(path_, trace.files())) return {};
    cases.back().unseen_specs = std::move(unseen_specs_);
    return cases;
  }

  CheckCase BadTrace(const trace::Error& error) {
    CheckCase c = BadCase(path_, sources_, FromTraceError(error));
    c.result.failed_at = PlaceOfError(error);
    return c;
  }

  // A run that lacks the file of a node that it lists.
  std::optional<CheckCase> WithoutNode(const MergedTrace& trace) const {
    const auto missing = trace.MissingNodes();
    if (missing.empty()) return std::nullopt;
    const auto& [node, file] = missing.front();
    CheckCase c = BadCase(path_, sources_,
                          {"missing-node", "the header lists a node that no file of the run is of", node,
                           "a file for each node", "bring its file, or say with --salvage that its events were lost"});
    c.result.failed_at.emplace();
    c.result.failed_at->file = trace.files()[file].path;
    return c;
  }

  void Refuse(observe::BadInput bad) {
    if (!bad_) bad_ = BadCase(path_, sources_, std::move(bad));
  }

  void BeginCheckpoints(const trace::Header& header) {
    const bool is_any_lost = std::any_of(sides_.begin(), sides_.end(), [](const SpecSide& s) { return !s.checker; });
    if (!options_.checkpoint.is_wanted() || is_any_lost) return;
    if (!options_.checkpoint.file.empty() && !options_.following) interrupt_.emplace();
    std::string search;
    for (const refine::HiddenAction& hidden : options_.budget.hidden.actions)
      search += "--hidden " + hidden.name + ":" + std::to_string(hidden.times_max) + " ";
    if (options_.budget.start) search += "--start=" + *options_.budget.start;
    std::vector<Checkpoints::Part> parts;
    for (const SpecSide& side : sides_) {
      std::string against = refine::WhyNotRemembered(*side.loaded.program, side.budget);
      if (options_.eval.counts_truths) against = "--coverage";
      if (options_.at > 0) against = "--at";
      if (options_.budget.strategy == refine::Strategy::kDepthFirst) against = "--depth-first";
      if (!against.empty())
        return Refuse({"no-checkpoint", "a checkpoint does not hold all that this needs", against, "", ""});
      parts.push_back({side.JudgedBy(header, *mappings_), side.checker.get(), side.mapping.get()});
    }
    checkpoints_.emplace(options_.checkpoint, std::move(search));
    if (auto bad = checkpoints_->Begin(std::move(parts))) Refuse(std::move(*bad));
  }

  void RefuseStrayConstants(const trace::Header& header) {
    const bool is_any_broken =
        std::any_of(sides_.begin(), sides_.end(), [](const SpecSide& s) { return !s.loaded.program; });
    // Where the run has more specs than were asked for, a constant may be another one's.
    if (is_any_broken || header.specs.size() > sides_.size()) return;
    for (const auto& [name, value] : header.constants) {
      const bool is_known = std::any_of(sides_.begin(), sides_.end(), [&constant = name](const SpecSide& s) {
        return s.loaded.program->spec->FindConstant(constant).has_value();
      });
      if (is_known) continue;
      Refuse({"unknown-constant", "the trace's header gives a constant that no checked spec declares", name,
              "a declared CONSTANT", ""});
    }
  }

  void RefuseStrayHidden() {
    std::string specs;
    for (const SpecSide& side : sides_) {
      if (!side.loaded.program) return;
      specs += (specs.empty() ? "" : ", ") + side.loaded.program->spec->name;
    }
    for (const refine::HiddenAction& hidden : options_.budget.hidden.actions) {
      const bool is_known = std::any_of(sides_.begin(), sides_.end(), [&](const SpecSide& side) {
        return side.loaded.program->FindClaimable(hidden.name) != nullptr;
      });
      if (is_known) continue;
      Refuse({"unknown-hidden-action", "an action that may be hidden is no disjunct of Next", hidden.name,
              "the name of an action of " + specs, "see --hidden"});
    }
  }

  // Events of a file that is still written are taken as they come.
  [[nodiscard]] trace::order::MergeOptions ReadingOptions() const {
    trace::order::MergeOptions reading = reading_;
    if (!options_.following) return reading;
    reading.adds_lost_nodes = false;  // their files may still come
    reading.shared_window = 1;
    reading.lanes.reader.wait = [following = options_.following](const std::string& file) {
      return following->Wait(file);
    };
    return reading;
  }

  // A violation of one spec ends a trace that is still written, for the others too.
  [[nodiscard]] bool IsOver() const {
    const auto is_judged = [](const SpecSide& side) { return side.is_judged(); };
    return options_.following
               ? std::any_of(sides_.begin(), sides_.end(), is_judged)
               : std::all_of(sides_.begin(), sides_.end(), [](const SpecSide& s) { return s.is_over(); });
  }

  void Feed(MergedTrace& trace) {
    std::uint64_t& index = event_count_;
    refine::EventReference where;
    while (!IsOver()) {
      auto more = trace.NextInPlace();
      if (!more.ok()) {
        trace_error_ = more.TakeError();
        return;
      }
      is_whole_ = !*more && !os::Interrupt::is_met();
      if (!*more) return;
      trace::file::LocatedEvent& located = **more;
      if (watermark_) watermark_->Note(located);
      const trace::Event& e = located.event;
      is_reordered_by_node_ |= located.line < std::exchange(last_line_, located.line);
      is_clock_idle_ |= e.hybrid_ns && !trace.header().clock_error_ns && !e.id.node.empty();
      effects_.Note(e);
      is_order_told_ |= !e.causes.empty() || !e.vclock.empty() || !e.versions.empty();
      Locate(located, ++index, where);
      const bool is_known = checkpoints_ && checkpoints_->Knows(located.event);
      const trace::Event* event = &located.event;
      if (!event->group.empty()) event = Join(located.event, where);
      if (event == nullptr) return;
      for (SpecSide& side : sides_) {
        if (!is_known && !side.is_over()) side.Feed(*event, where);
        // An error of LogInit would have ended the check that wrote the checkpoint.
        if (is_known && index == 1 && side.mapping) (void)side.mapping->ReadFirstLine(*event, {where.file, where.line});
      }
      if (checkpoints_ && !is_known) checkpoints_->After();
      if (checkpoints_ && checkpoints_->is_over()) return;
      if (index == options_.at) return;
    }
  }

  // The whole group in the place of its last event, and nothing in that of the others. Null: it cannot be joined.
  const trace::Event* Join(trace::Event& event, const refine::EventReference& where) {
    if (!groups_ && !CountGroups()) return nullptr;
    const auto whole = groups_->Join(event, where.index);
    if (!whole.ok()) {
      refused_ = whole.error();
      refused_at_ = where;
      DisownGroup(event, where);
      return nullptr;
    }
    is_any_apart_ |= groups_->is_any_apart();
    if (whole.value() != nullptr) return whole.value();
    event.claims.clear();
    event.group.clear();
    if (!options_.maps.empty()) event.kind = trace::EventKind::kMark;  // no rule is asked about it
    return &event;
  }

  // Lines of a log that cannot be one step show that its field `group` means something else.
  void DisownGroup(const trace::Event& event, const refine::EventReference& where) {
    const bool is_plain = event.claims.size() == 1 && event.claims[0].spec.empty();
    if (options_.maps.empty() || reading_.lanes.reader.envelope || !is_plain) return;
    for (const std::string& log : headerless_) own_fields().Add(log, "group", {.file = where.file, .line = where.line});
  }

  // Which event of a group is the last is known at the end of the trace: it is read twice, if it has groups.
  bool CountGroups() {
    observe::GroupSizes sizes;
    if (!trace::file::IsReadOnce(path_) && !options_.following) {
      auto trace = MergedTrace::Open({path_}, ReadingOptions());
      trace::file::LocatedEvent located;
      while (trace.ok()) {
        auto more = trace->Next(located);
        if (!more.ok()) trace_error_ = more.TakeError();
        if (trace_error_ || !*more) break;
        if (!located.event.group.empty()) ++sizes[located.event.group];
      }
    }
    groups_.emplace(std::move(sizes));
    return !trace_error_;
  }

  // Whether an order is total shows only when the rest has been read: the event after the blamed one may be concurrent
  // with it. Of a trace that is still written it is enough that every node has said something later.
  std::optional<trace::Error> ReadOnWhileTotal(MergedTrace& trace) {
    if (watermark_ && trace.is_as_written()) return std::nullopt;
    if (watermark_) watermark_->Begin();
    while ((trace.is_total() || IsOneOrder(trace)) && !(watermark_ && watermark_->is_passed())) {
      const auto next = trace.Next();
      // Without a cause nobody knows what comes before what. Other faults behind a violation leave it as it is.
      if (!next.ok() && next.error().kind == trace::ErrorKind::kMissingCause) return next.error();
      if (!next.ok() || !next->has_value()) return std::nullopt;
      if (watermark_) watermark_->Note(**next);
      effects_.Note((**next).event);
    }
    return std::nullopt;
  }

  // What one node lost may have happened before events of others that an assumed order has in front of the loss.
  [[nodiscard]] bool IsOneOrder(const MergedTrace& trace) const {
    return (trace.is_total() || (options_.assume_order && !effects_.is_any_lost())) && !effects_.is_any_told_late() &&
           trace.missing_causes() == 0;
  }

  static void FailAt(refine::EventReference where, observe::BadInput bad, refine::CheckResult& r) {
    r.verdict = Verdict::kBadInput;
    r.check = refine::Check::kWellFormed;
    r.bad_input = std::move(bad);
    r.failed_at = std::move(where);
  }

  void Close(SpecSide& side, MergedTrace& trace) {
    if (!side.checker) return;
    const bool was_final = side.checker->is_final();
    side.c.result = side.checker->Finish();
    side.c.at = options_.at;
    if (options_.at > 0) side.c.frontier = side.checker->States();
    refine::CheckResult& r = side.c.result;
    const bool is_undecided = side.checker->needs_orders();
    if (side.mapping && (side.mapping_error || !is_undecided) &&
        side.CloseMapping(!trace_error_ && !refused_, *sources_))
      return;
    if (refused_ && !was_final) return FailAt(refused_at_, *refused_, r);
    if (checkpoints_ && !was_final && CloseCheckpoints(r)) return;
    const auto unordered = refine::DependsOnOrder(r) ? ReadOnWhileTotal(trace) : std::nullopt;
    if (unordered) return FailAt(PlaceOfError(*unordered), FromTraceError(*unordered), r);
    if (trace_error_ && !was_final) return FailAt(PlaceOfError(*trace_error_), FromTraceError(*trace_error_), r);
    const bool is_one_order = IsOneOrder(trace);
    if (NeedsOrders(*side.checker, r, is_one_order) || (is_any_apart_ && !options_.assume_order)) {
      if (!SearchOrders(side)) return;
      is_reordered_by_node_ = true;
      is_whole_ = !os::Interrupt::is_met();
    }
    if (options_.following && r.verdict == Verdict::kConforms && !is_whole_)
      r.warnings.push_back("the trace goes on: this is about its first " + std::to_string(event_count_) + " events");
    WarnOfMissingCauses(trace, r);
    side.ListIgnored();
    if (!options_.following) side.c.owed_since = OwedEvents(side.c, *side.checker, ReadingOptions());
    if (!options_.following && !is_order_told_)
      side.c.stuck = StuckEvents(side.c, *side.checker, side.mapping != nullptr, ReadingOptions());
    if (is_clock_idle_ && !is_order_told_ && (r.orders || !trace.is_total()) && r.verdict != Verdict::kBadInput)
      WarnOfUnusedClock(reading_.lanes.reader.envelope != nullptr, r);
    ListUnreadDigest(trace.header(), r);
  }

  // True: there is no verdict about the whole trace.
  bool CloseCheckpoints(refine::CheckResult& r) const {
    if (!checkpoints_->write_error().empty())
      r.warnings.push_back("the checkpoint could not be written: " + checkpoints_->write_error());
    if (auto bad = trace_error_ ? std::nullopt : checkpoints_->End()) {
      FailAt({}, std::move(*bad), r);
      return true;
    }
    if (!checkpoints_->is_stopped() || options_.following) return false;
    r.verdict = Verdict::kInconclusive;
    r.is_complete = false;
    r.limit = refine::LimitReached{"interrupted", event_count_,
                                   "--resume " + os::QuotePathForShell(options_.checkpoint.file)};
    return true;
  }

  // Once more, by all orders that its events may have had. False: it cannot be read as before.
  bool SearchOrders(SpecSide& side) {
    groups_.reset();
    observe::SaidEvent said;
    OperationFields operations;
    const auto translate = [&](trace::Event& event, const refine::EventReference& where) -> ReadableEvent {
      const std::string group = event.group;
      const trace::Event* whole = group.empty() ? &event : Join(event, where);
      if (whole == nullptr || !side.mapping) return {whole, {}, group};
      operations.Note(event, where.file, where.line);
      eval::Result<observe::SaidEvent> translated = side.Translate(*whole, &where);
      if (translated.ok()) {
        said = std::move(translated.value());
        side.mapping->NoteIgnored(said, where.file, where.line);
        return {&said.event, said.terms, group};
      }
      side.mapping_error = translated.error();
      side.erred_at = where;
      return {};
    };
    ReadEvent read{translate, nullptr};
    if (side.mapping) {
      side.mapping->ignored().clear();
      read.operation = [&](const trace::Event& event) -> observe::Result<observe::SaidEvent> {
        const trace::Event whole = operations.Complete(event);
        eval::Result<observe::SaidEvent> translated = side.Translate(whole);
        if (translated.ok() && whole.log)
          side.mapping->NoteIgnored(translated.value(), whole.log->call_file, whole.log->call_line, true);
        if (translated.ok()) return std::move(translated.value());
        side.mapping_error = translated.error();
        return observe::BadInput{"bad-mapping", "the mapping cannot read an operation", "", "", ""};
      };
    }
    auto result = CheckOrders(trace::file::IsReadOnce(path_) ? "-" : path_, side.loaded.program, options_, side.budget,
                              read, ReadingOptions(), side.c.result, side.c.frontier);
    if (result) side.c.result = std::move(*result);
    if (result && side.mapping_error && side.c.result.failed_at) side.erred_at = *side.c.result.failed_at;
    const bool is_read_whole = !trace_error_ && !refused_ && !side.c.result.bad_input;
    if (result && side.mapping && side.CloseMapping(is_read_whole, *sources_)) return false;
    if (!result && refused_) FailAt(refused_at_, *refused_, side.c.result);
    if (!result && side.mapping_error) (void)side.CloseMapping(!trace_error_ && !refused_, *sources_);
    return result.has_value();
  }

  const std::string& path_;
  const CheckOptions& options_;
  trace::order::MergeOptions reading_ = options_.reading;  // with what LogFields says
  const std::shared_ptr<tla::SourceMap> sources_ = std::make_shared<tla::SourceMap>();
  std::optional<load::MappingFiles> mappings_;
  std::vector<SpecSide> sides_;
  std::vector<std::string> unseen_specs_;
  std::vector<std::string> headerless_;  // files
  std::optional<os::Interrupt> interrupt_;
  std::optional<Checkpoints> checkpoints_;
  std::optional<Watermark> watermark_;  // of a trace that is still written
  std::uint64_t event_count_ = 0;       // that the specs were shown
  bool is_whole_ = false;               // they saw all events, and there will be none
  bool is_clock_idle_ = false;          // events have hybrid times that order nothing between nodes
  bool is_order_told_ = false;          // .. and others say what came before them
  bool is_reordered_by_node_ = false;
  std::uint64_t last_line_ = 0;
  std::optional<CheckCase> bad_;
  std::optional<trace::Error> trace_error_;
  std::optional<observe::GroupJoiner> groups_;  // when an event had one
  std::optional<observe::BadInput> refused_;    // a group that cannot be joined
  refine::EventReference refused_at_;
  OpenEffects effects_;
  bool is_any_apart_ = false;  // a group whose place in one order says too little
};

// A log's own field `node` makes its lines concurrent, which may hide a violation in the order that they were written
// in.
void CompareWithFileOrder(const std::string& path, CheckOptions options, bool can_read_again,
                          std::vector<CheckCase>& cases) {
  const auto conforms = [](const CheckCase& c) { return c.result.verdict == Verdict::kConforms; };
  if (options.at > 0 || std::ranges::none_of(cases, conforms)) return;
  options.order = LineOrder::kFile;
  options.reading.lanes.is_file_order = true;
  // Only the verdict and its line are used.
  options.checkpoint = {};
  options.eval.print = nullptr;
  options.eval.counts_truths = false;
  options.budget.repairs_max = 0;
  options.budget.is_witness_wanted = false;
  options.budget.is_sensitivity_wanted = false;
  const std::vector<CheckCase> written = can_read_again ? CheckTrace(path, options) : std::vector<CheckCase>();
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (conforms(cases[i])) WarnOfFileOrder(path, i < written.size() ? &written[i].result : nullptr, cases[i].result);
  }
}

}  // namespace

std::vector<CheckCase> CheckTrace(const std::string& path, const CheckOptions& options) {
  CheckOptions own = options;
  if (!own.reading.lanes.reader.own_fields)
    own.reading.lanes.reader.own_fields = std::make_shared<trace::file::OwnFields>();
  std::vector<CheckCase> cases;
  bool is_reordered = false;
  bool can_read_again = false;
  while (cases.empty()) {
    TraceCheck check(path, own);
    cases = check.Run();
    is_reordered = check.is_reordered_by_node();
    can_read_again = check.CanReadAgain();
  }
  if (is_reordered) CompareWithFileOrder(path, std::move(own), can_read_again, cases);
  return cases;
}

}  // namespace kelpie::driver
