#include "checker/slice/part_rules.h"

#include <algorithm>
#include <utility>

namespace kelpie::slice {

namespace {

using resolve::Builtin;

Term RestOfCombination(Builtin builtin, Term a, Term b) {
  if (builtin == Builtin::kSetMinus || builtin == Builtin::kBagRemove) {
    if (a == Term::kEmpty || b == Term::kAllIds || AreSame(a, b)) return Term::kEmpty;
    return b == Term::kEmpty ? a : Term::kUnknown;
  }
  const Term neutral = builtin == Builtin::kIntersect ? Term::kAllIds : Term::kEmpty;
  const Term absorbing = builtin == Builtin::kIntersect ? Term::kEmpty : Term::kAllIds;
  if (a == absorbing || b == absorbing) return absorbing;
  if (a == neutral) return b;
  return b == neutral || (a == b && builtin != Builtin::kBagAdd) ? a : Term::kUnknown;
}

// Whether a value has an id outside all its collections.
bool HasBareId(const Shape& shape) {
  return shape.kind == Shape::Kind::kId ||
         (shape.kind == Shape::Kind::kStruct && std::ranges::any_of(shape.parts, HasBareId));
}

// Whether the elements of a spread set are spread themselves, as those of SUBSET Id.
bool HasSpreadElements(const Sort& set) { return set.is_spread && !HasBareId(set.shape.Element()); }

}  // namespace

std::vector<std::string> TupleNames(std::size_t count) {
  std::vector<std::string> names;
  for (std::size_t i = 1; i <= count; ++i) names.push_back(std::to_string(i));
  return names;
}

std::string StringLiteral(const std::string& text) { return '"' + text; }

Sort AllIds() { return {.shape = Shape::SetOf(Shape::Id()), .term = Term::kAllIds, .is_spread = true}; }

Sort Collection(Sort sort, Shape shape, Term rest, bool is_batched) {
  sort.is_spread = shape.has_id() && (rest != Term::kEmpty || is_batched);
  sort.is_batched = sort.is_spread && is_batched;
  sort.term = sort.is_spread ? rest : Term::kUnknown;
  sort.shape = std::move(shape);
  return sort;
}

void PartRules::Join(Sort& sort, const Sort& other, ExprId at) {
  if (other.second || (sort.key && other.key && sort.key != other.key)) state_.RefuseTwoIds(at);
  if (!sort.key) sort.key = other.key;
  sort.DependOn(other);
}

Sort PartRules::Joined(const Sort& a, const Sort& b, ExprId at) {
  Sort both;
  Join(both, a, at);
  Join(both, b, at);
  return both;
}

Sort PartRules::AsValue(const Sort& sort, ExprId at) {
  return sort.kind == Sort::Kind::kValue ? sort : AsLocal(sort, at);
}

Sort PartRules::AsLocal(const Sort& sort, ExprId at) {
  Sort data = sort.Plain();
  if (!sort.shape.has_id()) data.term = sort.term;
  if (sort.is_spread || sort.kind == Sort::Kind::kOperator) state_.RefuseAllIds(at);
  for (const Branch& branch : sort.branches) {
    if (branch.pointwise().is_valid() || branch.some.is_valid()) state_.RefuseAllIds(at);
    Join(data, {.key = branch.key, .second = branch.second}, at);
  }
  return data;
}

Sort PartRules::AsData(const Sort& sort, ExprId at) {
  if (!sort.is_spread && sort.shape.has_id()) {
    state_.Refuse(at, "uses an id as a value",
                  "an id may be compared with ids, index a function, and be stored in its own rows and messages");
  }
  return AsLocal(sort, at);
}

void PartRules::LearnLineIds(const Sort& value, const Shape& wanted) {
  if (wanted.kind == Shape::Kind::kId && value.is_data() && value.origin.is_valid()) return state_.LearnLineId(value);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const bool is_set = value.shape.kind == Shape::Kind::kSet;
    LearnLineIds(value.items[i], is_set ? wanted.Element() : wanted.Entry(value.shape.names[i]));
  }
}

