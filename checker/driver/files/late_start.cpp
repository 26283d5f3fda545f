#include "checker/driver/files/late_start.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/driver/entity_options.h"
#include "checker/driver/files/settled_paths.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/settings.h"
#include "checker/observe/mapping/mapped_entities.h"
#include "checker/os/interrupt.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/order/footprint.h"
#include "checker/report/entity_report.h"
#include "trace/file/log/related_logs.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using refine::Access;
using refine::Footprint;

// A rejected line, and the paths that the lines before it have settled.
struct RejectedLine {
  std::string key;  // of its entity; empty: of the whole log
  std::uint64_t index = 0;
  const refine::CheckResult* result = nullptr;  // its own, or that of another entity with the same cause
  bool is_own_result = true;
  std::optional<SettledPaths> settled = {};
};

std::vector<RejectedLine> FindRejectedLines(const report::CheckCase& c) {
  std::vector<RejectedLine> lines;
  if (!c.entities) {
    if (c.result.failed_at && c.result.check) lines.push_back({"", c.result.failed_at->index, &c.result});
    return lines;
  }
  for (const report::EntityCause& cause : c.entities->causes) {
    const refine::CheckResult& result = cause.example.check.result;
    if (cause.verdict != refine::Verdict::kViolates || cause.is_accepted || !result.check) continue;
    lines.push_back({cause.example.key, cause.example.index, &result});
    lines.push_back({cause.last.key, cause.last.index, &result, false});
  }
  return lines;
}

// Reads the log again, and finds out whether one of its rejections reads only settled paths.
class GapAnalysis {
 public:
  // `gaps` outlives the object.
  GapAnalysis(TraceInput& input, SpecSide& side, const std::vector<PartAfterGap>& gaps, bool has_choices)
      : side_(side),
        program_(*side.loaded.program),
        evaluator_(side.loaded.program, side.constants, side.search.eval),
        observer_(side.loaded.program, input.header(), &evaluator_),
        finder_(program_, evaluator_),
        gaps_(gaps),
        has_choices_(has_choices) {
    for (const refine::HiddenAction& hidden : side.search.budget.hidden.actions) AddUnlogged(hidden.name);
    if (side.mapping && side.mapping->entities() != nullptr && side.mapping->entities()->tick() != nullptr)
      AddUnlogged(side.mapping->entities()->tick()->action);
  }

  // The last gap before the first rejection. Null: a rejection stands.
  const PartAfterGap* FindExplainingGap(EventStream& events, std::vector<RejectedLine> rejected) {
    for (RejectedLine& line : rejected) line.settled.emplace(program_.spec->variables.size(), true);
    std::vector<const PartAfterGap*> ahead;
    for (const PartAfterGap& gap : gaps_) ahead.push_back(&gap);
    const PartAfterGap* last = nullptr;
    while (const trace::Event* const event = rejected.empty() || os::Interrupt::is_met() ? nullptr : events.Next()) {
      const refine::EventReference& where = events.where();
      // Until a log has begun, its lost lines may come between those of the others.
      const auto is_open = [&](const PartAfterGap* gap) {
        return std::ranges::count(gap->files, where.file) > 0 || events.merged().files().size() > 1;
      };
      if (const auto gap = std::ranges::find_if(ahead, is_open); gap != ahead.end()) {
        last = *gap;
        for (RejectedLine& line : rejected) line.settled->Forget();
        std::erase_if(ahead, [&](const auto* one) { return std::ranges::count(one->files, where.file) > 0; });
      }
      for (RejectedLine& line : rejected) {
        if (Read(*event, where, line) && where.index == line.index) return nullptr;
      }
      std::erase_if(rejected, [&](const RejectedLine& line) { return line.index <= where.index; });
    }
    return last != nullptr ? last : &gaps_.front();
  }

  // The last gap before the rejection, by the kept lines alone. Null: it stands.
  const PartAfterGap* FindExplainingGap(const KeptRejection& kept) {
    RejectedLine line{kept.key, kept.where.index, kept.result};
    SettledPaths& settled = line.settled.emplace(program_.spec->variables.size(), false);
    const PartAfterGap* last = nullptr;
    for (const auto& [event, where] : kept.lines) {
      const PartAfterGap* const gap = LastGapBefore(where.file);
      if (std::exchange(last, gap) != gap) settled.Forget();
      // Only a step that was rejected has reads, and pending work has none.
      if (kept.result->check && Read(event, where, line)) return nullptr;
      if (where.index == line.index) return gap;
    }
    return &gaps_.back();
  }

 private:
  [[nodiscard]] const PartAfterGap* LastGapBefore(const std::string& file) const {
    const PartAfterGap* last = nullptr;
    for (const PartAfterGap& gap : gaps_) {
      if (gap.is_oldest || std::ranges::count(gap.files, file) > 0) last = &gap;
    }
    return last;
  }

  void AddUnlogged(const std::string& action) {
    observe::ObservedStep step;
    unlogged_.push_back(observer_.ObserveMapped({.action = action}, step) ? Footprint{true} : finder_.Of(step));
  }

