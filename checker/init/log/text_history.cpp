#include "checker/init/log/text_history.h"

#include <algorithm>
#include <array>
#include <map>

#include "checker/init/proposal/names.h"
#include "checker/init/spec/actions.h"
#include "trace/value/lookup.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kValueWordsMax = 4;

// The positions of the three words, from 0.
struct WordOrder {
  std::size_t process;
  std::size_t phase;
  std::size_t operation;
};

constexpr std::array<WordOrder, 4> kWordOrders = {{{0, 1, 2}, {1, 0, 2}, {0, 2, 1}, {2, 0, 1}}};
const std::vector<std::string> kPhaseWords = {"invoke", "call", "ok", "return", "fail", "failed", "info"};

// The words as the pattern of the parser sees them.
std::vector<std::string> TokensOf(const std::string& text) {
  std::vector<std::string> tokens(1);
  for (const char c : text) {
    if (IsWordCharacter(c) || c == '-') {
      tokens.back() += c;
    } else if (!tokens.back().empty()) {
      tokens.emplace_back();
    }
  }
  if (tokens.back().empty()) tokens.pop_back();
  return tokens;
}

trace::Value FieldsOfText(const Line& line, const WordOrder& order) {
  const std::vector<std::string> tokens = TokensOf(trace::MemberOf(line.fields, "text").text());
  for (std::size_t at = 0; at + 3 <= tokens.size(); ++at) {
    if (std::ranges::count(kPhaseWords, tokens[at + order.phase]) == 0) continue;
    std::vector<trace::Value::Field> fields = {{"process", trace::Value::String(tokens[at + order.process])},
                                               {"type", trace::Value::String(tokens[at + order.phase])},
                                               {"f", trace::Value::String(tokens[at + order.operation])}};
    std::vector<trace::Value> values;
    for (std::size_t i = at + 3; i < std::min(tokens.size(), at + 3 + kValueWordsMax); ++i) {
      const std::optional<std::int64_t> integer = IntegerOf(tokens[i]);
      if (tokens[i] != "nil" && tokens[i] != "null")
        values.push_back(integer ? trace::Value::Int(*integer) : trace::Value::String(tokens[i]));
    }
    if (!values.empty()) fields.emplace_back("value", values.size() == 1 ? values[0] : trace::Value::Sequence(values));
    return trace::Value::Record(std::move(fields));
  }
  return trace::Value::Record({});
}

// The number of lines that are a call, or the return of the open call of their process. It is 0 if a process has two
// open calls.
std::size_t PairedCount(const std::vector<Line>& lines) {
  std::map<std::string, std::string> open;
  std::size_t count = 0;
  for (const Line& line : lines) {
    const std::vector<trace::Value::Field>& fields = line.fields.fields();  // f, process, type
    if (fields.empty()) continue;
    const std::string& operation = fields[0].second.text();
    if (IsOneOf(fields[2].second.text(), {"invoke", "call"})) {
      if (!open.emplace(fields[1].second.text(), operation).second) return 0;
    } else if (const auto call = open.extract(fields[1].second.text()); !call.empty() && call.mapped() == operation) {
      count += 2;
    }
  }
  return count;
}

std::string ParserText(const std::string& parser, const WordOrder& order, const resolve::ResolvedSpec& spec) {
  std::vector<std::string> groups(3, "([-\\\\w]+)");
  groups[order.phase] = "(" + trace::Joined(kPhaseWords, "|") + ")";
  std::string pattern = "(?:^|[^-\\\\w])" + trace::Joined(groups, "[^-\\\\w]+");
  for (std::size_t i = 0; i < kValueWordsMax; ++i) pattern += "(?:[^-\\\\w]+([-\\\\w]+))?";
  const auto word = [](std::size_t position) { return "$words[" + std::to_string(position + 1) + "]"; };
  std::string text = "\\* The fields of a line of text.\n" + parser + "($line) ==\n";
  text += "  LET $words == Captures($line.text, \"" + pattern + "\")\n";
  text += R"(      $rest == SelectSeq(SubSeq($words, 4, Len($words)), LAMBDA $word : $word \notin {"", "nil", "null"})
      $Value($word) == IF Matches($word, "^-?\\d+$") THEN atoi($word) ELSE $word
  IN  IF $words = <<>> THEN [process |-> "", type |-> "", f |-> ""] ELSE
)";
  text += "      [process |-> " + word(order.process) + ", type |-> " + word(order.phase) + ", f |-> " +
          word(order.operation) + "] @@\n";
  text += R"(      IF $rest = <<>> THEN <<>>
      ELSE [value |-> IF Len($rest) = 1 THEN $Value($rest[1]) ELSE [$nth \in DOMAIN $rest |-> $Value($rest[$nth])]]
)";
  return WithFreshNames(spec, text);
}

}  // namespace

std::optional<TextHistory> ReadTextHistory(const std::vector<Line>& lines, const resolve::ResolvedSpec& spec) {
  for (const WordOrder& order : kWordOrders) {
    TextHistory history{{}, FreshName(spec, "Fields"), ""};
    for (const Line& line : lines)
      history.lines.push_back({FieldsOfText(line, order), line.place, line.log, true, line.first, line.last});
    if (PairedCount(history.lines) * 2 <= lines.size()) continue;
    history.definitions = ParserText(history.parser, order, spec);
    return history;
  }
  return std::nullopt;
}

}  // namespace kelpie::init
