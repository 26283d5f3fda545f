#include "tests/model_checking/engine/random_models.h"

#include <map>
#include <vector>

#include "tests/support/chance.h"

namespace kelpie::test {

namespace {

using Forms = std::vector<std::string>;

// In a form, `%i` stands for any integer in 0..2, `%k` for a node, `%b` for a truth, `%s` for a set of integers, `%m`
// for a message. A form that binds a name writes it as `$k`, `$i` or `$m`, and what follows the next colon, or a
// semicolon that is left out, may use it; `&` is a name of the form's own.
const std::map<char, Forms>& Leaves() {
  static const std::map<char, Forms> kLeaves = {
      {'i', {"0", "1", "2", "x", "f[1]", "f[2]", "g[1].a", "g[2].a"}},
      {'k', {"1", "2", "((x % 2) + 1)"}},
      {'b', {"x = 1", "g[1].on", "g[2].on", "1 \\in s", "m = {}", "q # <<>>", "f[1] = f[2]"}},
      {'s', {"s", "{}", "{1}", "(0..2)", "{0, 2}"}},
      {'m', {"[to |-> 1, n |-> 0]", "[to |-> 2, n |-> x]"}}};
  return kLeaves;
}

const std::map<char, Forms>& Branches() {
  static const std::map<char, Forms> kBranches = {
      {'i',
       {"f[%k]", "g[%k].a", "((%i + %i) % 3)", "(Cardinality(%s) % 3)", "(IF %b THEN %i ELSE %i)", "Len(q)",
        "(IF q = <<>> THEN 0 ELSE Head(q))", "(Cardinality(m) % 3)", "(LET $i == %i IN : ((%i + %i) % 3))", "Least(%s)",
        "(CASE %b -> %i [] OTHER -> %i)", "Sum(f)"}},
      {'k', {"((%i % 2) + 1)", "Other(%k)", "(IF %b THEN 1 ELSE 2)"}},
      {'b',
       {"(%b /\\ %b)",
        "(%b \\/ %b)",
        "~(%b)",
        "(%b => %b)",
        "(%i = %i)",
        "(%i < %i)",
        "(%i # %i)",
        "(%i \\in %s)",
        "(%i \\notin %s)",
        "(%s \\subseteq %s)",
        "(%m \\in m)",
        "g[%k].on",
        "(\\E $k \\in Nodes : %b)",
        "(\\A $k \\in Nodes : %b)",
        "(\\A $k \\in Nodes : g[%k].on => %b)",
        "(\\E $i \\in s : %b)",
        "(\\A $i \\in %s : %b)",
        "(\\E $m \\in m : %b)",
        "(\\A $m \\in m : %b)",
        "(\\E $i \\in 1..Len(q) : q[1] = %i)",
        "Agree(%k, %i)",
        "(g[%k] = g[%k])",
        "(f = [& \\in Nodes |-> %i])",
        "([g[%k] EXCEPT !.a = %i].a = %i)",
        "(Mail(%k) = {})",
        "(\\A $k \\in Nodes : \\E $i \\in s : %b)"}},
      {'s',
       {"(s \\cup {%i})", "(s \\ {%i})", "(%s \\cap %s)", "{& \\in s : & # %i}", "{f[&] : & \\in Nodes}",
        "(%s \\cup %s)", "{&.n : & \\in m}", "{g[&].a : & \\in Nodes}"}},
      {'m', {"[to |-> %k, n |-> %i]"}}};
  return kBranches;
}

class ModelMaker : private test::Choices {
 public:
  explicit ModelMaker(std::uint64_t seed) : Choices(seed) {}

