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

}  // namespace

StreamRow* ActorRuntime::Activity::Stream(const std::string& name) {
  if (const auto decoded = streams.find(name); decoded != streams.end()) return &decoded->second;
  const auto row = rows.find(StreamKey(name));
  return row == rows.end() ? nullptr : &streams.emplace(name, DecodeStream(row->second)).first->second;
}

bool ActorRuntime::Add(const PeerCall& call) {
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
  calls.push_back({call, StreamOf(call.call), DigestOf(call.call.message)});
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

bool ActorRuntime::Take(const ToolReply& reply) {
  const auto found = mailboxes_.find(reply.actor);
  return found != mailboxes_.end() && found->second.tool && found->second.tool->Take(reply, out_);
}

// Windows of earlier clients are read again while there is room, so that steady clients need no read for a commit.
void ActorRuntime::AddKeys(const std::string& actor, const store::Rows& cached, std::vector<store::Key>& keys) const {
  std::set<store::Key> streams;
  if (const auto found = mailboxes_.find(actor); found != mailboxes_.end()) {
    const actors::ActorType& type = *options_.types->TypeOf(actor);
    for (const Waiting& waiting : found->second.calls) {
      if (streams.size() == kStreamsMax) break;
      if (!type.IsReadOnly(waiting.from.call.message)) streams.insert(StreamKey(waiting.stream));
    }
  }
  for (const auto& [key, row] : cached) {
    if (streams.size() < kStreamsMax && key.starts_with(StreamKey(""))) streams.insert(key);
  }
  keys.push_back(DataKey(actor));
  keys.insert(keys.end(), streams.begin(), streams.end());
}

Turn ActorRuntime::Run(const env::Moment& now, const std::string& actor, const store::Rows& rows,
                       const store::OperationId& operation) {
  const actors::ActorType* type = options_.types->TypeOf(actor);
  if (type == nullptr) return {};
  Activity activity{actor, *type, rows, operation, rows.at(ActivationKey(actor)).version, DataOf(rows, actor), {}};
  Mailbox& mailbox = mailboxes_[actor];
  activity.streams = std::exchange(mailbox.written, {});
  std::erase_if(activity.streams, [&](const auto& stream) {
    const auto row = rows.find(StreamKey(stream.first));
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
  if (activity.type.IsReadOnly(call.message)) {
    ++counts_.reads;
    out_.actor_facts.push_back({.kind = CallFactKind::kRead, .actor = activity.actor});
    CallResult result{CallOutcome::kCommitted, actors::Execute(activity.type, activity.data.state, call.message).reply};
    out_.answers.emplace_back(waiting.from.reply_to,
                              PeerAnswer{waiting.from.id, waiting.from.attempt, std::move(result), options_.address});
    return true;
  }
  const StreamRow* stream = activity.Stream(waiting.stream);
  if (stream == nullptr || !stream->IsDecided(call.sequence)) return false;
  const StoredResult* result = stream->Find(call.sequence);
  if (result == nullptr) {
    SendVerdict(waiting, Verdict::kExpired, "");
  } else if (result->digest != waiting.digest) {
    SendVerdict(waiting, Verdict::kMismatch, "");
  } else if (Has(Bug::runs_each_delivery) && !waiting.is_attempted) {
    activity.streams.at(waiting.stream).results.erase(call.sequence);
    return false;
  } else {
    SendVerdict(waiting, Verdict::kCommitted, result->reply);
  }
  return true;
}

void ActorRuntime::SendVerdict(const Waiting& waiting, Verdict verdict, const std::string& reply) {
  const PeerCall& from = waiting.from;
  out_.actor_facts.push_back({.kind = CallFactKind::kAnswer,
                              .actor = from.call.actor,
                              .call = {waiting.stream, from.call.sequence, waiting.digest},
                              .verdict = verdict});
  const CallOutcome refusal = verdict == Verdict::kExpired ? CallOutcome::kExpired : CallOutcome::kMismatch;
  const CallOutcome outcome = verdict == Verdict::kCommitted ? CallOutcome::kCommitted : refusal;
  out_.answers.emplace_back(from.reply_to, PeerAnswer{from.id, from.attempt, {outcome, reply}, options_.address});
}

// One commit takes calls in the order of their arrival, up to the first tool intent.
Turn ActorRuntime::ExecuteCalls(Activity& activity, Mailbox& mailbox) {
  std::map<std::string, std::size_t> executed;  // by stream
  std::size_t size_bytes = 0;
  for (Waiting& waiting : mailbox.calls) {
    StreamRow* stream = activity.Stream(waiting.stream);
    if (stream == nullptr || activity.data.open || size_bytes > kStreamBytesMax) break;
    if (stream->IsDecided(waiting.from.call.sequence)) continue;  // by an earlier call of this commit
    std::size_t& count = executed[waiting.stream];
    if (count == options_.window) break;  // one more would push a result out before it is sent
    if (count++ == 0) size_bytes += activity.rows.at(StreamKey(waiting.stream)).value.value_or("").size();
    size_bytes += Execute(activity, waiting, *stream);
  }
  if (executed.empty()) return {.needs_rows = true};
  Turn turn{.writes = {{DataKey(activity.actor), Encode(activity.data)}}};
  for (const auto& [name, count] : executed) {
    turn.writes.push_back({StreamKey(name), Encode(activity.streams.at(name))});
    mailbox.written.insert(activity.streams.extract(name));
  }
  mailbox.writer = activity.operation;
  if (activity.data.open && Has(Bug::call_before_intent)) (void)ToolCallOf(activity).Pursue(0, options_, out_);
  return turn;
}

std::size_t ActorRuntime::Execute(Activity& activity, Waiting& waiting, StreamRow& stream) {
  const ClientCall& call = waiting.from.call;
  actors::Step step = actors::Execute(activity.type, activity.data.state, call.message);
  const std::size_t reply_bytes = step.reply.size();
  waiting.is_attempted = true;
  if (Has(Bug::answers_before_commit)) SendVerdict(waiting, Verdict::kCommitted, step.reply);
  stream.Add(call.sequence, {waiting.digest, std::move(step.reply)}, options_.window);
  AddStep(activity, CallFactKind::kExecute).call = {waiting.stream, call.sequence, waiting.digest};
  Apply(activity, std::move(step));
  return reply_bytes;
}

void ActorRuntime::Apply(Activity& activity, actors::Step step) {
  ++counts_.executed;
  DataRow& data = activity.data;
  data.state = std::move(step.state);
  data.open.reset();
  if (!step.intent) return;
  ++data.tool_calls;
  data.open = OpenIntent{std::move(*step.intent), activity.token, activity.token};
  AddStep(activity, CallFactKind::kIntend).tool = ToolClassOf(activity.type, *data.open);
}

Turn ActorRuntime::PursueIntent(const env::Moment& now, Activity& activity, Mailbox& mailbox) {
  OpenIntent& open = *activity.data.open;
  const bool may_repeat = ToolClassOf(activity.type, open) != actors::ToolClass::kOnce || Has(Bug::adopt_any_tool);
  if (open.token != activity.token && may_repeat && !Has(Bug::call_for_predecessor)) {
    open.token = activity.token;
    AddStep(activity, CallFactKind::kAdopt);
  } else {
    if (!mailbox.tool || mailbox.tool->number() != activity.data.tool_calls) mailbox.tool = ToolCallOf(activity);
    const std::optional<actors::ToolResult> result = mailbox.tool->Pursue(now.reading_ms, options_, out_);
    if (!result) return {};
    AddStep(activity, CallFactKind::kResume).is_known = result->outcome == actors::ToolOutcome::kDone;
    Apply(activity, actors::Resume(activity.type, activity.data.state, *result));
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
