// The notations, compressions and folders in which other programs write their logs.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "support.h"
#include "trace/file/json_write.h"
#include "trace/file/log/log_folder.h"
#include "trace/order/merged_trace.h"

namespace kelpie::trace::log_formats_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using Texts = std::vector<std::string>;

file::ReaderOptions Verbatim() { return {.buffer_bytes = 64, .is_foreign = true, .is_verbatim = true}; }

// "line prefix|fields"
Texts Describe(const test::ReadResult& read) {
  Texts texts;
  for (const file::LocatedEvent& line : read.events) {
    std::string& text = texts.emplace_back(std::to_string(line.line) + " " + line.event.log->prefix + "|");
    file::AppendJson(Value::Record(line.event.claims.at(0).args.named), text);
  }
  if (read.error) texts.push_back(read.error->Render());
  return texts;
}

test::ReadResult ReadLog(const std::string& bytes, const file::ReaderOptions& options = Verbatim()) {
  test::TempDir dir;
  return test::ReadAll(dir.Write("log", bytes), options);
}

void AppendLittleEndian(std::uint32_t number, int size_bytes, std::string& out) {
  for (int i = 0; i < size_bytes; ++i) out += static_cast<char>(number >> (8 * i));
}

// One member with a file name and one stored block (RFC 1952 and 1951).
std::string Gzip(const std::string& text) {
  std::string bytes("\x1F\x8B\x08\x08\0\0\0\0\0\3app.log\0\1", 19);
  const auto size = static_cast<std::uint32_t>(text.size());
  AppendLittleEndian(size, 2, bytes);
  AppendLittleEndian(~size, 2, bytes);
  bytes += text;
  std::uint32_t crc = ~0U;
  for (const char c : text) {
    crc ^= static_cast<unsigned char>(c);
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1U) ^ ((crc & 1U) != 0 ? 0xEDB88320U : 0);
  }
  AppendLittleEndian(~crc, 4, bytes);
  AppendLittleEndian(size, 4, bytes);
  return bytes;
}

// One frame with one raw block (RFC 8878).
std::string Zstd(const std::string& text) {
  std::string bytes("\x28\xB5\x2F\xFD\0\x50", 6);
  AppendLittleEndian(static_cast<std::uint32_t>(text.size()) << 3U | 1U, 3, bytes);
  return bytes + text;
}

TEST(LogFormats, EachNotationGivesTheSameFields) {
  const std::string first = R"(|{"n":1,"op":"a b","up":true})";
  const std::string second = R"(|{"n":-2,"op":"]}"})";
  for (const std::string text : {
           "{\"op\":\"a b\",\"n\":1,\"up\":true}\n{\"op\":\"]}\",\"n\":-2}",
           "[{\"op\":\"a b\",\"n\":1,\"up\":true},\r\n {\"op\":\"]}\",\n\"n\":-2}\n]\n",
           "{:op \"a b\", :n 1N, :up true}\n{:op \"]}\" ; a comment }\n :n -2}\n",
           "[{:op \"a b\" :n +1 #_[1 2] :up true},\n #app.Op{:op \"]}\" :n -2}]",
           "({:op \"a b\" :n 1 :up true}\n{:op \"]}\" :n -2})\n; the end",
           "op=\"a b\" n=1 up\r\nop=]} n=-2\r\n",
       }) {
    const test::ReadResult read = ReadLog(text);
    EXPECT_THAT(Describe(read), ElementsAre("1 " + first, "2 " + second)) << text;
    EXPECT_FALSE(read.torn) << text;
  }
}

TEST(LogFormats, EdnValues) {
  EXPECT_THAT(Describe(ReadLog(R"({:a #{:x/y} :b {1 \}} :c nil :d #inst "2024" :e 1.5M :f (1/2 sym)})")),
              ElementsAre(R"(1 |{"a":{"#set":["x/y"]},"b":{"#map":[[1,"}"]]},"c":{"#unknown":true},"d":"2024",)"
                          R"("e":"1.5","f":["1/2","sym"]})"));
}