  RandomModel Make() {
    RandomModel model;
    std::string& text = model.module;
    text = R"(---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, s, f, g, m, q
vars == <<x, s, f, g, m, q>>
Nodes == 1..2
Other(k) == 3 - k
Least(S) == IF S = {} THEN 0 ELSE CHOOSE i \in S : \A j \in S : i <= j
Sum(h) == (h[1] + h[2]) % 3
Agree(k, i) == f[k] = i /\ g[Other(k)].a = i
Mail(k) == {msg \in m : msg.to = k}
Init == x = 0 /\ s \in {{}, {1}} /\ f = [n \in Nodes |-> 0] /\ g = [n \in Nodes |-> [a |-> 0, on |-> FALSE]] /\ m = {} /\ q = <<>>
)";
    std::string next = "Next ==\n";
    const std::size_t action_count = 3 + Below(5);
    std::vector<std::string> lines;
    for (std::size_t i = 1; i <= action_count; ++i) next += lines.emplace_back(Action(text, "A" + std::to_string(i)));
    text += next + "Constraint == Cardinality(m) <= 2" +
            (Below(2) == 0 ? " /\\ " + Fill("(%b \\/ %b \\/ %b)", 1) : "") + "\n";
    model.config = "INIT Init\nNEXT Next\nCONSTRAINT Constraint\n";
    model.invariant_count = Below(6);
    for (std::size_t i = 1; i <= model.invariant_count; ++i) {
      const std::string name = "Inv" + std::to_string(i);
      text += name + " == " + Fill(Pick(kInvariants), 2) + "\n";
      model.config += "INVARIANT " + name + "\n";
    }
    model.property_count = Below(3);
    for (std::size_t i = 1; i <= model.property_count; ++i) {
      const std::string number = std::to_string(i);
      text +=
          "Step" + number + " == " + Fill(Pick(kSteps), 2) + "\nProp" + number + " == [][Step" + number + "]_vars\n";
      model.config += "PROPERTY Prop" + number + "\n";
    }
    model.has_view = Below(3) == 0;
    if (model.has_view) {
      text += "View == <<f, m, " + Fill("%i, %b, %s", 1) + (Below(2) == 0 ? ", x, g" : "") + ">>\n";
      model.config += "VIEW View\n";
    }
    AddLiveness(lines, model);
    text += "====\n";
    return model;
  }

  RandomModel MakeMapped() {
    RandomModel model = Make();
    std::string& text = model.module;
    text.erase(text.rfind("===="));
    text += "Lit(k) == g[k].on /\\ f[k] > 0\nTable == <<<<f[1], x, g[1].a>>, <<g[2].a, f[2], Len(q)>>>>\n";
    const auto define = [&](const std::string& name, const Forms& forms) {
      text += name + " == " + Fill(Pick(forms), 2) + "\n";
    };
    define("Rows", kRows);
    define("Grid", kGrids);
    define("Some", kSets);
    define("Above", kFromDerived);
    text += "Shown == <<Rows, Grid, Some, Above>>\nPrimed == <<Rows', Grid', Some', Above'>>\n";
    for (const std::string number : {"1", "2", "3"}) {
      define("Mapped" + number, kMappedInvariants);
      define("Abstract" + number, kAbstractSteps);
      text += "Refines" + number + " == [][Abstract" + number + "]_<<Rows, Grid, Some>>\n";
      model.config += "INVARIANT Mapped" + number + "\nPROPERTY Refines" + number + "\n";
    }
    text += "====\n";
    return model;
  }

  RandomModel MakeImpure() {
    RandomModel model = Make();
    std::string& text = model.module;
    text.erase(text.rfind("===="));
    text += R"(RECURSIVE Even(_), Odd(_)
Even(k) == IF k = 0 THEN TLCGet("level") ELSE Odd(k - 1)
Odd(k) == Even(k - 1)
Started == Even(2) > 0
Passed(a) == LET RECURSIVE Down(_) Down(k) == IF k = 0 THEN a ELSE Down(k - 1) IN Down(2)
)";
    text += "Level == " + Pick(Forms{"TLCGet(\"level\")", "Odd(1)", "Passed(TLCGet(\"level\"))"}) + "\n";
    text += "Impure == " + Fill(Pick(kImpureInvariants), 1) + "\n";
    text += "Partial == [][" + Fill(Pick(kPartialSteps), 1) + "]_vars\n====\n";
    model.config = "INIT Init\nNEXT Next\nCONSTRAINT Constraint\n";
    model.config += Below(2) == 0 ? "INVARIANTS Started Impure\n" : "PROPERTY Partial\n";
    model.live_config.clear();
    return model;
  }

 private:
  void AddLiveness(const std::vector<std::string>& lines, RandomModel& model) {
    static const Forms kForms = {"[]<>P", "<>[]P", "<>P", "P ~> Q"};
    std::string spec = "Spec == Init /\\ [][Next]_vars";
    for (std::size_t i = 1; i <= lines.size(); ++i) {
      const std::size_t lot = Below(4);
      if (lot > 1) continue;
      const std::string number = std::to_string(i);
      model.module += "Fair" + number + " ==\n" + lines[i - 1];
      spec += (lot == 0 ? " /\\ WF_vars(Fair" : " /\\ SF_vars(Fair") + number + ")";
      (lot == 0 ? model.weak : model.strong).push_back("A" + number);
    }
    model.live = static_cast<Liveness>(Below(kForms.size()));
    model.module += "P == " + Fill("%b", 2) + "\nQ == " + Fill("%b", 2) +
                    "\nLive == " + kForms[static_cast<std::size_t>(model.live)] + "\n" + spec + "\n";
    model.live_config = "SPECIFICATION Spec\nPROPERTY Live\n";
  }

