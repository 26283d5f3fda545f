#include "drawn_loops.h"

#include <utility>

namespace kelpie::test {

using eval::Value;

DrawnFormulas::Bound DrawnFormulas::Bind() {
  const std::string x = "x" + std::to_string(++name_count_);
  const auto over = [&](const std::vector<std::string>& sets) { return x + " \\in " + OneOf(sets); };
  switch (choices_.Below(5)) {
    case 0: return {over({"S", "S", "T", "S \\ T", "{m.id : m \\in M}", "g.a"}), x, x, "At(f, " + x + ")"};
    case 1: return {over({"DOMAIN f"}), x, OneOf({x, "f[" + x + "].id"}), "f[" + x + "]"};
    case 2:
      return {over({"DOMAIN q", "1..Len(q)", "2..Len(q) - 1"}), x, OneOf({x, "q[" + x + "].id", "q[" + x + "].id"}),
              "q[" + x + "]"};
    default: return {over({"M", "M", "M", "Range(q)", "{m \\in M : m.type = \"b\"}"}), x, x + ".id", x};
  }
}

std::string DrawnFormulas::Integer(bool is_innermost) {
  if (!is_innermost && (bound_.size() < 2 || choices_.Below(4) == 0))
    return OneOf({"k", "k", "k + 1", "Len(r)", "Cardinality(T)", "Cardinality(g.b)", "3"});
  const Bound& bound = is_innermost ? bound_.back() : bound_[bound_.size() - 2];
  return OneOf({bound.integer, bound.integer, bound.integer, bound.record + ".v", bound.integer + " + 1"});
}

std::string DrawnFormulas::Record(bool is_innermost) {
  const std::string key = Integer(is_innermost);
  return OneOf({bound_.back().record, bound_.back().record, "At(f, " + key + ")", "At(r, " + key + ")",
                "[type |-> \"a\", id |-> " + key + ", v |-> 1]"});
}

std::string DrawnFormulas::IntegerSet() {
  return OneOf({"S", "T", "T", "S \\cup T", "S \\ T", "S \\cap T", "DOMAIN f", "DOMAIN r", "1..k", "k..Len(q)",
                "{m.id : m \\in M}", "{r[j].id : j \\in DOMAIN r}", "g.a", "Ids.b"});
}

std::string DrawnFormulas::Atom() {
  const std::string own = Integer(true);
  const std::string other = Integer(false);
  switch (choices_.Below(13)) {
    case 0:
    case 1:
    case 2: return OneOf({own + " = " + other, other + " = " + own, "Eq(" + own + ", " + other + ")"});
    case 3: {
      const std::string order = OneOf({" < ", " <= ", " > ", " >= ", " # "});
      return OneOf({own + order + other, own + order + other, other + order + own, "~(" + own + order + other + ")"});
    }
    case 10:
      return own + OneOf({" \\in g[", " \\notin g[", " \\in Ids[", " \\notin Ids["}) + bound_.back().record + ".type]";
    case 4:
    case 5: {
      const std::string set = IntegerSet();
      return own + OneOf({" \\in ", " \\notin "}) + set;
    }
    case 6: return Record(true) + ".type = \"a\"";
    case 7: {
      const std::string test = OneOf({" \\in M", " \\notin Range(r)", ".v > 0"});
      return Record(true) + test;
    }
    case 8: return "(\\E n \\in {\"a\", \"b\"} : " + own + OneOf({" \\in g[n])", " <= Cardinality(g[n]))"});
    case 9: return OneOf({"k % 3 # 0", "(\\E v \\in 0..1 : [type |-> \"a\", id |-> " + own + ", v |-> v] \\in M)"});
    default: return bound_.size() < 2 ? Quantifier() : Record(true) + ".type # \"b\"";
  }
}

std::string DrawnFormulas::Conjunction() {
  std::string text = Atom();
  for (std::uint64_t count = choices_.Below(3); count > 0; --count) text += " /\\ " + Atom();
  return text;
}

std::string DrawnFormulas::Quantifier() {
  const std::size_t outer_count = bound_.size();
  std::string binders = bound_.emplace_back(Bind()).binder;
  if (outer_count == 0 && choices_.Below(3) == 0) binders += ", " + bound_.emplace_back(Bind()).binder;
  const std::string premise = Conjunction();
  // A conclusion that is mostly true lets a \A hold for several steps.
  const std::string conclusion =
      OneOf({Atom(), Integer(true) + " # " + std::to_string(size_), Integer(true) + " < " + std::to_string(2 * size_)});
  bound_.resize(outer_count);
  return OneOf({"(\\A " + binders + " : " + premise + " => " + conclusion + ")",
                "(\\E " + binders + " : " + premise + ")",
                "~(\\E " + binders + " : " + premise + " /\\ ~(" + conclusion + "))"});
}

std::string DrawnFormulas::Loop() {
  const Bound bound = bound_.emplace_back(Bind());
  const std::string test = Conjunction();
  const std::string term = OneOf({Integer(true), Record(true) + ".v", "(IF " + Atom() + " THEN 1 ELSE 0)"});
  const std::string set = bound.binder.substr(bound.binder.find("\\in") + 3);
  const std::string lambda = "LAMBDA " + bound.name;
  bound_.clear();
  return OneOf(
      {"{" + bound.binder + " : " + test + "}", "{" + bound.binder + " : " + test + "}",
       "{" + term + " : " + bound.binder + "}", "CHOOSE " + bound.binder + " : " + test,
       "[" + bound.binder + " |-> " + term + "]", "Quantify(" + set + ", " + lambda + " : " + test + ")",
       "FoldSet(" + lambda + ", sum : " + OneOf({"sum + ", "(3 * sum % 101) + "}) + term + ", 1, " + set + ")"});
}

std::string DrawnFormulas::Operation() {
  const std::string a = "(" + IntegerSet() + ")";
  const std::string b = "(" + IntegerSet() + ")";
  const std::string type =
      "[type : {\"a\", \"b\"}, id : " + OneOf({"Nat", "0..Len(q) + 3 * k", "S \\cup Nat"}) + ", v : Nat]";
  const std::string keys = OneOf({"DOMAIN f", "DOMAIN f \\cup {k}", "DOMAIN f \\ {k}", "S"});
  const std::string condition =
      OneOf({"x = k", "x \\notin DOMAIN f", "x \\in {k, 2} \\/ k = 3", "f[x].id = k", "x \\in T"});
  const auto extremum = [&] {
    const std::string order = OneOf({" : y <= x", " : y >= x"});
    return "CHOOSE x \\in " + a + " : \\A y \\in " + OneOf({a, b}) + order;
  };
  return OneOf(
      {a + OneOf({" \\cup ", " \\cap ", " \\ ", " = "}) + b, a + " \\subseteq " + b,
       a + " \\subseteq " + b + " \\cup S",
       OneOf({"M \\subseteq " + type, "q \\in Seq(" + type + ")", "f \\in [DOMAIN f -> " + type + "]"}),
       OneOf({"IsPrefix(r, q)", "r = SubSeq(q, 1, Len(r))", "IsPrefix(Tail(r), Tail(q))"}),
       OneOf({"Range(q)", "ToSet(r)", "Range(f)", "IsInjective(q)", "Contains(q, At(r, k))"}),
       OneOf({"SelectSeq(q, LAMBDA e : e.id \\in T)", "SelectSeq(r, LAMBDA e : e.v = 1)"}),
       OneOf({"FoldLeft(LAMBDA sum, e : sum + e.id, k, q)", "FoldLeft(LAMBDA sum, e : (sum * 3 + e.v) % 101, 0, q)",
              "FoldFunctionOnSet(LAMBDA e, sum : e.v + sum, 0, f, S \\cap DOMAIN f)", "SumSet" + a}),
       OneOf({"Max" + a, "Min" + a, extremum()}), "[x \\in " + keys + " |-> IF " + condition + " THEN None ELSE f[x]]",
       "[x \\in " + keys + " |-> IF ~(" + condition + ") THEN f[x] ELSE None]"});
}

std::string DrawnFormulas::Difference() {
  const bool is_table = choices_.Below(2) == 0;
  const std::string own = is_table ? "f" : "q";
  const std::string copy = is_table ? "h[1]" : OneOf({"h[t]", "h[t]", "h[t]", "r"});
  const std::string half = std::to_string(size_ / 2);
  const std::string binder =
      "x \\in " + (is_table ? OneOf({"DOMAIN f", "DOMAIN h[1]", "S \\cap DOMAIN f", "S", "(DOMAIN f) \\cup {k}"})
                            : OneOf({"1.." + half, "1.." + half, "DOMAIN q", "DOMAIN h[2]", "2..Len(q) - 3", "1..k"}));
  const std::string sides = OneOf({own + "[x] = " + copy + "[x]", copy + "[x] = " + own + "[x]",
                                   "Eq(" + own + "[x], " + copy + "[x])", copy + "[x].v = " + own + "[x].v"});
  const std::string before = OneOf({"", "", "", "k % 3 # 0 /\\ ", "6 \\div (k % 7) > 0 /\\ ", own + "[x].v < 3 /\\ "});
  const std::string differ = before + OneOf({"~(" + sides + ")", own + "[x] # " + copy + "[x]"});
  const std::string rest = OneOf({"x \\in T", "x # k", "x % 7 # 0", copy + "[x].v < 2"});
  const std::string all = "\\A t \\in " + OneOf({"2..3", "{2, 2 + (k % 2)}"});
  return OneOf({all + " : \\A " + binder + " : " + differ + " => " + rest,
                all + ", " + binder + " : " + sides + " \\/ " + rest, all + " : \\A " + binder + " : " + sides,
                all + " : k >= 0 /\\ ~\\E " + binder + " : " + differ + " /\\ ~(" + rest + ")",
                "[t \\in 2..3 |-> {" + binder + " : " + differ + "}]",
                "LET t == 2 IN CHOOSE " + binder + " : " + differ + " /\\ " + rest});
}

std::string DrawnFormulas::Lookup() {
  const std::string set = OneOf({"M", "M", "Range(q)", "Range(f)"});
  const std::string before = OneOf({"", "", R"(e.type # "odd" /\ )", R"(e.v >= k % 2 /\ )"});
  const std::string after = OneOf({"", "", R"( /\ e.v < 3)", R"( /\ 2 \div (2 - e.v) > 0)"});
  const std::string choice = "CHOOSE e \\in " + set + " : " + before + "e.id = i" + after;
  const std::string witnesses = R"({e \in )" + set + " : " + before + "TRUE" + after + "}";
  const std::string binder = "x \\in " + OneOf({"{e.id : e \\in " + witnesses + "}", "T \\cap {e.id : e \\in M}"});
  return "LET Row(i) == " + choice + " IN " +
         OneOf({"\\A " + binder + " : Row(x).v < 2 \\/ x % 5 # 0", "{" + binder + " : Row(x).v = 1}",
                "[" + binder + " |-> Row(x)]", "{<<x, Row(x).type>> : " + binder + "}"});
}

std::string DrawnFormulas::Dependencies() {
  const std::string a = "(" + OneOf({"S", "S", "T", "g.a", IntegerSet()}) + ")";
  const std::string b = "(" + OneOf({"S", "T", "g.a", "g.b", IntegerSet()}) + ")";
  const std::string limit = std::to_string(size_ / 2);
  const std::string needs = OneOf({"{x}", "{x, At(f, x).id}", "{y \\in {x, x + 1} : y < " + limit + "}"});
  const std::string each = "(\\A s \\in " + needs + " : ";
  const std::string test =
      OneOf({needs + " \\subseteq " + a + OneOf({" \\cup ", " \\cup ", " \\cap ", " \\ "}) + b,
             needs + " \\subseteq " + a, each + "s \\in " + a + " \\/ s \\in " + b + ")",
             each + "s \\in " + a + " \\/ " + OneOf({"s + 1 \\in ", "x \\in ", "s \\notin "}) + b + ")",
             each + "s \\in " + a + " => s \\in " + b + ")", each + "s % 3 = 0 \\/ s \\in " + a + " \\cup " + b + ")"});
  const std::string body = OneOf({test, test, test, "x # k => (" + test + ") /\\ x >= 0", "(" + test + ") => x % 3 # 0",
                                  "~(" + test + ")", "IF " + test + " THEN x % 4 # 0 ELSE TRUE",
                                  "LET ok == " + test + " IN (x % 2 = 0 => ok) /\\ (ok => x % 3 # 1)"});
  const std::string binder = "x \\in " + OneOf({"S", "T", "S \\cap T", "g.b", "DOMAIN f"});
  return OneOf({"\\A " + binder + " : " + body, "\\A " + binder + " : " + body, "\\A " + binder + " : " + body,
                "\\E " + binder + " : " + body, "{" + binder + " : " + body + "}"});
}

std::string DrawnFormulas::BagSum() {
  const std::string many = OneOf({"Counts", "Counts", "[x \\in S |-> IF x = k THEN 0 ELSE 2]",
                                  "((k :> (k % 4)) @@ Counts)", "[x \\in DOMAIN q |-> q[x].v + 1]"});
  const auto few = [&] {
    return OneOf({"SetToBag({k})", "SetToBag({k, k + 1, Len(q) + 1})", "(k :> 2 @@ 3 :> 1)", "EmptyBag"});
  };
  const auto sign = [&] { return OneOf({" (+) ", " (-) "}); };
  const std::string first = few();
  const std::string first_sign = sign();
  const std::string sum = OneOf({many + first_sign + first, many + first_sign + first, first + first_sign + many});
  const std::string second = few();
  return "(" + sum + ")" + sign() + second;
}

// Requires: two variables are bound.
std::string DrawnFormulas::Guards(int depth) {
  if (depth > 0) {
    const std::string left = Guards(depth - 1);
    const std::string right = Guards(static_cast<int>(choices_.Below(2)) * (depth - 1));
    if (choices_.Below(8) == 0) return "(IF " + Guards(0) + " THEN " + left + " ELSE " + right + ")";
    return "(" + left + OneOf({" /\\ ", " /\\ ", " /\\ ", " /\\ ~", " \\/ ", " \\/ ", " => "}) + right + ")";
  }
  if (choices_.Below(2) == 0) std::swap(bound_[0], bound_[1]);
  const Bound& a = bound_[0];
  const Bound& b = bound_[1];
  return "(" +
         OneOf({Atom(), Atom(), Atom(), a.record + ".v = 1", a.integer + " \\notin T",
                a.integer + OneOf({" # ", " # ", " < "}) + b.integer,
                a.integer + OneOf({" \\notin {k, " + b.integer + "}", " \\in g[" + b.record + ".type]"})}) +
         ")";
}

std::string DrawnFormulas::Guarded() {
  const Bound own = Bind();
  const std::string set = "(" + own.binder.substr(own.binder.find("\\in") + 3) + ")";
  const bool has_records = own.record == own.name;
  const bool is_pair = choices_.Below(3) == 0;
  bound_ = {is_pair && has_records ? Bound{"", "t", "t.id", "t"} : Bound{"", "t", "t", "At(f, t)"}, own};
  const std::string guards = Guards(2);
  const std::string rest = Guards(0);
  bound_.clear();
  const std::string others = own.name + " \\in " + set + " \\ {t}";
  if (is_pair) {
    const std::string both = OneOf({"t, " + own.binder, "t \\in " + set + " : \\A " + others});
    return "\\A " + both + " : " + OneOf({"t # " + own.name + " /\\ ", ""}) + guards + " => " + rest;
  }
  const std::string loop = (has_records ? own.binder : OneOf({own.binder, others})) + " : " + guards;
  const std::string value = OneOf({"\\E " + loop, "\\A " + loop + " => " + rest, "{" + loop + "}", "CHOOSE " + loop});
  return "{<<t, (" + value + ")>> : t \\in " + OneOf({"{k}", "{1, 2}", "{At(q, k).id}"}) + "}";
}

Universal DrawnFormulas::Witnessed() {
  const Bound outer = Bind();
  const Bound inner = Bind();
  bound_ = {outer, inner};
  const std::string test = OneOf(
      {Guards(0), Guards(1), inner.integer + " >= " + outer.integer, inner.record + ".v = " + outer.record + ".v"});
  bound_.clear();
  const std::string exists = "(\\E " + inner.binder + " : " + test + ")";
  const std::string other =
      OneOf({outer.record + ".v = 1", outer.integer + " \\in T", "{" + outer.integer + "} \\subseteq S"});
  return {outer.name, outer.binder,
          OneOf({exists, other + " => " + exists, exists + " \\/ " + other, other + " \\/ " + exists,
                 exists + " => " + other, "IF " + other + " THEN " + exists + " ELSE ~" + exists,
                 "\\E w \\in DOMAIN g : \\A z \\in 0..1 : " + outer.integer + " + z \\in g[w] \\/ " + exists})};
}

std::string DrawnFormulas::ActionWithBranches() {
  const Bound own = Bind();
  bound_ = {{"", "t", "t", "At(f, t)"}, own};
  const std::string first = Guards(1);
  const std::string second = Guards(1);
  bound_.clear();
  return "\\E t \\in {1, k}, " + own.binder + " : ((" + first + " /\\ k' = " + own.integer + ") \\/ (" + second +
         " /\\ k' = <<t, " + own.integer + ">>)) /\\ UNCHANGED <<S, T, M, f, q, r, g, h>>";
}

std::string DrawnFormulas::Formula() {
  const std::uint64_t form = choices_.Below(3);
  return form == 0 ? Quantifier() : form == 1 ? Loop() : Operation();
}

std::string DrawnFormulas::Action() {
  const Bound bound = bound_.emplace_back(Bind());
  const std::string guard = Conjunction();
  bound_.clear();
  return "\\E " + bound.binder + " : " + guard + " /\\ k' = " + bound.integer +
         " /\\ UNCHANGED <<S, T, M, f, q, r, g, h>>";
}

namespace {

enum DrawnVariable : std::uint8_t { kS, kT, kM, kF, kQ, kR, kG, kH, kK };

}  // namespace

DrawnSteps::DrawnSteps(Choices& choices, std::size_t size) : choices_(choices), copy_choices_(choices), size_(size) {
  const Value none = Value::SetFromSorted({});
  eval::State state = {none,    none,    none,     Value::Sequence({}), Value::Sequence({}), Value(),
                       Value(), Value(), Integer()};
  while (state[kS].size() < size) state[kS] = state[kS].WithElement(Integer());
  while (state[kM].size() < size) state[kM] = state[kM].WithElement(Record());
  for (const Value& key : state[kS].items()) {
    if (choices_.Below(20) > 0) state[kT] = state[kT].WithElement(key);
    state[kF] = state[kF].WithEntry(key, Record());
    state[kQ] = state[kQ].Appended(Record());
  }
  state[kR] = state[kQ].Copied().Slice(0, size - 2);
  state[kG] = Value::Record({{eval::Intern("a"), state[kS]}, {eval::Intern("b"), none}});
  state[kH] = Value::Sequence({state[kF], state[kQ], state[kQ]});
  has_odd_records_ = choices_.Below(2) == 0;
  states_.push_back(std::move(state));
}

Value DrawnSteps::Integer() { return Value::Int(static_cast<std::int64_t>(choices_.Below(2 * size_ + 1))); }

Value DrawnSteps::Record() {
  const std::uint64_t form = has_odd_records_ ? choices_.Below(24) : 3;
  std::vector<std::pair<eval::Symbol, Value>> fields = {
      {eval::Intern("type"), Value::String(form < 3                 ? "odd"
                                           : choices_.Below(3) == 0 ? "b"
                                                                    : "a")}};
  if (form != 0) fields.emplace_back(eval::Intern("id"), form == 2 ? Value::String("x") : Integer());
  if (form != 1) fields.emplace_back(eval::Intern("v"), Value::Int(static_cast<std::int64_t>(choices_.Below(3))));
  return Value::Record(std::move(fields));
}

Value DrawnSteps::ChangedSet(const Value& set, const Value& element) {
  if (set.size() == 0 || choices_.Below(2) == 0) return set.WithElement(element);
  return set.WithoutElement(choices_.Below(3) == 0 ? set.Least() : set.item(choices_.Below(set.size())));
}

Value DrawnSteps::ChangedTable(const Value& table) {
  const Value key = Integer();
  if (table.Apply(key) == nullptr) return table.WithEntry(key, Record());
  if (choices_.Below(2) == 0) return table.With(key, Record());
  if (table.size() > Value::kBlockMax) return table.WithoutEntry(key);
  const Value keys = table.Domain().WithoutElement(key);
  std::vector<Value> rows;
  for (const Value& kept : keys.items()) rows.push_back(*table.Apply(kept));
  return Value::Function(keys, std::move(rows));
}

Value DrawnSteps::WithChangedItem(const Value& sequence) {
  const Value record = Record();
  return sequence.WithItem(choices_.Below(sequence.size()), record);
}

Value DrawnSteps::ChangedSequence(const Value& sequence, const Value& other) {
  const std::size_t size = sequence.size();
  switch (size == 0 ? 0 : choices_.Below(6)) {
    case 0:
    case 1:
    case 2: return sequence.Appended(size < other.size() && choices_.Below(8) > 0 ? other.item(size) : Record());
    case 3: return sequence.Slice(0, size - 1);
    case 4: return WithChangedItem(sequence);
    default: return sequence.Slice(1, size - 1);
  }
}

Value DrawnSteps::ChangedCopies(const eval::State& state) {
  const std::size_t index = choices_.Below(state[kH].size());
  const Value& original = state[index == 0 ? kF : kQ];
  const Value& copy = state[kH].item(index);
  switch (choices_.Below(4)) {
    case 0: return state[kH].WithItem(index, index == 0 ? ChangedTable(copy) : ChangedSequence(copy, original));
    case 1: return state[kH].WithItem(index, original.Copied());
    default: return state[kH].WithItem(index, original);
  }
}

void DrawnSteps::Change(eval::State& state) {
  std::size_t slot = choices_.Below(state.size());
  if (slot >= kH) ++slot;
  switch (slot) {
    case kS:
    case kT: state[slot] = ChangedSet(state[slot], Integer()); break;
    case kM: state[kM] = ChangedSet(state[kM], Record()); break;
    case kF: state[kF] = ChangedTable(state[kF]); break;
    case kQ:
    case kR: state[slot] = ChangedSequence(state[slot], state[kQ + kR - slot]); break;
    case kG: {
      const std::size_t index = choices_.Below(2);
      state[kG] = state[kG].WithItem(index, ChangedSet(state[kG].item(index), Integer()));
      break;
    }
    case kK: state[kK] = choices_.Below(2) == 0 ? Integer() : Value::Int(state[kK].as_int() + 1); break;
    default:  // both queues move, and an item of one changes in the same step
      if (state[kQ].size() < 2 || state[kR].size() < 2) break;
      for (const std::size_t queue : {kQ, kR}) state[queue] = state[queue].Slice(1, state[queue].size() - 1);
      if (choices_.Below(2) == 0) state[kQ] = WithChangedItem(state[kQ]);
  }
}

eval::State DrawnSteps::Next() {
  constexpr std::size_t kStepsBackMax = 5;
  const std::size_t back = choices_.Below(12) == 0 ? choices_.Below(std::min(kStepsBackMax, states_.size())) : 0;
  eval::State state = states_[states_.size() - 1 - back];
  for (std::uint64_t count = 1 + choices_.Below(2); count > 0; --count) Change(state);
  std::swap(choices_, copy_choices_);
  if (choices_.Below(3) == 0) state[kH] = ChangedCopies(state);
  std::swap(choices_, copy_choices_);
  return states_.emplace_back(std::move(state));
}

}  // namespace kelpie::test
