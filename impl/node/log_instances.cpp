#include "impl/node/log_instances.h"

#include <algorithm>
#include <string_view>

#include "impl/env/check.h"
#include "impl/node/log_emit.h"

namespace kelpie::node {
namespace {

constexpr std::string_view kWalPrefix = "WAL!";

const trace::Value& FieldOfOperation(const trace::Claim& step, std::string_view name) {
  const auto& fields = step.args.named.front().second.fields();
  const auto found = std::ranges::find(fields, name, &trace::Value::Field::first);
  IMPL_CHECK(found != fields.end(), "the first argument of " + step.action + " is an operation");
  return found->second;
}

NamedValues PartsOfOperation(const trace::Claim& step) {
  return {{"c", FieldOfOperation(step, "client")},
          {"key", FieldOfOperation(step, "idempotencyKey")},
          {"data", FieldOfOperation(step, "data")}};
}

std::string NameOfOperation(const trace::Claim& step) {
  const NamedValues parts = PartsOfOperation(step);
  return std::to_string(parts[1].second.as_int()) + " " + parts[2].second.text() + " " + parts[0].second.text();
}

bool IsOwnerStep(const trace::Claim& step) {
  return step.action == "WAL!ExecuteOperation" || step.action == "ExecuteLate" || step.action == "ForgetClient";
}

const std::string& ClientOfOwnerStep(const trace::Claim& step) {
  return (step.action == "ForgetClient" ? step.args.named.front().second : FieldOfOperation(step, "client")).text();
}

}  // namespace

std::string LogInstanceName(const std::string& node) { return std::string(kLogSpec) + "@" + node; }

std::vector<trace::Claim> LogInstances::ClaimsOf(const std::string& focus, const std::vector<trace::Claim>& steps) {
  const bool completes = std::ranges::count(steps, "WAL!CompleteOperation", &trace::Claim::action) > 0;
  std::vector<trace::Claim> claims;
  for (const auto& [node, clients] : clients_) {
    StepList list(LogInstanceName(node));
    for (const trace::Claim& step : steps) {
      if (IsOwnerStep(step)) {
        if (clients.contains(ClientOfOwnerStep(step))) AddOwnerStep(node, step, list);
      } else if (node == focus && step.action.starts_with(kWalPrefix)) {
        AddLogStep(node, step, completes, list);
      }
      // A step that this instance lacks changes none of its variables, so its updates hold after the one before.
      for (const trace::Update& update : step.updates) {
        const trace::Location& place = update.location;
        const bool is_own = place.variable == "storage" ? clients.contains(place.path.front().text()) : node == focus;
        if (is_own && !list.empty()) list.last().updates.push_back(update);
      }
    }
    if (!list.empty()) claims.push_back(list.Take());
  }
  return claims;
}

void LogInstances::AddOwnerStep(const std::string& node, const trace::Claim& step, StepList& list) {
  if (step.action == "ForgetClient") {
    list.Add(step.action, step.args.named);
  } else if (step.action == "ExecuteLate") {
    list.Add(step.action, PartsOfOperation(step));
  } else if (submitted_[node].contains(NameOfOperation(step))) {
    list.Add("ExecuteOperation", step.args.named);
  } else {
    list.Add("ExecuteForOther", PartsOfOperation(step));
  }
}

// An answer that completes no call of this log is no step of it.
void LogInstances::AddLogStep(const std::string& node, const trace::Claim& step, bool completes, StepList& list) {
  const std::string action = step.action.substr(kWalPrefix.size());
  if (!completes && (action == "AnswerOperation" || action == "DropAnswer" || action == "DropMessage")) return;
  if (action == "SubmitOperation") submitted_[node].insert(NameOfOperation(step));
  if (action == "DropMessage") submitted_[node].erase(NameOfOperation(step));
  list.Add(action, step.args.named);
}

}  // namespace kelpie::node
