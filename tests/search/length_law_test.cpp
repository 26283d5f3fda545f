// Logs with hidden steps that are longer than each window of the search, against a model that is written in C++.
// Short logs never make the checker free or drop anything, so these are the cases for the sanitizers.
#include <gmock/gmock.h>

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/explain/blame_window.h"
#include "checker/refine/order/order_pass.h"
#include "tests/search/search_fixture.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::length_law_test {
namespace {

using nlohmann::json;
using Lines = std::vector<json>;
using Spooler = std::pair<int, bool>;  // the waiting jobs, and whether one is being printed

constexpr int kCapacity = 3;

// The states after at most one Start and one Finish, in either order.
std::set<Spooler> AfterHiddenSteps(const Spooler& state) {
  const auto [waiting, is_printing] = state;
  std::set<Spooler> states = {state, {waiting, false}};
  if (waiting > 0) states.insert({{waiting - 1, true}, {waiting - 1, is_printing}});
  return states;
}

// Returns whether the state allows the line.
bool Take(const json& line, Spooler& state) {
  if (line["op"] == "lamp") return line["on"] == state.second;
  if (line["op"] == "count") return line["n"] == state.first;
  return state.first++ < kCapacity;
}

// The number of the first line that no behavior explains, or 0.
std::size_t FirstRejected(const Lines& lines) {
  std::set<Spooler> frontier = {{0, false}};
  for (std::size_t i = 0; i < lines.size(); ++i) {
    for (const Spooler& before : std::exchange(frontier, {})) {
      for (Spooler state : AfterHiddenSteps(before)) {
        if (Take(lines[i], state)) frontier.insert(state);
      }
    }
    if (frontier.empty()) return i + 1;
  }
  return 0;
}

// The rarer the counts are, the longer do the candidates stay apart.
Lines DrawRun(test::Choices& choices, std::size_t length) {
  const std::size_t count_interval = std::size_t{4} << choices.Below(6);
  Lines lines;
  for (Spooler state = {0, false}; lines.size() < length;) {
    const std::set<Spooler> states = AfterHiddenSteps(state);
    state = *std::next(states.begin(), static_cast<std::ptrdiff_t>(choices.Below(states.size())));
    if (choices.Below(count_interval) == 0) {
      lines.push_back({{"op", "count"}, {"n", state.first}});
    } else if (state.first == kCapacity || choices.Below(4) == 0) {
      lines.push_back({{"op", "lamp"}, {"on", state.second}});
    } else {
      lines.push_back({{"op", "submit"}});
      ++state.first;
    }
  }
  return lines;
}

class LengthLawTest : public SearchTest {
 protected:
  void WriteModel(const std::string& log_fields = "<<>>") {
    Spec(R"(VARIABLES waiting, printing
Init == waiting = 0 /\ printing = FALSE
Submit == waiting < 3 /\ waiting' = waiting + 1 /\ UNCHANGED printing
Start == waiting > 0 /\ ~printing /\ waiting' = waiting - 1 /\ printing' = TRUE
Finish == printing /\ printing' = FALSE /\ UNCHANGED waiting
Next == Submit \/ Start \/ Finish)");
    Write("M.tla", "---- MODULE M ----\nEXTENDS S\nVARIABLE event\nLogFields == " + log_fields + R"(
Mapping == \/ event.op = "submit" /\ Submit
           \/ event.op = "lamp" /\ printing = event.on
           \/ event.op = "count" /\ waiting = event.n
Hidden == [Start |-> 1, Finish |-> 1]
====
)");
  }

  // `rejected`: as FirstRejected returns it.
  void ExpectResult(const Lines& lines, std::size_t rejected, std::vector<std::string> options) {
    SCOPED_TRACE(::testing::PrintToString(options));
    std::string log;
    int submit_count = 0;
    for (const json& line : lines) {
      log += line.dump() + "\n";
      submit_count += line["op"] == "submit" ? 1 : 0;
    }
    options.insert(options.end(), {Write("t.log", log), "--map", Path("M.tla"), "--json"});
    const VerbRun run = Check(std::move(options));
    ASSERT_EQ(run.exit, rejected == 0 ? 0 : 1) << run.out << run.err;
    const json result = run.json();
    if (rejected > 0) {
      EXPECT_EQ(result["failed_at"], rejected);
      return;
    }
    // The coverage is that of one behavior.
    const int start_count = result["coverage"]["Start"];
    const int finish_count = result["coverage"]["Finish"];
    EXPECT_EQ(result["coverage"]["Submit"], submit_count);
    EXPECT_THAT(submit_count - start_count, ::testing::AllOf(::testing::Ge(0), ::testing::Le(kCapacity)));
    EXPECT_THAT(start_count - finish_count, ::testing::AnyOf(0, 1));
    EXPECT_EQ(result["hidden_steps"], start_count + finish_count);
  }

  // Checks a run of more than `threshold` lines with each list of options, and then the same with a wrong last line.
  void ExpectAgreement(std::uint64_t seed_count, std::size_t threshold,
                       const std::vector<std::vector<std::string>>& option_lists) {
    WriteModel();
    for (const std::uint64_t seed : test::Seeds(1, seed_count)) {
      test::Choices choices(seed);
      Lines lines = DrawRun(choices, threshold + 1 + choices.Below(400));
      ASSERT_EQ(FirstRejected(lines), 0U);
      for (const auto& options : option_lists) ExpectResult(lines, 0, options);
      for (int n = 0; FirstRejected(lines) == 0; ++n) lines.back() = {{"op", "count"}, {"n", n}};
      for (const auto& options : option_lists) ExpectResult(lines, lines.size(), options);
    }
  }
};

TEST_F(LengthLawTest, BeyondTheFoldingOfCoverage) {
  ExpectAgreement(8, refine::CoverageTracker::kFoldInterval, {{}, {"--coverage"}, {"--max-frontier", "100"}});
}

TEST_F(LengthLawTest, BeyondTheBlameWindow) {
  ExpectAgreement(1, refine::BlameWindow::kLength, {{}, {"--html", Path("t.html")}, {"--witness", Path("w.jsonl")}});
}

TEST_F(LengthLawTest, BeyondTheBacktrackingLimit) {
  ExpectAgreement(1, 2 * refine::Budget().backtrack_max, {{"--depth-first"}});
}

// The first two lines have one time and the wrong order, so only the search over orders accepts the log.
TEST_F(LengthLawTest, BeyondTheWindowOfOrders) {
  WriteModel("[node |-> event.host, time |-> event.at, clock_error |-> 0, order |-> \"causal\"]");
  for (const std::uint64_t seed : test::Seeds(1, 1)) {
    test::Choices choices(seed);
    Lines lines = {
        {{"op", "count"}, {"n", 1}}, {{"op", "submit"}}, {{"op", "count"}, {"n", 0}}, {{"op", "lamp"}, {"on", false}}};
    for (json& line : DrawRun(choices, refine::OrderSetup().window + choices.Below(400))) lines.push_back(line);
    for (std::size_t i = 0; i < lines.size(); ++i)
      lines[i].update({{"host", i % 2 == 0 ? "a" : "b"}, {"at", 1'700'000'000 + (i < 2 ? 0 : 10 * i)}});
    ExpectResult(lines, 1, {"--assume-order"});
    ExpectResult(lines, 0, {});
    lines.back().update({{"op", "count"}, {"n", kCapacity + 1}});
    ExpectResult(lines, lines.size(), {});
  }
}

}  // namespace
}  // namespace kelpie::cli::length_law_test
