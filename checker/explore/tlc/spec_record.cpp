#include "checker/explore/tlc/spec_record.h"

#include <algorithm>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "checker/eval/running.h"
#include "checker/explore/store/state_store.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::Intern;
using eval::Value;

namespace {

using Fields = std::vector<std::pair<eval::Symbol, Value>>;

Value Number(std::uint64_t number) { return Value::Int(static_cast<std::int64_t>(number)); }

// TLC's last column is the last of the text; a span ends behind it.
Value Named(const program::Program& program, const std::string& name, const std::string& module,
            const tla::Span& as_read) {
  const tla::Span span = program.spec->origins.InFile(as_read);
  return Value::Record({{Intern("name"), Value::String(name)},
                        {Intern("location"), Value::Record({{Intern("beginLine"), Number(span.line)},
                                                            {Intern("beginColumn"), Number(span.column)},
                                                            {Intern("endLine"), Number(span.end_line)},
                                                            {Intern("endColumn"), Number(span.end_column - 1)},
                                                            {Intern("module"), Value::String(module)}})}});
}

class Definitions {
 public:
  explicit Definitions(const program::Program& program) : program_(program) {}
  // With the place of the body, or of the definition as a whole.
  void Add(const std::string& name, resolve::DefinitionId id, bool is_whole = false) {
    const resolve::Definition& definition = program_.spec->definition(program_.Effective(id));
    records_.push_back(
        Named(program_, name, definition.module, is_whole ? definition.span : program_.expr(definition.body).span));
  }
  void Add(const std::string& name) {
    if (const auto id = program_.spec->FindDefinition(name)) Add(name, *id);
  }
  // The definition that an expression applies, if that is all.
  void AddApplied(resolve::ExprId id) {
    if (!id.is_valid()) return;
    const resolve::Expr& e = program_.expr(id);
    if (e.kind == resolve::ExprKind::kApply) Add(program_.spec->definition(e.definition).name, e.definition);
  }
  void AddInit() {
    const std::optional<resolve::DefinitionId> init = program_.model->init;
    if (init) return Add(program_.spec->definition(*init).name, *init);
    for (const resolve::ExprId id : program_.init) AddApplied(id);
  }
  [[nodiscard]] bool is_empty() const { return records_.empty(); }
  [[nodiscard]] Value First() const { return records_.empty() ? eval::UnknownAction() : records_.front(); }
  Value Take() { return *eval::MakeSet(std::exchange(records_, {})); }

 private:
  const program::Program& program_;
  std::vector<Value> records_;
};

}  // namespace

Value ConfigRecord(bool is_deadlock_checked, std::size_t worker_count) {
  return Value::Record({{Intern("mode"), Value::String("bfs")},
                        {Intern("deadlock"), Value::Bool(is_deadlock_checked)},
                        {Intern("worker"), Number(worker_count)},
                        {Intern("fingerprint"), Value::String("0")},  // whole states are stored
                        {Intern("install"), Value::String("kelpie")},
                        {Intern("seed"), Value::String("0")}});
}

Value ConfigRecord(bool is_deadlock_checked, const SimulateOptions& options) {
  return Value::Record({{Intern("mode"), Value::String(options.is_called_generate ? "generate" : "simulate")},
                        {Intern("deadlock"), Value::Bool(is_deadlock_checked)},
                        {Intern("depth"), Number(options.depth_max)},
                        {Intern("traces"), Number(options.behavior_count)},
                        {Intern("worker"), Number(options.worker_count)},
                        {Intern("aril"), Value::String("0")},
                        {Intern("install"), Value::String("kelpie")},
                        {Intern("sched"), Value::String("random")},
                        {Intern("seed"), Value::String(std::to_string(options.seed))}});
}

