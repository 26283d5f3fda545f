#include "checker/init/log/envelope.h"

#include <algorithm>
#include <map>
#include <optional>

#include "checker/driver/log/log_time.h"
#include "checker/init/log/text_history.h"
#include "checker/init/proposal/names.h"
#include "checker/init/spec/actions.h"
#include "trace/file/log/stamp_order.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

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

bool IsStampName(const std::string& name) {
  return IsOneOf(name, {"ts", "time", "timestamp", "asctime", "datetime", "date", "wallns", "timens", "timems"});
}

bool IsTimeName(const std::string& name) {
  return IsStampName(name) || IsOneOf(name, {"starttime", "endtime", "elapsed", "latency", "duration"});
}

bool IsTime(const Column& column) { return IsTimeName(column.name); }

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
  for (const auto& [line, value] : column.values) {
    if (*phases.insert(PhaseOf(&value)).first == Phase::kOther) return 0;
  }
  return phases.contains(Phase::kCall) && phases.contains(Phase::kOk) ? phases.size() : 0;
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

// For a clock that is an array of pairs of a key and a counter: what selects the node from a pair. The key is the node,
// or an array that has it. Empty if the column is no such clock.
std::string NodeSelectorOfPairs(const Column& clock, const Column& node) {
  for (std::size_t position = 0; position <= 3; ++position) {
    const auto has_own_counter = [&](const auto& entry) {
      const trace::Value* const own = node.At(entry.first);
      return own != nullptr && 1 == std::ranges::count_if(entry.second.elements(), [&](const trace::Value& pair) {
                                 if (pair.elements().size() != 2 || pair.elements()[1].kind() != trace::ValueKind::kInt)
                                   return false;
                                 const trace::Value& key = pair.elements()[0];
                                 return position == 0
                                            ? key == *own
                                            : position <= key.elements().size() && key.elements()[position - 1] == *own;
                               });
    };
    if (std::ranges::all_of(clock.values, has_own_counter))
      return position == 0 ? "[1]" : "[1][" + std::to_string(position) + "]";
  }
  return "";
}

// The definition of an operator that turns such pairs into a function from nodes to counters.
std::string ClockOfPairsText(const std::string& name, const std::string& selector, const resolve::ResolvedSpec& spec) {
  const std::string pairs = FreshName(spec, "pairs");
  const std::string nth = FreshName(spec, "nth");
  const std::string owner = FreshName(spec, "owner");
  const std::string binder = nth + " \\in DOMAIN " + pairs;
  const std::string key = pairs + "[" + nth + "]" + selector;
  return name + "(" + pairs + ") ==\n  [" + owner + " \\in {" + key + " : " + binder + "} |->\n     " + pairs +
         "[CHOOSE " + binder + " : " + key + " = " + owner + "][2]]\n";
}

// Returns without a call, such as the lines of Jepsen's nemesis, are dropped: no rule may take them.
std::vector<Line> JoinOperations(const std::vector<Line>& lines, const Column& phase, const Column& outcome,
                                 const Column& key) {
  std::vector<Line> joined;
  std::map<std::string, std::size_t> open;  // the index of the call in `joined`
  for (const auto& [i, value] : phase.values) {
    const std::string id = key.At(i) != nullptr ? LiteralOf(*key.At(i)).value_or("") : "";
    if (PhaseOf(&value) == Phase::kCall) {
      open[id] = joined.size();
      joined.push_back({trace::Value::Record({{"call", lines[i].fields}}), lines[i].place, lines[i].log, false, i, i});
    } else if (const auto call = open.extract(id); !call.empty() && PhaseOf(outcome.At(i)) == Phase::kOk) {
      Line& operation = joined[call.mapped()];
      operation.fields = trace::Value::Record({{"call", lines[operation.first].fields}, {"return", lines[i].fields}});
      operation.is_complete = true;
      operation.last = i;
    }
  }
  return joined;
}

// `usual`: words that a later log may have, though the sample does not.
std::string PhaseTest(const Column& column, Phase wanted, std::set<std::string> usual = {}) {
  for (const auto& [line, value] : column.values) {
    if (PhaseOf(&value) == wanted) usual.insert(LiteralOf(value).value_or(""));
  }
  if (usual.size() == 1) return column.expression + " = " + *usual.begin();
  return column.expression + " \\in {" + trace::Joined(usual) + "}";
}

