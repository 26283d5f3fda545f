// Specifications over a few keys, in the forms that a search over orders has to see through to know what commutes.
#include "tests/semantics/laws/order_case.h"

namespace kelpie::laws {

namespace {

// A place is written through EXCEPT, through an operator, at a computed key, or with all of its function; what is read
// stands in guards, sets that are chosen from, effects, primes, invariants and properties.
class KeyedWriter {
 public:
  explicit KeyedWriter(std::uint64_t seed) : rng_(seed) {}

  SpecText Write() {
    const std::string keys = rng_.OneIn(3) ? R"({"a", "b", "c"})" : R"({"a", "b"})";
    std::string actions;
    std::string next;
    const std::uint64_t count = 2 + rng_.Below(3);
    for (std::uint64_t i = 1; i <= count; ++i) {
      const std::string name = "A" + std::to_string(i);
      actions += name + "(k, v) ==" + Conjunction({EffectOnX(), EffectOnS(), EffectOnG(), EffectOnF(), Guard()});
      next += "  \\/ " + Choice() + name + "(k, v)\n";
    }
    const std::string invariant = rng_.OneIn(4) ? Conjunction({Invariant(), Invariant()}) : Conjunction({Invariant()});
    const std::string subscript = Choose({"<<f, g, s, x>>", "<<f, g, s, x>>", "f", "<<s, x>>"});
    const std::string property = Property();
    return {"Keyed",
            "---- MODULE Keyed ----\nEXTENDS Integers, FiniteSets\nVARIABLES f, g, s, x\nKey == " + keys +
                "\nOther(k) == IF k = \"a\" THEN \"b\" ELSE \"a\"\nUp(h, k) == [h EXCEPT ![k] = (@ + 1) % 3]\n" +
                "Init == f = [k \\in Key |-> 0] /\\ g = [k \\in Key |-> 0] /\\ s = {} /\\ x \\in " +
                Choose({"{0}", "{0}", "0..1"}) + "\n" + actions + "Next ==\n" + next + "Inv ==" + invariant +
                "Prop == [][" + property + "]_" + subscript +
                "\nSpec == Init /\\ [][Next]_<<f, g, s, x>>\n====\n",
            "SPECIFICATION Spec\nINVARIANT Inv\nPROPERTY Prop\nCHECK_DEADLOCK FALSE\n"};
  }

 private:
  // The last one comes first. Every compiler draws the elements of a list in their order, unlike the operands of `+`.
  static std::string Conjunction(const std::vector<std::string>& conjuncts) {
    std::string text = "\n";
    for (const std::string& one : conjuncts) text.insert(0, "\n  /\\ " + one);
    return text;
  }

  std::string Choose(const std::vector<std::string>& texts) { return texts[rng_.Below(texts.size())]; }

  std::string Guard() {
    return Choose({"TRUE", "TRUE", "f[k] # v", "g[k] = 0", "k \\notin s", "f[k] > 0 \\/ v = 1", "x < 2",
                   "f.a + f.b < 3", "s # Key", "g[Other(k)] < 2", "\\A j \\in s : f[j] < 2",
                   "LET h == Up(g, k) IN h[k] > 0 \\/ v = 2", "\\E j \\in s \\cup {k} : f[j] = g[j]", "v >= f[k]"});
  }
  std::string EffectOnF() {
    return Choose({"f' = [f EXCEPT ![k] = v]", "f' = [f EXCEPT ![k] = (@ + 1) % 3]", "UNCHANGED f", "f' = f",
                   "f' = [f EXCEPT !.a = g[k]]", "f' = IF v = 0 THEN f ELSE [f EXCEPT ![k] = v]", "f' = Up(f, k)",
                   "f' = [f EXCEPT ![Other(k)] = v]", "f' = [j \\in Key |-> IF j = k THEN v ELSE f[j]]",
                   "f' = [g EXCEPT ![k] = v]", "f' \\in {f, [f EXCEPT ![k] = v]}", "f' = [f EXCEPT ![k] = v, !.b = 0]",
                   "LET w == (f[k] + v) % 3 IN f' = [f EXCEPT ![k] = w]"});
  }
  std::string EffectOnG() {
    return Choose({"UNCHANGED g", "UNCHANGED g", "UNCHANGED g", "g' = [g EXCEPT ![k] = f[k]]",
                   "g' = [g EXCEPT ![k] = v]", "g' = [j \\in Key |-> (g[j] + v) % 3]", "g' = Up(g, Other(k))",
                   "g' = [g EXCEPT ![k] = f'[k]]", "g' = [g EXCEPT ![k] = IF k \\in s THEN 0 ELSE v]"});
  }
  std::string EffectOnS() {
    return Choose({"UNCHANGED s", "UNCHANGED s", "s' = s \\cup {k}", "s' = s \\ {k}", "s' \\in {s, {k}}",
                   "s' = IF v = 1 THEN s \\cup {k} ELSE s", "s' = {j \\in Key : f[j] > 0}", "s' = {Other(k)} \\cup s"});
  }
  std::string EffectOnX() {
    return Choose({"UNCHANGED x", "UNCHANGED x", "UNCHANGED x", "x' = (x + 1) % 3", "x' = f[k]", "x' = f'[k]",
                   "x' = IF \"a\" \\in s THEN 1 ELSE x"});
  }
  std::string Choice() {
    return Choose({"\\E k \\in Key, v \\in 0..2 : ", "\\E k \\in Key, v \\in 0..2 : ",
                   "\\E k \\in Key : k \\notin s /\\ \\E v \\in 0..2 : ", "\\E v \\in 0..2 : \\E k \\in Key \\ s : ",
                   "\\E k \\in Key, v \\in {x, 1} : ", "x < 2 /\\ \\E k \\in Key, v \\in 0..2 : "});
  }
  std::string Invariant() {
    return Choose(
        {"TRUE", "f.a + f.b <= 3", "\\A k \\in Key : f[k] <= g[k] + 1", "\\A k \\in Key : k \\in s => f[k] > 0",
         "x > 0 => s # {}", "f.a # 2 \\/ g.b # 1", "f \\in [Key -> 0..1]", "\\A k \\in Key : f[k] = x => g[k] < 2",
         "\\A j, k \\in Key : j # k => f[j] + f[k] < 4", "s = {} \\/ x < 2", "Cardinality(s) < 2 \\/ f.a = g.a",
         "f # g \\/ x = 0", "\\A k \\in Key : g[k] = 0 \\/ f[Other(k)] < 2"});
  }
  std::string Property() {
    return Choose({"TRUE", "TRUE", "x' >= x", "\\A k \\in Key : f'[k] >= f[k] \\/ g[k] = 0",
                   "s \\subseteq s' \\/ x = 0", "f'.a # 2 \\/ g.b = 0"});
  }

  Rng rng_;
};

}  // namespace

SpecText KeyedSpec(std::uint64_t seed) { return KeyedWriter(seed).Write(); }

}  // namespace kelpie::laws
