#include "tests/semantics/laws/workload_case.h"

#include <array>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include "checker/report/json/json_value.h"

namespace kelpie::laws {

namespace {

struct Workload {
  const char* body;  // H is the action that may be hidden
  const char* invariant;
  const char* property;
};

constexpr std::array kWorkloads = {
    Workload{R"(VARIABLE x
Init == x = 0
Add(d) == x' = x + d
Read(v) == v = x /\ UNCHANGED x
H == x < 3 /\ x' = x + 1
Next == H \/ (\E d \in 1..2 : Add(d)) \/ \E v \in 0..24 : Read(v))",
             "x # 3", "[][x' # 2 * x]_x"},
    Workload{R"(VARIABLE x
Init == x \in {0, 1}
Up(d) == x' = IF x < 3 THEN d + x ELSE x
Down(d) == x >= d /\ x' = x - d
Set(v) == x' = v
Read(v) == UNCHANGED x
H == x' = 0
Next == H \/ Set(2) \/ Read(x) \/ \E d \in 1..2 : Up(d) \/ Down(d))",
             "x < 4", "[][x' + x # 3]_x"},
    Workload{R"(VARIABLE x
Init == x = <<>>
Put(v) == x' = Append(x, v)
Get(v) == IF x = <<>> THEN v = 0 /\ x' = x ELSE v = Head(x) /\ x' = Tail(x)
H == Len(x) > 1 /\ x' = Tail(x)
Next == H \/ (\E v \in 1..5 : Put(v)) \/ \E v \in 0..5 : Get(v))",
             "Len(x) < 3", "[][x' # <<1>>]_x"},
    Workload{R"(VARIABLE x
Init == x = <<>>
Put(v) == x' = <<v>> \o x
Get(v) == x # <<>> /\ v = Head(x) /\ x' = Tail(x)
Drop == x' = IF x = <<>> THEN x ELSE Tail(x)
H == x' = <<>>
Next == H \/ Drop \/ \E v \in 1..4 : Put(v) \/ Get(v))",
             "Len(x) < 3", "[][Len(x') # 1 \\/ x = <<>>]_x"},
    Workload{R"(VARIABLE x
Init == x = <<>>
Add(v) == x' = Append(x, v)
Flush(s) == x' = <<>>
Set(v) == x' = <<v>>
Read(s) == UNCHANGED x
H == Len(x) = 1 /\ x' = x \o <<1>>
Next == H \/ Flush(x) \/ Read(x) \/ \E v \in 1..2 : Add(v) \/ Set(v))",
             "Len(x) > 2 => x[1] = x[3]", "[][Len(x') < Len(x) => x[1] = 1]_x"},
    Workload{R"(VARIABLE x
Init == x = [k \in 1..2 |-> ""]
Add(k, s) == x' = [x EXCEPT ![k] = @ \o s]
Set(k, s) == x' = [x EXCEPT ![k] = s]
Read(k, s) == UNCHANGED x
Ends(s) == x[1] # "" /\ SubSeq(x[1], Len(x[1]), Len(x[1])) = s /\ UNCHANGED x
H(k) == x' = [x EXCEPT ![k] = ""]
Next == \E k \in 1..2 : H(k) \/ Read(k, x[k]) \/ \E s \in {"a", "b"} : Add(k, s) \/ Set(k, s) \/ Ends(s))",
             R"(\A k \in 1..2 : x[k] # "ab")", R"([][x'[1] # x[2] \/ x[2] = ""]_x)"},
    Workload{R"(VARIABLE x
Init == x = <<>>
At(k) == IF k \in DOMAIN x THEN x[k] ELSE 0
Put(k, v) == x' = (k :> v) @@ x
New(k, v) == x' = x @@ (k :> v)
Add(k) == x' = [j \in DOMAIN x \cup {k} |-> IF j = k THEN At(k) + 1 ELSE x[j]]
Bump(k) == x' = [x EXCEPT ![k] = @ + 1]
Get(k, v) == v = At(k) /\ x' = x
H(k) == x' = [j \in DOMAIN x \ {k} |-> x[j]]
Next == \E k \in 1..2 : H(k) \/ Add(k) \/ Bump(k) \/ Put(k, 1) \/ New(k, 2) \/ \E v \in 0..12 : Get(k, v))",
             "\\A k \\in DOMAIN x : x[k] < 3", "[][DOMAIN x' # {2}]_x"},
    Workload{R"(VARIABLES x, n
Init == x = {} /\ n = 0
Take(c) == Cardinality(x) < 2 /\ c \notin x /\ x' = x \cup {c} /\ n' = n + 1
Give(c) == c \in x /\ x' = {e \in x : e # c} /\ n' = n - 1
Size(v) == v = n /\ UNCHANGED <<x, n>>
H == \E c \in 1..3 : x' = x \ {c} /\ n' = n
Next == H \/ (\E v \in 0..9 : Size(v)) \/ \E c \in 1..3 : Take(c) \/ Give(c))",
             "x # {1, 2}", "[][n' = 0 => 1 \\notin x]_n"},
    Workload{R"(VARIABLES x, t
Init == x = [k \in 1..2 |-> 0] /\ t = [k \in 1..2 |-> 0]
Lock(k, v) == IF x[k] > 0 THEN v = 0 /\ UNCHANGED <<x, t>>
              ELSE v = t[k] + 1 /\ x' = [x EXCEPT ![k] = 2] /\ t' = [t EXCEPT ![k] = v]
H(k) == x[k] > 0 /\ x' = [x EXCEPT ![k] = @ - 1] /\ UNCHANGED t
Next == \E k \in 1..2 : H(k) \/ \E v \in 0..9 : Lock(k, v))",
             "x[1] + x[2] < 4", "[][t'[1] <= t[2] + 2]_t"},
    Workload{R"(VARIABLES x, y
Init == x = [k \in 1..2 |-> 0] /\ y = [k \in 1..2 |-> 0]
Place(k) == \E v \in 1..2 : x' = [x EXCEPT ![k] = v] /\ y' = y
Copy(k) == x[3 - k] # 1 /\ x[k] > 0 /\ y' = [y EXCEPT ![k] = 2 \div x[k]] /\ x' = x
Swap(k, v, ok) == UNCHANGED x /\ CASE y[k] = v -> ok /\ y' = [y EXCEPT ![k] = 0] [] OTHER -> ~ok /\ y' = y
H(k) == x' = [x EXCEPT ![k] = 0] /\ y' = y
Next == \E k \in 1..2 : H(k) \/ Place(k) \/ Copy(k) \/ \E v \in 1..2, ok \in BOOLEAN : Swap(k, v, ok))",
             "\\A k \\in 1..2 : x[k] + y[k] < 4", "[][y'[1] >= y[2]]_y"},
    Workload{R"(VARIABLES x, y
Init == x = <<>> /\ y = {}
Put(v) == v \notin y /\ x' = Append(x, v) /\ y' = y \cup {v}
Get(v) == IF x = <<>> THEN v = 0 /\ UNCHANGED <<x, y>> ELSE v = Head(x) /\ x' = Tail(x) /\ y' = y
H == y' = {} /\ x' = x
Next == H \/ (\E v \in 1..6 : Put(v)) \/ \E v \in 0..6 : Get(v))",
             "Len(x) < 3", "[][y' # {1}]_y"},
    Workload{R"(VARIABLES x, y
Init == x = [k \in 1..2 |-> <<>>] /\ y = {}
Put(k, v) == x' = [j \in 1..2 |-> IF j = k THEN Append(x[j], [body |-> v]) ELSE x[j]] /\ y' = y
Get(k, m) == x' = [x EXCEPT ![k] = Tail(@)] /\ y' = y \cup {m.body}
Got(s) == UNCHANGED <<x, y>>
H(k) == x' = [x EXCEPT ![k] = SubSeq(@, 1, Len(@) - 1)] /\ y' = y
Next == Got(y) \/ \E k \in 1..2 : H(k) \/ (x[k] # <<>> /\ Get(k, x[k][1])) \/ \E v \in 1..5 : Put(k, v))",
             "Len(x[1]) < 3", "[][y' # {1}]_y"},
};

