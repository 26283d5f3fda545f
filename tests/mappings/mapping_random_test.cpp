// Generated mappings and logs over a small specification, against a brute-force oracle that shares no code with the
// checker. Each mapping is checked as it was generated, reordered with definitions, LET and CASE, fully distributed,
// and with its common conditions factored out. A rewriting may also spell the log in another way: the model file makes
// its words and keys model values, `op` is called `action`, and numbers are in quotes. The witness of a log that
// conforms is rechecked.
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <random>
#include <regex>
#include <set>
#include <tuple>

#include "tests/support/cli_fixture.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::mapping_random_test {

// Next restricts Take and Set beyond their own text, and Set may change nothing.
constexpr const char* kSpec = R"(---- MODULE S ----
EXTENDS Naturals
CONSTANT Words
VARIABLES x, s
vars == <<x, s>>
Init == x \in {0, 1} /\ s = {}
Put(n) == n \notin s /\ s' = s \cup {n} /\ UNCHANGED x
Take(n) == s' = s \ {n} /\ x' = n
Inc == x' = (x + 1) % 3 /\ UNCHANGED s
Set(n) == x' = n /\ UNCHANGED s
Next == (\E n \in 0..2 : Put(n)) \/ (\E n \in s : Take(n)) \/ Inc \/ (x # 2 /\ \E n \in {0, 2} : Set(n))
====
)";

struct State {
  int x = 0;
  int s = 0;     // a bit for each element
  int last = 0;  // the mapping's own variable
  [[nodiscard]] bool Has(int n) const { return (s >> n & 1) != 0; }
  bool operator<(const State& other) const { return std::tie(x, s, last) < std::tie(other.x, other.s, other.last); }
};
using States = std::set<State>;

const std::vector<std::string> kActions = {"Put", "Take", "Inc", "Set"};

bool IsStepOf(const std::string& action, int n, State a, State b) {
  if (action == "Put") return !a.Has(n) && b.s == (a.s | 1 << n) && b.x == a.x;
  if (action == "Take") return a.Has(n) && b.s == (a.s & ~(1 << n)) && b.x == n;
  if (action == "Inc") return b.x == (a.x + 1) % 3 && b.s == a.s;
  return a.x != 2 && n != 1 && b.x == n && b.s == a.s;
}

bool IsStepOfNext(State a, State b) {
  return std::ranges::any_of(kActions, [&](const std::string& action) {
    return IsStepOf(action, 0, a, b) || IsStepOf(action, 1, a, b) || IsStepOf(action, 2, a, b);
  });
}

using Line = std::map<std::string, std::string>;  // values as JSON and TLA+ write them

struct Env {
  const Line& line;
  std::vector<int> bound;
  State before;
  State after;
};

constexpr int kAbsent = -1;  // the value of a term that reads the result of an operation without a return

struct Term {
  std::string text;
  std::function<std::optional<int>(const Env&)> value;  // nothing: a CHOOSE finds no element
};

struct Leaf {
  enum Kind { kCondition, kGuard, kEffect, kAction, kOwn };
  Kind kind = kGuard;
  std::string text;
  std::function<std::optional<bool>(const Env&)> truth;  // nothing: a condition is unknown; any other leaf is false
  int unchanged = 0;                                     // 1: x, 2: s
  std::function<bool(const Env&)> is_open = {};          // it reads an absent result, and so constrains nothing
};

struct Formula {
  enum Kind { kLeaf, kAnd, kOr, kIf, kExists, kCompose, kSquare, kOptional };
  Kind kind = kLeaf;
  std::vector<Formula> parts = {};
  Leaf leaf = {};
  int variable = 0;  // of kExists
  std::string set = {};
};

// A conjunction of leaves, and of at most one composition.
struct Branch {
  std::vector<Leaf> leaves;
  std::vector<Branch> factors;
};
using Branches = std::vector<Branch>;

constexpr int kBoundMax = 2;  // variables of one rule

std::string NameOf(int variable) { return "v" + std::to_string(variable); }

Leaf Unchanged(int mask) {
  const std::string text = mask == 3 ? "vars" : mask == 1 ? "x" : "s";
  const auto truth = [mask](const Env& e) {
    return ((mask & 1) == 0 || e.before.x == e.after.x) && ((mask & 2) == 0 || e.before.s == e.after.s);
  };
  return {Leaf::kEffect, "UNCHANGED " + text, truth, mask};
}

