#include "impl/node/node_log_emit.h"

#include <algorithm>

#include "impl/machines/node/node_rows.h"
#include "impl/node/derived_steps.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {
namespace {

// The log has the message where the owner has its digest.
machines::Operation WithDigest(const machines::Operation& logged) {
  return {logged.client, logged.key, machines::DigestOf(machines::LoggedCallOf(logged).message)};
}

trace::Value PayloadName(std::size_t index) { return trace::Value::String("d" + std::to_string(index + 1)); }

}  // namespace

void CallNames::Add(const machines::Operation& call) {
  std::vector<std::string>& digests = digests_[{call.client, call.key}];
  if (std::find(digests.begin(), digests.end(), call.data) == digests.end()) digests.push_back(call.data);
  payloads_ = std::max(payloads_, digests.size());
}

void CallNames::Add(const machines::WalFact& fact) {
  if (!fact.operation.client.empty()) Add(WithDigest(fact.operation));
  for (const machines::Operation& logged : fact.log) Add(WithDigest(logged));
}

NamedValues CallNames::Constants(std::uint64_t window) const {
  std::set<std::string> streams;
  for (const auto& [key, digests] : digests_) streams.insert(key.first);
  std::vector<trace::Value> clients;
  clients.reserve(streams.size());
  for (const std::string& stream : streams) clients.push_back(trace::Value::String(stream));
  std::vector<trace::Value> payloads;
  for (std::size_t i = 0; i < payloads_; ++i) payloads.push_back(PayloadName(i));
  return {{"Clients", trace::Value::Set(std::move(clients))},
          {"Payloads", trace::Value::Set(std::move(payloads))},
          {"WindowSize", Count(window)}};
}

// A digest that no fact has is not among Payloads.
trace::Value CallNames::PayloadOf(const machines::Operation& call) const {
  const auto found = digests_.find({call.client, call.key});
  if (found == digests_.end()) return trace::Value::String(call.data);
  const auto digest = std::find(found->second.begin(), found->second.end(), call.data);
  if (digest == found->second.end()) return trace::Value::String(call.data);
  return PayloadName(static_cast<std::size_t>(digest - found->second.begin()));
}

trace::Value NodeLogEmitter::TermOf(const machines::Operation& call) const {
  // A call makes about twenty of these, so the fields are built in place and in their order.
  trace::Value term;
  std::vector<trace::Value::Field>& fields = term.AssignFields();
  fields.reserve(3);
  fields.emplace_back("client", trace::Value::String(call.client));
  fields.emplace_back("data", names_.PayloadOf(call));
  fields.emplace_back("idempotencyKey", Count(call.key));
  return term;
}

NamedValues NodeLogEmitter::ArgumentsOf(const machines::Operation& call) const {
  return {{"c", trace::Value::String(call.client)}, {"key", Count(call.key)}, {"data", names_.PayloadOf(call)}};
}

