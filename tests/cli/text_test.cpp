// Text from the user's files is safe on a terminal and in a shell.
#include "trace/value/text.h"
#include "tests/cli/shell_fixture.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"

namespace kelpie::outputs_test::text_test {
namespace {

using Text = ShellTest;

void ExpectSafeOnTerminal(const std::string& text) {
  EXPECT_EQ(trace::ValidUtf8Prefix(text), text.size()) << text;
  for (const char* control : {"\x1b", "\a", "\r", "\x7f", "\xc2\x9b"}) EXPECT_THAT(text, Not(HasSubstr(control)));
}

TEST(PlainText, ASeparatorEndsAPart) {
  using Parts = std::vector<std::string>;
  EXPECT_EQ(trace::SplitAt("", ','), Parts{});
  EXPECT_EQ(trace::SplitAt(",", ','), Parts{""});
  for (const char* text : {"a,,b", "a,,b,"}) EXPECT_EQ(trace::SplitAt(text, ','), (Parts{"a", "", "b"}));
}

TEST(PlainText, TrimsBothEndsAndCountsNouns) {
  EXPECT_EQ(trace::Trimmed("\t a b\r\n"), "a b");
  EXPECT_EQ(trace::Trimmed("  "), "");
  EXPECT_EQ(trace::Counted(0, "line"), "0 lines");
  EXPECT_EQ(trace::Counted(1, "entity", "entities"), "1 entity");
  EXPECT_EQ(trace::Counted(2, "entity", "entities"), "2 entities");
}

TEST(Printable, EscapesControlsQuotesAndInvalidBytes) {
  EXPECT_EQ(trace::PrintableLine("a\x1b\n\x7f\xc2\x9b\xe9\u00e9\""), "a\\x1b\\n\\u007f\\u009b\\xe9\u00e9\"");
  EXPECT_EQ(trace::PrintableLine("\xc0\x9b\xed\xa0\x80"), R"(\xc0\x9b\xed\xa0\x80)");  // overlong; a surrogate
  EXPECT_EQ(trace::QuotedString("a\"\\\t"), R"("a\"\\\t")");
}

TEST(Printable, APrefixEndsBetweenCharacters) {
  const std::string text = "a\u00e9\u65e5\U0001F600";
  const std::vector<std::size_t> sizes = {0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10, 10};
  for (std::size_t i = 0; i < sizes.size(); ++i) EXPECT_EQ(trace::Utf8Prefix(text, i).size(), sizes[i]) << i;
}

TEST(Printable, TheStreamFilterDoesNotDependOnWhereWritesEnd) {
  const std::string text = "0123456789abcdefg\x1b\t\u65e5\xc2\x9b\n\U0001F600\xe6\x97";
  for (std::size_t split = 0; split <= text.size(); ++split) {
    std::string out;
    const std::size_t consumed = trace::AppendForTerminal(text.substr(0, split), true, out);
    trace::AppendForTerminal(text.substr(consumed), false, out);
    EXPECT_EQ(out, "0123456789abcdefg\\x1b\t\u65e5\\u009b\n\U0001F600\uFFFD\uFFFD") << split;
  }
}

TEST_F(Text, NoVerbPrintsAControlCharacter) {
  const std::string event = R"({"node":"n\u001b[31m\u009b\u007f\nFORGED","action":"Say","args":{"s":"\"q\"\u0007\r"}})"
                            "\n";
  Write("t.jsonl", event + event + event);
  Write("field.jsonl", R"({"\u001b[2J\nFORGED":1})"
                       "\n");
  Write("Odd.tla", "---- MODULE Odd ----\nx == \x1b[2J \xc2\x9b \xe9\n====\n");
  const std::string name = R"sh("$(printf 'no\033[2J\351')")sh";
  for (const std::string& verb : std::vector<std::string>{
           "check t.jsonl --spec Say.tla", "check t.jsonl --spec Say.tla --json", "check field.jsonl --spec Say.tla",
           "trace cat t.jsonl", "trace cat field.jsonl", "trace stats t.jsonl", "diff t.jsonl good.jsonl",
           "parse Odd.tla", "explore Odd.tla", "check " + name, "recheck --json " + name, "trace verify " + name,
           "wal dump " + name, "simulate --bug " + name, "explore --" + name}) {
    SCOPED_TRACE(verb);
    const ShellRun run = Shell("kelpie " + verb + " 2>&1");
    EXPECT_LE(run.exit, 3);
    EXPECT_NE(run.out, "");
    ExpectSafeOnTerminal(run.out);
    EXPECT_THAT(run.out, Not(HasSubstr("\nFORGED")));
  }
  EXPECT_THAT(Shell("kelpie check t.jsonl --spec Say.tla").out, HasSubstr(R"(Say(s = "\"q\"\x07\r"))"));
  EXPECT_EQ(Shell("kelpie trace cat t.jsonl >copy.jsonl && kelpie diff t.jsonl copy.jsonl").exit, 0);
}

TEST_F(Text, LongTextIsCutBetweenCharacters) {
  for (std::string text : {"", "a", "aa"}) {
    for (int i = 0; i < 200; ++i) text += "\u65e5";
    std::string event = R"({"node":")" + text;
    event += R"(","action":"Say","args":{"s":")" + text + "\"}}\n";
    Write("t.jsonl", std::string(event).append(event).append(event));
    Write("field.jsonl", "{\"" + text + "\":1}\n");
    const ShellRun run = Shell(
        "kelpie check t.jsonl field.jsonl --spec Say.tla --html r.html --junit r.xml; cat r.html r.xml;"
        "kelpie check t.jsonl field.jsonl --spec Say.tla --json; kelpie trace verify field.jsonl --json");
    EXPECT_THAT(run.out, HasSubstr("\u65e5..."));
    ExpectSafeOnTerminal(run.out);
    for (const char* damage : {"\\xe6", "\uFFFD"}) EXPECT_THAT(run.out, Not(HasSubstr(damage)));
  }
}

TEST_F(Text, TheReplayLineRunsTheSameCheck) {
  for (const std::string name : {"ann's run", "-dash", "$HOME `id` \"*\" \\ !", "a\nb\x1b'%s\\n\"!", "latin\xe9"}) {
    SCOPED_TRACE(name);
    Write("name", name);
    Write(name + ".jsonl", Read("bad.jsonl"));
    const ShellRun first = Shell(R"(kelpie check --spec Say.tla --max-depth 77 -- "$(cat name).jsonl")");
    ASSERT_EQ(first.exit, 1) << first.err;
    const std::string replay = first.out.substr(first.out.rfind("replay: ") + 8);
    EXPECT_THAT(replay, HasSubstr(" --max-depth 77"));
    const ShellRun second = Shell(replay);
    EXPECT_EQ(second.exit, 1) << replay << second.out << second.err;
    EXPECT_THAT(second.out, HasSubstr(replay));
  }
}

}  // namespace
}  // namespace kelpie::outputs_test::text_test
