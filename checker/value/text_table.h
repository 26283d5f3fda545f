// Owns entries that have a member `text`, and finds them by it.
//
//   if (table.Find(hash, text) == nullptr) table.Insert(hash, std::move(entry));
//
// Open addressing with the hashes beside the pointers, so a lookup of a new text reads no entry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace kelpie::eval {

template <typename Entry>
class TextTable {
 public:
  [[nodiscard]] std::size_t size() const { return size_; }

  [[nodiscard]] Entry* Find(std::uint64_t hash, std::string_view text) const {
    std::size_t at = Wrapped(hash);
    while (slots_[at].entry && (slots_[at].hash != hash || slots_[at].entry->text != text)) at = Wrapped(at + 1);
    return slots_[at].entry.get();
  }

  // Requires: the table has no entry with its text.
  void Insert(std::uint64_t hash, std::unique_ptr<Entry> entry) {
    if (++size_ * 2 > slots_.size()) {
      for (Slot& slot : std::exchange(slots_, std::vector<Slot>(slots_.size() * 2))) {
        if (slot.entry) Place(std::move(slot));
      }
    }
    Place({hash, std::move(entry)});
  }

  // Requires: the table has this entry.
  void Erase(std::uint64_t hash, const Entry& entry) {
    std::size_t at = Wrapped(hash);
    while (slots_[at].entry.get() != &entry) at = Wrapped(at + 1);
    slots_[at].entry.reset();
    --size_;
    // A lookup stops at a free slot, so the entries after this one are placed again.
    for (at = Wrapped(at + 1); slots_[at].entry; at = Wrapped(at + 1)) Place(std::move(slots_[at]));
  }

 private:
  struct Slot {
    std::uint64_t hash = 0;
    std::unique_ptr<Entry> entry;
  };

  [[nodiscard]] std::size_t Wrapped(std::uint64_t position) const { return position & (slots_.size() - 1); }
  void Place(Slot slot) {
    std::size_t at = Wrapped(slot.hash);
    while (slots_[at].entry) at = Wrapped(at + 1);
    slots_[at] = std::move(slot);
  }

  std::vector<Slot> slots_ = std::vector<Slot>(16);  // a power of two
  std::size_t size_ = 0;
};

}  // namespace kelpie::eval
