#include "checker/eval/incremental/margins.h"

#include <algorithm>

#include "checker/eval/scopes.h"
#include "checker/value/function_changes.h"

namespace kelpie::eval {

namespace {

constexpr std::uint64_t kAnywhere = UINT64_MAX;

std::uint64_t AddUpTo(std::uint64_t a, std::uint64_t b) { return a > kAnywhere - b ? kAnywhere : a + b; }
std::uint64_t MultiplyUpTo(std::uint64_t a, std::uint64_t b) {
  std::uint64_t product = 0;
  return __builtin_mul_overflow(a, b, &product) ? kAnywhere : product;
}

// Differences of numbers of 64 bits do not fit them with a sign.
std::uint64_t Distance(std::int64_t low, std::int64_t high) {
  return static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low);
}
std::uint64_t Below(std::int64_t value) { return Distance(INT64_MIN, value); }
std::uint64_t Above(std::int64_t value) { return Distance(value, INT64_MAX); }

void Narrow(Margin& margin, std::int64_t value, const Room& room) {
  if (room.down < Below(value)) margin.low = std::max(margin.low, value - static_cast<std::int64_t>(room.down));
  if (room.up < Above(value)) margin.high = std::min(margin.high, value + static_cast<std::int64_t>(room.up));
}

// Functions that are one block, all of integers.
constexpr std::size_t kItemsMax = 256;
bool IsNumbers(const Value& value) {
  if (!value.is_function() || value.size() == 0 || value.size() > kItemsMax) return false;
  std::size_t count = 0;
  while (count < value.size() && value.item(count).is_int()) ++count;
  return count == value.size();
}

}  // namespace

bool Margins::IsWithin(const Moving& moving, const Value& before, const Value& after) const {
  if (after.is_int()) return before.is_int() && moving.margins.size() == 1 && moving.margins[0].Has(after.as_int());
  if (!HaveOneDomain(before, after) || moving.margins.size() != after.size()) return false;
  for (std::size_t i = 0; i < after.size(); ++i) {
    const Value& item = after.item(i);
    if (!item.is_int() || !moving.margins[i].Has(item.as_int())) return false;
  }
  return true;
}

Moves Margins::Since(const State& known, const State& state, std::uint64_t changed) const {
  Moves moves;
  ForEachVariable(changed, state.size(), [&](std::uint32_t slot) {
    if (state[slot].is_same_object(known[slot])) return;
    const std::uint32_t at = moving_at_[slot];
    if (at != 0 && is_made_ && IsWithin(moving_[at - 1], known[slot], state[slot])) return;
    moves.outside |= VariableBit(slot);
    moves.has_left = moves.has_left || at != 0;
  });
  return moves;
}

bool Margins::MayLeaveOut(const Compiled& compiled, const Moves& moves) const {
  return is_made_ && compiled.comparisons != nullptr && compiled.comparisons->is_complete &&
         (compiled.comparisons->variables & moves.outside) == 0;
}

void Margins::CountMoved(const State& known, const State& state) {
  ++looked_count_;
  for (std::uint32_t slot = 0; slot < state.size(); ++slot) {
    const Value& before = known[slot];
    const Value& after = state[slot];
    if (before.is_same_object(after)) continue;
    bool has_moved = before.is_int() && after.is_int();
    if (IsNumbers(before) && IsNumbers(after) && before.size() == after.size()) {
      std::size_t changed_count = 0;
      for (std::size_t i = 0; i < after.size(); ++i)
        changed_count += before.item(i).is_same_object(after.item(i)) ? 0 : 1;
      has_moved = changed_count * 2 > after.size();
    }
    moved_counts_[slot] += has_moved ? 1 : 0;
  }
}

bool Margins::Follow(const State& known, const State& state) {
  constexpr std::uint64_t kFirstChoice = 64;
  constexpr std::uint64_t kOneOf = 16;  // so many steps has to move what moves
  // Steps are sampled, later more rarely; by a prime, so that a trace of rounds is not always met in one phase.
  constexpr std::uint64_t kEarlySteps = 4096;
  constexpr std::uint64_t kEarlyGap = 16;
  constexpr std::uint64_t kLateGap = 127;
  ++step_count_;
  const bool is_sampled = step_count_ < kEarlySteps ? step_count_ % kEarlyGap == 0 : step_count_ % kLateGap == 0;
  if (step_count_ <= kFirstChoice || is_sampled) CountMoved(known, state);
  if (step_count_ != next_choice_) return false;
  next_choice_ *= 16;
  moving_.clear();
  moving_at_.assign(moving_at_.size(), 0);
  for (std::uint32_t slot = 0; slot < moved_counts_.size(); ++slot) {
    if (moved_counts_[slot] * kOneOf < looked_count_) continue;
    moving_.push_back({slot, {}});
    moving_at_[slot] = static_cast<std::uint32_t>(moving_.size());
  }
  is_made_ = false;
  return true;
}

