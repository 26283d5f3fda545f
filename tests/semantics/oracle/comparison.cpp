#include "tests/semantics/oracle/comparison.h"

#include <algorithm>

#include "tests/semantics/oracle/files.h"

namespace kelpie::oracle {

namespace {

bool Allows(const Expectation& expected, const Verdict& verdict) {
  if (verdict.name == "conforms") return expected.last_failure == 0 && expected.bad_event == 0;
  // `check` may read the whole trace first, so a bad event behind a violation may decide the verdict.
  if (verdict.name == "bad_input") return expected.bad_event != 0 || expected.has_impossible_path;
  if (verdict.name == "evaluation") return expected.has_left_graph;
  if (verdict.name != "violates" || expected.first_failure == 0) return false;
  const std::size_t event = std::max<std::size_t>(verdict.failed_at, 1);  // 0: no initial state is acceptable
  return event >= expected.first_failure && (expected.last_failure == 0 || event <= expected.last_failure);
}

std::string VerdictText(const Verdict& verdict) {
  return verdict.name + (verdict.failed_at != 0 ? " at event " + std::to_string(verdict.failed_at) : "") +
         (verdict.detail.empty() ? "" : " (" + verdict.detail + ")");
}

std::size_t& CounterOf(Totals& totals, Agreement agreement, const Verdict& verdict) {
  if (agreement == Agreement::kDisagrees) return totals.disagreements;
  if (agreement == Agreement::kInconclusive) return totals.inconclusive;
  if (agreement == Agreement::kUndecided) return totals.undecided;
  if (verdict.name == "conforms") return totals.conforms;
  return verdict.name == "violates" || verdict.is_wrong_kind ? totals.violates : totals.bad_input;
}

}  // namespace

Agreement Classify(const Expectation& expected, const Verdict& verdict) {
  if (verdict.name == "inconclusive") return Agreement::kInconclusive;
  // No step may explain the refused event. Compare also asks whether it has such a value.
  if (verdict.is_wrong_kind) return Classify(expected, {"violates", verdict.failed_at});
  if (!Allows(expected, verdict)) return Agreement::kDisagrees;
  const bool is_confirmed = verdict.name == "bad_input" ? expected.bad_event != 0 : verdict.name != "evaluation";
  return expected.is_decided() && is_confirmed ? Agreement::kAgrees : Agreement::kUndecided;
}

const std::vector<Mode>& AllModes() {
  // Repairs do not affect the verdict and take most of the time; one mode still runs them. The solver alone
  // decides fewer traces: it does not support ENABLED and RandomElement.
  static const std::vector<Mode> modes = {{"auto", {}},
                                          {"concrete", {"--guards", "concrete", "--repairs", "0"}},
                                          {"z3", {"--guards", "z3", "--repairs", "0"}, 75},
                                          {"both", {"--guards", "both", "--repairs", "0"}},
                                          {"depth-first", {"--depth-first", "--repairs", "0"}}};
  return modes;
}

bool Report::Passes() const {
  return failures.empty() && !totals.empty() &&
         std::all_of(AllModes().begin(), AllModes().end(), [&](const Mode& mode) {
           const auto entry = totals.find(mode.name);
           return entry == totals.end() ||
                  100 * entry->second.decided() >= mode.decided_percent_min * entry->second.count();
         });
}

std::string Report::Summary() const {
  std::string text;
  for (const auto& [mode, of_mode] : totals) {
    const std::vector<std::pair<std::size_t, const char*>> counts = {{of_mode.count(), " traces"},
                                                                     {of_mode.conforms, " conform"},
                                                                     {of_mode.violates, " violate"},
                                                                     {of_mode.bad_input, " bad input"},
                                                                     {of_mode.inconclusive, " inconclusive"},
                                                                     {of_mode.undecided, " undecided"},
                                                                     {of_mode.disagreements, " disagreements"}};
    Words parts;
    for (const auto& [count, what] : counts) parts.push_back(std::to_string(count) + what);
    text += mode + ": " + Join(parts, ", ") + "\n";
  }
  for (const auto& [limit, count] : limits) text += "limit " + limit + ": " + std::to_string(count) + " times\n";
  return text;
}

void Compare(const Checker& checker, const Case& given, const std::vector<Mode>& modes, const std::string& folder,
             Report& report) {
  std::vector<std::vector<Verdict>> verdicts;  // by mode and trace
  verdicts.reserve(modes.size());
  for (const Mode& mode : modes) verdicts.push_back(checker.Check(given.model, mode.options, given.traces, folder));
  for (std::size_t t = 0; t < given.traces.size(); ++t) {
    const Expectation expected = Walk(given.graph, given.traces[t]);
    const Mode* first_wrong = nullptr;
    std::string wrong;
    for (std::size_t m = 0; m < modes.size(); ++m) {
      const Verdict& verdict = verdicts[m].at(t);
      const bool is_false_refusal =
          verdict.is_wrong_kind && (verdict.failed_at == 0 || verdict.failed_at > given.traces[t].size() ||
                                    !HasWrongKind(given.graph, given.traces[t][verdict.failed_at - 1]));
      const Agreement agreement = is_false_refusal ? Agreement::kDisagrees : Classify(expected, verdict);
      ++CounterOf(report.totals[modes[m].name], agreement, verdict);
      if (agreement == Agreement::kInconclusive) ++report.limits[verdict.detail];
      if (agreement != Agreement::kDisagrees) continue;
      if (first_wrong == nullptr) first_wrong = &modes[m];
      wrong += "  " + modes[m].name + ": " + VerdictText(verdict) + "\n";
    }
    if (first_wrong == nullptr) continue;
    const std::string lines = ToJsonLines(given.traces[t], given.model.style);
    const std::string file = WriteFile(folder + "/failure-" + std::to_string(t + 1) + ".jsonl", lines);
    const std::string command = ShellCommand(checker.CheckCommand(given.model, first_wrong->options, {file}));
    report.failures.push_back(Join({"expected: ", expected.ToString(), "\n", wrong, "  ", command, "\n", lines}, ""));
  }
}

}  // namespace kelpie::oracle
