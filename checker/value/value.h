// A finite TLA+ value in normal form: immutable, cheap to copy.
//
//   Value row = Value::Record({{Intern("holder"), n1}, {Intern("token"), Value::Int(3)}});
//   const Value* token = row.Apply(Value::String("token"));
//
// Invariants (one form per value, however it was built; docs/tlc.md):
//   - a set's elements are sorted by the total order and distinct; an interval is such a set;
//   - a function whose DOMAIN is 1..n (n >= 0) is a kSequence, every other one a kFunction
//     (records are functions over strings);
//   - so two values are equal exactly when their structures are.
// A large function that was changed is a tree of blocks inside (value_tree.cpp): what takes part in that is Apply,
// item, With and comparing. A large set that was changed is a tree whose shape follows from its elements
// (value_large_set.cpp): Contains, WithElement and ForEachDifference. A large function that gained keys is a search
// tree (value_grown.cpp). A long part of a sequence is that sequence and an offset (value_slice.cpp). items() makes one
// block of any of them, once.
// The total order is internal. TLA+ equality, which refuses to compare some values as TLC
// does, is Equal() in value_order.h.
// Threads: reference counts are not atomic, and a value belongs to one thread until it is frozen. Frozen values are
// not counted and never written to, so that all threads may read them; FrozenValues holds them.
#pragma once

#include <cstdint>
#include <new>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/value/counted.h"
#include "checker/value/function_ref.h"
#include "checker/value/symbol.h"

namespace kelpie::eval {

// The last two never stand in a state: kLazy is a set or function given by a rule (lazy.h), kUnset
// the content of a slot that has no value yet.
enum class ValueKind : std::uint8_t {
  kBool,
  kInt,  // fits 64 bits
  kString,
  kModelValue,
  kBigInt,  // does not fit 64 bits (integer.h)
  kSet,
  kSequence,
  kFunction,
  kLazy,
  kUnset
};

// A set or function described by a rule; concrete forms are the evaluator's own.
struct LazyObject : Counted {
  void (*destroy)(const LazyObject*) = nullptr;
};

class Value {
 public:
  Value() { payload_.integer = 0; }
  Value(const Value& other) : tag_(other.tag_), payload_(other.payload_) { Retain(); }
  Value(Value&& other) noexcept : tag_(other.tag_), payload_(other.payload_) {
    other.tag_ = {};
    other.payload_.integer = 0;
  }
  [[gnu::always_inline]] Value& operator=(const Value& other) {
    // Read first: what is let go may be where `other` stands.
    const Tag tag = other.tag_;
    const Payload payload = other.payload_;
    other.Retain();
    Release();
    tag_ = tag;
    payload_ = payload;
    return *this;
  }
  Value& operator=(Value&& other) noexcept {
    std::swap(tag_, other.tag_);
    std::swap(payload_, other.payload_);
    return *this;
  }
  ~Value() { Release(); }

  [[nodiscard]] static Value Bool(bool value) { return Value(ValueKind::kBool, std::int64_t{value ? 1 : 0}); }
  [[nodiscard]] static Value Int(std::int64_t value) { return Value(ValueKind::kInt, value); }
  // Requires: the decimal text, without leading zeros, of an integer beyond 64 bits. ParseInteger takes any text.
  [[nodiscard]] static Value BigInt(std::string_view digits);
  [[nodiscard]] static Value String(std::string_view text);
  // Requires: it is no model value's symbol.
  [[nodiscard]] static Value String(Symbol symbol);
  [[nodiscard]] static Value ModelValue(std::string_view name);
  // Requires: sorted by Compare and distinct. MakeSet (value_order.h) sorts.
  [[nodiscard]] static Value SetFromSorted(std::vector<Value> elements);
  [[nodiscard]] static Value Sequence(std::vector<Value> elements);
  // Requires: `domain` is a kSet and `values` has one value per element, in its order.
  // A domain 1..n gives a kSequence.
  [[nodiscard]] static Value Function(const Value& domain, std::vector<Value> values);
  // Requires: the keys are distinct and sorted, as for SetFromSorted.
  [[nodiscard]] static Value FunctionFromSorted(std::vector<std::pair<Value, Value>> entries);
  // Requires: field names are distinct. Cost: O(n log n).
  [[nodiscard]] static Value Record(std::vector<std::pair<Symbol, Value>> fields);

