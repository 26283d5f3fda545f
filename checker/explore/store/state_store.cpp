#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

std::optional<eval::EvalError> StateStore::MoveToFiles(const std::string& directory) {
  memory_.MoveToFiles(directory);
  try {
    rows_.Move();
    order_.VisitTables([](auto& table) { table.Move(); });
    numbers_.Move();
    if (has_keys_) keys_.Move();
    return std::nullopt;
  } catch (const SpillFailure& failure) {
    memory_.MoveToFiles("");
    return ErrorOf(failure);
  }
}

void StateStore::BeginWork(std::size_t room, const Executor& execute) {
  value_count_before_ = value_count();
  size_before_ = size();
  values_.BeginWork(room, execute);
  if (has_keys_) waiting_.MakeRoom(room, execute, of_threads_.size());
  if (states_are_values()) {
    MakeRowsOfValues();
    order_.MakeRoom(value_count() - size());
  } else {
    // Counted without the places that threads have taken and not used, which differ from run to run.
    std::size_t count = 0;
    for (const OfThread& own : of_threads_) count += own.added_count;
    order_.MakeRoom(count - size());
    count += room + of_threads_.size() * kPlacesAtOnce;
    if (count * stride_ > rows_.size()) rows_.resize(count * stride_);
    numbers_.Reserve(count, execute, of_threads_.size());
  }
  is_at_work_ = true;
}

std::size_t StateStore::memory_bytes() const {
  std::size_t bytes = values_.memory_bytes() + TableBytes(rows_) + TableBytes(numbers_.buckets());
  const auto add = [&](const auto& table) { bytes += TableBytes(table); };
  order_.VisitTables(add);
  if (has_keys_) keys_.VisitTables(add);
  return bytes;
}

std::vector<bool> StateStore::NeededValues() const {
  std::vector<bool> is_needed(values_.number_count());
  const auto need = [&is_needed](std::uint32_t number) { is_needed[number] = true; };
  const std::size_t place_count = is_shared() ? place_count_ : size();
  for (std::uint32_t place = 0; place < place_count; ++place) {
    // Threads have taken places that they did not use.
    const bool is_state = std::none_of(of_threads_.begin(), of_threads_.end(),
                                       [place](const OfThread& own) { return own.next <= place && place < own.end; });
    if (is_state) std::for_each_n(RowAt(place), width_, need);
  }
  if (has_keys_) keys_.VisitNumbers(need);
  return is_needed;
}

std::vector<eval::State> StateStore::BehaviorTo(std::uint32_t i, std::uint64_t level) const {
  std::vector<eval::State> states(level);
  for (std::uint32_t at = i; level > 0 && at != kNoParent; at = parent(at)) {
    if (this->level(at) <= level) states[this->level(at) - 1] = state(at);
  }
  return states;
}

void StateStore::TakePlaces(OfThread& own) {
  const std::size_t wanted =
      std::atomic_ref(place_count_).load(std::memory_order_relaxed) + of_threads_.size() * kPlacesAtOnce;
  if (wanted * stride_ > rows_.size()) {
    if (is_at_work_) throw NoRoom();
    rows_.resize(wanted * 2 * stride_);
  }
  own.next = std::atomic_ref(place_count_).fetch_add(kPlacesAtOnce, std::memory_order_relaxed);
  own.end = own.next + kPlacesAtOnce;
}

// A value that has no state yet is a state without a number.
void StateStore::MakeRowsOfValues() {
  const std::size_t wanted = values_.room();
  auto place = static_cast<std::uint32_t>(rows_.size() / stride_);
  if (wanted <= place) return;
  rows_.resize(wanted * stride_);
  for (; place < wanted; ++place) {
    rows_[place * stride_] = place;
    rows_[place * stride_ + width_] = kNoParent;
  }
}

}  // namespace kelpie::explore
