// RandomElement and the module Randomization: sets are drawn from by what they are made of, not listed.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/eval/running.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

namespace {

constexpr std::uint64_t kShuffledMax = 1000;  // elements of a set that is listed to draw a subset from it

// Something to draw from: the elements of a set, numbers of an interval, or a value for each part.
struct Lot {
  enum class Kind : std::uint8_t { kElements, kInterval, kSubsets, kFunctions, kTuples };
  Kind kind = Kind::kElements;
  Value set;                // kElements, kSubsets; the DOMAIN of kFunctions
  std::int64_t low = 0;     // kInterval
  std::uint64_t count = 0;  // UINT64_MAX: so many or more
  std::vector<Lot> parts;   // kFunctions: one for all, or one for each argument; kTuples

  void Multiply(std::uint64_t factor) {
    if (__builtin_mul_overflow(count, factor, &count)) count = UINT64_MAX;
  }
  // Requires: count > 0.
  [[nodiscard]] Value Draw(Chance& chance) const {
    if (kind == Kind::kInterval) return Value::Int(low + static_cast<std::int64_t>(chance.Below(count)));
    if (kind == Kind::kElements) return set.items()[chance.Below(count)];
    ValueBuilder values(kind == Kind::kTuples ? parts.size() : set.size());
    if (kind == Kind::kSubsets) {
      for (const Value& element : set.items()) {
        if (chance.Below(2) == 0) values.Add(element);
      }
      return values.TakeSet();
    }
    const std::size_t size = kind == Kind::kTuples ? parts.size() : set.size();
    for (std::size_t i = 0; i < size; ++i) values.Add(parts[parts.size() == 1 ? 0 : i].Draw(chance));
    return kind == Kind::kTuples ? values.TakeSequence() : values.TakeFunction(set);
  }
};

Lot LotOf(Interpreter& in, NodeId id, Value* f) {
  using Kind = Lot::Kind;
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return LotOf(in, body, f); });
    case Opcode::kIf: return LotOf(in, in.Test(node.a, f) ? node.b : node.c, f);
    case Opcode::kOnce:
      if (in.once(node.a).is_unset()) return LotOf(in, node.b, f);
      break;
    case Opcode::kConstant:
      if (in.constant(node.a).is_unset() && node.b != program::kNoNode) return LotOf(in, node.b, f);
      break;
    case Opcode::kInterval: {
      const std::int64_t low = in.Int(node.a, f);
      const std::int64_t high = in.Int(node.b, f);
      const auto count = static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low) + 1;
      return {.kind = Kind::kInterval, .low = low, .count = high < low ? 0 : std::max<std::uint64_t>(count, 1)};
    }
    case Opcode::kPowerSet: {
      Lot lot{.kind = Kind::kSubsets, .set = FiniteSet(in, node.a, f), .count = 1};
      for (std::size_t i = 0; i < lot.set.size(); ++i) lot.Multiply(2);
      return lot;
    }
    case Opcode::kFunctionSet: {
      Lot lot{.kind = Kind::kFunctions, .set = FiniteSet(in, node.a, f), .count = 1};
      if (lot.set.size() == 0) return lot;
      lot.parts.push_back(LotOf(in, node.b, f));
      for (std::size_t i = 0; i < lot.set.size(); ++i) lot.Multiply(lot.parts.front().count);
      return lot;
    }
    case Opcode::kRecordSet:
    case Opcode::kCross: {
      Lot lot{.kind = node.op == Opcode::kCross ? Kind::kTuples : Kind::kFunctions, .count = 1};
      for (const NodeId part : in.code().list(node)) {
        lot.parts.push_back(LotOf(in, part, f));
        lot.Multiply(lot.parts.back().count);
      }
      if (node.op == Opcode::kRecordSet) lot.set = FieldNamesOf(in, node);
      return lot;
    }
    default: break;
  }
  if (!node.is_described()) {
    const Value set = in.Eval(id, f);
    if (set.is_lazy()) return AskLazy(in, set, [&](NodeId rule, Value* frame) { return LotOf(in, rule, frame); });
  }
  Lot lot{.set = FiniteSet(in, id, f)};
  lot.count = lot.set.size();
  return lot;
}

