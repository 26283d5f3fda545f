#include "checker/eval/cache/operator_cache.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/incremental/derived_since.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// Does a unit without parameters have one value in a state?
bool IsFunctionOfState(Interpreter& in, NodeId call) {
  std::vector<std::int8_t>& known = in.now().compiled->is_of_state;
  if (known.empty()) known.assign(in.code().units.size(), kNotLooked);
  std::int8_t& is_of_state = known[in.node(call).a];
  if (is_of_state == kNotLooked) {
    const CodeFootprint footprint(in.code(), call);
    is_of_state = footprint.is_clean() && !footprint.is_step() ? 1 : 0;
  }
  return is_of_state == 1;
}

// Where the variables have their values. Nothing: one of them has no value yet, or caches are off.
std::optional<StateValues::Reading> ReadingOf(const Interpreter& in, const Node& node) {
  const program::Call& call = in.code().calls[node.b];
  const Value* values = node.is_step() ? in.now().next : in.now().state;
  if (values == nullptr || !in.options().use_caches) return std::nullopt;
  for (const std::uint32_t slot : call.reads) {
    if (node.is_step() && in.now().assigned[slot] == 0) return std::nullopt;
    if (values[slot].is_lazy() || values[slot].is_unset()) return std::nullopt;
  }
  return StateValues::Reading{call.effective, values, call.reads};
}

}  // namespace

OperatorCache::OperatorCache(Interpreter& in) : in_(in), shared_(std::size_t{1} << kSharedBits) {}

Value OperatorCache::EvalCall(NodeId id, const Node& node, Value* f) {
  const program::Unit& unit = in_.code().units[node.a];
  const Interpreter::CallScope scope(in_, id, unit.name);
  const std::size_t caller_size = in_.frame_size();
  const Interpreter::FrameScope frame(in_, unit.frame_size);
  in_.set_frame_size(caller_size);
  in_.PassArguments(unit, node, f, frame.get());
  in_.set_frame_size(unit.frame_size);
  CostScope cost;
  for (std::size_t i = 0; in_.now().depth == 1 && i < unit.parameters.size(); ++i)
    cost.Note(in_, id, frame.get()[unit.parameters[i]].size());
  const auto evaluate = [&] {
    try {
      return in_.Eval(unit.body, frame.get());
    } catch (EvalFailure& failure) {
      in_.AddErrorFrame(failure.error, id, frame.get());
      throw;
    }
  };
  // A function of the state without parameters is made once for all who apply it to the state; one that is given by a
  // rule remembers the values that it had.
  if (!unit.parameters.empty() || !in_.options().use_caches || !IsFunctionOfState(in_, id)) return evaluate();
  const auto place = reinterpret_cast<std::uintptr_t>(&unit);
  SharedValue& known = shared_[MixHash(in_.now().generation % kSharedGenerations, place) >> (64 - kSharedBits)];
  if (known.generation == in_.now().generation && known.unit == &unit) return known.value;
  Value value = evaluate();
  known = {in_.now().generation, &unit, value};
  return value;
}

// What is known was found so many operators deep: where that would be too deep, the error is met.
StateValues::Entry* OperatorCache::KnownOfState(const Node& node, const StateValues::Reading& reading) {
  StateValues::Entry* known = of_state_.Find(reading);
  if (known == nullptr || in_.now().depth + known->depth >= in_.options().limits.depth_max) return nullptr;
  deepest_ = std::max(deepest_, in_.now().depth + known->depth);
  for (const std::uint32_t slot : in_.code().calls[node.b].reads) {
    if (node.is_step()) {
      in_.WatchNext(slot);
    } else {
      in_.Watch(slot);
    }
  }
  return known;
}

Value OperatorCache::EvalOfState(const Node& node, Value* f) {
  const auto evaluate = [&] { return in_.InCall(node, f, [&](NodeId body) { return in_.Eval(body, f); }); };
  const std::optional<StateValues::Reading> reading = ReadingOf(in_, node);
  if (!reading) return evaluate();
  if (const StateValues::Entry* known = KnownOfState(node, *reading); known != nullptr && !known->value.is_unset())
    return known->value;
  const DepthScope depth(*this, in_.now().depth);
  const bool is_followed = in_.options().follows_changes() && in_.now().reads == nullptr;
  const StateValues::Entry* const newest = is_followed ? of_state_.Newest(reading->definition) : nullptr;
  Value value = Value::Unset();
  if (newest != nullptr && !newest->value.is_unset()) {
    deepest_ += newest->depth;
    value = DerivedSince(in_, node, *newest, f);
  }
  if (value.is_unset()) value = evaluate();
  if (!value.is_lazy()) {
    StateValues::Entry& entry = of_state_.Keep(*reading);
    entry.value = value;
    entry.depth = std::max(entry.depth, depth.nested());
  }
  return value;
}

// A set that was gone through to its end need not be looked for again; one whose first elements were enough is never
// made for that.
bool OperatorCache::ForEachOfState(const Node& node, Value* f, ElementVisitor visit) {
  constexpr std::size_t kElementsMax = 4096;
  const auto go = [&](ElementVisitor take) {
    return in_.InCall(node, f, [&](NodeId body) { return ForEach(in_, body, f, take); });
  };
  const std::optional<StateValues::Reading> reading = ReadingOf(in_, node);
  if (!reading) return go(visit);
  if (const StateValues::Entry* known = KnownOfState(node, *reading); known != nullptr && !known->elements.is_unset()) {
    const Value held = known->elements;  // what the visitor asks may take the entry's place
    return std::all_of(held.items().begin(), held.items().end(), visit);
  }
  const DepthScope depth(*this, in_.now().depth);
  std::vector<Value> elements;
  bool is_kept = true;
  const bool goes_on = go([&](const Value& element) {
    is_kept = is_kept && elements.size() < kElementsMax && !element.is_lazy();
    if (is_kept) elements.push_back(element);
    return visit(element);
  });
  if (goes_on && is_kept) {
    StateValues::Entry& entry = of_state_.Keep(*reading);
    entry.elements = Value::Sequence(std::move(elements));
    entry.depth = std::max(entry.depth, depth.nested());
  }
  return goes_on;
}

}  // namespace kelpie::eval
