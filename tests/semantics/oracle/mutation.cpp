#include "tests/semantics/oracle/mutation.h"

#include <algorithm>
#include <array>

#include "tests/semantics/oracle/trace_generator.h"
#include "tests/semantics/oracle/walk.h"

namespace kelpie::oracle {

namespace {

constexpr int kMutationTriesMax = 30;  // then the trace stays as it is

// A different value, mostly of the same kind.
Value Altered(const Value& value, Random& random) {
  if (random.OneIn(8)) return value.kind() == Value::Kind::kInt ? Value::String(value.json()) : Value::Int(7);
  switch (value.kind()) {
    case Value::Kind::kBool: return Value::Bool(value.number() == 0);
    case Value::Kind::kInt: return Value::Int(value.number() + (random.OneIn(2) ? 1 : -1));
    case Value::Kind::kString: return Value::String("another string");
    case Value::Kind::kModelValue: return Value::ModelValue("another_model_value");
    default: break;
  }
  std::vector<Value> items = value.items();
  const bool is_set = value.kind() == Value::Kind::kSet;
  if (items.empty()) return is_set ? Value::Set({Value::Int(0)}) : Value::Sequence({Value::Int(0)});
  const std::size_t i = random.Below(items.size());
  if (!is_set) return value.With(value.keys()[i], Altered(items[i], random));
  items.erase(items.begin() + static_cast<std::ptrdiff_t>(i));
  return Value::Set(items);
}

// Each change returns false where it does not apply to the event that was drawn.
class Mutator {
 public:
  Mutator(const Graph& graph, Random& random) : graph_(graph), random_(random) {
    std::set<const Label*> seen;
    for (const Node& node : graph.nodes) {
      for (const Edge& edge : node.edges) {
        if (seen.insert(edge.label.get()).second) labels_.push_back(edge.label.get());
      }
    }
  }

  void Mutate(Trace& trace) {
    constexpr std::array kChanges = {&Mutator::ChangeValue,
                                     &Mutator::ChangeValue,
                                     &Mutator::ChangeValue,
                                     &Mutator::ChangePath,
                                     &Mutator::ChangeAction,
                                     &Mutator::ChangeAction,
                                     &Mutator::ChangeArgument,
                                     &Mutator::ChangeArgument,
                                     &Mutator::ChangeArgument,
                                     &Mutator::BorrowArguments,
                                     &Mutator::BorrowArguments,
                                     &Mutator::AddSurplusArgument,
                                     &Mutator::Drop,
                                     &Mutator::Swap,
                                     &Mutator::Duplicate};
    for (int i = 0; i < kMutationTriesMax; ++i) {
      const auto change = kChanges.at(random_.Below(kChanges.size()));
      if ((this->*change)(trace, trace.begin() + static_cast<std::ptrdiff_t>(random_.Below(trace.size())))) return;
    }
  }

 private:
  using Position = Trace::iterator;

  Fact* RandomFact(Event& event) {
    std::vector<Fact>& facts = !event.reads.empty() && !random_.OneIn(3) ? event.reads : event.updates;
    return facts.empty() ? nullptr : &facts[random_.Below(facts.size())];
  }

  bool ChangeValue(Trace& /*trace*/, Position event) {
    Fact* const fact = RandomFact(*event);
    if (fact == nullptr) return false;
    bool is_impossible = false;
    const Value* const elsewhere = ValueAt(random_.Pick(graph_.nodes).state, *fact, is_impossible);
    const bool is_usable = fact->op == Fact::Op::kSet && elsewhere != nullptr && *elsewhere != fact->value;
    fact->value = is_usable ? *elsewhere : Altered(fact->value, random_);
    return true;
  }

  bool ChangePath(Trace& /*trace*/, Position event) {
    Fact* const fact = RandomFact(*event);
    if (fact == nullptr || fact->path.empty()) return false;
    // Two updates of one variable could come to contradict each other, which is bad input.
    const auto is_same_variable = [&](const Fact& other) { return other.variable == fact->variable; };
    if (std::count_if(event->updates.begin(), event->updates.end(), is_same_variable) > 1) return false;
    const Value key = Altered(fact->path.back(), random_);
    // In a path, a string of digits is that integer.
    if (fact->path.back().kind() == Value::Kind::kInt && key.kind() == Value::Kind::kString) return false;
    fact->path.back() = key;
    return true;
  }