  struct Name {
    char type = 'i';
    std::string text;
  };

  static inline const Forms kInvariants = {"(%b) \\/ (%b)",
                                           "\\A $k \\in Nodes : %b",
                                           "\\A $k \\in Nodes : %b \\/ %b",
                                           "\\A $k, $k \\in Nodes : %b \\/ %b",
                                           "\\A $i \\in %s : %b",
                                           "\\A $i, $i \\in s : %b \\/ %b",
                                           "\\A $m \\in m : %b \\/ %b",
                                           "\\A $m, $m \\in m : %b \\/ %b",
                                           "\\A $k \\in Nodes, $m \\in m : %b \\/ %b",
                                           "\\A $k \\in Nodes : \\A $i \\in %s : %b \\/ %b",
                                           "\\A $i \\in %s : %i \\in %s \\/ %b",
                                           "s \\subseteq %s",
                                           "f \\in [Nodes -> 0..1]",
                                           "g \\in [Nodes -> [a : 0..1, on : BOOLEAN]]",
                                           "m \\subseteq [to : Nodes, n : 0..1]"};

  static inline const Forms kSteps = {"\\A $k \\in Nodes : f'[%k] # f[%k] => %b",
                                      "\\A & \\in Nodes : g'[&] # g[&] => (%b \\/ g'[&].on)",
                                      "\\A & \\in m' \\ m : &.n = %i \\/ %b",
                                      "x' # x => %b",
                                      "\\A $k \\in Nodes : (%b) \\/ (%b)'",
                                      "\\A $i \\in %s : (%b) \\/ (%b)'",
                                      "\\A $i, $i \\in s : (%b)' \\/ %b",
                                      "\\A $m \\in m : (%b)' \\/ %b",
                                      "s \\subseteq s' \\/ %b",
                                      "(%b)' \\/ %b",
                                      "Len(q') >= Len(q) \\/ %b"};

  static inline const Forms kImpureInvariants = {"Level < 3 + %i",
                                                 "\\A $k \\in Nodes : %b \\/ Level < 4",
                                                 "\\A $k \\in Nodes : Level < 4 + f[%k]",
                                                 "f \\in [Nodes -> (Level - 4)..2]",
                                                 "s \\subseteq (Level - 3)..2",
                                                 "{& \\in 0..2 : Level > 4 + &} \\subseteq s"};
  static inline const Forms kPartialSteps = {
      "(UNCHANGED s \\/ TRUE) /\\ ~\\E & \\in 0..4 : 1 \\div (5 - & - %i) < 0 /\\ %b",
      "UNCHANGED q \\/ (\\E & \\in 0..4 : 1 \\div (5 - & - %i) < 0 /\\ %b) \\/ TRUE",
      "UNCHANGED q \\/ ~\\E &, a_ \\in 0..4 : <<&, a_>>[1] < a_ /\\ 1 \\div (2 - %i) < 0 /\\ %b",
      "\\A & \\in Nodes : 1 \\div (2 - g[&].a) >= 0 /\\ f'[&] # f[&] => f'[&] < 3",
      "\\A & \\in s : f'[&] # f[&] => f'[&] < 3"};

