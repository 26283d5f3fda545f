// Calls every function of the headers that the manual names. It writes its files into the current folder, and needs
// the command `kelpie` on the PATH.
#include <array>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "checker/diff/output/output.h"
#include "checker/drive/output.h"
#include "checker/kelpie.h"
#include "checker/report/html.h"
#include "checker/report/json.h"
#include "checker/report/junit.h"
#include "checker/report/text.h"
#include "impl/actors/execute.h"
#include "impl/server/node_main.h"
#include "trace/record/live_recorder.h"

// Ends the program if the condition is false.
#define EXPECT(...) Expect(static_cast<bool>(__VA_ARGS__), #__VA_ARGS__, __LINE__)

namespace kelpie::api_test {
namespace {

void Expect(bool holds, const char* condition, int line) {
  if (holds) return;
  std::cerr << __FILE__ << ":" << line << ": FAILED: " << condition << "\n";
  std::_Exit(1);
}

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// `moves` has a letter for each event: U for Up, D for Down.
std::string WriteMoves(const std::string& name, std::string_view moves) {
  std::ofstream file(name);
  for (const char move : moves) file << R"({"action": ")" << (move == 'U' ? "Up" : "Down") << "\"}\n";
  return name;
}

void WriteLift() {
  std::ofstream("Lift.tla") << R"(---- MODULE Lift ----
EXTENDS Naturals
VARIABLE floor
Init == floor = 0
Up == floor < 2 /\ floor' = floor + 1
Down == floor > 0 /\ floor' = floor - 1
Next == Up \/ Down
InShaft == floor \in 0..2
====
)";
  std::ofstream("Lift.cfg") << "INIT Init\nNEXT Next\nINVARIANT InShaft\n";
  WriteMoves("ride.jsonl", "UUD");
  WriteMoves("short.jsonl", "UD");
  WriteMoves("crash.jsonl", "UDUDD");
}

CheckOptions LiftOptions() { return {.specs = {"Lift.tla"}}; }

trace::Header CarHeader() { return {.node = "car", .incarnation = 1}; }

trace::Event Move(const char* action, std::uint64_t seq) {
  return {.id = {"car", 1, seq}, .claims = {{.action = action}}};
}

void CallChecks() {
  CheckOptions options = LiftOptions();
  options.with_coverage = true;
  const auto results = CheckTraces({"ride.jsonl", "crash.jsonl", "absent.jsonl"}, options).value();
  const TraceResult& ride = results.at(0);
  const TraceResult& crash = results.at(1);
  EXPECT(report::ExitOf(ride.result.verdict) == 0 && report::VerdictNamed("violates") == crash.result.verdict);
  EXPECT(report::WorstExit({2, 3, 0}) == 3);
  EXPECT(Has(report::CheckText(crash), "floor > 0") && Has(report::TextBeforeRepairs(crash), "floor > 0"));
  EXPECT(Has(report::StoredCheckText(crash), "event 5") && Has(report::CheckSummary(crash), "event 5"));
  EXPECT(Has(report::StuckText({crash.result.failed_at.value(), ""}), "Down"));
  EXPECT(Has(report::NoVerdictReason(results.at(2)), "open"));
  EXPECT(report::UnseenText(ride).empty() && report::OrderTaken(ride.result).empty());
  EXPECT(Has(report::VerdictsText({crash, crash}), "2 specifications"));
  EXPECT(Has(report::CheckJUnit(results), "crash.jsonl"));
  EXPECT(Has(report::CheckJUnit(std::vector{report::CheckReport{.trace = "stairs"}}), "stairs"));
  EXPECT(Has(report::CheckHtml(results, "Three rides"), "Three rides"));
  report::OtherCoverage other;
  const auto coverage = report::MergeCoverage(results, other);
  EXPECT(report::AddCovered(report::CheckJson(results, &coverage), other).empty() && other.earlier.size() == 1);
  EXPECT(CanMinimize(crash) && Minimize(crash, LiftOptions(), {.folder = "minimized"}).value().kept_count == 1);
}

