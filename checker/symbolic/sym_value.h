// Values with unknown leaves: the shape is concrete, leaves may be terms.
//
//   SymValue v = SymValue::Int(pool, pool.NewInt("t"));
//   std::optional<SymValue> one = Merge(pool, {{c, a}, {pool.Not(c), b}});   // c ? a : b
//
// Invariants (one form for what is known, so that the concrete case stays concrete):
//   - what has no unknown leaf is kConcrete;
//   - kChoice has at least two alternatives, concrete, distinct, exclusive of one another;
//   - a kFunction has a concrete DOMAIN and a value for each element, in its order; records, tuples
//     and sequences are functions here as everywhere;
//   - a kPartial is a function with an open DOMAIN: keys, each with the term that says whether it is
//     there, no two of which are equal where both are;
//   - a kSet lists what may be an element, each with the term that says whether it is; candidates
//     may be equal to one another;
//   - a kString is known by nothing but which strings it equals: its term is a number of StringNumbers.
//   - kDescribed and kRule are sets and functions given by a rule; they are not made of candidates
//     until somebody asks.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "checker/program/code.h"
#include "checker/symbolic/term.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

using eval::Value;

enum class SymKind : std::uint8_t {
  kConcrete,
  kBool,
  kInt,
  kString,
  kChoice,
  kFunction,
  kPartial,
  kSet,
  kDescribed,
  kRule,
};

// Strings as numbers of the solver. Every number is a string: those that no string was given stand for strings that
// nobody has written. Numbers are given in the order of the calls.
class StringNumbers {
 public:
  [[nodiscard]] std::int64_t NumberOf(const Value& string);
  [[nodiscard]] Value StringOf(std::int64_t number) const;
  // By number.
  [[nodiscard]] const std::vector<Value>& all() const { return strings_; }

 private:
  std::map<Value, std::int64_t, eval::ValueLess> numbers_;
  std::vector<Value> strings_;
};

struct Frame;
struct SymParts;
class SymValue;

struct Alternative {
  Term when;
  Value value;
};

class SymValue {
 public:
  SymValue(Value value) : value_(std::move(value)) {}  // NOLINT: implicit on purpose
  [[nodiscard]] static SymValue Bool(const TermPool& pool, Term term);
  [[nodiscard]] static SymValue Int(const TermPool& pool, Term term);
  // `strings` has the numbers, and is one for all strings of a pool.
  [[nodiscard]] static SymValue String(const TermPool& pool, std::shared_ptr<const SymParts> strings, Term number);
  // Requires: exclusive conditions that cover all cases. Impossible ones are left out.
  [[nodiscard]] static SymValue Choice(TermPool& pool, std::vector<Alternative> alternatives);
  // Requires: a value for each element of `domain`, a set, in its order.
  [[nodiscard]] static SymValue Function(const Value& domain, std::vector<SymValue> values);
  struct Member;
  // Requires: no two keys are equal where both are there; a value for each.
  [[nodiscard]] static SymValue Partial(TermPool& pool, std::vector<Member> keys, std::vector<SymValue> values);
  // `is_distinct`: no two members are equal where both are there.
  [[nodiscard]] static SymValue Set(TermPool& pool, std::vector<Member> members, bool is_distinct = false);
  [[nodiscard]] static SymValue OfParts(SymKind kind, SymParts parts);

  [[nodiscard]] SymKind kind() const { return kind_; }
  [[nodiscard]] bool is_concrete() const { return kind_ == SymKind::kConcrete; }
  [[nodiscard]] const Value& value() const { return value_; }      // kConcrete
  [[nodiscard]] const Value& domain() const { return value_; }     // kFunction
  [[nodiscard]] Term term() const { return term_; }                // kBool, kInt, kString
  [[nodiscard]] const SymParts& parts() const { return *parts_; }  // the others, and kString
  [[nodiscard]] const std::shared_ptr<const SymParts>& shared_parts() const { return parts_; }
  [[nodiscard]] bool is_same_object(const SymValue& other) const;

 private:
  explicit SymValue(SymKind kind) : kind_(kind) {}
  SymKind kind_ = SymKind::kConcrete;
  Term term_;
  Value value_;
  std::shared_ptr<const SymParts> parts_;
};

