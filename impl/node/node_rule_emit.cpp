#include "impl/node/node_rule_emit.h"

#include <utility>
#include <vector>

#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {
namespace {

NamedValues ComputeArguments(const machines::CallFact& of_type, const machines::CallFact& step) {
  // The reply of a resumed step is sent to nobody.
  const auto result_of = [has_reply = step.kind == machines::CallFactKind::kExecute](const machines::CallFact& fact) {
    return trace::Value::Record({{"state", Count(fact.after)}, {"reply", Count(has_reply ? fact.reply : 0)}});
  };
  std::vector<trace::Value> returned;
  if (of_type.is_known) returned.push_back(result_of(of_type));
  return {{"before", Count(of_type.before)},
          {"returned", trace::Value::Set(std::move(returned))},
          {"result", result_of(step)},
          {"isError", trace::Value::Bool(of_type.outcome == store::Outcome::kFailed)}};
}

}  // namespace

void NodeRuleEmitter::Write(const Tag& tag, const char* action, NamedValues args) {
  if (writer_.IsReplaced(tag)) return;
  StepList steps(kNodeRulesSpec);
  steps.Add(action, std::move(args));
  steps.Write(writer_, tag);
}

void NodeRuleEmitter::WriteTimed(const Tag& tag, const char* action, NamedValues args) {
  args.emplace_back("n", NodeTerm(tag.first));
  args.emplace_back("at", trace::Value::Int(view_.NodeClock(tag.first) / 1000));
  Write(tag, action, std::move(args));
}

void NodeRuleEmitter::Fact(const Tag& tag, const machines::MembershipFact& fact) {
  using Kind = machines::MembershipFactKind;
  if (fact.kind == Kind::kLearnSession) {
    WriteTimed(tag, "ConfirmSession", {{"process", Count(tag.second)}, {"t", trace::Value::Int(fact.reading_ms)}});
  } else if (fact.kind == Kind::kLearnElected) {
    WriteTimed(tag, "TakeOffice", {{"term", Count(fact.term)}});
  } else if (fact.kind == Kind::kStepDown) {
    Write(tag, "LeaveOffice", {{"n", NodeTerm(tag.first)}});
  } else if (fact.kind == Kind::kRequest && fact.request.action == machines::MembershipAction::kElectPrimary) {
    WriteTimed(tag, "AskForOffice");
  }
}

void NodeRuleEmitter::Request(const Tag& tag, const machines::MigrationRequest& request) {
  using Action = machines::MigrationAction;
  if (request.action >= Action::kStartMigration && request.action <= Action::kCloseSuperseded) {
    WriteTimed(tag, "SendAsPrimary", {{"term", Count(request.term)}});
  } else {
    WriteTimed(tag, "SendAsHost");
  }
}

void NodeRuleEmitter::Fact(const Tag& tag, const machines::CallFact& fact) {
  using Kind = machines::CallFactKind;
  if (fact.kind == Kind::kTypeResult) {
    type_results_[tag] = fact;
  } else if (fact.kind == Kind::kExecute || fact.kind == Kind::kResume) {
    const auto of_type = type_results_.extract(tag);
    if (!of_type.empty()) Write(tag, "Compute", ComputeArguments(of_type.mapped(), fact));
  } else if (fact.kind == Kind::kAbandonTool) {
    Write(tag, "AbandonTool",
          {{"a", trace::Value::String(fact.actor)}, {"ageMs", Count(fact.after)}, {"timeoutMs", Count(fact.before)}});
  } else if ((fact.kind == Kind::kCallTool || fact.kind == Kind::kQueryTool) && !fact.call.data.empty()) {
    WriteTimed(tag, "RequestTool",
               {{"a", trace::Value::String(fact.actor)},
                {"call", Count(fact.tool_call)},
                {"token", Count(fact.call.key)},
                {"intent", Count(machines::TraceDigestOf(fact.call.data))}});
  }
}

void NodeRuleEmitter::Committed(const std::string& node, const machines::MigrationRequest& request) {
  using Action = machines::MigrationAction;
  const trace::Value actor = trace::Value::String(request.actor);
  if (request.action == Action::kActivateActor || request.action == Action::kActivateTarget) {
    const store::Row row = view_.RowAt(machines::ActivationKey(request.actor));
    Write(kStoreTag, "Activate", {{"n", NodeTerm(node)}, {"a", actor}, {"token", Count(row.version)}});
  } else if (request.action == Action::kWriteState) {
    const store::Row row = view_.RowAt(machines::DataKey(request.actor));
    const machines::DataRow data = machines::ParseData(row.value.value_or("")).value_or(machines::DataRow{});
    if (!data.open) return;
    const std::string intent = machines::IntentDigestOf(data.open->intent.tool, data.open->intent.argument);
    Write(kStoreTag, "StoreIntent",
          {{"a", actor}, {"call", Count(data.tool_calls)}, {"intent", Count(machines::TraceDigestOf(intent))}});
  }
}

}  // namespace kelpie::node
