// What each text of a trace stands for, found faster than by a hash of the whole text: events are full of short names.
//
//   if (const eval::Value* known = table.Find(text)) ...
//   table.Add(text, value);            // Requires: Find(text) gave null
//
// Cost: O(1), one look at the text. Memory: O(texts).
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace kelpie::observe {

// The beginning, the end and the length: all of a text that is not long.
struct TextEnds {
  static constexpr std::size_t kWholeMax = 2 * sizeof(std::uint64_t);
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  std::size_t size = SIZE_MAX;  // of no text
  friend bool operator==(const TextEnds&, const TextEnds&) = default;

  template <typename Word>
  static TextEnds By(std::string_view text) {
    Word first = 0;
    Word last = 0;
    std::memcpy(&first, text.data(), sizeof first);
    std::memcpy(&last, text.data() + text.size() - sizeof last, sizeof last);
    return {first, last, text.size()};
  }
  [[nodiscard, gnu::always_inline]] static TextEnds Of(std::string_view text) {
    if (text.size() >= sizeof(std::uint32_t))
      return text.size() >= sizeof(std::uint64_t) ? By<std::uint64_t>(text) : By<std::uint32_t>(text);
    if (text.size() >= sizeof(std::uint16_t)) return By<std::uint16_t>(text);
    return {text.empty() ? 0U : static_cast<unsigned char>(text[0]), 0, text.size()};
  }
};

template <typename Meaning>
class NameTable {
 public:
  // Good until the next Add.
  [[nodiscard, gnu::always_inline]] const Meaning* Find(std::string_view text) const {
    if (text.size() > TextEnds::kWholeMax) [[unlikely]]
      return FindLong(text);
    const TextEnds ends = TextEnds::Of(text);
    const Entry& entry = entries_[PlaceOf(ends)];
    return entry.is_free() ? nullptr : &entry.meaning;
  }
  void Add(std::string_view text, Meaning meaning) {
    if (text.size() > TextEnds::kWholeMax) return (void)long_.emplace(text, std::move(meaning));
    if (++short_count_ * 2 > entries_.size()) {
      mask_ = mask_ * 2 + 1;
      for (Entry& entry : std::exchange(entries_, std::vector<Entry>(mask_ + 1))) {
        if (!entry.is_free()) entries_[PlaceOf(entry.ends)] = std::move(entry);
      }
    }
    const TextEnds ends = TextEnds::Of(text);
    entries_[PlaceOf(ends)] = {ends, std::move(meaning)};
  }
  [[nodiscard]] std::size_t size() const { return short_count_ + long_.size(); }

 private:
  struct Entry {
    TextEnds ends;
    Meaning meaning = {};
    [[nodiscard]] bool is_free() const { return ends.size == SIZE_MAX; }
  };
  struct Hash : std::hash<std::string_view> {
    using is_transparent = void;
  };

  // Of its entry, or of the free one that it would get.
  [[nodiscard, gnu::always_inline]] std::size_t PlaceOf(const TextEnds& ends) const {
    constexpr std::uint64_t kMultiplier = 0x9e3779b97f4a7c15ULL;
    const std::uint64_t hash = std::rotl(ends.begin * kMultiplier + ends.end, 32) * kMultiplier;
    std::size_t at = hash >> 40U & mask_;
    while (entries_[at].ends != ends && !entries_[at].is_free()) at = (at + 1) & mask_;
    return at;
  }
  [[nodiscard, gnu::noinline]] const Meaning* FindLong(std::string_view text) const {
    if (long_.empty()) return nullptr;
    const auto known = long_.find(text);
    return known == long_.end() ? nullptr : &known->second;
  }

  std::size_t mask_ = 63;
  std::vector<Entry> entries_ = std::vector<Entry>(mask_ + 1);  // a power of two, at most half full
  std::size_t short_count_ = 0;
  std::unordered_map<std::string, Meaning, Hash, std::equal_to<>> long_;
};

}  // namespace kelpie::observe
