#include "checker/diff/sets/set_comparison.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <set>
#include <utility>

#include "checker/diff/number_text.h"
#include "checker/diff/sets/acceptance.h"
#include "checker/diff/sets/dilution.h"
#include "checker/diff/sets/finding_text.h"
#include "checker/diff/sets/grouping.h"
#include "checker/diff/sets/ignored_text.h"
#include "checker/diff/sets/interleaving.h"
#include "checker/diff/sets/line_changes.h"
#include "checker/diff/sets/machine_shift.h"
#include "checker/diff/sets/max_statistic.h"
#include "checker/diff/sets/older_kinds.h"
#include "checker/diff/sets/ranking.h"
#include "checker/diff/sets/scatter.h"
#include "checker/diff/sets/set_doubts.h"
#include "trace/diff/run_diff.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

constexpr double kTailFactorMin = 3;
constexpr double kSignFactorMin = 3;            // of the share of zeros or negative values
constexpr double kTailBeyondShiftPercent = 50;  // load lengthens tails unevenly

// One outcome of one measure in both sets. Pointers are null where a set does not have it.
struct Feature {
  const MeasureKey* key = nullptr;
  const std::string* outcome = nullptr;
  std::array<const Measure*, 2> measures{};
  std::array<const Series*, 2> series{};
};

template <typename Map, typename Key>
const typename Map::mapped_type* FindIn(const Map* map, const Key& key) {
  if (map == nullptr) return nullptr;
  const auto found = map->find(key);
  return found == map->end() ? nullptr : &found->second;
}

bool IsLowTail(const MeasureKey& key, const std::string& outcome) {
  return key.aspect == MeasureAspect::kTail && outcome == kLowTail;
}

std::vector<Feature> ListFeatures(const RunSet& base, const RunSet& head) {
  std::vector<Feature> features;
  for (const RunSet* const set : {&base, &head}) {
    for (const auto& [key, measure] : set->measures) {
      Feature feature{&key, nullptr, {FindIn(&base.measures, key), FindIn(&head.measures, key)}};
      for (const auto& [outcome, series] : measure.outcomes) {
        feature.outcome = &outcome;
        for (std::size_t side = 0; side < 2; ++side)
          feature.series[side] =
              FindIn(feature.measures[side] != nullptr ? &feature.measures[side]->outcomes : nullptr, outcome);
        if (IsSign(key) && feature.measures[0] == nullptr) continue;            // no amount, or an older baseline
        if (IsLowTail(key, outcome) && feature.series[0] == nullptr) continue;  // likewise
        if (outcome == kTailMean && feature.series[0] == nullptr) continue;     // an older baseline
        if (set == &base || feature.series[0] == nullptr) features.push_back(feature);
      }
    }
  }
  return features;
}

bool IsTimeMeasure(const MeasureKey& key) { return key.kind == MeasureKind::kLatency || IsLoggedDuration(key); }
bool IsShortest(const MeasureKey& key) { return key.aspect == MeasureAspect::kShortest; }

// Requires: a measure of the head. Simulated time has no spans.
bool IsRealLatency(const Measure& measure) { return !measure.span.last_action.empty(); }

// Removes the features that a real scheduler decides, and returns a note if there are any.
std::vector<std::string> DropScheduledFeatures(const RunSet& base, const RunSet& head, std::vector<Feature>& features) {
  if (std::ranges::none_of(head.measures, [](const auto& one) { return IsRealLatency(one.second); })) return {};
  std::size_t count = 0;
  for (const std::string& spec : head.specs) {
    if (HasInterleavedNodes(base, spec) && HasInterleavedNodes(head, spec))
      count += std::erase_if(features, [&](const Feature& one) { return one.key->spec == spec && IsOfNode(*one.key); });
  }
  if (count == 0) return {};
  return {
      "steps were related by their arguments and not by their node, which interleaves independent work; "
      "--same-machine does both"};
}

