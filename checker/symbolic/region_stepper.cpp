#include "checker/symbolic/region_stepper.h"

#include <algorithm>
#include <utility>

#include "checker/symbolic/linear_cases.h"
#include "checker/symbolic/unknown_parts.h"

namespace kelpie::symbolic {

namespace {

using ShapeKind = Shape::Kind;

// Turns shapes into values of the symbolic evaluator.
struct ShapeBuilder {
  TermPool& pool;
  const std::vector<Term>& unknowns;
  std::shared_ptr<const SymParts> strings;

  [[nodiscard]] SymValue BuildChoice(const Shape& shape) const {
    const auto options = shape.value.items();
    const auto is_at = [&](std::size_t i) {
      return pool.Equal(unknowns[shape.unknown], pool.Int(static_cast<std::int64_t>(i)));
    };
    if (options.size() == 2 && options[0].is_bool() && options[1].is_bool())
      return SymValue::Bool(pool, is_at(options[1].as_bool() ? 1 : 0));
    std::vector<Alternative> alternatives;
    for (std::size_t i = 0; i < options.size(); ++i) alternatives.push_back({is_at(i), options[i]});
    return SymValue::Choice(pool, std::move(alternatives));
  }

  [[nodiscard]] SymValue Build(const Shape& shape) const {
    if (shape.kind == ShapeKind::kValue) return shape.value;
    if (shape.kind == ShapeKind::kInteger) return SymValue::Int(pool, unknowns[shape.unknown]);
    if (shape.kind == ShapeKind::kString) return SymValue::String(pool, strings, unknowns[shape.unknown]);
    if (shape.kind == ShapeKind::kChoice) return BuildChoice(shape);
    std::vector<SymValue> items;
    if (shape.kind == ShapeKind::kFunction) {
      for (const Shape& part : shape.parts) items.push_back(Build(part));
      return SymValue::Function(shape.value, std::move(items));
    }
    const bool is_partial = shape.kind == ShapeKind::kPartial;
    std::vector<Member> members;
    for (std::size_t i = 0; i < shape.parts.size(); i += is_partial ? 3 : 2) {
      const SymValue when = Build(shape.parts[i]);
      members.push_back(
          {when.is_concrete() ? pool.Bool(when.value().as_bool()) : when.term(), Build(shape.parts[i + 1])});
      if (is_partial) items.push_back(Build(shape.parts[i + 2]));
    }
    if (is_partial) return SymValue::Partial(pool, std::move(members), std::move(items));
    return SymValue::Set(pool, std::move(members), shape.kind == ShapeKind::kDistinctSet);
  }
};

// The other way round. Each leaf gets a new unknown of `cases`, which is added to `leaves`.
Shape ShapeOf(const SymValue& value, const TermPool& pool, LinearCases& cases, std::vector<std::uint32_t>& leaves) {
  const auto leaf = [&](ShapeKind kind, std::uint32_t unknown, Value options = Value::Bool(false)) {
    leaves.push_back(unknown);
    return Shape{kind, std::move(options), unknown};
  };
  const auto part = [&](const SymValue& one) { return ShapeOf(one, pool, cases, leaves); };
  Shape shape;
  switch (value.kind()) {
    case SymKind::kConcrete:
      if (value.value().is_lazy()) throw TooComplex();
      return {.value = value.value()};
    case SymKind::kInt: return leaf(ShapeKind::kInteger, cases.Name(value.term()));
    case SymKind::kString: return leaf(ShapeKind::kString, cases.Name(value.term()));
    case SymKind::kBool:
      return leaf(ShapeKind::kChoice, cases.Name(value.term()),
                  Value::Sequence({Value::Bool(false), Value::Bool(true)}));
    case SymKind::kChoice: {
      std::vector<Term> conditions;
      std::vector<Value> options;
      for (const Alternative& alternative : value.parts().alternatives) {
        if (alternative.value.is_lazy()) throw TooComplex();
        conditions.push_back(alternative.when);
        options.push_back(alternative.value);
      }
      if (options.empty()) throw TooComplex();
      return leaf(ShapeKind::kChoice, cases.NameChoice(conditions), Value::Sequence(std::move(options)));
    }
    case SymKind::kFunction:
      shape = {ShapeKind::kFunction, value.domain()};
      for (const SymValue& item : value.parts().items) shape.parts.push_back(part(item));
      return shape;
    case SymKind::kSet: shape.kind = value.parts().is_distinct ? ShapeKind::kDistinctSet : ShapeKind::kSet; break;
    case SymKind::kPartial: shape.kind = ShapeKind::kPartial; break;
    default: throw TooComplex();
  }
  const std::vector<Member>& members = value.parts().members;
  for (std::size_t i = 0; i < members.size(); ++i) {
    shape.parts.push_back(part(SymValue::Bool(pool, members[i].when)));
    shape.parts.push_back(part(members[i].value));
    if (shape.kind == ShapeKind::kPartial) shape.parts.push_back(part(value.parts().items[i]));
  }
  return shape;
}

// `values`: by unknown, a constant or another unknown.
Shape SubstituteLeaves(const Shape& shape, const std::vector<Linear>& values, const StringNumbers& strings) {
  if (shape.kind == ShapeKind::kValue) return shape;
  if (shape.is_leaf()) {
    const auto& [factors, number] = values[shape.unknown];
    if (!factors.empty()) return {shape.kind, shape.value, factors.front().first};
    if (shape.kind == ShapeKind::kChoice) return {.value = shape.value.item(static_cast<std::size_t>(number))};
    return {.value = shape.kind == ShapeKind::kInteger ? Value::Int(number) : strings.StringOf(number)};
  }
  Shape result{shape.kind, shape.value};
  for (const Shape& part : shape.parts) result.parts.push_back(SubstituteLeaves(part, values, strings));
  if (!std::ranges::all_of(result.parts, [](const Shape& part) { return part.kind == ShapeKind::kValue; }))
    return result;
  TermPool pool;
  const SymValue whole = ShapeBuilder{pool, {}, nullptr}.Build(result);
  if (!whole.is_concrete()) throw TooComplex();
  return {.value = whole.value()};
}

// Makes the regions of one shape, whose leaves have unknowns of a relation.
class RegionMaker {
 public:
  // `leaves` ascend. All arguments outlive the object.
  RegionMaker(const std::vector<Shape>& state, const std::vector<std::uint32_t>& leaves, std::uint32_t unknown_count,
              const StringNumbers& strings, std::vector<DerivedRegion>& made)
      : state_(state), leaves_(leaves), unknown_count_(unknown_count), strings_(strings), made_(made) {}