// The field that says how an operation ended: one of its own that every return has, or else the phase.
const Column& OutcomeColumn(const std::vector<Column>& columns, const Column& phase) {
  const auto found = std::ranges::find_if(columns, [&](const Column& column) {
    const auto is_told = [&](const auto& entry) {
      return PhaseOf(&entry.second) == Phase::kCall || PhaseOf(column.At(entry.first)) != Phase::kOther;
    };
    return IsOneOf(column.name, {"outcome", "status", "result"}) && std::ranges::all_of(phase.values, is_told);
  });
  return found == columns.end() ? phase : *found;
}

// `parser`: the operator that turns a line of text into `lines`; empty: they are as written.
bool ProposeOperations(const std::vector<Line>& lines, const std::string& parser, EnvelopeProposal& envelope) {
  const std::vector<Column> columns = ColumnsOf(lines, parser.empty() ? "event" : parser + "(event)");
  const auto phase = std::ranges::max_element(columns, {}, PhaseCount);
  if (phase == columns.end() || PhaseCount(*phase) == 0) return false;
  const Column* const node = FindColumn(columns, phase->values.size(), IsNodeName);
  const Column* const id = FindColumn(columns, phase->values.size(), [&](const Column& column) {
    return HasWord(column.name, {"id", "op", "operation", "request", "req"}) && !IsNodeName(column) &&
           PairsCalls(column, *phase);
  });
  if (node == nullptr && id == nullptr) return false;
  const Column& outcome = OutcomeColumn(columns, *phase);
  if (node != nullptr) envelope.order.keys.emplace_back("node", node->expression);
  if (id != nullptr) envelope.order.keys.emplace_back("operation", id->expression);
  envelope.order.keys.emplace_back("kind", "IF " + PhaseTest(*phase, Phase::kCall) + R"( THEN "call" ELSE "return")");
  envelope.order.keys.emplace_back("outcome", "IF " + PhaseTest(outcome, Phase::kOk) + R"( THEN "ok" ELSE IF )" +
                                                  PhaseTest(outcome, Phase::kFailed, {R"("fail")", R"("failed")"}) +
                                                  R"( THEN "failed" ELSE "unknown")");
  envelope.order.reason = "The lines are calls and returns. A rule sees each pair as one event.";
  envelope.has_operations = true;
  envelope.events = JoinOperations(lines, *phase, outcome, id != nullptr ? *id : *node);
  envelope.columns = ColumnsOf(envelope.events, "event", parser);
  std::set<std::string> names;
  for (const Column& column : columns) {
    if (PhaseCount(column) == 0 && &column != id && &column != &outcome && column.name != "index") continue;
    envelope.consumed.insert(column.expression);
    names.insert(column.name);
  }
  std::erase_if(envelope.columns, [&](const Column& one) { return one.depth == 1 || names.contains(one.name); });
  if (node != nullptr) envelope.consumed.insert(node->expression);
  return true;
}

bool ProposeTextOperations(const LogSample& sample, const resolve::ResolvedSpec& spec, EnvelopeProposal& envelope) {
  const std::optional<TextHistory> history = ReadTextHistory(sample.lines, spec);
  if (!history || !ProposeOperations(history->lines, history->parser, envelope)) return false;
  envelope.definitions = history->definitions;
  return true;
}

// The counters of a cause have a smaller sum than those of its effect.
void SortByClock(const Column& clock, std::vector<Line>& lines) {
  std::vector<std::uint64_t> sums(lines.size());
  for (const auto& [line, counters] : clock.values) {
    for (const auto& [node, counter] : counters.fields()) sums[line] += counter.as_int();
    for (const trace::Value& pair : counters.elements())
      sums[line] += pair.elements().empty() ? 0 : pair.elements().back().as_int();
  }
  std::ranges::stable_sort(lines, {}, [&](const Line& line) { return sums[line.first]; });
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i].first = lines[i].last = i;
}