// Removes the features of lines that say nothing about the system, and adds a note on those that differ.
void DropLineFeatures(const LineChanges& lines, std::vector<Feature>& features, std::vector<std::string>& notes) {
  std::set<std::string> renamed;
  std::erase_if(features, [&](const Feature& one) {
    if (one.key->source == MeasureSource::kSteps) return false;
    if (!lines.IsComparable(*one.key)) return true;
    if (!lines.IsRenamed(*one.key)) return false;
    renamed.insert(one.key->title + " (" + one.measures[0]->outcomes.begin()->first + ", then " +
                   one.measures[1]->outcomes.begin()->first + ")");
    return true;
  });
  if (renamed.empty()) return;
  notes.push_back(
      "no value of these fields is on both sides, so they were taken for random ids, or for names of the machine or "
      "the build: " +
      ListText(renamed));
}

// The lines that no rule is asked about may be missing from a whole side, which then has none in each run.
void AddAbsentLines(const RunSet& other, RunSet& set) {
  for (const auto& [key, measure] : other.measures) {
    if (key.kind == MeasureKind::kLine && key.aspect == MeasureAspect::kPlain && key.action.empty())
      set.measures.try_emplace(key, Measure{std::vector<bool>(set.run_count, true), {}});
  }
}

Finding::Side SideOf(const MeasureKey& key, const Measure* measure, const Series* series) {
  Finding::Side side;
  const MeasureKind kind = key.kind;
  const double unit = UnitOf(key);
  for (std::size_t run = 0; measure != nullptr && run < measure->is_present.size(); ++run) {
    if (!measure->is_present[run]) continue;
    side.values.push_back(series != nullptr ? static_cast<double>(series->values[run]) / unit : 0);
    side.occurrence_count += IsLevel(kind) || side.values.back() != 0 ? 1 : 0;
  }
  if (side.values.empty()) return side;
  std::vector<double> sorted = side.values;
  std::sort(sorted.begin(), sorted.end());
  side.center = IsLevel(kind) ? (sorted[(sorted.size() - 1) / 2] + sorted[sorted.size() / 2]) / 2
                              : std::accumulate(sorted.begin(), sorted.end(), 0.0) / static_cast<double>(sorted.size());
  return side;
}

Finding FindingOf(const Feature& feature, double correlation, double p_value) {
  Finding finding{.measure = *feature.key, .outcome = *feature.outcome, .correlation = correlation, .p_value = p_value};
  for (std::size_t i = 0; i < 2; ++i) finding.sides[i] = SideOf(*feature.key, feature.measures[i], feature.series[i]);
  finding.change = finding.sides[1].occurrence_count == 0   ? Finding::Change::kLost
                   : finding.sides[0].occurrence_count == 0 ? Finding::Change::kGained
                   : correlation > 0                        ? Finding::Change::kHigher
                                                            : Finding::Change::kLower;
  finding.example = feature.series[feature.series[1] != nullptr ? 1 : 0]->example;
  if (feature.measures[1] != nullptr) finding.span = feature.measures[1]->span;
  return finding;
}

// The part of a change that a clock of whole milliseconds may have made. A sum of steps can gain one although no step
// shows a change. A single step can cross to the next one, which counts only for the median of a very short one.
double RoundingOf(const Finding& finding, const Measure* measure) {
  constexpr double kTickNs = 1e6;
  constexpr double kShortNs = 4 * kTickNs;
  const auto is_rounded = [](const Finding::Side& side) {
    return std::ranges::all_of(side.values, [](double value) { return std::fmod(value, kTickNs) == 0; });
  };
  const bool is_logged = IsLoggedDuration(finding.measure);
  if (finding.measure.kind != MeasureKind::kLatency || measure == nullptr || !(is_logged || IsRealLatency(*measure)) ||
      !std::ranges::all_of(finding.sides, is_rounded))
    return 0;
  if (is_logged || IsShortest(finding.measure)) return kTickNs;
  const auto [shorter, longer] = std::minmax(finding.sides[0].center, finding.sides[1].center);
  return measure->span.step_count > 1 || (shorter > kShortNs && longer - shorter <= kTickNs) ? kTickNs : 0;
}

