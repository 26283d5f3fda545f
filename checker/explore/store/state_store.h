// The states that an exploration found, whole, in the order they were found.
//
//   StateStore store(variable_count);
//   StateStore::Probe probe;
//   if (!store.Find(probe, state, parent, &parent_state)) ... probe.row ... store.Add(probe, state, parent, level);
//
// A state is a row of numbers of interned values (value_table.h): states are compared exactly, by
// comparing rows. Memory: 4 bytes a variable and 24 to 40 bytes a state, and each distinct value once.
// Cost of Find: O(variables) for those that differ from the parent's. Where there is one variable, a state lies where
// its value does, and there is no table of states to look at.
//
// Threads: a store for several has them find and add between BeginWork and EndWork, each with a probe of its own. What
// they find and add are places; a new one waits for its number, which one thread gives by Number in the order that is
// wanted, also while the others are at work. Elsewhere a state's place is its number. Where states have keys, new ones
// wait in waiting(), and are kept while nobody is at work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/eval/eval_error.h"
#include "checker/explore/cache/predicate_memo.h"
#include "checker/explore/store/key_table.h"
#include "checker/explore/store/large_table.h"
#include "checker/explore/store/row_hash.h"
#include "checker/explore/store/state_order.h"
#include "checker/explore/store/value_table.h"
#include "checker/explore/store/waiting_rows.h"

namespace kelpie::explore {

[[nodiscard]] inline eval::EvalError ErrorOf(const SpillFailure& failure) {
  return {eval::ErrorKind::kFile, failure.what(), {}, "give --spill a directory with more room", {}};
}

// The distinct states in the order they were found, with who found them.
class StateStore {
 public:
  // `key_width`: of how many values keys are; 0: states are their own.
  explicit StateStore(std::size_t width, std::size_t thread_count = 1, std::size_t key_width = 0)
      : width_(width),
        stride_(width + (thread_count > 1 ? 1 : 0)),
        values_(thread_count, true),
        order_(thread_count > 1, &memory_),
        rows_(&memory_),
        numbers_(thread_count > 1, &memory_),
        has_keys_(key_width > 0),
        keys_(key_width, &memory_),
        waiting_(width, key_width),
        of_threads_(thread_count) {}
  StateStore(const StateStore&) = delete;
  StateStore& operator=(const StateStore&) = delete;

  // What was looked for last, and where it belongs.
  struct Probe {
    std::vector<std::uint32_t> row;      // numbers of the state's values; kNoNumber: the value never came up
    std::vector<std::uint32_t> key_row;  // the same of its key, where there are keys
    std::uint32_t tag = 0;               // of the row, when all of its values have numbers
    std::size_t end = 0;                 // where the search ended
    std::size_t key_end = 0;             // and that for its key
    bool is_located = false;             // and the row belongs there
    std::uint32_t found = kNoParent;     // the place of the state
    bool is_other = false;               // found by its key: that is another state
    std::size_t thread = 0;              // whose probe it is
  };

