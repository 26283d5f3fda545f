#include "tests/semantics/oracle/generator/form.h"

#include "tests/semantics/oracle/generator/action_writer.h"

namespace kelpie::oracle {

namespace {

constexpr const char* kStandardModules = "EXTENDS Integers, Sequences, FiniteSets, TLC\n";
constexpr const char* kProcesses = "CONSTANTS p1 = p1 p2 = p2\n";

std::string ModuleText(const std::string& name, const std::string& body) {
  return "---- MODULE " + name + " ----\n" + body + "====\n";
}

class FormWriter {
 public:
  FormWriter(const System& system, Random& random)
      : system_(system),
        for_names_(random),
        draft_(random, random.Pick<std::size_t>({15, 30, 50})),
        actions_(system, draft_) {
    draft_.may_draw = random.OneIn(6);
  }

  Form Write() {
    const std::string layout =
        draft_.Choose("modules", {"one", "EXTENDS", "INSTANCE", "named INSTANCE", "Next in a named INSTANCE",
                                  "named INSTANCE behind operators", "parameterized INSTANCE"});
    draft_.may_override = layout == "one" || layout == "EXTENDS";
    ChooseSpelling();
    std::string main = draft_.may_override ? WriteExtended(layout == "one") : WriteInstanced(layout);
    main += WriteBehavior();
    main += WriteProperties();
    if (HasModelValues()) main += WriteNames();
    form_.files["Main.tla"] = ModuleText("Main", main);
    for (const std::string& entry : draft_.overrides) config_ += "CONSTANT " + entry + "\n";
    form_.files["Graph.cfg"] = config_ + (HasModelValues() ? kProcesses : "");
    form_.files["Main.cfg"] = config_ + processes_ + properties_;
    form_.rewrites = draft_.rewrites;
    form_.may_draw = draft_.may_draw;
    return form_;
  }

 private:
  [[nodiscard]] bool HasModelValues() const {
    return system_.processes.items().front().kind() == Value::Kind::kModelValue;
  }

  [[nodiscard]] std::string Variables(const std::string& format) const {
    std::vector<std::string> parts;
    for (const auto& variable : system_.initial_values) parts.push_back(Format(format, {variable.first}));
    return Join(parts, ", ");
  }

  [[nodiscard]] std::string Declarations(const std::string& variable_prefix) const {
    return std::string(kStandardModules) + (HasModelValues() ? "CONSTANTS p1, p2\n" : "") + "VARIABLES " +
           Variables(variable_prefix + "$0") + "\n";
  }

  void ChooseSpelling() {
    const std::string except = draft_.ChooseFormat(
        "function update", {{"EXCEPT", ""},
                            {"merge", "(($1 :> $2) @@ $0)"},
                            {"constructor", R"([point \in DOMAIN $0 |-> IF point = $1 THEN $2 ELSE $0[point]])"}});
    if (!except.empty()) spelling_.formats[Op::kExcept] = except;
    if (draft_.may_override && draft_.Applies("override", "+")) {
      draft_.overrides.insert("+ <- Mix");
      spelling_.formats[Op::kMix] = "($0 + $1)";
      spelling_.formats[Op::kAdd] = "($0 - (0 - $1))";
    }
    if (draft_.may_override && draft_.Applies("override", "Append")) {
      draft_.overrides.insert("Append <- Prepend");
      spelling_.formats[Op::kPrepend] = "Append($0, $1)";
      spelling_.formats[Op::kAppend] = R"(($0 \o <<$1>>))";
    }
  }

  std::string WriteExtended(bool is_one_module) {
    const std::string core = Declarations("") + HelperDefinitions() + actions_.WriteActions(spelling_);
    const std::string next = actions_.WriteNext(spelling_, "", "");
    form_.naming.actions = actions_.names();
    if (is_one_module) return core + next;
    form_.files["Core.tla"] = ModuleText("Core", core);
    return "EXTENDS Core\n" + next;
  }

  // Operators of the root module with the names and parameters of the instance's actions.
  [[nodiscard]] std::string ForwardingOperators() const {
    std::string text;
    for (const Action& action : system_.actions) {
      const std::string parameters = action.parameters.empty() ? "" : "(" + Join(action.parameters, ", ") + ")";
      text += Format("$0$1 == I!$0$1\n", {action.name, parameters});
    }
    return text;
  }

