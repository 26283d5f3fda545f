#include "checker/observe/audit/rule_labels.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/audit/line_pattern.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

// The strings in a formula, also behind the mapping's definitions and their parameters.
class FormulaStrings {
 public:
  struct Search {
    const FieldPath* field = nullptr;
    std::string pattern;
    bool has_groups = false;
  };

  FormulaStrings(MappedStates& states, ExprId formula) : states_(states) { Visit(formula, 0, others_); }

  [[nodiscard]] const std::vector<Search>& searches() const { return searches_; }
  [[nodiscard]] const std::vector<std::string>& others() const { return others_; }

 private:
  static constexpr std::size_t kDepthMax = 40;
  static constexpr std::size_t kVisitsMax = 10'000;

  [[nodiscard]] ExprId ArgumentOf(ExprId id) const {
    const resolve::Expr& e = states_.module().expr(id);
    const auto argument = e.kind == resolve::ExprKind::kLocal ? arguments_.find(e.local.index) : arguments_.end();
    return argument != arguments_.end() ? argument->second : id;
  }

  void Visit(ExprId id, std::size_t depth, std::vector<std::string>& strings) {
    using resolve::Builtin;
    id = ArgumentOf(id);
    const resolve::Expr& e = states_.module().expr(id);
    if (depth > kDepthMax || ++visit_count_ > kVisitsMax) return;
    if (e.kind == resolve::ExprKind::kString) return strings.push_back(e.text);
    if (IsBuiltin(e, {Builtin::kMatches, Builtin::kCaptures})) {
      const std::optional<FieldPath>& path = states_.uses().Of(ArgumentOf(e.operands[0])).path;
      std::vector<std::string> parts;
      Visit(e.operands[1], depth + 1, parts);
      if (!path || path->names.empty()) return Visit(e.operands[0], depth + 1, strings);
      return searches_.push_back({&*path, trace::Joined(parts, ""), e.builtin == Builtin::kCaptures});
    }
    if (e.kind == resolve::ExprKind::kApply && states_.uses().IsOwn(e.definition)) {
      const std::vector<resolve::Parameter>& parameters = states_.module().spec->definition(e.definition).parameters;
      for (std::size_t i = 0; i < std::min(parameters.size(), e.operands.size()); ++i)
        arguments_[parameters[i].local.index] = ArgumentOf(e.operands[i]);
      return Visit(states_.module().Body(e.definition), depth + 1, strings);
    }
    if (!states_.uses().Of(id).path) resolve::ForEachPart(e, [&](ExprId part) { Visit(part, depth + 1, strings); });
  }

  MappedStates& states_;
  std::map<std::uint32_t, ExprId> arguments_;  // by LocalId
  std::vector<Search> searches_;
  std::vector<std::string> others_;
  std::size_t visit_count_ = 0;
};

std::string TextOfScalar(const eval::Value& value) {
  if (value.is_bool()) return value.as_bool() ? "true" : "false";
  return value.is_name() ? value.symbol().text() : eval::ToString(value);
}

std::string ExpressionOfPath(const FieldPath& path) {
  std::string expression = "event";
  for (const eval::Value& name : path.names) {
    if (name.is_name()) {
      expression = FieldExpression(expression, name.symbol().text());
    } else {
      expression.append("[").append(TextOfScalar(name)).append("]");
    }
  }
  return expression;
}

std::string LastNameOf(const FieldPath& path) { return path.names.empty() ? "" : TextOfScalar(path.names.back()); }

bool IsSpanInside(const tla::Span& part, const tla::Span& whole) {
  return part.is_known() && part.file == whole.file && tla::Cover(part, whole) == whole;
}

// The first part of the expression that is written in the rule, or the first such string. Unknown if there is none.
tla::Span FindPartInRule(const Program& module, ExprId id, const tla::Span& rule, bool wants_string) {
  const resolve::Expr& e = module.expr(id);
  if (IsSpanInside(e.span, rule) && (!wants_string || e.kind == resolve::ExprKind::kString)) return e.span;
  tla::Span found;
  const auto visit = [&](ExprId part) {
    found = found.is_known() ? found : FindPartInRule(module, part, rule, wants_string);
  };
  resolve::ForEachPart(e, visit);
  if (wants_string && e.kind == resolve::ExprKind::kApply && !module.spec->definition(e.definition).is_recursive)
    visit(module.Body(e.definition));
  return found;
}

