#include "checker/init/candidates.h"

#include <algorithm>
#include <functional>

#include "checker/init/names.h"
#include "checker/init/readings.h"

namespace kelpie::init {

namespace {

using Role = LoggedField::Role;

constexpr std::size_t kCandidatesMax = 16;
constexpr std::size_t kUnnamedCandidatesMax = 6;
constexpr int kNamedSimilarity = 80;
constexpr int kWeakSimilarity = 60;

// The keys under which a variable is compared.
struct Index {
  std::vector<std::string> keys;
  std::vector<const Column*> columns = {};  // beside `keys`; null for an argument
};

// A formula with %0 for the value before the step, %1 for the value after it, and %2 for the field.
struct Relation {
  std::string_view text;
  bool is_about_element = false;  // the field is an element of the value
};

constexpr Relation kAfter{"%1 = %2"};
constexpr Relation kBefore{"%0 = %2"};
constexpr Relation kAppended{"%1 = Append(%0, %2)", true};
constexpr Relation kInBagAfter{"%2 \\in DOMAIN %1", true};

// What an entry of a change list may mean, by its operation. A write to a sequence or a bag may be a send, and a read
// of one a receive.
std::vector<Relation> RelationsOf(const std::string& operation, Variable::Type type, bool has_value) {
  using enum Variable::Type;
  const auto says = [&](std::initializer_list<std::string_view> words) { return HasWord(operation, words); };
  if (!has_value) return {{type == kSequence ? "%1 = <<>>" : "%1 = {}"}};
  const bool is_sequence = type == kSequence;
  if (says({"add", "insert", "append", "push", "enqueue", "send"})) {
    if (type == kInteger) return {{"%1 = %0 + %2"}};
    if (is_sequence) return {kAppended, kInBagAfter};
    return {{"%1 = %0 \\cup {%2}", true}, {"%2 \\in %1", true}, {"%1 = %0 \\cup %2"}, kInBagAfter};
  }
  if (says({"remove", "delete", "sub", "pop", "dequeue", "receive"})) {
    if (type == kInteger) return {{"%1 = %0 - %2"}};
    if (is_sequence) return {{"%0 = <<%2>> \\o %1", true}, {"%2 \\in DOMAIN %0", true}};
    return {{"%1 = %0 \\ {%2}", true}, {"%2 \\notin %1", true}};
  }
  if (operation == "old") return {kBefore};
  if (says({"read", "get", "load"})) {
    // A step may read what it has just written.
    std::vector<Relation> relations = {kBefore, {"(%0 = %2 \\/ %1 = %2)"}};
    if (is_sequence) relations.insert(relations.end(), {{"%0 = <<%2>> \\o %1", true}, {"%2 \\in DOMAIN %0", true}});
    return relations;
  }
  return is_sequence ? std::vector<Relation>{kAfter, kAppended, kInBagAfter} : std::vector<Relation>{kAfter};
}

std::string Filled(std::string_view form, const std::vector<std::string>& parts) {
  std::string text;
  for (std::size_t i = 0; i < form.size(); ++i) {
    if (form[i] == '%') {
      text += parts[static_cast<std::size_t>(form[++i] - '0')];
    } else {
      text += form[i];
    }
  }
  return text;
}

bool PathHasWord(const Column& column, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(column.path, [&](const Selector& step) { return HasWord(step.key.text(), words); });
}

bool IsInMessage(const Column& column) {
  return column.depth > 1 && PathHasWord(column, {"msg", "message", "pkt", "packet", "request", "req", "rpc"});
}

// Words that say when or how the value was taken do not count.
int StateSimilarity(const std::string& logged, const std::string& variable) {
  std::vector<std::string> words = WordsOf(logged);
  std::erase_if(words, [](const std::string& word) {
    return IsOneOf(word, {"old", "new", "before", "after", "pre", "post", "prev", "len", "length", "size"});
  });
  return std::max(Similarity(logged, variable), Similarity(Listed(words, "_"), variable) - 1);
}

// Whether the values are arrays, maps, or records whose fields are all of one kind.
bool MayBeFunction(const Column& column) {
  const trace::Value& value = column.values.begin()->second;
  const auto is_like_first = [&](const trace::Value::Field& one) {
    return one.second.kind() == value.fields().front().second.kind();
  };
  return !LiteralOf(value) && std::ranges::all_of(value.fields(), is_like_first);
}

// The column as a key of the domain, the more likely reading first.
std::vector<const Column*> KeyReadings(const Column& column, const Domain& domain) {
  if (!column.as_integer || domain.type == Domain::Type::kName) return {&column};
  if (domain.type == Domain::Type::kInteger) return {column.as_integer.get()};
  if (domain.constant) return {&column, column.as_integer.get()};
  return {column.as_integer.get(), &column};
}

// A value in the lines of one rule.
struct LoggedValue {
  std::string field;
  std::string name;      // compared with the names of the variables
  const Column* column;  // null for a change without a value
  std::vector<std::size_t> events;
  std::string presence;
  const ChangeGroup* group = nullptr;
  bool is_result = false;
};

class BindingProposer {
 public:
  BindingProposer(const Inputs& inputs, const std::vector<Rule>& rules) : inputs_(inputs), readings_(inputs) {
    std::vector<std::size_t> taken;
    for (const Rule& rule : rules) {
      if (rule.is_active()) taken.insert(taken.end(), rule.kind->lines.begin(), rule.kind->lines.end());
    }
    for (const Column& column : inputs.envelope.columns) columns_.push_back(column.Among(taken));
  }

