// The compiled evaluator against the naive one: every expression with TLC's recorded answer, random expressions, and
// every step of the recorded models. Same values, same kinds of error, same successors in the same order.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "checker/value/value_order.h"
#include "tests/model_checking/engine/random_expressions.h"
#include "tests/model_checking/naive/evaluator.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"
#include "tla/resolve/load.h"

namespace kelpie::test::differential_test {
namespace {

using eval::State;
using eval::Value;
using program::Opcode;

std::set<Opcode>& SeenOpcodes() {
  static std::set<Opcode> seen;
  return seen;
}

void NoteOpcodes(const program::Program& program, resolve::ExprId expr, program::Mode mode) {
  const auto made = program::Compile(program, expr, mode, {});
  ASSERT_NE(made.code, nullptr) << made.message;
  for (const auto& node : made.code->nodes) SeenOpcodes().insert(node.op);
}

class Differential : public ::testing::Test {
 protected:
  void SetUp() override {
    folder_ = std::filesystem::temp_directory_path() / ("kelpie-differential-" + std::to_string(::getpid()));
    std::filesystem::create_directories(folder_);
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::shared_ptr<const program::Program> Load(const std::string& spec_file, const std::string& config_file,
                                               std::string* why) {
    sources_ = std::make_unique<tla::SourceMap>();
    tla::Diagnostics diagnostics;
    const auto spec = resolve::LoadSpec(spec_file, {}, *sources_, diagnostics);
    const auto model = spec ? resolve::LoadModel(config_file, *spec, {}, *sources_, diagnostics) : nullptr;
    auto program = model ? program::BuildProgram(spec, model, diagnostics) : nullptr;
    if (!program) *why = tla::Render(*sources_, diagnostics.list());
    return program;
  }

  std::filesystem::path folder_;
  std::unique_ptr<tla::SourceMap> sources_;
};

template <typename R>
std::string Text(const R& result) {
  return result.ok() ? ToString(result.value())
                     : std::string(NameOf(result.error().kind)) + ": " + result.error().message;
}

// Both fail, or both give the same value. Which of two errors is met first may differ where an argument is
// evaluated early, so kinds are not compared here.
void ExpectSame(const eval::Result<Value>& compiled, const eval::Result<Value>& naive, const std::string& what) {
  ASSERT_EQ(compiled.ok(), naive.ok()) << what << "\n  compiled: " << Text(compiled) << "\n  naive: " << Text(naive);
  if (!compiled.ok()) return;
  EXPECT_TRUE(Same(compiled.value(), naive.value()))
      << what << "\n  compiled: " << Text(compiled) << "\n  naive: " << Text(naive);
}

constexpr const char* kPrelude = R"(EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, s, f, q, r
N == 3
Fact[n \in Nat] == IF n = 0 THEN 1 ELSE n * Fact[n - 1]
RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
Max(a, b) == IF a > b THEN a ELSE b
Even(n) == n % 2 = 0
Apply(Op(_, _), a, b) == Op(a, b)
Twice(Op(_), a) == Op(Op(a))
\* Going through the subsets of these sets can take days. The evaluators refuse larger ones at once.
Few(S) == IF Cardinality(S) \in 13..40 THEN {} ELSE S
Init == x = 2 /\ s = {1, 2, 4} /\ f = [n \in 1..3 |-> n + 1] /\ q = <<3, 1, 2>> /\ r = [a |-> 1, flag |-> TRUE]
Next == UNCHANGED <<x, s, f, q, r>>
)";

struct Tally {
  std::size_t value_count = 0;
  std::size_t error_count = 0;
  std::size_t one_sided_count = 0;
};

class RandomDifferential : public Differential {
 protected:
  // 250 expressions; with `wrong_one_in` an error on one side only is counted, not failed.
  void CompareSeed(std::uint64_t seed, std::size_t wrong_one_in, Tally& tally) {
    RandomExpressions random(seed, wrong_one_in);
    std::vector<std::string> texts;
    std::ofstream file(folder_ / "R.tla");
    file << "---- MODULE R ----\n" << kPrelude;
    for (int i = 0; i < 250; ++i) {
      texts.push_back(random.Make(static_cast<Type>(i % 6), 1 + i % 4));
      file << "D" << i << " == " << texts.back() << "\n";
    }
    file << "====\n";
    file.close();
    std::ofstream(folder_ / "R.cfg") << "INIT Init\nNEXT Next\n";
    std::string why;
    const auto program = Load((folder_ / "R.tla").string(), (folder_ / "R.cfg").string(), &why);
    ASSERT_NE(program, nullptr) << "seed " << seed << "\n" << why.substr(0, 2000);
    eval::EvalOptions options;
    options.cached_work_min = 1;
    options.cached_loop_min = 1;
    options.limits.depth_max = 300;
    options.limits.set_size_max = 20'000;
    eval::Evaluator compiled(program, {}, options);
    naive::Evaluator naive(program, {}, options);
    eval::EvalOptions deeper = options;
    deeper.limits.depth_max *= 2;
    State state;
    ASSERT_FALSE(compiled.InitialStates([&](const State& found) {
      state = found;
      return true;
    }));
    for (std::size_t i = 0; i < texts.size(); ++i) {
      const auto body = program->spec->definition(*program->spec->FindDefinition("D" + std::to_string(i))).body;
      const auto a = compiled.Evaluate(body, &state);
      const auto b = naive.Evaluate(body, &state);
      NoteOpcodes(*program, body, program::Mode::kStep);
      ++(a.ok() ? tally.value_count : tally.error_count);
      if (wrong_one_in > 0 && a.ok() != b.ok()) {
        ++tally.one_sided_count;
        continue;
      }
      // The two count nested operators differently, so the compiled one may need a higher limit for the same value.
      const bool is_too_deep = b.ok() && !a.ok() && a.error().kind == eval::ErrorKind::kDepth;
      ExpectSame(is_too_deep ? eval::Evaluator(program, {}, deeper).Evaluate(body, &state) : a, b,
                 "seed " + std::to_string(seed) + ": " + texts[i]);
    }
  }
};

TEST_F(RandomDifferential, WellTypedExpressions) {
  Tally tally;
  Seeds seeds(1, 12);
  for (const std::uint64_t seed : seeds) CompareSeed(seed, 0, tally);
  if (seeds.count() < 12) return;
  // A generator of nonsense would compare errors only.
  EXPECT_GT(tally.value_count, tally.error_count);
  EXPECT_GT(tally.error_count, 0U);
}

// Whether a part of the wrong type is looked at depends on which sets are listed and which are asked; the two
// differ there in a few expressions in a thousand, and so would TLC from either. Values never differ.
TEST_F(RandomDifferential, IllTypedExpressions) {
  Tally tally;
  Seeds seeds(1001, 12);
  for (const std::uint64_t seed : seeds) CompareSeed(seed, 25, tally);
  if (seeds.count() < 12) return;
  EXPECT_GT(tally.error_count, tally.value_count / 20);
  EXPECT_LE(tally.one_sided_count * 200, tally.value_count + tally.error_count);
}

// The compiler defers this error to the evaluation, which may never reach it.
TEST_F(Differential, DecimalNumbers) {
  std::ofstream(folder_ / "R.tla") << "---- MODULE R ----\n"
                                   << kPrelude << "Reached == 1.5\nSkipped == IF N > 0 THEN N ELSE 1.5\n====\n";
  std::ofstream(folder_ / "R.cfg") << "INIT Init\nNEXT Next\n";
  std::string why;
  const auto program = Load((folder_ / "R.tla").string(), (folder_ / "R.cfg").string(), &why);
  ASSERT_NE(program, nullptr) << why;
  eval::Evaluator compiled(program, {}, {});
  naive::Evaluator naive(program, {}, {});
  for (const std::string name : {"Reached", "Skipped"}) {
    const auto body = program->Body(*program->spec->FindDefinition(name));
    const auto value = compiled.Evaluate(body);
    EXPECT_EQ(value.ok(), name == "Skipped");
    ExpectSame(value, naive.Evaluate(body), name);
    NoteOpcodes(*program, body, program::Mode::kStep);
  }
}

// Each operator that may be specialized (closure/specialized.h), on usual and unusual operands.
TEST_F(Differential, SpecializedClosures) {
  const std::vector<std::string> operands = {
      "x",        "-x",         "(x - 2)",  "(x - 9)",       "(x * 4000000000000000000)", "r.flag", "(x < 0)", "r.none",
      "q[x]",     "q[q[q[x]]]", "q[x + 2]", "Deep.a.b.c[x]", "Deep.a.b.c[x].d",           "s",      "q",       "r",
      "Max(x, N)"};
  const std::vector<std::string> formulas = {"a + b",
                                             "a - b",
                                             "a * b",
                                             "a \\div b",
                                             "a % b",
                                             "a < b",
                                             "a <= b",
                                             "a > b",
                                             "a >= b",
                                             "a = b",
                                             "a # b",
                                             "a /\\ b",
                                             "a \\/ b",
                                             "a => b",
                                             "~a \\/ a \\/ b",
                                             "a[b]",
                                             "a \\in b",
                                             "a \\notin b",
                                             "x \\in a..b",
                                             "a \\notin 0..b",
                                             "IF a THEN b ELSE x",
                                             "a /\\ a /\\ a /\\ (a /\\ a) /\\ a /\\ a /\\ a /\\ a /\\ a /\\ b"};
  std::ofstream(folder_ / "R.cfg") << "INIT Init\nNEXT Next\n";
  for (const std::string& formula : formulas) {
    std::vector<std::string> texts;
    std::ofstream file(folder_ / "R.tla");
    file << "---- MODULE R ----\n"
         << kPrelude << "Deep == [a |-> [b |-> [c |-> <<1, \"text\">>]]]\nAsked(a, b) == " << formula;
    for (const std::string& a : operands) {
      for (const std::string& b : operands) {
        texts.push_back("Asked(" + a + ", " + b + ")");
        file << "\nD" << texts.size() - 1 << " == " << texts.back();
      }
    }
    file << "\n====" << std::endl;
    std::string why;
    const auto program = Load((folder_ / "R.tla").string(), (folder_ / "R.cfg").string(), &why);
    ASSERT_NE(program, nullptr) << why.substr(0, 2000);
    eval::Evaluator compiled(program, {}, {});
    naive::Evaluator naive(program, {}, {});
    State state;
    ASSERT_FALSE(compiled.InitialStates([&](const State& found) { return state = found, true; }));
    // Twice: constants have their values, and keys their places, the second time.
    for (std::size_t i = 0; i < 2 * texts.size(); ++i) {
      const auto body = program->Body(*program->spec->FindDefinition("D" + std::to_string(i / 2)));
      ExpectSame(compiled.Evaluate(body, &state), naive.Evaluate(body, &state), formula + " of " + texts[i / 2]);
    }
  }
}

// Values, invariants and successors of the states of a model, breadth first.
void CompareModel(const std::shared_ptr<const program::Program>& program, const std::string& name) {
  constexpr std::size_t kStatesMax = 60;
  eval::Evaluator compiled(program, {}, {});
  naive::Evaluator naive(program, {}, {});
  std::vector<State> states;
  std::vector<State> expected;
  const auto a = compiled.InitialStates(
      [&](const State& state) { return states.push_back(state), states.size() < kStatesMax; }, {.count_ways = true});
  const auto b =
      naive.InitialStates([&](const State& state) { return expected.push_back(state), expected.size() < kStatesMax; },
                          {.count_ways = true});
  ASSERT_EQ(a.has_value(), b.has_value()) << name;
  if (a) {
    EXPECT_EQ(a->kind, b->kind) << name << "\n" << a->message << "\n" << b->message;
  }
  ASSERT_EQ(states.size(), expected.size()) << name;
  for (std::size_t i = 0; i < states.size(); ++i) EXPECT_TRUE(eval::SameState(states[i], expected[i])) << name;
  for (const auto init : program->init) NoteOpcodes(*program, init, program::Mode::kInit);
  if (program->next.is_valid()) NoteOpcodes(*program, program->next, program::Mode::kStep);
  for (std::size_t i = 0; i < states.size() && program->next.is_valid(); ++i) {
    const State state = states[i];
    for (const auto& invariant : program->invariants) {
      ExpectSame(compiled.Evaluate(invariant.expr, &state), naive.Evaluate(invariant.expr, &state),
                 name + ", " + invariant.name);
    }
    for (const bool count_ways : {true, false}) {
      std::vector<std::pair<State, std::string>> found;
      std::vector<std::pair<State, std::string>> wanted;
      const auto describe = [&](const eval::ActionInstance& action) {
        std::string text = action.definition.is_valid() ? program->spec->definition(action.definition).name : "-";
        for (const auto& [parameter, value] : action.arguments) text += " " + parameter + "=" + ToString(value);
        return text;
      };
      eval::SuccessorRequest request;
      request.count_ways = count_ways;
      const auto c = compiled.Successors(state, request, [&](const eval::Successor& next) {
        found.emplace_back(next.state, describe(next.action()));
        return true;
      });
      const auto d = naive.Successors(state, request, [&](const naive::Successor& next) {
        wanted.emplace_back(next.state, describe(next.action));
        return true;
      });
      ASSERT_EQ(c.has_value(), d.has_value()) << name << " " << (c ? c->message : d ? d->message : "");
      if (c) {
        EXPECT_EQ(c->kind, d->kind) << name << "\n" << c->message << "\n" << d->message;
      }
      // How often a step is found is fixed only where ways are counted.
      for (auto* steps : {&found, &wanted}) {
        for (auto step = steps->begin(); !count_ways && step != steps->end(); ++step) {
          const auto is_same = [&](const auto& other) {
            return other.second == step->second && eval::SameState(other.first, step->first);
          };
          steps->erase(std::remove_if(step + 1, steps->end(), is_same), steps->end());
        }
      }
      ASSERT_EQ(found.size(), wanted.size()) << name << ", state " << i;
      for (std::size_t j = 0; j < found.size(); ++j) {
        EXPECT_TRUE(eval::SameState(found[j].first, wanted[j].first)) << name << ", state " << i << ", successor " << j;
        EXPECT_EQ(found[j].second, wanted[j].second) << name;
        const bool is_known = std::any_of(states.begin(), states.end(),
                                          [&](const State& known) { return eval::SameState(known, found[j].first); });
        if (!is_known && states.size() < kStatesMax) states.push_back(found[j].first);
      }
    }
  }
}

TEST_F(Differential, RecordedModels) {
  const std::filesystem::path folder = std::string(kSourceDir) + "/tests/testdata/explore";
  std::size_t compared = 0;
  std::vector<std::pair<std::filesystem::path, std::filesystem::path>> models;  // specification, model file
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (entry.path().extension() != ".cfg") continue;
    // x_y.cfg without an x_y.tla belongs to x.tla.
    std::string name = entry.path().stem().string();
    while (!std::filesystem::exists(folder / (name + ".tla"))) name = name.substr(0, name.rfind('_'));
    models.emplace_back(folder / (name + ".tla"), entry.path());
  }
  const std::string lease = std::string(kSourceDir) + "/tla/specs/KelpieLease";
  models.emplace_back(lease + ".tla", lease + ".cfg");
  for (const auto& [spec, config] : models) {
    std::string why;
    const auto program = Load(spec.string(), config.string(), &why);
    if (!program) continue;                       // one that must be refused; explore_test holds us to that
    if (program::HasEffects(*program)) continue;  // the naive one has no registers
    CompareModel(program, config.filename().string());
    ++compared;
  }
  EXPECT_GT(compared, 40U);
}

// Runs last by its name: what the tests above compiled has every opcode in it.
TEST_F(Differential, ZEveryOpcodeIsCompared) {
  if (SeenOpcodes().empty()) GTEST_SKIP() << "run with the others";
  for (int i = 0; i <= static_cast<int>(Opcode::kCompose); ++i) {
    const auto op = static_cast<Opcode>(i);
    EXPECT_TRUE(SeenOpcodes().contains(op)) << NameOf(op);
  }
}

}  // namespace
}  // namespace kelpie::test::differential_test
