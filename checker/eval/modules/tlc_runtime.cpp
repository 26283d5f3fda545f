#include "checker/eval/modules/tlc_runtime.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"
#include "checker/eval/running.h"

namespace kelpie::eval {

namespace {

Value Number(std::uint64_t number) { return Value::Int(static_cast<std::int64_t>(number)); }

std::int64_t Seconds(const RunningExploration& running) { return running.seconds ? running.seconds() : 0; }

Value Statistics(const RunningExploration& running) {
  std::vector<std::pair<Symbol, Value>> fields{{Intern("duration"), Value::Int(Seconds(running))},
                                               {Intern("generated"), Number(running.generated_count)},
                                               {Intern("worker"), Value::Int(0)}};  // the first of one
  if (running.behavior_count) {
    fields.emplace_back(Intern("traces"), Number(*running.behavior_count));
  } else {
    fields.emplace_back(Intern("diameter"), Number(running.diameter));
    fields.emplace_back(Intern("distinct"), Number(running.distinct_count));
    fields.emplace_back(Intern("initial"), Number(running.initial_count));
    fields.emplace_back(Intern("queue"), Number(running.queue_count));
  }
  return Value::Record(std::move(fields));
}

// FALSE when it has none.
Value FieldOf(const Value& value, const char* field) {
  const Value* found = value.is_record() ? value.Apply(Value::String(field)) : nullptr;
  return found != nullptr ? *found : Value();
}

// The release of TLC whose answers are recorded in tests/testdata, for specifications that demand one at least so new.
Value Revision() {
  return Value::Record({{Intern("calver"), Value::String("2026.04.29.135030")},
                        {Intern("count"), Value::Int(0)},
                        {Intern("date"), Value::String("2026-04-29T13:50:30.0Z")},
                        {Intern("tag"), Value::String("cc6b616")},
                        {Intern("timestamp"), Value::Int(1'777'470'630)}});
}

constexpr std::string_view kComposition = "-Dtlc2.tool.impl.Tool.cdot";  // whether A \cdot B may be evaluated

// Those that have numbers, or those that have names, as each of TLC's workers would tell: there is one.
Value RegistersOf(const std::map<Value, Value, ValueLess>& registers, ValueKind of) {
  std::vector<std::pair<Value, Value>> entries;
  for (const auto& [key, value] : registers) {
    if (key.kind() == of) entries.emplace_back(key, Value::Sequence({value}));
  }
  return Value::FunctionFromSorted(std::move(entries));
}

Value RecordOf(const Interpreter& in, const Value* state) {
  std::vector<std::pair<Symbol, Value>> fields;
  for (std::size_t slot = 0; slot < in.spec().variables.size(); ++slot) {
    fields.emplace_back(Intern(in.spec().variables[slot].name), state[slot]);
  }
  return Value::Record(std::move(fields));
}

}  // namespace

Value UnknownAction() {
  const Value none = Value::Int(0);
  return Value::Record({{Intern("name"), Value::String("UnnamedAction")},
                        {Intern("location"), Value::Record({{Intern("beginLine"), none},
                                                            {Intern("beginColumn"), none},
                                                            {Intern("endLine"), none},
                                                            {Intern("endColumn"), none},
                                                            {Intern("module"), Value::String("--TLA+ BUILTINS--")}})}});
}

Value CounterExampleOf(const RunningExploration* running) {
  if (running != nullptr && running->failure.is_record()) return running->failure;
  const Value none = Value::SetFromSorted({});
  return Value::Record({{Intern("action"), none}, {Intern("state"), none}});
}

std::optional<Value> StatesOf(const Value& counterexample) {
  const Value states = FieldOf(counterexample, "state");
  if (!states.is_set() || !FieldOf(counterexample, "action").is_set()) return std::nullopt;
  std::vector<Value> in_order(states.size(), Value::Unset());
  for (const Value& state : states.items()) {
    if (!state.is_sequence() || state.size() != 2 || !state.items()[0].is_int()) return std::nullopt;
    const auto index = static_cast<std::uint64_t>(state.items()[0].as_int()) - 1;
    if (index >= in_order.size() || !in_order[index].is_unset()) return std::nullopt;
    in_order[index] = state.items()[1];
  }
  return Value::Sequence(std::move(in_order));
}

// Keys of registers: naturals, and texts that begin so, as TLC has them.
bool TlcRuntime::IsRegister(const Value& key) {
  if (key.is_int()) return key.as_int() >= 0;
  if (key.kind() != ValueKind::kString) return false;
  const std::string& text = key.symbol().text();
  return text.starts_with("s:") || text.starts_with("-D");
}

Value TlcRuntime::RunningValue(const Value& key, bool is_primed, NodeId id) {
  const std::string name = key.kind() == ValueKind::kString ? key.symbol().text() : "";
  if (const auto& given = in_.options().running; given && given->tlc.properties.contains(name))
    return Value::String(given->tlc.properties.at(name));
  // A setting of TLC's that was never set is its own name; actions are always composed here.
  if (name.starts_with("-D")) return name == kComposition ? Value::String("true") : key;
  if (IsRegister(key)) in_.Fail(ErrorKind::kOutsideDomain, "TLCGet(" + ToString(key) + ") was never set", id);
  if (name.empty()) in_.Fail(ErrorKind::kType, "TLCGet expects a natural number or a name, found " + ToString(key), id);
  if (name == "all") return RegistersOf(registers_, ValueKind::kInt);
  if (name == "all:named") return RegistersOf(registers_, ValueKind::kString);
  if (name == "revision") return Revision();
  if (in_.options().running == nullptr)
    in_.Fail(ErrorKind::kUnsupported, "TLCGet(\"" + name + "\") depends on a running exploration", id);
  const RunningExploration& running = *in_.options().running;
  const bool is_simulation = running.behavior_count.has_value();
  if (name == "level") {
    const std::optional<std::uint64_t> level = is_primed ? running.next_level : running.level;
    if (level) return Number(*level);
    in_.Fail(ErrorKind::kUnsupported, "TLCGet(\"level\") has no value in a temporal property", id,
             "a state may have several behaviors that lead to it");
  }
  if (name == "duration") return Value::Int(Seconds(running));
  if (name == "diameter") return Number(running.behavior_count.value_or(running.diameter));
  if (name == "generated") return Number(running.generated_count);
  if (name == "distinct" && !is_simulation) return Number(running.distinct_count);
  if (name == "queue" && !is_simulation) return Number(running.queue_count);
  if (name == "stats") return Statistics(running);
  if (name == "action") return running.action ? running.action() : UnknownAction();
  if (name == "config" && running.config.is_record()) return running.config;
  if (name == "spec" && running.spec) return running.spec();
  in_.Fail(ErrorKind::kUnsupported, "TLCGet(\"" + name + "\") is not known" + (is_simulation ? " of a simulation" : ""),
           id,
           "known are action, all, all:named, config, diameter, distinct, duration, generated, level, queue, revision, "
           "spec and "
           "stats, names that begin with s: or -D, and natural numbers");
}

// The behavior up to the present state, as records.
Value TlcRuntime::TraceValue(NodeId id) {
  const RunningExploration* running = in_.options().running.get();
  const bool is_known = running != nullptr && running->behavior && running->level && in_.now().state != nullptr;
  if (!is_known || *running->level == 0)
    in_.Fail(ErrorKind::kUnsupported, "Trace depends on a running exploration, and on a state", id);
  std::vector<Value> records;
  for (const State& before : running->behavior(*running->level - 1)) records.push_back(RecordOf(in_, before.data()));
  records.push_back(RecordOf(in_, in_.now().state));
  return Value::Sequence(std::move(records));
}

// Of a counterexample: all its states, or which one is the present one.
Value TlcRuntime::ToolboxValue(Builtin builtin, NodeId id) {
  const RunningExploration* running = in_.options().running.get();
  if (running == nullptr || !running->counterexample || !running->level)
    in_.Fail(ErrorKind::kUnsupported, "_TETrace and _TEPosition have values in the ALIAS of a counterexample alone",
             id);
  if (builtin == Builtin::kTePosition) return Number(*running->level);
  std::vector<Value> records;
  for (const State& state : running->counterexample()) records.push_back(RecordOf(in_, state.data()));
  return Value::Sequence(std::move(records));
}

void TlcRuntime::SetRunning(const Value& key, const Value& value, NodeId id) {
  const bool is_exit = key.kind() == ValueKind::kString && key.symbol().text() == "exit";
  if (is_exit && in_.options().running != nullptr) {
    if (value.is_bool() && value.as_bool()) in_.options().running->is_exit_wanted = true;
    return;
  }
  if (is_exit) in_.Fail(ErrorKind::kUnsupported, "TLCSet(\"exit\") depends on a running exploration", id);
  in_.Fail(ErrorKind::kType, "TLCSet expects a natural number or \"exit\", found " + ToString(key), id,
           "names of registers begin with s:");
}

const Value* TlcRuntime::Register(const Value& key) const {
  const auto found = registers_.find(key);
  return found != registers_.end() ? &found->second : nullptr;
}

void TlcRuntime::NoteSampled(const Span& draw) {
  if (in_.program().draws_are_choices && !sampled_draw_) sampled_draw_ = draw;
}

}  // namespace kelpie::eval