  // Is the state known? `parent_state` is the state of `parent`: what is the same object there
  // has its number already.
  bool Find(Probe& probe, const eval::State& state, std::uint32_t parent, const eval::State* parent_state) const {
    return NumberRow(probe, state, parent, parent_state) && Locate(probe);
  }
  // The same of a row of values that have numbers, and its tag. Rows that are looked for at a time are told twice
  // before, so that memory has what is looked at when it is: first all of them by Expect, then by ExpectRow.
  bool FindRow(Probe& probe, std::span<const std::uint32_t> row, std::uint32_t tag) const {
    if (states_are_values()) {
      probe.found = row[0];
      return true;
    }
    probe.found = numbers_.Find(
        tag, [&](std::uint32_t place) { return IsRow(RowAt(place), row); }, &probe.end);
    if (probe.found != kNoParent) return true;
    probe.row.assign(row.begin(), row.end());
    probe.tag = tag;
    probe.is_located = true;
    return false;
  }
  void Expect(std::uint32_t tag) const { numbers_.Expect(tag); }
  // The same of a state's number, where the state is its value and there are several threads.
  void ExpectNumber(std::uint32_t place) const { __builtin_prefetch(RowAt(place)); }
  void ExpectRow(std::uint32_t tag) const {
    const std::uint32_t place = numbers_.First(tag);
    if (place != kNoParent) __builtin_prefetch(RowAt(place));
  }
  // The same as Find, and what is equal to a value of the store becomes that object.
  bool FindShared(Probe& probe, eval::State& state, std::uint32_t parent, const eval::State* parent_state) const {
    bool is_numbered = NumberRow(probe, state, parent, parent_state);
    for (std::size_t slot = 0; slot < width_; ++slot) {
      if (probe.row[slot] == kNoNumber) continue;
      const eval::Value& shared = values_.value(probe.row[slot]);
      if (!shared.is_same_object(state[slot])) state[slot] = shared;
    }
    return is_numbered && Locate(probe);
  }
  // Is a state of this key known? Requires: the probe has looked for the state, and has the numbers of the key's values
  // as far as who asks knows them.
  bool FindKey(Probe& probe, const eval::State& key) const {
    bool is_numbered = true;
    for (std::size_t i = 0; i < key.size(); ++i) {
      std::uint32_t& number = probe.key_row[i];
      if (number == kNoNumber) number = values_.Find(key[i]).value_or(kNoNumber);
      is_numbered = is_numbered && number != kNoNumber;
    }
    return is_numbered && FindKeyRow(probe);
  }
  // Gives numbers to the values of a new state before it is judged, so that it is known what stands where: most of what
  // new states have was met before. The values of states that the constraints cut off are kept for nothing
  // else, so that there may be only so many. They become the store's objects. Requires: the probe found it not
  // to be known.
  void NumberNew(Probe& probe, eval::State& state) {
    constexpr std::size_t kSpareValues = std::size_t{1} << 16;
    const std::size_t count = is_at_work_ ? value_count_before_ : value_count();
    if (count > kSpareValues + 4 * (is_at_work_ ? size_before_ : size())) return;
    for (std::size_t slot = 0; slot < width_; ++slot) {
      if (probe.row[slot] != kNoNumber) continue;
      probe.row[slot] = values_.Intern(state[slot], probe.thread);
      const eval::Value& shared = values_.value(probe.row[slot]);
      if (!shared.is_same_object(state[slot])) state[slot] = shared;
    }
  }
  // Adds what the probe found not to be known, with nothing added by this thread in between. In a store for several it
  // waits for its number then, and may be what another one has added meanwhile.
  void Add(Probe& probe, const eval::State& state, std::uint32_t parent, std::uint32_t level) {
    if (!probe.is_located) {
      NumberRest(probe, probe.row, state);
      if (!states_are_values() && Locate(probe)) return;
    }
    if (is_shared() && states_are_values()) {
      probe.found = probe.row[0];
      if (!is_at_work_) MakeRowsOfValues();
    } else if (is_shared()) {
      AddRow(probe);
    } else {
      Insert(probe, parent, level, !states_are_values());
    }
  }
  // Gives numbers to all values of a state and its key, which the probe looked for.
  void NumberKeyed(Probe& probe, const eval::State& state, const eval::State& key) {
    NumberRest(probe, probe.row, state);
    NumberRest(probe, probe.key_row, key);
  }
  // Of a row whose key the probe has as well: true when no state of that key was known. Requires: no thread is at work.
  // In a store for several it waits for its number then, and has one key for good.
  bool PutKeyedRow(Probe& probe, std::uint32_t parent, std::uint32_t level) {
    if (FindKeyRow(probe)) return false;
    const bool has_other_key = Locate(probe);
    if (is_shared()) {
      AddRow(probe);
    } else {
      Insert(probe, parent, level, !has_other_key);
    }
    keys_.Add(probe.key_end, probe.key_row, probe.found);
    return true;
  }
  // The same while threads are at work: it waits for who merges, as what was found by its way from state `from`.
  std::uint32_t Wait(const Probe& probe, std::uint32_t from) { return waiting_.Add(probe.row, probe.key_row, from); }
  // Both in one: true when no state of that key was known; null: the state itself.
  bool Put(Probe& probe, const eval::State& state, const eval::State* key, std::uint32_t parent,
           const eval::State* parent_state, std::uint32_t level) {
    if (key == nullptr) {
      if (Find(probe, state, parent, parent_state)) return false;
      Add(probe, state, parent, level);
    } else {
      (void)NumberRow(probe, state, parent, parent_state);
      probe.key_row.assign(key->size(), kNoNumber);
      if (FindKey(probe, *key)) return false;
      NumberKeyed(probe, state, *key);
      return PutKeyedRow(probe, parent, level);
    }
    return true;
  }

