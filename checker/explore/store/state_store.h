// The states that an exploration found, whole, in the order they were found.
//
//   StateStore store(variable_count);
//   StateStore::Probe probe;
//   if (!store.Find(probe, state, parent, &parent_state)) ... probe.row ... store.Add(probe, state, parent, level);
//
// A state is a row of codes (row_coder.h), and states are compared exactly, by comparing rows. At first each variable is
// one column; Split makes a column of each leaf. Memory: 1 or 5 bytes a column and 24 to 40 bytes a state, and each
// distinct leaf once.
//
// Threads: a store for several has them find and add between BeginWork and EndWork, each with a probe of its own. What
// they find and add are places; a new one waits for its number, which one thread gives by Number in the order that is
// wanted, also while the others are at work. Elsewhere a state's place is its number. Where states have keys, new ones
// wait in waiting(), and are kept while nobody is at work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/eval/eval_error.h"
#include "checker/explore/store/key_table.h"
#include "checker/explore/store/large_table.h"
#include "checker/explore/store/row_decoder.h"
#include "checker/explore/store/row_hash.h"
#include "checker/explore/store/state_order.h"
#include "checker/explore/store/value_files.h"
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
      : values_(thread_count, true, ValueTable::Parts::kShared, &memory_),
        order_(thread_count > 1, &memory_),
        columns_(std::make_unique<Columns>(RowLayout(width), values_, thread_count > 1, &memory_)),
        numbers_(thread_count > 1, &memory_),
        has_keys_(key_width > 0),
        keys_(key_width, &memory_),
        waiting_(width, key_width),
        of_threads_(thread_count) {}
  StateStore(const StateStore&) = delete;
  StateStore& operator=(const StateStore&) = delete;

  // What was looked for last, and where it belongs.
  struct Probe {
    std::vector<std::uint32_t> row;      // the codes of the state; kNoNumber: the value never came up
    std::vector<std::uint32_t> key_row;  // the numbers of its key's values, where there are keys
    PackedRows::Packed packed;
    std::vector<std::uint32_t> found_row;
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
    return Encode(probe, state, parent, parent_state, {}) && Locate(probe);
  }
  // The same of the state that these writes make of `parent`, whose row has this tag. It leaves Probe::row alone. Rows
  // that are looked for at a time are prefetched twice: first all of them by Expect, then by ExpectRow.
  bool FindChanged(Probe& probe, std::uint32_t parent, std::span<const ColumnWrite> writes, std::uint32_t tag) const {
    rows().PackChanged(order_.place(parent), writes, probe.packed);
    probe.tag = tag;
    return LocatePacked(probe);
  }
  void Expect(std::uint32_t tag) const { numbers_.Expect(tag); }
  void ExpectRow(std::uint32_t tag) const {
    const std::uint32_t place = numbers_.First(tag);
    if (place != kNoParent) rows().Prefetch(place);
  }
  // The same as Find, and a variable that is equal to a value of the store becomes that object. `interns`: new values
  // get codes, also if the state is never added.
  bool FindShared(Probe& probe, eval::State& state, std::uint32_t parent, const eval::State* parent_state,
                  bool interns = false) {
    const bool is_coded = Encode(probe, state, parent, parent_state, interns ? probe.thread : RowCoder::Interner());
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      if (parent_state != nullptr && state[slot].is_same_object((*parent_state)[slot])) continue;
      const Shape& shape = layout().shape(slot);
      if (shape.is_leaf() && probe.row[shape.first] != kNoNumber)
        state[slot] = coder().ValueOf(shape.first, probe.row[shape.first]);
    }
    return is_coded && Locate(probe);
  }
  // Is a state of this key known? Requires: the probe has looked for the state.
  bool FindKey(Probe& probe, const eval::State& key) const {
    probe.key_row.clear();
    for (const eval::Value& value : key) probe.key_row.push_back(values_.Find(value).value_or(kNoNumber));
    return std::ranges::count(probe.key_row, kNoNumber) == 0 && FindKeyRow(probe);
  }
  // Adds what the probe found not to be known, with nothing added by this thread in between. In a store for several it
  // waits for its number then, and may be what another one has added meanwhile.
  void Add(Probe& probe, const eval::State& state, std::uint32_t parent, std::uint32_t level) {
    if (!probe.is_located) {
      InternRest(probe, state);
      if (Locate(probe)) return;
    }
    AddLocated(probe, parent, level);
  }
  // Requires: Probe::is_located.
  void AddLocated(Probe& probe, std::uint32_t parent, std::uint32_t level) {
    if (is_shared()) return AddRow(probe);
    Insert(probe, parent, level, true);
  }
  // Gives numbers to all values of a state and its key, which the probe looked for.
  void NumberKeyed(Probe& probe, const eval::State& state, const eval::State& key) {
    InternRest(probe, state);
    for (std::size_t i = 0; i < key.size(); ++i) {
      if (probe.key_row[i] == kNoNumber) probe.key_row[i] = values_.Intern(key[i], probe.thread);
    }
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
      (void)Encode(probe, state, parent, parent_state, {});
      if (FindKey(probe, *key)) return false;
      NumberKeyed(probe, state, *key);
      return PutKeyedRow(probe, parent, level);
    }
    return true;
  }

  // --- several threads
  [[nodiscard]] WaitingRows& waiting() { return waiting_; }
  [[nodiscard]] bool is_shared() const { return of_threads_.size() > 1; }
  [[nodiscard]] bool is_at_work() const { return values_.is_at_work(); }
  // Has the state at this place a number?
  [[nodiscard]] bool is_numbered(std::uint32_t place) const { return !is_shared() || NumberAt(place) != kNoParent; }
  // Its number, or kNoParent.
  [[nodiscard]] std::uint32_t NumberAt(std::uint32_t place) const {
    if (!is_shared()) return place;
    return std::atomic_ref(rows().label(place)).load(std::memory_order_relaxed);
  }
  // The threads start, with room for so many states and values more, which they make together; they have stopped.
  void BeginWork(std::size_t room, const Executor& execute = {});
  void EndWork() { values_.EndWork(); }
  // The next number for what was added at a place, if it has none: true. And its number.
  std::pair<bool, std::uint32_t> Number(std::uint32_t place, std::uint32_t parent, std::uint32_t level) {
    std::uint32_t number = NumberAt(place);
    if (number != kNoParent) return {false, number};
    number = order_.Add(parent, level, place);
    std::atomic_ref(rows().label(place)).store(number, std::memory_order_relaxed);
    return {true, number};
  }

  [[nodiscard]] RowCoder& coder() const { return columns_->coder; }
  [[nodiscard]] const RowLayout& layout() const { return coder().layout(); }
  void LoadRow(std::uint32_t i, std::vector<std::uint32_t>& row) const { rows().Unpack(order_.place(i), row); }
  // Stores all states again, in the layout that they have in common. The old coder and its codes are void then. False:
  // there is nothing to split. Requires: all that threads found has been merged, and no variable is split yet.
  bool Split();

  // Of states and values, the same in every run; what lies in files does not count. Requires: no thread is at work.
  [[nodiscard]] std::size_t memory_bytes() const;
  [[nodiscard]] std::size_t growth_bytes() const { return is_in_files() ? 0 : numbers_.GrowthBytes(size()); }
  [[nodiscard]] std::size_t spilled_bytes() const {
    return memory_.file_bytes() + values_.block_bytes() - std::min(values_.block_bytes(), resident_block_bytes_);
  }
  [[nodiscard]] bool is_in_files() const { return memory_.is_in_files(); }
  // Tables that are large, or become so, lie in files of this directory from now on: the system keeps of them in memory
  // what there is room for. So do new values. An error: it cannot be. Later SpillFailure may be thrown by Add.
  [[nodiscard]] std::optional<eval::EvalError> MoveToFiles(const std::string& directory);

  // By number: is the value one of a state, or of its key? Requires: all that threads found has been merged.
  [[nodiscard]] std::vector<bool> NeededValues() const;
  // All others are gone (ValueTable::Collect, which says what has to be let go of before). Returns how many.
  std::size_t Collect(const std::vector<bool>& is_needed, const Executor& execute = {}) {
    waiting_.Clear();
    coder().KeepOnly(is_needed);
    columns_->decoder.emplace(coder());
    return values_.Collect(is_needed, execute);
  }

  [[nodiscard]] std::size_t size() const { return order_.size(); }
  [[nodiscard]] std::size_t value_count() const { return values_.size(); }
  [[nodiscard]] eval::State state(std::uint32_t i) const {
    eval::State state;
    Load(i, state);
    return state;
  }
  // Threads: state, Load and Decode belong to the one that merges.
  void Load(std::uint32_t i, eval::State& state) const {
    LoadRow(i, columns_->loaded);
    Decode(columns_->loaded, state);
  }
  void Decode(Row row, eval::State& state) const { columns_->decoder->Decode(row, state); }
  [[nodiscard]] const eval::Value& value(std::uint32_t number) const { return values_.value(number); }
  void ExpectState(std::uint32_t i) const { rows().Prefetch(order_.place(i)); }
  [[nodiscard]] const ValueTable& values() const { return values_; }
  // The first `level` states on the way to a state that is at least at that level.
  [[nodiscard]] std::vector<eval::State> BehaviorTo(std::uint32_t i, std::uint64_t level) const;
  [[nodiscard]] std::uint32_t parent(std::uint32_t i) const { return order_.parent(i); }
  [[nodiscard]] std::uint32_t level(std::uint32_t i) const { return order_.level(i); }
  [[nodiscard]] std::uint32_t LevelAfter(std::uint32_t i) const { return i == kNoParent ? 1 : level(i) + 1; }

 private:
  static constexpr std::uint32_t kPlacesAtOnce = 32;  // that a thread takes

  // The places that one thread writes new states to.
  struct alignas(kLine) OfThread {
    std::uint32_t next = 0;
    std::uint32_t end = 0;
    std::size_t added_count = 0;
  };

  // All that depends on the layout.
  struct Columns {
    Columns(RowLayout layout, ValueTable& values, bool is_shared, LargeMemory* memory)
        : rows(layout.width(), is_shared, memory), coder(std::move(layout), values, rows), decoder(coder) {}
    PackedRows rows;  // by place; with several threads, the label is the number of the state
    RowCoder coder;
    std::optional<RowDecoder> decoder;
    std::vector<std::uint32_t> loaded;
  };
  [[nodiscard]] PackedRows& rows() const { return columns_->rows; }

  // False: a value has no code.
  bool Encode(Probe& probe, const eval::State& state, std::uint32_t parent, const eval::State* parent_state,
              RowCoder::Interner interner) const {
    probe.is_located = false;
    probe.row.resize(layout().width());
    if (parent_state != nullptr) LoadRow(parent, probe.row);
    bool is_coded = true;
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      const eval::Value* const before = parent_state != nullptr ? &(*parent_state)[slot] : nullptr;
      if (before == nullptr || !before->is_same_object(state[slot]))
        is_coded = coder().Encode(slot, state[slot], before, interner, probe.row.data()) && is_coded;
    }
    return is_coded;
  }
  void InternRest(Probe& probe, const eval::State& state) {
    for (std::size_t column = 0; column < probe.row.size(); ++column) {
      const std::uint32_t slot = layout().slot_of(column);
      if (probe.row[column] == kNoNumber) coder().Encode(slot, state[slot], nullptr, probe.thread, probe.row.data());
    }
  }
  // Is there a state of the probe's row? If not, the probe ends where it belongs.
  bool Locate(Probe& probe) const {
    rows().Pack(probe.row, probe.packed);
    probe.tag = TagOf(SumOf(probe.row));
    return LocatePacked(probe);
  }
  bool LocatePacked(Probe& probe) const {
    probe.found = numbers_.Find(
        probe.tag, [&](std::uint32_t place) { return rows().Has(place, probe.packed); }, &probe.end);
    probe.is_located = probe.found == kNoParent;
    return !probe.is_located;
  }
  // The same of its key.
  bool FindKeyRow(Probe& probe) const {
    const std::uint32_t place = keys_.Find(probe.key_row, &probe.key_end);
    if (place == kNoParent) return false;
    probe.found = place;
    rows().Unpack(place, probe.found_row);
    probe.is_other = probe.found_row != probe.row;
    return true;
  }
  void Insert(Probe& probe, std::uint32_t parent, std::uint32_t level, bool is_in_table) {
    probe.found = static_cast<std::uint32_t>(size());
    if (is_in_table) {
      (void)numbers_.Add(
          probe.end, probe.tag, [](std::uint32_t) { return false; }, probe.found);
    }
    (void)order_.Add(parent, level, probe.found);
    rows().Resize(size());
    rows().Set(probe.found, probe.packed);
    if (is_in_table) numbers_.Reserve(size() + 1);
  }
  // --- several threads
  void AddRow(Probe& probe) {
    OfThread& own = of_threads_[probe.thread];
    if (own.next == own.end) TakePlaces(own);
    rows().Set(own.next, probe.packed);
    rows().label(own.next) = kNoParent;
    probe.found = numbers_.Add(
        probe.end, probe.tag, [&](std::uint32_t place) { return rows().Has(place, probe.packed); }, own.next);
    if (probe.found != own.next) return;
    ++own.next;
    ++own.added_count;
    if (!is_at_work()) numbers_.Reserve(place_count_ + 1);
  }
  void TakePlaces(OfThread& own);

  LargeMemory memory_;
  std::optional<ValueFiles> value_files_;
  std::size_t resident_block_bytes_ = SIZE_MAX;  // of the values from before value_files_
  ValueTable values_;
  StateOrder order_;
  std::unique_ptr<Columns> columns_;
  std::vector<std::uint32_t> samples_;  // the numbers of the values that the shapes refer to
  NumberTable numbers_;                 // places
  bool has_keys_;
  KeyTable keys_;
  // Of several threads.
  WaitingRows waiting_;
  std::vector<OfThread> of_threads_;
  alignas(kLine) std::uint32_t place_count_ = 0;  // that they took
};

}  // namespace kelpie::explore
