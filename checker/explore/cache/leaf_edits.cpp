#include "checker/explore/cache/leaf_edits.h"

#include <algorithm>
#include <utility>

namespace kelpie::explore {

void LeafEdits::Clear() {
  edits_.clear();
  by_hash_.clear();
  results_.clear();
}

std::uint32_t LeafEdits::Add(std::uint32_t column, std::span<const eval::Reads::Part> parts,
                             const eval::Value& edited) {
  results_.resize(kResultCount);
  Edit edit{column, {}};
  std::uint64_t hash = column;
  for (const auto& [kind, key] : parts) {
    edit.parts.push_back({kind, key, kind == eval::Reads::PartKind::kAt ? *edited.Apply(key) : eval::Value()});
    hash = eval::MixHash(eval::MixHash(hash, key.hash()), edit.parts.back().entry.hash());
  }
  const auto is_same = [](const Part& a, const Part& b) {
    return a.kind == b.kind && eval::Same(a.key, b.key) && eval::Same(a.entry, b.entry);
  };
  for (auto [known, end] = by_hash_.equal_range(hash); known != end; ++known) {
    const Edit& other = edits_[known->second];
    if (other.column == column && std::ranges::equal(other.parts, edit.parts, is_same)) return known->second;
  }
  edits_.push_back(std::move(edit));
  return by_hash_.emplace(hash, static_cast<std::uint32_t>(edits_.size() - 1))->second;
}

std::uint32_t LeafEdits::Make(Edit& edit, Row row) {
  eval::Value value = coder_.ValueOf(edit.column, row[edit.column]);
  for (const Part& part : edit.parts) {
    if (part.kind == eval::Reads::PartKind::kAt) {
      const std::size_t index = value.is_function() ? value.IndexOf(part.key) : eval::Value::kNowhere;
      if (index == eval::Value::kNowhere) return kNoNumber;
      value = value.WithItem(index, part.entry);
      continue;
    }
    bool is_refused = !value.is_set();
    if (!is_refused && value.size() > 0) (void)eval::CompareChecked(value.SomeElement(), part.key, &is_refused);
    if (is_refused) return kNoNumber;
    value = part.kind == eval::Reads::PartKind::kElement ? value.WithElement(part.key) : value.WithoutElement(part.key);
  }
  return coder_.Intern(edit.column, value, thread_);
}

}  // namespace kelpie::explore
