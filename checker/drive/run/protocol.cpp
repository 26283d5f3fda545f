#include "checker/drive/run/protocol.h"

#include <algorithm>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"
#include "checker/report/phrases.h"
#include "trace/file/json_write.h"
#include "trace/value/event_names.h"

namespace kelpie::drive {

namespace {

using driver::FieldOrUnknown;
using trace::EventKind;
using trace::Outcome;
using trace::ValueKind;

constexpr std::string_view kProtocolName = "kelpie.drive/1";
constexpr int kAnswerDepthMax = 200;
constexpr std::size_t kQuotedBytesMax = 400;

observe::BadInput LineError(const char* code, std::string_view line, std::string message, std::string expected,
                            std::string hint = "") {
  return {code, std::move(message), report::ShortenLines(line, kQuotedBytesMax), std::move(expected), std::move(hint)};
}

observe::BadInput JsonError(const char* code, std::string_view line, const trace::file::JsonFailure& failure) {
  std::string message = failure.message + ", at column " + std::to_string(failure.position + 1);
  if (!failure.found.empty()) message += ": " + failure.found;
  return LineError(code, line, std::move(message), failure.expected, failure.hint);
}

std::optional<std::vector<std::string>> ReadDistinctNames(const trace::Value& list) {
  if (list.kind() != ValueKind::kSequence && !list.is_unknown()) return std::nullopt;
  std::vector<std::string> names;
  for (const trace::Value& name : list.elements()) {
    if (name.kind() != ValueKind::kString || std::ranges::count(names, name.text()) > 0) return std::nullopt;
    names.push_back(name.text());
  }
  return names;
}

// Puts the arguments of the request in front of those of the answer. Returns the name of one on which they differ.
std::optional<std::string> CompleteClaim(trace::Claim requested, trace::Claim& answered) {
  for (trace::Value::Field& output : answered.args.named) {
    const auto given = std::ranges::find(requested.args.named, output.first, &trace::Value::Field::first);
    if (given == requested.args.named.end()) {
      requested.args.named.push_back(std::move(output));
      continue;
    }
    if (!IsSameArgument(*given, output)) return output.first;
  }
  answered.action = std::move(requested.action);
  answered.args.named = std::move(requested.args.named);
  return std::nullopt;
}

std::string SpacedObject(const std::vector<trace::Value::Field>& fields) {
  std::string compact;
  for (const auto& [name, value] : fields) {
    trace::file::AppendJsonString(name, compact += compact.empty() ? "" : ",");
    trace::file::AppendJson(value, compact += ':');
  }
  std::string text = "{";
  bool is_in_string = false;
  bool is_escaped = false;
  for (const char c : compact) {
    text += c;
    if (!is_in_string && (c == ',' || c == ':')) text += ' ';
    if (c == '"' && !is_escaped) is_in_string = !is_in_string;
    is_escaped = c == '\\' && !is_escaped;
  }
  return text + "}";
}

// Reads a list of "Action" or "Action: guard". Returns what is wrong with it, or an empty text.
std::string ReadGuardList(const trace::Value& list, std::vector<std::string> InputAction::*guards, Hello& hello) {
  const auto entries = ReadDistinctNames(list);
  if (!entries) return "is no list of distinct names";
  for (const std::string& entry : *entries) {
    const std::string name = entry.substr(0, entry.find(':'));
    const auto action = std::ranges::find(hello, name, &InputAction::name);
    if (action == hello.end()) return "names " + name + ", which is no input";
    ((*action).*guards).push_back(entry.substr(std::min(entry.size(), entry.find_first_not_of(": ", name.size()))));
  }
  return "";
}

// `session` is the name of an argument, or a record with one for some actions.
bool ReadSessions(const trace::Value& session, Hello& hello) {
  std::size_t count = 0;
  for (InputAction& action : hello) {
    const trace::Value& name = session.kind() == ValueKind::kRecord ? FieldOrUnknown(session, action.name) : session;
    const auto argument = std::ranges::find(action.arguments, name.text());
    if (argument == action.arguments.end()) continue;
    action.session = argument - action.arguments.begin();
    ++count;
  }
  return session.kind() == ValueKind::kRecord ? count == session.fields().size() : count > 0 || session.is_unknown();
}

// Reads an object, and returns it without the fields whose values `takes` reads.
std::string TakeFields(trace::file::JsonCursor& cursor, std::string_view line,
                       eval::FunctionRef<bool(const std::string&)> takes) {
  std::string rest;
  std::string_view view;
  for (cursor.EnterObject(); cursor.NextKey(view);) {
    const std::string key(view);
    const std::size_t begin = cursor.position();
    if (takes(key) || !cursor.SkipAny()) continue;
    rest.append(rest.empty() ? "" : ", ").append(trace::file::JsonString(key)).append(":");
    rest.append(line.substr(begin, cursor.position() - begin));
  }
  return "{" + rest + "}";
}

void ReadHistory(trace::file::JsonCursor& cursor, std::string_view line, std::vector<HistoryEntry>& history) {
  if (cursor.Peek() == trace::file::JsonCursor::Kind::kNull) return (void)cursor.SkipAny();
  for (cursor.EnterArray(); cursor.NextElement();) {
    HistoryEntry& entry = history.emplace_back();
    const std::size_t begin = cursor.position();
    std::string kind;
    entry.answer = TakeFields(cursor, line, [&](const std::string& key) {
      if (key != "kind" && key != "operation") return false;
      if (std::string_view text; cursor.ReadString(text)) (key == "kind" ? kind : entry.operation) = text;
      return true;
    });
    entry.is_call = kind == "call";
    if ((entry.is_call || kind == "return") && !entry.operation.empty()) continue;
    cursor.Fail({.position = begin,
                 .message = "an entry of the history is neither a call nor a return",
                 .expected = R"({"kind": "call" or "return", "operation": "5", ...})"});
  }
}

// The variables that Kelpie has chosen are facts of the initial state, unless the answer shows them too.
void AddChosenState(const trace::Value& request, trace::Event& init) {
  for (const auto& [name, value] : FieldOrUnknown(request, "state").fields()) {
    init.claims.resize(1);
    const trace::Update chosen{{name, {}}, trace::UpdateOp::kSet, value};
    if (std::ranges::count(init.claims.front().updates, chosen) == 0) init.claims.front().updates.push_back(chosen);
  }
}

}  // namespace

tl::expected<Greeting, observe::BadInput> ReadGreeting(std::string_view line) {
  const auto fail = [&](std::string message, std::string expected) {
    return tl::make_unexpected(LineError("bad-hello", line, std::move(message), std::move(expected)));
  };
  // This reader takes null for an absent value, which is what Go writes for an empty list.
  trace::file::ParsedLine parsed;
  trace::file::JsonFailure failure;
  if (!trace::file::ReadJsonFields(line, kAnswerDepthMax, parsed, failure))
    return tl::make_unexpected(JsonError("bad-hello", line, failure));
  const trace::Value value = trace::Value::Record(std::move(parsed.event.claims.front().args.named));
  const std::string& format = FieldOrUnknown(value, "format").text();
  const bool is_newer = format.starts_with(std::string(kProtocolName) + ".");
  if (format != kProtocolName && !is_newer)
    return fail("the first line of the adapter does not name this protocol", R"("format": "kelpie.drive/1")");
  Greeting greeting{.is_extended = is_newer, .has_probes = !FieldOrUnknown(value, "probes").is_unknown()};
  for (const auto& [name, field] : value.fields()) {
    if (name == "format" || name == "inputs" || name == "probes") continue;
    if (!is_newer) {
      return fail("the first line of the adapter has the unknown field " + name,
                  "format, inputs and probes; with kelpie.drive/1.1 also clients, blocking, session and init");
    }
    if (name != "clients" && name != "blocking" && name != "session" && name != "init")
      greeting.unknown_fields.push_back(name);
  }
  const char* const inputs_form = R"("inputs": {"Action": ["argument", ...], ...})";
  Hello& hello = greeting.inputs;
  for (const auto& [action, list] : FieldOrUnknown(value, "inputs").fields()) {
    std::optional<std::vector<std::string>> arguments = ReadDistinctNames(list);
    if (!arguments) return fail("the arguments of " + action + " are no list of distinct names", inputs_form);
    hello.push_back({action, std::move(*arguments)});
  }
  if (hello.empty()) return fail("the adapter lists no input", inputs_form);
  for (const auto& [field, guards] :
       {std::pair("probes", &InputAction::probes), std::pair("blocking", &InputAction::blocks)}) {
    const std::string error = ReadGuardList(FieldOrUnknown(value, field), guards, hello);
    if (!error.empty())
      return fail(std::string("`") + field + "` " + error, R"(["Action", "Action: the beginning of a guard", ...])");
  }
  if (const trace::Value& clients = FieldOrUnknown(value, "clients"); !clients.is_unknown()) {
    if (clients.kind() != ValueKind::kInt || clients.as_int() < 1 || clients.as_int() > Greeting::kClientsMax)
      return fail("`clients` is no number of clients", "1 to " + std::to_string(Greeting::kClientsMax));
    greeting.client_count = static_cast<std::size_t>(clients.as_int());
  } else if (!FieldOrUnknown(value, "blocking").elements().empty()) {
    return fail("a call that blocks needs another client to release it", R"("clients": 3 beside `blocking`)");
  }
  if (!ReadSessions(FieldOrUnknown(value, "session"), hello))
    return fail("`session` names no argument of an input", R"("session": "argument", or {"Action": "argument", ...})");
  auto initial = ReadDistinctNames(FieldOrUnknown(value, "init"));
  if (!initial) return fail("`init` is no list of distinct names", R"("init": ["variable", ...])");
  greeting.initial = std::move(*initial);
  return greeting;
}

trace::Value ToPlainValue(const eval::Value& value) {
  using Kind = eval::ValueKind;
  if (value.is_bool()) return trace::Value::Bool(value.as_bool());
  if (value.is_int()) return trace::Value::Int(value.as_int());
  if (value.kind() == Kind::kBigInt) return trace::Value::BigInt(value.symbol().text());
  if (value.is_scalar()) return trace::Value::String(value.symbol().text());
  std::vector<trace::Value> items;
  for (const eval::Value& item : value.items()) items.push_back(ToPlainValue(item));
  if (value.is_set()) return trace::Value::Set(std::move(items));
  if (value.is_sequence()) return trace::Value::Sequence(std::move(items));
  std::vector<trace::Value::Entry> entries;
  bool has_names = true;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const trace::Value& key = entries.emplace_back(ToPlainValue(value.Key(i)), std::move(items[i])).first;
    has_names = has_names && key.kind() == ValueKind::kString && value.Key(i).kind() == value.Key(0).kind() &&
                !key.text().starts_with('#');
  }
  if (!has_names) return trace::Value::Map(std::move(entries));
  std::vector<trace::Value::Field> fields;
  fields.reserve(entries.size());
  for (auto& [key, item] : entries) fields.emplace_back(key.text(), std::move(item));
  return trace::Value::Record(std::move(fields));
}

