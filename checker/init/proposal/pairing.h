// Pairs kinds of lines with actions, and their fields with the parameters.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checker/init/log/kinds.h"
#include "checker/init/spec/actions.h"
#include "checker/init/spec/variables.h"

namespace kelpie::init {

struct Argument {
  const Column* whole = nullptr;  // null: no field gives the argument
  std::string text = {};          // if not empty, it is written in place of the field

  [[nodiscard]] bool is_open() const { return whole == nullptr && text.empty(); }
};

// The values of a field in the lines of one kind.
struct FieldValues {
  const Kind* kind = nullptr;  // null: in all lines
  const Column* column = nullptr;
  const ChangeGroup* group = nullptr;  // if the column is one of its entries
};

// A conjunct of a rule that compares a field with the state or with a part of an argument.
struct Binding {
  std::string formula;
  std::string comparison;                     // the formula without its tests and quantifier, for people
  std::string field;                          // its expression
  std::vector<std::string> definitions = {};  // of the operators that it applies; some may be empty
  std::string binder = {};  // the \E over elements that precedes the formula; the bindings of a rule share it
  const Variable* variable = nullptr;  // null: it compares a part of an argument
  FieldValues values = {};
  const Column* key = nullptr;  // the field that gives the variable's first key
  std::string conversion = {};  // the operator that is applied to the field
};

// A binding that the replay did not confirm. The module has it as a comment.
struct Unconfirmed {
  Binding binding;
  std::string note;
};

// Points into the kinds and the actions that it was made from.
struct Rule {
  // kState: the lines give the state but no action, so the rule allows any step. kObservation: and they change nothing.
  enum class Evidence : std::uint8_t { kNone, kName, kReplay, kState, kObservation };

  const Kind* kind = nullptr;
  const Action* action = nullptr;  // without evidence: the most likely one, or null
  std::vector<Argument> arguments;
  Evidence evidence = Evidence::kNone;
  std::string extra_condition = {};  // begins with a conjunction sign unless it is empty
  std::vector<Binding> bindings = {};
  std::vector<Unconfirmed> unconfirmed = {};
  // Fields that index a variable, each with the constant that is the variable's domain.
  std::vector<std::pair<resolve::ConstantId, FieldValues>> keys = {};
  // Of a rule that is not active: the fields whose values a set needs once the user completes the rule.
  std::vector<std::pair<resolve::ConstantId, FieldValues>> later_elements = {};
  std::vector<Rule> others = {};  // further actions that a line may be, with their arguments
  bool may_be_step = false;       // it is not active, and the user has to decide whether its lines are noise

  [[nodiscard]] bool is_active() const { return evidence != Evidence::kNone; }
  // The leaf actions that it names, also through a process.
  [[nodiscard]] std::set<std::string> Leaves() const;
  // Those that a field gives, wholly or in part.
  [[nodiscard]] std::size_t KnownArgumentCount() const;
  [[nodiscard]] bool IsArgument(const Column& column) const;
  [[nodiscard]] std::string ArgumentText(std::size_t index) const;
};

// How similar a field of the log is to a field of a record. A letter that begins all fields of the record, as
// in msource and mdest, does not count.
[[nodiscard]] int PartSimilarity(const Column& column, const FieldTypes& fields, const std::string& field);

// The rule that reads `kind` as `action`, without evidence.
[[nodiscard]] Rule PairArguments(const Kind& kind, const Action& action);

// The fields that may give one argument of the rule and give no other, the most likely first. Limit: 4.
[[nodiscard]] std::vector<const Column*> FieldsForArgument(const Rule& rule, std::size_t index);

// The rule with other fields for the arguments whose names do not match theirs. Limit: 12.
[[nodiscard]] std::vector<Rule> WithOtherArguments(const Rule& rule);

// One rule for each kind. It is active if the kind and the action are each other's single best match by name.
[[nodiscard]] std::vector<Rule> PairByName(const std::vector<Kind>& kinds, const std::vector<Action>& actions);

}  // namespace kelpie::init
