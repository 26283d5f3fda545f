#include "impl/machines/node/router.h"

#include <algorithm>

namespace kelpie::machines {

void Router::Start(const env::Moment& now, ClientCall call, CallDone done) {
  if (routes_.size() >= options_.calls_max) {
    out_.results.emplace_back(std::move(done), CallResult{});
    return;
  }
  const auto owner = owners_.find(call.actor);
  Route& route = routes_[++last_number_];
  route = {.call = std::move(call), .done = std::move(done), .deadline_ms = now.reading_ms + options_.call_timeout_ms};
  Attempt(now, last_number_, route, owner == owners_.end() ? options_.address : owner->second);
}

void Router::Attempt(const env::Moment& now, std::uint64_t number, Route& route, const std::string& address) {
  counts_.forwarded += address == options_.address ? 0 : 1;
  out_.calls.emplace_back(address, PeerCall{options_.address, {options_.process, number}, ++route.attempt, route.call});
  route.last = address;
  route.next.clear();
  Schedule(number, route, now.reading_ms + timing_.reply_timeout_ms);
}

void Router::Schedule(std::uint64_t number, Route& route, std::int64_t at_ms) {
  agenda_.erase({route.due_ms, number});
  route.due_ms = std::min(at_ms, route.deadline_ms);
  agenda_.emplace(route.due_ms, number);
}

void Router::Take(const env::Moment& now, const PeerAnswer& answer) {
  const auto found = routes_.find(answer.id.number);
  if (answer.id.process != options_.process && options_.bug != Bug::answer_for_predecessor) return;
  if (found == routes_.end()) return;
  Route& route = found->second;
  const bool is_final = answer.result.outcome != CallOutcome::kUnknown;
  if (!is_final && (answer.attempt != route.attempt || !route.next.empty())) return;
  if (answer.owner.empty() || answer.owner == options_.address) {
    owners_.erase(route.call.actor);
  } else {
    if (owners_.size() >= kOwnersMax) owners_.clear();
    owners_[route.call.actor] = answer.owner;
  }
  if (is_final) return Finish(found->first, answer.result);
  if (!answer.owner.empty() && ++route.hops <= kHopsMax) return Attempt(now, found->first, route, answer.owner);
  route.hops = 0;
  route.next = any_host_(now.random);
  if (route.next.empty()) route.next = options_.address;
  Schedule(found->first, route, now.reading_ms + timing_.retry_ms);
}

void Router::Wake(const env::Moment& now) {
  while (due_ms() <= now.reading_ms) {
    const std::uint64_t number = agenda_.begin()->second;
    Route& route = routes_.at(number);
    const bool is_unanswered = route.next.empty();
    if (is_unanswered) {
      owners_.erase(route.call.actor);
      route.hops = 0;
    }
    if (now.reading_ms >= route.deadline_ms) {
      Finish(number, {});
    } else {
      Attempt(now, number, route, std::string(is_unanswered ? options_.address : route.next));
    }
  }
}

void Router::Forget(const env::Moment& now, const std::string& address) {
  std::erase_if(owners_, [&address](const auto& entry) { return entry.second == address; });
  for (auto& [number, route] : routes_) {
    if ((route.next.empty() ? route.last : route.next) != address) continue;
    route.next = options_.address;
    Schedule(number, route, now.reading_ms + timing_.retry_ms);
  }
}

void Router::Finish(std::uint64_t number, CallResult result) {
  auto route = routes_.extract(number);
  agenda_.erase({route.mapped().due_ms, number});
  out_.results.emplace_back(std::move(route.mapped().done), std::move(result));
}

}  // namespace kelpie::machines
