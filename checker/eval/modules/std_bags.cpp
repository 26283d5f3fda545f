// The module Bags: a bag is a function from its elements to how many copies it has.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

namespace {

bool IsCountOfCopies(const Value& count) { return count.is_int() && count.as_int() >= 1; }

bool IsBag(const Value& value) { return value.is_function() && std::ranges::all_of(value.items(), IsCountOfCopies); }

// The same for the value of `argument` in the operator `id`. Of a large bag it reads only the entries that changed.
bool IsBagOperand(Interpreter& in, NodeId id, NodeId argument, const Value& value, Value* f) {
  if (!value.is_function() || value.size() <= Value::kBlockMax || !LoopRun::IsWorthIt(in, value.size()))
    return IsBag(value);
  const LoopElements keys = LoopElements::KeysOf(value);
  LoopRun run(in, {.id = id, .binder = Loop::kOperator, .slot = Loop::kNoParameter, .at = argument}, keys, f,
              {&value, 1});
  const auto has_copies = [&](const Value& key) { return IsCountOfCopies(*value.Apply(key)); };
  if (!(run.goes_on() ? run.pending().ForEach(in, f, has_copies) : IsBag(value))) return false;
  run.Keep(Value::Bool(true));
  return true;
}

std::int64_t CopiesOf(const Value& bag, const Value& element) {
  const Value* count = bag.Apply(element);
  return count != nullptr ? count->as_int() : 0;
}

Value BagArgument(Interpreter& in, NodeId id, NodeId argument, Value* f, CostScope& cost) {
  Value bag = in.Finite(argument, f);
  if (bag.is_function()) cost.Note(in, id, bag.size());
  if (!IsBagOperand(in, id, argument, bag, f))
    in.Fail(ErrorKind::kType, "expected a bag, found " + ToString(bag), argument, "a function to positive integers");
  return bag;
}

// Every bag with at most the copies of this one.
Value SubBags(Interpreter& in, const Value& bag, NodeId at) {
  const Value domain = bag.Domain();
  std::vector<Value> all;
  std::vector<std::int64_t> counts(domain.size(), 0);
  while (true) {
    std::vector<std::pair<Value, Value>> entries;
    for (std::size_t i = 0; i < counts.size(); ++i) {
      if (counts[i] != 0) entries.emplace_back(domain.items()[i], Value::Int(counts[i]));
    }
    all.push_back(Value::FunctionFromSorted(std::move(entries)));
    CheckSize(in, all.size(), at);
    std::size_t i = 0;
    while (i < counts.size() && counts[i] == bag.items()[i].as_int()) counts[i++] = 0;
    if (i == counts.size()) return SetOf(in, std::move(all), at);
    ++counts[i];
  }
}

// Adds numbers of copies for the operator `at`, which fails if the sum does not fit 64 bits.
struct CopyAdder {
  Interpreter& in;
  NodeId at;

  std::int64_t operator()(std::int64_t a, std::int64_t b) const {
    if (std::int64_t sum = 0; !__builtin_add_overflow(a, b, &sum)) return sum;
    return in.SmallInt(in.ArithmeticOn(Opcode::kPlus, Value::Int(a), Value::Int(b), at), at);
  }
};

// left + sign * right. The right one is mostly a single message, so its elements are searched for in the left one.
Value SumOfBags(const Value& left, const Value& right, std::int64_t sign, CopyAdder plus) {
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
    add(element, plus(is_found ? left.item(next++).as_int() : 0, sign * right.item(i).as_int()));
  }
  copy_until(left.size());
  return counts.TakeFunction(elements.TakeSet());
}

// Whether changing `many` key by key is faster than building the sum. `many` stays large enough to lose keys.
bool AreFewCopies(const Value& few, const Value& many) {
  constexpr std::size_t kEntriesPerEdit = 32;
  return many.size() > Value::kBlockMax + few.size() && few.size() * kEntriesPerEdit <= many.size();
}

// many + sign * few. Requires: AreFewCopies. Cost: O(log n) for each element of `few`, in the mean.
Value EditedBag(Value many, const Value& few, std::int64_t sign, CopyAdder plus) {
  for (std::size_t i = 0; i < few.size(); ++i) {
    const Value element = few.Key(i);
    const std::size_t place = many.IndexOf(element);
    const bool is_new = place == Value::kNowhere;
    const std::int64_t count = plus(is_new ? 0 : many.item(place).as_int(), sign * few.item(i).as_int());
    if (count > 0) {
      many = is_new ? many.WithEntry(element, Value::Int(count)) : many.WithItem(place, Value::Int(count));
    } else if (!is_new) {
      many = many.WithoutEntry(element);
    }
  }
  return many;
}