bool ProposeVectorClock(LogSample& sample, const resolve::ResolvedSpec& spec, EnvelopeProposal& envelope) {
  const std::size_t count = sample.lines.size();
  const std::vector<Column>& columns = envelope.columns;
  const Column* node = nullptr;
  const Column* const clock = FindColumn(columns, count, [&](const Column& column) {
    if (!HasWord(column.name, {"vc", "vclock", "clock", "vector", "vectorclock"})) return false;
    const auto is_owner = [&](const Column& one) {
      return !IsPartOf(one.expression, column.expression) &&
             (IsClockOf(column, one) || !NodeSelectorOfPairs(column, one).empty());
    };
    node = FindColumn(columns, count,
                      [&](const Column& one) { return one.depth == 1 && IsNodeName(one) && is_owner(one); });
    if (node == nullptr)
      node = FindColumn(columns, count, [&](const Column& one) { return IsNodeName(one) && is_owner(one); });
    if (node == nullptr) node = FindColumn(columns, count, is_owner);
    return node != nullptr;
  });
  if (clock == nullptr) return false;
  std::string counters = clock->expression;
  if (const std::string selector = NodeSelectorOfPairs(*clock, *node); !selector.empty()) {
    envelope.definitions = ClockOfPairsText(FreshName(spec, "Counters"), selector, spec);
    counters = FreshName(spec, "Counters") + "(" + counters + ")";
  }
  envelope.order = {{{"node", node->expression}, {"vclock", counters}}, "A vector clock orders the lines."};
  envelope.without_clock = {{{"node", node->expression}, {"order", "\"causal\""}},
                            "Only the lines of each node are in order."};
  envelope.consumed.insert(clock->expression);
  SortByClock(*clock, sample.lines);
  envelope.columns = ColumnsOf(sample.lines);
  envelope.has_prefixes = true;
  return true;
}

// As `check` orders them. Empty unless each log has stamps. `stamp_of` gives the stamp of a line, or nothing.
template <typename StampOf>
std::vector<std::int64_t> TimesOfStamps(const LogSample& sample, const StampOf& stamp_of) {
  std::vector<std::vector<std::optional<trace::file::TimeStamp>>> logs;
  for (std::size_t i = 0; i < sample.lines.size(); ++i) {
    if (i == 0 || sample.lines[i].log != sample.lines[i - 1].log) logs.emplace_back();
    logs.back().push_back(stamp_of(i));
  }
  std::vector<std::int64_t> times;
  for (const std::vector<std::int64_t>& log : trace::file::TimesOnOneScale(logs))
    times.insert(times.end(), log.begin(), log.end());
  return times;
}

// A line without a number gets that of the line before it. Empty unless each log has numbers.
template <typename StampOf>
std::vector<std::int64_t> TimesOfNumbers(const LogSample& sample, const StampOf& stamp_of) {
  driver::LogClock clock;
  std::vector<std::int64_t> times;
  std::map<std::size_t, std::int64_t> last;  // by log
  for (std::size_t i = 0; i < sample.lines.size(); ++i) {
    std::int64_t& time = last.try_emplace(sample.lines[i].log, INT64_MIN).first->second;
    time = clock.Read(stamp_of(i)).value_or(time);
    times.push_back(time);
  }
  return std::ranges::any_of(last, [](const auto& log) { return log.second == INT64_MIN; }) ? decltype(times)() : times;
}

// `node`: the expression that names the writer of a line.
bool ProposeStampOrder(const std::string& node, LogSample& sample, EnvelopeProposal& envelope) {
  std::string expression;  // of `time`; empty: `check` finds the stamps itself
  std::vector<std::int64_t> times = TimesOfStamps(sample, [&](std::size_t i) { return sample.lines[i].stamp; });
  for (std::size_t i = 0; i < times.size(); ++i) sample.lines[i].time_ns = times[i];
  for (const Column& column : envelope.columns) {
    if (!times.empty() || !IsStampName(column.name)) continue;
    expression = column.expression;
    const auto text_of = [&](std::size_t i) {
      const trace::Value* const value = column.At(i);
      return value == nullptr                          ? ""
             : value->kind() == trace::ValueKind::kInt ? std::to_string(value->as_int())
                                                       : value->text();
    };
    times = TimesOfStamps(sample, [&](std::size_t i) { return trace::file::ParseStamp(text_of(i)); });
    if (times.empty()) times = TimesOfNumbers(sample, text_of);
  }
  if (times.empty()) return false;
  std::ranges::stable_sort(sample.lines, {}, [&](const Line& line) { return times[line.first]; });
  std::ranges::sort(times);
  for (std::size_t i = 0; i < sample.lines.size(); ++i) {
    sample.lines[i].first = sample.lines[i].last = i;
    sample.lines[i].is_tied = i > 0 && times[i] == times[i - 1];
  }
  const std::string writers = sample.log_count > 1 ? "files" : "processes";
  envelope.order = {
      {},
      "Time stamps order the " + writers + ". Raise clock_error if their clocks differ, or if steps are logged late."};
  // The stamps alone tell files apart, also after they were joined.
  if (!expression.empty() || sample.log_count == 1) envelope.order.keys.emplace_back("node", node);
  if (!expression.empty()) envelope.order.keys.emplace_back("time", expression);
  envelope.order.keys.emplace_back("clock_error", "0");
  std::erase_if(sample.warnings, [](const trace::Doubt& one) {
    return trace::FindDoubtKind(one.code) == trace::DoubtKind::kGuessedNodes;
  });
  envelope.columns = ColumnsOf(sample.lines);
  envelope.has_prefixes = true;
  return true;
}