trace::Value InitRequest(std::vector<trace::Value::Field> constants, std::vector<trace::Value::Field> state) {
  std::vector<trace::Value::Field> fields = {{"kind", trace::Value::String("init")},
                                             {"constants", trace::Value::Record(std::move(constants))}};
  if (!state.empty()) fields.emplace_back("state", trace::Value::Record(std::move(state)));
  return trace::Value::Record(std::move(fields));
}

trace::Value RequestOfKind(const char* kind) { return trace::Value::Record({{"kind", trace::Value::String(kind)}}); }

trace::Value ObserveRequest() { return RequestOfKind("observe"); }

trace::Value ActionRequest(const std::string& action, std::vector<trace::Value::Field> arguments) {
  return trace::Value::Record(
      {{"action", trace::Value::String(action)}, {"args", trace::Value::Record(std::move(arguments))}});
}

std::string InitLine(const std::vector<trace::Value::Field>& constants, const std::vector<trace::Value::Field>& state) {
  return R"({"kind": "init", "constants": )" + SpacedObject(constants) +
         (state.empty() ? "" : R"(, "state": )" + SpacedObject(state)) + "}";
}

std::string ActionLine(const std::string& action, const std::vector<trace::Value::Field>& arguments) {
  return R"({"action": )" + trace::file::JsonString(action) + R"(, "args": )" + SpacedObject(arguments) + "}";
}

