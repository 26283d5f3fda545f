#include "checker/entities/result/entity_result.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/pass/audits.h"
#include "checker/driver/pass/pass_basis.h"
#include "checker/entities/failed_entities.h"
#include "checker/entities/result/examples.h"
#include "checker/refine/coverage/vacuity.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/doubted_violation.h"
#include "checker/report/entity_causes.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/log/stamp_order.h"
#include "trace/value/digest.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::entities {

namespace {

using refine::Verdict;
using refine::VerdictBuilder;
using trace::DoubtKind;

class ResultMaker {
 public:
  ResultMaker(const FinishedPass& pass, driver::SpecSide& side)
      : pass_(pass), setup_(pass.setup), tally_(pass.result.tally), side_(side), result_(side.c.result) {}

  report::CheckCase Make() {
    if (std::optional<report::CheckCase> rejected = FindError()) {
      driver::AddReadWarnings(pass_.result.doubts, rejected->result);
      return std::move(*rejected);
    }
    Summarize();
    Decide();
    AddCounts();
    if (!setup_.entities.key && CloseMapping()) {
      driver::AddReadWarnings(tally_.doubts, result_);  // they may say why no rule takes any line
      return std::move(side_.c);
    }
    AddDoubts();
    side_.c.basis = driver::BasisOfPass(pass_.input, pass_.events.merged(), report::Basis::Order::kOne);
    side_.c.entities = std::make_shared<const report::EntityReport>(std::move(report_));
    return std::move(side_.c);
  }

 private:
  [[nodiscard]] trace::Place PlaceOf(const Occurrences& occurrences) const {
    return {.file = setup_.files->NameOf(occurrences.first.file), .line = occurrences.first.line};
  }

  [[nodiscard]] report::EntityExample Explain(const Failure& failure) const {
    const bool are_files_kept = pass_.input.is_complete_file() && !pass_.result.is_resumed;
    return ExplainEntity(setup_, failure, are_files_kept ? &pass_.input.reading().lanes.reader : nullptr);
  }

  // What leaves the log as a whole without a verdict.
  [[nodiscard]] std::optional<report::CheckCase> FindError() const {
    const auto reject = [&](const Occurrences& occurrences, observe::BadInput bad) {
      const trace::Place place = PlaceOf(occurrences);
      return pass_.input.BadCase(std::move(bad), refine::EventReference{.file = place.file, .line = place.line});
    };
    if (tally_.overflow.count > 0) {
      return reject(tally_.overflow,
                    {"max-entities", "too many entities are open", "",
                     "about " + std::to_string(setup_.entities.keys_max) + " at most",
                     "define EntityDone, so that entities are retired; or use --shard, or raise --max-entities"});
    }
    const std::optional<Failure>& error = pass_.findings.first_error();
    if (error && !setup_.options.follow && (pass_.result.error || setup_.entities.key))
      return std::move(Explain(*error).check);
    if (pass_.result.error) return pass_.input.UnreadableCase(*pass_.result.error);
    if (tally_.unordered.count > 0) {
      return reject(
          tally_.unordered,
          {"entities", "nothing orders this line against one of the same entity that another node wrote", "",
           "time stamps",
           "give LogFields a `time` and a `clock_error`, or join the logs into one file in their true order"});
    }
    if (!setup_.entities.key || pass_.findings.selected() || pass_.result.limit) return std::nullopt;
    return pass_.input.BadCase({"entities", "no line that a rule takes has the key of --entity", *setup_.entities.key,
                                "a key as the report prints it",
                                "if the log was rotated, name the folder of its parts"});
  }

  [[nodiscard]] bool HasTimeUnit() const {
    const trace::file::ReaderOptions& reader = pass_.input.reading().lanes.reader;
    const auto& stamps = reader.stamp_order;
    if (!setup_.order.are_nodes_concurrent || IsDate(pass_.result.read.now_ns)) return true;
    if (stamps && stamps->stated_clock) return reader.envelope->time_scale == 1'000 * trace::file::kNsPerMs;
    return stamps && (stamps->clocks.empty() || stamps->clocks.begin()->second.first.has_unit());
  }

  void AddTimelines() {
    const bool has_unit = HasTimeUnit();
    report_.extent = {pass_.result.read.index, has_unit ? MillisecondsOf(pass_.result.read.now_ns) : std::nullopt};
    const auto& timelines = pass_.findings.state().timelines;
    for (report::EntityCause& cause : report_.causes) {
      const auto known = timelines.find(cause.title);
      if (known == timelines.end()) continue;
      cause.timeline.by_index = known->second.by_index;
      if (has_unit) cause.timeline.by_time = known->second.by_time;
    }
  }

