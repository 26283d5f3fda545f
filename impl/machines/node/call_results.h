// What an actor remembers of its clients, so that it executes each call at most once and in bounded space.
//
//   if (!row.HasForgotten(client) && !row.clients[client].IsDecided(7)) row.clients[client].Add(7, result, 16);
//   row.Trim({client}, 16);   // once for each commit
//
// A lasting client has a row of its own, for ever. A temporary client has the time of its creation in its name, and
// shares one of kSharedRows rows with others. A row forgets its oldest clients, and from then on refuses every unknown
// client that is not younger. So the times only decide which calls are refused, and a wrong clock repeats none.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "impl/machines/dedup_window.h"

namespace kelpie::machines {

inline constexpr char kClientTimeSeparator = '@';
inline constexpr std::uint64_t kSharedRows = 64;

// Returns the TIME of a temporary client, whose name is NAME@TIME, and 0 for any other name.
[[nodiscard]] std::uint64_t TimeOfClient(std::string_view client);

// Both follow from NodeOptions::window, the one size that records and traces have.
[[nodiscard]] constexpr std::size_t GapsMax(std::size_t window) { return window * window; }
[[nodiscard]] constexpr std::size_t SharedClientsMax(std::size_t window) { return 2 * window; }

struct StoredResult {
  std::string digest;  // of the message
  std::string reply;
};

// The calls of one client. Below the window, a sequence was executed unless it is in a gap or at most `floor`.
struct StreamRow {
  DedupWindow<StoredResult> window;
  std::uint64_t floor = 0;                      // calls up to it may have been executed, and are not executed now
  std::map<std::uint64_t, std::uint64_t> gaps;  // by the last sequence of a range that was not executed: its first
  std::vector<std::pair<std::uint64_t, StoredResult>> late;  // results of the last calls that filled gaps, oldest first

  // Null: the call was not executed, or its result is gone.
  [[nodiscard]] const StoredResult* Find(std::uint64_t sequence) const;
  [[nodiscard]] bool IsInGap(std::uint64_t sequence) const;
  [[nodiscard]] bool IsDecided(std::uint64_t sequence) const {
    return window.IsDecided(sequence) && !IsInGap(sequence);
  }
  // A higher sequence has been executed.
  [[nodiscard]] bool IsBelowTop(std::uint64_t sequence) const {
    return !window.results.empty() && sequence < window.results.rbegin()->first;
  }
  // Requires: the sequence is not decided. Ensures: Find has the result.
  void Add(std::uint64_t sequence, StoredResult result, std::size_t window_size);
};

// The row of one lasting client, or of several temporary ones.
struct ResultsRow {
  std::uint64_t horizon = 0;  // the latest time of a client that was forgotten
  std::map<std::string, StreamRow> clients;

  // True also for a client that never called, if it is as old as one that was forgotten.
  [[nodiscard]] bool HasForgotten(const std::string& client) const;
  // Closes the lowest gaps and forgets the oldest clients, as far as they exceed their limits. The `callers` wait for
  // their results, and are forgotten last.
  void Trim(const std::set<std::string>& callers, std::size_t window_size);
};

}  // namespace kelpie::machines
