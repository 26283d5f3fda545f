#include "checker/explore/store/state_store.h"

#include "checker/base/assert.h"

namespace kelpie::explore {

std::optional<eval::EvalError> StateStore::MoveToFiles(const std::string& directory) {
  memory_.MoveToFiles(directory);
  try {
    rows().table().Move();
    order_.VisitTables([](auto& table) { table.Move(); });
    numbers_.Move();
    if (has_keys_) keys_.Move();
    values_.Move();
    value_files_.emplace(directory);
    resident_block_bytes_ = values_.block_bytes();
    return std::nullopt;
  } catch (const SpillFailure& failure) {
    memory_.MoveToFiles("");
    return ErrorOf(failure);
  }
}

void StateStore::BeginWork(std::size_t room, const Executor& execute) {
  coder().WidenColumns();
  values_.BeginWork(room, execute);
  if (has_keys_) waiting_.MakeRoom(room, execute, of_threads_.size());
  // Counted without the places that threads have taken and not used, which differ from run to run.
  std::size_t count = 0;
  for (const OfThread& own : of_threads_) count += own.added_count;
  order_.MakeRoom(count - size());
  count += room + of_threads_.size() * kPlacesAtOnce;
  rows().Resize(count);
  numbers_.Reserve(count, execute, of_threads_.size());
}

bool StateStore::Split() {
  KELPIE_ASSERT(size() > 0 && samples_.empty() && !is_at_work(), "an idle store with states is split once");
  std::vector<eval::State> states(size());
  for (std::uint32_t i = 0; i < size(); ++i) Load(i, states[i]);
  auto split = std::make_unique<Columns>(RowLayout(states), values_, is_shared(), &memory_);
  if (split->coder.layout().shape_count() == layout().shape_count()) return false;
  for (const eval::Value& value : states.front()) samples_.push_back(values_.Intern(value));
  split->rows.Resize(rows().size());
  columns_ = std::move(split);
  numbers_.Clear();
  waiting_.Reset(layout().width());
  Probe probe;
  for (std::uint32_t i = 0; i < size(); ++i) {
    Encode(probe, states[i], kNoParent, nullptr, 0);
    if (!Locate(probe)) numbers_.Add(probe.end, probe.tag, [](std::uint32_t) { return false; }, order_.place(i));
    rows().Set(order_.place(i), probe.packed);
    if (is_shared()) rows().label(order_.place(i)) = i;
  }
  return true;
}

std::size_t StateStore::memory_bytes() const {
  std::size_t bytes = values_.memory_bytes() + rows().table().bytes() + numbers_.buckets().bytes();
  const auto add = [&](const auto& table) { bytes += table.bytes(); };
  order_.VisitTables(add);
  if (has_keys_) keys_.VisitTables(add);
  return bytes - spilled_bytes();
}

std::vector<bool> StateStore::NeededValues() const {
  std::vector<bool> is_needed(values_.number_count());
  const auto need = [&is_needed](std::uint32_t number) { is_needed[number] = true; };
  std::vector<std::uint32_t> row;
  for (std::uint32_t i = 0; i < size(); ++i) {
    LoadRow(i, row);
    for (std::size_t column = 0; column < row.size(); ++column) need(coder().NumberOf(column, row[column]));
  }
  std::ranges::for_each(samples_, need);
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
  if (wanted > rows().size()) {
    if (is_at_work()) throw NoRoom();
    rows().Resize(wanted * 2);
  }
  own.next = std::atomic_ref(place_count_).fetch_add(kPlacesAtOnce, std::memory_order_relaxed);
  own.end = own.next + kPlacesAtOnce;
}

}  // namespace kelpie::explore