Shape PartRules::Fit(const Sort& value, const Shape& other, ExprId at) {
  Shape both = Merge(value.shape, other);
  if (!both.Contains(Shape::Kind::kMixed)) return both;
  LearnLineIds(value, other);
  state_.Refuse(at, "has an id in one place, and another value in the same place",
                "an id is a variable that is bound to the set of ids, or a field of the line that a rule passes as it "
                "is, alone or in a record that the rule writes out; if a constant lists ids, check the whole log");
  return other.has_id() ? other : value.shape;
}

Shape PartRules::Unify(const Sort& a, const Sort& b, ExprId at) {
  (void)Fit(b, a.shape, at);
  return Fit(a, b.shape, at);
}

bool PartRules::IsInRest(const Sort& part, const Sort& collection) {
  return part.shape.is_owned() && !collection.second &&
         (!collection.key || state_.AreUnlike(part.key, collection.key)) &&
         (!collection.is_batched || state_.IsOutsideBatch(part.key));
}

void PartRules::RequireParts(const Sort& set, ExprId at) {
  if (set.shape.kind == Shape::Kind::kSet && HasSpreadElements(set)) state_.RefuseAllIds(at);
}

Sort PartRules::ListedSet(std::vector<Sort> items, ExprId at) {
  if (items.empty()) return {.shape = Shape::Blank(), .term = Term::kEmpty};
  Sort set;
  Shape element = Shape::None();
  for (Sort& item : items) {
    item = AsValue(item, at);
    Join(set, AsLocal(item, at), at);
    element = Fit(item, element, at);
  }
  for (const Sort& item : items) (void)Fit(item, element, at);
  set.shape = Shape::SetOf(std::move(element));
  set.items = std::move(items);
  return set;
}

Sort PartRules::Struct(const std::vector<std::string>& names, std::vector<Sort> items, ExprId at) {
  Sort made;
  std::vector<Shape> shapes;
  for (Sort& item : items) {
    item = AsValue(item, at);
    Join(made, item, at);
    shapes.push_back(item.shape);
    made.is_spread = made.is_spread || item.is_spread;
    made.is_batched = made.is_batched || item.is_batched;
  }
  made.shape = Shape::Struct(names, std::move(shapes));
  if (made.is_spread && HasBareId(made.shape)) state_.RefuseAllIds(at);
  if (items.empty()) made.term = Term::kEmpty;
  for (std::size_t i = 0; made.is_spread && i < items.size(); ++i) {
    const Term whole = state_.terms.FunctionOf(items[i].rest(), state_.terms.Literal(names[i]), made.shape.domain);
    made.term = i == 0 || whole == made.term ? whole : Term::kUnknown;
  }
  made.items = std::move(items);
  return made;
}

Sort PartRules::Singleton(const Sort& index, const Sort& entry, ExprId at) {
  if (index.is_data() && state_.IsLikeLineId(index)) state_.LearnLineId(index);
  if (index.shape.has_id() && entry.is_spread) state_.RefuseAllIds(at);
  Sort made = Joined(AsLocal(index, at), entry, at);
  made.shape = Shape::Function(index.shape, entry.shape);
  made.is_spread = entry.is_spread;
  made.is_batched = entry.is_batched;
  return made;
}

Sort PartRules::Index(const Sort& function, const Sort& index, ExprId at) {
  Sort entry = Joined(function, AsLocal(index, at), at);
  if (function.shape.kind == Shape::Kind::kTable || index.shape.has_id()) {
    (void)Fit(index, function.shape.Element(), at);
    entry.shape = function.shape.Entry();
    if (function.is_spread && IsInRest(index, function)) entry.term = state_.terms.Select(function.term, index.term);
    return entry;
  }
  entry.shape = function.shape.Entry(state_.terms.LiteralOf(index.term));
  if (entry.shape.Contains(Shape::Kind::kMixed))
    state_.Refuse(at, "is an id for some indices, and another value for others", "name the field");
  entry.is_spread = function.is_spread && entry.shape.has_id();
  entry.is_batched = entry.is_spread && function.is_batched;
  entry.term = state_.terms.Select(function.term, index.term, function.shape.domain);
  return entry;
}

