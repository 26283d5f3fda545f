#include "checker/diff/sets/run_set.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "checker/base/assert.h"
#include "checker/diff/sets/checked_order.h"
#include "checker/diff/sets/guard_measures.h"
#include "checker/diff/sets/line_measures.h"
#include "checker/diff/sets/value_measures.h"
#include "checker/os/worker_pool.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

struct ProfiledRun {
  Profile profile;
  std::set<std::string> specs;
  std::uint64_t step_count = 0;
  bool is_followed = true;
  std::string digest;
  trace::file::ReadWarnings warnings;
  std::shared_ptr<const tla::SourceMap> sources;
};

// Each run has the outcome for its steps, so that a run without ignored lines has the measure too.
void AddIgnoredLines(const std::string& spec, const StepReader& reader, Profile& profile) {
  std::map<std::string, Tally> tallies = {{"(none)", {reader.step_count(), nullptr}}};
  for (const observe::IgnoredLines& lines : reader.ignored_lines()) {
    Tally& tally = tallies[lines.kind];
    tally.count += lines.count;
    tally.example =
        std::make_shared<const Example>(Example{PlaceText({.file = lines.file, .line = lines.line}), 0, ""});
  }
  profile.AddShares({spec, MeasureKind::kIgnored, "", "ignored lines"}, tallies);
}

// Without a mapping, the lines are the steps. Their rates and values are measures of lines already. Which line of a log
// comes next is mostly the scheduler's choice, and nothing orders the lines of two logs that have the same stamp.
void KeepMeasuresOfPlainLog(bool has_several_logs, Profile& profile) {
  const bool has_ids = std::ranges::any_of(profile.measures, [](const auto& one) {
    return one.first.kind == MeasureKind::kLatency && !one.first.is_of_node && !one.first.action.empty();
  });
  const auto is_dropped = [&](const auto& one) {
    const MeasureKey& key = one.first;
    return key.kind == MeasureKind::kAction || (key.is_of_node && has_ids) ||
           (key.kind == MeasureKind::kSequence && (key.is_of_node || has_several_logs));
  };
  std::erase_if(profile.measures, is_dropped);
  std::erase_if(profile.spans, is_dropped);
  std::erase_if(profile.paths, is_dropped);
  for (auto& [key, outcomes] : std::exchange(profile.measures, {})) {
    MeasureKey of_lines = key;
    of_lines.source = MeasureSource::kLines;
    profile.measures.emplace(std::move(of_lines), std::move(outcomes));
  }
}

Result<void> AddSpecProfile(RunInput& input, const std::string& spec_file, bool has_lines, ProfiledRun& run) {
  const DiffOptions& options = input.options();
  constexpr std::size_t kBatchSize = 64;
  const auto opened = StepReader::Open(input, spec_file, 0);
  if (!opened) return tl::unexpected<Failure>(opened.error());
  StepReader& reader = **opened;
  std::optional<SpecNames> names;
  std::optional<GuardMeasures> guards;
  std::string spec;
  if (reader.side() != nullptr) {
    spec = reader.side()->loaded.program->spec->name;
    names.emplace(StepRunner(reader, StepRunner::Use::kStates).evaluator(), reader.side()->mapping.get());
    if (options.has_guards) guards.emplace(reader);
  }
  SequenceMeasures sequences(options.id_names, options.latencies);
  ValueMeasures values(names ? &*names : nullptr, options.id_names);
  LineMeasures lines;
  const bool is_plain_log = input.is_log() && reader.side() == nullptr;
  if (has_lines && input.is_log() && (is_plain_log || reader.side()->mapping))
    reader.ObserveLines([&lines](const ReadLine& line) { lines.Add(line); });
  CheckedOrder steps(reader, input.checked_order());
  std::vector<Step> batch(kBatchSize);
  for (std::size_t count = kBatchSize; count == kBatchSize;) {
    for (count = 0; count < kBatchSize; ++count) {
      const Result<bool> has_step = steps.Next(batch[count]);
      if (!has_step) return tl::unexpected<Failure>(has_step.error());
      if (!*has_step) break;
      LazyExample example(batch[count]);
      sequences.Add(batch[count], example);
      if (!is_plain_log) values.Add(batch[count], example);
    }
    if (guards) guards->Add(std::span(batch).first(count));
  }
  sequences.AddTo(spec, run.profile);
  if (reader.has_simulated_time()) {  // no machine shifts it, and no load
    run.profile.spans.clear();
    std::erase_if(run.profile.measures, [](const auto& one) { return one.first.aspect == MeasureAspect::kShortest; });
  }
  if (is_plain_log) KeepMeasuresOfPlainLog(reader.file_count() > 1, run.profile);
  values.AddTo(spec, run.profile);
  lines.AddTo(spec, run.profile);
  if (reader.side() != nullptr && reader.side()->mapping) AddIgnoredLines(spec, reader, run.profile);
  if (guards && !guards->AddTo(spec, run.profile)) run.is_followed = false;
  run.specs.insert(spec);
  run.step_count += reader.step_count();
  run.digest = reader.DigestText();
  for (const trace::Doubts& doubts : {reader.Warnings(), lines.doubts()}) {
    for (const trace::Doubt& doubt : doubts) trace::AddOnce(doubt, run.warnings);
  }
  if (is_plain_log && sequences.has_more_roles() && !input.options().ignored.Has("time")) {
    run.warnings.emplace_back(trace::DoubtKind::kUncomparedField, trace::Place{.file = input.path()},
                              "times between lines were measured for the first " +
                                  std::to_string(SequenceMeasures::kRolesMax) + " kinds of line and their ids");
    run.warnings.back().cure = "let a mapping choose the steps, or give --ignore time";
  }
  return {};
}