// Whether the line fits the pattern up to the end of its first group, which follows a word, as in "Client (\w+)".
bool BeginsLikeCapture(const LineTest& capture, const LineFields& fields) {
  const std::size_t begin = capture.pattern.find('(');
  const std::size_t end = capture.pattern.find(')');
  if (end == std::string::npos || end < begin || WordsOfPattern(capture.pattern.substr(0, begin)).empty()) return false;
  return LineTest{capture.field, capture.pattern.substr(0, end + 1)}.Holds(fields);
}

bool HasAnyWords(const std::string& text, const std::vector<Words>& alternatives) {
  const Words words = WordsOf(text);
  const std::string plain = PlainName(text);
  return std::ranges::any_of(alternatives, [&](const Words& wanted) {
    return HasWords(words, wanted) || AreSimilarWords(plain, trace::Joined(wanted, ""));
  });
}

}  // namespace

RuleLabels::RuleLabels(const MappingFormula& formula, MappedStates& states, EventConversion& conversion,
                       Vocabulary vocabulary)
    : formula_(formula), states_(states), conversion_(conversion), vocabulary_(std::move(vocabulary)) {
  for (std::size_t rule = 0; rule < formula.rules.size(); ++rule) {
    captures_.emplace_back();
    for (Branch& branch : BranchesOf(formula.rules[rule].node)) branches_.emplace_back(std::move(branch)).rule = rule;
  }
  ChooseMainLabels();
  KeepTellingValues();
}

std::optional<RuleLabels::Label> RuleLabels::LabelOf(const MappingFormula::Node& node) {
  Label label;
  std::vector<std::string> texts;
  if (const std::optional<MappedStates::FieldTest> test = states_.FieldTestOf(node.expr)) {
    if (test->is_negated != node.is_negated || std::ranges::any_of(test->values, &eval::Value::is_bool)) return {};
    label.path = test->field;
    for (const eval::Value& value : test->values) texts.push_back(TextOfScalar(value));
  } else {
    const FormulaStrings found(states_, node.expr);
    if (!node.uses->reads_whole_event) texts = found.others();
    std::erase(texts, "");
    // Captures(..) = <<>> wants the pattern to fail.
    const bool is_equation = IsBuiltin(states_.module().expr(node.expr), resolve::Builtin::kEqual);
    if (node.uses->fields.empty() || node.is_negated != (is_equation && texts.empty())) return {};
    label.is_search = !found.searches().empty();
    label.path = label.is_search ? found.searches().front().field : &node.uses->fields.front();
    for (const FormulaStrings::Search& search : found.searches()) {
      AddLabelKeys(search.pattern + (texts.empty() ? "" : " " + texts.front()), label_keys_);
      label.text += search.pattern;
      if (texts.empty()) std::ranges::move(WordsOfPattern(search.pattern), std::back_inserter(label.alternatives));
    }
    if (texts.empty() && label.alternatives.empty()) return {};
  }
  for (const std::string& text : texts) label.alternatives.push_back(WordsOf(text));
  label.field = ExpressionOfPath(*label.path);
  label.text += label.field + trace::Joined(texts);
  return label;
}

RuleLabels::Branch RuleLabels::BranchOfLeaf(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  Branch branch;
  const FormulaStrings found(states_, node.expr);
  for (const FormulaStrings::Search& search : found.searches()) {
    if (search.has_groups) captures_.back().insert({ExpressionOfPath(*search.field), search.pattern});
  }
  if (node.kind == MappingFormula::Kind::kCondition) {
    branch.conditions = {index};
    for (const FieldPath& field : node.uses->fields) tested_fields_.emplace(ExpressionOfPath(field), &field);
    if (std::optional<Label> label = LabelOf(node)) {
      labels_.emplace(index, std::move(*label));
      return branch;
    }
  }
  for (const FieldPath& field : node.uses->fields) branch.fields.push_back(&field);
  for (const FormulaStrings::Search& search : found.searches()) {
    std::erase_if(branch.fields, [&](const FieldPath* field) { return field->Text() == search.field->Text(); });
    if (search.has_groups && !WordsOfPattern(search.pattern).empty())
      branch.captures.push_back({ExpressionOfPath(*search.field), search.pattern});
  }
  return branch;
}

