// A set of values that a variable or a term may have: the domain of the abstract interpretation.
//
//   const AbstractValue term = Join(AbstractValue::Of(Value::Int(3)), AbstractValue::Between({5, kUnbounded}));
//   if (Meet(term, AbstractValue::Of(Value::Int(2))).is_none()) ...
//
// Invariants: each operation returns a superset of the true result, and Covers is true only of a superset. An object is
// immutable and cheap to copy. Its size is bounded by the limits below, beyond which it only loses precision.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "checker/value/value_order.h"

namespace kelpie::refine {

class AbstractValue {
 public:
  static constexpr std::size_t kListedMax = 8;    // values that are kept apart
  static constexpr std::size_t kMembersMax = 32;  // of a set; the oldest ones are joined
  static constexpr std::size_t kPartsMax = 256;   // of a concrete set or function that is taken apart
  static constexpr std::int64_t kUnbounded = std::int64_t{1} << 60;

  // An end of -kUnbounded or kUnbounded is no bound.
  struct Range {
    std::int64_t low = -kUnbounded;
    std::int64_t high = kUnbounded;
  };
  // The functions that have these keys, with such values.
  struct Function {
    std::map<eval::Value, AbstractValue, eval::ValueLess> entries;
    bool is_whole = false;  // they have no other key
  };
  using Values = std::vector<eval::Value>;  // sorted
  using Members = std::vector<AbstractValue>;

  // Any value.
  AbstractValue() = default;
  [[nodiscard]] static AbstractValue None();
  // Any value if `value` is unset or lazy.
  [[nodiscard]] static AbstractValue Of(eval::Value value);
  [[nodiscard]] static AbstractValue OneOf(Values values);
  [[nodiscard]] static AbstractValue Between(Range range);
  [[nodiscard]] static AbstractValue Like(Function function);
  // The sets of which each element is in one of the members.
  [[nodiscard]] static AbstractValue SetAmong(const Members& members);

  [[nodiscard]] bool is_any() const { return node_ == nullptr; }
  [[nodiscard]] bool is_none() const { return listed() != nullptr && listed()->empty(); }
  // These return null unless the values are listed, and unless there is one.
  [[nodiscard]] const Values* listed() const;
  [[nodiscard]] const eval::Value* exact() const;

  // These return nothing unless all values are integers, functions and sets.
  [[nodiscard]] std::optional<Range> AsRange() const;
  [[nodiscard]] std::optional<Function> AsFunction() const;
  [[nodiscard]] std::optional<Members> AsMembers() const;

  [[nodiscard]] bool Contains(const eval::Value& value) const;
  [[nodiscard]] bool Covers(const AbstractValue& other) const;
  [[nodiscard]] AbstractValue Without(const eval::Value& value) const;
  // f[key]. Any value where a key may be outside the domain.
  [[nodiscard]] AbstractValue At(const AbstractValue& key) const;

  friend AbstractValue Join(const AbstractValue& one, const AbstractValue& other);
  friend AbstractValue Meet(const AbstractValue& one, const AbstractValue& other);
  // As Join. Each chain of widenings ends.
  friend AbstractValue Widen(const AbstractValue& old, const AbstractValue& added);

 private:
  struct Node;

  template <typename Form>
  [[nodiscard]] static AbstractValue Make(Form form);
  template <typename Form>
  [[nodiscard]] const Form* Get() const;
  [[nodiscard]] static AbstractValue Unite(const AbstractValue& old, const AbstractValue& added, bool widens);

  std::shared_ptr<const Node> node_;
};

// By slot.
using AbstractState = std::vector<AbstractValue>;

// The functions that have such a value at the key.
[[nodiscard]] AbstractValue FunctionWith(const eval::Value& key, const AbstractValue& value);
// Requires: equal sizes.
void JoinInto(AbstractState& state, const AbstractState& other);

}  // namespace kelpie::refine
