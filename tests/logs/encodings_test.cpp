// Traces as Windows saves them and as protobuf libraries write them, from files and from pipes.
#include <sys/stat.h>

#include <thread>

#include "tests/logs/inputs_fixture.h"
#include "tests/support/mentions.h"
#include "trace/file/trace_reader.h"
#include "trace/value/proto.h"

namespace kelpie::cli::encodings_test {
namespace {

class Encodings : public InputsTest {
 protected:
  VerbRun ThroughPipe(const std::string& bytes, Verb verb, std::vector<std::string> args) {
    std::filesystem::remove(Path("pipe"));
    EXPECT_EQ(mkfifo(Path("pipe").c_str(), 0600), 0);
    const std::jthread writer([&] { Write("pipe", bytes); });
    return Call(verb, std::move(args));
  }
};

std::string Utf16(const std::u16string& text, bool is_big_endian) {
  std::string bytes;
  for (const char16_t unit : text) {
    bytes += static_cast<char>(is_big_endian ? unit >> 8U : unit);
    bytes += static_cast<char>(is_big_endian ? unit : unit >> 8U);
  }
  return bytes;
}

std::u16string Wide(const std::string& ascii) { return {ascii.begin(), ascii.end()}; }

std::string Delimited(const std::string& message) {
  std::string bytes;
  std::size_t size = message.size();
  for (; size >= 0x80; size >>= 7U) bytes += static_cast<char>(size | 0x80U);
  return bytes + static_cast<char>(size) + message;
}

std::string IncX(std::uint64_t seq, std::int64_t x, const std::string& node = "") {
  trace::Event event;
  event.id = {node, 0, seq};
  event.claims = {{.action = "IncX", .updates = {{.location = {"x", {}}, .value = trace::Value::Int(x)}}}};
  return trace::EncodeEvent(event);
}

TEST_F(Encodings, MarksAndUtf16GiveTheSameVerdictAtTheSameLine) {
  for (const std::string text :
       {"{\"updates\":{\"x\":1}}\r\n\r\n{\"updates\":{\"x\":3}}\r\n", "{\"states\":[\r\n{\"x\":0},\r\n{\"x\":3}]}"}) {
    std::vector<std::string> forms = {"\xEF\xBB\xBF" + text};
    for (const bool is_big_endian : {false, true}) {
      forms.push_back(Utf16(u"\uFEFF" + Wide(text), is_big_endian));
      forms.push_back(Utf16(Wide(text), is_big_endian));
    }
    for (const std::string& bytes : forms) {
      EXPECT_TRUE(Exits(CheckText(bytes), 1, "trace:3"));
      EXPECT_TRUE(Exits(ThroughPipe(bytes, RunCheck, {Path("pipe"), "--spec", Path("spec/S.tla")}), 1, "pipe:3"));
    }
  }
  EXPECT_TRUE(Exits(CheckText("\xEF\xBB\xBF{\"action\":\"IncX\"}\n\xEF\xBB\xBF{\"updates\":{\"x\":2}}\n"), 0));
  EXPECT_TRUE(Exits(CheckText(std::string("\xFF\xFE\0\0{\0\0\0", 8)), 3, "UTF-32"));
}

TEST_F(Encodings, Utf16CharactersSurviveEveryBufferBoundary) {
  std::u16string wide;
  std::string narrow;
  for (int i = 0; i < 40; ++i) {
    wide += u"a\u00E4\u20AC\U0001F415";
    narrow += "a\u00E4\u20AC\U0001F415";
  }
  const std::string path = Write("t", Utf16(u"\uFEFF{\"action\":\"" + wide + u"\"}\n", false));
  for (std::size_t buffer_bytes = 64; buffer_bytes < 80; ++buffer_bytes) {
    auto reader = trace::file::TraceReader::Open(path, {.buffer_bytes = buffer_bytes});
    ASSERT_TRUE(reader.ok());
    trace::file::LocatedEvent read;
    ASSERT_TRUE(reader->Next(read).ok());
    EXPECT_EQ(read.event.claims.at(0).action, narrow);
  }
}

TEST_F(Encodings, BrokenUtf16IsReported) {
  const std::string whole = Utf16(u"\uFEFF" + Wide(kBothActions), false);
  const VerbRun torn = CheckText(whole + "{");
  EXPECT_EQ(torn.exit, 0);
  EXPECT_THAT(torn.out, Mentions("trace:3: ", "[cut-off]"));
  EXPECT_TRUE(Exits(CheckText(whole + Utf16(u"{\"action\":\"\xD83D", false)), 0, "cut off"));
  EXPECT_TRUE(Exits(CheckText(whole + Utf16(u"{\"action\":\"\xD83D\"}\n", false)), 3, "invalid-text"));
}

TEST_F(Encodings, SpecificationsAndModelFilesInUtf16) {
  UseSpec(std::string(kCounters) + "Name == \"dog\"");
  std::u16string spec = Wide(BytesOf(Path("spec/S.tla")));
  spec.insert(spec.find(u"dog"), u"\u00E4\U0001F415");
  Write("spec/S.tla", Utf16(u"\uFEFF" + spec, true));
  Write("spec/S.cfg", Utf16(u"\uFEFFINIT Init\r\nNEXT Next\r\n", false));
  EXPECT_TRUE(Exits(CheckText(kBothActions, {"--at", "1", "--eval", "Name"}), 0, "\u00E4\U0001F415dog"));
}

TEST_F(Encodings, ADelimitedStreamOfAnyFirstLength) {
  // The lengths include those that are white space and `{`, and those of two bytes.
  for (std::size_t size = 0; size < 140; ++size) {
    const std::string node(size, 'n');
    const std::string path = Write("t", Delimited(IncX(1, 1, node)) + Delimited(IncX(2, 2, node)));
    const nlohmann::json file = Trace({"verify", "--json", path}).json()["files"][0];
    EXPECT_EQ(file["format"], "protobuf") << size;
    EXPECT_EQ(file["events"], 2) << size;
  }
}

TEST_F(Encodings, ADelimitedStreamIsChecked) {
  trace::Header header;
  header.run = "seven";
  const std::string begun = Delimited(trace::EncodeHeader(header)) + Delimited(IncX(1, 1));
  const std::string wrong = Delimited(IncX(2, 3));
  EXPECT_TRUE(Exits(CheckText(begun + Delimited(IncX(2, 2))), 0, "checked 2 events"));
  EXPECT_TRUE(Exits(CheckText(begun + wrong), 1, "at event 2"));
  EXPECT_TRUE(Exits(ThroughPipe(begun, trace::cli::RunTrace, {"cat", Path("pipe"), "--from", "1"}), 0, "seven"));
  for (std::size_t size = 1; size < wrong.size(); ++size)
    EXPECT_TRUE(Exits(CheckText(begun + wrong.substr(0, size)), 0, "[cut-off]")) << size;
  EXPECT_TRUE(Exits(CheckText(begun + Delimited(IncX(2, 2) + "\x78\x01")), 2, "[unknown-fields]"));
  EXPECT_TRUE(Exits(CheckText(begun + begun), 3, "misplaced-header"));
  EXPECT_TRUE(Exits(CheckText(begun + "\xFF\xFF\xFF\xFF\xFF"), 3, "bad-frame"));
  EXPECT_TRUE(Exits(CheckText(begun + "\xFF\xFF\xFF\x7F"), 3, "too-long"));
  const std::string damaged = begun + Delimited("\x0A\x7F") + Delimited(IncX(3, 3));
  EXPECT_TRUE(Exits(CheckText(damaged), 3, "bad-message"));
  EXPECT_TRUE(Exits(CheckText(damaged, {"--salvage"}), 2, "[salvaged]"));
}

TEST_F(Encodings, APipeIsReadOnce) {
  const std::string lines = "{\"node\":\"a\",\"updates\":{\"x\":2}}\n{\"node\":\"b\",\"updates\":{\"x\":1}}\n";
  EXPECT_TRUE(Exits(CheckText(lines, {"--order", "causal"}), 0));
  EXPECT_TRUE(Exits(ThroughPipe(lines, RunCheck, {Path("pipe"), "--spec", Path("spec/S.tla")}), 2));
  EXPECT_TRUE(Exits(ThroughPipe(lines, trace::cli::RunTrace, {"verify", Path("pipe")}), 0, "2 events"));
}

}  // namespace
}  // namespace kelpie::cli::encodings_test