  // `rest` begins as `relation`, and loses the unknowns other than the leaves.
  void Add(const LinearSystem& relation, LinearSystem rest) {
    constexpr std::size_t kSplitMax = 16;
    std::vector<std::uint32_t> others = rest.Unknowns();
    std::erase_if(others, [&](std::uint32_t one) { return std::ranges::binary_search(leaves_, one); });
    while (std::erase_if(others, [&](std::uint32_t one) { return rest.TryEliminate(one); }) > 0) continue;
    if (rest.is_false()) return;
    for (const std::uint32_t other : others) {
      const Interval range = rest.RangeOf(other);
      if (!range.HasAtMost(kSplitMax)) continue;
      for (std::int64_t value = range.low; value <= range.high; ++value) {
        LinearSystem one = rest;
        one.Fix(other, value);
        Add(relation, std::move(one));
      }
      return;
    }
    if (rest.Solve(0)) Make(relation, rest, others);
  }

 private:
  void Make(const LinearSystem& relation, const LinearSystem& rest, const std::vector<std::uint32_t>& others) {
    constexpr std::size_t kOthersMax = 4;
    if (others.size() > kOthersMax || made_.size() == LinearCases::kCasesMax) throw TooComplex();
    auto& [region, derivation] = made_.emplace_back(DerivedRegion{{}, {relation, {}}});
    std::vector<Linear> values(unknown_count_);
    for (const std::uint32_t leaf : leaves_) {
      const Interval bounds = rest.BoundsOf(leaf);
      values[leaf] = bounds.low == bounds.high ? Linear{.constant = bounds.low} : Linear::Of(region.leaf_count++);
      derivation.leaves.emplace_back(leaf, values[leaf]);
    }
    region.unknown_count = region.leaf_count;
    for (const std::uint32_t other : others) values[other] = Linear::Of(region.unknown_count++);
    if (region.unknown_count > RegionStepper::kUnknownsMax) throw TooComplex();
    region.constraints = rest.Substitute(values);
    region.state.reserve(state_.size());
    for (const Shape& shape : state_) region.state.push_back(SubstituteLeaves(shape, values, strings_));
  }