const LawSpec& SpecOfWorkload(std::size_t index, std::size_t variant) {
  static std::map<std::pair<std::size_t, std::size_t>, LawSpec> specs;
  LawSpec& spec = specs[{index, variant}];
  const Workload& workload = kWorkloads.at(index);
  const std::array<std::string, 3> ends = {std::string("\nInv == ") + workload.invariant,
                                           std::string("\nProp == ") + workload.property, ""};
  if (!spec.program) spec = LoadBody(workload.body + ends.at(variant));
  return spec;
}

class WorkloadWriter {
 public:
  explicit WorkloadWriter(std::uint64_t seed)
      : rng_(seed),
        one_{SpecOfWorkload(seed % kWorkloads.size(), std::min<std::size_t>(rng_.Below(4), 2))},
        evaluator_(one_.spec.program, {}, {}) {
    Start();
    if (rng_.OneIn(3)) one_.hidden.actions = {{"H", rng_.OneIn(4) ? 2U : 1U}};
  }

  WorkloadWriter(const LawSpec& spec, std::uint64_t seed) : rng_(seed), one_{spec}, evaluator_(spec.program, {}, {}) {
    Start();
  }

  OrderCase WriteTimeouts() {
    std::vector<Json> claims(4 + rng_.Below(5));
    for (std::size_t i = 0; i < claims.size(); ++i) {
      const eval::State before = state_;
      claims[i] = TakeStep();
      if (i + 1 == claims.size() || rng_.OneIn(2)) continue;
      timeouts_.insert(i);
      if (rng_.OneIn(3)) state_ = before;
    }
    if (rng_.OneIn(2)) {
      Start();
      for (std::uint64_t count = 1 + rng_.Below(5); count > 0; --count) claims.back() = TakeStep();
    }
    WriteHistory(claims);
    return std::move(one_);
  }