class Generator {
 public:
  explicit Generator(unsigned seed)
      : random_(seed),
        has_own_(Below(3) == 0),
        has_hidden_(Below(4) == 0),
        has_call_(!has_own_ && !has_hidden_ && Below(2) == 0) {}

  int Below(std::size_t count) { return static_cast<int>(random_() % count); }
  [[nodiscard]] bool has_own() const { return has_own_; }
  [[nodiscard]] bool has_hidden() const { return has_hidden_; }
  [[nodiscard]] bool has_call() const { return has_call_; }

  // A call that never returns. Its result would have had the field n, and perhaps k.
  Line Call() {
    Line line = {{"async", "true"}, {"op", Below(2) == 0 ? "\"a\"" : "\"b\""}};
    if (Below(2) == 0) line["k"] = std::to_string(Below(2));
    return line;
  }

  Formula Rule() {
    bound_count_ = 0;
    std::vector<Formula> parts = {Equals("op", Below(2) == 0 ? "\"a\"" : "\"b\""), Action(3)};
    if (has_own_ && Below(2) == 0) {
      const Term t = AnyTerm();
      const auto truth = [t](const Env& e) { return t.value(e) == e.after.last; };
      parts.push_back({.leaf = {Leaf::kOwn, "last' = " + t.text, truth}});
      const auto grows = [](const Env& e) { return e.after.last >= e.before.last; };
      if (Below(2) == 0) parts.push_back({.leaf = {Leaf::kOwn, R"(\A i \in {0} : Grows(last + i))", grows}});
    }
    return {Formula::kAnd, std::move(parts)};
  }

  Line AnyLine() {
    if (Below(15) == 0) return {{"msg", "\"noise\""}};
    const std::vector<std::string> ops = {"\"a\"", "\"b\"", "\"a\"", "\"b\"", "\"a\"", "\"b\"", "7"};
    const std::vector<std::string> ks = {"0", "1", "0", "1", "\"z\""};
    Line line = {{"op", ops[Below(ops.size())]}, {"k", ks[Below(ks.size())]}, {"n", std::to_string(Below(3))}};
    if (Below(8) == 0) line.erase("k");
    if (Below(3) == 0) line["m"] = std::to_string(Below(3));
    if (Below(40) == 0) line.erase("op");
    return line;
  }

 private:
  static Formula Equals(const std::string& field, const std::string& value) {
    const auto truth = [=](const Env& e) {
      return e.line.contains(field) ? std::optional(e.line.at(field) == value) : std::nullopt;
    };
    return {.leaf = {Leaf::kCondition, "event." + field + " = " + value, truth}};
  }

  Formula Condition(int depth) {
    if (depth > 0 && Below(4) == 0)
      return {Below(2) == 0 ? Formula::kAnd : Formula::kOr, {Condition(depth - 1), Condition(depth - 1)}};
    if (Below(5) > 0) return Equals("k", std::to_string(Below(2)));
    const auto truth = [](const Env& e) {
      return e.line.contains("k") ? std::optional(e.line.at("k") != "\"z\"") : std::nullopt;
    };
    return {.leaf = {Leaf::kCondition, Below(2) == 0 ? "event.k \\in {0, 1}" : "event.k \\in Nat", truth}};
  }

  static Term Variable(int variable) {
    return {NameOf(variable), [variable](const Env& e) { return e.bound[variable]; }};
  }

  Term AnyTerm() {
    const auto n = [](const Env& e) { return e.line.contains("n") ? std::stoi(e.line.at("n")) : kAbsent; };
    const int choice = Below(12);
    if (choice < 4 && !in_scope_.empty()) return Variable(in_scope_[Below(in_scope_.size())]);
    if (choice == 4) return {"x", [](const Env& e) { return e.before.x; }};
    if (choice == 5)
      return {"((x + event.n) % 3)", [n](const Env& e) { return n(e) == kAbsent ? kAbsent : (e.before.x + n(e)) % 3; }};
    if (choice == 6) return {"2", [](const Env&) { return 2; }};
    if (choice == 7 && has_own_) return {"last", [](const Env& e) { return e.before.last; }};
    if (choice != 8) return {"event.n", n};
    return {"(CHOOSE c \\in s : c = event.n)", [n](const Env& e) {
              const bool is_found = n(e) == kAbsent ? e.before.s != 0 : e.before.Has(n(e));
              return is_found ? std::optional(n(e)) : std::nullopt;
            }};
  }