std::vector<RuleLabels::Branch> RuleLabels::BranchesOf(Index index) {
  constexpr std::size_t kBranchesMax = 256;  // of one rule
  const MappingFormula::Node& node = formula_.nodes[index];
  if (node.uses != nullptr) return {BranchOfLeaf(index)};
  std::vector<Branch> all(node.kind == MappingFormula::Kind::kAny ? 0 : 1);
  for (const Index child : node.children) {
    std::vector<Branch> parts = BranchesOf(child);
    if (node.kind == MappingFormula::Kind::kAny) {
      std::ranges::move(parts, std::back_inserter(all));
      continue;
    }
    for (const Branch& before : std::exchange(all, {})) {
      for (std::size_t i = 0; i < parts.size() && (i == 0 || all.size() < kBranchesMax); ++i) {
        Branch& both = all.emplace_back(before);
        std::ranges::copy(parts[i].conditions, std::back_inserter(both.conditions));
        std::ranges::copy(parts[i].fields, std::back_inserter(both.fields));
        std::ranges::copy(parts[i].captures, std::back_inserter(both.captures));
      }
    }
  }
  return all;
}

void RuleLabels::ChooseMainLabels() {
  std::map<std::string, std::set<std::size_t>> rules;  // by the text of a label
  for (const Branch& branch : branches_) {
    for (const Index condition : branch.conditions) {
      if (labels_.contains(condition)) rules[labels_.at(condition).text].insert(branch.rule);
    }
  }
  const auto is_of_source = [](const Label& label) {
    const auto is_level = [](const Words& words) { return words.size() == 1 && IsLevelWord(words.front()); };
    return IsLevelField(LastNameOf(*label.path)) || IsLoggerField(LastNameOf(*label.path)) ||
           (label.is_search && std::ranges::all_of(label.alternatives, is_level));
  };
  for (Branch& branch : branches_) {
    const auto rank = [&](Index condition) {
      const Label& label = labels_.at(condition);
      return std::pair(is_of_source(label), rules[label.text].size());
    };
    for (const Index condition : branch.conditions) {
      if (labels_.contains(condition) && (!branch.main_label || rank(condition) < rank(*branch.main_label)))
        branch.main_label = condition;
    }
    if (!branch.main_label) continue;
    const std::string& field = labels_.at(*branch.main_label).field;
    if (std::ranges::count(main_fields_, field) == 0) main_fields_.push_back(field);
  }
}

// A pattern that only one rule uses finds a value by its place in that rule's line, and may fit other lines by chance.
void RuleLabels::KeepTellingValues() {
  std::map<LineTest, std::set<std::size_t>> rules;
  for (const Branch& branch : branches_) {
    for (const LineTest& capture : branch.captures) rules[capture].insert(branch.rule);
  }
  const auto tells_nothing = [&](const FieldPath* field) {
    const std::string name = field->Text();
    return name.empty() || name == "node" || name == "text" || CoversField(vocabulary_.order_fields, name) ||
           std::ranges::count(main_fields_, ExpressionOfPath(*field)) > 0;
  };
  for (Branch& branch : branches_) {
    std::erase_if(branch.fields, tells_nothing);
    std::erase_if(branch.captures, [&](const LineTest& capture) {
      return rules[capture].size() < 2 && capture.pattern.find("=(") == std::string::npos;
    });
  }
  std::erase_if(vocabulary_.key_fields, [&](const std::string& name) {
    return name.empty() || name == "text" || CoversField(vocabulary_.order_fields, name) ||
           std::ranges::count(main_fields_, "event." + name) > 0;
  });
}

