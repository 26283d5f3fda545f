#include "tests/semantics/oracle/generator/action_writer.h"

#include <algorithm>
#include <utility>

namespace kelpie::oracle {

namespace {

std::string WithArguments(const std::string& name, const std::vector<std::string>& arguments) {
  return arguments.empty() ? name : name + "(" + Join(arguments, ", ") + ")";
}

std::string Parenthesized(const std::vector<std::string>& parts, const std::string& junction) {
  return "(" + Join(parts, " " + junction + " ") + ")";
}

std::string DisjunctionList(const std::vector<std::string>& parts) {
  return parts.size() == 1 ? " " + parts.front() : "\n  \\/ " + Join(parts, "\n  \\/ ");
}

// The set of all values of one binder, or of all pairs of two.
std::string Product(const std::vector<Binder>& binders, const Spelling& spelling) {
  const std::string first = Print(binders[0].domain, spelling);
  return binders.size() == 1 ? first : Format(R"(($0 \X $1))", {first, Print(binders[1].domain, spelling)});
}

// One disjunct for each possible value of each binder.
std::string Unroll(std::vector<Binder> binders, const Spelling& spelling,
                   const std::function<std::string(const Spelling&)>& body) {
  if (binders.empty()) return body(spelling);
  const Binder binder = binders.back();
  binders.pop_back();
  std::vector<std::string> parts;
  for (const Value& value : binder.superset.items()) {
    Spelling inner = spelling;
    inner.texts[binder.name] = value.ToTla();
    const std::string text = Unroll(binders, inner, body);
    const bool is_constant = binder.domain.op == Op::kLiteral;
    parts.push_back(
        is_constant ? text : Format(R"(($0 \in $1 /\ $2))", {value.ToTla(), Print(binder.domain, spelling), text}));
  }
  return Parenthesized(parts, "\\/");
}

}  // namespace

std::string HelperDefinitions() {
  return R"(Mix(left, right) == (2 * left - right) % 3
Prepend(items, item) == <<item>> \o items
SmallNat == 0..2
Set(target, value) == target' = value
Same(left, right) == left = right
Do(Act) == Act
When(condition, Act) == condition /\ Act
ForSome(Values, Act(_)) == \E element \in Values : Act(element)
RECURSIVE After(_, _)
After(rounds, Act) == IF rounds = 0 THEN Act ELSE After(rounds - 1, Act)
)";
}

ActionWriter::ActionWriter(const System& system, Draft& draft) : system_(system), draft_(draft) {
  const bool is_factored = draft.Applies("clock", "factored out of several actions");
  for (const Action& action : system.actions) {
    clock_places_[action.name] =
        is_factored ? "factored" : draft.Choose("clock", {"inside", "beside the action", "beside the quantifier"});
  }
}

// --- quantifiers

std::string ActionWriter::QuantifyVisibly(const std::string& style, const std::vector<Binder>& binders,
                                          const Spelling& spelling, const std::string& body) {
  const bool is_pair = binders.size() == 2;
  const std::vector<std::string> parts = {binders[0].name, Print(binders[0].domain, spelling),
                                          is_pair ? binders[1].name : draft_.Fresh("spare"),
                                          is_pair ? Print(binders[1].domain, spelling) : "{0}", body};
  if (style == "joint") return Format(R"((\E $0 \in $1, $2 \in $3 : $4))", parts);
  if (style == "tuple") return Format(R"((\E <<$0, $2>> \in $1 \X $3 : $4))", parts);
  if (style == "tuple of a set of pairs") {
    return Format(R"((\E <<$2, $0>> \in {<<e2, e1>> : e1 \in $1, e2 \in $3} : $4))", parts);
  }
  std::string text = body;
  for (const Binder& binder : binders) {
    std::string format = R"((\E $0 \in $1 : $2))";
    if (style == "RandomElement") format = R"(($1 # {} /\ \E $0 \in {RandomElement($1)} : $2))";
    if (style == "superset" && binder.superset.items().front().kind() == Value::Kind::kInt) {
      format = R"((\E $0 \in 0..2 : $0 \in $1 /\ $2))";
      if (draft_.may_override) {
        format = R"((\E $0 \in Nat : $0 \in $1 /\ $2))";
        draft_.overrides.insert("Nat <- SmallNat");
      }
    }
    text = Format(format, {binder.name, Print(binder.domain, spelling), text});
  }
  return text;
}