bool IsLargeEnough(const Finding& finding, double rounding, const SetOptions& options) {
  const double base = finding.sides[0].center;
  const double head = finding.sides[1].center;
  // How many heartbeats a run has depends on the machine.
  if (finding.measure.kind == MeasureKind::kIgnored) return finding.change <= Finding::Change::kGained;
  // So does how often a gauge is 0, within limits.
  if (IsSign(finding.measure))
    return finding.change <= Finding::Change::kGained ||
           (finding.outcome != SignOf(1) && head >= kSignFactorMin * base);
  // And so does a tail.
  if (finding.measure.aspect == MeasureAspect::kTail && base * head > 0 &&
      std::max(head / base, base / head) < kTailFactorMin)
    return false;
  // The shares of the signs decide on a low tail that reaches or leaves 0.
  if (IsLowTail(finding.measure, finding.outcome) && base * head <= 0) return false;
  return !IsLevel(finding.measure.kind) ||
         (std::abs(head - base) - rounding) * 100 >= options.change_min_percent * std::abs(base);
}

// If little more than 5 % of the times are slow, chance decides in each run whether the 95th percentile is one of them,
// and one run on the wrong side spoils the test. The mean of the tail needs only one slow time, but single stalls move
// it too. So it counts only for a percentile that has tripled, and does not replace that percentile's own test.
double TestedCorrelationOf(const std::vector<Feature>& features, std::size_t index, const PermutationTest& test) {
  static_assert(kHighTail < kTailMean && kTailMean < "median", "the mean follows its percentile among the outcomes");
  const double own = test.CorrelationOf(index);
  const std::size_t mean = index + 1;
  if (mean == features.size() || *features[mean].outcome != kTailMean || own <= 0) return own;
  const Finding percentile = FindingOf(features[index], own, 1);
  const bool has_tripled = percentile.sides[1].center > kTailFactorMin * percentile.sides[0].center;
  return has_tripled ? std::max(own, test.CorrelationOf(mean)) : own;
}

// A finding stays if the head differs from the second batch too, and by more than the batches differ from each other.
// So does a change that the machine may explain.
void SeparateNoise(const RunSet& noise, SetComparison& comparison) {
  const auto is_noise = [&](const Finding& finding) {
    const Measure* const measure = FindIn(&noise.measures, finding.measure);
    if (measure == nullptr) return false;
    const Finding::Side second = SideOf(finding.measure, measure, FindIn(&measure->outcomes, finding.outcome));
    const double base = finding.sides[0].center;
    const double head = finding.sides[1].center;
    const double beyond = head > base ? head - std::max(base, second.center) : std::min(base, second.center) - head;
    return beyond <= std::abs(second.center - base);
  };
  comparison.noisy = TakeWithEffects(comparison.findings, is_noise);
  std::ranges::move(TakeWithEffects(comparison.shifted, is_noise), std::back_inserter(comparison.noisy));
}

// A time has a reason of its own if the rest of its rise would be a finding alone. Medians do not add up exactly, so
// that rest must also exceed the scatter of the runs, and --min-change of what is explained.
void NestExplainedTimes(const RunSet& head, SetComparison& comparison) {
  FindCauses(head, comparison.findings, [&](Finding finding, double explained_ns) {
    const double error_ns = LatencyChange::Of(finding, {}).error_ns;
    finding.sides[1].center -= explained_ns;
    const double rest_ns = finding.sides[1].center - finding.sides[0].center;
    return rest_ns > std::max(2 * error_ns, explained_ns * comparison.options.change_min_percent / 100) &&
           IsLargeEnough(finding, RoundingOf(finding, &head.measures.at(finding.measure)), comparison.options);
  });
}