// Bags under construction: elements and copies in any order, made one value at the end.
class BagBuilder {
 public:
  explicit BagBuilder(CopyAdder plus) : plus_(plus) {}

  void Add(const Value& element, std::int64_t count) {
    std::int64_t& sum = counts_[element];
    sum = plus_(sum, count);
  }
  [[nodiscard]] Value Take() const {
    std::vector<std::pair<Value, Value>> entries;
    for (const auto& [element, count] : counts_) {
      if (count > 0) entries.emplace_back(element, Value::Int(count));
    }
    return Value::FunctionFromSorted(std::move(entries));
  }

 private:
  CopyAdder plus_;
  std::map<Value, std::int64_t, ValueLess> counts_;
};

// SumOfBags, without a copy of a large bag if the other one is small.
Value SumByChange(const Value& left, const Value& right, std::int64_t sign, CopyAdder plus) {
  if (AreFewCopies(right, left)) return EditedBag(left, right, sign, plus);
  if (!AreFewCopies(left, right)) return SumOfBags(left, right, sign, plus);
  if (sign > 0) return EditedBag(right, left, sign, plus);
  BagBuilder rest(plus);
  for (std::size_t i = 0; i < left.size(); ++i)
    rest.Add(left.Key(i), left.item(i).as_int() - CopiesOf(right, left.Key(i)));
  return rest.Take();
}

}  // namespace

Value EvalBagOperator(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto args = in.code().list(node);
  const Builtin builtin = in.code().builtins[node.a];
  const CopyAdder plus{in, id};
  CostScope cost;
  const auto bag_at = [&](std::size_t index) { return BagArgument(in, id, args[index], f, cost); };
  switch (builtin) {
    case Builtin::kIsABag: return Value::Bool(IsBagOperand(in, id, args[0], in.Finite(args[0], f), f));
    case Builtin::kBagToSet: return bag_at(0).Domain();
    case Builtin::kSetToBag: {
      const Value set = FiniteSet(in, args[0], f);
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
      if (!bag.is_function() || (count != nullptr && !count->is_int())) (void)bag_at(1);
      const std::int64_t copies = count != nullptr ? count->as_int() : 0;
      return builtin == Builtin::kBagIn ? Value::Bool(copies > 0) : Value::Int(copies);
    }
    case Builtin::kEmptyBag: return Value::Sequence({});
    case Builtin::kBagAdd:
    case Builtin::kBagRemove: {
      const Value left = bag_at(0);
      const Value right = bag_at(1);
      const std::int64_t sign = builtin == Builtin::kBagAdd ? 1 : -1;
      return in.options().use_caches ? SumByChange(left, right, sign, plus) : SumOfBags(left, right, sign, plus);
    }
    case Builtin::kBagUnion: {
      BagBuilder builder(plus);
      ForEach(in, args[0], f, [&](const Value& bag) {
        if (!IsBag(bag))
          in.Fail(ErrorKind::kType, "BagUnion of a set that has " + ToString(bag) + " as an element", id);
        for (std::size_t i = 0; i < bag.size(); ++i) builder.Add(bag.Key(i), bag.items()[i].as_int());
        return true;
      });
      return builder.Take();
    }
    case Builtin::kBagSubsetEq: {
      const Value left = bag_at(0);
      const Value right = bag_at(1);
      for (std::size_t i = 0; i < left.size(); ++i) {
        if (left.items()[i].as_int() > CopiesOf(right, left.Key(i))) return Value::Bool(false);
      }
      return Value::Bool(true);
    }
    case Builtin::kSubBag: return SubBags(in, bag_at(0), id);
    case Builtin::kBagOfAll: {
      const Value bag = bag_at(1);
      BagBuilder builder(plus);
      for (std::size_t i = 0; i < bag.size(); ++i) {
        const Value element = bag.Key(i);
        builder.Add(CallLambda(in, args[0], f, {&element}), bag.items()[i].as_int());
      }
      return builder.Take();
    }
    case Builtin::kBagCardinality: {
      const Value bag = bag_at(0);
      std::int64_t sum = 0;
      for (const Value& count : bag.items()) sum = plus(sum, count.as_int());
      return Value::Int(sum);
    }
    default:
      in.Fail(ErrorKind::kUnsupported, std::string(resolve::InfoOf(builtin).text) + " cannot be evaluated yet", id,
              "docs/limits.md lists what is not done");
  }
}

}  // namespace kelpie::eval