// `is_closed`: the text mentions no outer local, so that it may move into a definition of its own. The names that stay
// bound by an \E are added to `visible`.
std::string ActionWriter::Quantify(const std::vector<Binder>& binders, const Spelling& spelling, bool is_closed,
                                   const Body& body, std::set<std::string>& visible) {
  if (binders.empty()) return body(spelling);
  if (binders.size() > 2) {
    const Body rest = [&](const Spelling& inner) {
      return Quantify({binders.begin() + 1, binders.end()}, inner, false, body, visible);
    };
    return Quantify({binders.front()}, spelling, is_closed, rest, visible);
  }
  // $0: the set, $1: its element, $2: the body, $3: a fresh name.
  static const std::map<std::string, std::string> hiding_formats = {
      {"one variable for all", R"((\E $1 \in $0 : $2))"},
      {"LAMBDA", "ForSome($0, LAMBDA $1 : $2)"},
      {"operator as argument", "(LET $3($1) == $2 IN ForSome($0, $3))"},
      {"function of actions", R"((LET $3[$1 \in $0] == $2 IN \E key$3 \in $0 : $3[key$3]))"},
      {"recursion", R"(RECURSIVE $3(_) $3(rest$3) == IF rest$3 = {} THEN FALSE ELSE )"
                    R"(LET $1 == CHOOSE some \in rest$3 : TRUE IN $2 \/ $3(rest$3 \ {$1}))"}};
  std::vector<std::string> styles = {"nested", "joint", "tuple", "tuple of a set of pairs", "superset", "unrolled"};
  for (const auto& format : hiding_formats) styles.push_back(format.first);
  const bool is_drawn = draft_.may_draw && draft_.Applies("quantifier", "RandomElement");
  const std::string style = is_drawn ? "RandomElement" : draft_.Choose("quantifier", styles);
  if (style == "unrolled") return Unroll(binders, spelling, body);
  if (!hiding_formats.contains(style)) {
    for (const Binder& binder : binders) visible.insert(binder.name);
    return QuantifyVisibly(style, binders, spelling, body(spelling));
  }
  const std::string element = draft_.Fresh("h");
  const std::string name = draft_.Fresh("Any");
  Spelling inner = spelling;
  for (std::size_t i = 0; i < binders.size(); ++i) {
    inner.texts[binders[i].name] = binders.size() == 1 ? element : Format("$0[$1]", {element, std::to_string(i + 1)});
  }
  const std::string set = Product(binders, spelling);
  std::string text = Format(hiding_formats.at(style), {set, element, body(inner), name});
  if (style != "recursion") return text;
  if (!is_closed) return Format("(LET $0 IN $1($2))", {text, name, set});
  definitions_ += text + "\n";
  return WithArguments(name, {set});
}

// --- the clock

// Requires: all of `actions` advance the clock, or none does.
std::string ActionWriter::ClockStep(const Actions& actions, const Spelling& spelling) {
  const std::string clock = Print(Variable(kClock), spelling);
  std::string text =
      actions.front()->advances_clock ? clock + "' = " + Print(NextClock(), spelling) : Unchanged({clock});
  if (!is_in_next_) return text;
  const bool is_own = draft_.Applies("clock", "an action of its own");
  std::string name = is_own ? draft_.Fresh("Tick") : text;
  // An unrolled quantifier asks once for each element. All steps of an action must pass the same operator.
  const auto [known, is_first] = clock_steps_.try_emplace(actions.front()->name, name);
  if (!is_first || !is_own) return known->second;
  definitions_ += name + " == " + text + "\n";
  for (const Action* action : actions) names_[action->name].operators.push_back({claim_prefix_ + name, false, false});
  return name;
}

std::string ActionWriter::Conjoin(const std::string& action, const std::string& clock) {
  return Format(draft_.ChooseFormat("clock", {{"last", R"(($0 /\ $1))"}, {"first", R"(($1 /\ $0))"}}), {action, clock});
}

// --- actions

std::string ActionWriter::Unchanged(const std::vector<std::string>& variables) {
  const std::string tuple = variables.size() == 1 ? variables.front() : "<<" + Join(variables, ", ") + ">>";
  std::vector<std::string> styles = {"tuple", "equations", "defined name"};
  if (draft_.may_override) styles.emplace_back("overridden name");
  const std::string style = draft_.Choose("UNCHANGED", styles);
  if (style == "tuple") return "UNCHANGED " + tuple;
  if (style == "equations") {
    std::vector<std::string> equations;
    equations.reserve(variables.size());
    for (const std::string& variable : variables) equations.push_back(Format("$0' = $0", {variable}));
    return Parenthesized(equations, "/\\");
  }
  const std::string name = draft_.Fresh("Kept");
  const bool is_overridden = style == "overridden name";
  definitions_ += Format(is_overridden ? "$0 == 0\nReal$0 == $1\n" : "$0 == $1\n", {name, tuple});
  if (is_overridden) draft_.overrides.insert(Format("$0 <- Real$0", {name}));
  return "UNCHANGED " + name;
}