void CallStateFunctions() {
  CheckOptions options = LiftOptions();
  options.at = 2;
  const TraceResult top = CheckTraces({"ride.jsonl"}, options).value().at(0);
  const report::StatesAt at{&top, Evaluate(top, "floor * 111", options).value()};
  EXPECT(Has(report::StatesAtText(at), "222") && Has(report::StatesAtJson({at}, 0), "222"));

  EXPECT(std::system("kelpie check ride.jsonl --spec Lift.tla --witness ride.witness") == 0);
  const RecheckResult rechecked = Recheck("ride.witness").value();
  EXPECT(report::ExitOf(rechecked.outcome) == 0 && Has(report::RecheckJson(rechecked), "holds"));
  EXPECT(Has(report::RecheckText("ride.witness", rechecked), "3 steps"));

  TraceChecker checker = TraceChecker::Start(CarHeader(), LiftOptions()).value();
  EXPECT(checker.Feed(Move("Up", 1)) && checker.Feed(Move("Up", 2)) && !checker.Feed(Move("Up", 3)));
  EXPECT(checker.Finish().value().at(0).result.verdict == Verdict::kViolates);

  std::ofstream("lift.log") << "event=up floor=1\nevent=up floor=2\nevent=down floor=1\n";
  EXPECT(Has(ProposeMapping({"Lift.tla", "lift.log", "LiftMap"}).value().module_text, "Down"));
}

void CallDrive() {
  // This lift never moves, although it accepts every request.
  const std::string adapter = R"(echo '{"format": "kelpie.drive/1", "inputs": {"Up": []}, "probes": []}'
                                 while read -r request; do echo '{"updates": {"floor": 0}}'; done)";
  const DriveResult result = Drive({.command = {"sh", "-c", adapter}, .check = LiftOptions()}).value();
  EXPECT(result.failure && Has(drive::RunsText(result), "Up") && Has(drive::ClosingText(result), "--out"));
  EXPECT(Has(drive::DriveJson({result}, false), "\"drives\": " + drive::RunsJson({result})));
  EXPECT(Has(drive::ProgressText({.run_count = 31}), "run 31"));
}

void CallComparisons() {
  const DiffOptions options{.check = LiftOptions()};
  const diff::RunComparison runs = DiffRuns(WriteMoves("top.jsonl", "UU"), "short.jsonl", options).value();
  EXPECT(diff::DivergingEvent(runs.specs.at(0), 1) == 2 && Has(diff::RunsText(runs), "differ"));
  EXPECT(Has(diff::RunsJson(runs, 1), "differs") && Has(diff::RunsHtml(runs), "short.jsonl"));

  std::vector<std::string> before;
  std::vector<std::string> after;
  for (char name = 'a'; name < 'm'; ++name) {
    before.push_back(WriteMoves(std::string("before-") + name + ".jsonl", "UU"));
    after.push_back(WriteMoves(std::string("after-") + name + ".jsonl", "UD"));
  }
  std::ofstream("lift.baseline") << ToBaselineFile(MakeBaseline(before, options).value());
  const Baseline baseline = LoadBaseline("lift.baseline").value();
  const diff::SetComparison sets = DiffSets(baseline, after, options).value();
  EXPECT(Has(diff::SetsText(sets, 5), "Down") && Has(diff::SetsJson(sets, 1), "Down"));
  EXPECT(Has(diff::SetsHtml(sets), "Down") && Has(diff::SavedJson(baseline, 0), "saved"));
  EXPECT(Has(diff::FailureJson(diff::kRunsFormat, {"no-steps", "nothing\n"}), "no-steps"));

  const diff::RevisionComparison revisions = DiffRevisions({"Lift.tla", "Lift.tla"}, {"crash.jsonl"}).value();
  EXPECT(Has(diff::RevisionsText(revisions), "1 trace") && Has(diff::RevisionsHtml(revisions), "Lift.tla"));
  EXPECT(Has(diff::RevisionsJson(revisions, 0), "violates"));
}