struct SymValue::Member {
  Term when;
  SymValue value;
};
using Member = SymValue::Member;

struct SymParts {
  std::vector<Alternative> alternatives;   // kChoice
  std::vector<Member> members;             // kSet; kPartial: its keys
  std::vector<SymValue> items;             // kFunction, kPartial: its values; kDescribed: parts of the opcode
  bool is_distinct = false;                // kSet: as SymValue::Set has it
  std::shared_ptr<StringNumbers> strings;  // kString
  // kDescribed: what describes the set; kRule: kFunction or kRecursiveFunction.
  program::Opcode op = program::Opcode::kAnySet;
  std::vector<Value> fields;                // of a kRecordSet
  program::NodeId node = program::kNoNode;  // whose body the rule is
  std::shared_ptr<const Frame> frame;       // in which the body is evaluated
};

// A slot of a frame: a bound variable, or what was remembered.
struct FrameSlot {
  std::optional<SymValue> value;
};

struct Frame {
  std::vector<FrameSlot> slots;
};

// A value of one of several cases. Requires: exclusive conditions.
struct Case {
  Term when;
  SymValue value;
};

// One case for each alternative of a choice. Other cases stay as they are.
[[nodiscard]] std::vector<Case> TakeApart(TermPool& pool, const std::vector<Case>& cases);
// The one value that each case's is in its case; nothing when their shapes differ.
[[nodiscard]] std::optional<SymValue> Merge(TermPool& pool, const std::vector<Case>& cases);
// The same of functions, one of which at least has an open DOMAIN.
[[nodiscard]] SymValue MergePartial(TermPool& pool, const std::vector<Case>& cases);

// The keys of a function, whether its DOMAIN is open or not, each with its value.
struct Entries {
  std::vector<Member> keys;
  std::vector<SymValue> values;
};
[[nodiscard]] Entries EntriesOf(const TermPool& pool, const SymValue& function);

// As eval::MakeSet, in linear time for the elements of a set that are followed by a few others.
[[nodiscard]] std::optional<Value> SetOfMostlySorted(std::vector<Value> elements);
// Elements 1..n, the DOMAIN of a sequence.
[[nodiscard]] Value SequenceDomain(std::size_t size);
// Whether the value has this type, known or not. A choice has none.
[[nodiscard]] bool IsBoolean(const SymValue& v);
[[nodiscard]] bool IsInteger(const SymValue& v);
[[nodiscard]] bool IsText(const SymValue& v);
[[nodiscard]] bool IsMap(const SymValue& v);  // a function whose DOMAIN may be open
[[nodiscard]] bool IsListedSet(const SymValue& v);
// Of these, a function with an open DOMAIN is none.
[[nodiscard]] bool IsFunction(const SymValue& value);
[[nodiscard]] bool IsSequence(const SymValue& value);
// The DOMAIN of a concrete or symbolic function.
[[nodiscard]] Value DomainOf(const SymValue& function);
// The values of a concrete or symbolic function, in the order of its DOMAIN.
[[nodiscard]] std::vector<SymValue> ItemsOf(const SymValue& function);
// Are they of one kind, or one of them a model value or a choice, so that TLC may compare them?
[[nodiscard]] bool AreComparable(const SymValue& a, const SymValue& b);
// Candidates of a kSet or concrete set.
[[nodiscard]] std::vector<Member> MembersOf(const TermPool& pool, const SymValue& set);

// The value when terms have these values; nothing for sets and functions given by a rule, or values
// that are out of range.
[[nodiscard]] std::optional<Value> ValueUnder(const SymValue& value, const Valuation& valuation);
[[nodiscard]] std::optional<std::vector<Value>> ValuesUnder(const std::vector<SymValue>& all,
                                                            const Valuation& valuation);

// The plain value of one that has no unknown but lifted ones. Any other value stays as it is.
[[nodiscard]] SymValue WithoutLifted(const TermPool& pool, const SymValue& value);

// For reports: as TLA+ text, `?` for unknown leaves.
[[nodiscard]] std::string ToString(const TermPool& pool, const SymValue& value);

}  // namespace kelpie::symbolic