Value SpecRecord(const program::Program& program) {
  const resolve::Model& model = *program.model;
  Fields fields;
  Definitions some(program);
  const auto end = [&](const char* name) { fields.emplace_back(Intern(name), some.Take()); };
  for (const program::ActionOperator& action : program.actions) {
    if (action.is_leaf) some.Add(action.name, action.definition);
  }
  if (some.is_empty() && model.next) some.Add(program.spec->definition(*model.next).name, *model.next);
  if (some.is_empty()) some.AddApplied(program.next);
  end("actions");
  for (const auto id : program.action_constraints) some.Add(program.spec->definition(id).name, id, true);
  end("actionconstraints");
  for (const auto id : program.constraints) some.Add(program.spec->definition(id).name, id, true);
  end("constraints");
  for (const program::ActionProperty& property : program.action_properties) some.Add(property.name);
  end("impliedactions");
  for (const std::string& name : program.initial_properties) some.Add(name);
  end("impliedinits");
  for (const program::LivenessProperty& property : program.liveness) some.Add(property.name);
  end("impliedtemporals");
  some.AddInit();
  end("inits");
  for (const program::Invariant& invariant : program.invariants) some.Add(invariant.name, invariant.definition);
  end("invariants");
  end("temporals");
  std::vector<Value> variables;
  for (const resolve::Variable& variable : program.spec->variables) {
    variables.push_back(Named(program, variable.name, program.spec->name, variable.span));
  }
  fields.emplace_back(Intern("variables"), *eval::MakeSet(std::move(variables)));
  return Value::Record(std::move(fields));
}

Value SpecRecord(const program::Program& program, const eval::RunningExploration& running, const ActionCounter& counter,
                 const StateStore* store) {
  Value spec = SpecRecord(program);
  if (!running.tlc.has_coverage) return spec;
  const auto cover = [&](const char* field, const std::function<Fields(const std::string&)>& counts_of) {
    const std::size_t index = spec.IndexOf(Value::String(field));
    std::vector<Value> records;
    for (const Value& record : spec.items()[index].items()) {
      const Value& name = *record.Apply(Value::String("name"));
      records.push_back(Value::Record({{Intern("name"), name},
                                       {Intern("location"), *record.Apply(Value::String("location"))},
                                       {Intern("coverage"), Value::Record(counts_of(name.symbol().text()))}}));
    }
    spec = spec.WithItem(index, *eval::MakeSet(std::move(records)), Value::kBlockMax);
  };
  const auto both = [](std::uint64_t generated, std::uint64_t distinct) {
    return Fields{{Intern("generated"), Number(generated)}, {Intern("distinct"), Number(distinct)}};
  };
  const std::vector<ActionCount> actions = counter.Counts();
  cover("actions", [&](const std::string& name) {
    const auto found = std::ranges::find(actions, name, &ActionCount::name);
    return found != actions.end() ? both(found->generated_count, found->distinct_count) : both(0, 0);
  });
  if (store == nullptr || running.level != 0U) return spec;  // the other counts are for the end of a search
  std::uint64_t initial_count = running.generated_count;
  for (const ActionCount& action : actions) initial_count -= std::min(initial_count, action.generated_count);
  cover("inits", [&](const std::string&) { return both(initial_count, running.initial_count); });
  cover("invariants", [&](const std::string&) { return Fields{{Intern("count"), Number(store->size())}}; });
  std::map<std::string, std::unordered_set<std::uint64_t>> hashes;
  for (std::uint32_t i = 0; i < store->size(); ++i) {
    const eval::State state = store->state(i);
    for (std::uint32_t slot = 0; slot < state.size(); ++slot) hashes[program.SlotName(slot)].insert(state[slot].hash());
  }
  cover("variables",
        [&](const std::string& name) { return Fields{{Intern("distinct"), Number(hashes[name].size())}}; });
  return spec;
}

Value InitRecord(const program::Program& program) {
  Definitions some(program);
  some.AddInit();
  return some.First();
}

Value ActionRecord(const program::Program& program, const eval::ActionInstance& action) {
  if (!action.definition.is_valid()) {
    const std::string name = program.model->next ? program.spec->definition(*program.model->next).name : "Next";
    return Named(program, name, program.spec->name,
                 action.span.is_known() ? action.span : program.expr(program.next).span);
  }
  const resolve::Definition& definition = program.spec->definition(program.Effective(action.definition));
  const Value named =
      Named(program, program.spec->definition(action.definition).name, definition.module,
            program.expr(definition.body).span);
  if (action.arguments.empty()) return named;
  Fields fields{{Intern("name"), *named.Apply(Value::String("name"))},
                {Intern("location"), *named.Apply(Value::String("location"))}};
  Fields context;
  std::vector<Value> names;
  for (const auto& [name, value] : action.arguments) {
    context.emplace_back(Intern(name), value);
    names.push_back(Value::String(name));
  }
  fields.emplace_back(Intern("context"), Value::Record(std::move(context)));
  fields.emplace_back(Intern("parameters"), Value::Sequence(std::move(names)));
  return Value::Record(std::move(fields));
}

}  // namespace kelpie::explore
