#include "tests/semantics/oracle/trace_generator.h"

#include <algorithm>

namespace kelpie::oracle {

namespace {

enum class StateDetail { kAll, kChanged, kSome, kPaths, kDifferences, kReads, kNone, kCount };
enum class ClaimDetail { kNone, kName, kByName, kByPosition, kSomeByName, kSomeByPosition, kWithBound, kCount };

template <typename Detail>
Detail RandomDetail(Random& random) {
  return static_cast<Detail>(random.Below(static_cast<std::size_t>(Detail::kCount)));
}

// Extends the path of `fact` by random keys of its value.
Fact Descend(Fact fact, Random& random) {
  while (!fact.value.keys().empty() && (fact.path.empty() || !random.OneIn(3))) {
    const std::size_t i = random.Below(fact.value.keys().size());
    fact.path.push_back(fact.value.keys()[i]);
    fact.value = Value(fact.value.items()[i]);
  }
  return fact;
}

// Reports the change from `old` to the value of `fact` by the smallest updates. Their paths do not overlap.
void AddDifferences(const Value& old, const Fact& fact, std::vector<Fact>& facts) {
  const Value& now = fact.value;
  if (old == now) return;
  if (old.kind() == Value::Kind::kSet && now.kind() == Value::Kind::kSet) {
    for (const Value& element : now.items()) {
      if (!old.Contains(element)) facts.push_back({fact.variable, fact.path, Fact::Op::kAdd, element});
    }
    for (const Value& element : old.items()) {
      if (!now.Contains(element)) facts.push_back({fact.variable, fact.path, Fact::Op::kRemove, element});
    }
  } else if (now.is_sequence() && !now.items().empty() &&
             old == Value::Sequence({now.items().begin(), now.items().end() - 1})) {
    facts.push_back({fact.variable, fact.path, Fact::Op::kAppend, now.items().back()});
  } else if (!now.keys().empty() && now.keys() == old.keys()) {
    for (std::size_t i = 0; i < now.keys().size(); ++i) {
      Fact part{fact.variable, fact.path, Fact::Op::kSet, now.items()[i]};
      part.path.push_back(now.keys()[i]);
      AddDifferences(old.items()[i], part, facts);
    }
  } else {
    facts.push_back(fact);
  }
}

void ReportStep(const State& before, const State& after, StateDetail detail, Random& random, Event& event) {
  for (const auto& [variable, value] : after) {
    const Fact whole{.variable = variable, .value = value};
    const Value& old = before.at(variable);
    switch (detail) {
      case StateDetail::kAll: event.updates.push_back(whole); break;
      case StateDetail::kChanged:
        if (old != value) event.updates.push_back(whole);
        break;
      case StateDetail::kSome:
        if (random.OneIn(2)) event.updates.push_back(whole);
        break;
      case StateDetail::kPaths:
        if (!random.OneIn(3)) event.updates.push_back(Descend(whole, random));
        break;
      case StateDetail::kDifferences: AddDifferences(old, whole, event.updates); break;
      case StateDetail::kReads:
        if (!random.OneIn(3)) {
          const Fact read{.variable = variable, .value = old};
          event.reads.push_back(random.OneIn(2) ? Descend(read, random) : read);
        }
        if (random.OneIn(4)) event.updates.push_back(whole);
        break;
      default: break;
    }
  }
}

Event ReportState(const State& state, Event::Kind kind, Random& random) {
  const std::vector<StateDetail> details = {StateDetail::kAll, StateDetail::kSome, StateDetail::kPaths};
  Event event{.kind = kind};
  ReportStep(state, state, random.Pick(details), random, event);
  return event;
}

Claim ReportClaim(const Label& label, ClaimDetail detail, Random& random) {
  if (detail == ClaimDetail::kNone || label.applications.empty()) return {};
  const Application& application = random.Pick(label.applications);
  Claim claim{.action = application.name};
  if (detail == ClaimDetail::kName || !application.parameters) return claim;
  const bool is_whole = detail == ClaimDetail::kByName || detail == ClaimDetail::kByPosition;
  std::set<std::string> names;
  for (const Binding& parameter : *application.parameters) {
    const bool is_given = is_whole || random.OneIn(2);
    if (detail == ClaimDetail::kByPosition || detail == ClaimDetail::kSomeByPosition) {
      claim.positional.push_back(is_given ? std::optional(parameter.value) : std::nullopt);
    } else if (is_given) {
      claim.named.push_back(parameter);
    }
    names.insert(parameter.name);
  }
  if (detail != ClaimDetail::kWithBound) return claim;
  for (const Binding& bound : application.bound) {
    const bool is_clear = names.insert(bound.name).second && !label.IsPossible(bound.name);
    if (is_clear && !random.OneIn(4)) claim.named.push_back(bound);
  }
  return claim;
}

}  // namespace

Claim RandomClaim(const Label& label, Random& random) {
  const std::vector<ClaimDetail> details = {ClaimDetail::kName, ClaimDetail::kByName, ClaimDetail::kByPosition,
                                            ClaimDetail::kWithBound};
  return ReportClaim(label, random.Pick(details), random);
}

TraceGenerator::TraceGenerator(const Graph& graph, std::size_t steps_max)
    : graph_(graph), steps_max_(steps_max), safe_steps_max_(steps_max) {
  for (const Node& node : graph.nodes) {
    if (!node.is_expanded) safe_steps_max_ = std::min(safe_steps_max_, std::max<std::size_t>(node.level, 3) - 2);
  }
}

Trace TraceGenerator::Generate(Random& random) const {
  auto state_detail = RandomDetail<StateDetail>(random);
  auto claim_detail = random.OneIn(5) ? ClaimDetail::kWithBound : RandomDetail<ClaimDetail>(random);
  const bool is_mixed = random.OneIn(4);
  const Node* node = &graph_.nodes[random.Pick(graph_.initial)];
  Trace trace;
  if (random.OneIn(2)) trace.push_back(ReportState(node->state, Event::Kind::kInit, random));
  const bool is_state_known = state_detail == StateDetail::kAll && !is_mixed;
  const std::size_t step_count = 1 + random.Below(is_state_known ? steps_max_ : safe_steps_max_);
  for (std::size_t step = 0; step < step_count && node->is_expanded && !node->edges.empty(); ++step) {
    if (is_mixed) {
      state_detail = RandomDetail<StateDetail>(random);
      claim_detail = RandomDetail<ClaimDetail>(random);
    }
    const Edge& edge = random.Pick(node->edges);
    Event event{.claim = ReportClaim(*edge.label, claim_detail, random)};
    ReportStep(node->state, graph_.nodes[edge.to].state, state_detail, random, event);
    trace.push_back(event);
    node = &graph_.nodes[edge.to];
    if (random.OneIn(12)) trace.push_back(ReportState(node->state, Event::Kind::kObserve, random));
  }
  // A trace that reports nothing is bad input, so a blind one ends with a look at the state.
  if (trace.empty() || (state_detail == StateDetail::kNone && claim_detail == ClaimDetail::kNone)) {
    trace.push_back(ReportState(node->state, Event::Kind::kObserve, random));
  }
  return trace;
}

}  // namespace kelpie::oracle
