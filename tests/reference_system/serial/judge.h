// Is there an order of the transactions, one after the other, that explains what the clients saw?
//
//   Judgement judgement = Judge(history);
//   EXPECT_EQ(judgement.anomaly, Anomaly::kNone) << judgement.text;
//
// The order has to respect time: who returned before another was called comes first (strict serializability). Each
// transaction depends on others: it read what one wrote, replaced what one wrote, or read what another one replaced
// (Adya, Liskov and O'Neil, "Generalized Isolation Level Definitions", 2000). There is an order if and only if nobody
// depends on himself in a circle, and what was read tells all dependencies (Kingsbury and Alvaro, "Elle", 2020). A
// transaction without a known outcome counts when somebody has seen what it wrote, and is left out otherwise.
// Cost: O(transactions * log transactions + what they read and wrote + keys missing from ranges that they read).
#pragma once

#include <cstdint>
#include <string>

#include "tests/reference_system/serial/history.h"

namespace kelpie::serial {

enum class Anomaly : std::uint8_t {
  kNone,
  kUnclear,       // the history does not tell enough: a write without a read, or a name used twice
  kDirtyRead,     // of a transaction that failed
  kUnwritten,     // a value that nobody wrote
  kLostUpdate,    // two replaced the same version of a row
  kCircularFlow,  // each read or replaced what another one of them wrote
  kReadSkew,      // a part of another transaction was seen, and a part was not
  kWriteSkew,     // each replaced what another one had read
  kPhantom,       // the same with a row that was missing from a range
  kStaleRead,     // something that had been replaced before the transaction was called
  kFutureRead,    // something that was written after the transaction had returned
};
[[nodiscard]] const char* ToString(Anomaly anomaly);

struct Judgement {
  Anomaly anomaly = Anomaly::kNone;
  std::string text;             // what happened, one dependency a line
  std::size_t took_effect = 0;  // transactions that were judged
  std::size_t explained = 0;    // those among them whose clients do not know their outcome
};

[[nodiscard]] Judgement Judge(const History& history);

}  // namespace kelpie::serial