  Formula StateLeaf(bool is_primed) {
    const Term t = AnyTerm();
    const std::string prime = is_primed ? "'" : "";
    const int form = Below(4);
    const std::vector<std::string> texts = {"x" + prime + " = " + t.text, "x" + prime + " # " + t.text,
                                            t.text + " \\in s" + prime, t.text + " \\notin s" + prime};
    const auto is_open = [t](const Env& e) { return t.value(e) == kAbsent; };
    const auto truth = [=](const Env& e) -> std::optional<bool> {
      const std::optional<int> value = t.value(e);
      const State state = is_primed ? e.after : e.before;
      if (!value) return std::nullopt;
      return (form < 2 ? state.x == *value : state.Has(*value)) == (form % 2 == 0);
    };
    return {.leaf = {is_primed ? Leaf::kEffect : Leaf::kGuard, texts[form], truth, texts[form] == "x' = x" ? 1 : 0,
                     is_open}};
  }

  Formula Apply(const Term& t, bool needs_argument) {
    std::string name = kActions[Below(kActions.size())];
    if (needs_argument && name == "Inc") name = "Put";
    if (name == "Inc")
      return {.leaf = {Leaf::kAction, name, [](const Env& e) { return IsStepOf("Inc", 0, e.before, e.after); }}};
    const auto truth = [=](const Env& e) {
      const std::optional<int> n = t.value(e);
      const auto is_step = [&](int one) {
        return (n == one || n == kAbsent) && IsStepOf(name, one, e.before, e.after);
      };
      return is_step(0) || is_step(1) || is_step(2);
    };
    return {.leaf = {Leaf::kAction, name + "(" + t.text + ")", truth}};
  }

  Formula Exists(const std::string& set, const std::function<Formula(int)>& body) {
    const int variable = bound_count_++;
    in_scope_.push_back(variable);
    Formula inner = body(variable);
    in_scope_.pop_back();
    return {.kind = Formula::kExists, .parts = {std::move(inner)}, .variable = variable, .set = set};
  }

  Formula Connect(int depth, const std::function<Formula()>& part) {
    const int choice = Below(4);
    if (choice == 0) return {Formula::kOr, {part(), part()}};
    if (choice == 1) return {Formula::kIf, {Below(2) == 0 ? Condition(1) : StateLeaf(false), part(), part()}};
    if (choice == 2 && bound_count_ < kBoundMax) {
      // An \E that reads no state would be one condition.
      const Formula reads_state{.leaf = {Leaf::kGuard, "x < 3", [](const Env&) { return true; }}};
      return Exists(Below(2) == 0 ? "s" : "0..2", [&](int) { return Formula{Formula::kAnd, {part(), reads_state}}; });
    }
    return {Formula::kAnd, {part(), Plain(depth - 1)}};
  }

  // The first part holds if the line lacks the field m, the second if it has it, and the third reads it.
  static Formula Optional() {
    const auto has = [](const Env& e) { return e.line.contains("m"); };
    const auto lacks = [](const Env& e) { return !e.line.contains("m"); };
    const auto truth = [](const Env& e) { return std::to_string(e.after.x) == e.line.at("m"); };
    return {Formula::kOptional,
            {{.leaf = {Leaf::kCondition, R"("m" \notin DOMAIN event)", lacks}},
             {.leaf = {Leaf::kCondition, R"("m" \in DOMAIN event)", has}},
             {.leaf = {Leaf::kEffect, "x' = event.m", truth}}}};
  }

  // It mentions all variables, and yet a step may change them.
  Formula UnchangedView() {
    const auto truth = [](const Env& e) { return e.before.x == e.after.x && e.before.Has(0) == e.after.Has(0); };
    return {.leaf = {Leaf::kEffect, Below(2) == 0 ? "UNCHANGED View" : "View' = View", truth}};
  }

  // A formula that names no action.
  Formula Plain(int depth) {
    if (depth > 0 && Below(3) == 0) return Connect(depth, [&] { return Plain(depth - 1); });
    const int choice = Below(12);
    if (choice == 10) return UnchangedView();
    if (choice == 11 && !has_call_) return Optional();
    if (choice < 2) return Condition(1);
    if (choice == 2) return {.leaf = Unchanged(1 + Below(3))};
    return StateLeaf(choice < 6);
  }

