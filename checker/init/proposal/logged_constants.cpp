#include "checker/init/proposal/logged_constants.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

// A formula about `event`, as one about a line of LogLines. A call and a return are lines of their own there.
std::string AboutLine(const std::string& formula, const std::string& line, bool has_operations) {
  std::string text;
  bool is_in_string = false;
  for (std::size_t at = 0; at < formula.size();) {
    std::size_t length = is_in_string && formula[at] == '\\' ? 2 : 1;
    bool is_event = false;
    const bool may_begin_name =
        !is_in_string && (at == 0 || (!IsWordCharacter(formula[at - 1]) && formula[at - 1] != '.'));
    for (const std::string name : {"event", "event.call", "event.return"}) {
      if (!may_begin_name || (is_event && !has_operations) || !IsPartOf(formula.substr(at, name.size() + 1), name))
        continue;
      is_event = true;
      length = name.size();
    }
    is_in_string ^= formula[at] == '"';
    text += is_event ? line : formula.substr(at, length);
    at += length;
  }
  return WithFileFrom(std::move(text), line);
}

// Outside of a rule, reading an absent field is an error. Returns the tests before and after the kind's condition.
std::pair<std::string, std::string> PresenceOf(const FieldValues& field, bool has_operations) {
  std::vector<std::string> tests;
  const auto add = [&](const Column& column) {
    for (std::size_t i = has_operations ? 1 : 0; i < column.path.size(); ++i) {
      const std::string test = LiteralOf(column.path[i].key).value_or("") + " \\in DOMAIN " + column.path[i].parent;
      if (std::ranges::count(tests, test) == 0) tests.push_back(test);
    }
  };
  if (field.kind != nullptr) std::ranges::for_each(field.kind->selectors, add);
  const auto count = std::ssize(tests);
  add(field.group != nullptr ? field.group->list : *field.column);
  return {trace::Joined({tests.begin(), tests.begin() + count}, " /\\ "),
          trace::Joined({tests.begin() + count, tests.end()}, " /\\ ")};
}

// The set of the values that the fields have anywhere in the log.
std::string LoggedValuesText(const Inputs& inputs, const std::vector<FieldValues>& fields) {
  const bool has_operations = inputs.envelope.has_operations;
  std::map<std::tuple<std::string, std::string, std::string>, std::set<std::string>> conditions;
  for (const FieldValues& field : fields) {
    std::string values = "{" + field.column->expression + "}";
    if (const ChangeGroup* const group = field.group)
      values = trace::Joined(
          {"UNION {", group->entry, "IF ", group->test, " THEN ", values, " ELSE {} : ", group->binder, "}"}, "");
    const auto [before, after] = PresenceOf(field, has_operations);
    conditions[{before, after, values}].insert(field.kind != nullptr ? field.kind->condition : "TRUE");
  }
  std::vector<std::string> sets;
  for (const auto& [parts, of_kinds] : conditions) {
    const auto& [before, after, values] = parts;
    std::string kinds = "(" + trace::Joined(of_kinds, ") \\/ (") + ")";
    std::vector<std::string> tests = {before, of_kinds.size() == 1 ? *of_kinds.begin() : "(" + kinds + ")", after};
    std::erase_if(tests, [](const std::string& test) { return test.empty() || test == "TRUE"; });
    sets.push_back("(IF " + trace::Joined(tests, " /\\ ") + "\n     THEN " + values + " ELSE {})");
  }
  const std::string line = FreshName(inputs.spec(), "line");
  const std::string position = FreshName(inputs.spec(), "position");
  return "UNION {LET " + line + " == LogLines[" + position + "] IN\n    " +
         AboutLine(trace::Joined(sets, " \\cup\n    "), line, has_operations) + "\n    : " + position +
         " \\in DOMAIN LogLines}";
}

// A mapping writes a model value as a string.
std::string MappingTextOf(const trace::Value& value) {
  return LiteralOf(value).value_or("{" + trace::Joined(value.elements(), ", ", MappingTextOf) + "}");
}

}  // namespace

std::string LoggedConstantText(const Inputs& inputs, const ConstantProposal& constant) {
  const ConstantOrigin& origin = constant.origin;
  const std::string values = LoggedValuesText(inputs, origin.fields);
  const std::string base = MappingTextOf(origin.base);
  const std::string head = constant.definition + " ==\n  ";
  if (origin.form == ConstantOrigin::Form::kAll) return head + (base == "{}" ? "" : base + " \\cup ") + values + "\n";
  const std::string seen = FreshName(inputs.spec(), "seen");
  const std::string one = FreshName(inputs.spec(), "one");
  const std::string binder = one + " \\in " + seen;
  const std::string let = head + "LET " + seen + " == " + values + "\n  ";
  if (origin.form == ConstantOrigin::Form::kGreatest) {
    const std::string sets = FreshName(inputs.spec(), "Sets");
    const std::string offset = (origin.offset < 0 ? " - " : " + ") + std::to_string(std::abs(origin.offset));
    return let + "    " + sets + " == INSTANCE FiniteSetsExt\n  IN " + sets + "!Max({" + base + "} \\cup " +
           (origin.offset == 0 ? seen : "{" + one + offset + " : " + binder + "}") + ")\n";
  }
  const std::string nth = FreshName(inputs.spec(), "nth");
  const std::string stated =
      origin.base.kind() == trace::ValueKind::kSet
          ? "UNION {{" + one + "[" + nth + "] : " + nth + " \\in DOMAIN " + one + "} : " + binder + "}"
          : "CHOOSE " + binder + " : TRUE";
  return let + "IN IF " + seen + " = {} THEN " + base + " ELSE " + stated + "\n";
}

}  // namespace kelpie::init