TEST(LogFormats, TextAroundEvents) {
  EXPECT_THAT(
      Describe(ReadLog("[main] up {1, 2}\nINFO {\"a\":{\"b\":1}} (3 ms)\nWARN {:a 2}\nINFO lock id=007\ncaf\xE9")),
      ElementsAre(R"(1 |{"text":"[main] up {1, 2}"})", R"(2 INFO |{"a":{"b":1}})", R"(3 WARN |{"a":2})",
                  R"(4 |{"id":"007","text":"INFO lock id=007"})", "5 |{\"text\":\"café\"}"));
}

TEST(LogFormats, DamageIsAnErrorAtItsLine) {
  const std::vector<std::pair<std::string, ErrorKind>> cases = {
      {"up\n{\"a\":1,,}\nup\n", ErrorKind::kJsonSyntax},
      {"INFO {\"a\":1}\nINFO {\"a\":\"cut\nup\nINFO {\"a\":1}\n", ErrorKind::kJsonSyntax},
      {"up\nINFO {\"a\":1} INFO {\"a\":2}\n", ErrorKind::kJsonSyntax},
      {"{\"a\":1}\nck\",\"who\":{\"a\":1}}\n", ErrorKind::kJsonSyntax},
      {"{\"a\":1}\n{'a': 1}\n", ErrorKind::kJsonSyntax},
      {"INFO {:a 1}\n{:a}\n", ErrorKind::kEdnSyntax},
      {"a=1\na=\"cut\na=1\n", ErrorKind::kInvalidText},
      {"{:a 1}\n{:a 2\n{:a 3}\n", ErrorKind::kEdnSyntax},
      {"{:a 1}\n{:a [2}\n{:a 3}\n", ErrorKind::kEdnSyntax},
      {"{:a 1}\n{:a #'b}\n", ErrorKind::kEdnSyntax},
      {"{:a 1}\n{:a " + std::string(300, '[') + std::string(300, ']') + "}", ErrorKind::kTooDeep},
      {"[{:a 1}\n 7]", ErrorKind::kEdnSyntax},
      {"[{\"a\":1}\n{\"a\":2}]", ErrorKind::kJsonSyntax},
      {"[{\"a\":1}]\n{\"a\":2}", ErrorKind::kJsonSyntax},
  };
  for (const auto& [text, kind] : cases) {
    const test::ReadResult read = ReadLog(text);
    const Error error = read.error.value_or(Error());
    EXPECT_EQ(error.kind, kind) << text;
    EXPECT_EQ(error.place.line, 2U) << text;
  }
}

TEST(LogFormats, ALogThatIsCutOffKeepsItsWholeRecords) {
  for (const std::string text :
       {"[{\"a\":1},", "[{\"a\":1},{\"a\":", "{:a 1}\n{:a [2", "a=1\na=\"x", "a=1\nINFO {\"a"}) {
    const test::ReadResult read = ReadLog(text);
    EXPECT_THAT(Describe(read), ElementsAre(R"(1 |{"a":1})")) << text;
    EXPECT_TRUE(read.torn) << text;
  }
}

TEST(LogFormats, CompressedAtEveryBufferBoundary) {
  const std::string first = "a=1\nb=" + std::string(40, 'x');
  const std::string second = std::string(60, 'y') + "\nc=3\n";
  for (const auto pack : {Gzip, Zstd}) {
    for (file::ReaderOptions options = Verbatim(); options.buffer_bytes < 100; ++options.buffer_bytes)
      EXPECT_EQ(Describe(ReadLog(pack(first) + pack(second), options)), Describe(ReadLog(first + second)));
    const std::string whole = pack(first + second);
    for (std::size_t size = 4; size < whole.size(); ++size) EXPECT_TRUE(ReadLog(whole.substr(0, size)).error) << size;
    file::ReaderOptions small = Verbatim();
    small.unpacked_bytes_max = 100;
    EXPECT_EQ(ReadLog(whole, small).error.value_or(Error()).kind, ErrorKind::kTooLong);
  }
  std::string changed = Gzip(first);
  test::Flip(changed, 30, 1);
  EXPECT_THAT(ReadLog(changed).error.value_or(Error()).found, HasSubstr("checksum"));
}

