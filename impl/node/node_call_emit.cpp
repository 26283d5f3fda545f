#include "impl/node/node_call_emit.h"

#include <utility>

#include "impl/machines/node/node_rows.h"
#include "impl/node/step_list.h"

namespace kelpie::node {
namespace {

trace::Value MessageDigest(const machines::CallFact& fact) { return Count(machines::TraceDigestOf(fact.call.data)); }

NamedValues CallArguments(const machines::CallFact& fact) {
  return {
      {"c", trace::Value::String(fact.call.client)}, {"key", Count(fact.call.key)}, {"message", MessageDigest(fact)}};
}

}  // namespace

NodeCallEmitter::NodeCallEmitter(const WorldView& view, EventWriter& writer) : view_(view), writer_(writer) {
  StepList start(kNodeCallsSpec);
  AddUpdate(start.Add(""), Place("answers"), trace::Value::Set({}));
  writer_.Observe(kWorldTag, start.Take());
}

void NodeCallEmitter::Committed(const std::string& actor, const std::vector<machines::CallFact>& facts) {
  const trace::Value name = trace::Value::String(actor);
  StepList steps(kNodeCallsSpec);
  for (const machines::CallFact& fact : facts) {
    const bool is_call = fact.kind == machines::CallFactKind::kExecute;
    if (!is_call && fact.kind != machines::CallFactKind::kResume) continue;
    NamedValues args =
        is_call ? CallArguments(fact)
                : NamedValues{{"call", Count(fact.tool_call)}, {"isKnown", trace::Value::Bool(fact.is_known)}};
    args.insert(
        args.end(),
        {{"a", name}, {"before", Count(fact.before)}, {"after", Count(fact.after)}, {"reply", Count(fact.reply)}});
    steps.Add(is_call ? "ExecuteCall" : "ResumeCall", std::move(args));
  }
  const store::Row row = view_.RowAt(machines::DataKey(actor));
  const trace::Value state =
      Count(machines::TraceDigestOf(machines::ParseData(row.value.value_or("")).value_or(machines::DataRow{})));
  AddUpdate(steps.Add("StoreState", {{"a", name}, {"state", state}}), Place("stored", {name}), state);
  steps.Write(writer_, kStoreTag);
}

void NodeCallEmitter::Fact(const Tag& tag, const machines::CallFact& fact) {
  using Kind = machines::CallFactKind;
  const trace::Value actor = trace::Value::String(fact.actor);
  StepList steps(kNodeCallsSpec);
  if (fact.kind == Kind::kToolReply) {
    steps.Add("ReceiveToolReply", {{"a", actor}, {"call", Count(fact.tool_call)}, {"reply", Count(fact.reply)}});
  } else if (fact.verdict == machines::Verdict::kMismatch) {
    steps.Add("ReturnMismatch", CallArguments(fact));
  } else if (!fact.call.client.empty()) {
    NamedValues args = CallArguments(fact);
    args.insert(args.end(), {{"a", actor}, {"reply", Count(fact.reply)}});
    steps.Add("ReturnReply", std::move(args));
  } else {
    NamedValues args = {{"read", Count(reads_.try_emplace(fact.operation, reads_.size() + 1).first->second)},
                        {"a", actor}};
    if (fact.kind != Kind::kReceiveRead)
      args.insert(args.end(), {{"message", MessageDigest(fact)}, {"reply", Count(fact.reply)}});
    const bool is_answer = fact.kind == Kind::kRead || fact.kind == Kind::kReadWithoutOwner;
    if (is_answer) args.emplace_back("state", Count(fact.before));
    const char* answer = fact.kind == Kind::kRead ? "ReadAtOwner" : "ReadWithoutOwner";
    const char* other = fact.kind == Kind::kReply ? "ReturnRead" : "ReceiveRead";
    steps.Add(is_answer ? answer : other, std::move(args));
  }
  steps.Write(writer_, writer_.IsReplaced(tag) ? kWorldTag : tag);
}

}  // namespace kelpie::node
