// What the checks of one trace keep from one retry to the next: for each specification, the furthest line and the stage
// of the first turn.
//
//   history.Attach(spec_file, budget);     // before the side's checker is made
//   history.Watch(side);
//   history.Conclude(options, side, c);    // after the check
//   if (history.NeedsRetry()) ...
#pragma once

#include <map>
#include <string>
#include <utility>

#include "checker/driver/check_options.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/report/results.h"

namespace kelpie::driver {

struct SpecSide;

// These name the formula that takes most of the side's time: in Budget::progress, and in the result after `seconds`.
void WatchSlowFormulas(const SpecSide& side);
void NoteSlowFormula(const SpecSide& side, double seconds, report::CheckCase& c);

class SearchHistory {
 public:
  // `may_retry`: the caller checks again when NeedsRetry says so. Otherwise there is no first turn.
  explicit SearchHistory(bool may_retry) : may_retry_(may_retry) {}

  // Lets the searches of a side report to this object, which outlives them.
  void Attach(const std::string& spec_file, refine::Budget& budget);
  // Passes on to Budget::progress where the searches of the side are stuck. Requires: its case has the program.
  void Watch(const SpecSide& side, bool has_unordered_logs = false);
  // Ends the watching, and moves an inconclusive result to the furthest line of all checks so far. Returns whether it
  // did. `c`: the result of the side.
  bool Conclude(const CheckOptions& options, const SpecSide& side, report::CheckCase& c);
  // True once after a first turn has left its result open.
  [[nodiscard]] bool NeedsRetry() { return std::exchange(needs_retry_, false); }
  // The trace was read wrongly, so the lines that the searches came to mean nothing.
  void Forget();
  // Takes over the furthest lines of another reading, each of whose orders this one allows too.
  void ContinueFrom(const SearchHistory& narrower);

 private:
  struct Entry {
    refine::FurthestLine furthest;
    refine::FirstTurn turn;
    tla::FileId file;  // one of the specification, in the sources that `furthest` refers to
  };

  [[nodiscard]] Entry* Find(const SpecSide& side);

  std::map<std::string, Entry> entries_;  // by specification
  bool may_retry_;
  bool needs_retry_ = false;
};

}  // namespace kelpie::driver
