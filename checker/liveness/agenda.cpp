#include "checker/liveness/agenda.h"

#include <algorithm>
#include <utility>

namespace kelpie::liveness {

namespace {

std::uint64_t KeyOf(PathId path, std::uint32_t conjunct) { return std::uint64_t{path} << 32U | conjunct; }

}  // namespace

Agenda::Agenda(std::uint32_t conjunct_count) {
  awake_.reserve(conjunct_count);
  for (std::uint32_t conjunct = 0; conjunct < conjunct_count; ++conjunct) awake_.push_back({conjunct});
}

std::vector<Agenda::Entry> Agenda::TakeDue(const PathTable& paths, const eval::State& before,
                                           const eval::State& after) {
  ++step_count_;
  std::vector<PathId> changed;
  // A search may put another state in the place of the last one, without a step.
  if (!last_.empty()) paths.AddChanged(last_, before, changed);
  paths.AddChanged(before, after, changed);
  std::vector<Entry> due = std::exchange(awake_, {});
  const std::size_t awake_count = due.size();
  for (const PathId path : changed) {
    const std::size_t known = due.size();
    waiting_.ForEach([&](std::uint64_t key, std::monostate) { due.push_back({static_cast<std::uint32_t>(key)}); },
                     KeyOf(path, 0), KeyOf(path, UINT32_MAX));
    for (std::size_t i = known; i < due.size(); ++i) waiting_.Erase(KeyOf(path, due[i].conjunct));
  }
  if (due.size() == awake_count) return due;
  std::ranges::sort(due, {}, [](const Entry& entry) { return std::pair(entry.conjunct, entry.age); });
  const auto is_same = [](const Entry& a, const Entry& b) { return a.conjunct == b.conjunct; };
  due.erase(std::unique(due.begin(), due.end(), is_same), due.end());
  return due;
}

void Agenda::PutBack(const PathTable& paths, const eval::State& before, const eval::State& after,
                     const std::vector<Entry>& due) {
  last_ = after;
  std::vector<PathId> changed;  // found again, because the table may have gained paths
  if (std::ranges::any_of(due, [](const Entry& entry) { return entry.reads.has_value(); }))
    paths.AddChanged(before, after, changed);
  std::ranges::sort(changed);
  const auto is_changed = [&](PathId path) { return std::ranges::binary_search(changed, path); };
  for (const Entry& entry : due) {
    if (entry.is_finished) continue;
    if (!entry.reads || std::ranges::any_of(*entry.reads, is_changed)) {
      awake_.push_back({entry.conjunct, entry.age + 1});
      continue;
    }
    for (const PathId path : *entry.reads) {
      if (waiting_.Find(KeyOf(path, entry.conjunct)) == nullptr) waiting_.Set(KeyOf(path, entry.conjunct), {});
    }
  }
}

}  // namespace kelpie::liveness
