#include "checker/init/log/kinds.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>

#include "checker/init/log/sentences.h"
#include "checker/init/proposal/names.h"
#include "checker/init/spec/variables.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kKindsMax = 200;
constexpr std::size_t kSecondValuesMax = 6;

bool IsUsualKindName(const std::string& name) {
  return HasWord(name, {"event", "ev", "action", "op", "operation", "type", "kind", "name", "f", "cmd", "command",
                        "method", "msg", "message", "text", "what", "step"});
}

bool IsLikeVariable(const std::string& word, const resolve::ResolvedSpec& spec) {
  return std::ranges::any_of(spec.variables, [&](const auto& one) { return Similarity(word, one.name) >= 80; });
}

// A value is named by its prefix as in "worker-3", by a variable after it as in "3 free", or by the word before it.
std::string NameOfCapture(const Sentence::Capture& capture, const resolve::ResolvedSpec& spec) {
  const std::size_t prefix = capture.word.find_first_of("-_0123456789");
  const bool is_named = IsLikeVariable(capture.before, spec) || IsNodeName({capture.before});
  if (!is_named && prefix > 2 && prefix != std::string::npos) return capture.word.substr(0, prefix);
  return !is_named && IntegerOf(capture.word) && IsLikeVariable(capture.after, spec) ? capture.after : capture.before;
}

// Gives the kind an operator for the values of its sentences, and a column for each.
void DefineCaptures(const Sentence& sentence, const std::string& name, const Column& texts,
                    const resolve::ResolvedSpec& spec, Kind& kind) {
  const std::string text = FreshName(spec, "text");
  const std::string pattern = LiteralOf(trace::Value::String(sentence.pattern)).value_or("");
  const std::string captures = name + "(" + texts.expression + ")";
  kind.definition = name + "(" + text + ") == Captures(" + text + ", " + pattern + ")\n";
  kind.condition = captures + " # <<>>";
  kind.captures = captures;
  kind.captures_inline = "Captures(" + texts.expression + ", " + pattern + ")";
  for (const Sentence::Capture& capture : sentence.captures)
    kind.columns.push_back(
        {NameOfCapture(capture, spec), captures + "[" + std::to_string(kind.columns.size() + 1) + "]", 1, 0, {}});
}

// Groups are strings. Those that always hold an integer are read as one.
void ConvertIntegerCaptures(Kind& kind) {
  for (Column& column : kind.columns) {
    column = column.Among(kind.lines);
    if (column.as_integer && IntegerOf(column.values.begin()->second.text())) column = Column(*column.as_integer);
  }
}

Sentence SentenceIn(const trace::Value& value, const std::set<std::string>& names) {
  return value.text().find(' ') != std::string::npos ? SentenceOf(value.text(), names) : Sentence{value.text()};
}

std::string ConditionFor(const std::string& field, const trace::Value& value, const Sentence& sentence) {
  const auto literal = LiteralOf(sentence.varies ? trace::Value::String(sentence.pattern) : value);
  if (!literal) return "";
  return sentence.varies ? "Matches(" + field + ", " + *literal + ")" : field + " = " + *literal;
}

