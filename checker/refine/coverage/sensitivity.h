// What a verdict is worth: everything that an event shows is altered, one place at a time, and the spec is asked
// whether it would have accepted that, too.
//
//   Budget budget{.is_sensitivity_wanted = true};
//   for (const SensitivityCount& c : result.sensitivity) Print(c.place, c.rejected, c.tried);
//
// A place whose alterations are never rejected could hold anything: a trace that conforms says nothing about it. A
// number becomes one more or one less, a truth value its opposite, a name another one that was seen at that place, a
// set loses an element; of records every field is altered for itself. Places are told by variable, fields and `_` for
// arguments. The k-th sight of a place is followed by one about k/16 later, so that long traces are sampled to their
// end at a cost that grows with the logarithm of their length. What the spec accepts is followed over a few events
// more: a wrong value often shows only when somebody uses it.
// Under a mapping the places are the fields of the line, which observe/audit/line_alterer.h alters.
// This tries one order of the events; driver/pass/sensitivity_orders.h tries the others.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/coverage/alteration.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

// Alters steps and keeps the counts; who judges is handed in.
class SensitivityProbe {
 public:
  static constexpr std::uint64_t kAheadMax = 8;  // steps behind an altered one that are looked at, too

  using Answer = Alteration::Answer;
  // `behind`: the states that an accepted step leads to; empty: it is not to be followed.
  using Judge = std::function<Answer(const observe::ObservedStep& altered, Frontier& behind)>;
  // The states that the present step leads to from others; nothing: that is not decided. It sets `is_cut_off` if the
  // hidden steps before it are too many to list.
  using Walk = std::function<std::optional<Frontier>(const Frontier& from, bool& is_cut_off)>;

  explicit SensitivityProbe(const program::Program& program) : program_(program) {}

  // Before each step: the index of its event.
  void BeginStep(std::uint64_t event);
  void Try(const observe::ObservedStep& step, const Judge& judge);
  // `real`: the states in front of the line, which stay as they are if the altered line is ignored.
  void Try(const observe::LineVariant& variant, const Frontier& real, const Judge& judge);
  // Takes what was altered before over one more step. `real`: the states in front of it as the trace has it, which say
  // that it was explained up to there.
  void Follow(const Frontier& real, const Walk& walk);
  // The trace was explained to its end.
  void Settle();
  // By place.
  [[nodiscard]] std::vector<SensitivityCount> Counts() const { return CountAlterations(tried_); }
  [[nodiscard]] const std::vector<Alteration>& tried() const { return tried_; }

 private:
  struct Place {
    std::uint64_t sights = 0;
    std::uint64_t next = 1;           // the sight that is altered next
    std::vector<eval::Value> others;  // names that were seen there
  };
  // What an accepted alteration leads to.
  struct Followed {
    std::size_t tried;  // index in tried_
    Frontier states;  // empty: the last step was refused; it counts once that is known to be right
    std::uint64_t steps = 0;
  };

  void Alter(const eval::Value& value, const std::string& name, std::size_t depth, const Judge& judge,
             const std::function<observe::ObservedStep(const eval::Value&)>& rebuild);
  void Ask(Alteration alteration, const Judge& judge);

  const program::Program& program_;
  std::map<std::string, Place> places_;
  std::vector<Alteration> tried_;
  std::vector<Followed> followed_;
  std::uint64_t event_ = 0;
  std::size_t position_ = 0;  // of the step in that event
};

class HiddenSteps;
class Stepper;
struct EventReference;
struct StepContext;

// Before a step is taken from the frontier: follows the earlier alterations over it, and tries its own.
void ProbeStep(Stepper& stepper, HiddenSteps& hidden, const observe::Observation& hidden_rule, const Frontier& frontier,
               const observe::ObservedStep& step,
               const StepContext& context, SensitivityProbe& probe);
// After a line has been taken from the frontier `before`: tries its variants.
void ProbeLine(Stepper& stepper, const Frontier& before, const std::vector<observe::LineVariant>& variants,
               const EventReference& where, SensitivityProbe& probe);

}  // namespace kelpie::refine
