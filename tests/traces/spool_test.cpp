// A tape gives back what was appended, and a replayed log is the log.
#include "trace/file/spool.h"

#include <gmock/gmock.h>

#include <memory>
#include <string>
#include <vector>

#include "support.h"
#include "trace/file/json_write.h"
#include "trace/file/log/log_cache.h"

namespace kelpie::trace::spool_test {
namespace {

constexpr std::size_t kAmpleBytes = 1U << 28U;

TEST(Spool, GivesBackEveryEventFromMemoryAndFromItsFile) {
  for (const std::size_t memory_bytes : {std::size_t{0}, std::size_t{100'000}, kAmpleBytes}) {
    file::Tape tape(std::make_shared<file::Spool>(memory_bytes));
    test::Rng rng(1);
    std::vector<Event> events;
    for (std::uint64_t seq = 1; seq <= 3'000; ++seq)
      tape.Append(events.emplace_back(test::RandomEvent(rng, {"n1", 1, seq})), seq << 40U);
    ASSERT_TRUE(tape.Flush());
    file::TapeReader reader(tape);
    Event event;
    for (const Event& expected : events) {
      ASSERT_TRUE(*reader.Next());
      std::uint64_t number = 0;
      reader.Read(event, number);
      ASSERT_EQ(event, expected);
      ASSERT_EQ(number, expected.id.seq << 40U);
    }
    EXPECT_FALSE(*reader.Next());
  }
}

// What a caller learns from the reader.
std::string Transcript(file::TraceReader& reader) {
  std::string text;
  for (file::LocatedEvent line; *reader.Next(line);) {
    text += line.file + ":" + std::to_string(line.line) + "@" + std::to_string(line.offset) + " " +
            std::to_string(line.stamp_ns.value_or(-1)) + " " + line.event.operation;
    for (const auto& [name, value] : line.event.claims.at(0).args.named) file::AppendJson(value, text += " " + name);
    const LogLine log = line.event.log ? *line.event.log : LogLine();
    for (const auto& [name, value] : log.parts) file::AppendJson(value, text += " " + name);
    text += log.prefix + (log.is_text ? " text\n" : "\n");
  }
  for (const file::ReadWarning& warning : reader.Warnings())
    text += warning.code + std::to_string(warning.place.line) + warning.message + "\n";
  return text + std::to_string(reader.counts().record_bytes) + " of " + std::to_string(reader.counts().bytes);
}

TEST(LogCache, AReplayGivesWhatParsingGives) {
  const std::vector<std::string> logs = {
      "10:00:09 a n=1 x=1.0\n\n10:00:01 b n=1 n=2\nValueError: no\n  File \"a.py\", line 3\n10:00:10 c\rd\n",
      "level=info who=\"a b\" done\n{\"who\":[1,{\"a\":null}]}\nINFO {\"who\":2}\n{\"who\":\"cut", "who,n\na,1\nb,2\n",
      "{:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :read}\n",
      "{\"log\":\"op=a\\n\",\"stream\":\"stdout\",\"time\":\"2026-03-01T10:00:00Z\"}\n"};
  for (std::size_t i = 0; i < 4 * logs.size(); ++i) {
    const test::TempDir folder;
    const std::string& content = logs[i / 4];
    const std::string path = folder.Write("a.log.1", content.substr(0, content.rfind('\n') + 1));
    file::ReaderOptions options{.is_foreign = true, .is_verbatim = i % 2 == 0, .keeps_stamps = true};
    options.log.later_parts = {folder.Write("a.log", content)};
    const auto open = [&] { return std::move(*file::TraceReader::Open(path, options)); };
    file::TraceReader plain = open();
    const std::string expected = Transcript(plain);
    options.cache = std::make_shared<file::LogCache>(i % 4 < 2 ? 0 : kAmpleBytes);
    options.is_read_again = true;
    file::TraceReader early = open();  // it changes over to the recording after its first line
    file::TraceReader recording = open();
    EXPECT_EQ(Transcript(recording), expected);
    (void)folder.Write("a.log", "only a replay has the lines that were here\n");
    file::TraceReader late = open();
    EXPECT_EQ(Transcript(early), expected);
    EXPECT_EQ(Transcript(late), expected);
  }
}

}  // namespace
}  // namespace kelpie::trace::spool_test
