// Random runs of three clients that share a lock, in their true order, and whether each is correct.
//
//   Choices choices(seed);
//   const LockRun run = MakeLockRun(choices, 0);
//   if (!IsCorrect(run)) ...
//
// Two more nodes play ping-pong. Only the order of a file says that a ping precedes its pong, so every other way to
// save the order makes the checker search orders.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/support/chance.h"

namespace kelpie::test {

struct LockStep {
  std::string action;  // Acquire, Use, Release, Ping, Pong, or Beat, which is no step of the specification
  std::string node;
  std::int64_t time_ms = 0;

  [[nodiscard]] bool is_of_lock() const { return action == "Acquire" || action == "Use" || action == "Release"; }
};
using LockRun = std::vector<LockStep>;

// Steps are a second apart, except that a pong is stamped within this error before its ping.
inline constexpr std::int64_t kClockErrorMs = 200;

inline constexpr const char* kLockSpec = R"(---- MODULE Lock ----
VARIABLES holder, ball
Init == holder = "nobody" /\ ball = FALSE
Acquire(w) == holder = "nobody" /\ holder' = w /\ UNCHANGED ball
Use(w) == holder = w /\ UNCHANGED <<holder, ball>>
Release(w) == holder = w /\ holder' = "nobody" /\ UNCHANGED ball
Ping == ~ball /\ ball' = TRUE /\ UNCHANGED holder
Pong == ball /\ ball' = FALSE /\ UNCHANGED holder
Next == Ping \/ Pong \/ \E w \in {"ann", "bob", "cy"} : Acquire(w) \/ Use(w) \/ Release(w)
====
)";

// Every run takes every action. Most have one fault, which a lost line or a wrong order would hide. `padding` beats
// stand at one place.
[[nodiscard]] LockRun MakeLockRun(Choices& choices, std::size_t padding);
[[nodiscard]] bool IsCorrect(const LockRun& run);

}  // namespace kelpie::test
