#include "checker/init/proposal/candidates.h"

#include <algorithm>
#include <functional>

#include "checker/init/proposal/element_sets.h"
#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using Role = LoggedField::Role;

constexpr std::size_t kCandidatesMax = 16;
constexpr std::size_t kUnnamedCandidatesMax = 10;
constexpr int kNamedSimilarity = 80;
constexpr int kWeakSimilarity = 60;

// The keys under which a variable is compared.
struct Index {
  std::vector<std::string> keys;
  std::vector<const Column*> columns = {};  // beside `keys`; null for an open argument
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
std::vector<Relation> RelationsOf(const std::string& operation, Type type, bool has_value) {
  using enum Type;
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
  return std::max(Similarity(logged, variable), Similarity(trace::Joined(words, "_"), variable) - 1);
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
  if (!column.as_integer || domain.type == Type::kName) return {&column};
  if (domain.type == Type::kInteger) return {column.as_integer.get()};
  if (!IntegerOf(column.values.begin()->second.text())) return {&column};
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

// One way to compare a value.
struct Comparison {
  std::string target;  // the name of what it is compared with
  std::string way;     // as in Candidate
  std::string text;
  Reading reading;
  const Variable* variable = nullptr;
  const Column* key = nullptr;
  ElementSet elements = {};  // if the text is about one of them
  std::string if_absent = "TRUE";
};

// The fields of a record that are named like the column, the most similar first.
std::vector<std::string> PartsLike(const Column& column, const FieldTypes& fields) {
  const auto similarity = [&](const std::string& part) { return PartSimilarity(column, fields, part); };
  std::vector<std::string> parts;
  for (const auto& [part, type] : fields) {
    if (similarity(part) > 0) parts.push_back(part);
  }
  std::ranges::stable_sort(parts, std::greater<>(), similarity);
  return parts;
}

bool IsInState(const Column& column) {
  return PathHasWord(column, {"state", "vars", "variables"}) && !IsInMessage(column);
}

class BindingProposer {
 public:
  BindingProposer(const Inputs& inputs, const Readings& readings) : inputs_(inputs), readings_(readings) {}

  void AddRule(const Rule& rule, std::size_t index) {
    rule_ = &rule;
    rule_index_ = index;
    std::vector<std::size_t> events = rule.kind->lines;
    std::erase_if(events, [&](std::size_t event) { return !inputs_.envelope.events[event].is_complete; });
    for (const auto* const columns : {&rule.kind->columns, &rule.kind->optional}) {
      for (const Column& column : *columns) AddColumn(column, events);
    }
    for (const Column& column : rule.kind->selectors) {
      if (column.values.empty() || !readings_.IsWord(column.values.begin()->second.text())) continue;
      const LoggedValue value{column.expression, column.name, &column, events, ""};
      if (!AddParts(value)) AddElements(value, Role::kPart);
    }
    for (const ChangeList& list : inputs_.change_lists) {
      for (const ChangeGroup& group : list.groups) {
        std::vector<std::size_t> shared;
        std::ranges::set_intersection(group.lines, events, std::back_inserter(shared));
        if (shared.empty()) continue;
        const std::string keys = trace::Joined(std::vector<std::string>(group.keys.size(), "[*]"), "");
        AddState({trace::Joined({list.list.expression, " (", group.operation, " ", group.variable, keys, ")"}, ""),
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
    const bool is_everywhere = !inputs_.envelope.has_operations && column.values.size() == events.size();
    if (!is_everywhere) {
      value.presence = is_result ? column.PathTest(1) : column.PresenceTest(inputs_.envelope.events, events);
      for (const auto& [event, ignored] : column.values) value.events.push_back(event);
    }
    if (is_result || is_everywhere) value.events = events;
    const bool is_part = AddParts(value);
    if ((is_part && IsInMessage(column)) || rule_->IsArgument(column) || (column.position > 0 && !is_result)) return;
    const auto is_argument_in_it = [&](const Argument& argument) {
      return argument.whole != nullptr && IsPartOf(argument.whole->expression, column.expression);
    };
    if (std::ranges::any_of(rule_->arguments, is_argument_in_it)) return;
    // A record that merely holds the variables is none of them.
    const auto is_record = [&](const Variable& one) {
      return Similarity(one.name, column.name) == kSameName &&
             (one.type == Type::kRecord || (!one.keys.empty() && MayBeFunction(column)));
    };
    if (column.HasOnly(trace::ValueKind::kRecord) && IsOneOf(column.name, {"state", "vars", "variables"}) &&
        std::ranges::none_of(inputs_.variables, is_record))
      return;
    const bool has_name = AddState(value);
    if (!is_part && !AddElements(value, Role::kPart) && !has_name &&
        (is_result || (Varies(WholeColumn(column)) && !IsInMessage(column))))
      AddElements(value, is_result ? Role::kResult : Role::kUnnamed);
  }

  // Compares the field with a part of an open argument. Returns whether there is one.
  bool AddParts(const LoggedValue& value) {
    const Column& column = *value.column;
    bool is_part = false;
    for (std::size_t p = 0; p < rule_->arguments.size() && !IsInState(column) && rule_->others.empty(); ++p) {
      const Parameter& parameter = rule_->action->parameters[p];
      const Column* const whole = rule_->arguments[p].whole;
      if (whole != nullptr) continue;
      for (const std::string& part : PartsLike(column, parameter.fields)) {
        is_part = true;
        for (const Reading& reading : readings_.Of(WholeColumn(column), parameter.fields.at(part))) {
          const std::string target = reading.StateText(parameter.open_name + "." + part);
          Add(value, Role::kPart, {part, "", target + " = " + reading.FieldText(column.expression), reading});
        }
      }
    }
    return is_part;
  }

  [[nodiscard]] bool MayWrite(const Variable& variable) const {
    const auto writes = [&](const Rule& rule) { return rule.action == nullptr || variable.IsWrittenBy(*rule.action); };
    return writes(*rule_) || std::ranges::any_of(rule_->others, writes);
  }

  // Compares the field with an element of a collection, or with a part of one. For Role::kPart the names must match.
  bool AddElements(const LoggedValue& value, Role role) {
    const Column& column = *value.column;
    const auto is_record = [](const Parameter& parameter) { return !parameter.fields.empty(); };
    const bool is_handler = rule_->action != nullptr && std::ranges::any_of(rule_->action->parameters, is_record);
    if (IsInState(column) || column.DistinctScalars().empty() ||
        (is_handler && (IsInMessage(column) || role != Role::kPart)))
      return false;
    bool is_added = false;
    for (const Variable& variable : inputs_.variables) {
      const Elements& elements = variable.elements;
      if (elements.form == Elements::Form::kNone || !MayWrite(variable)) continue;
      std::vector<std::string> parts = PartsLike(column, elements.fields);
      if (role != Role::kPart) {
        if (!elements.fields.empty() && IsNodeName(column) && !rule_->arguments.empty()) continue;
        for (const auto& [part, type] : elements.fields) parts.push_back(part);
        if (parts.empty()) parts.emplace_back();
      }
      for (const std::string& part : parts) is_added |= AddElement(value, role, variable, part);
    }
    return is_added;
  }

  // An empty `part` is the whole element.
  bool AddElement(const LoggedValue& value, Role role, const Variable& variable, const std::string& part) {
    const resolve::ResolvedSpec& spec = inputs_.spec();
    const std::string element = FreshName(spec, "element");
    const auto lacks_part = [&](resolve::ExprId id) { return std::ranges::count(spec.expr(id).fields, part) == 0; };
    const std::string test = std::ranges::any_of(variable.elements.constructors, lacks_part)
                                 ? "\"" + part + "\" \\in DOMAIN " + element + " /\\ "
                                 : "";
    const std::vector<Reading>& readings =
        ReadingsFor(value, part.empty() ? variable.elements.type : variable.elements.fields.at(part));
    const std::vector<Index> indexes = IndexesOf(variable, true);
    const auto set_of = rule_->evidence == Rule::Evidence::kObservation ? PresentElements : MovedElements;
    const std::string target = part.empty() ? element : element + "." + part;
    bool is_added = false;
    for (std::size_t i = 0; i < indexes.size() && indexes[i].keys.size() == variable.keys.size(); ++i) {
      for (const Reading& reading : readings) {
        Add(value, role,
            {part, variable.name + std::to_string(i),
             test + reading.StateText(target) + " = " + reading.FieldText(value.column->expression), reading, &variable,
             nullptr, set_of(spec, variable, indexes[i].keys)});
        is_added = true;
      }
    }
    return is_added;
  }

  // The values of all lines if they are of one kind, so that the rules share one reading.
  [[nodiscard]] const Column& WholeColumn(const Column& column) const {
    const std::vector<Column>& columns = inputs_.envelope.columns;
    const auto found = std::ranges::find(columns, column.expression, &Column::expression);
    return found != columns.end() && found->HasOnly(column.values.begin()->second.kind()) ? *found : column;
  }

  static bool Varies(const Column& column) {
    if (column.values.size() < 3 || column.DistinctScalars().size() == 1) return false;
    const trace::Value& last = column.values.rbegin()->second;
    // One line among many may be a header.
    const auto begin = std::next(column.values.begin(), column.values.size() > 20 ? 1 : 0);
    return std::any_of(begin, column.values.end(), [&](const auto& entry) { return !(entry.second == last); });
  }

  // A field without a similar name has to vary, or any variable that does not change would explain it.
  [[nodiscard]] bool MayBeGuessed(const LoggedValue& value) const {
    if (value.column == nullptr || value.column->HasOnly(trace::ValueKind::kRecord)) return false;
    const Column& column = value.group != nullptr ? *value.column : WholeColumn(*value.column);
    return Varies(column) && !IsNodeName(column) && !IsInMessage(column) &&
           !IsOneOf(column.name, {"seq", "index", "id", "line", "text", "msg", "message"});
  }

  // Returns whether a name supports a comparison.
  bool AddState(const LoggedValue& value) {
    std::vector<std::pair<int, const Variable*>> ranked;
    for (const Variable& variable : inputs_.variables) {
      int similarity = StateSimilarity(value.name, variable.name);
      if (!variable.field.empty())
        similarity = std::max(Similarity(value.name, variable.field),
                              Similarity(value.name, variable.name + " " + variable.field));
      if (value.group == nullptr && IsInMessage(*value.column)) similarity = 0;
      if ((variable.is_operator || !variable.field.empty()) && similarity < kSameName) continue;
      if (variable.is_operator && trace::Joined(WordsOf(value.name), "") != trace::Joined(WordsOf(variable.name), ""))
        continue;
      // A field of a record yields to a variable with a similar name. Without a name, what the step changes comes
      // first.
      if (!variable.field.empty()) similarity = kWeakSimilarity;
      ranked.emplace_back(similarity == 0 && MayWrite(variable) ? 1 : similarity, &variable);
    }
    std::ranges::stable_sort(ranked, std::greater<>(), &std::pair<int, const Variable*>::first);
    const bool may_be_guessed = MayBeGuessed(value);
    bool has_name = false;
    for (const auto& [similarity, variable] : ranked) {
      const Role role = value.is_result                  ? Role::kResult
                        : similarity >= kNamedSimilarity ? Role::kNamed
                        : similarity >= kWeakSimilarity  ? Role::kSimilar
                                                         : Role::kUnnamed;
      if (role == Role::kUnnamed && (has_name || !may_be_guessed)) break;
      const bool is_added = AddVariable(value, *variable, role);
      if (is_added && similarity == kSameName && !value.is_result) return true;
      has_name = has_name || (is_added && role != Role::kUnnamed);
    }
    return has_name && !value.is_result;
  }

  bool AddVariable(const LoggedValue& value, const Variable& variable, Role role) {
    bool is_added = false;
    std::vector<Index> indexes = value.group != nullptr ? LoggedIndexes(*value.group, variable) : IndexesOf(variable);
    if (value.group == nullptr && MayBeFunction(*value.column) && !variable.keys.empty()) {
      const bool is_collection = variable.type == Type::kSet || variable.type == Type::kSequence;
      if (!variable.is_operator) indexes.insert(is_collection ? indexes.end() : indexes.begin(), Index());
    }
    if (role == Role::kUnnamed && indexes.size() > 1) indexes.resize(1);
    for (std::size_t i = 0; i < indexes.size(); ++i) {
      const std::size_t depth = indexes[i].keys.size();
      if (!variable.field.empty() && depth != variable.keys.size()) continue;
      const Type type = depth == variable.keys.size()  ? variable.type
                        : depth < variable.keys.size() ? Type::kRecord
                                                       : Type::kUnknown;
      std::vector<Relation> relations = RelationsFor(value, type, role);
      if (role == Role::kUnnamed && value.group == nullptr && type == Type::kInteger && rule_->action != nullptr &&
          MayWrite(variable))
        relations.insert(relations.end(), {{"%1 = %0 + %2"}, {"%1 = %0 - %2"}});
      for (const Relation& relation : relations) {
        const bool needs_sequence = relation.is_about_element && relation.text.find("DOMAIN") == std::string_view::npos;
        if (needs_sequence && variable.elements.form == Elements::Form::kBag) continue;
        const Type wanted = relation.is_about_element ? Type::kUnknown : type;
        for (const Reading& reading : ReadingsFor(value, wanted)) {
          if (!reading.of_state.empty() && !relation.text.ends_with(" = %2") && !relation.text.ends_with(" = %2)"))
            continue;
          const std::vector<std::string> parts = {
              reading.StateText(variable.TextAt(indexes[i].keys, false)),
              reading.StateText(variable.TextAt(indexes[i].keys, true)),
              value.column != nullptr ? reading.FieldText(value.column->expression) : ""};
          const Comparison comparison{variable.name + variable.field,
                                      std::to_string(i) + std::string(relation.text),
                                      Filled(relation.text, parts),
                                      reading,
                                      &variable,
                                      depth == 0 ? nullptr : indexes[i].columns[0]};
          if (const std::string nothing = value.is_result ? ValueOfNull(value, variable) : ""; !nothing.empty()) {
            Comparison with_null = comparison;
            with_null.target += nothing;
            with_null.if_absent = parts[0] + " = " + nothing;
            Add(value, role, with_null);
          }
          LoggedField& field = Add(value, role, comparison);
          if (!std::exchange(is_added, true)) NoteKeys(variable, indexes[i], value.group, field);
        }
      }
    }
    return is_added;
  }

  [[nodiscard]] std::vector<Reading> ReadingsFor(const LoggedValue& value, Type type) const {
    if (value.column == nullptr) return std::vector<Reading>(1);
    return readings_.Of(value.group != nullptr || value.is_result ? *value.column : WholeColumn(*value.column), type);
  }

  static std::vector<Relation> RelationsFor(const LoggedValue& value, Type type, Role role) {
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

  // The line's node, or arguments of the rule. The receiver of a message comes first for a mailbox.
  [[nodiscard]] std::vector<Index> IndexesOf(const Variable& variable, bool is_mailbox = false) const {
    if (variable.keys.empty()) return std::vector<Index>(1);
    std::vector<Index> indexes = {{}};
    for (const Domain& domain : variable.keys) {
      std::vector<Index> longer;
      for (const Index& index : indexes) {
        for (const auto& [key, column] : KeysOf(domain, is_mailbox)) {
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

  [[nodiscard]] std::vector<std::pair<std::string, const Column*>> KeysOf(const Domain& domain, bool is_mailbox) const {
    std::vector<std::pair<std::string, const Column*>> keys;
    for (const Column& column : rule_->kind->columns) {
      const Column* const reading = KeyReadings(column, domain).front();
      if (is_mailbox && Similarity(column.name, "to") > kWeakSimilarity)
        keys.emplace_back(reading->expression, reading);
    }
    for (std::size_t p = 0; p < rule_->arguments.size(); ++p) {
      if (rule_->arguments[p].is_open() && !rule_->others.empty()) continue;
      const Parameter& parameter = rule_->action->parameters[p];
      const bool is_other_set = parameter.domain.constant && domain.constant != parameter.domain.constant;
      const bool is_other_type = parameter.domain.type != Type::kUnknown && domain.type != Type::kUnknown &&
                                 parameter.domain.type != domain.type;
      if (parameter.fields.empty() && !(domain.constant && is_other_set) && !is_other_type)
        keys.emplace_back(rule_->ArgumentText(p), rule_->arguments[p].whole);
    }
    for (const Column& column : rule_->kind->columns) {
      const bool is_named_like_set =
          domain.constant &&
          Similarity(column.name, inputs_.spec().constants[domain.constant->index].name) == kSameName;
      const std::set<std::string>& values = column.DistinctScalars();
      const bool is_in_set = column.HasOnly(trace::ValueKind::kString) &&
                             std::ranges::includes(domain.listed, values) && rule_->action == nullptr;
      if ((!IsNodeName(column) && !is_named_like_set && !is_in_set) || values.empty() || column.IsUnder("return") ||
          (rule_->others.empty() && rule_->IsArgument(column)))
        continue;
      for (const Column* const reading : KeyReadings(column, domain)) keys.emplace_back(reading->expression, reading);
    }
    return keys;
  }

  void NoteKeys(const Variable& variable, const Index& index, const ChangeGroup* group, LoggedField& field) const {
    if (field.keys.contains(rule_index_)) return;
    auto& keys = field.keys[rule_index_];
    if (group != nullptr && group->keys.empty() && group->arguments.size() < 2) group = nullptr;
    if (group == nullptr && rule_->action != nullptr) return;
    for (std::size_t i = 0; i < std::min(index.columns.size(), variable.keys.size()); ++i) {
      const std::optional<resolve::ConstantId>& constant = variable.keys[i].constant;
      if (index.columns[i] != nullptr && constant)
        keys.emplace_back(*constant, FieldValues{rule_->kind, index.columns[i], group});
    }
  }

  LoggedField& Add(const LoggedValue& value, Role role, const Comparison& proposed) {
    const auto& [target, way, comparison, reading, variable, key, elements, if_absent] = proposed;
    const std::string form = trace::Joined({target, way, reading.of_field, reading.of_state});
    // Each operation has a result of its own.
    auto field = std::ranges::find_if(fields_, [&](const LoggedField& one) {
      return one.name == value.field && (!value.is_result || one.events.contains(rule_index_));
    });
    if (field == fields_.end()) field = fields_.insert(field, {value.field, role});
    // Candidates that only the type supports would inherit the evidence of a name.
    if (field->role == Role::kUnnamed && role != Role::kUnnamed) *field = {value.field, role};
    if (field->role != Role::kUnnamed && role == Role::kUnnamed) return *field;
    field->role = std::min(field->role, role);
    field->events[rule_index_] = value.events;
    field->presence[rule_index_] = value.presence;
    const std::size_t count = std::ranges::count_if(
        field->candidates, [&](const Candidate& one) { return one.by_rule.contains(rule_index_); });
    if (count >= (role == Role::kUnnamed ? kUnnamedCandidatesMax : kCandidatesMax)) return *field;
    std::string formula = value.group != nullptr ? "\\A " + value.group->binder + " : " + value.group->entry +
                                                       value.group->test + " => " + comparison
                                                 : comparison;
    if (!value.presence.empty()) formula = "IF " + value.presence + " THEN " + formula + " ELSE " + if_absent;
    if (formula != comparison) formula = "(" + formula + ")";
    auto candidate = std::ranges::find(field->candidates, form, &Candidate::form);
    if (candidate == field->candidates.end()) candidate = field->candidates.insert(candidate, {form, {}, way});
    const std::string shown = value.group != nullptr ? comparison + " for " + value.field
                              : if_absent != "TRUE"  ? comparison + ", and " + if_absent + " for null"
                                                     : comparison;
    const std::string binder =
        elements.text.empty() ? "" : "\\E " + FreshName(inputs_.spec(), "element") + " \\in " + elements.text + " : ";
    candidate->by_rule.emplace(rule_index_, Binding{formula,
                                                    binder + shown,
                                                    value.field,
                                                    {reading.definition, elements.definition},
                                                    binder,
                                                    variable,
                                                    {rule_->kind, value.column, value.group},
                                                    key,
                                                    reading.of_field});
    return *field;
  }

  const Inputs& inputs_;
  const Readings& readings_;
  const Rule* rule_ = nullptr;
  std::size_t rule_index_ = 0;
  std::vector<LoggedField> fields_;
};

}  // namespace

bool Candidate::is_value_after_step() const { return way.ends_with(kAfter.text); }

std::vector<LoggedField> ProposeBindings(const Inputs& inputs, const Readings& readings,
                                         const std::vector<Rule>& rules) {
  BindingProposer proposer(inputs, readings);
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (rules[i].is_active()) proposer.AddRule(rules[i], i);
  }
  return proposer.Take();
}

}  // namespace kelpie::init
