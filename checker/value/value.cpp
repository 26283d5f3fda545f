#include "checker/value/value.h"

#include <algorithm>
#include <new>

#include "checker/value/block_pool.h"
#include "checker/value/hash_multiplier.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

static_assert(alignof(Value) <= 8);

Value::Rep* Value::Rep::Make(std::size_t capacity) {
  std::uint8_t size_class = 0;
  void* memory = BlockPool::Take(sizeof(Rep) + capacity * sizeof(Value), size_class);
  Rep* rep = new (memory) Rep;
  rep->size_class = size_class;
  return rep;
}

void Value::Rep::Free(Rep* rep) {
  for (Value& item : std::span(rep->items(), rep->block_count())) item.Release();
  const std::uint8_t size_class = rep->size_class;
  rep->domain.Release();
  BlockPool::Give(rep, size_class);
}

void Value::Destroy() {
  if (kind() == ValueKind::kLazy) {
    lazy()->destroy(lazy());
  } else if (is_scalar()) {
    CountedStrings::Forget(payload_.object);
  } else {
    Rep::Free(const_cast<Rep*>(&rep()));
  }
}

// --- building

ValueBuilder::ValueBuilder(std::size_t capacity) : rep_(Value::Rep::Make(capacity)) {}
std::size_t ValueBuilder::size() const { return rep_->count; }
std::span<Value> ValueBuilder::items() { return {rep_->items(), rep_->count}; }

Value ValueBuilder::Take(ValueKind kind) { return Value(kind, std::exchange(rep_, nullptr)); }
Value ValueBuilder::TakeSequence() { return Take(ValueKind::kSequence); }
Value ValueBuilder::TakeSet() { return Take(ValueKind::kSet); }

Value ValueBuilder::TakeFunction(const Value& domain) {
  // Sorted distinct integers from 1 to n are exactly 1..n.
  const std::span<const Value> keys = domain.items();
  const auto n = static_cast<std::int64_t>(keys.size());
  const bool is_sequence = n == 0 || (keys.front().is_int() && keys.front().as_int() == 1 && keys.back().is_int() &&
                                      keys.back().as_int() == n);
  if (is_sequence) return Take(ValueKind::kSequence);
  new (&rep_->domain) Value(domain.rep().is_changed_set() ? domain.InOneBlock() : domain);
  return Take(ValueKind::kFunction);
}

Value Value::String(std::string_view text) { return String(CountedStrings::Find(text)); }
Value Value::String(Symbol symbol) {
  Value string(ValueKind::kString, static_cast<std::int64_t>(symbol.bits_));
  string.tag_.is_counted = symbol.is_address();
  string.Retain();
  return string;
}
Value Value::BigInt(std::string_view digits) {
  Value integer = String(digits);
  integer.tag_.kind = ValueKind::kBigInt;
  return integer;
}
Value Value::ModelValue(std::string_view name) {
  Value v(ValueKind::kModelValue);
  // Above the symbol stands the type of a name such as P_one, which comparisons ask for.
  const bool is_typed = name.size() > 2 && name[1] == '_';
  const std::int64_t type = is_typed ? static_cast<unsigned char>(name[0]) : 0;
  v.payload_.integer = type << 32 | Intern(name).index();
  return v;
}
Value Value::Lazy(const LazyObject* object) { return Value(ValueKind::kLazy, object); }

Value Value::SetFromSorted(std::vector<Value> elements) {
  ValueBuilder builder(elements.size());
  for (Value& item : elements) builder.Add(std::move(item));
  return builder.TakeSet();
}
Value Value::Sequence(std::vector<Value> elements) {
  ValueBuilder builder(elements.size());
  for (Value& item : elements) builder.Add(std::move(item));
  return builder.TakeSequence();
}
Value Value::Function(const Value& domain, std::vector<Value> values) {
  ValueBuilder builder(values.size());
  for (Value& item : values) builder.Add(std::move(item));
  return builder.TakeFunction(domain);
}

