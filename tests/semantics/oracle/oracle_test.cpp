#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <functional>

#include "tests/semantics/oracle/files.h"
#include "tests/semantics/oracle/generator/generated_run.h"
#include "tests/semantics/oracle/models/model_run.h"
#include "tests/support/seeds.h"

namespace kelpie::oracle {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

void ExpectPass(const Report& report, WorkFolder& folder) {
  constexpr std::size_t kShownMax = 5;
  for (std::size_t i = 0; i < std::min(kShownMax, report.failures.size()); ++i) ADD_FAILURE() << report.failures[i];
  EXPECT_TRUE(report.Passes()) << report.Summary();
  if (!report.failures.empty()) folder.Keep();
}

// --- the walk

// x = 0 -Put(1)-> x = 1 -Take-> x = 0, and x = 0 -Put(2)-> x = 2. Only the first branch binds v.
Graph ThreeStates() {
  const auto label = [](const std::string& name, const std::vector<Binding>& parameters, std::vector<Binding> bound) {
    return std::make_shared<const Label>(Label{{{name, parameters, std::move(bound)}}});
  };
  Graph graph{.initial = {0}};
  for (int x = 0; x < 3; ++x) graph.nodes.push_back({{{"x", Value::Int(x)}}});
  graph.nodes[0].edges = {{1, label("Put", {{"n", Value::Int(1)}}, {{"v", Value::Int(5)}})},
                          {2, label("Put", {{"n", Value::Int(2)}}, {})}};
  graph.nodes[1].edges = {{0, label("Take", {}, {})}};
  return graph;
}

Event StepTo(int x, Claim claim = {}) {
  return {.claim = std::move(claim), .updates = {{.variable = "x", .value = Value::Int(x)}}};
}

Event StepOf(const std::string& action) { return {.claim = {action}}; }

TEST(Walk, FollowsEveryStateThatExplainsThePrefix) {
  const Graph graph = ThreeStates();
  EXPECT_EQ(Walk(graph, {StepOf("Put"), StepOf("Take"), StepTo(2)}).ToString(), "conforms");
  EXPECT_EQ(Walk(graph, {StepTo(2), StepOf("Take")}).ToString(), "violates at event 2");
  EXPECT_EQ(Walk(graph, {StepTo(0)}).ToString(), "violates at event 1");
}

TEST(Walk, ComparesArgumentsOnTheBranchOfTheStep) {
  const Graph graph = ThreeStates();
  const Claim with_v{.action = "Put", .named = {{"v", Value::Int(5)}}};
  EXPECT_EQ(Walk(graph, {StepTo(1, with_v)}).ToString(), "conforms");
  EXPECT_EQ(Walk(graph, {StepTo(2, with_v)}).ToString(), "violates at event 1");
  EXPECT_EQ(Walk(graph, {StepTo(2, {"Put", {Value::Int(1)}})}).ToString(), "violates at event 1");
  EXPECT_EQ(Walk(graph, {StepTo(2, {"Put", {std::nullopt}})}).ToString(), "conforms");
}

TEST(Walk, DropsBehaviorsThatBreakAProperty) {
  Graph graph = ThreeStates();
  graph.nodes[1].breaks_invariant = true;
  EXPECT_EQ(Walk(graph, {StepOf("Put"), StepOf("Take")}).ToString(), "violates at event 2");
  graph.nodes[0].edges[1].breaks_property = true;
  EXPECT_EQ(Walk(graph, {StepOf("Put")}).ToString(), "violates at event 1");
  graph = ThreeStates();
  graph.nodes[0].breaks_initial_condition = true;
  EXPECT_EQ(Walk(graph, {StepOf("Put")}).ToString(), "violates at event 1");
}

TEST(Walk, IsUndecidedOutsideTheGraph) {
  Graph graph = ThreeStates();
  graph.nodes[2].is_expanded = false;
  const Expectation expected = Walk(graph, {StepTo(2), StepTo(3), StepTo(4)});
  EXPECT_EQ(Classify(expected, {"conforms"}), Agreement::kUndecided);
  EXPECT_EQ(Classify(expected, {"violates", 3}), Agreement::kUndecided);
  EXPECT_EQ(Classify(expected, {"violates", 1}), Agreement::kDisagrees);
  EXPECT_EQ(Classify(expected, {"bad_input", 3, "", true}), Agreement::kUndecided);
  EXPECT_EQ(Classify(expected, {"bad_input", 1, "", true}), Agreement::kDisagrees);
  EXPECT_EQ(Classify(expected, {"crash"}), Agreement::kDisagrees);
}

TEST(Graph, DifferenceNamesAMissingStep) {
  Graph found = ThreeStates();
  EXPECT_THAT(FindDifference(ThreeStates(), found), IsEmpty());
  found.nodes[1].edges.clear();
  EXPECT_EQ(FindDifference(ThreeStates(), found), R"(the graph lacks the step {"x":1} -> {"x":0})");
  EXPECT_THAT(FindDifference(found, ThreeStates()), HasSubstr("should not have"));
}

// --- generated specifications

TEST(Generated, EquivalentFormsGiveTheSameGraphAndVerdicts) {
  const Checker checker(DefaultCheckerProgram());
  WorkFolder folder;
  GeneratedRun run(checker, {}, folder.path());
  test::Seeds seeds(1, 21);
  for (const std::uint64_t seed : seeds) {
    run.Add(seed);
    EXPECT_TRUE(run.report().failures.empty());
  }
  if (seeds.count() >= 21 || HasFailure()) ExpectPass(run.report(), folder);
  if (!seeds.are_fixed()) return;
  for (const std::string& rewrite : run.rewrites().offered) {
    EXPECT_TRUE(run.rewrites().taken.contains(rewrite)) << "these seeds leave a rewrite untested: " << rewrite;
  }
  const Totals& totals = run.report().totals.at("auto");
  EXPECT_GT(4 * totals.conforms, totals.count());
  EXPECT_GT(4 * totals.violates, totals.count());
  EXPECT_GT(totals.bad_input, 0U);
}

// --- wrong checkers

struct Fault {
  std::string name;
  std::function<void(Event&)> on_event = [](Event&) {};        // before the real checker reads it
  std::function<void(Verdict&)> on_verdict = [](Verdict&) {};  // after the real checker has given it
};

class FaultyChecker : public Checker {
 public:
  explicit FaultyChecker(Fault fault) : Checker(DefaultCheckerProgram()), fault_(std::move(fault)) {}

