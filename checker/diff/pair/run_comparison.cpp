#include "checker/diff/pair/run_comparison.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "checker/diff/pair/divergence.h"
#include "checker/report/phrases.h"
#include "trace/diff/event_diff.h"
#include "trace/diff/run_diff.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

struct ConstantValues {
  bool are_equal = true;  // under the renaming
  std::array<std::string, 2> texts;
};
using ConstantsByName = std::map<std::string, ConstantValues>;

struct Pass {
  SpecComparison result;
  std::optional<MatchPoint> earlier_cause;
  bool has_chosen = false;
  bool is_isolated = false;
  bool is_unavoidable = false;
  std::vector<Renaming::NewPair> proposed_pairs;
  std::optional<Renaming::NewPair> own_name;  // in place of the renaming that is the earlier cause
  ConstantsByName constants;
  std::set<std::string> clock_names;
  trace::file::ReadWarnings warnings;

  [[nodiscard]] bool is_equal() const { return !result.divergence && !earlier_cause; }
  // The steps before the difference that the pass would report.
  [[nodiscard]] std::uint64_t equal_count() const {
    return earlier_cause ? earlier_cause->matched_count : result.matched_count;
  }
  // A difference that another pairing of the ids avoids is not the real one, unless the runs agree again after it.
  // A pairing that only postpones an unavoidable difference may meet one of its own making first.
  [[nodiscard]] bool IsBetterThan(const Pass& other) const {
    if (other.is_unavoidable && !is_unavoidable) return is_equal();
    return is_equal() || (!other.is_isolated && other.result.renamed_count > 0 && equal_count() > other.equal_count());
  }
};

ConstantsByName CompareConstants(RunSide& left, RunSide& right, Renaming& renaming) {
  ConstantsByName constants;
  const resolve::ResolvedSpec& spec = *left.evaluator().program().spec;
  for (std::uint32_t i = 0; i < spec.constants.size(); ++i) {
    const eval::Result<eval::Value> a = left.evaluator().ConstantValue({i});
    const eval::Result<eval::Value> b = right.evaluator().ConstantValue({i});
    if (!a.ok() || !b.ok()) continue;  // an operator
    constants[spec.constants[i].name] = {renaming.AreEqual(a.value(), b.value()),
                                         {eval::ShortText(a.value()), eval::ShortText(b.value())}};
  }
  return constants;
}

class PairComparer {
 public:
  PairComparer(RunInput& left, RunInput& right, std::string spec_file, const DiffOptions& options)
      : inputs_{&left, &right}, spec_file_(std::move(spec_file)), options_(options) {}

  Result<Pass> Compare() {
    MatchOptions match{.window_max = options_.window_max};
    Result<Pass> pass = RunPass(match);
    if (pass && pass->result.divergence && pass->has_chosen) {
      MatchOptions in_order = match;
      in_order.takes_first = true;
      // Runs that use the same ids for the same things are better served by the first pass.
      Result<Pass> other = RunPass(in_order);
      if (!other || other->IsBetterThan(*pass) || (other->is_isolated && pass->result.renamed_count > 0)) {
        pass = std::move(other);
        match = in_order;
      }
    }
    for (std::size_t i = 0; i < kCorrectionsMax && pass && !pass->proposed_pairs.empty(); ++i) {
      MatchOptions corrected = match;
      std::ranges::copy(pass->proposed_pairs, std::back_inserter(corrected.required_pairs));
      Result<Pass> other = RunPass(corrected);
      if (other && !other->IsBetterThan(*pass)) break;
      pass = std::move(other);
      match = std::move(corrected);
    }
    if (!pass || !pass->earlier_cause) return pass;
    // The renaming may only have hidden a step that has no partner under any pairing.
    if (pass->own_name) {
      MatchOptions unrenamed = match;
      unrenamed.required_pairs.push_back(*pass->own_name);
      Result<Pass> other = RunPass(unrenamed);
      if (!other || (other->is_unavoidable && !other->earlier_cause && other->equal_count() == pass->equal_count()))
        return other;
    }
    match.stop_at = pass->earlier_cause;
    return RunPass(match);
  }

 private:
  static constexpr std::size_t kCorrectionsMax = 8;  // each reads both runs again, up to their difference

  Result<Pass> RunPass(const MatchOptions& match) {
    Result<Pass> pass = TryPass(match);
    while (!pass && (inputs_[0]->MustRestart() || inputs_[1]->MustRestart())) pass = TryPass(match);
    return pass;
  }