Value Value::FunctionFromSorted(std::vector<std::pair<Value, Value>> entries) {
  ValueBuilder keys(entries.size());
  ValueBuilder values(entries.size());
  for (auto& [key, value] : entries) {
    keys.Add(std::move(key));
    values.Add(std::move(value));
  }
  return values.TakeFunction(keys.TakeSet());
}

Value Value::Record(std::vector<std::pair<Symbol, Value>> fields) {
  std::sort(fields.begin(), fields.end(),
            [](const auto& a, const auto& b) { return CompareText(a.first, b.first) < 0; });
  ValueBuilder names(fields.size());
  ValueBuilder values(fields.size());
  for (auto& [name, value] : fields) {
    names.Add(String(name));
    values.Add(std::move(value));
  }
  return values.TakeFunction(names.TakeSet());
}

// --- reading

bool Value::is_record() const {
  if (kind() != ValueKind::kFunction) return false;
  // The order puts values of one kind side by side.
  if (is_grown()) return Key(0).kind() == ValueKind::kString && Key(size() - 1).kind() == ValueKind::kString;
  const std::span<const Value> keys = rep().domain.items();
  return keys.front().kind() == ValueKind::kString && keys.back().kind() == ValueKind::kString;
}

Value Value::Domain() const {
  if (kind() == ValueKind::kFunction || is_grown()) return rep().domain;
  ValueBuilder indexes(size());
  for (std::size_t i = 1; i <= size(); ++i) indexes.Add(Int(static_cast<std::int64_t>(i)));
  return indexes.TakeSet();
}

