// The conjuncts that the next step of one behavior has to advance. All others sleep.
//
//   std::vector<Agenda::Entry> due = agenda.TakeDue(paths, before, after);
//   ... advance each one, and set `reads` if it stayed as it was ...
//   agenda.PutBack(paths, before, after, due);
//
// Invariant: a sleeping conjunct stays as it is, without an error, in every step whose two states agree with the last
// state on the paths that it waits for. A copy costs O(conjuncts that are awake). Threads: one.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "checker/liveness/path_table.h"
#include "checker/liveness/persistent_map.h"

namespace kelpie::liveness {

class Agenda {
 public:
  struct Entry {
    std::uint32_t conjunct = 0;
    std::uint32_t age = 0;  // steps since it woke up
    bool is_finished = false;
    std::optional<std::vector<PathId>> reads = std::nullopt;  // of a step that left it as it was
  };

  // All are awake.
  explicit Agenda(std::uint32_t conjunct_count);

  // In the order of their numbers.
  [[nodiscard]] std::vector<Entry> TakeDue(const PathTable& paths, const eval::State& before, const eval::State& after);
  // Recording bypasses caches, so a conjunct that stays awake tries it seldom.
  [[nodiscard]] bool ShouldRecord(const Entry& entry) const { return entry.age < 4 || step_count_ % 16 == 0; }
  void PutBack(const PathTable& paths, const eval::State& before, const eval::State& after,
               const std::vector<Entry>& due);

 private:
  std::vector<Entry> awake_;
  // By path, then conjunct. An entry from an earlier sleep only wakes its conjunct once too often.
  PersistentMap<std::monostate> waiting_;
  eval::State last_;  // empty before the first step
  std::uint64_t step_count_ = 0;
};

}  // namespace kelpie::liveness
