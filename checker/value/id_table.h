// Numbers for things that their owner keeps in a list: the first one met is 0, the next 1.
//
//   const std::uint32_t id = table.IdOf(hash, [&](std::uint32_t known) { return things[known] == thing; },
//                                       [&] { things.push_back(thing); });
//
// Things are compared, never their hashes alone. Cost: O(1), no allocation but to grow. Memory: 16 to 32 bytes a thing.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace kelpie::eval {

class IdTable {
 public:
  // Where `add` throws, the thing has got no number.
  template <typename IsIt, typename Add>
  [[nodiscard]] std::uint32_t IdOf(std::uint64_t hash, const IsIt& is_it, const Add& add) {
    if (std::size_t{count_} * 2 >= entries_.size()) {
      for (const Entry& entry : std::exchange(entries_, std::vector<Entry>(entries_.size() * 2))) {
        if (entry.id != kFree) entries_[PlaceOf(entry.hash, [](std::uint32_t) { return false; })] = entry;
      }
    }
    Entry& entry = entries_[PlaceOf(static_cast<std::uint32_t>(hash), is_it)];
    if (entry.id != kFree) return entry.id;
    add();
    entry = {static_cast<std::uint32_t>(hash), count_++};
    return entry.id;
  }
  template <typename IsIt>
  [[nodiscard]] std::optional<std::uint32_t> Find(std::uint64_t hash, const IsIt& is_it) const {
    const std::uint32_t id = entries_[PlaceOf(static_cast<std::uint32_t>(hash), is_it)].id;
    return id == kFree ? std::nullopt : std::optional(id);
  }

 private:
  static constexpr std::uint32_t kFree = UINT32_MAX;
  struct Entry {
    std::uint32_t hash = 0;
    std::uint32_t id = kFree;
  };

  // Of its entry, or of the free one that it would get.
  template <typename IsIt>
  [[nodiscard]] std::size_t PlaceOf(std::uint32_t hash, const IsIt& is_it) const {
    for (std::size_t at = hash;; ++at) {
      at &= entries_.size() - 1;
      const Entry& entry = entries_[at];
      if (entry.id == kFree || (entry.hash == hash && is_it(entry.id))) return at;
    }
  }

  std::vector<Entry> entries_ = std::vector<Entry>(32);  // a power of two
  std::uint32_t count_ = 0;
};

}  // namespace kelpie::eval