  [[nodiscard]] ValueKind kind() const { return tag_.kind; }
  [[nodiscard]] bool is_bool() const { return kind() == ValueKind::kBool; }
  [[nodiscard]] bool is_int() const { return kind() == ValueKind::kInt; }
  // Of any size. as_int() requires is_int().
  [[nodiscard]] bool is_integer() const { return is_int() || kind() == ValueKind::kBigInt; }
  [[nodiscard]] bool is_name() const { return kind() == ValueKind::kString || kind() == ValueKind::kModelValue; }
  [[nodiscard]] bool is_set() const { return kind() == ValueKind::kSet; }
  [[nodiscard]] bool is_sequence() const { return kind() == ValueKind::kSequence; }
  // Sequences and records are functions too.
  [[nodiscard]] bool is_function() const { return kind() == ValueKind::kSequence || kind() == ValueKind::kFunction; }
  [[nodiscard]] bool is_scalar() const { return kind() < ValueKind::kSet; }
  // A function over a non-empty set of strings.
  [[nodiscard]] bool is_record() const;

  [[nodiscard]] bool as_bool() const { return payload_.integer != 0; }
  [[nodiscard]] std::int64_t as_int() const { return payload_.integer; }
  // Of a string, model value or kBigInt; good for as long as this value lives (CountedStrings).
  [[nodiscard]] Symbol symbol() const { return Symbol(tag_.is_counted ? Identity() : Identity() & UINT32_MAX); }

  [[nodiscard]] bool is_lazy() const { return kind() == ValueKind::kLazy; }
  [[nodiscard]] bool is_unset() const { return kind() == ValueKind::kUnset; }
  [[nodiscard]] static Value Unset() { return Value(ValueKind::kUnset); }
  // Takes over one reference.
  [[nodiscard]] static Value Lazy(const LazyObject* object);
  [[nodiscard]] const LazyObject* lazy() const { return static_cast<const LazyObject*>(payload_.object); }

  // Elements of a set, or the values of a function in the order of its DOMAIN. Cost: O(1); once O(n) for a large
  // function that was changed.
  [[nodiscard]] std::span<const Value> items() const;
  // items()[index]. Cost: O(log n).
  [[nodiscard]] const Value& item(std::size_t index) const;
  // Calls visit(index) where this function or sequence has another object than `before`, in order, until it returns
  // false. Requires: equal DOMAINs. Cost: O(size); of a large function that was changed, of the one or the other made,
  // O(changes * log size).
  void ForEachChange(const Value& before, FunctionRef<bool(std::size_t)> visit) const;
  // The same of two sequences of any lengths: it compares item(index) with before.item(index + shift), where both
  // exist. False: the visitor has stopped. It is as fast if `shift` is the difference of their slice_offset().
  bool ForEachChangeInOverlap(const Value& before, std::ptrdiff_t shift, FunctionRef<bool(std::size_t)> visit) const;
  // Calls visit(element, is_in) for each element that is in one of two sets only, in order, until it returns false;
  // is_in: in this one. Cost: O(size of both); O(differences * log size) on average for two large sets that have
  // gained or lost single elements.
  void ForEachDifference(const Value& before, FunctionRef<bool(const Value&, bool)> visit) const;
  // Are these large sets with few differences? Then ForEachDifference looks at no more than those.
  // If so, it has appended the elements that only one of them has, in order.
  [[nodiscard]] bool FindFewDifferences(const Value& other, std::vector<Value>& own, std::vector<Value>& others) const;
  // The same set, in one block of its own.
  [[nodiscard]] Value InOneBlock() const;
  // Whether both sets have trees, and those are equal. Other sets may be equal too.
  [[nodiscard]] bool HasSameChanges(const Value& other) const;
  // Any element of a set that has some.
  [[nodiscard]] const Value& SomeElement() const;
  // The first and the last element of a set that has some. Cost of the last: O(log n).
  [[nodiscard]] const Value& Least() const;
  [[nodiscard]] const Value& Greatest() const;
  // Part by part: of two with as many items, item by item as well. Empty: it is no tree.
  [[nodiscard]] std::span<const Value> tree_parts() const;
  // Number of elements, or size of the DOMAIN.
  [[nodiscard]] std::size_t size() const;
  // The DOMAIN of a function. Cost: O(n) for a sequence, O(1) for another function.
  [[nodiscard]] Value Domain() const;
  // The same without a copy. Requires: a kFunction.
  [[nodiscard]] const Value& domain_ref() const;
  // The i-th argument (0-based, in the order of DOMAIN) of a function.
  [[nodiscard]] Value Key(std::size_t index) const;