  void AddRule(const Rule& rule, std::size_t index) {
    rule_ = &rule;
    rule_index_ = index;
    std::vector<std::size_t> events = rule.kind->lines;
    std::erase_if(events, [&](std::size_t event) { return !inputs_.envelope.events[event].is_complete; });
    for (const auto* const columns : {&rule.kind->columns, &rule.kind->optional}) {
      for (const Column& column : *columns) AddColumn(column, events);
    }
    for (const ChangeList& list : inputs_.change_lists) {
      for (const ChangeGroup& group : list.groups) {
        std::vector<std::size_t> shared;
        std::ranges::set_intersection(group.lines, events, std::back_inserter(shared));
        if (shared.empty()) continue;
        const std::string keys = Listed(std::vector<std::string>(group.keys.size(), "[*]"), "");
        AddState({Listed({list.list.expression, " (", group.operation, " ", group.variable, keys, ")"}, ""),
                  group.variable, group.arguments.empty() ? nullptr : &group.arguments.back(), shared,
                  list.list.PresenceTest(inputs_.envelope.events, events), &group});
      }
    }
  }

  std::vector<LoggedField> Take() {
    std::ranges::stable_sort(fields_, {}, [](const LoggedField& field) {
      std::size_t count = 0;
      for (const auto& [rule, events] : field.events) count += events.size();
      return std::pair(field.role, SIZE_MAX - count);
    });
    return std::move(fields_);
  }

 private:
  void AddColumn(const Column& column, const std::vector<std::size_t>& events) {
    const bool is_result = inputs_.envelope.has_operations && column.IsUnder("return") && IsResultName(column);
    LoggedValue value{column.expression, column.name, &column, {}, "", nullptr, is_result};
    value.presence = is_result ? column.NullTest() : column.PresenceTest(inputs_.envelope.events, events);
    for (const auto& [event, ignored] : column.values) value.events.push_back(event);
    if (is_result) value.events = events;
    if (AddParts(value) || rule_->IsArgument(column) || (column.position > 0 && !is_result)) return;
    const auto is_argument_in_it = [&](const Argument& argument) {
      return argument.whole != nullptr && IsPartOf(argument.whole->expression, column.expression);
    };
    if (std::ranges::none_of(rule_->arguments, is_argument_in_it)) AddState(value);
  }

