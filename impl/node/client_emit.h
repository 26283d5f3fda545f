// The events of KelpieClients, from the records of the clients alone.
//
//   ClientEmitter emitter(writer);
//   if (const std::string problem = emitter.Add(fact); !problem.empty()) Fail(problem);   // for each record
//   emitter.End();
//
// The emitter reads the messages and replies of the sample actor types with its own code, so that a bug in a type
// cannot hide here too. Memory: O(calls).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "impl/node/event_writer.h"
#include "impl/node/step_list.h"
#include "impl/wire/client_fact.h"

namespace kelpie::node {

inline constexpr const char* kClientsSpec = "KelpieClients";

// Adds the clients, their specification and its constant.
void AddClients(const wire::ClientStart& start, trace::Header& header);

class ClientEmitter {
 public:
  // Requires: the writer outlives the emitter.
  explicit ClientEmitter(EventWriter& writer) : writer_(writer) {}

  // Returns what is wrong with the record, or an empty string.
  [[nodiscard]] std::string Add(const wire::ClientFact& fact);
  // Writes the audit of each actor.
  void End();

 private:
  void Return(const machines::ClientCall& call, const wire::ClientFact& fact);
  void Write(const char* action, NamedValues args);

  EventWriter& writer_;
  std::map<std::uint64_t, machines::ClientCall> open_;                      // by request
  std::set<std::tuple<std::string, std::string, std::uint64_t>> answered_;  // calls that have had a reply
  std::set<std::string> actors_;
};

}  // namespace kelpie::node