Result<ProfiledRun> ProfileRun(const std::string& path, const DiffOptions& options, bool has_lines) {
  RunInput input(path, options);
  if (Result<void> opened = input.Open(has_lines ? RunInput::Use::kSet : RunInput::Use::kOlderSet); !opened)
    return tl::unexpected<Failure>(opened.error());
  ProfiledRun run;
  for (const std::string& file : input.spec_files().empty() ? std::vector<std::string>{""} : input.spec_files()) {
    Result<void> added = AddSpecProfile(input, file, has_lines, run);
    while (!added && input.MustRestart()) added = AddSpecProfile(input, file, has_lines, run);
    if (!added) return tl::unexpected<Failure>(added.error());
  }
  if (refine::SearchProgress* const progress = input.trace().options().budget.progress)
    progress->set_phase(refine::SearchProgress::Phase::kDone);
  run.sources = input.trace().sources();
  if (run.step_count > 0) return run;
  return Fail("no-steps", path, "the run has no event that could be compared",
              "compare the events with the specification or the mapping: kelpie lines TRACE");
}

void AddRun(ProfiledRun run, std::size_t index, RunSet& set) {
  for (auto& [key, outcomes] : run.profile.measures) {
    Measure& measure = set.measures[key];
    measure.is_present.resize(set.run_count);
    measure.is_present[index] = true;
    for (auto& [name, outcome] : outcomes) {
      Series& series = measure.outcomes[name];
      series.values.resize(set.run_count);
      series.values[index] = outcome.value;
      if (!series.example) series.example = std::move(outcome.example);
    }
  }
  for (auto& [key, span] : run.profile.spans) {
    LatencySpan& longest = set.measures.at(key).span;
    longest = {std::move(span.last_action), std::max(longest.step_count, span.step_count),
               std::max(longest.node_step_count, span.node_step_count)};
  }
  for (const auto& [key, path] : run.profile.paths) {
    if (run.profile.measures.contains(key)) ++set.measures.at(key).paths[path];
  }
  set.overflowed.merge(run.profile.overflowed);
  set.amounts.merge(run.profile.amounts);
  if (!run.digest.empty()) set.digests.insert(run.digest);
  set.specs.merge(run.specs);
  set.unfollowed_count += run.is_followed ? 0 : 1;
  set.warnings.insert(set.warnings.end(), run.warnings.begin(), run.warnings.end());
}

// The options that change what is measured, as they are typed. Two sets are comparable only if these agree.
std::string SettingsText(const DiffOptions& options) {
  std::set<std::string> settings;
  for (const std::string& name : options.ignored.names()) settings.insert("--ignore " + name);
  for (const std::string& name : options.id_names) settings.insert("--id " + name);
  for (const NamedLatency& one : options.latencies)
    settings.insert("--latency " + one.from + ":" + one.to + (one.argument.empty() ? "" : ":" + one.argument));
  if (!options.has_guards) settings.insert("--no-guards");
  for (const refine::HiddenAction& hidden : options.check.budget.hidden.actions)
    settings.insert("--hidden " + hidden.Text());
  for (const std::string& map : options.check.maps)
    settings.insert("--map " + std::filesystem::path(map).filename().string());
  return trace::Joined(settings, " ");
}

}  // namespace

Result<std::vector<std::string>> ListRuns(const std::vector<std::string>& paths) {
  namespace fs = std::filesystem;
  std::vector<std::string> runs;
  std::error_code error;
  for (const std::string& path : paths) {
    if (!fs::exists(path, error) && path != "-")
      return Fail("cannot-open", path, "there is no such file or folder", "");
    const std::size_t known_count = runs.size();
    if (fs::is_directory(path, error) && !trace::file::OpenRun(path).ok()) {
      for (const fs::directory_entry& entry : fs::directory_iterator(path, error)) {
        if (entry.is_directory(error) && !entry.path().filename().string().starts_with('.'))
          runs.push_back(entry.path().string());
      }
    }
    if (runs.size() == known_count) runs.push_back(path);
  }
  std::sort(runs.begin(), runs.end());
  std::set<fs::path> distinct;
  for (const std::string& run : runs) {
    if (!distinct.insert(fs::weakly_canonical(run, error)).second)
      return Fail("repeated-run", run, "this run is named twice on one side", "name each run once");
  }
  return runs;
}