  // --- several threads
  [[nodiscard]] WaitingRows& waiting() { return waiting_; }
  [[nodiscard]] bool is_shared() const { return of_threads_.size() > 1; }
  [[nodiscard]] bool is_at_work() const { return is_at_work_; }
  // Has the state at this place a number?
  [[nodiscard]] bool is_numbered(std::uint32_t place) const { return !is_shared() || NumberAt(place) != kNoParent; }
  // Its number, or kNoParent.
  [[nodiscard]] std::uint32_t NumberAt(std::uint32_t place) const {
    if (!is_shared()) return place;
    return std::atomic_ref(const_cast<std::uint32_t&>(RowAt(place)[width_])).load(std::memory_order_relaxed);
  }
  // The threads start, with room for so many states and values more, which they make together; they have stopped.
  void BeginWork(std::size_t room, const Executor& execute = {});
  void EndWork() {
    is_at_work_ = false;
    values_.EndWork();
  }
  // The next number for what was added at a place, if it has none: true. And its number.
  std::pair<bool, std::uint32_t> Number(std::uint32_t place, std::uint32_t parent, std::uint32_t level) {
    std::uint32_t number = NumberAt(place);
    if (number != kNoParent) return {false, number};
    number = order_.Add(parent, level, place);
    std::atomic_ref(rows_[place * stride_ + width_]).store(number, std::memory_order_relaxed);
    return {true, number};
  }

  // The numbers of a state's values.
  [[nodiscard]] std::span<const std::uint32_t> row(std::uint32_t i) const { return {RowAt(order_.place(i)), width_}; }

  // Of states and values, the same in every run; what lies in files does not count. Requires: no thread is at work.
  [[nodiscard]] std::size_t memory_bytes() const;
  [[nodiscard]] std::size_t spilled_bytes() const { return memory_.file_bytes(); }
  [[nodiscard]] bool is_in_files() const { return memory_.is_in_files(); }
  // Tables that are large, or become so, lie in files of this directory from now on: the system keeps of them in memory
  // what there is room for. Values stay in memory. An error: it cannot be. Later SpillFailure may be thrown by Add.
  [[nodiscard]] std::optional<eval::EvalError> MoveToFiles(const std::string& directory);

  // By number: is the value one of a state, or of its key? Requires: all that threads found has been merged.
  [[nodiscard]] std::vector<bool> NeededValues() const;
  // All others are gone (ValueTable::Collect, which says what has to be let go of before). Returns how many.
  std::size_t Collect(const std::vector<bool>& is_needed, const Executor& execute = {}) {
    waiting_.Clear();
    return values_.Collect(is_needed, execute);
  }

  [[nodiscard]] std::size_t size() const { return order_.size(); }
  [[nodiscard]] std::size_t value_count() const { return values_.size(); }
  [[nodiscard]] eval::State state(std::uint32_t i) const {
    eval::State state;
    Load(i, state);
    return state;
  }
  // One variable.
  [[nodiscard]] bool states_are_values() const { return width_ == 1 && !has_keys_; }
  void Load(std::uint32_t i, eval::State& state) const {
    state.resize(width_);
    const std::uint32_t* numbers = RowAt(order_.place(i));
    for (std::size_t slot = 0; slot < width_; ++slot) state[slot] = values_.value(numbers[slot]);
  }
  [[nodiscard]] const eval::Value& value(std::uint32_t number) const { return values_.value(number); }
  // So that memory has states when they are loaded: first they are told, then their values, then their objects.
  void ExpectState(std::uint32_t i) const { __builtin_prefetch(RowAt(order_.place(i))); }
  void ExpectValues(std::uint32_t i) const {
    const eval::Value* values = &values_.value(0);
    for (const std::uint32_t number : row(i)) __builtin_prefetch(values + number);
  }
  void ExpectObjects(std::uint32_t i) const {
    for (const std::uint32_t number : row(i)) {
      const eval::Value& value = values_.value(number);
      if (value.kind() >= eval::ValueKind::kSet) __builtin_prefetch(reinterpret_cast<const void*>(value.Identity()));
    }
  }
  // kNoNumber: it has none.
  [[nodiscard]] std::uint32_t NumberOf(const eval::Value& value) const {
    return values_.Find(value).value_or(kNoNumber);
  }
  [[nodiscard]] const ValueTable& values() const { return values_; }
  // The same of a collection that is not made: by its hash, and is_it(a value of that hash).
  template <typename IsIt>
  [[nodiscard]] std::uint32_t NumberBy(std::uint64_t hash, const IsIt& is_it) const {
    return values_.FindBy(hash, is_it).value_or(kNoNumber);
  }
  // The first `level` states on the way to a state that is at least at that level.
  [[nodiscard]] std::vector<eval::State> BehaviorTo(std::uint32_t i, std::uint64_t level) const;
  [[nodiscard]] std::uint32_t parent(std::uint32_t i) const { return order_.parent(i); }
  [[nodiscard]] std::uint32_t level(std::uint32_t i) const { return order_.level(i); }

 private:
  static constexpr std::uint32_t kPlacesAtOnce = 32;  // that a thread takes

