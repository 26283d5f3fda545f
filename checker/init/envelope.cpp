#include "checker/init/envelope.h"

#include <algorithm>
#include <map>
#include <optional>

#include "checker/init/names.h"

namespace kelpie::init {

namespace {

enum class Phase : std::uint8_t { kOther, kCall, kOk, kFailed, kUnknown };

Phase PhaseOf(const trace::Value* value) {
  if (value == nullptr || value->kind() != trace::ValueKind::kString) return Phase::kOther;
  const std::string& text = value->text();
  if (IsOneOf(text, {"invoke", "call"})) return Phase::kCall;
  if (IsOneOf(text, {"ok", "return", "ret"})) return Phase::kOk;
  if (IsOneOf(text, {"fail", "failed"})) return Phase::kFailed;
  return IsOneOf(text, {"info", "timeout", "unknown"}) ? Phase::kUnknown : Phase::kOther;
}

bool IsTime(const Column& column) {
  return IsOneOf(column.name, {"ts", "time", "timestamp", "datetime", "date", "wallns", "timens", "timems"});
}

// The first of the columns that most lines have and that satisfy `is_wanted`.
template <typename Predicate>
const Column* FindColumn(const std::vector<Column>& columns, std::size_t line_count, const Predicate& is_wanted) {
  const auto found = std::ranges::find_if(
      columns, [&](const Column& column) { return column.values.size() * 2 > line_count && is_wanted(column); });
  return found == columns.end() ? nullptr : &*found;
}

// How many phases the field distinguishes; 0 unless it has calls and returns and nothing else.
std::size_t PhaseCount(const Column& column) {
  std::set<Phase> phases;
  for (const auto& [line, value] : column.values) phases.insert(PhaseOf(&value));
  const bool is_phase = phases.contains(Phase::kCall) && phases.contains(Phase::kOk) && !phases.contains(Phase::kOther);
  return is_phase ? phases.size() : 0;
}

// Whether each value is on one call and on at most one return after it.
bool PairsCalls(const Column& id, const Column& phase) {
  std::map<std::string, int> seen;
  return std::ranges::all_of(phase.values, [&](const auto& entry) {
    const trace::Value* const value = id.At(entry.first);
    const std::optional<std::string> literal = value != nullptr ? LiteralOf(*value) : std::nullopt;
    return literal && seen[*literal]++ == (PhaseOf(&entry.second) == Phase::kCall ? 0 : 1);
  });
}

// Whether every value is a record of counters that has one for the node of its line.
bool IsClockOf(const Column& clock, const Column& node) {
  return std::ranges::all_of(clock.values, [&](const auto& entry) {
    const trace::Value* const own = node.At(entry.first);
    if (own == nullptr) return false;
    const std::string name = own->kind() == trace::ValueKind::kInt ? std::to_string(own->as_int()) : own->text();
    const std::vector<trace::Value::Field>& counters = entry.second.fields();
    return std::ranges::count(counters, name, &trace::Value::Field::first) == 1 &&
           std::ranges::all_of(counters, [](const auto& one) { return one.second.kind() == trace::ValueKind::kInt; });
  });
}

// The fields on which the two agree or that only one has, and the records `call` and `return`.
trace::Value JoinOperation(const trace::Value& call, const trace::Value* result) {
  std::map<std::string, trace::Value> fields(call.fields().begin(), call.fields().end());
  if (result != nullptr) {
    for (const auto& [name, value] : result->fields()) {
      if (const auto at = fields.emplace(name, value).first; !(at->second == value)) fields.erase(at);
    }
    fields["return"] = *result;
  }
  fields["call"] = call;
  return trace::Value::Record({fields.begin(), fields.end()});
}

// Returns without a call, such as the lines of Jepsen's nemesis, are dropped: no rule may take them.
void JoinOperations(std::vector<Line>& lines, const Column& phase, const Column& key) {
  std::vector<Line> joined;
  std::map<std::string, std::pair<std::size_t, std::size_t>> open;  // the call's index in `lines` and in `joined`
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const Phase now = PhaseOf(phase.At(i));
    const std::string id = key.At(i) != nullptr ? LiteralOf(*key.At(i)).value_or("") : "";
    if (now == Phase::kOther) {
      joined.push_back(lines[i]);
    } else if (now == Phase::kCall) {
      open[id] = {i, joined.size()};
      joined.push_back({JoinOperation(lines[i].fields, nullptr), lines[i].place, lines[i].log, false});
    } else if (const auto call = open.extract(id); !call.empty() && now == Phase::kOk) {
      Line& operation = joined[call.mapped().second];
      operation.fields = JoinOperation(lines[call.mapped().first].fields, &lines[i].fields);
      operation.is_complete = true;
    }
  }
  lines = std::move(joined);
}

void AddPhaseKeys(const Column& phase, EnvelopeProposal::Keys& keys) {
  std::map<Phase, std::set<std::string>> literals;
  for (const auto& [line, value] : phase.values) literals[PhaseOf(&value)].insert(LiteralOf(value).value_or(""));
  const auto condition = [&](Phase wanted) {
    std::string text;
    for (const std::string& literal : literals[wanted])
      text.append(text.empty() ? "" : " \\/ ").append(phase.expression).append(" = ").append(literal);
    return text;
  };
  keys.emplace_back("kind", "IF " + condition(Phase::kCall) + R"( THEN "call" ELSE "return")");
  std::string outcome;
  if (literals.contains(Phase::kFailed)) outcome += "IF " + condition(Phase::kFailed) + R"( THEN "failed" ELSE )";
  if (literals.contains(Phase::kUnknown)) outcome += "IF " + condition(Phase::kUnknown) + R"( THEN "unknown" ELSE )";
  if (!outcome.empty()) keys.emplace_back("outcome", outcome + R"("ok")");
}

bool ProposeOperations(const std::vector<Column>& columns, LogSample& sample, EnvelopeProposal& envelope) {
  const std::size_t count = sample.lines.size();
  const auto phase = std::ranges::max_element(columns, {}, PhaseCount);
  if (phase == columns.end() || PhaseCount(*phase) == 0) return false;
  const Column* const node = FindColumn(columns, count, IsNodeName);
  const Column* const id = FindColumn(columns, count, [&](const Column& column) {
    return HasWord(column.name, {"id", "op", "operation", "request", "req"}) && !IsNodeName(column) &&
           PairsCalls(column, *phase);
  });
  if (node == nullptr && id == nullptr) return false;
  if (node != nullptr) envelope.keys.emplace_back("node", node->expression);
  if (id != nullptr) {
    envelope.keys.emplace_back("operation", id->expression);
    envelope.consumed.insert(id->expression);
  }
  AddPhaseKeys(*phase, envelope.keys);
  for (const Column& column : columns) {
    if (PhaseCount(column) > 0) envelope.consumed.insert(column.expression);
  }
  envelope.reason = "The lines are calls and returns. A rule sees each pair as one event.";
  JoinOperations(sample.lines, *phase, id != nullptr ? *id : *node);
  return true;
}

bool ProposeVectorClock(const std::vector<Column>& columns, std::size_t count, EnvelopeProposal& envelope) {
  const Column* node = nullptr;
  const Column* const clock = FindColumn(columns, count, [&](const Column& column) {
    if (!HasWord(column.name, {"vc", "vclock", "clock", "vector", "vectorclock"})) return false;
    node = FindColumn(columns, count, [&](const Column& one) { return IsNodeName(one) && IsClockOf(column, one); });
    if (node == nullptr) node = FindColumn(columns, count, [&](const Column& one) { return IsClockOf(column, one); });
    return node != nullptr;
  });
  if (clock == nullptr) return false;
  envelope.keys = {{"node", node->expression}, {"vclock", clock->expression}};
  envelope.consumed.insert(clock->expression);
  envelope.reason = "A vector clock orders the lines.";
  return true;
}

}  // namespace