  void Summarize() {
    const observe::MappedEntities& declarations = *side_.mapping->entities();
    report_ = {.counts = tally_.counts,
               .has_start = declarations.has_start(),
               .has_done = declarations.has_done(),
               .failures = pass_.findings.FirstFailures(),
               .pending = tally_.pending};
    if (const std::optional<Failure>& selected = pass_.findings.selected()) report_.selected = Explain(*selected);
    for (const auto& [titles, cause] : pass_.findings.state().causes) {
      report::EntityCause added{cause.first.cause,
                                cause.first.verdict,
                                false,
                                cause.count,
                                cause.first,
                                cause.last,
                                report_.selected ? *report_.selected : Explain(cause.example)};
      report::AddFormerTitle(titles, added);
      report::AddCause(std::move(added), report_.causes);
    }
    std::ranges::sort(report_.causes, &report::EntityFailure::Precedes, &report::EntityCause::first);
    AddTimelines();
    const driver::EntityOptions& options = setup_.entities;
    for (const driver::EntityOptions::Acceptance& acceptance : options.accepted)
      acceptance_notes_.push_back(report::AcceptCauses(acceptance.cause, acceptance.place, report_.causes));
    for (const auto& [title, lines] : tally_.unchecked) {
      const auto cause = std::ranges::find(report_.causes, report::PrintedTitle(title), &report::EntityCause::title);
      const bool is_violation = cause != report_.causes.end() && cause->verdict == Verdict::kViolates;
      if (title.empty() ? report_.CountAccepted() > 0 : is_violation && IsListed(options, report::TitlesOf(*cause)))
        unchecked_ += lines;
    }
    const RouterState& read = pass_.result.read;
    trace::Digest digest;
    digest.Add(std::to_string(read.digest));
    if (options.shard_count > 1)
      report_.shard = {options.shard + 1, options.shard_count, digest.Text(), read.own_pairs, read.foreign_pairs};
  }

  void Decide() {
    const report::EntityCause* const cause = report_.FindDecidingCause(setup_.options.follow);
    const report::EntityExample* const deciding = report_.selected   ? &*report_.selected
                                                  : cause != nullptr ? &cause->example
                                                                     : nullptr;
    if (deciding != nullptr) {
      result_ = deciding->check.result;
      // The doubts of an example stay with it. Each shard has another example, and they are not about the log.
      if (!report_.selected) result_.SetDoubts({});
      side_.c.program = deciding->check.program;
      side_.c.line_text = deciding->check.line_text;
      side_.c.owed_since = deciding->check.owed_since;
    }
    result_.spec = side_.loaded.program->spec->name;
    result_.claimed_spec = observe::ClaimedSpec(*side_.loaded.program, setup_.header);
    const std::optional<refine::LimitReached>& limit = pass_.result.limit;
    if (limit && (result_.verdict == Verdict::kConforms || result_.verdict == Verdict::kInconclusive)) {
      result_.explanations.clear();
      VerdictBuilder::HitLimit(result_, *limit, std::nullopt);
    }
    if (deciding != nullptr) return;
    for (const program::LivenessProperty& property : side_.loaded.program->liveness) {
      const auto known = tally_.liveness.find(property.name);
      if (std::ranges::count(result_.liveness, property.name, &liveness::PropertyProgress::name) > 0) continue;
      result_.liveness.push_back(
          {property.name, known != tally_.liveness.end() ? known->second : liveness::LivenessStatus::kSatisfied});
    }
  }

  void AddCounts() {
    if (report_.selected) return;
    result_.event_count = tally_.taken_count - unchecked_.taken_count;
    result_.ignored_count = tally_.ignored_count;
    result_.frontier_max = tally_.frontier_max;
    result_.hidden.clear();
    result_.hidden_unlisted = tally_.hidden_count;
    result_.solver = {};
    result_.basis = tally_.basis;
    result_.coverage = tally_.coverage;
    result_.truths = pass_.result.conditions.truths;
    result_.guards = pass_.result.conditions.guards;
    result_.vacuity.never_taken.clear();
    result_.vacuity.unlogged.clear();
    result_.vacuity.trivial_invariants.clear();
    for (const auto& [action, count] : result_.coverage) {
      if (count == 0) result_.vacuity.never_taken.push_back(action);
    }
    const std::vector<refine::ExaminedInvariant> invariants = refine::ExaminedInvariants(*side_.loaded.program);
    const auto is_broken = [&](const std::string& name) {
      return std::ranges::any_of(report_.causes, [&](const report::EntityCause& cause) {
        return std::ranges::count(cause.example.check.result.explanations, name, &refine::Explanation::name) > 0;
      });
    };
    for (std::size_t i = 0; i < std::min(invariants.size(), tally_.antecedents_met.size()); ++i) {
      if (tally_.antecedents_met[i] == 0 && !is_broken(invariants[i].listed_name))
        result_.vacuity.trivial_invariants.push_back(invariants[i].name);
    }
    refine::DoubtUnexaminedInvariants(refine::FindPremises(*side_.loaded.program), result_);
  }