// The kinds that one field makes of the lines that have it.
Kinds SplitBy(const Column& column, const std::set<std::string>& names, const resolve::ResolvedSpec& spec,
              bool takes_numbers) {
  Kinds kinds{column.expression, {}};
  std::map<std::string, std::size_t> index_of;
  for (const auto& [line, value] : column.values) {
    const bool is_string = value.kind() == trace::ValueKind::kString;
    if (!is_string && !takes_numbers) continue;
    const Sentence sentence = is_string ? SentenceIn(value, names) : Sentence{LiteralOf(value).value_or("")};
    const std::string condition = ConditionFor(column.expression, value, sentence);
    if (condition.empty()) continue;
    const auto [entry, is_new] = index_of.emplace(condition, kinds.all.size());
    if (is_new) kinds.all.push_back({sentence.label, condition, {}, {}});
    Kind& kind = kinds.all[entry->second];
    if (is_new && !sentence.captures.empty())
      DefineCaptures(sentence, FreshName(spec, "Words" + std::to_string(kinds.all.size())), column, spec, kind);
    kind.lines.push_back(line);
    for (std::size_t i = 0; i < sentence.captures.size(); ++i)
      kind.columns[i].values.emplace(line, trace::Value::String(sentence.captures[i].word));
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
  const bool is_usual = IsUsualKindName(column.name);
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
    kind.selectors.push_back(flag.Among({}));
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
    if (part.values.empty()) continue;
    if (column.expression == field) {
      kind.selectors.push_back(std::move(part));
      continue;
    }
    // A pair key=value in a sentence is a field already, and the whole text is none.
    std::erase_if(kind.columns, [&](const Column& one) { return one.path.empty() && one.name == part.name; });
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

// The evidence that a field divides a kind: 2 if names support that, 1 if only a replay can, 0 if it is no such field.
int SecondFieldScore(const Kind& kind, const Column& column, const std::vector<Action>& actions) {
  const std::set<std::string>& values = column.DistinctScalars();
  const bool is_word = column.HasOnly(trace::ValueKind::kString) && !column.as_integer;
  if ((!is_word && !column.HasOnly(trace::ValueKind::kBool)) || values.size() > kSecondValuesMax || values.empty() ||
      (kind.label.empty() ? column.values.size() < 2 : column.values.size() < kind.lines.size()) ||
      column.position > 0 || IsNodeName(column) || column.name == "text" ||
      !std::ranges::all_of(column.values, [](const auto& entry) { return LiteralOf(entry.second).has_value(); }))
    return 0;
  int alone = 0;
  int together = 0;
  for (const Action& action : actions) {
    alone = std::max(alone, Similarity(kind.label, action.name));
    for (const std::string& value : values) {
      together = std::max(together, Similarity(kind.label + " " + value, action.name));
      const auto takes_it = [&](const Parameter& one) { return one.domain.listed.contains(value); };
      if (std::ranges::any_of(action.parameters, takes_it)) return 0;
    }
  }
  if (together > alone && together >= kSameName / 2) return 2;
  // Ids divide nothing, even in a field that is called msg.
  const auto is_id = [](const std::string& value) {
    return value.find(' ') == std::string::npos && std::ranges::count_if(value, trace::IsDigit) >= 3;
  };
  if (!kind.label.empty() && std::ranges::all_of(values, is_id)) return 0;
  // The lines without the first field get their label from the second.
  if (IsUsualKindName(column.name) && alone < kSameName && (values.size() > 1 || kind.label.empty())) return 2;
  return values.size() > 1 && values.size() < kind.lines.size() ? 1 : 0;
}

// Without a literal: the lines that lack the second field.
Kind PartOfKind(const Kind& kind, const Column& second, const std::optional<std::string>& literal) {
  Kind part{kind.label,    kind.condition + " /\\ ", {}, {}, {}, false, {}, kind.state_names, kind.definition,
            kind.captures, kind.captures_inline};
  std::ranges::copy_if(kind.lines, std::back_inserter(part.lines), [&](std::size_t line) {
    return (second.At(line) != nullptr ? LiteralOf(*second.At(line)) : std::nullopt) == literal;
  });
  if (literal) {
    const trace::Value& value = *second.At(part.lines.front());
    const std::string flag = (value.as_bool() ? "" : "not ") + second.name;
    part.label = trace::Joined({kind.label, value.kind() == trace::ValueKind::kBool ? flag : value.text()}, " ");
    if (second.values.size() < kind.lines.size()) part.condition += second.PathTest(0) + " /\\ ";
    part.condition += second.expression + " = " + *literal;
    part.selectors = {second.Among(part.lines)};
  } else {
    part.condition += "~(" + second.PathTest(0) + ")";
  }
  for (const Column& column : kind.selectors) part.selectors.push_back(column.Among(part.lines));
  for (const Column& column : kind.columns) {
    if (&column != &second && !column.Among(part.lines).values.empty())
      part.columns.push_back(column.Among(part.lines));
  }
  for (const Column& column : kind.optional) {
    Column own = column.Among(part.lines);
    if (!own.values.empty() && &column != &second)
      (own.values.size() == part.lines.size() ? part.columns : part.optional).push_back(std::move(own));
  }
  return part;
}

// Divides each kind by its best second field, if that has at least this score.
Kinds Refined(const Kinds& coarse, int score_min, const std::vector<Action>& actions, const program::Program& program) {
  const std::set<std::string> words = WordsOfSpec(program);
  Kinds fine{coarse.field, {}};
  for (const Kind& kind : coarse.all) {
    const auto score = [&](const Column& one) {
      return HoldsVariable(one, *program.spec, words) ? 0 : SecondFieldScore(kind, one, actions);
    };
    const Column* second = nullptr;
    for (const auto* const columns : {&kind.columns, &kind.optional}) {
      for (const Column& column : *columns) {
        if (score(column) >= (second == nullptr ? score_min : score(*second) + 1)) second = &column;
      }
    }
    if (kind.is_aborted || kind.condition == "FALSE" || second == nullptr) {
      fine.all.push_back(kind);
      continue;
    }
    fine.second_fields.insert(second->expression);
    if (second->values.size() < kind.lines.size()) fine.all.push_back(PartOfKind(kind, *second, std::nullopt));
    for (const std::string& literal : second->DistinctScalars()) fine.all.push_back(PartOfKind(kind, *second, literal));
  }
  std::ranges::stable_sort(fine.all, {}, [](const Kind& kind) { return kind.lines.front(); });
  return fine;
}

Kinds KindsByOneField(const EnvelopeProposal& envelope, const std::vector<ChangeList>& lists,
                      const std::vector<Action>& actions, const program::Program& program, const std::string& chosen) {
  const std::vector<Line>& lines = envelope.events;
  std::vector<Column> columns = envelope.columns;
  std::erase_if(columns, [&](const Column& column) {
    return std::ranges::any_of(
        lists, [&](const ChangeList& list) { return IsPartOf(column.expression, list.list.expression); });
  });
  const std::vector<std::size_t> shapes = ShapesOf(columns, lines.size());
  std::set<std::string> names(program.model->words.begin(), program.model->words.end());
  for (const Action& action : actions) {
    for (const Parameter& parameter : action.parameters) {
      for (const std::string& literal : parameter.domain.listed) {
        if (literal.starts_with('"')) names.insert(literal.substr(1, literal.size() - 2));
      }
    }
  }
  const std::set<std::string> words = WordsOfSpec(program);
  std::vector<std::size_t> all_lines(lines.size());
  std::iota(all_lines.begin(), all_lines.end(), 0);
  Kinds best;
  double best_score = 0;
  std::string presence;
  for (const Column& column : columns) {
    const bool is_path = column.expression == chosen || column.expression == "event." + chosen;
    const bool is_candidate =
        chosen.empty() ? !HoldsVariable(column, *program.spec, words) : is_path || column.name == chosen;
    if (!is_candidate || (envelope.has_operations && !column.IsUnder("call"))) continue;
    Kinds kinds = SplitBy(column, WithVaryingWords(names, column, actions), *program.spec, !chosen.empty());
    if (kinds.all.empty()) continue;
    if (const double score = !chosen.empty() ? (is_path ? 2 : 1) : KindScore(column, kinds, actions, shapes);
        score > best_score) {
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
    for (const Column& column : kind.columns) {
      if (IsLikeVariable(column.name, *program.spec)) kind.state_names.insert(column.name);
    }
  }
  return best;
}

}  // namespace

std::string KindCondition(const std::string& field, const trace::Value& value, const std::set<std::string>& names) {
  return ConditionFor(field, value, SentenceIn(value, names));
}

std::vector<Kinds> FindKinds(const EnvelopeProposal& envelope, const std::vector<ChangeList>& lists,
                             const std::vector<Action>& actions, const program::Program& program,
                             const std::string& chosen) {
  std::vector<Kinds> divisions = {KindsByOneField(envelope, lists, actions, program, chosen)};
  if (divisions[0].all.size() <= kKindsMax) {
    if (Kinds named = Refined(divisions[0], 2, actions, program); !named.second_fields.empty()) {
      divisions.insert(divisions.begin(), std::move(named));
    } else if (Kinds unnamed = Refined(divisions[0], 1, actions, program); !unnamed.second_fields.empty()) {
      divisions.push_back(std::move(unnamed));
    }
  }
  const std::optional<Column> files = envelope.has_operations ? std::nullopt : FileColumnOf(envelope.events);
  for (Kinds& kinds : divisions) {
    for (Kind& kind : kinds.all) kind.file = files ? std::optional(files->Among(kind.lines)) : std::nullopt;
  }
  return divisions;
}

}  // namespace kelpie::init