// The field that shows that several processes share a file: the process id that a logger adds to each record. Empty if
// there is none, or if the specification has such a name, since one writer may then report on several processes.
std::string WriterOfLines(const LogSample& sample, const std::vector<Column>& columns,
                          const resolve::ResolvedSpec& spec) {
  const Column* const found = FindColumn(columns, sample.lines.size(), [&](const Column& column) {
    const auto is_like_it = [&](const std::string& name) { return Similarity(name, column.name) == kSameName; };
    const auto has_it = [&](const Line& line) {
      return column.At(line.first) != nullptr || (line.fields.fields().size() == 1 && !line.stamp);
    };
    return IsOneOf(column.name, {"pid", "process", "processid"}) && column.HasOnly(trace::ValueKind::kInt) &&
           column.DistinctScalars().size() > 1 && std::ranges::all_of(sample.lines, has_it) &&
           std::ranges::none_of(spec.local_names, is_like_it) &&
           std::ranges::none_of(spec.constants, is_like_it, &resolve::Constant::name);
  });
  return found == nullptr ? "" : found->expression;
}

void ProposeOrder(LogSample& sample, const resolve::ResolvedSpec& spec, EnvelopeProposal& envelope) {
  const std::vector<Column>& columns = envelope.columns;
  const std::size_t count = sample.lines.size();
  if (ProposeVectorClock(sample, spec, envelope)) return;
  if (sample.log_count > 1) {
    if (ProposeStampOrder("LineFile", sample, envelope)) return;
    envelope.order.reason = "Each file is a node. Kelpie searches the orders in which their lines can interleave.";
    if (const Column* const time = FindColumn(columns, count, IsTime)) {
      envelope.order.alternative = {{"time", time->expression}, {"clock_error", "0"}};
      envelope.order.alternative_reason = "If the nodes share one clock, it orders their lines:";
    }
    return;
  }
  if (const std::string writer = WriterOfLines(sample, columns, spec);
      !writer.empty() && ProposeStampOrder(writer, sample, envelope))
    return;
  envelope.is_file_order = true;
  envelope.order.reason = "The steps happened in the order of the lines.";
  if (const Column* const node = FindColumn(columns, count, IsNodeName)) {
    envelope.order.alternative = {{"node", node->expression}, {"order", "\"causal\""}};
    envelope.order.alternative_reason = "If only the lines of each node are in order:";
  }
}

}  // namespace

bool IsNodeName(const Column& column) {
  return column.position == 0 &&
         IsOneOf(column.name, {"node", "nodeid", "nid", "host", "server", "replica", "process", "proc", "pid", "client",
                               "clientid", "thread", "tid", "worker", "self"});
}

bool IsResultName(const Column& column) {
  return IsOneOf(column.name, {"value", "val", "v", "result", "res", "ret", "output", "out", "response"});
}

bool IsBookkeeping(const std::string& name, const resolve::ResolvedSpec& spec) {
  return !spec.FindVariable(name) &&
         (IsTimeName(name) || IsOneOf(name, {"level", "lvl", "severity", "caller", "logger", "stacktrace"}));
}

EnvelopeProposal ProposeEnvelope(LogSample& sample, const resolve::ResolvedSpec& spec) {
  EnvelopeProposal envelope;
  envelope.is_file_order = false;
  envelope.has_prefixes = sample.log_count == 1;
  if (!ProposeOperations(sample.lines, "", envelope) && !ProposeTextOperations(sample, spec, envelope)) {
    envelope.columns = ColumnsOf(sample.lines);
    ProposeOrder(sample, spec, envelope);
    envelope.events = sample.lines;
  }
  std::erase_if(envelope.columns, [&](const Column& column) {
    const auto holds_it = [&](const std::string& whole) { return IsPartOf(column.expression, whole); };
    return IsBookkeeping(column.name, spec) || std::ranges::any_of(envelope.consumed, holds_it);
  });
  for (Column& column : envelope.columns)
    column.is_constant = column.values.size() * 2 > envelope.events.size() && column.DistinctScalars().size() == 1;
  return envelope;
}

}  // namespace kelpie::init