  Formula Action(int depth) {
    const int choice = Below(depth > 0 ? 16 : 5);
    if (choice < 3) return Apply(AnyTerm(), false);
    if (choice == 3) return Plain(depth);
    if (choice == 4)
      return {.leaf = {Leaf::kAction, "Next", [](const Env& e) { return IsStepOfNext(e.before, e.after); }}};
    if (choice < 7) return {Formula::kCompose, {Action(depth - 1), Action(depth - 1)}};
    if (choice == 7) return {.kind = Formula::kSquare, .parts = {Action(depth - 1)}, .variable = 1 + Below(3)};
    if (choice > 9 || bound_count_ == kBoundMax) return Connect(depth, [&] { return Action(depth - 1); });
    // Only Next gives the variable a set.
    return Exists("", [&](int v) { return Formula{Formula::kAnd, {Apply(Variable(v), true), Plain(depth - 1)}}; });
  }

  std::mt19937 random_;
  bool has_own_;
  bool has_hidden_;
  bool has_call_;
  int bound_count_ = 0;
  std::vector<int> in_scope_;
};

// --- the oracle

Branches Product(const Branches& left, const Branches& right) {
  Branches product;
  for (const Branch& a : left) {
    for (const Branch& b : right) {
      Branch& both = product.emplace_back(a);
      both.leaves.insert(both.leaves.end(), b.leaves.begin(), b.leaves.end());
      both.factors.insert(both.factors.end(), b.factors.begin(), b.factors.end());
    }
  }
  return product;
}

Branches Union(Branches left, const Branches& right) {
  left.insert(left.end(), right.begin(), right.end());
  return left;
}

Branches Only(Leaf leaf) { return {Branch{{std::move(leaf)}, {}}}; }

Branches Distribute(const Formula& f, bool is_negated = false) {
  const auto part = [&](std::size_t i) { return Distribute(f.parts[i], is_negated); };
  switch (f.kind) {
    case Formula::kLeaf: {
      if (!is_negated) return Only(f.leaf);
      const auto truth = [positive = f.leaf.truth](const Env& e) {
        const std::optional<bool> value = positive(e);
        return value ? std::optional(!*value) : std::nullopt;
      };
      return Only({f.leaf.kind, "~(" + f.leaf.text + ")", truth, 0, f.leaf.is_open});
    }
    case Formula::kAnd:
    case Formula::kOr: {
      Branches all = part(0);
      for (std::size_t i = 1; i < f.parts.size(); ++i)
        all = (f.kind == Formula::kAnd) != is_negated ? Product(all, part(i)) : Union(all, part(i));
      return all;
    }
    case Formula::kIf: return Union(Product(part(0), part(1)), Product(Distribute(f.parts[0], true), part(2)));
    case Formula::kOptional: return Union(part(0), Product(part(1), part(2)));
    case Formula::kSquare: return Union(Union(part(0), Only(Unchanged(f.variable))), Only(Unchanged(3)));
    case Formula::kExists: {
      if (f.set.empty()) return part(0);
      const auto truth = [v = f.variable, is_all = f.set != "s"](const Env& e) {
        return is_all || e.before.Has(e.bound[v]);
      };
      return Product(Only({Leaf::kGuard, NameOf(f.variable) + " \\in " + f.set, truth}), part(0));
    }
    case Formula::kCompose: break;
  }
  Branches composed;
  for (const Branch& first : part(0)) {
    for (const Branch& second : part(1)) composed.push_back({{}, {first, second}});
  }
  return composed;
}

void ForEachLeaf(const Branch& branch, const std::function<void(const Leaf&)>& visit) {
  std::ranges::for_each(branch.leaves, visit);
  for (const Branch& factor : branch.factors) ForEachLeaf(factor, visit);
}

// The states that the specification's variables may reach, before the leaves are asked.
States Reachable(const Branch& branch, const Env& env);

States Successors(const Branch& branch, Env env) {
  const bool assigns = std::ranges::count(branch.leaves, Leaf::kOwn, &Leaf::kind) > 0;
  States found;
  for (const State& reached : Reachable(branch, env)) {
    for (int last = 0; last < 3; ++last) {
      env.after = {reached.x, reached.s, last};
      const auto holds = [&](const Leaf& leaf) {
        // An unknown condition gets here only for a call without a return.
        return (leaf.is_open && leaf.is_open(env)) || leaf.truth(env).value_or(leaf.kind == Leaf::kCondition);
      };
      if ((assigns || last == env.before.last) && std::ranges::all_of(branch.leaves, holds)) found.insert(env.after);
    }
  }
  return found;
}

