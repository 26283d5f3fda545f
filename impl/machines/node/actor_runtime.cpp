#include "impl/machines/node/actor_runtime.h"

#include <algorithm>
#include <set>
#include <utility>

#include "impl/actors/execute.h"
#include "impl/machines/migration/migration_rows.h"

namespace kelpie::machines {
namespace {

// A tool that the type no longer declares is never repeated.
actors::ToolClass ToolClassOf(const actors::ActorType& type, const OpenIntent& open) {
  return actors::ClassOf(type, open.intent.tool).value_or(actors::ToolClass::kOnce);
}

// Passes a step on to the actor's type, and keeps what the type gets and returns. Digests of these show a step that
// is run on other data, or has another result, than the runtime believes.
class WitnessedType final : public actors::ActorType {
 public:
  // The arguments stay as given here if the step does not reach the type, or `is_on` is false.
  WitnessedType(const actors::ActorType& type, bool is_on, const DataRow& data, std::string_view input)
      : type_(type), is_on_(is_on), data_(is_on ? data : DataRow{}), input_(is_on ? input : "") {}

  [[nodiscard]] bool IsQuery(std::string_view message) const override { return type_.IsQuery(message); }
  [[nodiscard]] std::vector<actors::Tool> tools() const override { return type_.tools(); }
  [[nodiscard]] actors::Step Receive(std::string_view state, std::string_view message) const override {
    Keep(state, message);
    return KeepResult(type_.Receive(state, message));
  }
  [[nodiscard]] actors::Step Resume(std::string_view state, const actors::ToolResult& result) const override {
    Keep(state, result.value);
    return KeepResult(type_.Resume(state, result));
  }

  [[nodiscard]] std::uint64_t StateDigest() const { return is_on_ ? TraceDigestOf(data_) : 0; }
  // The message, or the tool's value.
  [[nodiscard]] const std::string& input() const { return input_; }

  // `step` is what the runtime has made of the type's result.
  void Report(const std::string& actor, const actors::Step& step, Outbox& out) const {
    if (!is_on_) return;
    const bool is_error = step.reply.starts_with(actors::kErrorPrefix);
    out.actor_facts.push_back({.kind = CallFactKind::kTypeResult,
                               .actor = actor,
                               .is_known = returned_state_.has_value(),
                               .outcome = is_error ? store::Outcome::kFailed : store::Outcome::kOk,
                               .before = TraceDigestOf(DataRow{data_.state, data_.tool_calls, std::nullopt}),
                               .after = returned_state_.value_or(0),
                               .reply = returned_reply_});
  }

 private:
  actors::Step KeepResult(actors::Step step) const {
    if (!is_on_) return step;
    DataRow row{step.state, data_.tool_calls + (step.intent ? 1 : 0), std::nullopt};
    if (step.intent) row.open = OpenIntent{*step.intent};
    returned_state_ = TraceDigestOf(row);
    returned_reply_ = TraceDigestOf(step.reply);
    return step;
  }

  void Keep(std::string_view state, std::string_view input) const {
    if (!is_on_) return;
    data_.state = state;
    input_ = input;
  }