  // Returns whether the field belongs to a message, and so is no state.
  bool AddParts(const LoggedValue& value) {
    const Column& column = *value.column;
    const bool is_state = PathHasWord(column, {"state", "vars", "variables"}) && !IsInMessage(column);
    bool is_part = false;
    for (std::size_t p = 0; p < rule_->arguments.size() && !is_state; ++p) {
      const Parameter& parameter = rule_->action->parameters[p];
      std::vector<std::string> parts(parameter.fields.begin(), parameter.fields.end());
      const auto similarity = [&](const std::string& part) { return PartSimilarity(column, parameter, part); };
      std::erase_if(parts, [&](const std::string& part) { return similarity(part) == 0; });
      std::ranges::stable_sort(parts, std::greater<>(), similarity);
      for (const std::string& part : parts) {
        is_part = true;
        for (const Reading& reading : readings_.Of(WholeColumn(column), Variable::Type::kUnknown)) {
          const std::string target = reading.StateText(parameter.open_name + "." + part);
          Add(value, Role::kPart, part + reading.of_field, target + " = " + reading.FieldText(column.expression),
              reading);
        }
      }
    }
    return is_part && IsInMessage(column);
  }

  // The values of all active rules, so that the rules share one reading.
  [[nodiscard]] const Column& WholeColumn(const Column& column) const {
    const auto found = std::ranges::find(columns_, column.expression, &Column::expression);
    return found == columns_.end() ? column : *found;
  }

  // A field without a similar name has to vary, or any variable that does not change would explain it.
  [[nodiscard]] bool MayBeGuessed(const LoggedValue& value) const {
    if (value.column == nullptr || value.column->HasOnly(trace::ValueKind::kRecord)) return false;
    const Column& column = value.group != nullptr ? *value.column : WholeColumn(*value.column);
    const auto differs = [&](const auto& entry) { return !(entry.second == column.values.begin()->second); };
    return column.values.size() >= 3 && std::ranges::any_of(column.values, differs) && !IsNodeName(column) &&
           !IsInMessage(column) && !IsOneOf(column.name, {"seq", "index", "id", "line", "text", "msg", "message"});
  }

  void AddState(const LoggedValue& value) {
    std::vector<std::pair<int, const Variable*>> ranked;
    for (const Variable& variable : inputs_.variables) {
      int similarity = StateSimilarity(value.name, variable.name);
      if (value.group == nullptr && IsInMessage(*value.column)) similarity = 0;
      if (!variable.is_operator || similarity == kSameName) ranked.emplace_back(similarity, &variable);
    }
    std::ranges::stable_sort(ranked, std::greater<>(), &std::pair<int, const Variable*>::first);
    const bool may_be_guessed = MayBeGuessed(value);
    bool has_name = false;
    for (const auto& [similarity, variable] : ranked) {
      const Role role = value.is_result                  ? Role::kResult
                        : similarity >= kNamedSimilarity ? Role::kNamed
                        : similarity >= kWeakSimilarity  ? Role::kSimilar
                                                         : Role::kUnnamed;
      if (role == Role::kUnnamed && (has_name || !may_be_guessed)) return;
      const bool is_added = AddVariable(value, *variable, role);
      if (is_added && similarity == kSameName && !value.is_result) return;
      has_name = has_name || (is_added && role != Role::kUnnamed);
    }
  }

  bool AddVariable(const LoggedValue& value, const Variable& variable, Role role) {
    bool is_added = false;
    std::vector<Index> indexes = value.group != nullptr ? LoggedIndexes(*value.group, variable) : IndexesOf(variable);
    if (value.group == nullptr && MayBeFunction(*value.column) && !variable.keys.empty()) {
      const bool is_collection = variable.type == Variable::Type::kSet || variable.type == Variable::Type::kSequence;
      if (!variable.is_operator) indexes.insert(is_collection ? indexes.end() : indexes.begin(), Index());
    }
    if (role == Role::kUnnamed && indexes.size() > 1) indexes.resize(1);
    for (std::size_t i = 0; i < indexes.size(); ++i) {
      const std::size_t depth = indexes[i].keys.size();
      const Variable::Type type = depth == variable.keys.size()  ? variable.type
                                  : depth < variable.keys.size() ? Variable::Type::kRecord
                                                                 : Variable::Type::kUnknown;
      for (const Relation& relation : RelationsFor(value, type, role)) {
        const Variable::Type wanted = relation.is_about_element ? Variable::Type::kUnknown : type;
        for (const Reading& reading : ReadingsFor(value, wanted)) {
          if (!reading.of_state.empty() && !relation.text.ends_with(" = %2") && !relation.text.ends_with(" = %2)"))
            continue;
          const std::vector<std::string> parts = {
              reading.StateText(variable.TextAt(indexes[i].keys, false)),
              reading.StateText(variable.TextAt(indexes[i].keys, true)),
              value.column != nullptr ? reading.FieldText(value.column->expression) : ""};
          const std::string form = Listed(
              {variable.name, std::to_string(i), std::string(relation.text), reading.of_field, reading.of_state});
          const std::string nothing = value.is_result ? ValueOfNull(value, variable) : "";
          if (!nothing.empty())
            Add(value, role, form + nothing, Filled(relation.text, parts), reading, parts[0] + " = " + nothing);
          LoggedField& field = Add(value, role, form, Filled(relation.text, parts), reading);
          if (!std::exchange(is_added, true)) NoteKeys(variable, indexes[i], field);
        }
      }
    }
    return is_added;
  }