bool RuleLabels::IsTrue(Index condition, const eval::State& frame) {
  const MappingFormula::Node& node = formula_.nodes[condition];
  const MappedStates::Unnoted unnoted(states_);
  const std::optional<eval::Result<bool>> holds = states_.Decide(node.expr, conversion_.FrameFor(node.expr, frame));
  return holds && holds->ok() && holds->value() != node.is_negated;
}

void RuleLabels::AddTestedFields(const eval::State& frame, LineFields& fields) const {
  for (const auto& [expression, path] : tested_fields_) {
    const eval::Value* const value = path->In(states_.EventOf(frame));
    if (value == nullptr || !value->is_scalar() || HasLogNull(*value) || fields.Find(expression) != nullptr) continue;
    const std::string text = TextOfScalar(*value);
    if (!text.empty()) fields.all.push_back({expression, LastNameOf(*path), text, value->is_name()});
  }
}

// If a label wants the line, only the further conditions tell it from a step.
std::vector<std::string> RuleLabels::SelectingFields(const eval::State& frame, const LineFields& fields) {
  const auto main = std::ranges::find_if(main_fields_, [&](const std::string& one) { return fields.Find(one); });
  if (main == main_fields_.end()) return {};
  std::vector<std::string> selecting = {*main};
  const auto is_met = [&](const auto& entry) { return entry.second.field == *main && IsTrue(entry.first, frame); };
  if (std::ranges::none_of(labels_, is_met)) return selecting;
  for (const auto& [expression, path] : tested_fields_) {
    const LineField* const field = fields.Find(expression);
    const auto is_its_label = [&, &name = expression](const auto& entry) { return entry.second.field == name; };
    if (field == nullptr || expression == *main) continue;
    if (field->text == "true" || field->text == "false" || std::ranges::any_of(labels_, is_its_label))
      selecting.push_back(expression);
  }
  return selecting;
}

Resemblance RuleLabels::MissOf(const Branch& branch, const eval::State& frame, std::string reason) {
  Resemblance miss{std::move(reason), formula_.rules[branch.rule].span};
  const auto first = std::ranges::find_if(branch.conditions, [&](Index one) { return !IsTrue(one, frame); });
  if (first == branch.conditions.end()) return miss;
  // The body of an operator such as Says(pattern) is the same for all rules, and its argument is not.
  const ExprId condition = formula_.nodes[*first].expr;
  // Nor does `m # <<>>` show the pattern.
  const bool hides_pattern = labels_.contains(*first) && labels_.at(*first).is_search &&
                             IsBuiltin(states_.module().expr(condition), resolve::Builtin::kNotEqual);
  const tla::Span own = FindPartInRule(states_.module(), condition, miss.rule, hides_pattern);
  miss.condition = own.is_known() ? own : states_.module().expr(condition).span;
  return miss;
}

std::string RuleLabels::NearnessTo(const Label& label, const LineFields& fields) {
  if (const LineField* const own = fields.Find(label.field))
    return HasAnyWords(own->text, label.alternatives) ? "it nearly meets the condition of a rule" : "";
  // The words may stand under another name, or in text that was not read as fields.
  const LineField* const message = fields.FindMessage();
  const Words name = WordsOf(LastNameOf(*label.path));
  for (const LineField& field : fields.all) {
    if (!field.is_string || IsLevelField(field.name) || IsLoggerField(field.name)) continue;
    const Words words = WordsOf(field.text);
    const auto is_there = [&](const Words& wanted) {
      return (!words.empty() && words == wanted) ||
             (&field == message && HasWords(words, wanted) && (label.is_search || HasWords(words, name)));
    };
    if (std::ranges::any_of(label.alternatives, is_there))
      return "its " + field.expression + " has what a rule seeks in " + label.field;
  }
  return "";
}

std::string RuleLabels::FindNamedAction(const LineFields& fields) const {
  for (const std::string& expression : main_fields_) {
    const LineField* const field = fields.Find(expression);
    const std::string plain = field != nullptr ? PlainName(field->text) : "";
    const auto action = std::ranges::find(vocabulary_.actions, plain, PlainName);
    if (!plain.empty() && action != vocabulary_.actions.end()) return *action;
  }
  return "";
}