  std::string WriteInstanced(const std::string& layout) {
    Spelling inner = spelling_;
    std::vector<std::string> substitutions;
    if (draft_.Applies("modules", "variables renamed by WITH")) {
      inner.variable_prefix = "core_";
      substitutions.push_back(Variables("core_$0 <- $0"));
    }
    std::string core = Declarations(inner.variable_prefix);
    const bool has_parameter = layout == "parameterized INSTANCE";
    if (has_parameter) {
      core += "CONSTANT Two\n";
      inner.texts["2"] = "Two";
      substitutions.emplace_back("Two <- two");
      form_.naming.instance_arguments = {{"two", Value::Int(2)}};
    }
    core += HelperDefinitions() + actions_.WriteActions(inner);
    const std::string instance = "INSTANCE Core" + (substitutions.empty() ? "" : " WITH " + Join(substitutions, ", "));
    std::string main = Declarations("");
    if (layout == "INSTANCE") {
      main += instance + "\n" + actions_.WriteNext(spelling_, "", "");
    } else {
      main += HelperDefinitions() + (has_parameter ? "I(two) == " : "I == ") + instance + "\n";
      if (layout == "named INSTANCE behind operators") {
        main += ForwardingOperators() + actions_.WriteNext(spelling_, "", "");
      } else if (layout == "Next in a named INSTANCE") {
        form_.naming.prefix = "I!";
        core += actions_.WriteNext(inner, "", "I!");
        main += "Next == I!Next\n";
      } else {
        form_.naming.prefix = "I!";
        main += actions_.WriteNext(spelling_, has_parameter ? "I(2)!" : "I!", "");
      }
    }
    form_.naming.actions = actions_.names();
    form_.files["Core.tla"] = ModuleText("Core", core);
    return main;
  }

  std::string WriteBehavior() {
    std::string text = "Unused == UNCHANGED <<" + Variables("$0") + ">>\nInit ==";
    for (const auto& [name, values] : system_.initial_values) {
      const bool is_fixed = values.items().size() == 1;
      text += Format(is_fixed ? "\n  /\\ $0 = $1" : "\n  /\\ $0 \\in $1",
                     {name, (is_fixed ? values.items().front() : values).ToTla()});
    }
    const std::string spec =
        draft_.ChooseFormat("behavior", {{"INIT and NEXT", ""},
                                         {"SPECIFICATION", R"(Init /\ [][Next]_vars)"},
                                         {"fairness", R"([][Next]_vars /\ Init /\ WF_vars(Next))"}});
    config_ = spec.empty() ? "INIT Init\nNEXT Next\n" : "SPECIFICATION Spec\n";
    return text + "\n" + (spec.empty() ? "" : "vars == <<" + Variables("$0") + ">>\nSpec == " + spec + "\n");
  }

  // How the traces write the processes, and what else the specification and the model file call by their names.
  std::string WriteNames() {
    constexpr std::size_t kPercent = 75;
    Draft draft(for_names_, kPercent);
    const std::string names = draft.Choose("names", {"#model", "strings", "shared with fields", "from the header"});
    draft_.rewrites.offered.merge(draft.rewrites.offered);
    draft_.rewrites.taken.merge(draft.rewrites.taken);
    form_.style.has_bare_names = names != "#model";
    processes_ = kProcesses;
    if (names == "from the header") {
      processes_ = "CONSTANTS p1 = 1 p2 = 2\n";
      form_.style.header =
          R"({"header":{"format":"kelpie.trace/1","constants":{"p1":{"#model":"p1"},"p2":{"#model":"p2"}}}})"
          "\n";
    }
    return names == "shared with fields" ? "Label == [p1 |-> \"p2\"]\n" : "";
  }

  std::string WriteProperties() {
    std::string text;
    if (system_.invariant) {
      text += "Inv == " + Print(*system_.invariant, spelling_) + "\n";
      const bool is_property = draft_.Applies("invariant", "as a PROPERTY");
      if (is_property) text += "Always == []Inv\n";
      properties_ += is_property ? "PROPERTY Always\n" : "INVARIANT Inv\n";
    }
    if (!system_.refinement) return text;
    const Refinement& refinement = *system_.refinement;
    const std::string abstract =
        Format("Start == count # $0\nStep == count' # (count - $1) % 3\nSafe == Start /\\ [][Step]_count\n",
               {std::to_string(refinement.excluded_start), std::to_string(refinement.excluded_step)});
    // $0: the counter, $1: the definitions of the abstract module.
    const std::string format = draft_.ChooseFormat(
        "refinement", {{"INSTANCE", "A == INSTANCE Abstract WITH count <- $0\nRefines == A!Safe\n"},
                       {"one module", "count == $0\n$1Refines == Safe\n"},
                       {"initial condition last", "count == $0\n$1Refines == [][Step]_count /\\ Start\n"},
                       {"INSTANCE in a LET", "Refines == LET A == INSTANCE Abstract WITH count <- $0 IN A!Safe\n"},
                       {"parameterized INSTANCE", "A(count) == INSTANCE Abstract\nRefines == A($0)!Safe\n"},
                       {"for all", "count == $0\n$1Refines == \\A one \\in {1} : Safe\n"}});
    if (format.find("Abstract") != std::string::npos) {
      form_.files["Abstract.tla"] = ModuleText("Abstract", "EXTENDS Integers\nVARIABLE count\n" + abstract);
    }
    properties_ += "PROPERTY Refines\n";
    return text + Format(format, {Print(refinement.counter, spelling_), abstract});
  }

  const System& system_;
  Random for_names_;  // a copy, so that the other rewrites of a seed do not depend on this one
  Draft draft_;
  ActionWriter actions_;
  Spelling spelling_;  // of the root module
  std::string config_;
  std::string processes_;   // the entry of the model file for `check`
  std::string properties_;  // entries of the model file
  Form form_;
};

}  // namespace

Form RandomForm(const System& system, Random& random) { return FormWriter(system, random).Write(); }

}  // namespace kelpie::oracle
