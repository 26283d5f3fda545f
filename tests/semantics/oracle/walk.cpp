#include "tests/semantics/oracle/walk.h"

#include <algorithm>

namespace kelpie::oracle {

namespace {

// Conjunction is the minimum, disjunction the maximum.
enum class Truth { kNo, kMaybe, kYes };

using Frontier = std::map<std::size_t, Truth>;  // by node; never kNo

Truth TruthOf(bool holds) { return holds ? Truth::kYes : Truth::kNo; }

Truth MatchNamed(const Binding& argument, const Application& application, const Label& label) {
  for (const Binding& parameter : *application.parameters) {
    if (parameter.name == argument.name) return TruthOf(parameter.value == argument.value);
  }
  if (label.IsPossible(argument.name)) return Truth::kMaybe;
  bool has_equal = false;
  bool has_other = false;
  for (const Binding& bound : application.bound) {
    if (bound.name == argument.name) (bound.value == argument.value ? has_equal : has_other) = true;
  }
  // Two quantifiers of one branch may bind the same name, and a claim cannot say which one it means.
  return has_equal && has_other ? Truth::kMaybe : TruthOf(has_equal);
}

Truth MatchArguments(const Claim& claim, const Application& application, const Label& label) {
  if (claim.positional.empty() && claim.named.empty()) return Truth::kYes;
  if (!application.parameters) return Truth::kMaybe;
  if (claim.positional.size() > application.parameters->size()) return Truth::kNo;
  for (std::size_t i = 0; i < claim.positional.size(); ++i) {
    if (claim.positional[i] && *claim.positional[i] != (*application.parameters)[i].value) return Truth::kNo;
  }
  Truth truth = Truth::kYes;
  for (const Binding& argument : claim.named) truth = std::min(truth, MatchNamed(argument, application, label));
  return truth;
}

Truth MatchClaim(const Claim& claim, const Label& label) {
  if (claim.action.empty()) return Truth::kYes;
  Truth truth = label.IsPossible(claim.action) ? Truth::kMaybe : Truth::kNo;
  for (const Application& application : label.applications) {
    if (application.name == claim.action) truth = std::max(truth, MatchArguments(claim, application, label));
  }
  return truth;
}

bool FactHolds(const Fact& fact, const State& before, const State& after, bool& is_impossible) {
  const Value* const now = ValueAt(after, fact, is_impossible);
  if (now == nullptr) return false;
  if (fact.op == Fact::Op::kSet) return *now == fact.value;
  const Value* const old = ValueAt(before, fact, is_impossible);
  if (old == nullptr) return false;
  if (fact.op == Fact::Op::kAppend) {
    std::vector<Value> items = old->items();
    items.push_back(fact.value);
    return old->is_sequence() && *now == Value::Sequence(items);
  }
  if (old->kind() != Value::Kind::kSet || now->kind() != Value::Kind::kSet) return false;
  const bool is_add = fact.op == Fact::Op::kAdd;
  return old->Contains(fact.value) != is_add && now->Contains(fact.value) == is_add;
}

bool FactsHold(const std::vector<Fact>& facts, const State& before, const State& after, bool& is_impossible) {
  bool holds = true;
  // Every fact is visited: any of them may have the impossible path.
  for (const Fact& fact : facts) holds &= FactHolds(fact, before, after, is_impossible);
  return holds;
}

Frontier Advance(const Graph& graph, const Frontier& frontier, const Event& event, bool& is_impossible) {
  Frontier next;
  for (const auto& [index, truth] : frontier) {
    const Node& node = graph.nodes[index];
    if (event.kind != Event::Kind::kStep) {
      if (FactsHold(event.updates, node.state, node.state, is_impossible)) next.emplace(index, truth);
      continue;
    }
    if (!FactsHold(event.reads, node.state, node.state, is_impossible)) continue;
    for (const Edge& edge : node.edges) {
      const Node& target = graph.nodes[edge.to];
      if (!FactsHold(event.updates, node.state, target.state, is_impossible)) continue;
      if (edge.breaks_property || target.breaks_invariant) continue;
      const Truth reached = std::min(truth, MatchClaim(event.claim, *edge.label));
      if (reached != Truth::kNo) next[edge.to] = std::max(next[edge.to], reached);
    }
  }
  return next;
}

}  // namespace

const Value* ValueAt(const State& state, const Fact& fact, bool& is_impossible) {
  const Value* value = &state.at(fact.variable);
  for (const Value& key : fact.path) {
    is_impossible |= value->kind() != Value::Kind::kFunction;
    value = value->Apply(key);
    if (value == nullptr) break;
  }
  return value;
}

Expectation Walk(const Graph& graph, const Trace& trace) {
  Expectation expected;
  const auto bad =
      std::find_if(trace.begin(), trace.end(), [](const Event& e) { return e.claim.has_surplus_argument; });
  if (bad != trace.end()) expected.bad_event = bad - trace.begin() + 1;
  Frontier frontier;
  for (const std::size_t index : graph.initial) {
    const Node& node = graph.nodes[index];
    if (!node.breaks_invariant && !node.breaks_initial_condition) frontier.emplace(index, Truth::kYes);
  }
  for (auto event = trace.begin(); event != bad && expected.last_failure == 0; ++event) {
    for (const auto& [index, truth] : frontier) {
      expected.has_left_graph |= event->kind == Event::Kind::kStep && !graph.nodes[index].is_expanded;
    }
    bool is_impossible = false;
    frontier = Advance(graph, frontier, *event, is_impossible);
    if (std::any_of(frontier.begin(), frontier.end(), [](const auto& one) { return one.second == Truth::kYes; })) {
      continue;
    }
    const std::size_t number = event - trace.begin() + 1;
    expected.has_impossible_path |= is_impossible;
    if (expected.first_failure == 0) expected.first_failure = number;
    if (frontier.empty() && !expected.has_left_graph) expected.last_failure = number;
  }
  return expected;
}

std::string Expectation::ToString() const {
  std::string text = bad_event == 0 ? "conforms" : "bad input at event " + std::to_string(bad_event);
  if (first_failure == 0) return text;
  const std::string violates = "violates at event " + std::to_string(first_failure);
  if (last_failure == 0) return text + ", or " + violates + " or later";
  return is_decided() ? violates : violates + " to " + std::to_string(last_failure);
}

namespace {

using Samples = std::set<Value>;  // the values that the graph has in one place

Samples ItemsOf(const Samples& samples) {
  Samples items;
  for (const Value& sample : samples) items.insert(sample.items().begin(), sample.items().end());
  return items;
}

// A number in quotes fits no place that has only names for strings.
bool IsQuotedNumber(const Value& value) {
  return value.kind() == Value::Kind::kString && value.json().find_first_not_of("\"-0123456789") == std::string::npos;
}

bool Fits(const Value& value, const Samples& samples) {
  if (value.kind() == Value::Kind::kSet) {
    const Samples elements = ItemsOf(samples);
    return std::ranges::all_of(value.items(), [&](const Value& element) { return Fits(element, elements); });
  }
  if (value.kind() == Value::Kind::kFunction) {
    return std::ranges::all_of(value.keys(), [&](const Value& key) {
      Samples at_key;
      for (const Value& sample : samples) {
        const Value* const item = sample.kind() == Value::Kind::kFunction ? sample.Apply(key) : nullptr;
        if (item != nullptr) at_key.insert(*item);
      }
      return Fits(*value.Apply(key), at_key);
    });
  }
  return std::ranges::any_of(samples, [&](const Value& sample) {
    return sample.kind() == value.kind() && IsQuotedNumber(sample) == IsQuotedNumber(value);
  });
}

bool FactFits(const Graph& graph, const Fact& fact) {
  Samples samples;
  for (const Node& node : graph.nodes) {
    bool is_impossible = false;
    if (const Value* const value = ValueAt(node.state, fact, is_impossible)) samples.insert(*value);
  }
  return Fits(fact.value, fact.op == Fact::Op::kSet ? samples : ItemsOf(samples));
}

bool ClaimFits(const Graph& graph, const Claim& claim) {
  std::set<const Label*> labels;
  for (const Node& node : graph.nodes) {
    for (const Edge& edge : node.edges) labels.insert(edge.label.get());
  }
  std::map<std::size_t, Samples> by_position;
  std::map<std::string, Samples> by_name;
  for (const Label* const label : labels) {
    for (const Application& application : label->applications) {
      if (application.name != claim.action) continue;
      std::size_t position = 0;
      for (const Binding& parameter : application.parameters.value_or(std::vector<Binding>())) {
        by_position[position++].insert(parameter.value);
        by_name[parameter.name].insert(parameter.value);
      }
      for (const Binding& bound : application.bound) by_name[bound.name].insert(bound.value);
    }
  }
  for (std::size_t i = 0; i < claim.positional.size(); ++i) {
    if (const std::optional<Value>& value = claim.positional[i]; value && !Fits(*value, by_position[i])) return false;
  }
  return std::ranges::all_of(claim.named, [&](const Binding& one) { return Fits(one.value, by_name[one.name]); });
}

}  // namespace

bool HasWrongKind(const Graph& graph, const Event& event) {
  const auto fits = [&](const Fact& fact) { return FactFits(graph, fact); };
  return !std::ranges::all_of(event.reads, fits) || !std::ranges::all_of(event.updates, fits) ||
         !ClaimFits(graph, event.claim);
}

}  // namespace kelpie::oracle