  // False: the event cannot be read.
  bool Observe(const trace::Event& event, const refine::EventReference& where, const std::string& key) {
    observation_.is_seen = false;
    if (!side_.mapper) return !observer_.Observe(event, observation_);
    if (observe::MappedEntities* const entities = side_.mapping->entities()) {
      if (side_.mapping->ReadKeys(event, {where.file, where.line}, keys_)) return true;  // no rule takes it
      if (!keys_.is_all() && std::ranges::count(keys_.keys(), key) == 0) return true;
      entities->Select(key);
    }
    const EventMapper::Mapped mapped = side_.mapper->MapLine(event, where);
    return mapped.ok() && !observer_.Observe(mapped.value().event, mapped.value().terms, observation_);
  }

  // Takes the event. True: it is the rejected line, and its rejection stands.
  bool Read(const trace::Event& event, const refine::EventReference& where, RejectedLine& line) {
    SettledPaths& settled = *line.settled;
    if (!Observe(event, where, line.key) || event.kind == trace::EventKind::kLost) {
      settled.Forget();
      return false;
    }
    if (!observation_.is_seen) return false;
    std::vector<Footprint> hidden = unlogged_;
    if (observation_.hidden) hidden.push_back(finder_.Of(*observation_.hidden));
    // Each round may unsettle what another hidden step reads.
    for (std::size_t round = 0; round < hidden.size(); ++round) {
      for (const Footprint& one : hidden) settled.Allow(one);
    }
    if (where.index == line.index) return Stands(line);
    const bool is_step = observation_.kind == trace::EventKind::kStep;
    for (const observe::ObservedStep& step : observation_.steps)
      settled.Take(step, is_step ? finder_.Of(step) : finder_.OfFacts(step), has_choices_);
    return false;
  }

  bool Stands(RejectedLine& line) {
    const refine::CheckResult& result = *line.result;
    if (result.check == refine::Check::kDisjunct) return true;
    SettledPaths& settled = *line.settled;
    const Footprint footprint = finder_.OfEvent(observation_);
    const auto is_refuted = [&](const Access& one) { return settled.Has(one) && IsRefuted(one, result); };
    if (line.is_own_result && observation_.steps.size() == 1 && std::ranges::any_of(footprint.accesses, is_refuted))
      return true;
    if (!settled.HasReadsOf(footprint)) return false;
    if (result.check < refine::Check::kInvariant) return true;
    const SettledPaths before = settled;
    for (const observe::ObservedStep& step : observation_.steps) settled.Take(step, finder_.Of(step), has_choices_);
    return std::ranges::all_of(result.explanations, [&](const refine::Explanation& one) {
      return HasReadsOfProperty(one.name, footprint, settled) &&
             (one.check == refine::Check::kInvariant || HasReadsOfProperty(one.name, footprint, before));
    });
  }

  // Whether the step needs another value at the path than each state before it has.
  static bool IsRefuted(const Access& path, const refine::CheckResult& result) {
    const auto is_refuted = [&](const refine::Explanation& one) {
      if (one.before.size() <= path.slot) return false;
      const eval::Value value = refine::ValueOfPath(one.before[path.slot], path.key);
      return !value.is_unset() && !eval::Same(value, path.operand);
    };
    return !path.is_write && path.is_certain && path.use == Access::Use::kEquals && result.frontier_max <= 1 &&
           !result.explanations.empty() && std::ranges::all_of(result.explanations, is_refuted);
  }

  // Of an invariant about each key by itself, only the keys that the step writes count.
  bool HasReadsOfProperty(const std::string& name, const Footprint& step, const SettledPaths& settled) {
    const std::optional<resolve::DefinitionId> property = program_.spec->FindDefinition(name);
    if (!property) return false;
    const std::vector<bool> is_read = program::VariablesRead(program_, program_.Body(*property));
    const auto is_settled = [&](const Access& read) {
      if (!is_read[read.slot] || settled.Has(read)) return true;
      return read.is_each && std::ranges::all_of(step.accesses, [&](const Access& one) {
               return !one.is_write || !is_read[one.slot] || (one.key && settled.Has({read.slot, one.key}));
             });
    };
    return std::ranges::all_of(finder_.Judged(), [&](const Footprint& part) {
      const bool is_of_property =
          std::ranges::all_of(part.accesses, [&](const Access& one) { return is_read[one.slot]; });
      return !part.is_all && (!is_of_property || std::ranges::all_of(part.accesses, is_settled));
    });
  }

  SpecSide& side_;
  const program::Program& program_;
  eval::Evaluator evaluator_;
  observe::Observer observer_;
  refine::FootprintFinder finder_;
  const std::vector<PartAfterGap>& gaps_;
  bool has_choices_;
  std::vector<Footprint> unlogged_;  // of the steps that no line shows
  observe::Observation observation_;
  observe::LineKeys keys_;
};

