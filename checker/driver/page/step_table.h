// The behavior that a page shows: a first state, and each step with its action, its changes and the values of --eval.
// report/page/data.js has the format.
//
//   StepTable steps(c, side, columns);
//   if (steps.Write(first, size_bytes_max, json)) ...
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "checker/driver/at_event.h"
#include "checker/driver/spec_side.h"
#include "checker/refine/inversion.h"
#include "trace/file/json_builder.h"

namespace kelpie::driver {

class StepTable {
 public:
  // `c` outlives the object. Requires: its result has a way.
  StepTable(const report::CheckCase& c, const SpecSide& side, std::vector<StateFunction> columns);

  // The first event whose steps the search has kept, and the last one that has a step.
  [[nodiscard]] std::uint64_t FirstEvent() const;
  [[nodiscard]] std::uint64_t LastEvent() const;
  [[nodiscard]] std::unordered_set<std::uint64_t> EventsWithActions() const;
  // Adds fields to the open object, and leaves out the steps before the event `first`. False: the text grew too long.
  [[nodiscard]] bool Write(std::uint64_t first, std::size_t size_bytes_max, trace::file::JsonBuilder& json);
  // The definitions of the actions that were written.
  [[nodiscard]] const std::map<std::string, tla::Span>& actions() const { return actions_; }

 private:
  [[nodiscard]] eval::ActionInstance FindAction(const refine::WayStep& step, const eval::State& before,
                                                const eval::State& after);
  [[nodiscard]] std::string NameAction(const eval::ActionInstance& action);
  // The last three fields of a step. Closes its array.
  void WriteEffect(const std::vector<std::uint32_t>* open_slots, const eval::State& before, const eval::State& after,
                   trace::file::JsonBuilder& json) const;
  void WriteRejectedStep(const eval::State& last, trace::file::JsonBuilder& json) const;

  const report::CheckCase& c_;
  std::vector<const refine::WayStep*> way_;  // the oldest first
  std::vector<StateFunction> columns_;
  std::optional<eval::Evaluator> evaluator_;  // absent: the specification has effects, which must not be repeated
  refine::Inversion inversion_;
  std::map<std::string, tla::Span> actions_;
};

}  // namespace kelpie::driver