// A line may name ignored lines by their text or by its digest.
void SeparateAccepted(const std::vector<Acceptance>& acceptances, const IgnoredText& text, SetComparison& comparison) {
  const auto accepts = [&](const Acceptance& one, const Finding& finding) {
    return Accepts(one, finding, comparison) ||
           Accepts({text.Shown(one.text), one.place}, text.Shown(finding), comparison);
  };
  comparison.accepted = TakeWithEffects(comparison.findings, [&](const Finding& finding) {
    return std::ranges::any_of(acceptances, [&](const Acceptance& one) { return accepts(one, finding); });
  });
  for (const Acceptance& one : acceptances) {
    if (std::ranges::none_of(comparison.accepted, [&](const Finding& finding) { return accepts(one, finding); }))
      comparison.warnings.emplace_back(trace::DoubtKind::kUnusedAcceptance, one.place,
                                       "no finding is `" + one.text + "`");
  }
}

// A shortest time adds nothing to a median that is a finding itself.
void DropRepeatedShortest(std::vector<Finding>& findings) {
  std::set<std::pair<MeasureKey, Finding::Change>> found;
  for (const Finding& finding : findings) found.emplace(finding.measure, finding.change);
  std::erase_if(findings, [&](const Finding& finding) {
    return IsShortest(finding.measure) && found.contains({MedianKeyOf(finding.measure), finding.change});
  });
}

// Nor does the sign of a field.
void DropRepeatedSigns(std::vector<Finding>& findings) {
  std::set<MeasureKey> signs;
  for (const Finding& finding : findings) {
    const MeasureKey& key = finding.measure;
    if (key.kind == MeasureKind::kNumber) signs.insert(SignKeyOf({key.spec, key.kind, key.action, ShownTitleOf(key)}));
  }
  std::erase_if(findings, [&](const Finding& finding) { return signs.contains(finding.measure); });
}

// Nor does a low tail to its median, the status of one request to that of all, or a duration to its setting.
void DropRepeatedParts(std::vector<Finding>& findings) {
  std::set<MeasureKey> keys;
  std::set<std::pair<MeasureKey, std::string>> outcomes;
  for (const Finding& finding : findings) {
    keys.insert(finding.measure);
    outcomes.emplace(finding.measure, finding.outcome);
  }
  std::erase_if(findings, [&](const Finding& finding) {
    MeasureKey whole = MedianKeyOf(finding.measure);
    if (IsLowTail(finding.measure, finding.outcome)) return keys.contains(whole);
    if (IsLoggedDuration(whole)) return keys.contains(SettingKeyOf(whole));
    if (!IsOfRoute(whole)) return false;
    whole.title.resize(whole.title.size() - kRouteTitle.size() - whole.route.size());
    return outcomes.contains({whole, finding.outcome});
  });
}

Result<void> CheckNamedLatencies(const RunSet& set, const std::string& side, const DiffOptions& options) {
  for (const NamedLatency& latency : options.latencies) {
    const auto is_it = [title = latency.Title()](const auto& measure) { return measure.first.title == title; };
    if (std::ranges::any_of(set.measures, is_it)) continue;
    return Fail("no-latency", "", "no " + side + " run has a " + latency.Title(),
                "check the names; the events need true_ns, hybrid_ns or wall_ns, or a time in LogFields");
  }
  return {};
}

// By their percentile, the latencies that most runs of both sides have, whether they changed or not.
std::map<std::string, std::vector<LatencyChange>> CommonLatencies(const std::vector<Feature>& features) {
  const auto is_common = [](const Measure* measure) {
    return measure != nullptr && 2 * std::ranges::count(measure->is_present, true) > std::ssize(measure->is_present);
  };
  std::map<std::string, std::vector<LatencyChange>> latencies;
  for (const Feature& feature : features) {
    if (IsTimeBetweenSteps(*feature.key) && std::ranges::all_of(feature.measures, is_common))
      latencies[*feature.outcome].push_back(LatencyChange::Of(FindingOf(feature, 0, 1), feature.measures[1]->span));
  }
  return latencies;
}