std::string ActionWriter::WriteBranch(const Action& action, const Branch& branch, const Spelling& spelling,
                                      bool has_clock) {
  std::vector<std::string> conjuncts;
  conjuncts.reserve(branch.guards.size() + branch.updates.size() + 2);
  for (const Expression& guard : branch.guards) conjuncts.push_back(Print(guard, spelling));
  for (const Update& update : branch.updates) {
    std::string format;
    if (!update.is_choice) {
      format = draft_.ChooseFormat("update", {{"equation", "$0' = $1"},
                                              {"singleton", R"($0' \in {$1})"},
                                              {"operator that primes", "Set($0, $1)"},
                                              {"primed argument", "Same($0', $1)"},
                                              {"LET", "(LET new == $1 IN $0' = new)"},
                                              {"quantifier", R"((\E w \in {$1} : $0' = w))"}});
    } else if (draft_.may_draw && draft_.Applies("choice", "RandomElement")) {
      format = "$0' = RandomElement($1)";
    } else {
      format = draft_.ChooseFormat("choice", {{"membership", R"($0' \in $1)"},
                                              {"quantifier", R"((\E w \in $1 : $0' = w))"},
                                              {"filter", R"(($0' \in 0..2 /\ \E w \in $1 : $0' = w))"}});
    }
    conjuncts.push_back(Format(format, {Print(Variable(update.variable), spelling), Print(update.value, spelling)}));
  }
  std::vector<std::string> kept;
  for (const auto& variable : system_.initial_values) {
    const auto is_updated = [&](const Update& update) { return update.variable == variable.first; };
    if (variable.first == kClock || std::any_of(branch.updates.begin(), branch.updates.end(), is_updated)) continue;
    kept.push_back(Print(Variable(variable.first), spelling));
  }
  if (!kept.empty()) conjuncts.push_back(Unchanged(kept));
  if (has_clock) conjuncts.push_back(ClockStep({&action}, spelling));
  return Parenthesized(conjuncts, "/\\");
}

std::string ActionWriter::WriteActions(const Spelling& spelling) {
  for (const Action& action : system_.actions) {
    const bool has_clock = clock_places_.at(action.name) == "inside";
    std::vector<std::string> branches;
    for (const Branch& branch : action.branches) {
      const Body body = [&](const Spelling& inner) { return WriteBranch(action, branch, inner, has_clock); };
      branches.push_back(Quantify(branch.binders, spelling, action.parameters.empty(), body,
                                  names_[action.name].branch_binders.emplace_back()));
    }
    // $0: the head, $1: the body, $2: the head without parameter names, $3: a variable.
    std::vector<std::pair<std::string, std::string>> formats = {
        {"plain", "$0 ==$1\n"},
        {"body in another operator", "Inner$0 ==$1\n$0 == Inner$0\n"},
        {"recursive", "RECURSIVE $2\n$0 == IF $3 < 0 THEN $0 ELSE$1\n"}};
    if (draft_.may_override) formats.emplace_back("overridden", "Real$0 ==$1\n$0 == UNCHANGED $3\n");
    const std::string format = draft_.ChooseFormat("action", formats);
    if (format.starts_with("Real")) draft_.overrides.insert(Format("$0 <- Real$0", {action.name}));
    const std::vector<std::string> blanks(action.parameters.size(), "_");
    definitions_ += Format(format, {WithArguments(action.name, action.parameters), DisjunctionList(branches),
                                    WithArguments(action.name, blanks), Print(Variable("x"), spelling)});
  }
  return std::exchange(definitions_, "");
}

// --- Next

// $0: the action, $1: the variable x, which is never negative, $2: a fresh name, $3: another action.
std::string ActionWriter::Wrap(const std::string& call, const Spelling& spelling) {
  const std::string format =
      draft_.ChooseFormat("application", {{"plain", "$0"},
                                          {"IF", "(IF $1 < 0 THEN FALSE ELSE $0)"},
                                          {"both arms of IF", "(IF $1 = 1 THEN $0 ELSE $0)"},
                                          {"CASE", "(CASE $1 < 0 -> FALSE [] OTHER -> $0)"},
                                          {"LET", "(LET $2 == $0 IN $2)"},
                                          {"implication", "($1 >= 0 => $0)"},
                                          {"for all", R"((\A $2 \in {$1} : $0))"},
                                          {"argument", "Do($0)"},
                                          {"guarded argument", "When($1 >= 0, $0)"},
                                          {"argument of a recursion", "After(2, $0)"},
                                          {"ENABLED", R"(((ENABLED $0) /\ $0))"},
                                          {"primed test", R"(($0 /\ $1' >= 0))"},
                                          {"behind a dead branch", R"((($3 /\ $1' < 0) \/ $0))"},
                                          {"beside ENABLED", R"(((ENABLED $3 => $1 >= 0) /\ $0))"}});
  // The search enters the other action, but no step passes through it here.
  const Action& other = system_.actions[call.find(system_.actions[0].name) == std::string::npos ? 0 : 1];
  std::vector<std::string> arguments;
  for (std::size_t i = 0; i < other.parameters.size(); ++i) {
    const auto binder = std::find_if(other.binders.begin(), other.binders.end(),
                                     [&](const Binder& one) { return one.name == other.arguments[i].name; });
    arguments.push_back(binder == other.binders.end() ? "1" : binder->superset.items().front().ToTla());
  }
  return Format(format, {call, Print(Variable("x"), spelling), draft_.Fresh("z"),
                         WithArguments(call_prefix_ + other.name, arguments)});
}

