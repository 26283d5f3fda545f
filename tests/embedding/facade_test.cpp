// checker/kelpie.h, as a program that embeds the checker uses it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <pthread.h>

#include <csignal>
#include <filesystem>
#include <sstream>
#include <thread>
#include <utility>

#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/kelpie.h"
#include "checker/os/interrupt.h"
#include "checker/os/process.h"
#include "checker/report/text.h"
#include "checker/report/witness.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie {
namespace {

using ::testing::HasSubstr;

constexpr const char* kLock = R"(---- MODULE Lock ----
EXTENDS Naturals
VARIABLES holder, count
Init == holder = "none" /\ count = 0
Take(n) == holder = "none" /\ holder' = n /\ count' = (count + 1) % 4
Give(n) == holder = n /\ holder' = "none" /\ UNCHANGED count
Next == \E n \in {"a", "b"} : Take(n) \/ Give(n)
TypeOK == holder \in {"none", "a", "b"} /\ count \in 0..3
Small == count < 3
====
)";

constexpr const char* kTake = "{\"action\":\"Take\",\"args\":{\"n\":\"a\"}}\n";
constexpr const char* kGive = "{\"action\":\"Give\",\"args\":{\"n\":\"a\"}}\n";

trace::Event Step(const std::string& node, std::uint64_t seq, const std::string& action,
                  std::vector<trace::EventId> causes = {}) {
  trace::Event event{.id = {node, 1, seq}, .causes = std::move(causes)};
  event.claims.push_back({.action = action, .args = {.named = {{"n", trace::Value::String(node)}}}});
  return event;
}

template <typename T>
T ValueOf(Result<T> result) {
  if (!result) throw std::runtime_error(result.error().message);
  return std::move(*result);
}

TraceResult Only(Result<std::vector<TraceResult>> results) {
  std::vector<TraceResult> all = ValueOf(std::move(results));
  EXPECT_EQ(all.size(), 1U);
  return all.at(0);
}

std::uint64_t RejectedEvent(const TraceResult& checked) {
  EXPECT_EQ(checked.result.verdict, Verdict::kViolates) << report::CheckText(checked);
  return checked.result.failed_at.value_or(refine::EventReference()).index;
}

class Facade : public ::testing::Test {
 protected:
  Facade() {
    Write("Lock.cfg", "INIT Init NEXT Next INVARIANT TypeOK\n");
    options_.specs = {Write("Lock.tla", kLock)};
  }
  [[nodiscard]] std::string Path(const std::string& name) const { return folder_.File(name); }
  std::string Write(const std::string& name, const std::string& text) const { return folder_.Write(name, text); }
  [[nodiscard]] TraceResult Check(const std::string& lines) const {
    return Only(CheckTraces({Write("trace.jsonl", lines)}, options_));
  }
  static int ExitOfCommand(const std::vector<std::string>& words, std::string* printed = nullptr) {
    std::vector<const char*> argv;
    argv.reserve(words.size());
    for (const std::string& word : words) argv.push_back(word.c_str());
    std::ostringstream out;
    const auto verb = words[0] == "check" ? cli::RunCheck : cli::RunExplore;
    const int exit = verb(static_cast<int>(argv.size()), argv.data(), out, out);
    if (printed != nullptr) *printed = out.str();
    return exit;
  }

  test::TempDir folder_;
  CheckOptions options_;
};

TEST_F(Facade, ResultsAreInTheOrderOfTheTraces) {
  options_.jobs = 2;
  const auto results = ValueOf(CheckTraces({Write("good.jsonl", std::string(kTake) + kGive), Path("absent.jsonl"),
                                            Write("bad.jsonl", std::string(kTake) + kTake)},
                                           options_));
  ASSERT_EQ(results.size(), 3U);
  EXPECT_EQ(results[0].result.verdict, Verdict::kConforms);
  EXPECT_EQ(results[1].result.verdict, Verdict::kBadInput);
  EXPECT_EQ(RejectedEvent(results[2]), 2U);
  // A result owns the text of its specification.
  EXPECT_THAT(report::CheckText(results[2]), HasSubstr("holder = \"none\""));
}

