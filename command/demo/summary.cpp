#include "command/demo/summary.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

#include "checker/os/shell_quote.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "trace/file/json_builder.h"

namespace kelpie::demo {

namespace {

using report::HtmlWriter;
using report::Pad;
using std::to_string;
using trace::file::JsonBuilder;

struct Gap {
  int number = 0;
  std::string_view description;
  std::string_view bugs;  // "a, b"

  [[nodiscard]] bool Has(const std::string& bug) const {
    return (", " + std::string(bugs) + ",").find(", " + bug + ",") != std::string::npos;
  }
};

constexpr std::array kGaps = {
#define KELPIE_GAP(number, description, bugs) Gap{number, description, bugs},
#include "command/demo/gaps.def"
#undef KELPIE_GAP
};

constexpr std::string_view kDemoStyle = R"css(
main { max-width: 74rem; } h1 { font-size: 1.4rem; } h2 { margin: 2.5rem 0 .5rem; font-size: 1.15rem; } a { color: var(--link); }
table { margin-top: 1rem; } #bugs { table-layout: fixed; } #bugs thead th:first-child { width: 22%; }
tbody th, td { padding: .4rem 1rem .4rem 0; border-top: 1px solid var(--line); overflow-wrap: break-word; }
tbody th { font: inherit; color: inherit; } td p { margin: 0; color: var(--soft); font-size: .9rem; }
@media (max-width: 40rem) { #bugs, #bugs tbody, #bugs tr, #bugs tbody th, #bugs td { display: block; } #bugs thead { display: none; }
  #bugs tbody th { margin-top: 1rem; font-weight: 600; } #bugs td + td { border: 0; padding-top: 0; } }
)css";

struct Problem {
  std::string run;  // empty: it has no page
  std::string text;
};

bool Conforms(const CleanRun& run) { return run.verdict == refine::Verdict::kConforms; }

std::vector<CleanRun> AllCleanRuns(const Summary& summary) {
  std::vector<CleanRun> runs = summary.clean;
  if (!summary.node_bugs.empty()) runs.push_back(summary.node);
  return runs;
}

std::vector<BugRun> AllBugRuns(const Summary& summary) {
  std::vector<BugRun> runs = summary.bugs;
  runs.insert(runs.end(), summary.node_bugs.begin(), summary.node_bugs.end());
  return runs;
}

std::vector<Problem> ProblemsOf(const Summary& summary) {
  std::vector<Problem> problems;
  for (const CleanRun& run : AllCleanRuns(summary)) {
    if (!Conforms(run))
      problems.push_back({run.name(), "the correct run " + run.name() + " does not conform: " + NameOf(run.verdict)});
  }
  for (const BugRun& run : AllBugRuns(summary)) {
    if (!run.is_caught) {
      problems.push_back({run.name(), "the bug " + run.bug.name + " was not caught at its conjunct" +
                                          (run.bug.is_in_node ? " in the whole node" : "")});
    }
  }
  if (!summary.driven.bug.empty() && !summary.driven.is_caught)
    problems.push_back({"drive", "drive did not find the bug " + summary.driven.bug});
  if (summary.real.has_failed()) {
    problems.push_back(
        {"", "the run of real nodes is " + summary.real.verdict + "; see " + summary.options.out + "/real.json"});
  }
  return problems;
}

struct Tally {
  std::size_t passed_count = 0;
  std::size_t count = 0;

