// The window in which lines with a start and an end are sorted: the result is that of a sort in memory.
#include "trace/order/time_sort.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "support.h"

namespace kelpie::trace::time_sort_test {
namespace {

using ::testing::ElementsAre;

struct Operation {
  int node = 0;
  int start = 0;  // negative: the line has no time
  int end = 0;
};
using Log = std::vector<Operation>;

class Intervals final : public file::Envelope {
 public:
  Status Read(file::LocatedEvent& line) override {
    const auto number = [&](const char* name) {
      return std::ranges::find(line.event.claims.at(0).args.named, name, &Value::Field::first)->second.as_int();
    };
    line.event.id.node = std::to_string(number("n"));
    if (number("s") < 0) return {};
    line.event.kind = EventKind::kCall;
    line.event.hybrid_ns = number("s");
    line.end_time = number("e");
    return {};
  }
};

struct Sorted {
  std::vector<std::string> events;  // those with a time, or an error
  std::size_t untimed_count = 0;
  std::size_t held_peak = 0;
};

Sorted Sort(const std::vector<Log>& logs, const order::TimeSort::Options& options, bool is_pipe = false) {
  test::TempDir dir;
  file::ReaderOptions reading{.buffer_bytes = 256, .is_foreign = true, .is_verbatim = true};
  reading.envelope = std::make_shared<Intervals>();
  std::vector<order::TimeSort::Opener> openers;
  for (const Log& log : logs) {
    std::string text;
    for (const Operation& one : log) {
      text += "{\"n\":" + std::to_string(one.node) + ",\"s\":" + std::to_string(one.start) +
              ",\"e\":" + std::to_string(one.end) + "}\n";
    }
    openers.emplace_back([&reading, path = dir.Write(std::to_string(openers.size()), text)] {
      return file::TraceReader::Open(path, reading);
    });
  }
  order::TimeSort sort(is_pipe ? std::vector<order::TimeSort::Opener>(logs.size()) : openers, options);
  for (std::size_t i = 0; i < logs.size(); ++i) {
    auto reader = openers[i]();
    for (file::LocatedEvent line; *reader->Next(line); line = {}) {
      const Status noted = sort.Note(i, std::make_unique<file::LocatedEvent>(line));
      if (!noted.ok()) return {{std::string(CodeOf(noted.error().kind))}};
    }
  }
  Sorted sorted;
  for (auto next = sort.Next(); next.ok() && *next; next = sort.Next()) {
    const Event& event = (*next)->event;
    sorted.untimed_count += event.hybrid_ns ? 0 : 1;
    if (!event.hybrid_ns) continue;
    sorted.events.push_back((event.kind == EventKind::kCall ? "call " : "return ") + std::to_string((*next)->line) +
                            " of " + event.id.node + " at " + std::to_string(event.hybrid_ns.value_or(0)));
  }
  sorted.held_peak = sort.held_peak();
  return sorted;
}

TEST(TimeSort, ACallFollowsAReturnOfItsTimeUnlessOperationsOfTheNodeOverlap) {
  EXPECT_THAT(Sort({{{1, 5, 9}, {1, 0, 5}}}, {}).events,
              ElementsAre("call 2 of 1 at 0", "return 2 of 1 at 5", "call 1 of 1 at 5", "return 1 of 1 at 9"));
  // The two that overlap are no neighbors in the file.
  EXPECT_THAT(Sort({{{1, 0, 5}, {1, 5, 9}, {1, 1, 2}}}, {.window_lines = 0}).events,
              ElementsAre("call 1 of 1 at 0", "call 3 of 1 at 1", "return 3 of 1 at 2", "call 2 of 1 at 5",
                          "return 1 of 1 at 5", "return 2 of 1 at 9"));
}

TEST(TimeSort, ASmallWindowGivesTheOrderOfASortInMemory) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c, cert-msc51-cpp): the same cases in each run
  const auto below = [&](int bound) { return static_cast<int>(random() % static_cast<unsigned>(bound)); };
  for (int round = 0; round < 200; ++round) {
    std::vector<Log> logs(1 + below(3));
    const int disorder = 1 + below(30);
    const int length = 1 + below(4);
    for (int i = 0; i < 30; ++i) {
      const int start = below(10) == 0 ? -1 : i + below(disorder);
      logs[i % logs.size()].push_back({below(6), start, start + below(length)});
    }
    const Sorted whole = Sort(logs, {}, true);
    const Sorted streamed = Sort(logs, {.window_lines = static_cast<std::size_t>(below(6))});
    ASSERT_EQ(streamed.events, whole.events) << round;
    ASSERT_EQ(streamed.events.size() / 2 + streamed.untimed_count, 30U) << round;
  }
}

TEST(TimeSort, OnlyLateLinesAreKept) {
  Log log;
  for (int i = 1; i <= 2000; ++i) log.push_back({i % 5, i % 7 == 0 ? -1 : 10 * i - i % 3 * 15 + 30, 10 * i + 30});
  log.push_back({9, 0, 30'000});
  const order::TimeSort::Options small{.window_lines = 8, .held_lines_max = 100};
  EXPECT_LT(Sort({log}, small).held_peak, 20U);
  EXPECT_GT(Sort({log}, small).events.size(), 3000U);
  EXPECT_THAT(Sort({log}, small, true).events, ElementsAre("too-many-buffered"));
  std::ranges::reverse(log);
  EXPECT_THAT(Sort({log}, small).events, ElementsAre("too-many-buffered"));
}

}  // namespace
}  // namespace kelpie::trace::time_sort_test