EventKind KindOfRequest(const trace::Value& request) {
  if (!FieldOrUnknown(request, "action").is_unknown()) return EventKind::kStep;
  return FieldOrUnknown(request, "kind").text() == "init" ? EventKind::kInit : EventKind::kObserve;
}

std::string ValueText(const trace::Value& value) {
  std::string text;
  const auto add = [&text](const std::string& part) { text.append(text.empty() ? "" : ", ").append(part); };
  for (const trace::Value& element : value.elements()) add(ValueText(element));
  for (const auto& [name, field] : value.fields()) add(name + " |-> " + ValueText(field));
  for (const auto& [key, part] : value.entries()) add(ValueText(key) + " :> " + ValueText(part));
  switch (value.kind()) {
    case ValueKind::kModelValue:
    case ValueKind::kBigInt: return value.text();
    case ValueKind::kSequence: return "<<" + text + ">>";
    case ValueKind::kRecord: return "[" + text + "]";
    case ValueKind::kSet: return "{" + text + "}";
    case ValueKind::kMap: return "(" + text + ")";
    case ValueKind::kBool: return value.as_bool() ? "TRUE" : "FALSE";
    case ValueKind::kUnknown: return "?";
    default: trace::file::AppendJson(value, text);
  }
  return text;
}

std::string ArgumentText(const trace::Value::Field& argument) {
  constexpr std::size_t kValueBytesMax = 60;
  return argument.first + " = " + report::ShortenLines(ValueText(argument.second), kValueBytesMax);
}

