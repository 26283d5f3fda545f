#include "checker/diff/pair/renaming.h"

#include <algorithm>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::diff {

using eval::Same;
using eval::Value;

bool Renaming::Unify(const Step& left, const Step& right) {
  return left.fields.size() == right.fields.size() && left.action == right.action && UnifyFields(left, right, nullptr);
}

// Reads and updates come in any order, but mostly in the same one.
bool Renaming::UnifyFields(const Step& left, const Step& right, std::vector<std::size_t>* only_left) {
  const std::size_t count = right.fields.size();
  is_taken_.assign(count, false);
  for (std::size_t i = 0; i < left.fields.size(); ++i) {
    bool is_found = false;
    for (std::size_t k = 0; k < count && !is_found; ++k) {
      const std::size_t j = (i + k) % count;
      if (is_taken_[j]) continue;
      const Mark before = mark();
      is_taken_[j] = is_found = UnifyField(left.fields[i], right.fields[j]);
      if (!is_found) UndoTo(before);
    }
    if (is_found) continue;
    if (only_left == nullptr) return false;
    only_left->push_back(i);
  }
  return true;
}

bool Renaming::AreEqual(const Value& left, const Value& right) {
  const bool are_equal = UnifyValues(left, right, false);
  Undo();
  return are_equal;
}

void Renaming::FindUnequalFields(const Step& left, const Step& right, std::vector<std::size_t>& only_left,
                                 std::vector<std::size_t>& only_right) {
  (void)UnifyFields(left, right, &only_left);
  for (std::size_t j = 0; j < right.fields.size(); ++j) {
    if (!is_taken_[j]) only_right.push_back(j);
  }
  Undo();
}

bool Renaming::UnifyField(const Field& left, const Field& right) {
  if (left.kind != right.kind || left.op != right.op || left.part != right.part || left.is_text != right.is_text ||
      left.path.size() != right.path.size() || left.name != right.name) {
    return false;
  }
  field_ = &left.name;
  for (std::size_t i = 0; i < left.path.size(); ++i) {
    if (!UnifyValues(left.path[i], right.path[i], false)) return false;
  }
  if (left.is_text) return Same(left.value, right.value);
  return UnifyValues(left.value, right.value, left.is_argument() && left_rules_.IsDeclared(left.name));
}

bool Renaming::UnifyValues(const Value& left, const Value& right, bool is_declared) {
  if (left.is_scalar() || right.is_scalar())
    return left.kind() == right.kind() && UnifyScalars(left, right, is_declared);
  if (left.is_set() != right.is_set() || left.size() != right.size()) return false;
  const Mark before = mark();
  // Entry by entry is right for sequences and records. Integer keys may be declared ids, which have no order.
  bool is_in_order = left.is_function();
  for (std::size_t i = 0; is_in_order && i < left.size(); ++i) {
    const Value key = left.Key(i);
    is_in_order = Same(key, right.Key(i)) && (left.is_sequence() || left_rules_.IsFieldName(key)) &&
                  UnifyValues(left.item(i), right.item(i), IsDeclaredEntry(left, i, is_declared));
  }
  if (is_in_order) return true;
  UndoTo(before);
  if (left.is_sequence() && right.is_sequence() && !left_rules_.has_declared()) return false;
  if (UnifyUnordered(left, right, is_declared)) return true;
  UndoTo(before);
  // A number in the collection may merely equal a declared id.
  return left_rules_.has_declared() && !is_declared && Same(left, right) &&
         !IsName(left.is_set() ? left.item(0) : left.Key(0));
}

