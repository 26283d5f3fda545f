#include "impl/sim/network.h"

#include <algorithm>

#include "impl/env/check.h"

namespace kelpie::sim {

Network::Network(World& world, const FaultOptions& faults, Random random)
    : world_(world), faults_(faults), random_(random), partitions_(world, faults, random.Split("partitions")) {}

void Network::Register(const std::string& endpoint, Handler handler) {
  const bool inserted = handlers_.emplace(endpoint, std::move(handler)).second;
  IMPL_CHECK(inserted, "two endpoints named " + endpoint);
  partitions_.Add(endpoint);
}

void Network::Unregister(const std::string& endpoint) {
  handlers_.erase(endpoint);
  ways_.erase(endpoint);
  for (auto& [from, ways] : ways_) ways.erase(endpoint);
}

void Network::EndFaults() {
  EndPartitions();
  faults_.request_loss_per_thousand = faults_.reply_loss_per_thousand = 0;
  faults_.late_per_thousand = faults_.copied_per_thousand = faults_.store_error_per_thousand = 0;
}

void Network::Lose(const env::MessagePtr& message) const {
  if (on_lost_) on_lost_(message);
}

Network::Way& Network::WayOf(const std::string& from, const std::string& to) {
  std::map<std::string, Way>& ways = ways_[from];
  const auto found = ways.find(to);
  if (found != ways.end()) return found->second;
  const std::string name = from + ":" + to;
  return ways.emplace(to, Way{random_.Split(name), random_.Split("copies:" + name)}).first->second;
}

void Network::Send(const std::string& from, const std::string& to, env::MessagePtr message) {
  if (transform_) message = transform_(*message);
  const bool to_store = to == env::kStoreEndpoint;
  Way& way = WayOf(from, to);
  // Everything is drawn for every message, so that a fault that is left out moves no other one.
  const bool is_lost =
      way.random.Chance(to_store ? faults_.request_loss_per_thousand : faults_.reply_loss_per_thousand);
  const bool is_late = way.random.Chance(faults_.late_per_thousand);
  const std::int64_t late_ms =
      way.random.Between(faults_.late_ms_min, std::max(faults_.late_ms_min, faults_.late_ms_max));
  std::int64_t arrival_ms = world_.now_ms() + way.random.Between(faults_.delay_ms_min, faults_.delay_ms_max);
  arrival_ms = std::max(arrival_ms, way.stalled_until_ms);
  const bool is_copied = way.copies.Chance(faults_.copied_per_thousand);
  const std::int64_t copy_ms = way.copies.Between(
      1, way.copies.Chance(500) ? faults_.delay_ms_max : std::max<std::int64_t>(1, faults_.late_ms_max));
  ++way.messages;
  const auto strikes = [&](const char* kind) {
    return world_.Strikes(kind + (":" + from) + ":" + to + ":" + std::to_string(way.messages));
  };
  if (is_lost && strikes("lost")) {
    ++(to_store ? world_.faults().requests_lost : world_.faults().replies_lost);
    return Lose(message);
  }
  // Only requests land late: a late reply is the same to a machine as a lost one. A late one
  // took another way, so it holds up nothing behind it, whatever `reorder` says.
  if (is_late && to_store && strikes("late")) {
    ++world_.faults().late;
    arrival_ms = world_.now_ms() + late_ms;
  } else {
    if (!faults_.reorder) arrival_ms = std::max(arrival_ms, way.last_arrival_ms);
    if (arrival_ms < way.last_arrival_ms) ++world_.faults().reordered;
    way.last_arrival_ms = std::max(way.last_arrival_ms, arrival_ms);
  }
  const auto arrive_at = [&](std::int64_t at_ms) {
    world_.Schedule(at_ms, [this, from, to, message] { Arrive(from, to, message); });
  };
  arrive_at(arrival_ms);
  const bool may_copy = on_copied_ && !to_store && from != env::kStoreEndpoint;
  if (!may_copy || !is_copied || !strikes("twice")) return;
  ++world_.faults().copied;
  on_copied_(message);
  arrive_at(arrival_ms + copy_ms);
}

void Network::Arrive(const std::string& from, const std::string& to, const env::MessagePtr& message) {
  switch (partitions_.Meet(from, to, [this, from, to, message] { Deliver(from, to, message); })) {
    case Partitions::Fate::kPasses: return Deliver(from, to, message);
    case Partitions::Fate::kIsLost: return Lose(message);
    case Partitions::Fate::kWaits: return;
  }
}

void Network::Deliver(const std::string& from, const std::string& to, const env::MessagePtr& message) {
  // The store replies on the connection of the request, which ends with its process.
  const auto heir = from == env::kStoreEndpoint ? heirs_.end() : heirs_.find(to);
  const auto found = handlers_.find(heir == heirs_.end() ? to : heir->second);
  if (found == handlers_.end()) {
    ++world_.faults().to_the_dead;
    return Lose(message);
  }
  found->second(from, message);
}

}  // namespace kelpie::sim