std::string ClaimText(const trace::Claim& claim) {
  std::string arguments;
  const auto add = [&](const std::string& text) { arguments.append(arguments.empty() ? "(" : ", ").append(text); };
  for (const trace::Value& value : claim.args.positional) add(ValueText(value));
  for (const trace::Value::Field& argument : claim.args.named) add(ArgumentText(argument));
  return (claim.action.empty() ? "a step" : claim.action) + arguments + (arguments.empty() ? "" : ")");
}

bool IsSameArgument(const trace::Value::Field& requested, const trace::Value::Field& answered) {
  const bool is_name = answered.second.kind() == ValueKind::kModelValue;
  return requested.first == answered.first &&
         requested.second == (is_name ? trace::Value::String(answered.second.text()) : answered.second);
}

std::string RequestText(const trace::Value& request) {
  const EventKind kind = KindOfRequest(request);
  return kind == EventKind::kStep ? ClaimText(observe::RequestedClaim(request))
                                  : FieldOrUnknown(request, "kind").text();
}

trace::Event DeathEvent(const trace::Value& request) {
  return {.kind = EventKind::kEnd, .outcome = Outcome::kFailed, .input = request};
}

trace::Event UnansweredEvent(const trace::Value& request) {
  trace::Event event{.kind = KindOfRequest(request), .outcome = Outcome::kUnknown, .input = request};
  if (event.kind == EventKind::kStep) event.claims.push_back(observe::RequestedClaim(request));
  return event;
}

AnswerReader::AnswerReader(bool has_mapping)
    : steps_field_(trace::file::FieldsNamed({"steps"})),
      other_fields_(
          trace::file::FieldsNamed({"spec", "node", "incarnation", "seq", "claims", "operation", "lost_count", "causes",
                                    "vclock", "versions", "hybrid_ns", "wall_ns", "true_ns", "group", "header"})),
      options_{.depth_max = kAnswerDepthMax,
               .is_foreign = has_mapping,
               .own_fields = other_fields_,
               .is_driven = true,
               .is_answer = true} {}

std::optional<observe::BadInput> AnswerReader::Parse(std::string_view line) {
  const char* const fields = "args, reads, updates, frame, action, steps, outcome, idle or kind";
  trace::file::JsonFailure failure;
  if (!trace::file::ReadJsonLine(line, options_, parsed_, failure)) {
    // An unknown field within another one is a misfit of that one.
    if (failure.kind == trace::ErrorKind::kUnknownField && parsed_.misfit.empty()) failure.expected = fields;
    if (parsed_.misfit == "outcome") failure.expected = "refused, failed or unknown";
    return JsonError("bad-answer", line, failure);
  }
  const std::vector<std::string> others = trace::file::NamesOfFields(parsed_.fields & other_fields_);
  if (!others.empty()) return LineError("bad-answer", line, "an answer has no field " + others.front(), fields);
  return std::nullopt;
}

