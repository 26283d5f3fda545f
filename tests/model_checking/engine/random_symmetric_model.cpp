#include "tests/model_checking/engine/random_models.h"
#include "tests/support/chance.h"

namespace kelpie::test {

namespace {

// Nodes are told apart by nothing but what the state says of them: each form is about the bound nodes k and j.
class SymmetricMaker : private test::Choices {
 public:
  explicit SymmetricMaker(std::uint64_t seed) : Choices(seed) {}

  RandomModel Make() {
    RandomModel model;
    std::string& text = model.module;
    text = R"(---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS Nodes, None
VARIABLES x, s, f, g, m, q
vars == <<x, s, f, g, m, q>>
Perms == Permutations(Nodes)
Back(p, i) == CHOOSE b \in Nodes : p[b] = i
Image(p) == <<x, {p[i] : i \in s}, [i \in Nodes |-> f[Back(p, i)]],
              [i \in Nodes |-> [on |-> g[Back(p, i)].on, peer |-> LET peer == g[Back(p, i)].peer IN IF peer = None THEN None ELSE p[peer]]],
              {[to |-> p[e.to], n |-> e.n] : e \in m}, [i \in 1..Len(q) |-> p[q[i]]]>>
View == {Image(p) : p \in Perms}
Init == x = 0 /\ s \in {{}, Nodes} /\ f = [i \in Nodes |-> 0] /\ g = [i \in Nodes |-> [on |-> FALSE, peer |-> None]] /\ m = {} /\ q = <<>>
)";
    std::string next;
    const std::size_t action_count = 2 + Below(2);
    for (std::size_t i = 1; i <= action_count; ++i) {
      const std::string name = "A" + std::to_string(i) + "(k, j)";
      text += name + " ==\n" + (Below(3) > 0 ? "  /\\ " + Fill("%b", 1) + "\n" : "") + Effects();
      next += " \\/ " + name;
    }
    text += "Next == \\E k, j \\in Nodes :" + next.substr(3) + "\nConstraint == Cardinality(m) <= 2\n";
    model.config =
        "CONSTANTS Nodes = {n1, n2, n3} None = None\nINIT Init\nNEXT Next\nCONSTRAINT Constraint\nSYMMETRY Perms\n";
    model.invariant_count = Below(3);
    for (std::size_t i = 1; i <= model.invariant_count; ++i) {
      const std::string name = "Inv" + std::to_string(i);
      text += name + " == \\A k, j \\in Nodes : " + Fill("%b \\/ %b", 1) + "\n";
      model.config += "INVARIANT " + name + "\n";
    }
    model.has_view = true;
    text += "====\n";
    return model;
  }

 private:
  // %t: an integer in 0..2; %b: a truth.
  std::string Fill(const std::string& form, int depth) {
    static const std::vector<std::string> kTerms = {"0", "1", "2", "x", "f[k]", "f[j]", "Cardinality(m)", "Len(q)"};
    static const std::vector<std::string> kSums = {"((%t + %t) % 3)", "(IF %b THEN %t ELSE %t)",
                                                   "(Cardinality(s) % 3)"};
    static const std::vector<std::string> kTruths = {"k = j",
                                                     "k \\in s",
                                                     "j \\notin s",
                                                     "g[k].on",
                                                     "g[k].peer = j",
                                                     "g[j].peer = None",
                                                     "[to |-> k, n |-> x] \\in m",
                                                     "(q # <<>> /\\ q[1] = k)",
                                                     "(\\A h \\in Nodes : g[h].on => h \\in s)",
                                                     "(\\E h \\in s : f[h] = f[k])"};
    static const std::vector<std::string> kBranches = {"(%t = %t)",   "(%t < %t)",   "~(%b)",
                                                       "(%b /\\ %b)", "(%b \\/ %b)", "([to |-> j, n |-> %t] \\in m)"};
    std::string out;
    for (std::size_t i = 0; i < form.size(); ++i) {
      const char type = form[i] == '%' && i + 1 < form.size() ? form[i + 1] : ' ';
      if (type == 't') {
        out += Fill(Pick(depth > 0 && Below(2) == 0 ? kSums : kTerms), depth - 1);
      } else if (type == 'b') {
        out += Fill(Pick(depth > 0 && Below(2) == 0 ? kBranches : kTruths), depth - 1);
      } else {
        out += form[i];
        continue;
      }
      ++i;
    }
    return out;
  }

  std::string Effects() {
    static const std::vector<std::pair<std::string, std::vector<std::string>>> kEffects = {
        {"x", {"x' = %t", "x' \\in {0, %t}"}},
        {"s", {"s' = s \\cup {k}", "s' = s \\ {j}", "s' = {i \\in Nodes : f[i] = %t}", "s' \\in {{k}, {j}, s}"}},
        {"f",
         {"f' = [f EXCEPT ![k] = %t]", "f' = [i \\in Nodes |-> IF i = k THEN %t ELSE f[i]]",
          "f' = [f EXCEPT ![k] = f[j]]"}},
        {"g", {"g' = [g EXCEPT ![k].peer = j]", "g' = [g EXCEPT ![k].on = ~@]", "g' = [g EXCEPT ![k] = g[j]]"}},
        {"m",
         {"m' = m \\cup {[to |-> j, n |-> %t]}", "m' = {e \\in m : e.to # k}", "m' = m \\ {[to |-> k, n |-> %t]}"}},
        {"q", {"q' = IF Len(q) < 2 THEN Append(q, k) ELSE Tail(q)", "q' = IF q = <<>> THEN <<j>> ELSE Tail(q)"}}};
    std::string text;
    std::string unchanged;
    for (const auto& [variable, forms] : kEffects) {
      if (Below(4) == 0) {
        text += "  /\\ " + Fill(Pick(forms), 1) + "\n";
      } else {
        unchanged += (unchanged.empty() ? "" : ", ") + variable;
      }
    }
    return text + "  /\\ UNCHANGED <<" + unchanged + ">>\n";
  }
};

}  // namespace

RandomModel MakeSymmetricModel(std::uint64_t seed) { return SymmetricMaker(seed).Make(); }

}  // namespace kelpie::test
