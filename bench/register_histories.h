// Histories of clients that read, write, and compare and set registers: as a judge of registers has them, and as events
// for docs/histories/Register.tla.
//
//   const std::vector<serial::RegisterOperation> history = MakeHistory({.clients = 24, .operations = 400, .keys = 8});
//   for (const trace::Event& event : EventsOf(history)) ...
//
// Each operation takes effect at some point between its call and its return, so that the history is linearizable. The
// same histories everywhere.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "bench/support.h"
#include "tests/reference_system/serial/registers.h"
#include "trace/value/event.h"

namespace kelpie::bench {

struct HistoryOptions {
  std::uint64_t seed = 5;
  std::size_t clients = 0;
  std::size_t operations = 0;
  std::size_t keys = 0;
  std::uint64_t values = 4;  // the fewer there are, the more orders look right at first
};

inline std::vector<serial::RegisterOperation> MakeHistory(const HistoryOptions& options) {
  using Operation = serial::RegisterOperation;
  enum class Phase : std::uint8_t { kIdle, kCalled, kDone };
  struct Client {
    Phase phase = Phase::kIdle;
    std::size_t operation = 0;
  };
  Numbers numbers(options.seed);
  std::vector<Client> clients(options.clients);
  std::vector<std::int64_t> registers(options.keys);
  std::vector<Operation> history;
  const auto value = [&] { return static_cast<std::int64_t>(numbers.Below(options.values)); };
  std::size_t place = 0;
  for (std::size_t returned = 0; returned < options.operations;) {
    Client& client = clients[numbers.Below(clients.size())];
    if (client.phase == Phase::kIdle) {
      if (history.size() == options.operations) continue;
      client = {Phase::kCalled, history.size()};
      Operation& called = history.emplace_back();
      called.key = numbers.Below(options.keys);
      const std::uint64_t choice = numbers.Below(5);
      if (choice > 1) called.kind = choice == 2 ? Operation::Kind::kCompareAndSet : Operation::Kind::kWrite;
      if (choice > 1) called.value = value();
      if (choice == 2) called.old = value();
      called.called = place++;
      continue;
    }
    Operation& operation = history[client.operation];
    std::int64_t& now = registers[operation.key];
    if (client.phase == Phase::kDone) {
      operation.returned = place++;
      ++returned;
      client.phase = Phase::kIdle;
      continue;
    }
    client.phase = Phase::kDone;
    operation.is_done = operation.kind == Operation::Kind::kCompareAndSet && now == operation.old;
    if (operation.kind == Operation::Kind::kRead) operation.value = now;
    if (operation.kind == Operation::Kind::kWrite || operation.is_done) now = operation.value;
  }
  return history;
}

// The specification that judges them, as Load takes it.
inline std::string RegisterSpec() { return std::string("docs/histories/") + "Register"; }

inline std::string KeyName(std::size_t key) { return "k" + std::to_string(key); }

inline trace::Header HistoryHeader(std::size_t keys) {
  std::vector<trace::Value> names;
  for (std::size_t key = 0; key < keys; ++key) names.push_back(trace::Value::String(KeyName(key)));
  trace::Header header;
  header.constants = {{"Key", trace::Value::Set(std::move(names))}};
  return header;
}

// In the order of calls and returns.
inline std::vector<trace::Event> EventsOf(const std::vector<serial::RegisterOperation>& history) {
  using Kind = serial::RegisterOperation::Kind;
  using trace::Value;
  std::vector<trace::Event> events(2 * history.size());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const serial::RegisterOperation& one = history[i];
    const Value key = Value::String(KeyName(one.key));
    trace::Event& call = events[one.called];
    trace::Event& result = events[one.returned];
    call.kind = trace::EventKind::kCall;
    result.kind = trace::EventKind::kReturn;
    call.operation = result.operation = "o" + std::to_string(i);
    trace::Claim claim;
    claim.args.named = {{"k", key}};
    trace::Claim told;
    if (one.kind == Kind::kRead) {
      claim.action = "Read";
      told.reads = {{{"value", {key}}, Value::Int(one.value)}};
    } else if (one.kind == Kind::kWrite) {
      claim.action = "Write";
      claim.args.named.emplace_back("v", Value::Int(one.value));
    } else {
      claim.action = "CompareAndSet";
      claim.args.named.emplace_back("old", Value::Int(one.old));
      claim.args.named.emplace_back("new", Value::Int(one.value));
      told.args.named = {{"done", Value::Bool(one.is_done)}};
    }
    call.claims.push_back(std::move(claim));
    if (one.kind != Kind::kWrite) result.claims.push_back(std::move(told));
  }
  for (std::size_t i = 0; i < events.size(); ++i) events[i].id = {"all", 1, i + 1};
  return events;
}

// Of every `period`-th operation that is a write the client never learned the outcome, as after a timeout.
inline void TimeOut(const std::vector<serial::RegisterOperation>& history, std::size_t period,
                    std::vector<trace::Event>& events) {
  for (std::size_t i = 0; i < history.size(); i += period) {
    if (history[i].kind == serial::RegisterOperation::Kind::kWrite)
      events[history[i].returned].outcome = trace::Outcome::kUnknown;
  }
}

}  // namespace kelpie::bench
