// Progress reports, checkpoints and resuming of `explore` and `tlc`.
#include <csignal>
#include <cstdlib>

#include "checker/kelpie.h"
#include "tests/support/mentions.h"
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::long_runs_test {
namespace {

using Event = explore::Progress::Event;
using Words = std::vector<std::string>;

class LongRun : public TlcTest {
 protected:
  void WriteRing(const std::string& model) {
    WriteModule("Ring", R"(EXTENDS Integers, Sequences, TLC
CONSTANT Nodes
VARIABLES at, log, big
vars == <<at, log, big>>
Init == at \in [Nodes -> {0}] /\ log = <<>> /\ big \in {-1, 2^70}
Move(n) == at' = [at EXCEPT ![n] = (@ + 1) % 4] /\ UNCHANGED <<log, big>>
Note(n) == Len(log) < 2 /\ log' = Append(log, [by |-> {n}, text |-> "x"]) /\ UNCHANGED <<at, big>>
Next == \E n \in Nodes : Move(n) \/ Note(n)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Early == \E n \in Nodes : at[n] < 3
Quiet == log = <<>>
Settles == <>[](\E n \in Nodes : at[n] = 0)
Moves == []<>(\E n \in Nodes : at[n] > 0)
Same == Permutations(Nodes)
Short == <<at, Len(log)>>
Count == TLCSet(1, 0) /\ Init
Counting == Next /\ TLCSet(1, TLCGet(1) + 1)
Counted == TLCGet(1) = TLCGet("generated") - 2)");
    Write("Ring.cfg", "CONSTANT Nodes = {a, b}\n" + model + "\n");
  }

  static Words Joined(Words first, const Words& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
  }

  // The output without the duration.
  static std::string WithoutTime(const VerbRun& run) {
    std::string out = run.out;
    const std::size_t at = out.find(" left on the queue");
    return at == std::string::npos ? out : out.erase(at, out.find('\n', at) - at);
  }

  void SaveRing() {
    WriteRing("SPECIFICATION Spec");
    ASSERT_EQ(Explore({"Ring", "--max-states", "20", "--checkpoint", "saved"}).exit, 2);
  }
  static std::string Refusal(const Words& more = {}, const std::string& spec = "Ring") {
    const VerbRun run = Explore(Joined({spec, "--resume", "saved"}, more));
    EXPECT_EQ(run.exit, 3);
    return run.err;
  }
};

TEST_F(LongRun, AResumedSearchGivesTheResultOfAnUninterruptedOne) {
  for (const auto& [model, options] : std::vector<std::pair<std::string, Words>>{
           {"SPECIFICATION Spec", {}},
           {"SPECIFICATION Spec", {"--dump-graph", "dot"}},
           {"SPECIFICATION Spec INVARIANT Early", {}},
           {"SPECIFICATION Spec INVARIANTS Early Quiet", {"--continue"}},
           {"SPECIFICATION Spec PROPERTY Settles", {}},
           {"SPECIFICATION Spec PROPERTY Moves", {}},
           {"SPECIFICATION Spec INVARIANT Early SYMMETRY Same", {}},
           {"SPECIFICATION Spec PROPERTY Settles VIEW Short", {"--accept-doubt", "model-view"}},
           {"INIT Count NEXT Counting POSTCONDITION Counted", {}}}) {
    WriteRing(model);
    for (const char* workers : {"1", "3"}) {
      const Words common = Joined({"Ring"}, options);
      const VerbRun whole = Explore(Joined(common, {"--workers", workers}));
      ASSERT_LE(whole.exit, 1) << model << whole.out << whole.err;
      ASSERT_EQ(Explore(Joined(common, {"--max-states", "9", "--checkpoint", "saved", "--workers", "2"})).exit, 2);
      ASSERT_EQ(Explore(Joined(common, {"--depth", "4", "--checkpoint", "saved", "--resume", "saved"})).exit, 2);
      const VerbRun resumed = Explore(Joined(common, {"--resume", "saved", "--workers", workers}));
      EXPECT_THAT(resumed.err, HasSubstr("resumed from saved: "));
      EXPECT_EQ(resumed.exit, whole.exit) << model;
      EXPECT_EQ(WithoutTime(resumed), WithoutTime(whole)) << model;
    }
  }
}

TEST_F(LongRun, AnEndlessSearchReportsSavesAndStopsAtASignal) {
  WriteModule("Up", "EXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1");
  Write("Up.cfg", "INIT Init NEXT Next");
  for (const std::size_t worker_count : {1U, 2U}) {
    std::vector<explore::Progress> periodic;
    std::size_t saved_count = 0;
    ExploreOptions options{.worker_count = worker_count, .progress_seconds = 0.01};
    options.checkpoint = {.file = "saved", .resume = "", .seconds = 0};
    options.observe = [&](const explore::Progress& progress) {
      if (progress.event == Event::kPeriodic && progress.generated_count > 1) periodic.push_back(progress);
      if (progress.event == Event::kCheckpoint && !periodic.empty() && ++saved_count == 1) std::raise(SIGINT);
    };
    const explore::ExploreResult stopped = kelpie::Explore(*LoadSpec({.file = "Up.tla"}), options)->result;
    EXPECT_EQ(stopped.limit_name, "interrupted");
    EXPECT_EQ(saved_count, 2U);
    ASSERT_FALSE(periodic.empty());
    EXPECT_GT(periodic[0].distinct_per_second, 0);
    EXPECT_EQ(periodic[0].queue_count, 1U);
    const std::uint64_t count = stopped.distinct_count + 10;
    const nlohmann::json resumed =
        Explore({"Up", "--resume", "saved", "--depth", std::to_string(count), "--json"}).json();
    EXPECT_EQ(resumed["states_generated"], count);
    EXPECT_EQ(resumed["states_distinct"], count);
  }
}

TEST_F(LongRun, ACheckpointOfAnotherSearchIsRefused) {
  SaveRing();
  EXPECT_THAT(Refusal({"--continue"}), HasSubstr("this run has `--deadlock on --seed 1 --continue`"));
  EXPECT_THAT(Refusal({"--simulate", "1"}), Mentions("cannot", "simulation"));
  WriteGate("SPECIFICATION Spec");
  EXPECT_THAT(Refusal({}, "Gate"), Mentions("specification Ring"));
  WriteRing("SPECIFICATION Spec INVARIANT Early");
  EXPECT_THAT(Refusal(), HasSubstr("another model"));
  Write("Ring.tla", Read("Ring.tla").replace(Read("Ring.tla").find("% 4"), 3, "% 5"));
  EXPECT_THAT(Refusal(), Mentions("a module", "changed"));
}

TEST_F(LongRun, ChangedDataIsRefused) {
  WriteModule("Data",
              "EXTENDS Naturals, Json, IOUtils\nVARIABLE n\nInit == n = 0\n"
              "Next == n' = (n + 1) % (JsonDeserialize(\"size.json\")[1] + atoi(IOEnv.KELPIE_TEST_MORE))");
  Write("Data.cfg", "INIT Init NEXT Next");
  Write("size.json", "[8]");
  setenv("KELPIE_TEST_MORE", "1", 1);
  ASSERT_EQ(Explore({"Data", "--depth", "3", "--checkpoint", "saved"}).exit, 2);
  EXPECT_THAT(Explore({"Data", "--resume", "saved"}).out, HasSubstr("10 states generated, 9 distinct"));
  Write("size.json", "[7]");
  EXPECT_THAT(Refusal({}, "Data"), Mentions("size.json", "changed"));
  setenv("KELPIE_TEST_MORE", "2", 1);
  EXPECT_THAT(Refusal({}, "Data"), HasSubstr("an environment variable"));
  unsetenv("KELPIE_TEST_MORE");
}

TEST_F(LongRun, ADamagedCheckpointIsRefused) {
  SaveRing();
  const std::string whole = Read("saved");
  for (std::size_t at = 0; at < whole.size(); at += whole.size() / 12) {
    std::string changed = whole;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    for (const std::string& bytes : {changed, whole.substr(0, at)}) {
      Write("saved", bytes);
      EXPECT_THAT(Refusal(), HasSubstr("cannot resume from saved: ")) << at;
    }
  }
  Write("saved", std::string(whole).replace(whole.find("/1"), 2, "/2"));
  EXPECT_THAT(Refusal(), Mentions("format", "kelpie.states/1"));
}

TEST_F(LongRun, ACheckpointReplacesNoOtherFile) {
  WriteRing("SPECIFICATION Spec");
  for (const char* path : {"Ring.tla", "Ring.cfg", "absent/saved"})
    EXPECT_EQ(Explore({"Ring", "--checkpoint", path}).exit, 3) << path;
  EXPECT_EQ(Explore({"Ring"}).exit, 0);
}

TEST_F(LongRun, TheKeptSampleStillResumes) {
  WriteGate("SPECIFICATION Fair PROPERTY Full");
  const VerbRun resumed =
      Explore({"Gate", "--resume", std::string(kSourceDir) + "/tests/tlc/testdata/gate-1.checkpoint"});
  EXPECT_EQ(resumed.exit, 1) << resumed.err;
  EXPECT_EQ(WithoutTime(resumed), WithoutTime(Explore({"Gate"})));
}

TEST_F(LongRun, TlcsOptionsUseTheSameCheckpoints) {
  WriteRing("SPECIFICATION Spec");
  ASSERT_EQ(Explore({"-checkpoint", "5", "-metadir", "meta", "--max-states", "20", "Ring"}).exit, 2);
  const std::string folder = std::filesystem::directory_iterator("meta")->path().string();
  const VerbRun run = Tlc({"-recover", folder, "Ring"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, HasSubstr("Recovery completed. "));
  EXPECT_THAT(run.out, HasSubstr("224 distinct states found"));
  EXPECT_EQ(Tlc({"-recover", "absent", "Ring"}).exit, 255);
}

}  // namespace
}  // namespace kelpie::tlc::long_runs_test
