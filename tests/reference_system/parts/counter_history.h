// What clients of counters can hold a system to, from what they heard and nothing else.
//
//   std::vector<CounterCall> calls = ..;   // each adds one to its actor's counter and is told what it made
//   EXPECT_EQ(ComplaintOf(calls), "");
//
// Together the answers must be the history of one counter for each actor (a linearizable fetch-and-add). The calls that
// were answered are executed in the order of their numbers, so time must not say otherwise; the numbers between them
// must have been made by calls that nobody answered, each behind its own beginning. Such a call may be executed at any
// time after it began, or never.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace kelpie::impl_test {

struct CounterCall {
  std::string actor;
  std::uint64_t begun = 0;  // place among all beginnings and ends
  std::uint64_t ended = 0;  // of one that was told nothing it has no meaning
  std::uint64_t told = 0;   // 0: nothing; it may have been executed
};

// Of one counter. Empty if and only if there is an order of the calls that explains the answers. O(calls * log calls).
inline std::string ComplaintOfOne(const std::vector<CounterCall>& calls) {
  std::map<std::uint64_t, const CounterCall*> told;
  std::vector<std::uint64_t> untold;  // when they began
  for (const CounterCall& call : calls) {
    if (call.told == 0) {
      untold.push_back(call.begun);
    } else if (!told.emplace(call.told, &call).second) {
      return "two calls were told " + std::to_string(call.told);
    }
  }
  std::sort(untold.begin(), untold.end());
  // From the last number to the first. Whatever is executed before a number has begun before this one, and every later
  // one, was answered.
  std::uint64_t ended_min = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t answered = told.size();  // calls that were told this number or less
  for (auto it = told.rbegin(); it != told.rend(); ++it, --answered) {
    const auto& [number, call] = *it;
    if (call->begun > ended_min) return std::to_string(number) + " came too late";
    ended_min = std::min(ended_min, call->ended);
    const auto begun = std::upper_bound(untold.begin(), untold.end(), ended_min) - untold.begin();
    if (number - answered > static_cast<std::uint64_t>(begun)) {
      return std::to_string(number) + ": more was executed than was called";
    }
  }
  return "";
}

// Empty: what was heard of each actor is the history of one counter.
inline std::string ComplaintOf(const std::vector<CounterCall>& calls) {
  std::map<std::string, std::vector<CounterCall>> by_actor;
  for (const CounterCall& call : calls) by_actor[call.actor].push_back(call);
  for (const auto& [actor, of_actor] : by_actor) {
    const std::string complaint = ComplaintOfOne(of_actor);
    if (!complaint.empty()) return actor + ": " + complaint;
  }
  return "";
}

// Of the calls from `healed' on, behind the last fault: most are served, and those of each actor, too.
inline std::string ComplaintAboutService(const std::vector<CounterCall>& calls, std::size_t healed) {
  std::map<std::string, std::pair<std::size_t, std::size_t>> served;  // of all
  std::size_t done = 0;
  for (std::size_t i = healed; i < calls.size(); ++i) {
    const std::size_t is_told = calls[i].told != 0 ? 1 : 0;
    served[calls[i].actor].first += is_told;
    ++served[calls[i].actor].second;
    done += is_told;
  }
  for (const auto& [actor, counts] : served) {
    if (counts.second >= 5 && counts.first * 4 < counts.second) return actor + " is hardly served any more";
  }
  return done * 10 < (calls.size() - healed) * 6 ? "most calls are not served any more" : "";
}

}  // namespace kelpie::impl_test
