// Why a trace is refused, so that two refusals can be compared; and some events of a trace judged in memory.
//
//   const Refusal why = RefusalOf(result);
//   EventJudge judge(refused_case, check, header);
//   if (RefusalOf(judge.Judge(events, is_kept).result) == why) ...        // a smaller trace, the same reason
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/driver/settings.h"
#include "checker/report/results.h"
#include "trace/value/event.h"

namespace kelpie::driver {

// What makes two refusals one: the check, the action, the conjunct and the innermost part of it that is false, the
// places that are shown otherwise, the name of an invariant or property.
struct Refusal {
  int check = 0;
  std::string action;
  std::uint32_t conjunct = UINT32_MAX;
  std::uint32_t cause = UINT32_MAX;
  std::vector<std::string> places;
  std::string name;
  tla::Span rule = {};  // of a mapping, and its false formula
  tla::Span formula = {};
  friend bool operator==(const Refusal&, const Refusal&) = default;
};

// Of a result that is no violation by an event: one that equals no other's.
[[nodiscard]] Refusal RefusalOf(const report::CheckCase& c, const refine::CheckResult& result);

class EventJudge {
 public:
  // All outlive the object.
  EventJudge(const report::CheckCase& refused, const SearchSettings& check, const trace::Header& header)
      : case_(refused), check_(check), header_(header) {}

  struct Outcome {
    std::size_t last = SIZE_MAX;  // the event that was fed last; SIZE_MAX: none was
    refine::CheckResult result;
  };
  // `states`, if it is wanted: behind each kept event the first of those that explain all up to there.
  [[nodiscard]] Outcome Judge(const std::vector<trace::Event>& events, const std::vector<bool>& is_kept,
                              std::vector<eval::State>* states = nullptr) const;
  // By all orders that the events may have had.
  [[nodiscard]] refine::CheckResult JudgeOrders(const std::vector<trace::Event>& events,
                                                const std::vector<bool>& is_kept) const;

 private:
  const report::CheckCase& case_;
  const SearchSettings& check_;
  const trace::Header& header_;
};

}  // namespace kelpie::driver