void NodeLogEmitter::Fact(const Tag& tag, const machines::WalFact& fact) {
  using Kind = machines::WalFactKind;
  if (fact.kind == Kind::kStartRecovery || writer_.IsReplaced(tag)) return;
  StepList steps(kNodeLogsSpec);
  if (std::exchange(focus_, tag.first) != tag.first) steps.Add("Switch", {{"n", NodeTerm(tag.first)}});
  Log& log = logs_[tag.first];
  const machines::Operation call = WithDigest(fact.operation);
  if (fact.kind == Kind::kDrop) {
    steps.Add("ReportDrop", ArgumentsOf(call));
    return Write(steps, tag);
  }
  if (fact.kind == Kind::kScanFails || fact.kind == Kind::kScanFindsDamage) {
    steps.Add("ScanFails", {{"isDamaged", trace::Value::Bool(fact.kind == Kind::kScanFindsDamage)}});
    if (fact.kind == Kind::kScanFindsDamage) {  // to KelpieWAL, this is a scan that does not end with a scanned log
      ShowCrash(steps, log, log.calls);
      AddUpdate(steps.Add("WAL!ScanLog"), Place("scanned"), trace::Value::Bool(false));
    }
    return Write(steps, tag);
  }
  switch (fact.kind) {
    case Kind::kScan: Recover(steps, log, fact, std::exchange(log.reopened_by, 0) == tag.second); break;
    case Kind::kSyncFails:
      AddUpdate(steps.Add("WAL!SyncFails"), Place("poisoned"), trace::Value::Bool(fact.is_poisoned));
      break;
    case Kind::kReopen:
      steps.Add("WAL!ReopenLog");
      log.reopened_by = tag.second;
      break;
    case Kind::kRewrite: steps.Add("WAL!RewriteTail"); break;
    case Kind::kCompleteRecovery: steps.Add("WAL!CompleteRecovery"); break;
    case Kind::kSync: steps.Add("WAL!SyncLog"); break;
    case Kind::kRefuseMismatch: steps.Add("WAL!RefuseMismatch", ArgumentsOf(call)); break;
    case Kind::kSayAccepted: steps.Add("WAL!SayAccepted", ArgumentsOf(call)); break;
    case Kind::kComplete: Answer(steps, call, fact.verdict, true); break;
    case Kind::kAppend:
      steps.Add("WAL!AppendToWal", ArgumentsOf(call));
      log.calls.push_back(call);
      break;
    case Kind::kSubmit:
      steps.Add("WAL!SubmitOperation", {{"op", TermOf(call)}});
      steps.Add("WAL!DropMessage", {{"op", TermOf(call)}});
      break;
    default:
      AddUpdate(steps.Add("WAL!Cleanup"), Place("keyIndex"), TermOf(call), trace::UpdateOp::kRemove);
      if (!log.calls.empty()) log.calls.pop_front();
      break;
  }
  AddUpdate(steps.last(), Place("synced"), Count(fact.synced_count));
  if (fact.kind != Kind::kScan) log.synced = fact.synced_count;
  Write(steps, tag);
}

void NodeLogEmitter::Write(StepList& steps, const Tag& tag) {
  if (steps.empty()) return;
  std::vector<trace::Claim> claims = instances_.ClaimsOf(focus_, steps.steps());
  claims.insert(claims.begin(), steps.Take());
  writer_.Step(tag, std::move(claims));
}

void NodeLogEmitter::Recover(StepList& steps, Log& log, const machines::WalFact& scan, bool is_reopened) const {
  std::deque<machines::Operation> found;
  for (const machines::Operation& logged : scan.log) found.push_back(WithDigest(logged));
  if (!is_reopened || found != log.calls) ShowCrash(steps, log, std::move(found));
  std::vector<trace::Value> index;
  for (const machines::Operation& logged : scan.index) index.push_back(TermOf(WithDigest(logged)));
  AddUpdate(steps.Add("WAL!ScanLog"), Place("keyIndex"), trace::Value::Set(std::move(index)));
}

// The disk may have done a last checkpoint or append that the process did not live to hear of.
void NodeLogEmitter::ShowCrash(StepList& steps, Log& log, std::deque<machines::Operation> found) const {
  std::vector<trace::Value> records;
  records.reserve(found.size());
  for (const machines::Operation& call : found) records.push_back(TermOf(call));
  for (; log.synced > 0 && !log.calls.empty() && (found.empty() || log.calls.front() != found.front()); --log.synced) {
    MarkDerived(steps.Add("WAL!Cleanup"));
    log.calls.pop_front();
  }
  for (std::size_t i = log.calls.size(); i < found.size(); ++i) {
    MarkDerived(steps.Add("WAL!AppendToWal", ArgumentsOf(found[i])));
  }
  log.calls = std::move(found);
  trace::Claim& crash = steps.Add("WAL!Crash", {{"kept", Count(records.size())}});
  AddUpdate(crash, Place("wal"), trace::Value::Sequence(std::move(records)));
  AddUpdate(crash, Place("tornAt"), Count(0));
  steps.Add("WAL!StartRecovery");
}