trace::Doubt LateStartDoubt(const PartAfterGap& gap, bool is_by_entity) {
  const trace::Place place{.file = gap.files.front()};
  const std::string accept = "give --accept-doubt late-start if the log is whole";
  if (gap.is_alone) {
    return trace::Doubt(trace::DoubtKind::kLateStart, place,
                        "this file is the newest part of a rotated log, and the rejection may depend on older lines")
        .WithCure("check the folder that has all parts, or " + accept);
  }
  if (!gap.is_oldest) {
    return trace::Doubt(trace::DoubtKind::kLateStart, place,
                        "the log has no part for the day before this one, and the rejection may depend on its lines")
        .WithCure("bring that part, or " + accept);
  }
  return trace::Doubt(
             trace::DoubtKind::kLateStart, place,
             "rotation may have deleted older parts than this one, and the rejection may depend on their lines")
      .WithCure(std::string(is_by_entity ? "define EntityStart" : "give --start") + " if it has, or " + accept);
}

// A file that is named alone is still the newest part of a rotated log if older ones lie beside it.
std::vector<PartAfterGap> FindGapsOfInput(LogSurvey& survey, const Attempt& attempt) {
  if (survey.is_folder()) return FindPartsAfterGaps(survey.Logs(*attempt.input), attempt.is_start_assumed);
  const auto lacks_part = [](const refine::CheckResult& one) { return HasDoubt(one, trace::DoubtKind::kMissingPart); };
  if (attempt.is_start_assumed || HasResult(attempt, lacks_part) || !attempt.input->is_complete_file() ||
      trace::file::FindOlderParts(survey.path()).empty())
    return {};
  return {{.files = {survey.path()}, .is_oldest = true, .is_alone = true}};
}

}  // namespace

bool MayReadEntitiesAgain(const CheckOptions& options) {
  return !options.follow && options.checkpoint.resume.empty() &&
         (!options.entities || options.entities->part_file.empty());
}

std::vector<PartAfterGap> FindPartsAfterGaps(const std::vector<trace::file::Log>& logs, bool is_start_assumed) {
  std::vector<PartAfterGap> gaps;
  for (const trace::file::Log& log : logs) {
    const std::vector<std::string>& later = log.options.log.later_parts;
    if (!later.empty() && !is_start_assumed) {
      gaps.push_back({later, true});
      gaps.back().files.insert(gaps.back().files.begin(), log.path);
    }
    for (const std::string& part : trace::file::FindPartsAfterMissingDays(log))
      gaps.push_back({{std::ranges::find(later, part), later.end()}});
  }
  return gaps;
}

void DoubtKeptRejections(TraceInput& input, const std::vector<PartAfterGap>& gaps,
                         std::span<const KeptRejection> rejections, report::CheckCase& c) {
  KELPIE_ASSERT(!gaps.empty(), "the log has a gap");
  const PartAfterGap* gap = &gaps.front();
  std::optional<SpecSide> side;
  if (!AllowsSideEffects(input.options())) side = input.LoadSide(input.spec_files().front());
  if (side && side->checker && side->mapping) {
    side->mapping->SkipLogInit();
    GapAnalysis analysis(input, *side, gaps, c.result.frontier_max > 1);
    for (const KeptRejection& rejection : rejections) {
      const PartAfterGap* const explaining = analysis.FindExplainingGap(rejection);
      if (explaining == nullptr) return;
      if (&rejection == rejections.data()) gap = explaining;
    }
  }
  c.result.AddDoubt(LateStartDoubt(*gap, true));
}

void DoubtLateStart(LogSurvey& survey, Attempt& attempt) {
  // A followed log is read from its newest part on, so its older ones raise missing-part.
  if (attempt.has_header || !HasResult(attempt, Violates) || survey.options().follow) return;
  if (attempt.cases.front().entities && !MayReadEntitiesAgain(survey.options())) return;
  const std::vector<PartAfterGap> gaps = FindGapsOfInput(survey, attempt);
  for (std::size_t i = 0; i < attempt.cases.size() && !gaps.empty(); ++i) {
    report::CheckCase& c = attempt.cases[i];
    if (!Violates(c.result)) continue;
    TraceInput input(attempt.input->corrected_reading(), ForVerdictOnly(survey.options()));
    TraceInput::Opened events = input.Open();
    std::optional<SpecSide> side;
    if (events && !AllowsSideEffects(survey.options())) side = input.LoadSide(input.spec_files()[i]);
    if (!side || !side->checker) {
      c.result.AddDoubt(LateStartDoubt(gaps.front(), c.entities != nullptr));
      continue;
    }
    if (side->mapping) side->mapping->SkipLogInit();
    GapAnalysis analysis(input, *side, gaps, c.result.frontier_max > 1);
    if (const PartAfterGap* const gap = analysis.FindExplainingGap(*events, FindRejectedLines(c)))
      c.result.AddDoubt(LateStartDoubt(*gap, c.entities != nullptr));
  }
}

}  // namespace kelpie::driver
