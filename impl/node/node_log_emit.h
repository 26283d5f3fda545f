// The events of KelpieNodeLogs in a run of nodes: each node's log, and what the owners execute and answer.
//
//   emitter.Fact(tag, wal_fact);
//   emitter.Executed(steps_of_the_commit, transaction);
//
// Nobody records a crash. When a log is scanned, the emitter shows the crash that left what the scan found; so it
// does if a log that was reopened after a failed sync has lost records. Messages are shown only at the moment when they
// have an effect.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/node/node_rows.h"
#include "impl/node/log_instances.h"
#include "impl/node/step_list.h"

namespace kelpie::node {

inline constexpr const char* kNodeLogsSpec = "KelpieNodeLogs";

// The clients and payloads of a run. The specification compares payloads under one key only and enumerates Payloads, so
// they are numbered for each key: "d1" is the first digest that the key was used with.
class CallNames {
 public:
  // The data of the operation is a digest.
  void Add(const machines::Operation& call);
  void Add(const machines::WalFact& fact);

  [[nodiscard]] NamedValues Constants(std::uint64_t window) const;
  [[nodiscard]] trace::Value PayloadOf(const machines::Operation& call) const;

 private:
  std::map<std::pair<std::string, std::uint64_t>, std::vector<std::string>> digests_;
  std::size_t payloads_ = 1;
};

class NodeLogEmitter {
 public:
  // Requires: the arguments outlive the emitter.
  NodeLogEmitter(const CallNames& names, const LogClients& clients, EventWriter& writer)
      : names_(names), writer_(writer), instances_(clients) {}

  void Fact(const Tag& tag, const machines::WalFact& fact);
  // Requires: the transaction has committed, and its rows are well formed.
  void Executed(const std::vector<machines::CallFact>& facts, const store::Transaction& transaction);
  // A client is told so.
  void Accepted(const Tag& tag, const machines::CallFact& fact);
  void Answered(const Tag& tag, const machines::CallFact& fact);

 private:
  struct Log {
    std::deque<machines::Operation> calls;
    std::size_t synced = 0;
    std::uint64_t reopened_by = 0;  // the process that will scan it again; 0: none
  };

  [[nodiscard]] trace::Value TermOf(const machines::Operation& call) const;
  [[nodiscard]] NamedValues ArgumentsOf(const machines::Operation& call) const;
  void Write(StepList& steps, const Tag& tag);
  void Recover(StepList& steps, Log& log, const machines::WalFact& scan, bool is_reopened) const;
  void ShowCrash(StepList& steps, Log& log, std::deque<machines::Operation> found) const;
  void ShowResults(StepList& steps, const std::set<std::string>& streams, const store::Transaction& transaction);
  void Answer(StepList& steps, const machines::Operation& call, machines::Verdict verdict, bool completes) const;

  const CallNames& names_;
  EventWriter& writer_;
  LogInstances instances_;
  std::string focus_;
  std::map<std::string, Log> logs_;  // by node
  std::set<std::pair<machines::Operation, machines::Verdict>> answered_;
  std::map<store::Key, machines::ResultsRow> results_;  // as last committed
  std::map<std::string, std::uint64_t> floors_;         // by stream
};

}  // namespace kelpie::node
