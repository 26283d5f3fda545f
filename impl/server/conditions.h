// The lasting faults of a node that an operator has to know of.
//
//   conditions.Raise(Condition::kEtcdFull, reason);   // logs one line, however often it is called
//   conditions.Clear(Condition::kEtcdFull);
//
// The log gets a line when a condition begins and one when it ends. `/health` and `kelpie status` show List(). Any
// thread may call.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "impl/server/event_log.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

// The table in conditions.cpp has a row for each.
enum class Condition : std::uint8_t {
  kStoreRolledBack,
  kCertificateRefused,
  kEtcdFull,
  kEtcdUnavailable,
  kEtcdNotCompacted,
  kWalUnavailable,
  kNoTools,
};

[[nodiscard]] const char* NameOf(Condition condition);

class Conditions {
 public:
  // Requires: the log outlives this object.
  explicit Conditions(EventLog& log) : log_(log) {}

  // A condition keeps its first reason.
  void Raise(Condition condition, const std::string& reason);
  void Clear(Condition condition);
  // Raises the condition, or clears it if the reason is empty.
  void Set(Condition condition, const std::string& reason) {
    reason.empty() ? Clear(condition) : Raise(condition, reason);
  }

  [[nodiscard]] bool Has(Condition condition) const;
  // One of the conditions keeps the node from doing its work, whatever its session says.
  [[nodiscard]] bool IsUnhealthy() const;
  [[nodiscard]] std::vector<wire::NodeCondition> List() const;

 private:
  EventLog& log_;
  mutable std::mutex mutex_;
  std::map<Condition, std::string> reasons_;
};

}  // namespace kelpie::server