std::string ActionWriter::Call(const Action& action, const Spelling& spelling) {
  std::vector<std::string> arguments;
  arguments.reserve(action.arguments.size());
  for (const Expression& argument : action.arguments) arguments.push_back(Print(argument, spelling));
  std::string text = Wrap(WithArguments(call_prefix_ + action.name, arguments), spelling);
  if (clock_places_.at(action.name) != "beside the action") return text;
  return Wrap(Conjoin(text, ClockStep({&action}, spelling)), spelling);
}

std::string ActionWriter::Disjunct(const Action& action, const Spelling& spelling, bool is_in_process) {
  const std::vector<Binder> binders(action.binders.begin() + (is_in_process ? 1 : 0), action.binders.end());
  std::set<std::string>& visible = names_[action.name].binders;
  if (is_in_process) visible.insert("self");
  const bool is_passed_whole = binders.size() == 1 && action.arguments.size() == 1 &&
                               action.arguments[0].op == Op::kLocal && call_prefix_.empty() &&
                               clock_places_.at(action.name) != "beside the action";
  const Body call = [&](const Spelling& inner) { return Call(action, inner); };
  std::string text = is_passed_whole && draft_.Applies("quantifier", "action as argument")
                         ? Format("ForSome($0, $1)", {Product(binders, spelling), action.name})
                         : Quantify(binders, spelling, !is_in_process, call, visible);
  if (clock_places_.at(action.name) != "beside the quantifier") return text;
  return Conjoin(text, ClockStep({&action}, spelling));
}

// Defines `name` as `text`, through which all of `actions` then pass, and returns its application.
std::string ActionWriter::Group(const Actions& actions, const std::string& name, const std::string& text,
                                bool is_in_process) {
  std::string head = is_in_process ? name + "(self)" : name;
  definitions_ += head + " ==" + text + "\n";
  for (const Action* action : actions) names_[action->name].operators.push_back({claim_prefix_ + name, is_in_process});
  return head;
}

std::vector<std::string> ActionWriter::Disjuncts(const Actions& actions, const Spelling& spelling, bool is_in_process) {
  std::vector<std::string> all;
  for (const bool advances_clock : {true, false}) {
    Actions alike;
    std::vector<std::string> disjuncts;
    for (const Action* action : actions) {
      if (action->advances_clock != advances_clock) continue;
      alike.push_back(action);
      disjuncts.push_back(Disjunct(*action, spelling, is_in_process));
    }
    if (alike.empty()) continue;
    if (draft_.Applies("Next", "named group of actions")) {
      disjuncts = {Group(alike, draft_.Fresh("Work"), DisjunctionList(disjuncts), is_in_process)};
    }
    if (clock_places_.at(alike.front()->name) == "factored") {
      disjuncts = {Conjoin(Parenthesized(disjuncts, "\\/"), ClockStep(alike, spelling))};
    }
    all.insert(all.end(), disjuncts.begin(), disjuncts.end());
  }
  return all;
}

std::string ActionWriter::WriteNext(const Spelling& spelling, const std::string& call_prefix,
                                    const std::string& claim_prefix) {
  is_in_next_ = true;
  call_prefix_ = call_prefix;
  claim_prefix_ = claim_prefix;
  const bool has_process = system_.actions.front().is_process_step && !draft_.Applies("Next", "no PlusCal process");
  Actions all;
  Actions process;
  Actions others;
  for (const Action& action : system_.actions) {
    all.push_back(&action);
    (has_process && action.is_process_step ? process : others).push_back(&action);
  }
  std::vector<std::string> disjuncts = Disjuncts(others, spelling, false);
  if (has_process) {
    const std::string head = Group(process, "proc", DisjunctionList(Disjuncts(process, spelling, true)), true);
    disjuncts.insert(disjuncts.begin(), Format(R"((\E self \in $0 : $1))", {system_.processes.ToTla(), head}));
  }
  Group(all, "Next", DisjunctionList(disjuncts), false);
  return std::exchange(definitions_, "");
}

}  // namespace kelpie::oracle
