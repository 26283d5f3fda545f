#include "checker/eval/cache/interval_cache.h"

#include <algorithm>
#include <utility>

namespace kelpie::eval {

Value IntervalCache::Make(std::int64_t low, std::size_t size) {
  constexpr std::size_t kGainedMax = 16;
  const auto at = [low](std::size_t index) { return Value::Int(low + static_cast<std::int64_t>(index)); };
  Entry* nearest = nullptr;
  for (Entry& entry : entries_) {
    const std::size_t known = entry.set.size();
    if (entry.set.is_unset() || entry.low != low || known > size || size - known > kGainedMax) continue;
    if (nearest == nullptr || known > nearest->set.size()) nearest = &entry;
  }
  Value set;
  if (nearest == nullptr) {
    ValueBuilder all(size);
    for (std::size_t index = 0; index < size; ++index) all.Add(at(index));
    set = all.TakeSet();
  } else {
    set = nearest->set;
    while (set.size() < size) set = set.WithElement(at(set.size()));
  }
  const bool is_known = nearest != nullptr && nearest->set.size() == size;
  (is_known ? *nearest : *std::ranges::min_element(entries_, {}, &Entry::last_use)) = Entry{low, set, ++use_count_};
  return set;
}

}  // namespace kelpie::eval