Result<RunSet> ReadRunSet(const std::vector<std::string>& runs, const DiffOptions& options, bool has_lines) {
  KELPIE_ASSERT(!runs.empty(), "a set has a run");
  RunSet set{.run_count = runs.size(), .settings = SettingsText(options)};
  set.ignores_time = std::ranges::count(options.ignored.names(), "time") > 0;
  set.has_lines = has_lines;
  for (const std::string& run : runs) {
    std::error_code ignored;
    set.paths.push_back(std::filesystem::weakly_canonical(run, ignored).string());
  }
  const std::size_t jobs = std::clamp<std::size_t>(options.check.jobs, 1, runs.size());
  os::WorkerPool pool(jobs);
  // A few runs at a time, so that only their profiles are held apart from the table.
  for (std::size_t first = 0; first < runs.size(); first += 4 * jobs) {
    std::vector<Result<ProfiledRun>> profiled(std::min(4 * jobs, runs.size() - first));
    pool.ForEach(profiled.size(),
                 [&](std::size_t i) { profiled[i] = ProfileRun(runs[first + i], options, has_lines); });
    for (std::size_t i = 0; i < profiled.size(); ++i) {
      if (!profiled[i]) return tl::unexpected<Failure>(profiled[i].error());
      if (options.on_loaded) options.on_loaded(*profiled[i]->sources);
      AddRun(std::move(*profiled[i]), first + i, set);
    }
  }
  // A run that lacks all lines of a group still says that they did not occur.
  for (auto& [key, measure] : set.measures) {
    if (key.kind == MeasureKind::kLine && key.aspect == MeasureAspect::kPlain)
      measure.is_present.assign(set.run_count, true);
  }
  return set;
}

std::size_t CountRunsWith(const Series& series) {
  return series.values.size() - static_cast<std::size_t>(std::ranges::count(series.values, 0));
}

void ForgetNoise(RunSet& base) {
  std::erase_if(base.measures, [&](const auto& one) {
    const auto& [key, measure] = one;
    if (!IsSetting(key)) return false;
    const auto& [text, series] = *measure.outcomes.begin();
    return !base.amounts.contains(key) || measure.outcomes.size() > 1 || text == kVaryingValues ||
           CountRunsWith(series) < 2;
  });
  std::set<MeasureKey> noise = std::exchange(base.overflowed, {});
  for (auto& [key, measure] : base.measures) {
    std::size_t single_count = 0;
    for (auto& [name, series] : measure.outcomes) {
      const std::size_t run_count = CountRunsWith(series);
      single_count += run_count == 1 ? 1 : 0;
      // The head has an example of everything that it did not lose, and it takes several runs to lose something.
      if (IsLevel(key.kind) || run_count < 3) series.example = nullptr;
    }
    if (IsFieldValue(key) && single_count > 3 && 2 * single_count > measure.outcomes.size()) noise.insert(key);
  }
  std::set<MeasureKey> unsuited;
  for (const auto& [key, measure] : base.measures) {
    if (key.source == MeasureSource::kSteps) continue;
    const bool is_number = key.kind == MeasureKind::kNumber && key.aspect != MeasureAspect::kStepCount;
    if (is_number && key.source == MeasureSource::kLines && !base.amounts.contains(MedianKeyOf(key)))
      unsuited.insert(key);
    if (IsFieldValue(key) && !noise.contains(key)) unsuited.insert(IdKeyOf(key));
  }
  for (const MeasureKey& key : unsuited) base.measures.erase(key);
  std::set<MeasureKey> signs;  // of amounts; a field with few values shows a new one by itself
  for (const MeasureKey& key : noise) {
    base.measures.erase(key);
    if (IsOfRoute(key)) continue;  // the field is named by its own measure
    MeasureKey number{key.spec, MeasureKind::kNumber, key.action, key.title};
    const bool has_median = base.measures.contains(number);
    number.title += kThousandthsTitle;
    if (has_median || base.measures.contains(number)) {
      signs.insert(SignKeyOf(key));
    } else {
      base.id_fields.emplace(key.title, key.field);
    }
  }
  std::erase_if(base.measures, [&](const auto& one) { return IsSign(one.first) && !signs.contains(one.first); });
  base.noise_count = base.id_fields.size();
}

}  // namespace kelpie::diff
