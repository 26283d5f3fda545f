#include "checker/eval/incremental/margins.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/interpreter.h"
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
  const auto bits = static_cast<std::uint64_t>(value);  // a distance may exceed INT64_MAX
  if (room.down < Below(value)) margin.low = std::max(margin.low, static_cast<std::int64_t>(bits - room.down));
  if (room.up < Above(value)) margin.high = std::min(margin.high, static_cast<std::int64_t>(bits + room.up));
}

// Functions that are one block, all of integers.
constexpr std::size_t kItemsMax = 256;
bool IsNumbers(const Value& value) {
  if (!value.is_function() || value.size() == 0 || value.size() > kItemsMax) return false;
  std::size_t count = 0;
  while (count < value.size() && value.item(count).is_int()) ++count;
  return count == value.size();
}

// The value of a node may become so much lower and higher: what does that leave to what moves in it?
void NarrowBelow(Interpreter& in, Margins& margins, NodeId id, const Room& room, Value* f) {
  const std::vector<bool>& moves = in.now().compiled->comparisons->moves;
  if (!moves[id]) return;
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kInline:
      for (const SlotId slot : in.code().calls[node.b].memo_slots) f[slot] = Value::Unset();
      return NarrowBelow(in, margins, node.a, room, f);
    case Opcode::kMemo: return NarrowBelow(in, margins, node.b, room, f);
    case Opcode::kNegate: return NarrowBelow(in, margins, node.a, {room.up, room.down}, f);
    case Opcode::kPlus:
    case Opcode::kMinus: {
      // Of two that move each has half of it.
      const std::uint64_t parts = moves[node.a] && moves[node.b] ? 2 : 1;
      const Room half{room.down / parts, room.up / parts};
      NarrowBelow(in, margins, node.a, half, f);
      return NarrowBelow(in, margins, node.b, node.op == Opcode::kPlus ? half : Room{half.up, half.down}, f);
    }
    case Opcode::kTimes: {
      const std::int64_t factor = in.Int(moves[node.a] ? node.b : node.a, f);
      const std::uint64_t size = factor < 0 ? Distance(factor, 0) : Distance(0, factor);
      const Room each = size == 0 ? Room{kAnywhere, kAnywhere} : Room{room.down / size, room.up / size};
      return NarrowBelow(in, margins, moves[node.a] ? node.a : node.b, factor < 0 ? Room{each.up, each.down} : each, f);
    }
    case Opcode::kDiv: {
      const std::int64_t divisor = in.Int(node.b, f);
      if (divisor <= 0) return NarrowBelow(in, margins, node.a, {}, f);
      const auto size = static_cast<std::uint64_t>(divisor);
      const std::int64_t signed_rest = in.Int(node.a, f) % divisor;
      const auto rest = static_cast<std::uint64_t>(signed_rest < 0 ? signed_rest + divisor : signed_rest);
      return NarrowBelow(
          in, margins, node.a,
          {AddUpTo(MultiplyUpTo(room.down, size), rest), AddUpTo(MultiplyUpTo(room.up, size), size - 1 - rest)}, f);
    }
    default: break;
  }
  // A variable that moves, or its value for an argument.
  const bool is_item = node.op == Opcode::kApply;
  const std::uint32_t slot = in.node(is_item ? node.a : id).a;
  const Value& variable = in.now().state[slot];
  std::vector<Margin>& of_slot = margins.Of(slot);
  const std::size_t at = is_item ? variable.IndexOf(in.Finite(node.b, f)) : 0;
  if (at >= of_slot.size()) return;  // no numbers now: never within a margin
  Narrow(of_slot[at], is_item ? variable.item(at).as_int() : variable.as_int(), room);
}

