#include "impl/server/conditions.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace kelpie::server {
namespace {

struct ConditionInfo {
  const char* name;
  const char* begin_event;
  const char* end_event;
  bool is_unhealthy;
};

// In the order of Condition.
constexpr auto kConditionInfos = std::to_array<ConditionInfo>({
    {"store_rolled_back", "store_rolled_back", "", true},  // it lasts until the process ends
    {"certificate_refused", "tls_failed", "certificate_accepted", true},
    {"etcd_full", "etcd_full", "etcd_writable", true},
    {"etcd_unavailable", "etcd_unavailable", "etcd_available", false},
    {"etcd_not_compacted", "etcd_not_compacted", "etcd_compactable", false},
    {"wal_unavailable", "wal_unavailable", "wal_available", false},
    {"no_tools", "no_tools", "", false},
});

const ConditionInfo& InfoOf(Condition condition) { return kConditionInfos.at(static_cast<std::size_t>(condition)); }

}  // namespace

const char* NameOf(Condition condition) { return InfoOf(condition).name; }

void Conditions::Raise(Condition condition, const std::string& reason) {
  const std::lock_guard lock(mutex_);
  if (!reasons_.try_emplace(condition, reason).second) return;
  log_.Write(InfoOf(condition).begin_event, {{"condition", NameOf(condition)}, {"reason", reason}});
}

void Conditions::Clear(Condition condition) {
  const std::lock_guard lock(mutex_);
  if (reasons_.erase(condition) != 0) log_.Write(InfoOf(condition).end_event);
}

bool Conditions::Has(Condition condition) const {
  const std::lock_guard lock(mutex_);
  return reasons_.contains(condition);
}

bool Conditions::IsUnhealthy() const {
  const std::lock_guard lock(mutex_);
  return std::any_of(reasons_.begin(), reasons_.end(), [](const auto& one) { return InfoOf(one.first).is_unhealthy; });
}

std::vector<wire::NodeCondition> Conditions::List() const {
  const std::lock_guard lock(mutex_);
  std::vector<wire::NodeCondition> list;
  list.reserve(reasons_.size());
  for (const auto& [condition, reason] : reasons_) list.push_back({NameOf(condition), reason});
  return list;
}

}  // namespace kelpie::server
