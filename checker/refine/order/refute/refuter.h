// Proves that no order of a trace's events is explained, without listing orders, in one pass and flat memory.
//
//   Refuter refuter(setup, {.window = 8'192, .relaxation = {&explanation}});
//   while (event = trace.Next()) if (!refuter.Feed(event, where, {}, "")) break;
//   if (const auto refutation = refuter.Finish()) ...
//
// It takes the items in canonical order. Before each one it tries only the later items that race with it, directly or
// through others (access_index.h), because all others commute with it. It keeps every configuration that results
// (factored_frontier.h). If none is left, no order gets past that item.
// It can only refute, because it solves an easier problem (pending_stepper.h),
// and lets items that do not conflict pass each other against the causal order.
// A part of the state is abandoned when its configurations are too many, when a step cannot be evaluated, or when an
// item turns out to race with one that has left the window. So the pass reads on after a refutation, until all nodes
// have events after it.
// With a focus it stops before the first item that races with a near one, and leaves the rest to focus_search.h.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/order/refute/factored_frontier.h"

namespace kelpie::refine {

class Refuter : public OrderPass {
 public:
  struct Options {
    std::uint64_t window = 0;  // items that are read ahead
    Relaxation relaxation = {};
    std::uint64_t last_index = UINT64_MAX;  // the pass gives up once this event is accepted
    std::uint64_t cuts_max = UINT64_MAX;    // for each 4,096 items, and of cuts or hidden steps around the focus
    bool is_trial = false;                  // the pass gives up at the first late race or abandoned part
  };
  struct Refutation {
    std::optional<EventReference> event;  // that no order gets past; absent: every last state breaks the invariant
  };

  // `setup` outlives the object.
  Refuter(const OrderSetup& setup, Options options);

  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
            const std::string& group) override;
  // Requires: Feed has returned false, or the trace has ended.
  [[nodiscard]] std::optional<Refutation> Finish();

  // After Finish: an order that it has not refuted, as far as it came.
  [[nodiscard]] std::vector<Overtaking> TakeOvertakings() {
    return frontier_ ? frontier_->TakeOvertakings() : std::vector<Overtaking>();
  }
  // After Finish, with Relaxation::checks_at_end: every order ends in one of these states, as far as the variables of
  // `slots` go. Nothing: they are not known.
  [[nodiscard]] std::optional<std::vector<eval::State>> LastStates(const std::vector<bool>& slots) const;

  [[nodiscard]] const ItemReader& reader() const { return reader_; }
  [[nodiscard]] std::uint64_t work() const { return focus_work_ + (frontier_ ? frontier_->work() : 0); }
  [[nodiscard]] bool has_abandoned() const { return has_abandoned_; }
  // More cuts may help.
  [[nodiscard]] bool is_spent() const { return is_spent_; }
  // A larger radius may help.
  [[nodiscard]] bool has_reached_focus() const { return focus_work_ > 0; }
  // A wider window may help.
  [[nodiscard]] bool has_late_race() const { return has_late_race_; }

 private:
  using ItemPointer = std::unique_ptr<PendingItem>;

  void Add(NewItem&& added);
  void SetClock(const NewItem& added);
  void Begin();
  // Takes the first pending item.
  void TakeDue();
  void Abandon(const PendingItem& item);
  [[nodiscard]] bool IsAbandoned(const PendingItem& item);
  // It takes no further item, and knows all items that its result is about.
  [[nodiscard]] bool has_stopped() const { return refuted_ || (is_at_focus_ && focus_); }
  // Whether the item follows all that were taken, and all near ones.
  [[nodiscard]] bool IsIrrelevant(const ItemStamp& item) const;
  void NoteRelevant(const ItemStamp& item);
  [[nodiscard]] bool RefutesFocus();
  // All later events are irrelevant.
  [[nodiscard]] bool HasReadEnough() const;
  [[nodiscard]] bool BreaksInvariantAtEnd();

  Options options_;
  const OrderSetup& setup_;
  PendingStepper steps_;
  ItemReader reader_;
  AccessIndex index_;
  std::optional<FactoredFrontier> frontier_;
  std::vector<std::uint32_t> chain_lengths_;
  std::deque<ItemPointer> pending_;                // required items, by number
  std::map<std::uint64_t, ItemPointer> optional_;  // by number
  std::vector<std::uint32_t> relevant_counts_;     // by chain
  ItemPointer refuted_;
  const PendingItem* focus_ = nullptr;
  bool is_at_focus_ = false;
  std::uint64_t focus_work_ = 0;
  std::uint64_t next_look_ = 0;  // the event at which HasReadEnough is asked again
  bool is_over_ = false;         // it has given up
  bool has_read_enough_ = false;
  bool is_spent_ = false;
  bool has_abandoned_ = false;
  bool has_late_race_ = false;
  ItemReader::Items added_;  // these two are kept for their memory
  std::vector<PendingItem*> races_;
};

}  // namespace kelpie::refine
