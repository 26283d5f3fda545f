// The module Bags: a bag is a function from its elements to how many copies it has.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

namespace {

bool IsBag(const Value& value) {
  if (!value.is_function()) return false;
  for (const Value& count : value.items()) {
    if (!count.is_int() || count.as_int() < 1) return false;
  }
  return true;
}

std::int64_t CopiesOf(const Value& bag, const Value& element) {
  const Value* count = bag.Apply(element);
  return count != nullptr ? count->as_int() : 0;
}

Value BagArgument(Interpreter& in, NodeId id, Value* f) {
  Value bag = in.Finite(id, f);
  if (!IsBag(bag))
    in.Fail(ErrorKind::kType, "expected a bag, found " + ToString(bag), id, "a function to positive integers");
  return bag;
}

// Every bag with at most the copies of this one.
Value SubBags(Interpreter& in, const Value& bag, NodeId at) {
  const Value domain = bag.Domain();
  std::vector<Value> all;
  std::vector<std::int64_t> counts(domain.size(), 0);
  while (true) {
    std::vector<Value> keys;
    std::vector<Value> values;
    for (std::size_t i = 0; i < counts.size(); ++i) {
      if (counts[i] == 0) continue;
      keys.push_back(domain.items()[i]);
      values.push_back(Value::Int(counts[i]));
    }
    all.push_back(Value::Function(Value::SetFromSorted(std::move(keys)), std::move(values)));
    CheckSize(in, all.size(), at);
    std::size_t i = 0;
    while (i < counts.size() && counts[i] == bag.items()[i].as_int()) counts[i++] = 0;
    if (i == counts.size()) return SetOf(in, std::move(all), at);
    ++counts[i];
  }
}

// left + sign * right. The right one is mostly a single message, so its elements are searched for in the left one.
Value SumOfBags(const Value& left, const Value& right, std::int64_t sign) {
  const Value domain = left.Domain();
  ValueBuilder elements(left.size() + right.size());
  ValueBuilder counts(left.size() + right.size());
  const auto add = [&](const Value& element, std::int64_t count) {
    if (count <= 0) return;
    elements.Add(element);
    counts.Add(Value::Int(count));
  };
  std::size_t next = 0;
  const auto copy_until = [&](std::size_t end) {
    for (; next < end; ++next) add(domain.item(next), left.item(next).as_int());
  };
  for (std::size_t i = 0; i < right.size(); ++i) {
    const Value element = right.Key(i);
    bool is_found = false;
    copy_until(domain.PlaceOf(element, &is_found));
    add(element, (is_found ? left.item(next++).as_int() : 0) + sign * right.item(i).as_int());
  }
  copy_until(left.size());
  return counts.TakeFunction(elements.TakeSet());
}

// Bags under construction: elements and copies in any order, made one value at the end.
class BagBuilder {
 public:
  void Add(const Value& element, std::int64_t count) { counts_[element] += count; }
  [[nodiscard]] Value Take() const {
    std::vector<Value> keys;
    std::vector<Value> values;
    for (const auto& [element, count] : counts_) {
      if (count <= 0) continue;
      keys.push_back(element);
      values.push_back(Value::Int(count));
    }
    return Value::Function(Value::SetFromSorted(std::move(keys)), std::move(values));
  }
  void AddAll(const Value& bag) {
    for (std::size_t i = 0; i < bag.size(); ++i) Add(bag.Key(i), bag.items()[i].as_int());
  }

 private:
  std::map<Value, std::int64_t, ValueLess> counts_;
};

}  // namespace

Value EvalBagOperator(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto args = in.code().list(node);
  const Builtin builtin = in.code().builtins[node.a];
  switch (builtin) {
    case Builtin::kIsABag: return Value::Bool(IsBag(in.Finite(args[0], f)));
    case Builtin::kBagToSet: return BagArgument(in, args[0], f).Domain();
    case Builtin::kSetToBag: {
      const Value set = in.Finite(args[0], f);
      if (!set.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(set), args[0]);
      ValueBuilder counts(set.size());
      for (std::size_t i = 0; i < set.size(); ++i) counts.Add(Value::Int(1));
      return counts.TakeFunction(set);
    }
    case Builtin::kBagIn:
    case Builtin::kCopiesIn: {
      // By its definition this is asked of any function, also of one that has no copies of something, or fewer.
      const Value element = in.Finite(args[0], f);
      const Value bag = in.Finite(args[1], f);
      const Value* count = bag.is_function() ? bag.Apply(element) : nullptr;
      if (!bag.is_function() || (count != nullptr && !count->is_int())) (void)BagArgument(in, args[1], f);
      const std::int64_t copies = count != nullptr ? count->as_int() : 0;
      return builtin == Builtin::kBagIn ? Value::Bool(copies > 0) : Value::Int(copies);
    }
    case Builtin::kEmptyBag: return Value::Sequence({});
    case Builtin::kBagAdd:
    case Builtin::kBagRemove: {
      const Value left = BagArgument(in, args[0], f);
      return SumOfBags(left, BagArgument(in, args[1], f), builtin == Builtin::kBagAdd ? 1 : -1);
    }
    case Builtin::kBagUnion: {
      BagBuilder builder;
      ForEach(in, args[0], f, [&](const Value& bag) {
        if (!IsBag(bag))
          in.Fail(ErrorKind::kType, "BagUnion of a set that has " + ToString(bag) + " as an element", id);
        builder.AddAll(bag);
        return true;
      });
      return builder.Take();
    }
    case Builtin::kBagSubsetEq: {
      const Value left = BagArgument(in, args[0], f);
      const Value right = BagArgument(in, args[1], f);
      for (std::size_t i = 0; i < left.size(); ++i) {
        if (left.items()[i].as_int() > CopiesOf(right, left.Key(i))) return Value::Bool(false);
      }
      return Value::Bool(true);
    }
    case Builtin::kSubBag: return SubBags(in, BagArgument(in, args[0], f), id);
    case Builtin::kBagOfAll: {
      const Value bag = BagArgument(in, args[1], f);
      BagBuilder builder;
      for (std::size_t i = 0; i < bag.size(); ++i) {
        const Value element = bag.Key(i);
        builder.Add(CallLambda(in, args[0], f, {&element}), bag.items()[i].as_int());
      }
      return builder.Take();
    }
    case Builtin::kBagCardinality: {
      const Value bag = BagArgument(in, args[0], f);
      std::int64_t sum = 0;
      for (const Value& count : bag.items())
        sum = in.SmallInt(in.ArithmeticOn(Opcode::kPlus, Value::Int(sum), count, id), id);
      return Value::Int(sum);
    }
    default:
      in.Fail(ErrorKind::kUnsupported, std::string(resolve::InfoOf(builtin).text) + " cannot be evaluated yet", id,
              "docs/limits.md lists what is not done");
  }
}

}  // namespace kelpie::eval