bool Renaming::UnifyScalars(const Value& left, const Value& right, bool is_declared) {
  if (left.is_bool()) return Same(left, right);
  const std::optional<std::uint64_t> id_class = left_rules_.ClassOf(left);
  if (!is_declared && id_class != right_rules_.ClassOf(right)) return false;
  if (!is_declared && !id_class) {
    return Same(left, right) || (left_rules_.has_declared() && PartnerOf(ScalarHash(left), true) == ScalarHash(right));
  }
  const std::uint64_t left_id = ScalarHash(left);
  const std::uint64_t right_id = ScalarHash(right);
  if (const auto known = by_left_.find(left_id); known != by_left_.end()) {
    const Partner& partner = known->second;
    if (partner.id == right_id && partner.step > 0 && !partner.is_reused) reused_.push_back(left_id);
    return partner.id == right_id;
  }
  const auto excludes = [&](const NewPair& pair) { return (pair.left == left_id) != (pair.right == right_id); };
  if (std::ranges::any_of(required_, excludes) || !by_right_.emplace(right_id, left_id).second) return false;
  by_left_.emplace(left_id, Partner{right_id});
  bindings_.push_back({left, right, field_, is_declared});
  return true;
}

bool Renaming::IsDeclaredEntry(const Value& value, std::size_t i, bool is_declared) const {
  if (!left_rules_.has_declared() || !value.is_record()) return is_declared;
  return left_rules_.IsDeclared(value.Key(i).symbol().text());
}

bool Renaming::UnifyEntries(const Value& left, std::size_t i, const Value& right, std::size_t j, bool is_declared) {
  return (left.is_set() || UnifyValues(left.Key(i), right.Key(j), false)) &&
         UnifyValues(left.item(i), right.item(j), IsDeclaredEntry(left, i, is_declared));
}

std::uint64_t Renaming::EntryHash(const Value& value, std::size_t i, bool is_left, bool is_declared) const {
  return eval::MixHash(value.is_set() ? 1 : PairedHash(value.Key(i), is_left, false),
                       PairedHash(value.item(i), is_left, IsDeclaredEntry(value, i, is_declared)));
}

std::uint64_t Renaming::PairedHash(const Value& value, bool is_left, bool is_declared) const {
  if (!value.is_scalar()) {
    std::uint64_t sum = value.is_set() ? 1 : 2;
    for (std::size_t i = 0; i < value.size(); ++i) sum += EntryHash(value, i, is_left, is_declared);
    return sum;
  }
  const std::uint64_t hash = ScalarHash(value);
  const std::optional<std::uint64_t> id_class = (is_left ? left_rules_ : right_rules_).ClassOf(value);
  if (!id_class && !left_rules_.has_declared()) return hash;
  if (const auto partner = PartnerOf(hash, is_left)) return is_left ? *partner : hash;
  return is_declared && !value.is_bool() ? 0 : id_class.value_or(hash);
}

bool Renaming::UnifyUnordered(const Value& left, const Value& right, bool is_declared) {
  const auto by_hash = [&](const Value& value, bool is_left) {
    std::vector<std::pair<std::uint64_t, std::size_t>> entries(value.size());
    for (std::size_t i = 0; i < entries.size(); ++i) entries[i] = {EntryHash(value, i, is_left, is_declared), i};
    std::sort(entries.begin(), entries.end());
    return entries;
  };
  const auto lefts = by_hash(left, true);
  const auto rights = by_hash(right, false);
  // Entries with a hash of their own come first, because the pairs that they make may separate the others.
  std::vector<std::pair<std::vector<std::size_t>, std::vector<std::size_t>>> ties;
  for (std::size_t i = 0; i < lefts.size(); ++i) {
    if (lefts[i].first != rights[i].first) return false;
    const bool continues_tie = i > 0 && lefts[i - 1].first == lefts[i].first;
    if (!continues_tie && (i + 1 == lefts.size() || lefts[i + 1].first != lefts[i].first)) {
      if (!UnifyEntries(left, lefts[i].second, right, rights[i].second, is_declared)) return false;
      continue;
    }
    if (!continues_tie) ties.emplace_back();
    ties.back().first.push_back(lefts[i].second);
    ties.back().second.push_back(rights[i].second);
  }
  for (auto& tie : ties) {
    if (!UnifyTied(left, std::move(tie.first), right, std::move(tie.second), is_declared)) return false;
  }
  return true;
}