// So many different elements. Few of many are drawn until they differ; of few, the set is listed and shuffled.
Value DrawDistinct(Interpreter& in, const Lot& lot, std::uint64_t wanted, NodeId set, Value* f) {
  std::vector<Value> drawn;
  if (lot.count / 2 >= wanted && lot.count > kShuffledMax) {
    while (true) {
      while (drawn.size() < wanted) drawn.push_back(lot.Draw(in.runtime().chance()));
      std::sort(drawn.begin(), drawn.end(), ValueLess{});
      drawn.erase(std::unique(drawn.begin(), drawn.end(), ValueSame()), drawn.end());
      if (drawn.size() == wanted) return Value::SetFromSorted(std::move(drawn));
    }
  }
  const Value all = in.Finite(set, f);
  drawn.assign(all.items().begin(), all.items().end());
  for (std::uint64_t i = 0; i < wanted; ++i)
    std::swap(drawn[i], drawn[i + in.runtime().chance().Below(drawn.size() - i)]);
  drawn.resize(wanted);
  std::sort(drawn.begin(), drawn.end(), ValueLess{});
  return Value::SetFromSorted(std::move(drawn));
}

}  // namespace

// How many elements a described set has, without making them.
std::int64_t CountOf(Interpreter& in, NodeId set, Value* f) {
  const std::uint64_t count = LotOf(in, set, f).count;
  if (count > static_cast<std::uint64_t>(INT64_MAX)) {
    in.Fail(ErrorKind::kOverflow, "the number of elements does not fit 64 bits", set);
  }
  return static_cast<std::int64_t>(count);
}

Value EvalRandom(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto args = in.code().list(node);
  const Builtin builtin = in.code().builtins[node.a];
  const std::string name(resolve::InfoOf(builtin).text);
  const auto amount = [&](NodeId part) {
    const std::int64_t number = in.Int(part, f);
    if (number < 0)
      in.Fail(ErrorKind::kType, name + " expects a natural number, found " + std::to_string(number), part);
    return static_cast<std::uint64_t>(number);
  };
  const std::uint64_t wanted = builtin == Builtin::kRandomElement ? 1 : amount(args[0]);
  const std::uint64_t size =
      builtin == Builtin::kRandomElement || builtin == Builtin::kRandomSubset ? 0 : amount(args[1]);
  const Lot lot = LotOf(in, args.back(), f);
  const RunningExploration* running = in.options().running.get();
  std::uint64_t seed = running != nullptr ? running->seed : 0;
  const bool is_simulation = running != nullptr && running->behavior_count.has_value();
  if (in.runtime().chance().is_fixed()) {
    if (is_simulation) seed = 0;  // all behaviors have the same constants, so that one can be repeated alone
  } else if (is_simulation) {
    seed = MixHash(seed, running->level.value_or(0));
  } else if (in.now().state != nullptr) {
    for (std::size_t slot = 0; slot < in.spec().variables.size(); ++slot)
      seed = MixHash(seed, in.now().state[slot].hash());
  }
  in.runtime().chance().Begin(in.now().generation, seed);
  // A constant is drawn once for the whole run, and a subset of a large set is drawn until its elements differ.
  const bool is_enumerated = in.now().draws != nullptr && !in.runtime().chance().is_fixed() &&
                             (builtin == Builtin::kRandomElement || lot.count <= kShuffledMax);
  in.runtime().chance().DrawFrom(is_enumerated ? in.now().draws : nullptr);
  if (is_enumerated) {
    in.runtime().set_last_draw(in.SpanOf(id));
  } else {
    in.runtime().NoteSampled(in.SpanOf(id));
  }
  if (builtin == Builtin::kRandomElement) {
    if (lot.count == 0) in.Fail(ErrorKind::kNoWitness, "RandomElement of the empty set", id);
    return lot.Draw(in.runtime().chance());
  }
  CheckSize(in, wanted, id);
  // Of a smaller set: all of it.
  if (builtin == Builtin::kRandomSubset) return DrawDistinct(in, lot, std::min(wanted, lot.count), args.back(), f);
  const bool is_too_many = lot.count < 64 && wanted > std::uint64_t{1} << lot.count;
  if (size > lot.count || is_too_many) {
    in.Fail(ErrorKind::kType,
            name + " would take " +
                (is_too_many ? std::to_string(wanted) + " subsets" : "subsets of " + std::to_string(size)) + " of " +
                std::to_string(lot.count) + " elements",
            id);
  }
  const Value base = in.Finite(args.back(), f);
  const auto pick = [&] {
    std::vector<Value> subsets;
    for (std::uint64_t i = 0; i < wanted; ++i) {
      ValueBuilder subset(base.size());
      for (const Value& element : base.items()) {
        if (in.runtime().chance().Below(base.size()) < size) subset.Add(element);
      }
      subsets.push_back(subset.TakeSet());
    }
    return SetOf(in, std::move(subsets), id);
  };
  if (builtin == Builtin::kRandomSetOfSubsets) return pick();
  std::vector<Value> sizes;
  for (int i = 0; i < 5; ++i) sizes.push_back(Value::Int(static_cast<std::int64_t>(pick().size())));
  return Value::Sequence(std::move(sizes));
}

}  // namespace kelpie::eval
