#include "checker/explore/store/state_key.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "checker/explore/store/row_hash.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::State;

namespace {

eval::Value PermuteName(const eval::Value& value, const eval::Value& permutation) {
  const eval::Value* image = permutation.is_function() ? permutation.Apply(value) : nullptr;
  return image != nullptr ? *image : value;
}

eval::Value Compose(const eval::Value& domain, const eval::Value& first, const eval::Value& second) {
  std::vector<eval::Value> values;
  for (const eval::Value& key : domain.items()) values.push_back(PermuteName(PermuteName(key, first), second));
  return eval::Value::Function(domain, std::move(values));
}

}  // namespace

StateKey::StateKey(eval::Evaluator& evaluator, bool with_symmetry)
    : evaluator_(evaluator), program_(evaluator.program()), with_symmetry_(with_symmetry) {
  if (program_.model->view) AddParts(program_.Body(*program_.model->view), 0);
  for (std::uint32_t slot = 0; !program_.model->view && slot < program_.spec->variables.size(); ++slot)
    parts_.push_back({.slot = slot});
}

// Tuples of one length are equal when their parts are.
void StateKey::AddParts(resolve::ExprId view, std::size_t depth) {
  constexpr std::size_t kDepthMax = 20;
  const resolve::Expr& e = program_.expr(view);
  if (e.kind == resolve::ExprKind::kVariable) return parts_.push_back({.slot = e.variable.index});
  if (e.kind == resolve::ExprKind::kTuple && !e.operands.empty() && depth < kDepthMax) {
    for (const resolve::ExprId part : e.operands) AddParts(part, depth + 1);
    return;
  }
  const bool is_name = e.kind == resolve::ExprKind::kApply && e.operands.empty() && depth < kDepthMax &&
                       !program_.overrides.contains(program_.Effective(e.definition).index) &&
                       !program_.let_of.contains(program_.Effective(e.definition).index);
  if (is_name && program_.expr(program_.Body(e.definition)).kind == resolve::ExprKind::kTuple)
    return AddParts(program_.Body(e.definition), depth + 1);
  parts_.push_back({.expr = view});
}

eval::Status StateKey::Prepare() {
  if (!with_symmetry_ || !program_.model->symmetry) return std::nullopt;
  const auto set = evaluator_.Evaluate(program_.Body(*program_.model->symmetry));
  if (!set.ok()) return set.error();
  for (const eval::Value& permutation : set.value().items()) permutations_.push_back(permutation);
  CloseUnderComposition();
  LookAtPermutations();
  return std::nullopt;
}

void StateKey::PrepareAs(const StateKey& other) {
  for (const eval::Value& permutation : other.permutations_) permutations_.push_back(permutation.Copied());
  LookAtPermutations();
}

void StateKey::LookAtPermutations() {
  all_.resize(permutations_.size());
  std::iota(all_.begin(), all_.end(), 0U);
  for (const eval::Value& permutation : permutations_) {
    const eval::Value domain = permutation.Domain();
    for (const eval::Value& name : domain.items()) {
      if (!eval::Same(PermuteName(name, permutation), name)) moved_.insert(name.ScalarBits());
    }
  }
}

eval::Result<State> StateKey::Of(const State& state) {
  State key;
  key.reserve(parts_.size());
  for (const Part& part : parts_) {
    if (part.slot != kNoNumber) {
      key.push_back(state[part.slot]);
      continue;
    }
    auto value = evaluator_.Evaluate(part.expr, &state);
    if (!value.ok()) return value.error();
    key.push_back(std::move(value.value()));
  }
  if (permutations_.empty()) return key;
  numbers_.clear();
  order_.clear();
  for (std::uint32_t i = 0; i < key.size(); ++i) {
    const std::uint32_t number = known_->values.Intern(key[i]);
    numbers_.push_back(number);
    if (known_->shapes.size() < known_->values.size()) known_->shapes.resize(known_->values.size());
    if (known_->shapes[number].part_count == 0) known_->shapes[number] = ShapeOf(key[i]);
    if (known_->shapes[number].is_moved) order_.push_back(i);
  }
  // Images have as many parts, so that all images of a state are looked at in the same order.
  std::stable_sort(order_.begin(), order_.end(), [this](std::uint32_t a, std::uint32_t b) {
    return known_->shapes[numbers_[a]].part_count < known_->shapes[numbers_[b]].part_count;
  });
  std::span<const std::uint32_t> left = all_;
  for (const std::uint32_t i : order_) {
    FindLeast(numbers_[i], left, next_least_);
    std::swap(least_, next_least_);
    left = least_.by;
    key[i] = known_->values.value(numbers_[i] = least_.image);
  }
  return key;
}

void StateKey::ForgetIfFull(std::size_t bytes_max) {
  const std::size_t bytes = known_->values.memory_bytes() + known_->images.capacity() * sizeof(KnownImage) +
                            known_->image_indexes.buckets().bytes();
  if (bytes > bytes_max) known_ = std::make_unique<Known>();
}

StateKey::Shape StateKey::ShapeOf(const eval::Value& value) const {
  if (value.kind() == eval::ValueKind::kModelValue) return {1, moved_.contains(value.ScalarBits())};
  Shape shape{1, false};
  const auto add = [&](const eval::Value& part) {
    const Shape of_part = ShapeOf(part);
    shape.part_count += of_part.part_count;
    shape.is_moved = shape.is_moved || of_part.is_moved;
  };
  for (const eval::Value& item : value.items()) add(item);
  if (value.is_function() && !value.is_sequence() && !value.items().empty()) add(value.domain_ref());
  return shape;
}