  void Add(bool has_passed) {
    passed_count += has_passed ? 1 : 0;
    ++count;
  }
  [[nodiscard]] std::string Text(std::size_t width = 0) const {
    const auto padded = [width](const std::string& number) {
      return std::string(width - std::min(width, number.size()), ' ') + number;
    };
    return padded(to_string(passed_count)) + " of " + padded(to_string(count));
  }
};

// The correct runs and the bugs of one system, or with an empty name of all. A bug that is also planted in the whole
// node counts once, and as caught only if both runs are.
std::pair<Tally, Tally> TalliesOf(const Summary& summary, const std::string& system) {
  std::pair<Tally, Tally> tallies;
  for (const CleanRun& run : AllCleanRuns(summary)) {
    if (system.empty() || run.system->name == system) tallies.first.Add(Conforms(run));
  }
  for (const BugRun& run : summary.bugs) {
    const auto is_missed = [&](const BugRun& one) { return one.bug.name == run.bug.name && !one.is_caught; };
    if (system.empty() || run.system == system)
      tallies.second.Add(run.is_caught && std::ranges::none_of(summary.node_bugs, is_missed));
  }
  return tallies;
}

std::string SystemsText(const Summary& summary) {
  std::string text = summary.node_bugs.empty() ? "" : "Each protocol by itself, with all its planted bugs:\n";
  text += "  " + Pad("system", 56) + Pad("correct runs", 17) + "planted bugs\n";
  for (const System& system : Systems()) {
    const auto [clean, bugs] = TalliesOf(summary, system.name);
    if (bugs.count == 0) continue;
    text += "  " + Pad(system.name, 12) + Pad(system.description, 44) + clean.Text() + " conform   " + bugs.Text(2) +
            " caught\n";
  }
  if (!summary.driven.bug.empty()) text += "  " + Pad("drive", 12) + summary.driven.text + "\n";
  return text + "  " + Pad("real nodes", 12) + summary.real.text + "\n";
}

std::string ProblemsText(const std::vector<Problem>& problems) {
  constexpr std::size_t kShownMax = 4;
  std::string text;
  for (std::size_t i = 0; i < std::min(problems.size(), kShownMax); ++i) text += "FAILED: " + problems[i].text + "\n";
  if (problems.size() > kShownMax) text += "The report lists " + to_string(problems.size() - kShownMax) + " more.\n";
  return text;
}

// The runs of one system, each with one count of its summary.
struct CleanList {
  const char* key;
  const char* system;
  const char* count_key;
  std::size_t count_index;
};

constexpr std::array kCleanLists = {CleanList{"clean", "lease", "takeovers", 1},
                                    CleanList{"logs", "log", "committed", 0},
                                    CleanList{"migrations", "migration", "moves", 0}};

void WriteCleanFields(const CleanRun& run, JsonBuilder& json) {
  json.Key("seed").Number(run.seed).Key("verdict").Text(NameOf(run.verdict));
  json.Key("events").Number(run.event_count).Key("seconds").Raw(to_string(run.seconds));
}

void WriteTableHead(std::initializer_list<std::string_view> titles, HtmlWriter& html) {
  html.Open("thead").Open("tr");
  for (const std::string_view title : titles) html.Put("th", "", title);
  html.Close().Close();
}

void WriteBugCells(const BugRun& run, HtmlWriter& html) {
  const Bug& bug = run.bug;
  html.Open("td").Put("a", "", bug.name, {{"href", run.name() + ".html"}}).Put("p", "", bug.description).Close();
  html.Open("td");
  if (run.is_caught) {
    html.Text("Event " + to_string(run.event) + ", ");
  } else {
    html.Put("b", "bad", "Not caught").Text("; expected at the ");
  }
  const bool is_guard = bug.check == static_cast<int>(refine::Check::kGuard);
  html.Text((is_guard ? "guard of " : "effect of ") + bug.spec + "." + bug.action);
  html.Open("p").Put("code", "", bug.conjunct).Close().Close();
}

// `gap` null: the bugs that no gap lists.
void WriteBugsOfGap(const Summary& summary, const Gap* gap, HtmlWriter& html) {
  std::vector<const BugRun*> runs;
  for (const BugRun& run : summary.bugs) {
    const auto* const own = std::ranges::find_if(kGaps, [&](const Gap& one) { return one.Has(run.bug.name); });
    if (own == (gap != nullptr ? gap : kGaps.end())) runs.push_back(&run);
  }
  if (runs.empty()) return;
  html.Open("tbody");
  for (const BugRun* const run : runs) {
    html.Open("tr");
    if (run == runs.front()) {
      html.Open("th", "", {{"scope", "rowgroup"}, {"rowspan", to_string(runs.size())}});
      if (gap != nullptr) html.Put("b", "", to_string(gap->number) + ".").Text(" ");
      html.Text(gap != nullptr ? gap->description : "Not listed").Close();
    }
    WriteBugCells(*run, html);
    html.Close();
  }
  html.Close();
}

constexpr const char* kNodeIntroduction =
    "The whole node and its clients. Z3 decides every guard of the first three specifications beside the evaluator";

void WriteNode(const Summary& summary, HtmlWriter& html) {
  html.Put("h2", "", "The whole node").Put("p", "", std::string(kNodeIntroduction) + ".").Open("table");
  WriteTableHead({"Specification", "Correct run", "Events", "Z3's queries", "Planted bug", "Caught at"}, html);
  html.Open("tbody");
  for (std::size_t i = 0; i < summary.node_bugs.size(); ++i) {
    const SolvedCheck& check = summary.node.solved[i];
    html.Open("tr").Put("td", "", check.spec).Open("td");
    html.Put("a", check.verdict == refine::Verdict::kConforms ? "good" : "bad", NameOf(check.verdict),
             {{"href", summary.node.name() + ".html"}});
    html.Close().Put("td", "", to_string(check.event_count)).Put("td", "", to_string(check.query_count));
    WriteBugCells(summary.node_bugs[i], html);
    html.Close();
  }
  html.Close().Close().Put("h2", "", "Each protocol by itself");
}

void WriteCleanRuns(const Summary& summary, HtmlWriter& html) {
  html.Put("h2", "", "Correct runs", {{"id", "correct"}});
  html.Put("p", "", "These runs have the same faults and no planted bug.").Open("table");
  WriteTableHead({"Run", "Verdict", "Events checked", "What happened"}, html);
  html.Open("tbody");
  for (const CleanRun& run : AllCleanRuns(summary)) {
    std::string counts;
    for (std::size_t i = 0; i < run.counts.size(); ++i)
      counts += (i > 0 ? ", " : "") + run.system->counts[i].words + ": " + to_string(run.counts[i]);
    html.Open("tr").Open("td");
    html.Put("a", "", run.system->name + ", seed " + to_string(run.seed), {{"href", run.name() + ".html"}}).Close();
    html.Put("td", Conforms(run) ? "good" : "bad", NameOf(run.verdict));
    html.Put("td", "", to_string(run.event_count)).Put("td", "", counts).Close();
  }
  html.Close().Close();
}

}  // namespace

int ExitOf(const Summary& summary) { return ProblemsOf(summary).empty() ? 0 : 1; }

std::string NodeText(const Summary& summary) {
  const auto row = [](const std::array<std::string, 5>& cells) {
    return "  " + Pad(cells[0], 25) + Pad(cells[1], 13) + Pad(cells[2], 8) + Pad(cells[3], 12) + cells[4] + "\n";
  };
  std::string text = std::string("\n") + kNodeIntroduction + ":\n";
  text += row({"specification", "correct run", "events", "Z3 queries", "planted bug"});
  for (std::size_t i = 0; i < summary.node_bugs.size(); ++i) {
    const SolvedCheck& check = summary.node.solved[i];
    const BugRun& run = summary.node_bugs[i];
    text += row({check.spec, NameOf(check.verdict), to_string(check.event_count), to_string(check.query_count),
                 run.bug.name + (run.is_caught ? " caught at event " + to_string(run.event) : " NOT CAUGHT")});
  }
  return text;
}

std::string SummaryText(const Summary& summary) {
  const std::vector<Problem> problems = ProblemsOf(summary);
  std::string text = "\n" + SystemsText(summary) + "\n" + ProblemsText(problems);
  std::string explanation;
  if (problems.empty()) {
    const auto fencing = std::ranges::find(summary.bugs, "bug-no_fencing", &BugRun::name);
    const BugRun& example = fencing != summary.bugs.end() ? *fencing : summary.bugs.front();
    const Bug& bug = example.bug;
    text += "Example, the bug " + bug.name + ": " + bug.description + ".\nEvent " + to_string(example.event) +
            " reports the action " + bug.action + ", but " + bug.spec + " does not allow it:\n" + example.excerpt;
    explanation = "Explanation:  " + summary.command + " check " +
                  os::QuotePathForShell(summary.options.out + "/" + example.name()) + "\n";
    if (!summary.driven.bug.empty()) explanation += "Shrunk run:   " + summary.options.out + "/drive.txt\n";
  }
  const auto [clean, bugs] = TalliesOf(summary, "");
  return text + "\n" + bugs.Text() + " planted bugs caught, " + clean.Text() + " correct runs conform, in " +
         to_string(summary.seconds) + " s.\n" + explanation + "Every run:    " + summary.options.out + "/report.html\n";
}

std::string SummaryJson(const Summary& summary) {
  JsonBuilder json;
  json.Object().Key("format").Text("kelpie.demo/1").Key("exit").Number(ExitOf(summary));
  json.Key("report").Text(summary.options.out + "/report.html");
  for (const CleanList& list : kCleanLists) {
    json.Key(list.key).Array();
    for (const CleanRun& run : summary.clean) {
      if (run.system->name != list.system) continue;
      WriteCleanFields(run, json.Object());
      json.Key(list.count_key).Number(run.counts[list.count_index]).End();
    }
    json.End();
  }
  json.Key("more").Array();
  for (const CleanRun& run : AllCleanRuns(summary)) {
    if (std::ranges::count(kCleanLists, run.system->name, &CleanList::system) > 0) continue;
    WriteCleanFields(run, json.Object().Key("system").Text(run.system->name));
    json.End();
  }
  json.End().Key("bugs").Array();
  for (const BugRun& run : AllBugRuns(summary)) {
    json.Object().Key("name").Text(run.bug.name).Key("caught").Boolean(run.is_caught);
    json.Key("seed").Raw(run.is_caught ? to_string(run.seed) : "null");
    json.Key("event").Raw(run.is_caught ? to_string(run.event) : "null");
    json.Key("check").Number(run.bug.check).Key("action").Text(run.bug.action);
    json.Key("conjunct").Text(run.bug.conjunct).Key("system").Text(run.system).End();
  }
  json.End().Key("node").Array();
  for (const SolvedCheck& check : summary.node.solved) {
    json.Object().Key("spec").Text(check.spec).Key("verdict").Text(NameOf(check.verdict));
    json.Key("events").Number(check.event_count).Key("queries").Number(check.query_count).End();
  }
  const char* const driven = summary.driven.bug.empty() ? "skipped" : summary.driven.is_caught ? "caught" : "missed";
  return json.End().Key("real").Text(summary.real.verdict).Key("drive").Text(driven).End().text() + "\n";
}

std::string SummaryHtml(const Summary& summary) {
  const std::vector<Problem> problems = ProblemsOf(summary);
  const auto [clean, bugs] = TalliesOf(summary, "");
  HtmlWriter html;
  html.Open("main").Put("h1", "", "Kelpie demo").Open("p").Open("b", problems.empty() ? "good" : "bad");
  html.Text(bugs.Text() + " planted bugs caught, " + clean.Text() + " ");
  html.Put("a", "", "correct runs", {{"href", "#correct"}}).Text(" conform.").Close().Close();
  for (const Problem& problem : problems) {
    if (!problem.run.empty())
      html.Open("p", "bad").Text("Failed: ").Put("a", "", problem.text, {{"href", problem.run + ".html"}}).Close();
  }
  html.Put("p", "",
           "Each run simulates " + to_string(kNodeCount) + " nodes for " + to_string(summary.options.step_count) +
               " steps, with crashes and lost messages. A planted bug changes one decision in the code and reproduces "
               "a known gap between a specification and its implementation. Select a bug to see the explanation.");
  if (!summary.node_bugs.empty()) WriteNode(summary, html);
  WriteTableHead({"Gap", "Bug", "Caught at"}, html.Open("table", "", {{"id", "bugs"}}));
  for (const Gap& gap : kGaps) WriteBugsOfGap(summary, &gap, html);
  WriteBugsOfGap(summary, nullptr, html);
  WriteCleanRuns(summary, html.Close());
  if (!summary.driven.bug.empty()) {
    html.Put("h2", "", "Driven by the specification").Open("p");
    html.Put("a", "", summary.driven.text, {{"href", "drive.html"}}).Close();
  }
  std::string real = summary.real.text;
  real.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(real.front())));
  html.Put("h2", "", "Real nodes").Put("p", "", real + ". Verdict: " + summary.real.verdict + ".");
  return report::HtmlDocument("Kelpie demo", kDemoStyle, html.Close());
}

}  // namespace kelpie::demo