std::vector<bool> Margins::IsMoving() const {
  std::vector<bool> is_moving;
  for (const std::uint32_t at : moving_at_) is_moving.push_back(at != 0);
  return is_moving;
}

void Margins::Open(const State& state) {
  for (Moving& moving : moving_) {
    const Value& value = state[moving.slot];
    moving.margins.assign(value.is_int() ? 1 : IsNumbers(value) ? value.size() : 0, Margin());
  }
  is_made_ = true;
  // Where comparisons change all the time, finding out what they say costs more than it saves. That may pass: a clock
  // that has just begun is near to everything.
  constexpr std::uint64_t kMadeMax = 64;
  if (++made_count_ < kMadeMax) return;
  if (made_count_ * 4 > step_count_ - counted_from_) {
    Interrupt();
    counted_from_ = resting_until_ = step_count_ + rest_;
    rest_ *= 2;
  } else {
    counted_from_ = step_count_;
  }
  made_count_ = 0;
}

// --- what the comparisons of a predicate leave of the margins

// The value of a node may become so much lower and higher: what does that leave to what moves in it?
void Machine::NarrowBelow(NodeId id, const Room& room, Value* f) {
  const std::vector<bool>& moves = now_.compiled->comparisons->moves;
  if (!moves[id]) return;
  const Node& node = nodes_[id];
  switch (node.op) {
    case Opcode::kInline:
      for (const SlotId slot : code_->calls[node.b].memo_slots) f[slot] = Value::Unset();
      return NarrowBelow(node.a, room, f);
    case Opcode::kMemo: return NarrowBelow(node.b, room, f);
    case Opcode::kNegate: return NarrowBelow(node.a, {room.up, room.down}, f);
    case Opcode::kPlus:
    case Opcode::kMinus: {
      // Of two that move each has half of it.
      const std::uint64_t parts = moves[node.a] && moves[node.b] ? 2 : 1;
      const Room half{room.down / parts, room.up / parts};
      NarrowBelow(node.a, half, f);
      return NarrowBelow(node.b, node.op == Opcode::kPlus ? half : Room{half.up, half.down}, f);
    }
    case Opcode::kTimes: {
      const std::int64_t factor = Int(moves[node.a] ? node.b : node.a, f);
      const std::uint64_t size = factor < 0 ? Distance(factor, 0) : Distance(0, factor);
      const Room each = size == 0 ? Room{kAnywhere, kAnywhere} : Room{room.down / size, room.up / size};
      return NarrowBelow(moves[node.a] ? node.a : node.b, factor < 0 ? Room{each.up, each.down} : each, f);
    }
    case Opcode::kDiv: {
      const std::int64_t divisor = Int(node.b, f);
      if (divisor <= 0) return NarrowBelow(node.a, {}, f);
      const auto size = static_cast<std::uint64_t>(divisor);
      const auto rest = static_cast<std::uint64_t>(ArithmeticOn(Opcode::kMod, Int(node.a, f), divisor, id));
      return NarrowBelow(
          node.a, {AddUpTo(MultiplyUpTo(room.down, size), rest), AddUpTo(MultiplyUpTo(room.up, size), size - 1 - rest)},
          f);
    }
    default: break;
  }
  // A variable that moves, or its value for an argument.
  const bool is_item = node.op == Opcode::kApply;
  const std::uint32_t slot = nodes_[is_item ? node.a : id].a;
  const Value& variable = now_.state[slot];
  std::vector<Margin>& margins = margins_.Of(slot);
  const std::size_t at = is_item ? variable.IndexOf(Finite(node.b, f)) : 0;
  if (at >= margins.size()) return;  // no numbers now: never within a margin
  Narrow(margins[at], is_item ? variable.item(at).as_int() : variable.as_int(), room);
}

// How far a value may go without getting into a range, or out of it.
Room Machine::RoomIn(NodeId range, std::int64_t value, Value* f) {
  const Node& node = nodes_[range];
  if (node.op == Opcode::kIntSet) return {Below(value), Above(value)};
  const std::int64_t low = node.op == Opcode::kInterval ? Int(node.a, f) : 0;
  const std::int64_t high = node.op == Opcode::kInterval ? Int(node.b, f) : INT64_MAX;
  if (low > high) return {Below(value), Above(value)};
  if (value < low) return {Below(value), Distance(value, low) - 1};
  if (value > high) return {Distance(high, value) - 1, Above(value)};
  return {Distance(low, value), Distance(value, high)};
}