  // f[argument], or null when it is outside the DOMAIN. Cost: O(log n).
  [[nodiscard]] const Value* Apply(const Value& argument) const;
  // Where f[argument] is among the items; kNowhere: outside the DOMAIN.
  static constexpr std::size_t kNowhere = SIZE_MAX;
  [[nodiscard]] std::size_t IndexOf(const Value& argument) const;
  // The same; `hint` is where the argument was found in a function like this one, and is put right.
  [[nodiscard]] const Value* ApplyHinted(const Value& argument, std::uint32_t& hint) const;
  // Apply, of any value, if it is a function that has the argument where that was found last; null says nothing.
  [[nodiscard]] const Value* ApplyAsBefore(const Value& argument) const;
  // Is it an element of this set? Cost: O(log n) comparisons. Decided by structure.
  [[nodiscard]] bool Contains(const Value& element) const;
  // This function with its value at an argument of its DOMAIN replaced. Cost: O(n) copies of handles, O(log n) for a
  // large function; a hash that is known is updated for the changed entry only.
  [[nodiscard]] Value With(const Value& argument, Value value) const;
  // `block_max`: more items than that become a tree.
  static constexpr std::size_t kBlockMax = 256;  // copied as fast by who looks at all items later
  [[nodiscard]] Value WithItem(std::size_t index, Value value, std::size_t block_max = kBlockMax) const;
  // This function with a key that it lacks. Cost: O(n) copies of handles; O(log n) in the mean of many for a large one.
  [[nodiscard]] Value WithEntry(const Value& key, Value value) const;
  // This function without a key that it has. Requires: it has more than kBlockMax keys. Cost: O(log n) in the mean.
  [[nodiscard]] Value WithoutEntry(const Value& key) const;
  // Whether this collection is a function or sequence in a search tree. Its Domain() then costs O(1), and may be a
  // changed set; Apply, Key and item cost O(log n).
  [[nodiscard]] bool is_grown() const;
  // For search_tree.h. Requires: is_grown().
  [[nodiscard]] const Value& search_root() const;
  // The parts of hash(), for who knows what a change makes of a collection without making it: HashOf(kind, sum of the
  // terms, size). PlaceOf: where the element is in this set, or would be. Cost: O(1), where the hash is known.
  [[nodiscard]] std::uint64_t TermSum() const;
  [[nodiscard]] static std::uint64_t TermOf(const Value& key, const Value& value);
  [[nodiscard]] static std::uint64_t TermOf(const Value& element);
  [[nodiscard]] static std::uint64_t HashOf(ValueKind kind, std::uint64_t term_sum, std::size_t size);
  [[nodiscard]] std::size_t PlaceOf(const Value& element, bool* is_found) const;
  // The same in place. Requires: nobody else has this function (is_sole_owner).
  void ReplaceItem(std::size_t index, Value value);
  [[nodiscard]] bool is_sole_owner() const { return is_boxed() && payload_.object->references == 1; }
  [[nodiscard]] bool is_frozen() const { return is_boxed() && payload_.object->is_frozen(); }
  // This set with an element put in or taken out, and this sequence with one more. Cost: O(n) copies of handles,
  // O(log n) for a long sequence, and for a large set in the mean of many changes.
  [[nodiscard]] Value WithElement(const Value& element) const;
  [[nodiscard]] Value WithoutElement(const Value& element) const;
  // WithoutElement(out).WithElement(in), as a message that is answered by another one.
  [[nodiscard]] Value Exchanged(const Value& out, const Value& in) const;
  [[nodiscard]] Value Appended(const Value& last) const;
  // `count` items of this sequence from the index `begin` on. Cost: O(1) in the mean for more than kBlockMax items.
  [[nodiscard]] Value Slice(std::size_t begin, std::size_t count) const;
  [[nodiscard]] bool is_slice() const;
  // How many items lie in front of this sequence in the one that it shares them with; 0 unless is_slice().
  [[nodiscard]] std::size_t slice_offset() const;
  // Does this sequence begin with all items of another one? Cost: O(log n) where it is a long one that Appended made
  // of the other, else O(size of that).
  [[nodiscard]] bool StartsWith(const Value& beginning) const;

