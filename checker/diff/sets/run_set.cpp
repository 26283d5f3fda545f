#include "checker/diff/sets/run_set.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <utility>

#include "checker/base/assert.h"
#include "checker/diff/sets/guard_measures.h"
#include "checker/diff/sets/value_measures.h"
#include "checker/os/worker_pool.h"
#include "trace/file/run.h"

namespace kelpie::diff {

namespace {

struct ProfiledRun {
  Profile profile;
  std::set<std::string> specs;
  std::uint64_t step_count = 0;
  bool is_followed = true;
  trace::file::ReadWarnings warnings;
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

Result<void> AddSpecProfile(RunInput& input, const std::string& spec_file, const DiffOptions& options,
                            ProfiledRun& run) {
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
  std::vector<Step> batch(kBatchSize);
  for (std::size_t count = kBatchSize; count == kBatchSize;) {
    for (count = 0; count < kBatchSize; ++count) {
      const Result<bool> has_step = reader.Next(batch[count]);
      if (!has_step) return tl::unexpected<Failure>(has_step.error());
      if (!*has_step) break;
      LazyExample example(batch[count]);
      sequences.Add(batch[count], example);
      values.Add(batch[count], example);
    }
    if (guards) guards->Add(std::span(batch).first(count));
  }
  sequences.AddTo(spec, run.profile);
  if (reader.has_simulated_time()) {  // no machine shifts it, and no load
    run.profile.spans.clear();
    std::erase_if(run.profile.measures, [](const auto& one) { return one.first.aspect == MeasureAspect::kShortest; });
  }
  values.AddTo(spec, run.profile);
  if (reader.side() != nullptr && reader.side()->mapping) AddIgnoredLines(spec, reader, run.profile);
  if (guards && !guards->AddTo(spec, run.profile)) run.is_followed = false;
  run.specs.insert(spec);
  run.step_count += reader.step_count();
  run.warnings = reader.Warnings();
  return {};
}

Result<ProfiledRun> ProfileRun(const std::string& path, const DiffOptions& options) {
  RunInput input(path, options);
  if (Result<void> opened = input.Open(); !opened) return tl::unexpected<Failure>(opened.error());
  ProfiledRun run;
  for (const std::string& file : input.spec_files().empty() ? std::vector<std::string>{""} : input.spec_files()) {
    Result<void> added = AddSpecProfile(input, file, options, run);
    while (!added && input.MustRestart()) added = AddSpecProfile(input, file, options, run);
    if (!added) return tl::unexpected<Failure>(added.error());
  }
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
  set.overflowed.merge(run.profile.overflowed);
  set.specs.merge(run.specs);
  set.unfollowed_count += run.is_followed ? 0 : 1;
  set.warnings.insert(set.warnings.end(), run.warnings.begin(), run.warnings.end());
}

std::size_t CountRunsWith(const Series& series) {
  return series.values.size() - static_cast<std::size_t>(std::ranges::count(series.values, 0));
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
    settings.insert("--hidden " + hidden.name + ":" + std::to_string(hidden.times_max));
  for (const std::string& map : options.check.maps)
    settings.insert("--map " + std::filesystem::path(map).filename().string());
  std::string text;
  for (const std::string& setting : settings) text.append(text.empty() ? "" : " ").append(setting);
  return text;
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

Result<RunSet> ReadRunSet(const std::vector<std::string>& runs, const DiffOptions& options) {
  KELPIE_ASSERT(!runs.empty(), "a set has a run");
  RunSet set{.run_count = runs.size(), .settings = SettingsText(options)};
  set.ignores_time = std::ranges::count(options.ignored.names(), "time") > 0;
  const std::size_t jobs = std::clamp<std::size_t>(options.check.jobs, 1, runs.size());
  os::WorkerPool pool(jobs);
  // A few runs at a time, so that only their profiles are held apart from the table.
  for (std::size_t first = 0; first < runs.size(); first += 4 * jobs) {
    std::vector<Result<ProfiledRun>> profiled(std::min(4 * jobs, runs.size() - first));
    std::atomic<std::size_t> next = 0;
    pool.Run(jobs, [&](std::size_t) {
      for (std::size_t i = next++; i < profiled.size(); i = next++) profiled[i] = ProfileRun(runs[first + i], options);
    });
    for (std::size_t i = 0; i < profiled.size(); ++i) {
      if (!profiled[i]) return tl::unexpected<Failure>(profiled[i].error());
      AddRun(std::move(*profiled[i]), first + i, set);
    }
  }
  return set;
}

void ForgetNoise(RunSet& base) {
  std::set<MeasureKey> noise = std::exchange(base.overflowed, {});
  for (auto& [key, measure] : base.measures) {
    std::size_t single_count = 0;
    for (auto& [name, series] : measure.outcomes) {
      const std::size_t run_count = CountRunsWith(series);
      single_count += run_count == 1 ? 1 : 0;
      // The head has an example of everything that it did not lose, and it takes several runs to lose something.
      if (IsLevel(key.kind) || run_count < 3) series.example = nullptr;
    }
    if (key.kind == MeasureKind::kValue && single_count > 3 && 2 * single_count > measure.outcomes.size())
      noise.insert(key);
  }
  for (const MeasureKey& key : noise) base.measures.erase(key);
  base.noise_count = noise.size();
}

}  // namespace kelpie::diff