TEST_F(Facade, ADoubtRemovesThePassOfAnExploration) {
  const Spec spec =
      ValueOf(LoadSpec({Path("Lock.tla"), Write("Bare.cfg", "INIT Init NEXT Next CHECK_DEADLOCK FALSE")}));
  const ExploreResult doubted = ValueOf(Explore(spec));
  EXPECT_EQ(doubted.result.outcome, explore::Outcome::kLimit);
  ASSERT_EQ(doubted.doubts.size(), 1U);
  EXPECT_EQ(doubted.doubts[0].code, "nothing-checked");
  EXPECT_EQ(ValueOf(Explore(spec, {.accepted_doubts = {"nothing-checked"}})).result.outcome, explore::Outcome::kOk);
}

TEST_F(Facade, ImpossibleRequestsAreErrors) {
  EXPECT_FALSE(CheckTraces({}, options_));
  EXPECT_FALSE(Explore(Spec()));
  EXPECT_FALSE(CheckInductive(Spec()));
  const TraceResult conforming = Check(kTake);
  EXPECT_FALSE(Minimize(conforming, options_, {.folder = Path("small")}));
  EXPECT_FALSE(Evaluate(conforming, "count", options_));
  options_.follow = true;
  EXPECT_FALSE(CheckTraces({"a", "b"}, options_));
  EXPECT_FALSE(TraceChecker::Start({}, options_));
}

TEST_F(Facade, StrictNamesWhatWasNotChecked) {
  EXPECT_EQ(Check(kTake).result.verdict, Verdict::kConforms);
  options_.is_strict = true;
  const TraceResult unexercised = Check(kTake);
  EXPECT_EQ(unexercised.result.verdict, Verdict::kInconclusive);
  EXPECT_THAT(report::CheckText(unexercised), Mentions("--strict", "never taken: Give"));
  EXPECT_EQ(Check(std::string(kTake) + kGive).result.verdict, Verdict::kConforms);
  EXPECT_THAT(report::CheckText(Check(std::string(kTake) + kGive + "{\"acti")), Mentions("--strict", ": cut-off"));
}