  // Memory of this object, without that of its parts.
  [[nodiscard]] std::size_t BlockBytes() const;

  // Equal values have equal hashes: those of sets and functions are sums over their entries, so
  // that a changed entry costs one entry. Cost: O(size) once, then kept.
  [[nodiscard]] std::uint64_t hash() const;
  // Does hash() have to look at no more than this many items? Requires: a collection.
  [[nodiscard]] bool IsHashedWithin(std::size_t item_count) const;
  // Of a scalar: what tells it from others of its kind.
  [[nodiscard]] std::uint64_t ScalarBits() const {
    return static_cast<std::uint64_t>(payload_.integer) * 8 + static_cast<std::uint64_t>(kind());
  }
  // Puts share(part) in the place of each part that is a collection: an equal value, of which there is one object for
  // all who have it. Once for a value; parts of parts are the callback's business. Requires: it is not frozen.
  template <typename Share>
  void ShareParts(const Share& share) const;
  // The same value, of which no part is shared with frozen ones. Cost: O(size).
  [[nodiscard]] Value Copied() const;
  // The same value and parts, in a block that is not frozen. Requires: it is a collection. Cost: O(its items).
  [[nodiscard]] Value InOwnBlock() const;
  // With the kind it tells this object, or scalar, from all others that are there.
  [[nodiscard]] std::uint64_t Identity() const { return static_cast<std::uint64_t>(payload_.integer); }
  // A number that a table gave this object (checker/explore/store/value_table.h); kNoNumber: none, or another table did.
  static constexpr std::uint32_t kNoNumber = UINT32_MAX;
  [[nodiscard]] std::uint32_t NumberIn(std::uint16_t table) const;
  // Requires: it is a collection, and nobody else looks at it.
  void SetNumber(std::uint16_t table, std::uint32_t number) const;
  [[nodiscard]] bool is_same_object(const Value& other) const {
    return payload_.integer == other.payload_.integer && kind() == other.kind();
  }

 private:
  friend class ValueBuilder;
  friend class FrozenValues;
  friend class NameIndex;
  friend class SetTree;
  friend int CompareOther(const Value& a, const Value& b, bool* refused);
  struct Rep;
  union Payload {
    std::int64_t integer;
    const Counted* object;
  };
  struct alignas(2) Tag {  // copied as one
    ValueKind kind = ValueKind::kBool;
    bool is_counted = false;  // the payload is an object: of what is boxed, and of some strings
  };
  explicit Value(ValueKind kind, std::int64_t integer = 0) : tag_{kind, false} { payload_.integer = integer; }
  // Takes over one reference.
  Value(ValueKind kind, const Counted* object) : tag_{kind, true} { payload_.object = object; }
  [[nodiscard]] bool is_boxed() const { return kind() >= ValueKind::kSet && kind() <= ValueKind::kLazy; }
  [[nodiscard]] const Rep& rep() const;
  // value_set.cpp. Where an element is in this set, or kNowhere. Require: it is in one block.
  [[nodiscard]] std::uint32_t& LastPlaceOf(const Value& element) const;
  [[nodiscard]] std::size_t Find(const Value& element) const;
  [[nodiscard]] std::size_t Search(const Value& element) const;
  [[nodiscard]] std::size_t SearchRecord(const Value& record) const;
  // Without the element at `out`, and with `in` in front of the one at `at`; kNowhere and null: none.
  [[nodiscard]] Value Spliced(std::size_t out, const Value* in, std::size_t at) const;
  [[nodiscard]] std::uint64_t EntrySum() const;
  [[nodiscard]] bool SpendOnUnhashed(std::size_t& items_left) const;
  // value_large_set.cpp
  [[nodiscard]] Value ChangedSet(const Value& element, bool is_in) const;
  [[nodiscard]] const Value& LeastInTree() const;
  [[nodiscard]] bool ChangedContains(const Value& element) const;
  // value_slice.cpp
  [[nodiscard]] Value SliceWithItem(std::size_t index, Value value) const;
  // value_grown.cpp
  [[nodiscard]] std::size_t IndexInGrown(const Value& argument) const;
  [[nodiscard]] Value KeyInGrown(std::size_t index) const;
  [[nodiscard]] Value GrownWithItem(std::size_t index, Value value) const;
  [[gnu::always_inline]] void Retain() const {
    if (tag_.is_counted && !payload_.object->is_frozen()) ++payload_.object->references;
  }
  [[gnu::always_inline]] void Release() {
    if (tag_.is_counted && !payload_.object->is_frozen() && --payload_.object->references == 0) Destroy();
  }
  void Destroy();