Sort PartRules::Replace(const Sort& function, const Sort& index, const Sort& old, const Sort& entry, ExprId at) {
  const bool is_table = function.shape.kind == Shape::Kind::kTable;
  if (entry.is_spread && (is_table || HasBareId(function.shape))) state_.RefuseAllIds(at);
  Sort changed = Joined(old, entry, at);
  changed.shape = function.shape.WithEntry(state_.terms.LiteralOf(index.term), Fit(entry, old.shape, at));
  if (!entry.shape.has_owner && old.shape.has_id()) changed.shape.has_owner = false;
  if (changed.shape.Contains(Shape::Kind::kMixed)) changed.shape = Fit(changed, function.shape, at);
  changed.is_spread = function.is_spread || entry.is_spread;
  changed.is_batched = function.is_batched || entry.is_batched;
  if (function.is_spread && (is_table || AreSame(entry.rest(), old.rest()))) changed.term = function.term;
  return changed;
}

Sort PartRules::Combine(Builtin builtin, const Sort& a, const Sort& b, ExprId at) {
  const bool is_empty_batch = b.items.size() == 1 && b.items.front().term == Term::kEmpty;
  if (builtin == Builtin::kSetMinus && a.use == Sort::Use::kSubsets && is_empty_batch) {
    Sort batches = a;
    batches.use = Sort::Use::kNonemptySubsets;
    return batches;
  }
  for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
    RequireParts(*one, at);
    if (!one->variable || state_.IsOfSpec(*one->variable)) continue;
    for (const Sort& item : other->items) {
      if (item.is_data() && state_.IsLikeLineId(item)) state_.LearnLineId(item);
    }
  }
  Shape shape = Unify(a, b, at);
  if (builtin == Builtin::kBagAdd || builtin == Builtin::kBagRemove) shape.domain.clear();
  Sort both = Joined(a, b, at);
  if (a.use == Sort::Use::kTest || b.use == Sort::Use::kTest) both.use = Sort::Use::kTest;
  if (!a.is_spread && !b.is_spread) {
    if (builtin == Builtin::kMergeFunctions) shape.has_owner = a.shape.has_owner || shape.has_owner;
    both.shape = std::move(shape);
    return both;
  }
  const Term rest = shape.is_collection() ? RestOfCombination(builtin, a.rest(), b.rest()) : Term::kUnknown;
  return Collection(std::move(both), std::move(shape), rest, a.is_batched || b.is_batched);
}

Sort PartRules::OneOf(const Sort& guards, const std::vector<Sort>& values, ExprId at) {
  Sort chosen = guards.Plain();
  chosen.shape = Shape::None();
  for (const Sort& value : values) {
    Join(chosen, AsValue(value, at), at);
    chosen.shape = Fit(value, chosen.shape, at);
    chosen.is_spread = chosen.is_spread || value.is_spread;
    chosen.is_batched = chosen.is_batched || value.is_batched;
    if (value.use != Sort::Use::kAny) chosen.use = Sort::Use::kTest;
  }
  for (const Sort& value : values) (void)Fit(value, chosen.shape, at);
  return chosen;
}

Sort PartRules::Domain(const Sort& function) {
  if (function.shape.domain == Shape::kAllIds) return AllIds();
  const bool is_table = function.shape.kind == Shape::Kind::kTable;
  if (!is_table && !function.shape.is_blank()) return function.Plain();
  return Collection(function.Plain(), is_table ? Shape::SetOf(function.shape.Element()) : function.shape,
                    state_.terms.Domain(function.rest()), function.is_batched);
}

Sort PartRules::BagOf(const Sort& set, ExprId at) {
  if (set.is_spread && (set.use != Sort::Use::kAny || !set.shape.Element().has_owner)) state_.RefuseAllIds(at);
  const bool has_others = set.is_spread && set.term != Term::kEmpty;
  return Collection(set.Plain(), set.shape.is_blank() ? set.shape : Shape::Function(set.shape.Element(), {}),
                    has_others ? Term::kUnknown : Term::kEmpty, set.is_batched);
}

Sort PartRules::Image(const Sort& source, const Shape& shape, Term rest, bool is_subset, ExprId at) {
  Sort image = Collection(source.Plain(), shape, rest, source.is_batched);
  if (!source.is_spread || shape.Element().has_owner) return image;
  if (!is_subset || shape.has_id()) state_.RefuseAllIds(at);
  image.is_spread = true;
  image.term = rest;
  return image;
}