  // It explains better than anything else why no line was taken.
  [[nodiscard]] bool HasError() const {
    return report_.CountOf(Verdict::kEvaluation) + report_.CountOf(Verdict::kBadInput) > 0;
  }

  void DescribeShard(report::EntityShard& shard) {
    shard.is_strict = setup_.options.is_strict;
    shard.is_coverage_joint = setup_.options.is_coverage_joint;
    shard.accepted_doubts = setup_.options.accepted_doubts;
    shard.limit = pass_.result.limit;
    shard.audit = side_.mapping->audit().Save();
    for (const tla::Span& rule : side_.mapping->UnusedRules())
      shard.unused_rules.push_back(side_.c.sources->PlaceOf(rule));
    if (shard.limit || HasError() || (tally_.has_observed && shard.unused_rules.size() < side_.mapping->rule_count()))
      return;
    report::CheckCase own = side_.c;
    if (side_.CloseMapping(true) || RejectIfNothingObserved())
      shard.unused_mapping = std::make_shared<const report::CheckCase>(side_.c);
    side_.c = std::move(own);
  }

  bool RejectIfNothingObserved() {
    if (tally_.has_observed || result_.verdict != Verdict::kConforms || !report_.causes.empty()) return false;
    const std::string spec = result_.spec;
    result_ = {};  // without counts, so that each shard has the same error
    side_.c.ignored.clear();
    side_.Fail(refine::NothingObservedError(spec));
    return true;
  }

  // True: the log is rejected, because no rule has taken a line or no line shows a variable, an action or an argument.
  bool CloseMapping() {
    observe::Mapping& mapping = *side_.mapping;
    mapping.GoOnFrom(tally_.rules_taken);
    mapping.ignored() = tally_.ignored;
    mapping.audit().Restore(tally_.audit);
    if (report_.shard) DescribeShard(*report_.shard);
    const bool is_whole = setup_.entities.shard_count == 1 && !pass_.result.limit && !HasError();
    return side_.CloseMapping(is_whole) || (is_whole && RejectIfNothingObserved());
  }

  // The order of lines matters only within an entity, so the reader's doubt about late lines gives way to one of those.
  void AddOrderDoubts() {
    // The lines of a declared clock got their places, or a doubt of their own, although the reader did not sort them.
    const bool is_clocked_part = !setup_.entities.part_file.empty() && setup_.order.are_nodes_concurrent;
    const bool is_placed =
        is_clocked_part || (setup_.order.has_unsorted_times && result_.verdict != Verdict::kInconclusive &&
                            !driver::HasDoubt(result_, DoubtKind::kBehindClock));
    if (is_placed || (setup_.order.is_guessed && pass_.result.read.now_ns != LineTimes::kNone))
      (void)driver::TakeDoubt(result_, DoubtKind::kTimeGoesBack);
    if (is_placed) (void)driver::TakeDoubt(result_, DoubtKind::kRunsBackwards);
    if (tally_.late_for_failure.count > 0) {
      result_.AddDoubt(report::LateLinesDoubt(PlaceOf(tally_.late_for_failure), tally_.late_for_failure.count, true));
    } else if (tally_.inverted.count > 0) {
      result_.AddDoubt(report::LateLinesDoubt(PlaceOf(tally_.inverted), tally_.inverted.count, false));
    }
    if (tally_.ties.count > 0) {
      result_.AddDoubt(trace::Doubt(DoubtKind::kTimeGoesBack, PlaceOf(tally_.ties),
                                    "this line and an earlier step of its entity have equal time stamps, and a stamp "
                                    "decreases between them, so either order of them was accepted")
                           .WithKey(std::string(report::kTieKey), tally_.ties.count));
    }
  }

