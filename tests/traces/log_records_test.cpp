// The fields that a mapping gets from text, loose JSON, tables and the records of log collectors.
#include <gmock/gmock.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "support.h"
#include "trace/file/json_write.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::log_records_test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using Texts = std::vector<std::string>;

std::string Plain(const Value& value) {
  if (value.is_unknown()) return "null";
  if (value.kind() == ValueKind::kInt) return std::to_string(value.as_int());
  std::string json;
  file::AppendJson(value, json);
  std::ranges::replace(json, '"', '\'');
  return json;
}

struct Log {
  Texts lines;  // "key=value ..." for each line, then "code@line" for each warning and for the error
  std::vector<file::LocatedEvent> events;

  [[nodiscard]] std::string Part(std::size_t index, const std::string& name) const {
    for (const auto& [key, value] : events.at(index).event.log->parts) {
      if (key == name) return Plain(value);
    }
    return "";
  }
};

Log Read(const std::string& bytes, const std::string& name = "log", std::size_t line_bytes_max = 1U << 20U,
         const Texts& read_fields = {"n", "op"}) {
  test::TempDir dir;
  file::ReaderOptions options{
      .line_bytes_max = line_bytes_max, .buffer_bytes = 64, .is_foreign = true, .is_verbatim = true};
  options.reads_field = [&](const std::string& field) { return std::ranges::count(read_fields, field) > 0; };
  auto reader = file::TraceReader::Open(dir.Write(name, bytes), options);
  const auto place = [](std::string_view code, const Place& at) {
    return std::string(code) + "@" + std::to_string(at.line);
  };
  if (!reader.ok()) return {{place(CodeOf(reader.error().kind), reader.error().place)}};
  Log log;
  file::LocatedEvent line;
  Result<bool> more = reader->Next(line);
  for (; more.ok() && *more; more = reader->Next(line)) {
    std::string& text = log.lines.emplace_back();
    const Value fields = Value::Record(line.event.claims.at(0).args.named);
    for (const auto& [key, value] : fields.fields()) {
      if (key != "text") text.append(text.empty() ? "" : " ").append(key).append("=").append(Plain(value));
    }
    log.events.push_back(line);
  }
  for (const file::ReadWarning& warning : reader->Warnings()) log.lines.push_back(place(warning.code, warning.place));
  if (!more.ok()) log.lines.push_back(place(CodeOf(more.error().kind), more.error().place));
  return log;
}

