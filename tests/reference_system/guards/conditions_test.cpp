// What counts as a condition of a machine, and what is put in its place.
#include "tests/reference_system/guards/conditions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <set>

#include "tests/support/places.h"

namespace kelpie::guards::conditions_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

// `name` for what is taken for true, `!name` for what is taken for false.
std::vector<std::string> Found(const std::string& body) {
  std::vector<std::string> found;
  for (const Condition& one : Rewrite("m", "void M::F() {\n  " + body + "\n}\n", 0).conditions) {
    EXPECT_TRUE(one.name.starts_with("m F: ")) << one.name;
    found.push_back((one.neutral ? "" : "!") + one.name.substr(5));
  }
  return found;
}

TEST(ConditionsTest, WhatHasToHoldBeforeTheCodeGoesOn) {
  EXPECT_THAT(Found("if (a && b(c, d)) Act();"), ElementsAre("a", "b(c, d)"));
  EXPECT_THAT(Found("if (a || b) Act();"), ElementsAre("a || b"));
  EXPECT_THAT(Found("if (a || b) return;"), ElementsAre("!a", "!b"));
  EXPECT_THAT(Found("if (a && b) return;"), ElementsAre("!a && b"));
  EXPECT_THAT(Found("if (a && b) {\n  Act();\n  return;\n}"), ElementsAre("!a && b, never", "a", "b"));
  EXPECT_THAT(Found("const bool x = a && b;\nreturn x && c;"), ElementsAre("a", "b", "x", "c"));
  EXPECT_THAT(Found("if (const auto it = Find(x); it != end) Act();"), ElementsAre("it != end"));
}

TEST(ConditionsTest, WhatIsNone) {
  EXPECT_THAT(Found("// if (a) Act();\nSay(\"if (a && b)\");"), IsEmpty());
  EXPECT_THAT(Found("while (a) Act();\nreturn a ? b : c;"), IsEmpty());
  EXPECT_THAT(Found("if (const int* found = Find()) Act();"), IsEmpty());
  EXPECT_THAT(Found("if (Has(Bug::blind)) Act();"), IsEmpty());
  EXPECT_THAT(Found("if (a || Has(Bug::blind)) Act();"), ElementsAre("a"));
}

// Whatever a machine calls its switches.
TEST(ConditionsTest, PlantedBugsAreNone) {
  static const std::regex named(R"((\w+\(\)) const \{ return !?Has\(Bug::|^ +:? *(\w+_)\(!?Has\(Bug::)");
  std::set<std::string> switches;
  const std::filesystem::path machines = std::filesystem::path(kSourceDir) / "impl/machines";
  for (const auto& file : std::filesystem::recursive_directory_iterator(machines)) {
    std::ifstream in(file.path());
    std::smatch match;
    for (std::string line; std::getline(in, line);) {
      if (std::regex_search(line, match, named)) switches.insert(match[1].matched ? match[1] : match[2]);
    }
  }
  EXPECT_GE(switches.size(), 7U);
  for (const std::string& name : switches) EXPECT_THAT(Found("if (!" + name + ") Act();"), IsEmpty());
}

TEST(ConditionsTest, WhatAStepReturnsIsShown) {
  EXPECT_EQ(Rewrite("m", "Out M::Step(In in) {\n  return std::move(c.out);\n}\n", 0).text,
            "Out M::Step(In in) {\n  return ::kelpie::guards::Ended(std::move(c.out));\n}\n");
  EXPECT_EQ(Rewrite("m", "Out M::Take(In in) {\n  return std::move(c.out);\n}\n", 0).text,
            "Out M::Take(In in) {\n  return std::move(c.out);\n}\n");
}

TEST(ConditionsTest, TheRestStaysAsItWas) {
  EXPECT_EQ(Rewrite("m", "void F() {\n  if (a) Act('\"', \"}\");\n}\n", 7).text,
            "void F() {\n  if (::kelpie::guards::LeaveOut(7, true, static_cast<bool>(a))) Act('\"', \"}\");\n}\n");
  const Rewritten twice = Rewrite("m", "void F() {\n  if (a) Act();\n  if (a) Act();\n}\n", 0);
  EXPECT_EQ(twice.conditions.back().name, "m F: a #2");
}

}  // namespace
}  // namespace kelpie::guards::conditions_test