void CallModelChecker() {
  const Spec spec = LoadSpec({.file = "Lift.tla"}).value();
  const program::Program& program = *spec.program;
  const tla::SourceMap& sources = *spec.sources;
  const ExploreResult explored = Explore(spec, {.with_coverage = true}).value();
  EXPECT(report::ExitOf(explored.result.outcome) == 0);
  EXPECT(Has(report::ExploreText(explored.result, program, sources, 0), "3 distinct"));
  EXPECT(Has(report::ExploreJUnit(explored.result, program, sources, 0, true), "InShaft"));
  report::OtherCoverage other;
  EXPECT(report::AddExploredPairs(report::ExploreJson(explored, program, sources, {}), other).empty());

  const InductionResult induction = CheckInductive(spec).value();
  EXPECT(report::ExitOf(induction.result.kind) == 0);
  EXPECT(Has(report::InductionText(induction, program, sources), "InShaft"));
  EXPECT(Has(report::InductionJson(induction, program, sources), "inductive"));
  eval::ActionInstance up;
  up.definition = program.spec->FindDefinition("Up").value();
  EXPECT(Has(report::InductionStepText(up, program), "Up"));
  EXPECT(Has(report::ErrorText({.message = "the cable broke"}, sources), "the cable broke"));

  const Result<Spec> absent = LoadSpec({.file = "Stairs.tla"});
  EXPECT(!absent && Has(report::BadSpecJson(absent.error().diagnostics, *absent.error().sources), "Stairs"));
  EXPECT(Has(report::BadSpecJUnit("Stairs.tla", absent.error().message), "Stairs"));
  EXPECT(Has(report::ParseJson({{.file = "Lift.tla"}}, sources, 0), "kelpie.parse/1"));
}

void CallRecorder() {
  auto recorder = trace::record::LiveRecorder::Open({.directory = "recorded"});
  EXPECT(recorder.ok());
  const auto stream = *recorder->OpenStream("car", 1);
  const auto up = *recorder->DefineAction("Lift", "Up");
  const auto floor = *recorder->DefineVariable("floor");
  const auto shaft = *recorder->Intern("shaft");
  auto emitter = recorder->NewEmitter();
  EXPECT(emitter->Step(stream, up).Read(floor, {}, 0).Set(floor, {}, 1).Version(shaft, 1).Commit() == 1);
  EXPECT(emitter->Record(stream, Move("Down", 2)).ok() && recorder->Flush().ok() && recorder->status().ok());
  EXPECT(recorder->counters().event_count == 2);
  (void)recorder->recovery();
  EXPECT(recorder->Close().ok());
  EXPECT(CheckTraces({"recorded"}, LiftOptions()).value().at(0).result.event_count == 2);
}

// Rings a bell through a tool, and keeps what the tool returned.
class Bell : public actors::ActorType {
 public:
  [[nodiscard]] actors::Step Receive(std::string_view /*state*/, std::string_view message) const override {
    return {.intent = actors::ToolIntent{"ring", actors::Bytes(message)}};
  }
  [[nodiscard]] actors::Step Resume(std::string_view /*state*/, const actors::ToolResult& result) const override {
    return {.state = result.value};
  }
  [[nodiscard]] std::vector<actors::Tool> tools() const override { return {{"ring", actors::ToolClass::kIdempotent}}; }
};

void CallNode() {
  actors::Registry types = actors::SampleTypes();
  types.Add("bell", std::make_shared<Bell>());
  const actors::ActorType& bell = *types.TypeOf("bell:lobby");
  EXPECT(!bell.IsReadOnly("twice") && actors::Execute(bell, "", "twice").intent.value().argument == "twice");
  EXPECT(actors::Resume(bell, "", {actors::ToolOutcome::kDone, "rang"}).state == "rang");
  EXPECT(actors::ClassOf(bell, "ring") == actors::ToolClass::kIdempotent);
  const std::array words = {"node", "--help"};
  EXPECT(server::NodeMain(words.size(), words.data(), types) == 0);
}

void CallAll() {
  for (const auto call : {WriteLift, CallChecks, CallStateFunctions, CallDrive, CallComparisons, CallModelChecker,
                          CallRecorder, CallNode})
    call();
}

}  // namespace
}  // namespace kelpie::api_test

int main() {
  kelpie::api_test::CallAll();
  std::cout << "the checker, the recorder and the node work\n";
}