// Any order of images does, as long as it is the same for all who look: that of hashes, which are of the values alone.
void StateKey::FindLeast(std::uint32_t number, std::span<const std::uint32_t> permutations, Least& least) {
  least.by.clear();
  for (const std::uint32_t permutation : permutations) {
    const std::uint32_t image = ImageOf(number, permutation);
    const bool is_first = least.by.empty();
    if (!is_first && image == least.image) {
      least.by.push_back(permutation);
    } else if (is_first || IsBefore(image, least.image)) {
      least.image = image;
      least.by.assign(1, permutation);
    }
  }
}

bool StateKey::IsBefore(std::uint32_t a, std::uint32_t b) const {
  const std::uint64_t hash = known_->values.value(a).hash();
  const std::uint64_t other = known_->values.value(b).hash();
  if (hash != other) return hash < other;
  return eval::Compare(known_->values.value(a), known_->values.value(b)) < 0;
}

std::uint32_t StateKey::ImageOf(std::uint32_t number, std::size_t permutation) {
  if (!evaluator_.uses_caches()) return known_->values.Intern(MakeImage(eval::Value(known_->values.value(number)), permutation));
  // The images of one value are asked for together, so each eight of them have neighboring buckets.
  const auto index = static_cast<std::uint32_t>(permutation);
  const std::uint32_t tag = TagOf(TermOf(0, number) + TermOf(1, index / 8)) + index % 8;
  std::vector<KnownImage>& images = known_->images;
  const auto is_it = [&](std::uint32_t at) { return images[at].number == number && images[at].permutation == index; };
  if (const std::uint32_t at = known_->image_indexes.Find(tag, is_it); at != NumberTable::kNone) return images[at].image;
  const std::uint32_t image = known_->values.Intern(MakeImage(eval::Value(known_->values.value(number)), permutation));
  std::size_t end = 0;
  (void)known_->image_indexes.Find(tag, is_it, &end);
  known_->image_indexes.Add(end, tag, is_it, static_cast<std::uint32_t>(images.size()));
  images.push_back({number, index, image});
  known_->image_indexes.Reserve(images.size() + 1);
  return image;
}

eval::Value StateKey::Image(const eval::Value& value, std::size_t permutation) {
  if (value.kind() == eval::ValueKind::kModelValue) return PermuteName(value, permutations_[permutation]);
  if (value.items().empty()) return value;
  return known_->values.value(ImageOf(known_->values.Intern(value), permutation));
}

eval::Value StateKey::MakeImage(const eval::Value& value, std::size_t permutation) {
  using eval::Value;
  if (value.kind() == eval::ValueKind::kModelValue) return PermuteName(value, permutations_[permutation]);
  if (value.items().empty()) return value;
  std::vector<Value> items;
  bool is_moved = false;
  for (const Value& item : value.items()) {
    items.push_back(Image(item, permutation));
    is_moved = is_moved || !items.back().is_same_object(item);
  }
  if (value.is_sequence()) return is_moved ? Value::Sequence(std::move(items)) : value;
  if (value.is_set()) return is_moved ? *eval::MakeSet(std::move(items)) : value;
  const Value domain = Image(value.domain_ref(), permutation);
  // Where no key moves, the values stay in their places; records are the usual case.
  std::vector<std::pair<Value, Value>> entries;
  bool is_key_moved = false;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Value key = value.Key(i);
    entries.emplace_back(Image(key, permutation), std::move(items[i]));
    is_key_moved = is_key_moved || !entries.back().first.is_same_object(key);
  }
  if (!is_moved && !is_key_moved) return value;
  if (is_key_moved) {
    std::sort(entries.begin(), entries.end(),
              [](const auto& a, const auto& b) { return eval::Compare(a.first, b.first) < 0; });
  }
  std::vector<Value> values;
  for (auto& [key, item] : entries) values.push_back(std::move(item));
  return Value::Function(domain, std::move(values));
}

// Permutations(A) \cup Permutations(B) means every product of them, as for TLC.
// Only a permutation that is no product of earlier ones becomes a generator. Each generator at least doubles the group,
// and each element is multiplied once by each generator.
void StateKey::CloseUnderComposition() {
  std::unordered_set<eval::Value, eval::ValueHash, eval::ValueSame> names;
  for (const eval::Value& given : permutations_) {
    for (std::size_t i = 0; given.is_function() && i < given.size(); ++i) names.insert(given.Key(i));
  }
  std::vector<eval::Value> sorted(names.begin(), names.end());
  std::ranges::sort(sorted, eval::ValueLess());
  const eval::Value domain = eval::Value::SetFromSorted(std::move(sorted));
  decltype(names) known;
  const auto add = [&](const eval::Value& product) {
    const bool is_new = known.insert(product).second;
    if (is_new) permutations_.push_back(product);
    return is_new;
  };
  std::vector<eval::Value> generators;
  for (const eval::Value& given : std::exchange(permutations_, {})) {
    const std::size_t closed_count = permutations_.size();
    if (!add(Compose(domain, given, {}))) continue;
    generators.push_back(given);
    for (std::size_t i = 0; i < permutations_.size(); ++i) {
      for (std::size_t g = i < closed_count ? generators.size() - 1 : 0; g < generators.size(); ++g)
        add(Compose(domain, permutations_[i], generators[g]));
    }
  }
}

}  // namespace kelpie::explore