  [[nodiscard]] std::vector<Reading> ReadingsFor(const LoggedValue& value, Variable::Type type) const {
    if (value.column == nullptr) return std::vector<Reading>(1);
    return readings_.Of(value.group != nullptr || value.is_result ? *value.column : WholeColumn(*value.column), type);
  }

  static std::vector<Relation> RelationsFor(const LoggedValue& value, Variable::Type type, Role role) {
    if (value.group != nullptr) return RelationsOf(value.group->operation, type, value.column != nullptr);
    if (value.is_result || PathHasWord(*value.column, {"before", "pre", "old", "prev"})) return {kBefore, kAfter};
    return role == Role::kUnnamed ? std::vector<Relation>{kAfter} : std::vector<Relation>{kAfter, kBefore};
  }

  // What a null result stands for: the specification's Nil, or else the first value, if the log has nulls to confirm
  // it.
  [[nodiscard]] std::string ValueOfNull(const LoggedValue& value, const Variable& variable) const {
    const std::string nothing = NameOfNothing(inputs_.spec());
    return !nothing.empty() || value.column->values.size() == value.events.size() ? nothing : variable.initial;
  }

  // The keys that the entries give. All arguments but the last are keys too, as in put(key, value).
  [[nodiscard]] std::vector<Index> LoggedIndexes(const ChangeGroup& group, const Variable& variable) const {
    std::vector<const Column*> columns;
    columns.reserve(group.keys.size() + group.arguments.size());
    for (const Column& key : group.keys) columns.push_back(&key);
    for (std::size_t i = 0; i + 1 < group.arguments.size(); ++i) columns.push_back(&group.arguments[i]);
    if (columns.empty()) {
      std::vector<Index> indexes = IndexesOf(variable);
      if (!variable.keys.empty() && !variable.is_operator) indexes.emplace_back();
      return indexes;
    }
    std::vector<Index> indexes(2);
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const auto readings = KeyReadings(*columns[i], i < variable.keys.size() ? variable.keys[i] : Domain());
      for (const auto& [index, column] : {std::pair(0, readings.front()), std::pair(1, readings.back())}) {
        indexes[index].keys.push_back(column->expression);
        indexes[index].columns.push_back(column);
      }
    }
    if (indexes[0].keys == indexes[1].keys) indexes.pop_back();
    return indexes;
  }

  // The line's node, or arguments of the rule.
  [[nodiscard]] std::vector<Index> IndexesOf(const Variable& variable) const {
    if (variable.keys.empty()) return std::vector<Index>(1);
    std::vector<Index> indexes = {{}};
    for (const Domain& domain : variable.keys) {
      std::vector<Index> longer;
      for (const Index& index : indexes) {
        for (const auto& [key, column] : KeysOf(domain)) {
          if (std::ranges::count(index.keys, key) > 0 || longer.size() == 3) continue;
          longer.push_back(index);
          longer.back().keys.push_back(key);
          longer.back().columns.push_back(column);
        }
      }
      if (longer.empty()) return indexes[0].keys.empty() ? longer : indexes;
      indexes = std::move(longer);
    }
    return indexes;
  }

