#include "checker/init/kinds.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>

#include "checker/init/names.h"
#include "checker/init/variables.h"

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
    if (!IsOneOf(word, {"is", "was", "now"})) previous = word;
    if (!IsOneOf(word, {"info", "debug", "warn", "trace", "a", "an", "the", "at", "in", "of", "for", "by", "to"}))
      sentence.label.append(sentence.label.empty() ? "" : " ").append(word);
  }
  sentence.pattern = "^" + sentence.pattern + "$";
  return sentence;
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
  Kinds kinds{column.expression, {}};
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
  const bool has_patterns = std::ranges::any_of(kinds.all, [](const Kind& kind) { return !kind.columns.empty(); });
  if (kinds.all.empty() || (kinds.all.size() > kKindsMax && !has_patterns)) return 0;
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

// Whether a field has the name of a variable and only values that the specification spells.
bool HoldsVariable(const Column& column, const resolve::ResolvedSpec& spec, const std::set<std::string>& words) {
  const auto is_named = [&](const resolve::Variable& one) { return Similarity(one.name, column.name) == kSameName; };
  return std::ranges::any_of(spec.variables, is_named) &&
         std::ranges::all_of(column.values, [&](const auto& entry) { return words.contains(entry.second.text()); });
}

// A Boolean field that marks aborted attempts. If the specification speaks of aborts, they are steps like any other.
const Column* FindAbortFlag(const std::vector<Column>& columns, const resolve::ResolvedSpec& spec) {
  const auto says_abort = [](const std::string& name) { return HasWord(name, {"abort", "aborted", "rollback"}); };
  if (std::ranges::any_of(spec.top_level, [&](const auto& one) { return says_abort(one.first); }) ||
      std::ranges::any_of(spec.variables, says_abort, &resolve::Variable::name) ||
      std::ranges::any_of(spec.local_names, says_abort))
    return nullptr;
  const auto found = std::ranges::find_if(columns, [&](const Column& column) {
    return says_abort(column.name) && column.HasOnly(trace::ValueKind::kBool);
  });
  return found == columns.end() ? nullptr : &*found;
}

void SeparateAborted(const Column& flag, std::vector<Kind>& kinds) {
  Kind aborted{"(aborted)", flag.expression, {}, {}, {}, true};
  for (Kind& kind : kinds) {
    kind.condition = (kind.condition == "TRUE" ? "~" : kind.condition + " /\\ ~") + flag.expression;
    std::erase_if(kind.lines, [&](std::size_t line) { return flag.At(line)->as_bool(); });
  }
  std::erase_if(kinds, [](const Kind& kind) { return kind.lines.empty(); });
  for (const auto& [line, value] : flag.values) {
    if (value.as_bool()) aborted.lines.push_back(line);
  }
  if (!aborted.lines.empty()) kinds.push_back(std::move(aborted));
}

// A return often repeats the fields of its call. The call's are known also if the operation times out. But what a read
// returns is its result, even where a history has copied it into the call.
void DropRepeatedFields(Kind& kind) {
  const bool is_read = Similarity(kind.label, "read") > 0;
  std::set<std::string> dropped;
  for (const Column& returned : kind.columns) {
    if (!returned.IsUnder("return")) continue;
    std::string twin = returned.expression;
    twin.replace(twin.find(".return"), std::string_view(".return").size(), ".call");
    const auto called = std::ranges::find(kind.columns, twin, &Column::expression);
    const auto agrees = [&](const auto& entry) { return *called->At(entry.first) == entry.second; };
    if (called == kind.columns.end() || !std::ranges::all_of(returned.values, agrees)) continue;
    dropped.insert(is_read && IsResultName(returned) ? twin : returned.expression);
  }
  std::erase_if(kind.columns, [&](const Column& column) { return dropped.contains(column.expression); });
}

void AddColumns(const std::vector<Column>& columns, const EnvelopeProposal& envelope, const std::string& field,
                Kind& kind) {
  for (const Column& column : columns) {
    Column part = column.Among(kind.lines);
    if (part.values.empty() || column.expression == field) continue;
    const bool is_common = std::ranges::all_of(
        kind.lines, [&](std::size_t line) { return part.At(line) != nullptr || !envelope.events[line].is_complete; });
    // A result may be null, and the rule tests for it.
    const bool is_result = envelope.has_operations && column.IsUnder("return") && IsResultName(column);
    (is_common || is_result ? kind.columns : kind.optional).push_back(std::move(part));
  }
  if (!envelope.has_operations) return;
  const auto repeats_kind = [&](const Column& column) {
    return std::ranges::all_of(column.values, [&](const auto& entry) { return entry.second.text() == kind.label; });
  };
  if (!kind.label.empty()) std::erase_if(kind.columns, repeats_kind);
  DropRepeatedFields(kind);
}

}  // namespace

std::string KindCondition(const std::string& field, const trace::Value& value, const std::set<std::string>& names) {
  const Kinds kinds = SplitBy({"", field, 1, 0, {{0, value}}}, names);
  if (!kinds.all.empty()) return kinds.all.front().condition;
  const std::optional<std::string> literal = LiteralOf(value);
  return literal ? field + " = " + *literal : "";
}

Kinds FindKinds(const EnvelopeProposal& envelope, const std::vector<ChangeList>& lists,
                const std::vector<Action>& actions, const program::Program& program) {
  const std::vector<Line>& lines = envelope.events;
  std::vector<Column> columns = envelope.columns;
  std::erase_if(columns, [&](const Column& column) {
    return std::ranges::any_of(
        lists, [&](const ChangeList& list) { return IsPartOf(column.expression, list.list.expression); });
  });
  const std::vector<std::size_t> shapes = ShapesOf(columns, lines.size());
  const std::set<std::string> names(program.model->words.begin(), program.model->words.end());
  const std::set<std::string> words = WordsOfSpec(program);
  std::vector<std::size_t> all_lines(lines.size());
  std::iota(all_lines.begin(), all_lines.end(), 0);
  Kinds best;
  double best_score = 0;
  std::string presence;
  for (const Column& column : columns) {
    if (HoldsVariable(column, *program.spec, words) || (envelope.has_operations && !column.IsUnder("call"))) continue;
    Kinds kinds = SplitBy(column, names);
    if (const double score = KindScore(column, kinds, actions, shapes); score > best_score) {
      best = std::move(kinds);
      best_score = score;
      presence = column.PresenceTest(lines, all_lines);
    }
  }
  std::vector<bool> has_kind(lines.size());
  for (Kind& kind : best.all) {
    if (!presence.empty()) kind.condition = presence + " /\\ " + kind.condition;
    for (const std::size_t line : kind.lines) has_kind[line] = true;
  }
  Kind rest{"", best.all.empty() ? "TRUE" : presence.empty() ? "FALSE" : "~(" + presence + ")", all_lines, {}};
  std::erase_if(rest.lines, [&](std::size_t line) { return has_kind[line]; });
  if (!rest.lines.empty()) best.all.push_back(std::move(rest));
  const Column* const flag = FindAbortFlag(columns, *program.spec);
  if (flag != nullptr && flag->values.size() == lines.size()) {
    SeparateAborted(*flag, best.all);
    columns.erase(columns.begin() + (flag - columns.data()));
  }
  for (Kind& kind : best.all) {
    ConvertIntegerCaptures(kind);
    AddColumns(columns, envelope, best.field, kind);
  }
  return best;
}

}  // namespace kelpie::init
