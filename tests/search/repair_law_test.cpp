// Each repair of a generated violation is what a check of the edited log gives.
#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/search/search_fixture.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::repair_law_test {
namespace {

using nlohmann::json;

struct Line {
  int number = 0;  // in the log before the edit
  std::string action;
  int v = 0;
  int x = -1;  // negative: the line does not show it
};
using Log = std::vector<Line>;

class RepairLawTest : public SearchTest {
 protected:
  enum class Form : std::uint8_t { kPlain, kHidden, kMapped };

  void WriteSpec() {
    Spec(R"(VARIABLE x
Init == x = 0
Add(v) == x + v < 6 /\ x' = x + v
Pick(v) == x > v /\ x' \in {v, v - 1}
Read(v) == x % 3 = v - 1 /\ UNCHANGED x
Tick == x < 5 /\ x' = x + 1
Next == Tick \/ \E v \in 1..3 : Add(v) \/ Pick(v) \/ Read(v))");
    Write("Map.tla", R"(---- MODULE Map ----
EXTENDS S
VARIABLE event
LogFields == <<>>
Mapping == /\ CASE event.op = "Add" -> Add(event.v) [] event.op = "Pick" -> Pick(event.v)
                [] event.op = "Read" -> Read(event.v) [] OTHER -> Tick
           /\ IF event.x < 0 THEN TRUE ELSE x' = event.x
Hidden == [Tick |-> 2]
HiddenStep == "line" \in DOMAIN event /\ event.line % 2 = 1
====
)");
  }

  json CheckLog(const Log& log, Form form, std::vector<std::string> options) {
    std::string text;
    for (const Line& line : log) {
      json event = {{"action", line.action}};
      if (line.action != "Tick") event["args"] = {{"v", line.v}};
      if (line.x >= 0) event["updates"] = {{"x", line.x}};
      if (form == Form::kMapped) event = {{"op", line.action}, {"v", line.v}, {"x", line.x}, {"line", line.number}};
      text += event.dump() + "\n";
    }
    if (form == Form::kHidden) options.insert(options.end(), {"--hidden", "Tick"});
    if (form == Form::kMapped) options.insert(options.end(), {"--map", Path("Map.tla")});
    return Result(text, std::move(options));
  }
};

// Most lines are steps from the state before them.
Log RandomLog(test::Choices& rng) {
  const auto below = [&](int bound) { return static_cast<int>(rng.Below(static_cast<std::uint64_t>(bound))); };
  Log log;
  for (int x = 0, number = 1; number <= 7; ++number) {
    if (rng.Below(3) == 0) x = below(6);
    const int v = 1 + below(3);
    Line& line = log.emplace_back(rng.Below(3) == 0 ? Line{number, "Read", x % 3 + 1}
                                                    : Line{number, x + v < 6 ? "Add" : "Pick", v});
    if (line.action != "Read") x = line.action == "Add" ? x + v : v - below(2);
    if (rng.Below(2) == 0) line.x = x;
  }
  return log;
}

// Follows the words of the repair. Returns false if it changes no line.
bool Edit(const json& repair, Log& log) {
  const std::string text = repair["text"];
  const auto number_after = [&](const std::string& words) {
    return text.find(words) == std::string::npos ? 0 : std::stoi(text.substr(text.find(words) + words.size()));
  };
  const auto name_at = [&](std::size_t at) { return text.substr(at, text.find_first_of("( ,", at) - at); };
  const auto line = log.begin() + repair["event"].get<int>() - 1;
  if (text.starts_with("there might be") || text.starts_with("HiddenStep") || text.find(", then ") != std::string::npos)
    return false;
  if (repair["kind"] == "value") line->x = number_after("x = ");
  if (repair["kind"] == "argument") line->v = number_after("were ");
  if (repair["kind"] == "swap") std::iter_swap(line - 1, line);
  if (repair["kind"] == "other_action") *line = {line->number, name_at(8), number_after("v = "), line->x};
  if (repair["kind"] == "without") log.erase(line);
  if (repair["kind"] == "hidden") log.insert(line, {line->number, name_at(0), number_after("v = ")});
  return true;
}

TEST_F(RepairLawTest, TheEditedLogGetsAsFarAsTheRepairSays) {
  WriteSpec();
  test::Seeds seeds(1, 150);
  std::map<std::string, int> kinds;
  for (const std::uint64_t seed : seeds) {
    test::Choices rng(seed);
    const Log log = RandomLog(rng);
    const auto form = static_cast<Form>(seed % 3);
    const json result = CheckLog(log, form, {});
    if (result["verdict"] == "conforms") continue;
    SCOPED_TRACE(result["text"].get<std::string>());
    ASSERT_EQ(result["verdict"], "violates");
    for (const json& repair : result["explanations"][0]["repairs"]) {
      Log edited = log;
      if (repair["helps"] != true || !Edit(repair, edited)) continue;
      ++kinds[repair["kind"]];
      const json again = CheckLog(edited, form, {"--repairs", "0"});
      const json rejected =
          again["verdict"] == "conforms" ? json() : json(edited.at(again["failed_at"].get<std::size_t>() - 1).number);
      ASSERT_EQ(repair["refused_then"], rejected) << repair["text"] << "\n" << again["text"].get<std::string>();
      ASSERT_TRUE(rejected.is_null() || rejected > result["failed_at"]);
    }
  }
  if (!seeds.are_fixed()) return;
  EXPECT_EQ(kinds.size(), 6) << json(kinds);
}

}  // namespace
}  // namespace kelpie::cli::repair_law_test
