#include "checker/init/proposal/pairing.h"

#include <algorithm>
#include <functional>
#include <set>
#include <span>

#include "checker/init/log/envelope.h"
#include "checker/init/proposal/names.h"

namespace kelpie::init {

namespace {

struct Match {
  int score = 0;
  std::size_t left = 0;
  std::size_t right = 0;
};

// A one-to-one matching, best scores first. Candidates that tie for one side are dropped, and so is that side.
std::vector<Match> MatchUniquely(std::vector<Match> candidates) {
  std::ranges::stable_sort(candidates, std::greater<>(), &Match::score);
  std::vector<Match> chosen;
  while (!candidates.empty()) {
    const Match best = candidates.front();
    const auto ties = [&](std::size_t Match::*side) {
      return std::ranges::count_if(
                 candidates, [&](const Match& one) { return one.score == best.score && one.*side == best.*side; }) > 1;
    };
    const bool is_left_tied = ties(&Match::left);
    const bool is_right_tied = ties(&Match::right);
    const bool is_unique = !is_left_tied && !is_right_tied;
    if (is_unique) chosen.push_back(best);
    std::erase_if(candidates, [&](const Match& one) {
      return (one.left == best.left && (is_unique || is_left_tied)) ||
             (one.right == best.right && (is_unique || is_right_tied));
    });
  }
  return chosen;
}

// As Python prints them. The check reads such a word as a Boolean where the specification has one.
bool HasBooleanWords(const Column& column) {
  return column.HasOnly(trace::ValueKind::kString) && std::ranges::all_of(column.values, [](const auto& entry) {
           return entry.second.text() == "True" || entry.second.text() == "False";
         });
}

// How well the values fit the domain; 0 if they cannot be its elements.
int ValueScore(const Column& column, const Domain& domain) {
  using trace::ValueKind;
  const std::set<std::string>& distinct = column.DistinctScalars();
  const auto known = std::ranges::count_if(distinct, [&](const auto& one) { return domain.listed.contains(one); });
  const bool is_integer = column.HasOnly(ValueKind::kInt);
  // Small integers are in many sets by chance.
  if (known > 0 && !is_integer) return static_cast<std::size_t>(known) == distinct.size() ? 60 : 40;
  if (known > 0 && static_cast<std::size_t>(known) == distinct.size()) return 30;
  switch (domain.type) {
    case Type::kBoolean: return column.HasOnly(ValueKind::kBool) || HasBooleanWords(column) ? 30 : 0;
    case Type::kInteger:
      if (is_integer) return IsNodeName(column) && !domain.upper_bound && !domain.constant ? 1 : 20;
      break;
    case Type::kName:
    case Type::kUnknown: break;
    default: return distinct.empty() || column.HasOnly(ValueKind::kString) ? 1 : 0;
  }
  // The elements of a constant can be replaced by those of the log. Names become numbers only if the field's name fits.
  if (domain.constant) {
    if (is_integer) return domain.listed.empty() ? 10 : 1;
    return column.HasOnly(ValueKind::kString) ? 15 : 0;
  }
  if (domain.type == Type::kName) return domain.listed.empty() && column.HasOnly(ValueKind::kString) ? 15 : 0;
  return domain.type == Type::kUnknown ? 1 : 0;
}

int NameScore(const Column& column, const Parameter& parameter, bool is_type_known) {
  int score = Similarity(column.name, parameter.name);
  for (const std::string& alias : parameter.aliases) score = std::max(score, Similarity(column.name, alias) * 9 / 10);
  const bool is_initial =
      parameter.name.size() == 1 && parameter.name != "i" && column.name.starts_with(parameter.name);
  if (parameter.name == "self" && IsNodeName(column)) return std::max(score, 70);
  return is_initial && is_type_known ? std::max(score, 40) : score;
}

// Digits in a string are read as an integer where the domain has integers.
const Column& BestReading(const Column& column, const Domain& domain) {
  // "reader-1" and "writer-1" stay different, unless the model has these numbers.
  if (column.as_integer && domain.constant && !IntegerOf(column.values.begin()->second.text()) &&
      !domain.listed.contains(*column.as_integer->DistinctScalars().begin()))
    return column;
  const bool is_converted = column.as_integer && ValueScore(*column.as_integer, domain) > ValueScore(column, domain);
  return is_converted ? *column.as_integer : column;
}

// The same array has this many elements in every line.
std::size_t ArrayLength(const Kind& kind, const Column& element) {
  return static_cast<std::size_t>(std::ranges::count_if(kind.columns, [&](const Column& one) {
    return one.position > 0 && one.path.back().parent == element.path.back().parent;
  }));
}

// Arrays of arguments keep the order of the parameters, and a sender usually comes before a receiver. An array that is
// too short for all parameters is aligned with those of its type.
int PositionScore(const Kind& kind, const Column& column, const Action& action, std::size_t index) {
  const std::size_t count = action.parameters.size();
  if (column.position > 0) {
    const std::size_t length = ArrayLength(kind, column);
    std::vector<std::size_t> aligned;
    for (std::size_t p = 0; p < count; ++p) {
      if (length == count || ValueScore(column, action.parameters[p].domain) > 1) aligned.push_back(p);
    }
    // A list of members never changes, or changes its length.
    const auto extends_it = [&](const Column& one) {
      return one.position > 0 && one.path.back().parent == column.path.back().parent;
    };
    const bool is_fixed = column.values.size() > 2 && column.DistinctScalars().size() == 1;
    const bool is_roster = !IsResultName(column) && (is_fixed || std::ranges::any_of(kind.optional, extends_it));
    const bool is_list =
        (length > 1 && !is_roster) || HasWord(column.name, {"args", "arguments", "params", "parameters"});
    const bool is_in_place =
        is_list && aligned.size() == length && column.position <= length && aligned[column.position - 1] == index;
    return is_in_place ? 60 - 5 * static_cast<int>(column.depth) : 0;
  }
  if (Similarity(column.name, "from") > 0) return static_cast<int>(count - index);
  return Similarity(column.name, "to") > 0 ? static_cast<int>(index + 1) : 0;
}

bool HasPartOf(const Kind& kind, const Parameter& parameter) {
  return std::ranges::any_of(parameter.fields, [&](const auto& field) {
    return std::ranges::any_of(
        kind.columns, [&](const Column& one) { return PartSimilarity(one, parameter.fields, field.first) > 0; });
  });
}

// 0 if the field cannot give the argument.
int ArgumentScore(const Kind& kind, const Column& column, const Action& action, std::size_t index) {
  const Parameter& parameter = action.parameters[index];
  const std::vector<trace::Value::Field>& logged = column.values.begin()->second.fields();
  const auto is_declared = [&](const auto& field) { return parameter.fields.contains(field.first); };
  const bool is_whole = logged.size() == parameter.fields.size() && std::ranges::all_of(logged, is_declared);
  if (!parameter.fields.empty() && !is_whole) return 0;
  const int by_value = ValueScore(column, parameter.domain);
  if (by_value == 0 || (IsNodeName(column) && std::ranges::any_of(parameter.aliases, IsNameOfKeys))) return 0;
  // The node of a message's handler has no set of its own.
  const bool is_handler = index == 0 && IsNodeName(column) && !parameter.domain.set.is_valid();
  return by_value + NameScore(column, parameter, by_value > 1) + PositionScore(kind, column, action, index) +
         (is_handler ? 40 : 0);
}

void AddPairings(Rule rule, std::span<const std::size_t> open, std::vector<Rule>& rules) {
  constexpr std::size_t kPairingsMax = 12;
  if (open.empty()) return rules.push_back(std::move(rule));
  for (const Column* const column : FieldsForArgument(rule, open.front())) {
    rule.arguments[open.front()] = {column};
    if (rules.size() < kPairingsMax) AddPairings(rule, open.subspan(1), rules);
  }
}

// Fields that are equal on every line make no tie: it does not matter which of them is read.
void AddUnlessRepeated(const Match& match, const Kind& kind, std::vector<Match>& matches) {
  const auto is_same = [&](const Match& one) {
    return one.left == match.left && one.score == match.score &&
           kind.columns[one.right].values == kind.columns[match.right].values;
  };
  const auto same = std::ranges::find_if(matches, is_same);
  if (same == matches.end()) {
    matches.push_back(match);
  } else if (kind.columns[match.right].expression.size() < kind.columns[same->right].expression.size()) {
    *same = match;
  }
}

// The arguments support a similar name, or speak against it.
int RuleScore(const Rule& rule) {
  const int similarity = Similarity(rule.kind->label, rule.action->name);
  const std::size_t known = rule.KnownArgumentCount();
  if (rule.arguments.empty()) return similarity;
  return similarity + (known == rule.arguments.size() ? 8 : known == 0 ? -8 : 0);
}

}  // namespace

std::set<std::string> Rule::Leaves() const {
  if (!is_active() || action == nullptr) return {};
  std::set<std::string> leaves = action->leaves;
  for (const Rule& other : others) leaves.merge(other.Leaves());
  return leaves;
}

std::size_t Rule::KnownArgumentCount() const {
  std::size_t count = 0;
  for (std::size_t i = 0; i < arguments.size(); ++i)
    count += arguments[i].whole != nullptr || HasPartOf(*kind, action->parameters[i]) ? 1 : 0;
  return count;
}

bool Rule::IsArgument(const Column& column) const {
  if (std::ranges::any_of(others, [&](const Rule& other) { return other.IsArgument(column); })) return true;
  return std::ranges::any_of(arguments, [&](const Argument& argument) {
    return argument.whole != nullptr && (argument.whole == &column || argument.whole == column.as_integer.get());
  });
}

std::string Rule::ArgumentText(std::size_t index) const {
  const Argument& argument = arguments[index];
  if (!argument.text.empty()) return argument.text;
  return argument.whole != nullptr ? argument.whole->expression : action->parameters[index].open_name;
}

int PartSimilarity(const Column& column, const FieldTypes& fields, const std::string& field) {
  constexpr int kSimilarEnough = 70;
  if (column.position > 0 || !LiteralOf(column.values.begin()->second)) return 0;
  const auto begins_alike = [&](const auto& other) { return other.first.front() == field.front(); };
  const bool has_prefix = fields.size() > 1 && std::ranges::all_of(fields, begins_alike);
  const int similarity =
      std::max(Similarity(column.name, field), has_prefix ? Similarity(column.name, field.substr(1)) : 0);
  return similarity >= kSimilarEnough ? similarity : 0;
}

Rule PairArguments(const Kind& kind, const Action& action) {
  constexpr int kConvincing = 40;  // a weaker match counts only if the parameter has no other
  Rule rule{&kind, &action, std::vector<Argument>(action.parameters.size()), Rule::Evidence::kNone};
  std::vector<Match> strong;
  std::vector<Match> weak;
  for (std::size_t p = 0; p < action.parameters.size(); ++p) {
    const Parameter& parameter = action.parameters[p];
    for (std::size_t c = 0; c < kind.columns.size(); ++c) {
      const Column& column = BestReading(kind.columns[c], parameter.domain);
      const int score = ArgumentScore(kind, column, action, p);
      const int by_value = score == 0 ? 0 : ValueScore(column, parameter.domain);
      if (score >= kConvincing) AddUnlessRepeated({score, p, c}, kind, strong);
      const int weak_score = kind.state_names.contains(column.name) ? 1 : by_value;
      // These say where a line was written, so the type alone does not make them an argument.
      const bool is_origin = kind.columns[c].is_constant || HasWord(column.name, {"thread", "tid"});
      if (by_value > 1 && (score >= kConvincing || !is_origin))
        AddUnlessRepeated({score < kConvincing ? weak_score : kConvincing, p, c}, kind, weak);
    }
  }
  const auto pair = [&](const Match& match) {
    rule.arguments[match.left].whole = &BestReading(kind.columns[match.right], action.parameters[match.left].domain);
  };
  for (const Match& match : MatchUniquely(std::move(strong))) {
    pair(match);
    std::erase_if(weak, [&](const Match& one) { return one.left == match.left || one.right == match.right; });
  }
  for (const Match& match : MatchUniquely(std::move(weak))) pair(match);
  return rule;
}

std::vector<const Column*> FieldsForArgument(const Rule& rule, std::size_t index) {
  constexpr std::size_t kFieldsMax = 4;
  const auto score = [&](const Column* column) { return ArgumentScore(*rule.kind, *column, *rule.action, index); };
  std::vector<const Column*> columns;
  for (const Column& column : rule.kind->columns) {
    const Column& reading = BestReading(column, rule.action->parameters[index].domain);
    if (!rule.IsArgument(column) && score(&reading) > 0) columns.push_back(&reading);
  }
  std::ranges::stable_sort(columns, std::greater<>(), score);
  columns.resize(std::min(columns.size(), kFieldsMax));
  return columns;
}

std::vector<Rule> WithOtherArguments(const Rule& rule) {
  constexpr std::size_t kOpenedMax = 4;
  constexpr int kSimilarEnough = 2 * kSameName / 3;  // as days_late is to late
  Rule opened = rule;
  std::vector<std::size_t> open;
  for (std::size_t p = 0; p < rule.arguments.size() && open.size() < kOpenedMax; ++p) {
    const Column* const column = rule.arguments[p].whole;
    if (column == nullptr || NameScore(*column, rule.action->parameters[p], false) >= kSimilarEnough) continue;
    opened.arguments[p] = {};
    open.push_back(p);
  }
  std::vector<Rule> rules;
  AddPairings(std::move(opened), open, rules);
  std::erase_if(rules, [&](const Rule& one) {
    return std::ranges::equal(one.arguments, rule.arguments, {}, &Argument::whole, &Argument::whole);
  });
  return rules;
}

std::vector<Rule> PairByName(const std::vector<Kind>& kinds, const std::vector<Action>& actions) {
  constexpr int kSimilarEnough = 70;
  std::vector<Rule> rules;
  std::vector<Match> candidates;
  std::set<std::size_t> named_exactly;
  const auto leaf_count = std::ranges::count(actions, true, &Action::is_leaf);
  for (std::size_t k = 0; k < kinds.size(); ++k) {
    Rule& rule = rules.emplace_back(Rule{&kinds[k], nullptr, {}, Rule::Evidence::kNone});
    if (kinds[k].is_aborted || kinds[k].condition == "FALSE") continue;
    const auto same = std::ranges::find(actions, kinds[k].label, &Action::name);
    if (same != actions.end()) {
      rule = PairArguments(kinds[k], *same);
      rule.evidence = Rule::Evidence::kName;
      named_exactly.insert(static_cast<std::size_t>(same - actions.begin()));
      continue;
    }
    int best = 0;
    for (std::size_t a = 0; a < actions.size(); ++a) {
      const int similarity = Similarity(kinds[k].label, actions[a].name);
      const bool is_only_pair = kinds.size() == 1 && leaf_count == 1;
      if (actions[a].is_leaf ? similarity == 0 && !is_only_pair : similarity < kSameName) continue;
      Rule candidate = PairArguments(kinds[k], actions[a]);
      const int score = is_only_pair ? kSameName : RuleScore(candidate);
      if (is_only_pair || similarity >= kSimilarEnough) candidates.push_back({score, k, a});
      if (score <= best) continue;
      best = score;
      rule = std::move(candidate);
    }
  }
  std::erase_if(candidates, [&](const Match& one) { return named_exactly.contains(one.right); });
  for (const Match& match : MatchUniquely(std::move(candidates))) {
    rules[match.left] = PairArguments(kinds[match.left], actions[match.right]);
    rules[match.left].evidence = Rule::Evidence::kName;
  }
  return rules;
}

}  // namespace kelpie::init
