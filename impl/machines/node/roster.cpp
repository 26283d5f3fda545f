#include "impl/machines/node/roster.h"

#include <utility>

#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"

namespace kelpie::machines {

Roster::Roster(const NodeOptions& options, Outbox& out)
    : options_(options),
      timing_(MemberOptionsOf(options)),
      out_(out),
      names_(options.founding_nodes.begin(), options.founding_nodes.end()) {
  names_.insert(options.node);
}

void Roster::Pursue(std::int64_t reading_ms, bool has_session) {
  if (!has_session || (due_ms_ != kNeverMs && reading_ms < due_ms_)) return;
  if (in_flight_.number != 0) Return(store::Outcome::kUnknown);
  due_ms_ = reading_ms + timing_.reply_timeout_ms;
  store::ReadRequest read{NextOperation(), {kRosterKey, kElectionKey}};
  for (const std::string& node : names_) read.keys.push_back(ProcessKey(node));
  out_.reads.push_back(std::move(read));
}

bool Roster::Take(std::int64_t reading_ms, const store::ReadReply& reply, const MemberView& view) {
  if (reply.operation.number != number_ || reply.outcome != store::Outcome::kOk) return false;
  for (const std::string& node : names_) addresses_[node] = DecodeProcess(reply.rows.at(ProcessKey(node))).address;
  primary_ = DecodeElection(reply.rows.at(kElectionKey)).holder;
  const store::Row& row = reply.rows.at(kRosterKey);
  const std::set<std::string> listed = DecodeRoster(row);
  const std::size_t known = names_.size();
  names_.insert(listed.begin(), listed.end());
  // A founder may die before it has added itself.
  names_.insert(view.members.begin(), view.members.end());
  is_excluded_ = listed.size() >= kNodeNamesMax && !listed.contains(options_.node);
  if (names_ != listed && names_.size() <= kNodeNamesMax) Register(row);
  const bool has_news = names_.size() != known;
  due_ms_ = reading_ms + (has_news && in_flight_.number == 0 ? 1 : timing_.reply_timeout_ms);
  return has_news;
}

void Roster::Register(const store::Row& row) {
  in_flight_ = NextOperation();
  out_.transactions.push_back(
      {in_flight_, "RegisterNode", {{kRosterKey, row.version}}, {{kRosterKey, EncodeNames(names_)}}});
  out_.facts.push_back({.kind = CallFactKind::kRosterRequest, .operation = in_flight_});
}

void Roster::Take(const store::TransactionReply& reply) {
  if (reply.operation == in_flight_) Return(reply.outcome);
}

void Roster::Return(store::Outcome outcome) {
  out_.facts.push_back(
      {.kind = CallFactKind::kRosterReturn, .operation = std::exchange(in_flight_, {}), .outcome = outcome});
}

std::string Roster::AddressOf(const std::string& node) const {
  const auto found = addresses_.find(node);
  return found == addresses_.end() ? "" : found->second;
}

}  // namespace kelpie::machines