  const actors::ActorType& type_;
  bool is_on_;
  mutable DataRow data_;
  mutable std::string input_;
  mutable std::optional<std::uint64_t> returned_state_;  // a digest, as the next
  mutable std::uint64_t returned_reply_ = 0;
};

}  // namespace

ResultsRow* ActorRuntime::Activity::ResultsOf(const Waiting& waiting) {
  if (const auto decoded = results.find(waiting.key); decoded != results.end()) return &decoded->second;
  const auto row = rows.find(waiting.key);
  if (row == rows.end()) return nullptr;
  return &results.emplace(waiting.key, DecodeResults(row->second, waiting.from.call.client)).first->second;
}

bool ActorRuntime::Add(const PeerCall& call, bool is_active) {
  const actors::ActorType* type = options_.types->TypeOf(call.call.actor);
  if (type == nullptr || (call.call.client.empty() && !type->IsReadOnly(call.call.message))) {
    Refuse(call, "");
    return false;
  }
  std::list<Waiting>& calls = mailboxes_[call.call.actor].calls;
  for (Waiting& waiting : calls) {
    if (waiting.from.id != call.id || waiting.from.reply_to != call.reply_to) continue;
    waiting.from.attempt = std::max(waiting.from.attempt, call.attempt);
    return true;
  }
  if (calls.size() >= options_.mailbox_max) {
    Refuse(call, "");
    return false;
  }
  const bool is_read_only = type->IsReadOnly(call.call.message);
  calls.push_back(is_read_only ? Waiting{call} : Waiting{call, ResultsKey(call.call), DigestOf(call.call.message)});
  if (is_read_only && !is_active) {
    out_.actor_facts.push_back(
        {.kind = CallFactKind::kReceiveRead, .actor = call.call.actor, .operation = ReadIdOf(call.reply_to, call.id)});
  }
  return true;
}

void ActorRuntime::Refuse(const PeerCall& call, const std::string& owner) {
  out_.answers.emplace_back(call.reply_to, PeerAnswer{call.id, call.attempt, {}, owner});
}

void ActorRuntime::RefuseAll(const std::string& actor, const std::string& owner) {
  const auto mailbox = mailboxes_.extract(actor);
  if (mailbox.empty()) return;
  for (const Waiting& waiting : mailbox.mapped().calls) Refuse(waiting.from, owner);
}

void ActorRuntime::Deactivate(const std::string& actor) {
  const auto found = mailboxes_.find(actor);
  if (found == mailboxes_.end()) return;
  found->second.tool.reset();
  if (found->second.calls.empty()) mailboxes_.erase(found);
}

std::vector<std::string> ActorRuntime::Take(const ToolReply& reply) {
  const auto tool_of = [this](const std::string& actor) {
    const auto found = mailboxes_.find(actor);
    return found != mailboxes_.end() && found->second.tool ? &*found->second.tool : nullptr;
  };
  std::vector<std::string> ready;
  if (slots_.Release(reply)) {
    std::optional<std::string> next = slots_.NextWaiting();
    while (next && (tool_of(*next) == nullptr || tool_of(*next)->is_under_way())) next = slots_.NextWaiting();
    if (next) ready.push_back(std::move(*next));
  }
  if (ToolCall* tool = tool_of(reply.actor); tool != nullptr && tool->Take(reply, out_)) ready.push_back(reply.actor);
  return ready;
}

// Windows of earlier clients are read again while there is room, so that steady clients need no read for a commit.
void ActorRuntime::BeginRead(const std::string& actor, const store::Rows& cached, std::vector<store::Key>& keys) {
  std::set<store::Key> streams;
  if (const auto found = mailboxes_.find(actor); found != mailboxes_.end()) {
    for (Waiting& waiting : found->second.calls) {
      waiting.precedes_read = true;
      if (streams.size() < options_.result_rows_max && !waiting.key.empty()) streams.insert(waiting.key);
    }
  }
  for (const auto& [key, row] : cached) {
    if (streams.size() < options_.result_rows_max && key.starts_with(kResultsPrefix)) streams.insert(key);
  }
  keys.push_back(DataKey(actor));
  keys.insert(keys.end(), streams.begin(), streams.end());
}

// Another node may place the actor and commit at any time, so the rows answer only calls that are older than they are.
bool ActorRuntime::AnswerWithoutOwner(const std::string& actor, const store::Rows& rows) {
  const auto found = mailboxes_.find(actor);
  if (found == mailboxes_.end()) return false;
  std::list<Waiting>& calls = found->second.calls;
  const auto needs_owner = [](const Waiting& waiting) {
    return !waiting.key.empty() || waiting.from.call.places_actor;
  };
  if (std::any_of(calls.begin(), calls.end(), needs_owner)) return false;
  const DataRow data = DataOf(rows, actor);
  for (; !calls.empty() && (calls.front().precedes_read || Has(Bug::read_from_older_rows)); calls.pop_front()) {
    AnswerRead(calls.front(), *options_.types->TypeOf(actor), data, CallFactKind::kReadWithoutOwner);
  }
  if (!calls.empty()) return true;
  mailboxes_.erase(found);
  return false;
}

bool ActorRuntime::NeedsThisActivation(const std::string& actor, const store::Rows& rows, bool may_call) const {
  const auto found = mailboxes_.find(actor);
  if (found == mailboxes_.end()) return false;
  const DataRow data = DataOf(rows, actor);
  if (!data.open) return false;
  const std::optional<ToolCall>& tool = found->second.tool;
  if (tool && tool->number() == data.tool_calls && tool->is_under_way()) return true;
  return may_call && ToolClassOf(*options_.types->TypeOf(actor), *data.open) == actors::ToolClass::kOnce;
}

Turn ActorRuntime::Run(const env::Moment& now, const std::string& actor, const store::Rows& rows,
                       const store::OperationId& operation) {
  const actors::ActorType* type = options_.types->TypeOf(actor);
  if (type == nullptr) return {};
  Activity activity{actor, *type, rows, operation, rows.at(ActivationKey(actor)).version, DataOf(rows, actor), {}};
  Mailbox& mailbox = mailboxes_[actor];
  activity.results = std::exchange(mailbox.written, {});
  std::erase_if(activity.results, [&](const auto& written) {
    const auto row = rows.find(written.first);
    return row == rows.end() || row->second.writer != mailbox.writer;
  });
  mailbox.calls.remove_if([&](const Waiting& waiting) { return Answer(activity, waiting); });
  if (activity.data.open) return PursueIntent(now, activity, mailbox);
  mailbox.tool.reset();
  if (!mailbox.calls.empty()) return ExecuteCalls(activity, mailbox);
  mailboxes_.erase(actor);
  return {};
}

bool ActorRuntime::Answer(Activity& activity, const Waiting& waiting) {
  const ClientCall& call = waiting.from.call;
  if (waiting.key.empty()) {
    AnswerRead(waiting, activity.type, activity.data, CallFactKind::kRead);
    return true;
  }
  ResultsRow* row = activity.ResultsOf(waiting);
  if (row == nullptr) return false;
  if (row->HasForgotten(call.client)) {
    SendVerdict(waiting, {CallOutcome::kExpired, ""});
    return true;
  }
  const auto client = row->clients.find(call.client);
  if (client == row->clients.end() || !client->second.IsDecided(call.sequence)) return false;
  StreamRow& stream = client->second;
  const StoredResult* result = stream.Find(call.sequence);
  if (result == nullptr) {
    SendVerdict(waiting, {CallOutcome::kExpired, "", call.sequence > stream.floor});
  } else if (result->digest != waiting.digest) {
    SendVerdict(waiting, {CallOutcome::kMismatch, ""});
  } else if (Has(Bug::runs_each_delivery) && !waiting.is_attempted && stream.window.results.erase(call.sequence) > 0) {
    return false;
  } else {
    SendVerdict(waiting, {CallOutcome::kCommitted, result->reply});
  }
  return true;
}

void ActorRuntime::AnswerRead(const Waiting& waiting, const actors::ActorType& type, const DataRow& data,
                              CallFactKind kind) {
  ++counts_.reads;
  const PeerCall& from = waiting.from;
  const WitnessedType witness(type, options_.has_digests, data, from.call.message);
  CallResult result{CallOutcome::kCommitted, actors::Execute(witness, data.state, from.call.message).reply};
  if (options_.has_digests) {
    out_.actor_facts.push_back({.kind = kind,
                                .actor = from.call.actor,
                                .operation = ReadIdOf(from.reply_to, from.id),
                                .call = {.data = DigestOf(witness.input())},
                                .before = witness.StateDigest(),
                                .reply = TraceDigestOf(result.reply)});
  }
  const std::string owner = kind == CallFactKind::kRead ? options_.address : "";
  out_.answers.emplace_back(from.reply_to, PeerAnswer{from.id, from.attempt, std::move(result), owner});
}

void ActorRuntime::SendVerdict(const Waiting& waiting, CallResult result) {
  const PeerCall& from = waiting.from;
  out_.actor_facts.push_back({.kind = CallFactKind::kAnswer,
                              .actor = from.call.actor,
                              .call = {StreamOf(from.call), from.call.sequence, waiting.digest},
                              .verdict = VerdictOf(result.outcome)});
  out_.answers.emplace_back(from.reply_to, PeerAnswer{from.id, from.attempt, std::move(result), options_.address});
}

// One commit takes calls in the order of their arrival, up to the first tool intent. It ends before a call could push
// the result of another one out of its row.
Turn ActorRuntime::ExecuteCalls(Activity& activity, Mailbox& mailbox) {
  struct Batch {
    std::size_t count = 0;
    std::set<std::string> callers;
  };
  std::map<store::Key, Batch> batches;
  std::size_t size_bytes = 0;
  for (Waiting& waiting : mailbox.calls) {
    const ClientCall& call = waiting.from.call;
    ResultsRow* row = activity.ResultsOf(waiting);
    if (row == nullptr || activity.data.open || size_bytes > kStreamBytesMax) break;
    Batch& batch = batches[waiting.key];
    if (batch.count == options_.window) break;
    StreamRow& stream = row->clients[call.client];
    if (stream.IsDecided(call.sequence)) continue;  // by an earlier call of this commit
    if (batch.count++ == 0) size_bytes += activity.rows.at(waiting.key).value.value_or("").size();
    batch.callers.insert(call.client);
    const bool may_be_pushed_out = stream.IsBelowTop(call.sequence);
    size_bytes += Execute(activity, waiting, stream);
    if (may_be_pushed_out) batch.count = options_.window;
  }
  if (batches.empty()) return {.needs_rows = true};
  Turn turn{.writes = {{DataKey(activity.actor), Encode(activity.data)}}};
  if (Has(Bug::state_not_stored) && !activity.data.open) turn.writes.clear();
  for (const auto& [key, batch] : batches) {
    ResultsRow& row = activity.results.at(key);
    row.Trim(batch.callers, options_.window);
    turn.writes.push_back({key, Encode(row)});
    mailbox.written.insert(activity.results.extract(key));
  }
  mailbox.writer = activity.operation;
  if (activity.data.open && Has(Bug::call_before_intent)) (void)ToolCallOf(activity).Pursue(0, options_, slots_, out_);
  return turn;
}

std::size_t ActorRuntime::Execute(Activity& activity, Waiting& waiting, StreamRow& stream) {
  const ClientCall& call = waiting.from.call;
  if (Has(Bug::lost_update)) activity.data.state = DataOf(activity.rows, activity.actor).state;
  const WitnessedType witness(activity.type, options_.has_digests, activity.data, call.message);
  actors::Step step = actors::Execute(witness, activity.data.state, call.message);
  const std::size_t reply_bytes = step.reply.size();
  waiting.is_attempted = true;
  if (Has(Bug::answers_before_commit)) SendVerdict(waiting, {CallOutcome::kCommitted, step.reply});
  witness.Report(activity.actor, step, out_);
  CallFact& fact = AddStep(activity, CallFactKind::kExecute);
  fact.call = {StreamOf(call), call.sequence, options_.has_digests ? DigestOf(witness.input()) : waiting.digest};
  fact.before = witness.StateDigest();
  fact.is_late = stream.IsInGap(call.sequence);
  if (options_.has_digests) fact.reply = TraceDigestOf(step.reply);
  stream.Add(call.sequence, {waiting.digest, std::move(step.reply)}, options_.window);
  if (Has(Bug::overtaken_call_expires)) stream.gaps.clear();
  Apply(activity, std::move(step), fact);
  return reply_bytes;
}

void ActorRuntime::Apply(Activity& activity, actors::Step step, CallFact& fact) {
  ++counts_.executed;
  DataRow& data = activity.data;
  DataRow next{std::move(step.state), data.tool_calls + (step.intent ? 1 : 0), std::nullopt};
  if (step.intent) next.open = OpenIntent{std::move(*step.intent), activity.token, activity.token};
  if (options_.has_digests) fact.after = TraceDigestOf(next);
  data = std::move(next);
  if (data.open) AddStep(activity, CallFactKind::kIntend).tool = ToolClassOf(activity.type, *data.open);
}

Turn ActorRuntime::PursueIntent(const env::Moment& now, Activity& activity, Mailbox& mailbox) {
  OpenIntent& open = *activity.data.open;
  const bool may_repeat = ToolClassOf(activity.type, open) != actors::ToolClass::kOnce || Has(Bug::adopt_any_tool);
  if (open.token != activity.token && may_repeat && !Has(Bug::call_for_predecessor)) {
    open.token = activity.token;
    AddStep(activity, CallFactKind::kAdopt);
  } else {
    if (!mailbox.tool || mailbox.tool->number() != activity.data.tool_calls) mailbox.tool = ToolCallOf(activity);
    const std::optional<actors::ToolResult> result = mailbox.tool->Pursue(now.reading_ms, options_, slots_, out_);
    if (!result) return {};
    const WitnessedType witness(activity.type, options_.has_digests, activity.data, result->value);
    actors::Step step = actors::Resume(witness, activity.data.state, *result);
    witness.Report(activity.actor, step, out_);
    CallFact& fact = AddStep(activity, CallFactKind::kResume);
    fact.is_known = result->outcome == actors::ToolOutcome::kDone;
    fact.tool_call = activity.data.tool_calls;
    fact.before = witness.StateDigest();
    if (options_.has_digests) fact.reply = TraceDigestOf(witness.input());
    Apply(activity, std::move(step), fact);
  }
  return {.writes = {{DataKey(activity.actor), Encode(activity.data)}}};
}

ToolCall ActorRuntime::ToolCallOf(const Activity& activity) const {
  const OpenIntent& open = *activity.data.open;
  ToolRequest request{.actor = activity.actor,
                      .call = activity.data.tool_calls,
                      .token = activity.token,
                      .tool = open.intent.tool,
                      .argument = open.intent.argument};
  const bool is_first = open.first_token == activity.token;
  const bool repeats_any = Has(Bug::call_until_answered) && is_first;
  return {std::move(request), repeats_any ? actors::ToolClass::kIdempotent : ToolClassOf(activity.type, open),
          is_first};
}

CallFact& ActorRuntime::AddStep(const Activity& activity, CallFactKind kind) {
  return out_.actor_facts.emplace_back(
      CallFact{.kind = kind, .actor = activity.actor, .operation = activity.operation});
}

}  // namespace kelpie::machines
