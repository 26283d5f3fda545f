#include "impl/node/session_ttls.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "impl/machines/lease/lease_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {

void SessionTtls::Add(const wire::RecordStart& start, const wire::RecordBody& record) {
  using Action = machines::MembershipAction;
  default_ttl_ms_ = std::max(default_ttl_ms_, start.ttl_ms);
  if (const auto* commit = std::get_if<store::CommitRecord>(&record)) {
    const auto version = commit->versions.find(machines::SessionKey(commit->operation.client));
    if (version != commit->versions.end()) written_versions_[commit->operation] = version->second;
  }
  const auto* fact = std::get_if<machines::MembershipFact>(&record);
  if (fact == nullptr || fact->kind != machines::MembershipFactKind::kRequest) return;
  if (fact->request.action == Action::kOpenSession || fact->request.action == Action::kRenewSession) {
    requested_ttls_ms_[fact->operation] = start.ttl_ms;
  }
}

void SessionTtls::Finish() {
  std::map<std::string, std::map<std::uint64_t, std::int64_t>> by_version;
  for (const auto& [operation, ttl_ms] : requested_ttls_ms_) {
    const auto version = written_versions_.find(operation);
    if (version != written_versions_.end()) by_version[operation.client][version->second] = ttl_ms;
  }
  for (const auto& [node, versions] : by_version) {
    Changes& changes = changes_[node] = {{0, versions.begin()->second}};
    for (const auto& [version, ttl_ms] : versions) {
      if (changes.rbegin()->second != ttl_ms) changes[version] = ttl_ms;
      ttls_ms_.insert(ttl_ms);
    }
  }
  if (!ttls_ms_.empty()) default_ttl_ms_ = *ttls_ms_.begin();
  requested_ttls_ms_.clear();
  written_versions_.clear();
}

SessionTtls::Changes SessionTtls::ChangesOf(const std::string& node) const {
  const auto found = changes_.find(node);
  return found == changes_.end() ? Changes{{0, default_ttl_ms_}} : found->second;
}

std::int64_t SessionTtls::At(const std::string& node, std::uint64_t version) const {
  const auto found = changes_.find(node);
  return found == changes_.end() ? default_ttl_ms_ : std::prev(found->second.upper_bound(version))->second;
}

void SessionTtls::SetConstants(const std::vector<std::string>& nodes, trace::Header& header) const {
  using trace::Value;
  Value ttl = Value::Int(default_ttl_ms_);
  if (ttls_ms_.size() > 1) {
    std::vector<Value::Entry> of_nodes;
    for (const std::string& node : nodes) {
      std::vector<Value> stated;
      for (const auto& [from, ttl_ms] : ChangesOf(node)) {
        stated.push_back(
            Value::Record({{"from", Value::Int(static_cast<std::int64_t>(from))}, {"ms", Value::Int(ttl_ms)}}));
      }
      of_nodes.emplace_back(NodeTerm(node), Value::Sequence(std::move(stated)));
    }
    ttl = Value::Map(std::move(of_nodes));
    header.constants.emplace_back("MixedTtls", Value::Bool(true));
  }
  for (auto& [name, value] : header.constants) {
    if (name == "TtlMs") value = ttl;
  }
}

}  // namespace kelpie::node