  static inline const Forms kRows = {"[$k \\in Nodes |-> ;%i]",
                                     "[$k \\in Nodes |-> ;IF %b THEN %i ELSE %i]",
                                     "[& \\in Nodes |-> IF \\E $m \\in Mail(&) : %b THEN f[&] ELSE x]",
                                     "[& \\in Nodes |-> Cardinality({a_ \\in m : a_.n > 0 /\\ a_.to = & /\\ %b})]",
                                     "[& \\in Nodes |-> IF \\A a_ \\in m : & = a_.to => a_.n = g[&].a THEN 1 ELSE 0]",
                                     "[& \\in Nodes |-> IF \\E a_ \\in m : a_.to = & \\/ %b THEN 1 ELSE 0]",
                                     "[& \\in Nodes |-> IF \\E a_ \\in Nodes : a_ # & /\\ Lit(a_) THEN %i ELSE f[&]]",
                                     "[& \\in Nodes |-> IF & \\in s THEN g[&].a ELSE f[Other(&)]]"};
  static inline const Forms kGrids = {
      "[$k \\in Nodes |-> [$i \\in 0..2 |-> ;%b]]",
      "[a_ \\in Nodes |-> [& \\in 0..2 |-> Lit(a_) /\\ (& \\in s \\/ g[a_].a = &)]]",
      "[a_ \\in Nodes |-> [& \\in 0..2 |-> \\E b_ \\in m : b_.to = a_ /\\ b_.n = & /\\ %b]]",
      "[a_ \\in Nodes |-> [& \\in 0..2 |-> Rows[a_] = & \\/ Table[a_][& + 1] = 1]]",
      "[a_ \\in Nodes |-> [& \\in 0..2 |-> Agree(a_, &) \\/ \\A b_ \\in Nodes : Lit(b_)]]"};
  static inline const Forms kSets = {"{$i \\in 0..2 : %b}", "{$i \\in s : %b \\/ %b}",
                                     "{& \\in 0..2 : \\E a_ \\in Nodes : Grid[a_][&]}",
                                     "{& \\in Nodes : Lit(&) \\/ Mail(&) # {}}", "{& \\in %s : & # Rows[%k]}"};
  static inline const Forms kFromDerived = {"[& \\in 0..2 |-> {a_ \\in Nodes : Grid[a_][&] /\\ %b}]",
                                            "[& \\in 0..2 |-> & \\in Some \\/ Grid[%k][&]]",
                                            "[& \\in Nodes |-> [row |-> Rows[&], all |-> Grid[&]]]",
                                            "{$m \\in m : Grid[%k][%i]}", "[& \\in Nodes |-> 2 \\div f[&]]"};
  static inline const Forms kMappedInvariants = {
      "\\A $k \\in Nodes, $i \\in 0..2 : Grid[%k][%i] => %b",
      "\\A & \\in 0..2 : (\\E a_ \\in Nodes : Grid[a_][&]) => & \\in Some \\/ %b",
      "\\A &, a_ \\in Nodes : Rows[&] = Rows[a_] => & = a_ \\/ %b",
      "\\A & \\in Nodes : Cardinality({a_ \\in m : a_.to = & /\\ %b}) <= Rows[&]",
      "\\A & \\in Nodes : f[&] = 0 \\/ \\E a_ \\in Nodes : Lit(a_) \\/ g[a_].a = &"};
  static inline const Forms kAbstractSteps = {
      "\\E & \\in Nodes : Rows' = [Rows EXCEPT ![&] = %i] /\\ UNCHANGED Some",
      "(UNCHANGED <<Rows, Grid>> /\\ %b) \\/ \\E $k \\in Nodes, $i \\in 0..2 : Grid'[%k][%i] /\\ UNCHANGED Rows",
      "\\E & \\in SUBSET Some \\ {{}} : Some' = Some \\ & \\/ (& = s' /\\ %b)",
      "~\\E & \\in Nodes : Rows'[&] = Rows[&] /\\ (UNCHANGED Grid \\/ %b)",
      "(\\E & \\in Nodes : f'[&] = f[&] /\\ %b) => UNCHANGED <<Some, Grid>>",
      "IF \\E & \\in Nodes : g'[&] = g[&] THEN \\E $m \\in m : (%b)' ELSE UNCHANGED Rows"};

  std::string Any(char type, int depth) {
    Forms bound;
    for (const Name& name : names_) {
      if (name.type == type) bound.push_back(name.text);
      if (name.type == 'm' && type == 'i') bound.push_back(name.text + ".n");
      if (name.type == 'm' && type == 'k') bound.push_back(name.text + ".to");
    }
    if (!bound.empty() && Below(2) == 0) return Pick(bound);
    return Fill(Pick((depth > 0 ? Branches() : Leaves()).at(type)), depth - 1);
  }

  std::string Fill(const std::string& form, int depth) {
    const std::size_t outer = names_.size();
    const std::string own = "z_" + std::to_string(++name_count_);
    std::vector<Name> coming;
    std::string out;
    for (std::size_t i = 0; i < form.size(); ++i) {
      const bool is_type = i + 1 < form.size() && std::string_view("ikbsm").find(form[i + 1]) != std::string_view::npos;
      if (form[i] == '%' && is_type) {
        out += Any(form[++i], depth);
      } else if (form[i] == '$' && is_type) {
        coming.push_back({form[++i], std::string(1, form[i]) + "_" + std::to_string(++name_count_)});
        out += coming.back().text;
      } else if (form[i] == '&') {
        out += own;
      } else {
        // LET has no colon of its own.
        const bool begins = (form[i] == ':' || form[i] == ';') && !coming.empty();
        if (begins) names_.insert(names_.end(), coming.begin(), coming.end());
        if (begins) coming.clear();
        if (form[i] == ';') continue;
        if (form[i] != ':' || out.size() < 3 || out.compare(out.size() - 3, 3, "IN ") != 0) out += form[i];
      }
    }
    names_.resize(outer);
    return out;
  }

