#include "impl/machines/membership/member_machine.h"

#include <algorithm>
#include <limits>

#include "impl/env/check.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::machines {

MemberMachine::MemberMachine(MembershipOptions options)
    : options_(std::move(options)), session_(options_), is_wanted_(options_.is_wanted) {}

MembershipOutputs MemberMachine::Step(const env::Moment& now, const MembershipInput& input) {
  Context c{now, {}};
  const std::int64_t old_deadline_ms = session_.deadline_ms();
  if (refusal_.empty()) std::visit([&](const auto& one) { Take(c, one); }, input);
  // The trace shows every extension of the deadline, whatever caused it, so that the specifications ask for its commit.
  if (session_.deadline_ms() > old_deadline_ms &&
      std::ranges::count(c.out.facts, MembershipFactKind::kLearnSession, &MembershipFact::kind) == 0) {
    LearnSession(c, SessionNews::kConfirmed);
  }
  if (session_.is_superseded()) refusal_ = "a later process of " + options_.node + " has taken over the node's session";
  c.out.wake_at_ms = refusal_.empty() ? session_.NextDue() : std::numeric_limits<std::int64_t>::max();
  if (!refusal_.empty()) return std::move(c.out);
  if (session_.is_open()) c.out.wake_at_ms = std::min(c.out.wake_at_ms, due_ms_);
  c.out.wake_at_ms = std::max(c.out.wake_at_ms, now.reading_ms + 1);
  return std::move(c.out);
}

MembershipStatus MemberMachine::StatusAt(std::int64_t reading_ms) const {
  const bool is_live = session_.IsLive(reading_ms);
  MembershipStatus status;
  status.term = is_live ? term_ : 0;
  status.is_serving = is_live && IsHost(self_);
  status.view = view_;
  status.refusal = refusal_;
  return status;
}

void MemberMachine::Hurry() {
  constexpr std::int64_t kHurriedPauseMs = 20;
  options_.poll_ms = std::min(options_.poll_ms, kHurriedPauseMs);
  options_.retry_ms = std::min(options_.retry_ms, kHurriedPauseMs);
  if (phase_ == Phase::kIdle) due_ms_ = 0;
  departure_ = Departure::kUnderWay;
}

void MemberMachine::Take(Context& c, const MemberLookInput&) {
  session_.Pursue(c.now, c.out);
  if (!session_.is_open() || c.now.reading_ms < due_ms_) return;
  if (phase_ == Phase::kCommitting) {
    c.out.facts.push_back({.kind = MembershipFactKind::kReturn, .operation = operation_});
    // It may still land; asking again at once would only make one of the two fail.
    if (IsCommand(action_)) govern_from_ms_ = c.now.reading_ms + options_.settle_ms;
  }
  Look(c);
}

void MemberMachine::Take(Context&, const MemberWishInput& input) { is_wanted_ = input.is_wanted; }

void MemberMachine::Take(Context& c, const ResignInput&) {
  if (term_ == 0) return;
  StepDown(c);
  if (phase_ == Phase::kIdle) Look(c);
}

void MemberMachine::LearnSession(Context& c, SessionNews news) {
  if (news == SessionNews::kNone) return;
  if (news == SessionNews::kLapsed) {
    if (!Has(Bug::lapsed_primary)) term_ = 0;
    self_ = {};
    if (phase_ == Phase::kReading) Rest(c, 0);  // the answer may be older than what happened meanwhile
  }
  c.out.facts.push_back(
      {.kind = MembershipFactKind::kLearnSession, .reading_ms = session_.deadline_ms(), .term = term_});
}

void MemberMachine::StepDown(Context& c) {
  term_ = 0;
  rest_until_ms_ = c.now.reading_ms + options_.rest_ms;
  c.out.facts.push_back({.kind = MembershipFactKind::kStepDown});
}

void MemberMachine::Take(Context& c, const store::TransactionReply& reply) {
  const SessionNews news = session_.Take(c.now, reply, c.out);
  if (news != SessionNews::kNotMine) return LearnSession(c, news);
  if (reply.operation != operation_ || phase_ != Phase::kCommitting) return;
  c.out.facts.push_back({.kind = MembershipFactKind::kReturn, .operation = operation_, .outcome = reply.outcome});
  if (reply.outcome != store::Outcome::kOk) return Rest(c, options_.retry_ms);
  // A grant counts only if the session has lived on since it was asked for.
  const bool has_lived = session_.IsLive(c.now.reading_ms) && sent_at_ms_ >= session_.since_ms();
  if (action_ == MembershipAction::kElectPrimary && has_lived) {
    term_ = won_term_ = campaign_term_;
    office_version_ = reply.versions.at(kElectionKey);
    govern_from_ms_ = c.now.reading_ms + options_.settle_ms;
    c.out.facts.push_back({.kind = MembershipFactKind::kLearnElected, .term = term_});
  }
  Look(c);
}