// Moves the findings that a shift of all latencies explains to `shifted`. Load moves tails more than medians, and
// shortest times less, so each is compared with its like. But one slow step lengthens the tails of all that wait for
// it, so longer tails are the machine's only if the medians have risen too.
void SeparateShift(const std::vector<Feature>& features, const RunSet& head, const LineChanges& lines,
                   SetComparison& comparison) {
  auto latencies = CommonLatencies(features);
  comparison.shifted = TakeWithEffects(comparison.findings, [&](const Finding& finding) {
    if (IsLoggedDuration(finding.measure)) return lines.FollowsOtherLatencies(finding);
    if (finding.measure.kind != MeasureKind::kLatency || finding.change <= Finding::Change::kGained) return false;
    const LatencyChange changed = LatencyChange::Of(finding, head.measures.at(finding.measure).span);
    const bool is_longer_tail = finding.outcome == kHighTail && finding.change == Finding::Change::kHigher;
    if (is_longer_tail && !HasShift(changed, latencies["median"])) return false;
    const std::vector<LatencyChange>& like = latencies[finding.outcome];
    const double percent = std::max(comparison.options.change_min_percent,
                                    finding.measure.aspect == MeasureAspect::kTail ? kTailBeyondShiftPercent : 0);
    return IsExplainedByShift(changed, CanFitShift(changed, like) ? like : latencies["median"], percent);
  });
}

// A slower program can look like a slower machine, so that is a doubt.
void ReportShift(SetComparison& comparison) {
  const std::vector<Finding>& shifted = comparison.shifted;
  if (shifted.empty()) return;
  const auto slower = std::ranges::find(shifted, Finding::Change::kHigher, &Finding::change);
  const bool is_slower = slower != shifted.end();
  const Finding& first = is_slower ? *slower : shifted.front();
  const auto amount_text = first.measure.kind == MeasureKind::kLatency ? DurationText : NumberText;
  std::string text = trace::Counted(shifted.size(), "latency", "latencies") +
                     " changed only as the others did, as on a " + (is_slower ? "slower" : "faster") +
                     " machine, such as the " + first.outcome + " " + MedianKeyOf(first.measure).title + " from " +
                     amount_text(first.sides[0].center) + " to " + amount_text(first.sides[1].center) +
                     "; --same-machine counts such changes as findings";
  if (is_slower) {
    comparison.warnings.emplace_back(trace::DoubtKind::kSlowerMachine, std::move(text));
  } else {
    comparison.notes.push_back(std::move(text));
  }
}

void SeparateTimedLines(const LineChanges& lines, SetComparison& comparison) {
  const std::vector<Finding> timed =
      TakeWithEffects(comparison.findings, [&](const Finding& finding) { return lines.FollowsRunTime(finding); });
  if (timed.empty()) return;
  comparison.notes.push_back(
      "the count of " + trace::Counted(timed.size(), "kind") + " of line, such as `" + timed.front().outcome +
      "`, changed only as the time of a run did; --same-machine counts such changes as findings");
}

// Whether a time has changed, in a direction that can fail, by more than rounding explains.
bool IsChangedTime(const Finding& finding, const Measure* head, const SetOptions& options) {
  if (!IsTimeMeasure(finding.measure)) return false;
  if (finding.change <= Finding::Change::kGained || finding.sides[0].center <= 0) return false;
  const double rise = finding.sides[1].center - finding.sides[0].center;
  return (options.fails_faster ? std::abs(rise) : rise) > RoundingOf(finding, head);
}

