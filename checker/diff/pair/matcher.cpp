#include "checker/diff/pair/matcher.h"

#include <algorithm>

namespace kelpie::diff {

namespace {

constexpr std::size_t kCandidatesMax = 256;  // steps that are tried as the partner of one step
constexpr std::size_t kAgreementCount = 8;   // steps that show that two sequences go on alike

// The shapes of the first unmatched slots.
std::vector<std::uint64_t> NextShapes(const SlotList& slots, std::size_t count) {
  std::vector<std::uint64_t> shapes;
  for (auto slot = slots.begin(); slot != slots.end() && shapes.size() < count; ++slot) {
    if (!(*slot)->is_matched) shapes.push_back((*slot)->shape.hash);
  }
  return shapes;
}

bool AgreeAfter(const Lane& left, std::size_t left_skipped, const Lane& right, std::size_t right_skipped) {
  const std::vector<std::uint64_t> a = NextShapes(left.slots, left_skipped + kAgreementCount);
  const std::vector<std::uint64_t> b = NextShapes(right.slots, right_skipped + kAgreementCount);
  return a.size() >= left_skipped && b.size() >= right_skipped &&
         std::equal(a.begin() + static_cast<std::ptrdiff_t>(left_skipped), a.end(),
                    b.begin() + static_cast<std::ptrdiff_t>(right_skipped), b.end());
}

const std::string& NodeOf(const Slot& slot) { return slot.step.where.id.node; }

}  // namespace

Result<void> Matcher::Fill(std::size_t count) {
  return side(true).window().Fill(count).and_then([&] { return side(false).window().Fill(count); });
}

Result<std::optional<MatchPoint>> Matcher::Run() {
  while (true) {
    const bool is_stopped = options_.stop_at && options_.stop_at->matched_count == matched_count_;
    if (Result<void> read = Fill(1); !read) return tl::unexpected<Failure>(read.error());
    if (renaming_.pair_count() > options_.ids_max) {
      return Fail("too-many-ids", "", "the runs have more than " + std::to_string(options_.ids_max) + " distinct ids",
                  "compare them literally with --no-ids, or leave the field out with --ignore");
    }
    if (!is_stopped && MatchHeads()) continue;
    if (Result<void> read = Fill(options_.window_max); !read) return tl::unexpected<Failure>(read.error());
    if (is_stopped) return options_.stop_at;
    Slot* const left = side(true).window().head();
    Slot* const right = side(false).window().head();
    if (left == nullptr && right == nullptr) return std::nullopt;
    // The older head goes first, so that a step without a partner is noticed in either run.
    const bool is_left = right == nullptr || (left != nullptr && left->step.number <= right->step.number);
    if (!MatchOutOfOrder(is_left)) return WithCounterpart(is_left ? *left : *right, is_left);
  }
}

bool Matcher::MatchHeads() {
  Slot* const left = side(true).window().head();
  Slot* const right = side(false).window().head();
  if (left == nullptr || right == nullptr || left->shape.hash != right->shape.hash || NodeOf(*left) != NodeOf(*right))
    return false;
  if (renaming_.Unify(left->step, right->step) && (options_.takes_first || !renaming_.FirstNewRename())) {
    Pair(*left, *right);
    return true;
  }
  renaming_.Undo();
  return false;
}

bool Matcher::MatchOutOfOrder(bool is_left) {
  Slot& head = *side(is_left).window().head();
  if (Match(head, is_left)) return true;
  if (FindTwin(head, is_left) == nullptr) return false;
  // The twin waits for other steps, whose own twins this run may have concurrently with its head.
  const StepWindow& other = side(!is_left).window();
  for (std::size_t i = 0; i < kCandidatesMax; ++i) {
    Slot* const slot = other.Find(other.head()->step.number + i);
    if (slot == nullptr) break;
    if (slot->is_matched || side(!is_left).FindBlocker(*slot) != nullptr) continue;
    if (Match(*slot, !is_left)) return true;
    if (FindTwin(*slot, !is_left) == nullptr) break;
  }
  return false;
}

bool Matcher::Match(Slot& slot, bool is_left) {
  const auto is_new = [&](std::uint64_t id) { return !renaming_.PartnerOf(id, is_left); };
  const bool has_new_id = std::ranges::any_of(slot.shape.ids, is_new);
  Slot* partner = has_new_id && options_.takes_first ? nullptr : FindPartnerWithSameIds(slot, is_left);
  if (partner == nullptr) partner = FindPartnerWithNewIds(slot, is_left);
  if (partner == nullptr) return false;
  const std::string& node = NodeOf(slot);
  const bool is_next_of_node = NodeOf(*partner) == node && partner == partner->lane->slots.front();
  if (!is_next_of_node && IsInStep(node)) {
    if (const auto edit = FindEdit(node)) edits_[node] = {*edit, ShapesAt(*edit)};
  }
  if (const auto edit = edits_.find(node); edit != edits_.end() && NodeOf(*partner) != node && !borrowed_at_) {
    if (edit->second.shapes.size() == 2) borrowed_at_ = edit->second.point;
  }
  if (partner != side(!is_left).window().head()) {
    ++moved_count_;
    has_chosen_ = has_chosen_ || has_new_id;
  }
  Slot& left = is_left ? slot : *partner;
  Slot& right = is_left ? *partner : slot;
  (void)renaming_.Unify(left.step, right.step);  // it succeeded on trial
  Pair(left, right);
  return true;
}

Matcher::Trial Matcher::Try(const Slot& slot, bool is_left, const Slot& other) {
  if (other.is_matched || other.shape.hash != slot.shape.hash) return {};
  Trial trial;
  trial.is_equal = is_left ? renaming_.Unify(slot.step, other.step) : renaming_.Unify(other.step, slot.step);
  trial.rename = renaming_.FirstNewRename();
  renaming_.Undo();
  return trial;
}

Slot* Matcher::FindPartnerWithSameIds(const Slot& slot, bool is_left) {
  constexpr std::size_t kBlockedMax = 4;
  RunSide& other = side(!is_left);
  const SlotList* candidates = &other.window().WithShape(slot.shape.hash);
  // A twin has the partners of all these ids, unless a list was cut short.
  if (!slot.shape.ids.empty() && slot.shape.ids.size() < StepShape::kIdsMax) {
    for (const std::uint64_t id : slot.shape.ids) {
      const SlotList& with_id = other.window().WithId(renaming_.PartnerOf(id, is_left).value_or(id));
      if (with_id.size() < candidates->size()) candidates = &with_id;
    }
  }
  for (const bool wants_same_node : {true, false}) {
    if (wants_same_node && other.window().FindLane(NodeOf(slot)) == nullptr) continue;
    std::size_t blocked_count = 0;
    for (Slot* const candidate : *candidates) {
      if ((NodeOf(*candidate) == NodeOf(slot)) != wants_same_node) continue;
      const Trial trial = Try(slot, is_left, *candidate);
      if (!trial.is_equal || trial.rename) continue;
      if (other.FindBlocker(*candidate) == nullptr) return candidate;
      if (wants_same_node || ++blocked_count == kBlockedMax) break;
    }
  }
  return nullptr;
}

Slot* Matcher::FindPartnerWithNewIds(const Slot& slot, bool is_left) {
  RunSide& other = side(!is_left);
  std::vector<std::pair<std::size_t, Slot*>> ranked;
  for (Slot* const candidate : other.window().WithShape(slot.shape.hash)) {
    const Trial trial = Try(slot, is_left, *candidate);
    if (!trial.is_equal || (!trial.rename && !options_.takes_first)) continue;
    const bool is_other_node = NodeOf(*candidate) != NodeOf(slot) && other.window().FindLane(NodeOf(slot)) != nullptr;
    const std::size_t future = options_.takes_first ? 0 : FutureDistance(*trial.rename);
    if (future > 0 && KeepsItsName(is_left ? trial.rename->left : trial.rename->right, is_left, future)) continue;
    const std::size_t distance = 2 * future + (is_other_node ? 1 : 0);
    if (distance > 0) {
      ranked.emplace_back(distance, candidate);
    } else if (other.FindBlocker(*candidate) == nullptr) {
      return candidate;
    } else {
      ranked.emplace_back(SIZE_MAX, nullptr);
    }
    if (ranked.size() == kCandidatesMax) break;
  }
  std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  for (const auto& [distance, candidate] : ranked) {
    if (candidate != nullptr && other.FindBlocker(*candidate) == nullptr) return candidate;
  }
  return nullptr;
}

// How many of the next uses of the left id have no use of the right id with the same shape, and the other way round.
std::size_t Matcher::FutureDistance(const Renaming::NewPair& ids) {
  const std::vector<std::uint64_t> left = NextShapes(side(true).window().WithId(ids.left), kAgreementCount);
  std::vector<std::uint64_t> right = NextShapes(side(false).window().WithId(ids.right), kAgreementCount);
  std::size_t distance = 0;
  for (const std::uint64_t shape : left) {
    const auto same = std::ranges::find(right, shape);
    if (same == right.end()) {
      ++distance;
    } else {
      right.erase(same);
    }
  }
  return distance + right.size();
}

bool Matcher::KeepsItsName(std::uint64_t id, bool is_left, std::size_t renamed_distance) {
  return !renaming_.PartnerOf(id, !is_left) && !side(!is_left).window().WithId(id).empty() &&
         FutureDistance({id, id}) <= renamed_distance;
}

void Matcher::Pair(Slot& left, Slot& right) {
  constexpr std::size_t kRecentCount = PageOptions::kEventsMax;
  constexpr std::size_t kStride = 1'000;
  renaming_.Commit({matched_count_, left.step.number, right.step.number});
  alignment_.emplace_back(left.step.where.index, right.step.where.index);
  if (alignment_.size() == sampled_count_ + kRecentCount + kRecentCount / 10) {
    const auto recent = alignment_.end() - kRecentCount;
    for (auto old = recent - kRecentCount / 10; old < recent; old += kStride) alignment_[sampled_count_++] = *old;
    alignment_.erase(alignment_.begin() + static_cast<std::ptrdiff_t>(sampled_count_), recent);
  }
  ++matched_count_;
  last_paired_ = {std::max(last_paired_[0], left.step.where.index), std::max(last_paired_[1], right.step.where.index)};
  const auto edit = edits_.find(NodeOf(left));
  side(true).Take(left);
  side(false).Take(right);
  if (edit != edits_.end() && IsInStep(edit->first)) edits_.erase(edit);
}

bool Matcher::IsInStep(const std::string& node) const {
  const Lane* const left = side(true).window().FindLane(node);
  const Lane* const right = side(false).window().FindLane(node);
  return left != nullptr && right != nullptr && left->hole_count == 0 && right->hole_count == 0 &&
         left->removed_count == right->removed_count;
}

std::optional<MatchPoint> Matcher::FindEdit(const std::string& node) {
  const Lane* const left = side(true).window().FindLane(node);
  const Lane* const right = side(false).window().FindLane(node);
  if (left == nullptr || right == nullptr) return std::nullopt;
  const bool has_both = !left->slots.empty() && !right->slots.empty();
  if (has_both && Try(*left->slots.front(), true, *right->slots.front()).is_equal) return std::nullopt;
  const auto first = [](const Lane* lane) { return lane->slots.front()->step.number; };
  if (AgreeAfter(*left, 1, *right, 1)) return MatchPoint{matched_count_, first(left), first(right)};
  if (AgreeAfter(*left, 1, *right, 0)) return MatchPoint{matched_count_, first(left), 0};
  if (AgreeAfter(*left, 0, *right, 1)) return MatchPoint{matched_count_, 0, first(right)};
  return std::nullopt;
}

std::vector<std::uint64_t> Matcher::ShapesAt(const MatchPoint& point) const {
  std::vector<std::uint64_t> shapes;
  for (const Slot* const slot : {side(true).window().Find(point.left), side(false).window().Find(point.right)}) {
    if (slot != nullptr) shapes.push_back(slot->shape.hash);
  }
  return shapes;
}

bool Matcher::IsIsolated(const MatchPoint& point) {
  const Slot* const slot = side(point.left > 0).window().Find(point.left > 0 ? point.left : point.right);
  return FindEdit(NodeOf(*slot)).has_value();
}

bool Matcher::IsUnavoidable(const MatchPoint& point) const {
  const auto is_surplus = [&](bool is_left) {
    const Slot* const slot = side(is_left).window().Find(is_left ? point.left : point.right);
    return slot != nullptr && IsSurplus(*slot, is_left);
  };
  return is_surplus(true) || is_surplus(false);
}

std::vector<Renaming::NewPair> Matcher::ProposePairs(const MatchPoint& stop) {
  for (const bool is_left : {true, false}) {
    const Slot* const slot = side(is_left).window().Find(is_left ? stop.left : stop.right);
    if (slot == nullptr) continue;
    const SlotList& similar = side(!is_left).window().WithShape(slot->shape.hash);
    if (similar.empty() || similar.front()->shape.ids.size() != slot->shape.ids.size()) continue;
    std::vector<Renaming::NewPair> pairs;
    for (std::size_t i = 0; i < slot->shape.ids.size(); ++i) {
      const std::uint64_t own = slot->shape.ids[i];
      const std::uint64_t other = similar.front()->shape.ids[i];
      const std::optional<std::uint64_t> partner = renaming_.PartnerOf(own, is_left);
      if (partner && *partner != own && *partner != other)
        pairs.push_back({is_left ? own : other, is_left ? other : own});
    }
    if (!pairs.empty()) return pairs;
  }
  return {};
}

std::optional<Renaming::NewPair> Matcher::ProposeOwnName(const MatchPoint& cause) const {
  for (const Renaming::LoneRename& rename : renaming_.FindLoneRenames()) {
    if (rename.at.matched_count == cause.matched_count) return Renaming::NewPair{rename.ids.left, rename.ids.left};
  }
  return std::nullopt;
}

Slot* Matcher::FindTwin(const Slot& slot, bool is_left) {
  for (Slot* const candidate : side(!is_left).window().WithShape(slot.shape.hash)) {
    if (Try(slot, is_left, *candidate).is_equal) return candidate;
  }
  return nullptr;
}

bool Matcher::IsSurplus(const Slot& slot, bool is_left) const {
  const auto count_in = [&](bool of_left) {
    return NextShapes(side(of_left).window().WithShape(slot.shape.hash), SIZE_MAX).size();
  };
  return side(!is_left).window().is_at_end() && count_in(is_left) > count_in(!is_left);
}

MatchPoint Matcher::WithCounterpart(Slot& slot, bool is_left) {
  RunSide& other = side(!is_left);
  const auto with = [&](const Slot* counterpart) {
    const std::uint64_t number = counterpart != nullptr ? counterpart->step.number : 0;
    return is_left ? MatchPoint{matched_count_, slot.step.number, number}
                   : MatchPoint{matched_count_, number, slot.step.number};
  };
  Slot* const head = other.window().head();
  if (head == nullptr) return with(nullptr);
  const Slot* const twin = FindTwin(slot, is_left);
  if (const auto edit = FindEdit(NodeOf(slot));
      edit && ((edit->left > 0 && edit->right > 0) || twin == nullptr || FindTwin(*head, !is_left) == nullptr)) {
    return *edit;
  }
  // The same action with the fewest other values, among the steps that could come next and have no twin either.
  const Slot* nearest = nullptr;
  std::size_t unequal_min = SIZE_MAX;
  std::size_t tried_count = 0;
  for (Slot* one = head; one != nullptr && tried_count < kCandidatesMax;
       one = other.window().Find(one->step.number + 1)) {
    if (one->is_matched || one->step.action != slot.step.action) continue;
    ++tried_count;
    if (other.FindBlocker(*one) != nullptr) continue;
    std::vector<std::size_t> unequal;
    renaming_.FindUnequalFields(is_left ? slot.step : one->step, is_left ? one->step : slot.step, unequal, unequal);
    const bool has_twin = FindTwin(*one, !is_left) != nullptr && !IsSurplus(*one, !is_left);
    if (has_twin && (twin != nullptr || NodeOf(*one) != NodeOf(slot) || one != one->lane->slots.front())) continue;
    const std::size_t unequal_count = unequal.size() + (NodeOf(*one) == NodeOf(slot) ? 0 : 100) + (has_twin ? 10 : 0);
    if (unequal_count < unequal_min) nearest = one;
    unequal_min = std::min(unequal_min, unequal_count);
  }
  if (nearest != nullptr) return with(nearest);
  return with(twin != nullptr || FindTwin(*head, !is_left) == nullptr ? head : nullptr);
}

bool Matcher::IsChangedValue(const Renaming::LoneRename& rename, const std::optional<MatchPoint>& stop) const {
  if (!stop) return rename.is_exception;
  const auto is_in_stop = [&](bool is_left, std::uint64_t id) {
    const Slot* const slot = side(is_left).window().Find(is_left ? stop->left : stop->right);
    return slot != nullptr && std::ranges::count(slot->shape.ids, id) > 0;
  };
  const auto is_ahead = [&](bool is_left, std::uint64_t id) { return !side(is_left).window().WithId(id).empty(); };
  const auto [left, right] = rename.ids;
  // An id is used again under its two names. After a changed value, both runs go on with one name.
  if (is_in_stop(true, left) && is_in_stop(false, right)) return false;
  if (is_ahead(true, left) && is_ahead(false, right) && !is_ahead(true, right) && !is_ahead(false, left)) return false;
  return rename.is_exception || is_in_stop(true, right) || is_in_stop(false, left);
}

std::optional<MatchPoint> Matcher::FindEarlierCause(const std::optional<MatchPoint>& stop) const {
  std::optional<MatchPoint> cause;
  // At one point an edit says more than a renaming, so it comes later and wins.
  const auto consider = [&cause](const std::optional<MatchPoint>& point) {
    if (point && (!cause || point->matched_count <= cause->matched_count)) cause = point;
  };
  for (const Renaming::LoneRename& rename : renaming_.FindLoneRenames()) {
    if (IsChangedValue(rename, stop)) consider(rename.at);
  }
  if (!stop) return cause;
  consider(borrowed_at_);
  // Of the nodes that were never in step again, only those of the unmatched steps are known to have a real edit.
  for (const bool is_left : {true, false}) {
    const Slot* const slot = side(is_left).window().Find(is_left ? stop->left : stop->right);
    const auto edit = slot != nullptr ? edits_.find(NodeOf(*slot)) : edits_.end();
    if (edit == edits_.end()) continue;
    // Reordered steps may only look like an edit. A real one can leave over only steps of its own shapes.
    const std::vector<std::uint64_t>& shapes = edit->second.shapes;
    if (!IsUnavoidable(*stop) || std::ranges::find_first_of(shapes, ShapesAt(*stop)) != shapes.end())
      consider(edit->second.point);
  }
  return cause;
}

}  // namespace kelpie::diff
