// Histories of registers, judged by docs/histories/Register.tla and by a judge that knows nothing but registers.
#include <gtest/gtest.h>

#include <set>

#include "bench/loading.h"
#include "bench/register_histories.h"
#include "checker/refine/order/all_orders.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::register_history_test {
namespace {

using serial::RegisterOperation;

class RegisterHistories : public testing::Test {
 protected:
  static constexpr std::size_t kKeys = 2;

  refine::Verdict Check(const std::vector<RegisterOperation>& history) {
    return Check(bench::EventsOf(history)).verdict;
  }

  refine::CheckResult Check(const std::vector<trace::Event>& events) {
    return refine::CheckAllOrders({program_, header_, observe::ReadConstants(*program_, header_).value()}, events,
                                  std::vector<bool>(events.size(), true));
  }

 private:
  const std::shared_ptr<const program::Program> program_ = bench::Load(bench::RegisterSpec(), {"Key"});
  const trace::Header header_ = bench::HistoryHeader(kKeys);
};

// One answer in a history is another one than it was: often there is an order of the operations all the same.
TEST_F(RegisterHistories, BothJudgesAgree) {
  std::size_t refused = 0;
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    std::vector<RegisterOperation> history =
        bench::MakeHistory({.seed = seed, .clients = 4 + seed % 5, .operations = 30, .keys = kKeys, .values = 3});
    ASSERT_TRUE(serial::IsLinearizable(history)) << "seed " << seed;
    ASSERT_EQ(Check(history), refine::Verdict::kConforms) << "seed " << seed;
    RegisterOperation& changed = history[seed * 7 % history.size()];
    if (changed.kind == RegisterOperation::Kind::kCompareAndSet) {
      changed.is_done = !changed.is_done;
    } else {
      changed.value = (changed.value + 1) % 3;
    }
    const bool is_linearizable = serial::IsLinearizable(history);
    ++(is_linearizable ? accepted : refused);
    ASSERT_EQ(Check(history), is_linearizable ? refine::Verdict::kConforms : refine::Verdict::kViolates)
        << "seed " << seed;
  }
  EXPECT_GT(refused, 30U);
  EXPECT_GT(accepted, 30U);
}

// The number of the first return about a key that nothing explains, or UINT64_MAX: all ways at once, event by event.
std::uint64_t FirstRefused(const std::vector<RegisterOperation>& history, const std::vector<trace::Event>& events,
                           std::size_t key) {
  using Way = std::pair<std::uint64_t, std::int64_t>;  // operations that took effect, a bit each; the register
  std::set<Way> ways = {{0, 0}};
  for (std::size_t now = 0; now < events.size(); ++now) {
    const auto returned =
        std::find_if(history.begin(), history.end(), [&](const auto& one) { return one.returned == now; });
    if (returned == history.end() || returned->key != key || events[now].outcome) continue;
    for (const auto& [taken, value] : ways) {  // what is added comes later in the set
      for (std::size_t i = 0; i < history.size(); ++i) {
        std::int64_t next = value;
        const bool is_open = history[i].key == key && history[i].called < now && (taken >> i & 1U) == 0;
        if (is_open && serial::RegisterSearch::Take(history[i], next))
          ways.emplace(taken | std::uint64_t{1} << i, next);
      }
    }
    std::erase_if(ways, [&](const Way& way) { return (way.first >> (returned - history.begin()) & 1U) == 0; });
    if (ways.empty()) return now + 1;
  }
  return UINT64_MAX;
}

// Too long for all cuts to be compared, and with writes that may take effect at any later time, or never.
TEST_F(RegisterHistories, TheFirstReturnThatNothingExplainsIsBlamed) {
  test::Seeds seeds(1, 300);
  std::uint64_t refused = 0;
  for (const std::uint64_t seed : seeds) {
    auto history =
        bench::MakeHistory({.seed = seed, .clients = 3 + seed % 5, .operations = 60, .keys = 1 + seed % kKeys});
    for (const std::uint64_t at : {seed * 7, seed * 11 + 3, seed * 13 + 5}) {
      RegisterOperation& changed = history[at % history.size()];
      changed.value = (changed.value + 1) % 4;
    }
    std::vector<trace::Event> events = bench::EventsOf(history);
    bench::TimeOut(history, 4 + seed % 7, events);
    const std::uint64_t expected = std::min(FirstRefused(history, events, 0), FirstRefused(history, events, 1));
    const refine::CheckResult result = Check(events);
    ASSERT_EQ(result.verdict, expected == UINT64_MAX ? refine::Verdict::kConforms : refine::Verdict::kViolates)
        << "seed " << seed;
    if (expected == UINT64_MAX) continue;
    ++refused;
    ASSERT_EQ(result.failed_at->index, expected) << "seed " << seed;
    for (const trace::Doubt& doubt : result.doubts)
      ASSERT_FALSE(doubt.Text().starts_with("another order")) << "seed " << seed;
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(refused, count / 5);
  EXPECT_LT(refused, count - count / 5);
}

TEST_F(RegisterHistories, NotEverySetOfOperationsThatTimedOutIsTried) {
  auto history = bench::MakeHistory({.clients = 5, .operations = 200, .keys = 1});
  const auto read = std::find_if(history.rbegin(), history.rend(),
                                 [](const auto& one) { return one.kind == RegisterOperation::Kind::kRead; });
  read->value = -1;
  std::vector<trace::Event> events = bench::EventsOf(history);
  bench::TimeOut(history, 3, events);
  ASSERT_GT(std::count_if(events.begin(), events.end(), [](const auto& one) { return one.outcome.has_value(); }), 20);
  const refine::CheckResult result = Check(events);
  ASSERT_EQ(result.verdict, refine::Verdict::kViolates);
  EXPECT_EQ(result.failed_at->index, read->returned + 1);
}

}  // namespace
}  // namespace kelpie::register_history_test