void Machine::NarrowIn(const Node& node, Value* f) {
  const NodeId range = RangeOf(*code_, node.b);
  if (range != kNoNode) return NarrowBelow(node.a, RoomIn(range, Int(node.a, f), f), f);
  // A function of numbers, each of which is asked by itself.
  const std::uint32_t slot = nodes_[node.a].a;
  std::vector<Margin>& margins = margins_.Of(slot);
  const NodeId items = RangeOf(*code_, nodes_[SetBehind(*code_, node.b)].b);
  for (std::size_t i = 0; i < margins.size(); ++i) {
    const std::int64_t value = now_.state[slot].item(i).as_int();
    Narrow(margins[i], value, RoomIn(items, value, f));
  }
}

void Machine::NarrowBy(const Comparison& comparison, Value* f) {
  for (const SlotId slot : comparison.cleared) f[slot] = Value::Unset();
  const Node& node = nodes_[comparison.node];
  if (node.op == Opcode::kIn) return NarrowIn(node, f);
  const bool is_swapped = node.op == Opcode::kGreater || node.op == Opcode::kGreaterEqual;
  const bool is_strict = node.op == Opcode::kLess || node.op == Opcode::kGreater;
  NodeId lower = is_swapped ? node.b : node.a;
  NodeId upper = is_swapped ? node.a : node.b;
  std::int64_t low = Int(lower, f);
  std::int64_t high = Int(upper, f);
  // One of these holds: lower + gap <= upper, or the opposite with the other gap.
  const bool holds = is_strict ? low < high : low <= high;
  const std::uint64_t gap = holds == is_strict ? 1 : 0;
  if (!holds) {
    std::swap(lower, upper);
    std::swap(low, high);
  }
  const std::uint64_t slack = Distance(low, high) - gap;
  const std::vector<bool>& moves = now_.compiled->comparisons->moves;
  const std::uint64_t up = !moves[lower] ? 0 : !moves[upper] ? slack : slack / 2;
  NarrowBelow(lower, {Below(low), up}, f);
  NarrowBelow(upper, {slack - up, Above(high)}, f);
}

// For all values of the names that the comparison reads, or those that have the values of `fixed`.
void Machine::NarrowFor(const Comparison& comparison, std::size_t index, const ChangedBinding* fixed, Value* f) {
  if (index < comparison.names.size()) {
    const Comparison::Name& name = comparison.names[index];
    const ChangedBinding::Key* key = fixed != nullptr ? fixed->Find(name.slot) : nullptr;
    const auto go = [&](const Value& element) {
      f[name.slot] = element;
      NarrowFor(comparison, index + 1, fixed, f);
      return true;
    };
    return (void)(key != nullptr ? go(key->value) : ForEach(name.set, f, go));
  }
  try {
    NarrowBy(comparison, f);
  } catch (const EvalFailure& failure) {
    // What is no number, or not there, is not asked as long as it stays so: the predicate holds.
    const ErrorKind kind = failure.error.kind;
    if (kind != ErrorKind::kType && kind != ErrorKind::kOutsideDomain) throw;
  }
}

void Machine::KeepMargins(Entry& entry, std::span<const ExprId> exprs, const State& known, const State& state,
                          Moves moves) {
  if (margins_.Follow(known, state)) {
    for (Compiled* compiled : margins_.judged) compiled->comparisons.reset();
    margins_.judged.clear();
  }
  if (!margins_.is_wanted()) return;
  bool is_whole = !margins_.is_made() || moves.has_left;
  for (const ExprId expr : exprs) {
    Compiled& compiled = CompiledFor(expr, Mode::kStep);
    if (compiled.comparisons != nullptr) continue;
    compiled.comparisons = std::make_unique<Comparisons>(FindComparisons(*compiled.code, margins_.IsMoving()));
    margins_.judged.push_back(&compiled);
    is_whole = true;
  }
  if (is_whole) margins_.Open(state);
  if (!margins_.is_made()) return;
  const KnownPair pair{known.data(), nullptr, 0};
  try {
    for (Compiled* compiled : margins_.judged) {
      for (const Comparison& comparison : compiled->comparisons->all) {
        if (!is_whole && (comparison.variables & moves.outside) == 0) continue;
        Value* f = entry.Start(*compiled);
        now_.state = state.data();
        if (is_whole || !FindChanges(comparison.reads, pair, f)) {
          NarrowFor(comparison, 0, nullptr, f);
          continue;
        }
        for (const ChangedBinding& changed : changes_.found.all()) NarrowFor(comparison, 0, &changed, f);
      }
    }
  } catch (const EvalFailure&) {
    margins_.Interrupt();  // such as what is too large: whoever judges the predicate next may meet it
  }
}

}  // namespace kelpie::eval