Sort PartRules::Range(const Sort& function, bool is_subset, ExprId at) {
  const Shape entry = function.shape.Entry();
  if (function.is_spread && function.shape.kind != Shape::Kind::kTable) state_.RefuseAllIds(at);
  if (entry.Contains(Shape::Kind::kMixed)) return AsData(function, at);
  const bool has_others = function.is_spread && function.term != Term::kEmpty;
  return Image(function, Shape::SetOf(entry), has_others ? Term::kUnknown : Term::kEmpty, is_subset, at);
}

Term PartRules::RestOfTable(Term domain, Term table) {
  if (domain == Term::kEmpty) return Term::kEmpty;
  return domain == Term::kAllIds || AreSame(domain, state_.terms.Domain(table)) ? table : Term::kUnknown;
}

Sort PartRules::Restrict(const Sort& function, const Sort& set, ExprId at) {
  if (function.shape.is_blank()) return function;
  if (function.shape.kind != Shape::Kind::kTable) return Joined(AsData(function, at), AsData(set, at), at);
  (void)Fit(set, Shape::SetOf(function.shape.Element()), at);
  Shape shape = function.shape;
  shape.domain.clear();
  return Collection(Joined(function, set, at), std::move(shape), RestOfTable(set.rest(), function.rest()),
                    function.is_batched || set.is_batched);
}

Sort PartRules::PowerSet(const Sort& set) {
  Sort sets = set.Plain();
  sets.shape = Shape::SetOf(Merge(set.shape, Shape::Blank()));
  sets.is_spread = set.is_spread;
  const bool is_plain = set.use == Sort::Use::kAny && set.shape.Element().has_owner;
  if (set.is_spread) sets.use = is_plain ? Sort::Use::kSubsets : Sort::Use::kTest;
  return sets;
}

Sort PartRules::StructSet(const std::vector<std::string>& names, const std::vector<Sort>& sets, ExprId at) {
  Sort made;
  std::vector<Shape> fields;
  bool has_rest = false;
  for (const Sort& set : sets) {
    Join(made, set, at);
    fields.push_back(set.shape.Element());
    made.is_batched = made.is_batched || set.is_batched;
    has_rest = has_rest || (set.is_spread && set.term != Term::kEmpty);
    if (set.use == Sort::Use::kTest || set.use == Sort::Use::kNonemptySubsets) made.use = Sort::Use::kTest;
    if (set.use == Sort::Use::kNonemptySubsets) state_.RefuseAllIds(at);
  }
  const bool is_spread = std::ranges::any_of(sets, &Sort::is_spread);
  const bool has_owner = std::ranges::any_of(fields, HasBareId);
  if (is_spread && has_owner && std::ranges::count_if(fields, &Shape::has_id) > 1) made.use = Sort::Use::kTest;
  // All ids share the fields beside a collection.
  if (is_spread && !has_owner && !std::ranges::all_of(sets, &Sort::is_spread) && state_.role != Role::kProperty)
    made.choices.insert(Sort::kFreeChoice);
  const bool is_batched = made.is_batched;
  return Collection(std::move(made), Shape::SetOf(Shape::Struct(names, std::move(fields))),
                    has_rest ? Term::kUnknown : Term::kEmpty, is_batched);
}

Sort PartRules::FunctionSet(const Sort& domain, const Sort& range, const std::string& domain_name, ExprId at) {
  Sort made = Joined(domain, range, at);
  if (domain.is_spread && (domain.use != Sort::Use::kAny || !domain.shape.Element().has_owner)) state_.RefuseAllIds(at);
  if (range.use == Sort::Use::kNonemptySubsets) state_.RefuseAllIds(at);
  made.shape = Shape::SetOf(Shape::Function(domain.shape.Element(), range.shape.Element(), domain_name));
  made.is_spread = domain.is_spread || range.is_spread;
  const bool mixes_ids = range.shape.has_id() && (domain.shape.has_id() || !HasSpreadElements(range));
  if (made.is_spread && (mixes_ids || range.use == Sort::Use::kTest)) made.use = Sort::Use::kTest;
  return made;
}

}  // namespace kelpie::slice
