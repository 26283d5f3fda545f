// Invariants about integers that move in every step, at random: what is looked at again by how far they went since it
// held is what looking at everything says.
#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "load_program.h"
#include "tests/model_checking/engine/random_models.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::test::random_clocks_test {
namespace {

using eval::State;
using eval::Value;

class ClockFormulas : private test::Choices {
 public:
  explicit ClockFormulas(std::uint64_t seed) : Choices(seed) {}

  std::string Make() { return Fill(Pick({"\\A n \\in Nodes : %b", "\\A n, m \\in Nodes : %b", "%c", "%c /\\ %c"}), 3); }

 private:
  // %b: about n (and m, which is n's neighbour where nothing binds it), %c: about no node in particular, %t and %u:
  // integers of the same kinds.
  std::string Fill(const std::string& form, int depth) {
    static const std::vector<std::string> kTruths = {"(%t < %t)",
                                                     "(%t <= %t)",
                                                     "(%t = %t)",
                                                     "(%t >= %t)",
                                                     "~(%b)",
                                                     "(%b /\\ %b)",
                                                     "(%b \\/ %b)",
                                                     "(%b => %b)",
                                                     "(open[n] => %b)",
                                                     "(open[n] \\/ %b)",
                                                     "(%t \\in %r)",
                                                     "(%t # %t)",
                                                     "(IF open[n] THEN %b ELSE %b)"};
    static const std::vector<std::string> kPlain = {
        "(%u < %u)",       "(%u >= %u)", "(now \\in %r)", "(clocks \\in [Nodes -> %r])", "(%u \\in Nat)",
        "(open[1] => %c)", "~(%c)",      "(%c \\/ %c)",   "(\\A n \\in Nodes : %b)",     "(\\E n \\in Nodes : %b)"};
    static const std::vector<std::string> kTerms = {"now", "clocks[n]", "due[n]", "now", "clocks[n]", "due[n]", "%k"};
    static const std::vector<std::string> kSums = {
        "(%t + %t)", "(%t - %t)", "(-%t)", "(%t * %f)", "(%t \\div %f)", "(%t + %k)", "(IF open[n] THEN %t ELSE %t)"};
    static const std::vector<std::string> kPlainTerms = {
        "now", "clocks[1]", "due[2]", "(clocks[2] - clocks[3])", "%k", "(now * %f)", "(clocks[1] \\div %f)"};
    std::string out;
    for (std::size_t i = 0; i < form.size(); ++i) {
      if (form[i] != '%') {
        out += form[i];
        continue;
      }
      switch (form[++i]) {
        case 'b': out += depth > 0 ? Fill(Pick(kTruths), depth - 1) : Fill("(%t <= %t)", 0); break;
        case 'c': out += depth > 0 ? Fill(Pick(kPlain), depth - 1) : Fill("(%u < %u)", 0); break;
        case 't': out += Fill(Pick(depth > 0 && Below(2) == 0 ? kSums : kTerms), depth - 1); break;
        case 'u': out += Fill(Pick(kPlainTerms), 0); break;
        case 'f': out += std::to_string(2 + Below(11)); break;
        case 'r': out += std::to_string(Below(60)) + ".." + std::to_string(Below(4000)); break;
        default: out += std::to_string(Below(3) == 0 ? Below(5000) : Below(90)); break;
      }
    }
    return out;
  }
};

// From one state to the next, as nodes with clocks do it.
State Moved(const State& at, std::mt19937_64& random) {
  const auto below = [&](std::int64_t count) {
    return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(count));
  };
  State next = at;
  const std::int64_t now = at[0].as_int();
  const auto place = static_cast<std::size_t>(below(3));
  if (below(3) > 0) {
    const std::int64_t passed = below(50) == 0 ? 60 : 1 + below(2);
    next[0] = Value::Int(now + passed);
    for (std::size_t i = 0; i < 3; ++i) {
      next[1] = next[1].WithItem(i, Value::Int(at[1].item(i).as_int() + passed * 10 + below(3) - 1));
    }
  } else if (below(2) == 0) {
    next[2] = next[2].WithItem(place, Value::Int(now + below(70)));
  } else {
    next[3] = next[3].WithItem(place, Value::Bool(below(2) == 0));
  }
  if (below(100) == 0) next[1] = next[1].WithItem(place, Value::Int(now * 10 + below(4'000) - 2'000));
  if (below(150) == 0) next[0] = Value::Int(below(400));
  return next;
}

TEST(RandomClocks, AreLookedAtAgainInTime) {
  const test::TempDir folder;
  Seeds seeds(1, 60);
  std::size_t true_count = 0;
  std::size_t false_count = 0;
  for (const std::uint64_t seed : seeds) {
    ClockFormulas formulas(seed);
    RandomModel model;
    model.module =
        "---- MODULE R ----\nEXTENDS Integers\nVARIABLES now, clocks, due, open\nNodes == 1..3\n"
        "Init == now = 0 /\\ clocks = [n \\in Nodes |-> 0] /\\ due = clocks /\\ open = [n \\in Nodes |-> FALSE]\n"
        "Next == UNCHANGED <<now, clocks, due, open>>\n";
    model.config = "INIT Init\nNEXT Next\n";
    for (int i = 1; i <= 8; ++i) {
      const std::string name = "Inv" + std::to_string(i);
      model.module += name + " == " + formulas.Make() + "\n";
      model.config += "INVARIANT " + name + "\n";
    }
    model.module += "====\n";
    const auto program = explore::LoadProgram(WriteModel(folder, model.module, model.config));
    ASSERT_NE(program, nullptr) << model.module;
    for (const auto& part : program::SplitInvariants(*program)) {
      eval::Evaluator walker(program, {}, {});
      eval::Evaluator judge(program, {}, {});
      State at;
      ASSERT_FALSE(judge.InitialStates([&](const State& state) { return at = state, false; }));
      std::optional<State> good;  // where it held last
      std::mt19937_64 random(seed);
      for (int step = 0; step < 400; ++step, at = Moved(at, random)) {
        const auto holds = judge.Holds(part.expr, &at);
        ASSERT_TRUE(holds.ok()) << holds.error().message << "\n" << model.module;
        const auto broken = walker.FirstFalse({&part.expr, 1}, at, good ? &*good : nullptr);
        ASSERT_TRUE(broken.ok()) << broken.error().message << "\n" << model.module;
        ASSERT_EQ(broken.value().has_value(), !holds.value())
            << "Inv" << part.source + 1 << ", step " << step << ", " << model.module;
        ++(holds.value() ? true_count : false_count);
        if (holds.value()) good = at;
      }
    }
  }
  if (seeds.are_fixed()) {
    EXPECT_GT(true_count, seeds.count() * 500);
    EXPECT_GT(false_count, seeds.count() * 500);
  }
}

}  // namespace
}  // namespace kelpie::test::random_clocks_test