  Tag tag_;
  Payload payload_;
};

// Fills a collection in place: the order of Add is the order of its items.
//
//   ValueBuilder builder(2);  builder.Add(a);  builder.Add(b);  Value pair = builder.TakeSequence();
//
// Requires: at most `capacity` calls of Add, one Take, which ends the builder. Taking fewer items
// than the capacity keeps the room.
class ValueBuilder {
 public:
  explicit ValueBuilder(std::size_t capacity);
  ~ValueBuilder();
  ValueBuilder(const ValueBuilder&) = delete;
  ValueBuilder& operator=(const ValueBuilder&) = delete;
  void Add(Value value);
  void AddAll(std::span<const Value> values);
  [[nodiscard]] std::size_t size() const;
  [[nodiscard]] std::span<Value> items();
  [[nodiscard]] Value TakeSequence();
  // Requires: sorted by Compare and distinct.
  [[nodiscard]] Value TakeSet();
  // Requires: one item for each element of `domain`, in its order.
  [[nodiscard]] Value TakeFunction(const Value& domain);

 private:
  friend class Value;
  Value Take(ValueKind kind);
  Value::Rep* rep_;
};

// Values that threads share: frozen, and kept until this is destroyed, or nobody marks them.
//
//   FrozenValues shared;  shared.Freeze(value);       // before other threads see it
//   FrozenValues::Mark(value);  shared.KeepMarked(table, has_number);      // while no thread is at work
//
// Requires: while one thread freezes no other reads the value or what it is made of, and no frozen value is used
// after this, or it, is gone (Value::Copied). Cost of Freeze: O(parts that are not frozen yet). Memory: a pointer a
// part.
class FrozenValues {
 public:
  FrozenValues() = default;
  ~FrozenValues();
  FrozenValues(const FrozenValues&) = delete;
  FrozenValues& operator=(const FrozenValues&) = delete;
  void Freeze(const Value& value);
  // The value stays, with all that it is made of, whoever has frozen that. Cost: O(parts that are not marked yet).
  static void Mark(const Value& value);
  [[nodiscard]] static bool IsMarked(const Value& value);
  // Gives back the memory of what was not marked, and takes the marks away. What stays forgets the number that `table`
  // gave it, unless has_number[number].
  void KeepMarked(std::uint16_t table, const std::vector<bool>& has_number);

 private:
  std::vector<Value::Rep*> blocks_;
};

// A state: the value of each variable, by slot.
using State = std::vector<Value>;

// As TLC prints it: {1, 2}, <<1, 2>>, [a |-> 1], (n1 :> 1 @@ n2 :> 2), "s", n1, TRUE.
[[nodiscard]] std::string ToString(const Value& value);
// The same, cut off where it is long.
[[nodiscard]] std::string ShortText(const Value& value);

[[nodiscard]] std::uint64_t MixHash(std::uint64_t seed, std::uint64_t value);
[[nodiscard]] std::uint64_t HashState(const State& state);

}  // namespace kelpie::eval

#include "checker/value/value_rep.h"  // what is inline
