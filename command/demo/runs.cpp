#include "command/demo/runs.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "checker/drive/output.h"
#include "checker/drive/session.h"
#include "checker/driver/trace_check.h"
#include "checker/load/spec_loading.h"
#include "checker/os/process.h"
#include "checker/os/shell_quote.h"
#include "checker/report/html.h"
#include "checker/report/json.h"
#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "trace/io/output_file.h"

namespace kelpie::demo {

namespace {

using Json = nlohmann::json;
using Conjunct = eval::ConjunctValue;

eval::ProgramResult RunTool(const std::vector<std::string>& command) {
  constexpr int kSecondsMax = 3600;
  eval::Refusal refusal;
  eval::ProgramResult result = os::RunProcess(command, {}, {.seconds_max = kSecondsMax}, refusal);
  if (!refusal.message.empty()) throw std::runtime_error(command.front() + ": " + refusal.message);
  return result;
}

// Whether Z3 decides the guards beside the evaluator.
bool IsSolvedToo(const std::string& spec) {
  return std::ranges::any_of(kNodeSpecs, [&spec](const NodeSpec& one) { return one.uses_solver && spec == one.name; });
}

refine::Verdict WorseOf(refine::Verdict a, refine::Verdict b) {
  return report::WorstExit({report::ExitOf(a), report::ExitOf(b)}) == report::ExitOf(a) ? a : b;
}

struct FalseConjunct {
  tla::Span span;
  std::vector<Conjunct::Part> parts;
};

// An effect that disagrees with the event is a false conjunct, too.
std::vector<FalseConjunct> FalseConjunctsOf(const report::CheckCase& c, const refine::Explanation& explanation) {
  if (explanation.conjuncts.empty() && explanation.clause.is_known())
    return {{explanation.clause, explanation.clause_parts}};
  std::vector<FalseConjunct> found;
  for (const Conjunct& conjunct : explanation.conjuncts) {
    if (conjunct.truth == Conjunct::Truth::kFalse)
      found.push_back({c.program->expr(conjunct.expr).span, conjunct.parts});
  }
  return found;
}

std::string ExcerptOf(const report::CheckCase& c, const refine::Explanation& explanation,
                      const FalseConjunct& conjunct) {
  constexpr std::size_t kValuesMax = 2;
  constexpr std::size_t kValueBytesMax = 60;
  const tla::Span& span = conjunct.span;
  std::string text =
      "  > " + report::OneLine(c.sources->TextOf(span)) + "   FALSE  " + report::PlaceText(*c.sources, span) + "\n";
  for (std::size_t i = 0; i < std::min(conjunct.parts.size(), kValuesMax); ++i) {
    const Conjunct::Part& part = conjunct.parts[i];
    text.append("        ").append(report::OneLine(c.sources->TextOf(part.span))).append(" = ");
    text += report::Shorten(eval::ToString(part.value), kValueBytesMax);
    if (const auto variable = c.program->spec->FindVariable(part.variable)) {
      const std::string location = observe::PathText(*c.program, {variable->index, part.path});
      const auto writer = std::ranges::find(explanation.written_by, location, &refine::Writer::location);
      if (writer != explanation.written_by.end())
        text += "   set by event " + std::to_string(writer->event.index) + ", " + writer->event.action;
    }
    text += '\n';
  }
  return text;
}

void NoteIfCaught(const report::CheckCase& c, int seed, BugRun& run) {
  const refine::CheckResult& result = c.result;
  if (result.verdict != refine::Verdict::kViolates || !result.failed_at || result.explanations.empty()) return;
  const refine::Explanation& explanation = result.explanations.front();
  if (result.check != static_cast<refine::Check>(run.bug.check) || explanation.action != run.bug.action) return;
  for (const FalseConjunct& conjunct : FalseConjunctsOf(c, explanation)) {
    if (report::OneLine(c.sources->TextOf(conjunct.span)) == run.bug.conjunct)
      run = {run.bug, run.system, true, seed, result.failed_at->index, ExcerptOf(c, explanation, conjunct)};
  }
}

}  // namespace

const std::vector<System>& Systems() {
  // clang-format off
  static const std::vector<System> kSystems = {
      {"lease", 4, "KelpieLease", "nodes hold actors under leases",
       {{"grants", "leases granted"}, {"takeovers", "takeovers"}, {"crashes", "crashes"}}},
      {"log", 2, "KelpieWAL", "a write-ahead log survives power failures",
       {{"committed", "commits"}, {"crashes", "crashes"}, {"torn_records", "torn records"}}},
      {"migration", 2, "KelpieMigration", "actors move between nodes",
       {{"MoveOwnership", "moves"}, {"ElectPrimary", "elections"}, {"crashes", "crashes"}}},
      {"membership", 1, "KelpieClusterMembership", "nodes join, leave and elect a primary",
       {{"NodeJoinComplete", "joins"}, {"MarkNodeFailed", "evictions"}, {"elections", "elections"}}},
      {"ownership", 1, "KelpieOwnership", "membership and migration together",
       {{"calls_served", "calls served"}, {"MoveOwnership", "moves"}, {"elections", "elections"}}},
      {"registry", 1, "KelpieRegistry", "callers find and activate actors",
       {{"calls_done", "calls served"}, {"moves", "moves"}, {"stale_routes", "stale routes"}}},
      {"agent", 1, "KelpieAgentActor", "agents call tools and save checkpoints",
       {{"answers", "answers"}, {"tool_runs", "tool runs"}, {"takeovers_in_calls", "takeovers in a call"}}},
      {"store", 1, "KelpieFDBTransaction", "clients run transactions",
       {{"committed", "commits"}, {"conflicts", "conflicts"}, {"unknown_outcomes", "unknown outcomes"}}},
      {"node", 1, "KelpieOwnership", "all protocols in one node",
       {{"calls_committed", "calls committed"}, {"calls_accepted", "calls accepted"}, {"tool_calls", "tool calls"}}},
  };
  // clang-format on
  return kSystems;
}

std::string CleanRun::name() const {
  return (system->name == "lease" ? "seed" : system->name) + "-" + std::to_string(seed);
}

std::vector<Bug> Runner::ListBugs() const {
  const eval::ProgramResult listed = RunTool({options_.programs + "/kelpie-simulate", "--list-bugs", "--json"});
  if (listed.exit_code != 0) throw std::runtime_error("the planted bugs cannot be listed: " + listed.err);
  const Json list = Json::parse(listed.out);
  std::vector<Bug> bugs;
  for (const Json& bug : list.at("bugs")) {
    bugs.push_back(
        {bug.at("name"), bug.at("description"), bug.at("spec"), bug.at("check"), bug.at("action"), bug.at("conjunct")});
  }
  return bugs;
}

BugRun Runner::Catch(const Bug& bug) const {
  BugRun run{.bug = bug};
  std::vector<std::string> choice = {"--bug", bug.name};
  if (bug.is_in_node) choice.insert(choice.end(), {"--system", "node"});
  std::vector<report::CheckCase> cases;
  const auto has_passed = [&cases] {
    return std::ranges::all_of(cases, [](const auto& c) { return c.result.verdict == refine::Verdict::kConforms; });
  };
  for (int seed = 1; seed <= kBugSeedCount && has_passed(); ++seed) {
    Json::parse(Simulate(run.name(), seed, choice)).at("system").get_to(run.system);
    cases = Check(run.name(), bug.spec);
    for (const report::CheckCase& c : cases) {
      if (!run.is_caught) NoteIfCaught(c, seed, run);
    }
  }
  WriteResults(run.name(), "Planted bug " + bug.name + ": " + bug.description, cases);
  return run;
}

CleanRun Runner::RunClean(const System& system, int seed) const {
  CleanRun run{.system = &system, .seed = seed};
  const Json summary = Json::parse(Simulate(run.name(), seed, {"--system", system.name})).at("summary");
  for (const System::Count& count : system.counts) run.counts.push_back(summary.at(count.field));
  std::vector<report::CheckCase> cases = Check(run.name(), "");
  for (const NodeSpec& spec : kNodeSpecs) {
    if (seed != 1 || (system.name != "node" && system.spec != spec.name)) continue;
    SolvedCheck& solved = run.solved.emplace_back(SolvedCheck{.spec = spec.name});
    for (report::CheckCase& c : Check(run.name(), spec.name)) {
      solved.verdict = WorseOf(solved.verdict, c.result.verdict);
      solved.event_count += c.result.event_count;
      solved.query_count += c.result.solver.queries;
      const auto same = std::ranges::find_if(cases, [&](const report::CheckCase& one) {
        return one.result.spec == c.result.spec && one.instance_suffix() == c.instance_suffix();
      });
      (same != cases.end() ? *same : cases.emplace_back()) = std::move(c);
    }
  }
  run.verdict = cases.front().result.verdict;
  for (const report::CheckCase& c : cases) {
    run.verdict = WorseOf(run.verdict, c.result.verdict);
    if (c.result.spec != system.spec) continue;
    run.event_count = c.result.event_count;
    run.seconds = c.seconds;
  }
  WriteResults(run.name(), "Correct run of the system " + system.name + ", seed " + std::to_string(seed), cases);
  return run;
}

RealRun Runner::RunReal(bool is_wanted) const {
  namespace fs = std::filesystem;
  const std::string node = options_.programs + "/kelpie-node";
  // The node has kelpie-checker check its trace.
  if (!fs::exists(node) || !fs::exists(options_.programs + "/kelpie-checker"))
    return {.text = "skipped, because the node is not built; see docs/reference-system/node.md"};
  if (!is_wanted) return {.text = "skipped with --bug"};
  const std::string out = options_.out + "/real";
  for (const char* const name : {"data", "logs", "outside", "records", "tools", "trace", "check.txt", "guards.txt",
                                 "history.jsonl", "outside.txt"})
    fs::remove_all(fs::path(out) / name);
  const eval::ProgramResult tortured =
      RunTool({node, "torture", "--minutes", "0", "--faults", "kill", "--ttl-ms", "2000", "--out", out, "--json"});
  Write("real.json", tortured.out);
  Write("real.log", tortured.err);
  if (tortured.exit_code > 2) throw std::runtime_error("the real nodes did not run; see " + out + ".log");
  const Json result = Json::parse(tortured.out);
  return {result.at("verdict"), "3 processes, 1 killed; actors taken over: " + result.at("takeovers").dump() +
                                    ", calls: " + result.at("calls").at("committed").dump() + "; the trace " +
                                    result.at("trace").get<std::string>() +
                                    ", Z3 queries: " + result.at("queries").dump()};
}

DrivenRun Runner::Drive() const {
  namespace fs = std::filesystem;
  constexpr int kTimeoutSeconds = 120;  // the machine may be busy
  DrivenRun run{.bug = "no_fencing"};
  drive::DriveOptions options{.command = {options_.programs + "/kelpie-simulate", "--adapter", "--bug", run.bug},
                              .timeout_seconds = kTimeoutSeconds,
                              .out = options_.out + "/drive"};
  options.check.page.is_wanted = true;
  options.check.specs = {load::FindSpecFile("KelpieLease", options.out)};
  for (const char* const share : {"/../share", "/../../share"}) {  // from bin, and from libexec/kelpie
    const fs::path model = options_.programs + share + "/kelpie/examples/drive/reference/KelpieLease.cfg";
    if (options.check.config.empty() && fs::exists(model)) options.check.config = fs::canonical(model).string();
  }
  if (options.check.config.empty()) throw std::runtime_error("the shipped model for `drive` is missing");
  auto result = drive::DriveSystem(options);
  if (!result) throw std::runtime_error(result.error());
  std::string command = "kelpie drive --spec " + os::QuotePathForShell(options.check.specs.front()) + " --config " +
                        os::QuotePathForShell(options.check.config) + " --";
  for (const std::string& word : options.command) command += " " + os::QuoteForShell(word);
  report::CheckCase& verdict = result->cases.back();
  verdict.replay = command;
  Write("drive.txt", drive::RunsText(*result) + report::CheckText(verdict) + drive::ClosingText(*result));
  Write("drive.html", report::CheckHtml(result->cases, "kelpie drive, with the bug " + run.bug));
  run.is_caught = verdict.result.verdict == refine::Verdict::kViolates && verdict.result.check == refine::Check::kGuard;
  run.text = !run.is_caught ? report::CheckSummary(verdict)
                            : "KelpieLease chooses the inputs: " + run.bug + " found in run " +
                                  std::to_string(result->failure->number) + ", shrunk from " +
                                  std::to_string(result->failure->input_count) + " inputs to " +
                                  std::to_string(result->failure->shrunk_input_count);
  return run;
}

void Runner::Write(const std::string& name, const std::string& text) const {
  const trace::Status written = trace::io::OutputFile(options_.out + "/" + name).Write(text);
  if (!written.ok()) throw std::runtime_error(written.error().Render());
}

std::string Runner::Simulate(const std::string& run, int seed, const std::vector<std::string>& choice) const {
  std::vector<std::string> command = {options_.programs + "/kelpie-simulate",
                                      "--seed",
                                      std::to_string(seed),
                                      "--steps",
                                      std::to_string(options_.step_count),
                                      "--force",
                                      "--out",
                                      options_.out + "/" + run,
                                      "--json"};
  command.insert(command.end(), choice.begin(), choice.end());
  const eval::ProgramResult simulated = RunTool(command);
  if (simulated.exit_code != 0)
    throw std::runtime_error("the simulation failed: " + run + ", seed " + std::to_string(seed) + "\n" + simulated.err);
  Write(run + ".run.json", simulated.out);
  return simulated.out;
}

std::vector<report::CheckCase> Runner::Check(const std::string& run, const std::string& spec_name) const {
  const std::string trace = options_.out + "/" + run;
  CheckOptions options{.page = {.is_wanted = !spec_name.empty(), .shows_pass = false}};
  std::string replay = "kelpie check " + os::QuotePathForShell(trace);
  if (!spec_name.empty()) {
    options.specs = {load::FindSpecFile(spec_name, trace)};
    if (options.specs.front().empty()) throw std::runtime_error("the shipped " + spec_name + ".tla is missing");
    replay += " --spec " + os::QuotePathForShell(options.specs.front());
  }
  if (IsSolvedToo(spec_name)) {
    options.guards.engine = refine::GuardEngine::kBoth;
    replay += " --guards both";
  }
  std::vector<report::CheckCase> cases = driver::CheckTrace(trace, options);
  for (report::CheckCase& c : cases) c.replay = replay;
  return cases;
}

void Runner::WriteResults(const std::string& run, const std::string& title,
                          std::vector<report::CheckCase>& cases) const {
  Write(run + ".check.json", report::CheckJson(cases));
  Write(run + ".html", report::CheckHtml(cases, title));
}

}  // namespace kelpie::demo