  [[nodiscard]] std::vector<std::pair<std::string, const Column*>> KeysOf(const Domain& domain) const {
    std::vector<std::pair<std::string, const Column*>> keys;
    for (std::size_t p = 0; p < rule_->arguments.size(); ++p) {
      const Parameter& parameter = rule_->action->parameters[p];
      const bool is_other_set = parameter.domain.constant && domain.constant != parameter.domain.constant;
      const bool is_other_type = parameter.domain.type != Domain::Type::kUnknown &&
                                 domain.type != Domain::Type::kUnknown && parameter.domain.type != domain.type;
      if (parameter.fields.empty() && !(domain.constant && is_other_set) && !is_other_type)
        keys.emplace_back(rule_->ArgumentText(p), nullptr);
    }
    for (const Column& column : rule_->kind->columns) {
      const bool is_named_like_set =
          domain.constant &&
          Similarity(column.name, inputs_.spec().constants[domain.constant->index].name) == kSameName;
      if ((!IsNodeName(column) && !is_named_like_set) || column.DistinctScalars().empty() || column.IsUnder("return") ||
          rule_->IsArgument(column))
        continue;
      for (const Column* const reading : KeyReadings(column, domain)) keys.emplace_back(reading->expression, reading);
    }
    return keys;
  }

  void NoteKeys(const Variable& variable, const Index& index, LoggedField& field) const {
    if (field.keys.contains(rule_index_)) return;
    auto& keys = field.keys[rule_index_];
    for (std::size_t i = 0; i < std::min(index.columns.size(), variable.keys.size()); ++i) {
      const std::optional<resolve::ConstantId>& constant = variable.keys[i].constant;
      if (index.columns[i] != nullptr && constant) keys.emplace_back(*constant, *index.columns[i]);
    }
  }

  LoggedField& Add(const LoggedValue& value, Role role, const std::string& form, const std::string& comparison,
                   const Reading& reading, const std::string& if_absent = "TRUE") {
    // Each operation has a result of its own.
    auto field = std::ranges::find_if(fields_, [&](const LoggedField& one) {
      return one.name == value.field && (!value.is_result || one.events.contains(rule_index_));
    });
    if (field == fields_.end()) field = fields_.insert(field, {value.field, role});
    field->role = std::min(field->role, role);
    field->events[rule_index_] = value.events;
    field->presence[rule_index_] = value.presence;
    const std::size_t count = std::ranges::count_if(
        field->candidates, [&](const Candidate& one) { return one.by_rule.contains(rule_index_); });
    if (count >= (role == Role::kUnnamed ? kUnnamedCandidatesMax : kCandidatesMax)) return *field;
    std::string formula = value.group != nullptr ? value.group->scope + comparison : comparison;
    if (!value.presence.empty()) formula = "IF " + value.presence + " THEN " + formula + " ELSE " + if_absent;
    if (formula != comparison) formula = "(" + formula + ")";
    auto candidate = std::ranges::find(field->candidates, form, &Candidate::form);
    if (candidate == field->candidates.end()) candidate = field->candidates.insert(candidate, {form, {}});
    const std::string shown = value.group != nullptr ? comparison + " for " + value.field
                              : if_absent != "TRUE"  ? comparison + ", and " + if_absent + " for null"
                                                     : comparison;
    candidate->by_rule.emplace(rule_index_, Binding{formula, shown, value.field, reading.definition});
    return *field;
  }

  const Inputs& inputs_;
  Readings readings_;
  std::vector<Column> columns_;  // of the lines that an active rule takes
  const Rule* rule_ = nullptr;
  std::size_t rule_index_ = 0;
  std::vector<LoggedField> fields_;
};

}  // namespace

std::vector<LoggedField> ProposeBindings(const Inputs& inputs, const std::vector<Rule>& rules) {
  BindingProposer proposer(inputs, rules);
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (rules[i].is_active()) proposer.AddRule(rules[i], i);
  }
  return proposer.Take();
}

}  // namespace kelpie::init
