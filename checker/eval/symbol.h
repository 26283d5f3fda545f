// Strings of specs and traces, interned: equal text has equal Symbol.
//
//   Symbol s = Intern("token");   s.text() == "token"
//
// Process-wide table, kept until exit: a spec and its traces use few distinct strings.
// Symbols are compared by text order, so the order that a spec can see (CHOOSE over strings) does not depend on who
// came first. Threads: all functions may be called at once; only Intern ever waits.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::eval {

class Symbol {
 public:
  Symbol() = default;
  [[nodiscard]] const std::string& text() const;
  [[nodiscard]] std::uint32_t index() const { return index_; }
  friend bool operator==(Symbol, Symbol) = default;

 private:
  friend Symbol Intern(std::string_view text);
  friend class Value;
  explicit Symbol(std::uint32_t index) : index_(index) {}
  std::uint32_t index_ = 0;
};

[[nodiscard]] Symbol Intern(std::string_view text);

// By symbol: its place in the order of texts when they were last sorted. The order of two symbols never changes, so
// places stay right for those that have one. Null: nothing was sorted yet. Written by the table alone.
using TextPlaces = std::vector<std::uint32_t>;
extern std::atomic<const TextPlaces*> text_places;
[[nodiscard]] int CompareUnplaced(Symbol a, Symbol b);

// Negative, zero or positive as a's text is before, equal to or after b's.
[[nodiscard, gnu::always_inline]] inline int CompareText(Symbol a, Symbol b) {
  if (a == b) return 0;
  const TextPlaces* places = text_places.load(std::memory_order_acquire);
  if (places != nullptr && a.index() < places->size() && b.index() < places->size()) [[likely]]
    return (*places)[a.index()] < (*places)[b.index()] ? -1 : 1;
  return CompareUnplaced(a, b);
}

// Depends on the text alone. Cost: O(1), made when interned.
[[nodiscard]] std::uint64_t TextHash(Symbol symbol);

}  // namespace kelpie::eval
