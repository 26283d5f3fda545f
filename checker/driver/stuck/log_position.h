// The log of a trace specification, and the position in it that each state has.
//
//   std::vector<LogPosition> candidates = LogPosition::Candidates(evaluator, accesses, nullptr, &first_state);
//   const Furthest furthest = FindFurthest(store, candidates.front(), 16);
//
// The position of a state is that of the line which its steps read, so it is one more than the lines that were read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/expression.h"
#include "checker/eval/action/branch_facts.h"
#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"
#include "checker/explore/tlc/log_cursor.h"

namespace kelpie::driver {

class LogPosition {
 public:
  // One for each expression with which Next reads a log. With `given` (--cursor) there is at most
  // one, and its sequence may be any constant. `first` is an initial state, or null. The evaluator and `given` outlive
  // the results.
  [[nodiscard]] static std::vector<LogPosition> Candidates(eval::Evaluator& evaluator,
                                                           const std::vector<explore::LogAccess>& accesses,
                                                           Expression* given, const eval::State* first);

  // Nothing: the cursor is no integer there. The state's values are not kept.
  [[nodiscard]] std::optional<std::int64_t> Of(const eval::State& state, std::uint64_t level) const;

  [[nodiscard]] std::int64_t length() const { return static_cast<std::int64_t>(log_.size()); }
  [[nodiscard]] std::optional<eval::Value> LineAt(std::int64_t position) const;
  [[nodiscard]] eval::CursorVariables variables() const { return {access_.slots}; }
  [[nodiscard]] const explore::LogAccess& access() const { return access_; }
  // Of the cursor. Empty if it is TLCGet("level").
  [[nodiscard]] std::string variable_name() const {
    return access_.slots.size() == 1 ? evaluator_->program().SlotName(access_.slots.front()) : "";
  }
  // Next also reads lines after the one at the position.
  [[nodiscard]] bool reads_ahead() const { return reads_ahead_; }

 private:
  LogPosition(eval::Evaluator& evaluator, explore::LogAccess access, eval::Value log, Expression* given)
      : evaluator_(&evaluator), access_(std::move(access)), log_(std::move(log)), given_(given) {}

  void SkipLineOfState(const eval::State& first);

  eval::Evaluator* evaluator_;
  explore::LogAccess access_;
  eval::Value log_;
  Expression* given_;
  bool reads_ahead_ = false;
};

// Whether a formula reads no line and no variable but the cursor, as `l <= Len(Log)` does.
[[nodiscard]] bool IsAboutCursorAlone(const program::Program& program, const LogPosition& log, resolve::ExprId formula);

// The states with the greatest position.
struct Furthest {
  std::int64_t position = 0;
  std::vector<std::uint32_t> states = {};  // the first that were found, and as many that are spread over the others
  std::uint64_t count = 0;
};

// Cost: O(states). It ends at the first state from the end that has read the whole log.
[[nodiscard]] Furthest FindFurthest(const explore::StateStore& store, const LogPosition& log, std::size_t kept_max);

}  // namespace kelpie::driver