TEST_F(Facade, TheSolverDecidesAStepOverAnInfiniteSet) {
  options_.specs = {Write("Grow.tla", R"(---- MODULE Grow ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == \E n \in Nat : x' = x + 2 * n
====)")};
  const TraceResult even = Check("{\"updates\":{\"x\":1000}}\n");
  EXPECT_EQ(even.result.verdict, Verdict::kConforms);
  EXPECT_GT(even.result.solver.queries, 0U);
  EXPECT_EQ(RejectedEvent(Check("{\"updates\":{\"x\":1001}}\n")), 1U);
}

TEST_F(Facade, ACallerWithASmallStackCanCheckDeepRecursion) {
  options_.specs = {Write("Deep.tla", R"(---- MODULE Deep ----
EXTENDS Naturals
VARIABLE x
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
Init == x = 500
Next == x' = Sum(x)
====)")};
  Verdict verdict = Verdict::kBadInput;
  auto check = [&] { verdict = Check("{\"updates\":{\"x\":125250}}\n").result.verdict; };
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  ASSERT_EQ(pthread_attr_setstacksize(&attributes, std::size_t{128} << 10U), 0);
  pthread_t thread{};
  const auto run = [](void* body) -> void* {
    (*static_cast<decltype(check)*>(body))();
    return nullptr;
  };
  ASSERT_EQ(pthread_create(&thread, &attributes, run, &check), 0);
  pthread_join(thread, nullptr);
  pthread_attr_destroy(&attributes);
  EXPECT_EQ(verdict, Verdict::kConforms);
}

TEST_F(Facade, AnExceptionBecomesAnError) {
  ExploreOptions options;
  options.show_graph = [](const explore::StateGraph&) { throw std::runtime_error("from the callback"); };
  const auto explored = Explore(ValueOf(LoadSpec({Path("Lock.tla")})), options);
  ASSERT_FALSE(explored);
  EXPECT_EQ(explored.error().kind, Error::Kind::kInternal);
  EXPECT_EQ(explored.error().message, "from the callback");
}

TEST_F(Facade, AnImpossibleSizeIsAnInternalErrorAndNoLackOfMemory) {
  Write("Say.cfg", "INIT Init NEXT Next\n");
  const std::string spec = Write("Say.tla", R"(---- MODULE Say ----
EXTENDS TLC
VARIABLE x
Init == x = 0
Next == PrintT(x) /\ x' = x
====
)");
  options_.specs = {spec};
  ExploreOptions explore;
  const auto results_with = [&](auto failure) {
    options_.evaluation.print = explore.evaluation.print = [failure](const std::string&) { throw failure; };
    return std::pair(CheckTraces({Write("t.jsonl", "{\"updates\":{\"x\":0}}\n")}, options_),
                     Explore(ValueOf(LoadSpec({spec})), explore));
  };
  for (const auto& [checked, explored] :
       {results_with(std::bad_array_new_length()), results_with(std::length_error("too long"))}) {
    ASSERT_FALSE(checked || explored);
    EXPECT_EQ(checked.error().kind, Error::Kind::kInternal);
    EXPECT_EQ(explored.error().kind, Error::Kind::kInternal);
  }
  const auto [checked, explored] = results_with(std::bad_alloc());
  ASSERT_FALSE(checked);
  EXPECT_EQ(checked.error().kind, Error::Kind::kNoMemory);
  EXPECT_TRUE(explored);  // with a limit
}

TEST_F(Facade, CallsMayRunAtTheSameTime) {
  const std::string trace = Write("bad.jsonl", std::string(kTake) + kGive + kGive);
  std::vector<std::jthread> threads;
  threads.reserve(4);
  for (int i = 0; i < 2; ++i) {
    threads.emplace_back([&] { EXPECT_EQ(RejectedEvent(Only(CheckTraces({trace}, options_))), 3U); });
    threads.emplace_back(
        [&] { EXPECT_EQ(ValueOf(Explore(ValueOf(LoadSpec({Path("Lock.tla")})))).result.distinct_count, 12U); });
  }
}

TEST_F(Facade, EvaluatesAnExpressionAtAnEvent) {
  options_.at = 3;
  const TraceResult checked = Check(std::string(kTake) + kGive + kTake + kGive + kTake);
  const std::vector<eval::Value> values = ValueOf(Evaluate(checked, "<<holder, count>>", options_));
  ASSERT_EQ(values.size(), 1U);
  EXPECT_EQ(eval::ToString(values[0]), "<<\"a\", 2>>");
  const auto unknown = Evaluate(checked, "nothing", options_);
  ASSERT_FALSE(unknown);
  EXPECT_THAT(unknown.error().message, HasSubstr("--eval:1"));
}

TEST_F(Facade, MinimizesAViolation) {
  const TraceResult violation = Check(std::string(kTake) + kGive + kTake + kGive + kTake + kTake);
  const MinimizeResult small = ValueOf(Minimize(violation, options_, {.folder = Path("small")}));
  EXPECT_EQ(small.event_count, 6U);
  EXPECT_EQ(small.kept_count, 2U);
  EXPECT_EQ(RejectedEvent(Only(CheckTraces({Path("small")}, options_))), 2U);
}

TEST_F(Facade, RechecksAWitness) {
  using Outcome = RecheckResult::Outcome;
  options_.budget.is_witness_wanted = true;
  std::string lines = report::WitnessLines({Check(std::string(kTake) + kGive)}, {});
  const RecheckResult valid = ValueOf(Recheck(Write("witness.jsonl", lines)));
  EXPECT_EQ(valid.outcome, Outcome::kHolds);
  EXPECT_EQ(valid.step_count, 2U);

  const std::string cut_off = Write("cut.jsonl", std::string(kTake) + kGive + "{\"acti");
  EXPECT_EQ(ValueOf(Recheck(Path("witness.jsonl"), {.trace = cut_off})).outcome, Outcome::kHolds);
  EXPECT_EQ(ValueOf(Recheck(Path("witness.jsonl"), {.trace = cut_off, .is_strict = true})).outcome,
            Outcome::kInconclusive);

  lines.replace(lines.find("\"count\":1"), 9, "\"count\":2");
  const RecheckResult forged = ValueOf(Recheck(Write("witness.jsonl", lines)));
  EXPECT_EQ(forged.outcome, Outcome::kRejected);
  EXPECT_EQ(forged.line, 3U);
  EXPECT_EQ(ValueOf(Recheck(Path("absent.jsonl"))).outcome, Outcome::kBadInput);
}

TEST_F(Facade, LoadSpecReturnsTheDiagnostics) {
  const auto spec = LoadSpec({Write("Bad.tla", "---- MODULE Bad ----\nInit == y = 0\n====\n")});
  ASSERT_FALSE(spec);
  EXPECT_THAT(spec.error().message, HasSubstr("Bad.tla:2"));
  ASSERT_FALSE(spec.error().diagnostics.empty());
  EXPECT_EQ(spec.error().sources->PlaceOf(spec.error().diagnostics[0].span).line, 2U);
}

TEST_F(Facade, ExploresAndSimulates) {
  const Spec spec = ValueOf(LoadSpec({Path("Lock.tla")}));
  for (const std::size_t worker_count : {1, 2}) {
    const explore::ExploreResult result = ValueOf(Explore(spec, {.worker_count = worker_count})).result;
    EXPECT_EQ(result.outcome, explore::Outcome::kOk);
    EXPECT_EQ(result.distinct_count, 12U);
  }
  EXPECT_EQ(ValueOf(Explore(spec, {.states_max = 5})).result.outcome, explore::Outcome::kLimit);

  const Spec broken =
      ValueOf(LoadSpec({Path("Lock.tla"), Write("Small.cfg", "INIT Init NEXT Next INVARIANT Small\n")}));
  for (const std::uint64_t behavior_count : {0, 3}) {
    const explore::ExploreResult result = ValueOf(Explore(broken, {.behavior_count = behavior_count})).result;
    EXPECT_EQ(result.violated, "Small");
    ASSERT_EQ(result.trace.size(), 6U);
    EXPECT_EQ(eval::ToString(result.trace.back().state[1]), "3");
  }
}

TEST_F(Facade, ChecksInduction) {
  using Kind = symbolic::InductionResult::Kind;
  const Spec spec = ValueOf(LoadSpec({Path("Lock.tla")}));
  EXPECT_EQ(ValueOf(CheckInductive(spec)).result.kind, Kind::kInductive);
  const InductionResult both = ValueOf(CheckInductive(spec, {.predicates = {"TypeOK", "Small"}}));
  EXPECT_EQ(both.result.kind, Kind::kStep);
  EXPECT_EQ(both.predicate, "TypeOK /\\ Small");
  EXPECT_FALSE(CheckInductive(spec, {.predicates = {"Next"}}));
}

TEST_F(Facade, FeedStopsAtAViolation) {
  TraceChecker checker = ValueOf(TraceChecker::Start({.node = "a", .incarnation = 1}, options_));
  EXPECT_TRUE(checker.Feed(Step("a", 1, "Take")));
  EXPECT_TRUE(checker.Feed(Step("a", 2, "Give")));
  EXPECT_FALSE(checker.Feed(Step("a", 3, "Give")));
  const TraceResult violation = Only(checker.Finish());
  EXPECT_EQ(RejectedEvent(violation), 3U);
  EXPECT_EQ(ExitOfCommand({"check", violation.trace, "--spec", Path("Lock.tla")}), 1);
  EXPECT_EQ(ValueOf(Minimize(violation, options_, {.folder = Path("small")})).kept_count, 1U);
}

TEST_F(Facade, FeedWaitsForEventsThatMayUndoAViolation) {
  for (const bool is_causal : {false, true}) {
    TraceChecker checker = ValueOf(TraceChecker::Start({.nodes = {"a", "b"}}, options_));
    EXPECT_TRUE(checker.Feed(Step("a", 1, "Take")));
    // In the order of arrival b takes a lock that a holds.
    EXPECT_TRUE(checker.Feed(Step("b", 1, "Take", {{"a", 1, 1}})));
    std::vector<trace::EventId> causes;
    if (is_causal) causes.push_back({"b", 1, 1});
    EXPECT_EQ(checker.Feed(Step("a", 2, "Give", causes)), !is_causal);
    EXPECT_EQ(Only(checker.Finish()).result.verdict, is_causal ? Verdict::kViolates : Verdict::kConforms);
  }
}

TEST_F(Facade, FinishSearchesOtherOrders) {
  for (const bool assume_order : {false, true}) {
    options_.assume_order = assume_order;
    TraceChecker checker = ValueOf(TraceChecker::Start({.nodes = {"a", "b"}}, options_));
    // The canonical order begins with a, which never gives the lock back.
    checker.Feed(Step("a", 1, "Take"));
    checker.Feed(Step("b", 1, "Take"));
    checker.Feed(Step("b", 2, "Give"));
    const TraceResult checked = Only(checker.Finish());
    EXPECT_EQ(checked.result.verdict, assume_order ? Verdict::kViolates : Verdict::kConforms);
    EXPECT_EQ(checked.result.orders.has_value(), !assume_order);
  }
}

TEST_F(Facade, FinishReportsAnEventThatCouldNotBeStored) {
  TraceChecker checker = ValueOf(TraceChecker::Start({}, options_));
  EXPECT_TRUE(checker.Feed(Step("a", 1, "Take")));
  EXPECT_FALSE(checker.Feed(Step("a", 3, "Give")));
  EXPECT_FALSE(checker.Feed(Step("a", 2, "Give")));
  const auto results = checker.Finish();
  ASSERT_FALSE(results);
  EXPECT_THAT(results.error().message, HasSubstr("seq"));
}

TEST_F(Facade, FinishReportsAMissingSpecification) {
  TraceChecker checker = ValueOf(TraceChecker::Start({.specs = {{"Nowhere"}}}));
  checker.Feed(Step("a", 1, "Take"));
  EXPECT_EQ(Only(checker.Finish()).result.verdict, Verdict::kBadInput);
}

TEST_F(Facade, ATraceCheckerLeavesNothingBehind) {
  const auto handler = [] {
    struct sigaction action {};
    sigaction(SIGINT, nullptr, &action);
    return action.sa_handler;
  };
  const auto earlier = handler();
  std::string file;
  {
    TraceChecker finished = ValueOf(TraceChecker::Start({}, options_));
    TraceChecker abandoned = ValueOf(TraceChecker::Start({}, options_));
    EXPECT_TRUE(finished.Feed(Step("a", 1, "Take")));
    EXPECT_TRUE(abandoned.Feed(Step("b", 1, "Take")));
    EXPECT_EQ(handler(), earlier);
    file = Only(finished.Finish()).trace;
    EXPECT_FALSE(finished.Feed(Step("a", 2, "Give")));
    EXPECT_TRUE(std::filesystem::exists(file));
  }
  EXPECT_FALSE(std::filesystem::exists(std::filesystem::path(file).parent_path()));
}

TEST_F(Facade, ASignalEndsOnlyTheCallThatHandlesIt) {
  Write("Stop.tla", R"(---- MODULE Stop ----
EXTENDS Naturals, TLC
ASSUME PrintT("loaded")
VARIABLE x
Init == x = 0
Next == x' = x + 1000
====)");
  const std::string trace = Write("open.jsonl", "{\"updates\":{\"x\":1000}}\n");
  CheckOptions options{.specs = {Path("Stop.tla")}, .follow = true};
  options.evaluation.print = [is_raised = std::make_shared<bool>()](const std::string&) {
    if (!std::exchange(*is_raised, true)) std::raise(SIGINT);
  };
  EXPECT_THAT(Only(CheckTraces({trace}, options)).result.doubts,
              testing::Contains(testing::Field(&trace::Doubt::message, HasSubstr("the trace goes on"))));
  EXPECT_FALSE(os::Interrupt::is_met());  // the solver would cancel its queries
}

TEST_F(Facade, TheVerbsTakeNoCaches) {
  std::string printed;
  const std::string trace = Write("bad.jsonl", std::string(kTake) + kTake);
  EXPECT_EQ(ExitOfCommand({"check", trace, "--spec", Path("Lock.tla"), "--no-caches"}, &printed), 1);
  EXPECT_THAT(printed, HasSubstr(" --no-caches"));
  EXPECT_EQ(ExitOfCommand({"explore", Path("Lock.tla"), "--no-caches"}, &printed), 0);
  EXPECT_THAT(printed, HasSubstr("12 distinct"));
}

TEST_F(Facade, ComparesRunsSetsAndRevisions) {
  DiffOptions options;
  options.check.specs = {Path("Lock.tla")};
  const std::string held = Write("held.jsonl", kTake);
  const std::string given = Write("given.jsonl", std::string(kTake) + kGive);
  EXPECT_TRUE(DiffRuns(held, Write("again.jsonl", kTake), options).value().is_equal());
  EXPECT_FALSE(DiffRuns(held, held, options).value().is_equal());
  EXPECT_EQ(DiffRuns(held, given, options).value().specs.at(0).divergence.value().kind,
            diff::Divergence::Kind::kOnlyRight);

  std::vector<std::string> base;
  std::vector<std::string> head;
  for (int i = 0; i < 8; ++i) {
    base.push_back(Write("base" + std::to_string(i) + ".jsonl", kTake));
    head.push_back(Write("head" + std::to_string(i) + ".jsonl", std::string(kTake) + kGive));
  }
  EXPECT_EQ(MakeBaseline({held}, options).error().code, "too-few-runs");
  const std::string saved = Write("baseline.jsonl", ToBaselineFile(MakeBaseline(base, options).value()));
  const Baseline baseline = LoadBaseline(saved).value();
  EXPECT_TRUE(DiffSets(baseline, base, options).value().findings.empty());
  // Without time stamps, only the paths tell that these are the same runs, and a saved baseline has no paths.
  EXPECT_EQ(DiffSets(MakeBaseline(base, options).value(), base, options).value().exit_code(), 2);
  EXPECT_FALSE(DiffSets(baseline, head, options).value().findings.empty());

  std::string stricter = kLock;
  stricter.insert(stricter.find("holder = n "), "count > 1 /\\ ");
  std::filesystem::create_directory(Path("new"));
  const auto revisions = DiffRevisions({Path("Lock.tla"), Write("new/Lock.tla", stricter)}, {held, given});
  EXPECT_EQ(revisions.value().CountOf(diff::TraceVerdicts::Change::kNewlyRejected), 1U);
}

// The check took the field `group` for the log's own, and all that read the log after it must do the same.
TEST_F(Facade, EveryVerbReadsALogAsTheCheckDoes) {
  const std::string map = Write("Map.tla", R"(---- MODULE Map ----
EXTENDS Lock
VARIABLE event
Mapping == (event.op = "take" /\ Take("a")) \/ (event.op = "give" /\ Give("a"))
====
)");
  const std::string log = Write("app.jsonl", R"({"action":"x","op":"take","group":"g"}
{"action":"y","op":"give","group":"g"}
)");
  const std::string witness = Path("witness.jsonl");
  ASSERT_EQ(ExitOfCommand({"check", log, "--map", map, "--witness", witness, "--accept-doubt", "own-field"}), 0);
  const RecheckResult rechecked = Recheck(witness, {.accepted_doubts = {"own-field"}}).value();
  EXPECT_EQ(rechecked.outcome, RecheckResult::Outcome::kHolds) << rechecked.message;
  EXPECT_EQ(rechecked.step_count, 2U);
  DiffOptions options;
  options.check.maps = {map};
  EXPECT_EQ(DiffRuns(log, log, options).value().specs.at(0).matched_count, 2U);
}

TEST_F(Facade, ABrokenPreconditionIsAnInternalError) {
  CheckOptions options;
  options.specs = {Path("Lock.tla")};
  TraceResult violation = Only(CheckTraces({Write("bad.jsonl", std::string(kTake) + kTake)}, options));
  violation.reading = nullptr;
  const Result<MinimizeResult> small = Minimize(violation, options, {.folder = Path("small")});
  ASSERT_FALSE(small.has_value());
  EXPECT_EQ(small.error().kind, Error::Kind::kInternal);
  EXPECT_THAT(small.error().message, testing::StartsWith("checker/minimize/minimize.cpp:"));
  std::ostringstream err;
  EXPECT_EQ(cli::ReportError(small.error(), err), 70);
}

TEST_F(Facade, TheExampleOfTheManualRuns) {
  const auto run = [](const std::string& trace) {
    const std::string folder = std::string(kSourceDir) + "/docs/ten-minutes/";
    eval::Refusal refusal;
    return os::RunProcess({std::string(kBinaryDir) + "/bin/embedding_example", folder + trace, folder + "Tickets.tla"},
                          {}, {}, refusal);
  };
  const eval::ProgramResult good = run("tickets.jsonl");
  EXPECT_EQ(good.out, "Tickets: conforms, 10 events\n");
  EXPECT_EQ(good.exit_code, 0);
  const eval::ProgramResult bad = run("tickets-broken.jsonl");
  EXPECT_THAT(bad.out, HasSubstr("n <= held[b]"));
  EXPECT_EQ(bad.exit_code, 1);
}

}  // namespace
}  // namespace kelpie