// `small`: the significant changes of times that are too small for a finding.
void NoteSmallChanges(std::vector<Finding> small, SetComparison& comparison) {
  constexpr std::size_t kShownMax = 3;
  std::set<MeasureKey> found;
  for (const Finding& finding : comparison.findings) found.insert(MedianKeyOf(finding.measure));
  std::erase_if(small, [&](const Finding& one) { return found.contains(MedianKeyOf(one.measure)); });
  std::ranges::stable_sort(small, std::greater<>(),
                           [](const Finding& one) { return std::abs(one.sides[1].center / one.sides[0].center - 1); });
  for (std::size_t i = 0; i < std::min(small.size(), kShownMax); ++i) {
    const Finding& one = small[i];
    const auto amount_text = one.measure.kind == MeasureKind::kLatency ? DurationText : NumberText;
    const double base = one.sides[0].center;
    const double head = one.sides[1].center;
    const bool is_tail =
        one.measure.aspect == MeasureAspect::kTail && std::max(base, head) < kTailFactorMin * std::min(base, head);
    const bool is_below_least = std::abs(head - base) * 100 < comparison.options.change_min_percent * base;
    const char* const reason = is_tail          ? "a tail counts only if it triples"
                               : is_below_least ? "that is less than --min-change"
                                                : "a logged duration must change by more to count";
    comparison.notes.push_back("a significant change, but " + std::string(reason) + ": from " + amount_text(base) +
                               " to " + amount_text(head) + " in the " + FindingTitle(one, comparison));
  }
  if (small.size() > kShownMax)
    comparison.notes.push_back(trace::Counted(small.size() - kShownMax, "more time") +
                               " changed significantly, but by less");
}

std::string CountsText(std::size_t base_count, std::size_t head_count, double rate) {
  return trace::Counted(base_count, "base run") + " and " + trace::Counted(head_count, "head run") +
         " are too few for a false-alarm rate of " + PercentText(rate);
}

}  // namespace

int SetComparison::exit_code() const { return trace::diff::ExitOfComparison(findings.empty(), warnings, is_strict); }

Result<void> CheckRunCounts(std::size_t base_count, std::size_t head_count, double false_alarm_rate) {
  if (SmallestPValue(base_count, head_count) <= false_alarm_rate) return {};
  std::size_t needed = 2;
  while (SmallestPValue(needed, needed) > false_alarm_rate) ++needed;
  return Fail(
      "too-few-runs", "", CountsText(base_count, head_count, false_alarm_rate),
      "give at least " + std::to_string(needed) +
          " runs a side, better 20 (fewer than 10 can miss a large change), or raise --false-alarm-rate" +
          (std::min(base_count, head_count) == 1 ? "; a folder of trace files is one run, and DIR/* names each file"
                                                 : ""));
}

