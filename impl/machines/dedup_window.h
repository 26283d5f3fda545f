// What an actor's owner remembers of one client, so that it executes each of the client's calls at most once.
//
//   if (!window.IsDecided(sequence)) window.Add(sequence, Execute(call), 16);
//
// The window keeps the results of the highest sequences. A sequence that leaves it becomes the low-water mark. A call
// at or below the mark has expired: it is never executed, whether it was executed before or not.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace kelpie::machines {

template <typename Result>
struct DedupWindow {
  std::uint64_t low_water = 0;
  std::map<std::uint64_t, Result> results;  // by sequence

  // Null: the call was not executed, or its result has left the window.
  [[nodiscard]] const Result* Find(std::uint64_t sequence) const {
    const auto found = results.find(sequence);
    return found == results.end() ? nullptr : &found->second;
  }
  [[nodiscard]] bool IsExpired(std::uint64_t sequence) const { return sequence <= low_water; }
  [[nodiscard]] bool IsDecided(std::uint64_t sequence) const {
    return IsExpired(sequence) || results.contains(sequence);
  }

  void Add(std::uint64_t sequence, Result result, std::size_t size_max) {
    results.insert_or_assign(sequence, std::move(result));
    while (results.size() > size_max) {
      low_water = std::max(low_water, results.begin()->first);
      results.erase(results.begin());
    }
  }
};

}  // namespace kelpie::machines