States Reachable(const Branch& branch, const Env& env) {
  States states = {env.before};
  for (const Branch& factor : branch.factors) {
    States next;
    for (const State& state : states) next.merge(Successors(factor, {env.line, env.bound, state, state}));
    states = std::move(next);
  }
  const auto has = [&](Leaf::Kind kind) { return std::ranges::count(branch.leaves, kind, &Leaf::kind) > 0; };
  int unchanged = 0;
  for (const Leaf& leaf : branch.leaves) unchanged |= leaf.unchanged;
  if (!branch.factors.empty() || (!has(Leaf::kAction) && (!has(Leaf::kEffect) || unchanged == 3))) return states;
  states.clear();
  for (int i = 0; i < 3 * 8; ++i) {
    const State next{i % 3, i / 3, env.before.last};
    if (IsStepOfNext(env.before, next)) states.insert(next);
  }
  return states;
}

struct Outcome {
  int exit = 0;
  States states;
};

// `has_hidden`: one Inc may come before the line, unless x = 1.
Outcome After(const Branches& branches, bool has_hidden, const States& states, const Line& line) {
  std::vector<const Branch*> taking;
  bool lacks_field = false;
  for (const Branch& branch : branches) {
    bool is_false = false;
    bool is_unknown = false;
    bool reads_line = false;
    ForEachLeaf(branch, [&](const Leaf& leaf) {
      for (const auto& [name, value] : line) reads_line |= leaf.text.find("event." + name) != std::string::npos;
      if (leaf.kind != Leaf::kCondition) return;
      const std::optional<bool> truth = leaf.truth({line, {}, {}, {}});
      is_false |= truth == false;
      is_unknown |= !truth && !line.contains("async");
    });
    if (!is_false && !is_unknown) taking.push_back(&branch);
    lacks_field |= !is_false && is_unknown && reads_line;
  }
  if (taking.empty()) return {lacks_field ? 3 : 0, states};
  States from = states;
  for (const State& state : states) {
    if (has_hidden && state.x != 1) from.insert({(state.x + 1) % 3, state.s, state.last});
  }
  States next;
  for (const Branch* branch : taking) {
    std::vector<int> counts(kBoundMax, 1);
    ForEachLeaf(*branch, [&](const Leaf& leaf) {
      for (int v = 0; v < kBoundMax; ++v) counts[v] = leaf.text.find(NameOf(v)) != std::string::npos ? 3 : counts[v];
    });
    for (const State& state : from) {
      for (int i = 0; i < counts[0] * counts[1]; ++i)
        next.merge(Successors(*branch, {line, {i % counts[0], i / counts[0]}, state, state}));
    }
  }
  return {next.empty() ? 1 : 0, next};
}

// --- four texts of one mapping

class Printer {
 public:
  Printer(Generator& generator, bool rewrites) : generator_(generator), rewrites_(rewrites) {}

  [[nodiscard]] const std::string& definitions() const { return definitions_; }

  std::string Text(const Formula& f) {
    std::string plain = "(" + Plain(f) + ")";
    const int choice = rewrites_ ? generator_.Below(8) : 7;
    if (choice > 2) return plain;
    const std::string name = "D" + std::to_string(++name_count_);
    if (choice == 0) return "(LET " + name + " == " + plain + " IN " + name + ")";
    if (choice == 1) return "Same(" + plain + ")";
    std::string parameters;
    for (const int variable : in_scope_) parameters += (parameters.empty() ? "(" : ", ") + NameOf(variable);
    if (!parameters.empty()) parameters += ")";
    definitions_ += name + parameters + " == " + plain + "\n";
    return name + parameters;
  }

  std::string Distributed(const Branches& branches) {
    std::vector<std::string> texts;
    for (const Branch& branch : branches) texts.push_back("(\\E v0, v1 : x < 3 /\\ " + Conjunction(branch) + ")");
    return Join(texts, "\n  \\/ ");
  }

  // Each rule is `event.op = ... /\ rest`.
  std::string Factored(const Formula& rules) {
    std::map<std::string, std::vector<std::string>> by_condition;
    for (Formula rule : rules.parts) {
      const std::string condition = rule.parts.front().leaf.text;
      rule.parts.erase(rule.parts.begin());
      by_condition[condition].push_back(Text(rule));
    }
    const bool is_case = generator_.Below(2) == 0;
    std::vector<std::string> texts;
    texts.reserve(by_condition.size());
    for (const auto& [condition, rests] : by_condition)
      texts.push_back(condition + (is_case ? " -> (" : " /\\ (") + Join(rests, " \\/ ") + ")");
    return is_case ? "(CASE " + Join(texts, " [] ") + ")" : "((" + Join(texts, ") \\/ (") + "))";
  }