Result<SetComparison> CompareSets(const RunSet& base, const RunSet& head, const SetOptions& options) {
  if (base.specs != head.specs) {
    return Fail(
        "other-spec", "",
        "the base is of the specification " + ListText(base.specs) + ", and the head of " + ListText(head.specs),
        "compare runs of one system, with the same --spec");
  }
  if (base.settings != head.settings) {
    const auto text = [](const std::string& settings) {
      return settings.empty() ? "no options" : "`" + settings + "`";
    };
    return Fail("other-settings", "",
                "the baseline was saved with " + text(base.settings) + ", and this command has " + text(head.settings),
                "give the same options, or save the baseline again");
  }
  if (Result<void> enough = CheckRunCounts(base.run_count, head.run_count, options.false_alarm_rate); !enough)
    return tl::unexpected<Failure>(enough.error());
  std::vector<Feature> features = ListFeatures(base, head);
  std::vector<std::string> notes;
  if (!options.is_same_machine) notes = DropScheduledFeatures(base, head, features);
  const LineChanges lines(base, head, options);
  DropLineFeatures(lines, features, notes);
  PermutationTest test(base.run_count, head.run_count);
  for (const Feature& feature : features) {
    std::vector<std::int64_t> values(base.run_count + head.run_count);
    std::vector<bool> is_present(values.size());
    for (std::size_t side = 0; side < 2; ++side) {
      const auto offset = static_cast<std::ptrdiff_t>(side * base.run_count);
      if (const Measure* const measure = feature.measures[side])
        std::copy(measure->is_present.begin(), measure->is_present.end(), is_present.begin() + offset);
      if (const Series* const series = feature.series[side])
        std::copy(series->values.begin(), series->values.end(), values.begin() + offset);
    }
    test.AddFeature(values, is_present);
  }
  test.Run(options.false_alarm_rate);
  if (test.PValueOf(1) > options.false_alarm_rate) {
    return Fail("too-few-runs", "",
                CountsText(base.run_count, head.run_count, options.false_alarm_rate) + ": with " +
                    std::to_string(test.varying_count()) +
                    " features, chance alone separates two such groups completely in " + PercentText(test.PValueOf(1)) +
                    " of the cases",
                "give more runs, such as 20 a side, or raise --false-alarm-rate");
  }
  SetComparison comparison{.run_counts = {base.run_count, head.run_count},
                           .specs = {base.specs.begin(), base.specs.end()},
                           .options = options,
                           .feature_count = test.varying_count(),
                           .noise_count = base.noise_count,
                           .warnings = base.warnings};
  comparison.notes = std::move(notes);
  std::erase(comparison.specs, "");
  comparison.warnings.insert(comparison.warnings.end(), head.warnings.begin(), head.warnings.end());
  SetComparison small{.options = options};
  for (std::size_t i = 0; i < features.size(); ++i) {
    if (*features[i].outcome == kTailMean) continue;
    const double correlation = TestedCorrelationOf(features, i, test);
    const double p_value = test.PValueOf(correlation);
    const bool is_action = features[i].key->kind == MeasureKind::kAction;
    if (p_value > options.false_alarm_rate && !is_action) continue;
    Finding finding = FindingOf(features[i], correlation, p_value);
    if (is_action) comparison.actions.push_back(finding);
    if (p_value > options.false_alarm_rate) continue;
    if (!IsLargeEnough(finding, 0, options) ||
        (finding.measure.source != MeasureSource::kSteps && !lines.IsLargeEnough(finding))) {
      if (IsChangedTime(finding, features[i].measures[1], options)) small.findings.push_back(std::move(finding));
    } else if (IsLargeEnough(finding, RoundingOf(finding, features[i].measures[1]), options)) {
      comparison.findings.push_back(std::move(finding));
    } else if (!IsShortest(finding.measure) && (finding.change == Finding::Change::kHigher || options.fails_faster)) {
      comparison.warnings.emplace_back(
          trace::DoubtKind::kRoundedTimes,
          "the " + finding.outcome + " " + finding.measure.title + " changed from " +
              DurationText(finding.sides[0].center) + " to " + DurationText(finding.sides[1].center) +
              ", which whole milliseconds cannot separate from rounding; log more digits of the time");
    }
  }
  SeparateScatter(comparison);
  SeparateDilutedShares(base, head, comparison);
  DropRepeatedParts(comparison.findings);
  RankFindings(comparison.findings);
  if (!options.fails_faster) WarnOfNegativeTimes(comparison);
  if (!options.is_same_machine) {
    SeparateShift(features, head, lines, comparison);
    SeparateShift(features, head, lines, small);
    SeparateTimedLines(lines, comparison);
  }
  NoteSmallChanges(std::move(small.findings), comparison);
  DropRepeatedShortest(comparison.findings);
  DropRepeatedSigns(comparison.findings);
  comparison.faster = TakeWithEffects(comparison.findings, [&](const Finding& finding) {
    return !options.fails_faster && IsTimeMeasure(finding.measure) && finding.change == Finding::Change::kLower;
  });
  WarnOfMissingMeasures(base, head, comparison.warnings);
  WarnOfUniqueKinds(base, head, comparison.warnings);
  WarnOfSameRuns(base, head, comparison.warnings);
  ReportIds(base, comparison);
  if (base.unfollowed_count + head.unfollowed_count > 0) {
    comparison.notes.push_back("the guards of " + trace::Counted(base.unfollowed_count, "base run") + " and " +
                               trace::Counted(head.unfollowed_count, "head run") +
                               " were not compared, because the specification does not follow them in canonical order; "
                               "`kelpie check` says whether they conform");
  }
  return comparison;
}