tl::expected<std::vector<trace::Event>, observe::BadInput> AnswerReader::Read(const trace::Value& request,
                                                                              std::string_view line) {
  const auto fail = [&](std::string message, std::string expected, std::string hint = "") {
    return tl::make_unexpected(LineError("bad-answer", line, std::move(message), std::move(expected), std::move(hint)));
  };
  if (line.empty() || line.front() != '{') return fail("an answer is a JSON object", "{");
  if (std::optional<observe::BadInput> bad = Parse(line)) return tl::make_unexpected(std::move(*bad));
  const EventKind asked = KindOfRequest(request);
  const EventKind kind = parsed_.event.kind;
  if (kind != EventKind::kStep && kind != EventKind::kEnd && kind != EventKind::kObserve && kind != asked)
    return fail("an answer has the kind " + std::string(NameOf(kind)), "no kind, or end");
  std::optional<Outcome> outcome = parsed_.event.outcome;
  if (outcome == Outcome::kOk) outcome.reset();
  if (outcome && asked == EventKind::kInit) return fail("`init` cannot fail", "{}, or the initial state in `updates`");

  trace::Claim claim = parsed_.event.claims.empty() ? trace::Claim() : std::move(parsed_.event.claims.front());
  const bool has_steps = !claim.action.empty() || !claim.steps.empty();
  const bool is_only_end = kind == EventKind::kEnd && claim == trace::Claim() && !outcome;
  const bool denies_step = kind == EventKind::kObserve || (parsed_.fields & steps_field_) != 0 || is_only_end;
  const bool completes_request = asked == EventKind::kStep && !has_steps && (!denies_step || outcome);
  if (completes_request) {
    if (!claim.args.positional.empty()) return fail("the answer has arguments by position", "`args` as an object");
    if (const auto name = CompleteClaim(observe::RequestedClaim(request), claim)) {
      return fail("the answer changes the argument " + *name + " of its request", "only further arguments",
                  "to report another step, name its `action` too");
    }
  }
  std::vector<trace::Event> events;
  const auto add = [&](EventKind added) -> trace::Event& {
    trace::Value input = events.empty() ? request : ObserveRequest();
    return events.emplace_back(trace::Event{.kind = added, .input = std::move(input)});
  };
  if (asked == EventKind::kInit && (has_steps || is_only_end)) add(EventKind::kInit);
  if (!is_only_end) {
    // Only a mapping knows whether fields of the system's own report a step.
    const bool is_step = has_steps || completes_request || (asked != EventKind::kInit && !claim.args.empty());
    trace::Event& event = add(is_step ? EventKind::kStep : asked == EventKind::kInit ? asked : EventKind::kObserve);
    event.outcome = outcome;
    if (claim != trace::Claim()) event.claims.push_back(std::move(claim));
    if (auto bad = outcome ? observe::FindExchangeError(event) : std::nullopt) return fail(bad->message, bad->expected);
  }
  if (kind == EventKind::kEnd) add(EventKind::kEnd);
  if (asked == EventKind::kInit) AddChosenState(request, events.front());
  return events;
}

tl::expected<Answer, observe::BadInput> AnswerReader::ReadExtended(const trace::Value& request, std::string_view line) {
  Answer answer;
  bool has_history = false;
  trace::file::JsonCursor cursor(line, kAnswerDepthMax);
  const std::string rest = TakeFields(cursor, line, [&](const std::string& key) {
    if (key == "idle") cursor.ReadBool(answer.is_idle);
    if (key == "history") ReadHistory(cursor, line, answer.history);
    has_history = has_history || key == "history";
    return key == "idle" || key == "history";
  });
  if (!cursor.ExpectEnd()) return tl::make_unexpected(JsonError("bad-answer", line, cursor.failure()));
  const bool is_round = FieldOrUnknown(request, "kind").text() == "round";
  if (is_round && !has_history)
    return tl::make_unexpected(
        LineError("bad-answer", line, "the answer to a round has no history", R"({"history": [...]})"));
  if (is_round && rest == "{}") return answer;
  auto events = Read(request, rest);
  if (!events) return tl::make_unexpected(std::move(events.error()));
  answer.events = std::move(*events);
  return answer;
}

}  // namespace kelpie::drive