TEST(TextLines, KeepEveryField) {
  for (const auto& [line, fields] : std::vector<std::pair<std::string, std::string>>{
           {R"(msg=lock who=b lease={"ttl": 5})", "lease={'ttl':5} msg='lock' ttl=5 who='b'"},
           {R"(who=b lease={"who":"c"} all=[{"n":1}, {"n":2}])", "all=[{'n':1},{'n':2}] lease={'who':'c'} who='b'"},
           {R"(INFO pid=7 lock {"who":"a"} took=3)", "pid=7 took=3 who='a'"},
           {R"(INFO who=b {"who":"a"})", "who='a' who#1='b' who#2='a'"},
           {R"(INFO got {"n":1} from {"id":2})", "id=2 n=1"},
           {"INFO who=a got the lock", "who='a'"},
           {"INFO lock{who=a}: (ttl=5, peers=[1, 2]) done", "peers='[1, 2]' ttl=5 who='a'"},
           {R"(INFO said="unclosed who=a)", "who='a'"},
           {"INFO lock who=a who=b", "who='b' who#1='a' who#2='b'"},
           {R"(msg="open {" who=a)", "msg='open {' who='a'"},
           {"\x1B[32mINFO\x1B[0m \x1B[3mwho\x1B[0m\x1B[2m=\x1B[0m\"a\"", "who='a'"},
           {"\x1B[1m{\x1B[0m\"who\":\"a\"}", "who='a'"},
           {"{main} who=a {'x': 1}", "who='a'"},
           {"INFO t=1 {:who :a}", "t=1 who='a'"},
           {"\xC4rger who=\x80", "who='€'"},
       }) {
    EXPECT_THAT(Read(line + "\n").lines, ElementsAre(fields)) << line;
  }
}

TEST(TextLines, KeepTheirText) {
  const Log log = Read("who=a locked\nINFO {\"n\":1}\nINFO \x1B[1m{\"n\":2}\r\n{\"n\":3}\ntext=own\n");
  EXPECT_EQ(log.Part(0, "text"), "'who=a locked'");
  EXPECT_EQ(log.Part(1, "text"), R"('INFO {\'n\':1}')");
  EXPECT_EQ(log.Part(2, "text"), R"('INFO {\'n\':2}')");
  EXPECT_EQ(log.Part(3, "text") + log.Part(4, "text"), "");
}

TEST(TextLines, DamagedJsonEndsOnlyAJsonLog) {
  const std::string text = "up\nready\nidle\n";
  const std::string json = "INFO {\"op\":1}\nINFO {\"op\":1}\nINFO {\"op\":1}\n";
  for (const std::string line :
       {"INFO {\"op\":2,\"who\":\"cu\n", "INFO {\"op\":oops}\n", "ck\",\"who\":{\"a\":1}}\n"}) {
    EXPECT_EQ(Read(text + line + "up\n").lines.back(), "damaged-line@4") << line;
    EXPECT_EQ(Read(json + line).lines.back(), "json-syntax@4") << line;
    EXPECT_THAT(Read(line + json).lines, ElementsAre("json-syntax@1")) << line;
  }
  EXPECT_THAT(Read(text + "INFO {\"op\":2,\"who\":\"cu\n").lines, Contains("op#1=2"));
  EXPECT_EQ(Read(json + "WARN config {\"port\": <unset>}\n").lines.back(), "damaged-line@4");
  EXPECT_EQ(Read(json + "INFO {\"op\":2} INFO {\"op\":3}\n").lines.back(), "json-syntax@4");
  EXPECT_EQ(Read(json + "{'op': 2}\n").lines.back(), "json-syntax@4");
  EXPECT_EQ(Read(json + "{main} up\n").lines.back(), "");
}

TEST(TextLines, CarriageReturnsAndZeroBytesAreNamed) {
  EXPECT_THAT(Read("up who=a\rup who=b\r").lines, ElementsAre("invalid-text@1"));
  EXPECT_THAT(Read("10%\r20%\nup\n").lines, ElementsAre("", "", "carriage-return@1"));
  EXPECT_THAT(Read(std::string(300, '\0') + "{\"n\":1}\n").lines, ElementsAre("n=1", "zero-bytes@1"));
}

TEST(LooseJson, WhatLoggersWriteIsRead) {
  for (const auto& [line, fields] : std::vector<std::pair<std::string, std::string>>{
           {R"({"a":NaN,"b":[-Infinity]})", "a='NaN' b=['-Infinity']"},
           {R"({"a":1,"b":2,"a":1})", "a=1 b=2"},
           {R"({"a":1,"a":2})", "a#1=1 a#2=2"},
           {R"({"c":{"a":1,"a":2}})", "c={'a#1':1,'a#2':2}"},
           {"a=1 a=2", "a#1=1 a#2=2"},
           {"{:a 1 :a 1}", "a=1"},
           {R"({"a":{"#text":1}})", "a={'#map':[['#text',1]]}"},
           {R"({"a":"\u001b[1mx\u001b[0m"})", "a='x'"},
           {"{\"a\":\"\xE9\t\\ud83d\\ud83d\\udc15\"}", "a='é\\t\uFFFD\U0001F415'"},
           {"{\n  \"a\": 1\n}", "a=1"},
           {"#_{:a 0}\n#:n{:a 1 :m/b 2}\n#_ #_ {:a 2} x", "m/b=2 n/a=1"},
       }) {
    EXPECT_THAT(Read(line + "\n").lines, ElementsAre(fields)) << line;
  }
  EXPECT_THAT(Read("{\"c\":{\"a\":1,\"a\":2}}\n").events.at(0).event.log->differing, ElementsAre("a"));
  EXPECT_THAT(Read("{\"a\":NaN,,}\n").lines, ElementsAre("json-syntax@1"));
  EXPECT_THAT(Read("{\"a\":1}\n{\"a\":NaN,\"b").lines, ElementsAre("a=1", "cut-off@2"));
}

TEST(LogFields, RepeatedKeysAreComparedByTheirValues) {
  for (const auto& [line, fields] : std::vector<std::pair<std::string, std::string>>{
           {R"(a="\u0078" a=x)", "a='x'"},
           {R"({"a":{"b":1,"c":2},"a":{"c":2,"b":1}})", "a={'b':1,'c':2}"},
           {R"(a=1.5 a="1.5")", "a#1='1.5' a#2='1.5'"},
           {R"({"a":1,"a":2,"a#1":3})", "a#1#1=1 a#1#2=3 a#2=2"},
       }) {
    EXPECT_THAT(Read(line + "\n").lines, ElementsAre(fields)) << line;
  }
}

TEST(LogFields, AnInnerLineStandsForAMessageWithEscapes) {
  const Log log = Read(R"({"line":"op=a who=\u00e9\nop=b","timestamp":1})"
                       "\n");
  const std::optional<file::InnerLines> inner = file::InnerLinesOf(log.events.at(0).event);
  ASSERT_TRUE(inner);
  EXPECT_THAT(Plain(inner.value_or(file::InnerLines()).lines.back()), HasSubstr("'line':'op=b'"));
}

TEST(LogFields, AnEventOfASpanKeepsAWholeFloat) {
  const Log log = Read(R"({"resourceSpans":[{"scopeSpans":[{"spans":[{"events":[{"attributes":[)"
                       R"({"key":"n","value":{"doubleValue":3.0}}]}]}]}]}]})"
                       "\n");
  EXPECT_THAT(log.Part(0, "#lines"), HasSubstr("{'n':3.0}"));
}

TEST(LogFields, AnUnreadablePartOfAnAttributeIsRefused) {
  const auto list = [](const std::string& element) { return R"({"arrayValue":{"values":[)" + element + "]}}"; };
  const auto object = [](const std::string& key, const std::string& value) {
    return R"({"kvlistValue":{"values":[{"key":")" + key + R"(","value":)" + value + "}]}}";
  };
  const std::string no_set = object("#set", R"({"intValue":"5"})");
  const std::vector<std::string> refused = Read(std::string(R"({"n":{"#set":5}})") + "\n").lines;
  for (const std::string& value : {no_set, list(no_set), object("a", no_set), object("a", list(no_set))}) {
    const std::string record = R"({"attributes":[{"key":"n","value":)" + value + "}]}";
    EXPECT_EQ(Read(R"({"resourceLogs":[{"scopeLogs":[{"logRecords":[)" + record + "]}]}]}\n").lines, refused) << value;
  }
}

TEST(LogFields, AValueHasTheSameLimitsInEveryNotation) {
  const auto nested = [](int depth, const std::string& open, const std::string& inner, const std::string& close) {
    std::string text = inner;
    for (int level = 1; level < depth; ++level) text.insert(0, open).append(close);
    return text;
  };
  const int depth_max = file::ReaderOptions().depth_max;
  for (const int depth : {depth_max, depth_max + 1}) {
    const std::string list = nested(depth, "[", "1", "]");
    const std::string wrapped = nested(depth, R"({"arrayValue":{"values":[)", R"({"intValue":"1"})", "]}}");
    for (const std::string& line : {
             R"(INFO t=1 {"n":)" + list + "}",
             R"({"log":"{\"n\":)" + list + R"(}\n","stream":"stdout"})",
             R"({"resourceLogs":[{"scopeLogs":[{"logRecords":[{"attributes":[{"key":"n","value":)" + wrapped +
                 "}]}]}]}]}",
         }) {
      EXPECT_THAT(Read(line + "\n").lines, ElementsAre(HasSubstr(depth > depth_max ? "too-deep@1" : "n=" + list)))
          << line.substr(0, 40);
    }
  }
}

std::string Replaced(const std::string& text, char from, const std::string& to) {
  std::string result;
  for (const char c : text) result += c == from ? to : std::string(1, c);
  return result;
}

std::string Wide(const std::string& latin1) {
  std::string bytes;
  for (const char c : latin1) bytes.append(1, c).append(1, '\0');
  return bytes;
}

TEST(Tables, EveryWayToSaveOneGivesTheSameRows) {
  const std::string rows = "1,é,true\n2,b,\n";
  const std::string clean = "n,who,up\n" + rows;
  const std::string latin1 = "n,who,up\n1,\xE9,true\n2,b,\n";
  for (const std::string& bytes : {
           clean,
           Replaced(clean, ',', ";"),
           Replaced(clean, ',', "\t"),
           Replaced(clean, ',', " | "),
           Replaced(clean, '\n', "\r\n"),
           Replaced(clean, '\n', "\r"),
           Replaced(clean, '\n', ",\n,,,\n \n"),
           "\xEF\xBB\xBF" + clean,
           latin1,
           Wide(latin1),
           "\xFF\xFE" + Wide(latin1),
           "Report,,\n,,\n" + clean,
           "Author,ann,\nAll,,Values\n" + clean,
           "# Exported: today\nsep=,\n" + clean,
           clean + "n,who,up\n",
           std::string("\"n\",\"who\",\"up\"\n\"1\",\"é\",\"TRUE\"\n\"2\",\"b\",\"\""),
       }) {
    EXPECT_THAT(Read(bytes, "a.CSV").lines, ElementsAre("n=1 up=true who='é'", "n=2 up=null who='b'")) << bytes;
  }
  EXPECT_THAT(Read("Report,,\n" + clean).lines, ElementsAre("n=1 up=true who='é'", "n=2 up=null who='b'"));
}

TEST(Tables, QuotedCellsAndLineNumbers) {
  const Log log = Read("n,msg\n1,\"a,\"\"b\"\"\nc\"\n2,\"{\"\"k\"\":1}\"\n3,lock who=a\n4,\"open\n5,x\n");
  EXPECT_THAT(log.lines, ElementsAre(R"(msg='a,\'b\'\nc' n=1)", "msg={'k':1} n=2", "msg='lock who=a' n=3 who='a'",
                                     "invalid-text@6"));
  EXPECT_EQ(log.events.at(1).line, 4U);
  EXPECT_EQ(log.Part(2, "text"), "'3,lock who=a'");
  EXPECT_EQ(Read("n,msg\n1,a\n2," + std::string(300, 'x') + "\n", "log", 100).lines.back(), "too-long@3");
}

TEST(Tables, ARowOfAnotherWidthIsNamed) {
  EXPECT_THAT(Read("n,who\n1,a\n2,b,c\n", "a.csv").lines,
              ElementsAre("n=1 who='a'", "column3#1='c' n#1=2 who#1='b'", "damaged-line@3"));
  EXPECT_THAT(Read("n,op,who\n1,x,a\n2,y\n", "a.csv").lines, Contains("damaged-line@3"));
}

TEST(Tables, NoLineIsLostToAWrongGuessOfAHeader) {
  EXPECT_THAT(Read("lock,a\nfree,a\n", "a.csv").lines, ElementsAre("", ""));
  EXPECT_THAT(Read("1,lock,a\n2,free,a\nx,y,z\n4,lock,b\n", "a.csv").lines, ElementsAre("", "", "", ""));
  EXPECT_THAT(Read("op,who\nlock,a\n").lines, ElementsAre("op='lock' who='a'"));
  EXPECT_THAT(Read("Starting up, please wait\n10:00:00,123 lock who=a\n").lines, ElementsAre("", "who='a'"));
}

TEST(Tables, ARowIsSkippedOnlyIfTheCallerReadsAColumnAndNothingInTheRow) {
  const auto texts = [](const std::string& bytes, const Texts& read_fields) {
    Texts all;
    const Log log = Read(bytes, "a.csv", 100, read_fields);
    for (std::size_t i = 0; i < log.events.size(); ++i) {
      const auto& fields = log.events[i].event.claims.at(0).args.named;
      const auto own = std::ranges::find(fields, "text", &Value::Field::first);
      all.push_back(own != fields.end() ? Plain(own->second) : log.Part(i, "text"));
    }
    return all;
  };
  EXPECT_THAT(texts("ann,start,none\nbob,put,1\nann,start,none\n", {"text"}),
              ElementsAre("'ann,start,none'", "'bob,put,1'", "'ann,start,none'"));
  EXPECT_THAT(texts("ann,start,\nbob,get,none\ncat,put,2\n", {}),
              ElementsAre("'ann,start,'", "'bob,get,none'", "'cat,put,2'"));
  const std::string titled = "# size=3\nn,who\n1,a\n";
  EXPECT_THAT(texts(titled, {"n"}), ElementsAre("'1,a'"));
  EXPECT_THAT(texts(titled, {"n", "text"}), ElementsAre("'# size=3'", "'1,a'"));
  EXPECT_THAT(texts(titled, {"n", "size"}), ElementsAre("'# size=3'", "'1,a'"));
}

TEST(Tables, ATextLogWithTabsIsNoTable) {
  const std::string bytes =
      "INFO app - 1\t:invoke\t:get\tnil\nINFO app - 2\t:invoke\t:put\t4\n"
      "INFO app - 2\t:ok\t:put\t4\nINFO app - 1\t:ok\t:get\t4\n";
  EXPECT_THAT(Read(bytes).lines, ElementsAre("", "", "", ""));
}

std::string Docker(const std::string& text, const std::string& stream = "stdout") {
  return "{\"log\":" + file::JsonString(text) + R"(,"stream":")" + stream + "\"}\n";
}

TEST(Collectors, DockerJoinsThePiecesOfEachStream) {
  const Log log = Read(Docker("{\"n\":1,\"stream\":7}\n") + Docker("{\"n\"") + Docker("up n=2\n", "stderr") +
                       Docker(":3}\n") + Docker("n=4"));
  EXPECT_THAT(log.lines, ElementsAre("n=1 stream='stdout' stream#1='stdout' stream#2=7", "n=2 stream='stderr'",
                                     "n=3 stream='stdout'", "n=4 stream='stdout'"));
  EXPECT_EQ(log.Part(1, "log"), R"('up n=2\n')");
  EXPECT_EQ(log.events.at(3).line, 5U);
  EXPECT_THAT(Read(Docker("n=1") + Docker("n=2")).lines, ElementsAre("n=1 stream='stdout'", "n=2 stream='stdout'"));
  EXPECT_EQ(Read(Docker("{\"n\":1}\n") + Docker("{\"n\":,}\n")).lines.back(), "json-syntax@2");
  EXPECT_EQ(Read(Docker("{\"n\":1}\n") + Docker("{\"n\":")).lines.back(), "cut-off@2");
  const std::string piece = Docker(std::string(60, 'x'));
  EXPECT_EQ(Read(Docker("up\n") + piece + piece, "log", 100).lines.back(), "too-long@3");
}

TEST(Collectors, CriJoinsThePiecesOfEachStream) {
  const std::string time = "2025-03-01T10:00:00Z";
  const std::string rest = "stream='stdout' time='" + time + "'";
  EXPECT_THAT(Read(time + " stdout P {\"n\":1\n" + time + " stdout F 2}\n" + time + " stdout F n=3\n").lines,
              ElementsAre("n=12 " + rest, "n=3 " + rest));
}

TEST(Collectors, JournalMessagesAreText) {
  const std::string fields = "MESSAGE='n=1' __CURSOR='c' n=1";
  EXPECT_THAT(Read(R"({"__CURSOR":"c","MESSAGE":[110,61,49,13]})").lines, ElementsAre(fields));
  EXPECT_THAT(Read("{\n\t\"MESSAGE\" : \"n=1\",\n\t\"__CURSOR\" : \"c\"\n}\n").lines, ElementsAre(fields));
  const std::string binary("__CURSOR=c\nMESSAGE\n\4\0\0\0\0\0\0\0n=1\n\n", 32);
  EXPECT_THAT(Read(binary + "\n__CURSOR=c\nMESSAGE=n=1\n").lines, ElementsAre(fields, fields));
  EXPECT_THAT(Read(binary + "\n" + binary.substr(0, 31)).lines, ElementsAre(fields, "cut-off@6"));
  EXPECT_THAT(Read(R"({"MESSAGE":[110]})").lines, ElementsAre("MESSAGE=[110]"));
}

TEST(Collectors, EachRecordOfAnOtlpBatchIsALine) {
  const std::string logs = R"({"resourceLogs":[{"scopeLogs":[{"logRecords":[
{"timeUnixNano":"17","body":{"stringValue":"up n=1"}},
{"attributes":[{"key":"a","value":{"arrayValue":{"values":[{"intValue":"3"},{"boolValue":true}]}}},
  {"key":"b","value":{"kvlistValue":{"values":[{"key":"c","value":{"doubleValue":1.5}}]}}},{"key":"d","value":{}}]}]}],
"resource":{"attributes":[{"key":"host","value":{"stringValue":"h"}}]}}]})";
  const std::string spans = R"({"resourceSpans":[{"scopeSpans":[{"spans":[{"name":"get","endTimeUnixNano":"9"}]}]}]})";
  const Log log = Read(Replaced(logs, '\n', "") + "\n{\"resourceLogs\":[]}\n" + spans + "\n");
  const std::string first = "body='up n=1' n=1 resource={'host':'h'} timeUnixNano=17";
  const std::string second = "a=[3,true] b={'c':'1.5'} d=null resource={'host':'h'}";
  EXPECT_THAT(log.lines, ElementsAre(first, second, "endTimeUnixNano=9 name='get'"));
  EXPECT_THAT(log.Part(2, "resourceSpans"), HasSubstr("'spans':[{'endTimeUnixNano':'9'"));
  for (const std::string& bytes : {logs, "{\n" + logs.substr(1)}) {
    const Log indented = Read(bytes);
    EXPECT_THAT(indented.lines, ElementsAre(first, second));
    EXPECT_EQ(indented.events.at(1).line, bytes == logs ? 3U : 4U);
    EXPECT_TRUE(bytes.substr(indented.events.at(1).offset).starts_with("{\"attributes\""));
  }
  EXPECT_EQ(Read(spans + "\n{\"resourceSpans\":[7]}\n").lines.back(), "wrong-type@2");
}

