// trace/order on long runs: the merge holds a window, and gives the order that it would give with all events at hand.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "merge_support.h"
#include "support.h"

namespace kelpie::trace::order::long_merge_test {
namespace {

using test::Rng;
using test::TempDir;

std::string NodeName(std::uint64_t node) { return "w" + std::to_string(node); }

std::string VersionLine(std::uint64_t node, const std::string& row, std::uint64_t version) {
  return R"({"node":")" + NodeName(node) + R"(","versions":{")" + row + "\":" + std::to_string(version) + "}}\n";
}

void WriteFiles(const TempDir& dir, const std::vector<std::string>& texts, bool has_headers) {
  for (std::size_t node = 0; node < texts.size(); ++node) {
    const std::string header = R"({"header":{"node":")" + NodeName(node) + "\"}}\n";
    dir.Write(NodeName(node) + ".jsonl", (has_headers ? header : "") + texts[node]);
  }
}

TEST(LongMerge, WritersOfSharedRowsNeedNoHeaders) {
  Rng rng(1);
  std::vector<std::string> texts(4);
  std::map<std::string, std::uint64_t> versions;
  for (int i = 0; i < 20'000; ++i) {
    const std::uint64_t node = rng.Below(texts.size());
    const std::string row = "r" + std::to_string(rng.Below(30));
    texts[node] += VersionLine(node, row, ++versions[row]);
  }
  const TempDir with_headers;
  const TempDir without;
  WriteFiles(with_headers, texts, true);
  WriteFiles(without, texts, false);
  const Merged expected = Merge({with_headers.path()});
  ASSERT_EQ(expected.ids.size(), 20'000U);
  const Merged merged = Merge({without.path()});
  ExpectOrder(merged, expected.ids);
  EXPECT_LT(merged.peak, 4'500U);
}

TEST(LongMerge, AVersionFarAheadIsNotWaitedForInMemory) {
  std::vector<std::string> texts = {VersionLine(0, "shared", 2), ""};
  for (std::uint64_t version = 1; version <= 1'000; ++version) texts[1] += VersionLine(1, "own", version);
  texts[1] += VersionLine(1, "shared", 1);
  for (const bool has_headers : {true, false}) {
    const TempDir dir;
    WriteFiles(dir, texts, has_headers);
    const Merged merged = Merge({dir.path()}, {.versioned_after = 10, .undecided_window = 50});
    ExpectOrder(merged, Merge({dir.path()}).ids);
    EXPECT_EQ(merged.ids.back(), "w0/0/1");
    EXPECT_LE(merged.peak, 51U);
  }
}

// What a caller can see of a merge: the counts at each event, the warnings at some, and how it ends.
std::vector<std::string> Observe(const std::string& path, std::uint64_t thread_after, std::uint64_t event_max) {
  Result<MergedTrace> trace = MergedTrace::Open(
      {path}, {.lanes = {.reader = {.salvage = true}}, .allow_missing_causes = true, .thread_after = thread_after});
  std::vector<std::string> seen;
  while (trace->event_count() < event_max) {
    const Result<file::LocatedEvent*> next = trace->NextInPlace();
    if (!next.ok()) seen.push_back(next.error().Render());
    if (!next.ok() || *next == nullptr) break;
    seen.push_back(ToText((*next)->event.id) + " at " + std::to_string((*next)->line) + ", " +
                   std::to_string(trace->unordered_pairs()) + ", " + std::to_string(trace->missing_causes()));
    if (trace->event_count() % 100 == 0) seen.push_back(file::RenderWarnings(trace->Warnings()));
  }
  seen.push_back(std::to_string(trace->event_count()) + file::RenderWarnings(trace->Warnings()));
  return seen;
}

TEST(LongMerge, ASecondThreadChangesNothing) {
  Rng rng(3);
  std::vector<std::string> texts(3);
  std::map<std::string, std::uint64_t> versions;
  for (int i = 0; i < 2'570; ++i) {
    const std::uint64_t node = rng.Below(texts.size());
    const std::string row = "r" + std::to_string(rng.Below(3));
    texts[node] += i % 700 == 699   ? "{broken\n"
                   : i % 300 == 299 ? "{\"causes\":[[\"gone\",0,1]]}\n"
                                    : VersionLine(node, row, ++versions[row]);
  }
  for (const bool has_error : {false, true}) {
    if (has_error) texts[1] += VersionLine(1, "r0", 5);
    const TempDir dir;
    WriteFiles(dir, texts, true);
    for (const std::uint64_t event_max : {11U, 266U, 1'500U, 9'999U})
      EXPECT_EQ(Observe(dir.path(), 10, event_max), Observe(dir.path(), 0, event_max));
    const std::vector<std::string> all = Observe(dir.path(), 10, 9'999);
    EXPECT_GT(all.size(), 2'500U);
    EXPECT_NE(all.back().find("warning"), std::string::npos);
    EXPECT_EQ(all[all.size() - 2].find("error") != std::string::npos, has_error);
  }
}

using Counters = std::vector<std::uint64_t>;
struct Line {
  std::uint64_t node = 0;
  Counters clock;  // empty: the line has none
};

// Messages are delayed and reordered. Some ticks are not logged, some lines repeat a counter or have no clock, one node
// falls silent, and the last node logs nothing.
std::vector<Line> ClockedRun(Rng& rng, std::uint64_t nodes, std::size_t count) {
  std::vector<Counters> clocks(nodes + 1, Counters(nodes + 1));
  std::vector<Counters> sent;
  std::vector<Line> lines;
  while (lines.size() < count) {
    const std::uint64_t node = rng.Below(nodes + 1);
    if (node == 1 && lines.size() > count / 3) continue;
    Counters& clock = clocks[node];
    if (!sent.empty() && rng.OneIn(3)) {
      const Counters& message = sent[sent.size() - 1 - rng.Below(std::min<std::size_t>(sent.size(), 20))];
      for (std::size_t other = 0; other < clock.size(); ++other) clock[other] = std::max(clock[other], message[other]);
    }
    const bool repeats = !lines.empty() && lines.back().node == node && !lines.back().clock.empty() &&
                         lines.back().clock[node] == clock[node] && rng.OneIn(2);
    if (!repeats) ++clock[node];
    if (rng.OneIn(2)) sent.push_back(clock);
    if (node < nodes && !rng.OneIn(5)) lines.push_back({node, rng.OneIn(10) && lines.size() > 50 ? Counters() : clock});
  }
  return lines;
}

std::string TextOf(const Line& line) {
  std::string clock;
  for (std::size_t node = 0; node < line.clock.size(); ++node)
    clock += (node == 0 ? R"(,"vclock":{")" : ",\"") + NodeName(node) + "\":" + std::to_string(line.clock[node]);
  return R"({"node":")" + NodeName(line.node) + "\"" + clock + (clock.empty() ? "}\n" : "}}\n");
}

using Clocks = std::map<EventId, decltype(Event::vclock)>;

// For each line and other node, the last line with a smaller clock.
Clocks ByDefinition(const std::vector<Line>& lines) {
  std::vector<EventId> ids;
  ids.reserve(lines.size());
  std::map<std::uint64_t, std::uint64_t> counts;
  for (const Line& line : lines) ids.push_back({NodeName(line.node), 0, ++counts[line.node]});
  Clocks clocks;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    auto& clock = clocks[ids[i]];
    for (std::size_t k = 0; k < lines.size() && !lines[i].clock.empty(); ++k) {
      if (lines[k].node != lines[i].node && lines[k].clock != lines[i].clock &&
          std::ranges::equal(lines[k].clock, lines[i].clock, std::less_equal<>()))
        clock[ids[k].node] = {0, ids[k].seq};
    }
  }
  return clocks;
}

// Returns the most events that were held.
std::size_t ExpectClocks(const std::string& path, const MergeOptions& options, const Clocks& expected) {
  Result<MergedTrace> trace = MergedTrace::Open({path}, options);
  std::map<std::string, std::uint64_t> done;
  Clocks clocks;
  for (file::LocatedEvent line; trace.ok();) {
    const Result<bool> more = trace->Next(line);
    EXPECT_TRUE(more.ok()) << more.error().Render();
    if (!more.ok() || !*more) break;
    for (const auto& [node, position] : line.event.vclock) EXPECT_LE(position.second, done[node]);
    EXPECT_EQ(line.event.id.seq, ++done[line.event.id.node]);
    clocks[line.event.id] = line.event.vclock;
  }
  EXPECT_TRUE(clocks == expected);
  return trace.ok() ? trace->buffered_peak() : 0;
}

TEST(LongMerge, PlainClocksInOrderAreStreamed) {
  Rng rng(2);
  const MergeOptions streaming{.lanes = {.surveyed_after = 8}, .shared_window = 16, .undecided_window = 16};
  for (std::uint64_t round = 0; round < 6; ++round) {
    const std::vector<Line> lines = ClockedRun(rng, 2 + round % 3, 1'500);
    const Clocks expected = ByDefinition(lines);
    std::vector<std::string> texts(2 + round % 3);
    std::string interleaved;
    for (const Line& line : lines) {
      texts[line.node] += TextOf(line);
      interleaved += TextOf(line);
    }
    const TempDir dir;
    WriteFiles(dir, texts, round % 2 == 0);
    EXPECT_EQ(ExpectClocks(dir.path(), {}, expected), lines.size());
    EXPECT_LT(ExpectClocks(dir.path(), streaming, expected), 50U);
    EXPECT_EQ(Merge({dir.path()}, {.lanes = {.surveyed_after = 8}}).ids, Merge({dir.path()}).ids);
    const TempDir lone;
    EXPECT_LT(ExpectClocks(lone.Write("interleaved.jsonl", interleaved), streaming, expected), 300U);
    std::string joined;
    for (const std::string& text : texts) joined += text;
    ExpectClocks(lone.Write("joined.jsonl", joined), streaming, expected);
  }
}

TEST(LongMerge, PlainClocksOutOfOrderAreSorted) {
  std::vector<Line> lines;
  for (std::uint64_t count = 1; count <= 40; ++count) {
    lines.push_back({0, {count, count - 1}});
    lines.push_back({1, {count, count}});
  }
  const Clocks expected = ByDefinition(lines);
  std::swap(lines[70], lines[72]);
  std::string text;
  for (const Line& line : lines) text += TextOf(line);
  const TempDir dir;
  EXPECT_EQ(ExpectClocks(dir.Write("t.jsonl", text), {.lanes = {.surveyed_after = 8}}, expected), lines.size());
}

TEST(LongMerge, StreamedClocksThatContradictEachOtherAreAnError) {
  std::vector<std::string> texts(3);
  for (std::uint64_t count = 1; count <= 600; ++count) texts[0] += TextOf({0, {count, 0, count < 5 ? 0U : 1U}});
  texts[1] = TextOf({1, {1, 1, 0}}) + TextOf({1, {5, 2, 0}});
  texts[2] = TextOf({2, {0, 0, 1}});
  const TempDir dir;
  WriteFiles(dir, texts, true);
  const Error sorted = Merge({dir.path()}).error.value_or(Error());
  EXPECT_EQ(sorted.kind, ErrorKind::kOrderCycle);
  EXPECT_EQ(Merge({dir.path()}, {.lanes = {.surveyed_after = 8}}).error.value_or(Error()).Render(), sorted.Render());
}

}  // namespace
}  // namespace kelpie::trace::order::long_merge_test
