// Strings of specs and traces, interned: equal text has equal Symbol.
//
//   Symbol s = Intern("token");   s.text() == "token"
//
// One table a process. What Intern is asked for is kept until exit, and numbered: a spec uses few distinct strings. A
// trace may bring a new one with each event, the id of a request: see CountedStrings.
// Symbols are compared by text order, so the order that a spec can see (CHOOSE over strings) does not depend on who
// came first. Threads: all functions may be called at once; only interning ever waits.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "checker/value/counted.h"

namespace kelpie::eval {

class Symbol {
 public:
  static constexpr std::uint32_t kNoIndex = UINT32_MAX;

  Symbol() = default;
  [[nodiscard]] const std::string& text() const;
  // Its number; kNoIndex: it is a counted string that nobody has asked Intern for.
  [[nodiscard]] std::uint32_t index() const;
  friend bool operator==(Symbol, Symbol) = default;

 private:
  friend class SymbolTable;
  friend class Value;
  friend int CompareText(Symbol a, Symbol b);
  explicit Symbol(std::uint64_t bits) : bits_(bits) {}
  [[nodiscard]] bool is_address() const { return bits_ > UINT32_MAX; }
  std::uint64_t bits_ = 0;  // its number, or the address of a string that began as a counted one
};

[[nodiscard]] Symbol Intern(std::string_view text);

// While one lives and the table has `kept_count` strings, Value::String makes a new text a counted string: it goes with
// the last value that holds it, and its Symbol and text() are good for that long. One text has one Symbol at a time;
// Intern keeps a counted one for good. Cost: such strings are compared by their texts, and copies are counted.
// Requires: no other thread has values, now or while such strings live.
class CountedStrings {
 public:
  static constexpr std::uint32_t kKeptDefault = 1U << 15U;  // more than the names of most runs; 7 MB with their tables
  explicit CountedStrings(std::uint32_t kept_count = kKeptDefault);
  ~CountedStrings();
  CountedStrings(const CountedStrings&) = delete;
  CountedStrings& operator=(const CountedStrings&) = delete;

  // Strings that the table holds now, of both kinds.
  [[nodiscard]] static std::size_t TableSize();

 private:
  friend class Value;
  // A counted string that is new has no reference yet.
  [[nodiscard]] static Symbol Find(std::string_view text);
  static void Forget(const Counted* string);
  std::uint32_t outer_kept_count_;
};

// By symbol: its place in the order of texts when they were last sorted. The order of two symbols never changes, so
// places stay right for those that have one. Null: nothing was sorted yet. Written by the table alone.
using TextPlaces = std::vector<std::uint32_t>;
extern std::atomic<const TextPlaces*> text_places;
[[nodiscard]] int CompareUnplaced(Symbol a, Symbol b);

// Negative, zero or positive as a's text is before, equal to or after b's.
[[nodiscard, gnu::always_inline]] inline int CompareText(Symbol a, Symbol b) {
  if (a == b) return 0;
  const TextPlaces* places = text_places.load(std::memory_order_acquire);
  if (places != nullptr && a.bits_ < places->size() && b.bits_ < places->size()) [[likely]]
    return (*places)[a.bits_] < (*places)[b.bits_] ? -1 : 1;
  return CompareUnplaced(a, b);
}

// Depends on the text alone. Cost: O(1), made when interned.
[[nodiscard]] std::uint64_t TextHash(Symbol symbol);

}  // namespace kelpie::eval