 private:
  std::string Join(std::vector<std::string> texts, const std::string& separator) {
    std::string joined;
    while (!texts.empty()) {
      const auto next = texts.begin() + (rewrites_ ? generator_.Below(texts.size()) : 0);
      joined += (joined.empty() ? "" : separator) + *next;
      texts.erase(next);
    }
    return joined;
  }

  std::string Conjunction(const Branch& branch) {
    std::vector<std::string> texts;
    texts.reserve(branch.leaves.size() + 1);
    for (const Leaf& leaf : branch.leaves) texts.push_back("(" + leaf.text + ")");
    if (!branch.factors.empty()) {
      const std::string first = Conjunction(branch.factors[0]);
      texts.push_back("((" + first + ") \\cdot (" + Conjunction(branch.factors[1]) + "))");
    }
    return Join(texts, " /\\ ");
  }

  std::string Plain(const Formula& f) {
    if (f.kind == Formula::kExists) in_scope_.push_back(f.variable);
    std::vector<std::string> parts;
    parts.reserve(f.parts.size());
    for (const Formula& part : f.parts) parts.push_back(Text(part));
    switch (f.kind) {
      case Formula::kLeaf: return f.leaf.text;
      case Formula::kAnd: return Join(parts, " /\\ ");
      case Formula::kOr: return Join(parts, " \\/ ");
      case Formula::kOptional: return Join({parts[0], parts[2]}, " \\/ ");
      case Formula::kCompose: return parts[0] + " \\cdot " + parts[1];
      case Formula::kSquare: return "[" + parts[0] + "]_" + Unchanged(f.variable).text.substr(10);
      case Formula::kIf:
        if (rewrites_) return "CASE " + parts[0] + " -> " + parts[1] + " [] OTHER -> " + parts[2];
        return "IF " + parts[0] + " THEN " + parts[1] + " ELSE " + parts[2];
      case Formula::kExists: break;
    }
    in_scope_.pop_back();
    return "\\E " + NameOf(f.variable) + (f.set.empty() ? "" : " \\in " + f.set) + " : " + parts[0];
  }

  Generator& generator_;
  bool rewrites_;
  std::string definitions_ = "Same(F) == F\nGrows(v) == v' >= v\nView == <<x, 0 \\in s>>\n";
  int name_count_ = 0;
  std::vector<int> in_scope_;
};

struct Case {
  Formula formula{Formula::kOr};
  Branches branches;
  bool has_hidden = false;
  std::optional<Line> call;                   // the second line; it takes effect before any later line, or never
  std::string log = "{\"op\": \"start\"}\n";  // its rule observes Init, so that some line is always checked
  int exit = 0;
  int line_count = 1;
};

void Append(const Line& line, Case& c) {
  std::string fields;
  for (const auto& [name, value] : line)
    fields.append(fields.empty() ? "\"" : ", \"").append(name).append("\": ").append(value);
  c.log += "{" + fields + "}\n";
  ++c.line_count;
}

Case MakeCase(Generator& generator) {
  Case c;
  for (int i = generator.Below(3); i >= 0; --i) c.formula.parts.push_back(generator.Rule());
  c.branches = Distribute(c.formula);
  c.has_hidden = generator.has_hidden();
  States states = {{0, 0, 0}, {1, 0, 0}};
  States waiting;  // those in which the call has not taken effect
  if (generator.has_call()) {
    Append(c.call.emplace(generator.Call()), c);
    waiting = states;
  }
  while (c.exit == 0 && c.line_count < 8) {
    if (c.call) states.merge(After(c.branches, false, waiting, *c.call).states);
    Line line;
    Outcome outcome;
    // Mostly a line that conforms, so that a log gets past its beginning.
    for (int tries = generator.Below(8) == 0 ? 1 : 6; tries > 0 && (line.empty() || outcome.exit != 0); --tries) {
      line = generator.AnyLine();
      outcome = After(c.branches, c.has_hidden, states, line);
    }
    Append(line, c);
    waiting = After(c.branches, false, waiting, line).states;
    c.exit = outcome.exit;
    states = std::move(outcome.states);
  }
  return c;
}