// The first position whose element is not less.
std::size_t Value::PlaceOf(const Value& element, bool* is_found) const {
  const std::span<const Value> sorted = items();
  std::size_t low = 0;
  std::size_t high = sorted.size();
  *is_found = false;
  bool refused = false;  // the order is total
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    const int order = CompareChecked(sorted[middle], element, &refused);
    if (order == 0) {
      *is_found = true;
      return middle;
    }
    if (order < 0) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

// --- hashes

std::uint64_t MixHash(std::uint64_t seed, std::uint64_t value) {
  // splitmix64's finaliser over the combination.
  std::uint64_t z = seed * kHashMultiplier + value + 0x632be59bd9b4e019ULL;
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
  return z ^ (z >> 31);
}

std::uint64_t Value::TermOf(const Value& key, const Value& value) { return MixHash(key.hash(), value.hash()); }
std::uint64_t Value::TermOf(const Value& element) { return MixHash(0x5e7, element.hash()); }

std::uint64_t Value::EntrySum() const {
  const Rep& self = rep();
  if (self.is_hashed) return self.sum;
  std::uint64_t sum = 0;
  for (std::uint32_t i = 0; i < self.count; ++i) {
    const Value& item = this->item(i);
    if (kind() == ValueKind::kSet) {
      sum += TermOf(item);
    } else if (kind() == ValueKind::kSequence) {
      sum += TermOf(Int(static_cast<std::int64_t>(i) + 1), item);
    } else {
      sum += TermOf(self.domain.items()[i], item);
    }
  }
  self.sum = sum;
  self.is_hashed = true;
  return sum;
}

bool Value::SpendOnUnhashed(std::size_t& items_left) const {
  if (!is_boxed() || is_lazy() || rep().is_hashed) return true;
  if (size() > items_left) return false;
  items_left -= size();
  for (std::size_t i = 0; i < size(); ++i) {
    if (!item(i).SpendOnUnhashed(items_left)) return false;
  }
  return true;
}

std::uint64_t Value::hash() const {
  const auto kind = static_cast<std::uint64_t>(tag_.kind);
  if (!is_boxed()) {
    // Strings are hashed by text, not by the order in which they were first met.
    if (tag_.kind >= ValueKind::kString && is_scalar()) return MixHash(kind, TextHash(symbol()));
    return MixHash(kind, static_cast<std::uint64_t>(payload_.integer));
  }
  if (is_lazy()) return kind;
  return HashOf(tag_.kind, EntrySum(), rep().count);
}

std::uint64_t HashState(const State& state) {
  std::uint64_t h = 0;
  for (std::size_t slot = 0; slot < state.size(); ++slot) h += MixHash(slot + 1, state[slot].hash());
  return h;
}

// --- copies

Value Value::Copied() const {
  if (!is_boxed() || is_lazy()) return *this;
  const Rep& self = rep();
  ValueBuilder builder(self.count);
  for (std::uint32_t i = 0; i < self.count; ++i) builder.Add(item(i).Copied());
  if (kind() == ValueKind::kFunction) builder.rep_->domain = self.domain.Copied();
  return builder.Take(kind());
}

Value Value::InOwnBlock() const {
  const Rep& self = rep();
  ValueBuilder builder(self.count);
  for (std::uint32_t i = 0; i < self.count; ++i) builder.Add(item(i));
  Rep& made = *builder.rep_;
  if (kind() == ValueKind::kFunction) made.domain = self.domain.InOneBlock();
  made.sum = self.sum;
  made.is_hashed = self.is_hashed;
  made.has_shared_parts = self.has_shared_parts && !is_grown() && !is_slice();
  return builder.Take(kind());
}

// --- changed copies

Value Value::WithItem(std::size_t index, Value value, std::size_t block_max) const {
  if (is_grown()) [[unlikely]]
    return GrownWithItem(index, std::move(value));
  if (is_slice()) [[unlikely]]
    return SliceWithItem(index, std::move(value));
  const Rep& self = rep();
  std::uint64_t sum = 0;
  if (self.is_hashed) {
    const Value key = Key(index);
    sum = self.sum - TermOf(key, item(index)) + TermOf(key, value);
  }
  const bool is_tree = self.tree_shift != 0 || self.count > block_max;
  Rep* changed = is_tree ? self.TreeWith(index, std::move(value)) : self.BlockWith(index, std::move(value));
  changed->sum = sum;
  changed->is_hashed = self.is_hashed;
  changed->domain = self.domain;
  return Value(kind(), changed);
}

std::uint64_t Value::HashOf(ValueKind kind, std::uint64_t term_sum, std::size_t size) {
  // TLCFP and the choices of RandomElement show hashes, so these seeds stay 4, 5 and 6.
  static_assert(static_cast<int>(ValueKind::kSet) == 5);
  return MixHash(static_cast<std::uint64_t>(kind) - 1, term_sum + size);
}

void Value::ReplaceItem(std::size_t index, Value value) {
  if (rep().tree_shift >= Rep::kSlice) [[unlikely]] {
    *this = WithItem(index, std::move(value));
    return;
  }
  auto& self = const_cast<Rep&>(rep());
  if (self.is_hashed) {
    const Value key = Key(index);
    self.sum += TermOf(key, value) - TermOf(key, item(index));
  }
  self.has_shared_parts = false;
  self.table = 0;
  if (self.tree_shift != 0) return self.ReplaceInTree(index, std::move(value));
  self.items()[index] = std::move(value);
}

Value Value::With(const Value& argument, Value value) const { return WithItem(IndexOf(argument), std::move(value)); }

Value Value::Appended(const Value& last) const {
  if (is_grown()) [[unlikely]]
    return WithEntry(Int(static_cast<std::int64_t>(size()) + 1), last);
  if (is_slice()) [[unlikely]]
    return SliceWithItem(size(), last);
  const Rep& self = rep();
  Rep* longer = nullptr;
  if (self.tree_shift == 0 && self.count + 1 < Rep::kTreeMin) {
    longer = Rep::Make(self.count + 1U);
    longer->PushAll({self.items(), self.count});
    longer->Push(last);
  } else {
    longer = Rep::TreeAppended(self.tree_shift != 0 ? *this : Rep::Part(Rep::MakeTree(items())), last);
  }
  longer->is_hashed = self.is_hashed;
  if (self.is_hashed) longer->sum = self.sum + TermOf(Int(static_cast<std::int64_t>(self.count) + 1), last);
  return Value(kind(), longer);
}

}  // namespace kelpie::eval
