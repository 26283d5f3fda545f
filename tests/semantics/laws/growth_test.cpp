// What a step costs follows what it changes, not how much there is: counted, not timed.
#include <gtest/gtest.h>

#include <cstdlib>
#include <map>

#include "bench/call_events.h"
#include "bench/lease_events.h"
#include "checker/refine/checker.h"
#include "tests/support/sanitized.h"

namespace {
std::uint64_t byte_count = 0;  // that were allocated so far
}  // namespace

#if !KELPIE_IS_SANITIZED && defined(__GLIBC__)
// In front of the library's own, which goes by this name, too.
extern "C" void* __libc_malloc(std::size_t size);  // NOLINT: not our name
extern "C" void* malloc(std::size_t size) {
  byte_count += size;
  return __libc_malloc(size);
}
#endif

namespace kelpie::growth_test {
namespace {

struct Work {
  std::uint64_t asked = 0;  // elements that the evaluator looked at
  std::uint64_t bytes = 0;
};

// Of events that change one entry each, among so many actors; `leave`: what they leave out.
Work WorkAmong(
    std::size_t actor_count, void (*leave)(trace::Event&) = [](trace::Event&) {}) {
  constexpr int kEventCount = 900;
  const auto program = bench::LeaseEvents::Specification();
  bench::LeaseEvents events(actor_count);
  const trace::Header header = events.header();
  refine::Checker checker(program, header, observe::ReadConstants(*program, header).value(), {}, {});
  refine::EventReference where;
  Work before;
  for (int i = 0; i < 2 * kEventCount; ++i) {
    if (i == kEventCount) before = {checker.asked_count(), byte_count};  // every action was seen
    const std::uint64_t counted = byte_count;
    trace::Event event = events.Next();
    leave(event);
    byte_count = counted;  // making events is no work of the checker
    where.id = event.id;
    where.index = event.id.seq;
    if (!checker.Feed(event, where)) break;
  }
  const Work after{checker.asked_count(), byte_count};
  const refine::CheckResult result = checker.Finish();
  EXPECT_EQ(result.verdict, refine::Verdict::kConforms);
  EXPECT_EQ(result.event_count, 2U * kEventCount);
  return {(after.asked - before.asked) / kEventCount, (after.bytes - before.bytes) / kEventCount};
}

TEST(Growth, AStepCostsTheSameAmongManyActors) {
  const Work few = WorkAmong(400);
  const Work many = WorkAmong(20'000);
  EXPECT_GT(few.asked, 0U);
  EXPECT_LE(many.asked, few.asked + few.asked / 5) << "looked at " << few.asked << " elements among 400 actors";
  // A copy of what one variable knows of 20,000 actors would be 320,000 bytes.
  EXPECT_LE(many.bytes, few.bytes + 4'000) << "allocated " << few.bytes << " bytes among 400 actors";
}

// Observations and states are written over those before them.
TEST(Growth, AStepThatSaysAllAllocatesNextToNothing) { EXPECT_LT(WorkAmong(20).bytes, 100U); }

// What the event shows tells who it is about: nobody else is tried.
TEST(Growth, AMissingArgumentCostsTheSameAmongManyActors) {
  const Work few = WorkAmong(400, bench::LeaveArgument);
  const Work many = WorkAmong(20'000, bench::LeaveArgument);
  EXPECT_LE(many.asked, few.asked + few.asked / 5) << "looked at " << few.asked << " elements among 400 actors";
}

// The most that a step of each action looks at, when it is judged as a step of what the protocol refines.
std::map<std::string, std::uint64_t> AskedOfRefinement(std::size_t actor_count) {
  const auto program = bench::LeaseEvents::Specification("KelpieLeaseOwnership");
  bench::LeaseEvents events(actor_count);
  const trace::Header header = events.header();
  refine::Checker checker(program, header, observe::ReadConstants(*program, header).value(), {}, {});
  std::map<std::string, std::uint64_t> asked;
  for (std::uint64_t i = 1; i <= 400; ++i) {
    const trace::Event event = events.Next();
    const std::uint64_t before = checker.asked_count();
    if (!checker.Feed(event, {.id = event.id, .index = i})) break;
    std::uint64_t& most = asked[event.claims.front().action];
    most = i <= 200 ? 0 : std::max(most, checker.asked_count() - before);  // every action was seen
  }
  EXPECT_EQ(checker.Finish().verdict, refine::Verdict::kConforms);
  return asked;
}

TEST(Growth, ARefinementMappingFollowsTheChange) {
  auto few = AskedOfRefinement(100);
  auto many = AskedOfRefinement(1'000);
  for (const char* action :
       {"RequestLease", "AcquireLease", "LearnLease", "RequestWrite", "CommitWrite", "ReleaseLease"}) {
    EXPECT_GT(few[action], 0U) << action;
    EXPECT_LE(many[action], 2 * few[action]) << action;
  }
  // The end of an activation is written as functions of all actors.
  EXPECT_LE(many["RequestRelease"], 11 * few["RequestRelease"]);
}

// Each request has an id that was never seen before, and is forgotten when it is answered.
TEST(Growth, NothingStaysOfIdsThatLeftTheState) {
  const eval::CountedStrings strings(0);
  const auto program = bench::Load("bench/specs/Calls", {});
  refine::Checker checker(program, {}, {}, {}, {});
  const auto kept_behind = [&](std::uint64_t begin, std::uint64_t end) {
    for (std::uint64_t i = begin; i < end; ++i) {
      const trace::Event event = bench::CallEvent(i);
      if (!checker.Feed(event, {.id = event.id, .index = i + 1})) break;
    }
    return std::pair(eval::CountedStrings::TableSize(), checker.Remember().written.size());
  };
  const auto [early_strings, early_places] = kept_behind(0, 2'000);
  const auto [late_strings, late_places] = kept_behind(2'000, 20'000);
  EXPECT_EQ(checker.Finish().event_count, 20'000U);
  EXPECT_LT(late_strings, early_strings + 500);
  EXPECT_LT(late_places, early_places + 500);
}

}  // namespace
}  // namespace kelpie::growth_test
