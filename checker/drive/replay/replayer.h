// Sends the requests of a recorded run again, with the ids of the new run.
//
//   Replayer replayer(script, lister, true);
//   runner.RunToEnd(replayer);
//
// A request that may not be sent any more is skipped, or replaced by the nearest input of its action.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/drive/replay/script.h"
#include "checker/drive/strategy/round_builder.h"

namespace kelpie::drive {

class Replayer : public InputSource {
 public:
  struct Skipped {
    const RecordedRequest* request = nullptr;
    InputRef nearest = nullptr;  // null: its action has no input
    bool is_replaced = false;
  };

  // The script and the lister outlive the object.
  Replayer(const Script& script, InputLister& lister, bool sends_nearest)
      : script_(script), lister_(lister), sends_nearest_(sends_nearest) {}

  [[nodiscard]] InputRef First() override;
  [[nodiscard]] Turn Next(const Situation& situation) override;

  [[nodiscard]] const std::vector<Skipped>& skipped() const { return skipped_; }
  // The requests that the run did not come to.
  [[nodiscard]] std::span<const RecordedRequest> unsent() const { return std::span(script_.requests).subspan(next_); }
  // For each action that was requested: the position in which that happened.
  [[nodiscard]] const std::vector<PositionRef>& positions() const { return positions_; }

 private:
  [[nodiscard]] Turn TakeTurn(const Situation& situation);

  const Script& script_;
  InputLister& lister_;
  bool sends_nearest_;
  NewIds ids_{script_};
  std::size_t next_ = 0;
  eval::State before_;
  std::vector<Skipped> skipped_;
  std::vector<PositionRef> positions_;
};

}  // namespace kelpie::drive
