// Events of bench/specs/Calls.tla: each call has an id of its own, and some are open at a time.
//
//   checker.Feed(CallEvent(number), where);       // numbers from 0 on, in turn
#pragma once

#include <cstdint>
#include <string>

#include "trace/value/event.h"

namespace kelpie::bench {

[[nodiscard]] inline trace::Event CallEvent(std::uint64_t number) {
  constexpr std::uint64_t kOpenCount = 8;
  // The first ones are calls, then answers and calls take turns.
  const bool is_answer = number >= kOpenCount && (number - kOpenCount) % 2 == 0;
  const std::uint64_t call = number < kOpenCount ? number : (number - kOpenCount) / 2 + (is_answer ? 0 : kOpenCount);
  trace::Event event;
  event.id = {"server", 1, number + 1};
  trace::Claim& claim = event.claims.emplace_back();
  claim.action = is_answer ? "Answer" : "Call";
  claim.args.named = {{"id", trace::Value::String("request-0000-0000-" + std::to_string(call))}};
  return event;
}

}  // namespace kelpie::bench
