#include "checker/init/kinds.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>

#include "checker/init/envelope.h"
#include "checker/init/names.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kKindsMax = 200;

// A text with its variable words taken out.
struct Sentence {
  std::string label;
  std::string pattern;
  std::vector<std::pair<std::string, std::string>> variables;  // each with the word before it
};

// The end of the word at `begin`. A word may contain single dots, colons and hyphens, as times and host names do.
std::size_t EndOfWord(std::string_view text, std::size_t begin) {
  std::size_t end = begin;
  while (end < text.size() && IsWordCharacter(text[end])) {
    ++end;
    const bool is_joined = end + 1 < text.size() && (text[end] == '.' || text[end] == ':' || text[end] == '-');
    if (is_joined && IsWordCharacter(text[end + 1])) ++end;
  }
  return end;
}

Sentence SentenceOf(std::string_view text, const std::set<std::string>& names) {
  Sentence sentence;
  std::string previous;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::max(EndOfWord(text, at), at + 1);
    const std::string word(text.substr(at, end - at));
    at = end;
    if (word.find_first_of("0123456789") != std::string::npos || names.contains(word)) {
      sentence.pattern += "([-.:\\w]+)";
      sentence.variables.emplace_back(previous, word);
      previous.clear();
      continue;
    }
    for (const char c : word) {
      if (std::string_view("\\^$.|?*+()[]{}").find(c) != std::string_view::npos) sentence.pattern += '\\';
      sentence.pattern += c;
    }
    if (!IsWordCharacter(word.front())) continue;
    previous = word;
    if (!IsOneOf(word, {"info", "debug", "warn", "trace", "a", "an", "the", "at", "in", "of", "for", "by", "to"}))
      sentence.label.append(sentence.label.empty() ? "" : " ").append(word);
  }
  sentence.pattern = "^" + sentence.pattern + "$";
  return sentence;
}

std::optional<std::int64_t> IntegerOf(const std::string& word) {
  std::int64_t integer = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), integer);
  return error == std::errc() && end == word.data() + word.size() ? std::optional(integer) : std::nullopt;
}

// Adds the variable words of a line to the columns of its kind.
void AddCaptures(const Sentence& sentence, const std::string& captures, std::size_t line, Kind& kind) {
  for (std::size_t i = 0; i < sentence.variables.size(); ++i) {
    const auto& [name, word] = sentence.variables[i];
    if (kind.columns.size() == i)
      kind.columns.push_back({name, captures + "[" + std::to_string(i + 1) + "]", 1, 0, {}});
    kind.columns[i].values.emplace(line, trace::Value::String(word));
  }
}

// Groups are strings. Those that always hold an integer are read as one.
void ConvertIntegerCaptures(Kind& kind) {
  for (Column& column : kind.columns) {
    const auto is_integer = [](const auto& entry) { return IntegerOf(entry.second.text()).has_value(); };
    if (!std::ranges::all_of(column.values, is_integer)) continue;
    column.expression = "atoi(" + column.expression + ")";
    for (auto& [line, value] : column.values) value = trace::Value::Int(IntegerOf(value.text()).value_or(0));
  }
}

// The kinds that one field makes of the lines that have it.
Kinds SplitBy(const Column& column, const std::set<std::string>& names) {
  Kinds kinds{column.expression, {}, false};
  std::map<std::string, std::size_t> index_of;
  for (const auto& [line, value] : column.values) {
    if (value.kind() != trace::ValueKind::kString) continue;
    const bool has_words = value.text().find(' ') != std::string::npos;
    const Sentence sentence = has_words ? SentenceOf(value.text(), names) : Sentence();
    const bool is_pattern = !sentence.variables.empty();
    const auto literal = LiteralOf(is_pattern ? trace::Value::String(sentence.pattern) : value);
    if (!literal) continue;
    const std::string arguments = "(" + column.expression + ", " + *literal + ")";
    const std::string condition = is_pattern ? "Matches" + arguments : column.expression + " = " + *literal;
    const auto [entry, is_new] = index_of.emplace(condition, kinds.all.size());
    if (is_new) kinds.all.push_back({has_words ? sentence.label : value.text(), condition, {}, {}});
    Kind& kind = kinds.all[entry->second];
    kind.lines.push_back(line);
    AddCaptures(sentence, "Captures" + arguments, line, kind);
    kinds.uses_patterns = kinds.uses_patterns || is_pattern;
  }
  return kinds;
}

// For each line, a number that it shares with the lines that have the same fields.
std::vector<std::size_t> ShapesOf(const std::vector<Column>& columns, std::size_t line_count) {
  std::vector<std::vector<std::size_t>> fields(line_count);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (const auto& [line, value] : columns[i].values) fields[line].push_back(i);
  }
  std::map<std::vector<std::size_t>, std::size_t> numbers;
  std::vector<std::size_t> shapes;
  shapes.reserve(line_count);
  for (const auto& of_line : fields) shapes.push_back(numbers.emplace(of_line, numbers.size()).first->second);
  return shapes;
}