  OrderCase Write() {
    std::vector<Json> claims(4 + rng_.Below(6));
    for (Json& claim : claims) claim = TakeStep();
    if (rng_.OneIn(2)) Alter(claims);
    if (rng_.OneIn(3)) {
      WriteSteps(claims);
    } else {
      WriteHistory(claims);
    }
    return std::move(one_);
  }

 private:
  void Start() {
    (void)evaluator_.InitialStates([&](const eval::State& state) {
      state_ = state;
      return rng_.OneIn(2);
    });
  }

  // The run may break the properties, and the bound of the hidden action.
  Json TakeStep() {
    std::map<std::string, std::vector<std::pair<Json, eval::State>>> steps;
    (void)evaluator_.Successors(state_, {}, [&](const eval::Successor& next) {
      const std::string& name = one_.spec.program->spec->definition(next.definition).name;
      Json claim = {{"action", name}, {"args", Json::object()}};
      for (const auto& [parameter, value] : next.action().arguments) {
        if (!rng_.OneIn(16)) claim["args"][parameter] = report::ToItf(value);
      }
      steps[name].emplace_back(claim, next.state);
      return true;
    });
    const auto& [name, choices] = *std::next(steps.begin(), static_cast<std::ptrdiff_t>(rng_.Below(steps.size())));
    const auto& [claim, state] = choices[rng_.Below(choices.size())];
    state_ = state;
    return name == "H" && !one_.hidden.actions.empty() ? TakeStep() : claim;
  }

  void Alter(std::vector<Json>& claims) {
    const Json other = claims[rng_.Below(claims.size())];
    claims[1 + rng_.Below(claims.size() - 1)] = rng_.OneIn(2) ? other : TakeStep();
  }

  // Each operation takes effect at ten times its index.
  void WriteHistory(const std::vector<Json>& claims) {
    const std::uint64_t spread = 10 + rng_.Below(40);
    const bool has_timeouts = rng_.OneIn(3);
    std::multimap<std::uint64_t, Json> lines;
    for (std::size_t i = 0; i < claims.size(); ++i) {
      const std::string name = std::to_string(i);
      lines.emplace(100 + 10 * i - rng_.Below(spread),
                    Json{{"kind", "call"}, {"operation", name}, {"claims", {claims[i]}}});
      Json result = {{"kind", "return"}, {"operation", name}};
      if (timeouts_.empty() ? has_timeouts && i > 0 && rng_.OneIn(4) : timeouts_.contains(i)) {
        result["outcome"] = "unknown";
      } else {
        result["claims"] = Json::array({Json{{"action", claims[i]["action"]}}});
      }
      lines.emplace(101 + 10 * i + rng_.Below(spread), result);
    }
    for (const auto& [time, line] : lines) one_.events.push_back({"a", one_.events.size() + 1, line, {}});
  }

  // The list has another order than the run.
  void WriteSteps(const std::vector<Json>& claims) {
    std::multimap<std::uint64_t, std::size_t> listed;
    std::vector<std::uint64_t> times;
    std::vector<OrderEvent> events;
    std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> nodes;  // events, and the time of the last one
    for (const Json& claim : claims) {
      OrderEvent event{
          std::string(1, static_cast<char>('a' + rng_.Below(4))), 0, {{"kind", "step"}, {"claims", {claim}}}, {}};
      auto& [count, time] = nodes[event.node];
      event.seq = ++count;
      if (!events.empty() && rng_.OneIn(2))
        time = std::max(time, times[event.causes.emplace_back(rng_.Below(events.size()))]);
      listed.emplace(times.emplace_back(time += 1 + rng_.Below(9)), events.size());
      events.push_back(std::move(event));
    }
    std::vector<std::size_t> position(events.size());
    for (const auto& [time, index] : listed) {
      position[index] = one_.events.size();
      for (std::size_t& cause : one_.events.emplace_back(events[index]).causes) cause = position[cause];
    }
  }

  Rng rng_;
  OrderCase one_;
  eval::Evaluator evaluator_;
  eval::State state_;
  std::set<std::size_t> timeouts_;  // indexes of operations; empty: a few may be drawn
};

}  // namespace

LawSpec LoadBody(const std::string& body, const std::string& model) {
  std::string config = "INIT Init NEXT Next " + model;
  if (body.find("\nInv ==") != std::string::npos) config += " INVARIANT Inv";
  if (body.find("\nProp ==") != std::string::npos) config += " PROPERTY Prop";
  LawSpec spec = LoadLawSpec(
      {"S", "---- MODULE S ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n" + body + "\n====\n", config + "\n"});
  if (!spec.program) throw std::invalid_argument(spec.diagnostics + spec.text.module);
  return spec;
}

OrderCase WorkloadCase(std::uint64_t seed) { return WorkloadWriter(seed).Write(); }

OrderCase TimeoutCase(const LawSpec& spec, std::uint64_t seed) { return WorkloadWriter(spec, seed).WriteTimeouts(); }

}  // namespace kelpie::laws
