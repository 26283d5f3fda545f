// Who is given actors, runs them and commits: what the events of ownership are for KelpieSingleActivation.
//
//   PlacementClaims placements(names.nodes, row_at, writer);
//   placements.ShowMembers(transaction);                                  // after a commit about members
//   claims.push_back(placements.Given("n1", "a1", transaction));          // by a claim, or by a migration
//   claims.push_back(placements.GivenBack("n1", "a1", transaction));
//   if (auto claim = placements.Activated("n1", "a1")) claims.push_back(*claim);
//   claims.push_back(placements.Written("n1", "a1"));
//
// Of that specification a run of ownership shows the grants: that they go to members, into room that is there, and that
// the counts say what the leases say. A migration is a claim by its target. A process is there what a node does for an
// actor from one grant to the next, so that restarts are no steps (docs/adr/0012-ownership-in-one-state.md).
// It also shows each activation with the state that it loaded, and each commit. An activation lasts until the next
// grant there, however often its node stops and starts the actor in between. Memory: O(nodes * actors).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/membership/membership_rows.h"
#include "impl/node/activation_claims.h"
#include "impl/node/event_writer.h"

namespace kelpie::node {

class PlacementClaims {
 public:
  // Requires: the writer outlives this.
  PlacementClaims(const std::vector<std::string>& nodes, RowSource row_at, EventWriter& writer);

  // `transaction' has just been committed, here and below. Writes an event for each node whose member row says
  // something else than was told.
  void ShowMembers(const store::Transaction& transaction);
  // What leads to the step is written at once, the step itself is returned: it is one of other specifications, too.
  [[nodiscard]] trace::Claim Given(const std::string& node, const std::string& actor,
                                   const store::Transaction& transaction);
  [[nodiscard]] trace::Claim GivenBack(const std::string& node, const std::string& actor,
                                       const store::Transaction& transaction);
  // The store has just committed the node's activation row, or the actor's state. None: that is no step.
  [[nodiscard]] std::optional<trace::Claim> Activated(const std::string& node, const std::string& actor);
  [[nodiscard]] trace::Claim Written(const std::string& node, const std::string& actor);

 private:
  enum class Last : std::uint8_t { kGiven, kActivated, kWritten, kGivenBack };
  // The step by which the node learns of a grant, if that is still open.
  [[nodiscard]] trace::Claim Learned(const std::string& node, const std::string& actor) const;
  void Prepare(const std::string& node, const std::string& actor, bool is_claim);
  void ShowRows(trace::Claim& claim, const std::string& actor, const store::Transaction& transaction);

  RowSource row_at_;
  EventWriter& writer_;
  std::map<std::string, const char*> members_;                // by node: the state that was told
  std::map<std::pair<std::string, std::string>, Last> last_;  // by node and actor
  std::map<std::string, std::string> holders_;                // by actor: the one that was shown last
};

}  // namespace kelpie::node