// The evidence that a field holds the kind: values like the names of actions, a usual name, many lines that have it,
// and kinds whose lines have the same fields. It is 0 for a field that has neither such values nor such a name.
double KindScore(const Column& column, const Kinds& kinds, const std::vector<Action>& actions,
                 const std::vector<std::size_t>& shapes) {
  if (kinds.all.empty() || (kinds.all.size() > kKindsMax && !kinds.uses_patterns)) return 0;
  std::vector<int> best_of_action(actions.size());
  std::size_t regular_lines = 0;
  for (const Kind& kind : kinds.all) {
    for (std::size_t i = 0; i < actions.size(); ++i)
      best_of_action[i] = std::max(best_of_action[i], Similarity(kind.label, actions[i].name));
    std::map<std::size_t, std::size_t> lines_of_shape;
    std::size_t most = 0;
    for (const std::size_t line : kind.lines) most = std::max(most, ++lines_of_shape[shapes[line]]);
    regular_lines += most;
  }
  double by_values = 0;
  for (const int similarity : best_of_action) by_values += similarity >= kSameName / 2 ? similarity : 0;
  const bool is_usual = HasWord(column.name, {"event", "ev", "action", "op", "operation", "type", "kind", "name", "f",
                                              "cmd", "command", "method", "msg", "message", "text", "what", "step"});
  const bool has_few_values = kinds.all.size() > 1 && kinds.all.size() * 4 <= column.values.size();
  if (by_values == 0 && !is_usual && !has_few_values) return 0;
  const double share = static_cast<double>(column.values.size()) / static_cast<double>(shapes.size());
  const double regularity = static_cast<double>(regular_lines) / static_cast<double>(shapes.size());
  return by_values * (1 + share) + (is_usual ? 60 : 0) + (kinds.all.size() > 1 ? 40 : 0) + 50 * share +
         30 * regularity - static_cast<double>(column.depth);
}

bool IsPartOf(const std::string& expression, const std::string& whole) {
  return expression.starts_with(whole) &&
         (expression.size() == whole.size() || !IsWordCharacter(expression[whole.size()]));
}

// event.call.f and event.return.f as event.f; empty for those two records themselves.
std::string WithoutPhase(const std::string& expression) {
  for (const std::string part : {"event.call", "event.return"}) {
    if (IsPartOf(expression, part)) return expression == part ? "" : "event" + expression.substr(part.size());
  }
  return expression;
}

void AddArgumentColumns(const std::vector<Column>& columns, const std::vector<Line>& lines, const std::string& field,
                        Kind& kind) {
  std::set<std::string> direct;
  std::vector<Column> common;
  for (const Column& column : columns) {
    Column part{column.name, column.expression, column.depth, column.position, {}};
    const bool is_direct = WithoutPhase(column.expression) == column.expression;
    const bool is_common = std::ranges::all_of(kind.lines, [&](std::size_t line) {
      const trace::Value* const value = column.At(line);
      if (value != nullptr) part.values.emplace(line, *value);
      return value != nullptr || !lines[line].is_complete;
    });
    if (!is_common || part.values.empty() || WithoutPhase(column.expression) == field) continue;
    if (is_direct) direct.insert(column.expression);
    common.push_back(std::move(part));
  }
  for (Column& column : common) {
    const std::string plain = WithoutPhase(column.expression);
    if (plain == column.expression || !direct.contains(plain)) kind.columns.push_back(std::move(column));
  }
}

}  // namespace

Kinds FindKinds(const std::vector<Line>& lines, const std::vector<Action>& actions,
                const std::set<std::string>& consumed, const std::set<std::string>& names) {
  std::vector<Column> columns = ColumnsOf(lines);
  std::erase_if(columns, [&](const Column& column) {
    const std::string plain = WithoutPhase(column.expression);
    return IsBookkeeping(column) || plain.empty() ||
           std::ranges::any_of(consumed, [&](const std::string& whole) { return IsPartOf(plain, whole); });
  });
  const std::vector<std::size_t> shapes = ShapesOf(columns, lines.size());
  Kinds best;
  double best_score = 0;
  for (const Column& column : columns) {
    Kinds kinds = SplitBy(column, names);
    if (const double score = KindScore(column, kinds, actions, shapes); score > best_score) {
      best = std::move(kinds);
      best_score = score;
    }
  }
  std::vector<bool> has_kind(lines.size());
  for (const Kind& kind : best.all) {
    for (const std::size_t line : kind.lines) has_kind[line] = true;
  }
  Kind rest;
  for (std::size_t line = 0; line < lines.size(); ++line) {
    if (!has_kind[line]) rest.lines.push_back(line);
  }
  if (best.all.empty()) rest.condition = "TRUE";
  if (!rest.lines.empty()) best.all.push_back(std::move(rest));
  for (Kind& kind : best.all) {
    ConvertIntegerCaptures(kind);
    AddArgumentColumns(columns, lines, best.field, kind);
  }
  return best;
}

}  // namespace kelpie::init