void MemberMachine::Take(Context& c, const store::ReadReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return;
  // Before anything is written: a process that belongs elsewhere must not open this node's session.
  if (const auto id = reply.rows.find(kClusterKey); id != reply.rows.end() && !Belongs(c, id->second)) return;
  if (session_.Take(c.now, reply, c.out) != SessionNews::kNotMine) return;
  if (reply.operation != operation_ || phase_ != Phase::kReading) return;
  const Picture picture = PictureOf(reply.rows, c.now.reading_ms);
  // Otherwise this process would free the row that its successor has won.
  if (picture.primary.holder == options_.node) session_.NoteIncarnation(picture.primary.incarnation);
  if (session_.is_superseded()) return;
  Rest(c, options_.poll_ms);
  self_ = picture.self;
  if (departure_) departure_ = DepartureIn(c, picture);
  hosts_.clear();
  for (const auto& [node, row] : picture.members) {
    if (IsHost(row)) hosts_.push_back(node);
  }
  const bool is_blind = (Has(Bug::active_before_view) && self_.state == MemberState::kAdmitted) || RemembersView();
  if (!is_blind) LearnView(c, picture);
  Decide(c, picture);
}

void MemberMachine::Look(Context& c) {
  phase_ = Phase::kReading;
  operation_ = session_.NextOperation();
  due_ms_ = c.now.reading_ms + options_.reply_timeout_ms;
  options_.nodes = nodes_;
  store::ReadRequest read{operation_, {kClusterKey, kElectionKey, kViewKey}};
  for (const std::string& node : options_.nodes) read.keys.push_back(MemberKey(node));
  if (options_.is_host) read.keys.push_back(LoadKey(options_.node));
  c.out.reads.push_back(std::move(read));
}

void MemberMachine::Rest(const Context& c, std::int64_t pause_ms) {
  phase_ = Phase::kIdle;
  due_ms_ = c.now.reading_ms + pause_ms;
}

MemberMachine::Picture MemberMachine::PictureOf(const store::Rows& rows, std::int64_t reading_ms) const {
  Picture picture;
  picture.rows = rows;
  picture.view = DecodeView(rows.at(kViewKey));
  picture.primary = DecodeElection(rows.at(kElectionKey));
  for (const std::string& node : options_.nodes) {
    const MemberRow row = picture.members[node] = DecodeMember(rows.at(MemberKey(node)));
    const bool could_win = row.state == MemberState::kActive && !session_.HasWaited(node, reading_ms);
    if (node != options_.node && could_win) picture.heir = node;
  }
  picture.self = picture.members.at(options_.node);
  picture.is_mine = picture.primary.holder == options_.node && picture.primary.incarnation == session_.incarnation();
  return picture;
}

bool MemberMachine::Belongs(Context& c, const store::Row& id) {
  if (!id.value || *id.value == options_.cluster) return true;
  const bool has_data = !options_.cluster.empty();
  if (!has_data && !options_.is_founder) {
    c.out.cluster = options_.cluster = *id.value;
    return true;
  }
  refusal_ = has_data ? "the data of " + options_.node + " are of the cluster " + options_.cluster +
                            ", and the store is that of " + *id.value
                      : "there is a cluster already, " + *id.value + ": start without the flag that founds one";
  return false;
}

void MemberMachine::LearnView(Context& c, const Picture& picture) {
  if (picture.view.view.number <= view_.number) return;
  view_ = picture.view.view;
  c.out.facts.push_back({.kind = MembershipFactKind::kReadView, .view = view_});
}

void MemberMachine::Decide(Context& c, const Picture& picture) {
  if (term_ != 0 && IsGoing(picture) && ResignsFirst()) StepDown(c);
  if (FreePrimary(c, picture) || PursueMembership(c, picture) || Campaign(c, picture)) return;
  (void)Govern(c, picture);
}

bool MemberMachine::HasCluster(const Picture& picture) const {
  if (!Has(Bug::founds_when_alone)) return picture.view.view.number != 0;
  return std::any_of(picture.members.begin(), picture.members.end(),
                     [](const auto& entry) { return entry.second.state == MemberState::kActive; });
}

bool MemberMachine::Found(Context& c, const Picture& picture) {
  if (!options_.is_founder || !is_wanted_) return false;
  store::Transaction& transaction = Begin(c, {.action = MembershipAction::kBootstrap});
  transaction.compares = {picture.Unchanged(kViewKey)};
  transaction.writes = {{kClusterKey, options_.cluster},
                        {kViewKey, Encode(ViewRow{{1, {options_.node}}, 0})},
                        {MemberKey(options_.node), Encode(MemberRow{MemberState::kAdmitted, false})}};
  return true;
}