std::string ModuleOf(const Case& c, Generator& generator, int variant) {
  Printer printer(generator, variant > 0);
  const std::string rules = variant == 3   ? printer.Distributed(c.branches)
                            : variant == 2 ? printer.Factored(c.formula)
                                           : printer.Text(c.formula);
  std::string text = "---- MODULE M ----\nEXTENDS S\nVARIABLE event\nIgnoredLines == TRUE\n";
  if (generator.has_own()) text += "VARIABLE last\nLogInit == last = 0\n";
  if (c.call)
    text += "LogFields == IF \"async\" \\in DOMAIN event THEN [node |-> 1, kind |-> \"call\"] ELSE [node |-> 0]\n";
  const std::vector<std::string> hidden = {"x # 1 /\\ Inc", "x # 1", "x' # 2", "x = 0 \\/ (x = 2 /\\ Next)"};
  if (c.has_hidden) text += "Hidden == [Inc |-> 1]\nHiddenStep == " + hidden[variant] + "\n";
  return text + printer.definitions() + "Mapping == (event.op = \"start\" /\\ x < 2)\n  \\/ " + rules + "\n====\n";
}

struct Files {
  std::string module;
  std::string log;
  std::string words = "{}";  // the model values
};

Files Respelled(Files files, Generator& generator) {
  const auto replace = [](std::string& text, const char* pattern, const char* by) {
    text = std::regex_replace(text, std::regex(pattern), by);
  };
  if (generator.Below(2) == 0)
    files.words = generator.Below(2) == 0 ? "{a, b, z}" : "{a, start, k, m, op, async, node}";
  if (generator.Below(3) == 0) replace(files.log, R"re(("[kmn]": )(\d))re", R"($1"$2")");
  if (generator.Below(3) == 0) {
    replace(files.module, R"(event\.op\b)", "event.action");
    replace(files.log, "\"op\"", "\"action\"");
    if (files.module.find("LogFields") == std::string::npos)
      replace(files.module, "\nMapping", "\nLogFields == <<>>$&");
  }
  return files;
}

class MappingRandomTest : public CliTest {};

TEST_F(MappingRandomTest, EveryRewritingHasTheVerdictOfTheOracle) {
  test::Seeds seeds(0, 400);
  const std::vector<std::string> options = {"", "", "--depth-first", "--coverage", "--no-caches", "--sensitivity"};
  Write("S.tla", kSpec);
  std::map<int, std::uint64_t> exits;
  for (const std::uint64_t seed : seeds) {
    Generator generator(static_cast<unsigned>(seed));
    const Case c = MakeCase(generator);
    ++exits[c.exit];
    for (int variant = 0; variant < (c.branches.size() <= 100 ? 4 : 3); ++variant) {
      Files files{ModuleOf(c, generator, variant), c.log};
      if (variant > 0) files = Respelled(std::move(files), generator);
      Write("S.cfg", "INIT Init\nNEXT Next\nCONSTANT Words = " + files.words);
      std::vector<std::string> args = {Write("log.jsonl", files.log), "--map", Write("M.tla", files.module), "--json"};
      // The oracle lets any rule that takes a line explain it.
      args.insert(args.end(), {"--accept-doubt", "overlapping-rules"});
      const std::string& option = options[generator.Below(options.size())];
      if (!option.empty()) args.push_back(option);
      const bool has_witness = c.exit == 0 && option.empty();
      if (has_witness) args.insert(args.end(), {"--witness", Path("witness.jsonl")});
      const VerbRun run = Check(args);
      SCOPED_TRACE(::testing::Message() << "seed " << seed << " " << option << "\n"
                                        << files.words << "\n"
                                        << files.module << files.log << run.out << run.err);
      ASSERT_EQ(run.exit, c.exit);
      ASSERT_EQ(run.json()["failed_at"], c.exit == 0 ? nlohmann::json() : nlohmann::json(c.line_count));
      if (!has_witness) continue;
      const VerbRun recheck = Call(RunRecheck, {Path("witness.jsonl")});
      ASSERT_EQ(recheck.exit, 0) << recheck.out << recheck.err;
    }
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(exits[0], count / 10);
  EXPECT_GT(exits[1], count / 10);
  EXPECT_GT(exits[3], count / 100);
}

}  // namespace kelpie::cli::mapping_random_test
