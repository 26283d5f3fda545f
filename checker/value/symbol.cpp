#include "checker/value/symbol.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <memory>
#include <numeric>
#include <vector>

#include "checker/value/id_table.h"
#include "checker/value/text_table.h"
#include "checker/value/thread_strings.h"

namespace kelpie::eval {

constinit std::atomic<const TextPlaces*> text_places = nullptr;

struct SymbolEntry : Counted {
  std::uint32_t index = Symbol::kNoIndex;
  std::uint64_t prefix = 0;  // the first bytes of the text, so that numbers are in the order of texts
  std::string text;
  std::uint64_t hash = 0;
};

namespace {

constinit thread_local ThreadStrings::Table* thread_strings = nullptr;

}  // namespace

struct ThreadStrings::Table {
  TextTable<SymbolEntry> counted;
  std::array<std::uint32_t, 512> recent = {};  // numbered strings by their hashes, which are found without the lock
};

ThreadStrings::ThreadStrings() : table_(std::make_unique<Table>()) { thread_strings = table_.get(); }
ThreadStrings::~ThreadStrings() { thread_strings = nullptr; }

// Numbered entries never move: block b has 2^b of them. A symbol is known to a thread only after its entry was written.
class SymbolTable {
 public:
  using Entry = SymbolEntry;

  static SymbolTable& Get() {
    static SymbolTable table;
    return table;
  }

  [[nodiscard]] const Entry& entry(Symbol symbol) const {
    return symbol.is_address() ? *reinterpret_cast<const Entry*>(symbol.bits_)  // NOLINT: it is one
                               : entry(static_cast<std::uint32_t>(symbol.bits_));
  }

  Symbol Intern(std::string_view text) {
    const Lock lock(*this);
    return Keep(HashOf(text), text);
  }

  Symbol Find(std::string_view text) {
    const std::uint64_t hash = HashOf(text);
    if (thread_strings == nullptr) {
      const Lock lock(*this);
      const Entry* const known = counted_.Find(hash, text);
      return known != nullptr ? SymbolOf(*known) : FindOrCount(hash, text, kept_count_);
    }
    if (const Entry* known = thread_strings->counted.Find(hash, text)) return SymbolOf(*known);
    std::uint32_t& recent = thread_strings->recent[hash % thread_strings->recent.size()];
    if (entry(recent).text == text) return Symbol(recent);
    const Lock lock(*this);
    const Symbol symbol = FindOrCount(hash, text, ThreadStrings::kKeptCount);
    if (!symbol.is_address()) recent = static_cast<std::uint32_t>(symbol.bits_);
    return symbol;
  }

  void Forget(const Entry& string) {
    if (thread_strings != nullptr) return thread_strings->counted.Erase(HashOf(string.text), string);
    const Lock lock(*this);
    counted_.Erase(HashOf(string.text), string);
  }

  std::uint32_t SetKeptCount(std::uint32_t count) {
    const Lock lock(*this);
    return std::exchange(kept_count_, count);
  }

  [[nodiscard]] std::size_t size() {
    const Lock lock(*this);
    return count_.load(std::memory_order_relaxed) + counted_.size();
  }

  [[nodiscard]] int Compare(Symbol a, Symbol b) {
    if (!a.is_address() && !b.is_address()) CountUnplacedComparison();
    const Entry& left = entry(a);
    const Entry& right = entry(b);
    if (left.prefix != right.prefix) return left.prefix < right.prefix ? -1 : 1;
    return left.text.compare(right.text);
  }

 private:
  TextTable<Entry>& OwnCounted() { return thread_strings != nullptr ? thread_strings->counted : counted_; }

  // Requires: this thread has no counted string with that text.
  Symbol FindOrCount(std::uint64_t hash, std::string_view text, std::uint32_t kept_count) {
    if (count_.load(std::memory_order_relaxed) < kept_count) return Keep(hash, text);
    if (const std::optional<std::uint32_t> index = index_of_.Find(hash, IsEntryOf{*this, text}))
      return Symbol(*index);
    auto made = std::make_unique<Entry>();
    const Symbol symbol = SymbolOf(*made);
    if (!symbol.is_address()) return Keep(hash, text);  // so low in memory that it would be taken for a number
    Write(*made, text);
    made->references = 0;
    OwnCounted().Insert(hash, std::move(made));
    return symbol;
  }

  void CountUnplacedComparison() {
    const TextPlaces* places = text_places.load(std::memory_order_acquire);
    // Sorting pays once there were more comparisons than there are texts, and a good part of them has no place.
    const std::uint32_t count = count_.load(std::memory_order_acquire);
    const std::size_t placed = places == nullptr ? 0 : places->size();
    if (count > placed + placed / 4 && unplaced_comparisons_.fetch_add(1, std::memory_order_relaxed) > count)
      SortPlaces();
  }