  // What a step makes of each variable.
  const Forms& EffectsOn(const std::string& variable) {
    static const std::map<std::string, Forms> kEffects = {
        {"x", {"x' = %i", "x' \\in {%i, %i}", "x' \\in %s", "IF %b THEN x' = %i ELSE UNCHANGED x"}},
        {"s", {"s' = %s", "s' = s \\cup {%i}", "s' = s \\ {%i}", "s' \\in SUBSET {%i, %i}"}},
        {"f",
         {"f' = [f EXCEPT ![%k] = %i]", "f' = [f EXCEPT ![%k] = (@ + %i) % 3]", "f' = [f EXCEPT ![%i] = %i]",
          "f' = [& \\in Nodes |-> %i]", "f' = [f EXCEPT ![%k] = %i, ![%k] = (@ + 1) % 3]",
          "f' = [& \\in Nodes |-> IF & = %k THEN %i ELSE f[&]]"}},
        {"g",
         {"g' = [g EXCEPT ![%k].on = ~@]", "g' = [g EXCEPT ![%k].a = %i]",
          "g' = [g EXCEPT ![%k] = [a |-> %i, on |-> %b]]", "g' = [g EXCEPT ![%k].a = %i, ![%k].on = %b]",
          "g' = [g EXCEPT ![%k] = g[%k]]", "IF %b THEN g' = [g EXCEPT ![%k].on = TRUE] ELSE g' = g"}},
        {"m",
         {"m' = m \\cup {%m}", "m' = m \\ {%m}", "m' = m \\cup {[to |-> &, n |-> %i] : & \\in Nodes}",
          "m' = m \\ Mail(%k)", "m' = (m \\ {%m}) \\cup {%m}"}},
        {"q",
         {"q' = IF Len(q) < 2 THEN Append(q, %i) ELSE Tail(q)", "q' = IF q = <<>> THEN q ELSE Tail(q)",
          "q' = <<%i>>"}}};
    return kEffects.at(variable);
  }

  // Defines the action, and returns its line of Next.
  std::string Action(std::string& text, const std::string& name) {
    static const Forms kParameters = {"", "k", "i", "m"};
    const std::string parameter = Pick(kParameters);
    const std::string argument = parameter.empty() ? "" : parameter + "_";
    if (!parameter.empty()) names_.push_back({parameter[0], argument});
    text += name + (argument.empty() ? "" : "(" + argument + ")") + " ==\n";
    for (std::size_t guards = Below(2); guards > 0; --guards) text += "  /\\ " + Fill("%b", 2) + "\n";
    std::string unchanged;
    for (const char* variable : {"x", "s", "f", "g", "m", "q"}) {
      if (Below(3) == 0) {
        text += "  /\\ " + Fill(Pick(EffectsOn(variable)), 1) + "\n";
      } else {
        unchanged += (unchanged.empty() ? "" : ", ") + std::string(variable);
      }
    }
    text += "  /\\ UNCHANGED <<" + unchanged + ">>\n";
    if (!parameter.empty()) names_.pop_back();
    if (parameter.empty()) return "  \\/ " + name + "\n";
    const std::string set = parameter == "k" ? "Nodes" : parameter == "m" ? "m" : Below(2) == 0 ? "s" : "0..2";
    return "  \\/ \\E e \\in " + set + " : " + name + "(e)\n";
  }

  std::vector<Name> names_;  // bound around what is being made
  int name_count_ = 0;
};

}  // namespace

RandomModel MakeRandomModel(std::uint64_t seed) { return ModelMaker(seed).Make(); }

RandomModel MakeMappedModel(std::uint64_t seed) { return ModelMaker(seed).MakeMapped(); }

RandomModel MakeImpureModel(std::uint64_t seed) { return ModelMaker(seed).MakeImpure(); }

std::string WriteModel(const test::TempDir& folder, const std::string& module, const std::string& config) {
  folder.Write("R.tla", module);
  return folder.Write("R.cfg", config);
}

}  // namespace kelpie::test
