#include "impl/node/store_witness.h"

#include <string>

#include "impl/env/check.h"

namespace kelpie::node {

using trace::Claim;
using trace::Event;
using trace::EventKind;
using trace::Value;

namespace {

using WitnessArguments = std::vector<std::pair<std::string, Value>>;

Claim WitnessClaim(const char* action, const store::OperationId& operation, WitnessArguments args = {}) {
  Claim claim;
  claim.spec = kStoreWitnessSpec;
  claim.action = action;
  claim.args.named = std::move(args);
  claim.args.named.emplace_back("operation", Value::String(store::ToString(operation)));
  return claim;
}

// `steps`: the claim is about this event, and not about what happens between the call and its return.
Event EndOf(EventKind kind, const store::OperationId& operation, Claim claim) {
  Event event;
  event.kind = kind;
  event.operation = store::ToString(operation);
  event.claims.emplace_back();
  event.claims.front().spec = claim.spec;
  event.claims.front().steps.push_back(std::move(claim));
  return event;
}

trace::Outcome TraceOutcome(store::Outcome outcome) {
  switch (outcome) {
    case store::Outcome::kOk: return trace::Outcome::kOk;
    case store::Outcome::kFailed: return trace::Outcome::kFailed;
    case store::Outcome::kUnknown: break;
  }
  return trace::Outcome::kUnknown;
}

}  // namespace

Event CallOf(const store::Transaction& transaction) {
  std::vector<Value> compares;
  for (const store::Compare& compare : transaction.compares)
    compares.push_back(Value::Record({{"key", Value::String(compare.key)}, {"version", Count(compare.version)}}));
  std::vector<Value> writes;
  for (const store::Write& write : transaction.writes) writes.push_back(Value::String(write.key));
  return EndOf(
      EventKind::kCall, transaction.operation,
      WitnessClaim("Call", transaction.operation,
                   {{"compares", Value::Set(std::move(compares))}, {"writes", Value::Set(std::move(writes))}}));
}

Event CommitOf(const store::CommitRecord& commit) {
  Claim claim = WitnessClaim("Commit", commit.operation, {{"place", Count(commit.commit_version)}});
  for (const auto& [key, version] : commit.versions)
    AddUpdate(claim, Place("rows", {Value::String(key)}), Count(version));
  Event event;
  event.claims.push_back(std::move(claim));
  return event;
}

std::uint64_t PlaceOfCommit(const Event& event) {
  for (const Claim& claim : event.claims) {
    if (claim.action != "Commit") continue;
    for (const auto& [name, value] : claim.args.named) {
      if (name == "place") return static_cast<std::uint64_t>(value.as_int());
    }
  }
  return 0;
}

Event ReturnOf(const store::OperationId& operation, store::Outcome outcome, std::uint64_t place) {
  Claim claim = outcome == store::Outcome::kOk
                    ? WitnessClaim("LearnCommit", operation, {{"place", Count(place)}})
                    : WitnessClaim(outcome == store::Outcome::kFailed ? "LearnRefusal" : "GiveUp", operation);
  Event event = EndOf(EventKind::kReturn, operation, std::move(claim));
  event.outcome = TraceOutcome(outcome);
  return event;
}

void StoreWitness::Asks(const std::vector<store::Transaction>& transactions) {
  asked_.clear();
  for (const store::Transaction& transaction : transactions) asked_[transaction.operation] = CallOf(transaction);
}

void StoreWitness::Call(const Tag& tag, const store::OperationId& operation) {
  auto asked = asked_.extract(operation);
  IMPL_CHECK(!asked.empty(), "no transaction is about to leave as " + store::ToString(operation));
  // The calls of a replaced process are recorded by the simulator and stay open, like those of a dead process.
  writer_.Write(writer_.IsReplaced(tag) ? kWorldTag : tag, std::move(asked.mapped()));
}

void StoreWitness::Return(const Tag& tag, const store::OperationId& operation, store::Outcome outcome) {
  if (writer_.IsReplaced(tag)) return;
  writer_.Write(tag, ReturnOf(operation, outcome, heard_.first == operation ? heard_.second : 0));
}

}  // namespace kelpie::node