  struct Lock {
    explicit Lock(SymbolTable& locked) : table(locked) {
      while (table.is_locked_.test_and_set(std::memory_order_acquire)) table.is_locked_.wait(true);
    }
    ~Lock() {
      table.is_locked_.clear(std::memory_order_release);
      table.is_locked_.notify_one();
    }
    Lock(const Lock&) = delete;
    Lock& operator=(const Lock&) = delete;
    SymbolTable& table;
  };
  struct IsEntryOf {
    const SymbolTable& table;
    std::string_view text;
    bool operator()(std::uint32_t index) const { return table.entry(index).text == text; }
  };

  SymbolTable() { (void)Keep(HashOf(""), ""); }

  [[nodiscard]] const Entry& entry(std::uint32_t index) const {
    const auto block = static_cast<std::size_t>(std::bit_width(index + 1) - 1);
    return blocks_[block].load(std::memory_order_acquire)[index + 1 - (std::uint32_t{1} << block)];
  }
  static Symbol SymbolOf(const Entry& counted) { return Symbol(reinterpret_cast<std::uintptr_t>(&counted)); }
  static std::uint64_t HashOf(std::string_view text) { return std::hash<std::string_view>()(text); }
  static void Write(Entry& entry, std::string_view text) {
    entry.text = text;
    for (std::size_t i = 0; i < sizeof entry.prefix; ++i)
      entry.prefix = entry.prefix << 8U | (i < text.size() ? static_cast<unsigned char>(text[i]) : 0U);
    entry.hash = 0xcbf29ce484222325ULL;  // FNV-1a: the same on every machine
    for (const char c : text) entry.hash = (entry.hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
  }

  // A counted string gets a number, too, but values know it by its address.
  Symbol Keep(std::uint64_t hash, std::string_view text) {
    const std::uint32_t index = index_of_.IdOf(hash, IsEntryOf{*this, text}, [&] { Add(text); });
    Entry* const counted = OwnCounted().Find(hash, text);
    if (counted == nullptr) return Symbol(index);
    counted->references = Counted::kFrozen;
    counted->index = index;
    return SymbolOf(*counted);
  }

  void Add(std::string_view text) {
    const std::uint32_t index = count_.load(std::memory_order_relaxed);
    const auto block = static_cast<std::size_t>(std::bit_width(index + 1) - 1);
    const std::uint32_t first = (std::uint32_t{1} << block) - 1;
    if (index == first) {
      owned_[block] = std::make_unique<Entry[]>(std::size_t{1} << block);
      blocks_[block].store(owned_[block].get(), std::memory_order_release);
    }
    Entry& entry = owned_[block][index - first];
    Write(entry, text);
    entry.index = index;
    count_.store(index + 1, std::memory_order_release);
  }

  void SortPlaces() {
    const Lock lock(*this);
    const std::uint32_t count = count_.load(std::memory_order_relaxed);
    const TextPlaces* known = text_places.load(std::memory_order_relaxed);
    if (known != nullptr && count <= known->size() + known->size() / 4) return;
    TextPlaces order(count);
    std::iota(order.begin(), order.end(), 0U);
    std::sort(order.begin(), order.end(),
              [this](std::uint32_t a, std::uint32_t b) { return entry(a).text < entry(b).text; });
    auto places = std::make_unique<TextPlaces>(count);
    for (std::uint32_t i = 0; i < count; ++i) (*places)[order[i]] = i;
    text_places.store(places.get(), std::memory_order_release);
    sorted_.push_back(std::move(places));  // others may still read the one before
    unplaced_comparisons_.store(0, std::memory_order_relaxed);
  }

  std::array<std::atomic<Entry*>, 32> blocks_{};
  std::array<std::unique_ptr<Entry[]>, 32> owned_;
  std::atomic<std::uint32_t> count_ = 0;
  std::vector<std::unique_ptr<const TextPlaces>> sorted_;
  std::atomic<std::size_t> unplaced_comparisons_ = 0;
  IdTable index_of_;
  std::uint32_t kept_count_ = UINT32_MAX;
  TextTable<Entry> counted_;
  std::atomic_flag is_locked_;
};

const std::string& Symbol::text() const { return SymbolTable::Get().entry(*this).text; }

std::uint32_t Symbol::index() const {
  return is_address() ? SymbolTable::Get().entry(*this).index : static_cast<std::uint32_t>(bits_);
}

Symbol Intern(std::string_view text) { return SymbolTable::Get().Intern(text); }

int CompareUnplaced(Symbol a, Symbol b) { return SymbolTable::Get().Compare(a, b); }

std::uint64_t TextHash(Symbol symbol) { return SymbolTable::Get().entry(symbol).hash; }

CountedStrings::CountedStrings(std::uint32_t kept_count)
    : outer_kept_count_(SymbolTable::Get().SetKeptCount(kept_count)) {}

CountedStrings::~CountedStrings() { (void)SymbolTable::Get().SetKeptCount(outer_kept_count_); }

std::size_t CountedStrings::TableSize() { return SymbolTable::Get().size(); }

Symbol CountedStrings::Find(std::string_view text) { return SymbolTable::Get().Find(text); }

void CountedStrings::Forget(const Counted* string) {
  SymbolTable::Get().Forget(*static_cast<const SymbolTable::Entry*>(string));
}

}  // namespace kelpie::eval
