// What an evaluator keeps of a piece of code, and of rules met in it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/analysis/frame_conditions.h"
#include "checker/eval/analysis/increment.h"
#include "checker/eval/analysis/loop_guards.h"
#include "checker/eval/analysis/straight_parts.h"
#include "checker/eval/cache/expression_cache.h"
#include "checker/eval/captured_frame.h"
#include "checker/eval/closure/closure.h"
#include "checker/eval/incremental/changed_bindings.h"
#include "checker/program/code.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

inline constexpr std::int8_t kNotLooked = -1;

// What it takes to make a function or set of the state of what it was (derived_since.cpp).
struct Derived {
  Increment increment;
  std::vector<ThroughCount> through_counts;  // by increment.reads
  ChangedBindings found;                     // its own: one is derived while another one is looked at
  ChangedBinding open;
};

// Code with its literals made values and a frame for its root.
struct Compiled {
  std::shared_ptr<const program::Code> code;
  const program::Node* nodes = nullptr;  // of the code: what each evaluation begins with stands side by side
  bool is_running = false;
  bool is_pure = false;
  std::uint64_t variables = 0;  // that it may read, as VariableBit has them
  std::vector<Value> literals;
  std::vector<Value> frame;
  std::vector<Closure> closures;  // by node
  std::vector<CacheSite> cache_sites;
  std::vector<Value> domains;            // by node: the DOMAIN of a record constructor; unset until needed
  std::unordered_map<program::NodeId, std::vector<program::SlotId>> captured_slots;
  std::unordered_map<std::uint64_t, LoopGuards> loop_guards;  // by quantifier and slot
  std::vector<StraightPart> straight;                 // by node
  std::vector<std::int8_t> is_of_state;                   // by unit: its value depends on the state alone; kNotLooked
  Increment increment;
  std::vector<ThroughCount> through_counts;         // by increment.reads
  std::unique_ptr<Comparisons> comparisons;         // with what moves; null: nobody asked
  std::map<program::NodeId, Derived> derived;       // by the operator's body
  std::optional<FrameConditions> frame_conditions;  // of a formula about a step; absent until asked for
};

// A set or function given by a rule, with the frame it was met in.
struct LazyRule : LazyObject {
  Compiled* compiled = nullptr;
  program::NodeId node = program::kNoNode;
  CapturedFrame frame;
  // Values of a function, as long as there are not too many; unset ones are being looked for.
  mutable std::unordered_map<Value, Value, ValueHash, ValueSame> known;
  mutable std::size_t open_count = 0;  // of them
  // Set: this is that function with the values of `known` in the place of its own, and `node` only says where.
  Value changed = Value::Unset();
};

}  // namespace kelpie::eval
