// Torture waits longer for a backlog only while the backlog shrinks.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "impl/torture/backlog.h"

namespace kelpie::impl_test::backlog_wait_test {
namespace {

// Each wait executes one call, until the node stops at `executed_max`.
std::string OutcomeOf(int call_count, int executed_max) {
  int waits = 0;
  const auto executed = [&] { return std::min(waits, executed_max); };
  const auto wait = [&] {
    ++waits;
    if (executed() < call_count) throw torture::StalledError("stalled");
  };
  try {
    torture::WaitWhileProgressing(wait, [&] { return std::to_string(executed()); });
    return "drained in wait " + std::to_string(waits);
  } catch (const torture::StalledError&) {
    return "stalled in wait " + std::to_string(waits);
  }
}

TEST(BacklogWaitTest, AShrinkingBacklogGetsUpToTenWaits) {
  EXPECT_EQ(OutcomeOf(1, 1), "drained in wait 1");
  EXPECT_EQ(OutcomeOf(10, 10), "drained in wait 10");
  EXPECT_EQ(OutcomeOf(11, 11), "stalled in wait 10");
}

TEST(BacklogWaitTest, AWaitWithoutProgressIsTheLast) {
  EXPECT_EQ(OutcomeOf(5, 0), "stalled in wait 2");
  EXPECT_EQ(OutcomeOf(5, 3), "stalled in wait 4");
}

}  // namespace
}  // namespace kelpie::impl_test::backlog_wait_test