Result<RunSet> MeasureBase(const std::vector<std::string>& paths, std::size_t head_count, const DiffOptions& options) {
  Result<RunSet> base = ListRuns(paths).and_then([&](const std::vector<std::string>& runs) {
    return CheckRunCounts(runs.size(), head_count > 0 ? head_count : runs.size(), options.sets.false_alarm_rate)
        .and_then([&] { return ReadRunSet(runs, options); });
  });
  if (!base) return base;
  ForgetNoise(*base);
  return CheckNamedLatencies(*base, "base", options).and_then([&] { return std::move(base); });
}

Result<SetComparison> CompareWithBase(const RunSet& base, const std::vector<std::string>& paths,
                                      const DiffOptions& options) {
  const auto accepted =
      options.accepted_file.empty() ? std::vector<Acceptance>() : ReadAcceptances(options.accepted_file);
  if (!accepted) return tl::unexpected<Failure>(accepted.error());
  Result<RunSet> head = ListRuns(paths).and_then([&](const std::vector<std::string>& runs) {
    return CheckRunCounts(base.run_count, runs.size(), options.sets.false_alarm_rate).and_then([&] {
      return ReadRunSet(runs, options, base.has_lines);
    });
  });
  if (!head) return tl::unexpected<Failure>(head.error());
  RunSet matched = base;
  if (base.has_older_kinds) MatchOlderKinds(matched, *head);
  // A baseline may have only digests, so the sides are always matched by these.
  IgnoredText text;
  text.Hide(matched);
  text.Hide(*head);
  if (options.check.shows_ignored) {
    text.Show(matched);
    text.Show(*head);
  }
  AddAbsentLines(*head, matched);
  AddAbsentLines(matched, *head);
  Result<SetComparison> comparison = CompareSets(matched, *head, options.sets).and_then([&](SetComparison&& found) {
    // A head that lost the action has a finding, which says more than this error.
    return (found.findings.empty() ? CheckNamedLatencies(*head, "head", options) : Result<void>()).map([&] {
      return std::move(found);
    });
  });
  if (!comparison) return comparison;
  if (!base.has_lines && !options.check.maps.empty())
    comparison->notes.emplace_back(
        "the baseline lacks the rates and the fields of lines; save it again to compare them");
  if (!options.noise.empty()) {
    Result<RunSet> noise = ListRuns(options.noise).and_then([&](const std::vector<std::string>& runs) {
      return ReadRunSet(runs, options, base.has_lines);
    });
    if (!noise) return tl::unexpected<Failure>(noise.error());
    if (!options.check.shows_ignored) text.Hide(*noise);
    SeparateNoise(*noise, *comparison);
    comparison->warnings.insert(comparison->warnings.end(), noise->warnings.begin(), noise->warnings.end());
  }
  comparison->is_strict = options.check.is_strict;
  ReportShift(*comparison);
  NestExplainedTimes(*head, *comparison);
  SeparateAccepted(*accepted, text, *comparison);
  if (!options.check.shows_ignored && std::ranges::any_of(comparison->findings, HasHiddenText))
    comparison->notes.emplace_back("digests stand for the text of ignored lines; --show-ignored prints it");
  return comparison;
}

}  // namespace kelpie::diff