// What the own row asks for.
bool MemberMachine::PursueMembership(Context& c, const Picture& picture) {
  if (!HasCluster(picture)) return Found(c, picture);
  const MemberRow& self = picture.self;
  if (self.state != MemberState::kLeaving) drained_from_ms_ = 0;
  const auto write = [&](MembershipAction action, MemberState state, bool has_actors) {
    WriteOwnRow(c, picture, action, {state, has_actors});
    return true;
  };
  switch (self.state) {
    case MemberState::kLeft:
    case MemberState::kFailed:
      if (is_wanted_ && Has(Bug::claim_without_row) && !self.has_actors) {
        return write(MembershipAction::kClaimActors, self.state, true);
      }
      return is_wanted_ && write(MembershipAction::kNodeJoin, MemberState::kJoining, false);
    case MemberState::kJoining:
      return Has(Bug::join_without_admission) &&
             write(MembershipAction::kNodeJoinComplete, MemberState::kActive, false);
    case MemberState::kAdmitted:
      write(MembershipAction::kNodeJoinComplete, MemberState::kActive, false);
      // The process that knows the view, and none after it.
      c.out.transactions.back().compares.push_back(session_.Identity());
      return true;
    case MemberState::kActive:
      if (IsGoing(picture)) {
        if (picture.primary.holder == options_.node && ResignsFirst()) return false;
        return Leave(c, picture), true;
      }
      return !self.has_actors && write(MembershipAction::kClaimActors, MemberState::kActive, true);
    case MemberState::kLeaving:
      if (drained_from_ms_ == 0) drained_from_ms_ = c.now.reading_ms + options_.drain_ms;
      if (!self.has_actors || !IsDrained(c, picture)) return false;
      return write(MembershipAction::kDrain, MemberState::kLeaving, false);
  }
  return false;
}

// Nobody who leaves is given an actor, so that one look without any is enough.
bool MemberMachine::IsDrained(const Context& c, const Picture& picture) const {
  if (!options_.is_host || Has(Bug::leaves_with_actors)) return c.now.reading_ms >= drained_from_ms_;
  return DecodeCount(picture.rows.at(LoadKey(options_.node))) == 0;
}

Departure MemberMachine::DepartureIn(const Context& c, const Picture& picture) const {
  const MemberRow& self = picture.self;
  if (self.state == MemberState::kActive) return picture.heir.empty() ? Departure::kLastMember : Departure::kUnderWay;
  if (self.state == MemberState::kLeaving) return self.has_actors || !IsDrained(c, picture) ? Departure::kUnderWay : Departure::kDone;
  return IsDrained(c, picture) ? Departure::kDone : Departure::kNotServing;
}

// Two that leave at once compare each other's rows, so that one of them stays.
void MemberMachine::Leave(Context& c, const Picture& picture) {
  WriteOwnRow(c, picture, MembershipAction::kNodeLeave, {MemberState::kLeaving, picture.self.has_actors});
  c.out.facts.back().request.subject = picture.heir;
  // An election of its own that is still on its way would have the row name who cannot lead.
  store::Transaction& transaction = c.out.transactions.back();
  transaction.compares.push_back(picture.Unchanged(kElectionKey));
  transaction.compares.push_back(picture.Unchanged(MemberKey(picture.heir)));
}

void MemberMachine::WriteOwnRow(Context& c, const Picture& picture, MembershipAction action, MemberRow row) {
  store::Transaction& transaction = Begin(c, {.action = action});
  transaction.compares = {picture.Unchanged(MemberKey(options_.node))};
  transaction.writes = {{MemberKey(options_.node), Encode(row)}};
}

store::Transaction& MemberMachine::Begin(Context& c, MembershipRequest request) {
  IMPL_CHECK(phase_ == Phase::kIdle, "two exchanges about rows at once");
  phase_ = Phase::kCommitting;
  operation_ = session_.NextOperation();
  action_ = request.action;
  sent_at_ms_ = c.now.reading_ms;
  due_ms_ = c.now.reading_ms + options_.reply_timeout_ms;
  request.sent_at_ms = c.now.reading_ms;
  store::Transaction& transaction = c.out.transactions.emplace_back();
  transaction.operation = operation_;
  transaction.label = ToString(request.action);
  c.out.facts.push_back({.kind = MembershipFactKind::kRequest, .operation = operation_, .request = std::move(request)});
  return transaction;
}

}  // namespace kelpie::machines
