// One process and its cluster: joins, leaves, is elected, and as the primary changes the view.
//
//   MemberMachine member(options);
//   MembershipOutputs out = member.Step(now, MemberWishInput{true});
//   if (member.StatusAt(reading_ms).is_serving) ...
//
// KelpieClusterMembership as an implementation. One loop: read view, primary and member rows at one point, decide the
// first thing that they ask for, commit it, and read again; so a crash, a lost reply and a late transaction are all the
// same case. Being primary is having won the row cluster/primary by an answered transaction, while the session that it
// was won under lives. A term is never taken up again: who stepped down, lapsed or did not hear the answer has to win
// anew, which voids whatever it still has on its way.
// INVARIANTS: one exchange about rows is under way; a command compares the row that gave the term and the view that it
// starts from, and an eviction the session of its subject. What a node asks of its own row is also its next process's
// to go on with, so that it compares the row alone. No threads, clocks, sockets or files.
// Cost: O(nodes) a look, one look in poll_ms.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "impl/env/env.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/membership/membership_types.h"
#include "impl/machines/membership/session_keeper.h"
#include "impl/machines/standing.h"

namespace kelpie::machines {

// How far a node that wants to leave has got.
enum class Departure : std::uint8_t {
  kUnderWay,
  kDone,        // it has no lease and will get none; the primary does the rest
  kLastMember,  // it has to stay
  kNotServing,  // it cannot release its leases
};

class MemberMachine final : public Standing {
 public:
  explicit MemberMachine(MembershipOptions options);

  MembershipOutputs Step(const env::Moment& now, const MembershipInput& input);

  [[nodiscard]] MembershipStatus StatusAt(std::int64_t reading_ms) const;
  // The process is about to end. From its next step on it reads the rows at short intervals, whatever its TTL is.
  void Hurry();
  // Requires: Hurry was called.
  [[nodiscard]] Departure DepartureAt(std::int64_t reading_ms) const {
    return session_.IsLive(reading_ms) ? departure_.value_or(Departure::kUnderWay) : Departure::kNotServing;
  }

  // Replaces the options' list of nodes, from the next read on. Requires: the list has this node.
  void SetNodes(const std::vector<std::string>& nodes) {
    nodes_ = nodes;
    session_.SetNodes(nodes);
  }
  [[nodiscard]] bool is_leaving() const { return self_.state == MemberState::kLeaving; }
  [[nodiscard]] const MemberView& view() const { return view_; }

  [[nodiscard]] std::uint64_t incarnation() const override { return session_.incarnation(); }
  [[nodiscard]] store::Compare Identity() const override { return session_.Identity(); }
  [[nodiscard]] bool IsLive(std::int64_t reading_ms) const override { return session_.IsLive(reading_ms); }
  [[nodiscard]] std::optional<store::Compare> SilenceOf(const std::string& holder,
                                                        std::int64_t reading_ms) const override;
  [[nodiscard]] std::uint64_t TermAt(std::int64_t reading_ms) const override {
    if (GovernsForEver()) return won_term_;
    return StatusAt(reading_ms).term;
  }
  [[nodiscard]] store::Compare Office() const override {
    return {kElectionKey, GovernsForEver() ? kAsRead : office_version_};
  }
  [[nodiscard]] const std::vector<std::string>& Hosts() const override { return hosts_; }

 private:
  [[nodiscard]] bool GovernsForEver() const { return Has(Bug::primary_for_ever); }
  enum class Phase : std::uint8_t { kIdle, kReading, kCommitting };
  // The rows of the cluster at one point.
  struct Picture {
    store::Rows rows;
    ViewRow view;
    ElectionRow primary;
    std::map<std::string, MemberRow> members;
    MemberRow self;
    bool is_mine = false;  // cluster/primary names this process
    std::string heir;      // another node that could be elected; empty: this one has to stay
    [[nodiscard]] store::Compare Unchanged(const store::Key& key) const { return {key, rows.at(key).version}; }
  };
  struct Context {
    env::Moment now;
    MembershipOutputs out;
  };

  void Take(Context& c, const MemberLookInput& input);
  void Take(Context& c, const MemberWishInput& input);
  void Take(Context& c, const ResignInput& input);
  void Take(Context& c, const store::TransactionReply& reply);
  void Take(Context& c, const store::ReadReply& reply);

  void LearnSession(Context& c, SessionNews news);
  void Look(Context& c);
  void Rest(const Context& c, std::int64_t pause_ms);
  [[nodiscard]] Picture PictureOf(const store::Rows& rows, std::int64_t reading_ms) const;
  void LearnView(Context& c, const Picture& picture);
  // False: the store is another cluster's.
  bool Belongs(Context& c, const store::Row& id);
  void StepDown(Context& c);
  // Each of these begins at most one transaction, and says whether it did.
  void Decide(Context& c, const Picture& picture);
  bool PursueMembership(Context& c, const Picture& picture);
  bool Found(Context& c, const Picture& picture);
  [[nodiscard]] bool IsDrained(const Context& c, const Picture& picture) const;
  [[nodiscard]] Departure DepartureIn(const Context& c, const Picture& picture) const;
  void Leave(Context& c, const Picture& picture);
  bool FreePrimary(Context& c, const Picture& picture);
  bool Campaign(Context& c, const Picture& picture);
  bool Govern(Context& c, const Picture& picture);

  [[nodiscard]] bool IsGoing(const Picture& picture) const { return !is_wanted_ && !picture.heir.empty(); }
  [[nodiscard]] bool HasCluster(const Picture& picture) const;
  [[nodiscard]] bool MayEvict(const std::string& node, std::int64_t reading_ms) const;
  // The session that a takeover relies on, or that it relies on none; none: the row cannot be had.
  [[nodiscard]] std::optional<std::string> WaitedFor(const Picture& picture, std::int64_t reading_ms) const;

  store::Transaction& Begin(Context& c, MembershipRequest request);
  void WriteOwnRow(Context& c, const Picture& picture, MembershipAction action, MemberRow row);
  void Command(Context& c, const Picture& picture, MembershipAction action, const std::string& subject);
  [[nodiscard]] bool ResignsFirst() const { return !Has(Bug::leave_as_primary); }
  [[nodiscard]] bool RemembersView() const { return Has(Bug::admit_from_memory) && term_ != 0; }
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  MembershipOptions options_;
  std::vector<std::string> nodes_ = options_.nodes;  // for the next read; the options have those of the last one
  SessionKeeper session_;
  Phase phase_ = Phase::kIdle;
  store::OperationId operation_;  // of the exchange about rows
  MembershipAction action_ = MembershipAction::kNodeJoin;
  std::int64_t sent_at_ms_ = 0;
  std::int64_t due_ms_ = 0;  // the next look, or the end of the wait for a reply
  bool is_wanted_ = false;
  std::uint64_t term_ = 0;  // that it was elected for, and has not given up
  std::uint64_t campaign_term_ = 0;
  std::uint64_t won_term_ = 0;        // the last one, given up or not
  std::uint64_t office_version_ = 0;  // of the row that it was won with
  std::int64_t rest_until_ms_ = 0;    // others may win first
  std::int64_t govern_from_ms_ = 0;   // until then earlier commands may land
  std::int64_t drained_from_ms_ = 0;  // its actors are elsewhere by then; 0: it does not leave
  std::string refusal_;               // empty: it takes part
  MemberView view_;
  std::optional<Departure> departure_;  // none: the process is not about to end
  std::vector<std::string> hosts_;
  MemberRow self_;  // as last read or written, while nothing is known to have come in between
};

}  // namespace kelpie::machines