  void AddEntityDoubts() {
    if (tally_.counts.assumed > 0) result_.AddDoubt(report::AssumedEntitiesDoubt(tally_.counts.assumed));
    if (tally_.untested_for_reuse.count > 0) {
      result_.AddDoubt({DoubtKind::kForgottenEntity, PlaceOf(tally_.untested_for_reuse),
                        "from this line on, a forgotten key that is used again may pass for a new one, because the "
                        "hashes of the oldest forgotten keys were dropped"});
    }
    for (const trace::Doubt& note : acceptance_notes_) {
      if (note.is(DoubtKind::kListedCause) || !setup_.entities.key) result_.AddDoubt(note);
    }
    if (unchecked_.lines.count > 0)
      result_.AddDoubt(report::UncheckedLinesDoubt(PlaceOf(unchecked_.lines), unchecked_.lines.count));
  }

  void AddDoubts() {
    driver::Audited audited{pass_.input, pass_.events, {&side_, 1}, side_, side_.c};
    if (!pass_.result.is_read_whole) audited.unfinished_count = pass_.result.read.index;
    audited.has_seen_all = pass_.result.is_read_whole && !pass_.result.is_resumed;
    audited.of_reader = pass_.result.doubts;
    audited.has_pending_entity = tally_.counts.pending > 0;
    audited.of_lines = tally_.doubts;
    for (const driver::AuditStage stage : {driver::AuditStage::kModel, driver::AuditStage::kInput})
      driver::RunAudits(driver::Engine::Kind::kByEntity, stage, audited);
    AddOrderDoubts();
    AddEntityDoubts();
    AddUnreadFileDoubts();
  }

  [[nodiscard]] bool HasHeader() const {
    return std::ranges::any_of(pass_.events.merged().files(), &trace::order::FileFacts::has_header);
  }

  void AddUnreadFileDoubts() {
    if (setup_.options.follow && pass_.input.HasNewFiles(pass_.events.merged().files())) {
      const trace::Doubt doubt(DoubtKind::kUnreadFile, {.file = setup_.path},
                               "the folder has gained a log since the check began, which was not read; resume from a "
                               "checkpoint before that, or begin again");
      result_.AddDoubt(doubt);
    }
    const std::string& part = pass_.result.unread_part;
    // Then the log is checked with its older parts too.
    const bool has_other_reading = !report_.has_start && pass_.input.is_complete_file() &&
                                   !setup_.options.checkpoint.is_wanted() && !HasHeader() &&
                                   !trace::file::FindOlderParts(setup_.path).empty();
    const bool may_matter = tally_.counts.assumed > 0 || result_.verdict == Verdict::kViolates;
    if (part.empty() || has_other_reading || (report_.has_start && !(setup_.does_start_count_lines && may_matter)))
      return;
    const trace::Doubt doubt(
        DoubtKind::kMissingPart, {.file = part},
        std::string("this file is named like an older part of the log, and this check did not read it; ") +
            (report_.has_start ? "name their folder, so that LineNumber in EntityStart counts its lines"
                               : "EntityStart would describe the entities that began there"));
    result_.AddDoubt(doubt);
  }

  const FinishedPass& pass_;
  const Setup& setup_;
  const Tally& tally_;
  driver::SpecSide& side_;
  refine::CheckResult& result_;
  report::EntityReport report_;
  trace::Doubts acceptance_notes_;  // by line of --accept
  UncheckedLines unchecked_;        // after the causes that it names
};

}  // namespace

report::CheckCase MakeResult(const FinishedPass& pass, driver::SpecSide& side) {
  return ResultMaker(pass, side).Make();
}

void ListDoubts(report::CheckCase& c) {
  trace::Doubts doubts = c.result.doubts;
  report::SortDoubts(doubts);
  if (c.entities->shard) {
    auto report = std::make_shared<report::EntityReport>(*c.entities);
    report::EntityShard& shard = *report->shard;
    shard.doubts = doubts;
    const report::EntityCause* const cause = report->FindDecidingCause();
    if (c.result.verdict == Verdict::kInconclusive && cause != nullptr && cause->verdict == Verdict::kViolates)
      shard.withdrawal = c.result.limit;
    c.entities = std::move(report);
    std::erase_if(doubts, [](const trace::Doubt& doubt) {
      return doubt.is(DoubtKind::kUnusedRule) || doubt.is(DoubtKind::kUnusedAcceptance) ||
             doubt.is(DoubtKind::kNeverEqual) || doubt.is(DoubtKind::kUnreadField);
    });
  }
  c.result.SetDoubts(std::move(doubts));
}

}  // namespace kelpie::entities
