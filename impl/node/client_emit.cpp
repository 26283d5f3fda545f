#include "impl/node/client_emit.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "impl/actors/samples.h"
#include "impl/actors/words.h"
#include "impl/machines/node/node_rows.h"

namespace kelpie::node {
namespace {

constexpr const char* kClientsNode = "clients";
constexpr std::size_t kShownBytesMax = 48;
constexpr std::size_t kDigitsMax = 15;  // a JSON number holds so many exactly

// Removes the prefix and the number behind it from the text.
std::optional<std::uint64_t> TakeNumber(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return std::nullopt;
  const std::string_view digits = text.substr(prefix.size(), kDigitsMax);
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return number;
}

// Any bytes as a short ASCII text, which is equal only for equal bytes.
trace::Value ShownText(std::string_view bytes) {
  std::string text(bytes.substr(0, kShownBytesMax));
  for (char& byte : text) {
    if (byte < ' ' || byte > '~') byte = '?';
  }
  if (text != bytes) text += "... digest " + machines::DigestOf(bytes);
  return trace::Value::String(std::move(text));
}

// The kind of a message, as KelpieClients names it, and its amount.
std::pair<const char*, std::uint64_t> MeaningOf(const machines::ClientCall& call) {
  const std::string_view type = actors::TypeNameOf(call.actor);
  const std::string_view message = call.message;
  if (type == "counter" && (message.empty() || message == "add")) return {"add", 0};
  if (type == "agent" && message.starts_with("run ")) return {"run", 0};
  if (message == actors::ReadMessageOf(type)) return {"read", 0};
  for (const char* operation : {"deposit", "withdraw"}) {
    std::string_view rest = message;
    const std::optional<std::uint64_t> amount = TakeNumber(rest, operation + std::string(" "));
    if (type == "account" && amount && rest.empty()) return {operation, *amount};
  }
  return {"invalid", 0};
}

bool IsRead(const machines::ClientCall& call) { return MeaningOf(call).first == std::string_view("read"); }

// TOOL=VALUE as a record, in which the value is the field `name`.
trace::Value StepTerm(std::string_view word, const char* name) {
  const std::size_t equals = word.find('=');
  const std::string_view value = equals == std::string_view::npos ? "" : word.substr(equals + 1);
  return trace::Value::Record({{"tool", ShownText(word.substr(0, equals))}, {name, ShownText(value)}});
}

trace::Value ClientMessageTerm(const machines::ClientCall& call) {
  const auto [operation, amount] = MeaningOf(call);
  NamedValues fields = {
      {"op", trace::Value::String(operation)}, {"amount", Count(amount)}, {"text", ShownText(call.message)}};
  if (operation == std::string_view("run")) {
    const std::vector<std::string_view> words = actors::Words(call.message);
    std::vector<trace::Value> plan;
    for (const std::string_view word : std::span(words).subspan(1)) plan.push_back(StepTerm(word, "argument"));
    fields.emplace_back("plan", trace::Value::Sequence(std::move(plan)));
  }
  return trace::Value::Record(std::move(fields));
}

// Of the reply "task=N running TOOL=OUTCOME...", or the same with "idle". None: the reply has another form.
std::optional<trace::Value> StatusTerm(std::string_view reply) {
  if (!TakeNumber(reply, "task=") || !reply.starts_with(' ')) return std::nullopt;
  const std::vector<std::string_view> words = actors::Words(reply);
  if (words.empty() || (words.front() != "running" && words.front() != "idle")) return std::nullopt;
  std::vector<trace::Value> steps;
  for (const std::string_view word : std::span(words).subspan(1)) {
    const std::string_view outcome = word.substr(std::min(word.find('='), word.size()));
    if (outcome != "=done" && outcome != "=failed" && outcome != "=unknown") return std::nullopt;
    steps.push_back(StepTerm(word, "outcome"));
  }
  return trace::Value::Record({{"isRunning", trace::Value::Bool(words.front() == "running")},
                               {"steps", trace::Value::Sequence(std::move(steps))}});
}

bool IsStatusRead(const machines::ClientCall& call) {
  return actors::TypeNameOf(call.actor) == "agent" && IsRead(call);
}

trace::Value ReplyTerm(const machines::ClientCall& call, const wire::ClientFact& fact) {
  const auto term = [&fact](const char* kind, std::uint64_t effects, std::uint64_t balance) {
    return trace::Value::Record({{"kind", trace::Value::String(kind)},
                                 {"effects", Count(effects)},
                                 {"balance", Count(balance)},
                                 {"text", ShownText(fact.text)}});
  };
  if (fact.outcome == wire::ClientOutcome::kRejected) return term("rejected", 0, 0);
  const std::string_view type = actors::TypeNameOf(call.actor);
  std::string_view rest = fact.text;
  const bool is_declined = type == "account" && rest.starts_with("declined");
  const char* account_prefix = is_declined ? "declined entry=" : "ok entry=";
  const auto effects = TakeNumber(rest, type == "counter" ? "" : type == "account" ? account_prefix : "task=");
  const auto balance = type == "account" ? TakeNumber(rest, " balance=") : std::optional<std::uint64_t>(0);
  const bool has_right_end = IsStatusRead(call) ? StatusTerm(fact.text).has_value() : rest.empty();
  if (!effects || !balance || !has_right_end) return term("malformed", 0, 0);
  return term(is_declined ? "declined" : "ok", *effects, *balance);
}

// The call's id, followed by the other arguments of an action.
NamedValues WithCallId(const machines::ClientCall& call, const NamedValues& others) {
  NamedValues args = {
      {"a", trace::Value::String(call.actor)}, {"c", trace::Value::String(call.client)}, {"key", Count(call.sequence)}};
  args.insert(args.end(), others.begin(), others.end());
  return args;
}

// It does not use TimeOfClient, so that a bug there cannot excuse itself.
trace::Value IsTemporaryTerm(const machines::ClientCall& call) {
  return trace::Value::Bool(call.client.find('@') != std::string::npos);
}

const char* ClassOfSampleTool(std::string_view step) {
  const std::string_view tool = step.substr(0, step.find('='));
  return tool == "email" ? "once" : tool == "order" ? "queryable" : "idempotent";
}

}  // namespace

void AddClients(const wire::ClientStart& start, trace::Header& header) {
  header.nodes.emplace_back(kClientsNode);
  header.specs.push_back({kClientsSpec, ""});
  header.constants.emplace_back("ResultsKept", Count(start.window));
}

std::string ClientEmitter::Add(const wire::ClientFact& fact) {
  const trace::Value actor = trace::Value::String(fact.call.actor);
  switch (fact.kind) {
    case wire::ClientFactKind::kSend:
      if (!open_.emplace(fact.number, fact.call).second) return "two requests have one number";
      actors_.insert(fact.call.actor);
      Write("Send",
            WithCallId(fact.call, {{"r", Count(fact.number)},
                                   {"message", ClientMessageTerm(fact.call)},
                                   {"waitsForLog", trace::Value::Bool(fact.call.is_logged && !IsRead(fact.call))}}));
      break;
    case wire::ClientFactKind::kReturn: {
      const auto request = open_.extract(fact.number);
      if (request.empty()) return "the outcome of request " + std::to_string(fact.number) + " has no request";
      Return(request.mapped(), fact);
      break;
    }
    case wire::ClientFactKind::kDrop:
      Write("ReportDrop", WithCallId(fact.call, {{"isTemporary", IsTemporaryTerm(fact.call)}}));
      break;
    case wire::ClientFactKind::kSettle:
      Write("Settle", {{"a", actor},
                       {"isMoving", trace::Value::Bool(fact.is_moving)},
                       {"awaitsTool", trace::Value::Bool(fact.awaits_tool)},
                       {"hasAnswered", trace::Value::Bool(fact.outcome == wire::ClientOutcome::kCommitted)}});
      break;
    case wire::ClientFactKind::kToolRuns:
      Write("CountToolRuns", {{"a", actor},
                              {"toolCall", Count(fact.number)},
                              {"step", StepTerm(fact.text, "argument")},
                              {"class", trace::Value::String(ClassOfSampleTool(fact.text))},
                              {"runs", Count(fact.run_count)},
                              {"absences", Count(fact.absence_count)}});
      break;
  }
  return "";
}

void ClientEmitter::Return(const machines::ClientCall& call, const wire::ClientFact& fact) {
  using Outcome = wire::ClientOutcome;
  NamedValues args = WithCallId(call, {{"r", Count(fact.number)}});
  switch (fact.outcome) {
    case Outcome::kUnknown: return Write("Unknown", std::move(args));
    case Outcome::kAccepted: return Write("Accept", std::move(args));
    case Outcome::kMismatch: return Write("Mismatch", std::move(args));
    case Outcome::kConflict: return Write("Conflict", std::move(args));
    case Outcome::kRefused:
    case Outcome::kInvalid: return Write("Refuse", std::move(args));
    case Outcome::kExpired:
      args.emplace_back("isTemporary", IsTemporaryTerm(call));
      return Write("Expire", std::move(args));
    case Outcome::kCommitted:
    case Outcome::kRejected: break;
  }
  args.emplace_back("reply", ReplyTerm(call, fact));
  if (const auto status = IsStatusRead(call) ? StatusTerm(fact.text) : std::nullopt) {
    args.emplace_back("status", *status);
    return Write("ReadStatus", std::move(args));
  }
  if (IsRead(call)) return Write("Read", std::move(args));
  Write(answered_.emplace(call.actor, call.client, call.sequence).second ? "Commit" : "Repeat", std::move(args));
}

void ClientEmitter::End() {
  for (const std::string& actor : actors_) Write("Audit", {{"a", trace::Value::String(actor)}});
}

void ClientEmitter::Write(const char* action, NamedValues args) {
  StepList step(kClientsSpec);
  step.Add(action, std::move(args));
  step.Write(writer_, {kClientsNode, 1});
}

}  // namespace kelpie::node
