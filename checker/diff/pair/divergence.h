// The first difference of two runs, as text that needs neither run nor specification any more.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/diff/pair/matcher.h"
#include "checker/diff/pair/state_table.h"

namespace kelpie::diff {

struct ShownStep {
  refine::EventReference where;
  std::string action;
  std::string text;
};

struct Divergence {
  enum class Kind : std::uint8_t {
    kChanged,    // the runs take different steps
    kReordered,  // each run has the other's step later, and the steps do not commute
    kOnlyLeft,
    kOnlyRight,
  };
  struct Side {
    std::optional<ShownStep> step;
    bool has_ended = false;  // the run has no more steps
    std::string remark;      // why a state is missing, or is one of several; may be empty
  };
  // A field in which two steps of one action differ. An empty value is one that the event does not give.
  struct Difference {
    std::string field;
    std::array<std::string, 2> values;
    std::string remark;
  };

  Kind kind = Kind::kChanged;
  std::array<Side, 2> sides;  // left, right
  std::vector<Difference> differences;
  std::vector<StateRow> states;
  bool is_window_cut = false;  // a run goes on beyond the window, where the missing partner might be
};

// Gives the two steps to the checkers, which are of no use afterwards. Requires: `matcher` stopped at `point`.
[[nodiscard]] Divergence Describe(const MatchPoint& point, RunSide& left, RunSide& right, Matcher& matcher);

}  // namespace kelpie::diff