// How far a value may go without getting into a range, or out of it.
Room RoomIn(Interpreter& in, NodeId range, std::int64_t value, Value* f) {
  const Node& node = in.node(range);
  if (node.op == Opcode::kIntSet) return {Below(value), Above(value)};
  const std::int64_t low = node.op == Opcode::kInterval ? in.Int(node.a, f) : 0;
  const std::int64_t high = node.op == Opcode::kInterval ? in.Int(node.b, f) : INT64_MAX;
  if (low > high) return {Below(value), Above(value)};
  if (value < low) return {Below(value), Distance(value, low) - 1};
  if (value > high) return {Distance(high, value) - 1, Above(value)};
  return {Distance(low, value), Distance(value, high)};
}

void NarrowIn(Interpreter& in, Margins& margins, const Node& node, Value* f) {
  const NodeId range = RangeOf(in.code(), node.b);
  if (range != kNoNode) return NarrowBelow(in, margins, node.a, RoomIn(in, range, in.Int(node.a, f), f), f);
  // A function of numbers, each of which is asked by itself.
  const std::uint32_t slot = in.node(node.a).a;
  std::vector<Margin>& of_slot = margins.Of(slot);
  const NodeId items = RangeOf(in.code(), in.node(SetBehind(in.code(), node.b)).b);
  for (std::size_t i = 0; i < of_slot.size(); ++i) {
    const std::int64_t value = in.now().state[slot].item(i).as_int();
    Narrow(of_slot[i], value, RoomIn(in, items, value, f));
  }
}

void NarrowBy(Interpreter& in, Margins& margins, const Comparison& comparison, Value* f) {
  for (const SlotId slot : comparison.cleared) f[slot] = Value::Unset();
  const Node& node = in.node(comparison.node);
  if (node.op == Opcode::kIn) return NarrowIn(in, margins, node, f);
  const bool is_swapped = node.op == Opcode::kGreater || node.op == Opcode::kGreaterEqual;
  const bool is_strict = node.op == Opcode::kLess || node.op == Opcode::kGreater;
  NodeId lower = is_swapped ? node.b : node.a;
  NodeId upper = is_swapped ? node.a : node.b;
  std::int64_t low = in.Int(lower, f);
  std::int64_t high = in.Int(upper, f);
  // One of these holds: lower + gap <= upper, or the opposite with the other gap.
  const bool holds = is_strict ? low < high : low <= high;
  const std::uint64_t gap = holds == is_strict ? 1 : 0;
  if (!holds) {
    std::swap(lower, upper);
    std::swap(low, high);
  }
  const std::uint64_t slack = Distance(low, high) - gap;
  const std::vector<bool>& moves = in.now().compiled->comparisons->moves;
  const std::uint64_t up = !moves[lower] ? 0 : !moves[upper] ? slack : slack / 2;
  NarrowBelow(in, margins, lower, {Below(low), up}, f);
  NarrowBelow(in, margins, upper, {slack - up, Above(high)}, f);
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

// For all values of the names that the comparison reads, or those that have the values of `fixed`.
void NarrowFor(Interpreter& in, Margins& margins, const Comparison& comparison, std::size_t index,
               const ChangedBinding* fixed, Value* f) {
  if (index < comparison.names.size()) {
    const Comparison::Name& name = comparison.names[index];
    const ChangedBinding::Key* key = fixed != nullptr ? fixed->Find(name.slot) : nullptr;
    const auto go = [&](const Value& element) {
      f[name.slot] = element;
      NarrowFor(in, margins, comparison, index + 1, fixed, f);
      return true;
    };
    return (void)(key != nullptr ? go(key->value) : ForEach(in, name.set, f, go));
  }
  try {
    NarrowBy(in, margins, comparison, f);
  } catch (const EvalFailure& failure) {
    // What is no number, or not there, is not asked as long as it stays so: the predicate holds.
    const ErrorKind kind = failure.error.kind;
    if (kind != ErrorKind::kType && kind != ErrorKind::kOutsideDomain) throw;
  }
}

}  // namespace kelpie::eval
