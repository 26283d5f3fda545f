// What the clients of a store know of their transactions, and nothing that the store says of itself.
//
//   History history;
//   history.push_back({.name = "ann.1", .outcome = Outcome::kOk, .called = 1, .returned = 2,
//                      .reads = {{"x", ""}}, .writes = {"x"}});          // nobody had written x
//   history.push_back({.name = "bob.1", .outcome = Outcome::kOk, .called = 3, .returned = 4,
//                      .reads = {{"x", "ann.1"}}});                      // as ann's first one wrote it
//
// Every write has to be recognised: its value names its transaction. A transaction reads a row before it writes it, so
// that what was read tells the order of versions. What only reads is a transaction, too.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kelpie::serial {

enum class Outcome : std::uint8_t {
  kOk,
  kFailed,   // certainly never happened
  kUnknown,  // happened, will happen, or never will
};

struct Seen {
  std::string key;
  std::string writer;  // the transaction that wrote what was read; empty: nobody had written the row
};

// All rows that a range had; rows of it that are not here had not been written.
struct SeenRange {
  std::string prefix;
  std::vector<Seen> rows;
};

struct Transaction {
  std::string name;  // unique in the history
  Outcome outcome = Outcome::kUnknown;
  // Places in one order of all calls and returns: `called` before the request left, `returned` after the answer came.
  std::uint64_t called = 0;
  std::uint64_t returned = 0;  // not read of one whose outcome is unknown
  std::vector<Seen> reads;     // what it depends on, each as it was when the transaction took effect
  std::vector<SeenRange> ranges;
  std::vector<std::string> writes;  // keys, each once; a deletion is a write
};

using History = std::vector<Transaction>;

}  // namespace kelpie::serial
