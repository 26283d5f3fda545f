// Does the checker find what is wrong? Known faults are put into traces that conform, and into specifications.
//
// Truth is the oracle of laws.cpp, which walks all states plainly. KELPIE_MUTATIONS is the number of faults,
// KELPIE_MUTATION_RESULTS a file for the figures.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>

#include "checker/report/json/json_value.h"
#include "tests/semantics/laws/mutations.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::mutation_test {
namespace {

using refine::Repair;
using refine::RepairKind;
using refine::Verdict;

std::string ReadText(const std::filesystem::path& path) {
  std::stringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

const std::vector<LawSpec>& Specs() {
  static const std::vector<LawSpec> specs = [] {
    std::vector<SpecText> texts = KeptSpecs();
    const std::filesystem::path root = kSourceDir;
    const auto add = [&](const std::filesystem::path& folder, const std::string& name) {
      texts.push_back({name, ReadText(folder / (name + ".tla")), ReadText(folder / (name + ".cfg"))});
    };
    for (const char* name : {"two_phase", "network", "queue", "mutex"}) add(root / "tests/testdata/explore", name);
    for (const char* name : {"KelpieLease", "KelpieWAL", "KelpieMigration"}) add(root / "tla/specs", name);
    std::vector<LawSpec> loaded;
    for (const SpecText& text : texts) loaded.push_back(LoadLawSpec(text));
    return loaded;
  }();
  return specs;
}

// What was done to a trace; events are 1-based.
struct TraceFault {
  const char* kind = "";
  std::uint64_t event = 0;
  std::string subject;  // variable, argument or action
  Json args;            // of a dropped event
};

// What an instrumented program writes: the action, its arguments, and most of what changed.
Events Report(const LawSpec& spec, const Behavior& behavior, Rng& rng) {
  Events events = Observe(spec, behavior);
  for (std::size_t i = 1; i < events.size(); ++i) {
    Json& claim = events[i]["claims"][0];
    Json changed = Json::array();
    for (std::size_t v = 0; v < behavior.states[i].size(); ++v) {
      if (behavior.states[i][v] != behavior.states[i - 1][v] && !rng.OneIn(4)) changed.push_back(claim["updates"][v]);
    }
    claim["updates"] = changed;
    claim.erase("reads");
  }
  return events;
}

bool AlterValue(Events& events, std::size_t at, Rng& rng, std::string& subject) {
  Json& claim = events[at]["claims"][0];
  Json* value = nullptr;
  std::vector<Json> others;
  const bool has_args = !claim["args"].empty();
  if (has_args && (claim["updates"].empty() || rng.OneIn(2))) {
    auto one = std::next(claim["args"].begin(), static_cast<std::ptrdiff_t>(rng.Below(claim["args"].size())));
    subject = one.key();
    value = &one.value();
    for (std::size_t i = 1; i < events.size(); ++i) {
      const Json& args = events[i]["claims"][0]["args"];
      if (args.contains(subject)) others.push_back(args[subject]);
    }
  } else if (!claim["updates"].empty()) {
    Json& fact = claim["updates"][rng.Below(claim["updates"].size())];
    subject = fact["path"][0];
    value = &fact["value"];
    for (const Json& event : events) {
      for (const Json& other : event["claims"][0]["updates"]) {
        if (other["path"] == fact["path"]) others.push_back(other["value"]);
      }
    }
  }
  if (value == nullptr) return false;
  std::erase(others, *value);
  if (others.empty()) return false;
  *value = others[rng.Below(others.size())];
  return true;
}

std::optional<TraceFault> Mutate(const Behavior& behavior, Events& events, std::uint64_t kind, Rng& rng) {
  const std::size_t at = 1 + rng.Below(events.size() - 1);
  TraceFault fault{"", at + 1, "", Json::object()};
  const auto place = events.begin() + static_cast<std::ptrdiff_t>(at);
  if (kind == 0) {
    fault = {"dropped", at + 1, behavior.steps[at - 1].action, behavior.steps[at - 1].args};
    events.erase(place);
  } else if (kind == 1) {
    fault.kind = "duplicated";
    const Json copy = *place;
    events.insert(place, copy);
  } else if (kind == 2) {
    if (at + 1 == events.size() || events[at] == events[at + 1]) return std::nullopt;
    fault.kind = "swapped";
    std::swap(events[at], events[at + 1]);
  } else {
    fault.kind = "altered";
    if (!AlterValue(events, at, rng, fault.subject)) return std::nullopt;
  }
  return events.size() > 1 ? std::optional(fault) : std::nullopt;
}

bool Names(const Repair& repair, const TraceFault& fault) {
  const std::string kind = fault.kind;
  if (!repair.helps) return false;
  if (kind == "swapped") return repair.kind == RepairKind::kSwap && repair.event == fault.event + 1;
  if (kind == "duplicated") {
    return repair.kind == RepairKind::kWithout && (repair.event == fault.event || repair.event == fault.event + 1);
  }
  if (kind == "altered") {
    const bool is_it = repair.kind == RepairKind::kValue || repair.kind == RepairKind::kArgument;
    return is_it && repair.event == fault.event && repair.subject == fault.subject;
  }
  return repair.kind == RepairKind::kHidden && repair.subject == fault.subject &&
         std::all_of(repair.arguments.begin(), repair.arguments.end(), [&](const auto& argument) {
           return !fault.args.contains(argument.first) || report::ToItf(argument.second) == fault.args[argument.first];
         });
}

struct Count {
  int faults = 0;
  int violating = 0;  // the others nobody can see
  int located = 0;
  int named = 0;  // among the first three
};

// Beside what the other test has written there.
void WriteResults(const Json& part) {
  const char* path = std::getenv("KELPIE_MUTATION_RESULTS");
  if (path == nullptr) return;
  Json all = Json::parse(ReadText(path), nullptr, false);
  if (!all.is_object()) all = Json::object();
  all.update(part);
  std::ofstream(path) << all.dump(2) << "\n";
}

Json ToJson(const std::map<std::string, Count>& counts) {
  Json traces = Json::object();
  for (const auto& [name, count] : counts) {
    traces[name] = {{"faults", count.faults},
                    {"violating", count.violating},
                    {"located", count.located},
                    {"cause_in_first_three", count.named}};
  }
  return Json{{"traces", traces}};
}

TEST(Mutations, OfTracesAreLocatedAndNamed) {
  const std::uint64_t wanted = FromEnvironment("KELPIE_MUTATIONS", 120);
  std::map<std::string, Count> counts;
  Count& all = counts["all"];
  std::string missed;
  test::Seeds seeds(1, 20 * wanted + 1000);
  const auto has_enough = [&] { return static_cast<std::uint64_t>(all.faults) >= wanted; };
  for (const std::uint64_t seed : seeds) {
    if (seeds.are_fixed() && has_enough()) break;
    const LawSpec& spec = Specs()[seed % Specs().size()];
    ASSERT_TRUE(spec.program) << spec.diagnostics;
    Rng rng(seed);
    std::string error;
    const auto behavior = RandomBehavior(spec, rng, 6 + rng.Below(10), error);
    if (!behavior || behavior->steps.size() < 4) continue;
    Events events = Report(spec, *behavior, rng);
    const auto fault = Mutate(*behavior, events, seed / Specs().size() % 4, rng);
    if (!fault) continue;
    const Judgement truth = JudgeByOracle(spec, events);
    if (truth.verdict == Verdict::kEvaluation) continue;  // a value of another type
    const refine::CheckResult result = CheckInMemory(spec, events);
    std::string lines;
    for (const Json& event : events) lines += event.dump() + "\n";
    ASSERT_EQ(result.verdict, truth.verdict) << "seed " << seed << "\n" << lines;
    const bool is_violated = truth.verdict == Verdict::kViolates;
    const bool is_located = is_violated && result.failed_at && result.failed_at->index == truth.failed_at;
    bool is_named = false;
    for (std::size_t i = 0; i < result.repairs.size() && i < 3; ++i)
      is_named = is_named || Names(result.repairs[i], *fault);
    for (Count* count : {&all, &counts[fault->kind], &counts["spec " + spec.text.name]}) {
      ++count->faults;
      count->violating += is_violated ? 1 : 0;
      count->located += is_located ? 1 : 0;
      count->named += is_violated && is_named ? 1 : 0;
    }
    if (!is_violated || missed.size() > 20'000) continue;
    missed += std::string(is_named ? "named " : "MISSED ") + "seed " + std::to_string(seed) + " " + spec.text.name +
              " " + fault->kind + " " + std::to_string(fault->event) + " " + fault->subject + fault->args.dump() +
              ", refused " + std::to_string(truth.failed_at) + " of " + std::to_string(events.size()) + "\n";
    for (std::size_t i = 0; i < result.repairs.size() && i < 5; ++i)
      missed += "    " + result.repairs[i].text.substr(0, 150) + " +" + std::to_string(result.repairs[i].behind) + "\n";
  }
  for (const auto& [name, count] : counts) {
    std::cout << "  " << name << ": " << count.faults << " faults, " << count.violating << " violate, " << count.located
              << " located, " << count.named << " named\n";
  }
  if (std::getenv("KELPIE_MUTATIONS_MISSED") != nullptr) std::cout << missed;
  WriteResults(ToJson(counts));
  ASSERT_TRUE(has_enough() || !seeds.are_fixed()) << "the behaviors are too short";
  if (!has_enough()) return;
  EXPECT_GE(all.located * 100, all.violating * 95);
  EXPECT_GE(all.named * 100, all.violating * 80);
  EXPECT_GT(all.violating * 2, all.faults);
}

TEST(Mutations, OfSpecificationsShowInATrace) {
  const bool is_all = FromEnvironment("KELPIE_MUTATIONS", 0) >= 1000;
  std::map<std::string, std::pair<int, int>> counts;  // by kind: faults that differ, and all
  for (const LawSpec& spec : Specs()) {
    ASSERT_TRUE(spec.program) << spec.diagnostics;
    if (!is_all && spec.text.name.starts_with("Kelpie")) continue;
    for (const SpecFault& fault : SpecFaults(spec)) {
      const LawSpec faulty = LoadLawSpec(fault.spec);
      if (!faulty.program) continue;  // the initial value has no text that the module can read
      ++counts[fault.kind].second;
      const auto difference = FindDifference(spec, faulty, is_all ? 300 : 100);
      if (!difference) continue;
      ++counts[fault.kind].first;
      const Events events = Observe(spec, difference->behavior);
      const std::string what = spec.text.name + ": " + fault.kind + " " + fault.conjunct;
      const refine::CheckResult by_whole = CheckInMemory(spec, events);
      const refine::CheckResult by_faulty = CheckInMemory(faulty, events);
      const Verdict expected[] = {Verdict::kViolates, Verdict::kConforms};
      EXPECT_EQ(by_whole.verdict, expected[difference->is_of_whole ? 1 : 0]) << what;
      EXPECT_EQ(by_faulty.verdict, expected[difference->is_of_whole ? 0 : 1]) << what;
      const refine::CheckResult& refused = difference->is_of_whole ? by_faulty : by_whole;
      ASSERT_TRUE(refused.failed_at) << what;
      EXPECT_EQ(refused.failed_at->index, events.size()) << what;
      EXPECT_TRUE(difference->is_of_whole || fault.kind != "strengthened guard") << what;
      EXPECT_TRUE(!difference->is_of_whole || fault.kind != "weakened guard") << what;
    }
  }
  Json specs = Json::object();
  for (const auto& [kind, count] : counts) {
    specs[kind] = {{"faults", count.second}, {"shown_by_a_trace", count.first}};
    std::cout << "  " << kind << ": " << count.first << " of " << count.second << " differ, and a trace shows each\n";
    EXPECT_GT(count.first, 4) << kind;
  }
  WriteResults(Json{{"specifications", specs}});
  EXPECT_EQ(counts.size(), 3U);
}

}  // namespace
}  // namespace kelpie::laws::mutation_test