  // The places that one thread writes new states to.
  struct alignas(kLine) OfThread {
    std::uint32_t next = 0;
    std::uint32_t end = 0;
    std::size_t added_count = 0;
  };

  template <typename T>
  [[nodiscard]] std::size_t TableBytes(const LargeTable<T>& table) const {
    return memory_.is_in_files() && table.bytes() >= LargeMemory::kSmallBytes ? 0 : table.bytes();
  }

  // False: a value has no number.
  bool NumberRow(Probe& probe, const eval::State& state, std::uint32_t parent, const eval::State* parent_state) const {
    bool is_numbered = true;
    const std::uint32_t* parent_row = parent_state != nullptr ? row(parent).data() : nullptr;
    probe.is_located = false;
    probe.row.resize(width_);
    for (std::size_t slot = 0; slot < width_; ++slot) {
      if (parent_state != nullptr && state[slot].is_same_object((*parent_state)[slot])) {
        probe.row[slot] = parent_row[slot];
        continue;
      }
      probe.row[slot] = values_.Find(state[slot]).value_or(kNoNumber);
      is_numbered = is_numbered && probe.row[slot] != kNoNumber;
    }
    return is_numbered;
  }
  void NumberRest(const Probe& probe, std::vector<std::uint32_t>& row, const eval::State& state) {
    for (std::size_t slot = 0; slot < row.size(); ++slot) {
      if (row[slot] == kNoNumber) row[slot] = values_.Intern(state[slot], probe.thread);
    }
  }
  // Is there a state of the probe's row? If not, the probe ends where it belongs.
  bool Locate(Probe& probe) const {
    if (states_are_values()) {
      probe.found = probe.row[0];
      return true;
    }
    probe.tag = TagOf(SumOf(probe.row));
    probe.found = numbers_.Find(
        probe.tag, [&](std::uint32_t place) { return IsRow(RowAt(place), probe.row); }, &probe.end);
    probe.is_located = probe.found == kNoParent;
    return !probe.is_located;
  }
  // The same of its key.
  bool FindKeyRow(Probe& probe) const {
    const std::uint32_t place = keys_.Find(probe.key_row, &probe.key_end);
    if (place == kNoParent) return false;
    probe.found = place;
    probe.is_other = !IsRow(RowAt(place), probe.row);
    return true;
  }
  void Insert(Probe& probe, std::uint32_t parent, std::uint32_t level, bool is_in_table) {
    probe.found = static_cast<std::uint32_t>(size());
    if (is_in_table) {
      (void)numbers_.Add(
          probe.end, probe.tag, [](std::uint32_t) { return false; }, probe.found);
    }
    (void)order_.Add(parent, level, probe.found);
    rows_.Append(probe.row.data(), width_);
    if (is_in_table) numbers_.Reserve(size() + 1);
  }
  // --- several threads
  void AddRow(Probe& probe) {
    OfThread& own = of_threads_[probe.thread];
    if (own.next == own.end) TakePlaces(own);
    std::uint32_t* row = rows_.data() + own.next * stride_;
    std::copy(probe.row.begin(), probe.row.end(), row);
    row[width_] = kNoParent;
    probe.found = numbers_.Add(
        probe.end, probe.tag, [&](std::uint32_t place) { return IsRow(RowAt(place), probe.row); }, own.next);
    if (probe.found != own.next) return;
    ++own.next;
    ++own.added_count;
    if (!is_at_work_) numbers_.Reserve(place_count_ + 1);
  }
  void TakePlaces(OfThread& own);
  void MakeRowsOfValues();

  [[nodiscard]] const std::uint32_t* RowAt(std::uint32_t place) const {
    return rows_.data() + std::size_t{place} * stride_;
  }
  [[nodiscard]] static bool IsRow(const std::uint32_t* known, std::span<const std::uint32_t> row) {
    const std::uint32_t* wanted = row.data();
    const std::uint32_t* end = wanted + row.size();
    while (wanted != end && *known == *wanted) ++known, ++wanted;
    return wanted == end;
  }

  std::size_t width_;
  std::size_t stride_;  // of rows_: of several threads, the state's number stands behind those of its values
  LargeMemory memory_;
  ValueTable values_;
  StateOrder order_;
  LargeTable<std::uint32_t> rows_;  // by place: the numbers of a state's values
  NumberTable numbers_;             // places
  bool has_keys_;
  KeyTable keys_;
  // Of several threads.
  WaitingRows waiting_;
  std::vector<OfThread> of_threads_;
  bool is_at_work_ = false;
  std::size_t value_count_before_ = 0;  // when they started
  std::size_t size_before_ = 0;
  alignas(kLine) std::uint32_t place_count_ = 0;  // that they took
};

}  // namespace kelpie::explore