bool IsNodeName(const Column& column) {
  return column.position == 0 && IsOneOf(column.name, {"node", "nodeid", "nid", "host", "server", "replica", "process",
                                                       "proc", "pid", "client", "clientid", "thread", "tid", "worker"});
}

bool IsBookkeeping(const Column& column) {
  return IsTime(column) || IsOneOf(column.name, {"level", "lvl", "severity", "caller", "logger", "stacktrace"});
}

EnvelopeProposal ProposeEnvelope(LogSample& sample) {
  const std::vector<Column> columns = ColumnsOf(sample.lines);
  const std::size_t count = sample.lines.size();
  EnvelopeProposal envelope;
  envelope.is_file_order = false;
  if (ProposeOperations(columns, sample, envelope) || ProposeVectorClock(columns, count, envelope)) return envelope;
  if (sample.log_count > 1) {
    envelope.reason = "Each file is a node. Kelpie searches the orders in which their lines can interleave.";
    if (const Column* const time = FindColumn(columns, count, IsTime)) {
      envelope.alternative = {{"time", time->expression}, {"clock_error", "0"}};
      envelope.alternative_reason = "If the nodes share one clock, it orders their lines:";
    }
    return envelope;
  }
  envelope.is_file_order = true;
  envelope.reason = "The steps happened in the order of the lines.";
  if (const Column* const node = FindColumn(columns, count, IsNodeName)) {
    envelope.alternative = {{"node", node->expression}, {"order", "\"causal\""}};
    envelope.alternative_reason = "If only the lines of each node are in order:";
  }
  return envelope;
}

}  // namespace kelpie::init
