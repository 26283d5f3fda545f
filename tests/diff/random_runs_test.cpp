// Laws of the comparison of two runs, on random runs of four clients that each have an account.
#include <array>

#include "tests/diff/diff_fixture.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::random_runs_test {
namespace {

class RandomRunsTest : public DiffTest {
 protected:
  enum class Form : std::uint8_t {
    kPlain,  // one sequence without nodes, so only commutation allows another order
    kNodes,  // each client is a node, the time stamps give the order, and all clients use one account
  };
  struct Operation {
    std::size_t client = 0;
    std::string action;
    std::string request;
    int amount = 0;
  };
  using Run = std::vector<Operation>;

  std::size_t Below(std::size_t count) { return random_.Below(count); }

  Run MakeRun(std::size_t length) {
    Run run;
    std::array<std::string, 4> open;
    while (run.size() < length) {
      const std::size_t client = Below(4);
      const auto amount = static_cast<int>(1 + Below(5));
      if (const std::size_t kind = Below(4); kind < 2) {
        run.push_back({client, kind == 0 ? "Deposit" : "Double", "", amount});
      } else if (open[client].empty()) {
        run.push_back({client, "Begin", open[client] = std::to_string(run.size()), 0});
      } else {
        run.push_back({client, "End", std::exchange(open[client], ""), amount});
      }
    }
    return run;
  }

  // A random linear extension: each client keeps its order.
  Run Interleave(const Run& run) {
    std::vector<std::size_t> clients;
    for (const Operation& operation : run) clients.push_back(operation.client);
    for (std::size_t i = clients.size() - 1; i > 0; --i) std::swap(clients[i], clients[Below(i + 1)]);
    std::array<std::size_t, 4> next{};
    Run other;
    for (const std::size_t client : clients) {
      while (run[next[client]].client != client) ++next[client];
      other.push_back(run[next[client]++]);
    }
    return other;
  }

  static Lines LinesOf(const Run& run, Form form, const std::string& id_prefix) {
    Lines lines;
    for (const Operation& one : run) {
      const std::string client = std::to_string(one.client + 1);
      const std::string account = form == Form::kPlain ? "a" + client : "a1";
      const std::string more =
          form == Form::kPlain ? "" : "'node':'n" + client + "','hybrid_ns':" + std::to_string(lines.size());
      lines.push_back(one.action == "Deposit"  ? Deposit(account, one.amount, more)
                      : one.action == "Double" ? Double(account, more)
                      : one.action == "Begin"  ? Begin(id_prefix + one.request, more)
                                               : End(id_prefix + one.request, one.amount, more));
    }
    return lines;
  }

  void Reseed(std::uint64_t seed) { random_ = test::Choices(seed); }

  std::string FindChangedValue(std::uint64_t seed, std::size_t& at) {
    Reseed(seed);
    const Form form = seed % 2 == 0 ? Form::kPlain : Form::kNodes;
    const Run run = MakeRun(60);
    const bool is_interleaved = seed % 4 < 2;
    Run other = is_interleaved ? Interleave(run) : run;
    at = Below(other.size());
    while (other[at].action != "Deposit" && other[at].action != "End") at = Below(other.size());
    // In the same order the new value is one that other steps have, too. In another order it could then be theirs.
    other[at].amount = is_interleaved ? 9 : 1 + other[at].amount % 5;
    return DivergenceOf(LinesOf(run, form, "r"), LinesOf(other, form, seed % 8 >= 4 ? "other" : "r"));
  }

  test::Choices random_{1};
};

TEST_F(RandomRunsTest, AThousandLinearExtensionsAreEqual) {
  for (const std::uint64_t seed : test::Seeds(0, 1'000)) {
    Reseed(seed);
    const Run run = MakeRun(60);
    const Form form = seed % 2 == 0 ? Form::kPlain : Form::kNodes;
    const Lines other = LinesOf(Interleave(run), form, seed % 4 < 2 ? "r" : "other");
    ASSERT_EQ(DivergenceOf(LinesOf(run, form, "r"), other), "equal");
  }
}

TEST_F(RandomRunsTest, OneChangedValueIsFoundAtItsEvent) {
  test::Seeds seeds(0, 300);
  for (const std::uint64_t seed : seeds) {
    const Form form = seed % 2 == 0 ? Form::kPlain : Form::kNodes;
    const bool is_interleaved = seed % 4 < 2;
    const bool is_renamed = seed % 8 >= 4;
    std::size_t at = 0;
    const std::string found = FindChangedValue(seed, at);
    const std::string line = " " + std::to_string(at + 1);
    if (!is_interleaved) {
      EXPECT_EQ(found, std::string("changed").append(line).append(line));
    } else if (!is_renamed || form == Form::kNodes) {
      EXPECT_THAT(found, testing::EndsWith(line));
    } else {
      // Nothing shows which request is which, so the step that is left over may be one of another request.
      // Rarely the ids are even paired so that two earlier steps look reordered (docs/limits.md).
      EXPECT_THAT(found, testing::ContainsRegex(seeds.are_fixed() ? "^(changed|only)" : "^(changed|only|reordered)"));
    }
  }
}

// Pairing the ids in the order of their first steps gets further here, up to two steps that then look reordered.
TEST_F(RandomRunsTest, AWrongPairingDoesNotReplaceAChangedValue) {
  std::size_t at = 0;
  EXPECT_THAT(FindChangedValue(202612290000132, at), testing::ContainsRegex("^(changed|only)"));
}

// The left deposit has a partner in another account, whose later steps are alike.
TEST_F(RandomRunsTest, ARenamedAccountDoesNotReplaceAChangedValue) {
  std::size_t at = 0;
  EXPECT_EQ(FindChangedValue(202612310000056, at), "changed 2 2");
}

// Without their ids, the eight steps after the first left one look like the first eight right ones.
TEST_F(RandomRunsTest, AStepThatIsOnlyMovedDoesNotReplaceAChangedValue) {
  std::size_t at = 0;
  EXPECT_THAT(FindChangedValue(202701040009296, at), testing::MatchesRegex("changed [0-9]+ 20"));
}

TEST_F(RandomRunsTest, ADepositThatPassesADoublingIsADifference) {
  for (const std::uint64_t seed : test::Seeds(0, 100)) {
    Reseed(seed);
    Run run = MakeRun(40);
    const auto at = static_cast<std::ptrdiff_t>(Below(run.size()));
    run.insert(run.begin() + at, {{0, "Deposit", "", 7}, {0, "Double", "", 0}});
    Run other = run;
    std::iter_swap(other.begin() + at, other.begin() + at + 1);
    EXPECT_EQ(DiffLines(LinesOf(run, Form::kPlain, "r"), LinesOf(Interleave(other), Form::kPlain, "x")).exit, 1);
  }
}

}  // namespace
}  // namespace kelpie::cli::random_runs_test