std::string RuleLabels::ValuesIn(const Branch& branch, const eval::State& frame, const LineFields& fields) const {
  std::set<std::string> values;
  for (const FieldPath* const field : branch.fields) {
    const eval::Value* const value = field->In(states_.EventOf(frame));
    if (value == nullptr || HasLogNull(*value) || (value->is_name() && value->symbol().text().empty())) return "";
    values.insert(ExpressionOfPath(*field));
  }
  for (const LineTest& capture : branch.captures) {
    if (!capture.Holds(fields)) return "";
    values.insert("`" + capture.pattern + "`");
  }
  for (const std::string& name : vocabulary_.key_fields) {
    if (fields.Find("event." + name) != nullptr) values.insert("event." + name);
  }
  return trace::Joined(values);
}

Resemblance RuleLabels::Resemble(const eval::State& frame, const LineFields& fields) {
  for (const Branch& branch : branches_) {
    if (branch.main_label && IsTrue(*branch.main_label, frame))
      return MissOf(branch, frame, "a rule selects its kind, but a further condition excludes it");
  }
  std::set<Index> tried;
  for (const Branch& branch : branches_) {
    if (!branch.main_label || !tried.insert(*branch.main_label).second) continue;
    std::string reason = NearnessTo(labels_.at(*branch.main_label), fields);
    if (!reason.empty()) return MissOf({branch.rule, {*branch.main_label}}, frame, std::move(reason));
  }
  if (const std::string action = FindNamedAction(fields); !action.empty()) return {"it names the action " + action};
  for (const Branch& branch : branches_) {
    const auto begins_like_label = [&](const LineTest& capture) {
      return branch.main_label && labels_.at(*branch.main_label).text.starts_with(capture.pattern) &&
             BeginsLikeCapture(capture, fields);
    };
    if (std::ranges::any_of(captures_[branch.rule], begins_like_label))
      return MissOf(branch, frame, "it fits the pattern of a rule up to its first value");
  }
  for (const Branch& branch : branches_) {
    const std::string values = ValuesIn(branch, frame, fields);
    if (values.empty()) continue;
    Resemblance miss = MissOf(branch, frame, "it has the values that a rule reads: " + values);
    miss.is_weak = true;
    return miss;
  }
  return {};
}

std::set<std::string> RuleLabels::ValuesRead(const LineFields& fields, std::size_t rule) const {
  std::set<std::string> values;
  const auto add = [&](std::string_view value, const std::string& pattern) {
    if (value.find(' ') != std::string_view::npos) return;
    for (std::string& word : WordsAndValuesOf(value)) {
      // A word of the pattern itself is one of its alternatives.
      if (std::ranges::none_of(word, trace::IsLetter) || pattern.find(word) == std::string::npos)
        values.insert(std::move(word));
    }
  };
  for (const LineTest& capture : captures_[rule]) {
    const LineField* const field = fields.Find(capture.field);
    const eval::TextPattern& pattern = eval::TextPattern::Of(capture.pattern);
    if (field == nullptr || !pattern.error().empty()) continue;
    for (const std::string_view group : pattern.Captures(field->text)) add(group, capture.pattern);
  }
  for (const Branch& branch : branches_) {
    for (std::size_t i = 0; branch.rule == rule && i < branch.fields.size(); ++i) {
      const LineField* const field = fields.Find(ExpressionOfPath(*branch.fields[i]));
      if (field != nullptr) add(field->text, field->is_string ? "" : "true|false");
    }
  }
  return values;
}

std::vector<Resemblance> RuleLabels::Misses(const eval::State& frame) {
  std::vector<Resemblance> misses(formula_.rules.size());
  std::vector<std::ptrdiff_t> best(formula_.rules.size(), -1);  // the number of true conditions
  for (const Branch& branch : branches_) {
    const auto count = std::ranges::count_if(branch.conditions, [&](Index one) { return IsTrue(one, frame); });
    if (count <= best[branch.rule]) continue;
    best[branch.rule] = count;
    misses[branch.rule] = MissOf(branch, frame, "");
  }
  return misses;
}

}  // namespace kelpie::observe