TEST(LogFormats, ACompressedTraceOfAnyFormat) {
  const std::vector<Event> events = {{.id = {"", 0, 1}}, {.id = {"", 0, 2}}};
  for (const file::Format format : {file::Format::kKtrace, file::Format::kItf, file::Format::kJsonLines}) {
    const std::string bytes = test::FileOf(format, {}, events);
    const test::ReadResult read = ReadLog(Gzip(bytes), {});
    EXPECT_FALSE(read.error);
    EXPECT_EQ(read.events.size(), 2U);
  }
}

// Bytes of records, blanks, framing and what was skipped, then the records.
std::vector<std::uint64_t> CountsOf(const std::string& bytes, const file::ReaderOptions& options = Verbatim()) {
  test::TempDir dir;
  Result<file::TraceReader> reader = file::TraceReader::Open(dir.Write("log", bytes), options);
  if (!reader.ok()) return {};
  file::LocatedEvent line;
  Result<bool> more = true;
  while (more.ok() && *more) more = reader->Next(line);
  const file::InputCounts counts = reader->counts();
  if (!more.ok() || counts.bytes != counts.classified_bytes()) return {};
  return {counts.record_bytes, counts.blank_bytes, counts.framing_bytes, counts.skipped_bytes, counts.records};
}

TEST(InputCounts, EachByteOfALogHasItsClass) {
  EXPECT_THAT(CountsOf("\xEF\xBB\xBF{}\n \nn=1\n{\"a\""), ElementsAre(5, 2, 5, 4, 2));
  EXPECT_THAT(CountsOf(Gzip("n=1\n\n")), ElementsAre(3, 1, 1, 0, 1));
  EXPECT_THAT(CountsOf(std::string("\xFF\xFEn\0=\0x\0\n\0", 10)), ElementsAre(3, 0, 3, 0, 1));
  EXPECT_THAT(CountsOf("[{}, {}]\n"), ElementsAre(4, 2, 3, 0, 2));
  EXPECT_THAT(CountsOf("{:a 1} #_{:a 2}\n"), ElementsAre(6, 2, 8, 0, 1));
  EXPECT_THAT(CountsOf(std::string(8, '\0') + "n=1\n"), ElementsAre(3, 0, 1, 8, 1));
  EXPECT_THAT(CountsOf(R"({"resourceLogs":[{"scopeLogs":[{"logRecords":[{},{}],"x":[{}]}]}]})"),
              ElementsAre(4, 0, 58, 4, 2));
  EXPECT_THAT(CountsOf("{}\nup\n{}\n", {.skip_text = true}), ElementsAre(4, 0, 3, 2, 2));
}

TEST(InputCounts, AddUpInEachFormatOfTraces) {
  const std::vector<Event> events = {{.id = {"", 0, 1}}, {.id = {"", 0, 2}}};
  for (const file::Format format : {file::Format::kKtrace, file::Format::kItf, file::Format::kJsonLines}) {
    EXPECT_THAT(CountsOf(test::FileOf(format, {}, events), {}), ElementsAre(::testing::Gt(0), 0, ::testing::_, 0, 2));
  }
}

// "node file:line" in canonical order, then the codes of the warnings or of the error.
Texts Merge(const std::string& path, const file::ReaderOptions& reader) {
  Result<order::MergedTrace> trace = order::MergedTrace::Open({path}, {.lanes = {.reader = reader}});
  if (!trace.ok()) return {std::string(CodeOf(trace.error().kind))};
  Texts texts;
  for (file::LocatedEvent line;;) {
    const Result<bool> more = trace->Next(line);
    if (!more.ok()) return {std::string(CodeOf(more.error().kind))};
    if (!*more) break;
    texts.push_back(line.event.id.node + " " + line.file.substr(line.file.rfind('/') + 1) + ":" +
                    std::to_string(line.line));
  }
  for (const file::ReadWarning& warning : trace->Warnings()) texts.push_back(warning.code);
  return texts;
}