  [[nodiscard]] std::vector<Verdict> Check(const Model& model, const Words& options, const std::vector<Trace>& traces,
                                           const std::string& folder) const override {
    std::vector<Trace> changed = traces;
    for (Trace& trace : changed) std::for_each(trace.begin(), trace.end(), fault_.on_event);
    std::vector<Verdict> verdicts = Checker::Check(model, options, changed, folder);
    std::for_each(verdicts.begin(), verdicts.end(), fault_.on_verdict);
    return verdicts;
  }

 private:
  Fault fault_;
};

TEST(WrongChecker, IsCaughtWithTheWrongVerdictAndAReplayCommand) {
  const auto without_arguments = [](Event& event) {
    if (!event.claim.has_surplus_argument) event.claim = {event.claim.action};
  };
  const auto without_reads = [](Event& event) { event.reads.clear(); };
  const auto with_other_action = [](Event& event) {
    if (event.claim.action == "Put") event.claim = {"Unused"};
  };
  const auto one_event_late = [](Verdict& verdict) { verdict.failed_at += verdict.name == "violates" ? 1 : 0; };
  const auto as_wrong_kind = [](Verdict& verdict) {
    if (verdict.name == "violates") verdict = {"bad_input", verdict.failed_at, "", true};
  };
  const std::vector<std::pair<Fault, std::string>> faults = {
      {{.name = "blames the input for each violation", .on_verdict = as_wrong_kind}, "auto: bad_input at event"},
      {{"ignores arguments", without_arguments}, "auto: conforms"},
      {{"ignores reads", without_reads}, "auto: conforms"},
      {{"does not find an action", with_other_action}, "expected: conforms\n  auto: violates"},
      {{.name = "names the wrong event", .on_verdict = one_event_late}, "event 1\n  auto: violates at event 2"}};
  for (const auto& [fault, symptom] : faults) {
    const FaultyChecker checker(fault);
    const WorkFolder folder;
    GeneratedRun run(checker, {.form_count = 1, .modes = {AllModes().front()}}, folder.path());
    std::string failures;
    for (std::uint64_t seed = 1; seed <= 100 && failures.find(symptom) == std::string::npos; ++seed) {
      run.Add(seed);
      failures = Join(run.report().failures, "");
    }
    EXPECT_FALSE(run.report().Passes()) << fault.name;
    EXPECT_THAT(failures, HasSubstr(symptom)) << fault.name;
    EXPECT_THAT(failures, HasSubstr("replay: graph_oracle --seed ")) << fault.name;
    EXPECT_THAT(failures, HasSubstr("---- MODULE Main ----")) << fault.name;
  }
}

TEST(WrongChecker, CannotPassByBeingInconclusive) {
  const FaultyChecker checker({.on_verdict = [](Verdict& verdict) { verdict.name = "inconclusive"; }});
  const WorkFolder folder;
  GeneratedRun run(checker, {.form_count = 1, .modes = {AllModes().front()}}, folder.path());
  run.Add(1);
  EXPECT_THAT(run.report().failures, IsEmpty());
  EXPECT_FALSE(run.report().Passes());
}

TEST(WrongChecker, InternalErrorIsAFailure) {
  const WorkFolder folder;
  const std::string program = WriteFile(folder.path() + "/broken.sh", "#!/bin/sh\necho broken >&2\nexit 70\n");
  std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  Report report;
  Compare(Checker(program), {{}, ThreeStates(), {{StepTo(1)}, {StepTo(0)}}}, AllModes(), folder.path(), report);
  ASSERT_EQ(report.failures.size(), 2U);
  EXPECT_THAT(report.failures.front(), HasSubstr("crash (exit 70: broken)"));
}

// --- given specifications

constexpr const char* kQueue = R"(---- MODULE Queue ----
EXTENDS Naturals, Sequences
CONSTANT Clients
VARIABLES queue, served
Init == queue = <<>> /\ served = 0
Push(request) == queue' = Append(queue, request)  \* a comment with a ' and a (
Ask(client, size) == /\ Len(queue) < 2
                     /\ Push([client |-> client, size |-> size])
                     /\ UNCHANGED served
Serve == /\ queue # <<>>
         /\ LET first == Head(queue) IN
              IF first.size = 1 THEN served' = served + 1
                                ELSE \E part \in 1..2 : served' = served + part
         /\ queue' = Tail(queue)
Next == \/ \E c \in Clients, n \in 0..1 : Ask(c, n + 1)
        \/ Serve
Spec == Init /\ [][Next]_<<queue, served>> /\ WF_queue(Serve)
Few == served < 2
Symmetry == {[c \in Clients |-> CHOOSE other \in Clients : other # c]}
====
)";

std::string CompareQueue(const Checker& checker, const std::string& entries, const WorkFolder& folder, Report& report) {
  const Model model{
      WriteFile(folder.path() + "/Queue.tla", kQueue),
      WriteFile(folder.path() + "/Queue.cfg", "SPECIFICATION Spec CONSTANTS Clients = {a, b} " + entries)};
  return CompareModel(checker, model, {.states_max = 300, .modes = {AllModes().front()}}, folder.path(), report);
}

TEST(GivenModel, GraphIgnoresWhatCheckIgnores) {
  WorkFolder folder;
  Report report;
  EXPECT_THAT(CompareQueue(Checker(DefaultCheckerProgram()), "CONSTRAINT Few SYMMETRY Symmetry", folder, report),
              HasSubstr("partial, names and arguments"));
  ExpectPass(report, folder);
}

TEST(GivenModel, FalseInvariantIsLeftOut) {
  WorkFolder folder;
  Report report;
  EXPECT_THAT(CompareQueue(Checker(DefaultCheckerProgram()), "INVARIANTS Few", folder, report),
              HasSubstr("without invariants"));
  ExpectPass(report, folder);
}

TEST(GivenModel, DerivedArgumentsCatchACheckerThatIgnoresThem) {
  const FaultyChecker checker({.on_event = [](Event& event) { event.claim = {event.claim.action}; }});
  const WorkFolder folder;
  Report report;
  CompareQueue(checker, "", folder, report);
  EXPECT_THAT(report.failures, testing::Contains(testing::ContainsRegex("expected: violates.*auto: conforms")));
}

}  // namespace
}  // namespace kelpie::oracle