// Entries that differ only in new ids do not show which id is which, so those stay unpaired until a later use. If all
// entries but one are literally the same, the last two are paired.
bool Renaming::UnifyTied(const Value& left, std::vector<std::size_t> lefts, const Value& right,
                         std::vector<std::size_t> rights, bool is_declared) {
  const auto sum_of = [&](const Value& value, const std::vector<std::size_t>& entries, bool is_left) {
    std::uint64_t sum = 0;
    for (const std::size_t i : entries) sum += EntryHash(value, i, is_left, is_declared);
    return sum;
  };
  if (sum_of(left, lefts, true) != sum_of(right, rights, false)) return false;
  const auto drop_common = [](const Value& value, std::vector<std::size_t>& entries, const Value& other) {
    std::erase_if(entries, [&](std::size_t i) {
      const Value* const same = value.is_set() ? nullptr : other.Apply(value.Key(i));
      return value.is_set() ? other.Contains(value.item(i)) : same != nullptr && Same(*same, value.item(i));
    });
  };
  drop_common(left, lefts, right);
  drop_common(right, rights, left);
  const Mark before = mark();
  if (lefts.size() == 1 && rights.size() == 1 && !UnifyEntries(left, lefts[0], right, rights[0], is_declared))
    UndoTo(before);
  return true;
}

void Renaming::UndoTo(Mark mark) {
  for (; bindings_.size() > mark.binding_count; bindings_.pop_back()) {
    by_left_.erase(ScalarHash(bindings_.back().left));
    by_right_.erase(ScalarHash(bindings_.back().right));
  }
  reused_.resize(mark.reuse_count);
}

void Renaming::Commit(const MatchPoint& at) {
  constexpr std::size_t kListedMax = 3;
  for (const std::uint64_t id : reused_) by_left_.at(id).is_reused = true;
  for (const Binding& binding : bindings_) {
    Partner& partner = by_left_.at(ScalarHash(binding.left));
    partner.step = at.left;
    partner.is_reused = binding.is_declared;  // the user has said that it is an id
    FieldUse& use = uses_[*binding.field];
    if (Same(binding.left, binding.right)) {
      ++use.same_count;
      continue;
    }
    if (use.renamed_count++ == 0) {
      use.first = {ScalarHash(binding.left), partner.id};
      use.first_at = at;
    }
    if (renamed_count_++ < kListedMax)
      first_renamed_.push_back({eval::ShortText(binding.left), eval::ShortText(binding.right)});
  }
  bindings_.clear();
  reused_.clear();
}

std::optional<Renaming::NewPair> Renaming::FirstNewRename() const {
  for (const Binding& binding : bindings_) {
    if (!Same(binding.left, binding.right)) return NewPair{ScalarHash(binding.left), ScalarHash(binding.right)};
  }
  return std::nullopt;
}

std::optional<std::uint64_t> Renaming::PartnerOf(std::uint64_t id, bool is_left) const {
  if (is_left) {
    const auto found = by_left_.find(id);
    return found == by_left_.end() ? std::nullopt : std::optional(found->second.id);
  }
  const auto found = by_right_.find(id);
  return found == by_right_.end() ? std::nullopt : std::optional(found->second);
}

std::uint64_t Renaming::RenamedAt(const Value& id, bool is_left) const {
  if (!id.is_scalar()) return 0;
  const std::uint64_t hash = ScalarHash(id);
  const std::optional<std::uint64_t> partner = PartnerOf(hash, is_left);
  return !partner || *partner == hash ? 0 : by_left_.at(is_left ? hash : *partner).step;
}

std::vector<Renaming::LoneRename> Renaming::FindLoneRenames() const {
  std::vector<LoneRename> lone;
  for (const auto& [field, use] : uses_) {
    if (use.renamed_count == 1 && !by_left_.at(use.first.left).is_reused)
      lone.push_back({use.first, use.first_at, renamed_count_ == 1 || use.same_count > 0});
  }
  return lone;
}

}  // namespace kelpie::diff
