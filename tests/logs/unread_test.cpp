// What a reader leaves out is a doubt or advice in every verb. What release f859846 stored still opens.
#include "tests/logs/inputs_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::unread_test {
namespace {

using ::testing::HasSubstr;

class Unread : public InputsTest {
 protected:
  static constexpr int kAdvice = 0;
  static constexpr int kDoubt = 2;

  // Every verb gives `exit`, and 2 under --strict, and names `what` in text and in JSON. The check passes with the
  // codes of `accepted`, or else with `code`.
  void ExpectWarning(int exit, const std::string& path, const std::string& code, const std::string& what,
                     const std::string& accepted = "") {
    const std::string spec = Path("spec/S.tla");
    ASSERT_TRUE(Exits(
        CheckFile(path, {"--witness", Path("witness"), "--accept-doubt", accepted.empty() ? code : accepted}), 0));
    const std::vector<std::pair<Verb, std::vector<std::string>>> calls = {
        {RunCheck, {path, "--spec", spec}},
        {RunCheck, {path, "--spec", spec, "--depth-first"}},
        {RunRecheck, {Path("witness")}},
        {trace::cli::RunTrace, {"cat", path}},
        {trace::cli::RunTrace, {"cat", path, "--by-file"}},
        {trace::cli::RunTrace, {"stats", path}},
        {trace::cli::RunTrace, {"verify", path}},
        {trace::cli::RunTrace, {"convert", path, Path("converted")}},
        {trace::cli::RunTrace, {"merge", path, "--out", Path("merged.jsonl")}},
        {trace::cli::RunDiff, {path, path, "--accept-doubt", "same-runs"}}};
    for (auto [verb, args] : calls) {
      SCOPED_TRACE(code + ": " + ::testing::PrintToString(args));
      const VerbRun text = Call(verb, args);
      EXPECT_TRUE(Exits(text, exit, "[" + code + "]"));
      EXPECT_THAT(text.out + text.err, HasSubstr(what));
      args.insert(args.end(), {"--strict", "--json"});
      const VerbRun strict = Call(verb, args);
      EXPECT_TRUE(Exits(strict, 2));
      if (args.front() == "cat") continue;
      const nlohmann::json result = strict.json();
      EXPECT_EQ(result["exit"], 2);
      EXPECT_THAT(result[verb == RunCheck ? "diagnostics" : "warnings"].dump(), HasSubstr(code));
    }
  }
};

TEST_F(Unread, AWholeTraceHasNoWarning) {
  Write("run/a.jsonl", kBothActions);
  Write("run/run.json", R"({"format":"kelpie.simulate/1"})");
  EXPECT_TRUE(Exits(CheckFile(Path("run"), {"--strict"}), 0));
  Write("run/run.json", R"({"format":"kelpie.project/1","events":2})");
  Write("run/S.cfg", "");
  EXPECT_TRUE(Exits(CheckFile(Path("run"), {"--strict"}), 0));
  EXPECT_TRUE(Exits(Trace({"verify", Path("run"), "--strict"}), 0));
}

TEST_F(Unread, ALastLineThatIsCutOff) {
  ExpectWarning(kAdvice, Write("t.jsonl", kBothActions + std::string(R"({"action":"IncX","updates":{"x":9})")),
                "cut-off", "t.jsonl:3");
}

TEST_F(Unread, ALastFrameThatIsCutOff) {
  const std::string lines = Write("t.jsonl", kBothActions + std::string(R"({"action":"IncX"})"));
  ASSERT_TRUE(Exits(Trace({"convert", "--index-interval", "0", lines, Path("t.ktrace")}), 0));
  std::filesystem::resize_file(Path("t.ktrace"), std::filesystem::file_size(Path("t.ktrace")) - 1);
  ExpectWarning(kAdvice, Path("t.ktrace"), "cut-off", "the last frame");
}

TEST_F(Unread, FilesAndSubfolders) {
  Write("run/a.jsonl", kBothActions);
  const std::vector<std::string> names = {"b.json", "c.JSONL", "d.jsonl.gz", "e.itf.json", "run.json"};
  for (const std::string& name : names) Write("run/" + name, "{}");
  Write("run/more.jsonl/f.jsonl", "{}");
  ExpectWarning(kDoubt, Path("run"), "unread-file", "run/b.json", "unread-file,unread-folder");
  const VerbRun run = CheckFile(Path("run"));
  for (const std::string& name : names) EXPECT_THAT(run.out, Mentions("run/" + name + ": ", "[unread-file]"));
  EXPECT_THAT(run.out, Mentions("run/more.jsonl: ", "[unread-folder]"));
}

TEST_F(Unread, BadInputNamesAFileThatWasNotRead) {
  Write("run/a.jsonl", R"({"header":{"node":"a","nodes":["a","b"]}})");
  Write("run/b.log", R"({"header":{"node":"b"}})");
  EXPECT_TRUE(Exits(CheckFile(Path("run")), 3, "b.log"));
}

TEST_F(Unread, PartsOfAnItfFile) {
  const auto itf = [this](const std::string& top, const std::string& last) {
    return Write("t.itf.json", "{" + top + R"("vars":["x","y"],"states":[{"x":0,"y":0},{"x":1,"y":0},)" + last + "]}");
  };
  const std::string whole = R"({"x":1,"y":2})";
  EXPECT_TRUE(Exits(CheckFile(itf(R"("loop":null,)", whole), {"--strict"}), 0));
  ExpectWarning(kDoubt, itf(R"("loop":0,)", whole), "itf-loop", "`loop`");
  ExpectWarning(kDoubt, itf(R"("params":["N"],)", whole), "itf-missing-parameter", "parameter N");
  ExpectWarning(kDoubt, itf(R"("final":{"x":9},)", whole), "itf-unknown-field", "final");
  ExpectWarning(kAdvice, itf("", R"({"y":2})"), "itf-missing-variable", "state 2 lacks x");
  ExpectWarning(kDoubt, itf("", R"({"x":1,"y":2,"z":3})"), "itf-unlisted-variable", "state 2 has z");
  ExpectWarning(kAdvice, itf("", R"({"x":{"#unserializable":"Nat"},"y":2})"), "itf-unserializable", "state 2");
}

TEST_F(Unread, FieldsOfANewerVersion) {
  const std::string header = "{\"header\":{\"format\":\"kelpie.trace/1.1\"}}\n";
  ExpectWarning(kDoubt, Write("t.jsonl", header + kBothActions + R"({"action":"IncX","new":1})"), "unknown-fields",
                "1.1");
}

TEST_F(Unread, ManyWarningsOfOneKindAreCounted) {
  std::string states = R"({"x":0})";
  for (int i = 1; i < 25; ++i) states += R"(,{"x":0})";
  EXPECT_TRUE(Exits(CheckText(R"({"vars":["x","y"],"states":[)" + states + "]}"), 0, "5 more warnings"));
}

TEST_F(Unread, AFrameBesideStepsIsRefused) {
  EXPECT_TRUE(Exits(CheckText(R"({"frame":{"x":"closed"},"steps":[{"action":"IncX"}]})"), 3, "mixed-steps"));
}

TEST_F(Unread, WhatTheReleaseStoredOpensWhole) {
  CopyRelease();
  const std::string spec = Path("Tickets.tla");
  const std::string lines = Path("tickets.jsonl");
  for (const char* name : {"tickets.jsonl", "tickets.ktrace", "tickets-zstd.ktrace", "tickets.itf.json"}) {
    EXPECT_TRUE(Exits(Check({Path(name), "--spec", spec, "--strict"}), 0, "checked 10 events")) << name;
    // A file that is compared with itself raises a doubt.
    const int exit = Path(name) == lines ? 2 : 0;
    EXPECT_TRUE(Exits(Call(trace::cli::RunDiff, {Path(name), lines, "--strict"}), exit, "are equal")) << name;
  }
  EXPECT_TRUE(Exits(Check({Path("tickets-broken.jsonl"), "--spec", spec}), 1, "at event 10"));
  EXPECT_TRUE(Exits(Call(RunRecheck, {Path("tickets.witness.jsonl"), "--trace", lines, "--spec", spec}), 0));
  EXPECT_TRUE(Exits(Check({lines, "--spec", spec, "--resume", Path("tickets.checkpoint")}), 0, "checked 10 events"));
  EXPECT_TRUE(Exits(Trace({"verify", Path("killed-recorder"), "--strict"}), 2, "trace recover"));
  EXPECT_TRUE(Exits(Trace({"recover", Path("killed-recorder")}), 0));
  EXPECT_EQ(Trace({"stats", Path("killed-recorder"), "--strict", "--json"}).json()["events"], 2);
}

}  // namespace
}  // namespace kelpie::cli::unread_test
