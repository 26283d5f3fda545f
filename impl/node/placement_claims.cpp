#include "impl/node/placement_claims.h"

#include <algorithm>
#include <string_view>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/registry/registry_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {

using machines::MemberState;
using trace::Claim;
using trace::Value;

namespace {

using Args = std::vector<std::pair<std::string, Value>>;

Args PlaceOf(const std::string& node, const std::string& actor) {
  return {{"n", NodeTerm(node)}, {"a", ActorTerm(actor)}};
}

Claim PlacementStep(const char* action, Args args) {
  Claim claim;
  claim.spec = kActivationSpec;
  claim.action = action;
  claim.args.named = std::move(args);
  return claim;
}

// Whoever is not a member yet, or no more, is to that specification like one who was evicted.
const char* StateTold(MemberState state) {
  if (state == MemberState::kActive) return "Active";
  return state == MemberState::kLeaving ? "Leaving" : "Failed";
}

const char* ChangeTo(std::string_view state) {
  if (state == "Active") return "NodeJoinComplete";
  return state == "Leaving" ? "NodeLeave" : "MarkNodeFailed";
}

}  // namespace

PlacementClaims::PlacementClaims(const std::vector<std::string>& nodes, RowSource row_at, EventWriter& writer)
    : row_at_(std::move(row_at)), writer_(writer) {
  for (const std::string& node : nodes) members_[node] = "Active";  // as the specification begins
}

void PlacementClaims::ShowMembers(const store::Transaction& transaction) {
  const auto is_of_member = [](const store::Write& write) { return write.key.starts_with(machines::MemberKey("")); };
  if (std::none_of(transaction.writes.begin(), transaction.writes.end(), is_of_member)) return;
  for (auto& [node, told] : members_) {
    const char* const state = StateTold(machines::DecodeMember(row_at_(machines::MemberKey(node))).state);
    if (std::string_view(state) == told) continue;
    told = state;
    Claim claim = PlacementStep(ChangeTo(state), {{"n", NodeTerm(node)}});
    AddUpdate(claim, Place("members", {NodeTerm(node), Value::String("state")}), Value::String(state));
    writer_.Step(kStoreTag, std::move(claim));
  }
}

void PlacementClaims::ShowRows(Claim& claim, const std::string& actor, const store::Transaction& transaction) {
  const auto lease = machines::DecodeLease(row_at_(machines::LeaseKey(actor)));
  const bool is_free = !lease || lease->holder.empty();
  AddUpdate(claim, Place("leases", {ActorTerm(actor), Value::String("holder")}),
            NodeTerm(is_free ? kNoHolder : lease->holder));
  // A claim that overlooked the last holder has left that node's count as it was.
  const std::string holder = is_free ? "" : lease->holder;
  const std::string last_holder = std::exchange(holders_[actor], holder);
  for (const auto& [node, told] : members_) {
    const store::Key key = machines::LoadKey(node);
    const bool is_written = std::any_of(transaction.writes.begin(), transaction.writes.end(),
                                        [&key](const store::Write& write) { return write.key == key; });
    if (!is_written && (node != last_holder || node == holder)) continue;
    AddUpdate(claim, Place("capacity", {NodeTerm(node), Value::String("used")}),
              Count(machines::DecodeCount(row_at_(key))));
  }
}

Claim PlacementClaims::Learned(const std::string& node, const std::string& actor) const {
  Claim claim = PlacementStep("", {});
  const auto last = last_.find({node, actor});
  if (last != last_.end() && last->second == Last::kGiven)
    claim.steps.push_back(PlacementStep("LearnClaim", PlaceOf(node, actor)));
  return claim;
}

// What comes before a step of the store is an event of its own: first the node learns what became of its last step.
void PlacementClaims::Prepare(const std::string& node, const std::string& actor, bool is_claim) {
  const Args place = PlaceOf(node, actor);
  Claim claim = Learned(node, actor);
  const auto last = last_.find({node, actor});
  const bool has_had = last != last_.end() && last->second != Last::kGivenBack;
  if (has_had || !is_claim) claim.steps.push_back(PlacementStep("Release", place));
  if (is_claim) {
    // Who lost the actor, or claims it anew, has given it up, and hears no answer.
    if (has_had) claim.steps.push_back(PlacementStep("DropMessage", place));
    claim.steps.push_back(PlacementStep("StartClaim", place));
    claim.steps.push_back(PlacementStep("ReadFDB", place));
  }
  writer_.Step(kStoreTag, std::move(claim));
  last_[{node, actor}] = is_claim ? Last::kGiven : Last::kGivenBack;
}

Claim PlacementClaims::Given(const std::string& node, const std::string& actor, const store::Transaction& transaction) {
  Prepare(node, actor, true);
  Claim claim = PlacementStep("CommitClaim", PlaceOf(node, actor));
  ShowRows(claim, actor, transaction);
  return claim;
}

Claim PlacementClaims::GivenBack(const std::string& node, const std::string& actor,
                                 const store::Transaction& transaction) {
  Prepare(node, actor, false);
  Claim claim = PlacementStep("", {});
  claim.steps.push_back(PlacementStep("CommitRelease", PlaceOf(node, actor)));
  ShowRows(claim.steps.back(), actor, transaction);
  claim.steps.push_back(PlacementStep("LearnRelease", PlaceOf(node, actor)));
  return claim;
}

std::optional<Claim> PlacementClaims::Activated(const std::string& node, const std::string& actor) {
  Claim claim = Learned(node, actor);
  Last& last = last_[{node, actor}];
  const Last before = std::exchange(last, Last::kActivated);
  if (before == Last::kActivated) return std::nullopt;
  // A node that starts the actor again without a new grant is still active for the specification.
  const bool is_active = before == Last::kWritten;
  if (!is_active) claim.steps.push_back(PlacementStep("ActivateActor", PlaceOf(node, actor)));
  const auto row = machines::DecodeActivation(row_at_(machines::ActivationKey(actor)));
  AddUpdate(is_active ? claim : claim.steps.back(),
            Place("actor_activation", {NodeTerm(node), ActorTerm(actor), Value::String("version")}),
            Count(row.value_or(machines::ActivationRow{}).version));
  if (!is_active) return claim;
  writer_.Observe(kStoreTag, std::move(claim));
  return std::nullopt;
}

Claim PlacementClaims::Written(const std::string& node, const std::string& actor) {
  Claim claim = Learned(node, actor);
  claim.steps.push_back(PlacementStep("RequestWrite", PlaceOf(node, actor)));
  claim.steps.push_back(PlacementStep("CommitWrite", PlaceOf(node, actor)));
  AddUpdate(claim.steps.back(), Place("actor_state", {ActorTerm(actor), Value::String("version")}),
            Count(machines::DecodeActorState(row_at_(machines::StateKey(actor))).version));
  // At once, or the specification would keep an answer for each idle actor, and search them all in every step.
  claim.steps.push_back(PlacementStep("LearnWrite", PlaceOf(node, actor)));
  last_[{node, actor}] = Last::kWritten;
  return claim;
}

}  // namespace kelpie::node
