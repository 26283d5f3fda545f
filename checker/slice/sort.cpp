#include "checker/slice/sort.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace kelpie::slice {

namespace {

template <typename Set>
void AddAll(const Set& more, Set& set) {
  set.insert(more.begin(), more.end());
}

auto FactsOf(const Branch& one) {
  return std::tuple(one.key, one.second, one.each.is_valid(), one.batch.is_valid(), one.frame.is_valid(),
                    one.some.is_valid(), one.choice.is_valid(), one.prime.is_valid(), one.has_claim,
                    one.changes.empty());
}

}  // namespace

Branch Conjoin(const Branch& a, const Branch& b) {
  Branch both = a;
  for (const Key key : {b.key, b.second}) {
    if (!both.Has(key)) (both.key ? both.second : both.key) = key;
  }
  both.is_frame_mixed = a.is_frame_mixed || b.is_frame_mixed;
  AddAll(b.framed, both.framed);
  for (ExprId Branch::*const fact :
       {&Branch::each, &Branch::batch, &Branch::frame, &Branch::some, &Branch::choice, &Branch::prime}) {
    if (!(both.*fact).is_valid()) both.*fact = b.*fact;
  }
  both.has_claim = a.has_claim || b.has_claim;
  AddAll(b.changes, both.changes);
  AddAll(b.kept, both.kept);
  AddAll(b.pinned, both.pinned);
  AddAll(b.actions, both.actions);
  AddAll(b.widened, both.widened);
  for (const std::uint32_t slot : both.kept) both.changes.erase(slot);
  for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
    const bool lacks_ids =
        !one->Has(both.key) || !one->Has(both.second) || one->batch.is_valid() != both.batch.is_valid();
    if (lacks_ids || (other->global().is_valid() && both.global().is_valid())) AddAll(one->actions, both.widened);
  }
  return both;
}

void AddBranch(Branch branch, std::vector<Branch>& branches) {
  const auto like = std::ranges::find(branches, FactsOf(branch), FactsOf);
  if (like == branches.end()) return branches.push_back(std::move(branch));
  std::erase_if(like->kept, [&](std::uint32_t slot) { return !branch.kept.contains(slot); });
  std::erase_if(like->pinned, [&](std::uint32_t slot) { return !branch.pinned.contains(slot); });
  like->is_frame_mixed = like->is_frame_mixed || branch.is_frame_mixed || like->framed != branch.framed;
  like->changes.merge(branch.changes);
  like->actions.merge(branch.actions);
  like->widened.merge(branch.widened);
}

bool Sort::has_two_ids() const {
  return std::ranges::any_of(branches, [](const Branch& branch) { return branch.second.has_value(); });
}

Term Sort::rest() const {
  if (is_spread || !shape.has_id()) return term;
  return shape.is_collection() ? Term::kEmpty : Term::kUnknown;
}

void Sort::DependOn(const Sort& other) {
  AddAll(other.reads, reads);
  AddAll(other.primed, primed);
  AddAll(other.assigned, assigned);
  AddAll(other.choices, choices);
  reads_line = reads_line || other.reads_line;
}

Sort Sort::Plain() const {
  Sort plain{.key = key};
  plain.DependOn(*this);
  return plain;
}

}  // namespace kelpie::slice