void NodeLogEmitter::Answer(StepList& steps, const machines::Operation& call, machines::Verdict verdict,
                            bool completes) const {
  const trace::Value op = TermOf(call);
  const trace::Value said = trace::Value::String(ToString(verdict));
  steps.Add("RouteOperation", ArgumentsOf(call));
  steps.Add("WAL!AnswerOperation", {{"op", op}, {"said", said}});
  if (completes) {
    MarkDerived(steps.last());
    steps.Add("WAL!CompleteOperation", {{"op", op}, {"said", said}});
  }
  steps.Add("WAL!DropAnswer", {{"answer", trace::Value::Record({{"op", op}, {"said", said}})}});
  steps.Add("WAL!DropMessage", {{"op", op}});
}

void NodeLogEmitter::Accepted(const Tag& tag, const machines::CallFact& fact) {
  if (writer_.IsReplaced(tag)) return;
  StepList steps(kNodeLogsSpec);
  steps.Add("ReturnAccepted", ArgumentsOf(fact.call));
  steps.Write(writer_, tag);
}

// A verdict that was true stays true, so it is shown once.
void NodeLogEmitter::Answered(const Tag& tag, const machines::CallFact& fact) {
  if (!answered_.emplace(fact.call, fact.verdict).second) return;
  StepList steps(kNodeLogsSpec);
  // A row forgets clients by their age, also those that have yet to call, so this is shown when it first matters.
  const machines::ClientCall call = machines::LoggedCallOf(fact.call);
  const auto row = results_.find(machines::ResultsKey(call));
  if (row != results_.end() && row->second.HasForgotten(call.client)) {
    steps.Add("ForgetClient", {{"c", trace::Value::String(fact.call.client)}, {"key", Count(fact.call.key)}});
  }
  Answer(steps, fact.call, fact.verdict, false);
  Write(steps, writer_.IsReplaced(tag) ? kWorldTag : tag);
}

void NodeLogEmitter::Executed(const std::vector<machines::CallFact>& facts, const store::Transaction& transaction) {
  StepList steps(kNodeLogsSpec);
  std::set<std::string> streams;
  for (const machines::CallFact& fact : facts) {
    if (fact.kind != machines::CallFactKind::kExecute) continue;
    steps.Add("RouteOperation", ArgumentsOf(fact.call));
    steps.Add(fact.is_late ? "ExecuteLate" : "WAL!ExecuteOperation", {{"op", TermOf(fact.call)}});
    steps.Add("WAL!DropMessage", {{"op", TermOf(fact.call)}});
    streams.insert(fact.call.client);
  }
  ShowResults(steps, streams, transaction);
  Write(steps, kStoreTag);
}

void NodeLogEmitter::ShowResults(StepList& steps, const std::set<std::string>& streams,
                                 const store::Transaction& transaction) {
  for (const std::string& name : streams) {
    const machines::ClientCall call = machines::LoggedCallOf({name, 0, ""});
    const store::Key key = machines::ResultsKey(call);
    const auto write = std::find_if(transaction.writes.begin(), transaction.writes.end(),
                                    [&key](const store::Write& one) { return one.key == key; });
    if (write == transaction.writes.end()) continue;
    const machines::ResultsRow& row = results_[key] = machines::DecodeResults({.value = write->value}, call.client);
    const auto found = row.clients.find(call.client);
    if (found == row.clients.end()) continue;
    const machines::StreamRow& stream = found->second;
    const trace::Value client = trace::Value::String(name);
    std::vector<trace::Value> window;
    for (const auto& [sequence, result] : stream.window.results)
      window.push_back(TermOf({name, sequence, result.digest}));
    std::vector<trace::Value::Field> fields;  // a list in braces would copy the window
    fields.emplace_back("lowWater", Count(stream.window.low_water));
    fields.emplace_back("window", trace::Value::Set(std::move(window)));
    AddUpdate(steps.last(), Place("storage", {client}), trace::Value::Record(std::move(fields)));
    // A row without gaps has its floor from the first format, where it was the mark.
    if (std::exchange(floors_[name], stream.floor) != stream.floor && !stream.gaps.empty()) {
      steps.Add("CloseGaps", {{"c", client}, {"key", Count(stream.floor)}});
    }
  }
}

}  // namespace kelpie::node