  const std::vector<Shape>& state_;
  const std::vector<std::uint32_t>& leaves_;
  std::uint32_t unknown_count_;
  const StringNumbers& strings_;
  std::vector<DerivedRegion>& made_;
};

void CollectLeaves(const Shape& shape, std::vector<std::uint32_t>& leaves) {
  if (shape.is_leaf()) leaves.push_back(shape.unknown);
  for (const Shape& part : shape.parts) CollectLeaves(part, leaves);
}

Term TermOfRow(const LinearSystem::Row& row, const std::vector<Term>& unknowns, TermPool& pool) {
  Term sum = pool.Int(0);
  for (const auto& [unknown, factor] : row.factors)
    sum = pool.Add(sum, pool.Multiply(pool.Int(factor), unknowns[unknown]));
  const auto [low, high] = row.range;
  if (low == high) return pool.Equal(sum, pool.Int(low));
  return pool.And(low == Interval::kNoLow ? pool.True() : pool.LessEqual(pool.Int(low), sum),
                  high == Interval::kNoHigh ? pool.True() : pool.LessEqual(sum, pool.Int(high)));
}

}  // namespace

RegionStepper::RegionStepper(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
                             eval::Evaluator& evaluator, GuardLimits limits, StringNumbers& strings)
    : strings_(strings),
      states_(std::move(program), constants, evaluator, evaluator.options().limits, limits, counts_) {
  PartsOf(states_).evaluator.UsePruner(MakeLinearSolver());
}

UnknownStates& RegionStepper::BeginAt(const Region& region) {
  states_.BeginAt({});
  const UnknownParts parts = PartsOf(states_);
  TermPool& pool = parts.evaluator.pool();
  *parts.evaluator.strings()->strings = strings_;
  std::vector<Term> unknowns;
  unknowns.reserve(region.unknown_count);
  for (std::uint32_t i = 0; i < region.unknown_count; ++i) unknowns.push_back(pool.NewInt("leaf"));
  std::vector<Term> rows;
  for (const LinearSystem::Row& row : region.constraints.rows()) rows.push_back(TermOfRow(row, unknowns, pool));
  UnknownBranch branch{pool.And(std::move(rows)), {}, nullptr};
  const ShapeBuilder builder{pool, unknowns, parts.evaluator.strings()};
  for (const Shape& shape : region.state) branch.state.push_back(builder.Build(shape));
  parts.branches.push_back(std::move(branch));
  return states_;
}

UnknownStates& RegionStepper::BeginWhere(const std::vector<eval::ExprId>& conjuncts) {
  states_.BeginWhere(conjuncts);
  return states_;
}

std::vector<DerivedRegion> RegionStepper::Project(bool& is_exact) {
  const UnknownParts parts = PartsOf(states_);
  const StringNumbers& strings = *parts.evaluator.strings()->strings;
  if (parts.has_skipped_formula || strings.all().size() > kStringsMax) throw TooComplex();
  strings_ = strings;
  if (states_.incomplete() || states_.error()) is_exact = false;
  const TermPool& pool = parts.evaluator.pool();
  std::vector<DerivedRegion> made;
  for (const UnknownBranch& branch : parts.branches) {
    LinearCases cases(pool);
    cases.Require(branch.condition);
    std::vector<Shape> state;
    std::vector<std::uint32_t> leaves;
    state.reserve(branch.state.size());
    for (const SymValue& value : branch.state) state.push_back(ShapeOf(value, pool, cases, leaves));
    RegionMaker maker(state, leaves, cases.unknown_count(), strings_, made);
    for (const LinearSystem& relation : cases.all()) maker.Add(relation, relation);
  }
  return made;
}

std::optional<std::vector<DerivedRegion>> SplitRegion(const Region& region, const std::vector<bool>& slots,
                                                      std::size_t count_max, const StringNumbers& strings) {
  std::vector<std::uint32_t> leaves;
  std::vector<std::uint32_t> wanted;
  for (std::size_t slot = 0; slot < region.state.size(); ++slot) {
    CollectLeaves(region.state[slot], leaves);
    if (slots[slot]) CollectLeaves(region.state[slot], wanted);
  }
  std::vector<LinearSystem> parts = {region.constraints};
  for (const std::uint32_t leaf : wanted) {
    for (const LinearSystem& part : std::exchange(parts, {})) {
      const Interval range = part.RangeOf(leaf);
      if (!range.HasAtMost(count_max - parts.size())) return std::nullopt;
      for (std::int64_t value = range.low; value <= range.high; ++value) parts.emplace_back(part).Fix(leaf, value);
    }
  }
  std::vector<DerivedRegion> made;
  RegionMaker maker(region.state, leaves, region.unknown_count, strings, made);
  for (const LinearSystem& part : parts) maker.Add(part, part);
  return made;
}

eval::State StateAt(const Region& region, const std::vector<std::int64_t>& values, const StringNumbers& strings) {
  std::vector<Linear> constants(region.leaf_count);
  for (std::size_t i = 0; i < constants.size(); ++i) constants[i].constant = values[i];
  eval::State state;
  state.reserve(region.state.size());
  for (const Shape& shape : region.state) state.push_back(SubstituteLeaves(shape, constants, strings).value);
  return state;
}

}  // namespace kelpie::symbolic