  Result<Pass> TryPass(const MatchOptions& match) {
    std::array<std::unique_ptr<RunSide>, 2> sides;
    for (std::size_t i = 0; i < 2; ++i) {
      auto reader = StepReader::Open(*inputs_[i], spec_file_, match.window_max);
      if (!reader) return tl::unexpected<Failure>(reader.error());
      sides[i] = std::make_unique<RunSide>(std::move(*reader), options_.renames);
    }
    Matcher matcher(*sides[0], *sides[1], match);
    const Result<std::optional<MatchPoint>> stop = matcher.Run();
    if (!stop) return tl::unexpected<Failure>(stop.error());
    Pass pass;
    pass.result = {sides[0]->reader().side()->loaded.program->spec->name,
                   matcher.matched_count(),
                   matcher.moved_count(),
                   matcher.renaming().renamed_count(),
                   matcher.renaming().first_renamed(),
                   matcher.alignment(),
                   std::nullopt,
                   matcher.last_paired(),
                   sides[0]->reader().side()->c.spec_file};
    pass.has_chosen = matcher.has_chosen();
    if (!match.stop_at) pass.earlier_cause = matcher.FindEarlierCause(*stop);
    if (pass.earlier_cause) pass.own_name = matcher.ProposeOwnName(*pass.earlier_cause);
    pass.constants = CompareConstants(*sides[0], *sides[1], matcher.renaming());
    if (*stop) {
      pass.proposed_pairs = matcher.ProposePairs(**stop);
      pass.is_isolated = matcher.IsIsolated(**stop);
      pass.is_unavoidable = matcher.IsUnavoidable(**stop);
      // The pass that stops at the cause describes it.
      pass.result.divergence = pass.earlier_cause ? Divergence() : Describe(**stop, *sides[0], *sides[1], matcher);
    }
    for (const auto& side : sides) {
      pass.clock_names.insert(side->reader().clock_names().begin(), side->reader().clock_names().end());
      for (trace::file::ReadWarning& warning : side->reader().Warnings()) pass.warnings.push_back(std::move(warning));
    }
    const std::string digest = sides[0]->reader().DigestText();
    std::error_code ignored;
    if (std::filesystem::equivalent(inputs_[0]->path(), inputs_[1]->path(), ignored) ||
        (!*stop && !digest.empty() && digest == sides[1]->reader().DigestText())) {
      pass.warnings.emplace_back(trace::DoubtKind::kSameRuns, trace::Place{.file = inputs_[1]->path()},
                                 "this is the left run again, or a copy with the same time stamps");
    }
    return pass;
  }

  std::array<RunInput*, 2> inputs_;
  std::string spec_file_;
  const DiffOptions& options_;
};

// Each run may have a copy of a specification beside it. Both are read under the left one's.
std::vector<std::string> SpecFilesOfBoth(const RunInput& left, const RunInput& right) {
  std::vector<std::string> files;
  std::set<std::string> names;
  for (const RunInput* const input : {&left, &right}) {
    for (const std::string& file : input->spec_files()) {
      if (names.insert(file.substr(file.rfind('/') + 1)).second) files.push_back(file);
    }
  }
  return files;
}

// A constant that a specification has gets at most one note, and none if the renaming makes its two values equal.
std::vector<std::string> ConstantNotes(const RunInput& left, const RunInput& right, ConstantsByName constants) {
  constexpr std::string_view kPrefix = "constants.";
  std::vector<std::string> notes;
  trace::diff::IgnoredFields ignored = left.options().ignored;
  (void)ignored.Add("specs");  // there is such a field
  for (auto& field : trace::diff::CompareHeaders(left.header(), right.header(), ignored)) {
    const std::string whole = field.field.substr(0, field.field.find_first_of(".[", kPrefix.size()));
    if (const auto known = constants.find(whole.substr(kPrefix.size())); known != constants.end()) {
      if (std::exchange(known->second.are_equal, true)) continue;
      if (field.field != whole) field = {whole, known->second.texts[0], known->second.texts[1]};
    }
    const auto text = [](const std::string& value) { return value.empty() ? "nothing" : report::Shorten(value, 40); };
    notes.push_back("the headers differ in " + field.field + ": " + text(field.left) + " on the left, " +
                    text(field.right) + " on the right");
  }
  return notes;
}

}  // namespace

int RunComparison::exit_code() const { return trace::diff::ExitOfComparison(!has_divergence(), warnings, is_strict); }

Result<RunComparison> CompareRuns(const std::string& left, const std::string& right, const DiffOptions& options) {
  RunInput left_input(left, options);
  RunInput right_input(right, options);
  for (RunInput* const input : {&left_input, &right_input}) {
    if (Result<void> opened = input->Open(RunInput::Use::kPair); !opened)
      return tl::unexpected<Failure>(opened.error());
  }
  RunComparison comparison{.runs = {left, right}, .is_strict = options.check.is_strict};
  ConstantsByName constants;
  const std::vector<std::string> spec_files = SpecFilesOfBoth(left_input, right_input);
  std::set<std::string> clock_names;
  for (const std::string& file : spec_files) {
    Result<Pass> pass = PairComparer(left_input, right_input, file, options).Compare();
    if (!pass) return tl::unexpected<Failure>(pass.error());
    for (const trace::Doubt& doubt : pass->warnings) trace::AddOnce(doubt, comparison.warnings);
    clock_names.merge(pass->clock_names);
    for (auto& [name, values] : pass->constants) {
      if (constants[name].are_equal) constants[name] = std::move(values);
    }
    if (pass->result.matched_count > 0 || pass->result.divergence) comparison.specs.push_back(std::move(pass->result));
  }
  if (spec_files.empty())
    return Fail("no-spec", left, "the run names no specification", "give one with --spec FILE.tla");
  if (comparison.specs.empty()) {
    return Fail("no-steps", left, "neither run has an event for the specification, so nothing was compared",
                "compare the events with the specification or the mapping: kelpie lines TRACE");
  }
  comparison.notes = ConstantNotes(left_input, right_input, std::move(constants));
  const std::string clocks = trace::Joined(clock_names);
  if (!clocks.empty())
    comparison.notes.push_back("readings of real clocks were not compared: " + report::Shorten(clocks, 200));
  const auto position = [](const SpecComparison& one) {
    if (!one.divergence) return UINT64_MAX;
    const auto& sides = one.divergence->sides;
    return sides[sides[0].step ? 0 : 1].step->where.index;
  };
  std::ranges::stable_sort(comparison.specs, {}, position);
  return comparison;
}

}  // namespace kelpie::diff