TEST(LogFolders, RotatedPartsAreOneLogAndEachLogIsANode) {
  test::TempDir dir;
  dir.Write("a.log.10.gz", Gzip("n=1\n"));
  dir.Write("a.log.2", "");
  dir.Write("a.log.1", "{:n 2}");
  dir.Write("a.log", "n=3\n");
  dir.Write("b.log-20240201.zst", Zstd("n=2\n"));
  dir.Write("b.log-20240131", "n=1\n");
  dir.Write("c-2024-01-31T10-00-00.000.log", "n=1\n");
  dir.Write("c.log", "n=2\n");
  dir.Write("notes.txt", "n=1\n");
  EXPECT_THAT(
      Merge(dir.path(), {.is_foreign = true}),
      ElementsAre("a a.log.10.gz:1", "a a.log.1:1", "a a.log:1", "b b.log-20240131:1", "b b.log-20240201.zst:1",
                  "c c-2024-01-31T10-00-00.000.log:1", "c c.log:1", "unread-file", "missing-part", "guessed-nodes"));
  dir.Write("a.log.1.gz", Gzip("{:n 2}"));
  EXPECT_THAT(Merge(dir.path(), {.is_foreign = true}), ElementsAre("repeated-event"));
}

TEST(LogFolders, OnlyTheNewestPartMayBeCutOff) {
  test::TempDir dir;
  dir.Write("a.jsonl.1", "{}\n{\"action\":");
  dir.Write("a.jsonl", "{}\n");
  EXPECT_THAT(Merge(dir.path(), {}), ElementsAre("json-syntax"));
}

TEST(LogFolders, ARunOfOwnEventsLeavesOtherLogsOut) {
  test::TempDir dir;
  dir.Write("a.jsonl", "{\"header\":{\"node\":\"n1\"}}\n{}\n");
  dir.Write("a.jsonl.1", "{}\n");
  dir.Write("b.log", "n=1\n");
  EXPECT_THAT(Merge(dir.path(), {.is_foreign = true}), ElementsAre("n1 a.jsonl:2", "unread-file", "unread-file"));
}

Texts MergeClocks(const Texts& lines) {
  test::TempDir dir;
  std::string text;
  for (const std::string& line : lines)
    text += "{\"node\":" + line.substr(0, 1) + ",\"vclock\":" + line.substr(2) + "}\n";
  return Merge(dir.Write("t", text), {});
}

TEST(PlainClocks, OrderLinesThatStandAnywhere) {
  EXPECT_THAT(MergeClocks({R"(1 {"1":9,"2":4})", R"(2 {"2":5})", R"(2 {"2":3,"3":1})", R"(1 {"1":2})"}),
              ElementsAre("order-cycle"));
  EXPECT_THAT(MergeClocks({R"(1 {"1":9,"2":4,"3":1})", R"(2 {"2":5,"3":1})", R"(2 {"2":3,"3":1})", R"(1 {"1":2})"}),
              ElementsAre("1 t:4", "2 t:3", "1 t:1", "2 t:2", "silent-node"));
}

TEST(PlainClocks, ContradictionsAreErrors) {
  EXPECT_THAT(MergeClocks({R"(1 {"1":1,"2":1})", R"(2 {"1":1,"2":1})"}), ElementsAre("order-cycle"));
  EXPECT_THAT(MergeClocks({R"(1 {"1":1})", R"(2 {"1":1,"2":1})", R"(3 {"2":1,"3":1})"}), ElementsAre("order-cycle"));
  EXPECT_THAT(MergeClocks({R"(1 {"n1":1})"}), ElementsAre("missing-field"));
  EXPECT_THAT(MergeClocks({R"(1 {"1":1})", R"(2 {"1":[0,1]})"}), ElementsAre("mixed-forms"));
}

class RefusingEnvelope final : public file::Envelope {
 public:
  Status Read(file::LocatedEvent& line) override {
    return line.line == 2 ? Error{.kind = ErrorKind::kLogFields} : Status();
  }
};

TEST(LogFormats, SalvageDoesNotPassOverAnErrorOfTheEnvelope) {
  file::ReaderOptions options = Verbatim();
  options.salvage = true;
  options.envelope = std::make_shared<RefusingEnvelope>();
  const test::ReadResult read = ReadLog("a=1\na=2\na=3\n", options);
  EXPECT_EQ(read.events.size(), 1U);
  EXPECT_EQ(read.error.value_or(Error()).kind, ErrorKind::kLogFields);
}

}  // namespace
}  // namespace kelpie::trace::log_formats_test