TEST(TimeDirection, OnlyALogWhoseTimeNeverIncreasesRunsBackwards) {
  for (const std::string bytes : {"ts=1700000003\nts=1700000002.5\nts=1700000002.25\n",
                                  "2025-03-02 00:00:00 a\n2025-03-01 23:59:59 b\n2025-03-01 23:59:58 c\n"})
    EXPECT_EQ(Read(bytes).lines.back(), "runs-backwards@2") << bytes;
  for (const std::string bytes : {"10:00:03 a\n10:00:02 b\n10:00:01 c\n10:00:04 d\n", "time=30\ntime=20\ntime=10\n"})
    EXPECT_THAT(Read(bytes).lines, Not(Contains("runs-backwards@2"))) << bytes;
}

// The files of each log, oldest first, then the codes of the doubts, or `note`.
Texts LogsOf(const Texts& names) {
  test::TempDir dir;
  for (const std::string& name : names) dir.Write(name, "n=1\n");
  Result<file::Logs> logs = file::ListLogs(dir.path(), {.is_foreign = true});
  if (!logs.ok()) return {logs.error().message};
  Texts texts;
  for (const file::Log& log : logs->all) {
    std::string& text = texts.emplace_back(log.path.substr(dir.path().size() + 1));
    for (const std::string& part : log.options.log.later_parts) text += " " + part.substr(dir.path().size() + 1);
  }
  for (const file::ReadWarning& warning : logs->warnings) texts.push_back(warning.is_note ? "note" : warning.code);
  return texts;
}

TEST(RotatedParts, AreJoinedWhereTheirNamesGiveAnOrder) {
  for (const Texts& names : std::vector<Texts>{{"app.2.log", "app.1.log", "app.log"},
                                               {"app.1.txt.gz", "app.txt"},
                                               {"app.2024-01-31.9.log", "app.2024-01-31.10.log", "app.log"},
                                               {"app-2024-01-31.log", "app-2024-02-01.log"},
                                               {"0.log.20240131-100000.gz", "0.log"}}) {
    std::string joined;
    for (const std::string& name : names) joined += (joined.empty() ? "" : " ") + name;
    EXPECT_THAT(LogsOf(names), ElementsAre(joined));
  }
  EXPECT_THAT(LogsOf({"node.1.log", "node.2.log"}), ElementsAre("node.1.log", "node.2.log", "guessed-nodes"));
  EXPECT_THAT(LogsOf({"app-1.log", "app.log"}), ElementsAre("app-1.log", "app.log", "guessed-nodes", "parts-as-nodes"));
}

}  // namespace
}  // namespace kelpie::trace::log_records_test
