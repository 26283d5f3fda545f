#include "impl/node/derived_steps.h"

#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "impl/node/lease_terms.h"
#include "impl/node/log_emit.h"
#include "impl/node/node_emit.h"
#include "impl/node/ownership_emit.h"

namespace kelpie::node {
namespace {

bool IsAlwaysDerived(const trace::Claim& step) {
  static const std::map<std::string_view, std::set<std::string_view>> kActions = {
      {kNodeLeasesSpec, {"Lease!AdvanceClock", "Lease!NodeCrash", "Lease!NodeRestart", "Lease!DropMessage"}},
      {kLeaseSpec, {"AdvanceClock", "NodeCrash", "NodeRestart", "DropMessage"}},
      {kLogSpec, {"DropMessage", "DropAnswer", "Crash", "StartRecovery", "ForgetClient"}},
      {kMembershipSpec, {"AdvanceClock", "DropMessage"}},
      {kOwnershipSpec, {"PassTime", "LoseWrite"}},
      {kActivationSpec,
       {"StartClaim", "ReadFDB", "RequestWrite", "Release", "LearnClaim", "LearnWrite", "LearnRelease", "DropMessage",
        "MarkNodeFailed"}},
      {kNodeLogsSpec,
       {"Switch", "RouteOperation", "WAL!DropMessage", "WAL!DropAnswer", "WAL!Crash", "WAL!StartRecovery",
        "ForgetClient"}},
      {kNodeAgentsSpec,
       {"StopAgent", "Agent!CompleteStartup", "Agent!EnqueueMessage", "ToolIsDone", "ToolHasNone", "DropReply"}}};
  const auto actions = kActions.find(std::string_view(step.spec).substr(0, step.spec.find('@')));
  return actions != kActions.end() && actions->second.contains(step.action);
}

}  // namespace

void MarkDerived(trace::Claim& step) { AddUpdate(step, Place(kDerivedMark), trace::Value::Bool(true)); }

void DerivedStepMarker::Take(trace::Event&& event) {
  for (trace::Claim& claim : event.claims) {
    if (IsAlwaysDerived(claim)) MarkDerived(claim);
    for (trace::Claim& step : claim.steps) {
      if (IsAlwaysDerived(step)) MarkDerived(step);
    }
  }
  sink_.Take(std::move(event));
}

}  // namespace kelpie::node
