// Proves that no order of a trace's events is explained, without listing orders, in one pass and flat memory.
//
//   Refuter refuter(setup, {.window = 8'192, .suspect = &result});
//   while (event = trace.Next()) if (!refuter.Feed(event, where, {}, "")) break;
//   if (const auto refutation = refuter.Finish()) ...
//
// It takes the items in canonical order. Before each one it tries only the later items that race with it, directly or
// through others (access_index.h), because all others commute with it. It keeps every configuration that results
// (factored_frontier.h). If none is left, no order gets past that item.
// It can only refute, because it solves an easier problem: it checks no invariant or property but the suspected one,
// and it lets items that do not conflict pass each other against the causal order.
// A part of the state is abandoned when its configurations are too many, when a step cannot be evaluated, or when an
// item turns out to race with one that has left the window. So the pass reads on after a refutation, until all nodes
// have events after it.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/order/factored_frontier.h"

namespace kelpie::refine {

class Refuter : public OrderPass {
 public:
  struct Options {
    std::uint64_t window = 0;              // items that are read ahead
    const Explanation* suspect = nullptr;  // if it names an invariant or a property, that one is checked
    // The invariant is checked in the last state alone, so it makes no items conflict.
    bool checks_at_end = false;
    std::uint64_t last_index = UINT64_MAX;  // the pass gives up once this event is accepted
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

  [[nodiscard]] const ItemReader& reader() const { return reader_; }
  [[nodiscard]] std::uint64_t work() const { return frontier_ ? frontier_->work() : 0; }
  [[nodiscard]] bool has_abandoned() const { return has_abandoned_; }
  // A wider window may help.
  [[nodiscard]] bool has_late_race() const { return has_late_race_; }

 private:
  using ItemPointer = std::unique_ptr<PendingItem>;

  void Add(NewItem&& added);
  void SetClock(const NewItem& added);
  void AddReadsOfProperty(Footprint& footprint) const;
  void Begin();
  // Takes the first pending item.
  void TakeDue();
  void Abandon(const PendingItem& item);
  [[nodiscard]] bool IsAbandoned(const PendingItem& item);
  // No later event can precede the refuted one.
  [[nodiscard]] bool IsSettled() const;
  [[nodiscard]] bool BreaksInvariantAtEnd();

  Options options_;
  OrderSetup setup_;  // without the properties that are not checked
  Stepper stepper_;
  EventStepper steps_;
  ItemReader reader_;
  FootprintFinder finder_;
  std::vector<Footprint> property_reads_;
  bool is_property_wide_ = false;  // it reads a whole variable
  AccessIndex index_;
  std::optional<FactoredFrontier> frontier_;
  std::vector<std::uint32_t> chain_lengths_;
  std::deque<ItemPointer> pending_;                // required items, by number
  std::map<std::uint64_t, ItemPointer> optional_;  // by number
  ItemPointer refuted_;
  std::uint64_t next_look_ = 0;  // the event at which IsSettled is asked again
  bool is_over_ = false;         // no further event is needed
  bool has_abandoned_ = false;
  bool has_late_race_ = false;
  ItemReader::Items added_;  // these two are kept for their memory
  std::vector<PendingItem*> races_;
};

}  // namespace kelpie::refine