  bool ChangeAction(Trace& /*trace*/, Position event) {
    if (event->kind != Event::Kind::kStep || labels_.empty()) return false;
    const bool is_unused = !graph_.unused_actions.empty() && random_.OneIn(8);
    const Claim other =
        is_unused ? Claim{.action = random_.Pick(graph_.unused_actions)} : RandomClaim(*random_.Pick(labels_), random_);
    if (other.action == event->claim.action) return false;
    event->claim = other;
    return true;
  }

  bool ChangeArgument(Trace& /*trace*/, Position event) {
    std::vector<Value*> values;
    for (Binding& argument : event->claim.named) values.push_back(&argument.value);
    for (std::optional<Value>& argument : event->claim.positional) {
      if (argument) values.push_back(&*argument);
    }
    if (values.empty()) return false;
    Value* const value = random_.Pick(values);
    *value = Altered(*value, random_);
    return true;
  }

  // Takes the arguments of the same action on another branch, which may bind other variables.
  bool BorrowArguments(Trace& /*trace*/, Position event) {
    for (int i = 0; i < kMutationTriesMax && !event->claim.action.empty(); ++i) {
      const Claim other = RandomClaim(*random_.Pick(labels_), random_);
      if (other.action != event->claim.action || (other.named.empty() && other.positional.empty())) continue;
      event->claim = other;
      return true;
    }
    return false;
  }

  bool AddSurplusArgument(Trace& /*trace*/, Position event) {
    Claim& claim = event->claim;
    if (claim.action.empty() || !random_.OneIn(2)) return false;
    if (claim.positional.empty()) {
      claim.named.push_back({"no_such_argument", Value::Int(1)});
    } else {
      claim.positional.emplace_back(Value::Int(1));
    }
    claim.has_surplus_argument = true;
    return true;
  }

  bool Drop(Trace& trace, Position event) {
    if (event->kind != Event::Kind::kStep || event + 1 == trace.end()) return false;
    trace.erase(event);
    return true;
  }

  bool Swap(Trace& trace, Position event) {
    if (event->kind == Event::Kind::kInit || event + 1 == trace.end()) return false;
    std::iter_swap(event, event + 1);
    return true;
  }

  bool Duplicate(Trace& trace, Position event) {
    if (event->kind != Event::Kind::kStep) return false;
    trace.insert(event, Event(*event));
    return true;
  }

  const Graph& graph_;
  Random& random_;
  std::vector<const Label*> labels_;  // distinct, in the order of the graph
};

bool MayApply(const Label& label, const std::string& action) {
  return label.IsPossible(action) || std::any_of(label.applications.begin(), label.applications.end(),
                                                 [&](const Application& one) { return one.name == action; });
}

// A trace that only claims Next observes nothing, and is bad input. Next is among the names that every step has.
bool ReportsAnything(const Graph& graph, const Event& event) {
  const Claim& claim = event.claim;
  if (!event.reads.empty() || !event.updates.empty() || !claim.named.empty()) return true;
  if (claim.action.empty()) return false;
  const auto has_other_step = [&](const Node& node) {
    return std::any_of(node.edges.begin(), node.edges.end(),
                       [&](const Edge& edge) { return !MayApply(*edge.label, claim.action); });
  };
  return !claim.positional.empty() || std::any_of(graph.nodes.begin(), graph.nodes.end(), has_other_step);
}

}  // namespace

std::vector<Trace> MakeTraces(const Graph& graph, std::size_t count, std::size_t steps_max, Random& random) {
  const TraceGenerator generator(graph, steps_max);
  Mutator mutator(graph, random);
  std::vector<Trace> traces;
  while (traces.size() < count) {
    Trace trace = generator.Generate(random);
    if (traces.size() % 3 != 0) mutator.Mutate(trace);
    const auto reports = [&](const Event& event) { return ReportsAnything(graph, event); };
    if (std::any_of(trace.begin(), trace.end(), reports)) traces.push_back(std::move(trace));
  }
  return traces;
}

}  // namespace kelpie::oracle
