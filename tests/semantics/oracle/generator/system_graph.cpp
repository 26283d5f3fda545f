#include <algorithm>

#include "tests/semantics/oracle/generator/system.h"

namespace kelpie::oracle {

namespace {

// Each extension of `environment` by values of the binders.
std::vector<Environment> Assignments(const std::vector<Binder>& binders, const Environment& environment) {
  std::vector<Environment> all = {environment};
  for (const Binder& binder : binders) {
    const Value domain = Evaluate(binder.domain, environment);
    std::vector<Environment> extended;
    for (const Environment& partial : all) {
      for (const Value& value : domain.items()) extended.emplace_back(partial)[binder.name] = value;
    }
    all = std::move(extended);
  }
  return all;
}

std::vector<State> Targets(const Action& action, const Branch& branch, const State& state, const Environment& locals) {
  const auto holds = [&](const Expression& guard) { return Evaluate(guard, locals).number() != 0; };
  if (!std::all_of(branch.guards.begin(), branch.guards.end(), holds)) return {};
  std::vector<Binder> choices;
  for (const Update& update : branch.updates) {
    const Value value = Evaluate(update.value, locals);
    choices.push_back({update.variable, Literal(update.is_choice ? value : Value::Set({value}))});
  }
  if (action.advances_clock) choices.push_back({kClock, Literal(Value::Set({Evaluate(NextClock(), state)}))});
  return Assignments(choices, state);
}

class GraphBuilder {
 public:
  GraphBuilder(const System& system, const Naming& naming) : system_(system), naming_(naming) {}

  Graph Build() {
    std::vector<Binder> variables;
    for (const auto& [name, values] : system_.initial_values) variables.push_back({name, Literal(values)});
    for (const State& state : Assignments(variables, {})) graph_.initial.push_back(IndexOf(state));
    for (std::size_t from = 0; from < graph_.nodes.size(); ++from) {
      for (const Action& action : system_.actions) AddEdges(from, action);
    }
    graph_.unused_actions = {"Unused"};
    return std::move(graph_);
  }

 private:
  std::size_t IndexOf(const State& state) {
    const auto [entry, is_new] = indices_.emplace(state, graph_.nodes.size());
    if (is_new) {
      Node& node = graph_.nodes.emplace_back(Node{state});
      node.breaks_invariant = system_.invariant && Evaluate(*system_.invariant, state).number() == 0;
      node.breaks_initial_condition = system_.refinement && Counter(state) == system_.refinement->excluded_start;
    }
    return entry->second;
  }

  [[nodiscard]] std::size_t Counter(const State& state) const {
    return Evaluate(system_.refinement->counter, state).number();
  }

  [[nodiscard]] bool BreaksRefinement(const State& before, const State& after) const {
    if (!system_.refinement || Counter(before) == Counter(after)) return false;
    return (Counter(after) + system_.refinement->excluded_step) % 3 == Counter(before);
  }

  void AddEdges(std::size_t from, const Action& action) {
    const State state = graph_.nodes[from].state;
    for (const Environment& outer : Assignments(action.binders, state)) {
      Environment parameters = state;
      for (std::size_t i = 0; i < action.parameters.size(); ++i) {
        parameters[action.parameters[i]] = Evaluate(action.arguments[i], outer);
      }
      for (std::size_t b = 0; b < action.branches.size(); ++b) {
        for (const Environment& inner : Assignments(action.branches[b].binders, parameters)) {
          for (const State& target : Targets(action, action.branches[b], state, inner)) {
            const Edge edge{IndexOf(target), MakeLabel(action, b, outer, inner), BreaksRefinement(state, target)};
            graph_.nodes[from].edges.push_back(edge);
          }
        }
      }
    }
  }

  [[nodiscard]] std::shared_ptr<const Label> MakeLabel(const Action& action, std::size_t branch,
                                                       const Environment& outer, const Environment& inner) const {
    Application own{naming_.prefix + action.name, naming_.instance_arguments};
    for (const std::string& name : action.parameters) own.parameters->push_back({name, inner.at(name)});
    Label label;
    if (const auto names = naming_.actions.find(action.name); names != naming_.actions.end()) {
      for (const std::string& name : names->second.binders) own.bound.push_back({name, outer.at(name)});
      for (const std::string& name : names->second.branch_binders[branch]) own.bound.push_back({name, inner.at(name)});
      for (const ActionNames::Operator& other : names->second.operators) {
        Application& application = label.applications.emplace_back(Application{other.name, std::vector<Binding>()});
        if (other.takes_self) application.parameters->push_back({"self", outer.at("self")});
        if (other.sees_binders) application.bound = own.bound;
      }
    }
    label.applications.push_back(std::move(own));
    return std::make_shared<const Label>(std::move(label));
  }

  const System& system_;
  const Naming& naming_;
  Graph graph_;
  std::map<State, std::size_t> indices_;
};

}  // namespace

Expression NextClock() { return Apply(Op::kModulo, {Apply(Op::kAdd, {Variable(kClock), Literal(1)}), Literal(2)}); }

Graph BuildGraph(const System& system, const Naming& naming) { return GraphBuilder(system, naming).Build(); }

}  // namespace kelpie::oracle
