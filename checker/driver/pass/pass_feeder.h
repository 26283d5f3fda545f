// Feeds a trace to one pass of a search over orders after another.
//
//   PassFeeder feeder(events, options, side, returns, true);
//   refine::CheckAllOrders(setup, [&](refine::OrderPass& pass) { return feeder.Feed(pass); });
//
// Under a mapping the passes share one stream: a pass replays what earlier ones have mapped, and then reads on.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "checker/driver/input/mapped_tape.h"
#include "checker/driver/input/return_audit.h"
#include "checker/driver/pass/open_nodes.h"
#include "checker/driver/spec_side.h"
#include "checker/refine/order/all_orders.h"

namespace kelpie::driver {

[[nodiscard]] refine::OrderPass::ReadOperation OperationReader(SpecSide& side, ReturnAudit* returns = nullptr);

struct EventContext {
  const refine::EventReference& where;
  const std::string& group;
  bool is_driven = false;   // IsExtendedRun
  bool is_counted = false;  // already, if the mapping ignores it
};

// Returns false if the mapping fails, or if the pass takes no more events. `keep` gets the translation, or null.
bool FeedMapped(trace::Event& event, const EventContext& context, SpecSide& side, refine::OrderPass& pass,
                const std::function<void(const observe::SaidEvent*)>& keep = nullptr);

class PassFeeder {
 public:
  // What the last pass has shown.
  struct Facts {
    ReturnAudit returns;
    bool is_cut_short = false;  // a signal ended a followed trace, and later events may change the verdict
    std::optional<StreamError> error = {};
    refine::EventReference last = {};  // that was read
  };

  // `is_read_again`: a second pass is likely. Otherwise only the second pass begins a tape.
  PassFeeder(const EventStream& first_pass, const CheckOptions& options, SpecSide& side, ReturnAudit returns,
             bool is_read_again)
      : first_pass_(first_pass),
        options_(options),
        side_(side),
        unread_{std::move(returns)},
        is_read_again_(is_read_again) {}

  // Feeds events until the trace ends, or until the pass needs no more.
  refine::ReadEnd Feed(refine::OrderPass& pass);

  [[nodiscard]] const Facts& facts() const { return facts_; }
  [[nodiscard]] std::optional<EventStream> TakeStream() { return std::move(events_); }

 private:
  EventStream& Begin();
  // These two return whether the pass wants more.
  bool Replay(OpenNodes& open, refine::OrderPass& pass);
  bool ReadOn(EventStream& events, OpenNodes& open, refine::OrderPass& pass);

  const EventStream& first_pass_;
  const CheckOptions& options_;
  SpecSide& side_;
  NodeSurvey survey_{first_pass_, options_};
  const Facts unread_;
  Facts facts_ = unread_;
  bool is_read_again_;
  bool may_tape_ = side_.mapper && !options_.follow;
  bool is_driven_ = false;
  std::optional<EventStream> events_;
  std::optional<MappedTape> tape_;  // of all that `events_` has given
};

}  // namespace kelpie::driver
