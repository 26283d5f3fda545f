// Pairs the steps of two runs until both end or one step has no partner.
//
//   Matcher matcher(left, right, {});
//   Result<std::optional<MatchPoint>> stop = matcher.Run();      // nothing: every step has a partner
//
// Two steps are paired if they are equal under the renaming and each can be moved to the front of its run. The search
// is greedy: it never takes a pair back. So "equal" has a proof, and a difference may be due to an unlucky choice among
// steps that look the same. The same inputs and options give the same pairs, so a second run can stop at any of them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/diff/pair/renaming.h"
#include "checker/diff/pair/run_side.h"

namespace kelpie::diff {

struct MatchOptions {
  std::size_t window_max = DiffOptions().window_max;
  std::size_t ids_max = 2'000'000;  // more distinct ids are bad input
  // True: a step with a new id takes the first partner that fits. False: it prefers a partner with the same id, and
  // then one whose id is used in the same way later.
  bool takes_first = false;
  std::optional<MatchPoint> stop_at;  // Run returns it when it has made that many pairs
  std::vector<Renaming::NewPair> required_pairs;
};

class Matcher {
 public:
  Matcher(RunSide& left, RunSide& right, const MatchOptions& options)
      : sides_{&left, &right}, options_(options), renaming_(left.rules(), right.rules(), options.required_pairs) {}

  // Returns the step that has no partner, with the step of the other run that stands in its place.
  [[nodiscard]] Result<std::optional<MatchPoint>> Run();

  // After Run: an earlier point that is more likely the cause than `stop`. A changed step may have been paired with a
  // later one that looks the same, or a changed name may have been taken for an id.
  [[nodiscard]] std::optional<MatchPoint> FindEarlierCause(const std::optional<MatchPoint>& stop) const;
  // After Run: other partners for the renamed ids of the step at `stop`, under which the next similar step of the other
  // run would be its partner. Empty if there are none.
  [[nodiscard]] std::vector<Renaming::NewPair> ProposePairs(const MatchPoint& stop);
  // After Run: if the cause is a renaming, the pair under which its left id would keep its name.
  [[nodiscard]] std::optional<Renaming::NewPair> ProposeOwnName(const MatchPoint& cause) const;
  // Whether the next steps of the node agree, apart from their ids, after the two steps of the point.
  [[nodiscard]] bool IsIsolated(const MatchPoint& point);
  // Whether a step of the point would lack a partner under every pairing of the ids.
  [[nodiscard]] bool IsUnavoidable(const MatchPoint& point) const;
  // An unmatched step of the other run that equals this one; null if the window has none.
  [[nodiscard]] Slot* FindTwin(const Slot& slot, bool is_left);

  [[nodiscard]] Renaming& renaming() { return renaming_; }
  [[nodiscard]] std::uint64_t matched_count() const { return matched_count_; }
  [[nodiscard]] std::uint64_t moved_count() const { return moved_count_; }
  // Whether MatchOptions::takes_first might have made other pairs.
  [[nodiscard]] bool has_chosen() const { return has_chosen_; }
  // The event numbers of as many of the last pairs as a page can show, after those of evenly spaced earlier ones.
  [[nodiscard]] const std::vector<std::pair<std::uint64_t, std::uint64_t>>& alignment() const { return alignment_; }
  [[nodiscard]] std::array<std::uint64_t, 2> last_paired() const { return last_paired_; }

 private:
  struct Trial {
    bool is_equal = false;
    std::optional<Renaming::NewPair> rename;
  };
  struct Edit {
    MatchPoint point;
    std::vector<std::uint64_t> shapes;  // of its one or two steps
  };

  [[nodiscard]] RunSide& side(bool is_left) const { return *sides_[is_left ? 0 : 1]; }
  [[nodiscard]] Result<void> Fill(std::size_t count);
  [[nodiscard]] bool MatchHeads();
  [[nodiscard]] bool MatchOutOfOrder(bool is_left);
  [[nodiscard]] bool Match(Slot& slot, bool is_left);
  [[nodiscard]] Slot* FindPartnerWithSameIds(const Slot& slot, bool is_left);
  [[nodiscard]] Slot* FindPartnerWithNewIds(const Slot& slot, bool is_left);
  [[nodiscard]] Trial Try(const Slot& slot, bool is_left, const Slot& other);
  [[nodiscard]] std::size_t FutureDistance(const Renaming::NewPair& ids);
  // Whether the other run uses the same name, and in a way that fits no worse than a renaming.
  [[nodiscard]] bool KeepsItsName(std::uint64_t id, bool is_left, std::size_t renamed_distance);
  void Pair(Slot& left, Slot& right);
  // The first steps of the node in both runs, if they differ and what follows agrees without one of them or without
  // both.
  [[nodiscard]] std::optional<MatchPoint> FindEdit(const std::string& node);
  [[nodiscard]] std::vector<std::uint64_t> ShapesAt(const MatchPoint& point) const;
  [[nodiscard]] bool IsInStep(const std::string& node) const;
  // Whether the rest of this run has more steps of that shape than the rest of the other one.
  [[nodiscard]] bool IsSurplus(const Slot& slot, bool is_left) const;
  [[nodiscard]] bool IsChangedValue(const Renaming::LoneRename& rename, const std::optional<MatchPoint>& stop) const;
  [[nodiscard]] MatchPoint WithCounterpart(Slot& slot, bool is_left);

  std::array<RunSide*, 2> sides_;
  MatchOptions options_;
  Renaming renaming_;
  std::uint64_t matched_count_ = 0;
  std::uint64_t moved_count_ = 0;
  bool has_chosen_ = false;
  std::map<std::string, Edit> edits_;      // by node: where its two sequences left each other and did not meet again
  std::optional<MatchPoint> borrowed_at_;  // the first changed step of a node that then got partners of other nodes
  std::vector<std::pair<std::uint64_t, std::uint64_t>> alignment_;
  std::size_t sampled_count_ = 0;  // at the beginning of alignment_
  std::array<std::uint64_t, 2> last_paired_ = {};
};

}  // namespace kelpie::diff
