// Turns steps of KelpieNodeLogs into those of KelpieWAL, with one instance for each node's log.
//
//   LogInstances instances(clients);
//   std::vector<trace::Claim> claims = instances.ClaimsOf("n1", steps.steps());
//
// An instance sees its own log, and all that the owners do for the clients that ever have a call in that log. Its
// submissions stay in the network until it has their verdict. Memory: O(calls that are submitted).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "impl/node/step_list.h"

namespace kelpie::node {

// By node: the clients that have a call in its log.
using LogClients = std::map<std::string, std::set<std::string>>;

[[nodiscard]] std::string LogInstanceName(const std::string& node);

class LogInstances {
 public:
  // Requires: `clients` outlives this.
  explicit LogInstances(const LogClients& clients) : clients_(clients) {}

  // `focus`: the node whose log the steps are of, if they are of one.
  [[nodiscard]] std::vector<trace::Claim> ClaimsOf(const std::string& focus, const std::vector<trace::Claim>& steps);

 private:
  void AddOwnerStep(const std::string& node, const trace::Claim& step, StepList& list);
  void AddLogStep(const std::string& node, const trace::Claim& step, bool completes, StepList& list);

  const LogClients& clients_;
  std::map<std::string, std::set<std::string>> submitted_;  // by node
};

}  // namespace kelpie::node
